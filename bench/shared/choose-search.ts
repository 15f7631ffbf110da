/** Chooses the search for a fix that this process uses. Workers keep the program's own, so features need one job. */
import { chosenSearch } from '../../sim/core/fixes/chosen-search.ts';
import { cureFailures } from '../../sim/core/fixes/cure-failures.ts';
import { cureRun } from '../../sim/core/fixes/cure-run.ts';

export function chooseSearch(hasGoal: boolean): void {
  chosenSearch.withGoal = hasGoal ? { cureRun, cureFailures } : null;
}
