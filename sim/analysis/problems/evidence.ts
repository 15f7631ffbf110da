/** Adds the evidence to each problem: the wait causes that hold up its messages, and the records behind both. */
import type { HazardId } from '../../catalog/rules/hazard-id.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { classifyGroup } from '../result/job-outcomes.ts';
import { isAdverse, isContained, leavesWorkUnfinished } from '../result/ordering.ts';
import type { ProblemKind } from '../result/problem-order.ts';
import type { UnroutableSummary } from '../result/result.ts';
import { listWaitingWorkloads, lastsToEnd } from '../result/wait-cause.ts';
import type { JobGroup, JobReason } from '../result/work.ts';
import type { TracedCause } from '../causes/chain/cause-list.ts';
import {
  type TracingFacts,
  findHoldingCause,
  findPublisherWait,
  listShares,
  sumMessages,
} from '../causes/chain/problem-tracer.ts';
import { listOutcomes } from '../causes/messages/cause-index.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import { findEnding } from '../scorecard/scorecard.ts';
import type { Evidence, FoundProblem, ProblemDraft, ProblemFacts } from './problem.ts';

/** The hazard of each way in which a setting ends a message. The ledger has no cause for these. */
const HAZARDS_OF_SETTINGS: Readonly<Partial<Record<JobReason, HazardId>>> = {
  unroutable: 'HAZ-1',
  dropped_by_limit: 'HAZ-26',
  expired: 'HAZ-26',
  dropped_by_delivery_limit: 'HAZ-28',
  purged: 'HAZ-29',
  rejected: 'HAZ-68',
};

export function addEvidence(drafts: readonly ProblemDraft[], facts: ProblemFacts): readonly FoundProblem[] {
  const byQueue = groupBy(
    facts.causes.flatMap((cause) => cause.queues.map((queue) => ({ queue, cause }))),
    ({ queue }) => queue,
  );
  const listOfQueue = (queue: string) => (byQueue.get(queue) ?? []).map(({ cause }) => cause);
  const ofClients = facts.waitCauses.filter((waitCause) => findEnding(waitCause) === undefined);
  return drafts.map(({ groups = [], waitCauses: given = [], laggingQueue, ...problem }) => {
    const holding = ofClients.filter((waitCause) => groups.some((group) => covers(waitCause, group)));
    const waitCauses = [...new Set([...given, ...holding])];
    const byReason = [...groupBy(groups, ({ reason }) => reason).values()].map((alike) =>
      alike.flatMap((group) => listGroupCauses(group, facts, listOfQueue)),
    );
    const messageCauses = new Set(byReason.flat());
    const reasons = new Set(waitCauses.map(({ reason }) => reason?.key));
    const causes = facts.causes.filter((cause) => messageCauses.has(cause) || reasons.has(cause.key));
    const queues = [
      ...groups.map(({ queue }) => queue),
      ...[...messageCauses, ...waitCauses].flatMap((each) => each.queues),
      laggingQueue ?? '',
    ];
    const clients = [
      ...groups.flatMap(({ publishers }) => publishers),
      ...waitCauses.flatMap(listWaitingWorkloads),
      ...(problem.kind === 'unroutable' ? listUnbound(facts).map(({ workload }) => workload) : []),
    ];
    const reason = problem.kind === 'unroutable' ? problem.kind : groups[0]?.reason;
    const records = { groups, waitCauses, ...(laggingQueue !== undefined && { laggingQueue }) };
    return {
      ...problem,
      evidence: {
        ...records,
        weight: weigh(problem.kind, records, facts),
        ...(failsWorkload(records, facts) && { failsWorkload: true }),
        // A message that never reached a queue has an empty queue name.
        queues: [...new Set(queues)].filter((queue) => queue !== ''),
        clients: [...new Set(clients)],
        causes,
        ...(byReason.some(({ length }) => length === 0) && { lacksCause: true }),
        hazard: waitCauses[0]?.hazard ?? causes[0]?.hazard ?? (reason && HAZARDS_OF_SETTINGS[reason]) ?? '',
      },
    };
  });
}

type ProblemRecords = Pick<FoundProblem['evidence'], 'groups' | 'waitCauses' | 'laggingQueue'>;

function weigh(
  kind: ProblemKind,
  { groups, waitCauses, laggingQueue }: ProblemRecords,
  facts: ProblemFacts,
): Evidence['weight'] {
  if (kind === 'unroutable') return countUnbound(facts) > 0 ? 'adverse' : 'slight';
  if (kind === 'late') return groups.length > 0 || laggingQueue !== undefined ? 'adverse' : 'slight';
  const counts =
    kind === 'incomplete' ||
    kind === 'queued_twice' ||
    groups.some(isAdverse) ||
    waitCauses.some((waitCause) => !isCountedInMessages(waitCause, facts.work.groups));
  if (counts) return 'adverse';
  return groups.some(isContained) ? 'contained' : 'slight';
}

