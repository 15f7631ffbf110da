/** Observations about how applications use the broker. */
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSubject,
  quote,
} from '../../../text/phrases.ts';
import type { ClientGroup, ClusterFacts } from '../../readers/management/facts.ts';
import { sortDistinct, sum } from '../../readers/management/snapshot.ts';
import { observeAll, type ObservedRisk, observePerVhost } from './observation.ts';
import { rateText } from '../rate-text.ts';

const CHURN_RATE_MIN = 0.5;
/** In a large cluster some clients are always reconnecting, so churn must also exceed this share per second. */
const CHURN_SHARE_MIN = 0.002;
const CHANNELS_PER_CONNECTION_MAX = 50;
const IDLE_CONNECTIONS_MAX = 50;

const listConsumedQueues = (clients: readonly ClientGroup[]): readonly string[] =>
  sortDistinct(clients.flatMap(({ consuming }) => (consuming?.queuesAreFact ? consuming.queues : [])));

export function observeClients(facts: ClusterFacts): readonly ObservedRisk[] {
  return [
    ...observeConsumers(facts),
    ...observeChurn(facts),
    ...observeConnections(facts),
    ...observeUnroutable(facts),
  ];
}

function observeConsumers({ clients }: ClusterFacts): readonly ObservedRisk[] {
  return [
    ...observePerVhost(
      clients.filter(({ consuming }) => consuming?.ack === 'never'),
      (names, own) => ({
        kind: 'consumer_never_acknowledges',
        title: `${formatSubject('consumer', names)} ${chooseVerb(names, 'has', 'have')} never acknowledged a message`,
        message: `Unacknowledged messages (${formatNumber(sum(own, ({ consuming }) => consuming!.unacknowledged))} now) stay in ${formatNounWithNames('queue', sortDistinct(own.flatMap(({ consuming }) => consuming!.queues)))}, and are all redelivered when the channel closes or the consumer timeout expires.`,
        fix: { summary: 'Acknowledge or reject every delivery, also when processing fails.' },
        clients: names,
        queues: listConsumedQueues(own),
      }),
    ),
    ...observePerVhost(
      clients.filter(({ consuming }) => consuming?.polls),
      (names, own) => ({
        kind: 'polling',
        title: `${formatSubject('client', names)} ${chooseVerb(names, 'polls', 'poll')} with basic.get`,
        message:
          'Polling costs a round trip for each message, adds latency, and loads the broker even when the queue is empty.',
        clients: names,
        queues: listConsumedQueues(own),
      }),
    ),
    ...observePerVhost(
      clients.filter(({ role, exclusiveQueues }) => role === 'rpc_client' && exclusiveQueues.length > 0),
      (names, own) => ({
        kind: 'exclusive_reply_queues',
        title: `${formatSubject('client', names)} ${chooseVerb(names, 'waits', 'wait')} for replies in exclusive queues`,
        message:
          'An exclusive queue is deleted with its connection, so the replies to all pending calls are lost when that connection or its node fails.',
        clients: names,
        queues: sortDistinct(own.flatMap(({ exclusiveQueues }) => exclusiveQueues)),
      }),
    ),
    ...observePerVhost(
      clients.filter(({ role, exclusiveQueues }) => role !== 'rpc_client' && exclusiveQueues.length > 0),
      (names, own) => ({
        kind: 'exclusive_queues',
        title: `${formatSubject('client', names)} ${chooseVerb(names, 'consumes', 'consume')} from exclusive queues`,
        message:
          'An exclusive queue is deleted with its connection, so the client misses its contents and everything that is published until it reconnects.',
        clients: names,
        queues: sortDistinct(own.flatMap(({ exclusiveQueues }) => exclusiveQueues)),
      }),
    ),
  ];
}

function observeChurn({
  rates,
  connections: open,
  unseenPublishing,
  queues: all,
}: ClusterFacts): readonly ObservedRisk[] {
  if (rates === null) return [];
  const isHigh = (rate: number, objects: number): boolean =>
    rate >= Math.max(CHURN_RATE_MIN, CHURN_SHARE_MIN * objects);
  const observations: ObservedRisk[] = [];
  const [vhost = '/', another] = sortDistinct(unseenPublishing.map((flow) => flow.vhost));
  const queues = sortDistinct(unseenPublishing.flatMap((flow) => flow.queues));
  const unseen = queues.length > 0 && another === undefined ? { vhost, queues } : null;
  const suspect =
    unseen === null
      ? ''
      : ` No open channel explains the messages that arrive in ${formatNounWithNames('queue', queues)}.`;
  if (isHigh(rates.connectionsOpened, open.length))
    observations.push({
      kind: 'connection_churn',
      title: `Connections are opened and closed at ${rateText(rates.connectionsOpened)}`,
      message: `An application probably opens a connection for each message, which costs far more than the message does.${suspect}`,
      ...unseen,
    });
  const channelRate = rates.channelsOpened - rates.connectionsOpened;
  if (
    isHigh(
      channelRate,
      sum(open, ({ channels }) => channels),
    ) &&
    channelRate > rates.connectionsOpened / 2
  )
    observations.push({
      kind: 'channel_churn',
      title: `Channels are opened and closed at ${rateText(rates.channelsOpened)}`,
      message: `An application probably opens a channel for each message, or keeps causing channel errors.${suspect}`,
      ...unseen,
    });
  if (isHigh(rates.queuesCreated, all.length))
    observations.push({
      kind: 'queue_churn',
      title: `Queues are created and deleted at ${rateText(rates.queuesCreated)}`,
      message: 'Each one is a cluster-wide metadata change, which stalls while a node is unreachable.',
    });
  const unconfirmed = unseenPublishing
    .filter(({ confirms }) => confirms === false)
    .flatMap((flow) => flow.queues.map((name) => ({ name, vhost: flow.vhost })));
  return [
    ...observations,
    ...observePerVhost(unconfirmed, (names) => ({
      kind: 'unseen_publisher_without_confirms',
      title: `Messages for ${formatNounWithNames('queue', names)} appear to be published without confirms`,
      message:
        'They come from no open channel, and the virtual host counts no confirms for them. Their publisher cannot know when one is lost.',
      queues: names,
    })),
  ];
}

