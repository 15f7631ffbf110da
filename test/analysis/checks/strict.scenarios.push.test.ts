import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, inject, test } from 'vitest';
import { verify } from '../../../sim/app/api/verify.ts';
import { summariseChecks } from '../../../sim/output/checks/accepting-line.ts';
import { run } from '../../../sim/commands/run/run.ts';
import { test as runTests } from '../../../sim/commands/test/test.ts';
import { checkSum } from '../../../bench/checker/check-sum.ts';
import { RunRecording } from '../../../bench/checker/recording.ts';
import { loadText, simulate } from '../../simulation.ts';
import { formatAcceptingLine } from './accepting-line.ts';

const SOUND = `
name: depot
rabbitmq: "3.13"
nodes: [mq1]
exchanges: [{ name: events, type: topic }]
queues: [{ name: parcels }, { name: spare }]
bindings: [{ source: events, destination: parcels, routing_key: "parcel.*" }]
policies: [{ name: cap, pattern: ^parcels$, definition: { max-length: 500 } }]
workloads:
  - { name: scanner, publish: { exchange: events, routing_key: [parcel.in, parcel.out], rate: 2/s, stop: 20s, confirms: true } }
  - { name: sorter, consume: { queue: parcels } }
`;
const STRICT = 'expect: { strict: true }';
const TYPO = { 'workloads.scanner.publish.routing_key.1': 'parcels.out' };
const CRASH = { chaos: '[{ at: 5100ms, kill: mq1, for: 2s }]' };
const SPARE_BINDING = { 'bindings.+': '{ source: events, destination: spare, routing_key: "#" }' };
const SPARE_CONSUMER = { 'workloads.+': '{ name: clerk, consume: { queue: spare } }' };
const LATE_START = { 'workloads.scanner.publish.start': '12s' };

type Edits = Readonly<Record<string, string>>;

const load = (edits: Edits, line = STRICT) =>
  loadText('depot.yaml', SOUND + line, { overrides: Object.entries(edits) })[0]!;

function save(rest: string): string {
  const file = path.join(mkdtempSync(path.join(inject('temporaryFolder'), 'strict-')), 'depot.yaml');
  writeFileSync(file, SOUND + rest);
  return file;
}

describe('a strict check', () => {
  test.each<[string, Edits]>([
    ['unroutable', TYPO],
    ['parked', SPARE_BINDING],
    ['refused', CRASH],
    ['outage', CRASH],
    ['ends', { chaos: '[{ at: 5s, kill: mq1 }]' }],
    ['dropped', { 'policies.cap.definition.max-length': '2', 'workloads.sorter.consume.start': '9s' }],
    ['nothing_published', { workloads: '[{ name: sorter, consume: { queue: parcels } }]' }],
    [
      'nothing_consumed',
      { 'workloads.sorter': '{ name: other, publish: { routing_key: spare, rate: 1/s, stop: 5s } }' },
    ],
    ['idle_consumer', SPARE_CONSUMER],
    ['idle_policy', { 'policies.cap.pattern': '^events$' }],
    ['idle_policy', { 'policies.cap.pattern': '^parcel$' }],
    ['idle_fault', { chaos: '[{ at: 5s, kill: mq1, for: 2s }, { at: 40s, power_off: mq1, for: 2s }]' }],
    ['idle_fault', { ...LATE_START, chaos: '[{ at: 1s, kill: mq1 }, { at: 2s, start: mq1 }]' }],
  ])('fails on %s, and passes with the line that it prints', (reason, edits) => {
    const scenario = load(edits);
    const { result, judgement } = simulate(scenario);
    const judged = summariseChecks(result, judgement);
    expect(result.verdict).toBe('failed');
    expect([...judged.failedColumns, ...judged.gaps]).toContain(reason);
    expect(simulate(load(edits, formatAcceptingLine(scenario, [judged])!)).result.failures).toEqual([]);
  });

  test.each<[string, Edits]>([
    ['an idle queue', {}],
    ['an exchange to which nobody has to listen', { ...TYPO, intended_loss: '{ events: unroutable }' }],
    ['a column that may have any value', { ...TYPO, 'expect.unroutable': 'any' }],
    [
      'a standby',
      {
        'queues.parcels.arguments': '{ x-single-active-consumer: true }',
        'workloads.+': '{ name: standby, consume: { queue: parcels } }',
      },
    ],
    [
      'an idle consumer of dead letters',
      {
        ...SPARE_CONSUMER,
        'queues.parcels.arguments': '{ x-dead-letter-exchange: "", x-dead-letter-routing-key: spare }',
      },
    ],
  ])('passes with %s', (_, edits) => {
    expect(simulate(load(edits)).result.failures).toEqual([]);
  });

  test('offers no line if another expectation would still fail', () => {
    const scenario = load({ ...TYPO, 'expect.messages.published': '1' });
    const { result, judgement } = simulate(scenario);
    expect(formatAcceptingLine(scenario, [summariseChecks(result, judgement)])).toBeNull();
  });

  test('gets one line for all seeds and cells, from test and verify alike', async () => {
    const rest = 'seeds: 2\nmatrix: { workloads.scanner.publish.rate: [1/s, 4/s] }\n';
    const file = save(`${rest}expect: { lost: 0, messages: { published: "> 5" } }`);
    expect((await runTests({ files: [file] }, { jobs: 1 })).passed).toBe(true);

    const { status, message } = await verify(file, { set: TYPO, strict: true, seeds: 2, fix: false });
    const accept = /expect: .*/.exec(message)![0];
    const strict = await runTests({ files: [file], set: TYPO, strict: true }, { jobs: 1 });
    expect(status).toBe('failed');
    expect(strict.files[0]!.cases).toMatchObject([{ story: { accept } }, { story: { accept } }]);
    expect((await runTests({ files: [save(rest + accept)], set: TYPO }, { jobs: 1 })).passed).toBe(true);
  });

  test.each(['', 'expect: { strict: false }', 'matrix: { expect: [{ lost: 0 }] }'])(
    'can be imposed on a file with "%s"',
    async (rest) => {
      const files = [save(`${rest}\nseeds: 1\nchaos: ${CRASH.chaos}`)];
      const set = { 'workloads.scanner.publish.republish_unconfirmed': true };
      expect((await runTests({ files, set }, { jobs: 1 })).passed).toBe(true);
      const strict = await runTests({ files, set, strict: true }, { jobs: 1 });
      expect(strict.files[0]!.cases).toMatchObject([{ status: 'failed' }]);
    },
  );
});

