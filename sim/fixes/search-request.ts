/** Declares the options of the search for a fix. */
import type { CriticalRisks } from '../runs/setup-risks.ts';
import type { Scenario } from '../scenario/model.ts';
import type { AdviceOptions } from './advice/advice-options.ts';
import type { MadeTrials, SearchProgress } from './trials/trials.ts';
import type { Change } from './edits/change.ts';
import type { SearchGoalName } from './search/goals.ts';
import type { PlannedRecovery } from './recovery/plan.ts';

export interface FixSearchOptions extends AdviceOptions {
  /** `damage` stops once the problem is fixed, like `run` without `--harden`. The default is `hardening`. */
  readonly goal?: SearchGoalName | undefined;
  /** For Watership's own `test`: the earlier values of the settings that have changed since a baseline. */
  readonly undo?: readonly Change[] | undefined;
  /** If true, what only ends this outage, such as starting a node, is not tried. */
  readonly onlyPrevention?: boolean | undefined;
  /** Gets the way out of a bad ending, before the search for a fix begins. */
  readonly onRecovery?: ((plan: PlannedRecovery) => void) | undefined;
  /** Called before each run. */
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
  /** The share of the usual budget of trials; 1 if absent. */
  readonly effort?: number | undefined;
  /** The most runs with other seeds and fault lengths; by default as many as the size of the scenario allows. */
  readonly variationsMax?: number | undefined;
  /** For Watership's own cache. The search adds its runs. */
  readonly madeTrials?: MadeTrials | undefined;
  /** For Watership's own features: the rules of `audit`, so that no fix brings a new finding. */
  readonly listFindings?: ((scenario: Scenario) => CriticalRisks) | undefined;
}
