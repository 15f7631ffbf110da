// The advice is the smallest change that removes the cause. It is tested in variations, and says what it does not
// cover.
import { describe, expect, test } from 'vitest';
import type { Advice, RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { writePodLines } from '../../../sim/output/fix-text/pod-lines.ts';
import { restart } from './advised-runs.ts';
import { listComparedRuns } from '../../../bench/checker/compared-runs.ts';
import type { BeforeAndAfter } from '../../../sim/analysis/result/claim.ts';
import { simulate } from '../../simulation.ts';

function simulateAnswer(text: string): RunAnswer {
  const [scenario] = parse(`name: advice\n${text}`);
  return findFix(scenario!, simulate(scenario!), { goal: 'damage' }).result.answer;
}

function findAdvice(text: string): Advice {
  return simulateAnswer(text).do_this!;
}

const splitBrain = (nodes: string, majority: string, queue = ''): string => `rabbitmq: "3.13"
nodes: [${nodes}]
net_ticktime: 8s
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: "^parcels$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: parcels, declare_on: n1${queue} }]
workloads:
  - { name: desk, publish: { routing_key: parcels, via: [n1, n2], rate: 2/s, stop: 40s, confirms: true } }
  - { name: depot, count: 2, consume: { queue: parcels, via: [n2, n1] } }
chaos: [{ at: 5s, partition: [[n1], [${majority}]], for: 25s }]
`;

describe('a split-brain that a longer net_ticktime would outlast', () => {
  const text = splitBrain('n1, n2, n3', 'n2, n3');
  const { do_this: found, variations } = simulateAnswer(text);
  const advice = found!;

  test('the advice holds in every variation', () => {
    expect(advice.set?.join()).toMatch(/pause_minority|type=quorum/);
    expect(listComparedRuns(advice).filter(({ after }) => after.scorecard.lost > 0)).toEqual([]);
    expect(advice.other_runs!.runs.some(({ is_elsewhere: isElsewhere }) => isElsewhere)).toBe(true);
    expect(variations!.some(({ isResized }) => isResized)).toBe(true);
    expect(Math.max(...advice.other_runs!.runs.map((run) => run.fault_seconds!))).toBeGreaterThan(25);
    expect(advice.step_table!.as_written.scorecard.lost).toBeGreaterThan(0);
  });
});

test('a setting that "Why" cites is corrected, and shown as a diff of its line', () => {
  const { set, diff } = findAdvice(restart('reconnect: 40s'));
  expect(set).toEqual(['workloads.depot.consume.reconnect=1s']);
  expect(diff?.lines.map(({ sign, line, text }) => [sign, line, /reconnect: \w+/.exec(text)?.[0]])).toEqual([
    ['-', 7, 'reconnect: 40s'],
    ['+', 7, 'reconnect: 1s'],
  ]);
});

test('the cause of a wait is fixed, rather than the TTL that it runs into', () => {
  const { set } = findAdvice(restart('reconnect: 30s', '', ', arguments: { x-message-ttl: 5000 }'));
  expect(set).toEqual(['workloads.depot.consume.reconnect=1s']);
});

test('a short TTL is left to the user with the smallest step that would do, and gets no dead-letter queue', () => {
  const text = restart('start: 8s', '', ', arguments: { x-message-ttl: 2000 }');
  const { set, diff, kind, choice } = findAdvice(text);
  expect([set, diff, kind]).toEqual([undefined, undefined, 'choice']);
  expect(choice?.set).toEqual(['queues.q.arguments.x-message-ttl=10000']);
});

test('two mistakes that each lose the same messages are both named, and only the TTL is not patched', () => {
  const text = restart('start: 30s', ', persistent: false, expiration: 2s').replace(
    '{ at: 5s, kill_client: depot }',
    '{ at: 28s, kill: n1 }, { at: 29s, start: n1 }',
  );
  const { set, choice } = findAdvice(text);
  const listKeys = (changes: readonly string[] = []) =>
    changes.map((change) => /(\w+)=/.exec(change)![1]!).toSorted();
  expect([listKeys(set), listKeys(choice?.set)]).toEqual([['persistent'], ['expiration', 'persistent']]);
});

test('a queue that nothing is bound to is offered its binding', () => {
  const text = `${restart('prefetch: 5', ', exchange: sales')}exchanges: [{ name: sales, type: direct }]`;
  expect(findAdvice(text).choice?.set).toEqual([
    'bindings.+={ source: sales, destination: q, routing_key: q }',
  ]);
});

test('a message that crashes its consumer is parked after a few attempts', () => {
  const text = restart('prefetch: 1, fail: 5%, refuse_with: crash', '', ', type: quorum').replace(
    '4.3',
    '3.13',
  );
  expect(findAdvice(text).set?.join()).toMatch(/policies.*delivery-limit: 2, dead-letter-exchange/);
});

test('poison messages are parked, although a larger prefetch would let the others pass for a while', () => {
  const advice = findAdvice(restart('prefetch: 1, processing_time: 500ms, poison: 5%, requeue: true'));
  expect(advice.set?.join()).not.toContain('prefetch');
  expect(listComparedRuns(advice)[0]!.after.scorecard).toMatchObject({ lost: 0, dropped: 0, stuck: 0 });
});

test('an endless retry loop does not lose the TTL of its delay queue', () => {
  const { set = [] } = findAdvice(`nodes: [n1]
queues:
  - { name: q }
  - { name: wait, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: q } }
workloads:
  - { name: desk, publish: { routing_key: q, messages: 2 } }
  - { name: depot, consume: { queue: q, poison: 100%, retry: { attempts: unlimited, queue: wait } } }
`);
  expect(set).not.toEqual([]);
  expect(set.join()).not.toContain('x-message-ttl');
});

test('a queue that nobody reads gets a consumer instead of a larger disk', () => {
  const { set } = findAdvice(`rabbitmq: "4.1"
nodes: [n1]
disk: 150MB
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: q }, { name: archive }]
bindings: [{ source: sales, destination: q }, { source: sales, destination: archive }]
workloads:
  - { name: desk, publish: { exchange: sales, rate: 1/s, body: 4MB, stop: 50s, confirms: true } }
  - { name: depot, consume: { queue: q, prefetch: 10 } }
`);
  expect(set).toEqual([expect.stringMatching(/^workloads\.\+=.*queue: archive/)]);
});

test('a consumer that falls behind gets advice, although the headline is green', () => {
  const { gravity: rating, do_this: advice } = simulateAnswer(
    restart('concurrency: 1, processing_time: 1400ms'),
  );
  expect(rating).toBe('good');
  expect(advice?.set).toEqual(['workloads.depot.consume.concurrency=3']);
});

test('a restart that costs a few unsent messages is no reason to add nodes to the fix of a loss', () => {
  const text = restart('start: 8s', '', ', arguments: { x-max-length: 4 }').replace(
    '{ at: 5s, kill_client: depot }',
    '{ at: 20s, rolling_restart: [n1], downtime: 10s }',
  );
  const { set, choice } = findAdvice(text);
  expect([set, choice?.set]).toEqual([undefined, ['queues.q.arguments.x-max-length=12']]);
});

test('a quorum queue on two nodes gets a third', () => {
  const { set } = findAdvice(`rabbitmq: "3.13"
nodes: [n1, n2]
queues: [{ name: q, type: quorum }]
workloads: [{ name: desk, publish: { routing_key: q, via: [n2, n1], rate: 1/s, stop: 30s, confirms: true } }]
chaos: [{ at: 5s, kill: n1 }]
`);
  expect(set).toContain('nodes=[n1, n2, n3]');
});

test('pods that share a zone are spread, and the fix is also tested in another zone', () => {
  const { sentence, other_runs: others } = findAdvice(`rabbitmq: "4.2"
nodes: { kind: StatefulSet, operator: "2.21", machines: { w1: { zone: north }, w2: { zone: north }, w3: { zone: south } } }
queues: [{ name: q, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, stop: 150s, confirms: true, republish_unconfirmed: true, heartbeat: 5s } }
chaos: [{ at: 20s, cut_off: { zone: north }, for: 2m }]
`);
  expect(sentence).toMatch(/^Spread the worker nodes over three zones/);
  expect(others!.runs.find(({ is_elsewhere: isElsewhere }) => isElsewhere)!.fault).toMatch(
    / in zone (?!north)/,
  );
});

test('a green run with a redelivery gets no search', () => {
  const [scenario] = parse(
    `name: advice\n${restart('reconnect: 1s, processing_time: 1500ms').replace('60s', '9s')}`,
  );
  const { headline, answer } = findFix(scenario!, simulate(scenario!)).result;
  expect(headline.gravity).toBe('good');
  expect(answer.do_this?.tried).toBeUndefined();
});

test.each([
  ['', 'nodes.resources.limits.memory', '4Gi', 'manifest', 'resources: { limits: { memory: 4Gi } }'],
  [', chart: "16.0"', 'nodes.livenessProbe', null, 'values.yaml', 'livenessProbe: { enabled: false }'],
  [
    ', operator: "2.21"',
    'nodes.podManagementPolicy',
    'OrderedReady',
    'manifest',
    'override: { statefulSet: { spec: { podManagementPolicy: OrderedReady } } }',
  ],
])(
  'a setting of pods%s is written for the file that they are made from',
  (builder, path, value, place, text) => {
    const [scenario] = parse(`name: pods\nrabbitmq: "4.1"\nnodes: { kind: StatefulSet${builder} }`);
    const lines = writePodLines(scenario!.statefulSet!, path, value);
    expect(lines.map((line) => [line.place, line.text.replaceAll('"', '')])).toEqual([[place, text]]);
  },
);

test('a shovel that fails on an oversized message is offered a higher limit at its destination', () => {
  const { choice } = findAdvice(`rabbitmq: "3.13"
nodes: { edge: { cluster: a }, core: { cluster: b, config: { max_message_size: 1000 } } }
queues: [{ name: q, cluster: [a, b] }]
parameters:
  - { component: shovel, name: up, value: { src-uri: "amqp://", src-queue: q, dest-uri: "amqp://core", dest-queue: q } }
workloads:
  - { name: probe, publish: { routing_key: q, via: edge, rate: 1/s, stop: 40s, body: 2kB, confirms: true } }
  - { name: office, consume: { queue: q, via: core } }
`);
  expect(choice?.set).toEqual(['nodes.core.config.max_message_size=!unset']);
});

test('an outage that no setting shortens gets one instruction, marked as not tested', () => {
  const { sentence, tried, set } = findAdvice(`rabbitmq: "4.3"
nodes: [n1]
queues: [{ name: q }]
workloads: [{ name: desk, publish: { routing_key: q, rate: 1/s, stop: 70s, confirms: true, republish_unconfirmed: true } }]
chaos: [{ at: 5s, fill_disk: n1, for: 50s }]
`);
  expect(set).toBeUndefined();
  expect(tried).toBe(0);
  expect(sentence).toMatch(/^Give the node more disk space[^.]* \(not tested\)\.$/);
});

test('a quorum queue is tested as a fix in a matrix cell that sets the queue type', () => {
  const [classic] = parse(`
name: cell
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, confirms: true, rate: 2/s, stop: 3s } }]
chaos: [{ at: 5s, power_off: rabbit1 }]
settle: 90s
matrix: { queues.orders.type: [classic, quorum] }
`);
  expect(findFix(classic!, simulate(classic!)).result.answer.do_this?.set).toContain(
    'queues.orders.type=quorum',
  );
});

const longTasks = (client: string, minutes: number, messages: number): string => `rabbitmq: "3.12"
nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, messages: ${messages} } }
  - { name: depot, consume: { client: ${client}, queue: q, processing_time: ${minutes}m } }
settle: 2h
`;

test('a handler that blocks heartbeats is moved, rather than outlasted by a longer heartbeat timeout', () => {
  const text = longTasks('pika, prefetch: 1', 26, 2);
  const { set, step_table: table } = findAdvice(`${text}config: { heartbeat: 600 }`);
  expect(set).toEqual(['workloads.depot.consume.blocks_heartbeats=false']);
  expect(table!.rows.at(-1)!.run!.scorecard.duplicates).toBe(0);
});

test('a consumer that acknowledges early is not held against the fix that lets it finish its backlog', () => {
  expect(findAdvice(longTasks('celery', 40, 6)).set).toEqual(['config.consumer_timeout=3600000']);
});

test('the fix of an OOM kill brings the watermark below the container limit, and then limits the prefetch', () => {
  const { step_table: table } = findAdvice(`rabbitmq: "3.13"
nodes: [n1]
memory_limit: 1000MiB
oom_kill: true
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, body: 20MB, stop: 70s, confirms: true } }
  - { name: depot, consume: { queue: q, processing_time: 5s } }
`);
  expect(table!.rows.at(-1)!.set).toEqual([
    'config.total_memory_available_override_value="838MB"',
    'workloads.depot.consume.prefetch=10',
  ]);
});

test('a publisher that is made to fail over gets confirms, although this run would lose nothing without', () => {
  const { set } = findAdvice(`rabbitmq: "3.13"
nodes: [n1, n2]
queues: [{ name: q, declare_on: n2 }]
workloads: [{ name: desk, publish: { routing_key: q, via: n1, rate: 1/s, stop: 40s } }]
chaos: [{ at: 5s, rolling_restart: [n1], downtime: 25s }]
`);
  expect(set).toContain('workloads.desk.publish.confirms=true');
  expect(set!.join()).toContain('workloads.desk.publish.via=');
});

test('a publisher that would sit out a longer outage also gets a timeout', () => {
  const { do_this: advice, variations } = simulateAnswer(
    `rabbitmq: "4.3"
nodes: [n1, n2]
queues: [{ name: q, declare_on: n2 }]
workloads: [{ name: desk, publish: { routing_key: q, via: n1, rate: 2/s, body: 50kB, stop: 20s, confirms: true } }]
chaos: [{ at: 15s, power_off: n1 }, { at: 30s, start: n1 }]
`,
  );
  expect(advice!.set?.join()).toMatch(/via.*watchdog=10s.*outbox/);
  expect(Math.max(...variations!.map(({ faultSeconds }) => faultSeconds!))).toBeGreaterThanOrEqual(30);
  expect(listComparedRuns(advice).filter(({ after }) => after.scorecard.lost > 0)).toEqual([]);
});

test('a correction that changes nothing by itself is tried with the setting that it enables', () => {
  const { set } = findAdvice(`nodes: [n1]
queues: [{ name: q, backlog: 40 }]
workloads:
  - { name: slow, consume: { queue: q, ack: auto, processing_time: 2s } }
  - { name: quick, consume: { queue: q, start: 1s } }
settle: 2m
`);
  expect(set?.join()).toMatch(/slow.consume.ack=manual.*slow.consume.prefetch/);
});

test('a dead-letter queue that fills the disk gets a consumer, not more disk', () => {
  const { set } = findAdvice(`nodes: [n1]
disk: 100MB
queues: [{ name: q, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }, { name: failed }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, body: 1MB, stop: 3m } }
  - { name: depot, consume: { queue: q, poison: 50%, requeue: false } }
`);
  expect(set).toEqual([expect.stringContaining('queue: failed')]);
});

const backlogAndAlarm = (count: string): string => `nodes: [n1]
queues: [{ name: input, backlog: 100 }, { name: output }]
workloads:
  - { name: depot, consume: { queue: output } }
  - { name: sorter, ${count} service: { queue: input, prefetch: 1, processing_time: 300ms, publish: { routing_key: output } } }
chaos: [{ at: 5s, fill_memory: n1, for: 1m }]
`;

test.each(['', 'count: 1,'])(
  'the known remedy of a hazard comes before a number that suits the run (%j)',
  (count) => {
    const { sentence, set } = findAdvice(backlogAndAlarm(count));
    expect([sentence, set]).toEqual([expect.stringContaining('separate connections'), undefined]);
  },
);

test('a stall on a link that the workload saturates is no harmless failover', () => {
  const { do_this: advice } = simulateAnswer(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
links: [{ between: [n1, n3], bandwidth: 64kbit }]
queues: [{ name: q, type: quorum, declare_on: n1 }]
workloads:
  - { name: desk, publish: { routing_key: q, via: n3, rate: 2/s, body: 10kB, stop: 30s, confirms: true } }
  - { name: depot, consume: { queue: q, via: n2, prefetch: 10 } }
chaos: [{ at: 10s, cut_one_way: [n1, n3], for: 10s }]
`);
  const [{ before, after }] = listComparedRuns(advice) as [BeforeAndAfter];
  expect(advice!.kind).not.toBe('no_change');
  expect(after.scorecard.outage.seconds).toBeLessThan(before.scorecard.outage.seconds);
});

const threeNodes = (settings: string, chaos: string, queue = ''): string => `rabbitmq: "3.13"
nodes: [n1, n2, n3]
${settings}
queues: [{ name: q, declare_on: n1${queue} }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [n2, n3], rate: 2/s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: depot, consume: { queue: q, via: [n2, n3], prefetch: 10 } }
chaos: [${chaos}]
`;

const mirrored = `cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all, ha-sync-mode: automatic } }]`;

test('a stall that is only the failover remains, and net_ticktime stays as it is', () => {
  const { do_this: advice } = simulateAnswer(
    threeNodes('net_ticktime: 12s', '{ at: 5s, power_off: n1 }', ', type: stream'),
  );
  expect(advice!.set!.join()).not.toContain('net_ticktime');
  expect(advice!.claims).toContainEqual(expect.objectContaining({ kind: 'remains', measure: 'outage' }));
});

test('a long failover gets no lower net_ticktime', () => {
  const { do_this: advice } = simulateAnswer(
    threeNodes(mirrored, '{ at: 5s, power_off: n1 }', ', type: stream').replace('40s', '90s'),
  );
  expect((advice?.set ?? []).join()).not.toContain('net_ticktime');
});

test('a failed expectation about duplicates gets its fix, beside that of the unsent messages', () => {
  const { label, do_this: advice } = simulateAnswer(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
queues: [{ name: q, type: quorum, declare_on: n1 }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [n3, n2], rate: 5/s, stop: 15s, confirms: true } }
  - { name: depot, consume: { queue: q, via: [n3, n2], prefetch: 10, processing_time: 150ms } }
chaos: [{ at: 5100ms, kill: n3 }]
expect: { guarantee: exactly_once }
`);
  expect([label, advice?.set?.toSorted()]).toEqual([
    'Duplicates',
    ['workloads.depot.consume.dedupe=shared', 'workloads.desk.publish.buffer=outbox'],
  ]);
});

