/** Holds back the transfers for which the session of an AMQP 1.0 receiver has no room (A1-18). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { Amqp10Transfer } from './frames.ts';

const { A1_18 } = rulesByName;

export class SessionWindow {
  private readonly pending = new RingQueue<Amqp10Transfer>();
  private end = Infinity;

  constructor(
    private readonly vm: Vm,
    private readonly write: (transfer: Amqp10Transfer) => void,
  ) {}

  get isHoldingBack(): boolean {
    return this.pending.length > 0;
  }

  send(transfer: Amqp10Transfer): void {
    if (transfer.id <= this.end) return this.write(transfer);
    this.vm.markRule(A1_18);
    this.pending.push(transfer);
  }

  moveTo(end = Infinity): void {
    for (let room = end - this.end; room > 0 && this.isHoldingBack; room -= 1)
      this.write(this.pending.shift()!);
    this.end = end;
  }
}
