/** Selects the impacts of a run that should fire an alert, and groups those that an operator sees as one failure. */
import type { ClosedRun } from '../adapters/measurements/monitored-run.ts';
import type { RecordedProblem } from '../../analysis/problems/problem.ts';
import type { JobReason } from '../../analysis/result/work.ts';
import { listLongestWaits, toLaneWait } from '../../analysis/result/waits.ts';
import { type WaitCause, listWaitCauses, getPeriod } from '../../analysis/result/wait-cause.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatCounted } from '../../text/phrases.ts';
import { isStranded, isUnroutable, type ProblemSummary } from '../../analysis/result/problem-summary.ts';
import { nameHeadline } from '../../output/words/headline-kinds.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';

export interface AlertableImpact {
  readonly problem: ProblemSummary;
  /** True if consumers rejected the messages, and no dead-letter exchange kept them. */
  readonly isRejected?: boolean;
  readonly sentence: string;
  readonly fromS: number;
  /** Null if the impact lasts to the end of the run. */
  readonly untilS: number | null;
  /** The affected queues; empty if the impact is not specific to queues. */
  readonly queues: readonly string[];
}

/** Its name in JSON, where rejected messages are `refused`. */
export function nameImpact(impact: AlertableImpact): HeadlineName {
  return impact.isRejected ? 'refused' : nameHeadline(impact);
}

/** The shortest wait that needs an alert. A wait that never ends always does. */
export const ALERTABLE_STALL_S = 120;
/** Impacts this close together are one failure to an operator. */
const SAME_FAILURE_S = 60;

/** In order of their start. */
export function listAlertableImpacts(run: ClosedRun, scenario: Scenario): readonly AlertableImpact[] {
  const worstFirst = run.problems.flatMap((problem): readonly AlertableImpact[] => {
    if (problem.kind === 'dropped') return listDrops(problem, run);
    const { queues, waitCauses } = problem.evidence;
    const ofWaits = waitCauses
      .filter((waitCause) => {
        const { from, until } = getPeriod(waitCause);
        return (until ?? Infinity) - from >= ALERTABLE_STALL_S;
      })
      .map((waitCause) => ({
        problem: { kind: problem.kind, waitCause: waitCause.kind },
        sentence: waitCause.sentence,
        queues: waitCause.queues,
        ...findStallPeriod(waitCause),
      }));
    const { headline } = run.result.diagnosis.problems.find(({ key }) => key === problem.key)!;
    const period =
      headline && waitCauses.length === 0 ? findPeriod(problem, headline.problem, run, scenario) : null;
    if (!headline || period === null) return ofWaits;
    return [
      { problem: headline.problem, sentence: quoteHeadline(run.result, problem.key), queues, ...period },
    ];
  });
  const alertable = [...worstFirst, ...listUnroutable(run)];
  // A wait that is too short to need an alert may still be how a failure began.
  const periods = [...alertable, ...listWaitCauses(run.result).map(findStallPeriod)];
  return keepWorstOfEachFailure(alertable, periods).toSorted((a, b) => a.fromS - b.fromS);
}

/** The problem must have a headline. */
function quoteHeadline({ answer }: ClosedRun['result'], problemKey: string): string {
  return answer.problems.find(({ key }) => key === problemKey)!.headline!.sentence;
}

/** A failure starts with its first impact: a split-brain begins long before autoheal discards the messages. */
function keepWorstOfEachFailure(
  worstFirst: readonly AlertableImpact[],
  periods: readonly Period[],
): readonly AlertableImpact[] {
  const latestFirst = periods.toSorted((a, b) => b.fromS - a.fromS);
  const failures: AlertableImpact[] = [];
  for (const impact of worstFirst) {
    if (failures.some((worse) => areClose(worse, impact))) continue;
    let failure = impact;
    for (const period of latestFirst)
      if (period.fromS < failure.fromS && areClose(period, failure))
        failure = { ...impact, fromS: period.fromS };
    failures.push(failure);
  }
  return failures;
}

/** A run accepts messages to which nobody subscribes. But a lost binding looks the same, and needs an alert. */
function listUnroutable({ result, problems, drops }: ClosedRun): readonly AlertableImpact[] {
  const count = result.unroutable.reduce((sum, each) => sum + (each.exchange === '' ? 0 : each.messages), 0);
  const span = drops.findSpan('unroutable');
  if (
    count === 0 ||
    span === null ||
    problems.some(({ kind, evidence }) => kind === 'unroutable' && evidence.weight !== 'slight')
  )
    return [];
  const sentence = `The broker discarded ${formatCounted(count, 'unroutable message')}.`;
  return [{ problem: { kind: 'unroutable' }, sentence, queues: [], ...toPeriod(span) }];
}

