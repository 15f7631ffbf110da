/** Where a subscriber's longest wait begins and ends. */
import { describe, expect, test } from 'vitest';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { compileHandler } from '../../../../sim/scenario/files/compile-handler.ts';
import { loadText } from '../../../simulation.ts';

/** Each retry waits 3 s longer than the one before. */
const BACKOFF = `export default ({ attempt }, { failure }) =>
  failure === null ? {} : { publish: [{ routingKey: 'later', expirationMs: 3000 * attempt, retry: true }] };`;
const HANDLERS = { 'backoff.ts': compileHandler('backoff.ts', BACKOFF) };

/** In seconds; null if nobody waited. */
function findWait(text: string, release = '4.1'): readonly number[] | null {
  const recording = new RunRecording(
    loadText('edges.yaml', `name: edges\nrabbitmq: "${release}"\n${text}`, { handlers: HANDLERS })[0]!,
  );
  const { waits } = recording.run.outcomes;
  return waits[0] === undefined ? null : [waits[0].from, waits[0].until];
}

const near = (seconds: number): unknown => expect.closeTo(seconds, 0);
const publish = (keys: string): string =>
  `{ name: shop, publish: { routing_key: jobs, rate: 4/s, start: 1s, confirms: true, ${keys} } }`;

test('work on redeliveries does not put off the start of a crash loop', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('stop: 15s')}
  - { name: worker, consume: { queue: jobs, prefetch: 1, processing_time: 50ms, fail: 100%, refuse_with: crash, reconnect: 900ms } }`);
  expect(wait![0]).toBeCloseTo(1.3, 1);
});

test.each([false, true])(
  'instances with free handlers wait during their grace period (late acks: %s)',
  (isLate) => {
    const wait = findWait(
      `nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { client: celery, routing_key: jobs, rate: 0.1/s, stop: 3m } }
  - name: worker
    count: 2
    consume: { client: celery, queue: jobs, processing_time: 70s, settings: { worker_concurrency: 4, task_acks_late: ${isLate} } }
chaos: [{ at: 2m, restart_client: worker, grace: 30s, downtime: 10s }]`,
      '3.12',
    );
    expect(wait).toEqual([near(120), near(160)]);
  },
);

test('a competitor that starts later does not make work a wait', () => {
  const wait = findWait(`nodes: [oak, ash]
queues: [{ name: jobs, declare_on: oak }]
workloads:
  - ${publish('via: oak, stop: 25s')}
  - { name: first, consume: { queue: jobs, via: ash, prefetch: 5, processing_time: 1s, reconnect: never } }
  - { name: second, consume: { queue: jobs, via: oak, start: 20s } }
chaos: [{ at: 7500ms, freeze: ash, for: 15s }]`);
  expect(wait).toEqual([near(12), near(20)]);
});

test('a competitor waits even if it never gets a message', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('stop: 10s')}
  - { name: first, consume: { queue: jobs, reconnect: never } }
  - { name: second, consume: { queue: jobs, start: 8s } }
chaos: [{ at: 500ms, kill_client: first }]`);
  expect(wait).toEqual([near(1), near(8)]);
});

test('competitors that drop out wait from when the last one did', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('stop: 8s')}
  - { name: first, consume: { queue: jobs, reconnect: never } }
  - { name: second, consume: { queue: jobs, reconnect: never } }
chaos: [{ at: 2s, kill_client: first }, { at: 10s, kill_client: second }]`);
  expect(wait![0]).toEqual(near(10));
});

test('a message that is lost while the consumer works is overdue once it is free', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
proxies: [{ name: lb }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: lb, rate: 0.5/s, start: 2s, stop: 30s } }
  - { name: worker, consume: { queue: jobs, via: oak, prefetch: 1, processing_time: 2s } }
chaos: [{ at: 7s, power_off: lb, for: 10s }]`);
  expect(wait![0]).toBeCloseTo(8, 1);
});

test('lost messages are no backlog for a redelivery to end', () => {
  const wait = findWait(
    `nodes: [oak, ash]
queues: [{ name: jobs, durable: true, declare_on: oak }]
workloads:
  - ${publish('via: ash, stop: 11s')}
  - { name: worker, consume: { queue: jobs, via: ash } }
chaos: [{ at: 9026ms, kill: oak, for: 10s }]`,
    '3.13',
  );
  expect(wait).toEqual([near(9.25), near(10.75)]);
});

