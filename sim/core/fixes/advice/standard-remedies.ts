/** Lists the catalog's preventions that a fix carries out. */
import type { PracticeName } from '../../../model/catalog/rules/practices.ts';
import { listCandidates } from '../candidates/candidates.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import type { Trials } from '../trials/trials.ts';

/** An edit without a `practice` counts too if it changes the setting of a prevention in the same direction. */
export function listRealised({ scenario, baseline }: Trials, edits: Edits): readonly PracticeName[] {
  const isPart = (offered: Edit): boolean =>
    edits.some(
      ({ target, direction = offered.direction }) =>
        target === offered.target && direction === offered.direction,
    );
  const offered = listCandidates(scenario, baseline.run).preventions.map(([first]) => first!);
  return [...new Set([...edits, ...offered.filter(isPart)].flatMap(({ practice }) => practice ?? []))];
}
