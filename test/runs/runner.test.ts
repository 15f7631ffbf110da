// The runner gives a feature the same outputs with and without workers, and owns progress, cancellation and budgets.
import { describe, expect, test } from 'vitest';
import type { Simulate } from '../../sim/runner/engine-types.ts';
import { getDefaultHost } from '../../sim/runner/host.ts';
import { defineProbe } from '../../sim/runner/probe.ts';
import type { FeatureProgress } from '../../sim/runner/progress.ts';
import { measureAll, type Rounds, runUntil } from '../../sim/runner/rounds.ts';
import { runFeature } from '../../sim/runner/runner.ts';
import type { StartWorker } from '../../sim/runner/worker.ts';
import { parse } from '../../sim/inputs/load.ts';
import { hostWithWorkers } from './in-process-workers.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

const scenario = parse('name: idle\nnodes: [rabbit1]\n')[0]!;

const doubling = defineProbe<number, number>('doubling', (_, input) =>
  input < 0 ? Promise.reject(new Error('negative')) : Promise.resolve(2 * input),
);
const doubled = (inputs: readonly number[]) =>
  measureAll(
    doubling,
    inputs.map((input) => ({ scenario, input })),
  );

function* twoRounds(): Rounds<readonly number[], number> {
  return yield* doubled(yield* doubled([1, 2, 3]));
}

describe.each([1, 3])('with %i jobs', (jobs) => {
  const workers = jobs === 1 ? 0 : jobs;

  test('all rounds share the workers, which end with the feature', async () => {
    const { host, counts } = hostWithWorkers(8);
    expect(await runFeature(twoRounds, { host, jobs })).toEqual([4, 8, 12]);
    expect(counts).toEqual({ started: workers, killed: workers });
  });

  test('an aborted feature cleans up, and rejects with the reason of the signal', async () => {
    const { host, counts } = hostWithWorkers(8);
    const controller = new AbortController();
    const reason = new Error('enough');
    let isCleanedUp = false;
    function* feature(): Rounds<readonly number[], number> {
      try {
        return yield* twoRounds();
      } finally {
        isCleanedUp = true;
      }
    }
    const onProgress = ({ done }: FeatureProgress): void => void (done === 1 && controller.abort(reason));
    await expect(runFeature(feature, { host, jobs, onProgress, signal: controller.signal })).rejects.toBe(
      reason,
    );
    expect([isCleanedUp, counts.killed]).toEqual([true, workers]);
  });

  test('a broken experiment ends the feature if its round is required', async () => {
    const { host } = hostWithWorkers(8);
    await expect(runFeature(() => doubled([1, -1, 2]), { host, jobs })).rejects.toThrow('negative');
  });

  test('other rounds go on after a broken experiment, and stop when they have enough', async () => {
    const inputs = [1, -1, 2, 3, 4, 5];
    const outputs: (number | null)[] = [];
    const broken = await runFeature(
      function* (session): Rounds<unknown, number> {
        yield {
          scenarios: inputs.map(() => scenario),
          getProbe: (nth) => ({ name: doubling.name, input: inputs[nth] }),
          onRun: (_, output) => void outputs.push(output),
          isEnough: () => outputs.length >= 3,
        };
        return session.brokenRuns;
      },
      { host: hostWithWorkers(8).host, jobs },
    );
    expect(outputs).toEqual([2, null, 4]);
    expect(broken).toMatchObject([{ error: { message: 'negative' }, text: scenario.source.text }]);
  });
});

test('after an abandoned round, the next one gets new workers', async () => {
  const { host, counts } = hostWithWorkers(2);
  let isLate = false;
  const start: StartWorker = (listener) => {
    const worker = host.workers!.start(listener);
    return counts.started <= 2 ? { ...worker, send: () => void (isLate = true) } : worker;
  };
  function* feature(): Rounds<unknown, number> {
    return [yield* runUntil(doubled([1, 2]), () => isLate), yield* doubled([3, 4])];
  }
  const options = { host: { ...host, workers: { start, atOnce: 2 } }, jobs: 2 };
  expect(await runFeature(feature, options, { ms: 600_000 })).toEqual([null, [6, 8]]);
  expect(counts).toEqual({ started: 4, killed: 4 });
});

