/** The one account of what went wrong in a run: its impacts, in the order of `scorecard/impact-order.ts`. */
import type { TracingFacts } from '../../why/chain/impact-tracer.ts';
import { compareKinds } from '../../result/headlines.ts';
import { compareLevels, LONG_DELAY_US, rateStall } from '../../result/ordering.ts';
import type { UnroutableSummary } from '../../result/result.ts';
import { isBacklog, MANY_MORE } from '../../result/stated-effect.ts';
import type { JobGroup } from '../../result/work.ts';
import { findTier } from '../scorecard/impact-order.ts';
import { findEnding, type ScorecardColumn } from '../scorecard/scorecard.ts';
import { outlastsClients } from '../../why/stalls/client-endings.ts';
import type { FoundStall } from '../../why/stalls/stalls.ts';
import { formatCounted, formatNounWithNames, formatNumber } from '../../words/phrases.ts';
import { attachCauses } from './attach-causes.ts';
import type { FoundImpact, ImpactDraft } from './impact.ts';
import { describeBacklog, describeJobs, type JobFacts } from './job-impacts.ts';
import { describeStop } from '../../words/early-end.ts';
import { toClause } from '../../words/phrases.ts';
import type { BrokenOff } from '../../result/broken-off.ts';

export interface ImpactFacts extends JobFacts, TracingFacts {
  /** Present if a limit ended the run: what it says about that, and about the losses so far. */
  readonly brokenOff?: BrokenOff | null;
  readonly unroutable: readonly UnroutableSummary[];
  /** The exchanges that the scenario binds to something. */
  readonly boundExchanges?: ReadonlySet<string>;
  /** When the last publisher stops, or else the end of the run. */
  readonly publishingUs: number;
}

/** A wait outranks the messages that publishers could not get through if it is this much longer than their outage. */
const MUCH_LONGER = 3;

/** The worst comes first. Empty if every message was processed once, or soon would be, and nobody waited long. */
export function rankImpacts(facts: ImpactFacts): readonly FoundImpact[] {
  return attachCauses(rankDrafts(facts), facts).map((impact) =>
    failsWorkload(impact, facts) ? { ...impact, failsWorkload: true } : impact,
  );
}

function failsWorkload(
  { groups = [], stall }: ImpactDraft,
  { checkedDamage: checked }: ImpactFacts,
): boolean {
  if (checked === undefined) return false;
  if (stall === undefined) return groups.some((group) => checked.groups.has(group));
  return checked.stalls.has(stall) || [...checked.groups].some((group) => covers(stall, group));
}

function rankDrafts(facts: ImpactFacts): readonly ImpactDraft[] {
  const all = [...describeStalls(facts), ...describeMessages(facts)];
  const stated = all.filter(({ isImplied }) => isImplied !== true);
  const longestWaitS = facts.stalls.reduce(
    (longest, stall) => Math.max(longest, stall.kind === 'long_wait' ? measureStallS(stall) : 0),
    0,
  );
  const duplicates = Math.max(
    0,
    ...stated.flatMap(({ kind, count = 0 }) => (kind === 'duplicated' ? count : [])),
  );
  const isOutweighed = (impact: ImpactDraft): boolean =>
    measureOutageS(impact, facts) * MUCH_LONGER < longestWaitS;
  // Any reconnect skips a few turns of a publisher, so many more duplicates outrank these.
  const isSlight = (impact: ImpactDraft): boolean =>
    isUnsent(impact) &&
    measureOutageS(impact, facts) < LONG_DELAY_US / 1_000_000 &&
    impact.count! * MANY_MORE < duplicates;
  // A consumer that gets nothing matters less while nothing waits for it.
  const isIdle = ({ kind, stall }: ImpactDraft): boolean =>
    kind === 'not_consumed' && stall?.messages === 0 && facts.work.waiting === 0 && facts.work.refused > 0;
  const rankTier = (impact: ImpactDraft): number => {
    // A redelivered backlog ranks as an outage, because it causes the redeliveries and the consumers' waits.
    if (isBacklog(impact) && impact.groups?.some(({ queue }) => facts.slowQueues?.has(queue)))
      return findTier('outage');
    // A backlog that drains comes from the consumer's own pace, and parking is the best end for poison.
    if (isBacklog(impact) || isSlight(impact) || impact.level === 'contained') return LAST_TIER;
    if (isOutweighed(impact) || isWithinStall(impact, facts) || impact.kind === 'undecided')
      return findTier('outage');
    return findTier(impact.column ?? 'duplicates');
  };
  return all
    .map((impact) => ({
      tier: rankTier(impact),
      impact: isOutweighed(impact) ? { ...impact, level: 'delayed' as const } : impact,
    }))
    .toSorted(
      ({ tier: tierA, impact: a }, { tier: tierB, impact: b }) =>
        tierA - tierB ||
        compareLevels(a.level, b.level) ||
        Number(isSecondary(a)) - Number(isSecondary(b)) ||
        Number(isIdle(a)) - Number(isIdle(b)) ||
        compareKinds(a.kind, b.kind) ||
        (b.count ?? 0) - (a.count ?? 0) ||
        measureStallS(b.stall) - measureStallS(a.stall),
    )
    .map(({ impact }) => impact);
}

