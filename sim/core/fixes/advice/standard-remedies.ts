/** The catalog's preventions that a fix realises. */
import type { PracticeName } from '../../../model/catalog/rules/practices.ts';
import { listCandidates } from '../candidates/candidates.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import type { Trials } from '../trials/trials.ts';

/** The preventions that a fix realises. It may have come by one as a companion, or as a cited setting. */
export function listRealised({ scenario, baseline }: Trials, edits: Edits): readonly PracticeName[] {
  const isPart = (offered: Edit): boolean =>
    edits.some(
      ({ target, direction = offered.direction }) =>
        target === offered.target && direction === offered.direction,
    );
  const offered = listCandidates(scenario, baseline.run).preventions.map(([first]) => first!);
  return [...new Set([...edits, ...offered.filter(isPart)].flatMap(({ practice }) => practice ?? []))];
}