test('progress counts experiments, estimates the remaining time, and the time budget runs out', async () => {
  let nowMs = 0;
  const seen: FeatureProgress[] = [];
  const spent = await runFeature(
    function* ({ announce, budget }): Rounds<readonly boolean[], number> {
      announce({ total: 10, status: 'doubling' });
      const cases = [1, 2, 3, 4].map((input) => ({ scenario, input }));
      yield* measureAll(doubling, cases, () => void (nowMs += 100));
      return [budget.isSpent(0.3), budget.isSpent(0.5)];
    },
    { host: { ...getDefaultHost(), nowMs: () => nowMs }, onProgress: (progress) => seen.push(progress) },
    { ms: 1_000 },
  );
  expect(seen.map(({ done }) => done)).toEqual([0, 1, 2, 3, 4]);
  expect(seen[1]).toMatchObject({ remainingMs: null });
  expect(seen[4]).toMatchObject({ total: 10, remainingMs: 600, status: 'doubling' });
  expect(spent).toEqual([true, false]);
});

test.each([
  [1, true, 0],
  [201, false, 0],
  [201, true, 1],
])(
  'one job with %i queues and isolatesLargeRuns %s starts %i workers',
  async (count, isolatesLargeRuns, workers) => {
    const queues = Array.from({ length: count }, (_, nth) => `{ name: q${nth} }`).join(', ');
    const cluster = parse(`name: wide\nnodes: [rabbit1]\nqueues: [${queues}]\n`)[0]!;
    const { host, counts } = hostWithWorkers(8);
    const options = { host: { ...host, isolatesLargeRuns }, jobs: 1 };
    expect(await runFeature(() => measureAll(doubling, [{ scenario: cluster, input: 2 }]), options)).toEqual([
      4,
    ]);
    expect(counts).toEqual({ started: workers, killed: workers });
  },
);

test.each([
  { runs: 10, messages: 0, events: 8_000, here: 10 },
  { runs: 10, messages: 0, events: 200_000, here: 1 },
  { runs: 10, messages: 5_000, events: 200_000, here: 0 },
])(
  'of $runs runs with $messages messages and $events events, $here are made without workers',
  async ({ runs, messages, events, here }) => {
    const workloads = `workloads: [{ name: p, publish: { routing_key: q, rate: 1/s, stop: 1s } }]`;
    const [small] = parse(`name: small\nnodes: [rabbit1]\nqueues: [{ name: q }]\n${workloads}\n`);
    const [publisher] = small!.workloads;
    const planned = { ...small!, workloads: [{ ...publisher!, ratePerSecond: messages }] };
    const made = { here: 0, all: [] as number[] };
    const simulate: Simulate = () => {
      made.here += 1;
      return { events } as ReturnType<Simulate>;
    };
    const start: StartWorker = (listener) => ({
      send: ({ kind }) => {
        if (kind === 'run')
          queueMicrotask(() => listener.onReply({ kind: 'ended', run: { events } as ScenarioRun }));
      },
      kill: () => undefined,
    });
    await runFeature(
      function* (): Rounds<void> {
        yield {
          scenarios: Array.from({ length: runs }, () => planned),
          onRun: (nth) => void made.all.push(nth),
        };
      },
      {
        host: {
          ...getDefaultHost(),
          loadEngine: () => Promise.resolve(simulate),
          workers: { start, atOnce: 2 },
        },
      },
    );
    expect(made).toEqual({ here, all: [...Array(runs).keys()] });
  },
);

test('a wrong number of jobs is refused', async () => {
  await expect(runFeature(twoRounds, { jobs: 0 })).rejects.toThrow(RangeError);
});
