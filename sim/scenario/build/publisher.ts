/** Builds a publisher, and checks the rules between its fields. */
import { MESSAGE_HANDLING, UNWRITTEN_AT_EXIT } from '../../catalog/clients/message-handling.ts';
import { planDelayQueue } from '../../clients/retries.ts';
import type { ClientTopology, PublishOptions } from '../../clients/workload-options.ts';
import type { Workload } from '../workload-model.ts';
import type { PublisherParts } from '../frameworks/framework.ts';
import { configureFramework } from '../frameworks/frameworks.ts';
import type { WrittenWorkload } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';
import { checkSettings } from './frameworks.ts';
import type { WrittenPublisher } from '../protocols/translation.ts';
import { type WorkloadPlace, knownIn } from './workload-place.ts';
import { buildClient, buildTargetDeclaration } from './client.ts';

export function buildPublisher(
  place: WorkloadPlace,
  given: WrittenPublisher,
): Extract<Workload, { kind: 'publish' }> {
  const { at, identity } = place;
  const { headers, transaction, watchdog, buffer } = given;
  checkSettings(at, given);
  const configured = configureFramework(given);
  const parts: PublisherParts =
    configured?.framework.planPublisher(
      configured.values,
      place.queues.createContext(given.routing_key[0]!, given.vhost),
    ) ?? {};
  const confirms = given.confirms ?? (parts.confirms === true && transaction === undefined);
  const ofConfirming: PublisherParts = confirms ? parts : {};
  const exchange = given.exchange || (parts.exchange ?? '');
  const topology = declareTargets(place, given, parts);
  knownIn(place, given.vhost, ['exchange'], exchange, 'exchange');
  if (given.rate === undefined && given.messages === undefined)
    at.key.problem('a publisher needs rate, messages or both');
  if (given.arrivals === 'random' && given.rate === undefined)
    at.in('arrivals').problem('random arrivals require rate', 'without it, all messages are due at once');
  if (confirms && transaction !== undefined)
    at.in('transaction').key.problem('a channel cannot use both publisher confirms and transactions');
  const ofConfirms = {
    republish_unconfirmed: given.republish_unconfirmed === true && transaction === undefined,
    republish_nacked: given.republish_nacked === true,
    confirm_timeout: given.confirm_timeout !== null,
    max_in_flight: given.max_in_flight !== undefined,
    watchdog: watchdog !== undefined,
  };
  for (const [key, isGiven] of Object.entries(ofConfirms))
    if (isGiven && !confirms) at.in(key).key.problem('this requires confirms: true');
  if (buffer === 'outbox' && !confirms && transaction === undefined)
    at.in('buffer').problem('an outbox requires confirms: true');
  if (buffer === 'outbox' && given.republish_nacked === false)
    at.in('republish_nacked').problem('an outbox republishes each message until it is confirmed');
  if (typeof buffer === 'number' && given.rate === undefined)
    at.in('buffer').problem(
      'a buffer in memory requires rate',
      'without it, messages wait until they can be sent',
    );
  if (given.exit) checkExit(at, given, confirms || transaction !== undefined);
  const queueDeclaration = buildTargetDeclaration(at, given);
  return {
    kind: 'publish',
    ...identity,
    ...buildClient(place, given, parts),
    exchange,
    routingKeys: given.routing_key,
    ratePerSecond: given.rate ?? null,
    ...(given.arrivals === 'random' && { arrivals: given.arrivals }),
    messages: given.messages ?? null,
    confirms,
    persistent: given.persistent ?? parts.persistent ?? true,
    mandatory: given.mandatory ?? parts.mandatory ?? false,
    bodyBytes: given.body,
    headers,
    expirationUs: given.expiration ?? null,
    priorities: given.priority,
    confirmTimeoutUs: given.confirm_timeout ?? ofConfirming.confirmTimeoutUs ?? null,
    ...planRepublishing(given, confirms, parts),
    maxInFlight: given.max_in_flight ?? ofConfirming.maxInFlight ?? null,
    ...(watchdog !== undefined && { watchdogUs: watchdog }),
    ...(given.exit && { exit: { losesLastTurn: UNWRITTEN_AT_EXIT[given.client] === 'last_turn' } }),
    ...((given.blocks_heartbeats ?? MESSAGE_HANDLING[given.client].reading.kind !== 'always') && {
      blocksHeartbeats: true,
    }),
    ...(given.trace && { trace: true as const }),
    ...(transaction !== undefined && { transaction }),
    ...(queueDeclaration && { queueDeclaration }),
    ...(topology && { topology }),
    ...(buffer !== undefined && { buffer }),
    ...(MESSAGE_HANDLING[given.client].disconnected.kind === 'buffered' && {
      buffersWhileDisconnected: true,
    }),
    ...(parts.sendRetry && { sendRetry: parts.sendRetry }),
    ...(parts.closesWhenIdle && { closesWhenIdle: true }),
    ...planCountdown(given, parts, exchange, topology),
  };
}

