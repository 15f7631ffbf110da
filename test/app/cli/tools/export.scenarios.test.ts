// `watership export`: the journal as lines, timelines and messages as Mermaid, and the errors for wrong use.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SequenceDiagram } from '../../../../sim/tools/conform/export/mermaid-text.ts';
import { loadFile, simulate } from '../../../simulation.ts';
import { engine, fileWith, inFolder, perform } from '../captured.ts';

const splitBrain = path.join(
  import.meta.dirname,
  '../../../../scenarios/partitions/autoheal-staggered-heal.yaml',
);
const quick = fileWith(
  'quick.yaml',
  'name: quick\nnodes: [a, b]\npolicies: [{ name: all, pattern: "", definition: { ha-mode: all } }]\nqueues: [{ name: q }]\n' +
    'workloads:\n  - { name: w, publish: { routing_key: q, rate: 5/s, stop: 2s, confirms: true } }\n  - { name: r, consume: { queue: q } }\nsettle: 1s\n',
);

test('`export --format csv` writes the series of the result in time order', async () => {
  const series = {
    lost: [{ at: 12.5, count: 3 }],
    redelivered: [
      { at: 2, count: 7 },
      { at: 30, count: 1 },
    ],
  };
  const { out } = await perform(['export', quick, '--format', 'csv'], { runner: engine(() => ({ series })) });
  expect(out).toBe('series,at,count\nredelivered,2,7\nconfirmed_lost,12.5,3\nredelivered,30,1\n');
});

describe('the exported journal', () => {
  test('`export --format ndjson` writes the records in the order of time, with names', async () => {
    const { code, out } = await perform(['export', quick, '--format', 'ndjson']);
    expect(code).toBe(0);
    const records = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const times = records.map(({ time }) => Number(time));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(records).toContainEqual({
      time: '0.200000',
      record: 'published',
      workload: 'w',
      message: 'w-1',
      attempt: 1,
      node: 'a',
    });
    expect(records.at(-1)).toMatchObject({ record: 'phase', phase: 'end' });
  });

  test('`export --format ndjson` writes as many records as --trace, and does not change the run', async () => {
    const trace = inFolder('trace.ndjson');
    await perform(['run', quick, '--trace', trace]);
    const { out } = await perform(['export', quick, '--format', 'ndjson']);
    expect(out.split('\n')).toHaveLength(readFileSync(trace, 'utf8').split('\n').length);
    const [scenario] = loadFile(quick);
    const plain = simulate(scenario!, { seed: 1 }).result.trace_hash;
    const heard = simulate(scenario!, { seed: 1, onJournal: (journal) => journal.onAny(() => undefined) });
    expect(heard.result.trace_hash).toBe(plain);
  });

  test('`export --seed` exports the run of this seed', async () => {
    const [first, second] = await Promise.all(
      ['1', '2'].map((seed) => perform(['export', splitBrain, '--format', 'ndjson', '--seed', seed])),
    );
    expect(first!.out).not.toBe(second!.out);
  });
});