test('a fix that brings a critical finding by itself gets the setting that avoids it', () => {
  const { set } = findAdvice(`rabbitmq: "3.13"
nodes: { kind: StatefulSet, chart: "16.0", podManagementPolicy: OrderedReady }
queues: [{ name: q, type: quorum }]
workloads: [{ name: desk, publish: { routing_key: q, rate: 1/s, stop: 10s, confirms: true } }]
chaos: [{ at: 30s, kubectl: "delete pod --all" }]
settle: 4m
`);
  expect(set).toEqual(['nodes.podManagementPolicy=Parallel', 'nodes.terminationGracePeriodSeconds=600']);
});

test('a consumer that trusts the redelivered flag is named and corrected, rather than spared its redeliveries', () => {
  const { why, do_this: advice } = simulateAnswer(restart('fail: 20%, requeue: true, dedupe: by_flag'));
  expect(why).toContain('takes the redelivered flag as proof of a duplicate');
  expect(advice?.set).toEqual(['workloads.depot.consume.dedupe=shared']);
});

test('a policy that matches nothing is corrected, rather than its messages set aside', () => {
  const { set } = findAdvice(`rabbitmq: "4.3"
nodes: { edge: { cluster: a }, core: { cluster: b } }
exchanges: [{ name: sales, type: direct, cluster: [a, b] }]
queues: [{ name: q, cluster: b }]
bindings: [{ source: sales, destination: q, routing_key: k, cluster: b }]
policies: [{ name: fed, pattern: ^sale$, apply-to: exchanges, definition: { federation-upstream: up }, cluster: b }]
parameters: [{ component: federation-upstream, name: up, value: { uri: "amqp://edge" }, cluster: b }]
workloads:
  - { name: desk, publish: { exchange: sales, routing_key: k, via: edge, start: 4s, rate: 2/s, stop: 30s, confirms: true } }
  - { name: depot, consume: { queue: q, via: core } }
chaos: [{ at: 14s, kill: core }, { at: 20s, start: core }]
`);
  expect(set).toEqual([expect.stringMatching(/^policies\.fed\.pattern=/)]);
});

