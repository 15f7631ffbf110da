/**
 * The steps of many messages in little memory. Steps are numbered from 1, in the order in which they were added. Each
 * step has the number of the previous step of its message.
 */

export type OtherMessage = readonly [publisher: number, sequence: number];

export type MessageFilter = (publisher: number, sequence: number) => boolean;

/** Factor by which full columns grow. Unused entries take no memory, but each growth copies the columns. */
const GROWTH = 4;
const PAGE_BITS = 10;
const IN_PAGE = (1 << PAGE_BITS) - 1;

export class MessageSteps {
  count = 0;
  /** The kind and the time of each step, by its number. */
  kinds = new Uint16Array(1_024);
  timesUs = new Float64Array(1_024);
  /** Messages to which steps refer, by the number of the step. */
  readonly others = new Map<number, OtherMessage>();
  /**
   * The last step of each message by publisher, in the order of their first steps, and by sequence number; 0 for none.
   * They are kept in pages, because fast-forward leaves gaps of millions of messages.
   */
  readonly last = new Map<number, (Int32Array | undefined)[]>();
  /** The previous step of the same message, by the number of the step; 0 for the first step. */
  private before = new Int32Array(1_024);

  add(publisher: number, sequence: number, kind: number, timeUs: number, other?: OtherMessage): void {
    const last = (this.getPages(publisher)[sequence >>> PAGE_BITS] ??= new Int32Array(IN_PAGE + 1));
    this.count += 1;
    const step = this.count;
    if (step === this.kinds.length) {
      this.kinds = copyIntoLarger(this.kinds, new Uint16Array(step * GROWTH));
      this.timesUs = copyIntoLarger(this.timesUs, new Float64Array(step * GROWTH));
      this.before = copyIntoLarger(this.before, new Int32Array(step * GROWTH));
    }
    this.kinds[step] = kind;
    this.timesUs[step] = timeUs;
    this.before[step] = last[sequence & IN_PAGE]!;
    last[sequence & IN_PAGE] = step;
    if (other !== undefined) this.others.set(step, other);
  }

  /** Takes over the wanted messages of another log with the same kinds. This log must not have any of them yet. */
  adopt(log: MessageSteps, wanted: MessageFilter): void {
    for (const publisher of log.last.keys()) {
      this.getPages(publisher);
      log.eachMessage(publisher, (sequence, step) => {
        if (!wanted(publisher, sequence)) return;
        for (const each of log.upTo(step))
          this.add(publisher, sequence, log.kinds[each]!, log.timesUs[each]!, log.others.get(each));
      });
    }
  }

  /** The numbers of a message's steps in order; empty if there are none. */
  of(publisher: number, sequence: number): number[] {
    return this.upTo(this.findLast(publisher, sequence));
  }

  has(publisher: number, sequence: number): boolean {
    return this.findLast(publisher, sequence) !== 0;
  }

  /** Visits the messages of a publisher that have steps, in order, each with its last step. */
  eachMessage(publisher: number, visit: (sequence: number, last: number) => void): void {
    this.last.get(publisher)?.forEach((page, number) =>
      page?.forEach((step, nth) => {
        if (step !== 0) visit(number * page.length + nth, step);
      }),
    );
  }

  /** The steps of a message up to its step `last`. */
  upTo(last: number): number[] {
    const steps: number[] = [];
    for (let step = last; step !== 0; step = this.before[step]!) steps.push(step);
    return steps.toReversed();
  }

  /** The number of a message's last step; 0 if it has none. */
  findLast(publisher: number, sequence: number): number {
    return this.last.get(publisher)?.[sequence >>> PAGE_BITS]?.[sequence & IN_PAGE] ?? 0;
  }

  private getPages(publisher: number): (Int32Array | undefined)[] {
    let pages = this.last.get(publisher);
    if (pages === undefined) this.last.set(publisher, (pages = []));
    return pages;
  }
}

function copyIntoLarger<List extends Uint16Array | Int32Array | Float64Array>(
  list: List,
  larger: List,
): List {
  larger.set(list);
  return larger;
}
