// What the search offers for a cause, and in which order.
import { expect, test } from 'vitest';
import { listOffered } from './list-offers.ts';

const find = (offers: readonly string[], part: string): number =>
  offers.findIndex((each) => each.includes(part));

test('a shorter heartbeat comes first against deliveries that wait behind a dead connection', () => {
  const text = `rabbitmq: "3.13"
nodes: [n1]
proxies: [{ name: east }, { name: west }]
queues: [{ name: tiles }]
workloads:
  - { name: survey, publish: { routing_key: tiles, rate: 1/s, stop: 3m, confirms: true } }
  - { name: painter, consume: { via: [east, west], queue: tiles, prefetch: 8 } }
chaos: [{ at: 10s, power_off: east }, { at: 12s, restart_client: painter, downtime: 1s, grace: 0s }]`;
  expect(listOffered(text, 'late')[0]).toContain('painter.consume.heartbeat=10s');
});

test('a client of a failed proxy gets the other proxies of its cluster', () => {
  const text = `nodes: { n1: { cluster: home }, far: { cluster: away } }
proxies: [{ name: east, servers: [n1] }, { name: west, servers: [n1] }, { name: abroad, servers: [far] }]
queues: [{ name: tiles, cluster: home }]
workloads:
  - { name: survey, publish: { via: n1, routing_key: tiles, rate: 1/s, stop: 20s, confirms: true } }
  - { name: painter, consume: { via: east, queue: tiles, heartbeat: 5s } }
chaos: [{ at: 5s, power_off: east }]`;
  expect(listOffered(text, 'stuck')).toContain('workloads.painter.consume.via=[east, west]');
});

test('manual synchronisation and a quorum queue come before more bandwidth', () => {
  const offers = listOffered(
    `rabbitmq: "3.13"
nodes: [n1, n2, n3]
links: [{ between: all, bandwidth: 20Mbit }]
policies: [{ name: ha, pattern: ^films$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: films, declare_on: n1, backlog: { messages: 200, body: 500kB } }]
workloads:
  - { name: camera, publish: { routing_key: films, rate: 1/s, stop: 60s, confirms: true } }
  - { name: cutter, consume: { queue: films, prefetch: 2, processing_time: 900ms } }
chaos: [{ at: 5s, rolling_restart: n3 }]`,
    'wait',
  );
  const places = ['ha-sync-mode=manual', 'films.type=quorum', 'bandwidth='].map((part) => find(offers, part));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test('a consumer that a load balancer keeps on an isolated node gets a second instance', () => {
  const text = `rabbitmq: "4.2"
nodes: [n1, n2, n3]
proxies: [{ name: lb }]
queues: [{ name: tiles, type: quorum, declare_on: n2 }]
workloads:
  - { name: painter, consume: { via: lb, queue: tiles, prefetch: 10 } }
  - { name: survey, publish: { via: n2, routing_key: tiles, rate: 0.5/s, stop: 100s, confirms: true } }
chaos: [{ at: 5s, partition: [n1], for: 90s }]`;
  expect(listOffered(text, 'wait').join('\n')).toMatch(/workloads\.\+=.*painter-2.*via: lb/);
});

test('a consumer that polls gets no prefetch', () => {
  const text = (poll: string) => `rabbitmq: "3.13"
nodes: [n1]
queues: [{ name: tiles }]
workloads:
  - { name: survey, publish: { routing_key: tiles, messages: 2 } }
  - { name: painter, consume: { queue: tiles, ${poll} processing_time: 5s, poison: 100%, refuse_with: crash, supervisor: { delay: 5s } } }`;
  const findParking = (poll: string) =>
    listOffered(text(poll), 'stuck').find((each) => each.includes('delivery-limit'));
  expect(findParking('')).toContain('prefetch=1');
  expect(findParking('poll: 1s,')).toMatch(/^(?!.*prefetch)/);
});

test('a poller that falls behind is told to subscribe', () => {
  const text = `nodes: [n1]
queues: [{ name: tiles }]
workloads:
  - { name: survey, publish: { routing_key: tiles, rate: 2/s, stop: 60s } }
  - { name: painter, get: { queue: tiles, every: 2s } }`;
  expect(listOffered(text, 'late').join('\n')).toMatch(
    /painter\.consume=.*prefetch: 10.* workloads\.painter\.get=!unset/,
  );
});

test('a default number of attempts does not keep a dead-letter queue out of the patch', () => {
  const text = `rabbitmq: "4.0"
nodes: [n1]
queues: [{ name: tiles, type: quorum }]
workloads:
  - { name: survey, publish: { routing_key: tiles, rate: 1/s, stop: 15s } }
  - { name: painter, consume: { client: spring-boot, queue: tiles, settings: { listener.simple.retry.enabled: true } } }
chaos: [{ at: 2s, dependency_down: painter, for: 10s }]`;
  expect(listOffered(text, 'dropped').join('\n')).toContain('tiles.dead');
});

test('each of two obstacles to a restart is offered once it is the cause', () => {
  const text = (keys: string) => `rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: hub, ${keys} readinessProbe: { exec: rabbitmq-diagnostics -q check_running } }
queues: [{ name: tiles, type: quorum }]
workloads: [{ name: survey, publish: { routing_key: tiles, rate: 0.2/s, stop: 100s, confirms: true } }]
chaos:
  - { at: 10s, kubectl: scale statefulset/hub --replicas=0 }
  - { at: 90s, kubectl: scale statefulset/hub --replicas=3 }`;
  expect(listOffered(text(''), 'cluster_down')).toContain('nodes.podManagementPolicy=Parallel');
  expect(listOffered(text('podManagementPolicy: Parallel,'), 'cluster_down')).toContain(
    'nodes.publishNotReadyAddresses=true',
  );
});
