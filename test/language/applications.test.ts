// The scenario language for services, calls and client libraries, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { loadText } from '../simulation.ts';
import { complaintsAbout, selectEvents, simulateResult, threeNodes } from './one-run.ts';

/** The consumer, service or server of a scenario, as the engine gets it. */
function workload(text: string): object {
  const [scenario] = loadText(
    'language.yaml',
    `name: language\n${threeNodes}workloads: [{ name: w, ${text} }]\n`,
  );
  return scenario!.workloads[0]!;
}

describe('a client library', () => {
  test('a client library sets defaults, and settings of the scenario take precedence', () => {
    expect(workload('consume: { queue: q }')).toMatchObject({
      reconnectUs: 1e6,
      prefetch: 0,
      resubscribe: true,
    });
    expect(workload('consume: { queue: q, client: default }')).not.toHaveProperty('library');
    expect(workload('consume: { queue: q, client: amqplib, connection_timeout: 2s }')).toMatchObject({
      library: 'amqplib',
      acceptsServerHeartbeat: true,
      connectionTimeoutUs: 2e6,
    });
    expect(workload('consume: { queue: q, client: java }')).toMatchObject({
      library: 'java',
      reconnectUs: 5e6,
      prefetch: 0,
      resubscribe: false,
    });
    expect(workload('consume: { queue: q, client: spring, fail: 10% }')).toMatchObject({
      library: 'spring',
      reconnectUs: 5e6,
      prefetch: 250,
      requeue: true,
    });
    expect(
      workload(
        'consume: { queue: q, client: spring, prefetch: 1, reconnect: 2s, fail: 10%, requeue: false }',
      ),
    ).toMatchObject({ reconnectUs: 2e6, prefetch: 1, requeue: false });
  });

  test("pika and bunny accept the broker's heartbeat unless the scenario sets one, and go requests 10 s", () => {
    const consumer = (settings: string) => workload(`consume: { queue: q, ${settings} }`);
    expect(consumer('client: pika')).toMatchObject({ acceptsServerHeartbeat: true, reconnectUs: 1e6 });
    expect(consumer('client: bunny')).toMatchObject({ acceptsServerHeartbeat: true, resubscribe: false });
    expect(consumer('client: pika, heartbeat: 5s')).not.toHaveProperty('acceptsServerHeartbeat');
    expect(consumer('client: go')).toMatchObject({ heartbeatUs: 10e6, resubscribe: true });
  });

  test.each([
    ['pika', 8, 0],
    ['pika', 30, 1],
    ['bunny', 30, 0],
  ])(
    'CLI-23: with a heartbeat of 5 s, a %s consumer that works for %i s is disconnected %i times',
    (client, seconds, lost) => {
      const result = simulateResult(`${threeNodes}workloads:
  - { name: web, publish: { routing_key: q, messages: 1 } }
  - { name: w, consume: { queue: q, client: ${client}, heartbeat: 5s, processing_time: ${seconds}s, stop: 40s } }
`);
      expect(selectEvents(result, 'connection_lost', { workload: 'w' })).toHaveLength(lost);
      expect(result.messages.redelivered).toBe(lost);
    },
  );

  test('spring connects to its addresses in their order, and spring-3 in random order', () => {
    const listNodes = (client: string): ReadonlySet<unknown> => {
      const consume = `{ client: ${client}, queue: q, via: [rabbit1, rabbit2, rabbit3] }`;
      const result = simulateResult(
        `${threeNodes}workloads: [{ name: in, count: 20, consume: ${consume} }]\nsettle: 2s\n`,
      );
      return new Set(selectEvents(result, 'connection_opened').map(({ node }) => node));
    };
    expect(listNodes('spring')).toEqual(new Set(['rabbit1']));
    expect(listNodes('spring-3').size).toBe(3);
  });

  test('CLI-10: a listener that fails gets its message again', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: out, publish: { routing_key: q, messages: 20, start: 1s } }
  - { name: in, consume: { client: spring, queue: q, fail: 50%, processing_time: 1ms } }
settle: 5s
`);
    expect(result.by_workload['in']).toMatchObject({ delivered_unique: 20, acked: 20 });
    expect(result.messages.redelivered).toBeGreaterThan(10);
  });
});

describe('a consumer', () => {
  test('a consumer binds the queue that it declares at each connect', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: out, publish: { exchange: amq.topic, routing_key: a.b, rate: 10/s, start: 1s, stop: 21s, confirms: true } }
  - { name: in, consume: { queue: mine, via: rabbit2, declare: { exclusive: true }, bind: [{ exchange: amq.topic, routing_key: "a.*" }] } }
chaos: [{ at: 10s, kill_client: in }]
settle: 2s
`);
    const { delivered } = result.by_workload['in']!;
    expect(delivered).toBeGreaterThan(185);
    expect(delivered).toBeLessThan(192);
  });
});

