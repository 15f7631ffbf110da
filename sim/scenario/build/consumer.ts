/** Builds a consumer, or the consuming side of a service, and checks the rules between its fields. */
import { toCamelCase } from '../text/camel-case.ts';
import { INBOUND_BODY_LIMITS } from '../../catalog/versions/client-limits.ts';
import type { ClientSpec, ConsumeSpec } from '../workload-model.ts';
import type { ConsumerParts } from '../frameworks/framework.ts';
import { configureFramework } from '../frameworks/frameworks.ts';
import { buildApplication, type WrittenConsumer } from './application.ts';
import { checkConsumeArguments, checkQueueArguments } from '../checks/arguments.ts';
import { checkSettings } from './frameworks.ts';
import { type WorkloadPlace, knownIn } from './workload-place.ts';
import { buildClient, buildDeclaration, findLibrary, libraryDefaults, planRestart } from './client.ts';

export function buildConsumer(place: WorkloadPlace, given: WrittenConsumer): ConsumeSpec {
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
  const client = buildClient(place, given, parts);
  const maxBodyBytes = given.max_body ?? findDefaultMaxBodyBytes(client);
  const resubscribe = given.resubscribe ?? parts.resubscribe ?? defaults.resubscribe;
  // A framework or another protocol settles in its own way, whatever a handler returns.
  const settlesDirectly = configured === undefined && !('protocol' in given && given.protocol);
  return {
    ...client,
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
    resubscribe: resubscribe === true,
    ...(resubscribe === 'never' && { subscribesOnce: true as const }),
    ...(maxBodyBytes !== undefined && { maxBodyBytes }),
    ...(ack === 'auto' &&
      given.handler !== undefined &&
      settlesDirectly && { answersAutoAcked: true as const }),
    ...(!given.consumer_cancel_notify && { consumerCancelNotify: false as const }),
    ...(given.track_offset && { tracksOffset: true as const }),
    ...(given.acks_on_new_channel && { acksOnNewChannel: true as const }),
    ...(given.watchdog !== undefined && { watchdogUs: given.watchdog }),
    ...planRestart(given, parts),
    ...('publish' in given &&
      parts.ownConnection && {
        ownConnection: {
          ...parts.ownConnection,
          ...(given.heartbeat !== undefined && { heartbeatUs: given.heartbeat }),
        },
      }),
    ...buildApplication(at, given, parts, place.queues),
  };
}

/** A framework's own setting is not modelled, so a consumer that has it is assumed to accept its messages. */
function findDefaultMaxBodyBytes({ library, framework }: ClientSpec): number | undefined {
  const limit = INBOUND_BODY_LIMITS[library ?? 'default'];
  return limit === undefined || framework?.ignored.includes(limit.setting) ? undefined : limit.bytes;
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
