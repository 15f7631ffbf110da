/**
 * Finds the cause of one problem, and its causal chain. If there are several causes, the one that affected the most
 * messages is chosen.
 */
import { handlerFailed } from '../../../world/records/applications.ts';
import { deadLetterRouted } from '../../../world/records/messages.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import {
  type PeriodInSeconds,
  isDisruption,
  listWaitingWorkloads,
  getPeriod,
} from '../../result/wait-cause.ts';
import type { LedgerMetrics } from '../ledger.ts';
import { endedBadly } from '../../result/ordering.ts';
import type { JobGroup } from '../../result/work.ts';
import type { FoundWaitCause } from '../waits/wait-causes.ts';
import { traceShares, traceWaitCause, type TracedCause } from './cause-list.ts';
import type { Explainer } from './explainer.ts';
import { DECIDED_BY_LEDGER, type JobLeads } from './jobs.ts';
import { findProblemLink, isRooted } from './shorten.ts';
import { BURST_GAP_US, cutBursts } from '../../result/bursts.ts';
import { type CauseShare, countDistinct, SAME_EVENT_US } from '../messages/cause-index.ts';
import { divideTimeouts } from './timed-out-calls.ts';
import { withholdTimers } from './timers.ts';
import { SECOND_US } from '../../../time.ts';
import type { TracedChain } from './traced-chain.ts';
import type { ProblemSummary } from '../../result/problem-summary.ts';

export interface TracingFacts
  extends
    Pick<LedgerMetrics, 'waitCauses' | 'work' | 'countMessages'>,
    Partial<
      Pick<
        LedgerMetrics,
        | 'workSources'
        | 'workCells'
        | 'causeIndex'
        | 'queuesByPublisher'
        | 'subscribers'
        | 'busy'
        | 'slowQueues'
      >
    > {
  /** The causes of all effects, the worst first. */
  readonly causes: readonly TracedCause[];
  /** Builds the causal chains. Absent if the journal of the run is not available. */
  readonly explainer?: Explainer | undefined;
}

/** Jobs, a wait, a backlog that drained late, or else only the summary of a problem. */
export interface ProblemSubject {
  readonly summary?: ProblemSummary;
  readonly groups?: readonly JobGroup[];
  readonly waitCause?: FoundWaitCause;
  readonly laggingQueue?: string;
}

export interface TracedProblem {
  readonly cause: TracedCause | undefined;
  readonly chain: TracedChain | undefined;
  /** How many of the messages have this cause; absent if the records do not tell them apart. */
  readonly messages?: number | undefined;
}

/** Some of the messages of a problem. They have `cause`, or else none that the ledger knows. */
interface ProblemPart {
  readonly group: JobGroup;
  readonly cause?: TracedCause;
  /** The shares with the same cause, whichever step is behind them. */
  readonly alike: readonly CauseShare[];
  readonly messages: number;
}

export function traceProblem(facts: TracingFacts, subject: ProblemSubject): TracedProblem {
  const { explainer } = facts;
  const { summary, groups = [], waitCause, laggingQueue } = subject;
  if (waitCause !== undefined) return traceWait(facts, waitCause);
  if (laggingQueue !== undefined) return { cause: undefined, chain: traceLag(facts, laggingQueue) };
  if (groups.length > 0) return traceGroups(facts, groups);
  const kind = summary?.kind;
  const cause = facts.causes.find(
    ({ outcome }) => kind === 'incomplete' || (kind === 'queued_twice' && outcome === 'duplicated'),
  );
  if (cause !== undefined) return { cause, chain: explainer?.explainCause(cause) };
  return { cause, chain: kind === 'queued_twice' ? explainer?.explainRepublishing() : undefined };
}

/** Explains a backlog by uneven load if some consumers were idle, and else by the consumers' pace. */
function traceLag({ explainer, subscribers, busy }: TracingFacts, queue: string): TracedChain | undefined {
  const subscriber = subscribers?.find((each) => each.queue === queue);
  const chain = subscriber && busy && explainer?.explainLateness(subscriber, busy);
  return chain?.links.some(({ kind }) => kind === 'found_uneven_load') ? chain : explainer?.explainLag(queue);
}

