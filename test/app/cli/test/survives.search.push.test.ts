import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/verify.ts';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { fileWith, inFolder, perform } from '../captured.ts';
import { edits, testOne, type TextEdit, writeShop } from './shop.ts';

const SURVIVES = '{ survives: any_node }';
const transientDeadLetters: TextEdit = ['dead, type: quorum', 'dead, type: classic, durable: false'];

function writeSingleNode(file: string, expected: string, publish = 'republish_unconfirmed: true'): string {
  return fileWith(
    file,
    `name: single
rabbitmq: "4.2"
nodes: [mq1]
net_ticktime: 8s
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: api, publish: { routing_key: jobs, messages: 5, confirms: true, ${publish} } }
  - { name: worker, consume: { queue: jobs, prefetch: 5 } }
expect: ${expected}
`,
  );
}

describe('the grid', () => {
  test('the sum counts the runs that were made, although the scenario gets more seeds than its cells', async () => {
    const expected = '{ survives: any_node, accept: [too_few_nodes, idle_fault] }';
    const chaos = 'chaos: [{ at: 2s, kill: mq1 }, { at: 3s, start: mq1 }]';
    const { out, code } = await perform(['test', writeSingleNode('sum.yaml', `${expected}\n${chaos}`)]);
    expect(code).toBe(0);
    // Five seeds of the scenario as it is written, and one for each of five cells.
    expect(out).toContain('Runs  10 passed (10)');
  });

  test('a sound setup survives every cell, and a baseline tells harmless edits from others', async () => {
    const baseline = inFolder('grid.json');
    const sound = await testOne(writeShop('grid.yaml', SURVIVES), '--baseline', baseline, '--update');
    expect(sound.code).toBe(0);
    expect(sound.survival!.cells.map(({ fault, node, verdict }) => [fault, node, verdict].join(' '))).toEqual(
      [
        ...['kill', 'power_off', 'freeze', 'isolate'].flatMap((fault) =>
          ['mq1', 'mq2', 'mq3'].map((node) => `${fault} ${node} passed`),
        ),
        'rolling_restart  passed',
        'consumer_crash  passed',
      ],
    );
    const compare = (...changes: readonly TextEdit[]) =>
      testOne(writeShop('grid.yaml', SURVIVES, ...changes), '--baseline', baseline);
    const harmless = await compare(
      edits.moreInstances,
      edits.newSubscriber,
      ['1/s', '2/s'],
      ['auditor', 'logger'],
    );
    expect(harmless.comparison?.shortfalls).toBeUndefined();
    expect(harmless.code).toBe(0);
    const worse = await compare(
      edits.widenedBinding,
      [', dedupe: true', ''],
      ['audit, type: quorum', 'audit, type: classic'],
      ['dead-letter-strategy: at-least-once, ', ''],
    );
    expect(worse.comparison!.shortfalls!.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        'Consumer "biller" now also receives "order.created"',
        'New risk for queue "audit": not replicated',
        'Queue "billing" no longer dead-letters at least once',
        'Consumer "biller" no longer guards against duplicates',
      ]),
    );
    expect(worse.code).toBe(1);
  });

  test('a failure names its cell, whose command repeats the run, and Accept relaxes only what failed', async () => {
    const changes = [transientDeadLetters, edits.typo] as const;
    const { code, survival, findings, accept } = await testOne(writeShop('cell.yaml', SURVIVES, ...changes));
    expect(code).toBe(1);
    const cell = survival!.cells.find(({ verdict }) => verdict === 'failed')!;
    expect(cell).toMatchObject({ fault: 'kill', node: 'mq2', failed_columns: ['lost'] });
    expect(survival!.cells.filter(({ node }) => node === 'mq1').map(({ verdict }) => verdict)).not.toContain(
      'failed',
    );
    expect(findings.map(({ replay }) => replay)).toContain(cell.replay);
    const { out } = await perform([...cell.replay.split(' ').slice(2), '--json', '--no-remedies']);
    expect(JSON.parse(out)).toMatchObject({ verdict: 'failed', trace_hash: cell.first_failure!.trace_hash });
    expect(accept).toContain('{ idle_binding: "billing:order.payed" }');
    expect(accept).not.toContain('consumer_crash');
    const accepted = await testOne(writeShop('cell.yaml', accept!.slice('expect: '.length), ...changes));
    expect(accepted.findings).toEqual([]);
    expect(accepted.code).toBe(0);
  });

  test.each([
    ['automatic acknowledgements', 'consumer_crash', ['prefetch: 20', 'ack: auto'], 'lost'],
    ['early acknowledgements', 'consumer_crash', ['prefetch: 10', 'prefetch: 10, ack: early'], 'lost'],
    ['a consumer with one address', 'kill:mq3', ['[mq3, mq1, mq2]', 'mq3'], 'outage'],
    ['no republishing', 'power_off:mq1', [', republish_unconfirmed: true', ''], 'unconfirmed'],
    [
      'a small length limit',
      'freeze:mq3',
      ['declare_on: mq3', 'declare_on: mq1, arguments: { x-max-length: 1 }'],
      'dropped',
    ],
  ] as const)('%s fails in %s', async (_, fault, edit, column) => {
    const file = writeShop('one.yaml', SURVIVES, edit);
    const { code, out } = await perform(['run', file, '--fault', fault, '--json', '--no-remedies']);
    expect(code).toBe(1);
    const { failures, answer } = JSON.parse(out) as JsonResult;
    expect(failures.map(({ expected }) => expected.split(' ')[0])).toContain(column);
    if (column === 'lost') expect(answer.problems[0]!.causes[0]!.faults).toHaveLength(1);
  });

  test('a single node is offered its hazard by name', async () => {
    const limited = '{ survives: any_node, under_faults: { outage: "< 10m" } }';
    const { findings, survival, accept } = await testOne(writeSingleNode('single.yaml', limited));
    expect(survival!.cells.filter(({ verdict }) => verdict !== 'passed')).toMatchObject([{ fault: 'kill' }]);
    expect(findings[0]!.message).toContain('known hazard: too_few_nodes');
    expect((await testOne(writeSingleNode('single.yaml', accept!.slice('expect: '.length)))).code).toBe(0);
  });
});