export function failsWorkload(
  { groups = [], waitCauses = [] }: Partial<ProblemRecords>,
  { checkedDamage: checked }: Pick<ProblemFacts, 'checkedDamage'>,
): boolean {
  if (checked === undefined) return false;
  const holdsChecked = (waitCause: FoundWaitCause): boolean =>
    checked.waitCauses.has(waitCause) || [...checked.groups].some((group) => covers(waitCause, group));
  return groups.some((group) => checked.groups.has(group)) || waitCauses.some(holdsChecked);
}

/** Messages that missed the bindings of their exchange. Events to which nobody listens at all are not among them. */
export function listUnbound({ unroutable, boundExchanges }: ProblemFacts): readonly UnroutableSummary[] {
  return unroutable.filter(({ exchange }) => boundExchanges?.has(exchange) === true);
}

export function countUnbound(facts: ProblemFacts): number {
  return Math.min(facts.work.unroutable ?? 0, sumMessages(listUnbound(facts)));
}

/** True for the wait of a caller whose calls timed out, and of a finished publisher whose confirms never came. */
export function isCountedInMessages(waitCause: FoundWaitCause, groups: readonly JobGroup[]): boolean {
  const { kind, isAfterStop } = waitCause;
  const clients = listWaitingWorkloads(waitCause);
  const allHave = (wanted: JobReason): boolean =>
    clients.every((name) =>
      groups.some(({ reason, publishers }) => reason === wanted && publishers.includes(name)),
    );
  if (isAfterStop === true && allHave('unconfirmed')) return true;
  return kind === 'long_wait' && !lastsToEnd(waitCause) && clients.length === 1 && allHave('timed_out');
}

/** True if the wait cause is what became of these messages. */
export function covers(waitCause: FoundWaitCause, group: JobGroup): boolean {
  const { kind, queues } = waitCause;
  const { state, reason, queue, publishers, confirmed } = group;
  if (reason === 'unsent' || reason === 'blocked')
    return (
      kind === 'not_published' && publishers.some((name) => listWaitingWorkloads(waitCause).includes(name))
    );
  if (
    state !== 'waiting' ||
    (reason === 'unreachable' && confirmed) ||
    kind === 'not_published' ||
    !leavesWorkUnfinished(waitCause)
  )
    return false;
  return kind === 'cluster_down' || queues.includes(queue);
}

function listGroupCauses(
  group: JobGroup,
  facts: TracingFacts,
  listOfQueue: (queue: string) => readonly TracedCause[],
): readonly TracedCause[] {
  const recorded = listShares(facts, [group]).flatMap(({ cause: { outcome, rule, ofAnyQueue }, queue }) => {
    const isSame = (each: TracedCause): boolean =>
      each.outcome === outcome && each.rule === rule && each.ofAnyQueue === ofAnyQueue;
    const queueCauses = listOfQueue(queue).filter(isSame);
    // A message that all its queues lost is listed under only one of them.
    return queueCauses.length > 0 ? queueCauses : (facts.causes.find(isSame) ?? []);
  });
  if (recorded.length > 0) return recorded;
  const held = findPublisherWait(facts, group)?.reason;
  if (held) return facts.causes.filter(({ key }) => key === held.key);
  const ofQueue = listOfQueue(group.queue);
  const holding = findHoldingCause({ causes: ofQueue }, group);
  if (holding !== undefined) return [holding];
  // Consumers that are still busy on their own side of a split-brain have no wait cause. The cluster counts as merely
  // partitioned if the other side has only copies of messages that they have received.
  const split = facts.waitCauses.find(
    ({ kind }) => kind === 'cluster_split' || kind === 'partitioned',
  )?.reason;
  if (split && facts.explainer?.isStrandedBySplit(group))
    return facts.causes.filter(({ key }) => key === split.key);
  // The ids of very many messages are not all kept.
  const outcomes: readonly string[] = group.reason === 'lost' ? listOutcomes(group) : [];
  return ofQueue.filter(({ outcome }) => outcomes.includes(outcome));
}

/** True if messages that count as damaged owe that to this wait cause. */
export function holdsDamage(waitCause: FoundWaitCause, { work, messages }: ProblemFacts): boolean {
  return work.groups.some((group) => covers(waitCause, group) && classifyGroup(group, messages) !== null);
}

/** True if a queue permanently holds messages that no client waits for, such as dead letters that no target accepts. */
export function holdsOnlyMessages(waitCause: FoundWaitCause): boolean {
  return (
    findEnding(waitCause) === undefined &&
    lastsToEnd(waitCause) &&
    waitCause.messages > 0 &&
    listWaitingWorkloads(waitCause).length === 0
  );
}
