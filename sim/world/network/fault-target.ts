/** How a step of a scenario acts on hosts and links. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { ObservedNodeState } from '../records/observation.ts';
import type { StepReport } from '../records/step-report.ts';

/** The step of `chaos` that causes a fault. */
export interface Step {
  /** Number of the journal record for the step. It distinguishes the faults of several steps on one link. */
  readonly because: RecordNumber;
  /** Called when the effect of a lasting step has ended, for any reason. */
  readonly ended: () => void;
}

export interface ReportingStep extends Step {
  /** The latest report counts. A step that reports nothing took effect. */
  readonly report: (report: StepReport) => void;
}

/** A fault that lasts until it is ended. */
export interface Lasting {
  end(): void;
}

/** The process of a node or proxy, with its host. A fault on a process that does not run has no effect. */
export interface TargetHost {
  /** Absent on a real cluster, where it is not known. */
  readonly state?: ObservedNodeState;
  /** Kills the process at once. The host's kernel resets its connections. */
  kill(): void;
  /** Turns the host off. Its peers get no notice. */
  powerOff(): void;
  freeze(): void;
  unfreeze(): void;
  /** A simulated node calls `booted` at the end of its boot. Other hosts never do. */
  start(booted?: (error: string | null) => void): void;
}

/** The error of a start that finds the node up. */
export const ALREADY_RUNNING = 'already running';

export type DirectedLink = readonly [from: string, to: string];
