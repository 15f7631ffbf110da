/**
 * Lists the problems that a result blames on faults. Each comes with a way to measure it in another run, so that a
 * rerun without the fault can test the blame.
 */
import type { Workload } from '../../../scenario/workload-model.ts';
import type { Attribution } from '../../result/chain.ts';
import type { CauseSummary, AnalysedResult } from '../../result/result.ts';
import {
  type MeasuredWaitCause,
  type PeriodInSeconds,
  listWaitCauses,
  listWaitingWorkloads,
  getPeriod,
  lastsToEnd,
  listConcerned,
} from '../../result/wait-cause.ts';
import { listWaiting, toLaneWait } from '../../result/waits.ts';
import type { JobGroup } from '../../result/work.ts';
import { DECIDED_BY_LEDGER } from './jobs.ts';
import { findProblemLink } from './shorten.ts';
import { findWorkloadName } from '../../result/client-names.ts';

/** A problem that a result attributes to steps of `chaos`. */
export interface BlameClaim {
  /** The entry of the result; null for a problem that only the headline has. */
  readonly entry: CauseSummary | MeasuredWaitCause | null;
  readonly isOfHeadline: boolean;
  /** The lines of the steps that the records lead to. */
  readonly lines: readonly number[];
  /** The size of this very problem in a run. */
  readonly measure: ProblemMeasure;
  /** The size of all problems of its sort. If this stays the same without a step, the step only moved the problem. */
  readonly measureAlike: ProblemMeasure;
}

export type ProblemMeasure = (result: AnalysedResult) => number;

/** The claims about the headline, the worst cause and the worst wait cause. */
export function listClaims(result: AnalysedResult, workloads: readonly Workload[]): readonly BlameClaim[] {
  const { diagnosis, causes } = result;
  const { chain } = diagnosis;
  const ofHeadline = findHeadlineEntry(result);
  const entries = new Set([
    ...(chain ? [ofHeadline] : []),
    ...[causes[0], listWaitCauses(result)[0]].filter((each) => each?.fault),
  ]);
  return [...entries].map((entry = null) => {
    const isOfHeadline = chain !== undefined && entry === ofHeadline;
    const links = isOfHeadline ? chain.links : [];
    const lines = [entry, ...links].flatMap((each) => each?.fault?.line ?? []);
    return { entry, isOfHeadline, lines, ...chooseMeasures(entry, result, workloads) };
  });
}

/**
 * The wait cause or the cause that the headline is about; null if it is about jobs for which the ledger has no cause.
 */
export function findHeadlineEntry(result: AnalysedResult): BlameClaim['entry'] {
  const { diagnosis, causes } = result;
  const { waitCause, groups = [], fails_workload: failsWorkload } = diagnosis.lead ?? {};
  if (waitCause !== undefined) return listWaitCauses(result)[waitCause]!;
  // The damage of one workload has no entry, because a cause counts the messages of all services.
  if (failsWorkload) return null;
  if (diagnosis.chain?.column !== undefined || !groups.every(({ reason }) => DECIDED_BY_LEDGER.has(reason)))
    return null;
  return causes.find(({ hazard, rule }) => hazard === diagnosis.hazard && rule === diagnosis.rule) ?? null;
}

function chooseMeasures(
  entry: BlameClaim['entry'],
  original: AnalysedResult,
  workloads: readonly Workload[],
): Pick<BlameClaim, 'measure' | 'measureAlike'> {
  const { lead, chain } = original.diagnosis;
  const { groups = [], fails_workload: failsWorkload } = lead ?? {};
  const isInScope = ({ queue, publishers }: JobGroup): boolean =>
    !failsWorkload ||
    (groups.some((group) => group.queue === queue) &&
      groups.some((group) => publishers.some((name) => group.publishers.includes(name))));
  if (entry === null && chain?.column !== undefined)
    return { measure: measureOutage, measureAlike: measureOutage };
  if (entry === null && lead === undefined)
    return { measure: countRedeliveries, measureAlike: countRedeliveries };
  if (entry === null)
    return measureJobs((group) => groups.some(({ reason }) => reason === group.reason) && isInScope(group));
  if ('outcome' in entry)
    return {
      measure: (result) =>
        countMessages(
          result,
          entry,
          ({ outcome, hazard }) => outcome === entry.outcome && hazard === entry.hazard,
        ),
      measureAlike: (result) =>
        countMessages(result, entry, ({ outcome }) => isAsBad(outcome, entry.outcome)),
    };
  // A blocked publisher goes on writing to its socket, so unsent messages are not a measure of an alarm.
  const isBlocked =
    entry === findHeadlineEntry(original) &&
    findProblemLink(original.diagnosis.chain?.links ?? [])?.kind === 'alarm_set';
  if (entry.kind === 'not_published' && entry.messages > 0 && !isBlocked) {
    const countPublished = ({ by_workload: byWorkload }: AnalysedResult): number =>
      listWaitingWorkloads(entry).reduce((sum, name) => sum + (byWorkload[name]?.published ?? 0), 0);
    const measure: ProblemMeasure = (result) =>
      entry.messages + countPublished(original) - countPublished(result);
    return { measure, measureAlike: measure };
  }
  const stop = findStop(entry, workloads);
  const period = getPeriod(entry);
  const until = stop === null ? period.until : Math.min(stop, period.until ?? stop);
  return {
    measure: (result) => measureWait(result, entry, { from: period.from, until }),
    measureAlike: (result) => measureWait(result, entry, { from: 0, until: stop }),
  };
}

