/** Promise: a drill reports the failovers from which an application does not recover, and passes a correct one. */
import { expect, test } from 'vitest';
import type { DrillResult } from '../../../sim/tools/drill/drill.ts';
import { drill } from '../../../sim/tools/drill/library.ts';
import { fileWith } from '../../app/cli/captured.ts';
import {
  correct,
  hasNoHeartbeat,
  ignoresCancel,
  keepsItsChannel,
  listensToNoError,
  relay,
  takesEvents,
  worksSlowly,
} from './applications.ts';

const failures = ({ failovers }: DrillResult): Readonly<Record<string, string | null>> =>
  Object.fromEntries(
    failovers.filter(({ back_s: back }) => back === null).map(({ name, reason }) => [name, reason]),
  );

test.each(Object.entries(correct))(
  'a correct application with %s always recovers',
  async (library, start) => {
    const result = await drill(start);
    expect(failures(result)).toEqual({});
    expect(result).toMatchObject({ verdict: 'recovered', consumes: ['orders'], publishes: false });
    expect(result.failovers).toHaveLength(9);
    expect(result.library.name).toContain(library.replace('@cloudamqp/', ''));
  },
);

test('an application with a queue of its own, automatic acknowledgement and slow heartbeats recovers', async () => {
  const result = await drill(takesEvents);
  expect(failures(result)).toEqual({});
  expect(result.consumes).toEqual(['jobs']);
});

test('an application that needs eight seconds for a message recovers', async () => {
  const result = await drill(worksSlowly, { only: ['connection-closed', 'queue-late'] });
  expect(failures(result)).toEqual({});
});

test('a drill finds that an application ignores a cancelled consumer', async () => {
  const result = await drill(ignoresCancel);
  const reason = 'did not resubscribe after basic.cancel';
  expect(failures(result)).toEqual({ 'consumer-cancelled': reason, 'queue-away': reason });
  const remedies = new Set(result.failovers.map(({ remedy }) => remedy));
  expect([...remedies]).toEqual([null, expect.stringContaining('callback receives null')]);
});

test('a drill finds that an application without heartbeats does not notice a silent node', async () => {
  const result = await drill(hasNoHeartbeat, { only: ['node-killed', 'node-silent'] });
  const reason = 'did not detect the dead connection (heartbeats are disabled)';
  expect(failures(result)).toEqual({ 'node-silent': reason });
  expect(result.failovers[1]!.remedy).toContain('?heartbeat=10');
});

test('a drill finds that a publisher does not reconnect after a lost connection', async () => {
  const result = await drill(keepsItsChannel, { only: ['node-killed', 'connection-closed', 'blocked'] });
  expect(result).toMatchObject({ consumes: [], publishes: true });
  expect(failures(result)).toEqual({
    'node-killed': 'did not reconnect after losing the connection',
    'connection-closed': 'did not reconnect after losing the connection (320 Closed via management plugin)',
  });
});

const drillRelay = (options: Parameters<typeof relay>[1]) =>
  drill((broker) => relay(broker, options), { only: ['connection-closed'] });

test.each([{}, { delayMs: 2_000 }, { reportsStatus: true }])(
  'a worker with %j has only recovered once its messages cause output again',
  async (options) => {
    expect(failures(await drillRelay({ ...options, reopens: 'never' }))).toEqual({
      'connection-closed': 'consumes again, but no longer publishes its output',
    });
    for (const reopens of ['at once', 'after an error'] as const)
      expect(await drillRelay({ ...options, reopens })).toMatchObject({
        verdict: 'recovered',
        publishes: true,
      });
  },
);

test.each([
  [{ isIdempotent: true }, 'unknown'],
  [{ isIdempotent: true, reportsStatus: true }, 'unknown'],
  [{ variesKey: true, reportsStatus: true }, 'not_recovered'],
])('a worker with %j does not pass without its output', async (options, verdict) => {
  expect((await drillRelay({ ...options, reopens: 'never' })).verdict).toBe(verdict);
});

test('a worker with a new routing key for each message recovers', async () => {
  expect((await drillRelay({ variesKey: true, reopens: 'at once' })).verdict).toBe('recovered');
});

test('an uncaught error ends the application of a drill, and not the test', async () => {
  const only = ['node-killed', 'channel-closed'] as const;
  const alone = await drill(listensToNoError, { only });
  expect(failures(alone)).toEqual({
    'node-killed': expect.stringContaining('exited: Error: ') as string,
    'channel-closed': expect.stringContaining('exited: Error: Channel closed by server: 406') as string,
  });
  const supervised = await drill(listensToNoError, { only, restart: true });
  expect(failures(supervised)).toEqual({});
  expect(supervised.failovers.map(({ restarts }) => restarts.length > 0)).toEqual([true, true]);
});

