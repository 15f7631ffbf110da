// Promise: if a cluster needs manual help after one fault, this is a weakness. After two faults at once it is not.
import { expect, test } from 'vitest';
import type { Disruption } from '../../../sim/analysis/result/wait-cause.ts';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { ProblemJudge } from '../../../sim/commands/find/problem-judge.ts';
import { Stage } from '../../../sim/commands/find/stage.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith, quorumQueue } from './find-in.ts';

test('nodes that stay down count as a weakness after one fault, but not after two overlapping faults', () => {
  const [scenario] = parse(clusterWith({ queues: quorumQueue }));
  const [one, other] = selectSearchFaults(scenario!).filter(({ words }) => words.includes('is killed'));
  const judge = new ProblemJudge(scenario!, { maxOutage: null, duplicates: false });
  const first = { fault: one!, atUs: 5_000_000 };
  const run = simulate(new Stage(scenario!, []).with([first]));
  const waitCause: Disruption = {
    kind: 'cluster_down',
    sentence: 'No node serves.',
    cause: '',
    hazard: '',
    rule: '',
    nodes: Object.keys(run.result.nodes),
    queues: [],
    waits: [],
    messages: 0,
    from: 10,
    until: null,
  };
  const impact = { ...waitCause, level: 'unfinished', column: 'ends', waitCause, causes: [] } as const;
  const down = { ...run, impacts: [impact], result: { ...run.result, disruptions: [waitCause] } };
  const kinds = (atUs: number) =>
    judge.listProblems(down, [first, { fault: other!, atUs }]).map(({ kind }) => kind);
  expect(kinds(60_000_000)).toEqual(['cluster_split']);
  expect(kinds(10_000_000)).toEqual([]);
});

test('a node that the scenario itself leaves down is no weakness', () => {
  const [scenario] = parse(`${clusterWith({ queues: quorumQueue })}
chaos: [{ at: 2s, kill: rabbit3 }]\n`);
  const judge = new ProblemJudge(scenario!, { maxOutage: null, duplicates: false });
  expect(judge.listProblems(simulate(new Stage(scenario!, []).with([])), [])).toEqual([]);
});

test('the limit on the outage also holds for a publisher that awaits no confirm', () => {
  const [scenario] = parse(`name: log
nodes: [mq1]
queues: [{ name: lines }]
workloads: [{ name: app, publish: { routing_key: lines, rate: 1/s, stop: 60s } }]
chaos: [{ at: 5s, kill: mq1, for: 30s }]`);
  const run = simulate(scenario!);
  const hasOutage = (maxOutage: number): boolean =>
    new ProblemJudge(scenario!, { maxOutage, duplicates: false })
      .listProblems(run, [])
      .some(({ kind }) => kind === 'outage');
  expect([20, 60].map(hasOutage)).toEqual([true, false]);
});