describe('the Mermaid export', () => {
  test('`export --format mermaid` writes a note for each line of the story', async () => {
    const { out } = await perform(['export', splitBrain, '--format', 'mermaid']);
    const [scenario] = loadFile(splitBrain);
    const { story: keyEvents } = simulate(scenario!, { seed: 1 });
    const notes = out.split('\n').filter((line) => line.startsWith('  Note over'));
    expect(notes).toHaveLength(keyEvents.length);
    expect(out.startsWith('sequenceDiagram\n  participant p1 as rabbit1\n')).toBe(true);
    expect(notes).toContain('  Note over p1,p3: 15.000 s partition: rabbit1 | rabbit2 rabbit3');
  });

  test('the Mermaid diagram of a message to two queues on another node has a delegate there', async () => {
    const file = 'scenarios/hazards/HAZ-42-fan-out-is-overtaken.yaml';
    const cell = ['--set', 'matrix.workloads.till.publish.routing_key=[[all, some]]'];
    const { out } = await perform(['export', file, ...cell, '--format', 'mermaid', '--message', 'till-1']);
    const [, id = ''] = /participant (p\d+) as delegate_\d+ on rabbit2/.exec(out) ?? [];
    expect(out).toMatch(new RegExp(`->>${id}: .* forwards it to 2 processes`));
  });

  test('the Mermaid diagram of a message goes from its publisher through the leader to its consumer', async () => {
    const { out } = await perform(['export', quick, '--format', 'mermaid', '--message', 'w-3']);
    const participants = [...out.matchAll(/participant (p\d+) as (.*)/g)].map(
      ([, id, name]) => [name, id] as const,
    );
    expect(participants.map(([name]) => name)).toEqual(
      expect.arrayContaining(['w', 'channel on a', 'q leader on a', 'q mirror on b', 'r']),
    );
    const id = Object.fromEntries(participants);
    const arrow = (from: string, to: string): RegExp => new RegExp(`${id[from]}->>${id[to]}:`);
    for (const [from, to] of [
      ['w', 'channel on a'],
      ['channel on a', 'q leader on a'],
      ['q leader on a', 'channel on a'],
      ['channel on a', 'w'],
      ['r', 'q leader on a'],
    ])
      expect(out).toMatch(arrow(from!, to!));
  });

  test('names cannot add lines or markup to a Mermaid diagram', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), fc.string({ unit: 'binary' }), (name, text) => {
        const diagram = new SequenceDiagram();
        const place = diagram.participant(name);
        diagram.note(0, place, place, text);
        diagram.arrow(0, place, place, text);
        const lines = diagram.toString().split('\n');
        expect(lines).toHaveLength(5);
        for (const line of lines)
          expect(line.replaceAll(/<br\/>|#\w+;/g, '')).not.toMatch(/[;<"%{}#\r\u2028]/);
      }),
      { examples: [['#;<"', '%{}\r\n']] },
    );
  });
});

describe('wrong use of `export`', () => {
  const out = inFolder('nothing');
  test.each([
    [[quick], '--format is missing'],
    [[quick, '--format', 'perfeto'], 'did you mean "perfetto"?'],
    [[quick, '--format', 'ndjson', '--message', 'w-1'], '--message needs --format mermaid'],
    [[quick, '--format', 'mermaid', '--message', 'w-99', '--out', out], 'this run has no message "w-99"'],
    [[quick, '--format', 'ndjson', '--out', quick], 'will not be overwritten'],
    [[quick, '--format', 'ndjson', '--out', path.dirname(quick)], 'is a folder'],
    [[inFolder('absent.yaml'), '--format', 'ndjson'], 'cannot read'],
    [
      [fileWith('matrix.yaml', 'name: m\nnodes: [a]\nmatrix: { settle: [1s, 2s] }\n'), '--format', 'ndjson'],
      'expands to 2 scenarios',
    ],
  ])('`export` ends with 2 and writes nothing for wrong options (case %#)', async (args, message) => {
    const ended = await perform(['export', ...args]);
    expect([ended.code, ended.out]).toEqual([2, '']);
    expect(ended.err).toContain(message);
    expect(existsSync(out)).toBe(false);
  });
});

test('`export --format logs` names the version in which each node starts', async () => {
  const file = fileWith(
    'upgraded.yaml',
    'name: upgraded\nrabbitmq: "4.2"\nnodes: [a, b]\nchaos: [{ at: 1s, upgrade: b, to: "4.3" }]\nsettle: 1s\n',
  );
  const { out } = await perform(['export', file, '--format', 'logs']);
  const starts = [...out.matchAll(/^(\w) .*Starting RabbitMQ (\d\.\d)/gm)].map(([, node, version]) => [
    node,
    version,
  ]);
  expect(starts).toEqual([
    ['a', '4.2'],
    ['b', '4.2'],
    ['b', '4.3'],
  ]);
});
