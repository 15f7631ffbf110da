/** Lists the rows behind a count. */
import type {
  CountedMessages,
  MessageTimelines,
  RowGroup,
  RunReport,
  TimelineCell,
  TimelineKind,
} from '../../sim/output/report-data/format/run-report.ts';
import {
  type ListedRange,
  hasSequence,
  readListing,
  roundToUs,
} from '../../sim/output/report-data/format/row-listings.ts';
import type { TimeRange } from './time-range.ts';
import type { MessageSelection } from './words.ts';
import {
  KINDS_WORST_FIRST,
  NO_FILTER,
  clipCells,
  filterTimelines,
  isOfKind,
  passesFilter,
  isCounted,
} from './select.ts';
import type { OutcomeRange } from '../../sim/analysis/result/outcome-rows.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { joinNeighbours } from './join-ids.ts';

export type ListedTable = Pick<RunReport, 'timelines' | 'listings'>;

export function selectCells(
  timelines: MessageTimelines,
  selection: MessageSelection,
): readonly TimelineCell[] {
  const { kind, causes, fromUs = -Infinity, toUs = Infinity, published, filter = NO_FILTER } = selection;
  const isWanted = (own: TimelineKind): boolean =>
    kind === 'unprocessed' ? own !== 'duplicated' && own !== 'redelivered' : own === kind;
  const filtered = filterTimelines(timelines, filter);
  const isByPublish = published !== undefined && selection.fromUs === undefined;
  return (isByPublish ? clipCells(filtered.published, published) : filtered.cells).filter(
    (cell) =>
      isWanted(cell.kind) &&
      (causes?.includes(cell.cause) ?? true) &&
      cell.atUs >= fromUs &&
      cell.atUs <= toUs,
  );
}

/** The indexes of the groups. A duplicate's row has the cause of its outcome, so redeliveries go by their cells. */
export function selectGroups(timelines: MessageTimelines, selection: MessageSelection): ReadonlySet<number> {
  const { kind, causes, omitsOutputs, filter = NO_FILTER } = selection;
  if (kind === 'redelivered')
    return new Set(selectCells(timelines, selection).flatMap(({ group }) => group ?? []));
  const isOfClient = (group: RowGroup): boolean =>
    passesFilter(group, filter) && (!omitsOutputs || group.clients.includes(filter.client));
  return new Set(
    timelines.groups.flatMap((group, nth) =>
      isOfKind(group, kind) && isOfClient(group) && (causes?.includes(group.cause) ?? true) ? nth : [],
    ),
  );
}

/** In the order of their IDs. Null if the report has no room for some of them. */
export function selectRanges(
  { timelines, listings }: ListedTable,
  selection: MessageSelection,
): readonly ListedRange[] | null {
  const { kind, causes, fromUs, omitsOutputs, filter = NO_FILTER } = selection;
  // The rows have times of their own.
  const groups = selectGroups(timelines, { kind, filter, omitsOutputs, ...(causes && { causes }) });
  const own = listings.filter(({ group }) => groups.has(group));
  if (new Set(own.map(({ group }) => group)).size < groups.size) return null;
  const read = (wanted: boolean): readonly ListedRange[] =>
    own
      .filter(({ group }) => isCounted(timelines.groups[group]!, filter) === wanted)
      .flatMap((listing) => readListing(listing, timelines.groups))
      .filter((range) => kind !== 'redelivered' || countRedeliveries(range, selection) !== 0)
      .flatMap((range) => (kind === 'redelivered' ? range : clipRange(range, selection)));
  const [counted, further] = [read(true), read(false)];
  // A message counts at the time and under the cause of its first subscriber. Another may have others.
  const isPart = kind !== 'redelivered' && (causes ?? fromUs) !== undefined;
  const ranges = [...counted, ...(isPart ? intersectIds(further, counted) : further)];
  return [...groupBy(ranges, ({ prefix }) => prefix).values()].flatMap((each) =>
    each.toSorted((a, b) => a.first - b.first),
  );
}

