/** Knobs of queues: their types, arguments and limits, and the links that consume them. */
import type { FieldTable } from '../../scenario/model.ts';
import type { Change } from './change.ts';
import { republish } from './client-knobs.ts';
import { clientsFailOver } from './clients-fail-over.ts';
import { isNoStream, newPolicy } from './policy-knobs.ts';
import type { Knob } from './situation.ts';

export const durable: Knob = ({ queues }) => ({
  words: queues.length === 1 ? 'a durable queue' : 'durable queues',
  todo: queues.length === 1 ? 'Make the queue durable' : 'Make the queues durable',
  changes: queues.flatMap((each) => (each.durable ? [] : [{ path: `${each.path}.durable`, value: true }])),
});

export const lastingQueue: Knob = ({ queues }) => ({
  ...(queues.some(({ autoDelete, exclusive }) => autoDelete || exclusive)
    ? { words: 'a queue that outlives its client', todo: 'Use a queue that outlives its client' }
    : { words: 'ten times the expiry of the queue', todo: 'Set the expiry of the queue ten times as long' }),
  changes: queues.flatMap(({ path, autoDelete, exclusive, arguments: { [EXPIRY]: expiry } }) => [
    ...(autoDelete ? [{ path: `${path}.auto_delete`, value: false }] : []),
    ...(exclusive ? [{ path: `${path}.exclusive`, value: false }] : []),
    ...(typeof expiry === 'number' ? [{ path: `${path}.arguments.${EXPIRY}`, value: expiry * 10 }] : []),
  ]),
});

const EXPIRY = 'x-expires';

export const quorum: Knob = ({ queues }) => ({
  words: queues.length === 1 ? 'a quorum queue' : 'quorum queues',
  todo: queues.length === 1 ? 'Use a quorum queue' : 'Use quorum queues',
  changes: queues
    .filter((each) => each.arguments['x-queue-type'] !== 'quorum')
    .flatMap(({ path, durable: isDurable }) => [
      { path: `${path}.arguments.x-queue-type`, value: 'quorum' },
      ...(isDurable ? [] : [{ path: `${path}.durable`, value: true }]),
    ]),
});

/**
 * Helps if the only node of a cluster lost its disk: other nodes then have the messages, too. The node looks for the
 * others when it comes back with an empty disk.
 */
export const moreNodes: Knob = (situation) => {
  const { scenario } = situation;
  const { changes, words } = quorum(situation);
  const proposal = { words: `three nodes and ${words}`, todo: `Run three nodes with ${words}` };
  const [only, ...others] = scenario.nodes;
  const findsCluster = only?.config.discovery !== undefined;
  if (!findsCluster || others.length > 0 || scenario.statefulSet !== undefined)
    return { ...proposal, changes: [] };
  const number = Number(/\d+$/.exec(only.name)?.[0] ?? 1);
  const stem = only.name.replace(/\d+$/, '');
  const names = [only.name, `${stem}${number + 1}`, `${stem}${number + 2}`];
  const discovery = names.map((name, index) => ({
    path: `config.cluster_formation.classic_config.nodes.${index + 1}`,
    value: `rabbit@${name}`,
  }));
  const larger = { ...scenario, nodes: names.map((name) => ({ ...only, name })) };
  const all = {
    ...proposal,
    changes: [
      { path: 'nodes', value: names },
      { path: 'config.cluster_formation.peer_discovery_backend', value: 'classic_config' },
      ...discovery,
      ...changes,
    ],
  };
  return clientsFailOver(larger, all) ?? all;
};

/**
 * Gives quorum queues a member on every node. With an even number of nodes, one node gets none: a further member would
 * only be one more to wait for.
 */
export const largerGroup: Knob = ({ scenario, queues }) => ({
  words: 'more members for the quorum queue',
  todo: 'Give the quorum queue more members',
  changes: queues.flatMap(({ path, cluster, arguments: { 'x-queue-type': type, [GROUP_SIZE]: size } }) => {
    const nodes = scenario.nodes.filter((node) => node.cluster === cluster).length;
    const most = nodes - (nodes % 2 === 0 ? 1 : 0);
    const isSmaller = (typeof size === 'number' ? size : DEFAULT_GROUP_SIZE) < most;
    return type === 'quorum' && isSmaller ? [{ path: `${path}.arguments.${GROUP_SIZE}`, value: most }] : [];
  }),
});

const GROUP_SIZE = 'x-quorum-initial-group-size';

const DEFAULT_GROUP_SIZE = 3;

/**
 * Helps queues with a length limit that drop their oldest messages: they refuse new messages instead, and publishers
 * send those again.
 */
