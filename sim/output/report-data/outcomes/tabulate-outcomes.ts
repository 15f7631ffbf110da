/** Reads the table of outcomes once for all that a report shows of it: counts, lanes and lists. */
import { classifyGroup } from '../../../analysis/result/job-outcomes.ts';
import type { OutcomeRange } from '../../../analysis/result/outcome-rows.ts';
import type { LedgerMetrics } from '../../../analysis/causes/ledger.ts';
import type { ExplainedRange } from '../../../analysis/causes/messages/explained-table.ts';
import { roundToUs, RowListings } from '../format/row-listings.ts';
import type { RunReport, TimelineCell, TimelineKind } from '../format/run-report.ts';
import { CONSUMER_KINDS, hasLane, toTimelineKind } from '../format/result-lanes.ts';
import { CellBins } from './cell-bins.ts';
import { RowGroups, describeJobReason } from './row-groups.ts';
import type { DamageCells } from '../format/fate-events.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { WITHOUT_LEDGER_CAUSE } from '../../../analysis/facts/jobs/job-sources.ts';

type TabulatedMetrics = Pick<LedgerMetrics, 'table' | 'outcomes' | 'seriesCells' | 'work' | 'messages'>;

/** A range that took longer to publish is drawn in slices of a second, but in no more than these. */
const SLICES_MAX = 600;

export function tabulateOutcomes(
  metrics: TabulatedMetrics,
  cite: (rule: string) => string,
): Pick<RunReport, 'timelines' | 'listings'> {
  const groups = new RowGroups(metrics.table, cite);
  const listings = new RowListings();
  const createLanes = () => ({ cells: new CellBins(), published: new CellBins() });
  const [first, further] = [createLanes(), createLanes()];
  const again = new CellBins();
  for (const explained of metrics.outcomes.select()) {
    const { range, fate } = explained;
    const group = groups.add(explained);
    const { kind, cause } = groups.all[group]!;
    const redelivered = Array.from(metrics.outcomes.listRedeliveries(fate), (each) => ({
      ...each,
      cause: groups.internCause(each.cause ?? {}),
    }));
    listings.add(group, range, redelivered, hasLane(kind) || range.redeliveries > 0);
    for (const each of redelivered) again.add(toRedeliveredCell(each, range, group));
    if (!hasLane(kind)) continue;
    const { cells, published } = fate.isFurther ? further : first;
    for (const cell of listPublishedCells(explained, kind, group, cause)) {
      cells.add(dateByOutcome(cell, explained));
      // The names are left to the cell's group, because these cells are most of a page's chart data.
      if (kind === 'lost' || kind === 'dropped')
        published.add({ ...cell, queue: '', client: '', example: '' });
    }
  }
  const furtherCells = further.cells.take();
  return {
    listings: listings.take(),
    timelines: {
      causes: groups.causes,
      groups: groups.all,
      cells: [...first.cells.take(), ...again.take()],
      published: first.published.take(),
      ...(furtherCells.length > 0 && {
        further: { cells: furtherCells, published: further.published.take() },
      }),
    },
  };
}

/**
 * Builds only the cells that key events need, each with the cause of its first message. It reuses the cells
 * of the tally, because reading the table again can add a fifteenth to the time of every run.
 */