const LAST_TIER = findTier('duplicates') + 1;

/** True for messages that got no confirm while their publisher stalled. They are part of that outage. */
function isWithinStall({ column, groups = [] }: ImpactDraft, { stalls }: ImpactFacts): boolean {
  const hasStalled = (name: string): boolean =>
    stalls.some(({ kind, clients }) => kind === 'not_published' && clients.includes(name));
  return column === 'unconfirmed' && groups.every(({ publishers }) => publishers.every(hasStalled));
}

function describeStalls({ work, stalls }: ImpactFacts): readonly ImpactDraft[] {
  const callers = new Set(
    work.groups.flatMap(({ reason, publishers }) => (reason === 'timed_out' ? publishers : [])),
  );
  const isOfCaller = ({ kind, clients, until }: FoundStall): boolean =>
    kind === 'long_wait' && until !== null && clients.length === 1 && callers.has(clients[0]!);
  return stalls.map((stall) => ({
    kind: stall.kind,
    level: rateStall(stall),
    column: findStallColumn(stall),
    sentence: stall.lead,
    detail: stall.detail,
    ...(stall.messages > 0 && { count: stall.messages }),
    stall,
    isImplied: isOfCaller(stall) || isStatedByMessages(stall, work.groups),
  }));
}

function findStallColumn(stall: FoundStall): ScorecardColumn {
  if (findEnding(stall) !== undefined) return 'ends';
  const isEndless = stall.until === null;
  if (isEndless && stall.kind !== 'not_published' && stall.messages > 0) return 'stuck';
  return outlastsClients(stall, isEndless) ? 'not_recovered' : 'outage';
}

function describeMessages(facts: ImpactFacts): readonly ImpactDraft[] {
  const { brokenOff, work, stalls, messages } = facts;
  const isImplied = (group: JobGroup): boolean =>
    Boolean(brokenOff) || stalls.some((stall) => covers(stall, group));
  const implied = new Set(work.groups.filter(isImplied));
  const stated = work.groups.filter((group) => !implied.has(group));
  const ofImplied = describeJobs([...implied], facts).map((impact) => ({ ...impact, isImplied: true }));
  if (brokenOff) return [describeEarlyEnd(brokenOff, ofImplied), ...ofImplied];
  return [
    ...describeJobs(stated, facts),
    // A backlog does not drain once its consumers have stopped for good.
    ...describeBacklog(facts).filter(({ groups }) => groups?.every((group) => implied.has(group)) !== true),
    ...describeUnroutable(facts),
    ...describeQueuedTwice(messages.waiting_twice),
    ...ofImplied,
  ];
}

/** `known` is what had become of the messages by then. */
function describeEarlyEnd(brokenOff: BrokenOff, known: readonly ImpactDraft[]): ImpactDraft {
  const worst =
    known.find(({ level }) => level === 'gone') ?? known.find(({ level }) => level === 'repeated');
  return {
    kind: 'undecided',
    level: 'delayed',
    sentence: `The run ${describeStop(brokenOff)}, so the result is inconclusive.`,
    detail: `Up to that point, ${worst ? toClause(worst.sentence) : 'nothing was lost.'}`,
  };
}

