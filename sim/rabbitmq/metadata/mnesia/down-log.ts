/**
 * The log of the nodes that Mnesia saw go down (`mnesia_down`). A node reads the log when it restarts and when it meets
 * one of those nodes again (CLU-10, CLU-12). An entry counts once it is on disk.
 */
import type { Vm } from '../../../world/erlang/vm.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import type { MnesiaDirectory } from './directory.ts';

/**
 * The time from a peer's death to its entry in the log, because the notice goes through four processes first. In
 * most runs of `t05-cut-near-detection`, it is over before the two sides reconnect.
 */
const LOG_DOWN_MEDIAN_US = 1_500;
const LOG_DOWN_P99_US = 6_000;

export class DownLog {
  /** Nodes that went down and whose entry is not yet on disk. */
  private readonly underWay = new Set<string>();

  constructor(
    private readonly vm: Vm,
    private readonly directory: MnesiaDirectory,
  ) {}

  /**
   * Adds a node to the log. The entry counts once it is flushed. A peer that asks at the moment of its reconnection may
   * ask too early; then only this node knows about the partition (`t08-freeze-master-autoheal`).
   */
  add(node: string): void {
    this.underWay.add(node);
    perform(this.write(node));
  }

  private *write(node: string): Task {
    const { vm, underWay, directory } = this;
    const noticeUs = vm.simulation.random
      .stream(`mnesia_down/${vm.node}`)
      .lognormalUs(LOG_DOWN_MEDIAN_US, LOG_DOWN_P99_US);
    yield* wait((noticed) => vm.simulation.after(noticeUs, Priority.timer, noticed));
    yield* wait((flushed) => vm.disk.sync(flushed));
    yield* wait((running) => vm.whenRunning(running));
    if (underWay.delete(node)) directory.downs.add(node);
  }

  /** Removes a node that is back and has introduced itself. */
  delete(node: string): void {
    this.directory.downs.delete(node);
    this.underWay.delete(node);
  }

  /** True if the node has an entry on disk. Other nodes are told only about such entries. */
  has(node: string): boolean {
    return this.directory.downs.has(node);
  }

  /** True if this node knows that the peer went down, with or without an entry on disk. */
  knows(node: string): boolean {
    return this.has(node) || this.underWay.has(node);
  }
}
