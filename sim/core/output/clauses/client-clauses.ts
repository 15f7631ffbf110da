/** The clauses for the records of applications, of their connections, and of proxies and links. */
import { rules } from '../../../model/catalog/rules/registry.ts';
import * as applications from '../../../model/world/records/applications.ts';
import * as cluster from '../../../model/world/records/cluster.ts';
import * as links from '../../../model/world/records/links.ts';
import * as messages from '../../../model/world/records/messages.ts';
import * as proxies from '../../../model/world/records/proxies.ts';
import { SCRIPTED_LOSSES } from '../../../model/world/records/scripted-losses.ts';
import { classifyReply, type ReplyKind } from '../../analysis/facts/cluster/replies.ts';
import { findWorkloadName, nameLink } from '../words/names.ts';
import { capitalise, formatBrokerError, formatSeconds } from '../words/phrases.ts';
import { findClientWords, nameHost } from './client-words.ts';
import { type Clause, row } from './clause.ts';
import { clientDismissed } from '../../../model/world/records/protocols.ts';
import { describeDismissal } from './protocol-clauses.ts';
import { SILENCES } from '../words/silences.ts';

const CONNECTION_FORCED = '320';

type ReplyCitation = Pick<Clause, 'hazard' | 'rule' | 'isOrigin'>;

/** What each reply of the broker points to. */
const REPLY_CITATIONS: Readonly<Record<ReplyKind, ReplyCitation>> = {
  exclusive_queue: { hazard: 'HAZ-56', rule: 'BRK-48' },
  exclusive_consumer: { hazard: 'HAZ-56', rule: 'BRK-48' },
  consumer_timeout: { hazard: 'HAZ-38', rule: 'BRK-35' },
  no_local_replica: { hazard: 'HAZ4-Q-48', rule: 'S4-9' },
  metadata_timeout: { hazard: 'HAZ4-6', rule: 'K-4' },
  // The version refuses what the client asks for, whatever happened before.
  deprecated_feature: { isOrigin: true },
  other: {},
};

function citeReply(code: string, text: string): ReplyCitation {
  return REPLY_CITATIONS[classifyReply({ code: Number(code), text })];
}

