/** What a step gains and costs, in the few lines that it has room for. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { StepEffect } from '../../analysis/result/advice-steps.ts';
import {
  dependsOnTraffic,
  measureProblem,
  type ProblemChange,
  type ProblemSize,
} from '../../analysis/result/problems.ts';
import { describeProblemChange, identifyWording } from './problem-words.ts';
import type { Vocabulary } from './vocabulary.ts';
import { ALIKE_SHARE } from '../../analysis/result/waits.ts';
import { FEW_SHARE } from '../../analysis/result/substantial.ts';

export interface ChangeLine {
  /** Null if the figures are no numbers, such as the alarms of a run. */
  readonly is_gain: boolean | null;
  readonly text: string;
  /** Names the run, unless it is the user's: `after a partition of 73 s`. */
  readonly run: string;
}

interface ChangeGroup {
  readonly isGain: boolean;
  readonly effect: StepEffect;
  readonly changes: readonly ProblemChange[];
}

const LINES_MAX = 4;

export function groupByRun(
  lines: readonly ChangeLine[],
): readonly (readonly [string, readonly ChangeLine[]])[] {
  return [...groupBy(lines, ({ run }) => run)];
}

/**
 * Lists the gains and then the costs of each run. Only gains are left out for lack of room, and never one that saves
 * lost messages.
 */
export function listChangeLines(effects: readonly StepEffect[], words: Vocabulary): readonly ChangeLine[] {
  const list = (join: typeof groupByWording): readonly ChangeGroup[] =>
    effects.flatMap((effect) =>
      [true, false].flatMap((isGain) =>
        join(isGain ? omitIncidental(effect.gains) : effect.costs).map((changes) => ({
          isGain,
          effect,
          changes,
        })),
      ),
    );
  const apart = list(groupAlike);
  const groups = apart.length <= LINES_MAX ? apart : list(groupByWording);
  const spare = groups.filter(
    ({ isGain, effect, changes }, nth) =>
      isGain && changes[0]!.kind !== 'lost' && groups[nth - 1]?.effect === effect,
  );
  const omitted = spare.slice(Math.max(0, spare.length - (groups.length - LINES_MAX)));
  return groups
    .filter((group) => !omitted.includes(group))
    .map(({ isGain, effect: { fault, is_light: isLight }, changes }) => {
      const text = describeProblemChange(changes, { words, counts: isLight ? 'light' : 'plain' });
      return { is_gain: isGain, text, run: fault === undefined ? '' : `after ${fault}` };
    });
}

/** Drops small gains in duplicates or unsent messages beside another gain, because any failover causes a few. */
function omitIncidental(gains: readonly ProblemChange[]): readonly ProblemChange[] {
  return gains.filter(
    ({ kind, before: { size, of = 0 } }, nth) =>
      nth === 0 || !(kind === 'duplicates' || kind === 'never sent') || size > (FEW_SHARE / 5) * of,
  );
}

export function groupByWording(changes: readonly ProblemChange[]): readonly (readonly ProblemChange[])[] {
  const identify = (change: ProblemChange): string =>
    `${identifyWording(change)} ${change.before.end === 'never'} ${change.after.end === 'never'}`;
  return [...groupBy(changes, identify).values()];
}

/** Groups the changes that can share a line, because their wording is equal and their sizes on `sides` are similar. */
export function groupAlike(
  changes: readonly ProblemChange[],
  sides: readonly ('before' | 'after')[] = ['before', 'after'],
): readonly (readonly ProblemChange[])[] {
  return groupByWording(changes).flatMap((own) => {
    const groups: ProblemChange[][] = [];
    for (const change of own) {
      const slack = dependsOnTraffic(change.kind) ? 0 : 2;
      const isNear = (a: ProblemSize, b: ProblemSize): boolean => {
        const [x, y] = [measureProblem(a), measureProblem(b)];
        return Math.min(x, y) + slack >= ALIKE_SHARE * Math.max(x, y);
      };
      const alike = groups.find(([first]) => sides.every((side) => isNear(first![side], change[side])));
      if (alike === undefined) groups.push([change]);
      else alike.push(change);
    }
    return groups;
  });
}
