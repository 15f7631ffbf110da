// Promise: `watership find` names the weaknesses of a cluster, and none if there are none.
import { expect, test } from 'vitest';
import { separateOwnFaults } from '../../../sim/commands/find/own-faults.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { clusterWith, findIn, quorumQueue } from './find-in.ts';

/** The number of experiments that try every fault once. */
const ONCE = 60;

test('the search finds no weakness in a cluster of quorum queues with confirms', () => {
  const { findings, covered } = findIn(clusterWith({ queues: quorumQueue }), ONCE);
  expect(findings.map(({ problem }) => problem.sentence)).toEqual([]);
  expect(covered[0]).toMatchObject({ tried: covered[0]!.of });
});

test('the search finds the one queue without mirrors by a fault of its node', () => {
  const text = clusterWith({
    queues: '{ name: ha.invoices }, { name: orders, declare_on: rabbit2 }',
    more: 'policies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }]',
  });
  const [worst] = findIn(text, 12).findings;
  expect(worst?.problem).toMatchObject({ kind: 'lost', confirmed: true, queues: ['orders'] });
  expect(worst?.placed[0]?.fault.words).toContain('rabbit2');
});

test('the search finds the one publisher without confirms, which does not notice its lost messages', () => {
  const text = clusterWith({ queues: quorumQueue }).replace(
    'workloads:',
    'workloads:\n  - { name: unconfirmed, publish: { routing_key: orders, via: [rabbit2, rabbit1], rate: 5/s } }',
  );
  const { findings } = findIn(text, 20);
  expect(new Set(findings.map(({ problem }) => `${problem.kind} ${problem.confirmed}`))).toEqual(
    new Set(['lost false']),
  );
  expect(new Set(findings.flatMap(({ problem }) => problem.publishers))).toEqual(new Set(['unconfirmed']));
});

test.each(['3.10', '4.3'])(
  'the search finds that a classic queue loses dead letters of a quorum queue, in %s',
  (version) => {
    const text = clusterWith({
      queues: `{ name: dead, declare_on: rabbit2 },
      { name: orders, arguments: { x-queue-type: quorum, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }`,
      more: `rabbitmq: "${version}"`,
    }).replace('consume: {', 'consume: { fail: 20%,');
    const [worst] = findIn(text, 12).findings;
    expect(worst?.problem).toMatchObject({ kind: 'lost', isOfDeadLetters: true, queues: ['orders'] });
  },
);

test('the search finds a shovel with ack-mode no-ack by the messages that it loses on their way', () => {
  const text = clusterWith({
    queues: `{ name: orders, arguments: { x-queue-type: quorum } }, { name: archive, arguments: { x-queue-type: quorum } }`,
    more: `parameters:
  - { component: shovel, name: move, value: { src-protocol: amqp091, src-uri: amqp://, src-queue: orders, dest-protocol: amqp091, dest-uri: amqp://, dest-queue: archive, ack-mode: no-ack } }`,
  }).replace('consume: { queue: orders', 'consume: { queue: archive');
  // The first experiments have the same moment for all faults. They are left to other processes here.
  const memory = { isMine: (nth: number) => nth >= ONCE, recall: () => undefined, keep: () => undefined };
  const { findings } = findIn(text, 3 * ONCE, { memory });
  expect(findings.map(({ problem }) => problem.hazard)).toContain('HAZ-67');
});

test('the search finds the same weaknesses for the same cluster, seed and number of experiments', () => {
  const text = clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' });
  expect(findIn(text, 5).findings).toEqual(findIn(text, 5).findings);
});

const expecting = `expect: { messages: { confirmed_lost: 0 }, availability: { longest_without_confirm: "< 3" } }`;

test('the search reports no failed expectation if the cluster loses messages', () => {
  const lossy = clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }', more: expecting });
  const kinds = findIn(lossy, 12).findings.map(({ problem }) => problem.kind);
  expect(kinds).toContain('lost');
  expect(kinds).not.toContain('expectation');
});

test('the search keeps the planned maintenance of a scenario, but not its faults and expectations', () => {
  const chaos = `chaos:
  - { at: 1s, kill: rabbit1 }
  - { at: 9s, start: rabbit1 }
  - { at: 20s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 30s, start: rabbit3 }`;
  const [whole] = parse(clusterWith({ queues: quorumQueue, more: `${expecting}\n${chaos}` }));
  const { scenario, leftOut } = separateOwnFaults(whole!);
  expect(scenario.chaos.map(({ action }) => action)).toMatchObject([
    { verb: 'rabbitmqctl', on: 'rabbit3' },
    { verb: 'start', nodes: ['rabbit3'] },
  ]);
  expect(leftOut.map(({ line }) => line)).toEqual([11, 12]);
  expect(scenario.expect).toBeNull();
  const [planned] = parse(clusterWith({ queues: quorumQueue, more: expecting }));
  expect(separateOwnFaults(planned!).scenario).toBe(planned);
});
