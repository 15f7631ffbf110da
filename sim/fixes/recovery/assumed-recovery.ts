/** Plans only the recovery, as an experiment of a tool. It reads files, so pages cannot import it. */
import type { RecoveryPlan } from '../../analysis/result/recovery.ts';
import { type Rounds, runAll } from '../../runner/rounds.ts';
import type { Scenario } from '../../scenario/model.ts';
import { createReader } from '../edits/reread.ts';
import { toRounds, Trials } from '../trials/trials.ts';
import { planRecovery, RECOVERY_EFFORT } from './recover.ts';

/** Plans the recovery of a scenario whose traffic and queues are guesses. Null if no plan recovers. */
export function* planAssumedRecovery(scenario: Scenario): Rounds<RecoveryPlan | null> {
  const [run] = yield* runAll([scenario]);
  const trials = new Trials(scenario, run!, createReader(scenario), RECOVERY_EFFORT);
  return (yield* toRounds(planRecovery(trials, () => '', 'queues'))).repair?.first_step ?? null;
}
