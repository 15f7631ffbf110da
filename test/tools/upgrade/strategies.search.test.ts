// Promise: the steps that `watership upgrade` recommends work when they are tried.
// test/tools/upgrade/all-paths.search.test.ts tries all versions.
import { describe, expect, test } from 'vitest';
import { type Kind, kinds, setups, upgraded } from './every-kind.ts';

describe.each(['3.10', '4.2'])('an upgrade from %s to 4.3', (from) => {
  const names = Object.keys(kinds) as Kind[];
  test.each(names.filter((kind) => kind !== 'mirrored' || from === '3.10'))(
    'the recommended upgrade works for %s queues without a loss',
    (kind) => {
      const { answer, trial } = upgraded(setups[kind], from, '4.3');
      expect(trial).toMatchObject({ works: true, refused: {}, confirmed_lost: 0 });
      expect(answer.heading).toContain('works');
      expect(Object.values(trial!.served).map((times) => times.at(-1)?.rabbitmq)).toEqual([
        '4.3',
        '4.3',
        '4.3',
      ]);
    },
  );
});

test('the recommended upgrade is the one that loses nothing, with publishers that send again', () => {
  const lines = kinds.classic.replace(', republish_unconfirmed: true', '');
  const names = ['node by node, as above', 'node by node, with clients that fail over'];
  const { answer, steps, trial, trials } = upgraded(lines, '4.2', '4.3', names);
  expect(trials[0]!.lost).toBeGreaterThan(0);
  expect(trial).toMatchObject({ name: names[1], lost: 0 });
  expect(answer.sentence).toContain('Nothing was lost.');
  expect(answer.sentence).toContain(
    `Without changing the clients, ${trials[0]!.lost} unconfirmed messages are lost.`,
  );
  expect(answer.do_this?.sentence).toBe('Make "shop" republish unconfirmed messages.');
  expect(answer.gravity).toBe('unsure');
  expect(steps[0]!.on).toBe('clients: shop');
});

test('a consumer that never worked does not fail the rehearsal of an upgrade', () => {
  // A stream gives nothing to a consumer without a prefetch limit.
  const { trial } = upgraded(kinds.stream.replace(', prefetch: 10', ''), '4.2', '4.3');
  expect(trial).toMatchObject({ works: true, failed_step: null });
});

test('an upgrade by a second cluster with shovels keeps the messages of a stream', () => {
  const { trials } = upgraded(kinds.stream, '3.13', '4.3', 'a second cluster with shovels');
  expect(trials[0]).toMatchObject({ works: true, lost: 0, waits_for_ever: false });
});

test('new nodes keep the messages of a stream, but a consumer that skips some fails the rehearsal', () => {
  const { trials } = upgraded(kinds.stream, '3.12', '3.13', 'new nodes in, old ones out');
  expect(trials[0]).toMatchObject({
    confirmed_lost: 0,
    headline: { kind: 'missed' },
    works: false,
    waits_for_ever: false,
  });
});

test('an upgrade with all nodes stopped loses messages while a stream has no leader, and names the reason', () => {
  const { trials } = upgraded(kinds.stream, '3.13', '4.2', 'all nodes stopped, then all started');
  expect(trials[0]!.lost).toBeGreaterThan(0);
  expect(trials[0]!.lost_because).toContain('"orders" had gone down and was missing from the metadata');
});

test.each([
  ['operator: "2.9"', 'kubectl patch rabbitmqcluster rabbitmq'],
  ['chart: "16.0"', 'helm upgrade'],
  ['podManagementPolicy: Parallel, publishNotReadyAddresses: true', 'kubectl set image statefulset/rabbitmq'],
])('pods of %s are upgraded from the highest number down', (builder, command) => {
  const lines = `queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, confirms: true, republish_unconfirmed: true } }
  - { name: work, consume: { queue: orders, prefetch: 10 } }
`;
  const nodes = `{ kind: StatefulSet, ${builder} }`;
  const { plan, steps, trial } = upgraded(lines, '3.13', '4.2', undefined, nodes);
  expect(trial).toMatchObject({ works: true, confirmed_lost: 0, how: 'pod by pod' });
  expect(Object.values(trial!.served).map((times) => times.at(-1)?.rabbitmq)).toEqual(['4.2', '4.2', '4.2']);
  expect(plan.order).toEqual(['rabbitmq-2', 'rabbitmq-1', 'rabbitmq-0']);
  expect(steps.flatMap(({ commands }) => commands).join('\n')).toContain(command);
});

test('pods can be left for a second cluster that fetches their messages by federation', () => {
  const lines = `queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, confirms: true } }
  - { name: work, consume: { queue: orders, prefetch: 10 } }
`;
  const nodes = '{ kind: StatefulSet, operator: "2.9" }';
  const name = 'a second cluster with federation';
  const { steps, trials } = upgraded(lines, '3.13', '4.3', name, nodes);
  expect(trials[0]).toMatchObject({ name, works: true, lost: 0, waits_for_ever: false });
  expect(steps.at(-1)!.commands).toContain('kubectl delete rabbitmqcluster rabbitmq -n "${NAMESPACE:?}"');
});

test('pods that start in order wait for ever with Khepri after all were stopped', () => {
  const lines = `queues: [{ name: orders, type: quorum }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }]
`;
  const nodes = '{ kind: StatefulSet, chart: "16.0" }';
  const { trials } = upgraded(lines, '4.2', '4.3', 'all pods stopped, then all started', nodes);
  expect(trials[0]).toMatchObject({ waits_for_ever: true });
});
