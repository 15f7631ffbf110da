/** Sound applications, written directly or with a framework, and the mistakes that people make in their settings. */
import type { Data, DataMap } from '../../sim/scenario/text/document.ts';
import type { SetupDice } from './dice.ts';

export const APPLICATION_FAMILIES = [
  'application',
  'spring',
  'celery',
  'masstransit',
  'nestjs',
  'symfony',
] as const;
export type ApplicationFamily = (typeof APPLICATION_FAMILIES)[number];

/** A key of a workload, and its bad value. */
export type BadValue = readonly [key: string, value: Data];

export interface PlantedApplication {
  /** The keys of the consumer, without its queue. */
  readonly consume: DataMap;
  /** The keys of the publisher, if it uses the framework too. */
  readonly publish?: DataMap;
}

const LISTENER = 'spring.rabbitmq.listener.simple';
const BINDING = 'spring.cloud.stream.bindings.orders-in-0.consumer';
const BINDER = 'spring.cloud.stream.rabbit.bindings.orders-in-0.consumer';

export function drawApplication(family: ApplicationFamily, dice: SetupDice): PlantedApplication {
  return dice.pick(applications[family](dice));
}

function useFramework(client: string, settings: DataMap, dice: SetupDice): DataMap {
  return { client, settings, processing_time: dice.pick(['100ms', '800ms']) };
}

function publishPersistently(client: string, key: string): DataMap {
  return { client, settings: { [key]: true } };
}

const applications: Readonly<Record<ApplicationFamily, (dice: SetupDice) => readonly PlantedApplication[]>> =
  {
    application: (dice) => {
      const quick = { prefetch: 20, processing_time: `${dice.between(20, 150)}ms` };
      const slow = { prefetch: 20, processing_time: '1s' };
      const retry = { attempts: dice.between(6, 9), delay: '2s' };
      return [
        { ...quick, retry },
        { ...quick, retry: { ...retry, mode: 'delay_queue' } },
        { ...quick, prefetch: 40, batch: { size: dice.between(10, 30), timeout: '5s' } },
        { ...slow, concurrency: dice.between(6, 10) },
        { ...slow, channels: dice.between(6, 8) },
        { ...slow, concurrency: 8, ack: 'early', shutdown: 'finish_running' },
        { ...quick, reconnect: 'never', supervisor: { delay: dice.seconds(1, 3) } },
      ].map((consume) => ({ consume: consume as DataMap }));
    },
    spring: (dice) => {
      const listener = { [`${LISTENER}.prefetch`]: 20, [`${LISTENER}.concurrency`]: 5 };
      const retry = {
        [`${LISTENER}.retry.enabled`]: true,
        [`${LISTENER}.retry.max-attempts`]: dice.between(6, 9),
        [`${LISTENER}.retry.initial-interval`]: '2s',
      };
      const binding = { [`${BINDING}.concurrency`]: 5, [`${BINDING}.max-attempts`]: dice.between(5, 8) };
      return [
        { consume: useFramework('spring-boot', listener, dice) },
        { consume: useFramework('spring-boot', { ...listener, ...retry }, dice) },
        { consume: useFramework('spring-cloud-stream', binding, dice) },
      ];
    },
    celery: (dice) => {
      const worker = { task_acks_late: true, worker_concurrency: dice.between(5, 8) };
      const retry = { autoretry_for: ['Exception'], max_retries: dice.between(6, 9), default_retry_delay: 2 };
      return [worker, { ...worker, ...retry }].map((settings) => ({
        consume: useFramework('celery', settings, dice),
      }));
    },
    masstransit: (dice) => [
      {
        consume: useFramework(
          'masstransit',
          { UseMessageRetry: `Interval(${dice.between(5, 8)}, 2s)` },
          dice,
        ),
        publish: { client: 'masstransit' },
      },
    ],
    nestjs: (dice) => [
      {
        consume: useFramework('nestjs', { noAck: false, prefetchCount: dice.between(8, 30) }, dice),
        publish: publishPersistently('nestjs', 'persistent'),
      },
      {
        consume: useFramework('golevelup', { prefetchCount: dice.between(8, 30) }, dice),
        publish: publishPersistently('golevelup', 'defaultPublishOptions.persistent'),
      },
    ],
    symfony: (dice) => [
      {
        consume: {
          client: 'symfony',
          settings: { 'retry_strategy.max_retries': dice.between(4, 6) },
          supervisor: { delay: dice.seconds(1, 3) },
          processing_time: '100ms',
        },
      },
    ],
  };

