/** What the caller of an experiment can choose, and the moments at which it is called back. */
import type { Simulation } from '../../kernel/virtual-clock.ts';
import type { NodePair } from '../../scenario/model.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { FastForwardPlan } from './fast-forward/fast-forward.ts';
import type { CreateCluster } from './world.ts';

export interface ExperimentOptions {
  readonly seed: number;
  readonly createCluster: CreateCluster;
  /** True: nodes count what their clients do, for their metrics. The run stays the same. */
  readonly countsMetrics?: boolean;
  /** True: the run counts as a rehearsal without stages, and so ends with an inventory. The run stays the same. */
  readonly takesInventory?: boolean;
  /** True: memory and disk are kept over time. The run stays the same. */
  readonly keepsResourceSeries?: boolean;
  /** Absent: every message is simulated. Otherwise the caller must check `fastForward.surprisesUs` at the end. */
  readonly fastForward?: FastForwardPlan | undefined;
  /** True: the constructor leaves forming the cluster to `formOn`, because that takes seconds for a large one. */
  readonly formsInSlices?: boolean;
  /** Asked between slices. True ends the run as a limit does. */
  readonly isOutOfMemory?: (() => boolean) | undefined;
  /** Called before the first event, so that the caller can subscribe to the journal. */
  prepare?(simulation: Simulation): void;
  /** Called when a stage of a rehearsal begins. */
  readonly onStage?: ((timeUs: number) => void) | undefined;
  /** Called when the workloads have ended, before their clients are closed. */
  closing?(): void;
  /** Called from time to time during the run. `timeUs` counts from the start of the scenario. */
  progress?(timeUs: number, eventsExecuted: number): void;
  /** Called when the cluster may have changed, with an observation of the cluster at that time, without clients. */
  changed?(observation: Observation & { readonly timeUs: number }): void;
  /** Called when the link between two hosts is cut or works again. `timeUs` counts from the start of the scenario. */
  linkChanged?(timeUs: number, between: NodePair, isCut: boolean, isOfAllClients: boolean): void;
}
