import type { AdviceLine } from '../../../analysis/result/answer.ts';
import {
  findQuorumObstacle,
  listRefusedArguments,
  toQuorumArguments,
} from '../../../scenario/predictions/quorum-conversion.ts';
import { chooseVerb, formatShortList, list, quote } from '../../../text/phrases.ts';
import { killed, nodeLost, createTarget } from '../trials/failures.ts';
import { createFlow, rotateNodes, changeQueue } from '../trials/flow.ts';
import { isRunning, knows, type Cluster, type ClusterQueue } from '../cluster/cluster.ts';
import {
  concernQueues,
  groupAlike,
  type DetectedRisk,
  type RuleCheck,
  estimateExposure,
  formatSubjectAndVerb,
  type RuleTrial,
  createTrial,
  SAFE_REPLICAS,
} from '../rule.ts';
import { COMMANDS_MAX, toVhostOption, toShellLine } from './fix-lines.ts';
import { toExactPattern } from '../trials/queue-rows.ts';
import { findQuorumSize } from '../cluster/definitions.ts';
import { cutHoldingMessages } from '../trials/common-trials.ts';
import { addGuesses, findMirroringHint, findTypeDoubt } from './guesses.ts';

/** A node that is down this long is an outage, not a failover. */
export const LONG_DOWNTIME_S = 120;

/** The cluster with enough nodes for a quorum. */
export function growToThreeNodes(cluster: Cluster): Cluster {
  const added = ['third', 'fourth'].slice(0, Math.max(0, SAFE_REPLICAS - cluster.nodes.length));
  return { ...cluster, nodes: [...cluster.nodes, ...added.map((name) => `${name}-node`)] };
}

export function growReplicas(cluster: Cluster, { replicas }: ClusterQueue): readonly string[] {
  return [...new Set([...replicas, ...rotateNodes(cluster, replicas[0]!)])].slice(0, SAFE_REPLICAS);
}

function tryLosingOnlyCopy(
  cluster: Cluster,
  queue: ClusterQueue,
  changes: Partial<ClusterQueue>,
): readonly RuleTrial[] {
  const larger = growToThreeNodes(cluster);
  const failure = nodeLost(createTarget(cluster, queue.replicas[0]!, 'its node'));
  const messages = queue.persistentBacklog + queue.transientBacklog;
  return cutHoldingMessages(
    cluster,
    { ...queue, persistentBacklog: messages, transientBacklog: 0 },
    failure,
  ).map((cut) =>
    createTrial('confirmed_lost', cut, {
      cluster: larger,
      flows: [changeQueue(cut.flows[0]!, { ...changes, replicas: growReplicas(larger, queue) })],
    }),
  );
}

function isLasting({ durable, autoDelete }: ClusterQueue): boolean {
  return durable && !autoDelete;
}

function listUnreplicated({ nodes, queues }: Cluster): readonly ClusterQueue[] {
  return queues.filter(
    (queue) =>
      nodes.length > 1 && isLasting(queue) && queue.type === 'classic' && queue.replicas.length === 1,
  );
}

const NAMES_MAX = 10;

function adviseQuorum(
  { version, definitions }: Cluster,
  queues: readonly ClusterQueue[],
  advice: string,
): NonNullable<DetectedRisk['fix']> {
  const obstacles = new Set(queues.flatMap((queue) => findQuorumObstacle(queue) ?? []));
  const names = queues.filter((queue) => findQuorumObstacle(queue) !== null).map(({ name }) => quote(name));
  const refused = new Set(queues.flatMap((queue) => listRefusedArguments(queue.arguments, version)));
  const size =
    findQuorumSize(definitions) < SAFE_REPLICAS ? [`x-quorum-initial-group-size: ${SAFE_REPLICAS}`] : [];
  const warning = ` Quorum queues do not support ${list([...obstacles])}, so ${formatShortList(names, NAMES_MAX)} cannot be converted unless ${chooseVerb(names, 'its', 'their')} clients can do without.`;
  return {
    summary: advice + (names.length === 0 ? '' : warning),
    lines: ['x-queue-type: quorum', ...size, ...[...refused].map((key) => `# remove ${key}`)].map((text) => ({
      place: 'queue',
      text,
    })),
  };
}

/** A declaration in code is a finding on every deployment: a note, unless a cluster is known not to replicate it. */
export const noteUnreplicatedQueue: RuleCheck = (cluster) => {
  const risky = new Set(knows(cluster, 'nodes') ? listUnreplicated(cluster) : []);
  const declared = cluster.queues.filter(
    (queue) =>
      queue.stated &&
      !queue.isPartlyKnown &&
      isLasting(queue) &&
      (queue.arguments['x-queue-type'] ?? 'classic') === 'classic' &&
      !risky.has(queue),
  );
  return groupAlike(cluster.deployment === null ? [] : declared, estimateExposure).map((queues) => ({
    kind: 'unreplicated_queue',
    severity: 'info',
    title: `${formatSubjectAndVerb('queue', queues, 'is', 'are')} not declared with a replicated type`,
    message:
      'Such a queue lives on one node even in a cluster, unless the deployment makes quorum the default type, or mirrors it before RabbitMQ 4.0.',
    hazard: 'HAZ-48',
    ...concernQueues(cluster, queues),
    fix: adviseQuorum(cluster, queues, 'On a cluster, use a quorum queue.'),
    trials: [],
  }));
};

