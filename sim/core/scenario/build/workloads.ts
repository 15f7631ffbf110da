/** Builds workloads and checks the rules between their fields. */
import { planDelayQueue } from '../../../model/world/clients/retries.ts';
import type {
  ClientTopology,
  PublishOptions,
  ProcessOptions,
  QueueDeclaration,
} from '../../../model/world/clients/workload-options.ts';
import { toCamelCase } from '../text/camel-case.ts';
import type { Path } from '../text/document.ts';
import type { ClientSpec, ConsumeSpec, ViaTarget, Workload, WorkloadIdentity } from '../workload-model.ts';
import type { ConnectionParts, ConsumerParts, PublisherParts } from '../frameworks/framework.ts';
import { configureFramework, findFramework, isFrameworkName } from '../frameworks/frameworks.ts';
import type { Written, WrittenWorkload } from '../schema/scenario.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../../model/world/records/resource-name.ts';
import { toShortNodeName } from '../values/values.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { formatTime } from '../units.ts';
import { CLIENT_NUMBER, numberClient, listNumberedTexts } from '../workload-clients.ts';
import { describeRole } from '../workload-roles.ts';
import { buildApplication, omitUnset, type WrittenConsumer } from './application.ts';
import {
  checkConsumeArguments,
  checkQueueArguments,
  readQueueType,
  addTypeArguments,
} from '../checks/arguments.ts';
import type { Checker } from '../checks/checker.ts';
import { checkSettings, describeUse } from './frameworks.ts';
import type { KnownQueues } from './known-queues.ts';
import { isClient, type NameKind } from '../checks/names.ts';
import { checkProtocolKeys, TRANSLATORS } from '../protocols/protocols.ts';
import {
  reportMissingKey,
  type TranslationPlace,
  type WrittenPublisher,
  type WrittenSubscriber,
} from '../protocols/translation.ts';

interface WorkloadPlace {
  /** Place of the map that describes the clients (`publish`, `consume` and so on). */
  readonly at: Checker;
  readonly identity: WorkloadIdentity;
  /** Node to which clients without `via` connect. */
  readonly firstNode: string;
  readonly queues: KnownQueues;
  /** True if a step takes the workload's dependency down. */
  readonly hasOutage: boolean;
}

export function buildWorkloads(
  checker: Checker,
  { workloads, chaos }: Written,
  firstNode: string,
  findQueues: (host: string) => KnownQueues,
): readonly Workload[] {
  const all = checker.in('workloads');
  const names = workloads.map(({ name }) => name);
  all.distinct('workload', names, (index) => all.in(index, 'name'));
  const outages = chaos.map((step) =>
    [step.dependency_down].flat().filter((each) => typeof each === 'string'),
  );
  const build = (row: WrittenWorkload, index: number): Workload | undefined => {
    const hasOutage = outages.flat().some((target) => targetsWorkload(target, row.name));
    const [host = firstNode] = workloadKinds.flatMap((kind) => row[kind]?.via ?? []);
    const queues = findQueues(host);
    return buildWorkload(all.in(index), row, { firstNode, queues, hasOutage });
  };
  // Publishers come last, because they declare a queue as its consumer does.
  const others = workloads.map((row, index) => (row.publish ? undefined : build(row, index)));
  const built = workloads.flatMap((row, index) => (row.publish ? build(row, index) : others[index]) ?? []);
  outages.forEach((targets, index) => {
    for (const workload of built)
      if (
        !describeRole(workload).hasHandler &&
        targets.some((target) => targetsWorkload(target, workload.name))
      )
        checker
          .in('chaos', index, 'dependency_down')
          .problem(
            `"${workload.name}" has no handler that could fail`,
            'name a consumer, a service or an RPC server',
          );
  });
  return built;
}

/** Whether the target of a step is this workload, or one of its clients. */
function targetsWorkload(target: string, workload: string): boolean {
  return target === workload || target.replace(/\.\d+$/, '') === workload;
}

