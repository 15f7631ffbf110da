/**
 * Finds when messages were lost, as the time series reports it. The last copy may vanish at another time: a former
 * leader erases its queue long after an unsynchronised mirror took over, and the disk of a removed node is never
 * erased.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { PublisherAccount, CopyAccount } from '../messages/accounts.ts';

export interface TimedLoss {
  readonly from: number;
  to: number;
  readonly queue: string;
  readonly timeUs: number;
}

export class LossClock {
  /** Messages that are safe in another queue are listed under the copies that were lost. */
  private readonly byAccount = new Map<PublisherAccount | CopyAccount, TimedLoss[]>();

  /** The ranges of an account must come in order. */
  add(account: PublisherAccount | CopyAccount, { from, to, queue, timeUs }: TimedLoss): void {
    const losses = getOrInsert(this.byAccount, account, () => []);
    const last = losses.at(-1);
    if (last?.to === from && last.queue === queue && last.timeUs === timeUs) last.to = to;
    else losses.push({ from, to, queue, timeUs });
  }

  /** The loss that includes the message, or else the next one of its publisher. */
  findFrom(
    publisher: PublisherAccount,
    copies: CopyAccount | undefined,
    sequence: number,
  ): TimedLoss | undefined {
    const whole = this.search(publisher, sequence);
    const partial = copies && this.search(copies, sequence);
    return partial !== undefined && partial.from < (whole?.from ?? Infinity) ? partial : whole;
  }

  private search(account: PublisherAccount | CopyAccount, sequence: number): TimedLoss | undefined {
    return findRangeFrom(this.byAccount.get(account) ?? [], sequence);
  }
}

/** Searches sorted ranges for the one that includes the message, or else the next one. */
export function findRangeFrom<Range extends { readonly to: number }>(
  ranges: readonly Range[],
  sequence: number,
): Range | undefined {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ranges[middle]!.to <= sequence) low = middle + 1;
    else high = middle;
  }
  return ranges[low];
}
