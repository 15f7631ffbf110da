/** Reads the totals of a run as far as a fix can change them, including those that the scorecard leaves out. */
import { type SummedKind, summedKinds } from '../../analysis/result/problem-order.ts';
import { measureProblem, type ProblemSize } from '../../analysis/result/problems.ts';
import type { AnalysedResult, FailureFacts } from '../../analysis/result/result.ts';
import type { ServiceNode } from '../../analysis/result/services.ts';
import { sumScorecard, type RunTotals } from '../../analysis/result/totals.ts';
import { measureLatency } from '../../analysis/result/work-done.ts';
import { countJobs } from '../measures/run-metrics.ts';
import { listShortages } from '../trials/affected.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';

/** Stands for an outage that never ends. Unlike infinity, it can be added up. */
const ENDLESS_S = 1e9;

/** A scenario that demonstrates a loss expects it, so only the expectations that fail in `asWritten` count. */
export function measureTotals(result: AnalysedResult, asWritten = result): Required<RunTotals> {
  const { scorecard, work, failures, messages, resources = {} } = result;
  const { lost, atStake = 0, stuck, outage } = scorecard;
  const totals = sumScorecard(scorecard);
  const crashes = Object.values(resources).some((node) => node.oom_kills > 0 || node.disk_full === 'reached');
  const unread = work.groups
    .filter(({ reason, queue }) => reason === 'no_consumer' && queue in asWritten.queues)
    .reduce((sum, { jobs }) => sum + jobs, 0);
  return {
    ...totals,
    // Messages at stake in a split-brain count as lost, because only luck saved them.
    lost: lost + atStake,
    // Messages whose consumer the scenario stops are not counted, and neither are parked poison messages.
    stuck: Math.max(0, stuck - countJobs(result, 'unattended')),

    parked: Math.max(0, work.parked_healthy - unread),
    shortage: listShortages(result).length + Number(crashes),
    // A failed expectation counts once for each origin of its damage, because each may need its own change.
    expectations: failures
      .filter(
        (failure, nth) =>
          needsOwnSearch(failure) && asWritten.failure_keys.includes(result.failure_keys[nth]!),
      )
      .reduce((sum, { origins }) => sum + (origins?.length ?? 1), 0),
    wait: Math.min(totals.wait, ENDLESS_S),
    // The outage is subtracted, so that a message that waits it out does not also count as late.
    late: Math.max(0, measureLatency(result) - outage.seconds, measureLateness(result)),

    redelivered: messages.redelivered,
  };
}

/**
 * False for a gap of the scenario, such as a missing version, which no change of the setup closes. Also false for
 * damage that only fails by default, since its own total is searched anyway.
 */
function needsOwnSearch({ gap, by_default: isByDefault, columns }: FailureFacts): boolean {
  return gap === undefined && !(isByDefault && columns !== undefined);
}

/** The totals of the columns in which a run fails its check. A null entry is a failure without a column. */
export function measureFailed(
  result: AnalysedResult,
  columns: readonly (ScorecardColumn | null)[],
): Required<RunTotals> {
  const sizes = { ...measureTotals(result), lost: result.scorecard.lost };
  const failed = summedKinds.filter(
    (kind) => sizes[kind] > 0 && columns.some((column) => column === findProblemColumn(kind)),
  );
  return {
    ...NO_PROBLEMS,
    ...Object.fromEntries(failed.map((kind) => [kind, sizes[kind]])),
    expectations: Number(columns.length > 0 && failed.length === 0),
  };
}

/** The size of a problem, with an endless wait capped at `ENDLESS_S`, so that sizes can be added up. */
export function measureSize(problem: ProblemSize): number {
  return Math.min(measureProblem(problem), ENDLESS_S);
}

export function measureWait(wait: ServiceNode['wait']): number {
  if (wait === null) return 0;
  return wait.end === 'never' ? ENDLESS_S : wait.until - wait.from;
}

/** The lateness of a service beyond what its wait and its sources explain; 0 if they explain half of it. */
export function measureOwnLateness(node: ServiceNode, nodes: readonly ServiceNode[]): number {
  const sources = nodes.filter(
    (other) => other !== node && node.sources.some(({ name }) => name === other.name),
  );
  const explained = Math.max(
    measureWait(node.wait),
    ...sources.flatMap(({ wait, lateness }) => [measureWait(wait), lateness?.seconds ?? 0]),
  );
  const seconds = node.lateness?.seconds ?? 0;
  return seconds > 2 * explained ? seconds - explained : 0;
}

/** Returns the greatest substantial lateness of any service, however long other services have waited. */
function measureLateness({ services }: AnalysedResult): number {
  const { nodes = [] } = services ?? {};
  return nodes
    .filter(({ lateness }) => lateness?.substantial === true)
    .reduce((most, node) => Math.max(most, measureOwnLateness(node, nodes)), 0);
}

/** The kind of the main cause of a problem; undefined if no record shows one. */
export function findCauseKind({ diagnosis }: AnalysedResult, kind: SummedKind): string | undefined {
  const column = findProblemColumn(kind);
  return column && findMainCause(diagnosis, column)?.kind;
}

export const NO_PROBLEMS = Object.fromEntries(summedKinds.map((kind) => [kind, 0])) as Required<RunTotals>;
