import { OUTAGE_MIN_SECONDS } from '../../analysis/result/ordering.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import {
  type WaitedResult,
  findConfirmWait,
  findDeliveryWait,
  isEndlessOutage,
} from '../../analysis/result/waits.ts';
import { type TracedImpact, type TracingFacts, traceImpact } from '../../analysis/why/chain/impact-tracer.ts';
import type { LedgerMetrics } from '../../analysis/why/ledger.ts';
import type { FoundStall } from '../../analysis/why/stalls/stalls.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';
import type { StatedCause } from './state-part.ts';
import { describeReason } from '../clauses/describe-reason.ts';
import { describeLink } from '../clauses/describe-chain.ts';

/** Traces the two kinds of damage that belong to no service: unroutable messages, and the run's longest outage. */

type RunWideFacts = TracingFacts & Pick<LedgerMetrics, 'queuesByPublisher' | 'unroutableCauses'>;

/** `unbound` says which key of the scenario has no binding, if it shows one. */
export function explainUnroutable(
  { unroutableCauses, explainer }: RunWideFacts,
  unbound: string | undefined,
): StatedCause {
  const [group] = unroutableCauses.sorted();
  const steps = unbound === undefined ? (explainer?.listFaults() ?? []) : [];
  const step = steps.find(({ fault }) => fault!.line === group?.cause.fault?.line);
  return {
    kind: 'unroutable',
    actor: '',
    text: unbound ?? (group ? `${describeReason(group.cause)}.` : 'These messages reached no queue.'),
    faults: step === undefined ? [] : [{ ...step.fault!, text: describeLink(step).text }],
    settings: [],
    hazard: group?.cause.hazard ?? '',
    rule: group?.cause.rule ?? '',
  };
}

/** The stall behind the longest outage, or else the wait that was too short for one. */
export function traceOutage(
  result: WaitedResult & Pick<RunResult, 'scorecard' | 'duration'>,
  facts: RunWideFacts,
): TracedImpact | undefined {
  if (!isNoticeable(result.scorecard.outage)) return undefined;
  const { seconds, end } = result.scorecard.outage;
  const { stalls, explainer, queuesByPublisher } = facts;
  const isLongest = ({ from, until }: Pick<FoundStall, 'from' | 'until'>): boolean =>
    until !== null && until - from > seconds - OUTAGE_MIN_SECONDS;
  const isWait = ({ kind }: FoundStall): boolean => kind === 'long_wait' || kind === 'not_published';
  const [stall] =
    end === 'never'
      ? stalls.filter(isEndlessOutage).toSorted((a, b) => a.from - b.from)
      : stalls.filter(
          (each) =>
            isWait(each) &&
            isLongest({ ...each, until: each.until ?? each.from + (each.waited_until_stop ?? 0) }),
        );
  // Why the nodes are down at the end need not be why they were for most of the time.
  const reasonAt = (stall?.reason?.timeUs ?? 0) / 1_000_000;
  const isOfNodes = stalls.some(({ kind, reason }) => kind === 'cluster_down' && reason === stall?.reason);
  if (stall && isOfNodes && reasonAt - stall.from > result.duration - reasonAt) return undefined;
  if (stall !== undefined) return traceImpact(facts, { stall });
  const delivery = findDeliveryWait(result);
  const wait = [findConfirmWait(result), result.worst_clients.blocked, delivery].find(
    (each) => each && isLongest(each),
  );
  if (!wait) return undefined;
  const queue = wait === delivery ? null : (queuesByPublisher.get(wait.client)?.[0] ?? '');
  const chain = explainer?.explainWait(wait, queue);
  const hasEnded = end === 'recovered' && !wait.cut_short && wait.until < result.duration;
  return { cause: undefined, chain: chain && { ...chain, ...(hasEnded && { wait_ended: wait.until }) } };
}
