// The number of workers only changes the durations in the output.
import { describe, expect, test } from 'vitest';
import { watership } from '../../../../sim/app/cli/watership.ts';
import { type WorkerReply, toErrorReply, type WorkerRequest } from '../../../../sim/runner/job.ts';
import type { StartWorker } from '../../../../sim/runner/worker.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { perform, terminalTo } from '../captured.ts';
import { byName, scenario } from './setting.ts';

const files = [
  scenario('flaky.yaml', 'flaky', 'seeds: 7\nmatrix: { net_ticktime: [8s, 12s] }\n'),
  scenario('broken.yaml', 'broken'),
  scenario('good.yaml', 'passes', 'seeds: 3\n'),
  scenario('limit.yaml', 'limit'),
];

/** Workers within this process. Workers with a lower number answer later, so the answers come in the wrong order. */
function startWorkers(): StartWorker {
  let started = 0;
  return (listener) => {
    const turns = 20 - 4 * started++;
    let told: Scenario | null = null;
    let isDead = false;
    const later = (action: () => void, left: number): void => {
      if (left === 0) action();
      else setImmediate(() => later(action, left - 1));
    };
    const answer = (message: WorkerReply): void =>
      later(() => {
        if (!isDead) listener.onReply(message);
      }, turns);
    answer({ kind: 'ready' });
    return {
      send: (order: WorkerRequest) => {
        if (order.kind === 'scenario') {
          told = order.scenario;
          return;
        }
        try {
          const { report: _, ...run } = byName(told!, { seed: order.seed });
          answer({ kind: 'ended', run });
        } catch (error) {
          answer(toErrorReply(error));
        }
      },
      kill: () => {
        isDead = true;
      },
    };
  };
}

async function runWithWorkers(args: readonly string[], atOnce: number): Promise<string> {
  let out = '';
  await watership(
    [...args, `--jobs=${atOnce}`],
    terminalTo({ out: (text) => void (out += text), err: () => undefined }),
    {
      load: () => Promise.resolve(byName),
      workers: { start: startWorkers(), atOnce },
    },
  );
  return out;
}

describe.each(['default', 'json', 'github'])('the reporter %s with several workers', (reporter) => {
  test.each([2, 5])('`test` prints the same with %i workers as with one', async (atOnce) => {
    for (const more of [[], ['--bail'], ['--bail=2']]) {
      const args = ['test', ...files, '--reporter', reporter, ...more];
      const { out } = await perform(args, { runner: byName });
      expect(await runWithWorkers(args, atOnce)).toBe(out);
    }
  });
});
