/** The IDs that each subscriber has processed. With `keep_id`, different messages can have the same one. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { StateTable } from '../messages/state-table.ts';
import type { OpenSubscriber } from './open-graph.ts';

export class ProcessedIds {
  private readonly bySubscriber = new Map<OpenSubscriber, Map<PublisherAccount, StateTable>>();

  constructor(private readonly jobs: Pick<JobAccounts, 'accounts' | 'ancestry'>) {}

  /** Adds the messages [from, to), and returns how many have the ID of one that was added before. */
  add(subscriber: OpenSubscriber, publisher: PublisherAccount, from: number, to: number): number {
    const { accounts, ancestry } = this.jobs;
    const tables = getOrInsert(this.bySubscriber, subscriber, () => new Map<PublisherAccount, StateTable>());
    let repeated = 0;
    for (let sequence = from; sequence < to; sequence += 1) {
      const id = ancestry.findId({ publisher, sequence });
      const seen = getOrInsert(tables, id.publisher, () => new StateTable(accounts.pool));
      repeated += seen.get(id.sequence);
      seen.set(id.sequence, 1);
    }
    return repeated;
  }
}
