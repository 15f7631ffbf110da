/** `Checked` and `Remains`: what the other runs of exactly the advised change show. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Claim, ClaimedMeasure, RunWithScorecard } from '../../analysis/result/claim.ts';
import type { ServiceGraph } from '../../analysis/result/services.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import {
  type BadEnding,
  badEndings,
  compareRunsByImpact,
  compareScorecards,
  createClaim,
  describeWayOut,
  findColumnHazards,
  findTier,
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
import { nameStillHit } from './still-hit.ts';

export interface FixedRun extends RunWithScorecard, Pick<FixCase, 'subject' | 'traffic'> {
  readonly services?: ServiceGraph | undefined;
  /** For the columns that only hazards of `accept` explain: what a user can do about those. */
  readonly waysOut?: Readonly<Partial<Record<ClaimedMeasure, string>>>;
}

/** A damage that a run has with the change. */
export interface Remainder<Run extends FixedRun = FixedRun> {
  readonly run: Run;
  readonly measure: ClaimedMeasure;
}

/** The columns of messages that were not processed, worst first. */
const UNPROCESSED = impactOrder.filter(
  (column) =>
    column !== 'outage' && column !== 'ends' && column !== 'not_recovered' && column !== 'duplicates',
);

function isUnprocessed(measure: ClaimedMeasure): boolean {
  return UNPROCESSED.some((column) => column === measure);
}

function leavesUnprocessed({ scorecard }: FixedRun): boolean {
  return UNPROCESSED.some((column) => scorecard[column] > 0);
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
  const outcome =
    isUnprocessed(measure) && !held.some(leavesUnprocessed)
      ? 'left no message unprocessed'
      : describeAbsence(mergeScorecards(held.map(({ scorecard }) => scorecard)), measure);
  const text = `${share}${formatCounted(runs.length, 'other run')} of the fix ${outcome}${qualifyHeld(held, measure)}.`;
  return createClaim('checked', text, measure, held);
}

/** For a cure that leaves what any reconnect costs. */
export function claimFewDuplicates(runs: readonly FixedRun[]): Claim | null {
  if (runs.length === 0) return null;
  const most = formatCounted(Math.max(...runs.map(({ scorecard }) => scorecard.duplicates)), 'duplicate');
  const text = `${formatCounted(runs.length, 'other run')} of the fix had at most ${most}${qualifyHeld(runs, 'duplicates')}.`;
  return createClaim('checked', text, 'duplicates', runs);
}

/** One clean column must not read as a clean run. */
function qualifyHeld(runs: readonly FixedRun[], measure: ClaimedMeasure): string {
  const failing = runs.filter(leavesUnprocessed).length;
  const who = failing < runs.length ? `${formatNumber(failing)} of them ` : '';
  const which = isUnprocessed(measure) ? 'other messages' : 'messages';
  return remarkOnTraffic(runs) + (failing === 0 ? '' : `, but ${who}left ${which} unprocessed`);
}

function remarkOnTraffic(runs: readonly FixedRun[]): string {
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

/** The unprocessed messages that the table, whose run is `shown`, lacks or clearly understates. */
export function listUnshown<Run extends FixedRun>(
  runs: readonly Run[],
  shown: Scorecard,
): readonly Remainder<Run>[] {
  return runs.flatMap((run) =>
    UNPROCESSED.filter((column) =>
      shown[column] === 0
        ? run.scorecard[column] > 0
        : isSubstantial(column, run.scorecard[column]) && isClearlyWorse(run.scorecard, shown, column),
    ).map((measure) => ({ run, measure })),
  );
}

/** The most serious thing that is left; undefined if `shown` has it already. */
export function findGravest<Run extends FixedRun>(
  runs: readonly Run[],
  shown: Scorecard,
): Remainder<Run> | undefined {
  const [gravest] = runs
    .flatMap((run) => {
      const measure = findRemainder(run, shown);
      return measure === undefined ? [] : { run, measure };
    })
    .toSorted(
      (a, b) =>
        Number(a.measure === 'outage') - Number(b.measure === 'outage') ||
        compareRunsByImpact(b.run.scorecard, a.run.scorecard),
    );
  return gravest;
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
    isClearlyWorse(run, shown, 'outage')
  );
}

function isClearlyWorse(run: Scorecard, other: Scorecard, measure: ClaimedMeasure): boolean {
  return compareScorecards([other], [run]).worse.some((column) => column === measure);
}

