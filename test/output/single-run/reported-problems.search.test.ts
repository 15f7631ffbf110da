/** Promise: troubles that operators of real clusters report get their true cause, and a remedy that prevents them. */
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { listComparedRuns } from '../../../bench/checker/compared-runs.ts';
import { simulate } from '../../simulation.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

interface DescribedRun {
  readonly kind: string;
  readonly headline: string;
  readonly causes: readonly string[];
  /** The paths of the settings on the causal chain. */
  readonly settings: readonly (string | null)[];
  /** Searches for the fix. Returns its arguments of `--set` with any choice, or else what the advice says. */
  readonly findFix: () => string;
  /** Searches for the way out of a bad ending. Returns its arguments of `--set`. */
  readonly findRecovery: () => string | undefined;
  /** Searches for the fix. Returns the damage that it leaves. */
  readonly findDamageLeft: () => unknown;
  readonly notes: readonly string[];
}

function describedRun(text: string): DescribedRun {
  const [scenario] = parse(`name: x\n${text}`);
  const run = simulate(scenario!);
  const { result, causeSentences } = run;
  return {
    kind: nameHeadline(result.headline),
    headline: result.answer.sentence,
    causes: causeSentences,
    settings: (result.answer.chain?.links ?? []).flatMap(({ settings, timers = [] }) =>
      [...settings, ...timers].map(({ path }) => path),
    ),
    findFix: () => {
      const { set, choice, sentence, coverage } = findFix(scenario!, run).result.answer.do_this!;
      return (choice?.set ?? set)?.join(' ') ?? `${sentence} ${coverage}`;
    },
    findRecovery: () => findFix(scenario!, run).result.answer.do_this!.first_step?.set.join(' '),
    findDamageLeft: () => listComparedRuns(findFix(scenario!, run).result.answer.do_this)[0]?.after.scorecard,
    notes: result.notes.map(({ sentence }) => sentence),
  };
}

test('a consumer that requeues every message never makes progress', () => {
  const { kind, causes, findFix } = describedRun(`nodes: [rabbit1]
queues: [{ name: jobs }]
workloads:
  - { name: app, publish: { routing_key: jobs, messages: 50, rate: 50/s, confirms: true } }
  - { name: worker, consume: { queue: jobs, prefetch: 10, fail: 100%, requeue: true, processing_time: 100ms } }\n`);
  expect(kind).toBe('not_consumed');
  expect(causes[0]).toContain('HAZ-34');
  expect(findFix()).toMatch(/dead-letter-exchange.* \S+requeue=false/);
});

test('work that takes longer than consumer_timeout is never done, and a longer timeout helps', () => {
  const { kind, findFix } = describedRun(`nodes: [rabbit1]
queues: [{ name: celery }]
workloads:
  - { name: web, publish: { routing_key: celery, messages: 3, rate: 1/s, confirms: true } }
  - { name: worker, consume: { queue: celery, prefetch: 4, processing_time: 60m, stop: 4h } }\n`);
  expect(kind).toBe('not_consumed');
  // With a prefetch of 1, the timeout only has to cover one task.
  expect(findFix()).toBe('config.consumer_timeout=7200000 workloads.worker.consume.prefetch=1');
});

test('a mirrored queue with a silent leader waits for the net ticktime, and gets no advice to add mirrors', () => {
  const { causes, findFix } = describedRun(`nodes: [rabbit1, rabbit2]
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, stop: 60s, confirms: true } }
chaos: [{ at: 20s, power_off: rabbit1 }]\n`);
  expect(causes[0]).toMatch(/^rabbit2 got no response from rabbit1, the leader of .*HAZ-45/);
  const fix = findFix();
  expect(fix).toMatch(/queues\.orders\.type=quorum.*nodes=\[rabbit1, rabbit2, rabbit3\]/);
  expect(fix).not.toContain('ha-');
});

