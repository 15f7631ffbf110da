/** Spreads measured values and rates evenly over the steps of a bulk period, without random numbers. */

const GOLDEN_RATIO = 0.618_033_988_749_895;

/** Measured latencies, returned in an order that covers their distribution evenly from the start. */
export class Latencies {
  private readonly sortedUs: Float64Array;
  private quantile = 0.5;

  constructor(samplesUs: readonly number[]) {
    this.sortedUs = Float64Array.from(samplesUs).toSorted();
  }

  next(): number {
    const us = this.sortedUs[Math.floor(this.quantile * this.sortedUs.length)]!;
    this.quantile = (this.quantile + GOLDEN_RATIO) % 1;
    return us;
  }
}

/** Turns a fractional rate into whole numbers without losing the remainders. */
export class Quota {
  private owed = 0.5;

  take(amount: number): number {
    this.owed += amount;
    const whole = Math.floor(this.owed);
    this.owed -= whole;
    return whole;
  }
}
