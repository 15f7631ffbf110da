/** A run with given advice, so that tests of its page need no search. */
import type { Advice } from '../../sim/analysis/result/answer.ts';
import type { ProblemKind } from '../../sim/analysis/result/problem-order.ts';
import { offerFixedRun } from '../../sim/commands/run/fixed-run.ts';
import type { StepTable } from '../../sim/analysis/result/advice-steps.ts';
import type { ProblemChange } from '../../sim/analysis/result/problems.ts';
import { countColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { loadText, simulate } from '../simulation.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

export const TRANSIENT = `name: transient
rabbitmq: "3.13"
nodes: [rabbit1]
queues: [{ name: orders, durable: false }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 5/s, stop: 4s, confirms: true } }]
chaos: [{ at: 5s, kill: rabbit1, for: 5s }]
`;

/** Steps with a gain and a cost each, and every column of the scorecard. */
function buildStepTable(...instructions: readonly string[]): StepTable {
  const [scorecard] = createRuns({
    ...Object.fromEntries(countColumns.map((column) => [column, 12_345])),
    outage: { seconds: 1_234, end: 'cut_short' },
    not_recovered: 12,
    ends: ['cluster_down'],
  });
  const run = { seed: 7, command: '', scorecard: scorecard! };
  const change = (kind: ProblemKind, before: number, after: number): ProblemChange => ({
    key: `${kind}:shop`,
    kind,
    service: 'shop',
    before: { size: before },
    after: { size: after },
  });
  const costs = [change('wait', 5, 30)];
  const effects = [{ before: run, after: run, gains: [change('lost', 20, 0)], costs }];
  const rows = instructions.map((instruction, nth) => ({
    instruction,
    reason: '',
    role: 'cure' as const,
    parts: [{ label: String(nth + 1), instruction, changes: [] }],
    note: '',
    changes: [],
    set: [`step=${nth + 1}`],
    run,
    effects,
  }));
  return { title: '', as_written: run, rows, remarks: [], remaining: costs };
}

/** `events` replaces the size of the run. */
export function makeAdvisedRun({
  text = TRANSIENT,
  set = ['queues.orders.durable=true'],
  events = 0,
} = {}): ScenarioRun {
  const scenario = loadText('advised.yaml', text)[0]!;
  const run = simulate(scenario, { seed: 7, forReport: true });
  const advice: Advice = {
    sentence: 'Make "orders" durable.',
    gain: '',
    price: '',
    lines: [],
    command: 'npx watership run advised.yaml',
    set,
    step_table: buildStepTable('Make "orders" durable.', 'Republish unconfirmed messages.'),
    claims: [
      {
        kind: 'remains',
        text: 'A lost disk still loses messages.',
        measure: 'lost',
        value: 1,
        runs: [{ seed: 7, command: 'npx watership run advised.yaml' }],
      },
    ],
  };
  const result = { ...run.result, answer: { ...run.result.answer, do_this: advice } };
  return offerFixedRun(
    scenario,
    { ...run, result, events, report: (command) => ({ ...run.report!(command), result }) },
    simulate,
  );
}
