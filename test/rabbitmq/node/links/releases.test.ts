// Promise: shovels and federation links behave as in the release that their node runs.
import { expect, test } from 'vitest';
import { complaintsAbout, simulateResult } from '../../../language/one-run.ts';

const sites = (release: string): string => `rabbitmq: "${release}"
nodes: { east1: { cluster: east }, west1: { cluster: west } }
settle: 15s`;

/** 100 messages from 20 s to 30 s. */
const shop = (more: string): string =>
  `{ name: shop, publish: { routing_key: q, via: east1, rate: 10/s, messages: 100, start: 20s, stop: 31s, confirms: true${more} } }`;

const federate = (release: string, chaos: string, upstream = ''): string => `${sites(release)}
exchanges: [{ name: sales, type: fanout, cluster: [east, west] }]
queues: [{ name: q, cluster: west }]
bindings: [{ source: sales, destination: q, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: up }, cluster: west }]
parameters: [{ component: federation-upstream, name: up, cluster: west, value: { uri: "amqp://east1"${upstream} } }]
workloads: [${shop(', exchange: sales')}]
chaos: [${chaos}]`;

const shovel = (release: string, keys: string, chaos = ''): string => `${sites(release)}
queues: [{ name: q, cluster: [east, west] }]
parameters:
  - { component: shovel, name: s, value: { src-uri: "amqp://", src-queue: q, dest-uri: "amqp://west1", dest-queue: q, ${keys} } }
workloads: [${shop('')}]
chaos: [${chaos}]`;

const countArrived = (text: string) => simulateResult(text).by_queue['q@west']?.drained_deliveries ?? 0;
const countLost = (text: string) => simulateResult(text).messages.confirmed_lost;

const ALARM = '{ at: 15s, rabbitmqctl: set_disk_free_limit 9000GB, on: west1 }';

test.each(['3.13', '4.2'])('BRK-60: on %s, federation ignores an alarm downstream', (release) => {
  expect(countArrived(federate(release, ALARM))).toBe(100);
});

test('a shovel with a direct destination pauses for an alarm, and then catches up', () => {
  const pull = (chaos: string): string =>
    shovel('4.2', 'ack-mode: on-publish', chaos)
      .replace('name: s,', 'name: s, cluster: west,')
      .replace('"amqp://"', '"amqp://east1"')
      .replace('amqp://west1', 'amqp://');
  expect(countArrived(pull(ALARM))).toBe(0);
  expect(countLost(pull(ALARM))).toBe(0);
  expect(countArrived(pull(`${ALARM}, { at: 35s, rabbitmqctl: set_disk_free_limit 1MB, on: west1 }`))).toBe(
    100,
  );
});

test.each([
  ['3.10', 'on-publish', 100],
  ['3.11.2', 'on-publish', 100],
  // The first publish is what blocks the connection.
  ['3.11.3', 'on-publish', 1],
  ['4.2', 'no-ack', 100],
])('BRK-85: on %s, a %s shovel loses %i if its blocked destination is killed', (release, mode, lost) => {
  expect(countLost(shovel(release, `ack-mode: ${mode}`, `${ALARM}, { at: 35s, kill: west1, for: 1s }`))).toBe(
    lost,
  );
});

test('BRK-85: credit limits what an on-publish shovel sends into a partition', () => {
  const flood = (release: string, chaos: string): string =>
    shovel(release, 'ack-mode: on-publish', chaos).replace(
      '10/s, messages: 100',
      '500/s, messages: 1500, body: 50kB',
    );
  const killed = '{ at: 19s, cut: [east1, west1], for: 7s }, { at: 25s, kill: west1, for: 1s }';
  expect(countLost(flood('3.10', killed))).toBe(1_500);
  expect(countLost(flood('3.11', killed))).toBeLessThan(1_000);
  expect(countArrived(flood('3.11', '{ at: 19s, cut: [east1, west1], for: 6s }'))).toBe(1_500);
});

// A link's first restart is immediate, so it is the second drain that leaves a gap.
const DRAINS = [
  '15s, rabbitmq-upgrade: drain',
  '18s, rabbitmq-upgrade: revive',
  '21s, rabbitmq-upgrade: drain',
  '35s, rabbitmq-upgrade: revive',
]
  .map((step) => `{ at: ${step}, on: west1 }`)
  .join(', ');

test('BRK-86: a drain deletes the upstream queue in the releases that disconnect federation', () => {
  expect(countLost(federate('4.2.2', DRAINS))).toBe(0);
  expect(countLost(federate('4.2.3', DRAINS))).toBeGreaterThan(40);
  expect(countLost(federate('4.2.3', DRAINS, ', resource-cleanup-mode: never'))).toBe(0);
  expect(countLost(federate('4.0', DRAINS))).toBe(0);
  expect(countLost(federate('4.0', `{ at: 1s, upgrade: west1, to: "4.1" }, ${DRAINS}`))).toBeGreaterThan(40);
});

test('BRK-56: a shovel keeps and reopens its direct connection on a drained node', () => {
  const chaos = '{ at: 5s, rabbitmq-upgrade: drain, on: east1 }, { at: 10s, kill: west1, for: 1s }';
  const text = shovel('3.13', 'ack-mode: on-confirm', chaos)
    .replace('west1: {', 'east2: { cluster: east }, west1: {')
    .replace('via: east1', 'via: east2');
  expect(countArrived(text)).toBe(100);
});

test.each([
  ['4.3.4', 0],
  ['4.3.5', 60],
])('BRK-87: on %s, a self-deleting shovel moves %i after its destination was down', (release, moved) => {
  expect(countArrived(shovel(release, 'src-delete-after: 60', '{ at: 5s, kill: west1, for: 5s }'))).toBe(
    moved,
  );
});

test('a shovel does not declare a predeclared queue, in the releases that have the key', () => {
  const omitQueue = (keys: string): string => shovel('4.0', keys).replace('[east, west]', 'east');
  expect(countArrived(omitQueue('dest-predeclared: false'))).toBe(100);
  expect(countArrived(omitQueue('dest-predeclared: true'))).toBe(0);
  expect(countArrived(shovel('4.0', 'dest-predeclared: true'))).toBe(100);
  expect(String(complaintsAbout(shovel('3.13', 'dest-predeclared: true')))).toContain('3.13');
});
