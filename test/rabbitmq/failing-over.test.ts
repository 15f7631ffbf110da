// What a publisher's reconnects leave behind in classic queues. test/recordings/races.recorded.test.ts has the real
// figures.
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

function run(rabbitmq: string, publish: string, fault: string) {
  const scenario = parseScenario(`
name: failing-over
rabbitmq: "${rabbitmq}"
nodes: [mq1, mq2, mq3]
net_ticktime: 20s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: ^jobs$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, confirms: ${!publish.includes('transaction')}, ${publish} } }
chaos: [{ at: 2s, ${fault} }]
settle: 40s
`);
  return simulate(scenario).result.messages;
}

describe('V40-7: a new channel beside a silent leader, whose client gives up after 20 publishes', () => {
  const publish = 'via: [mq2], rate: 10/s, start: 3s, messages: 20, watchdog: 5s';

  test.each([
    ['3.10.8', 20],
    ['3.10.10', 1],
    ['3.11.1', 20],
    ['3.13', 1],
  ])('on %s, the promoted mirror has %i of them', (rabbitmq, drained) => {
    expect(run(rabbitmq, publish, 'power_off: mq1')).toMatchObject({ published: 20, confirmed: 0, drained });
  });
});

describe('NET-28: a thawed node, whose client has left', () => {
  const freeze = 'freeze: mq1, for: 6s';

  test('enqueues what the socket holds', () => {
    const messages = run('3.13', 'via: [mq1], rate: 10/s, messages: 50, watchdog: 4s', freeze);
    expect(messages).toMatchObject({ published: 50, confirmed: 20, drained: 50 });
  });

  test('ends the channel before it has worked off a long backlog', () => {
    // Of 200 such publishes, 3.13.7 enqueued 62 to 85 in eight runs.
    const { drained, confirmed } = run('3.13', 'via: [mq1], rate: 50/s, messages: 300, watchdog: 5s', freeze);
    expect(drained - confirmed).toBeGreaterThanOrEqual(62);
    expect(drained - confirmed).toBeLessThanOrEqual(85);
  });

  /** Of the 200 publishes that wait in the socket of a single node, the number that is enqueued. */
  function countEnqueued(rabbitmq: string, publish: string, seed = 1): number {
    const scenario = parseScenario(`
name: backlog
rabbitmq: "${rabbitmq}"
nodes: [mq1]
queues: [{ name: jobs }]
workloads: [{ name: web, publish: { rate: 100/s, messages: 300, ${publish} } }]
chaos: [{ at: 995ms, freeze: mq1, for: 6s }]
settle: 2s
`);
    const { drained, confirmed } = simulate(scenario, { seed }).result.messages;
    return drained - confirmed;
  }

  test('keeps up with a half-closed socket from 4.1 on', () => {
    const publish = 'routing_key: jobs, confirms: true, heartbeat: 1s';
    expect(countEnqueued('4.0', publish)).toBeLessThan(100);
    expect(countEnqueued('4.1', publish)).toBe(200);
  });

  test('stops reading a closed socket when a confirm cannot be written, which is a race', () => {
    const enqueued = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) =>
      countEnqueued('4.2', 'routing_key: jobs, confirms: true, watchdog: 3s', seed),
    );
    expect(Math.min(...enqueued)).toBeGreaterThan(0);
    expect(Math.min(...enqueued)).toBeLessThan(25);
    expect(Math.max(...enqueued)).toBe(200);
  });

  test.each(['3.13', '4.2'])('enqueues the whole backlog of a STOMP client on %s', (rabbitmq) => {
    const publish = 'protocol: stomp, destination: /amq/queue/jobs, receipts: true, heartbeat: 1s';
    expect(countEnqueued(rabbitmq, publish)).toBe(200);
  });
});

describe('PAR-41: an isolated node that has not paused yet', () => {
  const isolate = 'partition: [mq1], for: 60s';

  test('confirms on a new channel, and loses the messages', () => {
    const messages = run('3.13', 'via: [mq1], rate: 10/s, start: 28s, messages: 5', isolate);
    expect(messages).toMatchObject({ confirmed: 5, confirmed_lost: 5 });
  });

  test('withholds the first commit of a channel that was opened while the node had peers', () => {
    const messages = run('3.13', 'via: [mq1], rate: 1/s, messages: 5, transaction: 5', isolate);
    expect(messages).toMatchObject({ published: 5, confirmed: 0 });
  });

  test('withholds the confirms of a channel that has confirmed before', () => {
    const messages = run('3.13', 'via: [mq1], rate: 10/s, stop: 29s', isolate);
    expect(messages).toMatchObject({ confirmed: 19, confirmed_lost: 0 });
  });
});
