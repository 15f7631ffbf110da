/** Ends a run when it is quiet, or says what was still changing when it had to end. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Scenario } from '../../../scenario/model.ts';
import {
  computePlannedEndUs,
  computePlannedBusyUs,
  SETTLE_CAP_US,
} from '../../../scenario/queries/planned-size.ts';
import type {
  LateBacklog,
  PendingChange,
  PendingWork,
  UnsettledEnd,
} from '../../../world/records/pending-change.ts';
import type { Schedule } from '../schedule.ts';
import type { AwaitedChange } from './backlog-watch.ts';
import { LOOK_INTERVAL_US, type QuietWatch } from './quiet-watch.ts';

/** The looks before the planned end, which show whether backlogs are moving. */
const EARLY_LOOKS = 4;

export class Settling {
  /** Null unless the run has ended while it was still changing. */
  unsettled: UnsettledEnd | null = null;
  /** Undefined until the run has ended. */
  pendingWork: PendingWork | undefined;

  /** The queue whose backlog kept the run going longest; null if none did. */
  lateBacklog: LateBacklog | null = null;
  private plannedUs: number | null = null;
  private readonly shrinkingSinceUs = new Map<string, number>();

  constructor(
    private readonly scenario: Scenario,
    private readonly schedule: Schedule,
    private readonly watch: QuietWatch,
  ) {}

  /** The time of the next look after `nowUs`. The last one is at the end. */
  findNextLookUs(nowUs: number): number {
    const { endUs } = this.schedule;
    const looksLeft = Math.min(EARLY_LOOKS, Math.ceil((endUs - nowUs) / LOOK_INTERVAL_US) - 1);
    return endUs - looksLeft * LOOK_INTERVAL_US;
  }

  /** Looks at the run, and moves its end if that has come too early. Without `hasRoom`, a limit is near. */
  look(nowUs: number, hasRoom: boolean): void {
    const { scenario, schedule } = this;
    const awaited = this.watch.look(nowUs, schedule.settlingFromUs);
    if (nowUs < schedule.endUs) return;
    this.noteBacklogs(awaited, nowUs);
    const busyUs = Math.max(
      schedule.settlingFromUs,
      computePlannedBusyUs(scenario),
      awaited.some(({ kind }) => kind === 'publishing') ? nowUs : 0,
      this.watch.countedRetryUs,
      this.watch.synchronisingUs,
    );
    const capUs = busyUs + SETTLE_CAP_US + this.watch.longTaskUs;
    const isOpen = scenario.settlesUntilQuiet === true;
    const isWorthWaiting = awaited.some(
      ({ kind, untilUs }) => (kind !== 'timeout' && kind !== 'delay') || untilUs <= capUs,
    );
    if (isOpen && isWorthWaiting && hasRoom && nowUs < capUs)
      return schedule.extendTo(nowUs + LOOK_INTERVAL_US);
    this.pendingWork = this.watch.describeWork(awaited, nowUs);
    // A short `settle` always ends soon after a change, which is no news.
    const pending = new Map<string, PendingChange>();
    for (const { kind, subject } of awaited)
      if (isOpen || kind !== 'cluster') pending.set(`${kind} ${subject}`, { kind, subject });
    this.unsettled =
      pending.size === 0 ? null : { ended_by: isOpen ? 'cap' : 'settle', pending: [...pending.values()] };
  }

  private noteBacklogs(awaited: readonly AwaitedChange[], nowUs: number): void {
    const plannedUs = (this.plannedUs ??= Math.max(nowUs, computePlannedEndUs(this.scenario)));
    for (const { kind, subject: queue, hasShrunk } of awaited) {
      if (kind !== 'backlog' || hasShrunk !== true) continue;
      const drainedForUs = nowUs - getOrInsert(this.shrinkingSinceUs, queue, () => nowUs);
      if (drainedForUs > (this.lateBacklog?.drainedForUs ?? 0))
        this.lateBacklog = { queue, drainedForUs, plannedUs };
    }
  }
}
