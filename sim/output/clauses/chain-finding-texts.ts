/** Sentences for what a chain concludes from several records, or from the scenario. */
import type { BufferDropReason } from '../../world/records/messages.ts';
import {
  formatNounWithNames,
  formatNumber,
  formatCounted,
  formatSeconds,
  formatSubject,
  chooseVerb,
  capitalise,
  list,
  formatMoment,
} from '../../text/phrases.ts';
import { createDescriber } from '../words/statement-texts.ts';
import type { ChainFindingSubjects } from '../../analysis/causes/evidence/chain-finding.ts';
import { formatMissingRoute, missingRouteTexts } from './missing-route.ts';
import { nameLink, nameQueue } from '../words/names.ts';
import type { Span } from '../../analysis/facts/cluster/spans.ts';
import { SECOND_US } from '../../time.ts';
import type { LineageBreak } from '../../analysis/facts/jobs/lineage.ts';

const BUFFER_DROPS: Readonly<Record<BufferDropReason, (publisher: string) => string>> = {
  overflow: (publisher) => `The buffer of publisher "${publisher}" was full, so it dropped new messages`,
  process_ended: (publisher) =>
    `The messages that publisher "${publisher}" had buffered in memory were lost with its process`,
  library_full: (publisher) =>
    `The send buffer of the client library was full, so further sends of publisher "${publisher}" failed`,
  resend_interrupted: (publisher) =>
    `MQTT.js failed the publishes of "${publisher}" that were waiting behind its resend when the connection closed`,
  qos_2: (publisher) => `RabbitMQ does not support QoS 2, so MQTT.js refused each publish of "${publisher}"`,
  too_large: (publisher) =>
    `MQTT.js refused the messages of "${publisher}", which exceed the broker's mqtt.max_packet_size_authenticated`,
};

const UNEVEN_LOADS = {
  single_active: ' as its single active consumer',
  no_prefetch_limit: ' for lack of a prefetch limit',
};

const ROUTED_WITHOUT = 'so the broker routed new messages without it';

const nameConsumers = (names: readonly string[]): string => formatNounWithNames('consumer', names);

