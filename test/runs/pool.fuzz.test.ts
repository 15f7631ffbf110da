// Several processes work on one list of runs. Each run has one outcome, in the order of the list, even if processes
// have different speeds or die.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { WorkerReply, RunJob, JobEnd } from '../../sim/runner/job.ts';
import { Pool } from '../../sim/runner/pool.ts';
import { createWorkerStarter, type StartWorker, type WorkerListener } from '../../sim/runner/worker.ts';
import { watership } from '../../sim/app/cli/watership.ts';
import type { Terminal } from '../../sim/app/cli/terminal.ts';
import { loadText } from '../simulation.ts';
import { engine, fileWith, perform, scenarioText, terminalTo } from '../app/cli/captured.ts';

const [scenario] = loadText('quiet.yaml', scenarioText);
const runner = engine(() => ({}));

async function runOnWorkers(
  batch: readonly RunJob[],
  onEnd: (outcome: JobEnd<unknown>, job: RunJob) => void,
  { size, startWorker }: { readonly size: number; readonly startWorker: StartWorker },
): Promise<void> {
  const pool = new Pool(startWorker);
  await pool.run(batch, onEnd, size);
  pool.close();
}

function jobs(count: number): readonly RunJob[] {
  return Array.from({ length: count }, (_, index) => ({ scenario: scenario!, seed: index }));
}

function ended(seed: number): WorkerReply {
  const { report: _, ...run } = runner(scenario!, { seed });
  return { kind: 'ended', run };
}

interface Fake {
  readonly listener: WorkerListener;
  readonly seeds: number[];
  isKilled: boolean;
}

/** Runs jobs on simulated workers. Each time `choose` names a worker, the worker answers its oldest job, or dies. */
async function runOnFakes(
  count: number,
  size: number,
  choose: (workers: number) => { readonly worker: number; readonly dies: boolean },
): Promise<{
  readonly outcomes: readonly (readonly [number, JobEnd['kind']])[];
  readonly fakes: readonly Fake[];
}> {
  const fakes: Fake[] = [];
  const startWorker: StartWorker = (listener) => {
    const fake: Fake = { listener, seeds: [], isKilled: false };
    fakes.push(fake);
    return {
      send: (order) => {
        if (order.kind === 'run') fake.seeds.push(order.seed);
      },
      kill: () => {
        fake.isKilled = true;
      },
    };
  };
  const outcomes: (readonly [number, JobEnd['kind']])[] = [];
  const over = runOnWorkers(jobs(count), (outcome, { seed }) => outcomes.push([seed, outcome.kind]), {
    size,
    startWorker,
  });
  for (const { listener } of fakes) listener.onReply({ kind: 'ready' });
  for (;;) {
    const busy = fakes.filter(({ seeds, isKilled }) => seeds.length > 0 && !isKilled);
    if (busy.length === 0) break;
    const { worker, dies } = choose(busy.length);
    const fake = busy[worker]!;
    if (dies) {
      fake.seeds.length = 0;
      fake.isKilled = true;
      const before = fakes.length;
      fake.listener.onExit('was killed by SIGABRT');
      for (const { listener } of fakes.slice(before)) listener.onReply({ kind: 'ready' });
    } else fake.listener.onReply(ended(fake.seeds.shift()!));
  }
  await over;
  return { outcomes, fakes };
}

describe('outcomes of runs on several workers', () => {
  test('outcomes come once and in the order of the jobs, in any order of answers, also if workers die', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.integer({ min: 0, max: 300 }),
        fc.integer({ min: 1, max: 5 }),
        fc.infiniteStream(fc.record({ worker: fc.nat(100), dies: fc.integer({ min: 0, max: 20 }) })),
        async (count, size, choices) => {
          let deaths = 0;
          const { outcomes, fakes } = await runOnFakes(count, size, (busy) => {
            const { worker, dies } = choices.next().value;
            if (dies === 0) deaths += 1;
            return { worker: worker % busy, dies: dies === 0 };
          });
          expect(outcomes.map(([seed]) => seed)).toEqual(jobs(count).map(({ seed }) => seed));
          expect(outcomes.filter(([, kind]) => kind === 'broken')).toHaveLength(deaths);
          expect(fakes.every(({ isKilled }) => isKilled)).toBe(true);
        },
      ),
      { numRuns: 100 },
    );
  });

  test('workers run only a limited number of jobs ahead of a slow one', async () => {
    let answered = 0;
    let answeredBeforeFirst = 0;
    const { outcomes } = await runOnFakes(1_000, 2, (busy) => {
      // The worker with the first job is only chosen when no other worker has a job.
      if (busy === 1 && answeredBeforeFirst === 0) answeredBeforeFirst = answered;
      answered += 1;
      return { worker: busy - 1, dies: false };
    });
    expect(outcomes).toHaveLength(1_000);
    expect(answeredBeforeFirst).toBeGreaterThan(50);
    expect(answeredBeforeFirst).toBeLessThan(150);
  });
});

