// Advice is finished after one patch, hardly depends on the seed, and treats like queues alike.
import { expect, test } from 'vitest';
import { drawTextbookCase } from '../../../bench/textbook/draw.ts';
import { AdviceAsker, applyAdvice, scoreSettling } from '../../../bench/textbook/score-settling.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { countEvaded } from '../../../sim/fixes/measures/run-metrics.ts';
import { listRemains } from '../../../sim/output/document/comparison.ts';
import { simulate } from '../../simulation.ts';

const advise = (text: string) => new AdviceAsker().ask(`name: settling\n${text}`).result.answer.do_this!;

const cluster = (setup: string, fault: string, consume = 'prefetch: 10'): string => `rabbitmq: "3.13"
nodes: [n1, n2, n3]
${setup}
workloads:
  - { name: desk, publish: { routing_key: q, via: [n1, n2, n3], rate: 0.5/s, stop: 100s, confirms: true, republish_unconfirmed: true } }
  - { name: depot, consume: { queue: q, via: [n2, n3, n1], ${consume} } }
chaos: [{ at: 10s, ${fault} }]
`;

const CLASSIC = 'queues: [{ name: q, declare_on: n1 }]';
const QUORUM = 'queues: [{ name: q, type: quorum }]';

test('one patch finishes the advice on a split-brain, whatever the seed', () => {
  const setup = `${CLASSIC}\npolicies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]`;
  const { ofOtherSeeds, ...patched } = scoreSettling(
    `name: settling\n${cluster(setup, 'partition: [n1], for: 85s')}`,
  );
  expect(patched).toEqual({ further: [], isUndone: false });
  // A cure follows the damage of its own run, so the timeouts of clients may differ.
  for (const set of ofOtherSeeds)
    expect(set.split(' ').filter((change) => !/\.(?:heartbeat|watchdog)=/.test(change))).toEqual([
      'cluster_partition_handling=pause_minority',
      'policies.ha=!unset',
      'queues.q.type=quorum',
    ]);
});

test.each(['pause_minority', 'autoheal'])(
  '%s is not swapped for a race that only an upgrade ends',
  (strategy) => {
    const setup = `${QUORUM}\ncluster_partition_handling: ${strategy}`;
    const { set = [], settled } = advise(cluster(setup, 'partition: [n1], for: 74s'));
    expect(set.join()).not.toMatch(/cluster_partition_handling|rabbitmq=/);
    expect(settled).toBe(true);
  },
);

test.each([
  ['', 'wipe_disk: n1', 'type=quorum'],
  [', arguments: { x-max-length: 1 }', 'freeze_client: a, for: 4s', 'arguments.x-max-length=10'],
])('like queues%s all get the change that %s calls for', (traits, fault, change) => {
  const names = ['a', 'b', 'c'];
  const queues = names.map((name, nth) => `{ name: q${name}, declare_on: n${nth + 1}${traits} }`);
  const clients = names.flatMap((name) => [
    `{ name: to-${name}, publish: { routing_key: q${name}, via: [n2, n3], rate: 1/s, stop: 9s, confirms: true } }`,
    `{ name: ${name}, consume: { queue: q${name}, via: [n2, n3], prefetch: 1 } }`,
  ]);
  const { set, choice } = advise(
    `nodes: [n1, n2, n3]\nqueues: [${queues.join()}]\nworkloads: [${clients.join()}]\nchaos: [{ at: 3s, ${fault} }]`,
  );
  expect((choice?.set ?? set)?.filter((each) => each.startsWith('queues.'))).toEqual(
    names.map((name) => `queues.q${name}.${change}`),
  );
});

test('a quorum queue comes with a prefetch per consumer', () => {
  expect(advise(cluster(CLASSIC, 'kill: n1', 'global_prefetch: 7')).set).toEqual(
    expect.arrayContaining([
      'workloads.depot.consume.global_prefetch=!unset',
      'workloads.depot.consume.prefetch=7',
      'queues.q.type=quorum',
    ]),
  );
});

test('the loss of two nodes of three is no reason for five', () => {
  expect(advise(cluster(QUORUM, 'kill: [n1, n2], for: 45s')).set?.join() ?? '').not.toContain('nodes=');
});

const backlog = (consume: string, queue = ''): string => `nodes: [n1]
config: { consumer_timeout: 300000 }
queues: [{ name: q, backlog: 100${queue} }]
workloads: [{ name: depot, consume: { queue: q, processing_time: 5s${consume} } }]
settle: 20m
`;

test('a backlog that outwaits the consumer timeout gets a prefetch, not a longer timeout', () => {
  expect(advise(backlog(', client: dotnet')).set).toEqual(['workloads.depot.consume.prefetch=10']);
});

test.each([
  ['having fewer messages', backlog(', prefetch: 1').replace('backlog: 100', 'backlog: 10')],
  ['discarding messages', backlog(', prefetch: 1', ', arguments: { x-message-ttl: 9000 }')],
])('%s is no gain', (_, text) => {
  const [before, after] = [backlog(', prefetch: 1'), text].map(
    (each) => simulate(parse(`name: less\n${each}`)[0]!).result,
  );
  expect(countEvaded(after!, before!)).toBeGreaterThanOrEqual(90);
});

test('a run that recovers sooner is not charged for the messages of the time that it saves', () => {
  const [before, after] = [`${CLASSIC}\nsettle: 2m`, `${QUORUM}\nsettle: 20s`].map(
    (setup) =>
      simulate(parse(`name: open\n${cluster(setup, 'kill: n1').replace('stop: 100s, ', '')}`)[0]!).result,
  );
  expect(after!.work.total).toBeLessThan(before!.work.total / 2);
  expect(countEvaded(after!, before!)).toBe(0);
});

test('a node outside the cluster does not make a majority', () => {
  const { set } = advise(`nodes: { n1: {}, n2: {}, spare: { clustered: false } }
net_ticktime: 5s
${CLASSIC}
workloads:
  - { name: desk, publish: { routing_key: q, via: [n1, n2], rate: 1/s, stop: 30s, confirms: true } }
  - { name: depot, consume: { queue: q, via: [n1, n2] } }
chaos: [{ at: 5s, partition: [n1], for: 20s }]`);
  expect(set).toContain('cluster_partition_handling=autoheal');
});

test('a recovery that settle cuts off is not said to need a restart', () => {
  const setup = `${QUORUM}\ncluster_partition_handling: autoheal\nsettle: 1s`;
  const advice = advise(cluster(setup, 'freeze: n1, for: 90s'));
  const remains = [...listRemains(advice), ...advice.caveats!].join(' ');
  expect(remains).toContain('"settle"');
  expect(remains).not.toMatch(
    /freeze of .* leave (?:the cluster|a node|a queue)|seed(?: \d+)?\) can still leave/,
  );
});

test('a change is withdrawn if a later variation shows that it loses messages', () => {
  // After its first patch, a confirm timeout shortens the outage, but keeps the publisher from reconnecting.
  const { text } = drawTextbookCase(95_961, 86);
  const asker = new AdviceAsker();
  const patched = applyAdvice(text, asker.ask(text).result.answer.do_this!.set!);
  expect([undefined, 201].map((seed) => asker.ask(patched, seed).result.answer.do_this?.set)).toEqual([
    undefined,
    undefined,
  ]);
});
