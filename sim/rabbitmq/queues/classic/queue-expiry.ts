/**
 * `x-expires`: a queue that is unused for this time is deleted, with its messages (BRK-17). A consumer, a declaration
 * and a `basic.get` count as use; publishing does not.
 */
import type { Message } from '../../../world/erlang/message.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { LeaderProcess } from './leader-process.ts';

const { BRK_17 } = rulesByName;

const MAYBE_EXPIRE: Message<'maybe_expire'> = { type: 'maybe_expire' };

export class QueueExpiry {
  private expiresUs: number | null = null;
  private timer: EventHandle = 0;

  constructor(private readonly leader: LeaderProcess) {}

  /** Sets the time that the queue may stay unused; null: for ever. */
  configure(expiresUs: number | null): void {
    this.stop();
    this.expiresUs = expiresUs;
    this.touch();
  }

  /** Starts the time again: the queue was used, or its last consumer has gone. */
  touch(): void {
    if (this.expiresUs === null || this.leader.hasConsumers) return;
    this.stop();
    this.timer = this.leader.process.startTimer(this.expiresUs, MAYBE_EXPIRE);
  }

  /** Handles the end of the time. Returns true if the queue is to be deleted. */
  onTimeout(): boolean {
    this.timer = 0;
    if (this.expiresUs === null || this.leader.hasConsumers) return false;
    this.leader.process.vm.markRule(BRK_17);
    return true;
  }

  stop(): void {
    this.leader.process.cancelTimer(this.timer);
    this.timer = 0;
  }
}
