/** Message rates over time. A long run has wide buckets, except around its faults and their damage. */
import { SECOND_US } from '../../time.ts';
import { type RatePoint, type RateSeries, SERIES_POINTS_MAX } from './format/run-report.ts';

export type RateMetric = Exclude<keyof RatePoint, 'timeUs'>;

/** Counts are kept by the second for three days. After that, their slots widen. */
const SLOTS_MAX = 262_144;
/** The points that a series may have beyond its regular ones. */
const FINE_POINTS_MAX = SERIES_POINTS_MAX;

export class Rates {
  private slotUs = SECOND_US;
  private readonly counts: Record<RateMetric, number[]> = { published: [], confirmed: [], delivered: [] };

  add(metric: RateMetric, timeUs: number, messages: number): void {
    while (timeUs >= SLOTS_MAX * this.slotUs) this.widen();
    const slot = Math.floor(timeUs / this.slotUs);
    const counts = this.counts[metric];
    while (counts.length <= slot) counts.push(0);
    counts[slot]! += messages;
  }

  /** The buckets that are nearest to `momentsUs` have a point for each second. */
  take(endUs: number, momentsUs: readonly number[]): RateSeries {
    this.add('published', Math.max(0, endUs - 1), 0);
    const slots = Math.max(...Object.values(this.counts).map(({ length }) => length));
    let width = 1;
    while (width * SERIES_POINTS_MAX < slots) width *= 2;
    const starts = Array.from({ length: Math.ceil(slots / width) }, (_, nth) => nth * width);
    const fine = this.selectNearest(starts, width, momentsUs);
    const points = starts.flatMap((start) => {
      const length = Math.min(width, slots - start);
      return fine.has(start)
        ? Array.from({ length }, (_, nth) => this.measure(start + nth, 1))
        : this.measure(start, width);
    });
    return { bucketUs: width * this.slotUs, points };
  }

  private selectNearest(
    starts: readonly number[],
    width: number,
    momentsUs: readonly number[],
  ): ReadonlySet<number> {
    if (width === 1 || momentsUs.length === 0) return new Set();
    const measureDistance = (middle: number): number =>
      momentsUs.reduce((least, us) => Math.min(least, Math.abs(us / this.slotUs - middle)), Infinity);
    const nearest = starts
      .map((start) => ({ start, distance: measureDistance(start + width / 2) }))
      .toSorted((a, b) => a.distance - b.distance)
      .slice(0, Math.ceil(FINE_POINTS_MAX / width));
    return new Set(nearest.map(({ start }) => start));
  }

  private measure(start: number, width: number): RatePoint {
    const seconds = (width * this.slotUs) / SECOND_US;
    const rate = (metric: RateMetric): number =>
      this.counts[metric].slice(start, start + width).reduce((sum, count) => sum + count, 0) / seconds;
    return {
      timeUs: start * this.slotUs,
      published: rate('published'),
      confirmed: rate('confirmed'),
      delivered: rate('delivered'),
    };
  }

  private widen(): void {
    this.slotUs *= 2;
    for (const counts of Object.values(this.counts)) {
      const length = Math.ceil(counts.length / 2);
      for (let slot = 0; slot < length; slot += 1)
        counts[slot] = counts[2 * slot]! + (counts[2 * slot + 1] ?? 0);
      counts.length = length;
    }
  }
}