export const checkUnreplicatedQueue: RuleCheck = (cluster) =>
  groupAlike(listUnreplicated(cluster), estimateExposure, (queue) => [
    queue.outrankedPolicy && [queue.outrankedPolicy, queue.policy?.name],
    // A guess about one queue must not qualify the finding about another.
    queue.guessed?.find((guess) => guess === 'type' || guess === 'lifetime'),
    findTypeDoubt(cluster, queue) ?? findMirroringHint(cluster, queue),
  ]).map((queues) => {
    const { policy, outrankedPolicy } = queues[0];
    const outranked =
      outrankedPolicy === undefined || policy === null || !cluster.version.mirrorsQueues
        ? ''
        : `The mirroring policy ${quote(outrankedPolicy)} matches, but policy ${quote(policy.name)} outranks it, and only one policy applies to a queue. `;
    const isPolicyIgnored =
      knows(cluster, 'version') &&
      !cluster.version.mirrorsQueues &&
      queues.some(({ settings }) => 'ha-mode' in settings);
    const third = cluster.nodes.length < SAFE_REPLICAS ? 'Add a third node, and use' : 'Use';
    const hint = findMirroringHint(cluster, queues[0]);
    const risk = addGuesses(cluster, queues, {
      kind: 'unreplicated_queue',
      title: `${formatSubjectAndVerb('classic queue', queues, 'is', 'are')} not replicated`,
      message: `${outranked}A classic queue lives on one node. While that node is down, the queue can neither accept nor deliver messages. If the node's disk is lost, so is the queue.${isPolicyIgnored ? ' This version of RabbitMQ has no mirroring, so the ha-mode policy has no effect.' : ''}`,
      hazard: 'HAZ-48',
      ...concernQueues(cluster, queues),
      fix: adviseQuorum(
        cluster,
        queues,
        `${third} a quorum queue. A queue's type cannot be changed, so declare a new queue and move the messages with a shovel.`,
      ),
      trials: tryLosingOnlyCopy(cluster, queues[0], {
        type: 'quorum',
        arguments: toQuorumArguments(queues[0].arguments, cluster.version),
      }),
      explains: () => true,
    });
    if (hint === null || 'doubt' in risk) return risk;
    return {
      ...risk,
      severity: 'info',
      title: `${formatSubjectAndVerb('queue', queues, 'is', 'are')} not known to be replicated`,
      message: `${risk.message} Check the running cluster, because ${hint}.`,
      trials: [],
    };
  });

/** With fewer than three nodes, the root cause is the size of the cluster. */
export const checkTooFewReplicas: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(
      ({ type, replicas }) =>
        cluster.nodes.length >= SAFE_REPLICAS && type !== 'classic' && replicas.length < SAFE_REPLICAS,
    ),
    estimateExposure,
    ({ type, replicas, guessed }) => [type, replicas.length, guessed?.includes('members')],
  ).map((queues) => {
    const [queue] = queues;
    const isAlone = queue.replicas.length === 1;
    const [noun, member] = queue.type === 'stream' ? ['stream', 'replica'] : ['quorum queue', 'member'];
    // A stream without quorum closes the channels of its consumers, from which a stand-in would never recover.
    const flow = { ...createFlow(queue), ...(queue.type === 'stream' && { consumers: [] }) };
    const outage = createTrial(
      'outage',
      {
        cluster,
        flows: [flow],
        failure: killed(
          createTarget(cluster, queue.replicas[0]!, `the node of one ${member}`),
          LONG_DOWNTIME_S,
        ),
      },
      { flows: [changeQueue(flow, { replicas: growReplicas(cluster, queue) })] },
    );
    return addGuesses(cluster, queues, {
      kind: isAlone ? 'single_replica' : 'two_replicas',
      title: `${formatSubjectAndVerb(noun, queues, 'has', 'have')} only ${isAlone ? `one ${member}` : `two ${member}s`}`,
      message: isAlone
        ? `A ${noun} with one ${member} is not replicated. It is unavailable while its node is down, and lost with that node's disk.`
        : `Two ${member}s tolerate no failure, because a majority of two is both. The ${noun} is unavailable while either node is down, even for a planned restart.`,
      hazard: queue.type === 'quorum' ? 'HAZ-62' : null,
      ...concernQueues(cluster, queues),
      fix: { summary: `Grow the ${noun} to three ${member}s.`, lines: growLines(cluster, queues) },
      trials: isAlone ? [...tryLosingOnlyCopy(cluster, queue, {}), outage] : [outage],
      explains: () => true,
    });
  });

function growLines(cluster: Cluster, queues: readonly ClusterQueue[]): readonly AdviceLine[] {
  const isStream = queues[0]!.type === 'stream';
  if (!isRunning(cluster) && !queues[0]!.guessed?.includes('members'))
    return [
      {
        place: 'queue',
        text: `${isStream ? 'x-initial-cluster-size' : 'x-quorum-initial-group-size'}: ${SAFE_REPLICAS}`,
      },
    ];
  const fullName = (node: string): string => cluster.fullNodeNames.get(node) ?? `rabbit@${node}`;
  const missing = (queue: ClusterQueue) => growReplicas(cluster, queue).slice(queue.replicas.length);
  if (!isStream && queues.length > COMMANDS_MAX)
    return [...new Set(queues.flatMap(missing))].map((node) =>
      toShellLine(
        'rabbitmq-queues',
        'grow',
        fullName(node),
        'all',
        '--vhost-pattern',
        toExactPattern([queues[0]!.vhost]),
        '--queue-pattern',
        toExactPattern(queues.filter((queue) => missing(queue).includes(node)).map(({ name }) => name)),
      ),
    );
  const command = isStream ? ['rabbitmq-streams', 'add_replica'] : ['rabbitmq-queues', 'add_member'];
  return queues
    .slice(0, COMMANDS_MAX)
    .flatMap((queue) =>
      missing(queue).map((node) =>
        toShellLine(...command, ...toVhostOption(queue), queue.name, fullName(node)),
      ),
    );
}
