/** The timer of a member's role (`state_timeout`). It ends in an election, or in the end of a wait. */
import type { Message } from '../erlang/message.ts';
import type { EventHandle } from '../../kernel/virtual-clock.ts';
import { MemberPart } from './raft-state.ts';

const US_PER_MS = 1000;

/** Range of the time until an election, in milliseconds. Both ends are included. */
const ELECTION_TIMERS = {
  really_short: [1, 100],
  short: [101, 600],
  medium: [101, 5100],
  long: [5001, 6000],
} as const;

export type ElectionTimer = keyof typeof ELECTION_TIMERS;

export interface StateTimeout extends Message {
  readonly type: 'election_timeout' | 'await_timeout';
  readonly number: number;
}

export class StateTimer extends MemberPart<'cancelTimer' | 'startTimer' | 'waits'> {
  private timer: EventHandle = 0;
  private number = 0;
  private isForElection = false;

  /** Starts the timer to the next election, unless it is running. */
  setElection(length: ElectionTimer): void {
    if (this.isForElection) return;
    const { vm, rules } = this.member;
    vm.markRule(rules.election);
    const [shortest, longest] = ELECTION_TIMERS[length];
    const random = vm.simulation.random.stream(`raft/election/${vm.node}`);
    this.start(random.uniformUs(shortest, longest) * US_PER_MS, 'election_timeout');
    this.isForElection = true;
    if (this.state.role === 'follower') this.member.waits.electionTimeout.begin();
  }

  start(delayUs: number, type: StateTimeout['type']): void {
    this.cancel();
    const timeout: StateTimeout = { type, number: this.number };
    this.timer = this.member.startTimer(delayUs, timeout);
  }

  cancel(): void {
    this.member.cancelTimer(this.timer);
    this.member.waits.electionTimeout.end('abandoned');
    this.timer = 0;
    this.number += 1;
    this.isForElection = false;
  }

  /** Handles a timeout from the mailbox. Returns false if the timer was cancelled while the timeout waited there. */
  take({ number }: StateTimeout): boolean {
    if (number !== this.number) return false;
    this.member.waits.electionTimeout.end();
    this.timer = 0;
    this.isForElection = false;
    return true;
  }
}
