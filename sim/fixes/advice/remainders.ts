/** Finds each substantial problem that is left in the runs with the whole fix, and the run that shows it best. */
import type { ClaimedMeasure } from '../../analysis/result/claim.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import type { Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';
import { mayRepeat, onlyContains } from '../edits/edit.ts';
import { DETECTED_OUTAGE_S } from '../measures/run-metrics.ts';
import type { DamageLimit } from '../search/goals.ts';
import { findCauseKind } from '../search/sizes.ts';
import type { Steps } from '../trials/trials.ts';
import { type CureContext, listPatchedMoves, recordRun, toStepFigure } from './context.ts';
import type { PairedRuns } from './evidence.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { CheckedRuns, FoundAdvice, Remainder } from '../found-fix.ts';

/** `compared` begins with the user's run. Each remainder has the first of the worst runs. */
export function* findRemainders(
  context: CureContext,
  compared: readonly PairedRuns[],
  limits: readonly DamageLimit[],
): Steps<readonly Remainder[]> {
  const { cure } = context;
  const remainders: Remainder[] = [];
  const quoted = new Set<PairedRuns>();
  const plan = listPatchedMoves(cure);
  const announcesRepeats = mayRepeat(cure.searcher.complete(plan));
  // If the fix parks failed messages on purpose, they are not reported. A note says how to replay them.
  const advisesParking = cure.searcher.complete(plan).some(onlyContains);
  for (const limit of limits.filter(({ kind }) => kind !== 'parked' || !advisesParking)) {
    const left: { readonly one: PairedRuns; readonly measure: ClaimedMeasure; readonly size: number }[] = [];
    for (const one of compared) {
      const { each, after } = one;
      const measure = toStepFigure(limit.kind, after);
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
    if (worst === undefined || remainders.some(({ measure }) => measure === worst.measure)) continue;
    for (const { one } of left) quoted.add(one);
    remainders.push(recordRemainder(context, worst.one, worst.measure, compared));
  }
  return remainders;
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

function recordRemainder(
  context: CureContext,
  one: PairedRuns,
  measure: ClaimedMeasure,
  compared: readonly PairedRuns[],
): Remainder {
  const { each, after } = one;
  const { reduced, ...whole } = context;
  const isOwn = isOwnRun(context, one);
  // Damage only counts as new if no run as written has it, because any change can decide a race differently.
  const isNew = (measure === 'outage' ? [one] : compared).every(
    ({ before: { run } }) =>
      isQuotable(run.result) && exceeds(after.run.result.scorecard, run.result.scorecard, measure),
  );
  const isLeft =
    !isNew && (measure === 'at_stake' || !isOwn || readMeasure(one.before.run.result.scorecard, measure) > 0);
  const other = isNew ? 'added' : 'appeared';
  return {
    measure,
    subject: isOwn ? null : each.subject,
    hasOwnTraffic: isOwn || (each.traffic === 'own' && !reduced),
    origin: isLeft ? 'left' : other,
    run: after.run,
    record: recordRun(isOwn ? whole : context, after),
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

/** Finds the other runs that are free of the main problem. Null for an outage, since some wait always remains. */
export function findCheckedRuns(
  context: CureContext,
  others: readonly PairedRuns[],
  column: ScorecardColumn,
): CheckedRuns | null {
  const held = others.filter(({ after }) => readMeasure(after.run.result.scorecard, column) === 0);
  if (column === 'outage' || held.length === 0) return null;
  return { column, held: held.map(({ after }) => recordRun(context, after)), total: others.length };
}

/** Finds what remains after a search that has found no fix. */
export function findUncured(context: CureContext): FoundAdvice['uncured'] {
  const { reduced: _, ...whole } = context;
  const record = recordRun(whole, whole);
  const column = whole.cure.limits
    .flatMap(({ kind, isPresent }) => (isPresent ? (findProblemColumn(kind) ?? []) : []))
    .find((each) => readMeasure(record.scorecard, each) > 0);
  return column === undefined ? null : { column, record };
}
