/**
 * Freezes and thaws a VM. Meanwhile it keeps the pending work of sockets and timers, and the list of processes with
 * work to do. After a thaw the VM itself runs at once. Its processes run a moment later, when the schedulers have
 * handled all overdue events.
 */
import type { Thawable } from '../../kernel/process-execution.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';

/**
 * Measured in `t08-freeze-*`: the first log line of a thawed node comes 10 to 12 ms after the thaw.
 */
const LAG_MEDIAN_US = 10_000;
const LAG_P99_US = 14_000;

export class VmSuspension {
  isFrozen = false;
  private caughtUp = true;
  private deferred: Thawable[] = [];
  private backlog: (() => void)[] = [];

  constructor(
    private readonly simulation: Simulation,
    private readonly node: string,
  ) {}

  /** True if the VM's processes run. */
  get processesRun(): boolean {
    return this.caughtUp && !this.isFrozen;
  }

  defer(process: Thawable): void {
    this.deferred.push(process);
  }

  whenRunning(action: () => void): void {
    if (this.isFrozen) this.backlog.push(action);
    else action();
  }

  freeze(): void {
    this.isFrozen = true;
  }

  /** Thaws the VM: first the pending work of sockets and timers runs, and a little later the processes. */
  thaw(): void {
    this.isFrozen = false;
    this.caughtUp = false;
    const { simulation } = this;
    const lagUs = simulation.random.stream(`thaw/${this.node}`).lognormalUs(LAG_MEDIAN_US, LAG_P99_US);
    simulation.after(lagUs, Priority.timer, () => this.catchUp());
    const backlog = this.backlog;
    this.backlog = [];
    for (const action of backlog) this.whenRunning(action);
  }

  private catchUp(): void {
    this.caughtUp = true;
    if (this.isFrozen) return;
    const deferred = this.deferred;
    this.deferred = [];
    for (const process of deferred) process.thaw();
  }

  /** Drops all pending work, because the VM is dead. */
  clear(): void {
    this.isFrozen = false;
    this.backlog = [];
    this.deferred = [];
  }
}
