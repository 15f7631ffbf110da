/** A queue as evidence names it. Its type decides whether a sentence calls it a queue or a stream. */
import type { QueueTypeName } from '../../../world/records/queue-types.ts';

export interface QueueWithType {
  readonly name: string;
  /** The type of the queue, if known. */
  readonly type?: QueueTypeName;
}