/**
 * When the clients of a wait cause stop, if they do during it. A wait that goes on afterwards holds up no further work.
 */
function findStop(waitCause: MeasuredWaitCause, workloads: readonly Workload[]): number | null {
  const clients = listWaitingWorkloads(waitCause);
  const stopsUs = workloads
    .filter(({ name }) => clients.includes(name))
    .map(({ stopUs }) => stopUs ?? Infinity);
  const stop = Math.max(...stopsUs) / 1_000_000;
  return Number.isFinite(stop) && stop > getPeriod(waitCause).from ? stop : null;
}

/** True if the outcomes are equal. Stuck and lost count as equal, because neither is better. */
function isAsBad(a: CauseSummary['outcome'], b: CauseSummary['outcome']): boolean {
  return a === b || [a, b].every((outcome) => outcome === 'stuck' || outcome === 'lost');
}

const measureOutage: ProblemMeasure = ({ scorecard }) => scorecard.outage.seconds;

/** A chain that is about no messages, wait or cause explains redeliveries. */
const countRedeliveries: ProblemMeasure = ({ messages }) => messages.redelivered;

function measureJobs(isMeant: (group: JobGroup) => boolean): Pick<BlameClaim, 'measure' | 'measureAlike'> {
  const measure = ({ work }: AnalysedResult): number =>
    work.groups.filter(isMeant).reduce((sum, { jobs }) => sum + jobs, 0);
  return { measure, measureAlike: measure };
}

export function countMessages(
  { causes }: AnalysedResult,
  like: CauseSummary,
  isMeant: (cause: CauseSummary) => boolean,
): number {
  // A confirm is a promise against loss only.
  const isOfConfirmed = like.confirmed > 0 && isAsBad(like.outcome, 'lost');
  return causes
    .filter(isMeant)
    .reduce((sum, { confirmed, messages }) => sum + (isOfConfirmed ? confirmed : messages), 0);
}

const WAITS: ReadonlySet<MeasuredWaitCause['kind']> = new Set(['not_consumed', 'not_published', 'long_wait']);
const SPLITS: ReadonlySet<MeasuredWaitCause['kind']> = new Set(['cluster_split', 'partitioned']);
const PARTS_OF_CLUSTER: ReadonlySet<MeasuredWaitCause['kind']> = new Set(['queue_down', 'node_down']);

/**
 * Measures a wait cause in another run: 1 if it is a state at the end that the run has too, and for a wait, the seconds
 * of the longest one within the period.
 */
function measureWait(result: AnalysedResult, like: MeasuredWaitCause, period: PeriodInSeconds): number {
  const { waits, duration } = result;
  const waitCauses = listWaitCauses(result);
  const names = new Set(listConcerned(like));
  const related = waitCauses.filter((waitCause) => listConcerned(waitCause).some((name) => names.has(name)));
  if (!WAITS.has(like.kind)) {
    // The outage of a whole cluster is reported instead of the outages of its queues and nodes.
    const isIncluded =
      PARTS_OF_CLUSTER.has(like.kind) && waitCauses.some(({ kind }) => kind === 'cluster_down');
    const isAlike = ({ kind }: MeasuredWaitCause): boolean =>
      kind === like.kind || (SPLITS.has(kind) && SPLITS.has(like.kind));
    return Number(isIncluded || related.some(isAlike));
  }
  // A wait that has shrunk a little may be too short to have a cause of its own.
  const shorter = waits
    .filter(
      (wait) =>
        wait.awaited !== 'recovery' && listWaiting(wait).some((name) => names.has(findWorkloadName(name))),
    )
    .map(toLaneWait);
  // The outage of a cluster or a queue is reported instead of the waits that it implies.
  const alike = waitCauses.filter(
    (waitCause) =>
      waitCause.kind === 'cluster_down' ||
      (related.includes(waitCause) && (WAITS.has(waitCause.kind) || waitCause.kind === 'queue_down')),
  );
  const overlaps = [...alike.map(getPeriod), ...shorter].map(
    ({ from, until }) => Math.min(until ?? duration, period.until ?? duration) - Math.max(from, period.from),
  );
  // Messages can be stuck from the last moment of a run on.
  const isTimeless = lastsToEnd(like) && getPeriod(like).from >= duration;
  return isTimeless ? related.length : Math.max(0, ...overlaps);
}

export interface RerunFinding {
  readonly cause: Attribution['cause'];
  readonly lines: readonly number[];
}
