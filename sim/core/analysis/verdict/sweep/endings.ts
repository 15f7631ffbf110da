/** How the seeds of a configuration ended, and which of them its timeline draws. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { RunResult } from '../../result/result.ts';
import { formatNumber, list } from '../../words/phrases.ts';
import { summariseWorst } from '../scorecard/scorecard-words.ts';
import { isGrave, type Scorecard } from '../scorecard/scorecard.ts';
import { classifyMapCell, formatMapCell, MAP_OUTCOMES, rankMapOutcome } from './map-outcomes.ts';
import { compareRuns, type RankedRun } from './ranked-run.ts';
import type { DrawnRun } from './sweep.ts';
import { compareRunsByImpact, measureImpact } from '../scorecard/impact-order.ts';
import { endingNames, mergeScorecards } from '../scorecard/scorecard-table.ts';

/** An ending is rare if fewer than one in so many seeds have it. */
const RARE_ONE_IN = 10;
const RESULT_COLUMNS_MAX = 3;

/** What became of the messages and of the cluster: `messages lost and queue down`. Runs with one name end alike. */
function nameEnding(scorecard: Scorecard): string {
  const outcome = classifyMapCell({ scorecard });
  const isOfCluster = outcome === 'partitioned' || outcome === 'down';
  const ends = scorecard.ends.map((ending) => endingNames[ending]);
  const ofMessages = outcome === 'at_stake' ? 'messages at risk' : MAP_OUTCOMES[outcome].meaning;
  return list([isOfCluster ? '' : ofMessages, ...ends]);
}

/** The runs of each ending, by its name. The worst ending comes first, however large the amounts of another are. */
function groupByEnding(
  scorecards: readonly Scorecard[],
): readonly (readonly [string, readonly Scorecard[]])[] {
  const rank = (scorecard: Scorecard): number => rankMapOutcome(classifyMapCell({ scorecard }));
  const sorted = scorecards.toSorted(
    (a, b) =>
      rank(a) - rank(b) || measureImpact(b, 'ends') - measureImpact(a, 'ends') || compareRunsByImpact(b, a),
  );
  return [...groupBy(sorted, nameEnding)];
}

/** Keeps the worst run of each ending, because it is known only after the last seed which endings are rare. */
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

export function toDrawnRun({ seed, duration, lanes, answer }: RunResult, { scorecard }: RankedRun): DrawnRun {
  return { seed, durationSeconds: duration, lanes, scorecard, answer };
}

/** `773 lost, 262 unconfirmed, outage 133 s`. A run that ends badly may have its loss ahead of it. */
export function summariseDrawnRun({ scorecard }: Pick<DrawnRun, 'scorecard'>): string {
  const outcome = classifyMapCell({ scorecard });
  const isLossless = !isGrave(scorecard) && scorecard.dropped === 0 && !scorecard.isIncomplete;
  return [
    scorecard.isIncomplete && 'stopped by a limit',
    outcome === 'at_stake' ? formatMapCell({ scorecard }, 'meaning') : isLossless && 'nothing lost',
    summariseWorst(scorecard, RESULT_COLUMNS_MAX),
  ]
    .filter(Boolean)
    .join(', ');
}

/** `seed 3, the worst of 5: messages lost in 2; partitioned in 3`. */
export function describeSeedEndings(
  drawn: Pick<DrawnRun, 'seed' | 'scorecard'>,
  all: readonly Scorecard[],
): string {
  if (all.length < 2) return `seed ${drawn.seed}`;
  const endings = groupByEnding(all);
  const rare = endings.findIndex(([name]) => name === nameEnding(drawn.scorecard));
  const counts = endings.map(([name, runs], nth) => {
    const { read } = MAP_OUTCOMES[classifyMapCell({ scorecard: runs[0]! })];
    // No timeline has the size of a rare ending.
    const most = nth < rare && read(mergeScorecards(runs));
    const size = typeof most === 'number' ? ` (up to ${formatNumber(most)})` : '';
    return `${name} in ${endings.length === 1 ? 'all' : formatNumber(runs.length)}${size}`;
  });
  const which = `the worst of ${formatNumber(all.length)}${rare > 0 ? ' apart from rare endings' : ''}`;
  return `seed ${drawn.seed}, ${which}: ${counts.join('; ')}`;
}
