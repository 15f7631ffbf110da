/**
 * Times of the first publishes of one publisher, by sequence number. They are kept in pages. A page is forgotten when
 * none of its messages can be handled anymore, so the memory follows the number of waiting messages.
 */
const PAGE_SIZE = 64;
const PAGES_MAX = 16_384;
/**
 * Number of pages above which old pages are checked, and how many are checked for each new page. With one, the number
 * of pages would never go down.
 */
const UNCHECKED_PAGES = 8;
const CHECKED_PAGES = 2;

class SendTimePage {
  readonly timesUs = new Float64Array(PAGE_SIZE).fill(-1);
  /** Number of times in the page. */
  size = 0;

  constructor(readonly number: number) {}
}

const NO_PAGE = new SendTimePage(-1);

/** Messages that were published at an even pace. */
interface SendTimeSpan {
  readonly sequence: number;
  readonly fromUs: number;
  messages: number;
  untilUs: number;
}

export class SendTimes {
  /** Messages that were published in bulk, in order. They are never forgotten. */
  private readonly spans: SendTimeSpan[] = [];
  /** Pages by number. The pages that were not checked for the longest time come first. */
  private readonly pages = new Map<number, SendTimePage>();
  /** The page that was used last. It saves a search for most messages. */
  private last = NO_PAGE;
  /** The page for the next publishes. It stays when it is empty, so there is not a new page for each message. */
  private newest = NO_PAGE;

  /** `isOpen` says whether a message may still be handled. */
  constructor(private readonly isOpen: (sequence: number) => boolean) {}

  note(sequence: number, timeUs: number): void {
    const number = Math.floor(sequence / PAGE_SIZE);
    let page = this.page(number);
    if (page === undefined) {
      if (this.newest.size === 0) this.drop(this.newest);
      if (this.pages.size >= UNCHECKED_PAGES) this.tidy();
      page = new SendTimePage(number);
      this.pages.set(number, page);
      this.last = page;
      this.newest = page;
    }
    page.timesUs[sequence % PAGE_SIZE] = timeUs;
    page.size += 1;
  }

  noteSpan(sequence: number, messages: number, fromUs: number, untilUs: number): void {
    const last = this.spans.at(-1);
    if (last === undefined || last.sequence + last.messages !== sequence)
      this.spans.push({ sequence, messages, fromUs, untilUs });
    else {
      last.messages += messages;
      last.untilUs = untilUs;
    }
  }

  /** The time of the first publish; -1 if the time is no longer kept. */
  of(sequence: number): number {
    const timeUs = this.page(Math.floor(sequence / PAGE_SIZE))?.timesUs[sequence % PAGE_SIZE] ?? -1;
    if (timeUs !== -1 || this.spans.length === 0) return timeUs;
    const span = this.spans.findLast((each) => each.sequence <= sequence);
    if (span === undefined || sequence >= span.sequence + span.messages) return -1;
    return (
      span.fromUs + Math.floor(((sequence - span.sequence) / span.messages) * (span.untilUs - span.fromUs))
    );
  }

  /** Forgets the time of a message that nobody will handle again. */
  forget(sequence: number): void {
    const page = this.page(Math.floor(sequence / PAGE_SIZE));
    if (page === undefined || page.timesUs[sequence % PAGE_SIZE] === -1) return;
    page.timesUs[sequence % PAGE_SIZE] = -1;
    page.size -= 1;
    if (page.size === 0 && page !== this.newest) this.drop(page);
  }

  private page(number: number): SendTimePage | undefined {
    if (this.last.number === number) return this.last;
    const page = this.pages.get(number);
    if (page !== undefined) this.last = page;
    return page;
  }

  private drop(page: SendTimePage): void {
    this.pages.delete(page.number);
    if (this.last === page) this.last = NO_PAGE;
  }

  /** Checks the pages that were not checked for the longest time. */
  private tidy(): void {
    const isFull = this.pages.size >= PAGES_MAX;
    for (const page of this.oldest()) {
      this.drop(page);
      if (!isFull && this.hasOpen(page)) this.pages.set(page.number, page);
    }
  }

  private oldest(): readonly SendTimePage[] {
    const oldest: SendTimePage[] = [];
    for (const page of this.pages.values()) {
      oldest.push(page);
      if (oldest.length === CHECKED_PAGES) break;
    }
    return oldest;
  }

  private hasOpen({ number, timesUs }: SendTimePage): boolean {
    return timesUs.some((timeUs, place) => timeUs !== -1 && this.isOpen(number * PAGE_SIZE + place));
  }
}
