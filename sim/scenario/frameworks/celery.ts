/** Celery, over Kombu and py-amqp. Task options such as `autoretry_for` are settings, too. */
import * as z from 'zod';
import type { RetryPolicy, TimeLimit } from '../../clients/workload-options.ts';
import type { Data } from '../text/document.ts';
import {
  defineFramework,
  formatUrls,
  key,
  noteQueueType,
  type FrameworkContext,
  type KeyValues,
  listKeys,
  onlyDefault,
  planSendRetry,
  seconds,
  text,
  unset,
  whole,
  word,
  yesNo,
} from './framework.ts';
import { SECOND_US } from '../../time.ts';

const none = z.null();
const exceptions = z.union([text, z.array(text)]).transform((names) => names.length > 0);
const late = { task_acks_late: true };

const keys = {
  task_acks_late: key(yesNo, false, {
    decides: ['ack'],
    fix: {
      of: 'consumer',
      values: [true],
      advice: 'let {name} acknowledge each task after it has run',
      drawback: 'a task can run twice, so it must be idempotent',
    },
  }),
  task_acks_on_failure_or_timeout: key(yesNo, true, {
    decides: ['refuse_with'],
    fix: { of: 'consumer', values: [false], needs: late },
  }),
  task_reject_on_worker_lost: key(yesNo, false, {
    decides: ['lost_handler'],
    fix: {
      of: 'consumer',
      needs: late,
      drawback: { true: 'a task that always kills its process never stops' },
    },
  }),
  // The real default is the number of processors.
  worker_concurrency: key(whole(1), 4, {
    decides: ['concurrency'],
    fix: { of: 'consumer', scale: 'up' },
    // One process for each CPU of the host.
    unmodelledWords: ['0'],
  }),
  worker_prefetch_multiplier: key(whole(0), 4, {
    decides: ['prefetch'],
    fix: { of: 'consumer', values: [1], scale: 'up' },
  }),
  worker_pool: key(word('prefork', 'threads', 'gevent', 'eventlet', 'solo'), 'prefork', {
    decides: ['blocks_heartbeats'],
    fix: {
      of: 'consumer',
      // Unlike prefork, it keeps tasks in the worker's process, which is why people choose solo.
      values: ['threads'],
      needs: { worker_concurrency: 1 },
      applies: ({ value }) => value === 'solo',
      advice: 'run {name} with the threads pool, which sends heartbeats during a task',
    },
    unmodelledWords: ['processes', 'custom', '*:*'],
  }),
  task_soft_time_limit: unset(seconds, {
    decides: ['time_limit'],
    fix: { of: 'consumer', values: [], scale: 'up' },
  }),
  task_time_limit: unset(seconds, {
    decides: ['time_limit'],
    fix: { of: 'consumer', values: [], scale: 'up' },
  }),
  task_always_eager: onlyDefault(false),
  task_create_missing_queues: onlyDefault(true),
  worker_detect_quorum_queues: key(yesNo, true, { fix: { of: 'consumer', values: [true] } }),
  worker_cancel_long_running_tasks_on_connection_loss: key(yesNo, false, {
    fix: { of: 'consumer', drawback: { true: 'a cancelled task starts again, so it must be idempotent' } },
  }),
  worker_soft_shutdown_timeout: key(seconds, 0, {
    decides: ['shutdown_timeout'],
    fix: { of: 'consumer', values: [], scale: 'up' },
  }),
  REMAP_SIGTERM: unset(word('SIGQUIT')),
  autoretry_for: unset(exceptions, {
    decides: ['retry'],
    fix: {
      of: 'consumer',
      values: [['Exception']],
      needs: { retry_backoff: true, max_retries: 10 },
      advice: 'let the tasks of {name} retry with backoff',
    },
  }),
  max_retries: key(z.union([whole(0), none]), 3, {
    decides: ['retry.attempts'],
    fix: { of: 'consumer', values: [10], scale: 'up' },
  }),
  default_retry_delay: key(seconds, 180, {
    decides: ['retry.delay'],
    fix: { of: 'consumer', values: [], scale: 'both' },
  }),
  'retry_kwargs.countdown': unset(seconds, {
    decides: ['retry.delay'],
    fix: { of: 'consumer', values: [], scale: 'both' },
  }),
  retry_backoff: key(z.union([yesNo.transform((isOn) => (isOn ? SECOND_US : 0)), seconds]), false, {
    decides: ['retry.delay'],
    fix: { of: 'consumer', values: [true, 5] },
  }),
  retry_backoff_max: key(seconds, 600, { fix: { of: 'consumer', values: [], scale: 'up' } }),
  retry_jitter: key(yesNo, true, { fix: { of: 'consumer', values: [false] } }),
  task_default_queue_type: key(word('classic', 'quorum'), 'classic', noteQueueType('quorum')),
  task_default_exchange_type: key(word('direct', 'topic', 'fanout'), 'direct', {
    unmodelledWords: ['headers', 'x-*'],
    fix: { of: 'consumer', values: ['topic'], cost: 'medium' },
  }),
  broker_native_delayed_delivery_queue_type: key(word('classic', 'quorum'), 'quorum'),
  task_default_delivery_mode: key(word('1', '2', 'transient', 'persistent'), 2, {
    decides: ['persistent'],
    fix: { of: 'publisher', values: [2] },
  }),
  'broker_transport_options.confirm_publish': key(yesNo, false, {
    decides: ['confirms'],
    fix: { of: 'both', values: [true] },
  }),
  task_publish_retry: key(yesNo, true, {
    decides: ['republish_unconfirmed'],
    fix: { of: 'publisher', values: [true] },
  }),
  'task_publish_retry_policy.max_retries': key(z.union([whole(0), none]), 3),
  'task_publish_retry_policy.interval_start': key(seconds, 0),
  'task_publish_retry_policy.interval_step': key(seconds, 0.2),
  'task_publish_retry_policy.interval_max': key(seconds, 1),
  // The limit is reduced to on or off, because a pool of any size keeps its connections open.
  broker_pool_limit: key(
    z
      .union([z.number(), z.string(), yesNo, none])
      .transform((limit) => (limit && limit !== '0' ? 'on' : 'off')),
    10,
  ),
  broker_connection_retry: key(yesNo, true, {
    decides: ['max_reconnects'],
    fix: { of: 'consumer', values: [true] },
  }),
  broker_connection_max_retries: key(z.union([whole(0), none]), 100, {
    decides: ['max_reconnects'],
    fix: { of: 'consumer', values: [], scale: 'up' },
  }),
  broker_channel_error_retry: key(yesNo, false, {
    decides: ['exit_on_channel_error'],
    fix: { of: 'consumer', values: [true] },
  }),
  broker_heartbeat: key(z.union([seconds, none.transform(() => 0)]), 120, {
    decides: ['heartbeat'],
    fix: { of: 'consumer', values: [10] },
  }),
  control_queue_exclusive: key(yesNo, false, {
    fix: { of: 'consumer', values: [true], needs: { event_queue_exclusive: true } },
  }),
  event_queue_exclusive: key(yesNo, false, { fix: { of: 'consumer', values: [true] } }),
};

