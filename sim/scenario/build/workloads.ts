/** Builds each workload according to its role and protocol. */
import type { Workload, WorkloadIdentity } from '../workload-model.ts';
import { isFrameworkName } from '../frameworks/frameworks.ts';
import type { Written, WrittenWorkload } from '../schema/scenario.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { listNumberedTexts } from '../workload-clients.ts';
import { describeRole } from '../workload-roles.ts';
import type { Checker } from '../checks/checker.ts';
import type { KnownQueues } from './known-queues.ts';
import { isClient } from '../checks/names.ts';
import { checkProtocolKeys, TRANSLATORS } from '../protocols/protocols.ts';
import {
  reportMissingKey,
  type TranslationPlace,
  type WrittenPublisher,
  type WrittenSubscriber,
} from '../protocols/translation.ts';
import { type WorkloadPlace, knownIn } from './workload-place.ts';
import { buildClient, buildTargetDeclaration, findLibrary, libraryDefaults, planRestart } from './client.ts';
import { buildPublisher } from './publisher.ts';
import { buildConsumer } from './consumer.ts';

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
      'two workloads are independent clients, each with its own connection; service: { queue: ..., publish: { ... } } publishes a message for each delivery, on the same connection or a second one. A publisher with its own rate cannot share a connection';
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
  if (given.protocol === undefined) return buildPublisher(place, given);
  const { written, spec } = TRANSLATORS[given.protocol].publish(toTranslationPlace(place), given);
  return { ...buildPublisher(place, { ...given, ...written }), ...spec };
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

function buildService(place: WorkloadPlace, given: NonNullable<WrittenWorkload['service']>): Workload {
  const {
    exchange,
    routing_key: routingKeys,
    body,
    headers = [],
    transaction,
    keep_id: keepsId,
    declare: _declare,
    own_connection: hasOwnConnection,
    ...others
  } = given.publish;
  knownIn(place, given.vhost, ['publish', 'exchange'], exchange, 'exchange');
  const { ownConnection: ofFramework, ...spec } = buildConsumer(place, given);
  const { key } = place.at.in('publish', 'transaction');
  if (transaction && (others.confirms || spec.confirms === true))
    key.problem('a channel cannot use both publisher confirms and transactions');
  if (transaction && (spec.ack !== 'manual' || spec.acksEarly === true))
    key.problem('transactions require ack: manual');
  if (transaction && hasOwnConnection === true)
    place.at
      .in('publish', 'own_connection')
      .key.problem('a transaction cannot span two connections', 'use confirms: true instead of transaction');
  const isOwn = hasOwnConnection ?? (ofFramework !== undefined && !transaction);
  const queueDeclaration = buildTargetDeclaration(place.at.in('publish'), given.publish);
  const publish = {
    exchange,
    routingKeys,
    ...others,
    bodyBytes: body,
    ...(headers.length > 0 && { headers }),
    ...(transaction && { transaction: true as const }),
    ...(keepsId && { keepsId: true as const }),
    ...(queueDeclaration && { queueDeclaration }),
  };
  return {
    kind: 'service',
    ...place.identity,
    ...spec,
    publish,
    ...(isOwn && { ownConnection: ofFramework ?? {} }),
  };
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
    ...(role === 'server' && planRestart(given)),
    processingTime: given.processing_time ?? { kind: 'fixed', us: 0 },
  };
}
