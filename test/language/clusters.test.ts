// The scenario language for several clusters in one scenario, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, simulateResult } from './one-run.ts';

const two = `nodes: { east1: { cluster: east }, east2: { cluster: east }, west1: { cluster: west }, west2: { cluster: west } }
net_ticktime: 4s
`;

describe('clusters', () => {
  test('two clusters can have queues, exchanges and policies with the same names', () => {
    const result = simulateResult(`${two}exchanges: [{ name: events, type: fanout, cluster: [east, west] }]
queues: [{ name: q, cluster: [east, west] }, { name: extra, declare_on: west2 }]
bindings: [{ source: events, destination: q, cluster: [east, west] }]
policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all }, cluster: west }]
workloads:
  - { name: shop, publish: { exchange: events, rate: 10/s, messages: 10, start: 1s, stop: 3s, confirms: true } }
  - { name: mill, publish: { exchange: events, via: west2, rate: 20/s, messages: 20, start: 1s, stop: 3s, confirms: true } }
  - { name: till, consume: { queue: q, via: [west1, west2], stop: 5s } }
expect:
  queues: { q: { drained: 10 }, q@west: { delivered: 20 } }
  at:
    - { time: end, queues: { q: { master: east1, mirrors: [] }, q@west: { master: west1, mirrors: [west2] } } }
    - { time: end, seen_by: west2, queues: { q: absent, extra@west: { master: west2 } } }
    - { time: end, members: { east1: [east1, east2], west1: [west1, west2] } }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages).toMatchObject({
      confirmed: 30,
      delivered_unique: 20,
      drained: 10,
      confirmed_lost: 0,
    });
  });

  test('a partition between two clusters causes no nodedown in either cluster', () => {
    const result = simulateResult(`${two}cluster_partition_handling: pause_minority
queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 3, stop: 5s } }]
chaos: [{ at: 2s, partition: [[east1, east2], [west1, west2]], for: 20s }]
settle: 5s
expect:
  timeline: [{ event: nodedown, never: true }, { event: node_paused, never: true }]
`);
    expect(result.failures).toEqual([]);
  });

  test('a cluster has to be named by all nodes or by no node, and its name has to exist elsewhere', () => {
    expect(
      complaintsAbout(`nodes: { a: { cluster: east }, b: { } }
queues: [{ name: q, cluster: east }, { name: q, cluster: eats }, { name: q, cluster: east }]
`),
    ).toMatchInlineSnapshot(`
      [
        "2: this node needs a cluster name, because other nodes have one",
        "3: unknown cluster "eats"",
        "3: duplicate queue "q"",
      ]
    `);
  });

  test('a client, binding or proxy cannot use objects of another cluster', () => {
    expect(
      complaintsAbout(`${two}queues: [{ name: q }, { name: r, declare_on: west1, cluster: east }]
exchanges: [{ name: events, type: fanout, cluster: west }]
bindings: [{ source: events, destination: q, cluster: west }]
workloads:
  - { name: till, consume: { queue: q, via: west1 } }
  - { name: shop, publish: { exchange: events, via: east1, rate: 1/s } }
  - { name: both, consume: { queue: q, via: [east1, west1] } }
proxies: [{ name: front }]
`),
    ).toMatchInlineSnapshot(`
      [
        "4: west1 belongs to cluster "west"",
        "6: "q" does not exist at the start of the run",
        "8: queue "q" is not declared in the cluster of west1",
        "9: exchange "events" is not declared in the cluster of east1",
        "10: a client can only fail over between nodes of the same cluster",
        "11: the servers of proxy "front" must all belong to the same cluster",
      ]
    `);
  });
});

test('a shovel publishes to a queue of another cluster that has other arguments', () => {
  const result = simulateResult(`nodes: { blue: { cluster: blue }, green: { cluster: green } }
queues:
  - { name: orders, cluster: blue }
  - { name: orders, cluster: green, arguments: { x-message-ttl: 60000 } }
parameters:
  - { component: shovel, name: move, cluster: blue, value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://green", dest-queue: orders } }
workloads: [{ name: shop, publish: { routing_key: orders, via: blue, messages: 5, confirms: true } }]
settle: 5s
`);
  expect(result.by_queue).toMatchObject({ 'orders@green': { drained: 5 } });
});
