/** Declares the inputs and the results of the search for the causes of waits. */
import type { Observation } from '../../../world/records/observation.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { UnansweredCalls } from '../../facts/messages/applications.ts';
import type { MessageMetrics, UnroutableSummary } from '../../result/result.ts';
import type { MeasuredWaitCause, MeasuredDisruption, MeasuredSharedCause } from '../../result/wait-cause.ts';
import type { TracedScenario } from '../evidence/traced-scenario.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import type { Reason } from '../evidence/explanation.ts';
import type { Reasons } from './reasons.ts';
import type { StatedWait } from './long-waits.ts';
import type { IdleLink, QueueLeftBehind, SpinningQueue, UnservedQueue } from './waits.ts';
import type { DeliveryWait } from '../../facts/waits/settle-waits.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { WaitStatement, UnsentMessages } from './wait-statement.ts';
import type { RouteFindings } from '../../facts/routes/judge-routes.ts';

export type ReasonIdentity = Pick<Reason, 'key' | 'ofAnyQueue' | 'hazard'>;

export interface WaitFacts {
  readonly scenario: TracedScenario;
  /** The state at the end; null if a limit ended the run early. */
  readonly observation: Observation | null;
  readonly routes: RouteFindings;
  readonly reasons: Reasons;
  /** What tells a reason from others. */
  readonly identify: (reason: WaitReason) => ReasonIdentity;
  readonly endUs: number;
  /**
   * The number of messages that no client received and that only one side of a split has, by the leader on that side.
   */
  readonly onOneSide: ReadonlyMap<string, number>;
  readonly getCounts: (queue: string) => MessageMetrics;
  readonly unserved: readonly UnservedQueue[];
  readonly spinning: readonly SpinningQueue[];
  readonly longWaits: readonly StatedWait[];
  readonly deliveryWaits: readonly DeliveryWait[];
  readonly replyWaits: readonly ClientWait[];
  /** By queue: when it had messages, and delivered none. */
  readonly deliveryPauses: ReadonlyMap<string, readonly ClientWait[]>;
  readonly idleLinks: readonly IdleLink[];
  readonly leftBehind: readonly QueueLeftBehind[];
  readonly unroutable: readonly UnroutableSummary[];
  /** True if any message of the run was routed to a queue. */
  readonly hasRouted: boolean;
  readonly unansweredCalls: (workload: Workload) => UnansweredCalls | null;
  /** True if all clients of a cluster have moved away. */
  readonly isDeserted: (cluster: string) => boolean;
}

interface StatedWaitCause extends Partial<Pick<MeasuredWaitCause, 'nodes' | 'queues' | 'messages'>> {
  readonly statement: WaitStatement;
  readonly reason: WaitReason | null;
  readonly waits: readonly ClientWait[];
}

export interface DisruptionDraft extends StatedWaitCause, Pick<MeasuredDisruption, 'kind'> {
  readonly fromUs: number;
  readonly untilUs?: number;
  readonly statesCrash?: boolean;
}

export interface WaitCauseDraft extends StatedWaitCause, Pick<MeasuredSharedCause, 'kind'> {
  readonly isAfterStop?: boolean;
  readonly isLoop?: boolean;
  readonly withoutBroker?: readonly string[];
  readonly unsent?: UnsentMessages | undefined;
  /** The reason of each client's own wait, the longest wait last. It may differ from the one that they share. */
  readonly ownReasons?: readonly (readonly [client: string, reason: WaitReason])[];
}

export type CauseDraft = DisruptionDraft | WaitCauseDraft;
