/**
 * Says what each record of a client, connection, proxy, shovel or federation link means for a causal chain.
 * `record-traits.ts` describes the fields.
 */
import * as applications from '../../../../world/records/applications.ts';
import * as cluster from '../../../../world/records/cluster.ts';
import * as links from '../../../../world/records/links.ts';
import * as messages from '../../../../world/records/messages.ts';
import * as proxies from '../../../../world/records/proxies.ts';
import { rules } from '../../../../catalog/rules/registry.ts';
import { type RecordTraits, defineTraits, identifyLength } from './record-traits.ts';
import { type ReplyKind, classifyReply } from '../../../facts/cluster/replies.ts';
import { type DismissalReason, clientDismissed } from '../../../../world/records/protocols.ts';
import { SCRIPTED_LOSSES } from '../../../../world/records/scripted-losses.ts';

type Cited = Omit<RecordTraits, 'actor'>;

export const CONNECTION_FORCED = '320';

/** What each reply of the broker points to. */
const REPLY_CITATIONS: Readonly<Record<ReplyKind, Cited>> = {
  exclusive_queue: { hazard: 'HAZ-56', rule: 'BRK-48' },
  exclusive_consumer: { hazard: 'HAZ-56', rule: 'BRK-48' },
  consumer_timeout: { hazard: 'HAZ-38', rule: 'BRK-35' },
  no_local_replica: { hazard: 'HAZ4-Q-48', rule: 'S4-9' },
  metadata_timeout: { hazard: 'HAZ4-6', rule: 'K-4' },
  // The version refuses what the client asks for, whatever happened before.
  deprecated_feature: { isOrigin: true },
  other: {},
};

/** Why the broker dismisses a client of MQTT, STOMP or AMQP 1.0. */
const DISMISSALS: Readonly<Record<DismissalReason, Cited>> = {
  taken_over: { hazard: 'P-HAZ-7', rule: 'MQ-18', isOrigin: true },
  clean_start: { hazard: 'P-HAZ-6', rule: 'MQ-12', isOrigin: true },
  queue_down: { rule: 'MQ-10' },
  session_unavailable: { hazard: 'P-HAZ-5', rule: 'MQ-11' },
  no_metadata_leader: { rule: 'MQ-19' },
  subscription_failed: { rule: 'MQ-2', isOrigin: true },
  publish_failed: { isOrigin: true },
  protocol_violation: { isOrigin: true },
  consumer_timeout: { hazard: 'HAZ-38', rule: 'Q4-30', isOrigin: true },
  qos_2: { rule: 'MQ-8', isOrigin: true },
  login_timeout: { rule: 'MQ-22' },
  send_timeout: { rule: 'MQ-24' },
  packet_too_large: { rule: 'MQ-23', isOrigin: true },
  frame_too_large: { rule: 'SP-10', isOrigin: true },
  send_refused: { hazard: 'P-HAZ-9', rule: 'SP-3' },
  transfer_refused: { hazard: 'P-HAZ-9', rule: 'A1-15' },
  subscription_lost: { rule: 'SP-5' },
  subscription_deleted: { rule: 'SP-11', isOrigin: true },
  receiver_lost: { rule: 'A1-10' },
};

/** The rules by which a broker gives up a silent client, one for each protocol. */
const SILENCE_RULES: ReadonlySet<string> = new Set(['BRK-48', 'MQ-20', 'A1-13']);

const SCRIPTED_TEXTS: ReadonlySet<string> = new Set(Object.values(SCRIPTED_LOSSES));

/**
 * Returns a key for the broker's reply: its code and first sentence. A forced close has one meaning, whatever its text.
 */
function identifyReply(code: string, text: string): string {
  return code === CONNECTION_FORCED && !text.startsWith('amqp:') ? code : `${code} ${text.split('. ')[0]}`;
}

function closedBy(server: string, client: string, code: string, text: string): RecordTraits {
  return {
    actor: server,
    identity: `${client} ${identifyReply(code, text)}`,
    ...REPLY_CITATIONS[classifyReply({ code: Number(code), text })],
  };
}

/** Several of the reasons that RabbitMQ logs for a link mean the same. */
function identifyLinkReason(reason: string): string {
  return reason.replace(/(?<=server_initiated_close) \d+/, '').replace('etimedout', 'heartbeat_timeout');
}

