// Promise: a check also tries each fault at the stages of a message, and says how to repeat the run that fails.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/index.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, perform } from '../captured.ts';

const SAFE = {
  publish: ', confirms: true, republish_unconfirmed: true',
  consume: 'prefetch: 5, dedupe: shared',
};

interface Setup extends Partial<typeof SAFE> {
  readonly fault: string;
  readonly expected?: string;
  readonly top?: string;
}

function writeText({ fault, expected = 'guarantee: exactly_once', top = '', ...clients }: Setup): string {
  const { publish, consume } = { ...SAFE, ...clients };
  return `name: instants
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
${top}
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: [mq1, mq2, mq3], rate: 1/s, stop: 20s${publish} } }
  - { name: worker, consume: { queue: jobs, via: [mq2, mq3, mq1], processing_time: 20ms, ${consume} } }
chaos: [${fault}]
expect: { ${expected} }
`;
}

const write = (setup: Setup): string => fileWith('instants.yaml', writeText(setup));

async function check(file: string, ...options: readonly string[]) {
  const { code, out } = await perform(['test', file, '--json', '--no-remedies', ...options]);
  const report = (JSON.parse(out) as TestReport).files[0]!.cases[0]!;
  const { aimed_runs: aimed = [] } = report;
  return { code, report, aimed, failed: aimed.filter(({ verdict }) => verdict === 'failed') };
}

const KILL_WORKER = '{ at: 5s, kill_client: worker }';

describe('a setup that only survives its written instant', () => {
  test.each<[string, Setup]>([
    ['handling', { consume: 'ack: auto', fault: KILL_WORKER }],
    // The queue gets the automatic ack once the worker's node has passed the message on.
    ['delivering', { consume: 'ack: auto, dedupe: shared', fault: '{ at: 5s, power_off: mq2, for: 3s }' }],
    ['acknowledging', { consume: 'prefetch: 5', fault: '{ at: 5s, kill: mq2, for: 3s }' }],
    ['sent', { publish: '', fault: '{ at: 5.3s, kill: mq1, for: 3s }' }],
    ['sent', { publish: ', confirms: true', fault: '{ at: 5.3s, kill: mq1, for: 3s }' }],
    // The worker's node is the second to stop.
    [
      'handling',
      { consume: 'prefetch: 5', fault: '{ at: 5.3s, rolling_restart: [mq3, mq2], downtime: 1s, pause: 6s }' },
    ],
  ])('fails at the stage %s of case %#', async (stage, setup) => {
    const file = write(setup);
    const { code, report, failed } = await check(file);
    expect([code, report.runs.filter(({ verdict }) => verdict !== 'passed')]).toEqual([1, []]);
    expect(failed.map((each) => each.stage)).toContain(stage);
    expect(await verify(file, { fix: false })).toMatchObject({ status: 'failed', refuted: true });
  });

  test('prints a command that repeats the failing run', async () => {
    const { report, failed } = await check(write({ consume: 'ack: auto', fault: KILL_WORKER }));
    const { code, out } = await perform([
      ...report.findings[0]!.replay!.split(' ').slice(2),
      '--json',
      '--no-remedies',
    ]);
    expect([code, JSON.parse(out).trace_hash]).toEqual([1, failed[0]!.trace_hash]);
  });

  test('has a worse run in the answer of run', async () => {
    const { out } = await perform(['run', write({ consume: 'ack: auto', fault: KILL_WORKER })]);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      /Worse after the same fault while .*"worker" 1 of 19 messages/,
    );
  });
});

test('a sound setup passes at five other instants, also with one seed', async () => {
  const { code, report, aimed } = await check(
    write({ fault: '{ at: 5s, kill: mq1, for: 3s }', top: 'seeds: 1' }),
  );
  expect([code, report.runs.length, aimed.length]).toEqual([0, 1, 5]);
});

test('later steps keep their distance, and earlier ones stay', async () => {
  const { aimed } = await check(write({ fault: `${KILL_WORKER}, { at: 9s, reset_client: shop }` }));
  const listTimes = (step: number) =>
    aimed.filter((each) => each.step === step).map(({ set }) => Object.values(set).map(Number.parseFloat));
  expect(listTimes(0).map(([first, second]) => Math.round((second! - first!) * 1e6))).toContain(4e6);
  expect(new Set(listTimes(1).map(({ length }) => length))).toEqual(new Set([1]));
});

