/**
 * A change of the metadata as a command in the Raft log (`khepri_tx`). The result depends on the state at the command's
 * place in the log, which is the same for all members. The first member that applies the command runs the change; the
 * others copy its writes. A requester may send the same change twice, because the first member that it asked went away.
 * The change is made only once.
 */
import type { LogCommand } from '../../../world/raft/raft-messages.ts';
import type { Transaction } from '../database.ts';
import { TransactionView, type TableStore, type TableWrite } from '../table-store.ts';

export class KhepriChange implements LogCommand {
  readonly kind = 'change';
  /** True: the requester has been told that the change took too long. */
  isGivenUp = false;
  private body: ((transaction: Transaction) => unknown) | null;
  private result: unknown;
  private writes: readonly TableWrite[] = [];

  constructor(body: (transaction: Transaction) => unknown) {
    this.body = body;
  }

  /** Applies the change to these tables, unless `isRepeated`. Returns the answer for the requester. */
  applyTo(store: TableStore, isRepeated: boolean): unknown {
    const { body } = this;
    if (isRepeated) return this.result;
    if (body !== null) {
      const view = new TransactionView(store);
      this.result = body(view);
      this.writes = view.writes();
      this.body = null;
    }
    if (this.writes.length > 0) store.apply(this.writes);
    return this.result;
  }
}
