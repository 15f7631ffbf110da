/**
 * Unpacks the steps of a run's messages into columns. `MessageFlow` in the ledger's contract describes the packed form.
 */
import {
  ByteReader,
  type MessageFlow,
  type FlowFate,
} from '../../sim/output/report-data/format/run-report.ts';

/** The flow without its bytes, which have an element of their own in the page. */
export type FlowHead = Omit<MessageFlow, 'bytes'>;

/** Refers to another message: the index of its publisher, and its number. */
export type OtherMessageRef = readonly [publisher: number, sequence: number];

export interface DecodedFlow extends FlowHead {
  readonly coursesOf: readonly Int32Array[];
  /** The publisher of each message. Messages of one publisher are contiguous, in the order of their numbers. */
  readonly publisher: Int32Array;
  readonly sequence: Float64Array;
  readonly course: Int32Array;
  /** The index in `timesUs` of each message's first step. One more entry holds the end of the last message. */
  readonly start: Int32Array;
  readonly timesUs: Float64Array;
  /** The other messages that steps refer to, by the step's index in `timesUs`. */
  readonly others: ReadonlyMap<number, OtherMessageRef>;
  /** The first message of each publisher that published, and one more entry for the end. */
  readonly publisherStart: readonly number[];
}

type FlowRanges = FlowFate['ranges'];

function mapRanges(head: FlowHead, change: (ranges: FlowRanges) => FlowRanges): FlowHead {
  const { fates, lost = [], repeated = [] } = head;
  return {
    ...head,
    fates: fates.map((fate) => ({ ...fate, ranges: change(fate.ranges) })),
    lost: change(lost),
    repeated: change(repeated),
  };
}

/** A scattered loss has thousands of ranges. Their gaps and sizes have fewer digits than their ends. */
export function packIdRanges(head: FlowHead): FlowHead {
  return mapRanges(head, (ranges) =>
    ranges.map(([publisher, from, to], nth) => [publisher, from - (ranges[nth - 1]?.[2] ?? 0), to - from]),
  );
}

export function unpackIdRanges(head: FlowHead): FlowHead {
  return mapRanges(head, (ranges) => {
    let to = 0;
    return ranges.map(([publisher, gap, size]) => [publisher, to + gap, (to += gap + size)]);
  });
}

/** Unpacks a flow. If the bytes end early, the messages up to that point are returned. */
export function unpackFlow(head: FlowHead, bytes: Uint8Array): DecodedFlow {
  const reader = new ByteReader(bytes);
  const coursesOf: Int32Array[] = [];
  for (let nth = 0; nth < head.courses; nth += 1) {
    const kinds = new Int32Array(reader.number());
    for (let step = 0; step < kinds.length; step += 1) kinds[step] = reader.number();
    coursesOf.push(kinds);
  }
  const refers = head.kinds.map((kind) => kind.refers === true);
  const publisher = new Int32Array(head.messages);
  const sequence = new Float64Array(head.messages);
  const course = new Int32Array(head.messages);
  const start = new Int32Array(head.messages + 1);
  // The number of steps in the head includes steps that were left out of messages, so this is an upper limit.
  const timesUs = new Float64Array(head.steps + head.messages);
  const others = new Map<number, OtherMessageRef>();
  const publisherStart: number[] = [0];
  let at = 0;
  let message = 0;
  while (message < head.messages && !reader.isAtEnd) {
    const count = reader.number();
    let number = -1;
    let begin = 0;
    for (let nth = 0; nth < count; nth += 1, message += 1) {
      number = nth === 0 ? reader.number() : number + 1 + reader.number();
      publisher[message] = publisherStart.length - 1;
      sequence[message] = number;
      const kinds = coursesOf[(course[message] = reader.number())] ?? new Int32Array(0);
      begin += reader.signed();
      let time = begin;
      for (let step = 0; step < kinds.length; step += 1) {
        if (step > 0) time += reader.number();
        if (refers[kinds[step]!] === true) others.set(at, [reader.number(), reader.number()]);
        timesUs[at] = time * head.quantumUs;
        at += 1;
      }
      start[message + 1] = at;
    }
    publisherStart.push(message);
  }
  return {
    ...head,
    coursesOf,
    publisher,
    sequence,
    course,
    start,
    timesUs: timesUs.subarray(0, at),
    others,
    publisherStart,
  };
}

/** The index of the message with this publisher and number; -1 if the flow does not have the message. */
export function findMessage(flow: DecodedFlow, publisher: number, sequence: number): number {
  const message = findMessageFrom(flow, publisher, sequence);
  const end = flow.publisherStart[publisher + 1] ?? 0;
  return message < end && flow.sequence[message] === sequence ? message : -1;
}

/** The index of the publisher's first message with at least this number, or else of the end of its messages. */
export function findMessageFrom(flow: DecodedFlow, publisher: number, sequence: number): number {
  let from = flow.publisherStart[publisher] ?? 0;
  let to = flow.publisherStart[publisher + 1] ?? 0;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (flow.sequence[middle]! < sequence) from = middle + 1;
    else to = middle;
  }
  return from;
}
