/** Packs ranges of the table of outcomes for a page, and reads them back. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { OutcomeRange } from '../../../analysis/result/outcome-rows.ts';
import type { PackedRedelivery, RowGroup, RowListing, TimelineCell } from './run-report.ts';

/** The most ranges that a report lists. This many take less than a megabyte. */
export const LISTED_RANGES_MAX = 40_000;
/** Beyond this many repeated redeliveries, a report only dates those of messages redelivered once. */
export const REPEATED_REDELIVERIES_MAX = 10_000;

/**
 * A listing has the difference of each number from that of the previous range, and then how many ranges in a row have
 * these differences. A time that is absent is -1.
 */
type PackedRange = [
  first: number,
  publishedUs: number,
  messages: number,
  lengthUs: number,
  atUs: number,
  rootOffset: number,
];
const NUMBERS = 6;

export interface ListedRange extends OutcomeRange {
  readonly redelivered: readonly PackedRedelivery[] | undefined;
}

interface OpenListing {
  readonly listing: RowListing & { readonly numbers: number[] };
  readonly redelivered: (readonly PackedRedelivery[])[];
  previous: readonly number[];
}

/** The ranges of one outcome, which a page has either all or none of. */
interface ListedOutcome {
  readonly isAffected: boolean;
  readonly listings: Map<string, OpenListing>;
  ranges: number;
}

export const roundToUs = (seconds: number): number => Math.round(seconds * SECOND_US);

export class RowListings {
  private readonly outcomes = new Map<string, ListedOutcome>();
  private repeatedRedeliveries = 0;

  add(
    group: number,
    range: OutcomeRange,
    redelivered: readonly Pick<TimelineCell, 'atUs' | 'cause' | 'count'>[],
    isAffected: boolean,
  ): void {
    const { prefix, step, outcome, deliveries, redeliveries, processed, cause, isFastForwarded } = range;
    const own = getOrInsert(this.outcomes, `${outcome} ${isAffected}`, () => ({
      isAffected,
      listings: new Map<string, OpenListing>(),
      ranges: 0,
    }));
    own.ranges += 1;
    if (own.ranges > LISTED_RANGES_MAX) return;
    const shared = {
      group,
      prefix,
      step,
      outcome,
      deliveries,
      redeliveries,
      processed,
      cause,
      isFastForwarded,
      ...(range.root && { rootPrefix: range.root.prefix }),
    };
    const open = getOrInsert(own.listings, Object.values(shared).join('\n'), (): OpenListing => ({
      listing: { ...shared, numbers: [] },
      redelivered: [],
      previous: [],
    }));
    const publishedUs = roundToUs(range.published_s);
    const packed: PackedRange = [
      range.first,
      publishedUs,
      range.messages,
      roundToUs(range.last_published_s) - publishedUs,
      range.at_s === null ? -1 : roundToUs(range.at_s),
      range.root?.offset ?? 0,
    ];
    appendDifferences(
      open.listing.numbers,
      packed.map((value, nth) => value - (open.previous[nth] ?? 0)),
    );
    open.previous = packed;
    if (redeliveries > 1) this.repeatedRedeliveries += redelivered.length;
    if (this.datesRedeliveries(open.listing))
      open.redelivered.push(redelivered.map((each) => [each.atUs, each.cause, each.count]));
  }

  private datesRedeliveries({ redeliveries }: RowListing): boolean {
    return redeliveries > 1 ? this.repeatedRedeliveries <= REPEATED_REDELIVERIES_MAX : redeliveries === 1;
  }

  /** Affected messages get their room first, and rare outcomes before common ones. */
  take(): readonly RowListing[] {
    let room = LISTED_RANGES_MAX;
    return [...this.outcomes.values()]
      .toSorted((a, b) => Number(b.isAffected) - Number(a.isAffected) || a.ranges - b.ranges)
      .flatMap(({ ranges, listings }) => {
        if (ranges > room) return [];
        room -= ranges;
        return [...listings.values()].map(({ listing, redelivered }) =>
          this.datesRedeliveries(listing) ? { ...listing, redelivered } : listing,
        );
      });
  }
}

function appendDifferences(numbers: number[], differences: readonly number[]): void {
  const last = numbers.length - NUMBERS - 1;
  if (differences.every((value, nth) => value === numbers[last + nth])) numbers[last + NUMBERS]! += 1;
  else numbers.push(...differences, 1);
}

/** Yields the same array each time. */
function* unpackRanges(numbers: readonly number[]): Generator<Readonly<PackedRange>, void> {
  const values: PackedRange = [0, 0, 0, 0, 0, 0];
  for (let at = 0; at < numbers.length; at += NUMBERS + 1)
    for (let left = numbers[at + NUMBERS]!; left > 0; left -= 1) {
      for (let column = 0; column < NUMBERS; column += 1) values[column]! += numbers[at + column]!;
      yield values;
    }
}

export function readListing(
  { numbers, redelivered, group, rootPrefix, ...shared }: RowListing,
  groups: readonly RowGroup[],
): readonly ListedRange[] {
  const { publisher, confirmed, queue, consumers } = groups[group]!;
  return Array.from(unpackRanges(numbers), (values, nth) => {
    const [first, publishedUs, messages, lengthUs, atUs, offset] = values;
    return {
      ...shared,
      publisher,
      confirmed,
      queue,
      consumers,
      first,
      messages,
      published_s: publishedUs / SECOND_US,
      last_published_s: (publishedUs + lengthUs) / SECOND_US,
      at_s: atUs === -1 ? null : atUs / SECOND_US,
      redelivered: redelivered?.[nth],
      ...(rootPrefix !== undefined && { root: { prefix: rootPrefix, offset } }),
    };
  });
}

export function hasSequence({ numbers, step }: RowListing, sequence: number): boolean {
  for (const [first, , messages] of unpackRanges(numbers)) {
    const nth = (sequence - first) / step;
    if (Number.isInteger(nth) && nth >= 0 && nth < messages) return true;
  }
  return false;
}
