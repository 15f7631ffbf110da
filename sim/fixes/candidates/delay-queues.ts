/**
 * Replaces an exchange of the delayed message plugin with quorum queues. A headers exchange sorts the messages by their
 * `x-delay` into one queue for each delay. These dead-letter to the former exchange, which then routes at once.
 */
import { DELAY_HEADER, readDelayMs } from '../../rabbitmq/broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE } from '../../rabbitmq/broker/routing/exchange.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { getRoutingType, listExchangeUsers } from '../../scenario/delayed-exchanges.ts';
import type { Exchange, Scenario, Workload } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isSubscriber, listOwnHeaders } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import { createEdit, type Edits } from '../edits/edit.ts';
import { locate } from '../edits/policies.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

const isDelaying = (workload: Workload): boolean =>
  listOwnHeaders(workload).some((headers) => readDelayMs(headers) > 0);

const nameEntrance = ({ name }: Exchange): string => `${name}.delay`;

/**
 * Lists the changes that replace a delayed exchange with queues. Empty if the scenario does not show all its delays.
 * `shownName` includes the virtual host.
 */
export function planDelayQueues(scenario: Scenario, shownName: string): readonly Change[] {
  const { topology, workloads } = scenario;
  const delayed = topology.exchanges.filter(({ type }) => type === DELAYED_MESSAGE);
  const listUsers = ({ vhost, name }: Exchange) =>
    listExchangeUsers(scenario, formatDisplayName(vhost, name));
  const exchange = delayed.find(({ vhost, name }) => formatDisplayName(vhost, name) === shownName);
  const senders = exchange === undefined ? [] : listUsers(exchange).filter(isDelaying);
  // A delay that reaches the exchange another way, for example on a dead letter, would be skipped.
  const direct = new Set(delayed.flatMap(listUsers));
  const hasOtherDelays = workloads.some(
    (each) =>
      (isDelaying(each) && !direct.has(each)) || (isSubscriber(each) && each.handlerModule !== undefined),
  );
  if (exchange === undefined || senders.length === 0 || hasOtherDelays) return [];
  const entrance = nameEntrance(exchange);
  const tables = senders.flatMap(listOwnHeaders);
  const hasUndelayed = tables.some((headers) => readDelayMs(headers) === 0);
  const delays = new Map(tables.map((headers) => [readDelayMs(headers), headers[DELAY_HEADER]!]));
  delays.delete(0);
  const place = locate(exchange);
  return [
    {
      path: 'exchanges.+',
      value: {
        name: entrance,
        type: 'headers',
        ...(hasUndelayed && { arguments: { 'alternate-exchange': exchange.name } }),
        ...place,
      },
    },
    ...[...delays].flatMap(([delayMs, header]): readonly Change[] => {
      const name = `${entrance}.${delayMs}`;
      const table = {
        'x-message-ttl': delayMs,
        'x-dead-letter-exchange': exchange.name,
        'x-dead-letter-strategy': 'at-least-once',
        'x-overflow': 'reject-publish',
      };
      const match = { 'x-match': 'all-with-x', [DELAY_HEADER]: header };
      return [
        { path: 'queues.+', value: { name, type: 'quorum', arguments: table, ...place } },
        { path: 'bindings.+', value: { source: entrance, destination: name, arguments: match, ...place } },
      ];
    }),
    ...senders.map(({ name, kind }) => ({
      path: `workloads.${name}.${kind === 'service' ? 'service.publish' : kind}.exchange`,
      value: entrance,
    })),
    { path: `exchanges.${exchange.name}.type`, value: getRoutingType(exchange) },
    Object.keys(exchange.arguments).length === 1
      ? { path: `exchanges.${exchange.name}.arguments`, value: UNSET }
      : { path: `exchanges.${exchange.name}.arguments.${DELAYED_TYPE}`, value: UNSET },
  ];
}

export function replaceDelayedExchanges(scenario: Scenario): Edits {
  return scenario.topology.exchanges.flatMap((exchange) => {
    const { vhost, name, type } = exchange;
    const changes = type === DELAYED_MESSAGE ? planDelayQueues(scenario, formatDisplayName(vhost, name)) : [];
    if (changes.length === 0) return [];
    return createEdit({
      action: makeAction('delayQueues'),
      entryName: name,
      cost: 'high',
      changes,
      lines: [
        makeLineSource('redeclareExchange', name, getRoutingType(exchange)),
        makeLineSource('changes', changes, scenario.rabbitmq),
        makeLineSource('delayExchange', nameEntrance(exchange)),
      ],
    });
  });
}
