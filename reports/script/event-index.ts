/** All events of a run in columns and buckets of time, so that a window of a million is counted in milliseconds. */
import type { EventRows } from '../../sim/output/report-data/format/run-report.ts';
import type { DecodedFlow } from '../data/flow.ts';
import { readEvent } from '../trace/events.ts';

/** The classes of events. Each class has its own shape in the chart. */
export const CLASSES = ['fault', 'cluster', 'queue', 'client', 'impact', 'message'] as const;
export type EventClass = (typeof CLASSES)[number];

/** A kind of event: events that differ only in their time and message. */
export interface IndexedKind {
  readonly record: string;
  readonly place: string;
  readonly queue: string;
  readonly eventClass: EventClass;
}

const FAULTS: readonly string[] = ['fault_began', 'fault_ended', 'operator', 'phase'];
const PROBLEM_RECORDS: readonly string[] = [
  'copy_destroyed',
  'copy_ended',
  'delivery_lost',
  'publish_dropped',
  'publish_refused',
  'unroutable',
  'nacked',
  'returned',
];
const BUCKETS = 8_192;

export class EventIndex {
  readonly kinds: readonly IndexedKind[];
  readonly total: number;
  readonly endUs: number;
  /** The times of the events, sorted by bucket. Within a bucket they have no order. */
  private readonly timesUs: Float64Array;
  private readonly kindOf: Int32Array;
  /** The source of each event: the index of a message, or -1 minus the row of an event of the cluster. */
  private readonly sources: Int32Array;
  private readonly bucketStart = new Int32Array(BUCKETS + 1);
  private readonly bucketUs: number;

  constructor(events: EventRows, flow: DecodedFlow, endUs: number) {
    const steps = flow.timesUs.length;
    this.total = steps + events.rows.length;
    // The end of a window does not belong to it, so one microsecond is added to include the last events.
    this.endUs = endUs + 1;
    this.bucketUs = this.endUs / BUCKETS;
    this.timesUs = new Float64Array(this.total);
    this.kindOf = new Int32Array(this.total);
    this.sources = new Int32Array(this.total);
    const kinds: IndexedKind[] = flow.kinds.map(({ record, node, queue }) => ({
      record,
      place: node,
      queue,
      eventClass: PROBLEM_RECORDS.includes(record) ? 'impact' : 'message',
    }));
    const rowKinds = collectRowKinds(events, kinds);
    this.kinds = kinds;
    this.lay(events, flow, rowKinds);
  }

  /** Calls a function for each event in [fromUs, toUs) whose kind passes. */
  scan(
    fromUs: number,
    toUs: number,
    passes: Uint8Array,
    visit: (timeUs: number, kind: number, source: number) => void,
  ): void {
    const { timesUs, kindOf, sources, bucketStart } = this;
    const end = bucketStart[this.findBucket(toUs) + 1]!;
    for (let at = bucketStart[this.findBucket(fromUs)]!; at < end; at += 1) {
      const timeUs = timesUs[at]!;
      if (timeUs >= fromUs && timeUs < toUs && passes[kindOf[at]!] === 1)
        visit(timeUs, kindOf[at]!, sources[at]!);
    }
  }

  /** The first `max` events of the window, in the order of time. */
  first(fromUs: number, toUs: number, passes: Uint8Array, max: number): IndexedEvent[] {
    const found: IndexedEvent[] = [];
    const last = this.findBucket(toUs);
    for (let bucket = this.findBucket(fromUs); bucket <= last && found.length < max; bucket += 1) {
      const from = Math.max(fromUs, bucket * this.bucketUs);
      const to = bucket === last ? toUs : Math.min(toUs, (bucket + 1) * this.bucketUs);
      const own: IndexedEvent[] = [];
      this.scan(from, to, passes, (timeUs, kind, source) => own.push({ timeUs, kind, source }));
      found.push(...own.toSorted((a, b) => a.timeUs - b.timeUs || compareWriteOrder(a, b)));
    }
    return found.slice(0, max);
  }

  private findBucket(us: number): number {
    return Math.max(0, Math.min(BUCKETS - 1, Math.floor(us / this.bucketUs)));
  }

  private lay(events: EventRows, flow: DecodedFlow, rowKinds: readonly number[]): void {
    const { bucketStart, timesUs, kindOf, sources } = this;
    const counts = new Int32Array(BUCKETS);
    for (let at = 0; at < flow.timesUs.length; at += 1) counts[this.findBucket(flow.timesUs[at]!)]! += 1;
    for (const [timeUs = 0] of events.rows) counts[this.findBucket(timeUs)]! += 1;
    for (let bucket = 0; bucket < BUCKETS; bucket += 1)
      bucketStart[bucket + 1] = bucketStart[bucket]! + counts[bucket]!;
    const next = bucketStart.slice();
    const put = (timeUs: number, kind: number, source: number): void => {
      const bucket = this.findBucket(timeUs);
      const at = next[bucket]!;
      next[bucket] = at + 1;
      timesUs[at] = timeUs;
      kindOf[at] = kind;
      sources[at] = source;
    };
    events.rows.forEach(([timeUs = 0], row) => put(timeUs, rowKinds[row]!, -1 - row));
    for (let message = 0; message < flow.messages; message += 1) {
      const kinds = flow.coursesOf[flow.course[message]!] ?? new Int32Array(0);
      const start = flow.start[message]!;
      for (let nth = 0; nth < kinds.length; nth += 1) put(flow.timesUs[start + nth]!, kinds[nth]!, message);
    }
  }
}

export interface IndexedEvent {
  readonly timeUs: number;
  readonly kind: number;
  readonly source: number;
}

/** The order of events at the same moment: events of the cluster by row, then steps of messages. */
function compareWriteOrder(a: IndexedEvent, b: IndexedEvent): number {
  return a.source < 0 && b.source < 0 ? b.source - a.source : a.source - b.source;
}

/** Adds the kinds of the cluster's events to `kinds`. Returns the kind of each row. */
function collectRowKinds(events: EventRows, kinds: IndexedKind[]): number[] {
  const known = new Map<string, number>();
  return events.rows.map((_, row) => {
    const { record, place, queue } = readEvent(events, row);
    const key = JSON.stringify([record, place, queue]);
    let kind = known.get(key);
    if (kind === undefined) {
      kind = kinds.push({ record, place, queue, eventClass: classifyEvent(record, queue) }) - 1;
      known.set(key, kind);
    }
    return kind;
  });
}

function classifyEvent(record: string, queue: string): EventClass {
  if (FAULTS.includes(record)) return 'fault';
  if (queue !== '' && !record.startsWith('consumer_')) return 'queue';
  return /^(connection|channel|consumer|client|publish|proxy|amqp)_/.test(record) ? 'client' : 'cluster';
}
