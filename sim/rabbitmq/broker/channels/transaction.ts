/**
 * Transactions of a channel (BRK-43). A publish is routed at once and then held, and so are the client's settlements of
 * deliveries. `tx.commit` hands the publishes to the queues and settles the deliveries. `tx.rollback` drops the
 * publishes and makes the deliveries unacknowledged again.
 *
 * The commit is answered when every queue has settled every publish. A commit is not atomic: if a queue refuses a
 * publish, the other publishes stay in their queues.
 */
import type { BasicMessage } from '../amqp/basic-message.ts';
import type { Channel } from './channel.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { preconditionFailed } from '../errors.ts';
import { resolveHeldRoute } from './held-route.ts';
import type { SettleOperation } from '../queue-type.ts';
import type { Route } from '../routing/router.ts';
import type { Unacked } from './unacked.ts';

const { BRK_43, BRK_70 } = rulesByName;

interface HeldPublish {
  readonly route: Route;
  readonly message: BasicMessage;
  readonly mandatory: boolean;
  readonly confirmNumber: number;
}

interface HeldSettlement {
  readonly operation: SettleOperation;
  readonly taken: Unacked[];
}

/** The state of a transaction. `failed`: a queue has refused a publish of the running commit. */
type TransactionState = 'open' | 'committing' | 'failed';

export class ChannelTransaction {
  private state: TransactionState = 'open';
  /** True while a commit has publishes or settlements left to hand over. */
  private isDispatching = false;
  private publishes = new RingQueue<HeldPublish>();
  private settlements: HeldSettlement[] = [];

  constructor(private readonly channel: Channel) {}

  /** True until a commit has been answered. The client must not send anything else on the channel meanwhile. */
  get isEnding(): boolean {
    return this.state !== 'open';
  }

  /** Closes the connection of a client that has not waited for the answer to its commit. */
  refuseMore(): void {
    this.channel.fail({ code: 504, text: "unexpected command while processing 'tx.commit'" });
  }

  hold(publish: HeldPublish): void {
    this.publishes.push(publish);
  }

  holdSettlement(operation: SettleOperation, taken: readonly Unacked[]): void {
    const { settlements } = this;
    const latest = settlements.at(-1);
    // Consecutive settlements of one kind reach the queues together (BRK-64).
    if (latest !== undefined && this.classify(latest.operation) === this.classify(operation))
      latest.taken.push(...taken);
    else settlements.push({ operation, taken: [...taken] });
  }

  /** `basic.nack` and `basic.reject` only differ in versions whose queues distinguish failures from returns (Q4-27). */
  private classify(operation: SettleOperation): SettleOperation {
    if (this.channel.context.config.tellsNackFromReject) return operation;
    if (operation === 'release') return 'requeue';
    return operation === 'pass_over' ? 'discard' : operation;
  }

  /** Publishes to the queues and settles the deliveries. The answer follows the last confirm. */
  commit(): void {
    this.channel.vm.markRule(BRK_43);
    this.state = 'committing';
    this.isDispatching = true;
    this.dispatchRest();
  }

  private dispatchRest(): void {
    const { channel, publishes } = this;
    while (publishes.length > 0 && !channel.closing) {
      this.dispatchNext();
      if (channel.isSuspended) return channel.whenFree(() => this.dispatchRest());
    }
    for (const { operation, taken } of this.settlements.splice(0))
      if (!channel.closing)
        channel.delivering.settleNow(
          operation,
          taken.toSorted((a, b) => a.tag - b.tag),
        );
    if (channel.isSuspended && !channel.closing) return channel.whenFree(() => this.dispatchRest());
    this.isDispatching = false;
    if (!channel.closing) this.maybeComplete();
  }

  private dispatchNext(): void {
    const { channel } = this;
    const { route, message, mandatory, confirmNumber } = this.publishes.peek()!;
    const outcome = resolveHeldRoute(channel, route);
    if ('code' in outcome) return channel.fail({ during: 'tx.commit', ...outcome });
    channel.publishing.fetchIdSeed(outcome);
    if (channel.isSuspended) return;
    this.publishes.shift();
    channel.publishing.dispatch(outcome, message, mandatory, confirmNumber);
  }

  /** Drops the publishes and makes the settled deliveries unacknowledged again. */
  rollback(): void {
    this.channel.context.vm.markRule(BRK_43);
    this.abandon();
    const taken = this.settlements.flatMap((settlement) => settlement.taken);
    this.settlements = [];
    this.channel.delivering.unacked.reinstate(taken);
    this.channel.write({ type: 'tx.rollback-ok', channel: this.channel.channel });
  }

  /** Notes that a queue has refused a publish. A refusal that the channel makes itself goes unnoticed (BRK-70). */
  fail(): void {
    if (this.isDispatching) this.channel.vm.markRule(BRK_70);
    else if (this.state === 'committing') this.state = 'failed';
  }

  /** Answers the commit when all queues have settled their publishes. */
  maybeComplete(): void {
    if (this.state === 'open' || this.isDispatching || this.channel.publishing.confirms.unconfirmed > 0)
      return;
    this.channel.publishing.confirms.discard();
    const isWhole = this.state === 'committing';
    this.state = 'open';
    if (isWhole) this.channel.write({ type: 'tx.commit-ok', channel: this.channel.channel });
    else this.channel.fail({ ...preconditionFailed('partial tx completion'), during: 'tx.commit' });
  }

  /** Drops the publishes that were not committed. */
  abandon(): void {
    const { publishes } = this;
    this.publishes = new RingQueue();
    for (const { message } of publishes) this.channel.publishing.drop(message, BRK_43);
  }
}

/** Handles `tx.select`. A second `tx.select` changes nothing. */
export function selectTransactions(channel: Channel): void {
  const { publishing } = channel;
  if (publishing.isConfirming)
    return channel.fail(preconditionFailed('cannot switch from confirm to tx mode'));
  publishing.transaction ??= new ChannelTransaction(channel);
  channel.write({ type: 'tx.select-ok', channel: channel.channel });
}

/** Handles `confirm.select`. All later publishes are numbered and confirmed. */
export function selectConfirms(channel: Channel): void {
  const { publishing } = channel;
  if (publishing.transaction !== null)
    return channel.fail(preconditionFailed('cannot switch from tx to confirm mode'));
  publishing.isConfirming = true;
  channel.write({ type: 'confirm.select-ok', channel: channel.channel });
}

export function endTransaction(how: 'tx.commit' | 'tx.rollback', channel: Channel): void {
  const { transaction } = channel.publishing;
  if (transaction === null) channel.fail(preconditionFailed('channel is not transactional'));
  else if (how === 'tx.commit') transaction.commit();
  else transaction.rollback();
}