test.each<[string, Setup]>([
  ['comes after the traffic', { fault: '{ at: 30s, kill_client: worker }', expected: 'accept: idle_fault' }],
  ['waits for an event', { fault: '{ after: { event: connection_opened, plus: 3s }, kill_client: worker }' }],
  [
    'is checked only for what is written',
    { fault: KILL_WORKER, expected: 'other_damage: any, processed: ">= 1"' },
  ],
])('a fault that %s stays where it is', async (_, setup) => {
  expect(await check(write(setup))).toMatchObject({ code: 0, aimed: [] });
});

test.each([
  ['other_damage: any, lost: 0', 1],
  ['lost: "<= 1"', 0],
  ['any_of: [{ lost: ">= 5" }, { lost: 0 }]', 0],
  ['any_of: [{ lost: 0 }, { lost: 0, duplicates: 1 }]', 1],
  ['sometimes: { lost: { min: 0, max: 1 } }', 0],
  ['sometimes: { lost: 0 }', 1],
])('a loss at another instant under "%s" gives exit code %i', async (expected, code) => {
  const checked = await check(write({ consume: 'ack: auto', fault: KILL_WORKER, expected }));
  expect([checked.code, checked.aimed.some(({ scorecard }) => scorecard.messages.lost === 1)]).toEqual([
    code,
    true,
  ]);
});

test('a baseline notices a loss that only another instant shows', async () => {
  const setup = { consume: 'ack: auto', fault: KILL_WORKER, expected: 'lost: "<= 1"' };
  const [file, baseline] = [write(setup), fileWith('baseline.json', '').replace(/\.json$/, '.new.json')];
  await perform(['test', file, '--baseline', baseline, '--update']);
  const stored = JSON.parse(readFileSync(baseline, 'utf8'));
  const compareWith = async (stages: unknown) => {
    writeFileSync(baseline, JSON.stringify({ ...stored, entries: [{ ...stored.entries[0], stages }] }));
    return (await check(file, '--baseline', baseline)).code;
  };
  const [own] = stored.entries;
  const harmless = own.stages.map((each: object) => ({ ...each, scorecard: own.runs[0].scorecard }));
  expect([await compareWith(own.stages), await compareWith(undefined), await compareWith(harmless)]).toEqual([
    0, 0, 1,
  ]);
});

test('a binding that a later publisher needs does not move past its start', async () => {
  const file = fileWith(
    'migration.yaml',
    `name: migration
rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 6/min, stop: 60s${SAFE.publish} } }
  - { name: web, publish: { exchange: events, rate: 1/s, start: 32s, stop: 40s${SAFE.publish} } }
  - { name: worker, consume: { queue: jobs, prefetch: 5 } }
chaos:
  - { at: 15s, kill_client: worker }
  - { at: 30s, amqp: { queue.bind: { queue: jobs, exchange: events } } }
expect: { guarantee: at_least_once }
`,
  );
  const { code, aimed } = await check(file);
  expect(code).toBe(0);
  expect(aimed.length).toBeGreaterThan(0);
});

test("a stream's message counts as safe once a follower has it, and is then repeated by its publisher", async () => {
  const consume = 'prefetch: 5, arguments: { x-stream-offset: first }, track_offset: true';
  const text = writeText({ consume, fault: '{ at: 5s, kill: mq1, for: 3s }' }).replace('quorum', 'stream');
  const { failed } = await check(fileWith('instants.yaml', text));
  expect(failed.map(({ stage }) => stage)).toContain('safe');
});

test('a reader without a stored offset skips a message that is on its way when its connection is reset', async () => {
  const setup = { consume: 'prefetch: 5, reconnect: 50ms', fault: '{ at: 5.2s, reset_client: worker }' };
  const text = writeText({ ...setup, expected: 'guarantee: at_least_once' }).replace('quorum', 'stream');
  const { report, failed } = await check(fileWith('instants.yaml', text));
  expect(report.runs.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
  expect(failed.map(({ stage }) => stage)).toContain('delivering');
});

test('a consumer that acknowledges early loses its message in the handler', async () => {
  const { failed } = await check(write({ consume: 'ack: early, prefetch: 1', fault: KILL_WORKER }));
  expect(failed.map(({ stage }) => stage)).toContain('handling');
});
