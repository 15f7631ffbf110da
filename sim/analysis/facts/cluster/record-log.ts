/**
 * The records that can explain a problem, linked to their causes and settings. Records of single messages are not kept
 * one by one: those that differ only in their message make one entry, which counts them.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Heard } from '../../../kernel/heard-record.ts';
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import * as applications from '../../../world/records/applications.ts';
import * as cluster from '../../../world/records/cluster.ts';
import { delayStranded } from '../../../world/records/delays.ts';
import * as links from '../../../world/records/links.ts';
import * as messages from '../../../world/records/messages.ts';
import * as pods from '../../../world/records/pods.ts';
import * as proxies from '../../../world/records/proxies.ts';
import { causeAdded, settingRead, type SubjectKind, waitBegan } from '../../../world/records/reasons.ts';
import { alarmCause, resourceExhausted } from '../../../world/records/resources.ts';
import { clientDismissed, publishesDiscarded } from '../../../world/records/protocols.ts';
import { LoggedRecord } from './logged-record.ts';
import { MessageSet } from './message-set.ts';

export type { LoggedRecord, SettingCitation } from './logged-record.ts';

/** The fields of a record as texts. Flags and numbers are in decimal. */
export type RecordTexts<Fields = Readonly<Record<string, unknown>>> = {
  readonly [Field in Exclude<keyof Fields, keyof Heard>]: string;
};

/** A record can be named as a cause until this many others have followed. Pinned records stay. */
const RECENT_MAX = 20_000;
const SERIES_MAX = 10_000;

/** Records that come with the traffic, and explain nothing. */
const ROUTINE: ReadonlySet<RecordType> = new Set<RecordType>([
  cluster.queueDepth,
  applications.declarationAnswered,
  applications.lateReply,
  applications.pollingStarted,
  links.linkPassesAlarm,
]);

const isAboutMessage = ({ fields }: RecordType): boolean => fields.some(({ type }) => type === 'message');
const hasCause = ({ fields }: RecordType): boolean => fields.some(({ name }) => name === 'because');

const declared: readonly RecordType[] = [cluster, applications, links, pods, proxies].flatMap(Object.values);

const SINGLE_TYPES: readonly RecordType[] = [
  ...declared.filter((type) => !isAboutMessage(type) && !ROUTINE.has(type)),
  applications.consumerDied,
  messages.closeMissed,
  clientDismissed,
  publishesDiscarded,
  alarmCause,
  resourceExhausted,
  waitBegan,
];

const SERIES_TYPES: readonly RecordType[] = [
  ...declared.filter((type) => isAboutMessage(type) && hasCause(type)),
  applications.callTimedOut,
  cluster.deadLetterCycle,
  messages.bufferDropped,
  messages.closeMissed,
  messages.copyEnded,
  messages.copyRequeued,
  messages.deadLetterHeld,
  messages.deadLetterKept,
  messages.deadLetterRouted,
  messages.deadLetterUnrouted,
  delayStranded,
  messages.deliveriesLeftOver,
  messages.nacked,
  messages.publishDropped,
  proxies.proxyDiscarded,
  messages.publishHeldUp,
  messages.publishRefused,
  messages.publishRepeated,
  messages.rejectSent,
  messages.unroutable,
];

export class RecordLog {
  private readonly recent = new Map<RecordNumber, LoggedRecord>();
  private readonly pinned = new Map<RecordNumber, LoggedRecord>();
  private readonly series = new Map<RecordType, Map<string, LoggedRecord>>();
  /** The latest record of each type of series, with the entry that counts it. */
  private readonly latestInSeries: { number: RecordNumber; entry: LoggedRecord | null }[] = [];

  /** Subscribes to the journal, before every listener that asks about the present record. */
  constructor(private readonly journal: Journal) {
    for (const type of SINGLE_TYPES) journal.on(type, (record) => this.keep(this.createEntry(type, record)));
    for (const type of SERIES_TYPES) this.watchSeries(type);
    journal.on(causeAdded, ({ explains, because }) => this.get(explains)?.addRecorded(this.get(because)));
    journal.on(settingRead, ({ explains, scope, subject, key, value }) => {
      for (const entry of new Set([this.get(explains), this.findInSeries(explains)])) {
        if (entry === null || entry.settings.some((known) => known.key === journal.text(key))) continue;
        const citation = {
          scope: journal.text(scope) as SubjectKind,
          subject: journal.text(subject),
          key: journal.text(key),
          value: journal.text(value),
        };
        entry.settings = [...entry.settings, citation];
      }
    });
  }