/** The worst run of each measure, the most serious measure first. Of equal runs, the first is kept. */
export function keepWorst<Run extends FixedRun>(all: readonly Remainder<Run>[]): readonly Remainder<Run>[] {
  const isWorse = ({ run: { scorecard }, measure }: Remainder, { run: other }: Remainder): boolean =>
    measure === 'ends'
      ? badEndings.indexOf(scorecard.ends[0]!) < badEndings.indexOf(other.scorecard.ends[0]!)
      : readMeasure(scorecard, measure) > readMeasure(other.scorecard, measure);
  const rank = ({ measure }: Remainder): number => findTier(measure === 'at_stake' ? 'lost' : measure);
  return [...groupBy(all, ({ measure }) => measure).values()]
    .map((same) => same.reduce((worst, each) => (isWorse(each, worst) ? each : worst)))
    .toSorted((a, b) => rank(a) - rank(b));
}

/** True if `asWritten`, a run without the change, has clearly less of this damage. */
export function exceeds({ run: { scorecard }, measure }: Remainder, asWritten: Scorecard): boolean {
  if (measure === 'at_stake') return asWritten.lost + (asWritten.atStake ?? 0) === 0;
  // The length of a wait that has not ended is only a lower bound.
  if (measure === 'outage' && asWritten.outage.end !== 'recovered')
    return asWritten.outage.end === 'cut_short' && scorecard.outage.end === 'never';
  const isNew = isUnprocessed(measure) && readMeasure(asWritten, measure) === 0;
  if (!isNew && !isClearlyWorse(scorecard, asWritten, measure)) return false;
  if (!isUnprocessed(measure)) return true;
  // Messages that were lost, and are now unconfirmed, are no new damage.
  const asGrave = UNPROCESSED.slice(0, UNPROCESSED.findIndex((column) => column === measure) + 1);
  const sum = (run: Scorecard): number => asGrave.reduce((total, column) => total + run[column], 0);
  return sum(scorecard) > sum(asWritten);
}

/** `asWritten` is a run without the change: the same one, or any that fares as badly. Undefined if none is known. */
export function claimRemainder(remainder: Remainder, asWritten: Scorecard | undefined): Claim {
  const { run, measure } = remainder;
  const outcome = describeRemainder(remainder);
  const wayOut = run.waysOut?.[measure];
  const create = (text: string): Claim =>
    createClaim('remains', `${text} ${wayOut ?? ''}`.trim(), measure, [run]);
  if (asWritten !== undefined && exceeds(remainder, asWritten)) {
    const contrast = describeWithout(asWritten, measure);
    return {
      ...create(`With this change, ${run.subject} can ${outcome}. The same run without it ${contrast}.`),
      is_trade_off: true,
    };
  }
  return {
    ...create(`${capitalise(run.subject)} can ${asWritten === undefined ? '' : 'still '}${outcome}.`),
    ...(wayOut !== undefined && { way_out: wayOut }),
  };
}

function describeWithout(run: Scorecard, measure: ClaimedMeasure): string {
  const value = readMeasure(run, measure);
  if (measure === 'outage' && isNoticeable(run.outage)) return `has an outage of ${formatWait(run)}`;
  return value === 0 || measure === 'outage' || measure === 'ends'
    ? 'does not'
    : `has ${formatNumber(value)}`;
}

function formatWait({ outage: { seconds, end } }: Scorecard): string {
  return `${end === 'cut_short' ? 'at least ' : ''}${formatSeconds(seconds)}`;
}

const ENDINGS: Readonly<Record<BadEnding, string>> = {
  cluster_down: 'the cluster down',
  queue_down: 'a queue unavailable',
  partitioned: 'the cluster partitioned',
  node_down: 'a node down',
};

/** Follows "can". */
function describeRemainder({ run: { scorecard, traffic, services }, measure }: Remainder): string {
  const value = readMeasure(scorecard, measure);
  const hit = nameStillHit(services, scorecard, measure);
  const affecting = hit && `, affecting ${hit}`;
  if (measure === 'ends') return `leave ${ENDINGS[scorecard.ends[0]!]}`;
  if (measure === 'not_recovered') return `keep ${value === 1 ? 'a client' : 'clients'} from recovering`;
  if (measure === 'outage')
    return value === Infinity
      ? `cause an outage that never ends${affecting}`
      : `make ${hit || 'clients'} wait ${formatWait(scorecard)}`;
  // A count at a lower rate says little about the user's own.
  const amount = traffic === 'light' ? undefined : formatNumber(value);
  const messages = amount === undefined ? 'messages' : formatCounted(value, 'message');
  const extended = traffic === 'extended' ? ' with extended traffic' : '';
  switch (measure) {
    case 'lost':
      return `lose ${messages}${extended}${affecting}`;
    case 'dropped':
      return `make a queue drop ${messages}${extended}${affecting}`;
    case 'at_stake':
      return `cause a split-brain that puts ${messages} at stake${extended}`;
    default:
      return `leave ${nameAmount(amount ?? 'some', measure, [scorecard])}${extended}${affecting}`;
  }
}