function observeConnections({ connections: all, clients }: ClusterFacts): readonly ObservedRisk[] {
  const open = all.map((connection) => ({ ...connection, name: connection.client }));
  return [
    ...observePerVhost(
      open.filter(({ channels }) => channels >= CHANNELS_PER_CONNECTION_MAX),
      (names, own) => ({
        kind: 'many_channels',
        title: `${formatSubject('client', names)} ${chooseVerb(names, 'has', 'have')} up to ${formatNumber(own.reduce((most, { channels }) => Math.max(most, channels), 0))} channels on one connection`,
        message:
          'Each channel uses memory on the broker, and so many often mean that the application leaks them.',
        clients: names,
      }),
    ),
    ...observePerVhost(
      clients.filter(({ role, connections: count }) => role === 'idle' && count >= IDLE_CONNECTIONS_MAX),
      (names, own) => ({
        kind: 'idle_connections',
        title: `${formatSubject('client', names)} ${chooseVerb(names, 'holds', 'hold')} ${formatCounted(
          sum(own, (client) => client.connections),
          'connection',
        )} without visible activity`,
        message:
          'Each connection uses memory and a file descriptor, and so many often mean that the application leaks them.',
        clients: names,
      }),
    ),
    ...observePerVhost(
      open.filter(({ state }) => state === 'flow'),
      (names) => ({
        kind: 'flow_control',
        title: `${formatSubject('publisher', names)} ${chooseVerb(names, 'is', 'are')} throttled by flow control`,
        message: 'Messages are published faster than a queue can accept them.',
        clients: names,
      }),
    ),
    ...observeAll(
      open.filter(({ user }) => user === 'guest'),
      (names) => ({
        kind: 'default_user',
        severity: 'info',
        title: `Applications connect as the default user ${quote('guest')}`,
        message: 'Its credentials are well known, and it is an administrator unless that was changed.',
        fix: { summary: 'Give each application a user of its own, and delete the default one.' },
        clients: names,
      }),
    ),
  ];
}

function observeUnroutable({ rates, exchanges, clients }: ClusterFacts): readonly ObservedRisk[] {
  const dropping = clients.filter(({ publishing }) => (publishing?.droppedRate ?? 0) > 0);
  const dropped = Math.max(
    rates?.droppedUnroutable ?? 0,
    sum(dropping, ({ publishing }) => publishing!.droppedRate),
  );
  const returned = rates?.returnedUnroutable ?? 0;
  const leaking = (exchanges ?? []).filter(({ rateIn, rateOut }) => rateOut < 0.9 * rateIn);
  // Direct replies also leave the default exchange without reaching a queue.
  const named = leaking.flatMap(({ name }) => name || []);
  const names = named.length === 0 && leaking.length > 0 ? ['amq.default'] : sortDistinct(named);
  const where = names.length === 0 ? '' : ` of ${formatNounWithNames('exchange', names)}`;
  const [vhost, otherVhost] = sortDistinct(dropping.map((client) => client.vhost));
  const publishers = sortDistinct(dropping.map(({ name }) => name));
  const observations: ObservedRisk[] = [];
  if (dropped > 0)
    observations.push({
      kind: 'unroutable_dropped',
      title: `Unroutable messages${publishers.length === 0 ? '' : ` from ${formatNounWithNames('publisher', publishers)}`} are being dropped`,
      message: `Messages that match no binding${where} are discarded at ${rateText(dropped)}. The broker confirms them all the same.`,
      clients: publishers,
      ...(vhost !== undefined && otherVhost === undefined && { vhost }),
    });
  if (returned > 0)
    observations.push({
      kind: 'unroutable_returned',
      title: 'Unroutable messages are being returned to their publishers',
      message: `Messages that match no binding${where} are returned at ${rateText(returned)}.`,
    });
  return [
    ...observations,
    ...observePerVhost(
      (exchanges ?? []).filter(({ durable, rateIn }) => !durable && rateIn > 0),
      (transient) => ({
        kind: 'transient_exchange',
        title: `${formatSubject('exchange', transient)} ${chooseVerb(transient, 'is', 'are')} not durable`,
        message:
          'A transient exchange and its bindings may be gone after a restart of the cluster, until a client declares them again.',
      }),
    ),
  ];
}
