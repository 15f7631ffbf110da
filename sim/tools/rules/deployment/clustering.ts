/** Checks of how the nodes find each other. */
import { listFew } from '../../../text/phrases.ts';
import { reportUnknown, createProblem, type StaticCheck } from './problem.ts';

const checkNeverJoin: StaticCheck = ({ strangers, location, platform, runtime, unreadParts }) => {
  if (strangers.length < 2 || (runtime?.nodes.length ?? 0) > 1) return [];
  const unmounted = platform === 'kubernetes' ? undefined : unreadParts.find(({ listsNodes }) => listsNodes);
  return [
    createProblem({
      kind: 'never_join',
      severity: platform === 'kubernetes' ? 'critical' : 'warning',
      title: `Nothing joins ${listFew(strangers, 'nodes')}, so they are separate brokers`,
      message:
        'Watership found neither peer discovery nor a join_cluster command. Unless someone joins them by hand, each broker has its own queues, and a consumer does not see messages that were published to another one.',
      location,
      nodes: strangers,
      fix:
        platform === 'kubernetes'
          ? 'Run a StatefulSet with peer discovery and a shared Erlang cookie, or run one replica.'
          : 'Give all nodes the same Erlang cookie, and list them in rabbitmq.conf.',
      needs: platform === 'kubernetes' ? [] : ['rabbitmq.conf'],
      lines: (platform === 'kubernetes'
        ? ['cluster_formation.peer_discovery_backend = k8s']
        : [
            'cluster_formation.peer_discovery_backend = classic_config',
            ...strangers.map(
              (node, at) =>
                `cluster_formation.classic_config.nodes.${at + 1} = ${node.includes('@') ? node : `rabbit@${node}`}`,
            ),
          ]
      ).map((text) => ({ place: 'rabbitmq.conf', text })),
      ...(unmounted && {
        fix: `Mount ${unmounted.location.file}, which already lists the nodes, at /etc/rabbitmq/rabbitmq.conf in each container. All nodes need the same Erlang cookie.`,
        lines: [],
      }),
    }),
  ];
};

const checkAssumedJoin: StaticCheck = ({ nodes, joining, location, mentions, runtime }) => {
  if (joining !== 'assumed' || nodes.length < 2 || runtime !== null) return [];
  const reason =
    mentions.joining === null
      ? 'Watership could not read all of the configuration, so a cluster is assumed.'
      : `A cluster is assumed, because ${mentions.joining} shows how to form one.`;
  return [
    reportUnknown(
      'never_join',
      `Cannot tell whether ${listFew(nodes, 'nodes')} form a cluster`,
      reason,
      location,
    ),
  ];
};

export const clusteringChecks: readonly StaticCheck[] = [checkNeverJoin, checkAssumedJoin];
