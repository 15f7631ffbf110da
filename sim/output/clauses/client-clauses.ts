/** The clauses for the records of applications, of their connections, and of proxies and links. */
import { rules } from '../../catalog/rules/registry.ts';
import * as applications from '../../world/records/applications.ts';
import * as cluster from '../../world/records/cluster.ts';
import * as links from '../../world/records/links.ts';
import * as messages from '../../world/records/messages.ts';
import * as proxies from '../../world/records/proxies.ts';
import { nameLink } from '../words/names.ts';
import { capitalise, formatBrokerError, formatSeconds } from '../../text/phrases.ts';
import { findClientWords, nameHost } from './client-words.ts';
import { row } from './clause.ts';
import { clientDismissed } from '../../world/records/protocols.ts';
import { describeDismissal } from './protocol-clauses.ts';
import { SILENCES } from '../words/silences.ts';
import { findWorkloadName } from '../../analysis/result/client-names.ts';
import { CONNECTION_FORCED } from '../../analysis/causes/evidence/records/of-clients.ts';
import { formatBytes } from '../words/bytes.ts';

/** The first sentence of a reply. */
function formatReply(code: string, text: string): string {
  return code === CONNECTION_FORCED && !text.startsWith('amqp:')
    ? '320 CONNECTION_FORCED'
    : formatBrokerError(Number(code), text).split('. ')[0]!;
}

/** Translates the common reasons that RabbitMQ logs for a link. Others are left as they are. */
function translateLinkReason(reason: string): string {
  return reason
    .replace(/(\S+) socket_closed_unexpectedly/, 'its connection to $1 broke')
    .replace(/(source|destination) server_initiated_close \d+/, '$1 closed the connection')
    .replace('source', 'the source')
    .replace('destination', 'the destination')
    .replace(/etimedout|heartbeat_timeout/, 'is not responding')
    .replace('econnrefused', 'refuses the connection');
}

const FEDERATION_CHANGES: Readonly<Record<string, string>> = {
  policy: 'Any change to the policy of a federated exchange or queue stops its running links',
  upstream: 'Any change to an upstream stops the running links that use its name',
  upstream_set: 'A change to any upstream set restarts all federation links',
};

const FAILURE_OUTCOMES: Readonly<Record<applications.FailureOutcome, string>> = {
  dropped: 'gave up on the failed messages and discarded them',
  retried: 'republished the failed messages for another attempt',
  uncounted:
    'retries until the x-death count reaches its limit, but the broker starts that count anew for each republished message',
  republished: 'republished the failed messages',
  set_aside: 'gave up on the failed messages and moved them to its error queue',
};

