/**
 * Follows a message through retries and services. Each copy or output that a consumer publishes is a new message to the
 * broker, and one leg of the trace.
 */
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { type DecodedFlow, findMessage } from '../data/flow.ts';

/** Unlimited retries and loops of services have no end, so a trace keeps this many legs at each of its ends. */
const END_LEGS = 10;

const successorsByFlow = new WeakMap<DecodedFlow, ReadonlyMap<number, readonly number[]>>();

/** The message in response to which this one was published; -1 if the page has none. */
function findPredecessor(flow: DecodedFlow, message: number): number {
  const cause = flow.others.get(flow.start[message]!);
  return cause === undefined ? -1 : findMessage(flow, ...cause);
}

/** The messages that consumers published in response to this one, in order of time. */
export function listSuccessors(flow: DecodedFlow, message: number): readonly number[] {
  if (!successorsByFlow.has(flow)) successorsByFlow.set(flow, indexSuccessors(flow));
  const getStartUs = (each: number): number => flow.timesUs[flow.start[each]!]!;
  return (successorsByFlow.get(flow)!.get(message) ?? []).toSorted((a, b) => getStartUs(a) - getStartUs(b));
}

function indexSuccessors(flow: DecodedFlow): ReadonlyMap<number, readonly number[]> {
  const successors = new Map<number, number[]>();
  for (let message = 0; message < flow.messages; message += 1) {
    const predecessor = findPredecessor(flow, message);
    if (predecessor !== -1) getOrInsert(successors, predecessor, () => []).push(message);
  }
  return successors;
}

/** True for a copy for a retry or an error queue, as opposed to an original message or the output of a service. */
export function isRepublishedCopy(flow: DecodedFlow, message: number): boolean {
  return flow.kinds[flow.coursesOf[flow.course[message]!]![0]!]!.record === 'republished';
}

/** The original message and all that follow from it, one branch after another. `message` is always among them. */
export function listLegs(
  flow: DecodedFlow,
  message: number,
): { readonly legs: readonly number[]; readonly omitted: number } {
  let original = message;
  while (findPredecessor(flow, original) !== -1) original = findPredecessor(flow, original);
  const all: number[] = [];
  const pending = [original];
  while (pending.length > 0) {
    const leg = pending.pop()!;
    all.push(leg);
    pending.push(...listSuccessors(flow, leg).toReversed());
  }
  const legs = all.filter((leg, nth) => leg === message || nth < END_LEGS || nth >= all.length - END_LEGS);
  return { legs, omitted: all.length - legs.length };
}
