// Clients that move to another cluster: what stays behind, what is duplicated, and what the answer says.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, simulateResult } from '../../../language/one-run.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const clusters = `nodes: { blue1: { cluster: blue }, green1: { cluster: green }, green2: { cluster: green } }
proxies: [{ name: lb, servers: [green1, green2] }]
queues: [{ name: orders, cluster: [blue, green] }]
`;

/** A publisher, and a consumer that is behind by 100 messages when the steps come. */
function run(steps: string, more = '') {
  return simulateResult(`${clusters}workloads:
  - { name: shop, publish: { routing_key: orders, rate: 20/s, stop: 30s, confirms: true, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, start: 10s, prefetch: 10, processing_time: 10ms${more} } }
chaos:
${steps}
settle: 20s
`);
}

const shovel = `  - { at: 15s, on: green1, rabbitmqctl: "set_parameter shovel rest '{\\"src-uri\\":\\"amqp://blue1\\",\\"src-queue\\":\\"orders\\",\\"dest-uri\\":\\"amqp://\\",\\"dest-queue\\":\\"orders\\"}'" }`;

describe('clients that move', () => {
  test('clients that move to another cluster leave the waiting messages behind', () => {
    const result = run('  - { at: 10500ms, move_clients: { to: green } }');
    const { answer, headline, messages } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(nameHeadline(headline)).toBe('left_behind');
    expect(waitCauses).toMatchObject([
      { kind: 'left_behind', queues: ['orders'], clients: ['till'], messages: messages.drained_deliveries },
    ]);
    expect(messages.drained).toBeGreaterThan(100);
    expect(answer.why).toContain('"till" moved before queue "orders" had drained');
    expect(answer.do_this?.sentence).toContain('Move the publishers first');
  });

  test('no message is lost if the consumer moves after its old queue is empty', () => {
    const { work, messages } = run(`  - { at: 12s, move_clients: { clients: shop, to: green } }
  - { at: 20s, move_clients: { clients: till, to: green } }`);
    expect(work).toMatchObject({ processed_once: messages.published, gone: 0 });
    expect(messages).toMatchObject({ drained: 0, duplicated: 0 });
  });

  test('a shovel brings unacknowledged messages to a moved consumer again, and an idempotent consumer drops them', () => {
    const steps = `  - { at: 10500ms, move_clients: { to: lb } }\n${shovel}`;
    const { work, causes, messages } = run(steps);
    expect(work).toMatchObject({ gone: 0, waiting: 0 });
    expect(messages).toMatchObject({ drained: 0, duplicated: 10 });
    expect(causes[0]).toMatchObject({ outcome: 'duplicated', messages: 10, fault: { time: 10.5 } });
    expect(run(steps, ', dedupe: true').messages.duplicated).toBe(0);
  });

  test('a consumer gets messages twice that a moving publisher sent to both clusters for lack of a confirm', () => {
    const { causes } =
      simulateResult(`nodes: { blue1: { cluster: blue }, blue2: { cluster: blue }, green1: { cluster: green } }
queues: [{ name: orders, cluster: [blue, green] }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: blue2, rate: 2000/s, start: 9900ms, stop: 10100ms, confirms: true, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, via: blue1 } }
chaos: [{ at: 10s, move_clients: { to: green } }]
`);
    expect(causes).toMatchObject([
      { outcome: 'duplicated', hazard: 'HAZ-32', rule: 'CLI-19', fault: { time: 10 } },
    ]);
  });

  test('clients that have moved are not affected by the loss of their old cluster', () => {
    const { work, messages } = run(`  - { at: 20s, power_off: blue1 }
  - { at: 22s, move_clients: { to: [green1, green2] } }`);
    expect(work).toMatchObject({ processed_once: messages.published, gone: 0 });
    expect(messages.drained).toBe(0);
  });
});

test('clients of pods without their zone move to another cluster and back, and a shovel uses the Service', () => {
  const result =
    simulateResult(`nodes: { kind: StatefulSet, operator: "2.21", machines: { m0: { zone: a }, m1: { zone: a }, m2: { zone: a } } }
rabbitmq: "4.2"
other_clusters: { south: { south1: { rabbitmq: "4.3" }, south2: { rabbitmq: "4.3" } } }
queues: [{ name: orders, type: quorum, cluster: [rabbitmq, south] }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 5m, confirms: true, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, prefetch: 10 } }
chaos:
  - { at: 60s, cut_off: { zone: a }, for: 2m }
  - { at: 70s, move_clients: { to: south } }
  - { at: 200s, on: south1, rabbitmqctl: "set_parameter shovel back '{\\"src-uri\\":\\"amqp://\\",\\"src-queue\\":\\"orders\\",\\"dest-uri\\":\\"amqp://rabbitmq\\",\\"dest-queue\\":\\"orders\\"}'" }
  - { at: 210s, move_clients: { to: rabbitmq } }
settle: 30s
expect:
  at: [{ time: 100s, queues: { orders@south: { state: running } } }]
`);
  expect(result.failures).toEqual([]);
  expect(result.messages).toMatchObject({ drained: 0, confirmed_lost: 0 });
  expect(result.by_queue['orders@south']!['delivered']).toBeGreaterThan(400);
  expect(result.running['south1']).toEqual(['south1', 'south2']);
});

test('move_clients refuses an unknown target and an unknown client', () => {
  expect(
    complaintsAbout(`${clusters}workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s } }]
chaos:
  - { at: 1s, move_clients: { to: gren } }
  - { at: 2s, move_clients: { clients: ship, to: green } }
`),
  ).toEqual(['7: unknown cluster, node or proxy "gren"', '8: unknown workload "ship"']);
});

test('other_clusters is only allowed beside a StatefulSet, and needs names of its own', () => {
  expect(complaintsAbout('nodes: [a]\nother_clusters: { south: [b] }\n')).toMatchInlineSnapshot(`
    [
      "3: this key is only valid when nodes is a StatefulSet",
    ]
  `);
  expect(
    complaintsAbout('nodes: { kind: StatefulSet }\nother_clusters: { south: [rabbitmq-0], rabbitmq: [b] }\n'),
  ).toMatchInlineSnapshot(`
    [
      "3: duplicate node "rabbitmq-0"",
      "3: this is already the name of the StatefulSet's cluster",
    ]
  `);
});
