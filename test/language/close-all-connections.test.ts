// Promise: `rabbitmqctl close_all_connections` closes the connections that the real command selects.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../simulation.ts';

function listLosses(words: string) {
  const [scenario] = loadText(
    'case.yaml',
    `name: case
nodes: [a, b]
vhosts: [{ name: other }]
queues: [{ name: jobs }, { name: mail, vhost: other }]
workloads:
  - { name: near, consume: { queue: jobs, via: a } }
  - { name: far, consume: { queue: jobs, via: b } }
  - { name: tenant, consume: { queue: mail, vhost: other, via: a } }
chaos: [{ at: 2s, rabbitmqctl: close_all_connections ${words}, on: a }]
settle: 15s`,
  );
  return simulate(scenario!).result.timeline.filter(({ event }) => event === 'connection_lost');
}

test.each([
  ['upkeep', ['far', 'near']],
  ['-p other upkeep', ['tenant']],
  ['--limit 1 upkeep', [expect.stringMatching(/near|far/)]],
  ['--global --limit 1 upkeep', ['near', 'tenant']],
  ['--limit many upkeep', []],
  ['--global', []],
])('%s closes %j', (words, clients) => {
  const losses = listLosses(words);
  expect(losses.map(({ workload }) => String(workload)).toSorted()).toEqual(clients);
  for (const loss of losses) expect(loss).toMatchObject({ code: 320, text: 'CONNECTION_FORCED - upkeep' });
});

test('a delay spreads the closures, and spares a client that has reconnected', () => {
  const losses = listLosses('--per-connection-delay 3000 upkeep');
  expect(losses).toHaveLength(2);
  expect(losses[1]!.time - losses[0]!.time).toBeCloseTo(3, 1);
});

test.each([
  ['4.2', 12, 15],
  ['3.10', 45, 80],
])('on %s, a frozen node delays it until between %i and %i s', (rabbitmq, fromS, untilS) => {
  const [scenario] = loadText(
    'case.yaml',
    `name: case
rabbitmq: "${rabbitmq}"
nodes: [a, b, c]
queues: [{ name: jobs }]
workloads: [{ name: near, consume: { queue: jobs, via: a } }]
chaos: [{ at: 1s, freeze: c }, { at: 2s, rabbitmqctl: close_all_connections upkeep, on: a }]
settle: 90s`,
  );
  const loss = simulate(scenario!).result.timeline.find(({ event }) => event === 'connection_lost');
  expect(loss?.time).toBeGreaterThan(fromS);
  expect(loss?.time).toBeLessThan(untilS);
});
