/** Notes as sentences. */
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { classifyReply, findInequivalentArgument } from '../../analysis/facts/cluster/replies.ts';
import type { Note, NoteOf } from '../../analysis/notes/note.ts';
import type { NoteSummary } from '../../analysis/result/result.ts';
import { isFederationLink, nameLink } from '../words/names.ts';
import {
  capitalise,
  formatCounted,
  listFew,
  list,
  formatMoment,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatSubject,
  chooseVerb,
} from '../../text/phrases.ts';
import { OUTCOME_PHRASES, shortenStepReason, nameStep } from '../words/step-outcomes.ts';
import { describeReason } from '../clauses/describe-reason.ts';

type NoteFormatters = { readonly [Kind in Note['kind']]: (note: NoteOf<Kind>) => string };

/** What the AMQP reply codes that consumers meet mean. Other codes are explained with the broker's own text. */
const CODES: Readonly<Record<number, string>> = {
  403: 'access refused',
  404: 'the queue was missing or unavailable',
  405: 'RESOURCE_LOCKED: the queue is exclusive to another connection',
};

const EXPIRES_AT_HEAD = 'Messages expire only at the head of a queue';

const HEADS: Readonly<Record<NoteOf<'older_than_time_to_live'>['before'], string>> = {
  older_than_policy: 'the message at the head predates the policy, so it never expires',
  more_urgent: 'higher-priority messages that arrived later were ahead of them',
};

