/** What `survives` has found for a set of runs: the grid, and what failed. */
import {
  type Blocks,
  command,
  keepFirst,
  paragraph,
  section,
  tint,
} from '../../../output/document/blocks.ts';
import { formatCell } from '../../../runner/plan.ts';
import { announceRisks, describeGrid, abridgeRisks, formatSurvived } from '../../survival/index.ts';
import type { SeedSet } from '../seed-set.ts';
import { announceFailure, FAILURES_MAX } from './failures.ts';
import { describeCaveats } from '../../../output/document/caveats.ts';
import { listAssumedLines } from '../../../output/words/assumed.ts';

const LABELS = {
  passed: tint('good', ' SURVIVES '),
  failed: tint('bad', ' DOES NOT SURVIVE '),
  unknown: tint('unsure', ' SURVIVAL UNKNOWN '),
};

/** A risk or a gap fails the check, although no fault did damage. */
const WITHOUT_DAMAGE = tint('bad', ' CHECK FAILED ');

/** Nothing for a set without `survives`. `omitsGuesses`: an answer above has stated them. */
export function describeSurvival(
  set: SeedSet,
  rerun: (seed: number, fault: string) => string,
  omitsGuesses: boolean,
): Blocks {
  const { survival, plan } = set;
  if (survival === null) return null;
  const risks = abridgeRisks(survival.leadingRisks);
  const failures = survival
    .listFailures()
    .filter(({ subject }) => !risks.some((risk) => risk.subject === subject));
  const states = survival.cells.map(({ outcome }) => outcome.state);
  const run = failures.find((each) => each.run !== null)?.run;
  const isUndamaged = survival.verdict === 'failed' && !states.includes('failed');
  return section(
    {
      title: [
        isUndamaged ? WITHOUT_DAMAGE : LABELS[survival.verdict],
        ` ${plan.file} ${formatCell(plan.scenario.matrix)}`.trimEnd(),
      ],
    },
    announceRisks(risks),
    describeGrid(
      survival.cells.map(({ outcome }) => outcome),
      survival.plan.seeds,
    ),
    (isUndamaged || states.includes('accepted')) && paragraph(`It ${formatSurvived(states)}.`),
    keepFirst(
      failures.map((each) => announceFailure(each, plan.file, each.sentence)),
      FAILURES_MAX,
    ),
    run && command('Rerun', rerun(run.seed, run.fault)),
    describeCaveats([...(omitsGuesses ? [] : listAssumedLines(plan.scenario)), ...survival.caveats]),
  );
}
