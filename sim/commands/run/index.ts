/** What other features may import: sets of seeded runs. */
export {
  announceFailure,
  describeAcceptingLines,
  listRunFailures,
  omitRepetitions,
} from './documents/failures.ts';
export { listAllowed } from './documents/pass.ts';
export { repeatForReport } from './repeat-for-report.ts';
export { listSurvivalFailures, SeedSet, setMetrics } from './seed-set.ts';
export { addFix } from './with-fix.ts';
export { checkSurvival } from './added-faults.ts';
export { planAimedRuns } from '../aimed-runs.ts';
export { listBrokenChecks, waiveAcceptedHazards } from '../judge-added-run.ts';
export { describeVariation, planVariedRun, type VariedRun } from '../varied-run.ts';
