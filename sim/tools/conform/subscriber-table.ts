/** What each subscriber received and lost, real beside simulated. */
import { type Blocks, column, group, paragraph, table } from '../../output/document/blocks.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatNounWithNames, formatNumber } from '../../text/phrases.ts';
import type { ComparedTimelines } from './compared-lanes.ts';
import type { QueueTotals, UnknownLoss } from './conformance/timelines.ts';
import { listSubscribers } from './queue-losses.ts';

const HEADINGS = ['subscriber', 'queue', 'received: real', 'simulated', 'lost: real', 'simulated'];

export const DOUBTS: Readonly<Record<UnknownLoss, string>> = {
  routes: 'the bindings do not show all that should arrive, as with dead letters and shovels',
  unread: 'what was left at the end was not read',
  queue_down: 'a queue was down at the end, and may still hold messages',
  temporary: 'the queue or its binding only exists for part of the run',
  removed: 'a limit, a TTL or a step can remove messages on purpose',
};

/** With one queue, the other tables have all of this. */
export function describeSubscribers({ scenario, real, seeds }: ComparedTimelines): Blocks {
  const simulated = groupBy(
    seeds.flatMap(({ timelines }) => timelines.queues ?? []),
    ({ queue }) => queue,
  );
  if (simulated.size < 2) return [];
  const recorded = real.flatMap(({ queues }) => queues ?? []);
  if (recorded.length === 0)
    return [
      paragraph(
        'What each subscriber lost is unknown: this recording has no totals by queue. It counts a message as kept if any queue had it.',
      ),
    ];
  const subscribers = listSubscribers(scenario);
  const rows = [...groupBy(recorded, ({ queue }) => queue)].map(([queue, runs]) => {
    const sides = [runs, simulated.get(queue) ?? []];
    return [
      [...(subscribers.get(queue) ?? ['(none)'])].join(', '),
      queue,
      ...sides.map((side) => formatCounts(side.map(({ received }) => received))),
      ...sides.map((side) => formatCounts(side.map(({ lost }) => lost))),
    ];
  });
  const columns = HEADINGS.map((heading) => column('text', heading));
  return [group(table(columns, rows)), group(describeDoubts(recorded))];
}

function describeDoubts(totals: readonly QueueTotals[]): Blocks {
  return Object.entries(DOUBTS).flatMap(([doubt, text]) => {
    const queues = new Set(totals.filter(({ unknown }) => unknown === doubt).map(({ queue }) => queue));
    return queues.size === 0
      ? []
      : [
          paragraph(
            `The real losses from ${formatNounWithNames('queue', [...queues])} are unknown: ${text}.`,
          ),
        ];
  });
}

function formatCounts(counts: readonly (number | undefined)[]): string {
  const known = counts.filter((count) => count !== undefined);
  if (known.length === 0) return 'unknown';
  const range = [...new Set([Math.min(...known), Math.max(...known)])]
    .map((end) => formatNumber(end))
    .join('..');
  return known.length < counts.length ? `${range} or unknown` : range;
}
