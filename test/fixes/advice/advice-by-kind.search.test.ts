import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { simulate } from '../../simulation.ts';
import { offerSettings } from '../offered-edits.ts';
import type { RemedyOptions } from '../../../sim/commands/with-remedies.ts';

const read = (text: string) => parse(`name: a\n${text}`)[0]!;

function advise(text: string, options: RemedyOptions = {}) {
  const scenario = read(text);
  return findFix(scenario, simulate(scenario), { onlyPrevention: true, goal: 'damage', ...options }).result
    .answer;
}

test.each([
  ['a, b, c, d', undefined],
  ['a, b, c, d, e', 5],
])('on nodes %s, a converted queue has the group size %s', (nodes, size) => {
  const scenario = read(`nodes: [${nodes}]\nqueues: [{ name: q }]`);
  const [queue] = reread(scenario, listChanges(offerSettings(scenario, /^queues\..*type$/))).topology.queues;
  expect(queue!.arguments).toEqual({ 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': size });
});

test('a start that overtakes its stop is no variation', () => {
  const { variations } = advise(`nodes: [a]
queues: [{ name: q, backlog: 5 }]
chaos: [{ at: 5s, rabbitmqctl: stop }, { at: 25s, start: a }]`);
  expect(variations!.some(({ isResized }) => isResized)).toBe(true);
  expect(variations!.flatMap(({ scorecard }) => scorecard.ends)).toEqual([]);
});

test('a cited heartbeat that only halves a wait is advised as a mitigation', () => {
  const { do_this: advice } = advise(
    `rabbitmq: "3.13"
nodes: [a, b, c]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [b, c, a], start: 2s, rate: 1/s, stop: 200s, confirms: true } }
  - { name: board, consume: { queue: q, via: [a, b, c], declare: { auto_delete: true } } }
chaos: [{ at: 30s, power_off: a }]`,
  );
  expect(advice!.kind).toBe('mitigation');
  expect(advice!.set).toContain('workloads.board.consume.heartbeat=10s');
  expect(advice!.set!.join()).not.toContain('net_ticktime');
});

test('a change of queues does not vouch for a node that hangs in its boot', () => {
  const text = `rabbitmq: "3.10"
nodes: [infra1, infra2, infra3]
cluster_partition_handling: pause_minority
queues: [{ name: conductor, durable: false, declare_on: infra1 }]
policies: [{ name: ha, pattern: conductor, definition: { ha-mode: all } }]
workloads:
  - { name: compute, publish: { routing_key: conductor, via: [infra2, infra1, infra3], rate: 100/s, stop: 4m, confirms: true } }
  - { name: conductor, consume: { queue: conductor, declare: { durable: false }, via: [infra3, infra1, infra2], processing_time: 5ms } }
chaos:
  - { at: 20s, cut_one_way: [infra1, infra2], for: 2m }
  - { at: 20s, cut_one_way: [infra1, infra3], for: 2m }`;
  // The hang is a rare race. With the fix, one of the variations that are made without a check meets it.
  const { do_this: advice } = advise(text, { check: null });
  expect(advice!.claims!.filter(({ measure }) => measure === 'ends')).toMatchObject([
    { kind: 'remains', text: expect.stringContaining('a node down') },
  ]);
});