/** The chain behind the largest part of these jobs, with the number of messages that it explains. */
function traceGroups(facts: TracingFacts, groups: readonly JobGroup[]): TracedProblem {
  const part = findLargestPart(facts, groups);
  const [traced = traceJobs(facts, part)] = traceTimeouts(facts, part.group);
  if (traced.chain === undefined) return traced;
  const chain = addBursts(traced.chain, facts, groups);
  const lines = [part.cause?.fault?.line, ...chain.links.flatMap((link) => link.repeated_at ?? [])];
  const shares = part.alike.filter(({ cause }) => lines.includes(cause.fault?.line));
  const of = facts.countMessages(groups);
  // Without a count of its own, the chain is still only about the messages of its part.
  const messages =
    shares.length > 0
      ? countDistinct(shares.flatMap(({ ranges }) => ranges))
      : (traced.messages ?? (part.messages < of ? part.messages : undefined));
  if (!messages || of === 0 || chain.links.length === 0) return { ...traced, chain };
  // No share is stated if the chain's problem comes well after the first of these messages. Without a ledger cause,
  // the chain follows the largest series of records, which need not explain the earlier messages.
  const isLate = (findProblemLink(chain.links)!.time - part.group.from) * SECOND_US > BURST_GAP_US;
  if (shares.length === 0 && part.group.state !== 'refused' && isLate) return { ...traced, messages, chain };
  if (shares.length === 0 && hasMixedOrigins(facts, part.group, chain)) return { ...traced, chain };
  const roundsUs = listOtherRoundsUs(shares, findProblemLink(chain.links)!.time * SECOND_US);
  const hasRecurred =
    countBursts(facts, part.group) > 1 &&
    (roundsUs.length > 0 || shares.some((each) => each.cause.fault?.line !== lines[0]));
  const isDated = hasRecurred && roundsUs.length > 0 && roundsUs.length <= ROUNDS_MAX;
  const share = {
    messages: Math.min(messages, of),
    of,
    reason: part.group.reason,
    ...(hasRecurred && { recurred: true as const }),
    ...(isDated && { recurred_at: roundsUs.map((timeUs) => timeUs / SECOND_US) }),
  };
  return { ...traced, messages, chain: { ...chain, share } };
}

/** The calls that timed out, for each fault that they met. Empty for other jobs, and if all met the same. */
export function traceTimeouts(
  facts: TracingFacts,
  group: JobGroup,
): readonly (TracedProblem & { messages: number })[] {
  const { explainer, workCells = [] } = facts;
  return (explainer ? divideTimeouts(group, workCells, explainer) : []).map(({ chain, count, episode }) => {
    const wait = findPublisherWait(facts, group, { episode });
    return { cause: wait && traceWaitReason(wait), chain, messages: count };
  });
}

/** More moments than this say no more than that the cause recurred. */
const ROUNDS_MAX = 2;

/** When the cause struck, apart from the round that the chain shows. */
function listOtherRoundsUs(shares: readonly CauseShare[], shownUs: number): readonly number[] {
  const timesUs = shares.flatMap((share) => share.timesUs).toSorted((a, b) => a - b);
  const roundsUs = timesUs.filter((timeUs, nth) => timeUs - (timesUs[nth - 1] ?? -Infinity) > SAME_EVENT_US);
  const shown = Math.max(
    0,
    roundsUs.findLastIndex((timeUs) => timeUs <= shownUs + SAME_EVENT_US),
  );
  return roundsUs.toSpliced(shown, 1);
}

/** The links follow one round of a repeated fault, and alone would put the whole problem at that time. */
function addBursts(
  chain: TracedChain,
  { workCells = [], explainer }: TracingFacts,
  groups: readonly JobGroup[],
): TracedChain {
  const lines = chain.links.flatMap((link) => link.repeated_at ?? []);
  if (explainer === undefined || lines.length === 0) return chain;
  const faultsUs = explainer.history.steps.all
    .filter(({ line }) => lines.includes(line))
    .map(({ timeUs }) => timeUs);
  const wantedGroups = new Set(groups);
  const cells = workCells.filter(
    ({ kind, group }) => (kind === 'gone' || kind === 'repeated') && wantedGroups.has(group),
  );
  const bursts = cutBursts(cells, { faultsUs }).map(({ fromUs, toUs, count }) => ({
    from: fromUs / 1_000_000,
    until: toUs / 1_000_000,
    count,
  }));
  return bursts.length > 1 ? { ...chain, bursts } : chain;
}

/** Divides the messages of these groups among the causes that the ledger has for them. */
export function listShares(
  { workSources, causeIndex }: TracingFacts,
  groups: readonly JobGroup[],
): readonly (CauseShare & { readonly group: JobGroup })[] {
  return groups.flatMap((group) => {
    const shares = causeIndex?.listShares(group, workSources?.get(group)?.ranges ?? []) ?? [];
    return shares.map((share) => ({ ...share, group }));
  });
}

