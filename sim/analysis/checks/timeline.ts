/**
 * The timeline of the result: events of nodes, queues and clients, in the words that scenarios and the real cluster
 * share. The first 20,000 events are kept, and all are counted by kind. Events of single messages are added when the
 * ledger is closed.
 */
import type { History } from '../facts/cluster/history.ts';
import type { Journal } from '../../kernel/journal.ts';
import { teardownBegan } from '../../world/records/announcements.ts';
import { eventNames, isTrigger, type TriggerName } from '../../scenario/events/event-table.ts';
import { type EventValues, watchEvent } from '../../scenario/watch-event.ts';
import type { CauseGroup } from '../causes/messages/cause-tally.ts';
import type { MessageOutcome, TimelineEvent } from '../result/result.ts';
import { dateMessage, listGroupBursts } from '../causes/messages/group-bursts.ts';
import { MESSAGE_EVENTS_MAX } from '../causes/messages/message-series.ts';

/** Maximum number of events of nodes, queues and clients. */
export const EVENTS_KEPT = 20_000;

/** What the simulator itself provokes when it stops the links, closes the clients and drains the queues. */
const TEARDOWN_EFFECTS: ReadonlySet<TriggerName> = new Set([
  'link_terminated',
  'consumer_cancelled',
  'queue_down',
  'mirror_removed',
  'mirror_synchronised',
  'alarm_cleared',
  'connection_unblocked',
]);

const MESSAGE_EVENTS: ReadonlySet<string> = new Set(['message_lost', 'message_duplicated']);

export interface KeptEvent {
  readonly timeUs: number;
  readonly event: string;
  readonly fields: EventValues;
}

/** An `alarm_set` event of this time for each alarm that lasts. */
export function listStandingAlarms({ alarms }: History, timeUs: number): readonly KeptEvent[] {
  return alarms
    .lasting()
    .map(({ node, resource }) => ({ timeUs, event: 'alarm_set', fields: { node, resource } }));
}

export class Timeline {
  private readonly kept: KeptEvent[] = [];
  private readonly counts = new Map<string, number>();
  private bursts: readonly KeptEvent[] = [];

  /** Subscribes to every event. `earlier` has the events so far. The `expected` ones are kept beyond the limit. */
  constructor(
    journal: Journal,
    earlier: readonly KeptEvent[] = [],
    private readonly expected: readonly string[] = [],
  ) {
    for (const event of earlier) this.add(event);
    let isOver = false;
    journal.on(teardownBegan, () => {
      isOver = true;
    });
    for (const event of eventNames.filter(isTrigger))
      watchEvent(journal, event, (timeUs, fields) => {
        if (!isOver || !TEARDOWN_EFFECTS.has(event)) this.add({ timeUs, event, fields });
      });
  }

  get events(): readonly KeptEvent[] {
    return this.kept;
  }

  /** The number of times that an event happened, kept or not. */
  count(event: string): number {
    return this.counts.get(event) ?? 0;
  }

  /** Adds `message_lost` and `message_duplicated`. Call once. */
  addMessages(groups: readonly CauseGroup[]): void {
    for (const { cause, messages } of groups) {
      const event = toMessageEventName(cause.outcome);
      if (event !== null) this.counts.set(event, this.count(event) + messages);
    }
    this.kept.push(...listMessageEvents(groups));
    this.bursts = groups.flatMap(listBurstEvents);
    // Sorting is stable: events of one moment stay in the order in which they were written.
    this.kept.sort((a, b) => a.timeUs - b.timeUs);
  }

  /** The timeline as the result has it: with times in seconds, and one event for each burst of messages. */
  toJson(): TimelineEvent[] {
    return [...this.kept.filter(({ event }) => !MESSAGE_EVENTS.has(event)), ...this.bursts]
      .toSorted((a, b) => a.timeUs - b.timeUs)
      .map(({ timeUs, event, fields }) => ({ time: timeUs / 1_000_000, event, ...fields }));
  }

  private add(event: KeptEvent): void {
    this.counts.set(event.event, this.count(event.event) + 1);
    if (this.kept.length < EVENTS_KEPT || this.expected.includes(event.event)) this.kept.push(event);
  }
}

function toMessageEventName(outcome: MessageOutcome): 'message_lost' | 'message_duplicated' | null {
  if (outcome === 'lost') return 'message_lost';
  return outcome === 'duplicated' ? 'message_duplicated' : null;
}

function listBurstEvents(group: CauseGroup): readonly KeptEvent[] {
  const { outcome, hazard, rule } = group.cause;
  const event = toMessageEventName(outcome);
  if (event === null) return [];
  return listGroupBursts(group).map(({ fromUs, toUs, count, first }) => ({
    timeUs: fromUs,
    event,
    fields: { until: toUs / 1_000_000, count, id: first, queue: group.queue, hazard, rule },
  }));
}

/** The events of lost and repeated messages, each at its time in `series`. */
function listMessageEvents(groups: readonly CauseGroup[]): readonly KeptEvent[] {
  const events: KeptEvent[] = [];
  for (const { cause, queue, dated } of groups) {
    const { outcome, hazard, rule } = cause;
    const event = toMessageEventName(outcome);
    if (event === null) continue;
    // Each cause keeps at least one event. Otherwise, `never: true` would hold for a cause that follows a large one.
    const limit = Math.max(MESSAGE_EVENTS_MAX, events.length + 1);
    for (const range of dated) {
      const { publisher, from, count } = range;
      for (let sequence = from; sequence < from + count && events.length < limit; sequence += 1) {
        const fields = { id: publisher.formatName(sequence), queue, hazard, rule };
        events.push({ timeUs: dateMessage(range, sequence), event, fields });
      }
    }
  }
  return events;
}