const SCRIPTED_TEXTS: ReadonlySet<string> = new Set(Object.values(SCRIPTED_LOSSES));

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
  row(messages.rejectSent, ({ workload, requeue }) => ({
    actor: workload,
    text: `Consumer "${workload}" rejected messages ${requeue === '1' ? 'with' : 'without'} requeue`,
    isDetail: true,
    isOrigin: true,
  })),
  row(messages.nacked, ({ workload, node }, { history }) => ({
    actor: node,
    text: `${node} ${findClientWords(history, workload).nacked} messages from "${workload}"`,
    identity: workload,
  })),
  row(applications.handlerFailed, ({ workload, poison }) => ({
    actor: workload,
    text: `The handler of "${workload}" failed${poison === '1' ? ' on poison messages' : ''}`,
    identity: poison,
    isOrigin: true,
  })),
  row(applications.handlerBlocking, ({ client, durationUs }, { cited }) => ({
    actor: client,
    text: `The handler of "${client}" ${cited('processing_time') ? 'was busy with' : 'kept its client from sending heartbeats during'} a task of ${formatSeconds(Number(durationUs) / 1_000_000)}`,
    identity: formatSeconds(Number(durationUs) / 1_000_000),
    isOrigin: true,
  })),
  row(applications.pingHeldUp, ({ client }) => ({
    actor: client,
    text: `MQTT.js reads packets in order, so the keep-alive of "${client}" ran out while PINGRESP waited behind unprocessed deliveries`,
    rule: 'MJ-7',
    isOrigin: true,
  })),
  row(applications.deliveryDeferred, ({ client, durationUs }) => ({
    actor: client,
    text: `Consumer "${client}" kept a message unacknowledged for its countdown of ${formatSeconds(Number(durationUs) / 1_000_000)}`,
    identity: formatSeconds(Number(durationUs) / 1_000_000),
    isOrigin: true,
  })),
  row(applications.deliveryIgnored, ({ client }) => ({
    actor: client,
    text: `Consumer "${client}" neither acknowledged nor rejected a message`,
    isOrigin: true,
  })),
  row(applications.redeliveryIgnored, ({ client }) => ({
    actor: client,
    text: `Consumer "${client}" neither acknowledged nor rejected redelivered messages`,
  })),
  row(applications.handlerThrew, ({ workload, text }) => ({
    actor: workload,
    text: `The code of "${workload}" threw ${text.replace(/\.$/, '')}`,
    identity: text,
    isOrigin: true,
  })),
  row(applications.failureHandled, ({ workload, outcome }) => ({
    actor: workload,
    // The text names the workload, because all its instances handle a failure alike.
    text: `Consumer "${findWorkloadName(workload)}" ${FAILURE_OUTCOMES[outcome as applications.FailureOutcome]}`,
    identity: outcome,
    isOrigin: true,
  })),
  row(applications.consumerDied, ({ client }) => ({
    actor: client,
    text: `Consumer "${client}" crashed while it processed a message`,
    isOrigin: true,
  })),
  row(applications.callTimedOut, ({ workload }) => ({
    actor: workload,
    text: `Calls of "${workload}" timed out`,
  })),

  // Clients.
  row(cluster.connectionLost, ({ client, node, code, text }, { record, history }) => {
    const [cause] = record.causes;
    if (code === '0')
      return {
        actor: client,
        text: `Client "${client}" lost its connection to ${node} (${text})`,
        identity: `${node} ${text}`,
        // The loss is a detail after a crash or a step of the scenario, whose link already says so.
        isDetail: cause?.type === applications.consumerDied || SCRIPTED_TEXTS.has(text),
      };
    const server = history.findServer(node, client, record.timeUs);
    return {
      actor: server,
      text: `${server} closed the connection of "${client}" (${formatReply(code, text)})`,
      identity: `${client} ${formatReply(code, text)}`,
      ...citeReply(code, text),
    };
  }),
  row(cluster.clientGivenUp, ({ node, rule }) => ({
    actor: node,
    ...(Object.hasOwn(SILENCES, rules[Number(rule)]!.id)
      ? { text: `${node} closed a client's connection after ${SILENCES[rules[Number(rule)]!.id]}` }
      : {
          text: `A consumer on ${node} held a delivery for longer than the consumer timeout`,
          isDetail: true,
        }),
    isOrigin: true,
  })),
  row(clientDismissed, describeDismissal),
  row(cluster.channelClosed, ({ workload, node, code, text }, { record, history }) => {
    // The client may only know the proxy in front of the node.
    const refusal = record.causes.find(({ type }) => type === cluster.requestRefused);
    const server = refusal === undefined ? node : history.records.read(refusal, cluster.requestRefused).node;
    return {
      actor: server,
      text: `${server} closed the ${findClientWords(history, workload).channel} of "${workload}": ${formatReply(code, text)}`,
      identity: `${workload} ${formatReply(code, text)}`,
      ...citeReply(code, text),
    };
  }),
  row(cluster.consumerCancelled, ({ workload, queue }) => ({
    actor: queue,
    text: `The broker cancelled the subscription of "${workload}" to queue "${queue}"`,
    identity: workload,
  })),
  row(applications.clientRefused, ({ client, node, text }, { record, history }) => {
    const server = history.findServer(node, client, record.timeUs);
    return {
      actor: server,
      text: `${server} refused the connection from "${client}": ${formatBrokerError(0, text)}`,
      identity: `${client} ${text}`,
      isOrigin: true,
    };
  }),
  row(applications.clientStopped, ({ client, reason }) => ({
    actor: client,
    text: `Client "${client}" gave up (${reason.split('. ')[0]})`,
    identity: reason,
  })),
  row(applications.clientExited, ({ client }) => ({
    actor: client,
    text: `The process of "${client}" ended`,
    isDetail: true,
  })),
  row(applications.requestAbandoned, ({ client, request }) => ({
    actor: client,
    text: `Client "${client}" got no reply to ${request}`,
    identity: request,
  })),

  // Proxies and links.
  row(proxies.proxyServerDown, ({ proxy, server }) => ({
    actor: proxy,
    text: `Proxy ${proxy} marked ${server} down`,
    identity: server,
  })),
  row(proxies.proxyWaiting, ({ proxy, server }, { cited }) => ({
    actor: proxy,
    text: `Proxy ${proxy} sent clients to ${server}, which did not answer${cited('options') === undefined ? '' : '. Without timeout connect, it waits until the kernel gives up'}`,
    identity: server,
    rule: 'CLI-14',
  })),
  row(proxies.proxyRefused, ({ proxy, reason }, { cited }) => ({
    actor: proxy,
    text: `Proxy ${proxy} turned clients away (${reason})${cited('options') === undefined ? '' : '. Without option redispatch, it tries no other server'}`,
    identity: `${reason} ${cited('options')}`,
  })),
  row(cluster.connectionForgotten, ({ subject: from, on: to }) => ({
    actor: from,
    text: `A firewall silently forgot the idle connection between ${nameHost(from)} and ${nameHost(to)}`,
    identity: to,
    hazard: 'HAZ-94',
    rule: 'NET-30',
    isOrigin: true,
  })),
  row(proxies.proxyTimedOut, ({ proxy }) => ({
    actor: proxy,
    text: `Proxy ${proxy} closed a connection that had been idle for too long`,
    rule: 'CLI-18',
    isOrigin: true,
  })),
  row(proxies.proxyDiscarded, ({ proxy, server }) => ({
    actor: proxy,
    text: `Proxy ${proxy} reset its connection to ${server}, which discarded the data that it had not delivered`,
    identity: server,
    rule: 'CLI-17',
  })),
  row(links.linkTerminated, ({ link, reason }) => ({
    actor: link,
    text: `${capitalise(nameLink(link))} was disconnected (${translateLinkReason(reason)})`,
    identity: translateLinkReason(reason),
    // A shutdown is a detail, because whatever stopped the link says more.
    isDetail: reason === 'shutdown',
    rule: 'BRK-53',
  })),
  row(links.federationChanged, ({ node, reason }) => ({
    actor: node,
    text: FEDERATION_CHANGES[reason]!,
    identity: reason,
    rule: 'BRK-90',
  })),
  row(links.linkTakeoverFailed, ({ node }) => ({
    actor: node,
    text: `Without a Khepri majority, the supervisor of the links on ${node} timed out and stopped them`,
    rule: 'BRK-94',
  })),
  row(links.linkCleanedUp, ({ link, queue }) => ({
    actor: link,
    text: `As it stopped, ${nameLink(link)} deleted its upstream queue "${queue}"`,
    hazard: 'HAZ-91',
    rule: 'BRK-54',
  })),
  row(links.linkRequeued, ({ link, queue }) => ({
    actor: link,
    text: `${capitalise(nameLink(link))} requeued each message that its destination nacked, and queue "${queue}" redelivered it at once`,
    hazard: 'HAZ-92',
    rule: 'BRK-53',
  })),
  row(links.linkUnbinding, ({ link, node }, { record, history }) => {
    const rival = history.links.findRival(record.number);
    return {
      actor: link,
      text:
        rival === undefined
          ? `On ${node}, ${nameLink(link)} removed its upstream exchange or bindings`
          : `${rival} and ${node} both ran ${nameLink(link)}, and ${node} removed the upstream exchange or bindings that they share`,
      identity: node,
      rule: 'BRK-54',
    };
  }),
  row(links.linkRefused, ({ link, code, text }) => ({
    actor: link,
    text: `The broker closed the channel of ${nameLink(link)} (${formatReply(code, text)})`,
    identity: formatReply(code, text),
    rule: 'BRK-53',
  })),
];
