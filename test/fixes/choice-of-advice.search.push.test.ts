// Advice repairs the cause that it names, and keeps no step that does damage or gains nothing.
import { expect, test } from 'vitest';
import { addRemedies, type RemedyOptions } from '../../sim/commands/with-remedies.ts';
import { listComparedRuns } from '../../bench/checker/compared-runs.ts';
import { loadText, simulate } from '../simulation.ts';

const OWN_RUN = { variationsMax: 0 };

function load(text: string) {
  return loadText('choice.yaml', `name: choice\n${text}`)[0]!;
}

function advise(text: string, options: RemedyOptions = OWN_RUN) {
  const scenario = load(text);
  const usual = { goal: 'damage', onlyPrevention: true } as const;
  const advice = addRemedies(scenario, simulate(scenario), { ...usual, ...options }).result.answer.do_this;
  const rows = advice?.step_table?.rows ?? [];
  return { advice, set: advice?.set ?? [], runs: rows.flatMap(({ run }) => run?.scorecard ?? []) };
}

const pair = (
  publish: string,
  consume: string,
  setup = 'nodes: 1\nqueues: [{ name: orders }]',
  keys = '',
): string => `${setup}
workloads:
  - { name: desk, publish: { routing_key: orders, confirms: true, ${publish} } }
  - { name: depot, ${keys} consume: { queue: orders, ${consume} } }
`;
const STEADY = 'rate: 1/s, stop: 60s';
const QUORUM = 'rabbitmq: "4.2"\nnodes: [a, b, c]\nqueues: [{ name: orders, type: quorum, declare_on: a }]';

test.each([
  ['x-dead-letter-exchange: rejectd', 'queues.orders.arguments.x-dead-letter-exchange=rejected'],
  [
    'x-dead-letter-exchange: "", x-dead-letter-routing-key: faild',
    'queues.orders.arguments.x-dead-letter-routing-key=failed',
  ],
])('%s gets the nearest name that exists', (route, change) => {
  const setup = `nodes: 1
exchanges: [{ name: audit, type: fanout }, { name: rejected, type: fanout }]
queues: [{ name: orders, arguments: { ${route} } }, { name: seen }, { name: failed }]
bindings: [{ source: audit, destination: seen }, { source: rejected, destination: failed }]`;
  expect(advise(pair('messages: 20', 'poison: 25%', setup)).set).toEqual([change]);
});

test("a publisher's misspelt queue is corrected, and a name that resembles none is left to the user", () => {
  const text = pair('messages: 5', 'prefetch: 1');
  const misspell = (name: string) => advise(text.replace('routing_key: orders', `routing_key: ${name}`)).set;
  expect(misspell('ordres')).toEqual(['workloads.desk.publish.routing_key=orders']);
  expect(misspell('invoices').join()).not.toContain('routing_key');
});

test.each([
  ['billing.eu', 'billing.us'],
  ['shard100', 'shard101'],
  ['payments.in', 'payments.out'],
])('messages for an undeclared sibling of %s are not sent there', (declared, sibling) => {
  const text = pair('messages: 5', 'prefetch: 1').replace('routing_key: orders', `routing_key: ${sibling}`);
  expect(advise(text.replaceAll('orders', declared)).set.join()).not.toContain('routing_key');
});

test('long jobs get one delivery for each handler, and no longer consumer timeout', () => {
  const text = pair('messages: 24', 'client: java, processing_time: 4m, concurrency: 2');
  expect(advise(`rabbitmq: "3.13"\n${text}settle: 1h`).set).toEqual(['workloads.depot.consume.prefetch=2']);
});

test('a consumer timeout is not raised until it covers a whole backlog', () => {
  const worker = 'client: java, prefetch: 200, processing_time: 50s, batch: { size: 200, timeout: 10h }';
  const { set } = advise(`rabbitmq: "3.13"\n${pair('messages: 3', worker)}settle: 12h`);
  const timeouts = set.flatMap((change) => /consumer_timeout=(\d+)/.exec(change)?.[1] ?? []);
  expect(timeouts.filter((ms) => Number(ms) > 7_200_000)).toEqual([]);
});

test('a deployment that loses messages gets acknowledgements, which also cover a crash', () => {
  const text = pair('rate: 3/s, stop: 20s', 'client: nestjs, processing_time: 800ms');
  const { set } = advise(`${text}chaos: [{ at: 10s, restart_client: depot }]`);
  expect(set).toContain('workloads.depot.consume.settings.noAck=false');
  expect(set.join()).not.toContain('version');
});

