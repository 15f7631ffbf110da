/**
 * How much a thawed node gets from an AMQP 0-9-1 publisher that has left (NET-28). The constants are fitted to the
 * freezes in `test/recordings/thaws.json`.
 */
import type { RingQueue } from '../../../kernel/ring-queue.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { estimateWireBytes, type ClientMethod } from '../amqp/methods.ts';

/**
 * The time until the reader learns of the close. Queues, the writer and the poll of the socket compete with the busy
 * channel, so it varies widely.
 */
const NOTICE_MEDIAN_US = 6_000;
const NOTICE_P99_US = 200_000;
/** A classic queue that gets the backlog at once confirms nothing until it is idle, or for 200 ms (BRK-22). */
const FLOODED_MEDIAN_US = 70_000;

export function drawNoticeDelayUs({ simulation, node }: Vm, floodsClassicQueue: boolean): number {
  const medianUs = floodsClassicQueue ? FLOODED_MEDIAN_US : NOTICE_MEDIAN_US;
  return simulation.random.stream(`departed-publisher/${node}`).lognormalUs(medianUs, NOTICE_P99_US);
}

export function holdsPublish(backlog: RingQueue<object>): boolean {
  return [...backlog].some((payload) => (payload as ClientMethod).type === 'basic.publish');
}

/** Removes and returns the methods for which the kernels had no room. They ended with the client's connection. */
export function takeOverflow<Payload extends object>(
  backlog: RingQueue<Payload>,
  roomBytes: number,
): Payload[] {
  const methods = [...backlog];
  backlog.clear();
  let bytes = 0;
  for (const method of methods) {
    bytes += estimateWireBytes(method as ClientMethod);
    if (bytes > roomBytes) break;
    backlog.push(method);
  }
  return methods.slice(backlog.length);
}
