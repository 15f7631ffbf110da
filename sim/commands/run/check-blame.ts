/** Confirms the faults of "Why" by reruns. */
import { confirmBlame } from '../../runs/confirm-blame.ts';
import type { ScenarioRun } from '../../runs/engine-types.ts';
import type { AsyncFeature } from '../../runs/rounds.ts';
import { isLargeRun } from '../../fixes/measures/needs-fix.ts';
import type { Scenario } from '../../scenario/model.ts';

/** A large run is spared its reruns if its representatives need the same faults. */
export async function* checkBlame(scenario: Scenario, run: ScenarioRun): AsyncFeature<ScenarioRun> {
  const { answer, headline, seed } = run.result;
  const { chain } = answer;
  const blamed = listBlamedSteps(scenario, run);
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
    small?.result.answer.chain?.confirmed === true &&
    listBlamedSteps(reduced, small).join() === blamed.join();
  if (!agrees) return yield* confirmBlame(scenario, run);
  // A problem that takes many queues keeps the chain of its records, and is not called confirmed.
  if (small.result.headline.kind !== headline.kind) return run;
  const result = { ...run.result, answer: { ...answer, chain: { ...chain, confirmed: true } } };
  const { report } = run;
  return { ...run, result, report: report && ((...given) => ({ ...report(...given), result })) };
}

/** By their places in `chaos`, since a reduced scenario has other lines. */
function listBlamedSteps({ chaos }: Scenario, { result }: ScenarioRun): readonly number[] {
  const lines = (result.answer.chain?.links ?? []).flatMap(({ key, fault }) =>
    key && fault ? fault.line : [],
  );
  return [...new Set(chaos.flatMap(({ line, index }) => (lines.includes(line) ? index : [])))];
}
