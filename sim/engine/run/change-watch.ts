/**
 * The change watch observes the world whenever something has changed in the cluster, so that callers learn what each
 * node believed and when. It looks just after a record of a change, and three more times while the cluster is quiet:
 * changes in one node's metadata reach the tables of other nodes without a record. Looks do not change the run: their
 * events come last in their microsecond, and the limit on events does not count them. During long series of changes the
 * looks become rarer, so that their cost stays bounded.
 */
import type { RecordType } from '../../kernel/record-type.ts';
import { type EventHandle, Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import * as records from '../../world/records/cluster.ts';

const CHANGES: readonly RecordType[] = [
  records.nodedown,
  records.nodeup,
  records.rabbitDown,
  records.rabbitUp,
  records.nodeState,
  records.partitionDetected,
  records.autohealWinner,
  records.queueDeclared,
  records.queueDeleted,
  records.queuePromoted,
  records.queueRecovered,
  records.queueDown,
  records.queueUp,
  records.mirrorAdded,
  records.mirrorRemoved,
  records.mirrorSynchronised,
  records.memberAdded,
  records.memberRemoved,
  records.followerOnline,
  records.syncStarted,
  records.syncFinished,
  records.operator,
  // A step may stop or start a member of a quorum queue without any other record.
  records.faultBegan,
  records.faultEnded,
];

/** Times of the looks after the last change, as long as nothing else happens. */
const LOOKS_US = [5_000, 100_000, 1_000_000] as const;
/**
 * Number of looks after which the first look after a change is delayed by `PACE_US`. The delay grows by `PACE_US` with
 * each further such number.
 */
const LOOKS_AT_ONE_PACE = 128;
const PACE_US = 5_000;
/**
 * Number of queues, counted on every node, whose observation costs as much as one look. Twice as many count as two
 * looks.
 */
const QUEUES_A_LOOK = 100;

export class ChangeWatch {
  private changedUs = 0;
  private hasNews = false;
  private pending: EventHandle = 0;
  private looks = 0;
  /** Number of looks, weighted by the queues they saw (`QUEUES_A_LOOK`). */
  private effort = 0;

  /**
   * Calls `look` at once, and from then on after each change. `look` returns the number of queues it saw, counted once
   * per node.
   */
  constructor(
    private readonly simulation: Simulation,
    private readonly look: () => number,
  ) {
    look();
    for (const type of CHANGES) simulation.journal.on(type, () => this.changed());
  }

  /** Number of simulation events that were looks. */
  get events(): number {
    return this.looks;
  }

  private changed(): void {
    this.changedUs = this.simulation.nowUs;
    if (this.hasNews) return;
    this.hasNews = true;
    this.simulation.cancel(this.pending);
    this.wait(PACE_US * Math.floor(this.effort / LOOKS_AT_ONE_PACE));
  }

  private wait(us: number): void {
    this.pending = this.simulation.after(us, Priority.process, () => {
      this.hasNews = false;
      this.looks += 1;
      this.effort += Math.max(1, this.look() / QUEUES_A_LOOK);
      const sinceUs = this.simulation.nowUs - this.changedUs;
      const next = LOOKS_US.find((later) => later > sinceUs);
      if (next !== undefined) this.wait(next - sinceUs);
    });
  }
}