test('planned downtime is only a goal if deploying differently removes it', () => {
  const deploy = (count: number) =>
    advise(
      `${pair(STEADY, 'prefetch: 5, processing_time: 1500ms, concurrency: 4', undefined, `count: ${count},`)}chaos: [{ at: 10s, restart_client: depot, downtime: 20s }]`,
    );
  const { set, runs } = deploy(2);
  expect(set.filter((change) => !change.startsWith('chaos.'))).toEqual([]);
  expect(runs.map(({ outage }) => outage.seconds < 5)).toEqual([true]);
  const { advice } = deploy(1);
  expect([advice?.set ?? [], advice?.sentence ?? '']).toEqual([[], '']);
});

test.each([
  ['on an isolated node', QUORUM, '', 'partition: [c]', /via: \[a, b, c\]/],
  [
    'in a zone that fails',
    QUORUM.replace('[a, b, c]', '{ a: { zone: x }, b: { zone: y }, c: { zone: z } }'),
    'zone: z,',
    'power_off: { zone: z }',
    /zone: x/,
  ],
])('the only consumer %s gets a second instance', (_, setup, keys, fault, place) => {
  const text = pair('rate: 1/s, stop: 100s', 'via: [c, a, b], prefetch: 10, heartbeat: 10s', setup, keys);
  const { set, runs } = advise(`${text}net_ticktime: 12s\nchaos: [{ at: 5s, ${fault}, for: 90s }]`);
  expect(set).toEqual([expect.stringMatching(place)]);
  expect(runs.at(-1)!.outage.seconds).toBeLessThan(30);
});

test('a service that an alarm keeps from its backlog publishes on a connection of its own', () => {
  const { set } = advise(`rabbitmq: "3.13"
nodes: [a]
queues: [{ name: scans }, { name: pages }]
workloads:
  - { name: tray, publish: { routing_key: scans, messages: 100, confirms: true } }
  - { name: reader, service: { queue: scans, prefetch: 5, processing_time: 1s, publish: { routing_key: pages } } }
chaos: [{ at: 10s, fill_memory: a, for: 60s }]`);
  expect(set).toContain('workloads.reader.service.publish.own_connection=true');
});

test('a shorter heartbeat does not strand a stream reader whose library leaves its channel closed', () => {
  const setup = 'rabbitmq: "4.2"\nnodes: [a, b, c]\nqueues: [{ name: orders, type: stream }]';
  const text = pair(
    'via: [a, b, c], rate: 1/s, stop: 2m, buffer: outbox',
    'client: java, via: [a, b, c], prefetch: 100, track_offset: true',
    setup,
  );
  const { set } = advise(`${text}chaos: [{ at: 5s, power_off: a, for: 90s }]`);
  expect(set).toContain('workloads.desk.publish.heartbeat=10s');
  expect(set).toContain('workloads.depot.consume.reopen_channels=true');
});

test('a fix that would end partitioned gets the strategy that ranks best, in the step that needs it', () => {
  const setup = `rabbitmq: "3.11"
nodes: [a, b, c]
net_ticktime: 20s
cluster_partition_handling: autoheal
links: [{ between: [[a], [b, c]], latency: 2ms }]
queues: [{ name: orders, declare_on: a }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }]`;
  const text = pair(
    'via: [a, b, c], rate: 2/s, stop: 2m, republish_unconfirmed: true',
    'via: [b, c, a], prefetch: 20',
    setup,
  );
  const { set, runs } = advise(`${text}chaos: [{ at: 15s, partition: [a], for: 70s }]`, { variationsMax: 4 });
  expect(set).toContain('cluster_partition_handling=pause_minority');
  expect(runs.flatMap(({ ends }) => ends)).toEqual([]);
});

test('a heartbeat that gains nothing against a partition is not advised', () => {
  const text = pair('via: [c, a, b], rate: 1/s, stop: 80s', 'via: [a, b, c], prefetch: 10', QUORUM);
  const { set } = advise(`${text}chaos: [{ at: 5s, partition: [c], for: 70s }]`);
  expect(set).toContain('workloads.desk.publish.watchdog=10s');
  expect(set.join()).not.toContain('heartbeat');
});

test('the strategy that mirrors need is part of their step', () => {
  const setup = 'rabbitmq: "3.6.14"\nnodes: [a, b, c]\nqueues: [{ name: orders, declare_on: a }]';
  const text = pair('via: b, messages: 5', 'via: c, start: 20s', setup);
  const { set, runs } = advise(`${text}chaos: [{ at: 10s, rabbitmqctl: stop_app, on: a }]`);
  expect(set).toContain('cluster_partition_handling=pause_minority');
  expect(runs.map(({ stuck }) => stuck)).toEqual([0]);
});