test('an error while an outcome is handled ends all workers', async () => {
  const killed: boolean[] = [];
  const startWorker: StartWorker = (listener) => ({
    send: (order) => {
      if (order.kind === 'run') queueMicrotask(() => listener.onReply(ended(order.seed)));
    },
    kill: () => void killed.push(true),
  });
  const failing = runOnWorkers(
    jobs(10),
    (_, { seed }) => {
      if (seed === 3) throw new Error('the disk is full');
    },
    { size: 2, startWorker },
  );
  await expect(failing).rejects.toThrow('the disk is full');
  expect(killed).toEqual([true, true]);
});

describe('a worker process', () => {
  const program = fileWith;

  test('the death of a worker process is reported with its signal', async () => {
    const start = createWorkerStarter(program('aborts.mjs', "process.on('message', () => process.abort());"));
    const how = await new Promise<string>((resolve) => {
      start({ onReply: () => undefined, onExit: resolve }).send({ kind: 'run', seed: 1 });
    });
    expect(how).toBe('was killed by SIGABRT');
  });

  test('twelve worker processes add only one listener for the end of the program', async () => {
    const before = process.listenerCount('exit');
    const start = createWorkerStarter(program('ends.mjs', 'process.exit(0);'));
    const exits = Array.from(
      { length: 12 },
      () =>
        new Promise<string>((resolve) => {
          start({ onReply: () => undefined, onExit: resolve });
        }),
    );
    // Node warns of a leak if there are more than ten listeners.
    expect(process.listenerCount('exit') - before).toBe(1);
    expect(new Set(await Promise.all(exits))).toEqual(new Set(['exited with code 0']));
  });

  test('a worker that cannot start ends the command', async () => {
    const startWorker = createWorkerStarter(program('wrong.mjs', "throw new Error('no');"));
    const failing = runOnWorkers(jobs(4), () => undefined, { size: 2, startWorker });
    await expect(failing).rejects.toThrow('a worker did not start: it exited with code 1');
  });
});

describe('--jobs', () => {
  test.each(['0', 'all', '-1'])('--jobs refuses %s', async (value) => {
    const file = fileWith('jobs.yaml', scenarioText);
    const { code, err } = await perform(['run', file, '--jobs', value], { runner });
    expect(code).toBe(2);
    expect(err).toContain('--jobs');
  });
});

test('Ctrl-C ends `seeds` with the answer for the finished runs', async () => {
  let out = '';
  let err = '';
  let answered = 0;
  let interrupt: (signal: 'SIGINT') => void = () => undefined;
  const terminal: Terminal = {
    ...terminalTo({ out: (text) => void (out += text), err: (text) => void (err += text) }),
    onInterrupt: (listener) => {
      interrupt = listener;
      return () => undefined;
    },
  };
  const start: StartWorker = (listener) => {
    queueMicrotask(() => listener.onReply({ kind: 'ready' }));
    const answer = (seed: number): void => {
      answered += 1;
      if (answered > 6) interrupt('SIGINT');
      else listener.onReply(ended(seed));
    };
    return {
      send: (order) => {
        if (order.kind === 'run') queueMicrotask(() => answer(order.seed));
      },
      kill: () => undefined,
    };
  };
  const args = ['seeds', fileWith('interrupted.yaml', scenarioText), '--seeds', '30', '--jobs', '2'];
  const code = await watership(args, terminal, {
    load: () => Promise.resolve(runner),
    workers: { atOnce: 2, start },
  });
  expect([code, err]).toEqual([130, 'watership: interrupted\n']);
  expect(out).toContain('seeds 1 to 6 (of 30 requested)');
});
