/** Links the outputs that fast-forward computes in bulk for a service to their inputs. */
import type { Journal } from '../../../kernel/journal.ts';
import { bulkFollowed } from '../../../world/records/bulk.ts';
import type { StridedMessages } from './computed-outputs.ts';
import type { JobAccounts } from './job-accounts.ts';

export function watchComputedOutputs(journal: Journal, jobs: JobAccounts): void {
  const { accounts, ancestry, openOutputs, repeatedOutputs } = jobs;
  journal.on(bulkFollowed, (record) => {
    const { workload, causePublisher, causeSequence, queue, messages, stride } = record;
    const publisher = accounts.publishing(record.publisher, workload);
    const copies = accounts.copies(causePublisher, causeSequence, queue, bulkFollowed.name);
    const all = { publisher: copies.publisher, sequence: causeSequence, messages, stride };
    for (const inputs of splitSeries(jobs, all)) {
      const output = { publisher, sequence: record.sequence + (inputs.sequence - causeSequence) / stride };
      const job = jobs.findJob({ copies, sequence: inputs.sequence });
      const input = { publisher: job.copies.publisher, sequence: job.sequence };
      const book = jobs.getBook(job.copies, workload);
      ancestry.addBulk(output, input, inputs.messages, stride);
      openOutputs.addArrived(book, job, inputs);
      if (inputs.messages === 1) repeatedOutputs.add(book.subscription, input, output);
      else repeatedOutputs.addComputed(book.subscription, inputs, output);
    }
  });
}

/** A computed backlog can hold a service's repeated outputs. Each of those becomes a series of its own. */
export function splitSeries(
  { repeatedOutputs }: JobAccounts,
  series: StridedMessages,
): readonly StridedMessages[] {
  const { publisher, sequence, messages, stride } = series;
  const parts: StridedMessages[] = [];
  const countBefore = (end: number): number => Math.ceil((end - sequence) / stride);
  repeatedOutputs.split(publisher, sequence, sequence + (messages - 1) * stride + 1, (from, to) => {
    const [first, end] = [countBefore(from), countBefore(to)];
    if (first < end) parts.push({ ...series, sequence: sequence + first * stride, messages: end - first });
  });
  return parts;
}
