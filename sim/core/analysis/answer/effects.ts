/**
 * The one account of what went wrong in a run, ranked by kind and by size. The first effect is the headline. The
 * released `outcome` and `causes` are derived beside it, and decide nothing that people read first.
 */
import { compareKinds, getRating } from '../result/headlines.ts';
import type { Rating, Headline, RunOutcome } from '../result/result.ts';
import type { FoundStall } from '../stalls/stalls.ts';
import { formatCounted } from '../words/phrases.ts';
import { compareLevels, LONG_DELAY_US, rateStall } from '../result/ordering.ts';
import type { JobGroup } from '../result/work.ts';
import type { Effect } from './effect.ts';
import { isBacklog, MANY_MORE, type StatedEffect } from '../result/stated-effect.ts';
import { describeJobs, type JobFacts } from './job-effects.ts';

export interface EffectFacts extends JobFacts {
  readonly outcome: RunOutcome;
  /** When the last publisher stops, or else the end of the run. */
  readonly publishingUs: number;
  readonly stalls: readonly FoundStall[];
  /** True if an expectation makes the messages that a scripted `stop` leaves behind a finding. */
  readonly mindsLeftovers?: boolean;
}

/** A wait outranks the messages that publishers could not get through if it is this much longer than their outage. */
const MUCH_LONGER = 3;

/** The worst comes first. Empty if every message was processed once, or soon would be, and nobody waited long. */
export function rankEffects(facts: EffectFacts): readonly Effect[] {
  const { outcome, work, stalls, messages, mindsLeftovers = false } = facts;
  const callers = new Set(
    work.groups.flatMap(({ reason, publishers }) => (reason === 'timed_out' ? publishers : [])),
  );
  const ofStalls = stalls
    .filter(({ kind, clients }) => kind !== 'long_wait' || clients.length !== 1 || !callers.has(clients[0]!))
    .filter((stall) => !isStatedByMessages(stall, work.groups))
    .map((stall): Effect => ({ kind: stall.kind, level: rateStall(stall), sentence: stall.sentence, stall }))
    .map((each) => (each.stall!.messages > 0 ? { ...each, count: each.stall!.messages } : each));
  const groups = work.groups.filter(
    (group) =>
      (mindsLeftovers || group.reason !== 'unattended') && !stalls.some((stall) => covers(stall, group)),
  );
  // The sentence of an undecided run has its losses so far.
  const ofMessages: readonly Effect[] =
    outcome.kind === 'undecided'
      ? [{ kind: 'undecided', level: 'delayed', sentence: outcome.sentence }]
      : [...describeJobs(groups, facts), ...describeQueuedTwice(messages.waiting_twice)];
  const longestWaitS = Math.max(
    0,
    ...stalls.map((stall) => (stall.kind === 'long_wait' ? measureStallS(stall) : 0)),
  );
  const duplicates = Math.max(
    0,
    ...ofMessages.map(({ kind, count = 0 }) => (kind === 'duplicated' ? count : 0)),
  );
  // Any reconnect skips a few turns of a publisher, so many more duplicates outrank these.
  const isSlight = (effect: Effect): boolean =>
    isUnsent(effect) &&
    measureOutageS(effect, facts) < LONG_DELAY_US / 1_000_000 &&
    effect.count! * MANY_MORE < duplicates;
  // A consumer that gets nothing matters less while nothing waits for it.
  const isIdle = ({ kind, stall }: Effect): boolean =>
    kind === 'not_consumed' && stall?.messages === 0 && work.waiting === 0 && work.refused > 0;
  // A backlog that drains comes from the consumer's own pace, so it ranks below every other impact.
  const isLast = (effect: Effect): boolean => isBacklog(effect) || isSlight(effect);
  const rankLevel = (effect: Effect): Effect['level'] => (isLast(effect) ? 'repeated' : effect.level);
  return [...ofStalls, ...ofMessages]
    .map((effect): Effect =>
      measureOutageS(effect, facts) * MUCH_LONGER < longestWaitS ? { ...effect, level: 'delayed' } : effect,
    )
    .toSorted(
      (a, b) =>
        compareLevels(rankLevel(a), rankLevel(b)) ||
        Number(isLast(a)) - Number(isLast(b)) ||
        Number(isSecondary(a)) - Number(isSecondary(b)) ||
        Number(isIdle(a)) - Number(isIdle(b)) ||
        compareKinds(a.kind, b.kind) ||
        (b.count ?? 0) - (a.count ?? 0) ||
        measureStallS(b.stall) - measureStallS(a.stall),
    );
}

export function isUnsent({ groups }: Effect): boolean {
  return groups?.every(({ reason }) => reason === 'unsent') === true;
}

/** 0 for a stall without an end, whose size is in its messages. */
function measureStallS(stall: FoundStall | undefined): number {
  return stall === undefined || stall.until === null ? 0 : stall.until - stall.from;
}

/** For how long publishers could not get their messages through. Infinity for other effects, which no wait outranks. */
function measureOutageS({ level, stall, groups = [], share }: Effect, { publishingUs }: EffectFacts): number {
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
function isSecondary({ kind, level, stall }: Effect): boolean {
  if (level === 'delayed') return ['not_published', 'refused', 'unconfirmed_lost'].includes(kind);
  if (kind === 'unconfirmed_lost') return level !== 'gone';
  return kind === 'refused' || (kind === 'not_consumed' && stall === undefined);
}

function describeQueuedTwice(count: number): readonly Effect[] {
  if (count === 0) return [];
  const sentence = `${formatCounted(count, 'message')} ${count === 1 ? 'is' : 'are'} queued more than once, so the next consumer will receive duplicates.`;
  return [{ kind: 'duplicated', level: 'repeated', sentence, count }];
}

const STALLS_IN_HEADLINE = 2;
const RATINGS: readonly Rating[] = ['bad', 'unsure', 'good'];

/** `remark` says what the scenario expects of the fate that `outcome` names, such as `, as expected`. */
export function createHeadline(effects: readonly Effect[], outcome: RunOutcome, remark = ''): Headline {
  const [worst] = effects;
  if (worst === undefined) {
    const kind = getRating(outcome.kind) === 'good' ? outcome.kind : 'nothing_lost';
    return { kind, gravity: 'good', level: 'none', sentence: outcome.sentence };
  }
  const ofMessages = effects.find(({ stall }) => stall === undefined);
  const stalls = effects.filter(({ stall }) => stall !== undefined).slice(0, STALLS_IN_HEADLINE);
  const sentences = effects
    .filter((effect) => effect === ofMessages || stalls.includes(effect))
    .map((effect) =>
      effect.kind === outcome.kind
        ? effect.sentence.replace(/\.(?= |$)/, () => `${remark}.`)
        : effect.sentence,
    );
  return {
    kind: worst.kind,
    gravity: RATINGS.find((rating) => effects.some(({ kind }) => getRating(kind) === rating))!,
    level: worst.level,
    sentence: [...sentences, ...(ofMessages === undefined ? [outcome.sentence] : [])].join(' '),
  };
}

export function stateEffects(
  effects: readonly Effect[],
  stalls: readonly FoundStall[],
): readonly StatedEffect[] {
  return effects.map(({ groups, stall, laggingQueue: _queue, share: _share, ...metrics }) => ({
    ...metrics,
    ...(groups && { state: groups[0]!.state, reasons: [...new Set(groups.map(({ reason }) => reason))] }),
    ...(stall && { stall: stalls.indexOf(stall) }),
    ...(stall && stall.until !== null && { seconds: stall.longest_wait ?? measureStallS(stall) }),
  }));
}