test('calls that a caller could not make are due', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
proxies: [{ name: lb }]
workloads:
  - { name: shop, rpc: { queue: jobs, via: lb, rate: 4/s, stop: 20s } }
  - { name: worker, rpc: { role: server, queue: jobs, via: oak } }
chaos: [{ at: 5100ms, kill: lb, for: 7500ms }]`);
  expect(wait).toEqual([near(5.25), near(13)]);
});

test('an RPC server on a stream waits although another one answers', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs, type: stream }]
workloads:
  - { name: shop, rpc: { queue: jobs, rate: 4/s, start: 1s, stop: 20s } }
  - { name: worker, count: 2, rpc: { role: server, queue: jobs, prefetch: 5, reconnect: 8s } }
chaos: [{ at: 5100ms, kill_client: worker.1 }]`);
  expect(wait).toEqual([near(5.25), near(13)]);
});

test('messages that are resent to another cluster were overdue before the move', () => {
  const wait = findWait(`nodes: { oak: { cluster: blue }, ash: { cluster: green } }
queues: [{ name: jobs, cluster: [blue, green] }]
workloads:
  - ${publish('via: oak, stop: 15s, republish_unconfirmed: true')}
  - { name: worker, consume: { queue: jobs, via: oak } }
chaos: [{ at: 5100ms, power_off: oak }, { at: 10s, move_clients: { to: green } }]`);
  expect(wait).toEqual([near(5.25), near(10)]);
});

test('what a shovel loses before its first transfer was due at its destination', () => {
  const wait = findWait(`nodes: { oak: { cluster: here }, ash: { cluster: there } }
queues: [{ name: jobs, cluster: there }]
parameters:
  - component: shovel
    name: across
    value: { src-uri: "amqp://", src-exchange: amq.topic, src-exchange-key: jobs, dest-uri: "amqp://ash?heartbeat=5", dest-queue: jobs }
workloads:
  - { name: shop, publish: { exchange: amq.topic, routing_key: jobs, via: oak, rate: 2/s, start: 11s, stop: 60s } }
  - { name: worker, consume: { queue: jobs, via: ash } }
chaos: [{ at: 10s, cut: [oak, ash], for: 25s }]`);
  expect(wait![0]).toEqual(near(11.5));
});

const restartReader = (stop: string) =>
  findWait(
    `nodes: [oak, ash, elm]
queues: [{ name: jobs, type: stream, declare_on: oak }]
workloads:
  - ${publish(`via: oak, stop: ${stop}`)}
  - { name: worker, consume: { queue: jobs, via: elm, prefetch: 10, processing_time: 20ms, arguments: { x-stream-offset: first } } }
chaos: [{ at: 12600ms, rolling_restart: [elm] }]`,
    '4.3',
  );

test('a reader does not wait for its node while nothing is due', () => {
  expect(restartReader('5s')).toBeNull();
});

test('a reader stops waiting when it is busy rereading', () => {
  expect(restartReader('15s')).not.toBeNull();
});

test('a message that a hash exchange gives to another queue is not due', () => {
  const wait = findWait(`nodes: [oak]
exchanges: [{ name: ring, type: x-consistent-hash }]
queues: [{ name: left }, { name: right }]
bindings: [{ source: ring, destination: left, routing_key: "1" }, { source: ring, destination: right, routing_key: "1" }]
workloads:
  - { name: shop, publish: { exchange: ring, routing_key: [a, b, c, d, e, f], rate: 4/s, stop: 15s } }
  - { name: worker, consume: { queue: [left, right] } }
chaos: [{ at: 5s, amqp: { queue.unbind: { queue: right, exchange: ring, routing_key: "1" } } }]`);
  expect(wait).toBeNull();
});

test('a message that a consumer of the upstream queue takes is not due downstream', () => {
  const wait = findWait(`nodes: { oak: { cluster: east }, ash: { cluster: west } }
queues: [{ name: jobs, cluster: [east, west] }]
policies: [{ name: shared, pattern: jobs, apply-to: queues, definition: { federation-upstream: east }, cluster: west }]
parameters: [{ component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://oak" } }]
workloads:
  - ${publish('via: oak, stop: 15s')}
  - { name: near, consume: { queue: jobs, via: oak, start: 7s, stop: 12s } }
  - { name: far, consume: { queue: jobs, via: ash } }`);
  expect(wait).toBeNull();
});

