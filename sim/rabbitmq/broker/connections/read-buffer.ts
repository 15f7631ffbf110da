/** The buffer of a socket in the VM, which limits how much of the kernel's data one read returns (NET-28). */
import { estimateWireBytes, type ClientMethod, type ServerMethod } from '../amqp/methods.ts';
import type { RingQueue } from '../../../kernel/ring-queue.ts';

/** The constants of `rabbit_reader:maybe_resize_buffer/2`. */
const SMALLEST_BYTES = 128;
const LARGEST_BYTES = 131_072;
const AVERAGED_READS = 8;
const GROWS_ABOVE = 0.9;

export class ReadBuffer {
  private sizeBytes = SMALLEST_BYTES;
  private averageBytes: number;
  /** Bytes that have been read of an incomplete method. */
  private partialBytes = 0;

  /** Assumes that earlier methods were like the first of `backlog`, and were read one at a time. */
  constructor(private readonly backlog: RingQueue<object>) {
    this.averageBytes = this.nextBytes;
    while (this.isTooSmall) this.sizeBytes *= 2;
  }

  /** Fills the buffer once, and takes the methods that this completes from the backlog. */
  read(): object[] {
    const methods: object[] = [];
    this.partialBytes += this.sizeBytes;
    while (this.backlog.length > 0 && this.nextBytes <= this.partialBytes) {
      this.partialBytes -= this.nextBytes;
      methods.push(this.backlog.shift()!);
    }
    this.averageBytes += (this.sizeBytes - this.averageBytes) / AVERAGED_READS;
    if (this.isTooSmall) this.sizeBytes *= 2;
    return methods;
  }

  private get nextBytes(): number {
    return estimateWireBytes(this.backlog.peek() as ClientMethod | ServerMethod);
  }

  private get isTooSmall(): boolean {
    return this.sizeBytes < LARGEST_BYTES && this.averageBytes > this.sizeBytes * GROWS_ABOVE;
  }
}
