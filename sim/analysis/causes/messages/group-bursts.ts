/**
 * Groups messages with one cause into bursts, which are close in time. Sentences and timelines take their times from
 * here.
 */
import { type BurstSpan, cutBursts } from '../../result/bursts.ts';
import type { IdRange } from './cause-index.ts';
import type { CauseGroup, DatedRange } from './cause-tally.ts';

/** Messages with one cause that are close in time. `cause` and `first` describe the earliest message. */
export interface GroupBurst
  extends BurstSpan, Readonly<Pick<CauseGroup, 'cause' | 'confirmed' | 'nacked' | 'first'>> {
  readonly listRanges: () => readonly IdRange[];
}

/** At least one burst. Messages that no series dates make one, at the time of their cause. */
export function listGroupBursts(group: CauseGroup): readonly GroupBurst[] {
  const { dated, timeUs, messages, cause, confirmed, nacked, first } = group;
  if (dated.length === 0) {
    const listRanges = () => [...group.ranges, ...group.laterRanges];
    return [{ fromUs: timeUs, toUs: timeUs, count: messages, cause, confirmed, nacked, first, listRanges }];
  }
  const faultsUs = [...new Set(dated.flatMap((range) => range.cause.fault?.timeUs ?? []))];
  return cutBursts(dated, { faultsUs }).map(({ cells, ...span }) => {
    const earliest = cells[0]!;
    return {
      ...span,
      cause: earliest.cause,
      confirmed: sumCounts(cells.filter(({ isConfirmed }) => isConfirmed)),
      nacked: sumCounts(cells.filter(({ isNacked }) => isNacked)),
      first: earliest.publisher.formatName(earliest.from),
      listRanges: () => cells.map(({ publisher, from, count }) => ({ publisher, from, to: from + count })),
    };
  });
}

function sumCounts(ranges: readonly DatedRange[]): number {
  return ranges.reduce((sum, { count }) => sum + count, 0);
}

/** Dates one message of a range by its publish, limited to the period of the range. */
export function dateMessage({ publisher, atUs, untilUs }: DatedRange, sequence: number): number {
  const publishedUs = publisher.sendTimes.of(sequence);
  return publishedUs === -1 ? untilUs : Math.min(untilUs, Math.max(atUs, publishedUs));
}

/** The time of one message of a group. */
export function findMessageUs({ dated, timeUs }: CauseGroup, publisher: number, sequence: number): number {
  const range = dated.find(
    (each) =>
      each.from <= sequence && sequence < each.from + each.count && each.publisher.number === publisher,
  );
  return range === undefined ? timeUs : dateMessage(range, sequence);
}
