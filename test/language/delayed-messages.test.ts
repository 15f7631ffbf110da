// The delayed message plugin, through whole runs. test/recordings/delayed.recorded.test.ts compares it with clusters.
import { expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listWaits } from '../analysis/list-waits.ts';
import { summariseWaitCauses } from '../analysis/summarise-wait-causes.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';

interface DelaySetup {
  readonly delay?: number | string;
  /** Further keys of the publisher, arguments of the exchange, and rows of lists. */
  readonly publish?: string;
  readonly table?: string;
  readonly queue?: string;
  readonly binding?: string;
  readonly workload?: string;
  readonly rest?: string;
}

const LATER = 'exchange: later, routing_key: due';

/** "planner" publishes four messages at 1 s, which "notifier" should get after their delay. */
function runDelays(setup: DelaySetup): RunResult {
  const { delay = 30_000, publish = `${LATER}, confirms: true`, table = '', rest = '' } = setup;
  return simulateResult(`rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: direct, ${table} } }]
queues: [{ name: reminders }, ${setup.queue ?? ''}]
bindings: [{ source: later, destination: reminders, routing_key: due }, ${setup.binding ?? ''}]
workloads:
  - { name: planner, publish: { ${publish}, start: 1s, messages: 4, headers: { x-delay: ${delay} } } }
  - { name: notifier, consume: { queue: reminders } }
  ${setup.workload ?? ''}
${rest}`);
}

/** The jobs that were not simply processed. */
const listGroups = ({ work }: RunResult): string[] =>
  work.groups.map(({ jobs, reason, consumers }) => `${jobs} ${reason} ${consumers.join()}`);

const DISABLE = 'chaos: [{ at: 5s, rabbitmq-plugins: disable rabbitmq_delayed_message_exchange }]';

test.each([
  [30_000, 30],
  ['"2500"', 2.5],
  [0, 0],
  [-5, 0],
  [2 ** 32, 0],
])(
  'DM-1: x-delay %s delays by %d s, and the run waits for that without calling it a wait',
  (delay, seconds) => {
    const result = runDelays({ delay });
    expect(result.work.processed_once).toBe(4);
    expect(result.by_queue['reminders']!.end_to_end_latency_max).toBeCloseTo(seconds, 0);
    expect(summariseWaitCauses(result)).toEqual([]);
    expect(listWaits(result)).toEqual([]);
  },
);

test('DM-1: a delay that is no integer closes the connection', () => {
  expect(runDelays({ delay: '30s' }).messages).toMatchObject({ confirmed: 0, delivered: 0 });
});

test('a message that is due in a month is neither lost nor stuck', () => {
  const result = runDelays({ delay: 30 * 86_400_000 });
  expect(listGroups(result)).toEqual(['4 not_due notifier']);
  expect(result.work.unfinished).toBe(0);
  expect(result.messages.confirmed_lost).toBe(0);
  expect(summariseWaitCauses(result)).toEqual([]);
  expect(result.unsettled?.pending).toEqual([{ kind: 'delay', subject: 'mq1' }]);
});

test('DM-2: a message is stranded while its node is down', () => {
  expect(listGroups(runDelays({ rest: 'chaos: [{ at: 5s, kill: mq1 }]' }))).toEqual([
    '4 unreachable notifier',
  ]);
});

test('DM-3: the return of a delayed message does not excuse its loss', () => {
  const result = runDelays({ publish: `${LATER}, confirms: true, mandatory: true`, rest: DISABLE });
  expect(result.messages).toMatchObject({ returned: 4, confirmed_lost: 4 });
  expect(listGroups(result)).toEqual(['4 lost notifier']);
});

