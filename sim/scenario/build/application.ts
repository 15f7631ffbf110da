/** Builds the parts of an application around its handler. A key that the scenario sets overrides the framework. */
import { MESSAGE_HANDLING } from '../../catalog/clients/message-handling.ts';
import { DELAY_PLUGIN, hasDelayPlugin } from '../../catalog/versions/plugins.ts';
import { planDelayedExchanges } from '../../clients/retries.ts';
import type { ApplicationOptions, RetryPolicy } from '../../clients/workload-options.ts';
import { locatePath } from '../text/document.ts';
import type { ConsumerParts, Optional } from '../frameworks/framework.ts';
import { ScenarioError } from '../problem.ts';
import type { WrittenWorkload } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';
import { DURABLE_QUEUE, type KnownQueues } from './known-queues.ts';

/** A consumer with the keys of AMQP 0-9-1. */
export type WrittenConsumer = Omit<NonNullable<WrittenWorkload['service']>, 'publish'>;

const RETRY_DELAY_US = 1_000_000;
/** The value of `finish_after_disconnect` for what a library does with running handlers. */
const FINISHES_AFTER_DISCONNECT = { finishes: undefined, finishes_first: true, cancelled: false };

/** Leaves out what is not set. */
export function omitUnset<Fields extends object>(fields: Optional<Fields>): Partial<Fields> {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Partial<Fields>;
}

function checkDelayedRedelivery(at: Checker, { queue }: WrittenConsumer): void {
  const { version } = at.file;
  if (!hasDelayPlugin(version))
    at.in('settings').key.problem(
      `delayed redelivery needs the plugin ${DELAY_PLUGIN}, which has no release for RabbitMQ ${version.name}`,
      'retry through delay queues instead, with your intervals: retry: { mode: delay_queue, attempts: 3, delay: [5m, 1h] }',
    );
  if (queue.includes('')) at.in('queue').problem('delayed redelivery needs a queue with a name');
}

export function buildApplication(
  at: Checker,
  given: WrittenConsumer,
  parts: ConsumerParts,
  queues: KnownQueues,
): ApplicationOptions {
  const { batch, shutdown, shutdown_timeout: timeoutUs, refuse_with: refuseWith, concurrency } = given;
  // Whoever says how a failure is answered replaces the framework's way.
  const ofFailures: ConsumerParts = refuseWith === undefined && given.requeue === undefined ? parts : {};
  const errorQueue = given.error_queue ?? ofFailures.errorQueue;
  const mode = shutdown ?? parts.shutdown?.mode;
  if (timeoutUs !== undefined && (mode ?? 'immediate') === 'immediate')
    at.in('shutdown_timeout').key.problem('this requires shutdown: finish_running or finish_prefetched');
  if (given.error_queue !== undefined && given.queue.includes(given.error_queue))
    at.in('error_queue').problem('the error queue must not be a queue of this consumer', 'use retry instead');
  if (given.error_queue_needs_dependency === true && (errorQueue ?? ofFailures.errorTarget) === undefined)
    at.in('error_queue_needs_dependency').key.problem('this requires an error queue', 'add error_queue');
  if (given.poll !== undefined && batch !== undefined)
    at.in('batch').key.problem('a consumer that polls cannot batch');
  if ((given.channels ?? 1) > 1 && given.exclusive)
    at.in('channels').key.problem('an exclusive consumer can only use one channel');
  const usesPlugin = !given.retry && (parts.redelivery ?? parts.retry)?.mode === 'delayed_exchange';
  if (usesPlugin) checkDelayedRedelivery(at, given);
  const topology = usesPlugin ? planDelayedExchanges(given.queue) : parts.topology;
  return omitUnset<ApplicationOptions>({
    concurrency: concurrency === null ? 0 : (concurrency ?? parts.concurrency),
    channels: given.channels ?? parts.channels,
    batch: batch ? { size: batch.size, timeoutUs: batch.timeout } : parts.batch,
    acksEarly: given.ack === undefined ? parts.acksEarly : given.ack === 'early' || undefined,
    acksFailures: refuseWith === 'ack' || ofFailures.acksFailures,
    failureUs: given.failure_time,
    timeLimit: given.time_limit === undefined ? parts.timeLimit : { us: given.time_limit },
    redelivery: given.retry ? undefined : parts.redelivery,
    errorsNeedDependency: given.error_queue_needs_dependency || undefined,
    retry: given.retry ? buildRetry(at.in('retry'), given.retry, given.vhost) : parts.retry,
    errorTarget:
      errorQueue === undefined
        ? ofFailures.errorTarget
        : {
            exchange: '',
            routingKey: errorQueue,
            ...(!queues.isListed(errorQueue, given.vhost) && { queueDeclaration: DURABLE_QUEUE }),
          },
    rejectsOriginals: parts.rejectsOriginals,
    failsRedelivered: parts.failsRedelivered,
    confirms: (given.confirm_copies ?? parts.confirms) || undefined,
    blocksHeartbeats: given.blocks_heartbeats ?? parts.blocksHeartbeats,
    finishesAfterDisconnect:
      given.finish_after_disconnect ??
      parts.finishesAfterDisconnect ??
      FINISHES_AFTER_DISCONNECT[MESSAGE_HANDLING[given.client].running.kind],
    lostHandler: parts.lostHandler,
    shutdown: mode && { mode, timeoutUs: timeoutUs ?? parts.shutdown?.timeoutUs ?? null },
    pollUs: given.poll ?? parts.pollUs,
    waitsForMissingQueue: parts.waitsForMissingQueue,
    topology: topology && {
      ...topology,
      queues: topology.queues.map(({ queue, ...own }) => ({
        queue,
        ...queues.declare(queue, own, given.vhost),
      })),
    },
    handlerModule:
      given.handler === undefined ? undefined : readHandlerModule(at.in('handler'), given.handler),
  });
}

function buildRetry(at: Checker, given: NonNullable<WrittenConsumer['retry']>, vhost = '/'): RetryPolicy {
  const { queue, mode = queue === undefined ? 'in_process' : 'delay_queue' } = given;
  if (queue !== undefined) {
    at.in('queue').knownIn(vhost, queue, 'queue');
    if (mode !== 'delay_queue') at.in('mode').problem('with a queue, the mode is delay_queue');
    for (const key of ['delay', 'max_delay', 'jitter'] as const)
      if (given[key] !== undefined) at.in(key).key.problem(`the TTL of queue "${queue}" decides the delay`);
  }
  if (given.counter === 'x-death' && mode !== 'delay_queue')
    at.in('counter').problem('the broker only counts attempts that pass through a delay queue');
  return {
    attempts: given.attempts,
    delaysUs: given.delay ?? [RETRY_DELAY_US],
    multiplier: given.multiplier,
    maxDelayUs: given.max_delay ?? null,
    jitter: given.jitter ?? 0,
    mode,
    ...(queue !== undefined && { queue }),
    ...(given.counter === 'x-death' && { countsDeaths: true }),
  };
}

function readHandlerModule(at: Checker, file: string): ApplicationOptions['handlerModule'] {
  const { readHandler, document, problems } = at.file;
  if (readHandler === undefined) {
    at.key.problem(
      'a handler is code, so it cannot be run here',
      'save the scenario and its handler as files, and name the scenario in watership run',
    );
    return undefined;
  }
  try {
    return { file, code: readHandler(file, locatePath(document, at.path, 'value')) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    problems.push(...error.problems);
    return undefined;
  }
}