/** Those of the selected period and causes. Null if the report has no room for their times. */
export function countRedeliveries(
  { messages, redelivered }: ListedRange,
  { causes, fromUs = -Infinity, toUs = Infinity }: CountedMessages,
): number | null {
  if (redelivered === undefined) return null;
  return redelivered
    .filter(([atUs, cause]) => atUs >= fromUs && atUs <= toUs && (causes?.includes(cause) ?? true))
    .reduce((sum, [, , count]) => sum + messages * count, 0);
}

/** The parts of a range that were published in the one selected period, or came to their outcome in the other. */
function clipRange(
  range: ListedRange,
  { fromUs, toUs, published }: MessageSelection,
): readonly ListedRange[] {
  const ofOutcome =
    fromUs === undefined || toUs === undefined
      ? undefined
      : findIndexes(range, { fromUs, toUs }, range.at_s ?? 0);
  const ofPublish = published && findIndexes(range, published, 0);
  if (ofOutcome === undefined || ofPublish === undefined)
    return sliceRange(range, ...(ofOutcome ?? ofPublish ?? [0, range.messages]));
  const [first, second] = ofOutcome[0] <= ofPublish[0] ? [ofOutcome, ofPublish] : [ofPublish, ofOutcome];
  return [...sliceRange(range, ...first), ...sliceRange(range, Math.max(first[1], second[0]), second[1])];
}

/** The indexes of the messages whose time lies in a period. That time is their publish, but at least `earliestS`. */
function findIndexes(
  range: ListedRange,
  { fromUs, toUs }: TimeRange,
  earliestS: number,
): readonly [from: number, to: number] {
  const countBefore = (us: number): number => {
    let [low, high] = [0, range.messages];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (roundToUs(Math.max(0, earliestS, findPublishS(range, middle))) < us) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  // The times of a listing are rounded to a microsecond.
  return [countBefore(fromUs - 1), countBefore(toUs + 2)];
}

function findPublishS(
  { published_s: firstS, last_published_s: lastS, messages }: OutcomeRange,
  nth: number,
): number {
  return firstS + ((lastS - firstS) * nth) / Math.max(1, messages - 1);
}

function sliceRange(range: ListedRange, from: number, to: number): readonly ListedRange[] {
  if (from >= to) return [];
  if (to - from === range.messages) return [range];
  const times = { published_s: findPublishS(range, from), last_published_s: findPublishS(range, to - 1) };
  return [{ ...range, ...times, first: range.first + from * range.step, messages: to - from }];
}

/** The parts of `ranges` whose messages are also in `others`. */
function intersectIds(
  ranges: readonly ListedRange[],
  others: readonly ListedRange[],
): readonly ListedRange[] {
  const toSeries = ({ prefix, first, step }: OutcomeRange): string => `${prefix} ${step} ${first % step}`;
  const toIds = (range: OutcomeRange): string => `${toSeries(range)} ${range.first} ${range.messages}`;
  const equal = new Set(others.map(toIds));
  const series = groupBy(joinNeighbours(others), toSeries);
  return ranges.flatMap((range) => {
    if (equal.has(toIds(range))) return range;
    return (series.get(toSeries(range)) ?? []).flatMap(({ first, messages }) => {
      const from = (first - range.first) / range.step;
      return sliceRange(range, Math.max(0, from), Math.min(range.messages, from + messages));
    });
  });
}

/** A row of one message, with its group. */
export interface MessageRow extends Pick<OutcomeRange, 'outcome' | 'deliveries' | 'processed'> {
  readonly group: RowGroup;
}

/** The listed rows of one message, the worst first. */
export function findRows(
  { timelines: { groups }, listings }: ListedTable,
  id: string,
): readonly MessageRow[] {
  const [, prefix, digits] = /^(.*-)(\d+)$/s.exec(id) ?? [];
  return listings
    .filter((listing) => listing.prefix === prefix && hasSequence(listing, Number(digits)))
    .map((listing) => ({ ...listing, group: groups[listing.group]! }))
    .toSorted((a, b) => KINDS_WORST_FIRST.indexOf(a.group.kind) - KINDS_WORST_FIRST.indexOf(b.group.kind));
}
