/** Finds messages among those that a report traces. It does not use the page, so tests need none. */
import { deliveryOutcomes } from '../../sim/analysis/result/delivery-outcomes.ts';
import type { FlowFate, TimelineCell } from '../../sim/output/report-data/format/run-report.ts';
import type { OutcomeRange } from '../../sim/analysis/result/outcome-rows.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { findMessage, findMessageFrom, type DecodedFlow } from '../data/flow.ts';
import type { TimeRange } from '../outcomes/time-range.ts';

/** The name of a message: `shop-17`. */
export function formatMessageId(flow: DecodedFlow, message: number): string {
  return `${flow.publishers[flow.publisher[message]!] ?? '?'}-${flow.sequence[message]}`;
}

/** The message with this id; -1 if the page does not have it. */
export function findMessageById(flow: DecodedFlow, id: string): number {
  const dash = id.lastIndexOf('-');
  const publisher = flow.publishers.indexOf(id.slice(0, dash));
  const sequence = id.slice(dash + 1);
  return publisher === -1 || !/^\d{1,15}$/.test(sequence)
    ? -1
    : findMessage(flow, publisher, Number(sequence));
}

export function isAmong(flow: DecodedFlow, message: number, ranges: FlowFate['ranges']): boolean {
  const own = flow.publisher[message]!;
  const number = flow.sequence[message]!;
  return ranges.some(([publisher, from, to]) => publisher === own && from <= number && number < to);
}

export function findFates(flow: DecodedFlow, message: number): FlowFate[] {
  return flow.fates.filter(({ ranges }) => isAmong(flow, message, ranges));
}

/** The traced messages among these ranges of IDs. */
export function findTraced(flow: DecodedFlow, ranges: readonly OutcomeRange[]): ReadonlySet<number> {
  const found = new Set<number>();
  for (const { prefix, first, step, messages } of ranges) {
    const publisher = flow.publishers.indexOf(prefix.slice(0, -1));
    if (publisher === -1) continue;
    for (const message of listMessages(flow, {
      ranges: [[publisher, first, first + (messages - 1) * step + 1]],
    }))
      if ((flow.sequence[message]! - first) % step === 0) found.add(message);
  }
  return found;
}

export function hasStepWithin(flow: DecodedFlow, message: number, { fromUs, toUs }: TimeRange): boolean {
  return flow.timesUs
    .subarray(flow.start[message], flow.start[message + 1])
    .some((us) => us >= fromUs && us <= toUs);
}

/**
 * The first message to show: one with the worst outcome, or else a typical one. `cells` are those of the lanes, which
 * also know the outcomes that have no fate. Null if the page has no message.
 */
export function pickFirstMessage(
  flow: DecodedFlow,
  cells: readonly TimelineCell[],
): { readonly message: number; readonly isAffected: boolean } | null {
  const listWithFate = (outcome: FlowFate['outcome']): number[] =>
    flow.fates
      .filter((fate) => fate.outcome === outcome)
      // Confirmed messages come first, because the broker had promised to keep them.
      .toSorted((a, b) => Number(b.confirmed > 0) - Number(a.confirmed > 0))
      .flatMap((fate) => {
        const [first] = listMessages(flow, fate);
        return first ?? [];
      });
  const listExamples = (outcome: string): number[] =>
    cells
      .filter(({ kind }) => kind === (outcome === 'duplicates' ? 'duplicated' : outcome))
      .map(({ example }) => findMessageById(flow, example));
  const message = [
    ...listWithFate('lost').filter((each) => isAmong(flow, each, flow.lost ?? [])),
    ...jobOutcomes.flatMap(listExamples),
    ...deliveryOutcomes.flatMap(listWithFate),
  ].find((each) => each !== -1);
  if (message !== undefined) return { message, isAffected: true };
  if (flow.messages === 0) return null;
  const isPlain = flow.coursesOf.map(
    (kinds) => kinds.filter((kind) => flow.kinds[kind]!.record === 'delivered').length === 1,
  );
  return {
    message: Math.max(
      0,
      flow.course.findIndex((course) => isPlain[course]!),
    ),
    isAffected: false,
  };
}

function* listMessages(flow: DecodedFlow, { ranges }: Pick<FlowFate, 'ranges'>): Iterable<number> {
  for (const [publisher, from, to] of ranges) {
    const end = flow.publisherStart[publisher + 1] ?? 0;
    for (let at = findMessageFrom(flow, publisher, from); at < end && flow.sequence[at]! < to; at += 1)
      yield at;
  }
}
