/**
 * Records as the listeners of the journal get them: an object with a getter for each field. All getters read the one
 * record that the journal writes at present, so hearing a record creates no object. Listeners take the fields out of
 * the object at once, and never keep the object.
 */
import type { FieldType, RecordField } from './record-type.ts';
import type { RecordNumber } from './record-values.ts';

/** The fields of each heard record. */
export interface Heard {
  readonly timeUs: number;
  /** The number of the record. Later records refer to it, for example in `because`. */
  readonly number: RecordNumber;
  /** Eight values: those of the fields in their order, and zeros. For code that treats all types alike. */
  readonly slots: readonly number[];
}

/**
 * A message is heard as `publisher` and `sequence`, and another one, such as `cause`, as `causePublisher` and so on.
 */
type PartsOfMessage<Field extends string> = Field extends 'message'
  ? 'publisher' | 'sequence'
  : `${Field}Publisher` | `${Field}Sequence`;

type HeardName<Field extends string, Type> = Type extends 'message'
  ? PartsOfMessage<Field>
  : Type extends 'us'
    ? `${Field}Us`
    : Field;

/** The fields of a record by name. Names of nodes and the like are the journal's numbers for their texts. */
export type HeardFields<Types extends Readonly<Record<string, FieldType>>> = Heard & {
  readonly [Field in keyof Types & string as HeardName<Field, Types[Field]>]: Types[Field] extends 'flag'
    ? boolean
    : Types[Field] extends 'record'
      ? RecordNumber
      : number;
};

/**
 * The slots begin as undefined, so that V8 stores each value as it comes. Slots that began as 0 would all hold doubles
 * after the first duration, and listeners would get each id as a boxed number, which is slow as an index or a key. A
 * search for a fix takes 3 % less processor time so.
 */
class PresentRecord {
  timeUs = 0;
  number!: RecordNumber;
  f0!: number;
  f1!: number;
  f2!: number;
  f3!: number;
  f4!: number;
  f5!: number;
  f6!: number;
  f7!: number;
}

/** The record that is written at present. */
const present = new PresentRecord();

/**
 * The slots of the present record, for a listener that hears every message in records of many types. V8 cannot inline
 * the getters of so many types. A run of ten minutes with a report takes about 3 % less time so.
 */
export const presentRecord: Readonly<PresentRecord> = present;

/** Makes this record the one that all heard records show. */
export function showRecord(
  timeUs: number,
  number: RecordNumber,
  f0: number,
  f1: number,
  f2: number,
  f3: number,
  f4: number,
  f5: number,
  f6: number,
  f7: number,
): void {
  present.timeUs = timeUs;
  present.number = number;
  present.f0 = f0;
  present.f1 = f1;
  present.f2 = f2;
  present.f3 = f3;
  present.f4 = f4;
  present.f5 = f5;
  present.f6 = f6;
  present.f7 = f7;
}

const readers: readonly (() => number)[] = [
  () => present.f0,
  () => present.f1,
  () => present.f2,
  () => present.f3,
  () => present.f4,
  () => present.f5,
  () => present.f6,
  () => present.f7,
];

/** The object that listeners of a type get. */
export function buildHeardFields(fields: readonly RecordField[]): Heard {
  const heard = {
    get timeUs(): number {
      return present.timeUs;
    },
    get number(): RecordNumber {
      return present.number;
    },
    get slots(): readonly number[] {
      const { f0, f1, f2, f3, f4, f5, f6, f7 } = present;
      return [f0, f1, f2, f3, f4, f5, f6, f7];
    },
  };
  let slot = 0;
  for (const { name, type } of fields) {
    for (const part of listHeardNames(name, type)) {
      const read = readers[slot]!;
      const get = type === 'flag' ? (): boolean => read() !== 0 : read;
      Object.defineProperty(heard, part, { get });
      slot += 1;
    }
  }
  // V8 inlines the getters of a prototype, but not these getters of an object's own: a run takes 5 % less time so.
  return Object.create(heard) as Heard;
}

function listHeardNames(field: string, type: FieldType): readonly string[] {
  if (type === 'us') return [`${field}Us`];
  if (type !== 'message') return [field];
  return field === 'message' ? ['publisher', 'sequence'] : [`${field}Publisher`, `${field}Sequence`];
}