/** The mistakes in the general parts of an application. */
function listBadParts(consumer: DataMap, dice: SetupDice): readonly BadValue[] {
  const byPart: Readonly<Record<string, readonly BadValue[]>> = {
    retry: [
      ['retry.attempts', dice.between(1, 2)],
      ['retry.delay', `${dice.between(5, 120)}ms`],
    ],
    batch: [
      ['prefetch', dice.between(1, 6)],
      ['batch.size', dice.between(50, 300)],
    ],
    concurrency: [
      ['concurrency', 1],
      ['prefetch', 1],
    ],
    channels: [['channels', 1]],
    shutdown: [
      ['shutdown', 'immediate'],
      ['shutdown_timeout', `${dice.between(20, 300)}ms`],
    ],
    supervisor: [
      ['supervisor.delay', dice.seconds(20, 70)],
      ['supervisor.max_restarts', dice.between(0, 1)],
    ],
  };
  return Object.entries(byPart).flatMap(([part, values]) => (part in consumer ? values : []));
}

type BadSettings = (dice: SetupDice) => readonly BadValue[];

const badConsumerSettings: Readonly<Record<string, BadSettings>> = {
  'spring-boot': (dice) => [
    [`${LISTENER}.default-requeue-rejected`, false],
    [`${LISTENER}.acknowledge-mode`, dice.pick(['none', 'manual'])],
    [`${LISTENER}.concurrency`, 1],
    [`${LISTENER}.retry.max-attempts`, dice.between(1, 2)],
    [`${LISTENER}.retry.initial-interval`, `${dice.between(5, 120)}ms`],
  ],
  'spring-cloud-stream': (dice) => [
    [`${BINDING}.max-attempts`, dice.between(1, 2)],
    [`${BINDING}.back-off-initial-interval`, dice.between(2, 20)],
    [`${BINDING}.concurrency`, 1],
    [`${BINDER}.acknowledge-mode`, dice.pick(['none', 'manual'])],
    [`${BINDER}.recovery-interval`, dice.between(20_000, 70_000)],
  ],
  celery: (dice) => [
    ['task_acks_late', false],
    ['worker_concurrency', 1],
    ['max_retries', dice.between(0, 1)],
    ['default_retry_delay', dice.pick([0, 0.05, dice.between(40, 300)])],
    ['broker_connection_retry', false],
  ],
  masstransit: (dice) => [
    [
      'UseMessageRetry',
      dice.pick([`Immediate(${dice.between(1, 5)})`, `Interval(3, ${dice.between(10, 200)})`]),
    ],
    ['ConcurrentMessageLimit', 1],
    ['PrefetchCount', 1],
  ],
  nestjs: (dice) => [
    ['noAck', true],
    ['prefetchCount', 1],
    ['socketOptions.reconnectTimeInSeconds', dice.between(20, 70)],
  ],
  golevelup: (dice) => [
    ['errorBehavior', dice.pick(['ACK', 'NACK'])],
    ['prefetchCount', 1],
    ['connectionManagerOptions.reconnectTimeInSeconds', dice.between(20, 70)],
  ],
  symfony: (dice) => [
    ['retry_strategy.max_retries', dice.between(0, 1)],
    ['retry_strategy.delay', dice.between(2, 20)],
    ['sleep', dice.between(25, 70)],
  ],
};

const badPublisherSettings: Readonly<Record<string, BadSettings>> = {
  masstransit: () => [['PublisherConfirmation', false]],
  nestjs: () => [['persistent', false]],
  golevelup: () => [['defaultPublishOptions.persistent', false]],
};

/** Empty for a client that has neither a framework nor any of the parts of an application. */
export function listBadValues(kind: string, workload: DataMap, dice: SetupDice): readonly BadValue[] {
  const { client } = workload;
  const byClient = kind === 'publish' ? badPublisherSettings : badConsumerSettings;
  const settings = typeof client === 'string' ? byClient[client]!(dice) : [];
  return [
    ...listBadParts(workload, dice),
    ...settings.map(([key, value]): BadValue => [`settings.${key}`, value]),
  ];
}