const sentences: NoteFormatters = {
  near_version: ({ asked, model }) => `RabbitMQ ${asked} is simulated as ${model}, with its own defaults`,
  policy_without_effect: ({ policy, keys }) =>
    `Policy "${policy}" creates no mirrors: RabbitMQ 4 removed classic queue mirroring and rejects new policies with ${list(keys)}. A policy that predates ` +
    'the upgrade remains but has no effect',

  key_replaced: ({ line, workload, queue, key, formerKey }) =>
    `Consumer "${workload}" (line ${line}) takes over queue "${queue}" with the key "${key}", which nobody publishes. It no longer binds "${formerKey}", so those messages do not count as lost`,
  setting_without_effect: ({ key, model }) => `RabbitMQ ${model} ignores ${key}`,
  policy_matches_nothing: ({ policy, pattern, queues }) =>
    `Policy "${policy}" has no effect: its pattern ${pattern} matches nothing` +
    (queues.length === 0 ? '' : ` (the scenario has ${formatNounWithNames('queue', queues)})`),
  policy_refused: ({ policy, queues, type, keys }) =>
    `Policy "${policy}" does not apply to ${formatNounWithNames('queue', queues)}: ${type} queues ignore a policy that contains ${list(keys)}`,
  policy_overridden: ({ policy, queues, by, byLine, keys }) =>
    `Policy "${policy}" does not apply to ${formatNounWithNames('queue', queues)}: a queue has only one policy, and "${by}" (line ${byLine}) takes ` +
    `precedence but does not set ${list(keys)}`,
  key_leads_nowhere: ({ workload, exchange, key, meant, isBound }) => {
    const hint = describeMeantKey(key, meant);
    if (exchange === '')
      return `Client "${workload}" publishes to "${key}", but no queue has that name${hint}`;
    return isBound
      ? `Client "${workload}" publishes to exchange "${exchange}" with routing key "${key}", which matches no binding${hint}`
      : `Client "${workload}" publishes to exchange "${exchange}", which has no bindings`;
  },
  slow_consumers: ({ queue, taken, waiting, isStream }) =>
    isStream
      ? `The consumers of stream "${queue}" are falling behind: they read ${formatCounted(taken, 'message')}, and ${countIs(waiting)} unread at the end of the run`
      : `Queue "${queue}" has a growing backlog: its consumers received ${formatCounted(taken, 'message')}, and ${countIs(waiting)} still waiting at the end of the run`,
  step_waits: ({ step, event: { event, fields }, connected }) => {
    const others = connected.length === 0 ? '' : ` (only ${listFew(connected, 'clients')} connected)`;
    return `A step never ran (${nameStep(step)}): it waits for ${[event, ...Object.values(fields).map(String)].join(' ')}${others}, which did not occur`;
  },
  step_outcome: ({ step, outcome, reason, timeUs }) =>
    `The step at ${formatMomentUs(timeUs)} ${OUTCOME_PHRASES[outcome]} (${nameStep(step)}): ${shortenStepReason(reason)}`,
  step_skipped: ({ step, needed, found, timeUs }) =>
    `The step at ${formatMomentUs(timeUs)} did not run (${nameStep(step)}): it needs ${needed}, and found ${found}`,
  consumer_away: ({ workload, queue, code, text, sinceUs, isOneOfMany }) =>
    `${isOneOfMany ? 'An instance of consumer' : 'Consumer'} "${workload}" has not consumed from queue "${queue}" since ${formatMomentUs(sinceUs)}: the broker closed its channel with ${code} ` +
    `(${classifyReply({ code, text }) === 'exclusive_consumer' ? 'the queue has an exclusive consumer' : (CODES[code] ?? text.replace(/^[A-Z_]+ - /, ''))}), and no later attempt succeeded`,
  silence_unnoticed: ({ workload, queue, longUs }) =>
    `Consumer "${workload}" stalled for ${formatDurationUs(longUs)} while holding deliveries from queue "${queue}". Heartbeats are disabled on its connection, so the broker ` +
    'never considered it dead',
  dead_letters_in_circles: ({ queue, keptIn, messages }) =>
    keptIn === null
      ? `${formatCounted(messages, 'dead-lettered message')} ${messages === 1 ? 'was' : 'were'} dropped instead of returning to queue "${queue}": the broker breaks ` +
        'a dead-letter cycle unless a consumer has rejected the message along the way'
      : `${formatCounted(messages, 'dead-lettered message')} ${messages === 1 ? 'is' : 'are'} stuck in queue "${keptIn}". It cannot forward messages that were already dead-lettered from ` +
        `"${queue}", unless a consumer has rejected them since`,
  losses_not_traced: ({ queues }) =>
    `${formatSubject('queue', queues)} ${chooseVerb(queues, 'was', 'were')} down or missing, and may have missed more messages than are counted as lost. ` +
    'Where headers decide the route, Watership cannot tell which queues the messages of a handler module should reach after a delay queue or link',
  queue_waits: ({ queues, node }) =>
    `${formatSubject('queue', queues)} ${chooseVerb(queues, 'stays', 'stay')} down until ${node} is back`,
  majority_missing: ({ queues, members, away, needed }) =>
    `${formatSubject('queue', queues)} lost quorum, with ${members - away.length} of ${formatCounted(members, 'replica')} online. ` +
    `${needed === away.length ? '' : `${needed} of `}${list(away)} ` +
    'must come back before anything is confirmed or delivered',
  client_cut_off: ({ workload, node, sinceUs, step, stepLine }) =>
    `Client "${workload}" lost its connection to ${node} at ${formatMomentUs(sinceUs)} and never reconnected. The cause is the step on line ${stepLine} (${step})`,
  policy_displaced: ({ policy, queues, by, keys, timeUs }) =>
    `At ${formatMomentUs(timeUs)}, policy "${by}" displaced "${policy}" on ${formatNounWithNames('queue', queues)}, and does not set ${list(keys)}`,
  policy_overruled: ({ policy, over, queues, values }) =>
    `Operator policy "${policy}" overrides policy "${over}" for ${formatNounWithNames('queue', queues)}: ` +
    list(values.map(({ key, asked, holds }) => `${key} is ${holds}, not ${asked}`)),
  boots_as_with_few_queues: ({ nodes, queues }) =>
    `The simulated boot time of ${listFew(nodes, 'nodes')} assumes few queues. With ${formatNumber(queues)} queues, a real node takes longer; set timings.app_boot to match`,
  quorum_churn: ({ queues }) =>
    `Not simulated: the cost of creating and deleting ${formatNumber(queues)} quorum queues. They do not suit churn; use classic queues for short-lived ones`,
  serves_alone: ({ node, sinceUs }) =>
    `${node} is serving clients without a majority despite pause_minority. It started at ${formatMomentUs(sinceUs)} without its peers, and a node pauses only ` +
    'when it sees a peer go down',
  lost_from_queue: ({ lost: { queue, messages, confirmed, cause } }) =>
    `Queue "${queue}" lacks ${formatCounted(messages, 'message')} that another queue received, ${confirmed === 0 ? 'none' : formatNumber(confirmed)} of them confirmed. ` +
    `${describeReason(cause)} (${cause.hazard})`,
  expires_late: ({ queue, workload, lifeUs, behind, behindUs }) =>
    `Messages from "${workload}" may stay in queue "${queue}" beyond their TTL of ${formatDurationUs(lifeUs)}. ${EXPIRES_AT_HEAD}, and those ` +
    `from "${behind}" have a TTL of ${formatDurationUs(behindUs)}. Use a separate queue for each TTL`,
  expired_late: ({ queue, workload, messages, lifeUs, oldestUs, behind, behindUs }) =>
    `${formatCounted(messages, 'message')} from "${workload}" stayed in queue "${queue}" for up to ${formatDurationUs(oldestUs)}, despite a TTL of ${formatDurationUs(lifeUs)}. ` +
    `${EXPIRES_AT_HEAD}, and messages from "${behind}" with a TTL of ${formatDurationUs(behindUs)} were ahead of them`,
  channel_limit_refused: ({ workload, queue, type }) =>
    `Consumer "${workload}" cannot consume from "${queue}": ${type === 'stream' ? 'streams' : `${type} queues`} do not support global QoS ` +
    '(global_prefetch), so the broker closes the connection (540 NOT_IMPLEMENTED)',
  never_starts: ({ workload, startUs, endUs }) =>
    `Client "${workload}" never runs: it would start at ${formatMomentUs(startUs)}, but the run ends at ${formatMomentUs(endUs)}`,
  disk_alarm_from_start: ({ node, freeBytes, limitBytes }) =>
    `${node} has a disk alarm from the start: it has ${formatSize(freeBytes)} free, but ` +
    `disk_free_limit requires ${formatSize(limitBytes)}`,
  memory_alarm_from_start: ({ node, usedBytes, limitBytes }) =>
    `${node} has a memory alarm from the start: an idle broker uses ` +
    `${formatSize(usedBytes)}, but vm_memory_high_watermark allows only ${formatSize(limitBytes)}`,
  priority_without_effect: ({ workload, queue, type }) =>
    `The message priorities that "${workload}" sets have no effect: ` +
    (type === 'quorum'
      ? `"${queue}" is a quorum queue, and those do not support priorities before RabbitMQ 4.0`
      : `queue "${queue}" was declared without x-max-priority`),
  work_exceeds_timeout: ({ workload, prefetch, workUs, timeoutUs, isTimedByQueue }) =>
    (prefetch === 1
      ? `Consumer "${workload}" needs up to ${formatDurationUs(workUs)} per message`
      : `Consumer "${workload}" has a prefetch of ${formatNumber(prefetch)} and needs up to ${formatDurationUs(workUs)} per message, so the last one can wait ${formatDurationUs(prefetch * workUs)}`) +
    `. ${isTimedByQueue ? 'A quorum queue takes back a delivery that' : 'The broker closes the channel if a delivery'} is not acknowledged within ${formatDurationUs(timeoutUs)} (consumer_timeout)`,
  death_header_kept: ({ workload, target }) =>
    `Publisher "${workload}" sends messages with an x-death header that already names "${target}". The broker treats that as a dead-letter ` +
    'cycle and does not dead-letter them to that queue',
  timeout_not_enforced: ({ workload, heldUs, timeoutUs }) =>
    `Consumer "${workload}" needs up to ${formatDurationUs(heldUs)} per message, but consumer_timeout (${formatDurationUs(timeoutUs)}) never closed its channel: ` +
    'the broker checks only once a minute, and no delivery was overdue at those moments',
  over_limit: ({ queue, type, messages, limit, deadLetters }) =>
    `Queue "${queue}" holds ${formatCounted(messages, 'message')}, although its length limit is ${formatNumber(limit)}. ` +
    (deadLetters > 0
      ? `A full ${type} queue rejects only publishes from clients, and ${deadLetters === messages ? 'these' : `${formatNumber(deadLetters)} of these`} were dead-lettered to it by the broker`
      : `A full ${type} queue notifies publishers after a short delay, and accepts whatever they send until then`),
  expired_behind_urgent: ({ queue, workload, messages, lifeUs, oldestUs }) =>
    `${formatCounted(messages, 'message')} from "${workload}" stayed in queue "${queue}" for up to ${formatDurationUs(oldestUs)}, despite a TTL of ${formatDurationUs(lifeUs)}. ` +
    `${EXPIRES_AT_HEAD}, and higher-priority messages were ahead of them`,
  older_than_time_to_live: ({ queue, messages, lifeUs, oldestUs, before }) =>
    `${formatCounted(messages, 'message')} stayed in queue "${queue}" for up to ${formatDurationUs(oldestUs)}, despite a TTL of ${formatDurationUs(lifeUs)}. ` +
    `${EXPIRES_AT_HEAD}, and ${HEADS[before]}`,
  stream_keeps_messages: ({ queue, key, value, segmentBytes }) =>
    `Stream "${queue}" keeps all its messages despite ${key} = ${value}: retention deletes only whole segments, and the first segment ` +
    `(${formatSize(segmentBytes)}) is not full yet`,
  message_kills_consumers: ({ queue, workload, message, messages, times }) =>
    `Message ${message} is a poison message: it crashes every "${workload}" consumer that receives it, and is then requeued in "${queue}". ` +
    `The consumers crashed ${formatCounted(times, 'time')}${messages === 1 ? '' : ` on ${formatNumber(messages)} such messages`}`,
  publishes_come_back: ({ workload, queue, to, returned, sinceUs, deletedUs }) =>
    `${deletedUs === null ? `The messages that service "${workload}" publishes to "${to}" are unroutable` : `Queue "${to}" was deleted at ${formatMomentUs(deletedUs)}`}. Since ${formatMomentUs(sinceUs)}, every ` +
    `publish from "${workload}" has been returned (312 NO_ROUTE), ${formatCounted(returned, 'time')} in all. Each time, the service requeues its input in "${queue}" and retries immediately`,
  link_passes_alarm: ({ link, resource, messages }) =>
    `${capitalise(nameLink(link))} moved ${formatCounted(messages, 'message')} despite the ${resource} alarm, because it publishes over a direct connection within its node. ` +
    `${isFederationLink(link) ? 'Federation ignores alarms' : "Such a connection misses every alarm up to RabbitMQ 4.1, and another node's earlier alarm from 4.2"}, so it can ${resource === 'disk' ? 'fill the disk' : 'exhaust memory'}`,
  retained_not_sent: ({ workload, publisher, why }) =>
    `The broker retained the last message of "${publisher}", but did not send it when "${workload}" subscribed: ` +
    (why === 'wildcard'
      ? 'RabbitMQ sends no retained messages for a topic filter with a wildcard'
      : 'only the node that received a retained message stores it, and the subscriber uses another node'),
  calls_time_out: ({ workload, calls, late, timeoutUs }) =>
    `RPC client "${workload}" timed out on ${formatNumber(late)} of its ${formatCounted(calls, 'call')} (timeout ${formatDurationUs(timeoutUs)})`,
  declaration_is_no_use: ({ queue, expiresUs }) =>
    `Queue "${queue}" expired with its messages even though it was redeclared repeatedly. For a quorum queue, only consumers and basic.get count as use, and ` +
    `there was neither for ${formatDurationUs(expiresUs)} (x-expires)`,
  urgent_waits: ({ queue, priority, waitedUs, lowest, lowestUs, isLowerBound, why, consumer, prefetch }) =>
    `Messages with priority ${priority} waited ${formatDurationUs(waitedUs)} (median), and those with priority ${lowest} waited ${isLowerBound ? 'at least ' : ''}${formatDurationUs(lowestUs)}. ` +
    (why === 'no_priorities'
      ? `Queue "${queue}" was declared without x-max-priority, so it ignores priorities`
      : `Consumer "${consumer}" has ${describePrefetch(prefetch)}, so they wait in the client instead of in queue "${queue}", which ` +
        'would deliver them first'),
  waits_for_slow_work: ({ workload, queue, prefetch, workUs, medianUs, isPrivate }) =>
    `Messages in queue "${queue}" have a median end-to-end latency of ${formatDurationUs(medianUs)}. Consumer "${workload}" ` +
    (isPrivate
      ? `is its only subscriber, and needs up to ${formatDurationUs(workUs)} per message`
      : `has ${describePrefetch(prefetch)} and needs up to ${formatDurationUs(workUs)} per message`),
  never_acknowledged: ({ workload, queue, messages, held }) =>
    held === 0
      ? `Consumer "${workload}" received ${formatCounted(messages, 'message')} from queue "${queue}" that it never acknowledged`
      : `Consumer "${workload}" has not acknowledged ${formatCounted(held, 'message')} from queue "${queue}". The broker keeps ${held === 1 ? 'it' : 'them'}, and redelivers ` +
        `${held === 1 ? 'it' : 'them'} when the consumer's connection closes`,
  acknowledged_in_vain: ({ workload, queue, messages, stopped }) =>
    `Consumer "${workload}" acknowledged ${formatCounted(messages, 'message')} from queue "${queue}", but ${messages === 1 ? 'it was' : 'they were'} requeued: ` +
    (stopped
      ? 'the consumer closed its channel before all acknowledgements had reached the queue'
      : 'the broker lost the acknowledgements'),
  began_at_end: ({ workload, queue, messages }) =>
    `Consumer "${workload}" started at the end of stream "${queue}", which already held ${formatCounted(messages, 'message')}. Without x-stream-offset, ` +
    'a consumer receives only new messages',
  dead_letters_lead_nowhere: ({ queue, exchange, key, why }) =>
    `Messages dead-lettered from queue "${queue}" have no route: ` +
    {
      no_exchange: `exchange "${exchange}" does not exist`,
      no_binding: `exchange "${exchange}" has no binding${key && ` for routing key "${key}"`}`,
      no_queue: `queue "${key}" does not exist`,
    }[why],
  idle_consumers: ({ queue, clients, busiest, prefetch, why }) =>
    `${formatSubject('consumer', clients)} received nothing from queue "${queue}": ` +
    {
      single_active_consumer: `"${busiest}" is its single active consumer`,
      lower_priority: `"${busiest}" has a higher priority (x-priority) and always had capacity`,
      taken_by_others: `"${busiest}" has ${describePrefetch(prefetch)}, so the backlog waited in that client`,
    }[why],
  subscribed_late: ({ workload, queue, waitedUs }) =>
    `Consumer "${workload}" waited ${formatDurationUs(waitedUs)} for its subscription to queue "${queue}" to be accepted. Versions 7.0.0 to 7.2.1 of the RabbitMQ .NET client time out after 20 s and then stay ` +
    'connected without consuming',
  moved_too_early: ({ clients, queues }) =>
    `${formatSubject('consumer', clients)} moved before ${formatNounWithNames('queue', queues)} had drained, and the remaining messages were not migrated`,
  load_over: ({ loadUntilUs, faultUs }) =>
    `The fault at ${formatMomentUs(faultUs)} meets no traffic: nothing is published after ${formatMomentUs(loadUntilUs)}, and no message is waiting`,
  fault_misses_traffic: ({ faultsUs, miss }) => {
    const moments = faultsUs.map(formatMomentUs);
    const at = listFew(moments, 'different times');
    return `${chooseVerb(moments, `The fault at ${at} meets`, `The faults at ${at} meet`)} no traffic: ${describeMiss(miss)}`;
  },
  strategy_not_triggered: ({ strategy, netTicktimeUs }) =>
    `No node detected a partition (net_ticktime is ${formatDurationUs(netTicktimeUs)}), so ${strategy} never acted`,
};

