// With "survives", the advice aims at the whole check, and opens with what still fails it.
import { expect, test } from 'vitest';
import type { JsonResult } from '../../../sim/analysis/result/json-result.ts';
import type { TestReport } from '../../../sim/commands/test/report.ts';
import { loadText, simulate } from '../../simulation.ts';
import { checkPatch } from '../../../sim/commands/survival/patched-check.ts';
import { SurvivalCheck } from '../../../sim/commands/survival/survival-check.ts';
import { fileWith, perform } from './captured.ts';

const PODS = `name: pods
rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: bus, operator: "2.21", replicas: 1, resources: { limits: { memory: 1Gi } } }
net_ticktime: 4s
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: jobs, rate: 1/s, stop: 5s, confirms: true, buffer: outbox, heartbeat: 5s } }
  - { name: clerk, consume: { queue: jobs, prefetch: 10, heartbeat: 5s ACK } }
expect: { survives: any_node, accept: too_few_nodes }
`;

test('a check that fails only on a risk gets the fix of its rule', async () => {
  const { out } = await perform(['test', fileWith('risk.yaml', PODS.replace(' ACK', '')), '--jobs', '1']);
  expect(out).toMatch(/^Do this\n {2}1\. Risk node_size \(not tested\): Set raft/m);
});

test('run fixes a cell although the scenario passes as written, and names the risk that is left', async () => {
  const file = fileWith('cell.yaml', PODS.replace(' ACK', ', ack: auto'));
  const { out } = await perform(['run', file, '--json', '--jobs', '1']);
  const { diff, remarks } = (JSON.parse(out) as JsonResult).answer.do_this!;
  expect(diff!.lines.filter(({ sign }) => sign === '-').map(({ line }) => line)).toEqual([8]);
  expect(remarks[0]).toMatch(
    /^Even with the fix, .* fails on the risk node_size\. Risk node_size \(not tested\)/,
  );
});

test('a mirrored queue becomes a quorum queue before the split-brain of Mnesia is accepted', async () => {
  const file = fileWith(
    'mirrored.yaml',
    `name: mirrored
rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues: [{ name: jobs, declare_on: a }]
policies: [{ name: ha, pattern: ^jobs$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: desk, publish: { routing_key: jobs, via: [a, b, c], rate: 1/s, stop: 5s, confirms: true, buffer: outbox, heartbeat: 5s } }
  - { name: clerk, consume: { queue: jobs, via: [b, c, a], prefetch: 10, heartbeat: 5s } }
expect: { survives: any_node }
`,
  );
  const { out } = await perform(['test', file, '--json', '--jobs', '1']);
  const { advice } = (JSON.parse(out) as TestReport).files[0]!.cases[0]!.story!.answer;
  expect(advice!.steps.at(-1)!.set).toContain('queues.jobs.type=quorum');
  expect(advice!.opening.join(' ')).toMatch(/^Even with the fix, .* fails in .*freeze:.* "accept: \[mnesia/);
});

const ONE_NODE = `name: one-node
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs, type: quorum QUEUE }]
workloads:
  - { name: desk, publish: { routing_key: jobs, rate: 1/s, stop: 5s, confirms: true, buffer: outbox, heartbeat: 5s } }
  - { name: clerk, consume: { queue: jobs, prefetch: 10, heartbeat: 5s CONSUMER } }
expect: { survives: any_node, accept: too_few_nodes }
`;

test('a grid that cannot be built is no pass', async () => {
  const text = ONE_NODE.replace(' QUEUE', '')
    .replace('confirms: true, buffer: outbox', 'confirms: false')
    .replace(' CONSUMER', ', requeue: true');
  const chaos = 'chaos: [{ at: 1s, dependency_down: clerk, for: 1ms }, { at: 2500ms, kill: a, for: 1s }]';
  const { out } = await perform(['run', fileWith('no-grid.yaml', text + chaos), '--json', '--jobs', '1']);
  expect(out).toContain('cannot be added to this scenario.');
  expect((JSON.parse(out) as JsonResult).answer.do_this!.passes_check).toBe(false);
});

test('the patch is checked with the seeds of the file, whichever seed was run', () => {
  const text = `${ONE_NODE.replace(' QUEUE', '').replace(' CONSUMER', '')}seeds: 2`;
  const check = new SurvivalCheck({
    file: 'f.yaml',
    scenario: loadText('f.yaml', text)[0]!,
    firstSeed: 9,
    seeds: 1,
  });
  const rounds = checkPatch(check, ['net_ticktime=4s'], { findRisks: undefined, seed: 9 });
  let step = rounds.next();
  for (; !step.done; step = rounds.next())
    for (const [nth, scenario] of [...step.value.scenarios].entries())
      step.value.onRun(nth, simulate(scenario, { seed: step.value.getSeed?.(nth) ?? scenario.seed }));
  const listSeeds = (grid: SurvivalCheck) => [...new Set([...grid.jobs()].map(({ seed }) => seed))];
  expect([listSeeds(step.value!.check), listSeeds(step.value!.ofTest)]).toEqual([[9], [1, 2]]);
});

test('cells that only pass with a value of the user are not said to be fixed by the patch', async () => {
  const text = PODS.replace('type: quorum', 'type: quorum, arguments: { x-message-ttl: 500 }');
  const file = fileWith('choice.yaml', text.replace(' ACK', ', ack: auto'));
  const { out } = await perform(['test', file, '--json', '--jobs', '1']);
  const { do_this: advice } = (JSON.parse(out) as TestReport).files[0]!.cases[0]!.story!.answer;
  expect(advice).toMatch(/^Even with the fix, "watership test" fails in /);
  expect(advice).toContain('With the values that are yours to choose, this fixes');
});
