/** Keeps one resource of a node over time in bounded space: the lowest and the highest sample of each range. */
import { toOwnerKey, sumByOwner, type Usage } from '../../../world/erlang/usage.ts';
import type { UsageSeries } from '../../../world/records/resource-metrics.ts';
import type { OwnedBytes } from '../../../world/records/resources.ts';

const RANGES_MAX = 200;
/** Changes below this share of the peak are not sampled, because listing the owners is expensive. */
const RESOLUTION = 0.01;
/** Owners that keep the name of their queue. */
const NAMED_MAX = 8;

interface OwnedBytesSample {
  readonly timeUs: number;
  readonly bytes: number;
  readonly owners: readonly OwnedBytes[];
}

interface Stretch {
  low: OwnedBytesSample;
  high: OwnedBytesSample;
}

/** Sums up the queues that `isNamed` refuses, by kind and type. */
function mergeSmallQueues(
  owners: readonly OwnedBytes[],
  isNamed: (owner: OwnedBytes, rank: number) => boolean,
): readonly OwnedBytes[] {
  return sumByOwner(
    owners.map((owner, rank) => {
      const { queue: _queue, ...unnamed } = owner;
      return isNamed(owner, rank) ? owner : unnamed;
    }),
  );
}

export function keepLargestOwners(owners: readonly OwnedBytes[]): readonly OwnedBytes[] {
  return mergeSmallQueues(owners, (_, rank) => rank < NAMED_MAX);
}

export class UsageRecorder {
  private stretches = new Map<number, Stretch>();
  private stretchUs = 250_000;

  constructor(private readonly usage: Usage) {}

  note(timeUs: number): void {
    const { bytes } = this.usage;
    const range = this.stretches.get(Math.floor(timeUs / this.stretchUs));
    const slackBytes = RESOLUTION * this.usage.peakBytes;
    if (
      range !== undefined &&
      bytes >= range.low.bytes - slackBytes &&
      bytes <= range.high.bytes + slackBytes
    )
      return;
    this.add(this.sample(timeUs));
    if (this.stretches.size <= RANGES_MAX) return;
    const samples = this.samples();
    this.stretches = new Map();
    this.stretchUs *= 2;
    for (const sample of samples) this.add(sample);
  }

  /** The series up to `endUs`, which is now. */
  series(endUs: number): UsageSeries {
    const samples = [...this.samples().filter(({ timeUs }) => timeUs <= endUs), this.sample(endUs)];
    const peaks = new Map<string, OwnedBytes>();
    for (const owner of samples.flatMap(({ owners }) => owners))
      if (owner.bytes > (peaks.get(toOwnerKey(owner))?.bytes ?? 0)) peaks.set(toOwnerKey(owner), owner);
    const ranked = sumByOwner([...peaks.values()]);
    const named = new Set(ranked.slice(0, NAMED_MAX).map(toOwnerKey));
    const isNamed = (owner: OwnedBytes): boolean => named.has(toOwnerKey(owner));
    const columns = samples.map(
      ({ owners }) =>
        new Map(mergeSmallQueues(owners, isNamed).map((owner) => [toOwnerKey(owner), owner.bytes])),
    );
    return {
      times: samples.map(({ timeUs }) => timeUs / 1_000_000),
      owners: mergeSmallQueues(ranked, isNamed).map((owner) => ({
        ...owner,
        bytes: columns.map((column) => column.get(toOwnerKey(owner)) ?? 0),
      })),
    };
  }

  private sample(timeUs: number): OwnedBytesSample {
    return { timeUs, bytes: this.usage.bytes, owners: keepLargestOwners(this.usage.owners()) };
  }

  private add(sample: OwnedBytesSample): void {
    const key = Math.floor(sample.timeUs / this.stretchUs);
    const range = this.stretches.get(key);
    if (range === undefined) this.stretches.set(key, { low: sample, high: sample });
    else if (sample.bytes < range.low.bytes) range.low = sample;
    else if (sample.bytes > range.high.bytes) range.high = sample;
  }

  /** In the order of time. Of two samples at one time, the peak comes before the release. */
  private samples(): readonly OwnedBytesSample[] {
    return [...this.stretches.values()].flatMap(({ low, high }) => [
      ...new Set(low.timeUs < high.timeUs ? [low, high] : [high, low]),
    ]);
  }
}
