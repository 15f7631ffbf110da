/** The outputs that fast-forward has computed for one subscriber, by their inputs. There can be millions. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { findRangeFrom } from './loss-clock.ts';
import type { MessageKey } from './message-map.ts';

/** Messages of one publisher whose sequence numbers are `stride` apart. */
export interface StridedMessages extends MessageKey {
  readonly messages: number;
  readonly stride: number;
}

/** The inputs [from, to), counted in strides. Their outputs are consecutive. */
interface InputRange {
  readonly from: number;
  to: number;
  readonly firstOutput: MessageKey;
}

/** The ranges of one lane do not overlap, because a lane has one stride and one remainder. */
interface InputLane {
  readonly stride: number;
  readonly remainder: number;
  readonly ranges: InputRange[];
}

export class ComputedOutputs {
  private readonly lanes = new Map<PublisherAccount, InputLane[]>();

  add({ publisher, sequence, messages, stride }: StridedMessages, firstOutput: MessageKey): void {
    const lanes = getOrInsert(this.lanes, publisher, () => []);
    const remainder = sequence % stride;
    let lane = lanes.find((each) => each.stride === stride && each.remainder === remainder);
    if (lane === undefined) lanes.push((lane = { stride, remainder, ranges: [] }));
    const from = (sequence - remainder) / stride;
    const place = lane.ranges.findLastIndex((range) => range.from < from);
    const before = lane.ranges[place];
    const isContinued =
      before?.to === from &&
      before.firstOutput.publisher === firstOutput.publisher &&
      before.firstOutput.sequence + (from - before.from) === firstOutput.sequence;
    if (isContinued) before.to += messages;
    else lane.ranges.splice(place + 1, 0, { from, to: from + messages, firstOutput });
  }

  find({ publisher, sequence }: MessageKey): MessageKey | undefined {
    for (const { stride, remainder, ranges } of this.lanes.get(publisher) ?? []) {
      if (sequence % stride !== remainder) continue;
      const nth = (sequence - remainder) / stride;
      const range = findRangeFrom(ranges, nth);
      if (range === undefined || range.from > nth) continue;
      const { firstOutput } = range;
      return { publisher: firstOutput.publisher, sequence: firstOutput.sequence + nth - range.from };
    }
    return undefined;
  }
}