/** Text such as `{id}` in a routing key, or in the binding that it nearly matches. Only `{n}` is replaced. */
function findFalsePlaceholder(key: string, meant: string | null): string | undefined {
  return /\$?\{+(?!n\})\w+\}+/.exec(`${key} ${meant ?? ''}`)?.[0];
}

function describeMeantKey(key: string, meant: string | null): string {
  const placeholder = findFalsePlaceholder(key, meant);
  if (placeholder === undefined) return meant === null ? '' : `; did you mean "${meant}"?`;
  return `; ${placeholder} in "${key.includes(placeholder) ? key : meant}" is taken literally`;
}

function describeMiss(miss: NoteOf<'fault_misses_traffic'>['miss']): string {
  switch (miss.why) {
    case 'too_early':
      return `publishing does not start until ${formatMomentUs(miss.firstUs)}`;
    case 'pause':
      return `no message is published or waiting between ${formatMomentUs(miss.lastUs)} and ${formatMomentUs(miss.firstUs)}`;
    case 'empty_queue':
      return `queue "${miss.queue}" has no messages at that time`;
    case 'no_messages':
      return `${formatNounWithNames('client', miss.clients)} ${chooseVerb(miss.clients, 'has', 'have')} no messages at that time`;
    case 'elsewhere':
      return `the clients and queue replicas with messages are all on ${listFew(miss.used, 'other nodes')}`;
    case 'not_connected':
      return `${formatNounWithNames('client', miss.clients)} ${chooseVerb(miss.clients, 'is', 'are')} not connected at that time`;
  }
}

