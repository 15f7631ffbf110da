/** Repeats the procedure with which real frameworks were observed. A handler module plays the application's code. */
import type { Journal } from '../../../sim/kernel/journal.ts';
import { compileHandler } from '../../../sim/scenario/files/compile-handler.ts';
import * as applications from '../../../sim/world/records/applications.ts';
import * as messages from '../../../sim/world/records/messages.ts';
import { loadText, simulate } from '../../simulation.ts';

export interface FrameworkExperiment {
  readonly client: string;
  readonly settings?: object;
  /** What the handler's own code does. */
  readonly code?: object;
  readonly fault: keyof typeof STEPS;
}

export interface FrameworkObservation {
  readonly completed: readonly [never: number, once: number, more: number];
  readonly starts: number;
  /** True if the worker completes one more job afterwards. */
  readonly recovers: boolean;
  /** The messages left in each queue, without that job. */
  readonly queued: Readonly<Record<string, number>>;
}

const celery = { worker_concurrency: 2 };
const celeryHardened = {
  ...celery,
  task_acks_late: true,
  task_reject_on_worker_lost: true,
  worker_prefetch_multiplier: 1,
  broker_transport_options: { confirm_publish: true },
  autoretry_for: ['Exception'],
  retry_backoff: true,
  retry_jitter: false,
};
const queueOptions = { deadLetterExchange: '', deadLetterRoutingKey: 'dead' };
const nestHardened = {
  noAck: false,
  prefetchCount: 5,
  persistent: true,
  queueOptions,
  enableShutdownHooks: true,
};
const deadLettering = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' };

export const CONFIGURATIONS = {
  celery: { client: 'celery', settings: celery },
  'celery late': { client: 'celery', settings: { ...celery, task_acks_late: true } },
  'celery hardened': { client: 'celery', settings: celeryHardened },
  'celery delayed': {
    client: 'celery',
    settings: { ...celeryHardened, task_default_queue_type: 'quorum', task_default_exchange_type: 'topic' },
  },
  'nestjs 11': { client: 'nestjs' },
  'nestjs 11 hardened': { client: 'nestjs', settings: nestHardened, code: { refuse_with: 'nack' } },
  'nestjs 12 hardened': {
    client: 'nestjs',
    settings: { ...nestHardened, version: 12, gracefulShutdown: true },
    code: { refuse_with: 'nack' },
  },
  golevelup: { client: 'golevelup' },
  'golevelup hardened': {
    client: 'golevelup',
    settings: {
      errorBehavior: 'MessageHandlerErrorBehavior.NACK',
      queueOptions,
      defaultPublishOptions: { persistent: true },
      recoverFromBrokerCancellation: true,
      enableShutdownHooks: true,
    },
  },
  symfony: { client: 'symfony' },
  'symfony DLX': {
    client: 'symfony',
    settings: { options: { queues: { jobs: { arguments: deadLettering } } } },
  },
} satisfies Record<string, Omit<FrameworkExperiment, 'fault'>>;

const restart = (atS: number) => [
  { at: `${atS}s`, rabbitmqctl: 'stop_app', on: 'mq' },
  { at: `${atS + 15}s`, rabbitmqctl: 'start_app', on: 'mq' },
];

/** For each fault: its steps, and the time until which jobs 11 and later block in their handler. */
const STEPS = {
  poison: { chaos: [], holdS: 0 },
  outage: { chaos: [], holdS: 0 },
  kill: { chaos: [{ at: '6s', kill_client: 'worker' }], holdS: 6.5 },
  'poison and kill': { chaos: [{ at: '6s', kill_client: 'worker' }], holdS: 6.5 },
  'kill child': { chaos: [{ at: '6s', kill_handler: 'worker' }], holdS: 8 },
  SIGTERM: { chaos: [{ at: '6s', restart_client: 'worker' }], holdS: 9 },
  restart: { chaos: restart(6), holdS: 19 },
  'restart, no worker': { chaos: restart(2), holdS: 0 },
  'queue deleted': { chaos: [{ at: '6s', amqp: { 'queue.delete': { queue: 'jobs' } } }], holdS: 9 },
};

