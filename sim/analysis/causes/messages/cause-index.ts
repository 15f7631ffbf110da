/**
 * Looks up the cause of any affected message. The ledger counts deliveries and copies, but the scorecard counts the
 * messages that a subscriber did not process exactly once. This index gives the causes of exactly those messages.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { PublisherAccount } from '../../facts/messages/accounts.ts';
import type { MessageOutcome } from '../../result/result.ts';
import type { JobGroup } from '../../result/work.ts';
import type { Cause } from './cause.ts';
import type { MessageKey } from '../../facts/jobs/job-accounts.ts';
import { findRangeFrom } from '../../facts/jobs/loss-clock.ts';

/** Ids [from, to) of a publisher. */
export interface IdRange {
  readonly publisher: PublisherAccount;
  readonly from: number;
  readonly to: number;
}

/** The messages of a group of jobs that have one cause, with one step behind it. */
export interface CauseShare {
  readonly cause: Cause;
  readonly queue: string;
  readonly messages: number;
  readonly ranges: readonly IdRange[];
  /** The time at which the cause struck each range. The times differ in a rolling restart, for example. */
  readonly timesUs: readonly number[];
}

type TimedRanges = { readonly from: number; to: number; readonly timeUs: number }[];

/** The records of one event follow each other within this time. */
export const SAME_EVENT_US = 5_000_000;

/** `own_queue`: the cause only applies to jobs that ended in its queue, because the other messages may be safe. */
type CauseScope = 'any_queue' | 'own_queue';

interface IndexedCause {
  cause: Cause;
  readonly scope: CauseScope;
  readonly queue: string;
  readonly ids: Map<PublisherAccount, TimedRanges>;
}

export class CauseIndex {
  private readonly byKey = new Map<string, IndexedCause>();
  private readonly byPublisher = new Map<PublisherAccount, IndexedCause[]>();
  private readonly sortedIds = new Map<TimedRanges, TimedRanges>();
  private readonly shares = new Map<JobGroup, readonly CauseShare[]>();

  /** Notes that the cause struck these messages in this queue. An adjacent range of the same event is extended. */
  add(cause: Cause, queue: string, { publisher, from, to }: IdRange, scope: CauseScope = 'any_queue'): void {
    const key = `${scope} ${cause.outcome} ${cause.rule} ${queue} ${cause.key} ${cause.fault?.line} ${cause.fault?.label}`;
    const entry = getOrInsert(this.byKey, key, (): IndexedCause => ({
      cause,
      scope,
      queue,
      ids: new Map(),
    }));
    if (!entry.ids.has(publisher)) getOrInsert(this.byPublisher, publisher, () => []).push(entry);
    const ids = getOrInsert(entry.ids, publisher, (): TimedRanges => []);
    const last = ids.at(-1);
    if (last?.to === from && Math.abs(cause.timeUs - last.timeUs) <= SAME_EVENT_US) last.to = to;
    else ids.push({ from, to, timeUs: cause.timeUs });
  }

  /** Replaces the rule of each cause, so that it cites the rule of the scenario's RabbitMQ version. */
  cite(ruleFor: (rule: string) => string): void {
    for (const entry of this.byKey.values())
      entry.cause = { ...entry.cause, rule: ruleFor(entry.cause.rule) };
  }

  /**
   * Divides a group of jobs by cause. `ranges` are its messages, and the same in each call. Causes in the group's own
   * queue come first, and those in other queues explain the remaining messages.
   */
  listShares(group: JobGroup, ranges: readonly IdRange[]): readonly CauseShare[] {
    return getOrInsert(this.shares, group, () => this.countShares(group, ranges));
  }

  /** The kinds of the causes of some groups, the most common first. */
  listKinds(
    groups: readonly JobGroup[],
    sources: ReadonlyMap<JobGroup, { readonly ranges: readonly IdRange[] }>,
  ): readonly string[] {
    const counts = new Map<string, number>();
    for (const group of groups)
      for (const { cause, messages } of this.listShares(group, sources.get(group)?.ranges ?? []))
        counts.set(cause.kind, (counts.get(cause.kind) ?? 0) + messages);
    return [...counts].toSorted(([, a], [, b]) => b - a).map(([kind]) => kind);
  }

  /** The cause of one message of a group. */
  find(group: JobGroup, message: MessageKey): Cause | undefined {
    return this.findWithRangeEnd(group, message).cause;
  }

