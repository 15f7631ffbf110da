/** Grow-then-shrink: new nodes join the cluster and take over the queues, then the old nodes leave. */
import type { DataMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listInitialFlags } from '../../catalog/versions/feature-flags.ts';
import { quoteShellWord } from '../../scenario/text/shell-words.ts';
import { type Cluster, type Hop, losesMirrors, type QueueDefinition } from '../rules/index.ts';
import {
  anyNode,
  COMMAND_US,
  installComment,
  describeIrreversibleFlags,
  planCommands,
  type PlannedStep,
  toCommandRow,
  toWaitRow,
} from './steps.ts';
import {
  toDraft,
  isTooWide,
  tryLoad,
  readNodes,
  findDefaultAddress,
  type WiderCluster,
  changeAddresses,
} from './wider-cluster.ts';
import { SECOND_US } from '../../time.ts';

/** New nodes of the next series replace the old ones. `rolling` has the steps to later series. */
export function planNewNodes(
  baseline: Scenario,
  hop: Hop,
  cluster: Cluster,
  rolling: (nodes: readonly string[]) => readonly PlannedStep[],
): WiderCluster | null {
  const olds = baseline.nodes.map(({ name }) => name);
  if (isTooWide(baseline) || olds.length < 2) return null;
  const draft = toDraft(baseline);
  const news = olds.map((name) => `${name}b`);
  const flags = listInitialNodeFlags(hop);
  const added = news.map((name): [string, DataMap] => [
    name,
    { clustered: false, rabbitmq: hop.to, ...(flags !== null && { feature_flags: flags }) },
  ]);
  const scenario = tryLoad(
    changeAddresses(
      { ...draft, nodes: { ...readNodes(draft), ...Object.fromEntries(added) } },
      findDefaultAddress(baseline),
      (via) => via.flatMap((name) => (olds.includes(name) ? [name, `${name}b`] : [name])),
    ),
  );
  if (scenario === null) return null;
  const [first = '', ...others] = news;
  const streams = cluster.definitions.queues.filter(({ type }) => type === 'stream');
  return {
    scenario,
    steps: [
      start(hop, news),
      planFlagsBefore(hop, olds, losesMirrors(hop, cluster)),
      join(hop, first, olds[0]!, streams),
      ...others.slice(0, -1).map((node) => join(hop, node, first, streams)),
      ...olds.map((node) => leave(hop, node, first, streams)),
      // Quorum queues change to the new version only if a member joins after the last old one has gone.
      join(hop, others.at(-1)!, first, streams),
      planFlagsAfter(hop, first),
      ...rolling(news),
    ],
  };
}

function start(hop: Hop, news: readonly string[]): PlannedStep {
  const { to } = hop;
  const flags = listInitialNodeFlags(hop);
  return {
    to,
    title: `Start new ${to} nodes with the cluster's Erlang cookie, and keep clients away from them`,
    on: news.join(', '),
    commands: [
      installComment(to),
      ...(flags === null
        ? []
        : [
            '# set this for its first boot, because the old nodes support no other feature flags:',
            `# RABBITMQ_FEATURE_FLAGS=${flags.join(',')}`,
          ]),
      'rabbitmqctl stop_app',
    ],
    why: "A new node accepts connections immediately, even before it has the cluster's queues.",
    trial: [...news.map((node) => toCommandRow('stop_app', node, 'rabbitmqctl', 0)), toWaitRow(COMMAND_US)],
  };
}

function planFlagsBefore({ to }: Hop, olds: readonly string[], isMirrored: boolean): PlannedStep {
  const commands = [
    'enable_feature_flag all',
    ...(isMirrored ? ['remove_classic_queue_mirroring_from_policies'] : []),
  ];
  return {
    to,
    title: isMirrored
      ? 'Enable all feature flags, and remove mirroring from all policies'
      : 'Enable all feature flags',
    on: `any old node, such as ${olds[0]}`,
    why: `Otherwise a ${to} node cannot join the cluster.`,
    ...planCommands(
      commands.map((command) => toCommandRow(command, olds[0]!)),
      olds[0]!,
    ),
  };
}

/**
 * The feature flags with which new nodes have to start, because the old nodes know no others. Null: new nodes take over
 * the flags of the cluster when they join it.
 */
function listInitialNodeFlags({ before, after }: Hop): readonly string[] | null {
  return after.takesFlagsOnJoin ? null : listInitialFlags(before);
}

/** Commands that add or remove the replicas of streams on a node. `rabbitmq-queues` leaves streams out. */
function listReplicaCommands(
  command: 'add_replica' | 'delete_replica',
  streams: readonly QueueDefinition[],
  node: string,
): readonly string[] {
  return streams.map(({ name, vhost }) => {
    const where = vhost === '/' ? '' : `--vhost ${quoteShellWord(vhost)} `;
    return `${command} ${where}${quoteShellWord(name)} rabbit@${node}`;
  });
}

function join({ to }: Hop, node: string, member: string, streams: readonly QueueDefinition[]): PlannedStep {
  const added = listReplicaCommands('add_replica', streams, node);
  return {
    to,
    title: `Join ${node} to the cluster, and give it a replica of every quorum queue${streams.length > 0 ? ' and stream' : ''}`,
    on: node,
    why: 'The old nodes cannot be removed until the new ones have replicated the messages.',
    ...planCommands(
      [
        toCommandRow(`join_cluster rabbit@${member}`, node),
        toCommandRow('start_app', node, 'rabbitmqctl', 10 * SECOND_US),
        toCommandRow(`grow rabbit@${node} all`, member, 'rabbitmq-queues', 15 * SECOND_US),
        ...added.map((command) => toCommandRow(command, member, 'rabbitmq-streams')),
      ],
      node,
    ),
  };
}

function leave({ to }: Hop, node: string, member: string, streams: readonly QueueDefinition[]): PlannedStep {
  const removed = listReplicaCommands('delete_replica', streams, node);
  return {
    to,
    title: `Remove ${node} from the cluster`,
    on: member,
    why: 'A stopped node still counts towards every quorum until the cluster forgets it.',
    ...planCommands(
      [
        toCommandRow(`shrink rabbit@${node}`, member, 'rabbitmq-queues', 10 * SECOND_US),
        ...removed.map((command) => toCommandRow(command, member, 'rabbitmq-streams')),
        toCommandRow('stop', node),
        toCommandRow(`forget_cluster_node rabbit@${node}`, member, 'rabbitmqctl', 20 * SECOND_US),
      ],
      member,
      [`# wait until the classic queues on ${node} are empty: they are deleted with it`],
    ),
  };
}

function planFlagsAfter({ to }: Hop, node: string): PlannedStep {
  return {
    to,
    title: `Wait 30 s, then enable the ${to} feature flags`,
    on: anyNode,
    why: 'Quorum queues switch to the new version a few seconds after the last replica joins. Enabling the flags before that destroys them.',
    no_way_back: describeIrreversibleFlags(to),
    ...planCommands([toWaitRow(30 * SECOND_US), toCommandRow('enable_feature_flag all', node)], node),
  };
}