test('a node that was forgotten while it was down needs an empty disk to join again', () => {
  const { kind, causes, findFix } = describedRun(`nodes: [rabbit1, rabbit2, rabbit3]
chaos:
  - { at: 2s, kill: rabbit3 }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit3, on: rabbit1 }
  - { at: 10s, start: rabbit3 }\n`);
  expect(kind).toBe('node_down');
  expect(causes[0]).toMatch(/^rabbit3 was removed from the cluster.*HAZ-76, CLU-4/);
  expect(findFix()).toMatch(/wipe_disk: \[rabbit3\].*join_cluster/);
});

test('a shovel that reads from an exchange needs a queue of its own', () => {
  const { causes, findFix } = describedRun(`nodes: { here: { cluster: here }, there: { cluster: there } }
queues: [{ name: inbox, cluster: there }]
parameters:
  - { component: shovel, name: over, value: { src-uri: "amqp://", src-exchange: amq.topic, src-exchange-key: a, dest-uri: "amqp://there?heartbeat=5", dest-queue: inbox } }
workloads:
  - { name: sensors, publish: { exchange: amq.topic, routing_key: a, via: here, rate: 10/s, start: 2s, stop: 40s, confirms: true } }
chaos: [{ at: 5s, cut: [here, there], for: 25s }]\n`);
  expect(causes[0]).toMatch(/"over" lost its temporary queue/);
  expect(findFix()).toContain('parameters.over.value.src-queue=for-over');
});

test('a queue that expired is reported as expired, and a longer expiry helps', () => {
  const { causes, findFix } = describedRun(`rabbitmq: "4.0"
nodes: [rabbit1]
queues:
  - { name: work }
  - { name: delay, type: quorum, arguments: { x-message-ttl: 2000, x-expires: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
workloads: [{ name: app, publish: { routing_key: delay, messages: 8, rate: 1/s, confirms: true } }]\n`);
  expect(causes[0]).toMatch(/^Queue "delay" went unused and expired/);
  expect(findFix()).toMatch(/^queues.delay.arguments.x-expires=/);
});

test('an alarm gets the advice to make room, not to change clients', () => {
  const { findFix } = describedRun(`rabbitmq: "4.0"
nodes: [rabbit1, rabbit2]
queues: [{ name: jobs }]
workloads: [{ name: app, publish: { routing_key: jobs, via: rabbit2, rate: 10/s, stop: 60s, confirms: true } }]
chaos: [{ at: 10s, fill_memory: rabbit1, for: 30s }]\n`);
  expect(findFix()).toMatch(/^Give the node more memory/);
});

test('messages that a stream consumer has skipped count as missed, not as waiting', () => {
  const { kind } = describedRun(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: events, type: stream }]
workloads:
  - { name: app, publish: { routing_key: events, via: rabbit2, rate: 20/s, stop: 40s, confirms: true } }
  - { name: reader, consume: { queue: events, via: [rabbit1, rabbit3], prefetch: 100, reconnect: 5s, arguments: { x-stream-offset: next } } }
chaos: [{ at: 15s, rolling_restart: [rabbit1], downtime: 5s }]\n`);
  expect(kind).toBe('missed');
});

test('messages with a short life that waited behind messages with a long life get a note', () => {
  const { notes } = describedRun(`nodes: [rabbit1]
queues: [{ name: delay, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }, { name: work }]
workloads:
  - { name: late, publish: { routing_key: delay, messages: 1, rate: 1/s, expiration: 60s } }
  - { name: soon, publish: { routing_key: delay, messages: 5, rate: 1/s, start: 2s, expiration: 5s } }
  - { name: worker, consume: { queue: work } }\n`);
  expect(notes).toEqual([
    expect.stringMatching(
      /^5 messages from "soon" stayed in queue "delay" for up to \d+ s, despite a TTL of 5 s/,
    ),
  ]);
});

test('one unacknowledged message keeps the log of a quorum queue up to 4.2, and blocks publishers', () => {
  const blocked = (version: string): string =>
    describedRun(`rabbitmq: "${version}"
nodes: [rabbit1]
disks: { rabbit1: { free: 80MB } }
config: { raft.wal_max_size_bytes: 4000000, quorum_queue.wal_max_size_bytes: 4000000 }
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: first, publish: { routing_key: jobs, messages: 1 } }
  - { name: stuck, consume: { queue: jobs, prefetch: 1, ack: never } }
  - { name: app, publish: { routing_key: jobs, rate: 20/s, body: 100kB, start: 3s, stop: 40s, confirms: true } }
  - { name: worker, consume: { queue: jobs, start: 2s, prefetch: 50 } }\n`).kind;
  expect(blocked('4.0')).toBe('not_published');
  // Only the one message is never finished.
  expect(blocked('4.3')).toBe('not_consumed');
});

test('a consumer behind a broken shovel waits, and the shovel is named', () => {
  const text = (lasting: string): string => `nodes: { here: { cluster: here }, there: { cluster: there } }
