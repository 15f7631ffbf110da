// Clients that declare queues which already exist: relaxed checks, and services that declare their target.
import { describe, expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const KEY = 'quorum_queue.property_equivalence.relaxed_checks_on_redeclaration';

describe('BRK-61: relaxed checks on redeclaration', () => {
  const scenario = (version: string, declare: string, isRelaxed = true, queue = 'type: quorum') => `
rabbitmq: "${version}"
nodes: [a]
config: { ${KEY}: ${isRelaxed} }
queues: [{ name: q, ${queue} }]
workloads: [{ name: old, consume: { queue: q, reconnect: never, stop: 1s, declare: ${declare} } }]
`;
  const refusal = (...parts: Parameters<typeof scenario>) =>
    selectEvents(simulateResult(scenario(...parts)), 'channel_closed')[0]?.text;

  test.each(['3.11', '3.13', '4.3'])('%s accepts the type classic only with the setting', (version) => {
    expect(refusal(version, '{ type: classic, durable: true }')).toBeUndefined();
    expect(refusal(version, '{ type: classic, durable: true }', false)).toContain("'x-queue-type'");
  });

  test('3.10 does not know the setting', () => {
    expect(complaintsAbout(scenario('3.10', '{ type: classic }')).join()).toContain('is not modelled');
  });

  test('flags and other arguments are not compared', () => {
    const declare = '{ type: classic, auto_delete: true, arguments: { x-max-priority: 5 } }';
    expect(refusal('4.0', declare)).toBeUndefined();
  });

  test('the message TTL is still compared', () => {
    const declare = '{ type: classic, durable: true, arguments: { x-message-ttl: 500 } }';
    expect(refusal('4.0', declare)).toContain("'x-message-ttl'");
  });

  test('a declaration without a type passes from 4.0 on', () => {
    expect(refusal('3.12', '{ durable: true }')).toContain("'x-queue-type'");
    expect(refusal('4.0', '{ durable: true }')).toBeUndefined();
  });

  test('a classic queue cannot be declared as a quorum queue', () => {
    expect(refusal('4.0', '{ type: quorum }', true, 'type: classic')).toContain("'x-queue-type'");
  });
});

describe('CLI-22: a service declares its target on the channel that it consumes on', () => {
  const run = (version: string, backAt: string, type = 'classic') =>
    simulateResult(`rabbitmq: "${version}"
nodes: [a, b, c]
queues: [{ name: jobs, type: quorum, declare_on: a }, { name: failed, type: ${type}, declare_on: c }]
workloads:
  - { name: source, publish: { routing_key: jobs, rate: 1/s, stop: 100s, confirms: true } }
  - name: worker
    service: { client: dotnet, queue: jobs, prefetch: 4, publish: { routing_key: failed, confirms: true, declare: { type: ${type}, durable: true } } }
chaos: [{ at: 5500ms, kill: c }, { at: ${backAt}, start: c }]
`);

  test.each([
    ['3.10', '30s'],
    ['3.13', '80s'],
  ])('in %s, with the node back at %s, a 404 ends the consumer', (version, backAt) => {
    const result = run(version, backAt);
    expect(selectEvents(result, 'channel_closed')).toMatchObject([{ workload: 'worker', code: 404 }]);
    expect(result.answer.hazard).toBe('HAZ-79');
    expect(result.answer.why).toContain('"failed"');
  });

  test('in 3.13 the declaration waits for a node that is back within a minute', () => {
    const result = run('3.13', '40s');
    expect(selectEvents(result, 'channel_closed')).toEqual([]);
    expect(result.answer.why).toContain('the declaration blocked the channel');
  });

  test('a quorum queue as the target keeps the service working', () => {
    expect(summariseWaitCauses(run('3.10', '30s', 'quorum'))).toEqual([]);
  });

  test.each(['confirms: true', 'confirms: false', 'transaction: true'])(
    'with %s, the service creates each target before it publishes to it',
    (mode) => {
      const { messages } = simulateResult(`nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: source, publish: { routing_key: jobs, messages: 6 } }
  - { name: worker, service: { queue: jobs, publish: { routing_key: [x, y, z], ${mode}, declare: {} } } }
  - { name: reader, consume: { queue: [x, y, z], start: 2s } }
`);
      expect(messages).toMatchObject({ published: 12, delivered_unique: 12 });
    },
  );
});
