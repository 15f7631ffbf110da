import { locate } from '../../readers/value-origin.ts';
import {
  chainFailures,
  type TrialFailure,
  createFailure,
  partitioned,
  createTarget,
} from '../trials/failures.ts';
import { createFlow, createStandIn, rotateNodes, setClientKeys } from '../trials/flow.ts';
import { isMirrored } from '../trials/queue-rows.ts';
import { type Cluster, type ClusterQueue, knows } from '../cluster/cluster.ts';
import {
  concernCluster,
  type RuleCheck,
  estimateExposure,
  listNames,
  type RuleTrial,
  createTrial,
  SAFE_REPLICAS,
} from '../rule.ts';
import { growToThreeNodes } from './replicas.ts';
import { SECOND_US } from '../../../time.ts';
import { addGuesses, findTypeDoubt } from './guesses.ts';

/** False if a partition would be simulated with a strategy that is only a guess. */
export function canPartition(cluster: Cluster): boolean {
  return cluster.nodes.length > 1 && knows(cluster, 'partitionHandling');
}

/**
 * Only mirrored queues accept messages on both sides of a partition. Without them, autoheal is harmless, and `ignore`
 * costs an operator's time rather than messages.
 */
export const checkPartitionHandling: RuleCheck = (cluster) => {
  const { partitionHandling: strategy, metadataStore, nodes, isClustered, origins } = cluster;
  const mirrored = cluster.queues
    // `ignore` is a finding with any type of queue, so a doubtful one must neither worsen nor hide it.
    .filter((each) => isMirrored(each) && (strategy !== 'ignore' || findTypeDoubt(cluster, each) === null))
    .toSorted((a, b) => estimateExposure(b) - estimateExposure(a));
  const isUnsafe = strategy === 'ignore' || (strategy === 'autoheal' && mirrored.length > 0);
  if (metadataStore !== 'mnesia' || !isClustered || !isUnsafe) return [];
  const [queue] = mirrored;
  const recovery =
    strategy === 'ignore'
      ? 'The cluster stays split after the network recovers, until an operator restarts one side'
      : 'When the network recovers, autoheal restarts one side';
  const loss =
    queue === undefined
      ? ', which discards its metadata changes'
      : ', which discards the messages that its mirrored queues accepted';
  const isDefault = origins.partitionHandling.kind === 'default';
  const isCertain = knows(cluster, 'metadataStore');
  const setting = isDefault ? 'Nothing sets cluster_partition_handling, which defaults to ignore. ' : '';
  const both = isCertain
    ? 'Both'
    : 'Unless the cluster uses Khepri (the default for new clusters since 4.2), both';
  const needsNode = knows(cluster, 'nodes') && nodes.length < SAFE_REPLICAS;
  return [
    addGuesses(cluster, mirrored, {
      kind: 'partition_handling',
      severity: queue === undefined ? 'warning' : 'critical',
      title: `Partition handling is ${strategy}, so a network partition ${isCertain ? 'causes' : 'can cause'} a split-brain`,
      message: `${setting}${both} sides of a partition keep serving clients. ${recovery}${loss}.`,
      hazard: strategy === 'ignore' ? 'HAZ-9' : 'HAZ-8',
      ...concernCluster(cluster),
      ...(queue !== undefined && {
        vhost: queue.vhost,
        queues: listNames(mirrored.filter(({ vhost }) => vhost === queue.vhost)),
      }),
      // The first rule set reported this strategy too, whatever is guessed about the queues.
      ...(strategy === 'ignore' && { since: 1 }),
      exposes: isMirrored,
      needsJudgement: needsNode || !knows(cluster, 'nodes'),
      location: locate(origins.partitionHandling),
      fix: {
        summary: `${needsNode ? 'Add a third node, and pause' : 'Pause'} the minority side of a partition. Clients need the addresses of all nodes to fail over.`,
        lines: [{ place: 'rabbitmq.conf', text: 'cluster_partition_handling = pause_minority' }],
      },
      trials: queue === undefined ? [] : [splitBrain(cluster, queue)],
      explains: (_, { cuts }) => cuts,
    }),
  ];
};

/** Publishers write to both sides, and only the majority has a consumer. */
function splitBrain(cluster: Cluster, queue: ClusterQueue): RuleTrial {
  const [isolated = '', other = ''] = queue.replicas;
  const [minority, majority] = [isolated, other].map((node) => ({ via: rotateNodes(cluster, node) }));
  const steady = createFlow(queue);
  const flow = {
    ...steady,
    publishers: [
      createStandIn(queue, 'publisher-1', minority),
      createStandIn(queue, 'publisher-2', majority),
    ],
    consumers: setClientKeys(steady.consumers, majority!),
  };
  const partition = partitioned(cluster, createTarget(cluster, isolated, 'a node'));
  const cut = {
    cluster,
    flows: [flow],
    failure: cluster.partitionHandling === 'ignore' ? addManualRepair(partition, isolated) : partition,
  };
  const larger = growToThreeNodes(cluster);
  const settings = { ...cluster.settings, cluster_partition_handling: 'pause_minority' };
  return createTrial('confirmed_lost', cut, { cluster: { ...larger, settings } });
}

function addManualRepair(partition: TrialFailure, node: string): TrialFailure {
  const restart = createFailure(partition.label, '', 10, [
    [0, { rabbitmqctl: 'stop', on: node }],
    [10, { start: node }],
  ]);
  const words = `${partition.words}, and an operator restarts it to end the split-brain`;
  return chainFailures(partition, partition.lastsUs / SECOND_US + 30, restart, words);
}