test('a quick handler that is busy with retries does not wait', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('messages: 2')}
  - { name: worker, consume: { queue: jobs, prefetch: 1, processing_time: 50ms, fail_first: 60, requeue: true } }`);
  expect(wait).toBeNull();
});

test('work on prefetched messages is no wait, even if it takes less than a second', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('stop: 10s')}
  - { name: worker, consume: { queue: jobs, start: 10s, prefetch: 4, processing_time: 200ms } }
chaos: [{ at: 10100ms, freeze: oak, for: 5s }]`);
  expect(wait![0]).toBeCloseTo(10.8, 1);
});

test('an idle instance waits while another one is still at work', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 0.25/s, start: 1s, stop: 40s } }
  - { name: worker, count: 3, consume: { queue: jobs, prefetch: 1, processing_time: 7s } }
chaos: [{ at: 6s, power_off: oak }]`);
  expect(wait![0]).toEqual(near(9));
});

test('a consumer whose batch cannot fill is not at work', () => {
  const wait = findWait(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish('stop: 20s')}
  - { name: worker, consume: { queue: jobs, prefetch: 4, batch: { size: 50, timeout: 5s } } }
chaos: [{ at: 4s, power_off: oak }]`);
  expect(wait![0]).toEqual(near(2));
});

test.each([
  ['a rejection', 'requeue: false'],
  ['a copy in a given queue', 'retry: { queue: later, attempts: 9 }'],
  ['a copy in a queue of its own', 'retry: { mode: delay_queue, delay: 4s, attempts: 9 }'],
])('a consumer that delays its retry with %s waits only once the retry is overdue', (_, retry) => {
  const text = `nodes: [oak]
queues:
  - { name: jobs, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: later } }
  - { name: later, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
workloads:
  - ${publish('messages: 1')}
  - { name: worker, consume: { queue: jobs, prefetch: 1, fail_first: 5, ${retry} } }
`;
  expect(findWait(text)).toBeNull();
  expect(findWait(`${text}chaos: [{ at: 7s, freeze: oak, for: 20s }]`)).toEqual([near(9), near(27)]);
});

describe.each([
  ['classic', ''],
  ['quorum', ''],
  ['quorum', ', x-dead-letter-strategy: at-least-once, x-overflow: reject-publish'],
])('the TTL of a %s delay queue%s', (type, strategy) => {
  const describeRetries = (retry: string): string => `nodes: [oak]
queues:
  - { name: jobs }
  - { name: later, type: ${type}, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs${strategy} } }
workloads:
  - ${publish('messages: 1')}
  - { name: worker, consume: { queue: jobs, prefetch: 1, ${retry} } }
`;

  test('can differ for each copy of a handler module', () => {
    const text = describeRetries('fail_first: 3, handler: backoff.ts');
    expect(findWait(text)).toBeNull();
    expect(findWait(`${text}chaos: [{ at: 7s, freeze: oak, for: 20s }]`)).toEqual([near(10), near(27)]);
  });

  test.each([
    ['lowered', `set_policy delay ^later$ '{\\"message-ttl\\": 1000}'`],
    ['raised', `set_policy delay ^later$ '{\\"message-ttl\\": 60000}'`],
    ['removed', 'clear_policy delay'],
  ])('stays the same for a waiting retry if it is %s', (_, command) => {
    const text = `${describeRetries('fail_first: 1, retry: { queue: later, attempts: 9 }')}
policies: [{ name: delay, pattern: ^later$, definition: { message-ttl: 10000 } }]
settle: 30s
chaos:
  - { at: 3s, rabbitmqctl: "${command}", on: oak }
`;
    expect(findWait(text)).toBeNull();
    expect(findWait(`${text}  - { at: 8s, freeze: oak, for: 20s }`)).toEqual([near(11), near(28)]);
  });
});

test.each([
  ['a retry', 'messages: 1', 'fail_first: 1, retry: { mode: delay_queue, delay: 4s, attempts: 9 }'],
  ['a countdown', 'messages: 1, client: symfony, countdown: 4s', 'ack: manual'],
])('%s is overdue even if nothing has passed its delay queue on time', (_, publishes, consumes) => {
  const text = `nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - ${publish(publishes)}
  - { name: worker, consume: { queue: jobs, prefetch: 1, ${consumes} } }
`;
  expect(findWait(text)).toBeNull();
  expect(findWait(`${text}chaos: [{ at: 3s, freeze: oak, for: 20s }]`)).toEqual([near(5), near(23)]);
});