queues: [{ name: data, cluster: [here, there] }]
parameters:
  - { component: shovel, name: over, cluster: here, value: { src-uri: "amqp://", src-queue: data, dest-uri: "amqp://there?heartbeat=5", dest-queue: data } }
workloads:
  - { name: sensors, publish: { routing_key: data, via: here, rate: 5/s, stop: 90s, confirms: true } }
  - { name: store, consume: { queue: data, via: there } }
chaos: [{ at: 10s, cut: [here, there]${lasting} }]\n`;
  const broken = describedRun(text(', for: 40s'));
  expect(broken.kind).toBe('long_wait');
  expect(broken.headline).toMatch(/^Consumer "store" received no new messages for 5\d s\./);
  expect(broken.causes[0]).toMatch(/^Shovel "over" was disconnected/);
  const forGood = describedRun(text(''));
  expect(forGood.kind).toBe('not_consumed');
  expect(forGood.headline).toMatch(
    /^Shovel "over" has forwarded nothing since 0:\d\d\. \d+ messages are waiting in queue "data"\./,
  );
  expect(forGood.findFix()).toMatch(/^chaos.*heal: all/);
});

test('a reset between two clusters ends the links between them', () => {
  const { kind, headline } = describedRun(`nodes: { up: { cluster: up }, down: { cluster: down } }
users: [{ name: fed }]
permissions: [{ user: fed, configure: ".*", write: ".*", read: ".*" }]
exchanges: [{ name: news, type: topic, cluster: [up, down] }]
queues: [{ name: pages, cluster: down }]
bindings: [{ source: news, destination: pages, routing_key: "#", cluster: down }]
policies: [{ name: fed, pattern: "^news$", apply-to: exchanges, definition: { federation-upstream: up }, cluster: down }]
parameters: [{ component: federation-upstream, name: up, cluster: down, value: { uri: "amqp://fed:secret@up" } }]
workloads:
  - { name: editor, publish: { exchange: news, routing_key: a, via: up, rate: 5/s, stop: 60s, confirms: true } }
  - { name: site, consume: { queue: pages, via: down } }
chaos:
  - { at: 10s, rabbitmqctl: clear_permissions fed, on: up }
  - { at: 20s, reset: [up, down] }\n`);
  expect(kind).toBe('not_consumed');
  expect(headline).toMatch(
    /^The federation link to upstream "up" has forwarded nothing since 0:\d\d\. \d+ messages are waiting for it\./,
  );
});

test('an application whose declarations wait for a silent node is stalled', () => {
  const { kind, headline, causes, findFix } = describedRun(`rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