describe('a message that reached no queue', () => {
  const GUARANTEE = 'expect: { guarantee: at_least_once, dropped: 0 }';
  const UNBOUND = {
    ...CRASH,
    'queues.parcels.durable': 'false',
    'workloads.sorter.consume.declare': '{ durable: false }',
  };

  test('is counted as unroutable, and fails only as that, if it never had a route', () => {
    const recording = new RunRecording(load(TYPO, GUARANTEE));
    const { result } = recording.run;
    expect(result).toMatchObject({
      failures: [{ expected: 'unroutable = 0 (by default)', observed: 19 }],
      scorecard: { unroutable: 19 },
      proof: { processed: 20 },
    });
    expect(checkSum(recording)).toEqual([]);
    expect(
      checkSum(recording, { ...result, scorecard: { ...result.scorecard, unroutable: 18 } }),
    ).not.toEqual([]);
  });

  test('fails a limit on unroutable messages even if it counts as dropped', () => {
    const { result } = simulate(load({ bindings: '[]' }, 'expect: { unroutable: 0, dropped: any }'));
    expect(result.failures).toMatchObject([{ observed: result.scorecard.dropped }]);
  });

  test.each<[string, Edits]>([
    ['a route in use', {}],
    ['a route that no message had taken', LATE_START],
    ['one route, while another key never had any', TYPO],
    ['a route of an exchange to which nobody has to listen', { intended_loss: '{ events: unroutable }' }],
    [
      'a route by headers',
      {
        'exchanges.events.type': 'headers',
        'bindings.0.arguments': '{ size: big }',
        'workloads.scanner.publish.headers': '{ size: big }',
      },
    ],
    [
      'the route to one of two subscribers',
      { ...SPARE_BINDING, ...SPARE_CONSUMER, 'workloads.scanner.publish.routing_key': 'parcel.in' },
    ],
  ])('is lost if a restart took away %s', (_, edits) => {
    const {
      verdict,
      scorecard,
      messages,
      by_workload: byWorkload,
      answer,
    } = simulate(load({ ...UNBOUND, ...edits }, GUARANTEE)).result;
    expect(verdict).toBe('failed');
    expect(scorecard.lost).toBeGreaterThan(0);
    expect(scorecard.lost + scorecard.unroutable).toBe(
      messages.confirmed - byWorkload['sorter']!['delivered']!,
    );
    expect(answer.problems[0]!.causes[0]!.faults).toHaveLength(1);
  });
});

test('the report of several runs shows the one that lost messages', async () => {
  const lossy = save('chaos: [{ at: 5s, kill: mq1, for: 2s }]');
  const set = { 'workloads.scanner.publish.persistent': false, 'workloads.sorter.consume.start': '15s' };
  const { internal } = await run({ files: [save(''), lossy], set, remedies: false }, { jobs: 1 });
  expect((await internal.shown!.load()).result.scorecard.lost).toBeGreaterThan(0);
});