export const CLIENT_CLAUSES = [
  // Applications.
  row(
    messages.rejectSent,
    ({ workload, requeue }) =>
      `Consumer "${workload}" rejected messages ${requeue === '1' ? 'with' : 'without'} requeue`,
  ),
  row(
    messages.nacked,
    ({ workload, node }, { history }) =>
      `${node} ${findClientWords(history, workload).nacked} messages from "${workload}"`,
  ),
  row(
    applications.handlerFailed,
    ({ workload, poison }) =>
      `The handler of "${workload}" failed${poison === '1' ? ' on poison messages' : ''}`,
  ),
  row(
    applications.handlerBlocking,
    ({ client, durationUs }, { cited }) =>
      `The handler of "${client}" ${cited('processing_time') ? 'was busy with' : 'kept its client from sending heartbeats during'} a task of ${formatSeconds(Number(durationUs) / 1_000_000)}`,
  ),
  row(
    applications.publisherIdle,
    ({ client, durationUs }) =>
      `The library of "${client}" sent no heartbeats in the ${formatSeconds(Number(durationUs) / 1_000_000)} between two publishes`,
  ),
  row(
    applications.bodyRefused,
    ({ client, bytes }) =>
      `A message of ${formatBytes(Number(bytes))} exceeded the largest body that the library of "${client}" accepts (max_body)`,
  ),
  row(
    applications.pingHeldUp,
    ({ client }) =>
      `MQTT.js reads packets in order, so the keep-alive of "${client}" ran out while PINGRESP waited behind unprocessed deliveries`,
  ),
  row(
    applications.deliveryDeferred,
    ({ client, durationUs }) =>
      `Consumer "${client}" kept a message unacknowledged for its countdown of ${formatSeconds(Number(durationUs) / 1_000_000)}`,
  ),
  row(
    applications.deliveryIgnored,
    ({ client }) => `Consumer "${client}" neither acknowledged nor rejected a message`,
  ),
  row(
    applications.redeliveryIgnored,
    ({ client }) => `Consumer "${client}" neither acknowledged nor rejected redelivered messages`,
  ),
  row(
    applications.handlerThrew,
    ({ workload, text }) => `The code of "${workload}" threw ${text.replace(/\.$/, '')}`,
  ),
  // The text names the workload, because all its instances handle a failure alike.
  row(
    applications.failureHandled,
    ({ workload, outcome }) =>
      `Consumer "${findWorkloadName(workload)}" ${FAILURE_OUTCOMES[outcome as applications.FailureOutcome]}`,
  ),
  row(applications.consumerDied, ({ client }) => `Consumer "${client}" crashed while it processed a message`),
  row(applications.callTimedOut, ({ workload }) => `Calls of "${workload}" timed out`),

  // Clients.
  row(cluster.connectionLost, ({ client, node, code, text }, { actor: server }) =>
    code === '0'
      ? `Client "${client}" lost its connection to ${node} (${text})`
      : `${server} closed the connection of "${client}" (${formatReply(code, text)})`,
  ),
  row(cluster.clientGivenUp, ({ node, rule }) => {
    const missed = SILENCES[rules[Number(rule)]!.id];
    return missed === undefined
      ? `A consumer on ${node} held a delivery for longer than the consumer timeout`
      : `${node} closed a client's connection after ${missed}`;
  }),
  row(clientDismissed, describeDismissal),
  row(
    cluster.channelClosed,
    ({ workload, code, text }, { actor: server, history }) =>
      `${server} closed the ${findClientWords(history, workload).channel} of "${workload}": ${formatReply(code, text)}`,
  ),
  row(
    cluster.consumerCancelled,
    ({ workload, queue }) => `The broker cancelled the subscription of "${workload}" to queue "${queue}"`,
  ),
  row(
    applications.clientRefused,
    ({ client, text }, { actor: server }) =>
      `${server} refused the connection from "${client}": ${formatBrokerError(0, text).replace(/\. For details.*/, '')}`,
  ),
  row(
    applications.clientStopped,
    ({ client, reason }) => `Client "${client}" gave up (${reason.split('. ')[0]})`,
  ),
  row(applications.clientExited, ({ client }) => `The process of "${client}" ended`),
  row(
    applications.requestAbandoned,
    ({ client, request }) => `Client "${client}" got no reply to ${request}`,
  ),

  // Proxies and links.
  row(
    proxies.proxyServerDown,
    ({ proxy, server, reason }) => `Proxy ${proxy} marked ${server} down (${reason})`,
  ),
  row(
    proxies.proxyWaiting,
    ({ proxy, server }, { cited }) =>
      `Proxy ${proxy} sent clients to ${server}, which did not answer${cited('options') === undefined ? '' : '. Without timeout connect, it waits until the kernel gives up'}`,
  ),
  row(
    proxies.proxyRefused,
    ({ proxy, reason }, { cited }) =>
      `Proxy ${proxy} turned clients away (${reason})${cited('options') === undefined ? '' : '. Without option redispatch, it tries no other server'}`,
  ),
  row(
    cluster.connectionForgotten,
    ({ subject: from, on: to }) =>
      `A firewall silently forgot the idle connection between ${nameHost(from)} and ${nameHost(to)}`,
  ),
  row(
    proxies.proxyTimedOut,
    ({ proxy }) => `Proxy ${proxy} closed a connection that had been idle for too long`,
  ),
  row(
    proxies.proxyDiscarded,
    ({ proxy, server }) =>
      `Proxy ${proxy} reset its connection to ${server}, which discarded the data that it had not delivered`,
  ),
  row(
    links.linkTerminated,
    ({ link, reason }) => `${capitalise(nameLink(link))} was disconnected (${translateLinkReason(reason)})`,
  ),
  row(links.federationChanged, ({ reason }) => FEDERATION_CHANGES[reason]!),
  row(
    links.linkTakeoverFailed,
    ({ node }) =>
      `Without a Khepri majority, the supervisor of the links on ${node} timed out and stopped them`,
  ),
  row(links.linksStopped, ({ node, reason }) =>
    reason === 'minority'
      ? `${node} stopped its shovels and federation links, because it had no majority`
      : `${node} stopped a link that another node had taken over`,
  ),
  row(
    cluster.bindingCleanedUp,
    ({ node, queue }) =>
      `While it cleaned up after a lost node, ${node} broke the new binding of queue "${queue}"`,
  ),
  row(
    links.linkCleanedUp,
    ({ link, queue }) => `As it stopped, ${nameLink(link)} deleted its upstream queue "${queue}"`,
  ),
  row(
    links.linkRequeued,
    ({ link, queue }) =>
      `${capitalise(nameLink(link))} requeued each message that its destination nacked, and queue "${queue}" redelivered it at once`,
  ),
  row(links.linkUnbinding, ({ link, node }, { record, history }) => {
    const rival = history.links.findRival(record.number);
    return rival === undefined
      ? `On ${node}, ${nameLink(link)} removed its upstream exchange or bindings`
      : `${rival} and ${node} both ran ${nameLink(link)}, and ${node} removed the upstream exchange or bindings that they share`;
  }),
  row(
    links.linkRefused,
    ({ link, code, text }) =>
      `The broker closed the channel of ${nameLink(link)} (${formatReply(code, text)})`,
  ),
];
