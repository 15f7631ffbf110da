// Promise: if a cluster needs manual help after one fault, this is a finding. After two faults at once it is not.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import type { RecordedCause } from '../../../sim/analysis/causes/chain/cause-list.ts';
import type { MeasuredWaitCause } from '../../../sim/analysis/result/wait-cause.ts';
import { toFindingKey } from '../../../sim/commands/find/counted-problem.ts';
import { describeProblem } from '../../../sim/commands/find/describe-problem.ts';
import { readDataOnly } from '../../../sim/engine/run-reader.ts';
import { runToVerdict } from '../../../sim/engine/run-to-verdict.ts';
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

const KIOSK = `name: kiosk
nodes: [mq1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 1/s, stop: 30s, confirms: true } }
  - { name: printer, consume: { queue: tickets } }
`;

test('a long wait says what the client waited for', () => {
  const [scenario] = parse(`${KIOSK}chaos: [{ at: 5s, freeze: mq1, for: 10s }]`);
  const run = simulate(scenario!);
  const selected = new ProblemFilter(scenario!, { maxOutage: 5, duplicates: false }).select(run, []);
  expect(selected.map((each) => describeProblem(each, run.result).sentence)).toContainEqual(
    expect.stringMatching(/^Client "kiosk" waited [\d.]+ s for a confirm\. The limit is 5 s\.$/),
  );
});

test('a run without sentences has the same findings', () => {
  const [scenario] = parse(`${KIOSK}chaos: [{ at: 5s, kill: mq1, for: 10s }]\nexpect: { outage: "< 2s" }`);
  const plain = runToVerdict(readDataOnly, scenario!, {});
  for (const maxOutage of [5, null]) {
    const filter = new ProblemFilter<RecordedCause, MeasuredWaitCause>(scenario!, {
      maxOutage,
      duplicates: false,
    });
    const selected = filter.select(plain, []);
    expect(selected.map(({ kind }) => kind)).toContain(maxOutage === null ? 'expectation' : 'wait');
    expect(selected).toEqual(filter.select(simulate(scenario!), []));
  }
});

test('a failed expectation is the same finding on another line', () => {
  const [before, after] = ['', '\n\n'].map((gap) => {
    const [scenario] = parse(
      `${KIOSK}${gap}expect: { at: [{ time: end, queues: { tickets: { state: down } } }] }`,
    );
    const filter = new ProblemFilter(scenario!, { maxOutage: null, duplicates: false });
    return filter.selectFailures(simulate(scenario!)).map(toFindingKey);
  });
  expect(before).toHaveLength(1);
  expect(after).toEqual(before);
});
