// The headline is the worst thing that happened, and "Why" names the root cause of that effect.
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';
import { listCauses } from '../../analysis/problem-causes.ts';
import { summariseWaitCauses } from '../../analysis/summarise-wait-causes.ts';

const cluster = (version: string): string => `rabbitmq: "${version}"\nnodes: [oak, elm, ash]\n`;

describe('the headline is not green while a client gets nothing', () => {
  test('one of two stream consumers is refused', () => {
    const result = simulateResult(`
rabbitmq: "4.1"
nodes: [oak, elm, ash]
queues: [{ name: feed, type: stream, declare_on: oak, arguments: { x-initial-cluster-size: 1 } }]
workloads:
  - { name: press, publish: { routing_key: feed, via: oak, rate: 2/s, start: 2s, stop: 20s, confirms: true } }
  - { name: near, consume: { queue: feed, via: oak, prefetch: 10 } }
  - { name: far, consume: { queue: feed, via: ash, prefetch: 10 } }`);
    const { answer } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(answer.gravity).toBe('unsure');
    expect(waitCauses).toMatchObject([{ kind: 'not_consumed', clients: ['far'] }]);
    expect(answer.why).toContain('running replica on the local node');
  });

  test('one of two consumers of a queue never reconnects', () => {
    const result = simulateResult(`${cluster('4.2')}
queues: [{ name: jobs, type: quorum, declare_on: oak }]
workloads:
  - { name: site, publish: { routing_key: jobs, via: oak, rate: 1/s, stop: 30s, confirms: true } }
  - { name: steady, consume: { queue: jobs, via: oak } }
  - { name: brittle, consume: { queue: jobs, via: ash, reconnect: never } }
chaos: [{ at: 5.5s, kill: ash }]`);
    const { answer } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(waitCauses).toMatchObject([{ kind: 'long_wait', clients: ['brittle'], until: null }]);
    expect(answer.why).toContain('never reconnects');
  });

  test('a standby that waits for an exclusive consumer is no outage', () => {
    const { answer } = simulateResult(`${cluster('4.2')}
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, rate: 1/s, stop: 30s, confirms: true } }
  - { name: active, consume: { queue: jobs, exclusive: true } }
  - { name: standby, consume: { queue: jobs, exclusive: true, start: 2s } }`);
    expect(answer.gravity).toBe('good');
  });

  test('a binding misses the routing key, while other messages arrive', () => {
    const { answer } = simulateResult(`${cluster('4.2')}
exchanges: [{ name: events, type: direct }]
queues: [{ name: paid }, { name: shipped }]
bindings:
  - { source: events, destination: paid, routing_key: order.paid }
  - { source: events, destination: shipped, routing_key: parcel.left }
workloads:
  - { name: site, publish: { exchange: events, routing_key: [order.paid, order.shipped], rate: 2/s, stop: 10s } }
  - { name: books, consume: { queue: paid } }
  - { name: mailer, consume: { queue: shipped } }`);
    expect(answer.sentence).toContain('"mailer" received nothing');
    expect(answer.why).toContain('"order.shipped"');
  });

  test('an exclusive queue stays locked after its node has died', () => {
    const result = simulateResult(`${cluster('4.3')}
workloads: [{ name: kiosk, consume: { queue: replies, via: [oak, elm], declare: { exclusive: true, durable: false } } }]
chaos: [{ at: 5s, kill: oak }, { at: 25s, start: oak }]
settle: 10s`);
    const { answer } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(answer.sentence).toContain('"kiosk" could not subscribe');
    expect(answer.why).toContain('405 RESOURCE_LOCKED');
    expect(waitCauses[0]!.fault!.time).toBe(5);
  });

  test('RPC calls time out', () => {
    const { answer, by_workload: byWorkload } = simulateResult(`${cluster('4.2')}
queues: [{ name: quotes }]
workloads:
  - { name: desk, rpc: { role: client, queue: quotes, rate: 2/s, timeout: 1s, stop: 12s } }
  - { name: pricing, rpc: { role: server, queue: quotes } }
chaos: [{ at: 3s, freeze_client: pricing, for: 5s }]`);
    expect(answer.gravity).toBe('unsure');
    const { calls, calls_timed_out: count } = byWorkload['desk']!;
    expect(answer.lead).toMatchObject({ groups: [{ reason: 'timed_out' }], count, of: calls });
  });
});

