/** Counts the messages that were processed after a later message of their publisher. */
import type { CopyAccount } from '../messages/accounts.ts';
import type { JobAccounts, JobBook } from './job-accounts.ts';

export class ProcessingOrder {
  /** The counts that the latest success has raised, so that `withdraw` can undo it. */
  private counted: readonly CopyAccount['queue']['counts'][] = [];

  constructor(private readonly jobs: JobAccounts) {}

  /** Notes that a client processed a message. Only a job's first success counts, because a later one is a duplicate. */
  add(copies: CopyAccount, book: JobBook, client: number, sequence: number, isFirst: boolean): void {
    if (this.counted.length > 0) this.counted = [];
    const { jobs } = this;
    if (!isFirst || jobs.isAfterEnd) return;
    // A copy that a consumer has published for a retry has the place of its original.
    const job = jobs.findJob({ copies, sequence });
    const original = job.copies === copies ? book : jobs.getBook(job.copies, client);
    if (job.sequence >= original.highestInOrder) {
      original.highestInOrder = job.sequence;
      return;
    }
    this.counted = [copies.queue.counts, jobs.accounts.workload(client).counts];
    for (const counts of this.counted) counts.out_of_order += 1;
  }

  /** Undoes the count for the latest success, because the consumer turned out to have discarded the message. */
  withdraw(): void {
    for (const counts of this.counted) counts.out_of_order -= 1;
    this.counted = [];
  }
}
