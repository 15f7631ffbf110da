/**
 * Unanswered publishes of a channel in confirm mode, by delivery tag. Tags start at 1 on each channel (BRK-42), so the
 * order of the tags is also the order in time.
 */

import { IntMap } from '../kernel/int-map.ts';

interface UnconfirmedPublish {
  readonly sequence: number;
  readonly sentUs: number;
}

export class ConfirmWindow {
  private readonly waiting = new IntMap<UnconfirmedPublish>();
  /** Publishes for which the application no longer waits. The broker's answer may still come. */
  private readonly abandoned = new IntMap<UnconfirmedPublish>();
  private lastTag = 0;

  get size(): number {
    return this.waiting.size;
  }

  add(sequence: number, nowUs: number): void {
    this.lastTag += 1;
    this.waiting.set(this.lastTag, { sequence, sentUs: nowUs });
  }

  /**
   * Handles a `basic.ack` or `basic.nack`. Calls `answered` with the sequence number of each publish that it answers.
   * Publishes for which the application no longer waits go to `late` instead.
   */
  settle(
    tag: number,
    multiple: boolean,
    answered: (sequence: number) => void,
    late: (sequence: number) => void = answered,
  ): void {
    if (this.abandoned.size > 0) settleIn(this.abandoned, tag, multiple, late);
    settleIn(this.waiting, tag, multiple, answered);
  }

  /** The time at which the oldest waiting publish was sent, or null if none is waiting. */
  oldestUs(): number | null {
    const first = this.waiting.firstNumber();
    return first === undefined ? null : this.waiting.get(first)!.sentUs;
  }

  /** Stops waiting for publishes that were sent at `untilUs` or before. Returns their sequence numbers. */
  abandon(untilUs: number): number[] {
    const late: number[] = [];
    for (const [tag, publish] of this.waiting) {
      if (publish.sentUs > untilUs) break;
      this.waiting.delete(tag);
      this.abandoned.set(tag, publish);
      late.push(publish.sequence);
    }
    return late;
  }

  /** Removes all publishes with the channel. Returns those that the application waited for. Then call `restart`. */
  close(): number[] {
    const open = Array.from(this.waiting, ([, publish]) => publish.sequence);
    this.waiting.clear();
    this.abandoned.clear();
    return open;
  }

  /** Starts a new channel, whose tags count from 1 again. */
  restart(): void {
    this.lastTag = 0;
  }
}

function settleIn(
  publishes: IntMap<UnconfirmedPublish>,
  tag: number,
  multiple: boolean,
  answered: (sequence: number) => void,
): void {
  if (!multiple) {
    const publish = publishes.get(tag);
    if (publish === undefined) return;
    publishes.delete(tag);
    return answered(publish.sequence);
  }
  for (let first = publishes.firstNumber(); first !== undefined; first = publishes.firstNumber()) {
    if (tag !== 0 && first > tag) return;
    const { sequence } = publishes.get(first)!;
    publishes.delete(first);
    answered(sequence);
  }
}