type CeleryValues = KeyValues<typeof keys>;

const CONFIRM_PUBLISH = 'broker_transport_options.confirm_publish';
const TASK_OPTION = /^(?:autoretry_for|max_retries|default_retry_delay|retry_)/;
const RECONNECT_BACKOFF_US = Array.from({ length: 15 }, (_, index) => 2 * (index + 1) * SECOND_US);

export const celery = defineFramework({
  title: 'Celery 5.6',
  wasRun: true,
  library: 'py-amqp',
  findFile: (name) => (TASK_OPTION.test(name) ? 'tasks.py' : 'celeryconfig.py'),
  keys,
  // The other names in capitals are those of Django and of the application.
  namespace: /^(?:[^A-Z]|CELERY|BROKER_|TASK_|WORKER_)/,
  shortenings: [
    [/^(?:\w+\.)?conf\.|^--|^retry_kwargs\.(?!countdown)/, ''],
    [/^(concurrency|pool|prefetch[-_]multiplier|max[-_](?:tasks|memory)[-_]per[-_]child)$/, 'worker_$1'],
    // The names of Celery 3, and those of Django's settings.
    [/^celerybeat_/i, 'beat_'],
    [/^celeryd_(?=task_\w*time_limit)|^celery_/i, ''],
    [/^celeryd_/i, 'worker_'],
    [
      /^(?=acks_|reject_on_|(?:soft[-_])?time[-_]limit|always_eager|eager_|ignore_result|default_(?!retry)|queues|queue_|routes|annotations|create_missing|track_started|store_errors)/i,
      'task_',
    ],
  ],
  irrelevant: listKeys(`
    app_name main name bind base broker backend imports include timezone enable_utc accept_content beat_* result_* redis_*
    cassandra_* s3_* azureblockblob_* gcs_* couchbase_* arangodb_* mongodb_* cosmosdbsql_* elasticsearch_*
    event_queue_ttl event_queue_expires event_queue_prefix event_exchange control_queue_ttl control_queue_expires
    control_exchange cache_* database_* security_* event_serializer send_* chord_propagates message_compression
    broker_url broker_read_url broker_write_url broker_transport broker_host broker_port broker_user broker_password
    broker_vhost broker_use_ssl broker_login_method
    broker_transport_options.visibility_timeout broker_transport_options.client_properties
    task_serializer task_compression task_protocol task_default_queue task_default_exchange task_default_routing_key
    task_ignore_result task_track_started task_send_sent_event task_result_expires task_eager_* task_store_*
    task_remote_tracebacks task_queue_ha_policy worker_send_* worker_log_* worker_task_log_* worker_hijack_*
    worker_redirect_* worker_state_db worker_pool_restarts worker_force* worker_timer* worker_proc_alive_timeout
    worker_lost_wait worker_disable_rate_limits worker_disable_prefetch loglevel`),
  unmodelled: listKeys(`
    task_routes task_queues task_annotations task_queue_max_priority task_default_priority task_default_rate_limit
    worker_enable_prefetch_count_reduction broker_connection_retry_on_startup broker_heartbeat_checkrate
    rate_limit dont_autoretry_for worker_max_tasks_per_child worker_max_memory_per_child worker_enable_remote_control
    broker_connection_timeout broker_failover_strategy broker_transport_options.max_retries
    broker_transport_options.interval_start broker_transport_options.interval_step broker_transport_options.interval_max`),
  leavesToCode: ['supervisor', 'buffer'],
  listCodeNeeds: (values) => ({
    confirms: { ...(!values[CONFIRM_PUBLISH] && { [CONFIRM_PUBLISH]: true }) },
    nextNode: {},
  }),
  writeAddresses: (hosts) => `broker_url = ${formatUrls(hosts)}`,
  write(name, value) {
    const [outer, inner] = name.split('.');
    const written = inner === undefined ? formatPython(value) : `{'${inner}': ${formatPython(value)}}`;
    return TASK_OPTION.test(name) ? `${outer}=${written}  # in @app.task(...)` : `${outer} = ${written}`;
  },
  planConsumer(values, { listed, refusesTransientQueues }) {
    const isLate = values.task_acks_late;
    const hasQuorumQueue = isQuorum(values, listed);
    const pool = values.worker_pool;
    const prefetch = Math.min(values.worker_concurrency * values.worker_prefetch_multiplier, 65_535);
    const acksFailures = values.task_acks_on_failure_or_timeout || !isLate;
    const afterFailure = acksFailures ? 'ack' : 'reject';
    const afterLoss = isLate && values.task_reject_on_worker_lost ? 'requeue' : afterFailure;
    const softUs = values.worker_soft_shutdown_timeout;
    // A worker's control and event queues only matter where the broker refuses them.
    const isRefused =
      refusesTransientQueues && !(values.control_queue_exclusive && values.event_queue_exclusive);
    const control = {
      queue: 'celery.pidbox',
      durable: false,
      exclusive: false,
      autoDelete: true,
      arguments: {},
    };
    return {
      declares: declareQueue(values),
      topology: isRefused ? { exchanges: [], queues: [control], bindings: [] } : undefined,
      prefetch: hasQuorumQueue ? prefetch : 0,
      globalPrefetch: hasQuorumQueue || prefetch === 0 ? undefined : prefetch,
      concurrency: pool === 'solo' ? 1 : values.worker_concurrency,
      blocksHeartbeats: pool === 'solo' || undefined,
      timeLimit: planTimeLimit(values, acksFailures),
      acksEarly: !isLate || undefined,
      acksFailures: acksFailures || undefined,
      lostHandler: pool === 'prefork' ? afterLoss : undefined,
      retry: values.autoretry_for === true ? planRetries(values, hasQuorumQueue) : undefined,
      confirms: values[CONFIRM_PUBLISH] || undefined,
      finishesAfterDisconnect:
        isLate && values.worker_cancel_long_running_tasks_on_connection_loss ? false : undefined,
      shutdown:
        values.REMAP_SIGTERM === undefined
          ? { mode: 'finish_running', timeoutUs: null }
          : { mode: softUs === 0 ? 'immediate' : 'finish_running', timeoutUs: softUs },
      reconnectUs: RECONNECT_BACKOFF_US[0],
      reconnectBackoffUs: RECONNECT_BACKOFF_US,
      // Celery takes zero, like None, for no limit.
      maxReconnects: values.broker_connection_retry ? values.broker_connection_max_retries || undefined : 0,
      exitsOnChannelError: !values.broker_channel_error_retry || undefined,
      heartbeatUs: values.broker_heartbeat,
      // Tasks publish through the pool of producers, whose connections have no heartbeats.
      ownConnection: { heartbeatUs: 0, ...planPool(values) },
    };
  },
  planPublisher(values, { listed }) {
    const findDelayUs = (retry: number): number =>
      Math.min(
        values['task_publish_retry_policy.interval_start'] +
          retry * values['task_publish_retry_policy.interval_step'],
        values['task_publish_retry_policy.interval_max'],
      );
    const confirms = values[CONFIRM_PUBLISH];
    const retries = values.task_publish_retry ? values['task_publish_retry_policy.max_retries'] : 0;
    const sendRetry = planSendRetry(retries, findDelayUs);
    return {
      declares: declareQueue(values),
      confirms,
      maxInFlight: confirms ? 1 : null,
      republishUnconfirmed: retries === 0 ? false : undefined,
      republishPatienceUs: retries === null ? undefined : (sendRetry?.patienceUs ?? 0),
      persistent: ['2', 'persistent'].includes(values.task_default_delivery_mode),
      sendRetry,
      delayQueueType: findDelayQueueType(values, isQuorum(values, listed)),
      heartbeatUs: 0,
      ...planPool(values),
    };
  },
});