  get(number = NO_RECORD): LoggedRecord | null {
    if (number === NO_RECORD) return null;
    return this.pinned.get(number) ?? this.recent.get(number) ?? this.findInSeries(number);
  }

  /** The entries for the records of a type that are about single messages, in order of their first record. */
  listSeries(type: RecordType): readonly LoggedRecord[] {
    return [...(this.series.get(type)?.values() ?? [])];
  }

  /** Like `listSeries`, but only the entries whose fields have these values. */
  selectSeries<Fields extends Heard>(
    type: RecordType<Fields>,
    wanted: Partial<RecordTexts<Fields>>,
  ): readonly LoggedRecord[] {
    return this.listSeries(type).filter((entry) => {
      const fields: RecordTexts = this.read(entry);
      return Object.entries(wanted).every(([name, value]) => fields[name] === value);
    });
  }

  /** Keeps the record that listeners receive now until `unpin`. `because` may be an inferred cause. */
  pin(timeUs: number, because: RecordNumber): RecordNumber {
    const number = this.journal.recordsWritten;
    const entry = this.pinned.get(number) ?? this.recent.get(number) ?? new LoggedRecord(number, timeUs);
    this.pinned.set(number, entry);
    if (because < number) entry.addInferred(this.get(because));
    return number;
  }

  unpin(number: RecordNumber): void {
    this.pinned.delete(number);
  }

  /** Gives a record a cause that the journal does not name. */
  inferCause(explains: RecordNumber, because: RecordNumber): void {
    this.get(explains)?.addInferred(this.get(because));
  }

  /** The fields of an entry. A message is left out, and a duration is in microseconds. */
  read<Fields extends Heard>(entry: LoggedRecord, _type?: RecordType<Fields>): RecordTexts<Fields> {
    const texts: Record<string, string> = {};
    let slot = 0;
    for (const { name, type } of entry.type?.fields ?? []) {
      const value = entry.slots[slot]!;
      if (type === 'name') texts[name] = this.journal.text(value);
      else if (type !== 'message') texts[type === 'us' ? `${name}Us` : name] = String(value);
      slot += type === 'message' ? 2 : 1;
    }
    return texts as RecordTexts<Fields>;
  }

  private findInSeries(number: RecordNumber): LoggedRecord | null {
    return this.latestInSeries.find((latest) => latest.number === number)?.entry ?? null;
  }

  private createEntry(type: RecordType, record: Heard): LoggedRecord {
    const { number, timeUs, slots, because, ended } = record as Heard &
      Partial<Record<'because' | 'ended', RecordNumber>>;
    const entry = new LoggedRecord(number, timeUs, type, slots);
    entry.addRecorded(this.get(because ?? ended ?? NO_RECORD));
    return entry;
  }

  private keep(entry: LoggedRecord): void {
    // Half of the records are forgotten at a time, because finding the oldest one after each deletion is slow.
    if (this.recent.size >= 2 * RECENT_MAX)
      for (const number of [...this.recent.keys()].slice(0, RECENT_MAX)) this.recent.delete(number);
    this.recent.set(entry.number, entry);
  }

  private watchSeries(type: RecordType): void {
    const entries = getOrInsert(this.series, type, () => new Map<string, LoggedRecord>());
    const latest: (typeof this.latestInSeries)[number] = { number: NO_RECORD, entry: null };
    this.latestInSeries.push(latest);
    const areCompared = type.fields.flatMap((field) => (field.type === 'message' ? [false, false] : true));
    const compared = areCompared.flatMap((isCompared, slot) => (isCompared ? slot : []));
    // A message takes two slots: its publisher, and its sequence number.
    const messageSlot = areCompared.indexOf(false);
    this.journal.on(type, (record) => {
      const { slots, number, timeUs } = record;
      const last = latest.entry;
      latest.number = number;
      if (last === null || compared.some((slot) => slots[slot] !== last.slots[slot])) {
        const key = compared.map((slot) => slots[slot]).join();
        latest.entry = entries.get(key) ?? Object.assign(this.createEntry(type, record), { count: 0 });
        if (entries.size < SERIES_MAX) entries.set(key, latest.entry);
      }
      latest.entry!.repeat(timeUs);
      if (messageSlot !== -1)
        (latest.entry!.messages ??= new MessageSet()).add(slots[messageSlot]!, slots[messageSlot + 1]!);
    });
  }
}
