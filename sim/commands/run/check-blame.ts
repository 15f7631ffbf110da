/** Confirms the faults of "Why" by reruns. */
import { confirmBlame } from '../../runs/confirm-blame.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import { isLargeRun } from '../../fixes/measures/needs-fix.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { Blame } from '../../analysis/diagnosis/assign-blame.ts';
import type { RunDiagnosis } from '../../analysis/result/diagnosis.ts';
import { compareSummaries } from '../../analysis/result/problem-summary.ts';

/** A large run is spared its reruns if its representatives need the same faults. */
export async function* findBlame(scenario: Scenario, run: ScenarioRun): AsyncFeature<Blame | null> {
  const { diagnosis, headline, seed, causes, disruptions, wait_causes: waitCauses } = run.result;
  const { chain } = diagnosis;
  const blamed = listBlamedSteps(scenario, diagnosis);
  const reduced =
    isLargeRun(run) && blamed.length > 0
      ? (await import('../../fixes/large-clusters/reduce-large-run.ts')).reduceLargeRun(scenario, run)
      : null;
  if (chain === undefined || reduced === null) return yield* confirmBlame(scenario, run);
  const made: (ScenarioRun | null)[] = [];
  yield {
    scenarios: [{ ...reduced, seed }],
    onRun: (_, small) => void made.push(small as ScenarioRun | null),
  };
  const small = made[0] ? yield* confirmBlame(reduced, made[0]) : null;
  const agrees =
    small?.diagnosis.chain?.confirmed === true &&
    listBlamedSteps(reduced, small.diagnosis).join() === blamed.join();
  if (!agrees) return yield* confirmBlame(scenario, run);
  // A problem that takes many queues keeps the chain of its records, and is not called confirmed.
  if (compareSummaries(made[0]!.result.headline.problem, headline.problem) !== 0) return null;
  const confirmed = { ...diagnosis, chain: { ...chain, confirmed: true } };
  return { diagnosis: confirmed, causes, disruptions, wait_causes: waitCauses };
}

/** By their places in `chaos`, since a reduced scenario has other lines. */
function listBlamedSteps({ chaos }: Scenario, { chain }: RunDiagnosis): readonly number[] {
  const lines = (chain?.links ?? []).flatMap(({ key, fault }) => (key && fault ? fault.line : []));
  return [...new Set(chaos.flatMap(({ line, index }) => (lines.includes(line) ? index : [])))];
}
