/** How publishers and RPC callers kept to their rates: when they sent nothing, and how long their outboxes took. */
import type { Journal } from '../../../kernel/journal.ts';
import { SECOND_US } from '../../../time.ts';
import { bulkPublished } from '../../../world/records/bulk.ts';
import { published, publishSkipped } from '../../../world/records/messages.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isOriginator, isPublisher } from '../../../scenario/workload-roles.ts';
import type { OutboxWait } from '../../result/outage.ts';
import type { Span } from '../cluster/spans.ts';
import type { Roles } from '../jobs/roles.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../messages/accounts.ts';
import type { GapSpan } from '../messages/gap-meter.ts';
import type { Timetable } from '../../../kernel/timetable.ts';
import type { Timetables } from '../messages/timetables.ts';

const PAUSES_MAX = 1_000;

class PublisherSchedule {
  private readonly pauses: GapSpan[] = [];
  private readonly hasOutbox: boolean;
  private sent = 0;
  private lastSentUs: number;
  private lastSkippedUs = -1;
  /** When the oldest message in the outbox was due, and the later turns that never got there. */
  private oldestUs: number;
  private readonly skipped: Span[] = [];
  private longestUs = 0;
  private latestUs = 0;
  /** The due time of the message since which the wait in the outbox has kept growing. */
  private growingSinceUs = 0;

  constructor(
    private readonly spec: Extract<Workload, { readonly kind: 'publish' | 'rpc' }>,
    private readonly timetable: Timetable,
  ) {
    this.hasOutbox = isPublisher(spec) && spec.buffer === 'outbox';
    this.lastSentUs = spec.startUs;
    this.oldestUs = spec.startUs;
  }

  send(timeUs: number): void {
    const wasConnecting = this.sent === 0 && timeUs - this.spec.startUs < LONG_WAIT_US;
    if (!wasConnecting) this.pauseUntil(this.lastSkippedUs > this.lastSentUs ? this.lastSkippedUs : timeUs);
    if (this.hasOutbox) this.leaveOutbox(timeUs);
    this.sendInBulk(timeUs, 1);
  }

  sendInBulk(timeUs: number, messages: number): void {
    this.lastSentUs = timeUs;
    this.sent += messages;
    this.oldestUs = this.timetable.shiftUs(this.oldestUs, messages);
  }

  skip(dueUs: number): void {
    this.lastSkippedUs = dueUs;
    if (!this.hasOutbox) return;
    const last = this.skipped.at(-1);
    const untilUs = this.timetable.shiftUs(dueUs, 1);
    if (last !== undefined && dueUs < this.addHalfTurn(last.untilUs)) last.untilUs = untilUs;
    else this.skipped.push({ fromUs: dueUs, untilUs });
  }

  /** Call once. Returns the periods in which messages were due, and none was sent. */
  close(endUs: number): readonly GapSpan[] {
    const { startUs, stopUs, messages } = this.spec;
    const planned = messages ?? Infinity;
    const lastUs = Math.min(endUs, stopUs ?? endUs);
    const untilUs =
      this.timetable.countBefore(lastUs) > planned ? this.timetable.shiftUs(startUs, planned) : lastUs;
    if (this.sent < planned) this.pauseUntil(this.timetable.shiftUs(untilUs, -1));
    this.passSkipped();
    if (this.hasOutbox && this.addHalfTurn(this.oldestUs) < untilUs)
      this.longestUs = Math.max(this.longestUs, endUs - this.oldestUs);
    return this.pauses;
  }

  describeOutbox(client: string): readonly OutboxWait[] {
    if (this.longestUs < SHORT_WAIT_US) return [];
    // After an outage, the wait jumps once and then falls.
    const hasKeptGrowing =
      this.latestUs >= LONG_WAIT_US &&
      this.oldestUs > this.timetable.shiftUs(this.growingSinceUs, 2) + SHORT_WAIT_US;
    return [{ client, seconds: Math.round(this.longestUs) / SECOND_US, growing: hasKeptGrowing }];
  }

  /** Due times are rounded, so two of them are compared with half a turn to spare. */
  private addHalfTurn(dueUs: number): number {
    return (dueUs + this.timetable.shiftUs(dueUs, 1)) / 2;
  }

  private pauseUntil(untilUs: number): void {
    const fromUs = Math.min(this.timetable.shiftUs(this.lastSentUs, 1), untilUs);
    const hasSkipped = this.lastSkippedUs > this.lastSentUs;
    if ((hasSkipped || untilUs - fromUs >= SHORT_WAIT_US / 2) && this.pauses.length < PAUSES_MAX)
      this.pauses.push({ fromUs: Math.round(fromUs), untilUs: Math.round(untilUs) });
  }

  private leaveOutbox(timeUs: number): void {
    this.passSkipped();
    const waitUs = timeUs - this.oldestUs;
    // Confirms free several places of a window at once, so the wait may dip while it grows.
    if (waitUs < SHORT_WAIT_US || waitUs < this.latestUs - SHORT_WAIT_US) {
      this.growingSinceUs = this.oldestUs;
      this.latestUs = waitUs;
    } else this.latestUs = Math.max(this.latestUs, waitUs);
    this.longestUs = Math.max(this.longestUs, waitUs);
  }

  private passSkipped(): void {
    while (this.skipped.length > 0 && this.skipped[0]!.fromUs < this.addHalfTurn(this.oldestUs))
      this.oldestUs = Math.max(this.oldestUs, this.skipped.shift()!.untilUs);
  }
}

export class PublisherPace {
  /** By interned client name. */
  private readonly schedules = new Map<number, PublisherSchedule | null>();

  constructor(
    private readonly journal: Journal,
    private readonly roles: Roles,
    private readonly timetables: Timetables,
  ) {
    journal.on(published, ({ timeUs, workload, attempt }) => {
      if (attempt === 1) this.getSchedule(workload)?.send(timeUs);
    });
    journal.on(bulkPublished, ({ timeUs, workload, messages }) =>
      this.getSchedule(workload)?.sendInBulk(timeUs, messages),
    );
    journal.on(publishSkipped, ({ timeUs, workload, durationUs }) =>
      this.getSchedule(workload)?.skip(timeUs - durationUs),
    );
  }

  /** Call once. `pauses` are by client. */
  close(endUs: number): {
    readonly pauses: ReadonlyMap<string, readonly GapSpan[]>;
    readonly outboxWaits: readonly OutboxWait[];
  } {
    const pauses = new Map<string, readonly GapSpan[]>();
    const outboxWaits: OutboxWait[] = [];
    for (const [id, schedule] of this.schedules) {
      if (schedule === null) continue;
      const client = this.journal.text(id);
      pauses.set(client, schedule.close(endUs));
      outboxWaits.push(...schedule.describeOutbox(client));
    }
    return { pauses, outboxWaits: outboxWaits.toSorted((a, b) => b.seconds - a.seconds) };
  }

  private getSchedule(client: number): PublisherSchedule | null {
    let schedule = this.schedules.get(client);
    if (schedule === undefined) {
      const { spec } = this.roles.get(client);
      const timetable = this.timetables.get(this.journal.text(client));
      schedule = timetable && spec && isOriginator(spec) ? new PublisherSchedule(spec, timetable) : null;
      this.schedules.set(client, schedule);
    }
    return schedule;
  }
}