describe('two serious effects both appear', () => {
  test('a loss, and a consumer that never comes back', () => {
    const { answer } = simulateResult(`${cluster('3.10')}
queues: [{ name: jobs, declare_on: oak }]
workloads:
  - { name: site, publish: { routing_key: jobs, via: elm, rate: 2/s, stop: 60s, confirms: true } }
  - { name: clerk, consume: { client: java, queue: jobs, via: [oak, elm], declare: { durable: true } } }
chaos: [{ at: 5s, kill: oak }, { at: 25s, start: oak }]`);
    expect(answer.sentence).toMatch(
      /were lost.*\. Consumer "clerk" has received nothing from queue "jobs" .*404 NOT_FOUND - home node/,
    );
    expect(answer.why).toMatch(/"jobs" went down with its node.*unroutable/);
  });

  test('nacks for a dead queue, and duplicates in a healthy one', () => {
    const result = simulateResult(`${cluster('3.13')}
exchanges: [{ name: all, type: fanout }]
queues: [{ name: north, declare_on: oak }, { name: south, declare_on: elm }]
bindings: [{ source: all, destination: north }, { source: all, destination: south }]
workloads:
  - { name: tower, publish: { exchange: all, via: ash, rate: 1/s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: radio, consume: { queue: south, via: elm } }
chaos: [{ at: 5s, kill: oak }, { at: 25s, start: oak }]`);
    const { answer, messages } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(answer.sentence).toContain('"tower" got nacks');
    expect(answer.sentence).toContain(`${messages.duplicated} of 39 messages were processed more than once`);

    expect(listCauses(answer, 'duplicates')).toMatchObject([{ kind: 'found_refused_by_another_queue' }]);
    expect(waitCauses[0]!.cause).toContain('"north" is an unreplicated classic queue');
  });
});