export function sumMessages(parts: readonly { readonly messages: number }[]): number {
  return parts.reduce((sum, { messages }) => sum + messages, 0);
}

function findLargestPart(facts: TracingFacts, groups: readonly JobGroup[]): ProblemPart {
  const shares = listShares(facts, groups);
  const byGroup = groupBy(shares, ({ group }) => group);
  const rests = groups.map((group) => ({
    group,
    messages: Math.max(0, group.messages - sumMessages(byGroup.get(group) ?? [])),
  }));
  const identify = ({ cause }: CauseShare): string => `${cause.outcome} ${cause.ofAnyQueue}`;
  const [largest] = [
    ...groupBy(shares, (share) => `${identify(share)} ${share.cause.fault?.line}`).values(),
    ...groupBy(rests, ({ group }) => group.reason).values(),
  ].toSorted((a, b) => sumMessages(b) - sumMessages(a));
  const parts: readonly { group: JobGroup; messages: number }[] = largest!.toSorted(
    (a, b) => b.messages - a.messages,
  );
  const { group } = parts[0]!;
  const explainedParts = parts.filter((part): part is (typeof shares)[number] => 'cause' in part);
  if (explainedParts.length > 0)
    return {
      group,
      messages: sumMessages(explainedParts),
      cause: traceShares(explainedParts, group),
      alike: shares.filter((each) => identify(each) === identify(explainedParts[0]!)),
    };
  // Without a ledger cause, the chain follows the records of one queue, so only that queue counts.
  const queueParts = parts.filter((part) => part.group.queue === group.queue);
  const isWhole = queueParts.every((part) => !byGroup.has(part.group));
  return {
    group,
    alike: [],
    messages: isWhole ? facts.countMessages(queueParts.map((part) => part.group)) : sumMessages(queueParts),
  };
}

export function traceJobs(facts: TracingFacts, part: ProblemPart): TracedProblem {
  const { explainer, causes } = facts;
  const { group } = part;
  const leads: JobLeads = {
    ...explainer?.findLeads(group, facts.workSources?.get(group)),
    affected: facts.workSources?.get(group)?.messages,
    lastSentUs: (group.reason === 'unroutable' ? facts.workSources?.get(group) : undefined)?.ranges.reduce(
      (lastUs, { publisher, to }) => Math.max(lastUs, publisher.sendTimes.of(to - 1)),
      -1,
    ),
    isOnlySlow: facts.slowQueues?.has(group.queue),
    targets: group.publishers.flatMap((name) => facts.queuesByPublisher?.get(name) ?? []),
  };
  const publisherWait = findPublisherWait(facts, group, leads);
  const dropped = explainer?.explainBufferDrop(group, leads);
  if (dropped) return { cause: publisherWait && traceWaitReason(publisherWait), ...dropped };
  const offline = publisherWait && explainer?.findOfflineReason(group, leads, publisherWait);
  if (publisherWait && offline) {
    const waitCause = { ...publisherWait, reason: offline };
    return {
      cause: traceWaitReason(waitCause),
      chain: explainer?.explainWaitCause(waitCause),
      messages: leads.episode?.messages,
    };
  }
  const cause = publisherWait
    ? traceWaitReason(publisherWait)
    : (part.cause ?? findHoldingCause(facts, group));
  // Messages that wait or are refused for different reasons can still share a cause, but parked ones cannot.
  const isCounted =
    part.cause !== undefined ||
    (part.messages > 0 && (group.state === 'parked' || hasOneOrigin(facts, group)));
  const messages = isCounted ? part.messages : leads.episode?.messages;
  if (publisherWait?.kind === 'not_published' && group.reason === 'unsent')
    return { cause, chain: explainer?.explainWaitCause(publisherWait), messages };
  const loop =
    group.reason === 'stalled'
      ? facts.waitCauses.find((waitCause) => loopsInQueue(waitCause, group.queue))
      : undefined;
  if (loop !== undefined) return { ...traceWait(facts, loop), messages };
  const chain =
    traceResends(facts, part) ?? explainer?.explainJobs(group, leads, publisherWait ? undefined : cause);
  if (explainer === undefined || chain === undefined) return { cause, chain, messages };
  const confirmWait = findConfirmWait(facts, group);
  const holdUp =
    confirmWait?.reason?.further?.find(({ kind }) => kind === 'lostQuorum') ?? confirmWait?.reason;
  // Without a quorum, no other node could have confirmed the messages either.
  const lacksQuorum =
    holdUp?.kind === 'lostQuorum' &&
    cause?.explanation !== undefined &&
    cause.hazard !== holdUp.hazard &&
    !chain.links.some(({ kind }) => kind === 'found_lostQuorum');
  const wasHeldUpFirst = cause?.explanation && confirmWait && precedesChain(confirmWait, chain);
  if (isRooted(chain) && !lacksQuorum && !wasHeldUpFirst) return { cause, chain, messages };
  if (holdUp && cause?.explanation)
    return { cause, chain: explainer.explainUnconfirmed(cause.explanation, holdUp, cause.queues), messages };
  const behind = publisherWait ?? findOutage(facts, group);
  if (behind !== undefined) return { cause, chain: explainer.explainWaitCause(behind), messages };
  // Jobs also wait while their consumers repeat earlier ones.
  const repetition = causes.find(
    ({ outcome, queues }) =>
      group.state === 'waiting' && outcome === 'duplicated' && queues.includes(group.queue),
  );
  const isRepeating = repetition !== undefined && chain.links.length === 0;
  return { cause, chain: isRepeating ? explainer.explainCause(repetition) : chain, messages };
}

