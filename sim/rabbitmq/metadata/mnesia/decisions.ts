/**
 * Decides about transactions whose coordinator went down between its locks and its commit. A node that holds a lock for
 * such a transaction asks the other nodes, as `mnesia_recover` does. So either all remaining nodes commit or none does
 * (CLU-8, CLU-9). Decision tables on disk are left out, because a node that starts copies all tables from a peer anyway
 * (CLU-11).
 */
import type { CallFrom, CallRequest } from '../../../world/erlang/message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { TableWrite } from '../table-store.ts';
import type { PeerState } from './loading.ts';
import { EVERYTHING } from './locker.ts';
import type { Mnesia } from './mnesia.ts';

export interface DecisionQuestion extends CallRequest<'decision', TransactionDecision> {
  readonly transaction: object;
}

/** The writes of a committed transaction. Null: the transaction is not committed on this node. */
type TransactionDecision = readonly TableWrite[] | null;

export class CommitDecisions {
  /** The writes of committed transactions. An entry goes when no node that could ask for it holds a lock any more. */
  private readonly commits = new WeakMap<object, readonly TableWrite[]>();
  private readonly inDoubt = new Set<object>();
  /** Open questions about transactions whose coordinator may still commit. */
  private readonly questions = new Map<object, CallFrom<DecisionQuestion>[]>();

  constructor(private readonly mnesia: Mnesia) {}

  /** Commits a transaction on this node, because its coordinator or another node says that it is committed. */
  commit(transaction: object, writes: readonly TableWrite[]): void {
    this.mnesia.store.apply(writes);
    this.commits.set(transaction, writes);
    this.close(transaction, writes);
  }

  /**
   * Releases the locks of a transaction. Without a decision, its coordinator no longer needs them, or it is given up.
   */
  close(transaction: object, decision: TransactionDecision = null): void {
    this.inDoubt.delete(transaction);
    this.mnesia.locker.release(transaction);
    this.answer(transaction, decision);
  }

  /**
   * Releases the locks of a coordinator that went down. Where nothing can have been committed with a lock, the lock is
   * released at once, otherwise after the other nodes have answered.
   */
  coordinatorDown(node: string): void {
    const { locker, peers } = this.mnesia;
    const others = [...peers.values()].filter((peer) => peer.loaded);
    const doubtful =
      others.length === 0 ? [] : locker.heldFor(node).filter(({ keys }) => !keys.includes(EVERYTHING));
    for (const { transaction } of doubtful) this.inDoubt.add(transaction);
    locker.releaseNode(node, this.inDoubt);
    for (const { transaction } of doubtful) {
      this.answer(transaction, null);
      this.find(transaction, others);
    }
  }

  private find(transaction: object, others: readonly PeerState[]): void {
    let open = others.length;
    const heard = (decision: TransactionDecision): void => {
      open--;
      if (!this.inDoubt.has(transaction)) return;
      if (decision !== null) this.commit(transaction, decision);
      else if (open === 0) this.close(transaction);
    };
    const question: DecisionQuestion = { type: 'decision', transaction };
    for (const { pid } of others) this.mnesia.ask(pid, question, { reply: heard, failed: () => heard(null) });
  }

  /** Answers another node. A node that still has contact with the coordinator waits for its decision first. */
  question({ transaction }: DecisionQuestion, from: CallFrom<DecisionQuestion>): void {
    const isOpen = this.mnesia.locker.holds(transaction) && !this.inDoubt.has(transaction);
    if (isOpen) getOrInsert(this.questions, transaction, () => []).push(from);
    else this.mnesia.reply(from, this.commits.get(transaction) ?? null);
  }

  private answer(transaction: object, decision: TransactionDecision): void {
    const waiting = this.questions.get(transaction) ?? [];
    this.questions.delete(transaction);
    for (const from of waiting) this.mnesia.reply(from, decision);
  }
}
