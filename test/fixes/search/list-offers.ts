/** The changes that the search would try against one kind of damage, after one run and without a search. */
import type { SummedKind } from '../../../sim/analysis/result/problem-order.ts';
import { formatChange } from '../../../sim/fixes/edits/change.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { createReader } from '../../../sim/fixes/edits/reread.ts';
import { SafetyGate } from '../../../sim/fixes/safety/safety-gate.ts';
import { createOwnCase } from '../../../sim/fixes/search/fix-case.ts';
import { listChoices, listOffers } from '../../../sim/fixes/search/offers.ts';
import { FixSearcher } from '../../../sim/fixes/search/searcher.ts';
import { Trials } from '../../../sim/fixes/trials/trials.ts';
import { loadText, simulate } from '../../simulation.ts';

function createTrials(text: string): Trials {
  const scenario = loadText('offers.yaml', `name: offers\n${text}`)[0]!;
  return new Trials(scenario, simulate(scenario), createReader(scenario));
}

/** Each offer as its overrides, in the order in which they are tried. The user's choices come last. */
export function listOffered(text: string, kind: SummedKind): readonly string[] {
  const trials = createTrials(text);
  const searcher = new FixSearcher(trials, createOwnCase(trials), new SafetyGate(trials));
  const limit = { kind, isPresent: true, isTolerated: (size: number) => size === 0 };
  return [listOffers, listChoices]
    .flatMap((list) => list(searcher, trials.baseline, limit))
    .filter(({ move }) => trials.apply(listChanges(move)) !== null)
    .map(({ move }) => listChanges(move).map(formatChange).join(' '));
}
