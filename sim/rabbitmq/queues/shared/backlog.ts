/** Ready messages in run-length form, so that millions of them take no more memory than one. */
import { BasicMessage } from '../../broker/amqp/basic-message.ts';

/** `count` messages that differ from `first` only in their numbers. Sequence numbers are `stride` apart. */
export interface MessageRun {
  readonly first: BasicMessage;
  readonly count: number;
  readonly stride: number;
}

export function getNthMessage({ first, stride }: MessageRun, nth: number): BasicMessage {
  if (nth === 0) return first;
  const { publisher, sequence, exchange, routingKey, properties, bodyBytes, serial } = first;
  const next = sequence + nth * stride;
  return new BasicMessage(publisher, next, exchange, routingKey, properties, bodyBytes, serial + nth);
}

export class Backlog {
  length = 0;
  bodyBytes = 0;
  wireBytes = 0;
  /** The first run that still has messages, and how many of them have left. */
  private head = 0;
  private offset = 0;
  private list: MessageRun[] = [];

  /** Appends a run, and merges it into the last one if it continues it. Not for backlogs that have been copied. */
  push(run: MessageRun): void {
    const last = this.length === 0 ? undefined : this.list.at(-1);
    if (last !== undefined && continues(last, run))
      this.list[this.list.length - 1] = { ...last, count: last.count + run.count };
    else this.list.push(run);
    this.count(run.first, run.count);
  }

  /** Removes the oldest message. There must be one. */
  shift(): BasicMessage {
    const message = getNthMessage(this.list[this.head]!, this.offset);
    this.advance(1);
    return message;
  }

  /** Removes up to `most` of the oldest messages, as far as they belong to one run. There must be one. */
  shiftRun(most: number): MessageRun {
    const run = this.list[this.head]!;
    const count = Math.min(most, run.count - this.offset);
    const first = getNthMessage(run, this.offset);
    this.advance(count);
    return { first, count, stride: run.stride };
  }

  /** A copy in constant time: the runs are shared. */
  copy(): Backlog {
    return Object.assign(new Backlog(), this);
  }

  *runs(): IterableIterator<MessageRun> {
    for (const rest = this.copy(); rest.length > 0;) yield rest.shiftRun(Infinity);
  }

  *messages(): IterableIterator<BasicMessage> {
    for (const rest = this.copy(); rest.length > 0;) yield rest.shift();
  }

  private advance(count: number): void {
    const run = this.list[this.head]!;
    this.count(run.first, -count);
    this.offset += count;
    if (this.offset < run.count) return;
    this.head += 1;
    this.offset = 0;
  }

  private count({ bodyBytes, wireBytes }: BasicMessage, messages: number): void {
    this.length += messages;
    this.bodyBytes += messages * bodyBytes;
    this.wireBytes += messages * wireBytes;
  }
}

function continues({ first, count, stride }: MessageRun, next: MessageRun): boolean {
  return (
    next.stride === stride &&
    next.first.publisher === first.publisher &&
    next.first.sequence === first.sequence + count * stride &&
    next.first.serial === first.serial + count &&
    next.first.routingKey === first.routingKey &&
    next.first.properties === first.properties
  );
}
