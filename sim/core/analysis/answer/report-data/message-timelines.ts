/** The lanes of a report: what became of jobs and when, with causes as text, and limited in number. */
import { getOrInsert, groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import type { SeriesCell } from '../../why/message-fates/message-series.ts';
import { classifyGroup } from '../../result/job-outcomes.ts';
import type { WorkCell } from '../../facts/jobs/job-ledger.ts';
import type { JobReason, JobGroup } from '../../result/work.ts';
import { listStuckGroups, CONSUMER_KINDS } from './result-lanes.ts';
import type { MessageTimelines, TimelineCause, TimelineCell, TimelineKind } from './format/run-report.ts';
import { INSTANT_US } from '../../result/bursts.ts';

/** Beyond this number, the cells of one queue, client and cause are merged over longer and longer times. */
const CELLS_MAX = 3_000;

/** A cell with its cause spelled out. */
interface CausedCell extends Omit<TimelineCell, 'cause'> {
  readonly cause: Partial<TimelineCause> | null;
}

type TimelineMetrics = Pick<LedgerMetrics, 'seriesCells' | 'workCells' | 'work' | 'messages' | 'causeIndex'>;

export function buildMessageTimelines(
  { seriesCells, workCells, work, messages, causeIndex }: TimelineMetrics,
  getWorkloadHistory: ReadonlyMap<string, string>,
  cite: (rule: string) => string,
): MessageTimelines {
  const causes: TimelineCause[] = [];
  const indexes = new Map<string, number>();
  const compact = (all: readonly CausedCell[]): readonly TimelineCell[] =>
    limitCells(
      all.map(({ kind, atUs, count, queue, client, example, cause, place }) => {
        const { sentence = '', hazard = '', rule = '', ofAnyQueue } = cause ?? {};
        const index = getOrInsert(
          indexes,
          `${rule} ${sentence}`,
          () => causes.push({ sentence, hazard, rule: cite(rule), ofAnyQueue }) - 1,
        );
        return {
          kind,
          atUs,
          count,
          queue,
          client: getWorkloadHistory.get(client) ?? client,
          example,
          cause: index,
          ...(kind === 'lost' && place && { place }),
        };
      }),
    );
  const findFate = indexFates(seriesCells);
  const describe = (cell: WorkCell): CausedCell => {
    const { atUs, count, example, publisher, group, carrier, place } = cell;
    const { queue, reason } = group;
    const consumers = group.by ?? group.consumers;
    const outcome = classifyGroup(group, messages);
    const kind = (outcome === 'duplicates' ? 'duplicated' : outcome) as TimelineKind;
    const hasFate =
      kind === 'lost' || kind === 'duplicated' || reason === 'nacked' || reason === 'unconfirmed';
    const fate = hasFate ? findFate(cell) : undefined;
    const consumer = consumers.length === 1 ? consumers[0]! : (fate?.client ?? '');
    const isMissed = kind === 'lost' && reason === 'unroutable';
    const [sentence = '', hazard = ''] = REASONS[isMissed ? 'missed' : reason] ?? [];
    const own = hasFate && carrier ? causeIndex.find(group, carrier) : undefined;
    const cause = own ??
      fate?.cause ?? {
        sentence: sentence.replace('{queue}', () => queue),
        hazard,
        ofAnyQueue: reason,
      };
    const client = CONSUMER_KINDS.includes(kind) ? consumer : publisher;
    return {
      kind,
      atUs,
      count,
      queue,
      client,
      example,
      cause,
      ...(place && cell.kind === 'gone' && { place }),
    };
  };
  const redeliveries = seriesCells.filter(({ kind }) => kind === 'redelivered');
  const describeStuck = (group: JobGroup, count: number): CausedCell => {
    const { from, queue, publishers, first } = group;
    const fate = seriesCells.find((cell) => cell.cause?.outcome === 'stuck' && cell.queue === queue);
    return {
      kind: 'stuck',
      atUs: Math.round(from * 1_000_000),
      count,
      queue,
      client: publishers[0] ?? '',
      example: first,
      cause: fate?.cause ?? {
        sentence: 'The messages were still waiting at the end, with no sign of catching up',
      },
    };
  };
  const buildLanes = (isFurther: boolean, others: readonly CausedCell[]) => {
    const own = workCells.filter((cell) => cell.isFurther === isFurther);
    const stuck = listStuckGroups({ work, messages })
      .map((group) => describeStuck(group, isFurther ? group.jobs - group.messages : group.messages))
      .filter(({ count }) => count > 0);
    return {
      cells: compact([
        ...own.filter(({ kind }) => kind !== 'gone_published').map(describe),
        ...stuck,
        ...others,
      ]),
      published: compact(own.filter(({ kind }) => kind === 'gone_published').map(describe)),
    };
  };
  const [first, further] = [buildLanes(false, redeliveries), buildLanes(true, [])];
  return { ...first, ...(further.cells.length > 0 && { further }), causes };
}

/** The cause of jobs for which the ledger of messages has none. */
const REASONS: Partial<Record<JobReason | 'missed', readonly [sentence: string, hazard?: string]>> = {
  lost: ['A failure destroyed the messages before they were processed'],
  missed: ['The broker had no route to their queue when the messages arrived', 'HAZ-1'],
  unroutable: ['The broker discarded messages that matched no binding', 'HAZ-1'],
  dead_letter_unroutable: ['Queue "{queue}" dead-lettered messages to no queue'],
  dead_letter_cycle: ['Queue "{queue}" dropped messages to break a dead-letter cycle'],
  misrouted: ['Messages left "{queue}" for a queue that serves other consumers'],
  expired: ['Queue "{queue}" dropped messages that had expired', 'HAZ-26'],
  dropped_by_limit: ['Queue "{queue}" dropped messages to stay within its length limit', 'HAZ-26'],
  dropped_by_delivery_limit: [
    'Queue "{queue}" dropped messages that had reached the delivery limit',
    'HAZ-28',
  ],
  rejected: ['Queue "{queue}" dropped messages that a consumer had rejected without requeueing', 'HAZ-68'],
  purged: ['Queue "{queue}" dropped messages when it was purged or deleted', 'HAZ-29'],
  discarded: ['A consumer of "{queue}" acknowledged messages without processing them'],
  skipped: ['A consumer of "{queue}" continued after these messages'],
  set_aside: ['The messages were moved to "{queue}", which nobody consumes'],
  circling: ['Every attempt to process the messages has failed. They are drawn at the time of their publish'],
  unsent: ['The publisher could not send the messages when they were due'],
  blocked: ['An alarm kept the broker from reading the messages'],
  nacked: ['The broker refused the messages'],
  returned: ['The broker returned the messages as unroutable'],
  unconfirmed: ['The broker never confirmed the messages'],
  timed_out: ['The calls got no reply in time. They are drawn at the time of their request'],
  call_failed: ["The calls failed with the caller's connection"],
  processed: ['A consumer succeeded with the messages more than once'],
};

/** Returns a function that finds the fate of the messages that the same queue lost or repeated with some jobs. */
function indexFates(cells: readonly SeriesCell[]): (cell: WorkCell) => SeriesCell | undefined {
  const nameLane = (isRepeat: boolean, queue: string, publisher: string): string =>
    isRepeat ? `repeat ${queue}` : `loss ${queue} ${publisher}`;
  const explained = cells.filter(({ kind, cause }) => kind !== 'redelivered' && cause !== null);
  const lanes = groupBy(
    explained.toSorted((a, b) => a.atUs - b.atUs),
    ({ kind, queue, client }) => nameLane(kind === 'duplicated', queue, client),
  );
  return ({ kind, atUs, publisher, group }) => {
    const lane = lanes.get(nameLane(kind === 'repeated', group.queue, publisher)) ?? [];
    let low = 0;
    let high = lane.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (atUs - lane[middle]!.atUs > lane[middle + 1]!.atUs - atUs) low = middle + 1;
      else high = middle;
    }
    const nearest = lane[low];
    return nearest && Math.abs(nearest.atUs - atUs) < INSTANT_US ? nearest : undefined;
  };
}

function limitCells(all: readonly TimelineCell[]): readonly TimelineCell[] {
  let cells = all;
  const lastUs = cells.reduce((last, { atUs }) => Math.max(last, atUs), 0);
  for (let widthUs = 200_000; cells.length > CELLS_MAX && widthUs < lastUs / 4; widthUs *= 2)
    cells = mergeCells(cells, widthUs);
  return cells;
}

function mergeCells(cells: readonly TimelineCell[], widthUs: number): TimelineCell[] {
  const byBin = new Map<string, TimelineCell>();
  for (const cell of cells) {
    const { kind, atUs, cause, client, queue, place } = cell;
    const key = [kind, Math.floor(atUs / widthUs), cause, client, queue, place?.node, place?.isInFlight].join(
      ' ',
    );
    const known = byBin.get(key);
    byBin.set(key, known === undefined ? cell : { ...known, count: known.count + cell.count });
  }
  return [...byBin.values()];
}
