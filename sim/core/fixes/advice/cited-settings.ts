/** Runs what "Why" cites and the catalog names, so that the details also have the changes that are not advised. */
import type { Scenario } from '../../scenario/model.ts';
import { listCandidates } from '../candidates/candidates.ts';
import { listStepPolicyEdits } from '../candidates/step-policy-edits.ts';
import type { Edits } from '../edits/edit.ts';
import type { Steps, Trials, TriedRun } from '../trials/trials.ts';

/** Those of the headline's hazard come first. */
const PREVENTIONS_MAX = 4;

/** Without the settings that only the causes of lesser impacts cite. */
function listCitedMoves(scenario: Scenario, run: TriedRun): readonly Edits[] {
  const result = { ...run.result, answer: { ...run.result.answer, columns: [] } };
  return listCandidates(scenario, { ...run, result }).cited;
}

/** Runs the first choice of each that no trial has changed yet. */
export function* tryCitedSettings(trials: Trials): Steps<void> {
  const { scenario, baseline, own } = trials;
  const tried = new Set(trials.listMade(own).flatMap(({ edits }) => edits.map(({ target }) => target)));
  const ofCatalog = listCandidates(scenario, baseline.run).preventions.slice(0, PREVENTIONS_MAX);
  for (const move of [
    ...listCitedMoves(scenario, baseline.run),
    ...ofCatalog,
    ...listStepPolicyEdits(trials),
  ]) {
    if (trials.countRunsLeft() === 0) return;
    if (move.every(({ target }) => tried.has(target))) continue;
    for (const { target } of move) tried.add(target);
    yield* trials.test(move);
  }
}
