/**
 * The position of a consumer in a stream. Every message contains its offset, but the broker does not store the position
 * (S4-11). An application that stores the next offset with its results continues there after a reconnect. Other
 * applications start again where their arguments say.
 */
import type { FieldTable, FieldValue } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { Journal } from '../kernel/journal.ts';
import { streamJumped, streamResumed } from '../world/records/messages.ts';
import { cite } from '../world/records/reasons.ts';
import type { ClientId, NodeId, QueueId } from '../world/records/names.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';

const ARGUMENT = 'x-stream-offset';

export class StreamPosition {
  /** The offset after the last message, or null before the first message. */
  private next: number | null = null;
  /** The offset that was asked for since the last message, and the record of the reason for subscribing again. */
  private asked = '';
  private because = NO_RECORD;
  private isKept = false;
  private isAsking = false;
  /** The offsets that the application has received and not finished, in ascending order. It stores none beyond them. */
  private readonly unfinished = new Set<number>();

  constructor(
    private readonly journal: Journal,
    /** The journal's numbers for the client and the stream. */
    private readonly client: ClientId,
    private readonly queue: QueueId,
  ) {}

  /** The consumer arguments for the present position. `isKept`: the application has stored the next offset. */
  ask(given: FieldTable, isKept: boolean, because: RecordNumber): FieldTable {
    const [stored = this.next] = this.unfinished;
    const table = isKept && stored !== null ? { ...given, [ARGUMENT]: stored } : given;
    this.asked = describeOffset(table[ARGUMENT]);
    // A subscription that the broker refused does not change why the consumer lost its place.
    if (!this.isAsking || this.because === NO_RECORD) this.because = because;
    this.isAsking = true;
    this.isKept = isKept;
    if (this.next !== null && (isKept ? stored === this.next : this.asked === 'next'))
      this.journal.record(streamResumed, { workload: this.client, queue: this.queue, because });
    return table;
  }

  subscribed(): void {
    this.isAsking = false;
  }

  finish(offset: number): void {
    this.unfinished.delete(offset);
  }

  /** Moves on by messages that fast-forward has computed. */
  skip(messages: number): void {
    if (this.next !== null) this.next += messages;
  }

  /** Notes the offset of a message that has arrived. Records a jump if the offset is not the expected one. */
  got(offset: number, node: NodeId, awaitsFinish: boolean): void {
    if (this.asked !== '') this.unfinished.clear();
    if (awaitsFinish) this.unfinished.add(offset);
    const { journal, client, queue, next, because } = this;
    if (next !== null && offset !== next) {
      const jump = journal.record(streamJumped, {
        workload: client,
        queue,
        node,
        expected: next,
        offset,
        asked: this.asked,
        because,
      });
      if (!this.isKept) cite(journal, jump, 'workload', journal.text(client), { track_offset: false });
    }
    this.next = offset + 1;
    this.asked = '';
    this.because = NO_RECORD;
  }
}

function describeOffset(asked: FieldValue | undefined): string {
  return typeof asked === 'object' ? 'a list' : String(asked ?? 'next');
}
