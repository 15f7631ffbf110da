/** Checks that the ordering of runs prefers the matrix cells that avoid a hazard to those that show it. */
import { basename } from 'node:path';
import { expect } from 'vitest';
import { compareDamage } from '../../bench/planted/damage-order.ts';
import type { RunRecording } from '../../bench/checker/recording.ts';
import { measureDamage } from '../../bench/planted/damage.ts';

/** Hazards whose other cells are no fix for the work that gets done, by the reason. */
const WITHOUT_FIX: Readonly<Record<string, readonly string[]>> = {
  'every job is processed once either way': [
    'HAZ-40',
    'HAZ-42',
    'HAZ-43',
    'HAZ4-17',
    'HAZ4-21',
    'HAZ4-Q-30',
    'HAZ4-Q-49',
    'HAZ4-Q-50',
  ],
  'the other cell has the same damage from another cause': [
    'HAZ-47',
    'HAZ-63',
    'HAZ4-Q-42',
    'KB-HAZ-03',
    'KB-HAZ-08',
    'KB-HAZ-19',
  ],
  'the other cell has another workload': ['HAZ-55'],
  'the other cell refuses messages instead, or has room for more that nobody processes': [
    'HAZ-37',
    'KB-HAZ-23',
  ],
};

export function expectFixRanksHigher(file: string, runs: readonly RunRecording[]): void {
  const measure = (some: readonly RunRecording[]) => some.map(({ run }) => measureDamage(run.result));
  const broken = measure(
    runs.filter(({ scenario, run }) => scenario.expect?.hazard?.here && run.judgement.hazard),
  );
  const fixed = measure(runs.filter(({ scenario }) => scenario.expect?.hazard?.here === false));
  if (fixed.length === 0 || broken.every(({ jobs }) => jobs === 0)) return;
  const ranksHigher = broken.every((each) => fixed.some((other) => compareDamage(other, each) < 0));
  const hasFix = !Object.values(WITHOUT_FIX)
    .flat()
    .some((hazard) => basename(file).startsWith(`${hazard}-`));
  expect({ file, ranksHigher }).toEqual({ file, ranksHigher: hasFix });
}