export const CLIENT_TRAITS = [
  // Applications.
  defineTraits(messages.rejectSent, ({ workload }) => ({ actor: workload, isDetail: true, isOrigin: true })),
  defineTraits(messages.nacked, ({ workload, node }) => ({ actor: node, identity: workload })),
  defineTraits(applications.handlerFailed, ({ workload, poison }) => ({
    actor: workload,
    identity: poison,
    isOrigin: true,
  })),
  defineTraits(applications.handlerBlocking, ({ client, durationUs }) => ({
    actor: client,
    identity: identifyLength(Number(durationUs)),
    isOrigin: true,
  })),
  defineTraits(applications.publisherIdle, ({ client }) => ({
    actor: client,
    rule: 'CLI-39',
    isOrigin: true,
  })),
  defineTraits(applications.bodyRefused, ({ client }) => ({ actor: client, rule: 'CLI-36', isOrigin: true })),
  defineTraits(applications.pingHeldUp, ({ client }) => ({ actor: client, rule: 'MJ-7', isOrigin: true })),
  defineTraits(applications.deliveryDeferred, ({ client, durationUs }) => ({
    actor: client,
    identity: identifyLength(Number(durationUs)),
    isOrigin: true,
  })),
  defineTraits(applications.deliveryIgnored, ({ client }) => ({ actor: client, isOrigin: true })),
  defineTraits(applications.redeliveryIgnored, ({ client }) => ({ actor: client })),
  defineTraits(applications.handlerThrew, ({ workload, text }) => ({
    actor: workload,
    identity: text,
    isOrigin: true,
  })),
  defineTraits(applications.failureHandled, ({ workload, outcome }) => ({
    actor: workload,
    identity: outcome,
    isOrigin: true,
  })),
  defineTraits(applications.consumerDied, ({ client }) => ({ actor: client, isOrigin: true })),
  defineTraits(applications.callTimedOut, ({ workload }) => ({ actor: workload })),

  // Clients.
  defineTraits(cluster.connectionLost, ({ client, node, code, text }, { record, history }) => {
    if (code !== '0') return closedBy(history.findServer(node, client, record.timeUs), client, code, text);
    // The loss is a detail after a crash or a step of the scenario, whose link already says so.
    const isDetail = record.causes[0]?.type === applications.consumerDied || SCRIPTED_TEXTS.has(text);
    return { actor: client, identity: `${node} ${text}`, isDetail };
  }),
  defineTraits(cluster.clientGivenUp, ({ node, rule }) => ({
    actor: node,
    isDetail: !SILENCE_RULES.has(rules[Number(rule)]!.id),
    isOrigin: true,
  })),
  defineTraits(clientDismissed, ({ node, client, reason, text: successor }) => ({
    actor: node,
    identity: `${client} ${reason}`,
    ...(reason === 'taken_over' && client === successor
      ? { rule: 'MQ-18', isDetail: true }
      : DISMISSALS[reason as DismissalReason]),
  })),
  defineTraits(cluster.channelClosed, ({ workload, node, code, text }, { record, history }) => {
    // The client may only know the proxy in front of the node.
    const refusal = record.causes.find(({ type }) => type === cluster.requestRefused);
    const server = refusal === undefined ? node : history.records.read(refusal, cluster.requestRefused).node;
    return closedBy(server, workload, code, text);
  }),
  defineTraits(cluster.consumerCancelled, ({ workload, queue }) => ({ actor: queue, identity: workload })),
  defineTraits(applications.clientRefused, ({ client, node, text }, { record, history }) => ({
    actor: history.findServer(node, client, record.timeUs),
    identity: `${client} ${text}`,
    isOrigin: true,
  })),
  defineTraits(applications.clientStopped, ({ client, reason }) => ({ actor: client, identity: reason })),
  defineTraits(applications.clientExited, ({ client }) => ({ actor: client, isDetail: true })),
  defineTraits(applications.requestAbandoned, ({ client, request }) => ({
    actor: client,
    identity: request,
  })),

  // Proxies and links.
  defineTraits(proxies.proxyServerDown, ({ proxy, server }) => ({ actor: proxy, identity: server })),
  defineTraits(proxies.proxyWaiting, ({ proxy, server }) => ({
    actor: proxy,
    identity: server,
    rule: 'CLI-14',
  })),
  defineTraits(proxies.proxyRefused, ({ proxy, reason }, { cited }) => ({
    actor: proxy,
    identity: `${reason} ${cited('options')}`,
  })),
  defineTraits(cluster.connectionForgotten, ({ subject: from, on: to }) => ({
    actor: from,
    identity: to,
    hazard: 'HAZ-94',
    rule: 'NET-30',
    isOrigin: true,
  })),
  defineTraits(proxies.proxyTimedOut, ({ proxy }) => ({ actor: proxy, rule: 'CLI-18', isOrigin: true })),
  defineTraits(proxies.proxyDiscarded, ({ proxy, server }) => ({
    actor: proxy,
    identity: server,
    rule: 'CLI-17',
  })),
  defineTraits(links.linkTerminated, ({ link, reason }) => ({
    actor: link,
    identity: identifyLinkReason(reason),
    // A shutdown is a detail, because whatever stopped the link says more.
    isDetail: reason === 'shutdown',
    rule: 'BRK-53',
  })),
  defineTraits(links.federationChanged, ({ node, reason }) => ({
    actor: node,
    identity: reason,
    rule: 'BRK-90',
  })),
  defineTraits(links.linkTakeoverFailed, ({ node }) => ({ actor: node, rule: 'BRK-94' })),
  defineTraits(links.linksStopped, ({ node, reason }) => ({ actor: node, identity: reason, rule: 'BRK-95' })),
  defineTraits(cluster.bindingCleanedUp, ({ node, queue }) => ({
    actor: node,
    identity: queue,
    rule: 'CLU-37',
  })),
  defineTraits(links.linkCleanedUp, ({ link }) => ({ actor: link, hazard: 'HAZ-91', rule: 'BRK-54' })),
  defineTraits(links.linkRequeued, ({ link }) => ({ actor: link, hazard: 'HAZ-92', rule: 'BRK-53' })),
  defineTraits(links.linkUnbinding, ({ link, node }) => ({ actor: link, identity: node, rule: 'BRK-54' })),
  defineTraits(links.linkRefused, ({ link, code, text }) => ({
    actor: link,
    identity: identifyReply(code, text),
    rule: 'BRK-53',
  })),
];
