/**
 * Consumers that get nothing. For example, a split-brain leaves a queue with two leaders. Its publishers feed one, and
 * its consumers wait at the other: `onOtherSide`.
 */
import { capitalise, formatSubject, list } from '../../../../text/phrases.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import type { RouteFailure } from '../missing-route.ts';
import type { QueueWithType } from '../queue-with-type.ts';
import { defineReason, NO_CITATION } from './reason-row.ts';

export const reasonsOfConsumers = {
  onOtherSide: defineReason<{ queue: string }>({
    cites: ['HAZ-10', 'PAR-33'],
    say: ({ queue }) =>
      `New messages went to the leader of queue "${queue}" on one side, while the consumers waited on the other`,
  }),
  declaredTwice: defineReason<{ queue: string; nodes: readonly string[]; areClusters: boolean }>({
    cites: ({ areClusters }) => (areClusters ? NO_CITATION : ['HAZ-10', 'PAR-33']),
    say: ({ queue, nodes, areClusters }) =>
      `There are separate queues named "${queue}" on ${list(nodes)}, which ${areClusters ? 'belong to different clusters' : 'could not reach each other'}. New messages went to one, while the consumers waited on another`,
  }),
  onForgottenNode: defineReason<{ queue: string; node: string }>({
    cites: ['HAZ-18', 'CLU-19'],
    say: ({ queue, node }) =>
      `The messages are stranded in the old queue "${queue}" on ${node}, which the cluster has forgotten. Its clients use a new queue of that name`,
  }),
  forgottenByStream: defineReason<{ queue: string; node: string }>({
    cites: ['HAZ4-Q-41', 'S4-8'],
    say: ({ queue, node }) =>
      `Stream "${queue}" lost track of the consumers on ${node} when its coordinator lost contact with that node, without notifying them`,
  }),
  targetUnavailable: defineReason<{ client: string; queue: string; closedBy: string | null }>({
    cites: ['HAZ-79', 'CLI-22'],
    say: ({ client, queue, closedBy }) =>
      `Service "${client}" declares "${queue}" on the same channel that it consumes from. That queue was unavailable, so ${closedBy === null ? 'the declaration blocked the channel' : `${closedBy} closed the channel with 404`}`,
  }),
  bindingRemoved: defineReason<{ queue: string; exchange: string }>({
    cites: ['HAZ-1', 'BRK-10'],
    say: ({ queue, exchange }, { formatMissingRoute }) =>
      formatMissingRoute({ kind: 'unbound', exchange, keys: [], queue: { name: queue, type: 'classic' } }),
  }),
  unbound: defineReason<{ exchange: string; queue: string }>({
    cites: ['HAZ-1', 'BRK-10'],
    say: ({ exchange, queue }) =>
      `No binding of queue "${queue}" matched the messages published to exchange "${exchange}"`,
  }),
  routeGone: defineReason<{ route: RouteFailure }>({
    cites: ['HAZ-1', 'BRK-10'],
    covers: ({ route }) =>
      route.kind === 'deleted' ? { kind: 'deletion', queue: route.queue.name } : undefined,
    say: ({ route }, { formatMissingRoute }) => formatMissingRoute(route),
  }),
  deletedUnderConsumer: defineReason<{ queue: string; node: string }>({
    say: ({ queue, node }) => `${node} deleted queue "${queue}", and its consumer was never cancelled`,
  }),
  deliveriesLost: defineReason<{ queue: string; node: string; leader: string }>({
    cites: ['HAZ-50', 'QQ-17'],
    say: ({ queue, node, leader }) =>
      `Deliveries or acknowledgements of queue "${queue}" were lost with the connection between ${leader} and ${node}. Nothing resends them, so the consumer's prefetch stays used up`,
  }),
  heldDeliveries: defineReason<{ queue: QueueWithType; host: string }>({
    cites: ['HAZ-45', 'NET-3'],
    say: ({ queue: { name, type }, host }, { nameHost, nameQueue }) =>
      host.startsWith(CLIENT_HOST_PREFIX)
        ? `Consumer ${nameHost(host)} fell silent, and ${nameQueue(name, type)} requeued its unacknowledged messages only when its connection timed out`
        : `${capitalise(nameQueue(name, type))} requeued the unacknowledged messages of consumers on ${host} only when that node was declared down`,
  }),
  delaysOverdue: defineReason<{ node: string; queue: string }>({
    cites: ['D-HAZ-4', 'DM-2'],
    say: ({ node, queue }) =>
      `Delayed messages for queue "${queue}" were due, but only ${node} had them, and its plugin was not running`,
  }),
  delaysLost: defineReason<{ node: string; queue: string }>({
    cites: ['', 'DM-2'],
    say: ({ node, queue }) =>
      `${node} had lost the delayed messages that would have been due for queue "${queue}"`,
  }),
  handoverGap: defineReason<{ queue: string; stopped: string; started: string }>({
    say: ({ queue, stopped, started }) =>
      `Queue "${queue}" had no consumer between the stop of "${stopped}" and the start of "${started}"`,
  }),
  moved: defineReason<{ clients: readonly string[] }>({
    say: ({ clients }) =>
      `${formatSubject('consumer', clients)} moved to another cluster, but the remaining messages were not migrated`,
  }),
};