test('a backlog gets its advice beside that for the fault', () => {
  const text = restart('concurrency: 1, processing_time: 2500ms').replace(
    '{ at: 5s, kill_client: depot }',
    '{ at: 10s, rolling_restart: [n1], downtime: 2s }',
  );
  expect(findAdvice(text).set).toEqual([
    'workloads.depot.consume.concurrency=5',
    'workloads.desk.publish.buffer=outbox',
  ]);
});

test('a wrong binding is named, although a second mistake then drops a few messages', () => {
  const text = restart('start: 6s', ', exchange: sales', ', arguments: { x-max-length: 2 }').replace(
    '{ at: 5s, kill_client: depot }',
    '{ at: 40s, rolling_restart: [n1], downtime: 2s }',
  );
  const { choice } = findAdvice(`${text}exchanges: [{ name: sales, type: direct }]
bindings: [{ source: sales, destination: q, routing_key: Q }]`);
  expect(choice?.set.toSorted()).toEqual(['bindings.0.routing_key=q', 'queues.q.arguments.x-max-length=10']);
});

test('manual acknowledgements come with a prefetch limit that keeps every handler busy', () => {
  expect(findAdvice(restart('ack: auto, concurrency: 8, processing_time: 3s')).set).toEqual([
    'workloads.depot.consume.ack=manual',
    'workloads.depot.consume.prefetch=16',
  ]);
});

test('an instruction names the default that it replaces', () => {
  const { sentence } = findAdvice(longTasks('spring-boot', 2, 30));
  expect(sentence).toMatch(/prefetch .* instead of the default 250/);
});

test('a consumer that never settles its failures is corrected, rather than made to reconnect', () => {
  const text = restart('prefetch: 50, fail: 10%, refuse_with: nothing').replace(
    'kill_client: depot',
    'kill: n1, for: 8s',
  );
  const { set } = findAdvice(text);
  expect(set).toContain('workloads.depot.consume.refuse_with=reject');
  expect(set!.join()).not.toContain('watchdog');
});
