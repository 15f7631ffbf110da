/**
 * The journal of a run. Processes write typed records; the ledger, the timeline, the report and the trace file listen
 * to them. The journal stores no records: a record is passed to the listeners and added to the running hash. So ten
 * hours of traffic cost no memory.
 *
 * The hash covers, in order, each record (name of the type, time, slots) and each text when it is first interned.
 * Listeners do not change the hash.
 */
import { Digest } from './digest.ts';
import { type Heard, showRecord } from './heard-record.ts';
import { fail } from './invariant.ts';
import type { RecordType } from './record-type.ts';
import {
  NO_RECORD,
  type RecordedMessage,
  type RecordNumber,
  type TextId,
  type WrittenValue,
} from './record-values.ts';
import { getOrInsert } from './get-or-insert.ts';

export { recordType, RecordType } from './record-type.ts';

/** Receives records of all types. */
type AnyRecordListener = (type: RecordType, record: Heard) => void;

const WORD = 4_294_967_296;
/** First word of the block with the upper half of a slot that does not fit 32 bits. */
const WIDE = 0x57494445;

export class Journal {
  private readonly digest = new Digest();
  private readonly ids = new Map<string, number>();
  private readonly texts: string[] = [];
  /** Texts that only announcements have used. The hash does not cover them, and their numbers are negative. */
  private readonly announcedIds = new Map<string, number>();
  private readonly announcedTexts: string[] = [];
  private readonly listeners: ((record: Heard) => void)[][] = [];
  private readonly anyListeners: AnyRecordListener[] = [];
  private readonly masks = new Map<RecordType, (text: string) => string>();
  private written = NO_RECORD;
  /** Simulation time at which the journal's time is 0; null before `startClock`. */
  private originUs: number | null = 0;

  constructor(private readonly clock: { readonly nowUs: number }) {}

  /** Sets the time of all records to 0 until `startClock`, for those from before the experiment. */
  holdClock(): void {
    this.originUs = null;
  }

  /** Sets time 0 of the journal to the present time. */
  startClock(): void {
    this.originUs = this.clock.nowUs;
  }

  /**
   * Number of records written, which is also the number of the last record. A listener learns here the number of the
   * record that it receives.
   */
  get recordsWritten(): RecordNumber {
    return this.written;
  }

  /** The number that the next record will get. */
  get nextRecord(): RecordNumber {
    return (this.written + 1) as RecordNumber;
  }

  /** The number of a text in this journal, counted from 0. Equal texts get the same number. */
  intern<Text extends string>(text: Text): TextId<Text> {
    let id = this.ids.get(text);
    if (id === undefined) {
      id = this.texts.length;
      this.ids.set(text, id);
      this.texts.push(text);
      this.digest.text(text);
    }
    return id as TextId<Text>;
  }

  /** Makes listeners see the texts of later records of that type through `mask`. The hash covers them as written. */
  maskTexts(type: RecordType, mask: (text: string) => string): void {
    this.masks.set(type, mask);
  }

  private internField(type: RecordType, text: string): number {
    const nextId = this.texts.length;
    const id = this.intern(text);
    if (id === nextId) this.texts[id] = this.masks.get(type)?.(text) ?? text;
    return id;
  }

  text(id: number): string {
    return (id < 0 ? this.announcedTexts[-id - 1] : this.texts[id]) ?? fail(`no text was interned as ${id}`);
  }

  /**
   * Calls `listener` for each later record of that type, after the listeners that were added before. The listener takes
   * the fields that it needs out of the record at once: `({ timeUs, node, because }) => …`.
   */
  on<Fields extends Heard>(type: RecordType<Fields>, listener: (record: Fields) => void): void {
    while (this.listeners.length <= type.id) this.listeners.push([]);
    this.listeners[type.id]!.push(listener as (record: Heard) => void);
  }

  /** Calls `listener` for each later record, after the listeners of its type. */
  onAny(listener: AnyRecordListener): void {
    this.anyListeners.push(listener);
  }

  /**
   * Writes a record at the current time: first into the hash, then to the listeners. Texts are interned in the order of
   * the type's fields. If a listener writes a record, it comes after this one. Returns the record's number, with which
   * later records can refer to it. The first number is 1.
   */
  record<Written>(type: RecordType<Heard, Written>, fields: NoInfer<Written>): RecordNumber {
    const slots: number[] = [];
    for (const key of type.keys) {
      const value = (fields as Readonly<Record<string, WrittenValue>>)[key];
      if (typeof value === 'number') slots.push(value);
      else if (typeof value === 'string') slots.push(this.internField(type, value));
      else if (typeof value === 'boolean') slots.push(value ? 1 : 0);
      else if (value === undefined) fail(`record ${type.name}: ${key} is missing`);
      else if ('sequence' in value) slots.push(value.publisher, value.sequence);
      else slots.push(value.index);
    }
    return this.writeSlots(type, ...slots);
  }

