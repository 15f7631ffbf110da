/**
 * Replaces an exchange of the delayed message plugin with quorum queues. A headers exchange sorts the messages by their
 * `x-delay` into one queue for each delay. These dead-letter to a plain copy of the exchange. They cannot use the
 * exchange itself: until it has drained and is replaced, it would delay each dead letter again.
 */
import { AT_LEAST_ONCE_ARGUMENTS } from '../../catalog/versions/queue-options.ts';
import { DELAY_HEADER, readDelayMs } from '../../rabbitmq/broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE } from '../../rabbitmq/broker/routing/exchange.ts';
import { chooseExchangePolicy } from '../../rabbitmq/broker/policies/policies.ts';
import { DEFAULT_VHOST, formatDisplayName, toResourceName } from '../../world/records/resource-name.ts';
import { getRoutingType, listExchangeUsers } from '../../scenario/delayed-exchanges.ts';
import type { Exchange, FieldTable, Scenario, Workload } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { toMap } from '../../scenario/text/document.ts';
import { isSubscriber, listOwnHeaders, listOwnObjects } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import { createEdit, type Edits } from '../edits/edit.ts';
import { locate } from '../edits/policies.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

const listDelaysMs = (workload: Workload): readonly number[] => listOwnHeaders(workload).map(readDelayMs);
const isDelaying = (workload: Workload): boolean => listDelaysMs(workload).some((delayMs) => delayMs > 0);
const getShownName = ({ vhost, name }: Exchange): string => formatDisplayName(vhost, name);

/** Takes the messages of the publishers that ask for delays. */
const nameEntrance = ({ name }: Exchange): string => `${name}.delay`;
/** Routes the messages that are due. */
const nameExit = ({ name }: Exchange): string => `${name}.due`;

export function replaceDelayedExchanges(scenario: Scenario): Edits {
  return scenario.topology.exchanges.flatMap((exchange) => planDelayQueues(scenario, getShownName(exchange)));
}

/**
 * The edit that replaces a delayed exchange with queues. Its lines are in an order that is safe under traffic. Empty if
 * the scenario does not show all delays, or if no such order is known. `shownName` includes the virtual host.
 */
export function planDelayQueues(scenario: Scenario, shownName: string): Edits {
  const { topology, workloads, rabbitmq } = scenario;
  const exchange = topology.exchanges.find(
    (each) => each.type === DELAYED_MESSAGE && getShownName(each) === shownName,
  );
  if (exchange === undefined) return [];
  const users = listExchangeUsers(scenario, shownName);
  const senders = users.filter(isDelaying);
  if (senders.length === 0 || hasHiddenDelays(scenario) || !canReplace(scenario, exchange)) return [];
  const { name, vhost } = exchange;
  const [entrance, exit] = [nameEntrance(exchange), nameExit(exchange)];
  const delaysMs = [...new Set(senders.flatMap(listDelaysMs))];
  const additions = [...copyAsPlain(scenario, exchange, exit), ...addDelayQueues(exchange, delaysMs)];
  const rebindings = workloads.flatMap((workload) => copyOwnBindings(workload, exchange));
  const moves = users.map((user) => ({ user, to: isDelaying(user) ? entrance : exit }));
  return [
    createEdit({
      action: makeAction('delayQueues'),
      entryName: name,
      cost: 'high',
      changes: [
        ...additions,
        ...rebindings.map(({ change }) => change),
        ...moves.map(({ user: { name: client, kind }, to }) => ({
          path: `workloads.${client}.${kind === 'service' ? 'service.publish' : kind}.exchange`,
          value: to,
        })),
        { path: `exchanges.${name}.type`, value: getRoutingType(exchange) },
        Object.keys(exchange.arguments).length === 1
          ? { path: `exchanges.${name}.arguments`, value: UNSET }
          : { path: `exchanges.${name}.arguments.${DELAYED_TYPE}`, value: UNSET },
      ],
      lines: [
        makeLineSource('changes', additions, rabbitmq),
        ...rebindings.map(({ client }) => makeLineSource('copyOwnBindings', client, name, exit)),
        ...moves.map(({ user, to }) => makeLineSource('movePublisher', user.name, to)),
        makeLineSource('awaitDelays', shownName, Math.max(...delaysMs)),
        // The name stays in service, because definitions and clients may still bind queues to it.
        makeLineSource('deleteExchange', vhost, name, rabbitmq),
        makeLineSource('changes', copyAsPlain(scenario, exchange, name), rabbitmq),
      ],
    }),
  ];
}

/** True if a delay may reach an exchange another way, for example on a dead letter. It would then be skipped. */
function hasHiddenDelays(scenario: Scenario): boolean {
  const { topology, workloads } = scenario;
  const delayed = topology.exchanges.filter(({ type }) => type === DELAYED_MESSAGE).map(getShownName);
  const direct = new Set(delayed.flatMap((name) => listExchangeUsers(scenario, name)));
  return (
    workloads.some(
      (each) =>
        (isDelaying(each) && !direct.has(each)) || (isSubscriber(each) && each.handlerModule !== undefined),
    ) ||
    topology.bindings.some(
      ({ vhost, destination, destinationType }) =>
        destinationType === 'exchange' && delayed.includes(formatDisplayName(vhost, destination)),
    )
  );
}