test('a drill reports its progress, and the course of each failover', async () => {
  const progress: string[] = [];
  const { failovers } = await drill(ignoresCancel, {
    only: ['node-killed', 'consumer-cancelled'],
    onProgress: ({ done, total, status }) => progress.push(`${done}/${total} ${status}`),
  });
  expect(progress.slice(1)).toEqual([
    '0/2 the application works without a failover',
    '1/2 0 not recovered',
    '2/2 1 not recovered',
  ]);
  expect(failovers.map(({ rounds }) => rounds.map(({ recovered }) => recovered))).toEqual([
    [true, true],
    [false],
  ]);
  const [round] = failovers[1]!.rounds;
  expect(round!.end_s - round!.healthy_s).toBeCloseTo(30.5, 0);
});

test('a signal cancels a drill in the middle of a failover', async () => {
  const controller = new AbortController();
  const reason = new Error('cancelled');
  let starts = 0;
  let finished = 0;
  const application: typeof ignoresCancel = (broker) => {
    starts += 1;
    if (starts === 2) setTimeout(() => controller.abort(reason), 1_000);
    return ignoresCancel(broker);
  };
  const drilled = drill(application, {
    signal: controller.signal,
    onProgress: ({ done }) => (finished = done),
  });
  await expect(drilled).rejects.toBe(reason);
  expect({ starts, finished }).toEqual({ starts: 2, finished: 0 });
});

test('a drill refuses an application that never connects', async () => {
  await expect(drill(() => {})).rejects.toThrow('never connected to the broker');
});

test.each([
  [{ only: ['node-kiled'] }, 'unknown failover "node-kiled": did you mean "node-killed"?'],
  [{ only: [] }, 'no failover is selected'],
  [{ waitSeconds: Number.NaN }, 'the wait must not be negative'],
])('a drill refuses the options %j', async (options, error) => {
  await expect(drill(ignoresCancel, options as object)).rejects.toThrow(error);
});

test('skipped failovers are named, and are no recovery', async () => {
  const none = await drill(keepsItsChannel, { only: ['queue-away'] });
  expect(none).toMatchObject({ verdict: 'unknown', failovers: [{ outcome: 'skipped' }] });
  const some = await drill(keepsItsChannel, { only: ['queue-away', 'blocked'] });
  expect(some.verdict).toBe('recovered');
  expect(some.caveats[0]).toMatch(/^Skipped.*"queue-away"\.$/);
});

const ownFailover = (file: string, chaos: string): string =>
  fileWith(file, `name: outage\nnodes: [rabbit1, rabbit2, rabbit3]\nchaos: [${chaos}]\n`);

test('the application is not blamed if the cluster stays down, and failovers of one name stay apart', async () => {
  const failovers = [
    ownFailover('for-good.yaml', '{ at: 1s, kill: rabbit1 }'),
    ownFailover('brief.yaml', '{ at: 1s, kill: rabbit1 }, { at: 2s, start: rabbit1 }'),
  ];
  const result = await drill(ignoresCancel, { only: [], failovers });
  expect(result).toMatchObject({
    verdict: 'unknown',
    failovers: [
      { name: 'outage', outcome: 'inconclusive' },
      { name: 'outage-2', outcome: 'recovered' },
    ],
  });
  expect(result.caveats[0]).toMatch(/^Inconclusive.*"outage"\.$/);
});

test.each([
  ['{ at: 1s, kill: rabbit1, for: 3m }', 181],
  ['{ at: 1s, freeze: rabbit1, for: 2m }, { at: 2s, kill: rabbit3, for: 1s }', 121],
  ['{ at: 1s, rolling_restart: [rabbit2, rabbit3, rabbit1], pause: 40s }', 81],
])('the application is judged only after the end of %s', async (chaos, endS) => {
  const { failovers } = await drill(takesEvents, { only: [], failovers: [ownFailover('long.yaml', chaos)] });
  expect(failovers[0]!.outcome).toBe('recovered');
  expect(failovers[0]!.rounds[0]!.healthy_s).toBeGreaterThan(endS);
});

test('the caveats name an assumed version and an assumed library, and only those', async () => {
  const assumed = await drill(ignoresCancel, { only: ['consumer-cancelled'] });
  expect(assumed.caveats).toEqual([
    expect.stringContaining('assumes that you use amqplib directly'),
    expect.stringContaining('No RabbitMQ version was given'),
  ]);
  const file = fileWith('cluster.yaml', 'name: shop\nrabbitmq: "4.3"\nnodes: [rabbit1]\n');
  expect((await drill(ignoresCancel, { file, only: ['blocked'] })).caveats).toEqual([]);
});

test('the error of an application does not carry its password into the result', async () => {
  const leaks = (): never => {
    throw new Error('cannot reach postgres://shop:tulip-77@db');
  };
  const error: unknown = await drill(leaks).catch((thrown: unknown) => thrown);
  const masked = expect.stringContaining('postgres://shop:***@db') as string;
  expect(error).toMatchObject({ message: masked, said: masked });
});
