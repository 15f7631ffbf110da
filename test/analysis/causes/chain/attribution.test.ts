// Promise: where the records lead to no fault, reruns say which step the impact needs, or that it needs none.
import { expect, test } from 'vitest';
import { formatMainCause } from '../../../../sim/output/words/main-cause.ts';
import type { Chain } from '../../../../sim/analysis/result/chain.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { listSuspects } from '../../../../sim/analysis/diagnosis/attribution.ts';
import { formatWhy } from '../../../../sim/output/words/why-lines.ts';
import { confirmBlame } from '../../../../sim/runs/confirm-blame.ts';
import { checkBlame } from '../../../../bench/checker/check-blame.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';
import { describeRun } from '../../../../sim/output/describe-run.ts';
import type { FoundChain } from '../../../../sim/analysis/result/diagnosis.ts';
import { fillInChain } from '../../../../sim/output/single-run/fill-in-texts.ts';

const load = (text: string) => loadText('shop.yaml', `name: shop\n${text}`)[0]!;

function confirm(text: string, events?: number): RunResult {
  const scenario = load(text);
  const run = simulate(scenario);
  const rounds = confirmBlame(scenario, { ...run, events: events ?? run.events });
  for (let step = rounds.next(); ; step = rounds.next()) {
    if (step.done === true) return describeRun(run, { blame: step.value }).result;
    for (const [nth, rerun] of step.value.scenarios.entries()) step.value.onRun(nth, simulate(rerun));
  }
}

const listFaults = ({ links }: Chain) => links.flatMap(({ key, fault }) => (key && fault?.line) || []);

/** The first step is on line 8. */
const writeScenario = (queueArguments: string, ...steps: readonly string[]) => `nodes: [mq1]
queues: [{ name: jobs, arguments: { ${queueArguments} } }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 1/s, stop: 30s, confirms: true } }
  - { name: worker, consume: { queue: jobs, start: 40s } }
chaos:
${steps.map((step) => `  - ${step}\n`).join('')}`;
const cap = (second: number) =>
  `{ at: ${second}s, rabbitmqctl: "set_policy --priority ${second} cap${second} jobs '{\\"max-length\\":3}'" }`;
const BYSTANDER = '{ at: 9s, freeze: mq1, for: 1s }';

test('the step without which the impact disappears joins the chain, and a bystander does not', () => {
  const { answer } = confirm(writeScenario('', cap(2), BYSTANDER));
  const { links, attribution } = answer.chain!;
  expect(attribution).toEqual({ cause: 'step', steps: [{ line: 8, time: 2 }] });
  expect(links).toMatchObject([
    { basis: 'rerun', key: true, fault: { line: 8 } },
    { role: 'impact', because: [0] },
  ]);
  expect(findMainCause(answer, 'dropped')!.faults).toMatchObject([{ line: 8 }]);
  expect(answer.why).toContain(links[0]!.text);
  expect(formatMainCause(answer, 'dropped')).toContain(links[0]!.text);
});

test('an impact that stays without any step is due to the setup', () => {
  const { answer } = confirm(writeScenario('x-max-length: 3', BYSTANDER));
  expect(answer.chain!.attribution).toEqual({ cause: 'setup', steps: [{ line: 8, time: 9 }] });
  expect(listFaults(answer.chain!)).toEqual([]);
});

test('of two steps that each suffice, neither is blamed', () => {
  const { answer } = confirm(writeScenario('', cap(2), cap(4)));
  expect(answer.chain!.attribution?.cause).toBe('several_steps');
  expect(listFaults(answer.chain!)).toEqual([]);
});

test('one of several sufficient steps is given as an example', () => {
  const { answer } = confirm(writeScenario('', cap(2), cap(4)));
  expect(answer.why).toContain('such as: An operator ran rabbitmqctl set_policy');
});

test('of steps that share a line, none is named', () => {
  const { answer } = confirm(`${writeScenario('').trimEnd()} [${BYSTANDER}, ${cap(12)}]`);
  expect(answer.chain!.attribution?.cause).toBe('unknown');
});

test('no step is named if the budget ends before the other seeds', () => {
  const { answer } = confirm(writeScenario('', cap(2), BYSTANDER), 2_000_000);
  expect(answer.chain!.attribution?.cause).toBe('unknown');
  expect(listFaults(answer.chain!)).toEqual([]);
});

test('a recorded step that decided how messages ended stays beside the one that doomed them', () => {
  const { answer } = confirm(`rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
queues: [{ name: mails, declare_on: mq1, backlog: 20 }]
workloads: [{ name: mailer, consume: { queue: mails, prefetch: 1, processing_time: 1s, via: mq2 } }]
chaos:
  - { at: 3s, kill: mq1 }
  - { at: 10s, rabbitmqctl: forget_cluster_node rabbit@mq1, on: mq2 }
`);
  expect(listFaults(answer.chain!)).toEqual([7, 8]);
});

test('without reruns, a broken chain says only what is known', () => {
  const broken: FoundChain = { links: [], complete: false, confirmed: false };
  const { faults } = simulate(load(writeScenario('', BYSTANDER)));
  expect(formatWhy(fillInChain([], listSuspects(broken, faults!)))).toBe('No record shows the cause.');
  expect(listSuspects(broken, faults!).attribution?.cause).toBe('unknown');
  expect(listSuspects(broken, []).attribution?.cause).toBe('setup');
});

test.each([
  ['setup', writeScenario('', cap(2))],
  ['several_steps', writeScenario('x-max-length: 3', BYSTANDER)],
] as const)('the checker refutes a wrong attribution to %s', (cause, text) => {
  const recording = new RunRecording(load(text), 1);
  const { result } = recording.run;
  const chain = { ...result.answer.chain!, attribution: { cause, steps: [] } };
  expect(checkBlame({ ...result, answer: { ...result.answer, chain } }, recording)).toMatchObject([
    { kind: expect.stringContaining('wrongly attributed') },
  ]);
});

test('a large run is repeated without its only step in fast-forward, and gets the same blame', () => {
  const scenario = load(writeScenario('', cap(2)));
  const run = simulate(scenario);
  const listFastForwards = (events: number) => {
    const rounds = confirmBlame(scenario, { ...run, events });
    const { scenarios } = rounds.next().value as { scenarios: readonly (typeof scenario)[] };
    return scenarios.map(({ fastForward }) => fastForward === true);
  };
  expect(listFastForwards(run.events)).toEqual([false]);
  expect(listFastForwards(500_000)).toEqual([true]);
  expect(confirm(writeScenario('', cap(2)), 500_000).answer.chain).toEqual(
    confirm(writeScenario('', cap(2))).answer.chain,
  );
});

test('each column has the steps that it needs, also one that the chain of the headline covers', () => {
  const { answer } = confirm(`rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: app, publish: { routing_key: jobs, via: [mq2, mq1], rate: 1/s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: jobs, via: mq3 } }
chaos:
  - { at: 10s, fill_memory: mq1, for: 30s }
  - { at: 22s, power_off: mq2, for: 4s }`);
  expect(findMainCause(answer, 'refused')!.faults.map(({ line }) => line)).toEqual([10]);
});

test('an outage without a waiting client has the cause of the bad ending', () => {
  const { answer, scorecard } = confirm(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: app, publish: { routing_key: jobs, via: mq2, messages: 5, confirms: true } }]
chaos: [{ at: 10s, kill: mq1 }]`);
  expect(scorecard.ends).toContain('queue_down');
  expect(findMainCause(answer, 'outage')!.faults).toMatchObject([{ line: 6 }]);
});
