/** The one line about a set of runs whose check has passed. */
import { type Blocks, field, group } from '../../../output/document/blocks.ts';
import { describePass, listRequiredColumns } from '../../../output/checks/describe-pass.ts';
import { listUnmodelledNames } from '../../../output/caveats/ignored-settings.ts';
import type { SeedSet } from '../seed-set.ts';

/** What the runs of the set and of its grid were allowed. */
export function listAllowed({ checkedRuns, survival, plan }: SeedSet): readonly string[] {
  const cells = survival?.cells.map(({ outcome }) => outcome) ?? [];
  return describePass({
    scorecards: [...checkedRuns, ...cells].flatMap(({ scorecard }) => scorecard ?? []),
    required: listRequiredColumns(plan.scenario.expect),
    hazards: cells.flatMap(({ acceptedHazards }) => acceptedHazards),
    ignored: listUnmodelledNames(plan.scenario),
  });
}

/** Nothing without `expect`, or while a part of the check is open. Under `survives`, the grid has the verdict. */
export function describePassedCheck(set: SeedSet): Blocks {
  const { expect } = set.plan.scenario;
  const isComplete = set.counts.passed === set.plan.seeds && set.notJudged().length === 0;
  if (expect === null || expect.survival !== undefined || !isComplete) return null;
  return (
    set.verdict() === 'passed' && group(field('Check', `${['Passed', ...listAllowed(set)].join('; ')}.`))
  );
}
