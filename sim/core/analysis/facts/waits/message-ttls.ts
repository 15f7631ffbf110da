/** The TTL with which each copy entered its queue. The scenario does not show those that clients choose as they run. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { ttlBegan } from '../../../../model/world/records/announcements.ts';
import type { Accounts, CopyAccount } from '../messages/accounts.ts';
import { StateTable } from '../messages/state-table.ts';

const MILLISECOND_US = 1_000;
/** A word holds 24 days. */
const WORD_MAX = 0x7fff_ffff;

export class MessageTtls {
  /** By sequence number: the TTL in milliseconds, plus 1. */
  private readonly tables = new Map<CopyAccount, StateTable>();

  constructor(journal: Journal, accounts: Accounts) {
    journal.on(ttlBegan, ({ publisher, sequence, queue, durationUs }) => {
      const copies = accounts.copies(publisher, sequence, queue, 'ttl_began');
      const word = Math.min(Math.round(durationUs / MILLISECOND_US) + 1, WORD_MAX);
      getOrInsert(this.tables, copies, () => new StateTable(accounts.pool)).set(sequence, word);
    });
  }

  /** Infinity if it is not known. */
  findUs(copies: CopyAccount, sequence: number): number {
    const word = this.tables.get(copies)?.get(sequence) ?? 0;
    return word === 0 || word === WORD_MAX ? Infinity : (word - 1) * MILLISECOND_US;
  }
}