/** True if the queue keeps delivering the same messages, which holds up all others. */
export function loopsInQueue({ isLoop, queues }: FoundWaitCause, queue: string): boolean {
  return isLoop === true && queues.includes(queue);
}

/** Traces duplicates that a publisher made by republishing, with a chain that also says why it had no confirms. */
function traceResends(
  { waitCauses, explainer }: TracingFacts,
  { cause, group }: ProblemPart,
): TracedChain | undefined {
  if (cause?.kind !== 'published_again' || cause.explanation === undefined) return undefined;
  const { explanation, fault } = cause;
  const waitCause = waitCauses.findLast(
    (each) =>
      listWaitingWorkloads(each).some((name) => group.publishers.includes(name)) &&
      each.reason !== null &&
      each.reason.timeUs <= explanation.timeUs &&
      (fault ? each.fault?.line === fault.line : isPublishedDuring(group, each)),
  );
  const fromUs = fault?.timeUs ?? group.from * SECOND_US;
  return explainer?.explainResends(explanation, waitCause?.reason ?? null, group, fromUs);
}

function isPublishedDuring(group: JobGroup, waitCause: FoundWaitCause): boolean {
  const { from, until } = getPeriod(waitCause);
  return Math.floor(from) <= Math.ceil(group.from) && group.from <= (until ?? Infinity);
}

function hasOneOrigin(facts: TracingFacts, group: JobGroup): boolean {
  return (
    group.state === 'gone' &&
    (facts.explainer?.history.steps.all.length === 0 || countBursts(facts, group) === 1)
  );
}

/** The chain follows the most frequent failure or dead-lettering, and no record says which messages had another. */
function hasMixedOrigins(facts: TracingFacts, group: JobGroup, { links }: TracedChain): boolean {
  if (group.state !== 'parked' && group.state !== 'gone') return false;
  const { records } = facts.explainer!.history;
  const routes = records
    .listSeries(deadLetterRouted)
    .map((record) => records.read(record, deadLetterRouted))
    .filter(({ queue }) => group.state === 'parked' && queue === group.queue);
  if (new Set(routes.map(({ from, reason }) => `${from} ${reason}`)).size > 1) return true;
  const failure = links.find(({ kind }) => kind === handlerFailed.name);
  if (failure === undefined) return links.some(({ fault }) => fault) && countBursts(facts, group) > 1;
  const failures = records.listSeries(handlerFailed).map((record) => records.read(record, handlerFailed));
  const queues = new Set(
    failures.flatMap(({ workload, queue }) => (workload === failure.actor ? queue : [])),
  );
  const origins = failures
    .filter(({ queue }) => queues.has(queue))
    .map(({ poison, because }) => `${poison} ${because}`);
  return new Set(origins).size > 1;
}

/** Separate bursts may have different events behind them. */
function countBursts({ workCells = [] }: TracingFacts, group: JobGroup): number {
  return cutBursts(workCells.filter((cell) => cell.group === group && cell.kind !== 'gone_published')).length;
}

/** True if an earlier step was already holding up the confirms when the first step of the chain came. */
function precedesChain(waitCause: FoundWaitCause, { links }: TracedChain): boolean {
  const { fault } = waitCause;
  const { from, until } = getPeriod(waitCause);
  const first = links.find((link) => link.fault !== undefined)?.fault;
  if (fault === undefined || first === undefined || fault.line === first.line) return false;
  return Math.max(fault.time, from) < first.time && first.time <= (until ?? Infinity);
}