function buildWorkload(
  at: Checker,
  row: WrittenWorkload,
  surroundings: Omit<WorkloadPlace, 'at' | 'identity'>,
): Workload | undefined {
  if (isClient(at.file.names, row.name))
    at.in('name').problem(`"${row.name}" clashes with the name of a numbered client of another workload`);
  const [kind, second] = workloadKinds.filter((each) => row[each] !== undefined);
  if (kind === undefined) {
    at.problem(`this workload does nothing: add one of ${workloadKinds.join(', ')}`);
    return undefined;
  }
  if (second !== undefined) {
    const hint =
      'two workloads are independent clients, each with its own connection; service: { queue: ..., publish: { ... } } publishes a message for each delivery, on the same connection. A publisher with its own rate cannot share a connection';
    at.in(second).key.problem(
      `a workload has only one role, and this one already has ${kind}`,
      row.publish && row.consume && hint,
    );
    return undefined;
  }
  const identity: WorkloadIdentity = {
    name: row.name,
    count: row.count,
    ...(row.zone !== undefined && { zone: row.zone }),
    ...(isNumbered(at, row, kind) && { numbered: true as const }),
    line: at.line,
  };
  const place: WorkloadPlace = { at: at.in(kind), identity, ...surroundings };
  const plain = row.get ?? row.rpc ?? row.declare;
  if (isFrameworkName(plain?.client))
    place.at
      .in('client')
      .problem(`frameworks are not modelled for ${kind}`, 'use publish, consume or service');
  if (row.publish) return buildPublishWorkload(place, row.publish);
  if (row.consume) return buildConsumeWorkload(place, row.consume);
  if (row.get) {
    const { vhost, queue, every, ack } = row.get;
    knownIn(place, vhost, ['queue'], queue, 'queue');
    return { kind: 'get', ...identity, ...buildClient(place, row.get), queue, everyUs: every, ack };
  }
  if (row.service) return buildService(place, row.service);
  if (row.rpc) return buildRpc(place, row.rpc);
  if (row.declare)
    return {
      kind: 'declare',
      ...identity,
      ...buildClient(place, row.declare),
      ratePerSecond: row.declare.rate,
    };
  return undefined;
}

function toTranslationPlace({ at, identity, queues }: WorkloadPlace): TranslationPlace {
  return { at, identity, config: queues.config ?? {}, isStream: (...queue) => queues.isStream(...queue) };
}

function buildPublishWorkload(place: WorkloadPlace, given: WrittenPublisher): Workload | undefined {
  if (!checkProtocolKeys(place.at, given.protocol, 'publish')) return undefined;
  if (given.protocol === undefined) return publish(place, given);
  const { written, spec } = TRANSLATORS[given.protocol].publish(toTranslationPlace(place), given);
  return { ...publish(place, { ...given, ...written }), ...spec };
}

function buildConsumeWorkload(place: WorkloadPlace, given: WrittenSubscriber): Workload | undefined {
  const { at, identity } = place;
  const { protocol, queue } = given;
  if (!checkProtocolKeys(at, protocol, 'consume')) return undefined;
  const ack = given.ack === 'client' || given.ack === 'client-individual' ? 'manual' : given.ack;
  if (ack !== given.ack && protocol !== 'stomp')
    at.in('ack').problem('only STOMP has this mode', 'use ack: manual');
  if (protocol === undefined) {
    if (queue !== undefined)
      return { kind: 'consume', ...identity, ...buildConsumer(place, { ...given, ack, queue }) };
    reportMissingKey(at, 'queue');
    return undefined;
  }
  const { written, spec } = TRANSLATORS[protocol].consume(toTranslationPlace(place), given);
  // The translator names the queue, and has checked it.
  return {
    kind: 'consume',
    ...identity,
    ...buildConsumer(place, { ...given, ack, ...written, queue: [] }),
    ...spec,
  };
}

/** Whether `{n}` in names is a placeholder for the client number rather than literal text. */
function isNumbered(
  { file: { names } }: Checker,
  row: WrittenWorkload,
  kind: (typeof workloadKinds)[number],
) {
  const texts = listNumberedTexts(row[kind]);
  if (!names.counts.has(row.name) || texts.length === 0) return false;
  const shown = texts.map((text) => formatDisplayName(row[kind]?.vhost ?? DEFAULT_VHOST, text));
  return !shown.some((text) => names.queue.has(text) || names.exchange.has(text));
}

