/**
 * A program that prints the net's record of each case in its arguments, made while every function that words a result
 * throws. Without arguments, it tries to word a run.
 */
import { register } from 'node:module';
import { argv, stdout } from 'node:process';
import type { NetCase } from '../../bench/net/cases.ts';
import type { AnalysedRun } from '../../sim/engine/scenario-run.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

register('../native/throwing-words.js', import.meta.url);

// The hooks only see what is imported from here on.
const { loadCase } = await import('../../bench/net/cases.ts');
const { readRun } = await import('../../bench/net/read-run.ts');
const { waitReasons } = await import('../../sim/analysis/causes/evidence/reasons/reason-table.ts');
const { readDataOnly } = await import('../../sim/engine/run-reader.ts');
const { runToVerdict } = await import('../../sim/engine/run-to-verdict.ts');
const { findFix } = await import('../../sim/fixes/find-fix.ts');
const { confirmBlame } = await import('../../sim/runs/confirm-blame.ts');
const { selectCritical } = await import('../../sim/runs/setup-risks.ts');
const { findSetupRisks } = await import('../../sim/tools/rules/setup-risks.ts');

for (const [kind, row] of Object.entries(waitReasons))
  Object.assign(row, {
    say: () => {
      throw new Error(`${kind} words a result`);
    },
  });

const analyse = (scenario: Scenario, seed: number): AnalysedRun =>
  runToVerdict(readDataOnly, scenario, { seed });

function addBlame(scenario: Scenario, run: AnalysedRun): AnalysedRun {
  const rounds = confirmBlame(scenario, run);
  for (let step = rounds.next(); ; step = rounds.next()) {
    if (step.done === true) return { ...run, result: { ...run.result, ...step.value } };
    for (const [nth, rerun] of step.value.scenarios.entries())
      step.value.onRun(nth, analyse(rerun, rerun.seed));
  }
}

function record(each: NetCase): unknown {
  const scenario = loadCase(each);
  const run = analyse(scenario, each.seed);
  if (each.mode !== 'advised') return readRun(run);
  const blamed = addBlame(scenario, run);
  const listFindings = (changed: Scenario) => selectCritical(findSetupRisks(changed));
  return readRun(blamed, findFix(scenario, blamed, analyse, { listFindings })?.set);
}

const cases = argv.slice(2).map((text) => JSON.parse(text) as NetCase);
if (cases.length === 0) (await import('../../sim/output/narrate-run.ts')).createNarrator('');
stdout.write(JSON.stringify(cases.map(record)));
