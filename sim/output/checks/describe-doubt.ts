/** Words what the service graph leaves in doubt. */
import type { ServiceDoubt } from '../../analysis/result/services.ts';
import { formatCounted, formatSeconds, quote } from '../../text/phrases.ts';
import { type SameWorkDoubt, isSameWorkDoubt } from '../../analysis/checks/doubts.ts';

const LIMIT_EFFECTS = {
  ttl: 'Messages may expire first.',
  length: 'The queue may reach its length limit first.',
  retention: 'Retention may delete messages first.',
} as const;

export function describeSameWorkDoubt({ kind, origin, count }: SameWorkDoubt): string {
  const messages = formatCounted(count, 'message');
  if (kind === 'replayed')
    return `Consumer ${quote(origin)} may have repeated the work of ${messages}, because a stream reader replayed what its predecessor had processed.`;
  return kind === 'shared_ids'
    ? `Consumer ${quote(origin)} discarded ${messages} as duplicates of different messages with the same IDs.`
    : `Consumer ${quote(origin)} processed ${messages} with an ID that it had already processed, so it may have repeated work.`;
}

/** What the run has left open, and what would decide it. */
export function describeDoubt(doubt: ServiceDoubt): string {
  if (doubt.kind === 'replayed')
    return `${describeSameWorkDoubt(doubt)} Let that reader resume at its predecessor's offset.`;
  if (isSameWorkDoubt(doubt))
    return `${describeSameWorkDoubt(doubt)} If they stand for different work, remove keep_id, or give each kind of message its own consumer.`;
  if (doubt.kind === 'unmatched_key')
    return `Publisher ${quote(doubt.publisher)} uses routing key ${quote(doubt.key)}, while ${quote(doubt.origin)} gets nothing with ${quote(doubt.expected)}. Correct the key, or remove the idle binding.`;
  const { origin, count, queue, seconds, limit } = doubt;
  return [
    `The run ended before ${quote(origin)} had processed ${formatCounted(count, 'message')} from queue ${quote(queue)}.`,
    ...(limit === undefined ? [] : [LIMIT_EFFECTS[limit]]),
    `To decide this, set a longer "settle"${seconds === null ? '' : `: the backlog would take another ${formatSeconds(seconds)}`}.`,
  ].join(' ');
}