/** Messages that missed the bindings of their exchange. Events to which nobody listens at all are no impact. */
function describeUnroutable(facts: ImpactFacts): readonly ImpactDraft[] {
  const { work, messages, unroutable, boundExchanges } = facts;
  const unbound = unroutable.filter(({ exchange }) => boundExchanges?.has(exchange) === true);
  const count = Math.min(
    work.unroutable ?? 0,
    unbound.reduce((sum, each) => sum + each.messages, 0),
  );
  if (count === 0) return [];
  const clients = [...new Set(unbound.map(({ workload }) => workload))];
  const ofClients = clients.reduce((sum, name) => sum + (facts.byWorkload.get(name)?.published ?? 0), 0);
  // With services, the total is that of these publishers, or it would add up all stages of the chain.
  const hasService =
    work.end_to_end !== undefined || clients.some((name) => Object.hasOwn(work.by_consumer, name));
  const of = hasService ? Math.max(count, ofClients) : messages.published;
  const exchanges = formatNounWithNames('exchange', [...new Set(unbound.map(({ exchange }) => exchange))]);
  const sentence = `${formatNumber(count)} of ${formatCounted(of, 'message')} matched no binding of ${exchanges}, and ${count === 1 ? 'was' : 'were'} discarded.`;
  const kind = 'unroutable';
  return [{ kind, level: 'gone', column: kind, sentence, count, of, share: count / of, clients }];
}

export function isUnsent({ groups }: ImpactDraft): boolean {
  return groups?.every(({ reason }) => reason === 'unsent') === true;
}

/** 0 for a stall without an end, whose size is in its messages. */
export function measureStallS(stall: FoundStall | undefined): number {
  return stall === undefined || stall.until === null ? 0 : stall.until - stall.from;
}

/** For how long publishers could not get their messages through. Infinity for other impacts, which no wait outranks. */
function measureOutageS(
  { level, stall, groups = [], share }: ImpactDraft,
  { publishingUs }: ImpactFacts,
): number {
  if (level !== 'unprocessed') return Infinity;
  if (stall !== undefined) return measureStallS(stall);
  const isOfPublishers = groups.every(({ reason }) => ['unsent', 'unconfirmed', 'nacked'].includes(reason));
  return isOfPublishers && share !== undefined ? (share * publishingUs) / 1_000_000 : Infinity;
}

/** A publisher that has finished and still waits for confirms adds nothing to the count of its unconfirmed messages. */
function isStatedByMessages({ isAfterStop, clients }: FoundStall, groups: readonly JobGroup[]): boolean {
  const hasUnconfirmed = (name: string): boolean =>
    groups.some(({ reason, publishers }) => reason === 'unconfirmed' && publishers.includes(name));
  return isAfterStop === true && clients.every(hasUnconfirmed);
}

/** True if the sentence of the stall already says what became of the jobs. */
function covers(stall: FoundStall, group: JobGroup): boolean {
  const { kind, queues, clients } = stall;
  const { state, reason, queue, publishers, confirmed } = group;
  if (reason === 'unsent' || reason === 'blocked')
    return kind === 'not_published' && publishers.some((name) => clients.includes(name));
  if (
    state !== 'waiting' ||
    (reason === 'unreachable' && confirmed) ||
    kind === 'not_published' ||
    rateStall(stall) !== 'unfinished'
  )
    return false;
  return kind === 'cluster_down' || queues.includes(queue);
}

/**
 * True for what comes last within its level. A stall says more than the messages that it leaves waiting, than those
 * that got no confirm in it, or than the short outage of a publisher beside it.
 */
function isSecondary({ kind, level, stall }: ImpactDraft): boolean {
  if (level === 'delayed') return ['not_published', 'refused', 'unconfirmed_lost'].includes(kind);
  if (kind === 'unconfirmed_lost') return level !== 'gone';
  return kind === 'refused' || (kind === 'not_consumed' && stall === undefined);
}

function describeQueuedTwice(count: number): readonly ImpactDraft[] {
  if (count === 0) return [];
  const sentence = `${formatCounted(count, 'message')} ${count === 1 ? 'is' : 'are'} queued more than once, so the next consumer will receive duplicates.`;
  return [{ kind: 'duplicated', level: 'repeated', sentence, count }];
}
