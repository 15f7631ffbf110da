/** Plans the recovery of a replayed incident, without a search for a fix. */
import { createReader } from '../../../fixes/edits/reread.ts';
import type { PlannedRecovery } from '../../../fixes/recovery/plan.ts';
import { planRecovery, RECOVERY_EFFORT } from '../../../fixes/recovery/recover.ts';
import { toRounds, Trials } from '../../../fixes/trials/trials.ts';
import { type Rounds, runAll } from '../../../runner/rounds.ts';
import type { Scenario } from '../../../scenario/model.ts';

/** Plans the recovery of a scenario whose traffic and queues are guesses. Null if no plan recovers. */
export function* planAssumedRecovery(scenario: Scenario): Rounds<PlannedRecovery | null> {
  const [run] = yield* runAll([scenario]);
  const trials = new Trials(scenario, run!, createReader(scenario), RECOVERY_EFFORT);
  return (yield* toRounds(planRecovery(trials, () => '', 'queues'))).plan;
}