function writeHandler(fault: FrameworkExperiment['fault']): string {
  return `
    let firstFailureMs: number | undefined;
    export default ({ id, number }, { nowMs }) => {
      const isLater = id.startsWith('sender') && number > 10;
      if (${fault.startsWith('poison')} && id === 'sender-7') throw new Error('poison');
      if (${fault === 'outage'} && isLater && nowMs < (firstFailureMs ??= nowMs) + 4000) throw new Error('outage');
      return { durationMs: 50 + (isLater ? Math.max(0, ${STEPS[fault].holdS * 1_000} - nowMs) : 0) };
    };`;
}

export function runExperiment({
  client,
  settings = {},
  code,
  fault,
}: FrameworkExperiment): FrameworkObservation {
  const send = (name: string, start: string, count: number) => ({
    name,
    publish: { client, settings, routing_key: 'jobs', start, messages: count },
  });
  const start = fault === 'restart, no worker' ? '30s' : '2s';
  // This framework's publisher declares nothing, so the experiment declares the queue for it.
  const table = 'queueOptions' in settings ? deadLettering : {};
  const isPreDeclared = client === 'golevelup';
  const redeclare = {
    at: '23s',
    amqp: { 'queue.declare': { queue: 'jobs', durable: true, arguments: table } },
  };
  const isDeleted = fault === 'queue deleted';
  const text = JSON.stringify({
    name: 'experiment',
    rabbitmq: '4.2',
    nodes: ['mq'],
    queues: [{ name: 'dead' }, ...(isPreDeclared ? [{ name: 'jobs', arguments: table }] : [])],
    workloads: [
      {
        name: 'worker',
        consume: {
          client,
          settings,
          ...code,
          queue: 'jobs',
          start,
          processing_time: '50ms',
          handler: 'job.ts',
        },
      },
      send('sender', '0s', 40),
      ...(isDeleted ? [send('second', '24s', 10)] : []),
      send('probe', '60s', 1),
    ],
    chaos: [...STEPS[fault].chaos, ...(isDeleted && isPreDeclared ? [redeclare] : [])],
    settle: '70s',
  });
  const handlers = { 'job.ts': compileHandler('job.ts', writeHandler(fault)) };
  const [scenario] = loadText('experiment.yaml', text, { handlers });
  const tally = new Tally();
  simulate(scenario!, { onJournal: (journal) => tally.listen(journal) });
  return tally.summarise(isDeleted ? 50 : 40);
}

/** Counts from the journal, without the ledger. */
class Tally {
  private readonly completions = new Map<string, number>();
  private readonly queued: Record<string, number> = {};
  private unfinishedStarts = 0;

  listen(journal: Journal): void {
    const origins = new Map<string, string>();
    const identify = ({ publisher, sequence }: { publisher: number; sequence: number }): string => {
      const id = `${journal.text(publisher)}-${sequence}`;
      return origins.get(id) ?? id;
    };
    const complete = (id: string) => this.completions.set(id, (this.completions.get(id) ?? 0) + 1);
    let isSuccess = true;
    journal.on(
      applications.republished,
      ({ slots: [, publisher, sequence, causePublisher, causeSequence] }) =>
        origins.set(
          identify({ publisher: publisher!, sequence: sequence! }),
          identify({ publisher: causePublisher!, sequence: causeSequence! }),
        ),
    );
    journal.on(applications.settledUnprocessed, () => (isSuccess = false));
    journal.on(messages.acked, (record) => {
      if (isSuccess) complete(identify(record));
      isSuccess = true;
    });
    journal.on(messages.worked, (record) => complete(identify(record)));
    for (const type of [applications.handlerFailed, applications.handlerInterrupted])
      journal.on(type, () => (this.unfinishedStarts += 1));
    journal.on(messages.drained, (record) => {
      const queue = journal.text(record.queue);
      if (identify(record) !== 'probe-1') this.queued[queue] = (this.queued[queue] ?? 0) + 1;
    });
  }

  summarise(jobs: number): FrameworkObservation {
    const recovers = this.completions.delete('probe-1');
    const counts = [...this.completions.values()];
    const once = counts.filter((count) => count === 1).length;
    return {
      completed: [jobs - counts.length, once, counts.length - once],
      starts: counts.reduce((sum, count) => sum + count, this.unfinishedStarts),
      recovers,
      queued: this.queued,
    };
  }
}