workloads: [{ name: app, declare: { via: rabbit1, rate: 2/s, stop: 100s } }]
chaos: [{ at: 10s, power_off: rabbit2 }]\n`);
  expect(kind).toBe('long_wait');
  expect(headline).toMatch(/^Client "app" got no reply to a declaration for \d+ s\./);
  expect(causes[0]).toMatch(/^rabbit1 got no response from rabbit2, .*HAZ-46/);
  // A lower net_ticktime would shorten this wait, and cause spurious partitions.
  expect(findFix().match(/\S+(?==)/g)).toEqual([
    'cluster_partition_handling',
    'workloads.app.declare.via',
    'workloads.app.declare.heartbeat',
  ]);
});

test('a client without heartbeats never learns that its node has lost its power', () => {
  const { kind, causes, findFix } = describedRun(`nodes: [rabbit1, rabbit2]
queues: [{ name: config, declare_on: rabbit2 }]
workloads:
  - { name: api, publish: { routing_key: config, via: [rabbit1, rabbit2], rate: 5/s, stop: 100s, confirms: true, max_in_flight: 1, heartbeat: 0s } }
chaos: [{ at: 10s, power_off: rabbit1 }]\n`);
  expect(kind).toBe('not_published');
  expect(causes[0]).toMatch(/^rabbit1 lost power\. Client "api" got no response from rabbit1 \(CLI-3/);
  expect(findFix()).toMatch(/workloads.api.publish.heartbeat=/);
});

test('dead letters that cycle between queues wait for ever, which counts as impact', () => {
  const letters = (to: string): string =>
    `x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: ${to}, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish`;
  const { kind, headline, causes } = describedRun(`rabbitmq: "4.1"
nodes: [rabbit1]
queues:
  - { name: retry-1, type: quorum, arguments: { ${letters('retry-2')} } }
  - { name: retry-2, type: quorum, arguments: { ${letters('retry-1')} } }
workloads: [{ name: app, publish: { routing_key: retry-1, messages: 8, rate: 10/s, confirms: true } }]\n`);
  expect(kind).toBe('not_consumed');
  expect(headline).toMatch(
    /^Queue "retry-2" is holding 8 dead-lettered messages that no target queue has accepted\./,
  );
  expect(causes[0]).toMatch(/HAZ-74/);
});

const requeues = (failures: number): string => `rabbitmq: "4.0"
nodes: [rabbit1]
queues: [{ name: sales, type: quorum }]
workloads:
  - { name: site, publish: { routing_key: sales, messages: 5, rate: 10/s, confirms: true } }
  - { name: endpoint, consume: { queue: sales, fail_first: ${failures}, requeue: true } }\n`;

test('retries in the consumer avoid the default delivery limit, and slow ones are not called stuck', () => {
  const [scenario] = parse(`name: x\n${requeues(30)}`);
  const { set, caveats } = findFix(scenario!, simulate(scenario!)).result.answer.do_this!;
  expect(set).toEqual([expect.stringContaining('endpoint.consume.retry=')]);
  expect(caveats).toEqual([expect.stringContaining('could be made to its end')]);
});

test('the default delivery limit of 4.0 drops messages after too many returns, and a dead-letter queue keeps them', () => {
  const { kind, headline, findFix } = describedRun(requeues(150));
  expect(kind).toBe('dropped');
  expect(headline).toMatch(/^5 of 5 messages were dropped by the delivery limit of queue "sales"/);
  expect(findFix()).toContain('dead-letter-routing-key: sales.dead');
});

test('an upgrade that skips series gets the advice to upgrade through the series between', () => {
  const { kind, findFix } = describedRun(`rabbitmq: "3.10"
nodes: [rabbit1]
chaos: [{ at: 5s, upgrade: rabbit1, to: "4.0" }]\n`);
  expect(kind).toBe('cluster_down');
  expect(findFix()).toContain(
    '`rabbitmqctl enable_feature_flag all` before each upgrade, going through 3.11, 3.12 and 3.13',
  );
});

test('a message above the size limit gets the advice to raise the limit, not to publish again', () => {
  const { causes, findFix } = describedRun(`rabbitmq: "4.0"
