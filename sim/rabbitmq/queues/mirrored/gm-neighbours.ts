/** The two neighbours of a ring process: monitors on them, and all messages to them. */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { MonitorRef } from '../../../world/erlang/message.ts';
import type { RingView } from './gm-group.ts';
import type { ActivityEntry, Members } from './gm-members.ts';
import type { AddOnRight, GmMailbox, GmPid, RingMessage } from './gm-messages.ts';

const ACTIVITY_OVERHEAD_BYTES = 200;
/**
 * Processor time to send or pass on one activity, and for each instruction in it. Under load this cost makes a busy
 * ring carry several broadcasts in one activity.
 */
const ACTIVITY_COST_US = 50;
const INSTRUCTION_COST_US = 1;

interface Neighbour {
  readonly pid: GmPid;
  readonly monitor: MonitorRef | undefined;
}

export class GmNeighbours {
  private leftOne: Neighbour;
  private rightOne: Neighbour;

  constructor(private readonly self: ErlangProcess<GmMailbox, AddOnRight>) {
    this.leftOne = { pid: self.pid, monitor: undefined };
    this.rightOne = this.leftOne;
  }

  get left(): GmPid {
    return this.leftOne.pid;
  }

  /** True if the ring has no other member. */
  get isAlone(): boolean {
    return this.rightOne.pid === this.self.pid;
  }

  /** The neighbour that this monitor belongs to; undefined if it is no longer a neighbour. */
  monitoredBy(ref: MonitorRef): GmPid | undefined {
    return [this.leftOne, this.rightOne].find((neighbour) => neighbour.monitor === ref)?.pid;
  }

  /** Takes the neighbours from the view. Returns true if the right neighbour is new and is another process. */
  follow(view: RingView): boolean {
    const member = view.members.get(this.self.pid)!;
    const oldRight = this.rightOne;
    this.leftOne = this.ensure(view, this.leftOne, member.left);
    this.rightOne = this.ensure(view, oldRight, member.right);
    return this.rightOne !== oldRight && !this.isAlone;
  }

  /** Sends an activity to the right neighbour. Returns the processor time that this takes. */
  sendActivity(view: RingView, entries: readonly ActivityEntry[]): number {
    let bytes = ACTIVITY_OVERHEAD_BYTES;
    let instructions = 0;
    for (const entry of entries) {
      for (const batch of entry.publications) {
        bytes += batch.bytes;
        instructions += batch.instructions.length;
      }
    }
    const { version } = view;
    const left = this.self.pid;
    this.tell(this.rightOne.pid, { type: '$gm', version, kind: 'activity', left, entries }, bytes);
    return ACTIVITY_COST_US + instructions * INSTRUCTION_COST_US;
  }

  /**
   * Sends a member the state of all publications that are not acknowledged: the right neighbour, or a newcomer that is
   * not a neighbour yet. `members` is a copy that is never changed.
   */
  sendCatchUp(view: RingView, members: Members, to = this.rightOne.pid): void {
    let bytes = ACTIVITY_OVERHEAD_BYTES;
    for (const member of members.values()) for (const batch of member.pending) bytes += batch.bytes;
    const { version } = view;
    this.tell(to, { type: '$gm', version, kind: 'catchup', left: this.self.pid, members }, bytes);
  }

  private tell(to: GmPid, message: RingMessage, bytes?: number): void {
    this.self.send(to, message, bytes);
  }

  private ensure(view: RingView, present: Neighbour, wanted: GmPid): Neighbour {
    const { self } = this;
    if (present.pid === wanted) return present;
    const check = { type: '$gm', version: view.version, kind: 'check_neighbours' } as const;
    if (present.monitor !== undefined) {
      self.demonitor(present.monitor);
      this.tell(present.pid, check);
    }
    if (wanted === self.pid) return { pid: wanted, monitor: undefined };
    this.tell(wanted, check);
    return { pid: wanted, monitor: self.monitor(wanted) };
  }
}