export const refuseWhenFull: Knob = (situation) => {
  const overflows = situation.queues.filter(isNoStream).flatMap((queue): readonly Change[] => {
    const policy = situation.policyOf(queue);
    if (LENGTH_LIMITS.some((key) => queue.arguments[`x-${key}`] !== undefined))
      return [{ path: `${queue.path}.arguments.x-overflow`, value: 'reject-publish' }];
    return policy !== null && LENGTH_LIMITS.some((key) => policy.definition[key] !== undefined)
      ? [{ path: `policies.${policy.name}.definition.overflow`, value: 'reject-publish' }]
      : [];
  });
  const changes = new Map(overflows.map((change) => [change.path, change]));
  return {
    words: 'overflow: reject-publish, and publishers that send refused messages again',
    todo: 'Set overflow to reject-publish, and let publishers send refused messages again',
    changes: changes.size === 0 ? [] : [...changes.values(), ...republish(situation).changes],
  };
};

const LENGTH_LIMITS = ['max-length', 'max-length-bytes'];

/** The delivery limit that quorum queues have from 4.0 on if nothing sets another one. */
const DEFAULT_DELIVERY_LIMIT = 20;

/** Helps if consumers can handle a message after many tries. */
export const higherDeliveryLimit: Knob = (situation) => ({
  words: 'ten times the delivery limit',
  todo: 'Set a delivery limit ten times as high',
  changes: situation.queues.flatMap((queue): readonly Change[] => {
    const own = queue.arguments['x-delivery-limit'];
    if (typeof own === 'number')
      return [{ path: `${queue.path}.arguments.x-delivery-limit`, value: own * 10 }];
    const policy = situation.policyOf(queue);
    const limit = policy?.definition['delivery-limit'];
    const higher = (typeof limit === 'number' ? limit : DEFAULT_DELIVERY_LIMIT) * 10;
    return policy === null
      ? [newPolicy(queue, { 'delivery-limit': higher })]
      : [{ path: `policies.${policy.name}.definition.delivery-limit`, value: higher }];
  }),
});

/** Helps queues that were full for a while. */
export const longerQueue: Knob = ({ queues }) => ({
  words: 'ten times the limit of the queue',
  todo: 'Set the limit of the queue ten times as high',
  changes: queues.flatMap(({ path, arguments: table }) => tenfoldLimits(path, table)),
});

/** Helps if a full queue refuses messages that other queues of the same exchange take. */
export const longerNeighbour: Knob = ({ scenario }) => {
  const refusing = scenario.topology.queues.filter(({ arguments: { 'x-overflow': overflow } }) =>
    ['reject-publish', 'reject-publish-dlx'].some((refuses) => refuses === overflow),
  );
  return {
    words: 'ten times the limit of the full queue',
    todo: 'Set the limit of the full queue ten times as high',
    changes: refusing.flatMap(({ name, arguments: table }) => tenfoldLimits(`queues.${name}`, table)),
  };
};

function tenfoldLimits(path: string, table: FieldTable): readonly Change[] {
  return LENGTH_LIMITS.flatMap((key) => {
    const limit = table[`x-${key}`];
    return typeof limit === 'number' ? [{ path: `${path}.arguments.x-${key}`, value: limit * 10 }] : [];
  });
}

export const ackOnConfirm: Knob = ({ carelessLinks }) => ({
  words: 'ack-mode: on-confirm',
  todo: 'Set the ack-mode of the link to on-confirm',
  changes: carelessLinks.map(({ path, mode }) => ({ path, value: mode })),
});

/**
 * Helps if a shovel reads from an exchange: its queue goes with its connection, and what is published until it is back
 * is lost.
 */
export const namedSource: Knob = ({ scenario, harm }) => {
  const isNameless = harm.queues.some((queue) => queue.startsWith('amq.gen-'));
  const shovels = scenario.topology.parameters.filter(
    ({ component }) => isNameless && component === 'shovel',
  );
  return {
    words: 'a durable queue as the source of the shovel',
    todo: 'Let the shovel read from a durable queue',
    changes: shovels.flatMap(({ name, value, vhost, cluster }): readonly Change[] => {
      const { 'src-exchange': source, 'src-exchange-key': key = '', ...others } = value as FieldTable;
      if (source === undefined) return [];
      const queue = `for-${name}`;
      const where = { ...(vhost !== '/' && { vhost }), ...(cluster !== undefined && { cluster }) };
      return [
        { path: 'queues.+', value: { name: queue, ...where } },
        { path: 'bindings.+', value: { source, destination: queue, routing_key: key, ...where } },
        { path: `parameters.${name}.value`, value: { ...others, 'src-queue': queue } },
      ];
    }),
  };
};