function toPeriod({ fromUs, untilUs }: { readonly fromUs: number; readonly untilUs: number }): Period {
  return { fromS: fromUs / 1_000_000, untilS: untilUs / 1_000_000 };
}

function areClose(a: Period, b: Period): boolean {
  return (
    a.fromS - SAME_FAILURE_S <= (b.untilS ?? Infinity) && b.fromS - SAME_FAILURE_S <= (a.untilS ?? Infinity)
  );
}

type Period = Pick<AlertableImpact, 'fromS' | 'untilS'>;

/** Purges are deliberate, and so need no alert. */
const DROPS = {
  expired: 'expired',
  dropped_by_limit: 'exceeded a length limit',
  dropped_by_delivery_limit: 'reached the delivery limit',
  rejected: 'had no dead-letter exchange when rejected',
  unroutable: 'reached no queue',
} as const satisfies Partial<Record<JobReason, string>>;

/** Each way in which messages were dropped has its own time, and so needs an alert of its own. */
function listDrops(
  { key, evidence }: RecordedProblem,
  { result, drops }: ClosedRun,
): readonly AlertableImpact[] {
  const { headline } = result.diagnosis.problems.find((each) => each.key === key)!;
  return (Object.keys(DROPS) as (keyof typeof DROPS)[]).flatMap((reason) => {
    const groups = evidence.groups.filter((group) => group.reason === reason);
    const span = groups.length === 0 ? null : drops.findSpan(reason);
    if (span === null || headline === undefined) return [];
    const count = groups.reduce((sum, { messages }) => sum + messages, 0);
    const isWhole = groups.length === evidence.groups.length;
    return {
      problem: headline.problem,
      isRejected: reason === 'rejected',
      sentence: isWhole ? quoteHeadline(result, key) : `${formatCounted(count, 'message')} ${DROPS[reason]}.`,
      queues: evidence.queues,
      ...toPeriod(span),
    };
  });
}

/** Null if the impact needs no alert. A publisher that was refused knows it, and can republish. */
function findPeriod(
  problem: RecordedProblem,
  summary: ProblemSummary,
  { result, drops }: ClosedRun,
  { chaos }: Scenario,
): Period | null {
  if (problem.kind === 'lost') return findLossPeriod(problem, result) ?? findFaultPeriod(chaos);
  if (summary.isHeldBack || (isStranded(summary) && summary.confirmed))
    return { fromS: listLongestWaits(result).map(toLaneWait).at(-1)?.from ?? result.duration, untilS: null };
  const span = isUnroutable(summary) ? drops.findSpan('unroutable') : null;
  return span && toPeriod(span);
}

/** Null if the timeline lacks the losses: it has events only for the first few thousand messages. */
function findLossPeriod(
  { evidence: { causes } }: RecordedProblem,
  { timeline }: ClosedRun['result'],
): Period | null {
  const losses = timeline.filter(
    (each) => each.event === 'message_lost' && causes.some(({ hazard }) => hazard === each['hazard']),
  );
  if (losses.length === 0) return null;
  return {
    fromS: losses[0]!.time,
    untilS: losses.reduce((last, { until }) => Math.max(last, Number(until)), 0),
  };
}

/** Stands in for the time of a loss that the timeline does not record. */
function findFaultPeriod(chaos: Scenario['chaos']): Period {
  const times = chaos.flatMap(({ when, forUs }) =>
    when.kind === 'at' ? [when.atUs / 1_000_000, (when.atUs + (forUs ?? 0)) / 1_000_000] : [],
  );
  return times.length === 0
    ? { fromS: 0, untilS: null }
    : { fromS: Math.min(...times), untilS: Math.max(...times) };
}

function findStallPeriod(waitCause: WaitCause): Period {
  const { from, until } = getPeriod(waitCause);
  // The first client notices the fault only with its next message.
  const faultS = waitCause.fault?.time ?? from;
  return { fromS: faultS < from && from - faultS < SAME_FAILURE_S ? faultS : from, untilS: until };
}
