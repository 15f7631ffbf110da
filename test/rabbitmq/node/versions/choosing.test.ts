// Promise: a scenario names the version of RabbitMQ, in any usual spelling. Without a version, 3.10 is used.
import { describe, expect, test } from 'vitest';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { collectWarnings } from '../../../../sim/output/notes/file-warnings.ts';
import { loadText } from '../../../simulation.ts';

const base = 'name: test\nnodes: [rabbit1, rabbit2]\n';

function loadVersions(text: string, set?: string): readonly string[] {
  const overrides = set === undefined ? [] : ([['rabbitmq', set]] as const);
  return loadText('test.yaml', base + text, { overrides }).map(({ rabbitmq }) => getVersion(rabbitmq).name);
}

describe('the version of a scenario', () => {
  test.each(['"4.3"', '4.3', '4.3.6'])('the version %s runs as 4.3', (written) => {
    expect(loadVersions(`rabbitmq: ${written}\n`)).toEqual(['4.3']);
    expect(loadVersions('', written)).toEqual(['4.3']);
  });

  test.each(['3.10', '"3.10"', '3.10.8', '3.8', '3.9'])('the version %s runs as 3.10', (written) => {
    expect(loadVersions(`rabbitmq: ${written}\n`)).toEqual(['3.10']);
  });

  test.each(['4.0', '"4.0"', '4.0.5'])('the version %s runs as 4.0', (written) => {
    expect(loadVersions(`rabbitmq: ${written}\n`)).toEqual(['4.0']);
  });

  test.each(['3.11', '3.12', '3.13', '4.1', '4.2'])('the version %s runs as itself', (written) => {
    expect(loadVersions(`rabbitmq: ${written}\n`)).toEqual([written]);
  });

  test('a scenario without a version is the same as one with 3.10', () => {
    const [none] = loadText('test.yaml', base);
    const [written] = loadText('test.yaml', `${base}rabbitmq: "3.10"\n`);
    expect({ ...written, source: null, isVersionAssumed: true }).toEqual({ ...none, source: null });
    expect(Object.keys(none!)).not.toContain('rabbitmq');
  });

  test('a matrix varies the version, under the names in the file', () => {
    const cells = loadText('test.yaml', `${base}matrix: { rabbitmq: [3.10, "4.3"] }\n`);
    expect(cells.map(({ matrix }) => matrix)).toEqual([{ rabbitmq: '3.10' }, { rabbitmq: '4.3' }]);
    expect(cells.map(({ rabbitmq }) => getVersion(rabbitmq).name)).toEqual(['3.10', '4.3']);
  });

  test.each(['2.8', '5.0', 'newest', '4.3-rc.1'])('the version %s is refused', (written) => {
    expect(() => loadVersions(`rabbitmq: "${written}"\n`)).toThrow(/is not a supported version/);
  });
});

describe('a run', () => {
  test('a result says which version ran', () => {
    const nodes = 'nodes: [rabbit1, rabbit2]\n';
    expect(simulateResult(`${nodes}rabbitmq: "4.3"\n`).rabbitmq).toBe('4.3');
    expect(simulateResult(nodes).rabbitmq).toBe('3.10');
  });
});

describe('notes on the version', () => {
  const collectNotes = (text: string): readonly string[] =>
    collectWarnings(loadText('test.yaml', base + text)).map(({ line, message }) => `${line} ${message}`);

  test('a note names the version that runs in place of another', () => {
    expect(collectNotes('rabbitmq: "3.9"\n')).toEqual([
      expect.stringMatching(/^3 RabbitMQ 3\.9 is simulated as 3\.10/),
    ]);
    expect(collectNotes('rabbitmq: "3.12"\n')).toEqual([]);
    expect(collectNotes('rabbitmq: "4.2"\n')).toEqual([]);
    expect(collectNotes('rabbitmq: "4.3"\n')).toEqual([]);
  });

  test('notes name settings without effect in later versions', () => {
    const text = `cluster_partition_handling: autoheal
queues: [{ name: q }]
policies: [{ name: ha, pattern: "^q", definition: { ha-mode: all } }]
`;
    expect(collectNotes(text)).toEqual([]);
    expect(collectNotes(`${text}rabbitmq: "4.0"\n`)).toEqual([
      expect.stringMatching(/^5 Policy "ha" creates no mirrors/),
    ]);
    expect(collectNotes(`${text}rabbitmq: "4.3"\n`)).toEqual([
      expect.stringMatching(/^3 .*cluster_partition_handling/),
      expect.stringMatching(/^5 Policy "ha" creates no mirrors/),
    ]);
  });
});
