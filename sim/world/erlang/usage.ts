/** The memory or the disk of one node, by owner. A change takes constant time, however many owners there are. */
import { toQueueKey } from '../records/queue-key.ts';
import type { OwnedBytes, Owner, RetentionReason } from '../records/resources.ts';

/** Why an owner holds its bytes, and the queue that is responsible if that is not the owner's own. */
export interface UsageReason {
  readonly retained: RetentionReason;
  readonly queue?: string | undefined;
}

const baseline = (): UsageReason => ({ retained: 'baseline' });

/** The bytes of one owner. `owner.queue` is the broker's full name of the queue. */
export class UsageLine {
  bytes = 0;
  /** The number of the latest peak after which the line has changed. */
  changedAfterPeak = -1;

  constructor(
    private readonly usage: Usage,
    readonly owner: Owner,
    readonly reason: () => UsageReason = baseline,
  ) {}

  set(bytes: number): void {
    const whole = bytes > 0 ? Math.round(bytes) : 0;
    if (whole !== this.bytes) this.usage.change(this, whole);
  }
}

export class Usage {
  bytes = 0;
  peakBytes = 0;
  peakAtUs = 0;
  /** The lines that hold any bytes. */
  readonly lines = new Set<UsageLine>();
  private peaks = 0;
  /** The lines that have changed since the peak, with their bytes at the peak. */
  private readonly atPeak: (readonly [UsageLine, number])[] = [];

  /** `cluster` is the node's cluster, as `toQueueKey` takes it. */
  constructor(private readonly cluster: string) {}

  line(owner: Owner, reason?: () => UsageReason): UsageLine {
    return new UsageLine(this, owner, reason);
  }

  change(line: UsageLine, bytes: number): void {
    if (line.changedAfterPeak !== this.peaks) {
      line.changedAfterPeak = this.peaks;
      if (line.bytes > 0) this.atPeak.push([line, line.bytes]);
    }
    if (line.bytes === 0) this.lines.add(line);
    else if (bytes === 0) this.lines.delete(line);
    this.bytes += bytes - line.bytes;
    line.bytes = bytes;
  }

  notePeak(nowUs: number): void {
    if (this.bytes <= this.peakBytes) return;
    this.peakBytes = this.bytes;
    this.peakAtUs = nowUs;
    this.peaks += 1;
    this.atPeak.length = 0;
  }

  owners(): readonly OwnedBytes[] {
    return this.merged([...this.lines].map((line) => [line, line.bytes]));
  }

  ownersAtPeak(): readonly OwnedBytes[] {
    const unchanged = [...this.lines].filter(({ changedAfterPeak }) => changedAfterPeak !== this.peaks);
    return this.merged([...this.atPeak, ...unchanged.map((line) => [line, line.bytes] as const)]);
  }

  private merged(lines: readonly (readonly [UsageLine, number])[]): readonly OwnedBytes[] {
    return sumByOwner(
      lines.map(([{ owner }, bytes]) => ({
        ...owner,
        ...(owner.queue !== undefined && { queue: toQueueKey(this.cluster, owner.queue) }),
        bytes,
      })),
    );
  }
}

export function toOwnerKey({ kind, queue, queue_type: type }: Owner): string {
  return `${kind} ${type ?? ''} ${queue ?? ''}`;
}

/** One entry for each owner, the largest first. */
export function sumByOwner(entries: readonly OwnedBytes[]): readonly OwnedBytes[] {
  const sums = new Map<string, OwnedBytes>();
  for (const entry of entries) {
    const key = toOwnerKey(entry);
    sums.set(key, { ...entry, bytes: entry.bytes + (sums.get(key)?.bytes ?? 0) });
  }
  return [...sums.values()].toSorted((a, b) => b.bytes - a.bytes);
}
