import { killed, createTarget } from '../trials/failures.ts';
import { losesMessages } from '../../../analysis/problems/problem-traits.ts';
import { locate } from '../../readers/value-origin.ts';
import { createFlow, changeQueue } from '../trials/flow.ts';
import { type Cluster, type ClusterQueue, knows } from '../cluster/cluster.ts';
import { concernCluster, type RuleCheck, estimateExposure, createTrial } from '../rule.ts';
import { growReplicas, LONG_DOWNTIME_S, growToThreeNodes } from './replicas.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import { formatWeakness, type PodWeakness } from '../../readers/kubernetes/weakness.ts';
import { locateWeaknesses } from '../deployment/check-pods.ts';
import { toPodFinding } from '../deployment/pod-finding.ts';
import { collectPodFacts } from '../pods/facts.ts';
import type { UpgradeCheck } from '../upgrade/obstacle.ts';
import { isSingleNode } from '../upgrade/single-node.ts';

/** That the only node can be down needs no proof. It is often deliberate, so it is stated once and calmly. */
export const checkSingleNode: RuleCheck = (cluster) =>
  cluster.nodes.length !== 1 || isOneOfSeveral(cluster)
    ? []
    : [
        {
          kind: 'single_node',
          title: 'The broker runs as a single node',
          message:
            'Every restart is an outage, and its data directory holds the only copy of each message. A power loss can take the last messages of a classic queue. That is fine wherever some downtime is acceptable.',
          hazard: null,
          ...concernCluster(cluster),
          exposes: () => true,
          location: locate(cluster.origins.nodes),
          trials: [],
          explains: losesMessages,
        },
      ];

export const checkSingleNodeDowntime: UpgradeCheck = ({ isFirst, scenario }) => [
  isFirst &&
    isSingleNode(scenario) && {
      kind: 'single_node',
      weight: 'changes',
      place: null,
      subject: 'a single node',
      effect: 'cannot be upgraded without downtime: all clients are disconnected while it restarts',
      remedy: 'schedule the downtime, or use a blue-green migration to a new cluster',
    },
];

/** Configuration alone does not say that a node runs alone, and nodes that never join are another finding. */
function isOneOfSeveral({ source, deployment }: Cluster): boolean {
  return (
    source === 'files' &&
    deployment !== null &&
    (deployment.platform === 'files' || deployment.strangers.length > 0)
  );
}

function pausesMinority({ metadataStore, partitionHandling }: Cluster): boolean {
  return metadataStore === 'mnesia' && partitionHandling === 'pause_minority';
}

/** Two nodes that never join are another finding. */
function hasTwoNodes({ nodes, source, deployment }: Cluster): boolean {
  return nodes.length === 2 && (source !== 'files' || deployment?.strangers.length === 0);
}

/** What a cluster of two cannot do while one of its nodes is down. */
function listEffects(cluster: Cluster): readonly PodWeakness[] {
  const { metadataStore, pods, model, queues } = cluster;
  const usesKhepri = metadataStore === 'khepri' && knows(cluster, 'metadataStore');
  const facts = pods && model && collectPodFacts(model.load());
  const isHeld = facts !== null && facts.needsMajority && facts.isHeldBack;
  const needsQuorum = usesKhepri || queues.some(({ type }) => type !== 'classic');
  const hazard = isHeld ? 'KB-HAZ-8' : 'KB-HAZ-12';
  const effect = (headline: string): PodWeakness => ({
    headline,
    hazard,
    key: 'replicas',
    remedy: 'replicas',
  });
  return [
    effect(
      'Neither node is a majority on its own, so quorum queues and streams are unavailable while either one is down',
    ),
    pausesMinority(cluster) && effect('With pause_minority, the remaining node pauses as well'),
    usesKhepri && effect('Khepri also needs both nodes for any declaration or binding'),
    isHeld &&
      effect(
        `${needsQuorum ? 'A' : 'With quorum queues, a'} pod that is deleted, updated or evicted stays Terminating for ${formatGrace(facts.set.template.terminationGracePeriodSeconds)}: a two-node cluster has no pod to spare`,
      ),
  ].filter((each) => each !== false);
}

function formatGrace(seconds: number): string {
  const hours = Math.round(seconds / 3_600);
  if (hours >= 48) return `${Math.round(hours / 24)} days`;
  return hours >= 2 ? `${hours} hours` : 'minutes';
}

export const checkTwoNodesOnKhepri: UpgradeCheck = (hop, cluster) => [
  hasTwoNodes(cluster) &&
    brings(hop, 'khepriIsStable') && {
      kind: 'two_nodes',
      weight: 'changes',
      place: cluster.model.locate('nodes'),
      subject: 'a two-node cluster',
      effect:
        'needs both nodes for a Khepri quorum: while either is down, clients cannot declare, bind or delete anything',
      remedy: 'add a third node before enabling the feature flags',
    },
];

function needsBothNodes({ type, replicas }: ClusterQueue): boolean {
  return type !== 'classic' && replicas.length === 2;
}

export const checkTwoNodes: RuleCheck = (cluster) => {
  if (!hasTwoNodes(cluster)) return [];
  const [replicated] = cluster.queues
    .filter((each) => needsBothNodes(each) && !each.guessed?.includes('invented'))
    .toSorted((a, b) => estimateExposure(b) - estimateExposure(a));
  // With pause_minority the survivor stops serving, whatever the queues are.
  const queue = replicated ?? (pausesMinority(cluster) ? cluster.queues[0] : undefined);
  const larger = growToThreeNodes(cluster);
  const failure = killed(createTarget(cluster, cluster.nodes[1]!, 'one node'), LONG_DOWNTIME_S);
  const effects = listEffects(cluster);
  const [pod] = locateWeaknesses(cluster, effects);
  return [
    {
      kind: 'two_nodes',
      severity: replicated === undefined && !pausesMinority(cluster) ? 'warning' : 'critical',
      title: `The cluster has only two ${cluster.pods === null ? 'nodes' : 'pods'}`,
      message: effects.map((each) => `${formatWeakness(each)}.`).join(' '),
      hazard: pausesMinority(cluster) ? 'HAZ-52' : 'HAZ-62',
      ...concernCluster(cluster),
      location: locate(cluster.origins.nodes),
      fix: { lines: (pod && toPodFinding(pod).fix?.lines) ?? [] },
      exposes: (each) => needsBothNodes(each) || pausesMinority(cluster),
      detail: { pod },
      trials: (queue === undefined ? [] : [createFlow(queue)]).map((flow) =>
        createTrial(
          'outage',
          { cluster, flows: [flow], failure },
          {
            cluster: larger,
            flows: [changeQueue(flow, { replicas: growReplicas(larger, flow.queue) })],
          },
        ),
      ),
      explains: () => true,
    },
  ];
};