describe('every way to run a check agrees', () => {
  const write = (): string => writeSingleNode('agree.yaml', SURVIVES, 'republish_unconfirmed: false');

  test('run fails, also with --json', async () => {
    const { code, out } = await perform(['run', write(), '--no-remedies']);
    expect(code).toBe(1);
    expect(out).toMatch(/DOES NOT SURVIVE.*--fault .*Accept/s);
    const json = await perform(['run', write(), '--json']);
    expect(json.code).toBe(1);
    expect(JSON.parse(json.out).expectations.undecided).toBe(1);
  });

  test('the report of run shows the cell that failed', async () => {
    const page = inFolder('cell.html');
    await perform(['run', write(), '--no-remedies', '--report', page]);
    expect(readFileSync(page, 'utf8')).toMatch(/unconfirmed = 0 when mq1.*--fault /s);
  });

  test('verify fails, with the command of the cell', async () => {
    const file = writeSingleNode('verify.yaml', '{}', 'republish_unconfirmed: false');
    const { status, rerun, failures } = await verify(file, { survives: 'any_node', fix: false });
    expect(status).toBe('failed');
    expect(rerun).toContain('--fault');
    expect(failures[0]!.expected).toMatch(/^unconfirmed = 0 when mq1/);
  });

  test('a merged shard, JUnit and the page have the failure', async () => {
    const [part, junit, page] = ['part.json', 'junit.xml', 'page.html'].map((name) => inFolder(name));
    const whole = await perform(['test', write(), '--no-remedies', '--junit', junit!, '--report', page!]);
    await perform(['test', write(), '--no-remedies', '--shard', '1/1', '--reporter', `json=${part}`]);
    const merged = await perform(['merge', part!]);
    const cut = (text: string): string => text.slice(text.indexOf(' FAILED '), text.indexOf(' Scenarios '));
    expect([merged.code, cut(merged.out)]).toEqual([1, cut(whole.out)]);
    expect(readFileSync(junit!, 'utf8')).toMatch(/<failure .*unconfirmed when mq1/);
    expect(readFileSync(page!, 'utf8')).toContain('rolling restart');
  });
});

test.each([
  [['test', '--survives', 'any'], SURVIVES, 'survives must be any_node'],
  [['run', '--fault', 'kill:mq4'], SURVIVES, 'unknown fault "kill:mq4"'],
  [['run'], '{ under_faults: { outage: "< 5s" } }', 'under_faults has no effect without survives'],
  [['run'], '{ survives: any_node, under_faults: { kill: { lost: "> 3" } } }', 'only upper limits'],
])('%j with %s is refused', async (args, expected, message) => {
  const { code, err } = await perform([...args, writeShop('refused.yaml', expected)]);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});
