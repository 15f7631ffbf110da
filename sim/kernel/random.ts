/**
 * Named random streams. Each purpose has a stream of its own (`raft/election/rabbit2`), seeded only by the run's seed
 * and the stream's name. So a new random choice in one place does not change choices elsewhere, and the order in which
 * streams are first used does not matter.
 *
 * The generator is `alea` of the seedrandom package: 32 random bits for each draw, fast, and the same on every
 * platform. Durations are integers. The streams are not suitable for secrets.
 */
import seedrandom from 'seedrandom';
import { exp, log, NORMAL_P99, computeNormalQuantile } from './arithmetic.ts';
import { invariant } from './invariant.ts';

/** Half of the distance between two draws. Keeps the argument of a quantile away from 0, where it is infinite. */
const HALF_STEP = 1 / 8_589_934_592;

export class RandomStream {
  /** The generator is made for the first draw, because many streams never draw. */
  private draw: (() => number) | undefined = undefined;

  constructor(private readonly seed: string) {}

  /** A real number in [0, 1), a multiple of 2^-32. */
  next(): number {
    this.draw ??= seedrandom.alea(this.seed);
    return this.draw();
  }

  /** An integer from 0 to `limitExclusive` - 1; `limitExclusive` is an integer of at least 1. */
  integer(limitExclusive: number): number {
    invariant(limitExclusive >= 1, 'a random integer needs a limit of at least 1');
    return Math.floor(this.next() * limitExclusive);
  }

  /** A duration from `lowUs` to `highUs`, both included, every microsecond equally likely. */
  uniformUs(lowUs: number, highUs: number): number {
    return lowUs + this.integer(highUs - lowUs + 1);
  }

  /** An exponentially distributed duration, rounded to the microsecond; 0 is possible. */
  exponentialUs(meanUs: number): number {
    return Math.round((0 - log(1 - this.next())) * meanUs);
  }

  /**
   * A log-normally distributed duration given by its median and its 99th percentile (at least the median, both above
   * 0).
   */
  lognormalUs(medianUs: number, p99Us: number): number {
    invariant(medianUs > 0 && p99Us >= medianUs, 'a log-normal duration needs 0 < median <= p99');
    const sigma = log(p99Us / medianUs) / NORMAL_P99;
    const drawnUs = medianUs * exp(sigma * computeNormalQuantile(this.next() + HALF_STEP));
    // The limit is for extreme parameters: a median of 1 µs with a 99th percentile of years can give durations too
    // large for a safe integer.
    return Math.round(Math.min(drawnUs, Number.MAX_SAFE_INTEGER));
  }

  /** True with the given probability: 0 is never, 1 is always. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** An element of a non-empty array. */
  pick<T>(array: readonly T[]): T {
    invariant(array.length > 0, 'cannot pick from an empty array');
    return array[this.integer(array.length)] as T;
  }

  /** Brings the array into a random order, in place (Fisher-Yates), and returns it. */
  shuffle<T>(array: T[]): T[] {
    for (let last = array.length - 1; last > 0; last -= 1) {
      const other = this.integer(last + 1);
      const moved = array[last] as T;
      array[last] = array[other] as T;
      array[other] = moved;
    }
    return array;
  }
}

/** The random streams of one run. A stream is made when it is first used. */
export class RandomStreams {
  private readonly streams = new Map<string, RandomStream>();

  constructor(private readonly seed: string) {}

  /** The stream with that name; the same object each time. Callers on hot paths should keep the object. */
  stream(name: string): RandomStream {
    let stream = this.streams.get(name);
    if (stream === undefined) {
      stream = this.replay(name);
      this.streams.set(name, stream);
    }
    return stream;
  }

  /** A new object that makes the draws of the stream with that name from the first on. */
  replay(name: string): RandomStream {
    return new RandomStream(`${this.seed}/${name}`);
  }
}
