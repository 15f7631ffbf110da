/** Lets the engine hold back the rejections of a requeue loop, and compute the rounds in between. */
import type { RecordedMessage } from '../kernel/record-values.ts';
import type { ClientId, QueueId } from '../world/records/names.ts';

/** A rejection with requeue that a consumer is about to send. */
export interface PendingRequeue {
  readonly workload: ClientId;
  readonly message: RecordedMessage & { readonly properties: { readonly expirationMs?: number } };
  readonly queue: QueueId;
  /** Sends it, unless its channel has ended. `computedRounds` is the number of rounds that it was held for. */
  send(computedRounds: number): void;
}

export interface RequeuePacer {
  /** Sends the rejection, now or later. */
  pace(requeue: PendingRequeue): void;
}
