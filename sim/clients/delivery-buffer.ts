/**
 * The deliveries that a library holds for its application, and what it does with them when their channel ends (CLI-29).
 * Reads and blocks only matter to a library that runs the handler itself, one message at a time. With more handlers the
 * application has already taken each delivery into a queue of its own.
 */
import type { BufferedDeliveries } from '../catalog/clients/handling-questions.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import type { ConsumerHost } from './consumer-host.ts';
import type { Job, Lane } from './lane.ts';

/** The frames around a body: `basic.deliver` with a generated consumer tag, a content header, and a body frame. */
const FRAMING_BYTES = 100;

export class DeliveryBuffer {
  private readonly fate: BufferedDeliveries;

  constructor(
    private readonly owner: ConsumerHost,
    answer: BufferedDeliveries,
    isSerial: boolean,
    private readonly discard: (job: Job, because: RecordNumber) => void,
  ) {
    this.fate = isSerial || answer.kind === 'dropped' ? answer : { kind: 'handled' };
  }

  get dropsAll(): boolean {
    return this.fate.kind === 'dropped';
  }

  /** True if the library leaves its socket unread while deliveries wait. */
  get pausesReading(): boolean {
    return this.fate.kind === 'handled_if_received' || this.fate.kind === 'last_read_dropped';
  }

  /** Removes the next delivery for a handler. */
  take(lane: Lane): Job {
    if (lane.taken === 0) lane.taken = this.measureBlock(lane.waiting);
    lane.taken -= 1;
    return lane.waiting.shift()!;
  }

  /** Discards the deliveries of the lane's lost channel that the library will not hand over. */
  channelLost(lane: Lane, isConnectionLost: boolean): void {
    const { fate } = this;
    const { generation, lossRecord } = lane;
    if (fate.kind === 'dropped') this.discardFrom(lane, 0, generation, lossRecord);
    else if (fate.kind === 'last_read_dropped')
      this.discardFrom(lane, findLastRead(lane, fate.readBytes), generation, lossRecord);
    else if (fate.kind === 'handled_for_a_time' && isConnectionLost)
      this.owner.after(fate.graceUs, () => this.discardFrom(lane, lane.taken, generation, lossRecord));
  }

  /** The number of waiting deliveries that the library takes in one go. */
  private measureBlock(waiting: Lane['waiting']): number {
    const { fate } = this;
    if (fate.kind === 'handled_for_a_time') return Math.min(fate.blockSize, waiting.length);
    if (fate.kind !== 'last_read_dropped') return 1;
    let count = 0;
    let bytes = 0;
    for (const job of waiting) {
      bytes += measure(job);
      if (count > 0 && bytes > fate.readBytes) break;
      count += 1;
    }
    return count;
  }

  /**
   * Discards the waiting deliveries from this place on, except those that came on a channel of `generation` or later.
   */
  private discardFrom(lane: Lane, first: number, generation: number, because: RecordNumber): void {
    const jobs = [...lane.waiting];
    lane.waiting.clear();
    lane.taken = Math.min(lane.taken, first);
    for (const [place, job] of jobs.entries())
      if (place < first || job.generation >= generation) lane.waiting.push(job);
      else this.discard(job, because);
  }
}

function measure({ message }: Job): number {
  return message.bodyBytes + FRAMING_BYTES;
}

/** The place of the first waiting delivery that the library reads together with the end of the channel. */
function findLastRead({ waiting, taken }: Lane, readBytes: number): number {
  let first = taken;
  let bytes = 0;
  for (const [place, job] of [...waiting].entries()) {
    if (place < taken) continue;
    bytes += measure(job);
    if (bytes < readBytes) continue;
    bytes %= readBytes;
    first = place + 1;
  }
  return first;
}
