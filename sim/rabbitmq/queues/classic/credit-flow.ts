/**
 * Credit flow between sender and receiver of one stream of messages (MIR-47). The sender spends one credit for each
 * message and counts as blocked when it has none left. The receiver gives 200 credits back after each 200 messages that
 * it has handled. Credit may fall below zero, since a blocked sender still sends the messages that it has in hand. A
 * real receiver that is blocked itself defers its grants; this is left out, because replicas of classic queues are
 * never blocked.
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { QueueMailbox, QueuePid, QueueRequest } from './leader-messages.ts';

const CREDIT_INITIAL = 400;
const CREDIT_REFILL = 200;

/** Receiver to sender: `credit` more messages may be sent. */
export type BumpCredit = Readonly<{ type: 'bump_credit'; from: QueuePid; credit: number }>;

/** The sender's account with one receiver. */
export class CreditAccount {
  private credit = CREDIT_INITIAL;

  get isBlocked(): boolean {
    return this.credit <= 0;
  }

  /** Spends one credit. Returns true if this was the last one: the sender is blocked from now on. */
  spend(): boolean {
    this.credit -= 1;
    return this.credit === 0;
  }

  /** Adds credit. Returns true if the sender was blocked and no longer is. */
  refill(credit: number): boolean {
    const wasBlocked = this.credit <= 0;
    this.credit += credit;
    return wasBlocked && this.credit > 0;
  }
}

/**
 * The receiver's side: counts the messages of each sender until the next grant. The counts belong to the process and
 * stay when a mirror becomes leader.
 */
export class CreditGrants {
  private readonly untilRefill = new Map<Pid, { count: number }>();

  /** Counts one handled message of this sender. Sends a grant when a batch is complete. */
  acknowledge(receiver: ErlangProcess<QueueMailbox, QueueRequest>, sender: Pid<BumpCredit>): void {
    let left = this.untilRefill.get(sender);
    if (left === undefined) this.untilRefill.set(sender, (left = { count: CREDIT_REFILL }));
    left.count -= 1;
    if (left.count > 0) return;
    left.count = CREDIT_REFILL;
    receiver.send(sender, { type: 'bump_credit', from: receiver.pid, credit: CREDIT_REFILL });
  }

  /** Closes the account of a sender that is gone. */
  forget(sender: Pid): void {
    this.untilRefill.delete(sender);
  }
}
