/** How the seeds of a configuration ended, and which of them its timeline draws. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { formatNumber } from '../../text/phrases.ts';
import { summariseWorst } from '../scorecard/scorecard-words.ts';
import { isGrave, type Scorecard, mergeScorecards } from '../../analysis/scorecard/scorecard.ts';
import { classifyMapCell, rankMapOutcome } from '../../analysis/sweep/map-outcomes.ts';
import { formatMapCell, MAP_OUTCOMES } from './map-outcomes.ts';
import { compareRuns, type RankedRun } from '../../analysis/sweep/ranked-run.ts';
import type { DrawnRun } from '../../analysis/sweep/sweep.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { endingNames } from '../scorecard/scorecard-table.ts';

/** An ending is rare if fewer than one in so many seeds have it. */
const RARE_ONE_IN = 10;
const RESULT_COLUMNS_MAX = 3;
const AT_RISK = 'messages at risk';

/** What became of the messages and of the cluster: `messages lost`, `queue down`. */
function listEndingParts(scorecard: Scorecard): readonly string[] {
  const outcome = classifyMapCell({ scorecard });
  const isOfCluster = outcome === 'partitioned' || outcome === 'down';
  const ends = scorecard.ends.map((ending) => endingNames[ending]);
  const ofMessages = outcome === 'at_stake' ? AT_RISK : MAP_OUTCOMES[outcome].meaning;
  return isOfCluster ? ends : [ofMessages, ...ends];
}

/** Returns a name that is equal for runs that end alike. */
function nameEnding(scorecard: Scorecard): string {
  return listEndingParts(scorecard).join();
}

/** The runs of each ending, by its name. The worst ending comes first, however large the amounts of another are. */
function groupByEnding(
  scorecards: readonly Scorecard[],
): readonly (readonly [string, readonly Scorecard[]])[] {
  const rank = (scorecard: Scorecard): number => rankMapOutcome(classifyMapCell({ scorecard }));
  const sorted = scorecards.toSorted((a, b) => rank(a) - rank(b) || compareSeverity(b, a));
  return [...groupBy(sorted, nameEnding)];
}

/** Keeps the worst run of each ending to draw one later, because only the last seed shows which endings are rare. */
export class DrawableRuns {
  private readonly scorecards: Scorecard[] = [];
  private readonly worst = new Map<string, { readonly ranked: RankedRun; readonly run: DrawnRun }>();

  add(ranked: RankedRun, run: DrawnRun): void {
    this.scorecards.push(ranked.scorecard);
    const ending = nameEnding(ranked.scorecard);
    const known = this.worst.get(ending);
    if (known === undefined || compareRuns(ranked, known.ranked) < 0) this.worst.set(ending, { ranked, run });
  }

  /** The worst run of the worst ending that is not rare. Undefined if no run ended. */
  choose(): DrawnRun | undefined {
    const endings = groupByEnding(this.scorecards);
    const chosen =
      endings.find(([, runs]) => runs.length * RARE_ONE_IN >= this.scorecards.length) ?? endings[0];
    return chosen && this.worst.get(chosen[0])!.run;
  }
}

export function toDrawnRun(
  { seed, duration, lanes, answer }: Pick<RunResult, 'seed' | 'duration' | 'lanes' | 'answer'>,
  { scorecard }: RankedRun,
): DrawnRun {
  return { seed, durationSeconds: duration, lanes, scorecard, answer };
}

/** The worst outcome of several runs, in a word or two: `185 lost`, `partitioned`, `outage 27 s`. */
export function formatWorstOutcome(runs: readonly Scorecard[]): string {
  if (runs.length === 0) return '?';
  const scorecard = mergeScorecards(runs);
  const outcome = classifyMapCell({ scorecard });
  if (outcome === 'at_stake') return `${formatNumber(scorecard.atStake!)} at risk`;
  if (outcome === 'partitioned' || outcome === 'down') return endingNames[scorecard.ends[0]!];
  if (outcome === 'stalled') return 'stalled';
  if (outcome === 'unknown') return 'unfinished';
  return outcome === 'clean'
    ? summariseWorst(scorecard, 1) || 'no impact'
    : formatMapCell({ scorecard }, 'meaning');
}

/**
 * `773 lost, 262 unconfirmed, outage 133 s`. A run that ends badly never says "nothing lost", because a loss may still
 * follow.
 */
export function summariseDrawnRun({ scorecard }: Pick<DrawnRun, 'scorecard'>): string {
  const outcome = classifyMapCell({ scorecard });
  const isLossless = !isGrave(scorecard) && scorecard.dropped === 0 && !scorecard.isIncomplete;
  return [
    scorecard.isIncomplete && 'stopped by a limit',
    outcome === 'at_stake' ? formatMapCell({ scorecard }, 'meaning') : isLossless && 'nothing lost',
    summariseWorst(scorecard, RESULT_COLUMNS_MAX - Number(outcome === 'at_stake')),
  ]
    .filter(Boolean)
    .join(', ');
}

/** `seed 3, the worst of 5: messages lost in 2, partitioned in 4`. A seed counts under each part of its ending. */
export function describeSeedEndings(
  drawn: Pick<DrawnRun, 'seed' | 'scorecard'>,
  all: readonly Scorecard[],
): string {
  if (all.length < 2) return `seed ${drawn.seed}`;
  const endings = groupByEnding(all);
  const isBelowRare = endings[0]![0] !== nameEnding(drawn.scorecard);
  const parts = endings.flatMap(([, runs]) =>
    runs.flatMap((run) => listEndingParts(run).map((name) => ({ name, run }))),
  );
  const counts = [...groupBy(parts, ({ name }) => name)].map(([name, same]) => {
    const runs = same.map(({ run }) => run);
    const count = runs.length === all.length ? 'all' : formatNumber(runs.length);
    return `${name} in ${count}${formatUndrawnSize(name, runs, drawn.scorecard)}`;
  });
  const which = `the worst of ${formatNumber(all.length)}${isBelowRare ? ' apart from rare endings' : ''}`;
  return `seed ${drawn.seed}, ${which}: ${counts.join(', ')}`;
}

/** States how many messages other seeds put at risk, because no lane or column shows that number. */
function formatUndrawnSize(part: string, runs: readonly Scorecard[], drawn: Scorecard): string {
  if (part !== AT_RISK || classifyMapCell({ scorecard: drawn }) === 'at_stake') return '';
  return ` (up to ${formatNumber(mergeScorecards(runs).atStake!)})`;
}
