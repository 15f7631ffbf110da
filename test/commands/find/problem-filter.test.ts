// Promise: if a cluster needs manual help after one fault, this is a finding. After two faults at once it is not.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { Stage } from '../../../sim/commands/find/stage.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith, quorumQueue } from './find-in.ts';

test('nodes that stay down count as a finding after one fault, but not after two overlapping faults', () => {
  const [scenario] = parse(clusterWith({ queues: quorumQueue }));
  const [one, other] = selectSearchFaults(scenario!).filter(({ words }) => words.includes('is killed'));
  const filter = new ProblemFilter(scenario!, { maxOutage: null, duplicates: false });
  const first = { fault: one!, atUs: 5_000_000 };
  // The node that stopped first waits for the other one, which holds the newest schema.
  const [waiting] = parse(`name: pair
nodes: [rabbit1, rabbit2]
chaos: [{ at: 2s, kill: rabbit1 }, { at: 4s, kill: rabbit2 }, { at: 6s, start: rabbit1 }]`);
  const run = simulate(waiting!);
  const kinds = (atUs: number) =>
    filter.select(run, [first, { fault: other!, atUs }]).map(({ kind }) => kind);
  expect(kinds(60_000_000)).toEqual(['cluster_down']);
  expect(kinds(10_000_000)).toEqual([]);
});

test('a node that the scenario itself leaves down is no finding', () => {
  const [scenario] = parse(`${clusterWith({ queues: quorumQueue })}
chaos: [{ at: 2s, kill: rabbit3 }]\n`);
  const filter = new ProblemFilter(scenario!, { maxOutage: null, duplicates: false });
  expect(filter.select(simulate(new Stage(scenario!, []).with([])), [])).toEqual([]);
});

test('the limit on the outage also holds for a publisher that awaits no confirm', () => {
  const [scenario] = parse(`name: log
nodes: [mq1]
queues: [{ name: lines }]
workloads: [{ name: app, publish: { routing_key: lines, rate: 1/s, stop: 60s } }]
chaos: [{ at: 5s, kill: mq1, for: 30s }]`);
  const run = simulate(scenario!);
  const hasOutage = (maxOutage: number): boolean =>
    new ProblemFilter(scenario!, { maxOutage, duplicates: false })
      .select(run, [])
      .some(({ kind }) => kind === 'wait');
  expect([20, 60].map(hasOutage)).toEqual([true, false]);
});
