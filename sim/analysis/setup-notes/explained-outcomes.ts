/**
 * Matches notes to the outcomes that they explain. A matching note is shown before the recorded cause, because it names
 * what somebody has to fix.
 */
import type { JobReason } from '../result/work.ts';
import type { Note } from '../notes/note.ts';
import { findWaitKind, isRefused, type ProblemSummary } from '../result/problem-summary.ts';
import type { WaitCauseKind } from '../result/result.ts';

type NotedKind = ProblemSummary['kind'] | WaitCauseKind | 'refused';

/**
 * The waits and the problems that each note can explain. After a run with `none`, users ask why a setting or a client
 * did not do what they expected.
 */
const explained: { readonly [Kind in Note['kind']]?: readonly NotedKind[] } = {
  key_leads_nowhere: ['none', 'lost', 'unroutable', 'dropped', 'refused'],
  never_starts: ['none', 'dropped', 'parked'],
  disk_alarm_from_start: ['not_published'],
  memory_alarm_from_start: ['not_published'],
  priority_without_effect: ['none'],
  moved_too_early: ['left_behind'],
  work_exceeds_timeout: ['not_consumed'],
  channel_limit_refused: ['not_consumed'],
  timeout_not_enforced: ['none'],
  over_limit: ['none', 'parked'],
  retained_not_sent: ['none', 'unroutable', 'dropped'],
  older_than_time_to_live: ['none', 'dropped', 'parked'],
  expired_late: ['none', 'dropped', 'parked', 'long_wait'],
  expired_behind_urgent: ['none', 'dropped', 'parked', 'long_wait'],
  stream_keeps_messages: ['none'],
  message_kills_consumers: [
    'none',
    'dropped',
    'parked',
    'not_consumed',
    'duplicates',
    'queued_twice',
    'long_wait',
  ],
  publishes_come_back: [
    'none',
    'dropped',
    'parked',
    'not_consumed',
    'duplicates',
    'queued_twice',
    'long_wait',
  ],
  link_passes_alarm: ['none', 'not_published', 'stuck', 'cluster_down', 'node_down'],
  calls_time_out: ['none', 'refused', 'duplicates', 'queued_twice', 'long_wait'],
  declaration_is_no_use: ['lost'],
  urgent_waits: ['none', 'long_wait'],
  waits_for_slow_work: ['none'],
  never_acknowledged: ['none'],
  acknowledged_in_vain: ['none'],
  began_at_end: ['none', 'not_consumed', 'dropped'],
  dead_letters_lead_nowhere: ['none', 'dropped', 'lost'],
  idle_consumers: ['none'],
  slow_consumers: ['none', 'dropped', 'parked'],
  consumer_away: ['none', 'not_consumed'],
  silence_unnoticed: ['not_consumed', 'long_wait'],
  policy_matches_nothing: ['none'],
  policy_refused: ['none', 'not_consumed', 'duplicates', 'queued_twice'],
  policy_overridden: ['none', 'not_consumed', 'duplicates', 'queued_twice'],
  policy_overruled: ['dropped'],
  death_header_kept: ['lost', 'not_consumed', 'dropped'],
  dead_letters_in_circles: ['lost'],
};

const QUEUED: readonly JobReason[] = ['draining', 'growing', 'stalled', 'unattended'];
const HELD_BY_ALARM: readonly JobReason[] = ['blocked', 'unsent', 'unconfirmed'];
const AFTER_BACKLOG: readonly JobReason[] = [...QUEUED, 'expired', 'dropped_by_limit', 'set_aside'];
const AFTER_EXPIRY: readonly JobReason[] = ['expired', 'set_aside'];
const AFTER_RETRIES: readonly JobReason[] = [
  ...QUEUED,
  'circling',
  'processed',
  'dropped_by_delivery_limit',
  'set_aside',
];