/** Queue arguments that no policy can set. */
const FIXED_ARGUMENTS: readonly string[] = ['x-queue-type', 'x-max-priority', 'x-single-active-consumer'];

const SEPARATE_URGENT = 'Use a separate queue for high-priority messages.';

type NoteAdvice<Kind extends Note['kind']> = (note: NoteOf<Kind>, release: string | undefined) => string;

/** Advice for each kind of note, as a sentence. */
const advice: { readonly [Kind in Note['kind']]?: NoteAdvice<Kind> } = {
  key_leads_nowhere: ({ exchange, key, meant, isBound }) => {
    const placeholder = findFalsePlaceholder(key, meant);
    if (placeholder !== undefined) return `Write {n} instead of ${placeholder} for the client number.`;
    if (meant !== null) return `Publish with routing key "${meant}".`;
    if (exchange === '') return `Declare queue "${key}", or correct the routing key.`;
    return isBound
      ? `Bind a queue to exchange "${exchange}" with this routing key, or correct the key.`
      : `Bind a queue to exchange "${exchange}".`;
  },
  expired_late: () => 'Use a separate queue for each TTL.',
  expired_behind_urgent: () => SEPARATE_URGENT,
  channel_limit_refused: ({ workload }) => `Use a per-consumer prefetch in "${workload}" (prefetch).`,
  never_starts: () => 'Start the client earlier, or extend the run (settle).',
  disk_alarm_from_start: ({ node }) => `Lower disk_free_limit, or give ${node} a larger disk.`,
  memory_alarm_from_start: ({ node }) => `Raise vm_memory_high_watermark on ${node}.`,
  priority_without_effect: ({ queue, type }) =>
    type === 'quorum'
      ? SEPARATE_URGENT
      : `Declare queue "${queue}" with x-max-priority, or use a separate queue for high-priority messages.`,
  work_exceeds_timeout: ({ workload, workUs, timeoutUs }) =>
    workUs > timeoutUs ? '' : `Lower the prefetch of consumer "${workload}".`,
  over_limit: ({ queue, deadLetters }) =>
    deadLetters > 0
      ? `To enforce the limit, set overflow: drop-head on queue "${queue}", which discards its oldest messages.`
      : `Leave room in the length limit of queue "${queue}" for the publishes in flight.`,
  retained_not_sent: ({ workload, publisher, why }) =>
    why === 'wildcard'
      ? `Subscribe "${workload}" to each topic by its full name.`
      : `Connect "${workload}" and "${publisher}" to the same node.`,
  older_than_time_to_live: ({ queue, before }) =>
    before === 'more_urgent'
      ? SEPARATE_URGENT
      : `Remove the message at the head of queue "${queue}", and declare queues with x-message-ttl from the start.`,
  stream_keeps_messages: ({ queue }) =>
    `Declare stream "${queue}" with a smaller x-stream-max-segment-size-bytes.`,
  message_kills_consumers: ({ queue, type, workload, hasDeadLetterExchange }, release) => {
    if (type !== 'quorum')
      return `Make "${queue}" a quorum queue with a delivery limit${hasDeadLetterExchange ? '' : ' and a dead-letter exchange'}, and set the prefetch to 1${noteLacking(release, 'quorum queues', 'delivery-limit')}.`;
    return hasDeadLetterExchange
      ? `Let consumer "${workload}" reject a message that it cannot process, instead of crashing.`
      : `Give queue "${queue}" a dead-letter exchange to collect poison messages, and inspect them.`;
  },
  publishes_come_back: ({ to, workload, deletedUs }) =>
    `${deletedUs === null ? `Route "${to}" to a queue` : `Redeclare queue "${to}"`}, and make service "${workload}" back off before it retries.`,
  // A federation link has no URI for its local side.
  link_passes_alarm: ({ link }) =>
    isFederationLink(link)
      ? ''
      : `Specify a host in the destination URI of ${nameLink(link)}, so that it uses a network connection.`,
  calls_time_out: ({ workload, queue }) =>
    `Add servers for queue "${queue}", and give requests a TTL that matches the timeout of "${workload}".`,
  declaration_is_no_use: ({ queue }) =>
    `Remove x-expires from "${queue}", or make it a classic queue, for which a declaration counts as use.`,
  death_header_kept: ({ workload }) =>
    `Make "${workload}" strip the x-death header before it republishes a message.`,
  urgent_waits: ({ queue, why, consumer }) =>
    why === 'no_priorities'
      ? `Declare queue "${queue}" with x-max-priority.`
      : `Set the prefetch of consumer "${consumer}" to 1.`,
  waits_for_slow_work: ({ workload, queue, isPrivate, isUneven }) => {
    if (isPrivate) return `Make the handler of "${workload}" faster.`;
    return isUneven
      ? `Set the prefetch of consumer "${workload}" to 1, and add consumers to queue "${queue}".`
      : `Add consumers to queue "${queue}", or make them faster.`;
  },
  never_acknowledged: ({ workload }) =>
    `Make consumer "${workload}" acknowledge every message that it processes.`,
  acknowledged_in_vain: ({ workload, stopped }) =>
    stopped
      ? `Make consumer "${workload}" wait briefly before it closes its channel, or make it idempotent.`
      : `Make consumer "${workload}" idempotent.`,
  began_at_end: ({ workload }) => `Subscribe consumer "${workload}" with x-stream-offset: first.`,
  dead_letters_lead_nowhere: ({ queue }) =>
    `Declare a dead-letter queue for "${queue}", and bind it to the dead-letter exchange.`,
  idle_consumers: ({ busiest, why }) =>
    why === 'taken_by_others' ? `Lower the prefetch of consumer "${busiest}".` : '',
  subscribed_late: () => 'If your service uses one of them, rerun with client: dotnet-7.0.',
  moved_too_early: ({ clients }) =>
    `Move the publishers first, and move ${formatNounWithNames('consumer', clients)} once the old queues have drained. Or migrate the remaining messages with a shovel.`,
  slow_consumers: ({ queue, isStream }) =>
    isStream
      ? `Speed up the consumers of stream "${queue}", or spread its messages over several streams. Adding consumers does not help, because each one reads every message.`
      : `Add consumers to queue "${queue}", or make them faster.`,
  silence_unnoticed: ({ workload }) => `Enable heartbeats for consumer "${workload}".`,
  consumer_away: ({ workload, queue, retries, hasAllReplicas, ...reply }) => {
    const kind = classifyReply(reply);
    if (kind === 'exclusive_consumer') return 'Use non-exclusive consumers (exclusive: false).';
    if (kind === 'exclusive_queue')
      return `Give each connection an exclusive queue of its own, or share "${queue}" by declaring it with exclusive: false.`;
    if (kind === 'consumer_timeout')
      return `Make "${workload}" acknowledge within the consumer timeout, or raise the timeout.`;
    if (kind === 'no_local_replica' && !hasAllReplicas)
      return `Add a replica of stream "${queue}" on the node that "${workload}" connects to (rabbitmq-streams add_replica).`;
    const argument = findInequivalentArgument(reply);
    if (argument === undefined)
      return retries
        ? ''
        : `Make consumer "${workload}" open a new channel and resubscribe after a channel error.`;
    const redeclare = `Make "${workload}" declare queue "${queue}" with its existing arguments`;
    return argument.startsWith('x-') && !FIXED_ARGUMENTS.includes(argument)
      ? `${redeclare}, and set ${argument.slice(2)} with a policy.`
      : `${redeclare}, or give the new queue a different name.`;
  },
  policy_matches_nothing: ({ policy }) => `Correct the pattern of policy "${policy}".`,
  policy_refused: ({ policy, keys, type }) =>
    `Alongside "${policy}", add a policy without ${list(keys)} for ${type} queues, or change the queue type.`,
  policy_overridden: ({ by, keys }) => `Add ${list(keys)} to policy "${by}".`,
};