test('DM-3: the alternate exchange gets a delayed message at once, which does not hide its loss', () => {
  const result = runDelays({
    table: 'alternate-exchange: amq.fanout',
    queue: '{ name: strays }',
    binding: '{ source: amq.fanout, destination: strays }',
    workload: '- { name: auditor, consume: { queue: strays } }',
    rest: DISABLE,
  });
  expect(result.work.by_consumer['auditor']!.processed_once).toBe(4);
  expect(listGroups(result)).toEqual(['4 lost notifier']);
});

test('DM-3: a rollback does not take a delayed message back', () => {
  const result = runDelays({ publish: `${LATER}, transaction: { messages: 4, rollback: 100% }` });
  expect(result.messages).toMatchObject({ rolled_back: 4, delivered: 4 });
});

test('DM-4: a message is routed by the bindings at the end of its delay', () => {
  const result = runDelays({
    rest: 'chaos: [{ at: 5s, amqp: { queue.unbind: { queue: reminders, exchange: later, routing_key: due } } }]',
  });
  expect(result.messages.delivered).toBe(0);
  expect(result.work.gone).toBe(4);
});

test.each([
  ['kill', '1500ms', 4],
  ['kill', '10s', 0],
  ['power_off', '10s', 4],
  ['power_off', '50s', 0],
])('DM-5, DM-6: %s at %s loses %i messages, and the others come after the boot', (fault, at, lost) => {
  const { messages } = runDelays({ delay: 55_000, rest: `chaos: [{ at: ${at}, ${fault}: mq1, for: 60s }]` });
  expect(messages).toMatchObject({ confirmed_lost: lost, delivered_unique: 4 - lost });
});

test.each([
  ['', []],
  [DISABLE, ['4 lost notifier']],
])('DM-7: a dead letter can be delayed, and lost there (%s)', (rest, groups) => {
  const result = runDelays({
    publish: 'routing_key: inbox, confirms: true',
    queue:
      '{ name: inbox, arguments: { x-message-ttl: 0, x-dead-letter-exchange: later, x-dead-letter-routing-key: due } }',
    rest,
  });
  expect(listGroups(result)).toEqual(groups);
  expect(result.messages.delivered).toBe(groups.length === 0 ? 4 : 0);
});

test('a service delays its output with a header of its own', () => {
  const result = runDelays({
    delay: 0,
    publish: 'routing_key: inbox, confirms: true',
    queue: '{ name: inbox }',
    workload: `- { name: relay, service: { queue: inbox, publish: { ${LATER}, headers: { x-delay: 40000 } } } }`,
  });
  expect(result.by_queue['reminders']!.end_to_end_latency_max).toBeCloseTo(40, 0);
  expect(listGroups(result)).toEqual([]);
  expect(summariseWaitCauses(result)).toEqual([]);
});

test.each([
  ['4.2', '{}', 'needs the argument x-delayed-type'],
  ['4.3', '{ x-delayed-type: topic }', 'has no release for RabbitMQ 4.3'],
])('on %s, an exchange with the arguments %s is refused', (version, table, complaint) => {
  expect(
    complaintsAbout(`rabbitmq: "${version}"
nodes: [mq1]
exchanges: [{ name: later, type: x-delayed-message, arguments: ${table} }]`),
  ).toEqual([expect.stringContaining(complaint)]);
});

test('a framework that redeclares the exchange gets its delayed messages', () => {
  const result = runDelays({
    workload:
      '- { name: nest, consume: { client: nestjs, queue: tasks, settings: { exchange: later, routingKey: due, wildcards: true } } }',
  });
  expect(result.work.by_consumer['nest']!.processed_once).toBe(4);
  expect(listGroups(result)).toEqual([]);
});

test('rabbitmq-plugins is refused for any other plugin', () => {
  for (const plugins of ['rabbitmq_shovel', 'rabbitmq_delayed_message_exchange rabbitmq_shovel'])
    expect(
      complaintsAbout(
        `rabbitmq: "4.2"\nnodes: [mq1]\nchaos: [{ at: 1s, rabbitmq-plugins: disable ${plugins} }]`,
      ),
    ).toHaveLength(1);
});

