/** Checks that every message that a client published is processed, still queued, or in a column of the scorecard. */
import type { JobReason } from '../../sim/analysis/result/work.ts';
import { streamsOf } from './fates.ts';
import type { RunRecording, TrackedMessage } from './recording.ts';
import type { Violation } from './violation.ts';

/** What was published and received comes from the clients' records alone. */
export function checkSum(
  recording: RunRecording,
  { work, scorecard } = recording.run.result,
): readonly Violation[] {
  const { clients, attempts, deliveries } = recording;
  const count = (...reasons: JobReason[]): number =>
    work.groups.reduce((sum, { reason, messages }) => sum + (reasons.includes(reason) ? messages : 0), 0);
  const { lost, unconfirmed, dropped, unroutable, stuck, parked, refused } = scorecard;
  const inColumns =
    lost + unconfirmed + dropped + unroutable + stuck + parked + refused - count('unsent', 'lost_in_buffer');
  const unprocessed = inColumns + count('draining', 'stored') + work.intended;
  const processed = work.processed_once + work.processed_repeatedly;

  // Replies and retries share the fate of another message, and a stream keeps what came before its readers.
  const streams = streamsOf(recording);
  const hasOwnFate = (message: TrackedMessage): boolean => {
    const spec = clients.get(message.client);
    const isReply = spec !== undefined && 'role' in spec && spec.role === 'server';
    const isKept = message.copies.some(
      ({ queue }) => streams.has(queue) || queue.startsWith('amq.rabbitmq.reply-to'),
    );
    return !isReply && !isKept && !attempts.causes.has(message);
  };
  const published = recording.messages.filter(
    ({ isRolledBack, copies }) => !isRolledBack || copies.length > 0,
  );
  const own = published.filter(hasOwnFate);
  const received = new Set(deliveries.map(({ copy }) => copy.message));
  const missing = own.filter((message) => !received.has(message)).length;
  // With fan-out, a message has a fate for each subscriber.
  const isExact = own.length === published.length && own.every(({ copies }) => copies.length <= 1);
  const sum = processed + unprocessed;
  return [
    ...(missing > unprocessed
      ? [`no client received ${missing} messages, but only ${unprocessed} are counted`]
      : []),
    ...(sum < own.length || (isExact && sum > own.length)
      ? [`${own.length} were published, but ${sum} are counted`]
      : []),
  ].map((problem) => ({ kind: 'wrong sum', claim: 'scorecard', problem }));
}
