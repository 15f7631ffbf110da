/** When the messages of one publisher were first published, to the width of a bin. */
import { SECOND_US } from '../../../time.ts';
import { BINS_MAX as SERIES_BINS_MAX } from '../messages/time-bins.ts';

const BIN_MIN_US = 100_000;
const BINS_MAX = 2_000;
/** A message that is younger than this at the end of a run may simply be in flight. */
const IN_FLIGHT_US = 1_000_000;

/**
 * The end of the bin around a time. Bins widen as the run goes on, so that their number grows only slowly. None reaches
 * across one of `edgesUs`.
 */
export function findBinEndUs(timeUs: number, edgesUs: readonly number[] = []): number {
  let widthUs = BIN_MIN_US;
  while (widthUs * BINS_MAX < timeUs) widthUs *= 2;
  return Math.min(timeUs - (timeUs % widthUs) + widthUs, ...edgesUs.filter((edgeUs) => edgeUs > timeUs));
}

/** The messages [from, to), published at an even pace. */
interface PublishSpan {
  readonly from: number;
  readonly fromUs: number;
  to: number;
  untilUs: number;
  isFastForwarded: boolean;
}

function findFirstIn({ from, to, fromUs, untilUs }: PublishSpan, timeUs: number): number {
  return timeUs <= fromUs
    ? from
    : from + Math.ceil(((timeUs - fromUs) * (to - 1 - from)) / (untilUs - fromUs));
}

export class PublishClock {
  private readonly spans: PublishSpan[] = [];
  private last: PublishSpan = { from: 0, to: 0, fromUs: 0, untilUs: 0, isFastForwarded: false };
  private binEndUs = -1;

  constructor(private readonly edgesUs: readonly number[] = []) {}

  note(sequence: number, messages: number, fromUs: number, untilUs: number): void {
    if (sequence < this.last.to) return;
    if (untilUs >= this.binEndUs) {
      this.last = { from: sequence, to: sequence, fromUs, untilUs, isFastForwarded: false };
      this.spans.push(this.last);
      this.binEndUs = findBinEndUs(untilUs, this.edgesUs);
    }
    this.last.to = sequence + messages;
    this.last.untilUs = untilUs;
    if (untilUs > fromUs) this.last.isFastForwarded = true;
  }

  isFastForwarded(sequence: number): boolean {
    return this.spans[this.findSpan(sequence)]?.isFastForwarded === true;
  }

  estimateUs(sequence: number): number {
    const span = this.spans[this.findSpan(sequence)];
    if (span === undefined) return 0;
    const { from, to, fromUs, untilUs } = span;
    const share = Math.min(1, Math.max(0, sequence - from) / Math.max(1, to - 1 - from));
    return fromUs + Math.floor(share * (untilUs - fromUs));
  }

  /** The first message that was published at this time or later; Infinity if there is none. */
  findFirstSince(timeUs: number): number {
    const span = this.spans.find(({ untilUs }) => untilUs >= timeUs);
    return span === undefined ? Infinity : findFirstIn(span, timeUs);
  }

  isLastMoment(sequence: number, endUs: number): boolean {
    return this.estimateUs(sequence) > endUs - IN_FLIGHT_US;
  }

  /** Splits the messages [from, to) by the time of their publish: to the second, if a series has room for that. */
  split(from: number, to: number, visit: (timeUs: number, messages: number, first: number) => void): void {
    const isShort =
      to - from > 1 && this.estimateUs(to - 1) - this.estimateUs(from) <= SERIES_BINS_MAX * SECOND_US;
    for (let index = this.findSpan(from), start = from; start < to;) {
      const timeUs = this.estimateUs(start);
      const next = this.spans[index + 1]?.from ?? to;
      const end = Math.min(to, next, isShort ? Math.max(start + 1, this.findNextSecond(index, timeUs)) : to);
      visit(timeUs, end - start, start);
      start = end;
      if (end === next) index += 1;
    }
  }

  /** The first message of a span that was published in a later second than `timeUs`; Infinity if there is none. */
  private findNextSecond(index: number, timeUs: number): number {
    const nextUs = timeUs - (timeUs % SECOND_US) + SECOND_US;
    const span = this.spans[index];
    return span === undefined || span.untilUs < nextUs ? Infinity : findFirstIn(span, nextUs);
  }

  private findSpan(sequence: number): number {
    let low = 0;
    let high = this.spans.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.spans[middle]!.from <= sequence) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
