/** Checks that the first screen has each step of the patch, and each substantial cost of the fix. */
import type { Advice } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { ScorecardColumn } from '../../sim/analysis/result/scorecard-columns.ts';
import { readMetric } from './check-claims.ts';
import { findSize, listGrown, readSizes } from './check-effects.ts';
import type { CommandRunner } from './commands.ts';
import type { Violation } from './violation.ts';

/** For each column: the least substantial size, and the words that state its growth in other runs. */
const OTHER_COSTS: readonly (readonly [ScorecardColumn, number, RegExp])[] = [
  ['lost', 1, /loses? more messages/],
  ['dropped', 5, /drops? more messages/],
  ['stuck', 1, /more messages stuck/],
  ['not_recovered', 1, /more clients stalled/],
  ['unconfirmed', 5, /more messages unconfirmed/],
  ['outage', 10, /clients (?:wait|back off for) longer/],
  ['refused', 5, /more messages unsent/],
  ['duplicates', 5, /repeats? more messages/],
];

/** `screen` is the answer as the terminal prints it. The costs in the user's run come from repeating it. */
export function checkShownAdvice(
  { answer: { do_this: advice } }: RunResult,
  screen: string,
  run: CommandRunner,
): readonly Violation[] {
  if (!advice?.step_table) return [];
  const text = screen.slice(screen.search(/^Do this/m)).replaceAll(/\s+/g, ' ');
  return [
    ...listHiddenSteps(advice, text).map((claim) => ({ kind: 'screen: hidden step', claim })),
    ...[...listHiddenCosts(advice, text, run), ...listHiddenOtherCosts(advice, text)].map((claim) => ({
      kind: 'screen: hidden cost',
      claim,
    })),
  ].map((violation) => ({ ...violation, problem: screen }));
}

/** Lists the changes of the patch that belong to no instruction on the screen. */
function listHiddenSteps({ set = [], step_table: table }: Advice, text: string): readonly string[] {
  // Entries of a list, such as new policies, are told apart by their names. Their keys depend on the other steps.
  const identify = (change: string): string => /^[^=]*\+=.*?name\W+[\w.-]+|^[^=]*/.exec(change)![0];
  const shown = table!.rows.flatMap(({ parts, changes }) =>
    parts.every(({ instruction }) => text.includes(instruction.slice(0, -1)))
      ? [...changes, ...parts.flatMap((part) => part.changes)].map(identify)
      : [],
  );
  return set.filter((change) => !shown.includes(identify(change)));
}

/** Lists the figures that the whole fix enlarges, unless a change on the screen ends at that size or includes it. */
function listHiddenCosts({ step_table: table }: Advice, text: string, run: CommandRunner): readonly string[] {
  const [written, fixed] = [table!.as_written, table!.rows.at(-1)!.run];
  if (!written.command || !fixed?.command || fixed.is_unsettled) return [];
  const after = run(fixed.command);
  const clauses = text.replaceAll(/(?<=\d),(?=\d)/g, '').split(/ [+-] |; |\. /);
  return listGrown(run(written.command), after).filter((key) => {
    const [, owner] = key.replace(':queue:', ':').split(/:(.*)/);
    const size = findSize(readSizes(after), key);
    if (owner === undefined && key !== 'unroutable')
      return !/ends (?:down|unavailable|partitioned)/.test(text);
    return !clauses.some((clause) => {
      if (owner !== undefined && !clause.includes(`"${owner}"`) && !/\d+ (?:services|queues)/.test(clause))
        return false;
      if (size === Infinity) return clause.includes('no longer recover');
      const [, least, most = least] = /→ (?:at least )?([\d.]+)(?: to ([\d.]+))?/.exec(clause) ?? [];
      return Number(most) >= size - 0.5 && (key.startsWith('late:') || Number(least) <= size + 0.5);
    });
  });
}

/** Lists the columns that the fix at least doubles in some other run, unless the screen says so. */
function listHiddenOtherCosts({ other_runs: others }: Advice, text: string): readonly string[] {
  return OTHER_COSTS.flatMap(([column, least, words]) => {
    const worse = others?.runs.find(({ before: { scorecard: before }, after: { scorecard: after } }) => {
      const [from, to] = [readMetric(before, column), readMetric(after, column)];
      const isKnown = !before.isIncomplete && (column !== 'outage' || before.outage.end === 'recovered');
      return isKnown && to >= least && to >= 2 * from + least;
    });
    return worse === undefined || words.test(text) ? [] : `${column} after ${worse.fault}`;
  });
}
