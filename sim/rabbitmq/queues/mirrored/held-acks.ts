/**
 * Acknowledgements of one ring process's own publications, which all members need to forget them (MIR-12). They travel
 * with the process's next publication instead of making a lap of their own. If there is none, they are sent alone after
 * the longest time that a broadcast may wait. This saves half of the ring's traffic. To other members, held
 * acknowledgements look like acknowledgements that are still on their way (OVR-5).
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Message } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';

const HELD_AT_MOST_US = 25_000;

/** Message of the process to itself: the held acknowledgements must be sent now. */
const ACKS_DUE: Message<'acks_due'> = { type: 'acks_due' };

const NONE: readonly number[] = [];

export class HeldAcks {
  private held: readonly number[] = NONE;
  private sinceUs = 0;
  private looking = false;

  constructor(private readonly process: ErlangProcess<typeof ACKS_DUE>) {}

  /** Holds the numbers of publications that have passed all members, in that order. Always returns true. */
  hold(acks: readonly number[]): true {
    if (this.held.length === 0) {
      this.sinceUs = this.process.vm.simulation.nowUs;
      this.held = acks;
    } else this.held = this.held.concat(acks);
    if (!this.looking) this.lookAfter(HELD_AT_MOST_US);
    return true;
  }

  take(): readonly number[] {
    const { held } = this;
    this.held = NONE;
    return held;
  }

  /** Starts the timer. A check of the need when it fires is cheaper than cancelling it at each publication. */
  private lookAfter(delayUs: number): void {
    const { process } = this;
    this.looking = true;
    process.vm.simulation.after(delayUs, Priority.timer, () => {
      this.looking = false;
      if (this.held.length === 0 || !process.alive) return;
      const leftUs = this.sinceUs + HELD_AT_MOST_US - process.vm.simulation.nowUs;
      if (leftUs > 0) this.lookAfter(leftUs);
      else process.deliver(ACKS_DUE);
    });
  }
}
