/** `Checked` and `Remains`: what the other runs of exactly the advised change show. */
import type { Claim, ClaimedMeasure, RunWithScorecard } from '../../analysis/result/claim.ts';
import {
  type BadEnding,
  compareRunsByImpact,
  compareScorecards,
  createClaim,
  describeWayOut,
  findColumnHazards,
  findWorseKind,
  impactOrder,
  isSerious,
  mergeScorecards,
  nameAmount,
  readMeasure,
  type Scorecard,
} from '../../analysis/verdict/index.ts';
import { isNoticeable } from '../../analysis/words/key-metrics.ts';
import { capitalise, formatCounted, formatNumber, formatSeconds } from '../../analysis/words/phrases.ts';
import type { TriedRun } from '../trials/trials.ts';
import { isSeriousMeasure, LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import type { FixCase } from '../search/fix-case.ts';

export interface FixedRun extends RunWithScorecard, Pick<FixCase, 'subject' | 'traffic'> {
  /** The same run without the change, if it is of another failure. */
  readonly asWritten?: Scorecard;
  /** For the columns that only hazards of `accept` explain: what a user can do about those. */
  readonly waysOut?: Readonly<Partial<Record<ClaimedMeasure, string>>>;
}

/** In how many runs the change does as well as in `shown`, that of the table. Null if in none. */
export function claimChecked(
  runs: readonly FixedRun[],
  shown: Scorecard,
  measure: ClaimedMeasure,
): Claim | null {
  const held = runs.filter(({ scorecard }) =>
    measure === 'outage'
      ? scorecard.outage.end === 'recovered' && !waitsLonger(scorecard, shown)
      : readMeasure(scorecard, measure) === 0,
  );
  // Beside a count that stays, runs without any would read as a cure.
  if (held.length === 0 || (measure !== 'outage' && measure !== 'ends' && readMeasure(shown, measure) > 0))
    return null;
  const share = held.length < runs.length ? `${formatNumber(held.length)} of ` : '';
  const outcome = describeAbsence(mergeScorecards(held.map(({ scorecard }) => scorecard)), measure);
  const text = `${share}${formatCounted(runs.length, 'other run')} of the fix ${outcome}${remarkOnTraffic(held)}.`;
  return createClaim('checked', text, measure, held);
}

export function remarkOnTraffic(runs: readonly FixedRun[]): string {
  const light = runs.filter(({ traffic }) => traffic === 'light').length;
  if (light === runs.length) return ' in light traffic';
  return light === 0 ? '' : ` (${formatNumber(light)} with light traffic)`;
}

const ABSENCES: Readonly<Record<Exclude<ClaimedMeasure, 'outage'>, string>> = {
  lost: 'lost no message',
  dropped: 'dropped no message',
  at_stake: 'had no message at stake in a split-brain',
  stuck: 'left no message stuck',
  ends: 'ended with a working cluster',
  not_recovered: 'ended with every client recovered',
  unconfirmed: 'left no message unconfirmed',
  parked: 'parked no message',
  refused: 'had every message sent and accepted',
  unroutable: 'had no unroutable message',
  duplicates: 'had no duplicates',
};

function describeAbsence({ outage }: Scorecard, measure: ClaimedMeasure): string {
  if (measure !== 'outage') return ABSENCES[measure];
  return `had no outage${isNoticeable(outage) ? ` above ${formatSeconds(outage.seconds)}` : ''}`;
}

export function listWaysOut(run: TriedRun): NonNullable<FixedRun['waysOut']> {
  return Object.fromEntries(
    impactOrder.flatMap((column) => {
      const ways = findColumnHazards(run, column).map((name) => describeWayOut(name, run.result.rabbitmq));
      return ways.length === 0 ? [] : [[column, ways.join(' ')]];
    }),
  );
}

/** For a damage that the change was meant to remove. */
export function claimStill(run: FixedRun, measure: ClaimedMeasure): Claim {
  const outcome = describeRemainder(run.scorecard, measure, run.traffic === 'own' || measure === 'outage');
  const wayOut = run.waysOut?.[measure];
  const text = `${capitalise(run.subject)} can still ${outcome}. ${wayOut ?? ''}`.trim();
  return {
    ...createClaim('remains', text, measure, [run]),
    ...(wayOut !== undefined && { way_out: wayOut }),
  };
}

/**
 * The most serious thing that is left; null if `shown` has it already. `stated` has the runs whose figures stand above
 * the claim.
 */
export function claimRemains(
  runs: readonly FixedRun[],
  shown: Scorecard,
  stated: readonly Scorecard[],
): Claim | null {
  const [worst] = runs
    .filter((run) => findRemainder(run, shown) !== undefined)
    .toSorted(
      (a, b) =>
        Number(findRemainder(a, shown) === 'outage') - Number(findRemainder(b, shown) === 'outage') ||
        compareRunsByImpact(b.scorecard, a.scorecard),
    );
  if (worst === undefined) return null;
  const { scorecard, subject, traffic, asWritten } = worst;
  const measure = findRemainder(worst, shown)!;
  const format = (run: Scorecard): string => describeRemainder(run, measure, true);
  const hasNumber =
    (traffic === 'own' || measure === 'outage') && !stated.some((run) => format(run) === format(scorecard));
  const outcome = describeRemainder(scorecard, measure, hasNumber);
  const isNew = asWritten !== undefined && readMeasure(asWritten, measure) === 0;
  const text = isNew
    ? `With this change, ${subject} can ${outcome}. The same run without it does not.`
    : `${capitalise(subject)} can ${measure === 'outage' ? '' : 'still '}${outcome}.`;
  const wayOut = worst.waysOut?.[measure];
  const claim = createClaim('remains', `${text} ${wayOut ?? ''}`.trim(), measure, [worst]);
  return isNew || wayOut === undefined ? claim : { ...claim, way_out: wayOut };
}

/** What a run has that is more serious than anything in `shown`. */
function findRemainder({ scorecard, traffic }: FixedRun, shown: Scorecard): ClaimedMeasure | undefined {
  const column = findWorseKind(scorecard, shown);
  if (column !== undefined && isSeriousMeasure(column)) return column;
  if (isSerious(shown)) return undefined;
  if (scorecard.atStake !== undefined && shown.atStake === undefined) return 'at_stake';
  // That a long outage grows with its fault is no news.
  const isExpected = traffic !== 'own' && shown.outage.seconds >= LONG_OUTAGE_S && column !== 'outage';
  return waitsLonger(scorecard, shown) && !isExpected ? 'outage' : undefined;
}

function waitsLonger(run: Scorecard, shown: Scorecard): boolean {
  return (
    readMeasure(run, 'outage') >= Math.max(LONG_OUTAGE_S, 1.5 * shown.outage.seconds) &&
    compareScorecards([shown], [run]).worse.includes('outage')
  );
}

const ENDINGS: Readonly<Record<BadEnding, string>> = {
  cluster_down: 'the cluster down',
  queue_down: 'a queue unavailable',
  partitioned: 'the cluster partitioned',
  node_down: 'a node down',
};

/** Follows "can". */
function describeRemainder(run: Scorecard, measure: ClaimedMeasure, hasNumber: boolean): string {
  const value = readMeasure(run, measure);
  const messages = hasNumber && Number.isFinite(value) ? formatCounted(value, 'message') : 'messages';
  switch (measure) {
    case 'lost':
      return `lose ${messages}`;
    case 'dropped':
      return `make a queue drop ${messages}`;
    case 'at_stake':
      return `cause a split-brain that puts ${messages} at stake`;
    case 'ends':
      return `leave ${ENDINGS[run.ends[0]!]}`;
    case 'not_recovered':
      return `keep ${value === 1 ? 'a client' : 'clients'} from recovering`;
    case 'outage':
      if (value === Infinity) return 'cause an outage that never ends';
      if (!hasNumber) return 'make clients wait as long as before';
      return `make clients wait ${run.outage.end === 'cut_short' ? 'at least ' : ''}${formatSeconds(value)}`;
    default:
      return `leave ${nameAmount(hasNumber ? formatNumber(value) : 'some', measure)}`;
  }
}
