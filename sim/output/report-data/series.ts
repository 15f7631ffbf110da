/**
 * Rates and confirm latencies over time. Latencies have at most 600 buckets: one second each, twice as wide whenever a
 * run outgrows them. A widened bucket keeps the larger maximum and 99th percentile of its halves and the median of the
 * half with more confirms.
 */
import type { Journal } from '../../kernel/journal.ts';
import { bulkConfirmed, bulkDelivered, bulkPublished, bulkRedelivered } from '../../world/records/bulk.ts';
import { confirmed, delivered, published } from '../../world/records/messages.ts';
import { LatencyHistogram } from '../../analysis/facts/messages/latency-histogram.ts';
import { PublishTimes } from '../../analysis/facts/messages/publish-times.ts';
import { type LatencySeries, type RateSeries, SERIES_POINTS_MAX } from './format/run-report.ts';
import { SECOND_US } from '../../time.ts';
import { type RateMetric, Rates } from './rates.ts';

interface Latency {
  count: number;
  p50Us: number;
  p99Us: number;
  maxUs: number;
}

export class Series {
  private bucketUs = SECOND_US;
  private readonly rates = new Rates();
  private latencies: (Latency | null)[] = [];
  private readonly times: (PublishTimes | undefined)[] = [];
  private readonly latency = new LatencyHistogram();
  private latencyBucket = 0;

  /** Records at time 0 are those of a starting backlog, which is not traffic. */
  constructor(journal: Journal) {
    journal.on(published, ({ timeUs, publisher, sequence }) => {
      if (timeUs === 0) return;
      this.rates.add('published', timeUs, 1);
      this.getTimes(publisher).written(sequence, timeUs);
    });
    journal.on(confirmed, ({ timeUs, publisher, sequence }) => {
      if (timeUs === 0) return;
      this.rates.add('confirmed', timeUs, 1);
      const sentUs = this.getTimes(publisher).take(sequence);
      if (sentUs < 0) return;
      const place = this.place(timeUs);
      if (place !== this.latencyBucket) this.closeLatency(place);
      this.latency.add(timeUs - sentUs);
    });
    journal.on(delivered, ({ timeUs }) => {
      this.rates.add('delivered', timeUs, 1);
    });
    journal.on(bulkRedelivered, ({ timeUs, rounds }) => this.rates.add('delivered', timeUs, rounds));
    // A bulk record covers the second before it.
    const inBulk = (metric: RateMetric) => (record: { timeUs: number; messages: number }) => {
      if (record.timeUs > 0) this.rates.add(metric, record.timeUs - 1, record.messages);
    };
    journal.on(bulkPublished, inBulk('published'));
    journal.on(bulkConfirmed, inBulk('confirmed'));
    journal.on(bulkDelivered, inBulk('delivered'));
  }

  /** Rates are precise to a second around `momentsUs`, however long the run is. */
  perSecond(endUs: number, momentsUs: readonly number[] = []): RateSeries {
    return this.rates.take(endUs, momentsUs);
  }

  confirmLatency(): LatencySeries {
    this.closeLatency(this.latencyBucket);
    const points = this.latencies.flatMap((latency, place) => {
      if (latency === null) return [];
      const { p50Us, p99Us, maxUs } = latency;
      return [{ timeUs: place * this.bucketUs, p50Us, p99Us, maxUs }];
    });
    return { bucketUs: this.bucketUs, points };
  }

  private place(timeUs: number): number {
    let place = Math.floor(timeUs / this.bucketUs);
    while (place >= SERIES_POINTS_MAX) {
      this.widen();
      place = Math.floor(timeUs / this.bucketUs);
    }
    return place;
  }

  private getTimes(publisher: number): PublishTimes {
    while (this.times.length <= publisher) this.times.push(undefined);
    return (this.times[publisher] ??= new PublishTimes());
  }

  private closeLatency(next: number): void {
    while (this.latencies.length <= this.latencyBucket) this.latencies.push(null);
    if (this.latency.count > 0) {
      this.latencies[this.latencyBucket] = combineLatencies(this.latencies[this.latencyBucket] ?? null, {
        count: this.latency.count,
        p50Us: this.latency.percentileUs(0.5)!,
        p99Us: this.latency.percentileUs(0.99)!,
        maxUs: this.latency.maxUs,
      });
      this.latency.clear();
    }
    this.latencyBucket = next;
  }

  private widen(): void {
    this.closeLatency(this.latencyBucket);
    this.latencyBucket = this.latencyBucket >> 1;
    this.bucketUs *= 2;
    this.latencies = joinPairs(this.latencies, (a, b) => combineLatencies(a, b ?? null));
  }
}

function joinPairs<T>(list: readonly T[], join: (a: T, b: T | undefined) => T): T[] {
  const joined: T[] = [];
  for (let i = 0; i < list.length; i += 2) joined.push(join(list[i]!, list[i + 1]));
  return joined;
}

function combineLatencies(a: Latency | null, b: Latency | null): Latency | null {
  if (a === null || b === null) return a ?? b;
  return {
    count: a.count + b.count,
    p50Us: a.count >= b.count ? a.p50Us : b.p50Us,
    p99Us: Math.max(a.p99Us, b.p99Us),
    maxUs: Math.max(a.maxUs, b.maxUs),
  };
}
