/** Rates how severe the outcomes of messages and the causes of waits are, so that they can be sorted. */
import { compareLevels, type DamageLevel } from './damage-levels.ts';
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

/** The severity of these jobs' outcome. */
export function rateGroup(group: JobGroup): DamageLevel {
  const { state, reason } = group;
  if (state === 'gone') return 'gone';
  if (isUnfinished(group)) return 'unfinished';
  if (isUnprocessed(group)) return 'unprocessed';
  if (state === 'processed_repeatedly') return 'repeated';
  return state === 'parked' && reason !== 'stored' ? 'contained' : 'none';
}

/** Negative if `a` is worse. Within a level, confirmed messages come first, and then the larger group. */
export function compareGroups(a: JobGroup, b: JobGroup): number {
  return (
    compareLevels(rateGroup(a), rateGroup(b)) ||
    Number(b.confirmed) - Number(a.confirmed) ||
    b.jobs - a.jobs ||
    a.from - b.from
  );
}

const WAIT_CAUSE_LEVELS: Readonly<Record<WaitCauseKind, DamageLevel>> = {
  cluster_down: 'unfinished',
  queue_down: 'unfinished',
  cluster_split: 'unfinished',
  not_consumed: 'unfinished',
  left_behind: 'unfinished',
  not_published: 'unprocessed',
  node_down: 'delayed',
  partitioned: 'delayed',
  long_wait: 'delayed',
};

export function rateWaitCause(waitCause: MeasuredWaitCause): DamageLevel {
  return waitCause.kind === 'not_published' && lastsToEnd(waitCause)
    ? 'unfinished'
    : WAIT_CAUSE_LEVELS[waitCause.kind];
}

/** Below this share of the jobs, unsent messages are part of a short delay: even a quick reconnect skips a turn. */
export const MINOR_SHARE = 0.01;

/** Shorter waits are the usual time between two messages. */
export const OUTAGE_MIN_SECONDS = 0.5;
/** Shorter delays only break ties. */
export const LONG_DELAY_US = 10_000_000;