  /**
   * Passes a fact to the listeners of its type without writing a record. The hash and the numbers of later records stay
   * as they are, so stored baselines still match.
   */
  announce<Written>(
    type: RecordType<Heard, Written>,
    fields: NoInfer<Written> & Readonly<Record<string, number | string | RecordedMessage>>,
  ): void {
    const slots: number[] = [];
    for (const key of type.keys) {
      const value: number | string | RecordedMessage | undefined = fields[key];
      if (typeof value === 'string') slots.push(this.internAnnounced(value));
      else if (typeof value === 'object') slots.push(value.publisher, value.sequence);
      else slots.push(value ?? 0);
    }
    this.announceSlots(type, ...slots);
  }

  private internAnnounced(text: string): number {
    return this.ids.get(text) ?? getOrInsert(this.announcedIds, text, () => -this.announcedTexts.push(text));
  }

  /** Only `world/records/message-path.ts` calls this from outside, for speed. */
  private announceSlots(
    type: RecordType,
    f0 = 0,
    f1 = 0,
    f2 = 0,
    f3 = 0,
    f4 = 0,
    f5 = 0,
    f6 = 0,
    f7 = 0,
  ): void {
    const timeUs = this.originUs === null ? 0 : this.clock.nowUs - this.originUs;
    for (const listener of this.listeners[type.id] ?? []) {
      showRecord(timeUs, this.written, f0, f1, f2, f3, f4, f5, f6, f7);
      listener(type.heard);
    }
  }

  /** Writes the slots of a record. Only `world/records/message-path.ts` calls this from outside, for speed. */
  private writeSlots<Slots extends readonly number[]>(
    type: RecordType<Heard, never, Slots>,
    ...slots: NoInfer<Slots>
  ): RecordNumber;
  private writeSlots(
    type: RecordType,
    f0 = 0,
    f1 = 0,
    f2 = 0,
    f3 = 0,
    f4 = 0,
    f5 = 0,
    f6 = 0,
    f7 = 0,
  ): RecordNumber {
    const timeUs = this.originUs === null ? 0 : this.clock.nowUs - this.originUs;
    const slots = type.slots;
    const digest = this.digest;
    digest.block(type.nameHash, timeUs | 0, (timeUs / WORD) | 0, f0 | 0);
    if (slots > 1) digest.block(f1 | 0, f2 | 0, f3 | 0, f4 | 0);
    if (slots > 5) digest.block(f5 | 0, f6 | 0, f7 | 0, 0);
    // Almost every slot fits 32 bits. This single test finds records with a slot that does not.
    if (
      (f0 | 0) !== f0 ||
      (f1 | 0) !== f1 ||
      (f2 | 0) !== f2 ||
      (f3 | 0) !== f3 ||
      (f4 | 0) !== f4 ||
      (f5 | 0) !== f5 ||
      (f6 | 0) !== f6 ||
      (f7 | 0) !== f7
    ) {
      this.digestUpperHalves(type, [f0, f1, f2, f3, f4, f5, f6, f7]);
    }
    const number = (this.written + 1) as RecordNumber;
    this.written = number;

    const listeners = this.listeners[type.id];
    // The record is shown anew to each listener, because the listener before may have written a record itself.
    if (listeners !== undefined) {
      for (let i = 0; i < listeners.length; i += 1) {
        showRecord(timeUs, number, f0, f1, f2, f3, f4, f5, f6, f7);
        listeners[i]!(type.heard);
      }
    }
    const anyListeners = this.anyListeners;
    for (let i = 0; i < anyListeners.length; i += 1) {
      showRecord(timeUs, number, f0, f1, f2, f3, f4, f5, f6, f7);
      anyListeners[i]!(type, type.heard);
    }
    return number;
  }

  /** The hash of all records and texts so far, as 32 hex digits; the same on every platform. */
  hash(): string {
    return this.digest.hex();
  }

  private digestUpperHalves(type: RecordType, slots: readonly number[]): void {
    slots.forEach((value, slot) => {
      if ((value | 0) === value) return;
      if (!Number.isSafeInteger(value)) fail(`record ${type.name}: slot ${slot} is ${value}, not an integer`);
      this.digest.block(WIDE, slot, Math.floor(value / WORD), 0);
    });
  }
}
