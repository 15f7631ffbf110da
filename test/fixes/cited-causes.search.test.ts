// Advice removes the cause that "Why" cites, even where another change would give the same figures.
import { expect, test } from 'vitest';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { parse } from '../../sim/inputs/load.ts';
import { listCosts } from '../../sim/output/fix-text/step-reasons.ts';
import { simulate } from '../simulation.ts';
import { offerSettings } from './offered-edits.ts';

function findAdvice(text: string) {
  const [scenario] = parse(`name: causes\n${text}`);
  return findFix(scenario!, simulate(scenario!)).result.answer.do_this;
}

function advise(text: string): string {
  const { set, choice } = findAdvice(text) ?? {};
  return (choice?.set ?? set ?? []).join(' ');
}

const pair = (
  publish: string,
  consume: string,
  setup = 'nodes: 1\nqueues: [{ name: q }]',
): string => `${setup}
workloads:
  - { name: desk, publish: { routing_key: q, ${publish} } }
  - { name: depot, consume: { queue: q, ${consume} } }
`;

test('a consumer timeout has headroom above the work', () => {
  const text = pair('messages: 1', 'client: java, processing_time: 58m');
  expect(advise(`${text}settle: 2h`)).toBe('config.consumer_timeout=7200000');
});

test('a pool that blocks heartbeats is replaced, not hidden by deduplication', () => {
  const worker = 'client: celery, processing_time: 5m, settings: { worker_pool: solo, task_acks_late: true }';
  expect(advise(pair('messages: 2', worker))).toMatch(/worker_pool=threads \S+concurrency=1$/);
});

test('a consumer that ignores its cancellation resubscribes, whatever else changes', () => {
  const text = pair('rate: 1/s, stop: 30s', 'client: java, via: rabbit2', 'nodes: 2\nqueues: [{ name: q }]');
  expect(advise(`${text}chaos: [{ at: 5s, rolling_restart: [rabbit1] }]`)).toContain('resubscribe=true');
});

test('reconnecting does not hide a proxy that closes idle connections', () => {
  const text = pair('rate: 1/m, stop: 4m', 'via: lb, heartbeat: 0s, client: pika, reconnect: never');
  const set = advise(`${text}proxies: [{ name: lb, options: [timeout client 40s, timeout server 40s] }]`);
  expect(set).toContain('timeout client 3h');
  expect(set).toContain('reconnect=1s');
});

test('a dead-letter route that ends nowhere is corrected, not replaced by an error queue', () => {
  const setup = `nodes: 1
queues: [{ name: q, arguments: { x-dead-letter-exchange: amq.direct } }, { name: failed }]
bindings: [{ source: amq.direct, destination: failed, routing_key: failed }]`;
  expect(advise(pair('messages: 10', 'poison: 50%', setup))).toBe(
    'queues.q.arguments.x-dead-letter-routing-key=failed',
  );
});

test.each([
  [
    '[{ source: amq.direct, destination: later, routing_key: later }]',
    'queues.q.arguments.x-dead-letter-routing-key=later',
  ],
  ['[]', ''],
])('a broken retry route with the bindings %s is not bypassed', (bindings, change) => {
  const setup = `nodes: 1
queues:
  - { name: q, arguments: { x-dead-letter-exchange: amq.direct } }
  - { name: later, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: q } }
bindings: ${bindings}
chaos: [{ at: 3s, dependency_down: depot, for: 6s }]`;
  expect(advise(pair('rate: 1/s, stop: 15s', 'requeue: false, processing_time: 200ms', setup))).toBe(change);
});

test('an MQTT subscriber that restarts gets a persistent session', () => {
  const set = advise(`rabbitmq: "4.1"
nodes: 1
workloads:
  - { name: meter, publish: { protocol: mqtt, topic: power, qos: 1, rate: 1/s, start: 2s, stop: 20s } }
  - { name: board, consume: { protocol: mqtt, topic: power, qos: 1, clean_session: true } }
chaos: [{ at: 5s, restart_client: board, downtime: 8s }]`);
  expect(set).toContain('board.consume.clean_session=false');
});

test('a retry queue without a TTL is not bypassed by requeueing', () => {
  const setup = `nodes: 1
queues:
  - { name: q, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: later } }
  - { name: later, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: q } }`;
  expect(advise(pair('messages: 3', 'fail_first: 1', setup))).toBe('');
});