/**
 * False if a new name is taken, if a framework manages the exchange or its bindings, or if the broker itself sends
 * messages there, which would be lost while the exchange is recreated.
 */
function canReplace({ topology, workloads }: Scenario, exchange: Exchange): boolean {
  const { name, vhost } = exchange;
  const selectLocal = <Entry extends { readonly vhost?: string }>(entries: readonly Entry[]) =>
    entries.filter((entry) => (entry.vhost ?? DEFAULT_VHOST) === vhost);
  const declared = selectLocal([...topology.exchanges, ...topology.queues]);
  const isTaken = declared.some(
    (each) => each.name === nameExit(exchange) || `${each.name}.`.startsWith(`${nameEntrance(exchange)}.`),
  );
  const isManaged = selectLocal(workloads).some(
    (each) =>
      'topology' in each &&
      [...(each.topology?.exchanges ?? []), ...(each.topology?.bindings ?? [])].some(
        (own) => own.exchange === name,
      ),
  );
  const tables = [
    ...declared.map((each) => each.arguments),
    ...selectLocal(workloads).flatMap((each) => listOwnObjects(each).queues.map((own) => own.arguments)),
    ...selectLocal(topology.policies).map(({ definition }) => definition),
    ...topology.parameters.map(({ value }) => toMap(value)),
  ];
  const isFed = tables.some((table) =>
    Object.entries(table).some(([key, value]) => key.endsWith('-exchange') && value === name),
  );
  // A policy for the old name would not cover the copy, whose unroutable messages would then be dropped.
  const policy = chooseExchangePolicy(selectLocal(topology.policies), toResourceName(vhost, name));
  const hasPolicy = policy !== null && 'alternate-exchange' in policy.definition;
  return !isTaken && !isManaged && !isFed && !hasPolicy;
}

function keepArguments(table: FieldTable): FieldTable {
  return Object.keys(table).length === 0 ? {} : { arguments: table };
}

/** Adds an exchange with this name and all its bindings. It routes like the delayed one, but at once. */
function copyAsPlain({ topology }: Scenario, exchange: Exchange, name: string): readonly Change[] {
  const { [DELAYED_TYPE]: _type, ...table } = exchange.arguments;
  const place = locate(exchange);
  const bindings = topology.bindings.filter(
    ({ source, vhost, cluster }) =>
      source === exchange.name && vhost === exchange.vhost && cluster === exchange.cluster,
  );
  return [
    {
      path: 'exchanges.+',
      value: { name, type: getRoutingType(exchange), ...keepArguments(table), ...place },
    },
    ...bindings.map(({ destination, destinationType, routingKey, arguments: match }) => ({
      path: 'bindings.+',
      value: {
        source: name,
        ...(destinationType === 'exchange' && { destination_type: destinationType }),
        destination,
        routing_key: routingKey,
        ...keepArguments(match),
        ...place,
      },
    })),
  ];
}

/** Makes a consumer that binds its own queue to the delayed exchange bind it to the plain copy as well. */
function copyOwnBindings(
  workload: Workload,
  exchange: Exchange,
): readonly { readonly client: string; readonly change: Change }[] {
  if (!isSubscriber(workload) || (workload.vhost ?? DEFAULT_VHOST) !== exchange.vhost) return [];
  const { name, kind, bind = [] } = workload;
  return bind
    .filter((each) => each.exchange === exchange.name)
    .map((each) => {
      const value = {
        exchange: nameExit(exchange),
        routing_key: each.routingKey,
        ...keepArguments(each.arguments),
      };
      return { client: name, change: { path: `workloads.${name}.${kind}.bind.+`, value } };
    });
}

/**
 * Adds the entrance and a queue for each delay. A message with another delay is kept in a queue of its own. If some
 * messages have no delay (0 in `delaysMs`), the entrance cannot tell the two apart, and routes both at once.
 */
function addDelayQueues(exchange: Exchange, delaysMs: readonly number[]): readonly Change[] {
  const [entrance, exit] = [nameEntrance(exchange), nameExit(exchange)];
  const add = (list: string, row: FieldTable): Change => ({
    path: `${list}.+`,
    value: { ...row, ...locate(exchange) },
  });
  const others = delaysMs.includes(0) ? exit : `${entrance}.other`;
  return [
    ...(others === exit
      ? []
      : [
          add('exchanges', { name: others, type: 'fanout' }),
          add('queues', { name: others, type: 'quorum' }),
          add('bindings', { source: others, destination: others }),
        ]),
    add('exchanges', { name: entrance, type: 'headers', arguments: { 'alternate-exchange': others } }),
    ...delaysMs
      .filter((delayMs) => delayMs > 0)
      .flatMap((delayMs) => {
        const name = `${entrance}.${delayMs}`;
        const table = {
          'x-message-ttl': delayMs,
          'x-dead-letter-exchange': exit,
          ...AT_LEAST_ONCE_ARGUMENTS,
        };
        // The plugin accepts a number or a string, but a headers exchange tells them apart.
        const bindings = [delayMs, String(delayMs)].map((header) =>
          add('bindings', {
            source: entrance,
            destination: name,
            arguments: { 'x-match': 'all-with-x', [DELAY_HEADER]: header },
          }),
        );
        return [add('queues', { name, type: 'quorum', arguments: table }), ...bindings];
      }),
  ];
}
