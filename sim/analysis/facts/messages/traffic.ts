/** The messages that each workload published, got confirmed and received over time, in bounded memory. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { SECOND_US } from '../../../time.ts';
import { callAnswered, declarationAnswered } from '../../../world/records/applications.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isCaller, isFireAndForget } from '../../../scenario/workload-roles.ts';
import type { TrafficMeasure } from '../../result/lanes.ts';

/** Each divides the next, so that wider bins are unions of narrower ones. */
const WIDTHS_US = [0.1, 0.5, 1, 5, 10, 30, 60, 300, 600, 1_800, 3_600].map((each) => each * SECOND_US);
const BINS_MAX = 600;

/** The narrowest bins with which a series can reach this time. */
export function chooseBinUs(timeUs: number): number {
  let widthUs = WIDTHS_US.find((each) => each * BINS_MAX > timeUs) ?? WIDTHS_US.at(-1)!;
  while (widthUs * BINS_MAX <= timeUs) widthUs *= 2;
  return widthUs;
}

export class CountsOverTime {
  total = 0;
  lastUs = 0;
  private binUs = WIDTHS_US[0]!;
  private counts: number[] = [];

  add(timeUs: number, messages: number): void {
    if (timeUs >= this.binUs * BINS_MAX) {
      const widerUs = chooseBinUs(timeUs);
      this.counts = this.list(widerUs);
      this.binUs = widerUs;
    }
    const bin = Math.floor(timeUs / this.binUs);
    while (this.counts.length <= bin) this.counts.push(0);
    this.counts[bin]! += messages;
    this.total += messages;
    if (timeUs > this.lastUs) this.lastUs = timeUs;
  }

  removeLast(): void {
    const bin = this.counts.findLastIndex((count) => count > 0);
    if (bin === -1) return;
    this.counts[bin]! -= 1;
    this.total -= 1;
  }

  /** `binUs` must come from `chooseBinUs`, for `lastUs` or a later time. */
  list(binUs: number): number[] {
    const joined: number[] = [];
    for (const [nth, count] of this.counts.entries()) {
      const bin = Math.floor((nth * this.binUs) / binUs);
      joined[bin] = (joined[bin] ?? 0) + count;
    }
    return joined;
  }
}

export type WorkloadTraffic = Readonly<Record<TrafficMeasure, CountsOverTime>>;

/** What shows that a publisher's messages got through. A real client has no workload. */
export function chooseSentMeasure(workload: Workload | undefined, traffic: WorkloadTraffic): TrafficMeasure {
  if (workload === undefined) return traffic.confirmed.total > 0 ? 'confirmed' : 'published';
  if (isCaller(workload)) return 'answered';
  return isFireAndForget(workload) ? 'published' : 'confirmed';
}

export class Traffic {
  readonly byWorkload = new Map<string, WorkloadTraffic>();
  private readonly byClient = new Map<number, WorkloadTraffic>();

  /** `workloadOf` has the workload of each simulated client. Any other client stands for itself. */
  constructor(
    private readonly journal: Journal,
    readonly workloadOf: ReadonlyMap<string, string>,
  ) {
    for (const workload of workloadOf.values()) this.getWorkload(workload);
    journal.on(callAnswered, ({ timeUs, workload }) => this.getClient(workload).answered.add(timeUs, 1));
    journal.on(declarationAnswered, ({ timeUs, workload }) =>
      this.getClient(workload).declared.add(timeUs, 1),
    );
  }

  /** `client` is an interned name. */
  getClient(client: number): WorkloadTraffic {
    let traffic = this.byClient.get(client);
    if (traffic === undefined) {
      const name = this.journal.text(client);
      traffic = this.getWorkload(this.workloadOf.get(name) ?? name);
      this.byClient.set(client, traffic);
    }
    return traffic;
  }

  /** A bulk record covers the second before it. */
  addBulk(client: number, measure: TrafficMeasure, timeUs: number, messages: number): void {
    this.getClient(client)[measure].add(Math.max(0, timeUs - 1), messages);
  }

  getWorkload(name: string): WorkloadTraffic {
    return getOrInsert(this.byWorkload, name, () => ({
      published: new CountsOverTime(),
      confirmed: new CountsOverTime(),
      received: new CountsOverTime(),
      answered: new CountsOverTime(),
      declared: new CountsOverTime(),
    }));
  }
}
