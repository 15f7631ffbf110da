/** Finds each substantial problem that is left in the runs with the whole fix, and the run that shows it best. */
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { mayRepeat, onlyContains } from '../edits/edit.ts';
import { DETECTED_OUTAGE_S } from '../measures/run-metrics.ts';
import type { ProblemLimit } from '../search/goals.ts';
import { findCauseKind } from '../search/sizes.ts';
import type { Steps } from '../trials/trials.ts';
import { type FixContext, listPatchedMoves, recordRun } from './context.ts';
import type { PairedRuns } from './evidence.ts';
import {
  getKindColumn,
  isOnlyAtStake,
  isScored,
  readScore,
  type ScoredKind,
} from '../measures/scored-kinds.ts';
import type { CheckedRuns, FoundAdvice, Remainder } from '../found-fix.ts';

/** `compared` begins with the user's run. Each remainder has the first of the worst runs. */
export function* findRemainders(
  context: FixContext,
  compared: readonly PairedRuns[],
  limits: readonly ProblemLimit[],
): Steps<readonly Remainder[]> {
  const { fix } = context;
  const remainders: Remainder[] = [];
  const quoted = new Set<PairedRuns>();
  const plan = listPatchedMoves(fix);
  const announcesRepeats = mayRepeat(fix.searcher.complete(plan));
  // If the fix parks failed messages on purpose, they are not reported. A note says how to replay them.
  const advisesParking = fix.searcher.complete(plan).some(onlyContains);
  for (const limit of limits) {
    const { kind } = limit;
    if (!isScored(kind) || (kind === 'parked' && advisesParking)) continue;
    const left: { readonly one: PairedRuns; readonly size: number }[] = [];
    for (const one of compared) {
      const { each, after } = one;
      const { scorecard } = after.run.result;
      const isOwn = each === fix.searcher.own || each === fix.fullSize?.each;
      // Duplicates in other runs are skipped if a step's note warns of them. The table of other runs counts them.
      if (kind === 'duplicates' && announcesRepeats && !isOwn) continue;
      const size = isOnlyAtStake(scorecard, kind) ? (scorecard.atStake ?? 0) : readScore(scorecard, kind);
      // A run that is quoted for a worse problem is not quoted for its waits too, because they follow from it.
      const follows = quoted.has(one) && (kind === 'wait' || kind === 'not_recovered');
      if (size === 0 || follows || (kind === 'wait' && isExpectedWait(one, isOwn))) continue;
      // The run at full size uses its own limits, because `limits` are scaled to the reduced traffic.
      const unscaled = each === fix.fullSize?.each && fix.fullSize.limits.find((own) => own.kind === kind);
      if (yield* fix.searcher.isLeft(plan, unscaled || limit, each)) left.push({ one, size });
    }
    const worst =
      left.find(({ one }) => isOwnRun(context, one)) ??
      left.find(({ size }) => left.every((other) => size >= other.size));
    if (worst === undefined) continue;
    if (!isOnlyAtStake(worst.one.after.run.result.scorecard, kind) && isCovered(kind, remainders)) continue;
    for (const { one } of left) quoted.add(one);
    remainders.push(recordRemainder(context, worst.one, kind, compared));
  }
  return remainders;
}

/** True if a remainder already shows this kind. All bad endings count as one, and messages at stake not as lost. */
export function isCovered(kind: ScoredKind, remainders: readonly Remainder[]): boolean {
  return remainders.some(
    (each) =>
      getKindColumn(each.kind) === getKindColumn(kind) &&
      !isOnlyAtStake(each.run.result.scorecard, each.kind),
  );
}

function isOwnRun({ fix }: FixContext, { each }: PairedRuns): boolean {
  return each === (fix.fullSize?.each ?? fix.searcher.own);
}

/** True for a wait that is not reported: a client's scripted downtime, or a quick failover in another run. */
function isExpectedWait({ after: { run } }: PairedRuns, isOwn: boolean): boolean {
  return (
    findCauseKind(run.result, 'wait') === 'wait_process_restart' ||
    (!isOwn && readScore(run.result.scorecard, 'wait') <= DETECTED_OUTAGE_S)
  );
}

function recordRemainder(
  context: FixContext,
  one: PairedRuns,
  kind: ScoredKind,
  compared: readonly PairedRuns[],
): Remainder {
  const { each, after } = one;
  const { reduced, ...whole } = context;
  const isOwn = isOwnRun(context, one);
  // Damage only counts as new if no run as written has it, because any change can decide a race differently.
  const isNew = (kind === 'wait' ? [one] : compared).every(
    ({ before: { run } }) =>
      isQuotable(run.result) && exceeds(after.run.result.scorecard, run.result.scorecard, kind),
  );
  const isLeft =
    !isNew &&
    (isOnlyAtStake(after.run.result.scorecard, kind) ||
      !isOwn ||
      readScore(one.before.run.result.scorecard, kind) > 0);
  const other = isNew ? 'added' : 'appeared';
  return {
    kind,
    subject: isOwn ? null : each.subject,
    hasOwnTraffic: isOwn || (each.traffic === 'own' && !reduced),
    origin: isLeft ? 'left' : other,
    run: after.run,
    record: recordRun(isOwn ? whole : context, after),
  };
}

/** True if the fix clearly adds this problem. Messages that were lost as written do not count as added. */
function exceeds(fixed: Scorecard, written: Scorecard, kind: ScoredKind): boolean {
  if (isOnlyAtStake(fixed, kind)) return written.lost + (written.atStake ?? 0) === 0;
  // A wait that never ended as written is not compared, because its length is only a lower bound.
  if (kind === 'wait' && written.outage.end !== 'recovered') return false;
  const isRenamed =
    !['lost', 'wait', 'cluster_down', 'partitioned', 'duplicates'].includes(kind) &&
    written.lost >= readScore(fixed, kind);
  return !isRenamed && compareScorecards([written], [fixed]).worse.includes(getKindColumn(kind));
}

/** Finds the other runs that are free of the main problem. Null for a wait, since some always remains. */
export function findCheckedRuns(
  context: FixContext,
  others: readonly PairedRuns[],
  kind: ScoredKind,
): CheckedRuns | null {
  const held = others.filter(({ after }) => readScore(after.run.result.scorecard, kind) === 0);
  if (kind === 'wait' || held.length === 0) return null;
  return { kind, held: held.map(({ after }) => recordRun(context, after)), total: others.length };
}

/** Finds what remains after a search that has found no fix. */
export function findUnfixed(context: FixContext): FoundAdvice['unfixed'] {
  const { reduced: _, ...whole } = context;
  const record = recordRun(whole, whole);
  const kind = whole.fix.limits
    .flatMap((limit) => (limit.isPresent && isScored(limit.kind) ? limit.kind : []))
    .find((each) => readScore(record.scorecard, each) > 0);
  return kind === undefined ? null : { kind, record };
}
