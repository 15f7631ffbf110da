/**
 * Declares what the engine hands to the analysis besides the journal. `Experiment` in the engine describes each field.
 */
import type { MetQuestion } from '../../catalog/clients/handling-questions.ts';
import type { Coverage } from '../../kernel/coverage.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { LinkSaturation } from '../../world/records/link-saturation.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { LateBacklog, PendingWork, UnsettledEnd } from '../../world/records/pending-change.ts';
import type { NodeResources, ResourceSeries } from '../../world/records/resource-metrics.ts';
import type { CommandLine } from '../../scenario/chaos/target.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import type { LimitName } from '../../scenario/results.ts';
import type { FastForwardSummary } from '../result/result.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';

export interface PerformedChaos {
  readonly chaos: readonly ChaosRow[];
  /** The rows that have happened, by the number of their step. */
  readonly rowsOfSteps: ReadonlyMap<number, ChaosRow>;
  readonly steps: readonly PerformedStep[];
  readonly drawnSteps: readonly {
    readonly line: number;
    readonly atUs: number;
    readonly forUs: number;
    readonly action: ChaosAction;
  }[];
}

export interface EndedRun extends PerformedChaos {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly journal: Journal;
  readonly traceHash: string;
  readonly coverage: Coverage;
  readonly events: number;
  readonly limitReached: LimitName | null;
  readonly durationUs: number;
  readonly endUs: number;
  readonly unsettled: UnsettledEnd | null;
  readonly pendingWork: PendingWork | undefined;
  readonly lateBacklog: LateBacklog | null;
  readonly assumedTimeouts: readonly string[];
  readonly metQuestions: readonly MetQuestion[];
  readonly saturations: readonly LinkSaturation[];
  readonly observations: readonly Observation[];
  readonly unmetRows: readonly ChaosRow[];
  readonly skippedSteps: readonly {
    readonly row: ChaosRow;
    readonly timeUs: number;
    readonly needed: string;
    readonly found: string;
  }[];
  readonly commandLines: readonly CommandLine[];
  readonly resources: Readonly<Record<string, NodeResources>>;
  readonly resourceSeries: ResourceSeries | undefined;
  readonly fastForward: FastForwardSummary | undefined;
}