function explainWait({ answer }: RunResult): string {
  const { causes } = answer.problems.find(({ kind }) => kind === 'wait')!;
  return (causes.length > 0 ? causes : answer.chain!.links).map(({ text }) => text).join(' ');
}

/** "planner" publishes through mq1 for 30 s. The queue's leader and its consumer begin on mq2. */
function runOnThreeNodes(chaos: string, { delayMs = 15_000, leader = 'mq2' } = {}): RunResult {
  return simulateResult(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: reminders, type: quorum, declare_on: ${leader} }]
bindings: [{ source: later, destination: reminders }]
workloads:
  - { name: planner, publish: { exchange: later, via: mq1, rate: 1/s, stop: 30s, confirms: true, headers: { x-delay: ${delayMs} } } }
  - { name: notifier, consume: { queue: reminders, via: mq2 } }
chaos: [${chaos}]`);
}

test.each([
  [
    'is down',
    '{ at: 35s, rolling_restart: mq1, downtime: 60s }',
    'Delayed messages for queue "reminders" were due, but only mq1 had them',
  ],
  ['has lost them', '{ at: 35s, wipe_disk: mq1 }', 'mq1 had lost the delayed messages'],
  ['is partitioned', '{ at: 41s, partition: [[mq1], [mq2, mq3]], for: 20s }', 'mq1 had no connection to mq2'],
])('the wait for due messages names their node if it %s', (_, chaos, sentence) => {
  expect(explainWait(runOnThreeNodes(chaos, { delayMs: 40_000 }))).toContain(sentence);
});

test("a service's downtime explains the gap that follows it by the delay", () => {
  const { services, answer } = simulateResult(`rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: inbox }, { name: reminders }]
bindings: [{ source: later, destination: reminders }]
workloads:
  - { name: planner, publish: { routing_key: inbox, rate: 1/s, stop: 30s, confirms: true } }
  - { name: relay, service: { queue: inbox, publish: { exchange: later, headers: { x-delay: 60000 } } } }
  - { name: notifier, consume: { queue: reminders } }
chaos: [{ at: 5s, crash: relay, for: 20s }]`);
  expect(services!.nodes.at(-1)!.wait!.from).toBeGreaterThan(60);
  expect(answer.problems.find(({ key }) => key === 'wait:notifier')!.parts).toMatchObject([
    { kind: 'client_started', fault: { time: 5 } },
  ]);
});

test('DM-4: a message that a stale leader never commits is lost by the node that held it', () => {
  const { answer } = runOnThreeNodes('{ at: 18s, partition: [[mq1], [mq2, mq3]], for: 40s }', {
    leader: 'mq1',
  });
  expect(answer.problems[0]!.causes.map(({ kind }) => kind)).toEqual(['found_delay_target_out_of_reach']);
});

const REDELIVERY = `nodes: [mq1]
workloads:
  - { name: shop, publish: { routing_key: orders, start: 1s, messages: 4, confirms: true } }
  - name: packer
    consume: { queue: orders, client: masstransit, fail_first: 1, settings: { UseDelayedRedelivery: "Intervals(30s)" } }`;

test.each([
  ['', []],
  [DISABLE, ['4 lost packer']],
])("MassTransit's delayed redelivery waits in the plugin (%s)", (chaos, groups) => {
  const result = simulateResult(`rabbitmq: "4.2"\n${REDELIVERY}\n${chaos}`);
  expect(listGroups(result)).toEqual(groups);
  expect(result.work.processed_once).toBe(groups.length === 0 ? 4 : 0);
  expect(Object.keys(result.queues)).toEqual(['orders']);
});

test("MassTransit's delayed redelivery is refused on a release without the plugin", () => {
  expect(complaintsAbout(`rabbitmq: "4.3"\n${REDELIVERY}`)).toEqual([
    expect.stringContaining('no release for RabbitMQ 4.3'),
  ]);
});
