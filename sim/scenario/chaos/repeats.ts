/** A step with `repeat` becomes one row for each time that it runs. The rows follow each other, and share a line. */
import * as z from 'zod';
import type { Checker } from '../checks/checker.ts';
import { positiveTime } from '../values/values.ts';
import { formatTime } from '../units.ts';
import type { ChaosRow, ChaosTime } from './row-model.ts';

const REPEATS_MAX = 1_000;

export const repeatKeys = {
  repeat: z
    .int({ error: 'expected a count: write repeat: 5, every: 30s' })
    .min(1, { error: 'a step runs at least once: remove it, or write repeat: 1' })
    .max(REPEATS_MAX, { error: `a step can run at most ${REPEATS_MAX} times: use nemesis for more faults` })
    .optional()
    .describe('with `every`: how many times the step runs in all, up to 1,000'),
  every: positiveTime.optional().describe('with `repeat`: the time from one start of the step to the next'),
};

interface WrittenRepeat {
  readonly repeat?: number | undefined;
  readonly every?: number | undefined;
}

/** The row and its repetitions. Only the row itself if the keys have a problem, which the checker then has. */
export function expandRepeats(
  at: Checker,
  row: ChaosRow,
  { repeat, every }: WrittenRepeat,
): readonly ChaosRow[] {
  // An invalid key has been reported and removed, so it would seem to be missing.
  if (at.isIncomplete || (repeat === undefined && every === undefined)) return [row];
  const given = at.in(repeat === undefined ? 'every' : 'repeat');
  if (row.action.verb === 'nemesis')
    given.key.problem('nemesis repeats by itself', 'set "every" and "until" under nemesis');
  else if (every === undefined) given.key.problem('"repeat" needs a period', 'add one, such as every: 30s');
  else if (repeat === undefined) given.key.problem('"every" needs a count', 'add one, such as repeat: 5');
  else if (repeat > 1 && row.forUs !== null && row.forUs >= every)
    at.in('every').problem(
      `a fault of ${formatTime(row.forUs)} that begins every ${formatTime(every)} never ends between repetitions`,
      '"every" counts from one start to the next: make it longer than "for"',
    );
  else
    return Array.from({ length: repeat }, (_, repetition) =>
      repetition === 0 ? row : { ...row, when: delayBy(row.when, repetition * every), repetition },
    );
  return [row];
}

function delayBy(when: ChaosTime, us: number): ChaosTime {
  return when.kind === 'at' ? { ...when, atUs: when.atUs + us } : { ...when, plusUs: when.plusUs + us };
}

/** One row for each step of the file, for code that edits the file. */
export function listWrittenRows(chaos: readonly ChaosRow[]): readonly ChaosRow[] {
  return chaos.filter(({ repetition }) => repetition === undefined);
}

/** A written row with its repetitions, in the order of time. */
export function listOccurrences(row: ChaosRow, chaos: readonly ChaosRow[]): readonly ChaosRow[] {
  const first = chaos.indexOf(row);
  let end = first + 1;
  while (chaos[end]?.repetition !== undefined) end += 1;
  return chaos.slice(first, end);
}