/** Checks a name. A name with a client's number is checked for each client, until the first problem. */
function forEachClient(
  { at, identity }: WorkloadPlace,
  name: string,
  check: (own: (text: string) => string) => void,
): void {
  const { problems } = at.file;
  const before = problems.length;
  const count = identity.numbered === true && name.includes(CLIENT_NUMBER) ? identity.count : 1;
  for (let number = 1; number <= count && problems.length === before; number += 1)
    check((text) => (identity.numbered === true ? numberClient(text, number) : text));
}

function known(place: WorkloadPlace, key: Path, name: string, ...kinds: readonly NameKind[]): void {
  forEachClient(place, name, (own) => place.at.in(...key).known(own(name), ...kinds));
}

function knownIn(
  place: WorkloadPlace,
  vhost: string = DEFAULT_VHOST,
  key: Path,
  name: string,
  kind: 'queue' | 'exchange',
): void {
  forEachClient(place, vhost + name, (own) => place.at.in(...key).knownIn(own(vhost), own(name), kind));
}

type WrittenClient = Pick<
  NonNullable<WrittenWorkload['get']>,
  | 'via'
  | 'start'
  | 'stop'
  | 'reconnect'
  | 'connection_timeout'
  | 'heartbeat'
  | 'frame_max'
  | 'client'
  | 'user'
  | 'vhost'
  | 'supervisor'
>;

const reconnecting = {
  reconnectUs: 1_000_000,
  heartbeatUs: 60_000_000,
  acceptsServerHeartbeat: false,
  prefetch: 0,
  requeue: false,
  nacks: false,
  resubscribe: true,
};
const recovering = { ...reconnecting, reconnectUs: 5_000_000, resubscribe: false };
const spring = { ...recovering, prefetch: 250, requeue: true, nacks: true, resubscribe: true };

/** Defaults of the client libraries, for settings that the scenario leaves out. */
const libraryDefaults = {
  default: reconnecting,
  amqplib: { ...reconnecting, acceptsServerHeartbeat: true },
  java: recovering,
  dotnet: recovering,
  'dotnet-7.0': recovering,
  spring,
  'spring-3': spring,
  pika: { ...reconnecting, acceptsServerHeartbeat: true, requeue: true },
  bunny: { ...recovering, acceptsServerHeartbeat: true },
  go: { ...reconnecting, heartbeatUs: 10_000_000 },
  'py-amqp': reconnecting,
  'php-amqp': reconnecting,
  masstransit: reconnecting,
} as const;

function findLibrary({ client: name }: Pick<WrittenClient, 'client'>): keyof typeof libraryDefaults {
  return isFrameworkName(name) ? findFramework(name)!.library : name;
}

function buildClient(place: WorkloadPlace, given: WrittenClient, parts: ConnectionParts = {}): ClientSpec {
  const { at, firstNode, identity } = place;
  const { start, stop, reconnect, heartbeat, frame_max: frameMaxBytes, supervisor, user, vhost } = given;
  const library = parts.library ?? findLibrary(given);
  const configured = configureFramework(given);
  const names = given.via ?? [firstNode];
  const via = names.map((name, index): ViaTarget => {
    const first = identity.numbered === true ? numberClient(name, 1) : name;
    if (at.file.names.proxy.has(first)) return { kind: 'proxy', name };
    if (name === at.file.names.service) return { kind: 'service', name };
    const node = toShortNodeName(name);
    known(place, names.length > 1 ? ['via', index] : ['via'], node, 'node', 'proxy');
    return { kind: 'node', name: node };
  });
  if (user !== undefined) known(place, ['user'], user, 'user');
  if (vhost !== undefined) known(place, ['vhost'], vhost, 'vhost');
  if (stop !== undefined && stop <= start)
    at.in('stop').problem(`stop (${formatTime(stop)}) is earlier than start (${formatTime(start)})`);
  const defaults = libraryDefaults[library];
  return {
    via,
    startUs: start,
    stopUs: stop ?? null,
    reconnectUs: reconnect === undefined ? (parts.reconnectUs ?? defaults.reconnectUs) : reconnect,
    ...(given.connection_timeout !== undefined && { connectionTimeoutUs: given.connection_timeout }),
    heartbeatUs: heartbeat ?? parts.heartbeatUs ?? defaults.heartbeatUs,
    ...(heartbeat === undefined && defaults.acceptsServerHeartbeat && { acceptsServerHeartbeat: true }),
    ...(frameMaxBytes !== undefined && { frameMaxBytes }),
    ...(library !== 'default' && { library }),
    ...(user !== undefined && { user }),
    ...(vhost !== undefined && vhost !== '/' && { vhost }),
    ...omitUnset<ProcessOptions>({
      reconnectBackoffUs: reconnect === undefined ? parts.reconnectBackoffUs : undefined,
      maxReconnects: reconnect === undefined ? parts.maxReconnects : undefined,
      exitsOnChannelError: parts.exitsOnChannelError,
      rotatesAddresses: parts.rotatesAddresses,
      supervisor: supervisor && { delayUs: supervisor.delay, maxRestarts: supervisor.max_restarts ?? null },
    }),
    ...(configured && describeUse(configured, given)),
  };
}

