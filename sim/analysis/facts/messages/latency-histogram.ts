/**
 * A histogram that gives percentiles of durations without keeping the durations. The buckets grow with the value, with
 * 128 buckets for each doubling. A percentile is the middle of its bucket, so it is off by at most 0.4 % (values below
 * 256 µs are exact). Equal runs give equal metrics on every machine.
 */

const SUB_BUCKETS = 128;
/** Values below this have a bucket each. */
const EXACT_BELOW = 2 * SUB_BUCKETS;
/** Number of doublings above `EXACT_BELOW`. The largest value is more than a hundred days in microseconds. */
const DOUBLINGS = 36;
const BUCKETS = EXACT_BELOW + DOUBLINGS * SUB_BUCKETS;
/** A histogram only has the doublings between its extremes, because a run can have tens of thousands of them. */
const NO_BUCKETS = new Float64Array(0);

export class LatencyHistogram {
  private counts = NO_BUCKETS;
  /** The bucket of `counts[0]`. */
  private first = 0;
  private total = 0;
  private largestUs = 0;

  get count(): number {
    return this.total;
  }

  get maxUs(): number {
    return this.largestUs;
  }

  add(us: number, count = 1): void {
    const bucket = toBucket(us);
    this.cover(bucket, bucket + 1);
    this.counts[bucket - this.first]! += count;
    this.total += count;
    this.largestUs = Math.max(this.largestUs, us);
  }

  /** Adds the durations of another histogram. */
  include(other: LatencyHistogram): void {
    if (other.total === 0) return;
    this.cover(other.first, other.first + other.counts.length);
    other.counts.forEach((count, index) => {
      this.counts[other.first + index - this.first]! += count;
    });
    this.total += other.total;
    this.largestUs = Math.max(this.largestUs, other.largestUs);
  }

  /** The number of durations longer than `us`, as exact as the buckets are. */
  countAbove(us: number): number {
    let count = 0;
    for (let index = Math.max(0, toBucket(us) + 1 - this.first); index < this.counts.length; index += 1)
      count += this.counts[index]!;
    return count;
  }

  /** The value that `share` (0 to 1) of the durations do not exceed, in µs; null without any. */
  percentileUs(share: number): number | null {
    if (this.total === 0) return null;
    const rank = Math.max(1, Math.ceil(share * this.total));
    let seen = 0;
    for (let index = 0; index < this.counts.length; index += 1) {
      seen += this.counts[index]!;
      if (seen >= rank) return Math.min(findBucketMiddle(this.first + index), this.largestUs);
    }
    return this.largestUs;
  }

  clear(): void {
    if (this.total === 0) return;
    this.counts.fill(0);
    this.total = 0;
    this.largestUs = 0;
  }

  /** Makes room for the buckets from `from` up to, but not including, `until`. */
  private cover(from: number, until: number): void {
    const { counts, first } = this;
    if (from >= first && until <= first + counts.length) return;
    const isEmpty = counts.length === 0;
    this.first = Math.min(from - (from % SUB_BUCKETS), isEmpty ? Infinity : first);
    const end = Math.max(Math.ceil(until / SUB_BUCKETS) * SUB_BUCKETS, first + counts.length);
    this.counts = new Float64Array(end - this.first);
    if (!isEmpty) this.counts.set(counts, first - this.first);
  }
}

/** The metrics of times from the publish of messages to the end of their processing, in seconds. */
export function measureEndToEnd(latency: LatencyHistogram): {
  readonly end_to_end_latency_p50: number | null;
  readonly end_to_end_latency_p99: number | null;
  readonly end_to_end_latency_max: number | null;
} {
  const seconds = (us: number | null): number | null => (us === null ? null : us / 1_000_000);
  return {
    end_to_end_latency_p50: seconds(latency.percentileUs(0.5)),
    end_to_end_latency_p99: seconds(latency.percentileUs(0.99)),
    end_to_end_latency_max: seconds(latency.count === 0 ? null : latency.maxUs),
  };
}

function toBucket(us: number): number {
  let doublings = 0;
  let value = us;
  while (value >= 0x4000_0000) {
    value = Math.floor(value / 2);
    doublings += 1;
  }
  if (value < EXACT_BELOW) return value;
  const shift = 24 - Math.clz32(value);
  const bucket = EXACT_BELOW + (shift - 1 + doublings) * SUB_BUCKETS + ((value >> shift) - SUB_BUCKETS);
  return Math.min(bucket, BUCKETS - 1);
}

function findBucketMiddle(bucket: number): number {
  if (bucket < EXACT_BELOW) return bucket;
  const doubling = Math.floor((bucket - EXACT_BELOW) / SUB_BUCKETS);
  let width = 1;
  for (let i = 0; i <= doubling; i += 1) width *= 2;
  return (SUB_BUCKETS + ((bucket - EXACT_BELOW) % SUB_BUCKETS)) * width + width / 2;
}
