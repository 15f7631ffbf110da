/** Finds the periods in which two nodes served a queue of one name independently, whatever separated them. */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Leadership } from './fact.ts';
import type { History } from './history.ts';
import type { QueueHistory } from './queue-history.ts';
import { deriveSpans, type Span } from './spans.ts';
import { listLeadership } from './states.ts';

export interface SplitLeadership extends Span {
  readonly leaders: readonly string[];
}

/** A leader that is frozen, or is about to pause, does not serve a side of its own. */
export function servesOwnSide(history: History, name: string, timeUs: number): boolean {
  const node = history.node(name);
  return (
    node.at(timeUs) === 'running' &&
    node.outages.all.find(({ untilUs }) => untilUs > timeUs)?.how !== 'paused'
  );
}

/** In order of time. A replicated queue only counts if it was declared twice: a stale leader commits nothing. */
export function listSplitLeaderships(history: History, queue: QueueHistory): readonly SplitLeadership[] {
  const { type, replicas } = queue;
  if (replicas.claimants.all.length < 2) return [];
  if (type !== 'classic') {
    const [, later] = findNamesakes(history, queue);
    return later ? [{ leaders: replicas.leading(), fromUs: later.timeUs, untilUs: Infinity }] : [];
  }
  const periods = listLeadership(history, queue).filter(({ leaders }) => leaders.length > 1);
  const outages = [...new Set(periods.flatMap(({ leaders }) => leaders))].flatMap(
    (node) => history.node(node).outages.all,
  );
  return deriveSpans({ periods, outages }, (now) => {
    const leaders = (now.periods[0]?.leaders ?? []).filter(
      (node) => !now.outages.some((each) => each.node === node),
    );
    return leaders.length > 1 ? { leaders: leaders.toSorted() } : null;
  }).filter(
    ({ leaders, fromUs }) => leaders.filter((node) => servesOwnSide(history, node, fromUs)).length > 1,
  );
}

/**
 * The declarations of the queues of this name that have a leader at the end of the run, the earliest first. Empty
 * unless there are several.
 */
export function findNamesakes(history: History, queue: QueueHistory): readonly Leadership[] {
  const origins = queue.replicas
    .leading()
    .flatMap((node) => [...history.lineage(queue.leaderships.get(node)?.number ?? NO_RECORD)].at(-1) ?? [])
    .filter(({ how }) => how === 'declared');
  const distinct = [...new Set(origins)].toSorted((a, b) => a.number - b.number);
  return distinct.length > 1 ? distinct : [];
}
