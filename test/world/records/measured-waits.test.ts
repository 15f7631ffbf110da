/** Promise: a wait is announced once, when it ends, and only if it was long. */
import { expect, test } from 'vitest';
import type { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { SECOND_US } from '../../../sim/time.ts';
import { WaitWatch } from '../../../sim/world/records/measured-waits.ts';

/** Calls `begin` or `end` at each of these seconds, and returns the announcements. */
function watch(calls: readonly (readonly ['begin' | 'end', number])[]): readonly unknown[] {
  const announced: unknown[] = [];
  const simulation = {
    nowUs: 0,
    journal: { announce: (_: unknown, fields: unknown) => announced.push(fields) },
  };
  const watcher = new WaitWatch(simulation as unknown as Simulation, () => ({
    kind: 'commit',
    host: 'oak',
    on: ['ash', 'elm'],
  }));
  for (const [method, time] of calls) {
    simulation.nowUs = time * SECOND_US;
    watcher[method]();
  }
  return announced;
}

test('further work does not restart a wait', () => {
  expect(
    watch([
      ['begin', 1],
      ['begin', 3],
      ['end', 6],
      ['end', 9],
    ]),
  ).toMatchObject([{ kind: 'commit', host: 'oak', on: 'ash elm', ending: 'done', elapsedUs: 5 * SECOND_US }]);
});

test('work that progresses within a second, or is not pending, does not wait', () => {
  expect(
    watch([
      ['begin', 1],
      ['end', 1.9],
      ['begin', 1.9],
      ['end', 2.8],
      ['end', 60],
    ]),
  ).toEqual([]);
});
