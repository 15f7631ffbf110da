/** The key events that count messages: a line for each burst of an outcome and cause. A page redoes them to filter. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { type Burst, cutBursts, isInstant } from '../../../analysis/result/bursts.ts';
import {
  formatCounted,
  formatMoment,
  formatNounWithNames,
  formatNumber,
  quote,
  quoteFew,
  list,
} from '../../../text/phrases.ts';
import type { Vocabulary } from '../../words/vocabulary.ts';
import type {
  CountedMessages,
  MessageTimelines,
  TimelineCause,
  TimelineCell,
  TimelineKind,
  TimelineStep,
  RowGroup,
} from './run-report.ts';
import { LANE_TITLES, nameLane } from './result-lanes.ts';
import { QUEUES_NAMED_MAX } from '../../../analysis/result/substantial.ts';

const FATES_MAX = 4;
/** Lines for the later bursts of all fates together. A fate with more bursts shows its first, and sums up. */
const LATER_BURSTS_MAX = 4;

export interface DamageCells extends Pick<MessageTimelines, 'cells' | 'causes'> {
  readonly groups: readonly Pick<RowGroup, 'kind' | 'queue' | 'publisher' | 'confirmed' | 'furtherUnder'>[];
}

/** The cells of one outcome, whose causes differ at most in their queue. */
export interface CausedCells extends CountedMessages {
  readonly kind: TimelineKind;
  readonly causes: readonly number[];
  readonly cause: TimelineCause;
  readonly cells: readonly TimelineCell[];
  readonly count: number;
}

export interface FateEvent extends Pick<TimelineStep, 'timeUs' | 'sentence' | 'plainSentence' | 'because'> {
  readonly counts: CountedMessages;
}

/** The worst outcome first, and then the largest cause. */
export function groupByCause({
  cells,
  causes,
}: Pick<MessageTimelines, 'cells' | 'causes'>): readonly CausedCells[] {
  const order = Object.keys(LANE_TITLES);
  const keys = causes.map(({ rule, ofAnyQueue, sentence }) => `${rule} ${ofAnyQueue ?? sentence}`);
  return [...groupBy(cells, ({ kind, cause }) => `${kind} ${keys[cause]}`).values()]
    .map((own) => ({
      kind: own[0]!.kind,
      cause: joinCauses(own, causes),
      causes: [...keys.keys()].filter((nth) => keys[nth] === keys[own[0]!.cause]),
      cells: own,
      count: own.reduce((sum, { count }) => sum + count, 0),
    }))
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind) || b.count - a.count);
}

/** The cause of the first cell names only its own queue. */
function joinCauses(cells: readonly TimelineCell[], causes: readonly TimelineCause[]): TimelineCause {
  const first = cells[0]!;
  const own = causes[first.cause]!;
  const others = cells.filter(
    ({ cause, queue }) => cause !== first.cause && ![first.queue, ''].includes(queue),
  );
  if (others.length === 0) return own;
  const queues = [...new Set(others.map(({ queue }) => queue))];
  const place =
    queues.length > QUEUES_NAMED_MAX
      ? formatCounted(queues.length, 'other queue')
      : formatNounWithNames('queue', queues);
  return { ...own, sentence: `${own.sentence} (likewise in ${place})` };
}

/** From the first message of the cells to the last. */
export function spanCells(cells: readonly TimelineCell[]): {
  readonly fromUs: number;
  readonly toUs: number;
} {
  return {
    fromUs: cells.reduce((first, { atUs }) => Math.min(first, atUs), Infinity),
    toUs: cells.reduce((last, { atUs, lastUs = atUs }) => Math.max(last, lastUs), 0),
  };
}

export function describeFates(table: DamageCells, words: Vocabulary): readonly FateEvent[] {
  let linesLeft = LATER_BURSTS_MAX;
  return groupByCause(table)
    .slice(0, FATES_MAX)
    .flatMap(({ kind, causes, cells, count }) => {
      const bursts = cutBursts(cells.map((cell) => ({ ...cell, untilUs: cell.lastUs })));
      const shown = bursts.length - 1 <= linesLeft ? bursts : bursts.slice(0, 1);
      linesLeft -= shown.length - 1;
      const total = `${formatNumber(count)} in total${shown === bursts ? '' : ` by ${formatEnd(bursts.at(-1)!)}`}`;
      return shown.map((burst, nth) => {
        const { example } = burst.cells[0]!;
        const { hazard, rule, sentence } = joinCauses(burst.cells, table.causes);
        const name = hazard || rule;
        const what = describeBurst(burst, table, words);
        const place = bursts.length === 1 ? '' : `: burst ${nth + 1} of ${bursts.length}, ${total}`;
        return {
          timeUs: burst.fromUs,
          sentence: `${what}${name && ` (${name})`}${place}`,
          plainSentence: what + place,
          because: { hazard, rule, sentence, message: example },
          counts: { kind, causes, ...(bursts.length > 1 && spanCells(burst.cells)) },
        };
      });
    });
}

function formatEnd({ toUs }: Burst<TimelineCell>): string {
  return formatMoment(toUs / 1_000_000);
}

/** The verbs of outcomes that are stated when they happened. Others are stated at the publish. */
const VERBS: Readonly<Partial<Record<TimelineKind, string>>> = {
  lost: 'lost',
  dropped: 'dropped',
  parked: 'parked',
  duplicated: 'processed again',
  'never sent': 'never sent',
};

function describeBurst(burst: Burst<TimelineCell>, { groups }: DamageCells, words: Vocabulary): string {
  const { cells, count } = burst;
  const { kind } = cells[0]!;
  const period = isInstant(burst) ? '' : ` between now and ${formatEnd(burst)}`;
  const queues = [...new Set(cells.map(({ queue }) => queue))].filter((queue) => queue !== '');
  const place =
    queues.length > QUEUES_NAMED_MAX ? formatCounted(queues.length, 'queue') : list(queues.map(quote));
  if (kind === 'redelivered')
    return `${formatCounted(count, 'redelivery', 'redeliveries')} from ${place}${period}`;
  const own = [...new Set(cells.flatMap(({ group = -1 }) => groups[group] ?? []))];
  // If subscribers share the messages, the line names the publishers, as a cell has only one queue.
  const isShared = groups.some(
    (other) =>
      other.kind === kind &&
      other.furtherUnder.length > 0 &&
      !queues.includes(other.queue) &&
      own.some(({ publisher }) => publisher === other.publisher),
  );
  const owner =
    isShared || queues.length === 0
      ? ` from ${quoteFew([...new Set(own.map(({ publisher }) => publisher))], 'publishers')}`
      : ` for ${place}`;
  const isConfirmed = kind === 'lost' && own.every(({ confirmed }) => confirmed);
  const what = formatCounted(count, isConfirmed ? 'confirmed message' : 'message') + owner;
  if (VERBS[kind] !== undefined) return `${what} ${count === 1 ? 'is' : 'are'} ${VERBS[kind]}${period}`;
  const outcome = kind === 'failed calls' ? 'without a reply' : nameLane(kind, words).toLowerCase();
  const published = kind === 'stuck' ? 'the oldest published now' : `published${period || ' now'}`;
  return `${what}, ${published}, ${count === 1 ? 'ends' : 'end'} up ${outcome}`;
}