function buildService(place: WorkloadPlace, given: NonNullable<WrittenWorkload['service']>): Workload {
  const {
    exchange,
    routing_key: routingKeys,
    body,
    transaction,
    declare: _declare,
    ...others
  } = given.publish;
  knownIn(place, given.vhost, ['publish', 'exchange'], exchange, 'exchange');
  const spec = buildConsumer(place, given);
  const { key } = place.at.in('publish', 'transaction');
  if (transaction && (others.confirms || spec.confirms === true))
    key.problem('a channel cannot use both publisher confirms and transactions');
  if (transaction && (spec.ack !== 'manual' || spec.acksEarly === true))
    key.problem('transactions require ack: manual');
  const queueDeclaration = buildTargetDeclaration(place.at.in('publish'), given.publish);
  const publish = {
    exchange,
    routingKeys,
    ...others,
    bodyBytes: body,
    ...(transaction && { transaction: true as const }),
    ...(queueDeclaration && { queueDeclaration }),
  };
  return { kind: 'service', ...place.identity, ...spec, publish };
}

function buildRpc(place: WorkloadPlace, given: NonNullable<WrittenWorkload['rpc']>): Workload {
  const { at, identity } = place;
  const { role, queue } = given;
  // For a client of the RPC, `queue` is a routing key and needs no declaration.
  if (role === 'server') knownIn(place, given.vhost, ['queue'], queue, 'queue');
  const others =
    role === 'client'
      ? (['prefetch', 'processing_time', 'confirms', 'poison', 'concurrency'] as const)
      : (['rate', 'messages', 'timeout'] as const);
  for (const key of others)
    if ((given[key] ?? false) !== false) at.in(key).key.problem(`an RPC ${role} does not accept ${key}`);
  if (given.direct_reply_to) {
    const { key } = at.in('direct_reply_to');
    if (role === 'server')
      key.problem(
        'an RPC server does not accept direct_reply_to',
        'a server replies to the reply-to address of each request',
      );
    key.uses('direct reply-to');
  }
  return {
    kind: 'rpc',
    ...identity,
    ...buildClient(place, given),
    role,
    queue,
    ratePerSecond: given.rate ?? null,
    messages: given.messages ?? null,
    timeoutUs: given.timeout ?? null,
    ...(given.direct_reply_to && { directReplyTo: true }),
    ...(given.confirms && { confirms: true }),
    ...(given.poison !== undefined && { poison: given.poison }),
    ...(given.concurrency !== undefined && { concurrency: given.concurrency ?? 0 }),
    bodyBytes: given.body,
    prefetch: given.prefetch ?? libraryDefaults[findLibrary(given)].prefetch,
    processingTime: given.processing_time ?? { kind: 'fixed', us: 0 },
  };
}

