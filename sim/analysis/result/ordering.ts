/**
 * Sorts messages by what became of them. Ten lost messages come before 500 stuck ones, and those before any that were
 * refused. A poison message in a dead-letter queue comes last, because that is the best that can happen to it.
 */
import type { WaitCauseKind } from './result.ts';
import { type MeasuredWaitCause, lastsToEnd } from './wait-cause.ts';
import type { JobGroup } from './work.ts';

export function isUnfinished({ state, reason }: JobGroup): boolean {
  return state === 'waiting' && reason !== 'draining' && reason !== 'not_due';
}

function isUnprocessed({ state, reason, poison }: JobGroup): boolean {
  return state === 'refused' || (reason === 'set_aside' && !poison);
}

/** True for poison messages in a dead-letter queue, and for messages in a queue that has no consumer by design. */
export function isContained(group: JobGroup): boolean {
  return group.state === 'parked' && group.reason !== 'stored' && !isUnprocessed(group);
}

/** Worst first. */
const BAD_ENDINGS: readonly ((group: JobGroup) => boolean)[] = [
  ({ state }) => state === 'gone',
  isUnfinished,
  isUnprocessed,
  ({ state }) => state === 'processed_repeatedly',
  isContained,
];

/** False for messages that were processed once, or that only wait their turn. */
export function endedBadly(group: JobGroup): boolean {
  return BAD_ENDINGS.some((test) => test(group));
}

/** True if the messages ended badly, and a better ending was possible. */
export function isAdverse(group: JobGroup): boolean {
  return endedBadly(group) && !isContained(group);
}

function rankGroup(group: JobGroup): number {
  return endedBadly(group) ? BAD_ENDINGS.findIndex((test) => test(group)) : BAD_ENDINGS.length;
}

/** Negative if `a` is worse. If they ended alike, confirmed messages come first, and then the larger group. */
export function compareGroups(a: JobGroup, b: JobGroup): number {
  return (
    rankGroup(a) - rankGroup(b) ||
    Number(b.confirmed) - Number(a.confirmed) ||
    b.jobs - a.jobs ||
    a.from - b.from
  );
}

const MERE_DELAYS: ReadonlySet<WaitCauseKind> = new Set(['node_down', 'partitioned', 'long_wait']);

/** True if some messages would never be sent or processed because of it. */
export function leavesWorkUnfinished(waitCause: MeasuredWaitCause): boolean {
  return waitCause.kind === 'not_published' ? lastsToEnd(waitCause) : !MERE_DELAYS.has(waitCause.kind);
}

/** Below this share of the jobs, unsent messages are part of a short delay: even a quick reconnect skips a turn. */
export const MINOR_SHARE = 0.01;

/** Shorter waits are the usual time between two messages. */
export const OUTAGE_MIN_SECONDS = 0.5;
/** Shorter delays only break ties. */
export const LONG_DELAY_US = 10_000_000;