export const describeChainFinding = createDescriber<ChainFindingSubjects>({
  // Publishers.
  bufferDropped: (publisher, reason) => BUFFER_DROPS[reason](publisher),
  confirmWindow: (publisher, maxInFlight, seconds, ratePerSecond) => {
    const [possible, wanted] = [Number((maxInFlight / seconds).toPrecision(2)), ratePerSecond].map(
      formatNumber,
    );
    return `Publisher "${publisher}" sends ${formatCounted(maxInFlight, 'message')} at a time, and a confirm took ${formatSeconds(seconds)} (median). That limits its rate to about ${possible}/s instead of ${wanted}/s`;
  },
  republished: (publishers) =>
    `${publishers.length === 1 ? formatSubject('publisher', publishers) : 'A publisher'} republished unconfirmed messages`,
  noConfirmTimeout: (publisher) =>
    `Publisher "${publisher}" waits for confirms before it sends more, and has no confirm timeout`,

  // Consumers.
  slowConsumers: (queue, consumers) =>
    `Messages reached queue "${queue}" faster than ${nameConsumers(consumers)} processed them`,
  startingBacklog: (queue, messages, consumers) =>
    `Queue "${queue}" began with a backlog of ${formatCounted(messages, 'message')}, which ${nameConsumers(consumers)} had to work off first`,
  stoppedConsumers: (consumers) => `The scenario stops ${nameConsumers(consumers)}`,
  noConsumer: (queue) => `No workload consumes queue "${queue}"`,
  testMessage: (queue) =>
    `Watership put a test message into queue "${queue}", to check that dead letters survive the fault`,
  neverAcknowledges: (consumer) => `Consumer "${consumer}" never acknowledges`,
  lostPrefetch: (consumers, queue) =>
    `${formatSubject('consumer', consumers)} had received these messages but not processed them, and queue "${queue}" no longer had them to redeliver`,
  abandonedDeliveries: (consumers, stream) =>
    `${formatSubject('consumer', consumers)} had received these messages but not processed them, and resumed stream "${stream}" after them`,
  skipsRedelivered: (consumer, requeues) =>
    `Consumer "${consumer}" takes the redelivered flag as proof of a duplicate, and skips such messages${describeRequeues(requeues)}`,
  failedBatch: (consumer) => `One failed message fails a whole batch of consumer "${consumer}"`,
  incompleteBatch: (consumer) =>
    `Consumer "${consumer}" only handles full batches, and no further messages came to fill the last one`,
  sharedQueue: (consumers, queue) => `${formatSubject('consumer', consumers)} share queue "${queue}"`,
  sharedConnection: (service) =>
    `Service "${service}" publishes and consumes on one connection, so the alarm also held back its acknowledgements`,
  repeatedWork: (consumers) =>
    `${formatSubject('consumer', consumers)} ${chooseVerb(consumers, 'was', 'were')} busy with repeats`,
  unevenLoad: (queue, { present, working, idle }, reason) =>
    `${formatNumber(working)} of the ${formatNumber(present)} consumers of queue "${queue}" held the backlog${reason === null ? '' : UNEVEN_LOADS[reason]}, while ${formatNumber(idle)} stayed idle`,
  lineageBreak: describeLineageBreak,

  // Connections and calls.
  watchdogDropped: (client) => `Client "${client}" gave up waiting and dropped its connection`,
  watchdogReconnected: (client, node) => `Client "${client}" gave up waiting and reconnected to ${node}`,
  replyRouteLost: (caller, isDirect) =>
    `The ${isDirect ? 'direct reply-to address' : 'exclusive reply queue'} of "${caller}" went with its connection, so no reply to its open calls could reach it`,
  replyQueueMissing: (caller, route) =>
    `${formatMissingRoute(route, `the reply queue of "${caller}"`)}, so replies had no route, and its calls timed out`,
  noServer: (queue) => `No server consumes queue "${queue}"`,
  slowServers: (servers, areSlow) =>
    `${formatSubject('RPC server', servers)} ${areSlow ? 'took longer than the timeout for each call' : 'could not keep up, so calls queued past their timeout'}`,

  // Routes.
  unroutable: (publishers, route) =>
    `${route === null ? 'The broker' : `${formatMissingRoute(route)}, so the broker`} found no queue for messages of ${formatNounWithNames('publisher', publishers)}`,
  routedWhileDown: (queue) => `${missingRouteTexts.unavailable(`queue "${queue}"`)}, ${ROUTED_WITHOUT}`,
  routedWhileUnbound: (queue, exchange) =>
    `${missingRouteTexts.unbound(`queue "${queue}"`, exchange)}, ${ROUTED_WITHOUT}`,
  unboundAfterOutage: (queue) => `Queue "${queue}" had no binding after it had been down, ${ROUTED_WITHOUT}`,
  neverRouted: (queue, consumers) =>
    `Messages for ${nameConsumers(consumers)} found no route to queue "${queue}"`,
  routedWhileDeleted: (queue, consumers) =>
    `${consumers.length === 0 ? 'Messages' : `Messages for ${nameConsumers(consumers)}`} missed queue "${queue}" while it did not exist`,
  redeclaredUnbound: (queue, consumers) =>
    `Queue "${queue}" was declared again without its binding, so messages${consumers.length === 0 ? '' : ` for ${nameConsumers(consumers)}`} were not routed to it`,
  deletedOnArrival: (queue) => `Queue "${queue}" was deleted just as these messages were routed to it`,
  linkJumped: (link, stream, hasResumed) =>
    `${capitalise(nameLink(link))} stores no offset, and ${hasResumed ? 'resumed' : 'began to read'} stream "${stream}" after these messages`,

  // Queues.
  heldUntilTtl: (queue) => `Queue "${queue}" holds each message until its TTL expires`,
  staleLeader: (node, leader) =>
    `${node} confirmed nothing either: before RabbitMQ 3.12.5, a new channel first calls the recorded leader, which was still ${leader}`,
  emptyMirror: (node, queue, hasSyncBegun, isManualByDefault) =>
    `${node} started an empty mirror of queue "${queue}", which was never ${hasSyncBegun ? 'fully ' : ''}synchronised${isManualByDefault ? ', because ha-sync-mode is manual by default' : ''}`,
  lostLeader: (queue, node) => `Queue "${queue}" lost its leader on ${node}`,
  lostMirrors: (queue, nodes) =>
    `Queue "${queue}" lost ${chooseVerb(nodes, 'its only mirror', 'all its mirrors')}, on ${list(nodes)}`,
  noPromotion: (queue) => `Queue "${queue}" had no synchronised mirror, so none was promoted`,

  // Partitions.
  elected: (node, former, { name, type }) =>
    `${node} was elected leader of ${nameQueue(name, type)} in place of ${former}`,
  promoted: (node, former, queue, { isSynchronised, isSplitBrain, isByTimeout }) => {
    const detection = isByTimeout ? ` declared ${former} down and` : '';
    const split = isSplitBrain ? `, while ${former} kept leading: a split-brain` : '';
    return `${node}${detection} promoted its ${isSynchronised ? '' : 'unsynchronised '}mirror of ${nameQueue(queue)}${split}`;
  },
  evenSplit: (node, size) =>
    `${node} paused because it could see only ${size / 2} of ${size} nodes, and an even split has no majority`,
  bridgedGap: (node, peer) =>
    `The fault came back before TCP had recovered from the last one, so the silence between ${node} and ${peer} went on`,
  partialPartition: (node, peer, witness) =>
    `${node} detected a partial partition (${witness} still reached ${peer}) and deliberately disconnected from ${witness}`,
  undetected: (wasRetransmitted, strategy) =>
    `${wasRetransmitted ? 'TCP retransmission succeeded' : 'Traffic resumed'} before any net tick timeout${strategy === null ? '' : `, so ${strategy} never acted`}`,
});