function publish(place: WorkloadPlace, given: WrittenPublisher): Extract<Workload, { kind: 'publish' }> {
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
  if (confirms && transaction !== undefined)
    at.in('transaction').key.problem('a channel cannot use both publisher confirms and transactions');
  const ofConfirms = {
    republish_unconfirmed: given.republish_unconfirmed === true && transaction === undefined,
    confirm_timeout: given.confirm_timeout !== null,
    max_in_flight: given.max_in_flight !== undefined,
    watchdog: watchdog !== undefined,
  };
  for (const [key, isGiven] of Object.entries(ofConfirms))
    if (isGiven && !confirms) at.in(key).key.problem('this requires confirms: true');
  if (buffer === 'outbox' && !confirms && transaction === undefined)
    at.in('buffer').problem('an outbox requires confirms: true');
  if (typeof buffer === 'number' && given.rate === undefined)
    at.in('buffer').problem(
      'a buffer in memory requires rate',
      'without it, messages wait until they can be sent',
    );
  const queueDeclaration = buildTargetDeclaration(at, given);
  return {
    kind: 'publish',
    ...identity,
    ...buildClient(place, given, parts),
    exchange,
    routingKeys: given.routing_key,
    ratePerSecond: given.rate ?? null,
    messages: given.messages ?? null,
    confirms,
    persistent: given.persistent ?? parts.persistent ?? true,
    mandatory: given.mandatory ?? parts.mandatory ?? false,
    bodyBytes: given.body,
    headers,
    expirationUs: given.expiration ?? null,
    priorities: given.priority,
    confirmTimeoutUs: given.confirm_timeout ?? ofConfirming.confirmTimeoutUs ?? null,
    republishUnconfirmed:
      buffer === 'outbox' || (given.republish_unconfirmed ?? ofConfirming.republishUnconfirmed ?? false),
    maxInFlight: given.max_in_flight ?? ofConfirming.maxInFlight ?? null,
    ...(watchdog !== undefined && { watchdogUs: watchdog }),
    ...(given.trace && { trace: true as const }),
    ...(transaction !== undefined && { transaction }),
    ...(queueDeclaration && { queueDeclaration }),
    ...(topology && { topology }),
    ...(buffer !== undefined && { buffer }),
    ...(parts.buffersWhileDisconnected && { buffersWhileDisconnected: true }),
    ...(parts.sendRetry && { sendRetry: parts.sendRetry }),
    ...planCountdown(given, parts, exchange, topology),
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

/** The declaration that a client sends before each publish; undefined if it sends none. */
function buildTargetDeclaration(
  at: Checker,
  given: Pick<NonNullable<WrittenWorkload['publish']>, 'declare' | 'exchange' | 'routing_key'>,
): QueueDeclaration | undefined {
  if (given.declare === undefined) return undefined;
  if (given.exchange !== '')
    at.in('declare').key.problem(
      'a publisher can only declare queues when it publishes to the default exchange',
    );
  return buildDeclaration(at.in('declare'), given.declare, given.routing_key[0]!);
}

/** The declaration with which a client declares this queue itself. */
function buildDeclaration(
  at: Checker,
  given: NonNullable<NonNullable<WrittenWorkload['consume']>['declare']>,
  queue: string,
): QueueDeclaration {
  const table = addTypeArguments(at, given);
  checkQueueArguments(at.in('arguments'), table, queue);
  // The broker refuses quorum queues and streams that are not durable.
  const { durable = readQueueType(table) !== 'classic' } = given;
  return { durable, exclusive: given.exclusive, autoDelete: given.auto_delete, arguments: table };
}

function buildConsumer(place: WorkloadPlace, given: WrittenConsumer): ConsumeSpec {
  const { at } = place;
  const { vhost, requeue, refuse_with: refuseWith } = given;
  const [queue, ...otherQueues] = given.queue as [string, ...string[]];
  const hasOthers = otherQueues.length > 0;
  given.queue.forEach((name, index) =>
    knownIn(place, vhost, hasOthers ? ['queue', index] : ['queue'], name, 'queue'),
  );
  at.in('queue').distinct('queue', given.queue);
  checkConsumeArguments(at.in('arguments'), given.arguments);
  checkSettings(at, given);
  const configured = configureFramework(given);
  const parts: ConsumerParts =
    configured?.framework.planConsumer(configured.values, place.queues.createContext(queue, vhost)) ?? {};
  const ack = given.ack === 'early' ? 'manual' : (given.ack ?? parts.ack ?? 'manual');
  const fails = checkFailures(place, given, configured !== undefined);
  const defaults = libraryDefaults[findLibrary(given)];
  const declare = given.declare
    ? buildDeclaration(at.in('declare'), given.declare, queue)
    : ((parts.declares && place.queues.declare(queue, parts.declares, vhost)) ?? null);
  if (declare !== null) for (const name of given.queue) place.queues.noteConsumer(name, declare, vhost);
  if (parts.declares && declare)
    checkQueueArguments(at.in('settings'), parts.declares.arguments ?? {}, queue);
  const bind = (given.bind ?? []).map((binding, index) => {
    knownIn(place, vhost, ['bind', index, 'exchange'], binding.exchange, 'exchange');
    return toCamelCase(binding);
  });
  const { key: bindKey } = at.in('bind');
  if (bind.length > 0 && hasOthers)
    bindKey.problem('bind requires a client with exactly one queue', 'declare other bindings under bindings');
  if (bind.length > 0 && declare === null) bindKey.problem('a client can only bind a queue that it declares');
  const sendsNacks = refuseWith === undefined ? (parts.nacks ?? defaults.nacks) : refuseWith === 'nack';
  const isAnswerGiven = refuseWith !== undefined || requeue !== undefined;
  const globalPrefetch =
    given.global_prefetch ?? (given.prefetch === undefined ? parts.globalPrefetch : undefined);
  return {
    ...buildClient(place, given, parts),
    queue,
    ...(hasOthers && { otherQueues }),
    prefetch: given.prefetch ?? parts.prefetch ?? defaults.prefetch,
    ...(globalPrefetch !== undefined && { globalPrefetch }),
    ack,
    processingTime: given.processing_time,
    fail: given.fail,
    ...(given.fail_first !== undefined && { failFirst: given.fail_first }),
    ...(given.poison !== undefined && { poison: given.poison }),
    requeue: requeue ?? ((parts.requeue ?? defaults.requeue) && fails),
    ...(sendsNacks && fails && { nacks: true as const }),
    ...((isAnswerGiven ? refuseWith === 'nothing' : parts.leavesUnanswered) && {
      leavesUnanswered: true as const,
    }),
    ...(refuseWith === 'crash' && { diesOfFailures: true as const }),
    arguments: given.arguments,
    exclusive: given.exclusive,
    declare,
    ...(bind.length > 0 && { bind }),
    dedupe: given.dedupe === true || given.dedupe === 'shared',
    ...(given.dedupe === 'shared' && { sharesDedupeStore: true as const }),
    ...(given.dedupe === 'by_flag' && { skipsRedelivered: true }),
    resubscribe: given.resubscribe ?? parts.resubscribe ?? defaults.resubscribe,
    ...(!given.consumer_cancel_notify && { consumerCancelNotify: false as const }),
    ...(given.track_offset && { tracksOffset: true as const }),
    ...(given.acks_on_new_channel && { acksOnNewChannel: true as const }),
    ...(given.watchdog !== undefined && { watchdogUs: given.watchdog }),
    ...buildApplication(at, given, parts, place.queues),
  };
}

/** Checks the keys about failed messages. Returns true if an attempt of the consumer can fail. */
function checkFailures(
  { at, hasOutage }: WorkloadPlace,
  given: WrittenConsumer,
  hasFramework: boolean,
): boolean {
  const { ack = 'manual', requeue, refuse_with: refuseWith } = given;
  const [failing] = (['fail', 'fail_first', 'poison'] as const).filter((key) => (given[key] ?? 0) > 0);
  const hasOwnWay =
    hasFramework || (given.handler ?? given.retry ?? given.error_queue ?? given.time_limit) !== undefined;
  const isRejecting = refuseWith !== 'nothing' && refuseWith !== 'crash' && refuseWith !== 'ack';
  const mayLose = ack === 'auto' && !('publish' in given);
  if (
    failing !== undefined &&
    (ack === 'auto' || ack === 'never') &&
    !hasOwnWay &&
    !(mayLose && !isRejecting)
  )
    at.in(failing).key.problem(
      'rejecting a delivery requires ack: manual',
      mayLose
        ? 'with ack: auto, a failure loses the message: use refuse_with: nothing or refuse_with: crash'
        : undefined,
    );
  const fails = failing !== undefined || hasOutage || hasOwnWay;
  for (const key of ['requeue', 'refuse_with'] as const)
    if (given[key] && !fails)
      at.in(key).key.problem(
        `${key} has no effect, because this consumer never fails`,
        'failures come from "poison" (a percentage of messages, which fail every time), "fail" (a percentage of deliveries, so a retry may succeed) or a dependency_down step',
      );
  if (requeue === true && !isRejecting)
    at.in('requeue').key.problem('requeue has no effect unless the consumer rejects messages');
  return fails;
}
