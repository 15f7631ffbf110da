/** Runs a scenario with three nodes and a quorum queue `q`, for tests of members and channels together. */
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { loadText, simulate } from '../../../simulation.ts';

export interface QuorumExperiment {
  readonly [key: string]: unknown;
}

/** A publisher to `q` through a node. */
export function publisher(via: string, more: object = {}): object {
  const publish = { routing_key: 'q', via, rate: '50/s', start: '1s', stop: '10s', confirms: true, ...more };
  return { name: `to-${via}`, publish };
}

/** A consumer of `q` through a node. */
export function consumer(via: string, more: object = {}): object {
  return { name: `from-${via}`, consume: { queue: 'q', via, prefetch: 10, processing_time: '2ms', ...more } };
}

export function run(experiment: QuorumExperiment, seed = 1): RunResult {
  const scenario = {
    name: 'quorum',
    nodes: ['rabbit1', 'rabbit2', 'rabbit3'],
    net_ticktime: '8s',
    queues: [{ name: 'q', declare_on: 'rabbit1', arguments: { 'x-queue-type': 'quorum' } }],
    settle: '10s',
    ...experiment,
  };
  return simulate(loadText('quorum.yaml', JSON.stringify(scenario))[0]!, { seed }).result;
}

/** The elections of a run: the time in seconds, and the new leader. */
export function elections(result: RunResult): { readonly time: number; readonly node: unknown }[] {
  return result.timeline
    .filter(({ event }) => event === 'queue_promoted')
    .map(({ time, node }) => ({ time, node }));
}
