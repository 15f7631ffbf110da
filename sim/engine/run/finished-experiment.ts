/** What a run leaves besides its journal: its times, its observations and how it ended. */
import type { MetQuestion } from '../../catalog/clients/handling-questions.ts';
import type { Coverage } from '../../kernel/coverage.ts';
import type { Simulation } from '../../kernel/virtual-clock.ts';
import type { LinkSaturation } from '../../world/records/link-saturation.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { LateBacklog, PendingWork, UnsettledEnd } from '../../world/records/pending-change.ts';
import type { ChaosRow } from '../../scenario/model.ts';
import type { LimitName } from '../../scenario/results.ts';
import type { CommandLine } from '../../scenario/chaos/target.ts';
import type { DrawnStep, SkippedStep } from './chaos.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';

export interface Experiment {
  readonly simulation: Simulation;
  readonly coverage: Coverage;
  /** Number of executed events, without looks at the world: a measure of the work. */
  readonly events: number;
  /** The simulation's time at time 0 of the scenario. Times in the journal count from there. */
  readonly originUs: number;
  /** The limit that ended the run; null when the run came to its end. */
  readonly limitReached: LimitName | null;
  /**
   * Time from the start of the scenario to the closing of the workloads, or to the limit that ended the run earlier.
   */
  readonly durationUs: number;
  /** Times from the start of the scenario; null when the run did not come that far. */
  readonly settlingFromUs: number | null;
  readonly drainFromUs: number | null;
  readonly endUs: number;
  /** What was still changing when the workloads were closed; null if the run was quiet, or hit a limit. */
  readonly unsettled: UnsettledEnd | null;
  /** Undefined if the run did not settle to its end. */
  readonly pendingWork: PendingWork | undefined;
  readonly lateBacklog: LateBacklog | null;
  /** The workloads that gave up an attempt to connect at the default client's limit. */
  readonly assumedTimeouts: readonly string[];
  readonly metQuestions: readonly MetQuestion[];
  /** In the time of the scenario. */
  readonly saturations: readonly LinkSaturation[];
  /** Observations in time order. The last one shows the end, if the run came that far. */
  readonly observations: readonly Observation[];
  /** Rows of `chaos` whose event never happened. */
  readonly unmetRows: readonly ChaosRow[];
  readonly skippedSteps: readonly SkippedStep[];
  /** The other rows of `chaos`, with the nodes that the run found for their roles. */
  readonly chaos: readonly ChaosRow[];
  /** The rows of `chaos` that have happened, by the number of their step in the history. */
  readonly rowsOfSteps: ReadonlyMap<number, ChaosRow>;
  /** The steps that have run, each with its outcome. */
  readonly steps: readonly PerformedStep[];
  readonly drawnSteps: readonly DrawnStep[];
  readonly commandLines: readonly CommandLine[];
}
