/**
 * The outcome of a run, defined by what both a real and a simulated cluster show at the end. A failure is a race, so
 * the two sides are compared by how often each outcome occurs.
 */
import { computeShareInterval, type Interval } from '../../../analysis/sweep/intervals.ts';
import type { QueueAtEnd } from '../../../analysis/result/result.ts';
import type { ComparedMetrics } from './match.ts';
import type { QueueTotals } from './timelines.ts';

export const CLUSTER_OUTCOMES = [
  'kept',
  'kept, partitioned',
  'queue down',
  'queue down, partitioned',
  'lost',
  'lost, partitioned',
] as const;

export type ClusterOutcome = (typeof CLUSTER_OUTCOMES)[number];

/** What one node reports at the end of a run. */
interface FinalNodeView {
  readonly state: string;
  /** Null if the node did not answer. */
  readonly partitions: readonly string[] | null;
  readonly queues: Readonly<
    Record<string, { readonly master: string | null; readonly state: QueueAtEnd['state'] }>
  >;
}

/**
 * - `queue down`: no node runs, or no node knows a running leader of some queue. Clients cannot tell what such a queue
 *   still holds, so this comes before `lost`.
 * - `lost`: the queues run, and `confirmedUnseen` counts a confirmed message that was neither delivered nor drained.
 * - `kept`: neither.
 *
 * `partitioned` is added if a node still reports a partition.
 */
export function classifyOutcome(confirmedUnseen: number, views: readonly FinalNodeView[]): ClusterOutcome {
  const running = views.filter(({ state }) => state === 'running');
  const queues = running.flatMap((view) => Object.entries(view.queues));
  const led = new Set(
    queues.filter(([, { master, state }]) => master !== null && isServing(state)).map(([name]) => name),
  );
  const isDown = running.length === 0 || queues.some(([name]) => !led.has(name));
  const ofMessages = confirmedUnseen > 0 ? 'lost' : 'kept';
  const fate = isDown ? 'queue down' : ofMessages;
  return running.some(({ partitions }) => (partitions ?? []).length > 0) ? `${fate}, partitioned` : fate;
}

/** A confirmed message that one queue lost makes the outcome `lost`, even if another queue had it. */
export function addQueueLosses(outcome: ClusterOutcome, queues: readonly QueueTotals[] = []): ClusterOutcome {
  if (queues.every(({ confirmed_lost: lost = 0 }) => lost === 0)) return outcome;
  if (outcome === 'kept') return 'lost';
  return outcome === 'kept, partitioned' ? 'lost, partitioned' : outcome;
}

/** A node monitor that does not answer may know of a partition: autoheal blocks it while it waits for the losers. */
export function measureEnding(
  outcome: ClusterOutcome,
  nodes: readonly Pick<FinalNodeView, 'state' | 'partitions'>[],
): ComparedMetrics {
  const isPartitioned = outcome.endsWith('partitioned');
  const haveAllAnswered = nodes.every(({ state, partitions }) => state !== 'running' || partitions !== null);
  return {
    ...((isPartitioned || haveAllAnswered) && { partitioned: Number(isPartitioned) }),
    queue_down: Number(outcome.startsWith('queue down')),
    nodes_down: nodes.filter(({ state }) => state !== 'running').length,
  };
}

/** In other states, a real cluster only reports that the queue is down. */
export function isServing(state: QueueAtEnd['state']): boolean {
  return state === 'running' || state === 'syncing';
}

export function isLossOutcome(outcome: ClusterOutcome): boolean {
  return outcome === 'lost' || outcome === 'lost, partitioned';
}

/** How often one outcome occurred on each side. */
export interface ComparedShare {
  readonly outcome: ClusterOutcome;
  readonly realRuns: number;
  readonly repeats: number;
  /** The 95 % interval of the real share. */
  readonly interval: Interval;
  readonly simulatedRuns: number;
  readonly seeds: number;
}

/** One entry for each outcome that either side had. */
export function compareOutcomes(
  real: readonly ClusterOutcome[],
  simulated: readonly ClusterOutcome[],
): readonly ComparedShare[] {
  return CLUSTER_OUTCOMES.flatMap((outcome) => {
    const realRuns = real.filter((one) => one === outcome).length;
    const simulatedRuns = simulated.filter((one) => one === outcome).length;
    if (realRuns + simulatedRuns === 0) return [];
    const interval = computeShareInterval(realRuns, real.length);
    return [{ outcome, realRuns, repeats: real.length, interval, simulatedRuns, seeds: simulated.length }];
  });
}

/** True if a real run had the outcome, and no seed. */
export function isUnreached({ realRuns, simulatedRuns }: ComparedShare): boolean {
  return realRuns > 0 && simulatedRuns === 0;
}

export function isWithinInterval({ interval, simulatedRuns, seeds }: ComparedShare): boolean {
  return simulatedRuns / seeds >= interval.from && simulatedRuns / seeds <= interval.to;
}
