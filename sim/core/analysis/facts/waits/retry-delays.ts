/** When a message that a consumer has rejected or copied into a delay queue is due for its next attempt. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { deadLetterRouted } from '../../../../model/world/records/messages.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import type { QueuePurposes } from '../jobs/queue-purposes.ts';
import type { CopyAccount, QueueAccount } from '../messages/accounts.ts';
import type { Stays } from '../messages/stays.ts';
import type { MessageTtls } from './message-ttls.ts';

export class RetryDelays {
  /** By sequence number: when a rejected message entered its delay queue, or when it was due back. */
  private readonly timesUs = new Map<CopyAccount, Map<number, number>>();
  private readonly delays = new Map<QueueAccount, boolean>();

  constructor(
    journal: Journal,
    private readonly jobs: JobAccounts,
    stays: Stays,
    private readonly purposes: QueuePurposes,
    ttls: MessageTtls,
  ) {
    const isConsumed = ({ queue }: CopyAccount): boolean => stays.possibleConsumers(queue.name).length > 0;
    journal.on(deadLetterRouted, ({ timeUs, publisher, sequence, queue, from, reason }) => {
      const source = jobs.accounts.copies(publisher, sequence, from, 'dead_letter_routed');
      const target = jobs.accounts.routedTo(source.publisher, queue);
      if (isConsumed(source)) {
        if (!isConsumed(target) && this.isDelay(target.queue)) this.set(target, sequence, timeUs);
        return;
      }
      const enteredUs = this.take(source, sequence) ?? this.findCopiedUs(source, sequence);
      if (enteredUs === undefined || journal.text(reason) !== 'expired') return;
      if (isConsumed(target) || this.isDelay(target.queue))
        this.set(target, sequence, Math.min(timeUs, enteredUs + ttls.findUs(source, sequence)));
    });
  }

  /** Call at a delivery, for the time at which it was due. Undefined if it is no delayed retry. */
  take(copies: CopyAccount, sequence: number): number | undefined {
    const timesUs = this.timesUs.get(copies);
    const timeUs = timesUs?.get(sequence);
    timesUs?.delete(sequence);
    return timeUs;
  }

  private set(copies: CopyAccount, sequence: number, timeUs: number): void {
    getOrInsert(this.timesUs, copies, () => new Map<number, number>()).set(sequence, timeUs);
  }

  /** Nothing comes back from any other queue without consumers, so its messages need no entries. */
  private isDelay(queue: QueueAccount): boolean {
    return getOrInsert(this.delays, queue, () => this.purposes.expiresOnward(queue.name));
  }

  private findCopiedUs({ publisher }: CopyAccount, sequence: number): number | undefined {
    const isRetry =
      this.jobs.getPublisherJobs(publisher).continuations.get(sequence)?.followsSuccess === false;
    const sentUs = publisher.sendTimes.of(sequence);
    return isRetry && sentUs !== -1 ? sentUs : undefined;
  }
}
