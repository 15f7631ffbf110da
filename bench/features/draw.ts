/**
 * Draws scenarios in which 36 queues with random features meet the same two failures, so that one real run tests 36
 * combinations. Nothing is published during a failure, so most counts do not depend on timing.
 */
import { RandomStream } from '../../sim/kernel/random.ts';
import type { RaceFile } from '../races/folder.ts';

export const DEAD_SUFFIX = '.dead';

/** The queues of a group share a policy. */
const GROUPS = ['a', 'b', 'c', 'd', 'e', 'f'];
const QUEUES_PER_GROUP = 6;
const NODES = ['mq1', 'mq2', 'mq3'];
/** This node never fails. It serves publishers, readers and commands, and has the dead-letter queues. */
const SURVIVOR = 'mq3';

const AT = {
  firstBatch: '3s',
  earlyConsumer: '8s',
  promptRejectsEnd: '10s',
  policyChange: '10s',
  operatorPolicy: '14s',
  secondBatch: ['18s', '60s'],
  alarm: '21s',
  firstFailure: '24s',
  restart: '36s',
  alarmEnd: ['54s', '69s'],
  secondFailure: '65s',
  earlyConsumerEnd: '75s',
  reader: '80s',
  readerEnd: '84s',
} as const;

/** Long enough for a node to miss its ticks, dial both peers in vain, and pause. */
const PARTITION = '26s';

/** The strategy of a partition. Null: the node is restarted instead. */
const FIRST_FAILURES = [null, null, 'ignore', 'autoheal', 'pause_minority', 'pause_if_all_down'] as const;

const ALARMS = [
  { raise: 'set_vm_memory_high_watermark 0.00001', clear: 'set_vm_memory_high_watermark 0.4' },
  { raise: 'set_disk_free_limit 900000GB', clear: 'set_disk_free_limit 50MB' },
];

type FirstFailure = (typeof FIRST_FAILURES)[number];

/** Every third scenario has quorum queues. The first failures take turns, so that a small set has them all. */
export function drawFeatureScenarios(seed: number, count: number): readonly RaceFile[] {
  const failures = new RandomStream(`features/${seed}`).shuffle([...FIRST_FAILURES]);
  const drawn = { mirrored: 0, quorum: 0 };
  return Array.from({ length: count }, (_, index) => {
    const type = index % 3 === 2 ? 'quorum' : 'mirrored';
    const name = `${seed}-${`${index + 1}`.padStart(2, '0')}-${type}`;
    const failure = failures[drawn[type] % failures.length] ?? null;
    const rabbitmq = type === 'quorum' && drawn.quorum % 2 === 0 ? '4.2' : '3.13';
    drawn[type] += 1;
    const scenario = new FeatureDice(name, type === 'quorum').drawScenario(failure);
    const strategy = rabbitmq === '3.13' && failure !== null && configureStrategy(failure);
    return { name, text: formatScenario({ name, rabbitmq, ...strategy, ...scenario }) };
  });
}

function configureStrategy(strategy: NonNullable<FirstFailure>): object {
  const listed = { pause_if_all_down: { nodes: [SURVIVOR], recover: 'autoheal' } };
  return { cluster_partition_handling: strategy === 'pause_if_all_down' ? listed : strategy };
}

/** YAML with one line for each entry of a list, so that `grep` shows all of one queue. */
function formatScenario(scenario: object): string {
  const formatValue = (value: unknown): string =>
    Array.isArray(value)
      ? value.map((entry) => `\n  - ${JSON.stringify(entry)}`).join('')
      : ` ${JSON.stringify(value)}`;
  return Object.entries(scenario)
    .map(([key, value]) => `${key}:${formatValue(value)}\n`)
    .join('');
}

function toPattern(groups: string): string {
  return `^[${groups}][0-9]$`;
}

function runCommand(at: string, rabbitmqctl: string): object {
  return { at, on: SURVIVOR, rabbitmqctl };
}

class FeatureDice extends RandomStream {
  constructor(
    name: string,
    private readonly isQuorum: boolean,
  ) {
    super(`features/${name}`);
  }