function formatDurationUs(us: number): string {
  return formatSeconds(us / 1_000_000);
}

function formatMomentUs(us: number): string {
  return formatMoment(us / 1_000_000);
}

function countIs(count: number): string {
  return `${formatNumber(count)} ${count === 1 ? 'is' : 'are'}`;
}

function describePrefetch(prefetch: number): string {
  return prefetch === 0 ? 'an unlimited prefetch' : `a prefetch of ${formatNumber(prefetch)}`;
}

function describeAdvice<Kind extends Note['kind']>(note: NoteOf<Kind>, release: string | undefined): string {
  const words: NoteAdvice<Kind> | undefined = advice[note.kind];
  return words?.(note, release) ?? '';
}

function formatSize(bytes: number): string {
  return bytes < 1_000_000_000
    ? `${Math.round(bytes / 1_000_000)} MB`
    : `${Number((bytes / 1_000_000_000).toFixed(1))} GB`;
}

export function noteSentence<Kind extends Note['kind']>(note: NoteOf<Kind>): string {
  const words: (note: NoteOf<Kind>) => string = sentences[note.kind];
  const sentence = words(note);
  return sentence.endsWith('?') ? sentence : `${sentence}.`;
}

/** The note as the result has it. `isReason`: the note explains why the run came out as it did. */
export function summariseNote(note: Note, isReason: boolean, release?: string): NoteSummary {
  const { kind } = note;
  return {
    kind,
    ...('line' in note && { line: note.line }),
    sentence: noteSentence(note),
    is_reason: isReason,
    advice: describeAdvice(note, release),
  };
}
