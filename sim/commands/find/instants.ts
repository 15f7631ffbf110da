/**
 * Finds moments of a run at which something is in a special state: a message between two copies, a write that is not on
 * disk yet, a running synchronisation. The state of a message is the set of its steps so far, whatever the record types
 * are. Equal queues count as one queue, and equal messages as one message. So a fault at one instant of each kind of
 * state stands for all other instants of that kind.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Journal, RecordType } from '../../kernel/journal.ts';

/** Number of intervals that are stored for each state. With several intervals, one instant can serve several states. */
const INTERVALS_KEPT = 12;
/** Number of messages that are watched. Later messages show nothing new, and a long run has millions. */
const MESSAGES_WATCHED = 20_000;

interface TimeInterval {
  readonly fromUs: number;
  readonly toUs: number;
}

interface MessageState {
  /** Numbers of the message's steps so far, ascending. */
  behind: readonly number[];
  sinceUs: number;
}

/** Collects states from the journal of a run, from its beginning on. */
export class Instants {
  private readonly intervals = new Map<string, TimeInterval[]>();
  private readonly messages = new Map<string, MessageState>();
  private readonly steps = new Map<string, number>();
  private readonly columns = new Map<RecordType, Columns>();
  private lastChange: { readonly kind: string; readonly atUs: number } | null = null;

  /**
   * `classifyQueue` returns the same class for queues that are alike. States that began before `fromUs` belong to the
   * start of the run and are ignored.
   */
  constructor(
    private readonly journal: Journal,
    private readonly fromUs: number,
    private readonly classifyQueue: (queue: string) => string,
  ) {
    journal.onAny((type, { timeUs, slots }) => this.onRecord(type, timeUs, slots));
  }

  /** The fewest moments that meet each kind of state once, found step by step; in the order of time. */
  choose(untilUs: number): readonly number[] {
    const kinds = [...this.intervals.values()]
      .map((all) => all.filter(({ toUs }) => toUs <= untilUs))
      .filter((all) => all.length > 0);
    const candidates = [...new Set(kinds.flat().map(({ fromUs, toUs }) => Math.floor((fromUs + toUs) / 2)))];
    const meets = (atUs: number, all: readonly TimeInterval[]): boolean =>
      all.some(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
    const chosen: number[] = [];
    for (let left = kinds; left.length > 0;) {
      const counts = candidates.map((atUs) => left.filter((all) => meets(atUs, all)).length);
      const best = candidates[counts.indexOf(Math.max(...counts))]!;
      chosen.push(best);
      left = left.filter((all) => !meets(best, all));
    }
    return chosen.toSorted((a, b) => a - b);
  }

  private onRecord(type: RecordType, timeUs: number, slots: readonly number[]): void {
    const columns = getOrInsert(this.columns, type, () => mapColumns(type));
    if (columns.message === null) return this.onClusterRecord(type, timeUs);
    const id = `${slots[columns.message]}/${slots[columns.message + 1]}`;
    const known = this.messages.get(id);
    if (known === undefined && this.messages.size >= MESSAGES_WATCHED) return;
    if (known !== undefined) this.add(known.behind.join(' '), known.sinceUs, timeUs);
    const step = this.identifyStep(type, columns, slots);
    this.messages.set(id, {
      behind: [...(known?.behind ?? []), step].toSorted((a, b) => a - b),
      sinceUs: timeUs,
    });
  }

  /** Handles a record about nodes, queues or clients. The time until the next such record is a state too. */
  private onClusterRecord(type: RecordType, timeUs: number): void {
    if (uneventful.has(type.name)) return;
    if (this.lastChange !== null) this.add(this.lastChange.kind, this.lastChange.atUs, timeUs);
    this.lastChange = { kind: type.name, atUs: timeUs };
  }

  private add(kind: string, fromUs: number, toUs: number): void {
    if (fromUs < this.fromUs || toUs <= fromUs) return;
    const known = getOrInsert(this.intervals, kind, () => []);
    if (known.length < INTERVALS_KEPT) known.push({ fromUs, toUs });
  }

  private identifyStep(type: RecordType, { queue, others }: Columns, slots: readonly number[]): number {
    const text = (slot: number): string => this.journal.text(slots[slot]!);
    const words = [
      type.name,
      ...others.map(text),
      ...(queue === null ? [] : [this.classifyQueue(text(queue))]),
    ];
    return getOrInsert(this.steps, words.join(' '), () => this.steps.size);
  }
}

function mapColumns(type: RecordType): Columns {
  let message: number | null = null;
  let queue: number | null = null;
  const others: number[] = [];
  let slot = 0;
  for (const field of type.fields) {
    if (field.type === 'message') message ??= slot;
    else if (field.name === 'queue') queue = slot;
    else if (DISTINGUISHING_FIELDS.has(field.name)) others.push(slot);
    slot += field.type === 'message' ? 2 : 1;
  }
  return { message, queue, others };
}

/** Positions of the slots of a record that matter. */
interface Columns {
  readonly message: number | null;
  readonly queue: number | null;
  readonly others: readonly number[];
}

/** The fields that distinguish kinds of steps. Names of nodes and clients are left out. */
const DISTINGUISHING_FIELDS: ReadonlySet<string> = new Set(['role', 'how', 'reason', 'why']);

/** Records that come all the time and change nothing. */
const uneventful: ReadonlySet<string> = new Set([
  'queue_depth',
  'phase',
  'busy_dist_port',
  'setting_read',
  'cause_added',
  'wait_began',
  'wait_ended',
]);