  drawScenario(failure: FirstFailure): object {
    const [capped, cappedLater] = this.shuffle([...GROUPS]);
    const queues = GROUPS.flatMap((group) =>
      Array.from({ length: QUEUES_PER_GROUP }, (_, index) => this.drawQueue(`${group}${index + 1}`)),
    );
    const formatPolicy = (group: string, definition: object): string =>
      `${group} '${toPattern(group)}' '${JSON.stringify(definition)}'`;
    return {
      nodes: NODES,
      net_ticktime: '6s',
      policies: GROUPS.map((name) => ({ name, pattern: toPattern(name), definition: this.drawPolicy() })),
      operator_policies: [{ name: capped, pattern: toPattern(capped!), definition: this.drawCap() }],
      queues: queues.flatMap(({ declared }) => declared),
      workloads: queues.flatMap(({ workloads }) => workloads),
      chaos: [
        runCommand(AT.policyChange, `set_policy --priority 1 ${formatPolicy('ab', this.drawPolicy())}`),
        runCommand(AT.operatorPolicy, `set_operator_policy ${formatPolicy(cappedLater!, this.drawCap())}`),
        ...this.drawAlarm(),
        ...(failure === null
          ? [this.drawStop(AT.firstFailure, 'mq1'), { at: AT.restart, start: 'mq1' }]
          : [{ at: AT.firstFailure, partition: ['mq1'], for: PARTITION }]),
        this.drawStop(AT.secondFailure, 'mq2'),
      ],
      settle: '2s',
    };
  }

  private sometimes<Value>(...values: readonly Value[]): Value | undefined {
    return this.chance(1 / 3) ? this.pick(values) : undefined;
  }

  private drawPolicy(): object {
    return {
      'max-length': this.pick([6, 14, 100]),
      overflow: this.sometimes('reject-publish'),
      ...(this.isQuorum
        ? { 'delivery-limit': this.pick([1, 5]) }
        : { 'ha-mode': 'all', 'ha-sync-mode': this.pick(['automatic', 'manual']) }),
    };
  }

  private drawCap(): object {
    return this.pick([{ 'max-length': 8 }, { 'message-ttl': 50_000 }, { expires: 33_000 }]);
  }

  private drawAlarm(): readonly object[] {
    const alarm = this.sometimes(...ALARMS);
    if (alarm === undefined) return [];
    return [runCommand(AT.alarm, alarm.raise), runCommand(this.pick(AT.alarmEnd), alarm.clear)];
  }

  private drawStop(at: string, node: string): object {
    return this.chance(1 / 2) ? { at, kill: node } : { at, on: node, rabbitmqctl: 'stop' };
  }

  private drawQueue(name: string): Readonly<Record<'declared' | 'workloads', readonly object[]>> {
    const priority = this.sometimes([1, 5]);
    const dead = this.chance(1 / 2) ? `${name}${DEAD_SUFFIX}` : undefined;
    const queue = {
      name,
      declare_on: this.pick(['mq1', 'mq1', 'mq2']),
      arguments: {
        ...(this.isQuorum ? { 'x-queue-type': 'quorum' } : { 'x-max-priority': priority?.at(-1) }),
        ...(dead !== undefined && { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': dead }),
        'x-message-ttl': this.sometimes(37_000, 50_000),
        'x-expires': this.sometimes(33_000),
        'x-single-active-consumer': this.sometimes(true),
      },
    };
    const batch = { routing_key: name, via: SURVIVOR, rate: '5/s', messages: 10, confirms: true };
    const publish = { ...batch, priority, persistent: this.sometimes(false) };
    const read = { queue: name, via: SURVIVOR, start: AT.reader, stop: AT.readerEnd };
    return {
      declared: dead === undefined ? [queue] : [queue, { name: dead, declare_on: SURVIVOR }],
      workloads: [
        { name: `${name}-first`, publish: { ...publish, start: AT.firstBatch } },
        { name: `${name}-second`, publish: { ...publish, start: this.pick(AT.secondBatch) } },
        ...(this.chance(3 / 4) ? [{ name: `${name}-early`, consume: this.drawEarlyConsumer(name) }] : []),
        { name: `${name}-reader`, consume: read },
      ],
    };
  }

  /**
   * A consumer that acknowledges nothing. It holds its messages, or rejects them at once or after the first failure.
   */
  private drawEarlyConsumer(queue: string): object {
    const holds = { ack: 'never' };
    // Only a delivery limit ends a loop of prompt requeues.
    const rejectsAtOnce = {
      fail: '100%',
      requeue: this.isQuorum && this.chance(1 / 2),
      stop: AT.promptRejectsEnd,
    };
    const rejectsLate = { fail: '100%', requeue: this.chance(1 / 2), concurrency: 4, processing_time: '50s' };
    return {
      queue,
      via: this.pick(NODES),
      prefetch: 4,
      reconnect: 'never',
      start: AT.earlyConsumer,
      stop: AT.earlyConsumerEnd,
      ...this.pick<object>([holds, holds, rejectsAtOnce, rejectsLate]),
    };
  }
}
