/** What `survives` has found for a set of runs: the grid, and what failed. */
import {
  type Blocks,
  caveat,
  command,
  keepFirst,
  paragraph,
  section,
  tint,
} from '../../../document/blocks.ts';
import { formatCell } from '../../../experiments/plan.ts';
import { describeGrid, formatSurvived } from '../../survival/index.ts';
import type { SeedSet } from '../seed-set.ts';
import { announceFailure, FAILURES_MAX } from './failures.ts';
import { describeAssumed } from '../../../document/assumed.ts';

const LABELS = {
  passed: tint('good', ' SURVIVES '),
  failed: tint('bad', ' DOES NOT SURVIVE '),
  unknown: tint('unsure', ' SURVIVAL UNKNOWN '),
};

/** Nothing for a set without `survives`. */
export function describeSurvival(set: SeedSet, rerun: (seed: number, fault: string) => string): Blocks {
  const { survival, plan } = set;
  if (survival === null) return null;
  const failures = survival.listFailures();
  const states = survival.cells.map(({ outcome }) => outcome.state);
  const run = failures.find((each) => each.run !== null)?.run;
  return section(
    { title: [LABELS[survival.verdict], ` ${plan.file} ${formatCell(plan.scenario.matrix)}`.trimEnd()] },
    describeAssumed(plan.scenario),
    describeGrid(survival.cells.map(({ outcome }) => outcome)),
    states.includes('accepted') && paragraph(`It ${formatSurvived(states)}.`),
    keepFirst(
      failures.map((each) => announceFailure(each, plan.file, each.sentence)),
      FAILURES_MAX,
    ),
    survival.caveats.map(caveat),
    run && command('Rerun', rerun(run.seed, run.fault)),
  );
}