/** Names the times of the requeues if there are exactly two. A single one already has its time in the chain. */
function describeRequeues(requeues: readonly Span[]): string {
  const moments = new Set(
    requeues.toSorted((a, b) => a.fromUs - b.fromUs).map(({ fromUs }) => formatMoment(fromUs / SECOND_US)),
  );
  const isDated = requeues.every(({ fromUs, untilUs }) => untilUs - fromUs < SECOND_US);
  return isDated && moments.size === 2 ? `, which were requeued at ${[...moments].join(' and ')}` : '';
}

function describeLineageBreak(queue: string, consumers: readonly string[], found: LineageBreak): string {
  switch (found.kind) {
    case 'misrouted':
      return found.isDeadLetter
        ? `Queue "${queue}" dead-lettered messages for ${nameConsumers(consumers)} to queue "${found.target}", which serves other consumers`
        : `${formatSubject('consumer', consumers)} republished failed messages to queue "${found.target}", which serves other consumers`;
    case 'retry_never_returns':
      return `Retry queue "${queue}" has no ${found.lacks}, so its messages never return to ${nameConsumers(consumers)}`;
    case 'deduplicated_without_output':
      return `Service "${found.service}" discarded the redelivered input as a duplicate, although its output had never been confirmed`;
    case 'refused_output':
      return `Service "${found.service}" acknowledged its inputs, although their outputs were ${found.refusal === 'unconfirmed' ? 'never confirmed' : found.refusal}`;
    case 'endless_loop':
      return `${formatSubject('service', found.services)} pass each message on in a loop, which leads back to queue "${queue}"`;
  }
}
