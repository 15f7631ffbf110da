/** The waits that channels, queues, Raft members, disks and links have announced. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import {
  type MeasuredWaitEnd,
  type MeasuredWaitKind,
  slowSyncBegan,
  type SystemGroup,
  waitMeasured,
} from '../../../world/records/measured-waits.ts';
import type { Span } from './spans.ts';

/** Beyond this many waits in one list, the shorter half is forgotten. */
const WAITS_MAX = 2_000;

export interface MeasuredWait extends Span {
  readonly kind: MeasuredWaitKind;
  readonly host: string;
  readonly on: readonly string[];
  /** The queue that the wait is about; empty if there is none. */
  readonly queue: string;
  readonly group: SystemGroup | '';
  readonly ending: MeasuredWaitEnd;
}

export interface SlowSync extends Span {
  /** The step that had slowed the disk down; `NO_RECORD` if it is that slow by its settings. */
  readonly because: RecordNumber;
}

/** The owner under which waits are listed. */
export type WaitOwner =
  | { readonly client: string }
  | { readonly queue: string }
  | { readonly group: SystemGroup }
  | { readonly host: string };

export class MeasuredWaits {
  private readonly lists = new Map<string, MeasuredWait[]>();
  private readonly syncs = new Map<string, SlowSync[]>();

  constructor(journal: Journal) {
    journal.on(waitMeasured, ({ timeUs, kind, host, on, client, queue, group, ending, elapsedUs }) => {
      const wait: MeasuredWait = {
        kind: journal.text(kind) as MeasuredWaitKind,
        host: journal.text(host),
        on: journal.text(on).split(' ').filter(Boolean),
        queue: journal.text(queue),
        group: journal.text(group) as MeasuredWait['group'],
        ending: journal.text(ending) as MeasuredWaitEnd,
        fromUs: timeUs - elapsedUs,
        untilUs: journal.text(ending) === 'open' ? Infinity : timeUs,
      };
      // Waits at time 0 are ignored, because the clock stands still while the cluster forms.
      if (timeUs > 0) this.add(findOwner(wait, journal.text(client)), wait);
    });
    journal.on(slowSyncBegan, ({ timeUs, host, durationUs, because }) => {
      const syncs = getOrInsert(this.syncs, journal.text(host), () => []);
      const last = syncs.at(-1);
      const untilUs = timeUs + durationUs;
      if (last?.because === because && last.untilUs >= untilUs) return;
      if (timeUs > 0) append(syncs, { fromUs: timeUs, untilUs, because });
    });
  }

  /** The owner's waits that overlap the period, in the order in which they ended. */
  list(owner: WaitOwner, period: Readonly<Span>): readonly MeasuredWait[] {
    return selectWithin(this.lists.get(toKey(owner)), period);
  }

  listSlowSyncs(host: string, period: Readonly<Span>): readonly SlowSync[] {
    return selectWithin(this.syncs.get(host), period);
  }

  private add(owner: WaitOwner, wait: MeasuredWait): void {
    const waits = getOrInsert(this.lists, toKey(owner), () => []);
    // Overlapping waits for late TCP segments are merged into one for each direction of a link.
    const last =
      wait.kind === 'transit'
        ? waits.findLast(({ kind, on }) => kind === 'transit' && on[0] === wait.on[0])
        : undefined;
    if (last !== undefined && last.fromUs <= wait.fromUs && last.untilUs >= wait.fromUs)
      last.untilUs = wait.untilUs;
    else append(waits, wait);
  }
}

function findOwner({ host, queue, group }: MeasuredWait, client: string): WaitOwner {
  if (client !== '') return { client };
  if (queue !== '') return { queue };
  return group === '' ? { host } : { group };
}

function toKey(owner: WaitOwner): string {
  return Object.entries(owner)[0]!.join(' ');
}

function selectWithin<S extends Span>(
  spans: readonly S[] = [],
  { fromUs, untilUs }: Readonly<Span>,
): readonly S[] {
  return spans.filter((span) => span.fromUs < untilUs && span.untilUs > fromUs);
}

function append<S extends Span>(spans: S[], span: S): void {
  if (spans.length >= WAITS_MAX) {
    const byLength = spans.toSorted((a, b) => b.untilUs - b.fromUs - (a.untilUs - a.fromUs));
    const longest = new Set(byLength.slice(0, WAITS_MAX / 2));
    spans.splice(0, Infinity, ...spans.filter((each) => longest.has(each)));
  }
  spans.push(span);
}
