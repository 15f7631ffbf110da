/** Declares how the run of a scenario ended, which the engine hands to the analysis. Times count from its start. */
import type { RecordNumber } from '../kernel/record-values.ts';
import type { MetQuestion } from '../catalog/clients/handling-questions.ts';
import type { Coverage } from '../kernel/coverage.ts';
import type { LinkSaturation } from '../world/records/link-saturation.ts';
import type { Observation } from '../world/records/observation.ts';
import type { LateBacklog, PendingWork, UnsettledEnd } from '../world/records/pending-change.ts';
import type { CommandLine } from './chaos/target.ts';
import type { ChaosAction } from './chaos/actions.ts';
import type { ChaosRow } from './model.ts';
import type { LimitName } from './results.ts';
import type { PerformedStep } from './chaos/row-model.ts';

export interface PerformedChaos {
  /** The rows of `chaos` that were neither unmet nor skipped, with the nodes that the run found for their roles. */
  readonly chaos: readonly ChaosRow[];
  /** The rows that have happened, by the number of their step in the history. */
  readonly rowsOfSteps: ReadonlyMap<RecordNumber, ChaosRow>;
  /** The steps that have run, each with its outcome. */
  readonly steps: readonly PerformedStep[];
  /** The steps that the nemesis chose at random. */
  readonly drawnSteps: readonly {
    readonly line: number;
    readonly atUs: number;
    readonly forUs: number;
    readonly action: ChaosAction;
  }[];
}

/** The times of a run, its observations, and how it ended. */
export interface RunEnding extends PerformedChaos {
  readonly coverage: Coverage;
  /** The number of executed events, without observations. It measures the cost of the run. */
  readonly events: number;
  /** The limit that ended the run early; null if the run came to its end. */
  readonly limitReached: LimitName | null;
  /** The queues at the moment when the run ran out of memory. */
  readonly queuesAtLimit?: Observation['queues'];
  /** The time until the workloads were closed, or until a limit ended the run. */
  readonly durationUs: number;
  /** The time at which the run ended, after the drain. */
  readonly endUs: number;
  /** What was still changing when the workloads were closed; null if the run was quiet, or hit a limit. */
  readonly unsettled: UnsettledEnd | null;
  /** What more time would do for the messages that still wait; undefined if the run did not settle to its end. */
  readonly pendingWork: PendingWork | undefined;
  /** The backlog for which the run went on beyond its planned end; null if there was none. */
  readonly lateBacklog: LateBacklog | null;
  /** The workloads that gave up an attempt to connect at the default client's limit. */
  readonly assumedTimeouts: readonly string[];
  /** The questions about a client library's handling of messages that came up, and so affected the result. */
  readonly metQuestions: readonly MetQuestion[];
  readonly saturations: readonly LinkSaturation[];
  /** Snapshots of the cluster in time order. The last one shows the end, if the run came that far. */
  readonly observations: readonly Observation[];
  /** The rows of `chaos` that waited for an event which never happened. */
  readonly unmetRows: readonly ChaosRow[];
  /** The steps that did not run, because no node had their role, or several did. */
  readonly skippedSteps: readonly {
    readonly row: ChaosRow;
    readonly timeUs: number;
    /** What the step needs, such as `one leader of queue "orders"`, and what there was instead. */
    readonly needed: string;
    readonly found: string;
  }[];
  readonly commandLines: readonly CommandLine[];
}
