/** Suggests a change without testing it, for a run that cannot be repeated. */
import { summedKinds } from '../../analysis/result/problem-order.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listCandidates } from '../candidates/candidates.ts';
import { tryIfValid } from '../edits/change.ts';
import { findIntent, type Edits } from '../edits/edit.ts';
import { isAdvisable } from '../search/offers.ts';
import { measureTotals } from '../search/sizes.ts';
import { admitMove } from '../search/vetoes.ts';
import type { TriedRun } from '../trials/trials.ts';
import { toMildest } from './untested-advice.ts';

/** Takes the first change on the causal chain, or else the first prevention, that no veto refuses. Empty if there is none. */
export function suggestUntested(scenario: Scenario, run: TriedRun): Edits {
  const candidates = tryIfValid(() => listCandidates(scenario, run));
  const moves =
    candidates === null
      ? []
      : [...candidates.cited, ...candidates.preventions].filter(([edit]) => isAdvisable(edit!));
  const sizes = measureTotals(run.result);
  const offer = {
    scenario,
    asWritten: scenario,
    taken: [],
    run,
    kind: summedKinds.find((each) => sizes[each] > 0) ?? 'wait',
    hasChoice: moves.some((move) => findIntent(move) !== undefined),
  };
  return toMildest(
    moves
      .map((move) => admitMove(move, offer))
      .find((move) => move.length > 0 && findIntent(move) === undefined) ?? [],
  );
}
