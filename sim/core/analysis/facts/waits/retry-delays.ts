/** When a message that a consumer has rejected or copied into a delay queue is due for its next attempt. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { deadLetterRouted } from '../../../../model/world/records/messages.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import type { QueuePurposes } from '../jobs/queue-purposes.ts';
import type { Roles } from '../jobs/roles.ts';
import type { CopyAccount, QueueAccount } from '../messages/accounts.ts';
import type { Stays } from '../messages/stays.ts';

export class RetryDelays {
  /** By sequence number: when a rejected message entered its delay queue, or when it was due back. */
  private readonly timesUs = new Map<CopyAccount, Map<number, number>>();
  /** Infinity while it is not known. */
  private readonly ttlsUs = new Map<QueueAccount, number>();

  constructor(
    journal: Journal,
    private readonly jobs: JobAccounts,
    stays: Stays,
    private readonly roles: Roles,
    private readonly purposes: QueuePurposes,
  ) {
    const isConsumed = ({ queue }: CopyAccount): boolean => stays.possibleConsumers(queue.name).length > 0;
    journal.on(deadLetterRouted, ({ timeUs, publisher, sequence, queue, from, reason }) => {
      const source = jobs.accounts.copies(publisher, sequence, from, 'dead_letter_routed');
      const target = jobs.accounts.routedTo(source.publisher, queue);
      if (isConsumed(source)) {
        if (!isConsumed(target) && this.getTtlUs(target.queue) !== Infinity)
          this.set(target, sequence, timeUs);
        return;
      }
      const enteredUs = this.take(source, sequence) ?? this.findCopiedUs(source, sequence);
      if (enteredUs === undefined || journal.text(reason) !== 'expired') return;
      // The scenario does not show the TTL of a queue that a client declares. The quickest message does.
      const ttlUs = Math.min(this.getTtlUs(source.queue), timeUs - enteredUs);
      this.ttlsUs.set(source.queue, ttlUs);
      this.set(target, sequence, enteredUs + ttlUs);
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

  private getTtlUs(queue: QueueAccount): number {
    return getOrInsert(this.ttlsUs, queue, () => this.purposes.findTtlUs(queue.name));
  }

  /** A handler module can give each copy a delay of its own. */
  private findCopiedUs({ publisher }: CopyAccount, sequence: number): number | undefined {
    const { spec } = this.roles.get(publisher.workload.nameId);
    if (spec === null || !isSubscriber(spec) || spec.handlerModule !== undefined) return undefined;
    const isRetry =
      this.jobs.getPublisherJobs(publisher).continuations.get(sequence)?.followsSuccess === false;
    const sentUs = publisher.sendTimes.of(sequence);
    return isRetry && sentUs !== -1 ? sentUs : undefined;
  }
}
