import { findWorkloadName } from '../result/client-names.ts';
import { OUTAGE_MIN_SECONDS } from '../result/ordering.ts';
import type { AnalysedResult } from '../result/result.ts';
import {
  type PeriodInSeconds,
  listWaitingWorkloads,
  getPeriod,
  isEndlessOutage,
  isOutlived,
} from '../result/wait-cause.ts';
import { type WaitedResult, findLongestWait, measureLongestWait, toLaneWait } from '../result/waits.ts';
import { type TracedProblem, type TracingFacts, traceProblem } from '../causes/chain/problem-tracer.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import { isNoticeable } from '../result/key-metrics.ts';
import type { RunStatement, StatementList } from './statements.ts';
import type { PartCause } from './cause-of-part.ts';
import { findUnboundKey } from '../setup-notes/of-file.ts';

/** Traces the two kinds of damage that belong to no service: unroutable messages, and the run's longest outage. */

type RunWideFacts = TracingFacts & Pick<LedgerMetrics, 'queuesByPublisher' | 'unroutableCauses'>;

/** A routing key of the scenario that has no binding comes before what the records show. */
export function explainUnroutable(
  { unroutableCauses, explainer }: RunWideFacts,
  statements: StatementList,
): PartCause {
  const unbound = explainer && findUnboundKey(explainer.scenario);
  const [group] = unroutableCauses.sorted();
  const steps = unbound === undefined ? (explainer?.listFaults() ?? []) : [];
  const step = steps.find(({ fault }) => fault!.line === group?.cause.fault?.line);
  const recorded: RunStatement = group ? { type: 'reason', reason: group.cause } : { type: 'unrouted' };
  return {
    kind: 'unroutable',
    actor: '',
    text: statements.add(unbound ? { type: 'unbound_key', key: unbound } : recorded),
    faults: step === undefined ? [] : [{ ...step.fault!, text: statements.add(step.statement) }],
    settings: [],
    hazard: group?.cause.hazard ?? '',
    rule: group?.cause.rule ?? '',
  };
}

/** The cause of the longest outage, or else the wait that was too short to have one. */
export function traceOutage(
  result: WaitedResult & Pick<AnalysedResult, 'scorecard' | 'duration'>,
  facts: RunWideFacts,
): TracedProblem | undefined {
  if (!isNoticeable(result.scorecard.outage)) return undefined;
  const { seconds, end } = result.scorecard.outage;
  const { waitCauses, explainer, queuesByPublisher } = facts;
  const isLongest = ({ from, until }: PeriodInSeconds): boolean =>
    until !== null && until - from > seconds - OUTAGE_MIN_SECONDS;
  const isWait = ({ kind }: FoundWaitCause): boolean => kind === 'long_wait' || kind === 'not_published';
  // The wait of publishers that outlived its reason ends when they stop.
  const closePeriod = (each: FoundWaitCause): PeriodInSeconds => {
    const { from, until } = getPeriod(each);
    if (!isOutlived(each)) return { from, until: until ?? from };
    const workloads = listWaitingWorkloads(each);
    const waits = result.waits.filter(
      (wait) =>
        wait.end === 'cut_short' && wait.clients.some((name) => workloads.includes(findWorkloadName(name))),
    );
    return { from, until: from + measureLongestWait({ waits }) };
  };
  const [waitCause] =
    end === 'never'
      ? waitCauses.filter(isEndlessOutage).toSorted((a, b) => getPeriod(a).from - getPeriod(b).from)
      : waitCauses.filter((each) => isWait(each) && isLongest(closePeriod(each)));
  const reasonAt = (waitCause?.reason?.timeUs ?? 0) / 1_000_000;
  const isOfNodes = waitCauses.some(
    ({ kind, reason }) => kind === 'cluster_down' && reason === waitCause?.reason,
  );
  if (waitCause && isOfNodes && reasonAt - getPeriod(waitCause).from > result.duration - reasonAt)
    return undefined;
  if (waitCause !== undefined) return traceProblem(facts, { waitCause });
  const wait = (['confirm', 'unblock', 'delivery'] as const)
    .map((awaited) => findLongestWait(result, awaited))
    .find((each) => each && isLongest(toLaneWait(each)));
  if (!wait) return undefined;
  const queue = wait.awaited === 'delivery' ? null : (queuesByPublisher.get(wait.clients[0]!)?.[0] ?? '');
  const chain = explainer?.explainWait(wait, queue);
  const { until } = toLaneWait(wait);
  const hasEnded = end === 'recovered' && wait.end === 'recovered' && until < result.duration;
  return { cause: undefined, chain: chain && { ...chain, ...(hasEnded && { wait_ended: until }) } };
}