/** `awaitsAnswers` is true if the publisher has nothing left to lose when it exits. */
function checkExit(
  at: Checker,
  { messages, stop, protocol, client }: WrittenPublisher,
  awaitsAnswers: boolean,
): void {
  const { key } = at.in('exit');
  if (messages === undefined) key.problem('this requires messages');
  if (stop !== undefined) key.problem('a publisher cannot have both exit and stop', 'remove one of them');
  if (protocol !== undefined) key.unmodelled('exit is only modelled for AMQP 0-9-1');
  else if (!awaitsAnswers && UNWRITTEN_AT_EXIT[client] === undefined)
    key.unmodelled(
      `what ${client} leaves unwritten when it exits without confirms is not modelled`,
      'use confirms: true, or client: amqplib, bunny or pika',
    );
}

/**
 * Decides whether unconfirmed and nacked messages are republished. A written `republish_unconfirmed` also covers nacks,
 * unless `republish_nacked` is written too. Otherwise the library decides each separately.
 */
function planRepublishing(
  { client, buffer, republish_unconfirmed: written, republish_nacked: writtenNacked }: WrittenPublisher,
  confirms: boolean,
  parts: PublisherParts,
): Pick<PublishOptions, 'republishUnconfirmed' | 'republishNacked' | 'republishPatienceUs'> {
  if (buffer === 'outbox') return { republishUnconfirmed: true };
  if (written !== undefined || !confirms)
    return {
      republishUnconfirmed: written ?? false,
      ...(writtenNacked !== undefined && { republishNacked: writtenNacked }),
    };
  const { nacked, unconfirmed } = MESSAGE_HANDLING[client];
  const republishUnconfirmed = parts.republishUnconfirmed ?? unconfirmed.kind === 'republished';
  const isApart = writtenNacked !== undefined || [nacked.kind, unconfirmed.kind].includes('republished');
  const { republishPatienceUs } = parts;
  return {
    republishUnconfirmed,
    ...(isApart && { republishNacked: writtenNacked ?? nacked.kind === 'republished' }),
    ...(republishUnconfirmed && republishPatienceUs !== undefined && { republishPatienceUs }),
  };
}

/** With a countdown, a framework that has delay queues publishes to those instead. */
function planCountdown(
  { countdown, routing_key: routingKeys, declare }: NonNullable<WrittenWorkload['publish']>,
  { delayQueueType }: PublisherParts,
  exchange: string,
  topology: ClientTopology = { exchanges: [], queues: [], bindings: [] },
): Partial<PublishOptions> {
  if (countdown === undefined) return {};
  if (delayQueueType === undefined || declare !== undefined) return { countdownUs: countdown };
  // These are apart from the queues of a consumer's retries, whose arguments may differ.
  const queues = routingKeys.map((key) =>
    planDelayQueue({ delayQueueType }, countdown, exchange, key, 'countdown'),
  );
  return {
    exchange: '',
    routingKeys: queues.map(({ queue }) => queue),
    topology: { ...topology, queues: [...topology.queues, ...queues] },
  };
}

/** What a framework's publisher declares on each channel. Behind the default exchange, routing keys name queues. */
function declareTargets(
  { queues }: WorkloadPlace,
  { exchange, routing_key: routingKeys, vhost }: NonNullable<WrittenWorkload['publish']>,
  { declares, topology }: PublisherParts,
): ClientTopology | undefined {
  const declare = (queue: string) => ({ queue, ...queues.declare(queue, declares ?? {}, vhost) });
  if (topology !== undefined)
    return { ...topology, queues: topology.queues.map(({ queue }) => declare(queue)) };
  if (declares === undefined || exchange !== '') return undefined;
  return {
    exchanges: [],
    queues: [...new Set(routingKeys)].filter((key) => key !== '').map(declare),
    bindings: [],
  };
}