test('a publisher without permission is not told to republish', () => {
  const access = 'users: [{ name: u }]\npermissions: [{ user: u, configure: ".*", write: "^$", read: ".*" }]';
  expect(advise(pair('messages: 3, user: u', 'prefetch: 1') + access)).toBe('');
});

test('the consumer of a stream gets the prefetch without which the broker refuses it', () => {
  const setup = 'rabbitmq: "4.1"\nnodes: 1\nqueues: [{ name: q, type: stream }]';
  expect(advise(pair('messages: 3, start: 2s', 'ack: manual', setup))).toContain('prefetch=10');
});

test('a connection limit that keeps a client out is offered as a choice', () => {
  const text = pair('messages: 3, start: 2s', 'prefetch: 1');
  expect(advise(`${text}vhosts: [{ name: /, limits: { max-connections: 1 } }]`)).toContain('max-connections');
});

test.each([
  ['3.12', 'ha-mode'],
  ['4.1', 'queue-type=quorum'],
])('on %s, the queue of a federation link is replicated with %s', (version, change) => {
  const set = advise(`rabbitmq: "${version}"
nodes: { a1: { cluster: a }, a2: { cluster: a }, a3: { cluster: a }, b1: { cluster: b } }
exchanges: [{ name: x, type: fanout, cluster: [a, b] }]
queues: [{ name: q, cluster: b }]
bindings: [{ source: x, destination: q, cluster: b }]
policies: [{ name: f, pattern: ^x$, definition: { federation-upstream: a }, cluster: b }]
parameters:
  - { component: federation-upstream, name: a, cluster: b, value: { uri: ["amqp://a1", "amqp://a2", "amqp://a3"] } }
workloads:
  - { name: desk, publish: { via: [a1, a2, a3], exchange: x, rate: 1/s, start: 5s, stop: 30s } }
  - { name: depot, consume: { via: b1, queue: q } }
chaos: [{ at: 10s, kill: { leader_of: "federation: x -> b" } }]`);
  expect(set).toContain(change);
});

test('an oversized message without confirms gets a higher limit, and confirms', () => {
  expect(advise(`rabbitmq: "4.2"\n${pair('messages: 1, body: 20MB', '')}`)).toMatch(
    /^config.max_message_size=\d+ workloads\.\S+\.confirms=true$/,
  );
});

test('rejecting what a framework left unsettled is a fix, not a mitigation', () => {
  const worker = 'client: nestjs, settings: { noAck: false, prefetchCount: 2 }, poison: 25%';
  expect(findAdvice(pair('messages: 20', worker))?.kind).toBe('fix');
});

test('a task that kills its worker is parked, and turning its requeueing off has no drawback of turning it on', () => {
  const settings = '{ task_acks_late: true, task_reject_on_worker_lost: true }';
  const worker = `client: celery, settings: ${settings}, poison: 20%, refuse_with: crash, processing_time: 2s`;
  const text = pair('messages: 10', worker);
  expect(advise(text)).toMatch(/dead-letter-exchange.*x-delivery-limit=2/);
  const [off] = offerSettings(parse(`name: causes\n${text}`)[0]!, /task_reject_on_worker_lost$/);
  expect(off!.changes[0]!.value).toBe(false);
  expect(listCosts([off!]).join()).not.toContain('never stops');
});

test('a larger prefetch is no remedy for a purge', () => {
  const text = pair('rate: 1/s, stop: 20s', 'prefetch: 1, processing_time: 2s');
  expect(advise(`${text}chaos: [{ at: 12s, rabbitmqctl: purge_queue q }]`)).not.toContain('prefetch');
});

test('a change that leaves an endless outage is a mitigation', () => {
  const text = pair('rate: 1/s, stop: 30s', 'client: spring-boot');
  expect(findAdvice(`${text}chaos: [{ at: 5s, rabbitmqctl: delete_queue q }]`)?.kind).toBe('mitigation');
});

test('saving a message counts even if its consumer acknowledges early', () => {
  const text = pair('messages: 1, body: 20MiB', 'client: celery');
  expect(advise(`rabbitmq: "4.1"\n${text}`)).toContain('max_message_size');
});
