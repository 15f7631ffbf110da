/** A set of messages, as sorted ranges of each publisher's sequence numbers. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { IdRange } from '../../../analysis/causes/messages/cause-index.ts';

/** The ranges in order, with those that overlap or touch joined. With fan-out, a message can be in several of them. */
export function joinRanges(ranges: readonly IdRange[]): readonly IdRange[] {
  return [...groupBy(ranges, ({ publisher }) => publisher).values()].flatMap((own) => {
    const joined: IdRange[] = [];
    for (const range of own.toSorted((a, b) => a.from - b.from)) {
      const last = joined.at(-1);
      if (last === undefined || last.to < range.from) joined.push(range);
      else joined[joined.length - 1] = { ...last, to: Math.max(last.to, range.to) };
    }
    return joined;
  });
}

export class IdSet {
  readonly ranges: readonly IdRange[];
  private readonly byPublisher: ReadonlyMap<IdRange['publisher'], readonly IdRange[]>;

  constructor(ranges: readonly IdRange[]) {
    this.ranges = joinRanges(ranges);
    this.byPublisher = groupBy(this.ranges, ({ publisher }) => publisher);
  }

  /** How many messages of the range are in the set. */
  countWithin({ publisher, from, to }: IdRange): number {
    const own = this.byPublisher.get(publisher) ?? [];
    let first = 0;
    for (let end = own.length; first < end;) {
      const middle = (first + end) >> 1;
      if (own[middle]!.to <= from) first = middle + 1;
      else end = middle;
    }
    let count = 0;
    for (let at = first; at < own.length && own[at]!.from < to; at += 1)
      count += Math.min(to, own[at]!.to) - Math.max(from, own[at]!.from);
    return count;
  }
}
