/** Options and result of one run: one scenario with one seed. Types only. */
import type { RunFlows } from '../analysis/result/flows.ts';
import type { History } from '../analysis/facts/cluster/history.ts';
import type { RehearsalOutcome } from '../scenario/rehearsal.ts';
import type { Journal } from '../kernel/journal.ts';
import type { ResourceSeries } from '../world/records/resource-metrics.ts';
import type { MessageMetrics } from '../analysis/result/result.ts';
import type { SubscriberWait } from '../analysis/causes/waits/subscriber-waits.ts';
import type { OutcomeRow } from '../analysis/result/outcome-rows.ts';
import type { OutcomeSeries } from '../analysis/result/job-outcomes.ts';
import type { PilotStages } from '../analysis/result/message-stage.ts';
import type { JudgedRun } from '../analysis/checks/expectations.ts';
import type { RunAnalysis } from '../analysis/analyse-run.ts';
import type { CheckJudgements } from '../analysis/reach-verdict.ts';

export interface SimulateOptions {
  /** Seed, a safe integer; the scenario's own seed if absent. */
  readonly seed?: number;
  /** Computes steady traffic in bulk; the scenario's `fast_forward` if absent. */
  readonly fastForward?: boolean;
  /** Collects the data that only a report shows, too. */
  readonly forReport?: boolean;
  /** Receives the journal as NDJSON, one line per call, line feed included. */
  readonly onTraceLine?: (line: string) => void;
  /** Called now and then during the run, with its virtual time. */
  readonly onProgress?: (timeUs: number) => void;
}

export type RunPhase = 'forming' | 'draining';

/** Further options, for Watership's own code only. */
export interface RunOptions extends SimulateOptions {
  /** Called with the journal and the history before the first record is written. Listeners must not intern words. */
  readonly onJournal?: (journal: Journal, history: History) => void;
  /**
   * The report is for a user who changes the experiment and watches the effect. It has only the beginning of each
   * message's life.
   */
  readonly isSketch?: boolean;
  /**
   * The experiment was changed after its `expect` was written. Expectations are judged, but the verdict does not
   * mention them.
   */
  readonly isChanged?: boolean;
  /** Called now and then in the phases that `onProgress` does not cover, with the work that is done and planned. */
  readonly onPhase?: (phase: RunPhase, done: number, total: number) => void;
  /** Called when a stage of a rehearsal begins. */
  readonly onStage?: (timeUs: number) => void;
  /** For a run in slices: called once when it is interrupted, before the analysis, which can take seconds. */
  readonly onInterrupted?: (timeUs: number, messages: MessageMetrics) => void;
  /** For a run in slices: awaited now and then while a large cluster forms. It rejects to abandon the run. */
  readonly checkpoint?: () => Promise<unknown>;
  /** Collects `rehearsal`, so that a recovery need not repeat the run for its inventory. The run stays the same. */
  readonly takesInventory?: boolean;
  /** Asked now and then. True ends the run as a limit does. */
  readonly isOutOfMemory?: () => boolean;
  /** The caller adds clients or steps, so that the seed alone does not repeat the run. */
  readonly hasOutsideInputs?: boolean;
  /** The caller forms the cluster, with `formOn`. */
  readonly formsInSlices?: boolean;
  /** Does each step of a run in slices, from forming the cluster to the analysis. It may abandon one and throw. */
  readonly guardStep?: <Result>(work: () => Result) => Result;
  /** Nodes count what their clients do, for their metrics. The run stays the same. */
  readonly countsMetrics?: boolean;
  /** Collects `resourceSeries`, even without a report. The run stays the same. */
  readonly keepsResourceSeries?: boolean;
}

/** Run of one scenario with one seed, judged by the expectations that hold for every seed. It has no sentence. */
export interface AnalysedRun extends RunAnalysis {
  /** Which consumers got which routing keys. */
  readonly flows?: RunFlows;
  /** Only of Watership's own rehearsals of a recovery, and with `takesInventory`. */
  readonly rehearsal?: RehearsalOutcome;
  /** Only of the pilot runs of a check. */
  readonly stages?: PilotStages;
  /** Number of events that the engine executed. This measure of work is the same on every machine. */
  readonly events: number;
  readonly judgement: JudgedRun;
  /** For the search for a fix, whose goal is the check. */
  readonly check?: CheckJudgements;
}

/** What became of each message for each subscriber. The rows are made as they are read, as often as you like. */
export interface RunOutcomes extends Iterable<OutcomeRow> {
  readonly series: OutcomeSeries;
  /** The longest wait of each subscriber that had to wait. */
  readonly waits: readonly SubscriberWait[];
}

/** What a run of this process has besides. It cannot be sent to another process. */
export interface RunRecords {
  readonly outcomes: RunOutcomes;
  /** The nodes, queues, faults and clients of the cluster over time. */
  readonly history: History;
  /** Memory and disk of each node over time. Only collected with `forReport` or `keepsResourceSeries`. */
  readonly resourceSeries?: ResourceSeries;
}
