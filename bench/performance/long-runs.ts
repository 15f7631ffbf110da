/** Measures how many times faster fast-forward makes a long run with two faults, through the whole command. */
import { fail } from '../../sim/kernel/invariant.ts';
import { listLongRuns } from './fast-forward-scenarios.ts';
import { measure, program, programIn } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const PER_SECOND = 300;

/** The least gain of each case: about two thirds of the measured one, because identical runs can differ by a third. */
const GAINS_MIN: Readonly<Record<string, number>> = {
  quorum: 7,
  classic: 3.3,
  mirrored: 5.3,
  stream: 4.9,
  'Spring with retries': 6.7,
  Celery: 3.5,
  batches: 6.7,
  services: 16,
};

/** `previous` is an earlier release. It only runs the scenarios that it can read. */
export function listFastForwardRows(previous: string | undefined): readonly (() => BenchmarkRow[])[] {
  const earlier = previous === undefined ? null : programIn(previous);
  return listLongRuns(PER_SECOND).map(({ name, scenario, isInEveryRelease }) => () => {
    const measureSeconds = (main: string, ...flags: readonly string[]): number =>
      measure(main, scenario, ['run', 'input', '--no-remedies', ...flags])?.cpuSeconds ?? Infinity;
    const seconds = measureSeconds(program, '--fast-forward');
    const gain = measureSeconds(program) / seconds;
    const gainMin = GAINS_MIN[name] ?? fail(`${name} has no limit`);
    const before = earlier !== null && isInEveryRelease ? measureSeconds(earlier, '--fast-forward') : null;
    return [
      {
        name: `${name}: fast-forwarded, CPU time, s`,
        measured: seconds.toFixed(1),
        ...(before !== null && { previous: before.toFixed(1), ratio: (before / seconds).toFixed(2) }),
        required: '',
        held: true,
      },
      {
        name: `${name}: times as fast as the exact run`,
        measured: gain.toFixed(1),
        required: `>= ${gainMin}`,
        held: gain >= gainMin,
      },
    ];
  });
}