  /** Like `find`, but also returns the first later message whose cause may differ. */
  findWithRangeEnd(
    group: JobGroup,
    { publisher, sequence }: MessageKey,
  ): { readonly cause: Cause | undefined; readonly to: number } {
    const applies = matchGroup(group);
    const matchingEntries: IndexedCause[] = [];
    let to = Infinity;
    for (const entry of this.byPublisher.get(publisher) ?? []) {
      const ids = applies(entry) && this.findIds(entry.ids.get(publisher)!, sequence);
      if (!ids) continue;
      if (ids.from <= sequence) matchingEntries.push(entry);
      to = Math.min(to, ids.from <= sequence ? ids.to : ids.from);
    }
    const entry =
      matchingEntries.find(({ queue }) => queue === group.queue) ??
      (hasMissedQueue(group) ? undefined : matchingEntries[0]);
    return { cause: entry?.cause, to };
  }

  private findIds(ids: TimedRanges, sequence: number): TimedRanges[number] | undefined {
    const sorted = getOrInsert(this.sortedIds, ids, () => ids.toSorted((a, b) => a.to - b.to));
    return findRangeFrom(sorted, sequence);
  }

  private countShares(group: JobGroup, ranges: readonly IdRange[]): readonly CauseShare[] {
    const shares = this.matchCauses(group, ranges);
    const ofQueue = shares.filter(({ queue }) => queue === group.queue);
    if (ofQueue.length === 0 || ofQueue.length === shares.length) return shares;
    if (hasMissedQueue(group)) return ofQueue;
    const rest = subtractRanges(
      ranges,
      ofQueue.flatMap((share) => share.ranges),
    );
    return [...ofQueue, ...this.matchCauses(group, rest)];
  }

  private matchCauses(group: JobGroup, ranges: readonly IdRange[]): readonly CauseShare[] {
    const applies = matchGroup(group);
    const found = new Map<IndexedCause, (IdRange & TimedRanges[number])[]>();
    for (const [publisher, publisherRanges] of groupBy(ranges, (range) => range.publisher))
      for (const entry of this.byPublisher.get(publisher) ?? []) {
        if (!applies(entry)) continue;
        for (const ids of intersect(publisherRanges, entry.ids.get(publisher)!))
          getOrInsert(found, entry, () => []).push({ publisher, ...ids });
      }
    return [...found].map(([{ cause, queue }, common]) => ({
      cause,
      queue,
      timesUs: common.map(({ timeUs }) => timeUs),
      ranges: common,
      messages: countDistinct(common),
    }));
  }
}

function matchGroup(group: JobGroup): (entry: IndexedCause) => boolean {
  const outcomes = listOutcomes(group);
  return ({ cause, scope, queue }) =>
    outcomes.includes(cause.outcome) && (scope === 'any_queue' || queue === group.queue);
}

/** True if the jobs were never routed to their queue, so that causes in other queues do not apply. */
function hasMissedQueue({ reason, queue }: JobGroup): boolean {
  return reason === 'unroutable' && queue !== '';
}

export function listOutcomes({ state, reason }: JobGroup): readonly MessageOutcome[] {
  if (state === 'processed_repeatedly') return ['duplicated'];
  return reason === 'skipped' ? ['missed'] : ['lost', 'stuck'];
}

/** A message that several queues lost counts once. */
export function countDistinct(ranges: readonly IdRange[]): number {
  let count = 0;
  for (const publisherRanges of groupBy(ranges, ({ publisher }) => publisher).values()) {
    let end = 0;
    for (const { from, to } of publisherRanges.toSorted((a, b) => a.from - b.from)) {
      count += Math.max(0, to - Math.max(from, end));
      end = Math.max(end, to);
    }
  }
  return count;
}

export function subtractRanges(ranges: readonly IdRange[], taken: readonly IdRange[]): readonly IdRange[] {
  const takenByPublisher = groupBy(
    taken.toSorted((a, b) => a.from - b.from),
    ({ publisher }) => publisher,
  );
  return [...groupBy(ranges, ({ publisher }) => publisher)].flatMap(([publisher, publisherRanges]) => {
    const gaps: TimedRanges = [];
    let end = 0;
    for (const { from, to } of [
      ...(takenByPublisher.get(publisher) ?? []),
      { from: Infinity, to: Infinity },
    ]) {
      if (from > end) gaps.push({ from: end, to: from, timeUs: 0 });
      end = Math.max(end, to);
    }
    return intersect(publisherRanges, gaps).map(({ from, to }) => ({ publisher, from, to }));
  });
}

function intersect(one: readonly IdRange[], other: Readonly<TimedRanges>): TimedRanges {
  const a = one.toSorted((x, y) => x.from - y.from);
  const b = other.toSorted((x, y) => x.from - y.from);
  const common: TimedRanges = [];
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const [from, to] = [Math.max(a[i]!.from, b[j]!.from), Math.min(a[i]!.to, b[j]!.to)];
    if (from < to) common.push({ from, to, timeUs: b[j]!.timeUs });
    if (a[i]!.to < b[j]!.to) i += 1;
    else j += 1;
  }
  return common;
}
