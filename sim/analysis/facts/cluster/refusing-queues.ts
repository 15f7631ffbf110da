/** Which of a message's queues refused its publish, or kept the broker from reading it. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { SECOND_US } from '../../../time.ts';
import { heldByQueue, refusedByQueue } from '../../../world/records/announcements.ts';

/** A healthy queue also withholds credit from a fast publisher, but only for moments. */
const HOLD_MIN_US = SECOND_US;

/** A listener of `nacked` or `publish_dropped` calls the result for the interned name of that queue. */
export function watchRefusingQueues(journal: Journal): () => number | undefined {
  let next = { record: NO_RECORD, queue: 0 };
  const note = (queue: number): void => {
    next = { record: journal.nextRecord, queue };
  };
  journal.on(refusedByQueue, ({ queue }) => note(queue));
  journal.on(heldByQueue, ({ queue, elapsedUs }) => {
    if (elapsedUs >= HOLD_MIN_US) note(queue);
  });
  return () => (next.record === journal.recordsWritten ? next.queue : undefined);
}
