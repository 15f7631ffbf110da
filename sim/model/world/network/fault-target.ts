/** How a step of a scenario acts on hosts and links. */

/** The step of `chaos` that causes a fault. */
export interface Step {
  /** Number of the journal record for the step. It distinguishes the faults of several steps on one link. */
  readonly because: number;
  /** Called when the effect of a lasting step has ended, for any reason. */
  readonly ended: () => void;
}

/** A fault that lasts until it is ended. */
export interface Lasting {
  end(): void;
}

/** The process of a node or proxy, with its host. A fault on a process that does not run has no effect. */
export interface TargetHost {
  /** Kills the process at once. The host's kernel resets its connections. */
  kill(): void;
  /** Turns the host off. Its peers get no notice. */
  powerOff(): void;
  freeze(): void;
  unfreeze(): void;
  start(): void;
}

export type DirectedLink = readonly [from: string, to: string];