export function tabulateDamage(
  metrics: TabulatedMetrics & Pick<LedgerMetrics, 'workCells' | 'workSources' | 'causeIndex'>,
): DamageCells {
  const { workCells, workSources, causeIndex, messages } = metrics;
  const interned = new RowGroups(metrics.table, (rule) => rule);
  // Backlogs have no cells, because only the end of a run shows that they are damage.
  const plotted = new Set(workCells.map(({ group }) => group));
  const backlogs = metrics.work.groups
    .filter((group) => !plotted.has(group))
    .map((group) => {
      const [first] = workSources.get(group)?.ranges ?? [];
      const carrier = first && { publisher: first.publisher, sequence: first.from };
      return {
        group,
        atUs: roundToUs(group.from),
        count: group.messages,
        example: group.first,
        publisher: group.publishers[0] ?? '',
        isFurther: group.messages === 0,
        carrier,
      };
    });
  const groups: DamageCells['groups'][number][] = [];
  const indexes = new Map<string, number>();
  const cells = [...workCells.filter(({ kind }) => kind !== 'gone_published'), ...backlogs].flatMap(
    (cell) => {
      const { group, atUs, count, example, publisher, isFurther, carrier } = cell;
      const outcome = classifyGroup(group, messages);
      if (outcome === null) return [];
      const kind = toTimelineKind(outcome);
      const { queue, confirmed, reason } = group;
      const index = getOrInsert(
        indexes,
        [kind, queue, publisher, confirmed, isFurther].join('\n'),
        () =>
          groups.push({ kind, queue, publisher, confirmed, furtherUnder: isFurther ? [['', '']] : [] }) - 1,
      );
      if (isFurther) return [];
      const recorded =
        carrier && !WITHOUT_LEDGER_CAUSE.has(reason) ? causeIndex.find(group, carrier) : undefined;
      const cause = interned.internCause(recorded ?? describeJobReason({ outcome, group }, queue));
      return { kind, atUs, count, queue, client: publisher, example, cause, group: index };
    },
  );
  return { causes: interned.causes, groups, cells: [...cells, ...listRedeliveries(metrics, interned)] };
}

function listRedeliveries({ seriesCells }: TabulatedMetrics, groups: RowGroups): readonly TimelineCell[] {
  return seriesCells
    .filter(({ kind }) => kind === 'redelivered')
    .map(({ kind, atUs, count, queue, client, example, cause }) => ({
      kind,
      atUs,
      lastUs: atUs,
      count,
      queue,
      client,
      example,
      cause: groups.internCause(cause ?? {}),
    }));
}

function toRedeliveredCell(
  { atUs, count, queue, cause }: Pick<TimelineCell, 'atUs' | 'count' | 'queue' | 'cause'>,
  { prefix, first, messages, consumers }: OutcomeRange,
  group: number,
): TimelineCell {
  return {
    kind: 'redelivered',
    atUs,
    lastUs: atUs,
    count: count * messages,
    queue,
    client: consumers.length === 1 ? consumers[0]! : '',
    example: `${prefix}${first}`,
    cause,
    group,
  };
}

function listPublishedCells(
  { range, fate }: ExplainedRange,
  kind: TimelineKind,
  group: number,
  cause: number,
): readonly TimelineCell[] {
  const { messages, queue, prefix, first, step } = range;
  const consumers = fate.group!.by ?? fate.group!.consumers;
  const consumer = consumers.length === 1 ? consumers[0]! : '';
  const client = CONSUMER_KINDS.includes(kind) ? consumer : range.publisher;
  const slices = Math.min(messages, SLICES_MAX, 1 + Math.floor(range.last_published_s - range.published_s));
  return Array.from({ length: slices }, (_, nth) => {
    const from = Math.floor((messages * nth) / slices);
    const to = Math.floor((messages * (nth + 1)) / slices);
    const [atUs, lastUs] = [findPublishUs(range, from), findPublishUs(range, to - 1)];
    return {
      kind,
      atUs,
      lastUs,
      count: to - from,
      queue,
      client,
      example: `${prefix}${first + from * step}`,
      cause,
      group,
    };
  });
}

function findPublishUs(
  { published_s: firstS, last_published_s: lastS, messages }: OutcomeRange,
  nth: number,
): number {
  return roundToUs(firstS + ((lastS - firstS) * nth) / Math.max(1, messages - 1));
}

function dateByOutcome(cell: TimelineCell, { range, place }: ExplainedRange): TimelineCell {
  const outcomeUs = Math.max(0, roundToUs(range.at_s!));
  return {
    ...cell,
    atUs: Math.max(cell.atUs, outcomeUs),
    lastUs: Math.max(cell.lastUs!, outcomeUs),
    ...(place && { place }),
  };
}