test('a clean run whose other runs are clean gets no advice', () => {
  const text = pair('messages: 5', 'prefetch: 1');
  expect(advise(`${text}chaos: [{ at: 10s, kill_client: desk }]`, {}).advice).toBeNull();
});

test('independent choices are separate steps, each with its own gain', () => {
  const setup = `nodes: 1
exchanges: [{ name: dlx, type: direct }]
queues: [{ name: orders, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: dlx } }, { name: dead }]
bindings: [{ source: dlx, destination: dead, routing_key: dead }]`;
  const steps = advise(pair('messages: 9', 'start: 10s', setup)).advice!.choice_steps!;
  expect(steps.map(({ set }) => set.map((change) => /([\w-]+)=/.exec(change)![1]!).toSorted())).toEqual([
    ['x-dead-letter-routing-key'],
    ['x-dead-letter-routing-key', 'x-message-ttl'],
  ]);
  expect(steps.map(({ effects }) => effects[0]!.gains[0]!.kind)).toEqual(['dropped', 'parked']);
});

test('a wait that the advised retry delay makes is marked as a backoff in the other runs', () => {
  const text = pair(STEADY, 'failure_time: 10ms, requeue: true', QUORUM);
  const { advice } = advise(`${text}chaos: [{ at: 10s, dependency_down: depot, for: 30s }]`, {});
  expect(new Set(advice!.other_runs!.runs.map((run) => run.backs_off))).toEqual(new Set([true]));
});

test('a choice for a classic queue of an old release has no remark about quorum queues', () => {
  const setup = 'rabbitmq: "3.8"\nnodes: 1\nqueues: [{ name: orders, arguments: { x-message-ttl: 2000 } }]';
  const { advice } = advise(pair('messages: 9', 'start: 10s', setup));
  expect(advice!.choice!.set.join()).toContain('x-message-ttl');
  expect(advice!.sentence).not.toContain('quorum');
});

test.each([
  [3, 'open a new channel'],
  [1, 'add_replica'],
])('a stream reader that is refused, with %i replicas on three nodes, is told to %s', (replicas, remedy) => {
  const setup = `rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: orders, type: stream, declare_on: a, arguments: { x-initial-cluster-size: ${replicas} } }]`;
  const text = pair(STEADY, 'client: java, via: c, prefetch: 10, start: 8s', setup);
  const chaos =
    replicas === 3 ? 'chaos: [{ at: 5s, kill: a }, { at: 5s, kill: b }, { at: 20s, start: [a, b] }]' : '';
  expect(simulate(load(text + chaos)).result.answer.do_this?.sentence).toContain(remedy);
});

test('a shorter wait does not pay for a cluster that ends partitioned more often', () => {
  const setup = `rabbitmq: "3.13"
seed: 93
nodes: [a, b, c, d, e]
cluster_partition_handling: autoheal
queues: [{ name: orders, declare_on: a }]`;
  const text = pair(
    'via: e, rate: 5/s, republish_unconfirmed: true',
    'via: [a, e, b, d, c], prefetch: 1, processing_time: 10ms',
    setup,
  );
  const { advice } = advise(`${text}chaos: [{ at: 10s, partition: [[c, a], [b, d, e]], for: 25s }]`, {});
  const splits = (['before', 'after'] as const).map(
    (side) =>
      listComparedRuns(advice).filter((runs) => runs[side].scorecard.ends.includes('partitioned')).length,
  );
  expect(listComparedRuns(advice).length).toBeGreaterThan(1);
  expect(splits[1]).toBeLessThanOrEqual(splits[0]! + 1);
});

test('a step against the duplicates of another step goes when that step does', () => {
  const text = `rabbitmq: "3.13"
seed: 78
nodes: [mq1, mq2]
cluster_partition_handling: autoheal
queues: [{ name: payments, declare_on: mq1 }]
policies: [{ name: ha, pattern: ^payments$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - name: checkout
    publish: { routing_key: payments, via: [mq1, mq2], rate: 2/s, stop: 65s, confirms: true, republish_unconfirmed: true }
  - { name: ledger, consume: { queue: payments, via: [mq1, mq2], prefetch: 10, processing_time: 50ms } }
chaos: [{ at: 10s, partition: [[mq1], [mq2]], for: 45s }]`;
  const rows = advise(text, {}).advice?.step_table?.rows ?? [];
  const idle = rows.filter(({ effects }) => effects.every(({ gains }) => gains.length === 0));
  expect(idle.map(({ instruction }) => instruction)).toEqual([]);
});