function planPool({ broker_pool_limit: pool }: CeleryValues): { readonly closesWhenIdle?: true } {
  return pool === 'off' ? { closesWhenIdle: true } : {};
}

function declareQueue({ task_default_queue_type: type }: CeleryValues) {
  return { arguments: { ...(type === 'quorum' && { 'x-queue-type': type }) } };
}

function isQuorum(values: CeleryValues, listed: FrameworkContext['listed']): boolean {
  const type = listed?.arguments['x-queue-type'] ?? values.task_default_queue_type;
  return type === 'quorum' && values.worker_detect_quorum_queues;
}

/** Undefined if a worker holds each task until it is due. */
function findDelayQueueType(values: CeleryValues, hasQuorumQueue: boolean): string | undefined {
  const usesDelayQueues = hasQuorumQueue && values.task_default_exchange_type !== 'direct';
  return usesDelayQueues ? values.broker_native_delayed_delivery_queue_type : undefined;
}

/** The soft limit raises an exception in the task. The hard limit ends it, so that it cannot retry. */
function planTimeLimit(values: CeleryValues, acksFailures: boolean): TimeLimit | undefined {
  const pool = values.worker_pool;
  const softUs = (pool === 'prefork' && values.task_soft_time_limit) || Infinity;
  const hardUs = ((pool === 'prefork' || pool === 'gevent') && values.task_time_limit) || Infinity;
  if (softUs < hardUs) return { us: softUs };
  return hardUs === Infinity ? undefined : { us: hardUs, settle: acksFailures ? 'ack' : 'requeue' };
}

function planRetries(values: CeleryValues, hasQuorumQueue: boolean): RetryPolicy {
  const { retry_backoff: backoffUs, max_retries: retries } = values;
  const delayQueueType = findDelayQueueType(values, hasQuorumQueue);
  return {
    attempts: retries === null ? null : retries + 1,
    delaysUs: [backoffUs > 0 ? backoffUs : (values['retry_kwargs.countdown'] ?? values.default_retry_delay)],
    multiplier: backoffUs > 0 ? 2 : 1,
    maxDelayUs: backoffUs > 0 ? values.retry_backoff_max : null,
    jitter: backoffUs > 0 && values.retry_jitter ? 'full' : 0,
    ...(delayQueueType === undefined ? { mode: 'countdown' } : { mode: 'delay_queue', delayQueueType }),
  };
}

function formatPython(value: Data): string {
  if (Array.isArray(value)) return `(${value.join(', ')},)`;
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'string') return `'${value}'`;
  return value === null ? 'None' : JSON.stringify(value);
}
