/**
 * The process of a replica of a classic queue. Its behaviour can be exchanged: a promoted mirror goes on as leader in
 * the same process, with the same pid and mailbox (`become` of `gen_server2`), because channels and monitors know the
 * replica by that pid.
 *
 * The process can also receive selectively: while a replica synchronises, it handles some messages out of turn and
 * leaves the others in the mailbox. As in RabbitMQ, a selective receive only sees messages that arrive after it began.
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueStatistics } from '../../broker/queue-type.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, ExitMessage, ExitReason, Incoming, Pid } from '../../../world/erlang/message.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { CreditGrants } from './credit-flow.ts';
import type { QueueMailbox, QueueRequest, QueueTerm } from './leader-messages.ts';

/** The present behaviour of a replica's process. Its members stand for those of `ErlangProcess`. */
export interface QueueBehaviour {
  readonly handleMessage: (message: QueueMailbox) => void;
  readonly handleCall: (request: QueueRequest, from: CallFrom<QueueRequest>) => void;
  /** Priority of a message. A call comes in its envelope (`$call`). */
  getPriority(message: Incoming<QueueMailbox, QueueRequest>): number;
  costUs(message: Incoming<QueueMailbox, QueueRequest>): number;
  onIdle(): void;
  onExit(reason: ExitReason): void;
  /** Handles the supervisor's request to end; finishes with `process.exit`. */
  onShutdown(reason: ExitReason): void;
  /** Handles the death of the VM. Only journal records may be written. */
  onVmDeath(): void;
  /** The journal's number for the queue. Absent before the process is a replica. */
  readonly queueId?: QueueId;
  /** Only leaders have statistics. */
  statistics?(): QueueStatistics | undefined;
}

export class QueueProcess extends ErlangProcess<QueueMailbox, QueueRequest> {
  /** Credit that this process owes the channels that publish to it. The credit stays when the behaviour changes. */
  readonly credit = new CreditGrants();
  /**
   * The record that says since when this process leads its queue, for other records; `NO_RECORD` if it does not lead.
   */
  leadership = NO_RECORD;
  behaviour: QueueBehaviour;
  private accepts: ((message: QueueTerm) => boolean) | undefined;

  /** Traps exits: exit signals come as messages, so that a replica can end in order (BRK-36, MIR-21). */
  constructor(vm: Vm, name: string, behave: (process: QueueProcess) => QueueBehaviour) {
    super(vm, name);
    this.trapExit = true;
    this.behaviour = behave(this);
  }

  override get servedGroup(): ErlangProcess['servedGroup'] {
    return { queue: this.behaviour.queueId };
  }

  /** Exchanges the behaviour. Waiting messages keep the priorities with which they came. */
  become(next: QueueBehaviour): void {
    this.behaviour = next;
  }

  /** The state of a leader, read without disturbing it; null for any other replica. */
  look(): (QueueStatistics & { readonly syncing: boolean }) | null {
    const statistics = this.behaviour.statistics?.();
    return statistics === undefined ? null : { syncing: this.accepts !== undefined, ...statistics };
  }

  /** Blocks the process except for messages that `accepts` allows. Those are handled at once. */
  receiveOnly(accepts: (message: QueueTerm) => boolean): void {
    this.accepts = accepts;
    this.receiveSelectively();
    this.suspend();
  }

  /** Ends `receiveOnly` and goes on with the mailbox. */
  receiveAll(): void {
    this.accepts = undefined;
    this.receiveInTurn();
    this.resume();
  }

  protected override receiveInTurn(): void {
    if (this.accepts === undefined) super.receiveInTurn();
  }

  protected override takeSelectively(message: Incoming<QueueMailbox, QueueRequest>): boolean {
    const content = message.type === '$call' ? message.request : message;
    if (this.accepts?.(content) !== true) return super.takeSelectively(message);
    this.deliverUrgent(() => {
      if (this.accepts === undefined) this.deliver(message);
      else this.handle(message);
    });
    return true;
  }

  /** Turns an exit signal into a message, also for a selective receive. */
  override receiveExit(from: Pid, reason: ExitReason): void {
    this.links.delete(from);
    const exit: ExitMessage = { type: 'EXIT', from, reason };
    this.receive(exit);
  }

  protected handleMessage(message: QueueMailbox): void {
    this.behaviour.handleMessage(message);
  }

  protected override handleCall(request: QueueRequest, from: CallFrom<QueueRequest>): void {
    this.behaviour.handleCall(request, from);
  }

  protected override getPriority(message: Incoming<QueueMailbox, QueueRequest>): number {
    return this.behaviour.getPriority(message);
  }

  protected override costUs(message: Incoming<QueueMailbox, QueueRequest>): number {
    return this.behaviour.costUs(message);
  }

  protected override onIdle(): void {
    this.behaviour.onIdle();
  }

  protected override onExit(reason: ExitReason): void {
    this.behaviour.onExit(reason);
  }

  override perish(): void {
    this.behaviour.onVmDeath();
    super.perish();
  }

  protected override onShutdown(reason: ExitReason): void {
    this.behaviour.onShutdown(reason);
  }
}

/** The record that says since when this process leads its queue, or led it; `NO_RECORD` if there is none. */
export function getLeadership(leader: Pid | null | undefined): RecordNumber {
  const process = leader?.process;
  return process instanceof QueueProcess ? process.leadership : NO_RECORD;
}
