/** Trials for containers that the static checks find without a lasting data directory. */

import { clusterRestart, type TrialFailure } from './failures.ts';
import { createFlow } from './flow.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type DetectedRisk, type RuleTrial, createTrial } from '../rule.ts';
import { findSafestQueue } from './common-trials.ts';

/** A new container has an empty volume, or a new node name under which it finds no data. */
const KINDS: ReadonlySet<string> = new Set(['no_data_volume', 'unstable_node_name']);

export function buildDataDirectoryTrials(
  cluster: Cluster,
  { kind, nodes }: Pick<DetectedRisk, 'kind' | 'nodes'>,
): readonly RuleTrial[] {
  const queue = findSafestQueue(cluster);
  const affectsAll = cluster.nodes.every((node) => nodes.includes(node));
  if (!KINDS.has(kind) || !affectsAll || queue === undefined) return [];
  const restart = clusterRestart(cluster.nodes);
  const recreated: TrialFailure = {
    ...restart,
    label: 'the containers are recreated',
    words: `${cluster.nodes.length === 1 ? 'the container is' : 'the containers are'} recreated while messages are waiting`,
    steps: restart.steps.map(({ afterUs, row }) => ({
      afterUs,
      row: 'kill' in row ? { wipe_disk: cluster.nodes } : row,
    })),
  };
  const flows = [{ ...createFlow(queue), consumers: [] }];
  return [
    createTrial(
      'confirmed_lost',
      { cluster, flows, failure: recreated, publishingS: 0 },
      { failure: restart },
    ),
  ];
}