nodes: [rabbit1]
queues: [{ name: bundles }]
workloads: [{ name: connector, publish: { routing_key: bundles, body: 20MB, rate: 0.5/s, stop: 20s, confirms: true } }]\n`);
  expect(causes[0]).toContain('larger than configured max size');
  expect(findFix()).toBe('config.max_message_size=33554432');
});

test('a cluster that a short reset has split is whole again after one restart', () => {
  const { kind, headline, causes } = describedRun(`rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
chaos:
  - { at: 10s, reset: [rabbit2, rabbit1] }
  - { at: 10s, reset: [rabbit2, rabbit3] }\n`);
  expect(kind).toBe('partitioned');
  expect(headline).toContain('(rabbit2 from rabbit1 and rabbit3).');
  expect(causes[0]).toMatch(/HAZ-61/);
});

test('work that outlasts the consumer timeout deletes an auto-delete queue, and both settings are repaired', () => {
  const { kind, findFix } = describedRun(`rabbitmq: "3.13"
nodes: [rabbit1]
workloads:
  - { name: app, publish: { routing_key: files, start: 2s, messages: 6, rate: 10/s, confirms: true } }
  - { name: transformer, count: 2, consume: { queue: files, prefetch: 1, processing_time: 40m, declare: { auto_delete: true } } }
settle: 3h\n`);
  expect(kind).toBe('confirmed_lost');
  expect(findFix()).toBe(
    'workloads.transformer.consume.declare.auto_delete=false config.consumer_timeout=3600000',
  );
});

test('messages that wait for a stream without a majority are not reported as a lost connection', () => {
  const { kind, causes } = describedRun(`rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: log, type: stream, declare_on: rabbit1 }]
workloads:
  - { name: app, publish: { routing_key: log, via: rabbit1, rate: 50/s, stop: 60s, confirms: true } }
  - { name: reader, consume: { queue: log, via: rabbit1, prefetch: 50, arguments: { x-stream-offset: first } } }
chaos: [{ at: 10s, kill: [rabbit2, rabbit3] }]\n`);
  expect(kind).toBe('queue_down');
  expect(causes.every((cause) => cause.includes('HAZ-62'))).toBe(true);
});

test('a consumer that the broker cancelled during a restart gets the advice to replicate its queue', () => {
  const { causes, findFix } = describedRun(`nodes: [rabbit1, rabbit2]
queues: [{ name: jobs, declare_on: rabbit1 }]
workloads:
  - { name: app, publish: { client: java, routing_key: jobs, via: rabbit2, rate: 5/s, stop: 60s, confirms: true } }
  - { name: worker, consume: { client: java, queue: jobs, via: rabbit2 } }
chaos:
  - { at: 10s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 20s, start: rabbit1 }\n`);
  expect(causes[1]).toMatch(
    /^The broker cancelled the subscription of "worker".*\(HAZ-57, CLI-7, at 10\.4 s\)/,
  );
  expect(findFix()).toMatch(/type=quorum|ha-mode/);
});

test('slow consumers get a note, and a classic backlog above the watermark needs none, because it is on disk', () => {
  const { kind, notes } = describedRun(`rabbitmq: "3.13"
nodes: [rabbit1]
config: { vm_memory_high_watermark.absolute: 200MB }
settle: 20s
queues: [{ name: claims }]
workloads:
  - { name: partner, publish: { routing_key: claims, rate: 500/s, messages: 3000, body: 100kB } }
  - { name: scoring, consume: { queue: claims, prefetch: 10, processing_time: 100ms } }\n`);
  expect(kind).toBe('long_wait');
  expect(notes).toEqual([
    expect.stringMatching(
      /^Queue "claims" has a growing backlog: its consumers received \d+ messages, and [\d,]+ are still waiting/,
    ),
  ]);
});

test('a quorum queue that was declared before the other nodes joined gets the advice to start its only member', () => {
  const { kind, findRecovery, notes } = describedRun(`rabbitmq: "3.13"