describe('"Why" names the object concerned', () => {
  test('the replicas that share a zone', () => {
    const { answer } = simulateResult(`
rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: mq, operator: "2.21", machines: { m1: { zone: x }, m2: { zone: x }, m3: { zone: y } } }
queues: [{ name: jobs, type: quorum }]
workloads: [{ name: site, publish: { routing_key: jobs, rate: 1/s, stop: 3m, confirms: true } }]
chaos: [{ at: 20s, cut_off: { zone: x }, for: 2m }]`);
    expect(answer.why).toMatch(/2 of its 3 replicas \(mq-\d and mq-\d\) run in zone x/);
  });

  test('the oversized message that a shovel cannot pass on', () => {
    const { answer } = simulateResult(`
rabbitmq: "3.13"
nodes: { barge: { cluster: river }, quay: { cluster: town, config: { max_message_size: 1000 } } }
queues: [{ name: logs, cluster: [river, town] }]
parameters:
  - { component: shovel, name: ferry, value: { src-uri: "amqp://", src-queue: logs, dest-uri: "amqp://quay", dest-queue: logs } }
workloads:
  - { name: scan, publish: { routing_key: logs, via: barge, messages: 1, body: 2kB, start: 2s, confirms: true } }
  - { name: gauge, publish: { routing_key: logs, via: barge, rate: 1/s, stop: 40s, confirms: true } }`);
    expect(answer.why).toMatch(/shovel "ferry" \(406 .*message size 2000/);
  });

  test('the error that closed the channel of a publisher', () => {
    const { causes, answer } = simulateResult(`
rabbitmq: "3.13"
nodes: [oak]
config: { max_message_size: 1000 }
queues: [{ name: jobs }]
workloads: [{ name: scan, publish: { routing_key: jobs, messages: 1, body: 2kB, confirms: true } }]`);
    expect(causes).toHaveLength(1);
    expect(answer.why).toContain('message size 2000');
  });

  test('a consumer timeout that the broker never checks in time', () => {
    const { answer } = simulateResult(`
rabbitmq: "3.13"
nodes: [oak]
config: { consumer_timeout: 10000 }
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, messages: 2, start: 5s, stop: 6s } }
  - { name: clerk, consume: { queue: jobs, prefetch: 1, processing_time: 20s } }
settle: 70s`);
    expect(answer.why).toContain('checks only once a minute');
  });
});

describe('"Why" goes back to the root cause', () => {
  test('a transient queue went with its node', () => {
    const { answer } = simulateResult(`rabbitmq: "3.10"
nodes: [oak]
queues: [{ name: board, durable: false }]
workloads: [{ name: display, consume: { client: spring, queue: board } }]
chaos: [{ at: 5s, rolling_restart: [oak], downtime: 2s }]
settle: 40s`);
    expect(answer.why).toMatch(/^oak was restarted\. Queue "board" is not durable/);
  });

  test('one frozen consumer holds its share, while the others work', () => {
    const result = simulateResult(`${cluster('3.13')}
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, rate: 1/s, stop: 30s, confirms: true } }
  - { name: clerk, count: 3, consume: { queue: jobs, heartbeat: 580s } }
chaos: [{ at: 5s, freeze_client: clerk.3 }]
settle: 20s`);
    const { answer } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(answer.sentence).toMatch(/^\d+ messages are stuck behind a frozen consumer of queue "jobs"\.$/);
    expect(answer.chain?.links.at(-1)).toMatchObject({
      kind: 'wait_frozen',
      timers: [{ key: 'heartbeat', value: '580s' }],
    });
    expect(waitCauses[0]!.from).toBe(5);
  });

  test('a consumer missed its heartbeats, and its requeued message counts as waiting', () => {
    const { answer } = simulateResult(`${cluster('3.13')}
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, messages: 3, start: 1s } }
  - { name: clerk, consume: { queue: jobs, prefetch: 1, processing_time: 40s, heartbeat: 5s, reconnect: never } }
chaos: [{ at: 2s, freeze_client: clerk, for: 30s }]
settle: 2m`);
    expect(answer.sentence).toContain('3 messages are waiting there');
    expect(answer.chain?.links).toContainEqual(
      expect.objectContaining({ kind: 'client_given_up', rule: 'BRK-48', key: true }),
    );
    // The frozen consumer cannot make the publisher lose anything.
    expect(answer.caveats).toEqual([]);
  });

  test('the node that was partitioned is the one that the others waited for', () => {
    const { answer } = simulateResult(`${cluster('3.10')}
net_ticktime: 20s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: oak }]
workloads: [{ name: site, publish: { routing_key: jobs, via: oak, rate: 1/s, stop: 50s, confirms: true } }]
chaos: [{ at: 5s, partition: [[ash], [oak, elm]], for: 40s }]`);
    expect(answer.why).toContain('no response from ash');
  });

  test('a republished x-death header looks like a dead-letter cycle', () => {
    const { answer } = simulateResult(`${cluster('3.13')}
queues:
  - { name: pause, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: hold } }
  - { name: hold }
workloads:
  - name: again
    publish:
      routing_key: pause
      messages: 3
      confirms: true
      headers: { x-death: [{ queue: hold, reason: expired, count: 1, exchange: "", routing-keys: [hold] }] }`);
    expect(answer.why).toContain('x-death header that already names "hold"');
    expect(answer.do_this!.sentence).toContain('strip the x-death header');
  });
});

describe('messages that are not lost are not called lost', () => {
  test('blocked by an alarm', () => {
    const { answer, scorecard } = simulateResult(`${cluster('4.1')}
queues: [{ name: mails, type: quorum }]
workloads: [{ name: site, publish: { routing_key: mails, rate: 10/s, stop: 40s, confirms: true } }]
chaos: [{ at: 5s, fill_disk: ash }]`);
    expect(answer).toMatchObject({ label: 'Blocked' });
    expect(scorecard).toMatchObject({ lost: 0, unconfirmed: 0 });
    expect(answer.sentence).not.toMatch(/lost/);
  });

  test('nacked by a full queue', () => {
    const { answer } = simulateResult(`${cluster('4.1')}
queues: [{ name: mails, arguments: { x-max-length: 5, x-overflow: reject-publish } }]
workloads: [{ name: site, publish: { routing_key: mails, rate: 10/s, messages: 20, confirms: true } }]`);
    expect(answer).toMatchObject({
      label: 'Nacked',
      sentence: '15 of 20 messages from publisher "site" were nacked.',
    });
  });
});
