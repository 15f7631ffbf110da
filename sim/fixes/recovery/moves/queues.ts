/** Offers the recovery moves that declare or replace queues, restore their routes, and restart their clients. */
import { formatBindingName } from '../../../rabbitmq/node/holdings.ts';
import type { DefinitionKind } from '../../../world/records/inventory.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { findClusterKey } from '../../../scenario/clusters.ts';
import type { Binding, Exchange, FieldTable, Queue } from '../../../scenario/model.ts';
import { formatShellCommand, selectVhost } from '../../../scenario/settings/shell-commands.ts';
import { type EndState, hasLostRoute, listLastingWaitCauses, listNodes } from '../end-state.ts';
import {
  addStep,
  offerMove,
  type RecoveryMove,
  type RecoveryOffer,
  SUCCEEDED,
  buildQueueCommands,
} from '../move.ts';
import { exportDefinitions } from './precautions.ts';

const NOT_FOUND = 404;

export function restartClients(state: EndState): readonly RecoveryOffer[] {
  const { waitingClients: clients } = state;
  const [node] = listNodes(state, 'running');
  if (clients.length === 0 || node === undefined) return [];
  return offerMove({
    kind: 'restart_client',
    subjects: { clients },
    acts: [addStep({ restart_client: clients })],
    doneWhen: { kind: 'connected', node, clients, forSeconds: 10 },
    sparesNodes: true,
  });
}

type NamedResource = Pick<Queue, 'cluster' | 'vhost' | 'name'>;

const toEntry = (kind: DefinitionKind, row: NamedResource) => ({ kind, vhost: row.vhost, name: toKey(row) });

function toKey({ cluster = '', vhost, name }: NamedResource): string {
  return toQueueKey(cluster, formatDisplayName(vhost, name));
}

/** One running node of each cluster, by the cluster's key. */
function chooseNodes(state: EndState): readonly (readonly [string, string])[] {
  const running = listNodes(state, 'running').toReversed();
  return [...new Map(running.map((node) => [findClusterKey(state.scenario.nodes, node), node]))];
}

/** Declares the queues with their bindings. Without `queues`, it declares all exchanges and bindings. */
function declare(state: EndState, node: string, queues: readonly Queue[]): RecoveryMove {
  const { topology, nodes } = state.scenario;
  const isLocal = ({ cluster = '' }: Binding | Exchange): boolean => cluster === findClusterKey(nodes, node);
  const isAll = queues.length === 0;
  const bindings = topology.bindings.filter(
    (each) =>
      isLocal(each) &&
      (isAll || queues.some(({ vhost, name }) => vhost === each.vhost && name === each.destination)),
  );
  const exchanges = topology.exchanges.filter(
    (each) =>
      isLocal(each) &&
      (isAll || bindings.some(({ vhost, source }) => vhost === each.vhost && source === each.name)),
  );
  const describe = ({ vhost, name, durable, autoDelete, arguments: table }: Queue | Exchange) => ({
    vhost,
    name,
    durable,
    auto_delete: autoDelete,
    arguments: table,
  });
  const definitions = {
    exchanges: exchanges.map((each) => ({ ...describe(each), type: each.type, internal: each.internal })),
    queues: queues.map(describe),
    bindings: bindings.map(
      ({ vhost, source, destination, destinationType, routingKey, arguments: table }) => ({
        vhost,
        source,
        destination,
        destination_type: destinationType,
        routing_key: routingKey,
        arguments: table,
      }),
    ),
  };
  const send = (vhost: string, amqp: FieldTable) => addStep({ amqp, via: node, vhost });
  const declarations = [
    ...definitions.exchanges.map(({ vhost, name, ...rest }) =>
      send(vhost, { 'exchange.declare': { exchange: name, ...rest } }),
    ),
    ...definitions.queues.map(({ vhost, name, ...rest }) =>
      send(vhost, { 'queue.declare': { queue: name, ...rest } }),
    ),
  ];
  const binds = definitions.bindings.map(({ vhost, source, destination, destination_type: type, ...rest }) =>
    send(
      vhost,
      type === 'queue'
        ? { 'queue.bind': { queue: destination, exchange: source, ...rest } }
        : { 'exchange.bind': { destination, source, ...rest } },
    ),
  );
  // The import uses a file, since one from standard input can hang. rabbitmqctl may run as another user: hence chmod.
  const commands = [
    'DEFINITIONS=$(mktemp) && chmod a+r "$DEFINITIONS"',
    `${formatShellCommand('printf', '%s', definitions)} > "$DEFINITIONS"`,
    'rabbitmqctl import_definitions "$DEFINITIONS" && rm "$DEFINITIONS"',
  ].map((text) => ({ node, text }));
  return {
    kind: 'declare',
    subjects: {
      queues: queues.map(toKey),
      exchanges: [
        ...new Set([...exchanges.map(({ name }) => name), ...bindings.map(({ source }) => source)]),
      ],
      hasBindings: bindings.length > 0,
    },
    acts: [declarations, binds]
      .filter(({ length }) => length > 0)
      .map((acts, nth) => ({
        toChanges: (...times) => acts.flatMap((act) => act.toChanges(...times)),
        commands: nth === 0 ? commands : [],
        isChained: nth > 0,
      })),
    doneWhen: {
      kind: 'declared',
      node,
      definitions: [
        ...exchanges.filter(({ name }) => !name.startsWith('amq.')).map((each) => toEntry('exchange', each)),
        ...queues.map((each) => toEntry('queue', each)),
        ...bindings.map((each) =>
          toEntry('binding', { ...each, name: formatBindingName(each.source, each.destination) }),
        ),
      ],
    },
    sparesNodes: true,
  };
}

export function declareAgain(state: EndState): readonly RecoveryOffer[] {
  const { scenario, result } = state;
  const mayLackRoute =
    hasLostRoute(result) ||
    result.timeline.some(({ event, code }) => event === 'channel_closed' && code === NOT_FOUND);
  return chooseNodes(state).flatMap(([cluster, node]) => {
    const missing = scenario.topology.queues.filter(
      (queue) => (queue.cluster ?? '') === cluster && !(toKey(queue) in result.queues),
    );
    return missing.length > 0 || mayLackRoute ? offerMove(declare(state, node, missing)) : [];
  });
}

/** The last resort, for a queue that stays down although all nodes run. */
export function replaceQueues(state: EndState): readonly RecoveryOffer[] {
  const { scenario, result } = state;
  if (listNodes(state, 'running').length < scenario.nodes.length) return [];
  const down = listLastingWaitCauses(state, 'queue_down').flatMap(({ queues }) =>
    queues.filter((key) => key in result.queues),
  );
  return chooseNodes(state).flatMap(([cluster, node]) => {
    const queues = scenario.topology.queues.filter(
      (queue) => (queue.cluster ?? '') === cluster && down.includes(toKey(queue)),
    );
    if (queues.length === 0) return [];
    const remove: RecoveryMove = {
      kind: 'delete_queue',
      subjects: { queues: queues.map(toKey) },
      precautions: exportDefinitions(state, [node]),
      acts: buildQueueCommands(node, queues, ({ vhost, name }) => [
        'rabbitmqctl',
        'delete_queue',
        ...selectVhost(vhost),
        name,
      ]),
      doneWhen: SUCCEEDED,
      isIrreversible: true,
    };
    return { moves: [remove, declare(state, node, queues)] };
  });
}