/** Why the queue of waiting jobs holds them back, or why its consumers stalled. */
export function findHoldingCause(
  { causes }: Pick<TracingFacts, 'causes'>,
  { state, reason, queue }: JobGroup,
): TracedCause | undefined {
  if (state !== 'waiting' || reason === 'draining') return undefined;
  const queueCauses = causes.filter(({ queues }) => queues.includes(queue));
  return (
    queueCauses.find(({ outcome }) => outcome === 'stuck') ??
    queueCauses.find(({ disruption }) => disruption === 'not_consumed')
  );
}

function traceWaitReason(waitCause: FoundWaitCause): TracedCause | undefined {
  return waitCause.reason === null ? undefined : traceWaitCause(waitCause, waitCause.reason);
}

/** Traces a wait. If no record explains it, the chain follows what happened to the messages of the waiting clients. */
function traceWait(facts: TracingFacts, waitCause: FoundWaitCause): TracedProblem {
  const cause = traceWaitReason(waitCause);
  const chain = facts.explainer?.explainWaitCause(waitCause, findStuckHomes(facts, waitCause));
  if (chain === undefined) return { cause, chain };
  const { until } = getPeriod(waitCause);
  const clients = listWaitingWorkloads(waitCause);
  if (chain.links.length > 0)
    return { cause, chain: until === null || clients.length === 0 ? chain : { ...chain, wait_ended: until } };
  const hasClient = (names: readonly string[]): boolean => names.some((name) => clients.includes(name));
  const groups = facts.work.groups.filter(
    (group) =>
      endedBadly(group) &&
      ((group.state === 'refused' && hasClient(group.publishers)) ||
        (group.state === 'waiting' && hasClient(group.consumers))),
  );
  const ofJobs = groups.length === 0 ? undefined : traceJobs(facts, findLargestPart(facts, groups)).chain;
  // A slow link is not blamed, because the wait would have its own record if the link had held up data for a second.
  const isOnlySlow = ofJobs?.links.some(({ kind }) => kind === 'wait_slow_link');
  return { cause, chain: ofJobs === undefined || isOnlySlow ? chain : withholdTimers(ofJobs) };
}

/** The nodes of an unavailable queue that a hazard of their own keeps from returning. */
function findStuckHomes(
  { waitCauses, explainer }: TracingFacts,
  waitCause: FoundWaitCause,
): readonly FoundWaitCause[] {
  if (waitCause.kind !== 'queue_down' || waitCause.until !== null) return [];
  const homes = waitCause.queues.map(
    (name) => explainer?.history.queue(name).replicas.claimants.all.at(-1)?.node,
  );
  return waitCauses
    .filter(isDisruption)
    .filter(
      ({ kind, until, nodes, hazard }) =>
        kind === 'node_down' &&
        until === null &&
        hazard !== '' &&
        hazard !== waitCause.hazard &&
        nodes.some((node) => homes.includes(node)),
    );
}

/** The wait during which the first of these unconfirmed messages was published. */
function findConfirmWait({ waitCauses }: TracingFacts, group: JobGroup): FoundWaitCause | undefined {
  if (group.reason !== 'unconfirmed') return undefined;
  return waitCauses.find(
    (waitCause) =>
      listWaitingWorkloads(waitCause).some((name) => group.publishers.includes(name)) &&
      isPublishedDuring(group, waitCause),
  );
}

/** The outage that leaves these messages waiting. */
function findOutage({ waitCauses }: TracingFacts, group: JobGroup): FoundWaitCause | undefined {
  if (group.state !== 'waiting') return undefined;
  return waitCauses.find(
    ({ reason, kind, queues }) =>
      reason !== null && (kind === 'cluster_down' || queues.includes(group.queue)),
  );
}

/** The wait in which the publishers of these messages could not send, or got no reply. */
export function findPublisherWait(
  { waitCauses }: TracingFacts,
  group: JobGroup,
  { episode }: Pick<JobLeads, 'episode'> = {},
): FoundWaitCause | undefined {
  if (group.state !== 'refused' || DECIDED_BY_LEDGER.has(group.reason)) return undefined;
  const meetsEpisode = ({ from, until }: PeriodInSeconds): boolean =>
    episode === undefined ||
    (from * 1_000_000 <= episode.untilUs && (until ?? Infinity) * 1_000_000 >= episode.fromUs);
  return waitCauses.find(
    (waitCause) =>
      waitCause.reason !== null &&
      listWaitingWorkloads(waitCause).some((name) => group.publishers.includes(name)) &&
      meetsEpisode(getPeriod(waitCause)),
  );
}
