// Promise: a time budget covers the work on the findings too, and the answer says what did not fit.
import { expect, test } from 'vitest';
import type { TimedCall } from '../../../sim/runner/deadline.ts';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import type { StartWorker } from '../../../sim/runner/worker.ts';
import { describeSearch } from '../../../sim/commands/find/document.ts';
import { find } from '../../../sim/commands/find/find.ts';
import { simulate } from '../../simulation.ts';
import { fileWith } from '../../app/cli/captured.ts';
import { hostWithWorkers } from '../../runs/in-process-workers.ts';
import { clusterWith, quorumQueue } from './find-in.ts';
import { getFindingKind } from '../../../sim/output/words/finding-kinds.ts';

/** The clocks of these tests are not real, so no real timer may abandon their work. */
const runFor: TimedCall = (_, work) => ({ result: work() });

/** Searches for 20 s on a clock on which each run takes a second. */
async function findInTime(text: string) {
  let runs = 0;
  const counting: typeof simulate = (scenario, options) => {
    runs += 1;
    return simulate(scenario, options);
  };
  const host = {
    ...getDefaultHost(),
    workers: null,
    runFor,
    nowMs: () => runs * 1_000,
    loadEngine: () => Promise.resolve(counting),
  };
  const result = await find(
    { cluster: fileWith('one-queue.yaml', text), budget: { ms: 20_000 } },
    { jobs: 1, host },
  );
  return { ...result, runs };
}

test('a search without findings keeps no time for them', async () => {
  const publish = 'confirms: true, republish_unconfirmed: true';
  const { internal, runs } = await findInTime(clusterWith({ queues: quorumQueue, publish }));
  expect(internal.found.findings).toEqual([]);
  expect(runs).toBeGreaterThanOrEqual(19);
  expect(runs).toBeLessThanOrEqual(21);
});

test('the work on findings ends in time', async () => {
  const { answer, internal, runs } = await findInTime(clusterWith({ queues: '{ name: orders }' }));
  expect(internal.found.findings.length).toBeGreaterThan(0);
  expect(runs).toBeLessThanOrEqual(21);
  expect(answer.caveats.join()).toContain('The time budget did not suffice for minimising');
  expect(JSON.stringify(answer)).not.toContain('None of the tested changes');
});

/** Searches on a clock on which a simulated second takes `pace` seconds, from this run on. */
async function findSlowly(slowFrom: number, pace: number) {
  let [runs, nowMs] = [0, 0];
  const slow: typeof simulate = (scenario, options) => {
    runs += 1;
    const seconds = runs >= slowFrom ? 30 : 0;
    for (let second = 0; second < seconds; second += 1) {
      nowMs += pace * 1_000;
      options?.onProgress?.(second * 1_000_000);
    }
    return simulate(scenario, options);
  };
  const host = {
    ...getDefaultHost(),
    workers: null,
    runFor,
    nowMs: () => nowMs,
    loadEngine: () => Promise.resolve(slow),
  };
  const text = clusterWith({ queues: quorumQueue, publish: 'confirms: true, republish_unconfirmed: true' });
  const result = await find(
    { cluster: fileWith('slow.yaml', text), budget: { ms: 10_000 } },
    { jobs: 1, host },
  );
  return { ...result, nowMs };
}

test('a cluster of which not even one run fits is given up early', async () => {
  const { answer, complete, nowMs } = await findSlowly(1, 1);
  expect(nowMs).toBeLessThan(5_000);
  expect(complete).toBe(false);
  expect(answer.sentence).toContain('No fault was tested');
});

test('an experiment is abandoned when the time is up', async () => {
  const { internal, brokenRuns, nowMs } = await findSlowly(3, 1);
  expect(nowMs).toBeLessThanOrEqual(10_000);
  expect(internal.found.covered[0]!.tried).toBe(1);
  expect(brokenRuns).toEqual([]);
});

const lossy = {
  cluster: fileWith('lossy.yaml', clusterWith({ queues: '{ name: orders }' })),
  budget: { ms: 600_000 },
};

/** Searches on a clock that stands still, except that this synchronous step never ends. */
async function findWithEndlessStep(endless: number) {
  let steps = 0;
  const abandoning: TimedCall = (_, work) => (++steps === endless ? null : { result: work() });
  const host = { ...getDefaultHost(), workers: null, nowMs: () => 0, runFor: abandoning };
  return { ...(await find(lossy, { jobs: 1, host })), steps };
}

// Reading takes three steps and planning four. The others belong to the first runs.
test.each([1, 3, 4, 5, 6, 7, 8, 9, 10, 12, 14, 40])(
  'step %i is abandoned, and no other begins',
  async (endless) => {
    const result = await findWithEndlessStep(endless);
    expect(result).toMatchObject({ steps: endless, complete: false, brokenRuns: [] });
    expect(result.findings.map(({ kind }) => kind)).toContain('budget_spent');
    expect(JSON.stringify(describeSearch(result))).not.toContain('NOTHING FOUND');
  },
);

test('runs on workers are abandoned when the time is up', async () => {
  let nowMs = 0;
  const { host, counts } = hostWithWorkers(2);
  // These workers never answer, and the time is up once both have a run.
  let runs = 0;
  const start: StartWorker = (listener) => ({
    ...host.workers!.start(listener),
    send: ({ kind }) => void (kind === 'run' && ++runs === 2 && (nowMs = lossy.budget.ms)),
  });
  const stuck = { ...host, workers: { start, atOnce: 2 }, runFor, nowMs: () => nowMs };
  const { answer, complete, brokenRuns } = await find(lossy, { jobs: 2, host: stuck });
  expect(counts).toEqual({ started: 2, killed: 2 });
  expect({ complete, brokenRuns }).toEqual({ complete: false, brokenRuns: [] });
  expect(answer.sentence).toContain('No fault was tested');
});

test('the fix comes before the other work, also for what only one of two subscribers misses', async () => {
  const { answer, internal } = await findInTime(`name: fanout
rabbitmq: "4.2"
nodes: [mq]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: orders }, { name: audit }]
bindings: [{ source: events, destination: orders }, { source: events, destination: audit }]
workloads:
  - { name: shop, publish: { exchange: events, messages: 3, confirms: true, persistent: false } }
  - { name: desk, consume: { queue: orders } }
  - { name: clerk, consume: { queue: audit, start: 8s } }
chaos: [{ at: 3s, kill: mq, for: 1s }]`);
  expect(getFindingKind(internal.found.findings[0]!.problem).name).toBe('lost_unprocessed');
  expect(internal.found.unfinished).toContain('files');
  expect(answer.do_this?.sentence).toContain('persistent');
});
