/** When the handlers of a consumer are all taken, as far as its deliveries and its processing time show. */
import type { Workload } from '../../../scenario/model.ts';
import { isSubscriber, isFinalConsumer } from '../../../scenario/workload-roles.ts';

export class HandlerPool {
  /** When each handler that is at work will be done, the earliest first. */
  private readonly endsUs: number[] = [];

  constructor(
    private readonly size: number,
    private readonly workUs: number,
  ) {}

  take(timeUs: number): void {
    const { endsUs } = this;
    const reusesHandler = endsUs.length === this.size || (endsUs[0] ?? Infinity) <= timeUs;
    endsUs.push(Math.max(timeUs, reusesHandler ? endsUs.shift()! : 0) + this.workUs);
  }

  isFull(timeUs: number): boolean {
    return this.endsUs.length === this.size && this.endsUs[0]! > timeUs;
  }
}

/** True if each delivery of its only queue takes one handler for a known time. */
export function hasPredictableWork(consumer: Workload): boolean {
  if (!isSubscriber(consumer)) return false;
  const { otherQueues, globalPrefetch, batch, handlerModule, failureUs, processingTime, retry } = consumer;
  return (
    (globalPrefetch === undefined || globalPrefetch >= (consumer.concurrency || Infinity)) &&
    [otherQueues, batch, handlerModule, failureUs].every((each) => each === undefined) &&
    processingTime.kind === 'fixed' &&
    retry?.mode !== 'in_process'
  );
}

/** Unlike a service, such a consumer waits for no confirm, so it was busy for as long as it kept a delivery. */
export function hasOpenEndedWork(consumer: Workload): boolean {
  return isFinalConsumer(consumer) && consumer.batch === undefined && !hasPredictableWork(consumer);
}
