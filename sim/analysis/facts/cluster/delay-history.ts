/** The delays that clients have asked of the delayed message plugin, and what each node did when they were over. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { delayBegan, delayEnded, delayMissed, delayOverdue } from '../../../world/records/delays.ts';

/** A period in which messages that one node had delayed were due for a queue. */
interface DuePeriod {
  readonly node: string;
  fromUs: number;
  untilUs: number;
  /** The record of why the node has lost them, or still had them at the end of the run; otherwise `NO_RECORD`. */
  readonly because: RecordNumber;
}

class QueueDelays {
  /** For each node, from the first message that it has sent to the queue to the last. */
  readonly sent: DuePeriod[] = [];
  readonly overdue: DuePeriod[] = [];
  /** From when the first lost message would have been due, until a message arrives after the last. */
  readonly missed: (DuePeriod & { lastDueUs: number })[] = [];
}

export class DelayHistory {
  private readonly leastUs = new Map<string, number>();
  private readonly byQueue = new Map<string, QueueDelays>();

  constructor(journal: Journal) {
    const open = (queue: number): QueueDelays =>
      getOrInsert(this.byQueue, journal.text(queue), () => new QueueDelays());
    journal.on(delayBegan, ({ publisher, delayUs }) => {
      const client = journal.text(publisher);
      this.leastUs.set(client, Math.min(delayUs, this.leastUs.get(client) ?? Infinity));
    });
    journal.on(delayEnded, ({ timeUs, queue, node }) => {
      const { sent, missed } = open(queue);
      const nodeEntry = sent.find((each) => each.node === journal.text(node));
      if (nodeEntry === undefined)
        sent.push({ node: journal.text(node), fromUs: timeUs, untilUs: timeUs, because: NO_RECORD });
      else nodeEntry.untilUs = timeUs;
      for (const each of missed) if (each.lastDueUs < timeUs) each.untilUs = Math.min(each.untilUs, timeUs);
    });
    journal.on(delayOverdue, ({ timeUs, queue, node, elapsedUs, because }) => {
      const { overdue } = open(queue);
      const overduePeriod = {
        node: journal.text(node),
        fromUs: timeUs - elapsedUs,
        untilUs: because === NO_RECORD ? timeUs : Infinity,
        because,
      };
      const last = overdue.at(-1);
      if (last?.node !== overduePeriod.node || overduePeriod.fromUs > last.untilUs)
        return void overdue.push(overduePeriod);
      last.fromUs = Math.min(last.fromUs, overduePeriod.fromUs);
      last.untilUs = Math.max(last.untilUs, overduePeriod.untilUs);
    });
    journal.on(delayMissed, ({ timeUs, queue, node, durationUs, because }) => {
      const { missed } = open(queue);
      const dueUs = timeUs + durationUs;
      const last = missed.at(-1);
      if (last?.because !== because || last.node !== journal.text(node))
        return void missed.push({
          node: journal.text(node),
          fromUs: dueUs,
          untilUs: Infinity,
          lastDueUs: dueUs,
          because,
        });
      last.fromUs = Math.min(last.fromUs, dueUs);
      last.lastDueUs = Math.max(last.lastDueUs, dueUs);
    });
  }

  /** The shortest delay of a client's messages; 0 if none was delayed. */
  findLeastUs(client: string): number {
    return this.leastUs.get(client) ?? 0;
  }

  /** Returns the delays of the messages for this queue. Undefined if no delayed message was meant for it. */
  find(queue: string): QueueDelays | undefined {
    return this.byQueue.get(queue);
  }
}