describe('a getter', () => {
  test('a getter polls its queue, and takes one message at a time', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: out, publish: { routing_key: q, messages: 10, start: 1s } }
  - { name: in, get: { queue: q, every: 500ms, start: 2s } }
chaos: [{ at: 4200ms, kill_client: in }]
settle: 2500ms
`);
    expect(result.by_workload['in']).toMatchObject({ delivered: 8, acked: 8 });
    expect(result.messages.drained).toBe(2);
  });
});

describe('a service', () => {
  test('a service counts its deliveries, its publishes and the traces that reached it', () => {
    const result =
      simulateResult(`${threeNodes.replace('[{ name: q }]', '[{ name: q }, { name: next }]')}workloads:
  - { name: out, publish: { routing_key: q, messages: 30, start: 1s, trace: true } }
  - { name: relay, service: { queue: q, via: rabbit2, prefetch: 5, publish: { routing_key: next } } }
  - { name: end, consume: { queue: next, via: rabbit3 } }
settle: 5s
expect: { workloads: { relay: { traces: 30, published: delivered }, end: { traces: 30 } } }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages).toMatchObject({ published: 60, delivered: 60, acked: 60 });
  });
});

describe('an RPC client', () => {
  test('an RPC client counts all calls as answered, timed out or failed', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: caller, count: 2, rpc: { queue: q, via: rabbit2, rate: 20/s, start: 1s, stop: 21s, timeout: 3s } }
  - { name: server, rpc: { role: server, queue: q, via: rabbit3, prefetch: 1, processing_time: 5ms } }
chaos:
  - { at: 6s, freeze_client: server, for: 5s }
  - { at: 15s, kill_client: caller.1 }
settle: 5s
`);
    for (const name of ['caller.1', 'caller.2', 'caller']) {
      const { calls, calls_answered, calls_timed_out, calls_failed } = result.by_workload[name]!;
      expect(calls_answered! + calls_timed_out! + calls_failed!).toBe(calls);
    }
    expect(result.by_workload['caller.2']).toMatchObject({ calls_failed: 0 });
    expect(result.by_workload['caller.2']!['calls_timed_out']).toBe(
      result.by_workload['caller.2']!['late_replies'],
    );
    expect(result.by_workload['server']).not.toHaveProperty('calls');
    expect(selectEvents(result, 'connection_opened', { workload: 'caller' })).toHaveLength(3);
  });
});

describe('a publisher that declares its queue before each publish', () => {
  const run = (type: string) =>
    simulateResult(`rabbitmq: "3.13"
${threeNodes}workloads:
  - name: web
    publish: { routing_key: later, rate: 1/s, start: 1s, stop: 20s, confirms: true,
      declare: { type: ${type}, durable: true, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: q, x-message-ttl: 2000, x-expires: 4000 } } }
  - { name: worker, consume: { queue: q } }
settle: 5s
`);

  test('BRK-17: repeated declarations keep a classic queue from expiring', () => {
    const { messages } = run('classic');
    expect(messages.delivered_unique).toBe(messages.published);
  });

  test('BRK-17: repeated declarations do not keep a quorum queue from expiring with its messages', () => {
    const { messages, causes } = run('quorum');
    expect(messages.confirmed_lost).toBeGreaterThan(2);
    expect(causes).toMatchObject([{ hazard: 'HAZ-24', outcome: 'lost' }]);
  });
});

test('mistakes in the settings of an application get an error at their line', () => {
  expect(
    complaintsAbout(`${threeNodes}workloads:
  - { name: a, consume: { queue: q, client: Java, bind: [{ exchange: nowhere }] } }
  - { name: b, rpc: { queue: q, prefetch: 3 } }
  - { name: c, rpc: { role: server, queue: r, rate: 1/s, timeout: 1s } }
  - { name: d, service: { queue: q } }
  - { name: e, consume: { queue: q, trace: true } }
  - { name: f, publish: { exchange: amq.direct, messages: 1, declare: {} } }
expect: { workloads: { b: { calls: ">= answers" } }, queues: { q: { calls: 1 } } }
`),
  ).toMatchInlineSnapshot(`
    [
      "6: "Java" is not one of default, amqplib, java, spring, spring-3, dotnet, dotnet-7.0, pika, aio-pika, bunny, go, spring-boot, spring-cloud-stream, celery, masstransit, nestjs, golevelup, symfony",
      "6: a client can only bind a queue that it declares",
      "6: unknown exchange "nowhere"",
      "7: an RPC client does not accept prefetch",
      "8: unknown queue "r"",
      "8: an RPC server does not accept rate",
      "8: an RPC server does not accept timeout",
      "9: missing required key "publish"",
      "10: unknown key "trace"",
      "11: a publisher can only declare queues when it publishes to the default exchange",
      "12: expected a number or a metric name, not "answers"",
      "12: unknown key "calls"",
    ]
  `);
});
