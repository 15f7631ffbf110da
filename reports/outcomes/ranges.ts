/** Lists the rows behind a count, and joins their IDs into ranges that a reader can take in. */
import {
  type CountedMessages,
  type ListedRange,
  type MessageTimelines,
  type RowGroup,
  type RunReport,
  type TimelineCell,
  type TimelineKind,
  hasLane,
  hasSequence,
  readListing,
  roundToUs,
} from '../../sim/core/analysis/answer/index.ts';
import { type MessageSelection, nameSubscriber } from './words.ts';
import { NO_FILTER, filterTimelines, isOfKind, passesFilter } from './select.ts';
import type { OutcomeRange } from '../../sim/core/analysis/result/outcome-rows.ts';
import { groupBy } from '../../sim/model/kernel/get-or-insert.ts';

export type ListedTable = Pick<RunReport, 'timelines' | 'listings'>;

/** A cell of redeliveries has the time of its first, and the others follow within its bin. */
const REDELIVERY_BIN_US = 1_000_000;

export function selectCells(
  timelines: MessageTimelines,
  selection: MessageSelection,
): readonly TimelineCell[] {
  const { kind, causes, fromUs = -Infinity, toUs = Infinity, filter = NO_FILTER } = selection;
  const isWanted = (own: TimelineKind): boolean =>
    kind === 'unprocessed' ? own !== 'duplicated' && own !== 'redelivered' : own === kind;
  return filterTimelines(timelines, filter).cells.filter(
    (cell) =>
      isWanted(cell.kind) &&
      (causes?.includes(cell.cause) ?? true) &&
      cell.atUs >= fromUs &&
      cell.atUs <= toUs,
  );
}

/** The indexes of the groups. A duplicate's row has the cause of its outcome, so redeliveries go by their cells. */
export function selectGroups(timelines: MessageTimelines, selection: MessageSelection): ReadonlySet<number> {
  const { kind, causes, filter = NO_FILTER } = selection;
  if (kind === 'redelivered')
    return new Set(selectCells(timelines, selection).flatMap(({ group }) => group ?? []));
  return new Set(
    timelines.groups.flatMap((group, nth) =>
      isOfKind(group, kind) && passesFilter(group, filter) && (causes?.includes(group.cause) ?? true)
        ? nth
        : [],
    ),
  );
}

/** In the order of their IDs. Null if the report has no room for some of them. */
export function selectRanges(
  { timelines, listings }: ListedTable,
  selection: MessageSelection,
): readonly ListedRange[] | null {
  const groups = selectGroups(timelines, selection);
  const own = listings.filter(({ group }) => groups.has(group));
  if (new Set(own.map(({ group }) => group)).size < groups.size) return null;
  const ranges = own
    .flatMap((listing) => readListing(listing, timelines.groups))
    .flatMap((range) => clipRange(range, selection));
  return [...groupBy(ranges, ({ prefix }) => prefix).values()].flatMap((each) =>
    each.toSorted((a, b) => a.first - b.first),
  );
}

/** The part of a range that came to its outcome in the selected period. */
function clipRange(range: ListedRange, { kind, fromUs, toUs }: CountedMessages): readonly ListedRange[] {
  if (fromUs === undefined || toUs === undefined) return [range];
  const { messages, redeliveredUs, published_s: firstS } = range;
  if (kind === 'redelivered') {
    // A row has only the time of its last redelivery.
    const earliestUs = range.redeliveries > 1 ? roundToUs(firstS) : redeliveredUs;
    return redeliveredUs > fromUs - REDELIVERY_BIN_US && earliestUs < toUs + REDELIVERY_BIN_US ? [range] : [];
  }
  const findPublishS = (nth: number): number =>
    firstS + ((range.last_published_s - firstS) * nth) / Math.max(1, messages - 1);
  const countBefore = (us: number): number => {
    let [low, high] = [0, messages];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (roundToUs(Math.max(0, range.at_s ?? 0, findPublishS(middle))) < us) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  // The times of a listing are rounded to a microsecond.
  const [from, to] = [countBefore(fromUs - 1), countBefore(toUs + 2)];
  if (from === to) return [];
  const first = range.first + from * range.step;
  return [
    {
      ...range,
      first,
      messages: to - from,
      published_s: findPublishS(from),
      last_published_s: findPublishS(to - 1),
    },
  ];
}

/** A row of one message, with its group. */
export interface MessageRow extends Pick<OutcomeRange, 'outcome' | 'deliveries' | 'processed'> {
  readonly group: RowGroup;
}

/** The listed rows of one message, the damaged ones first. */
export function findRows(
  { timelines: { groups }, listings }: ListedTable,
  id: string,
): readonly MessageRow[] {
  const [, prefix, digits] = /^(.*-)(\d+)$/s.exec(id) ?? [];
  return listings
    .filter((listing) => listing.prefix === prefix && hasSequence(listing, Number(digits)))
    .map((listing) => ({ ...listing, group: groups[listing.group]! }))
    .toSorted((a, b) => Number(hasLane(b.group.kind)) - Number(hasLane(a.group.kind)));
}

/** Evenly spaced IDs, with all subscribers for which exactly these have the outcome. */
export interface JoinedRange extends OutcomeRange {
  readonly subscribers: readonly string[];
}

/** `ranges` are in the order of their IDs. The result is in the order of their publishes. */
export function joinIds(ranges: readonly OutcomeRange[]): readonly JoinedRange[] {
  const toKey = ({ prefix, outcome, queue, consumers, confirmed }: OutcomeRange): string =>
    [prefix, outcome, confirmed, queue, ...consumers].join('\n');
  const joined = [...groupBy(ranges, toKey).values()].flatMap((own) => joinSpaced(joinNeighbours(own)));
  return [
    ...groupBy(joined, ({ prefix, first, step, messages, outcome }) =>
      [prefix, first, step, messages, outcome].join('\n'),
    ).values(),
  ]
    .map((alike) => ({ ...alike[0]!, subscribers: [...new Set(alike.map(nameSubscriber))] }))
    .toSorted((a, b) => a.published_s - b.published_s);
}

function extend(range: OutcomeRange, next: OutcomeRange, step: number): OutcomeRange {
  return {
    ...range,
    step,
    messages: range.messages + next.messages,
    last_published_s: next.last_published_s,
  };
}

function joinNeighbours(ranges: readonly OutcomeRange[]): readonly OutcomeRange[] {
  const joined: OutcomeRange[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    const follows = last?.step === range.step && last.first + last.messages * last.step === range.first;
    joined.push(follows ? extend(joined.pop()!, range, range.step) : range);
  }
  return joined;
}

/** With rotating routing keys or competing consumers, an outcome strikes every nth message. Three make a pattern. */
function joinSpaced(ranges: readonly OutcomeRange[]): readonly OutcomeRange[] {
  const joined: OutcomeRange[] = [];
  for (const [nth, range] of ranges.entries()) {
    const last = joined.at(-1);
    const step = last?.messages === 1 ? range.first - last.first : (last?.step ?? 0);
    const next = ranges[nth + 1];
    const follows =
      range.messages === 1 &&
      step > 1 &&
      (last!.messages === 1
        ? next?.messages === 1 && next.first === range.first + step
        : last!.first + last!.messages * step === range.first);
    joined.push(follows ? extend(joined.pop()!, range, step) : range);
  }
  return joined;
}