/** A headline about jobs is only explained by a note about jobs that ended in the same way. */
const NOTED_JOBS: { readonly [Kind in Note['kind']]?: readonly JobReason[] } = {
  key_leads_nowhere: ['unroutable', 'returned', 'timed_out'],
  never_starts: [...AFTER_BACKLOG, 'no_consumer'],
  disk_alarm_from_start: HELD_BY_ALARM,
  memory_alarm_from_start: HELD_BY_ALARM,
  link_passes_alarm: [...HELD_BY_ALARM, 'unreachable'],
  moved_too_early: QUEUED,
  work_exceeds_timeout: [...QUEUED, 'circling'],
  channel_limit_refused: QUEUED,
  older_than_time_to_live: AFTER_EXPIRY,
  expired_late: AFTER_EXPIRY,
  expired_behind_urgent: AFTER_EXPIRY,
  message_kills_consumers: AFTER_RETRIES,
  publishes_come_back: [...AFTER_RETRIES, 'purged'],
  calls_time_out: ['timed_out', 'processed', 'draining'],
  declaration_is_no_use: ['lost', 'unroutable'],
  urgent_waits: QUEUED,
  began_at_end: [...QUEUED, 'skipped'],
  dead_letters_lead_nowhere: [
    'dead_letter_unroutable',
    'expired',
    'rejected',
    'dropped_by_limit',
    'dropped_by_delivery_limit',
  ],
  over_limit: ['set_aside'],
  retained_not_sent: ['unroutable'],
  dead_letters_in_circles: ['dead_letter_cycle'],
  death_header_kept: [...QUEUED, 'dead_letter_cycle'],
  slow_consumers: AFTER_BACKLOG,
  never_acknowledged: QUEUED,
  consumer_away: QUEUED,
  silence_unnoticed: QUEUED,
  policy_refused: AFTER_RETRIES,
  policy_overridden: AFTER_RETRIES,
  policy_overruled: ['expired', 'dropped_by_limit', 'dropped_by_delivery_limit'],
};

/** Settings whose absence users notice in a run without faults. */
const LIMITS = /^(?:max-|message-ttl|expires|overflow|delivery-limit|dead-letter-)/;

/** The settings among `LIMITS` that would have ended a series of redeliveries. */
const RETRY_LIMITS = /^(?:delivery-limit|dead-letter-)/;

const OF_CONSUMERS: ReadonlySet<Note['kind']> = new Set([
  'consumer_away',
  'work_exceeds_timeout',
  'channel_limit_refused',
  'began_at_end',
  'calls_time_out',
]);

/** Notes that explain a backlog, unless a wait has a recorded reason. */
const OF_PACE: ReadonlySet<Note['kind']> = new Set(['slow_consumers', 'never_acknowledged']);

/** The effect in the headline, with its queues and clients, and the kind of its reason, as far as they are known. */
export interface HeadlineEffect {
  readonly problem: ProblemSummary;
  readonly queues: readonly string[];
  readonly clients: readonly string[];
  readonly reason: string | null;
  readonly hazard?: string;
  /** What became of most of its jobs; absent for a wait. */
  readonly jobReason?: JobReason | undefined;
  /** The publishers of its jobs. */
  readonly publishers: readonly string[];
}

/** True if the note explains why the run has this effect. */
export function isReason(note: Note, effect: HeadlineEffect): boolean {
  const { problem, queues, clients, reason, hazard, jobReason, publishers } = effect;
  const outcome = findWaitKind(problem) ?? (isRefused(problem) ? 'refused' : problem.kind);
  if (problem.isEmpty && (note.kind === 'disk_alarm_from_start' || note.kind === 'memory_alarm_from_start'))
    return true;
  const isOfOtherJobs = jobReason !== undefined && NOTED_JOBS[note.kind]?.includes(jobReason) !== true;
  if (isOfOtherJobs && outcome !== 'none') return false;
  if (note.kind === 'key_leads_nowhere' && reason === 'unbound') return true;
  if (note.kind === 'key_leads_nowhere' && publishers.length > 0 && !publishers.includes(note.workload))
    return false;
  if (note.kind === 'over_limit' && outcome === 'parked' && note.deadLetters === 0) return false;
  if (note.kind === 'never_acknowledged' && note.held === 0) return false;
  // The consumer is not at fault if its queue went with a node.
  if (note.kind === 'consumer_away' && hazard === 'HAZ-25') return false;
  // A note on one consumer does not explain why another one gets nothing.
  if (
    OF_CONSUMERS.has(note.kind) &&
    'workload' in note &&
    clients.length > 0 &&
    !clients.includes(note.workload)
  )
    return false;
  // The notes on losses say that messages are gone, but other queues still have these.
  if (problem.isInOneQueue) return false;
  const isOfBacklog =
    reason === null && OF_PACE.has(note.kind) && ['not_consumed', 'long_wait'].includes(outcome);
  if (!isOfBacklog && explained[note.kind]?.includes(outcome) !== true) return false;
  if (note.kind === 'policy_matches_nothing') return note.keys.some((key) => LIMITS.test(key));
  if (note.kind === 'policy_refused' || note.kind === 'policy_overridden')
    return (
      note.keys.some((key) => (outcome === 'none' ? LIMITS : RETRY_LIMITS).test(key)) &&
      (queues.length === 0 || note.queues.some((queue) => queues.includes(queue)))
    );
  if (note.kind === 'publishes_come_back' && queues.includes(note.to)) return true;
  return !('queue' in note) || queues.length === 0 || queues.includes(note.queue);
}
