/** The waits that clients, connections and links have recorded. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import {
  type SilenceEnd,
  silenceEnded,
  type SubjectKind,
  waitBegan,
  waitEnded,
  watchdogFired,
} from '../../../world/records/reasons.ts';
import type { LoggedRecord, RecordLog } from './record-log.ts';
import { type Span, Spans } from './spans.ts';
import { CLIENT_HOST_PREFIX } from './recipients.ts';

/** Beyond this many waits of one subject, neighbours of the same kind are merged. */
const WAITS_MAX = 200;

export interface RecordedWait extends Span {
  readonly kind: string;
  /** The node, queue or peer that is waited for; empty if there is none. */
  readonly on: string;
  readonly record: LoggedRecord;
  readonly subject: string;
  /** For a silence that has ended: how, and the record for which the other side closed the connection. */
  ending?: { readonly how: SilenceEnd; readonly because: RecordNumber };
}

export class WaitHistory {
  /** By subject, and by what it waits for. */
  private readonly bySubject = new Map<string, Map<string, RecordedWait[]>>();
  private readonly open = new Map<RecordNumber, RecordedWait>();
  /** The silences that a heartbeat or net tick timeout has ended, in that order. */
  readonly timedOut = new Spans<RecordedWait>();
  /** By client: the moments at which its watchdog dropped its connection. */
  private readonly watchdogs = new Map<string, Spans<Span>>();

  constructor(journal: Journal, log: RecordLog) {
    journal.on(waitBegan, ({ number, timeUs, scope, subject, kind, on }) => {
      const record = log.get(number)!;
      record.untilUs = Infinity;
      const wait = {
        kind: journal.text(kind),
        on: journal.text(on),
        record,
        subject: journal.text(subject),
        fromUs: timeUs,
        untilUs: Infinity,
      };
      const subjectWaits = getOrInsert(
        this.bySubject,
        `${journal.text(scope)} ${journal.text(subject)}`,
        () => new Map<string, RecordedWait[]>(),
      );
      const waits = getOrInsert(subjectWaits, wait.on, () => []);
      if (waits.length % WAITS_MAX === WAITS_MAX - 1) mergeClosest(waits);
      waits.push(wait);
      this.open.set(number, wait);
    });
    journal.on(silenceEnded, ({ explains, ending, because }) => {
      const wait = this.open.get(explains);
      if (wait === undefined) return;
      wait.ending = { how: journal.text(ending) as SilenceEnd, because };
      if (wait.ending.how === 'timed_out') this.timedOut.begin(wait);
    });
    journal.on(watchdogFired, ({ timeUs, client }) => {
      const clientWatchdogs = getOrInsert(
        this.watchdogs,
        journal.text(client),
        () => new Spans<Span>(WAITS_MAX),
      );
      clientWatchdogs.begin({ fromUs: timeUs, untilUs: timeUs });
    });
    journal.on(waitEnded, ({ timeUs, explains }) => {
      const wait = this.open.get(explains);
      if (wait === undefined) return;
      this.open.delete(explains);
      wait.untilUs = timeUs;
      wait.record.untilUs = timeUs;
    });
  }

  /** Lists the waits of one subject, in the order in which they began. */
  list(scope: SubjectKind, subject: string): readonly RecordedWait[] {
    const all = [...(this.bySubject.get(`${scope} ${subject}`)?.values() ?? [])].flat();
    return all.toSorted((a, b) => a.record.number - b.record.number);
  }

  /** The waits of a client's application, and then those of its host. */
  listOfClient(client: string): readonly RecordedWait[] {
    return [...this.list('client', client), ...this.list('host', CLIENT_HOST_PREFIX + client)];
  }

  isClientFrozen(client: string, timeUs: number): boolean {
    return this.listOfClient(client).some(({ kind, untilUs }) => kind === 'frozen' && untilUs >= timeUs);
  }

  hasWatchdogFired(client: string, timeUs: number): boolean {
    return this.watchdogs.get(client)?.all.some(({ fromUs }) => fromUs === timeUs) === true;
  }

  listFor(scope: SubjectKind, subject: string, on: string): readonly RecordedWait[] {
    return this.bySubject.get(`${scope} ${subject}`)?.get(on) ?? [];
  }
}

/** Merges the half of the finished waits that follow most closely on one of their kind. */
function mergeClosest(waits: RecordedWait[]): void {
  const previous = new Map<string, RecordedWait>();
  const pairs = waits.flatMap((wait) => {
    const before = previous.get(wait.kind);
    if (wait.untilUs === Infinity) return [];
    previous.set(wait.kind, wait);
    return before === undefined ? [] : [{ before, wait, gapUs: wait.fromUs - before.untilUs }];
  });
  const closest = new Set(pairs.toSorted((a, b) => a.gapUs - b.gapUs).slice(0, Math.ceil(pairs.length / 2)));
  const merged = new Set<RecordedWait>();
  for (const pair of pairs.toReversed().filter((each) => closest.has(each))) {
    pair.before.untilUs = Math.max(pair.before.untilUs, pair.wait.untilUs);
    pair.before.ending = pair.wait.ending;
    merged.add(pair.wait);
  }
  waits.splice(0, waits.length, ...waits.filter((wait) => !merged.has(wait)));
}