nodes: { rabbit1: {}, rabbit2: { clustered: false } }
workloads:
  - { name: app, publish: { routing_key: jobs, via: [rabbit1, rabbit2], rate: 5/s, start: 5s, stop: 60s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: [rabbit1, rabbit2], declare: { type: quorum } } }
chaos:
  - { at: 10s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 12s, rabbitmqctl: join_cluster rabbit@rabbit1, on: rabbit2 }
  - { at: 16s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 30s, kill: rabbit1 }\n`);
  expect(kind).toBe('queue_down');
  expect(findRecovery()).toMatch(/^chaos\.\+=\{ at: \S+, start: \[rabbit1\] \}/);
  expect(notes[0]).toContain('0 of 1 replica online');
});

test('a preferred consumer never takes over while the active consumer only requeues messages, up to 4.2', () => {
  const { kind, headline, causes } = describedRun(`rabbitmq: "4.1"
nodes: [rabbit1]
queues: [{ name: work, type: quorum, arguments: { x-single-active-consumer: true, x-delivery-limit: -1 } }]
workloads:
  - { name: app, publish: { routing_key: work, rate: 5/s, stop: 30s, confirms: true } }
  - { name: first, consume: { queue: work, prefetch: 1, fail: 100%, requeue: true } }
  - { name: preferred, consume: { queue: work, start: 10s, arguments: { x-priority: 9 } } }\n`);
  expect(kind).toBe('not_consumed');
  expect(headline).not.toContain('redelivery loop');
  expect(causes[0]).toMatch(
    /^A higher-priority consumer of queue "work" is waiting .* the active consumer requeued its messages.*HAZ4-Q-56/,
  );
});

test('a publisher repeats messages because of a full queue beside other queues, and more room is no fix', () => {
  const { kind, settings, findFix } = describedRun(`nodes: [rabbit1]
exchanges: [{ name: orders, type: fanout }]
queues: [{ name: bills }, { name: audit, arguments: { x-max-length: 10, x-overflow: reject-publish } }]
bindings: [{ source: orders, destination: bills }, { source: orders, destination: audit }]
workloads:
  - { name: shop, publish: { exchange: orders, rate: 5/s, stop: 10s, confirms: true, republish_unconfirmed: true } }
  - { name: biller, consume: { queue: bills } }\n`);
  expect(kind).toBe('refused');
  expect(settings).toContain('queues.audit.arguments.x-max-length');
  // Nobody reads the queue, so a higher limit would only park more messages.
  expect(findFix()).toBe('workloads.biller.consume.dedupe=shared');
});

const retries = (failing: string): string => `rabbitmq: "4.2"
nodes: [rabbit1]
queues:
  - { name: work, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: wait } }
  - { name: wait, type: quorum, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
workloads:
  - { name: shop, publish: { routing_key: work, rate: 5/s, stop: 3s, confirms: true } }
  - { name: worker, consume: { queue: work, prefetch: 5, ${failing} } }\n`;

test('retries through a waiting queue never end if no consumer can handle the messages', () => {
  const { kind, headline, findDamageLeft } = describedRun(retries('fail: 100%'));
  expect(kind).toBe('not_consumed');
  expect(headline).toMatch(
    /^Consumer "worker" is stuck in a redelivery loop: queue "work" keeps delivering the same \d+ messages/,
  );
  expect(findDamageLeft()).toMatchObject({ lost: 0, dropped: 0, stuck: 0 });
});

test('retries through a waiting queue that succeed in the end are processed once', () => {
  expect(describedRun(retries('fail_first: 5')).kind).toBe('nothing_lost');
});

test('the time for which an alarm blocks a message does not count as time in its queue', () => {
  const { notes } = describedRun(`nodes: [rabbit1]
queues: [{ name: jobs, arguments: { x-message-ttl: 300 } }]
workloads: [{ name: app, publish: { routing_key: jobs, rate: 1/s, stop: 20s } }]
chaos: [{ at: 5s, for: 5s, fill_memory: rabbit1 }]\n`);
  expect(notes.join()).not.toContain('despite a TTL');
});
