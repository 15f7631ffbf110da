/**
 * Writes the `Remains` section: a sentence for each substantial damage that is left in the runs with the complete fix.
 */
import { remainingCauses } from '../../catalog/rules/instructions.ts';
import type { Claim, ClaimedMeasure } from '../../analysis/result/claim.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import type { BadEnding, Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { createClaim, readMeasure } from '../../analysis/scorecard/claims.ts';
import { findColumnHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import { capitalise, formatCounted, formatNumber, formatSeconds } from '../../text/phrases.ts';
import { mayRepeat, onlyContains } from '../edits/edit.ts';
import { DETECTED_OUTAGE_S } from '../measures/run-metrics.ts';
import type { DamageLimit } from '../search/goals.ts';
import { findCauseKind } from '../search/sizes.ts';
import type { Steps, TriedRun } from '../trials/trials.ts';
import {
  type CureContext,
  joinSentences,
  listPatchedMoves,
  recordRun,
  toStepMeasure,
  toWorded,
} from './context.ts';
import type { PairedRuns } from './evidence.ts';
import { nameStillHit } from './still-hit.ts';
import { nameAmount } from '../../output/scorecard/scorecard-table.ts';
import { describeWayOut } from '../../output/words/unavoidable-hazards.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';

const ENDINGS: Readonly<Record<BadEnding, string>> = {
  cluster_down: 'the cluster down',
  queue_down: 'a queue unavailable',
  partitioned: 'the cluster partitioned',
  node_down: 'a node down',
};

/** Two lines of the screen. */
const CAUSE_CHARACTERS_MAX = 140;

/** `compared` begins with the user's run. Each claim quotes the first of the worst runs. */
export function* claimRemains(
  context: CureContext,
  compared: readonly PairedRuns[],
  limits: readonly DamageLimit[],
): Steps<readonly Claim[]> {
  const { cure } = context;
  const claims: Claim[] = [];
  const quoted = new Set<PairedRuns>();
  const plan = listPatchedMoves(cure);
  const announcesRepeats = mayRepeat(cure.searcher.complete(plan));
  // If the fix parks failed messages on purpose, they are not reported. A note says how to replay them.
  const advisesParking = cure.searcher.complete(plan).some(onlyContains);
  for (const limit of limits.filter(({ kind }) => kind !== 'parked' || !advisesParking)) {
    const left: { readonly one: PairedRuns; readonly measure: ClaimedMeasure; readonly size: number }[] = [];
    for (const one of compared) {
      const { each, after } = one;
      const measure = toStepMeasure(limit.kind, after);
      if (measure === 'expectations' || measure === 'other_metric') continue;
      const isOwn = each === cure.searcher.own || each === cure.fullSize?.each;
      // Duplicates in other runs are skipped if a step's note warns of them. The table of other runs counts them.
      if (measure === 'duplicates' && announcesRepeats && !isOwn) continue;
      const size = readMeasure(after.run.result.scorecard, measure);
      // A run that is quoted for a worse damage is not quoted for its waits too, because they follow from it.
      const follows = quoted.has(one) && (measure === 'outage' || measure === 'not_recovered');
      if (size === 0 || follows || (measure === 'outage' && isExpectedWait(one, isOwn))) continue;
      // The run at full size uses its own limits, because `limits` are scaled to the reduced traffic.
      const unscaled =
        each === cure.fullSize?.each && cure.fullSize.limits.find((own) => own.kind === limit.kind);
      if (yield* cure.searcher.isLeft(plan, unscaled || limit, each)) left.push({ one, measure, size });
    }
    const worst =
      left.find(({ one }) => isOwnRun(context, one)) ??
      left.find(({ size }) => left.every((other) => size >= other.size));
    if (worst === undefined || claims.some(({ measure }) => measure === worst.measure)) continue;
    for (const { one } of left) quoted.add(one);
    claims.push(claimRemainder(context, worst.one, worst.measure, compared));
  }
  return claims;
}

function isOwnRun({ cure }: CureContext, { each }: PairedRuns): boolean {
  return each === (cure.fullSize?.each ?? cure.searcher.own);
}

/** True for a wait that is not reported: a client's scripted downtime, or a quick failover in another run. */
function isExpectedWait({ after: { run } }: PairedRuns, isOwn: boolean): boolean {
  return (
    findCauseKind(run.result, 'wait') === 'wait_process_restart' ||
    (!isOwn && readMeasure(run.result.scorecard, 'outage') <= DETECTED_OUTAGE_S)
  );
}

function claimRemainder(
  context: CureContext,
  one: PairedRuns,
  measure: ClaimedMeasure,
  compared: readonly PairedRuns[],
): Claim {
  const { each, after } = one;
  const { reduced, ...whole } = context;
  const isOwn = isOwnRun(context, one);
  const subject = isOwn ? 'this run' : each.subject;
  const outcome = describeOutcome(one, measure, isOwn || (each.traffic === 'own' && !reduced));
  const wayOut = findWayOut(after.run, measure);
  // Damage only counts as new if no run as written has it, because any change can decide a race differently.
  const isNew = (measure === 'outage' ? [one] : compared).every(
    ({ before: { run } }) =>
      isQuotable(run.result) && exceeds(after.run.result.scorecard, run.result.scorecard, measure),
  );
  const isLeft =
    !isNew && (measure === 'at_stake' || !isOwn || readMeasure(one.before.run.result.scorecard, measure) > 0);
  const text = isLeft ? `${capitalise(subject)} still ${outcome}.` : `With the fix, ${subject} ${outcome}.`;
  return {
    ...createClaim('remains', joinSentences(text, wayOut || quoteCause(after.run, measure)), measure, [
      recordRun(isOwn ? whole : context, after),
    ]),
    ...(isOwn && { is_own: true }),
    ...(isNew ? { is_trade_off: true } : wayOut !== '' && { way_out: wayOut }),
  };
}

/** True if the fix clearly adds this damage. Messages that were lost as written do not count as added. */
function exceeds(fixed: Scorecard, written: Scorecard, measure: ClaimedMeasure): boolean {
  if (measure === 'at_stake') return written.lost + (written.atStake ?? 0) === 0;
  // A wait that never ended as written is not compared, because its length is only a lower bound.
  if (measure === 'outage' && written.outage.end !== 'recovered') return false;
  const isRenamed =
    !['lost', 'outage', 'ends', 'duplicates'].includes(measure) &&
    written.lost >= readMeasure(fixed, measure);
  return !isRenamed && compareScorecards([written], [fixed]).worse.includes(measure);
}

/** Returns the catalog's text on why the damage is left and what would help; empty if it has none. */
function findWayOut(run: TriedRun, measure: ClaimedMeasure): string {
  if (measure === 'at_stake') return '';
  const ofHazards = findColumnHazards(run, measure).map((name) =>
    describeWayOut(name, run.result.release ?? run.result.rabbitmq),
  );
  const kind = findMainCause(run.result.diagnosis, measure)?.kind;
  return ofHazards.join(' ') || (remainingCauses[kind ?? ''] ?? '');
}

/** The recorded cause, if it takes one short sentence. */
function quoteCause({ result }: TriedRun, measure: ClaimedMeasure): string {
  const { text = '' } =
    (measure === 'at_stake' ? undefined : findMainCause(toWorded(result).answer, measure)) ?? {};
  return text.length <= CAUSE_CHARACTERS_MAX ? text : '';
}

/** Words the damage: `loses 3 messages`. Counts are omitted at another rate, where they would mislead. */
function describeOutcome({ after }: PairedRuns, measure: ClaimedMeasure, hasOwnTraffic: boolean): string {
  const { scorecard, services } = after.run.result;
  const value = readMeasure(scorecard, measure);
  const hit = nameStillHit(services, scorecard, measure);
  const affecting = hit && `, affecting ${hit}`;
  const messages = hasOwnTraffic ? formatCounted(value, 'message') : 'messages';
  switch (measure) {
    case 'ends':
      return `leaves ${ENDINGS[scorecard.ends[0]!]}`;
    case 'not_recovered':
      return `keeps ${value === 1 ? 'a client' : 'clients'} from recovering`;
    case 'outage':
      if (value === Infinity) return `causes an outage that never ends${affecting}`;
      return `makes ${hit || 'clients'} wait ${scorecard.outage.end === 'cut_short' ? 'at least ' : ''}${formatSeconds(value)}`;
    case 'lost':
      return `loses ${messages}${affecting}`;
    case 'dropped':
      return `makes a queue drop ${messages}${affecting}`;
    case 'at_stake':
      return `causes a split-brain that puts ${messages} at stake`;
    default:
      return `leaves ${nameAmount(hasOwnTraffic ? formatNumber(value) : 'some', measure, [scorecard])}${affecting}`;
  }
}

/**
 * Builds the JSON's claim of how many other runs are free of the main damage. Empty for an outage, since some wait
 * always remains.
 */
export function claimChecked(
  context: CureContext,
  others: readonly PairedRuns[],
  column: ScorecardColumn,
): readonly Claim[] {
  const held = others.filter(({ after }) => readMeasure(after.run.result.scorecard, column) === 0);
  if (column === 'outage' || held.length === 0) return [];
  const outcome = column === 'ends' ? 'a working cluster at the end' : nameAmount('no', column);
  const text = `${formatNumber(held.length)} of ${formatCounted(others.length, 'other run')} of the fix had ${outcome}.`;
  return [
    createClaim(
      'checked',
      text,
      column,
      held.map(({ after }) => recordRun(context, after)),
    ),
  ];
}

/** Writes `Remains` for a search that found no fix. */
export function claimUncured(context: CureContext): readonly Claim[] {
  const { reduced: _, ...whole } = context;
  const userRun = recordRun(whole, whole);
  const column = whole.cure.limits
    .flatMap(({ kind, isPresent }) => (isPresent ? (findProblemColumn(kind) ?? []) : []))
    .find((each) => readMeasure(userRun.scorecard, each) > 0);
  if (column === undefined) return [];
  const text = joinSentences(
    'No tested change prevents this.',
    findWayOut(whole.run, column) || quoteCause(whole.run, column),
  );
  return [{ ...createClaim('remains', text, column, [userRun]), as_written: true }];
}
