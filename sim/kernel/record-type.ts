/**
 * Types of journal records: a name, and up to eight numeric slots that form the fields. The folder that writes a type
 * of record declares it once, at module level. Ids are dense and follow the order of declaration, which depends on the
 * imports. So ids may only index tables inside one process. Everywhere else the name identifies a type.
 */
import { hashText32 } from './digest.ts';
import { invariant } from './invariant.ts';
import { type Heard, buildHeardFields, type HeardFields } from './heard-record.ts';

/**
 * Type of a field. `int` is any safe integer, `record` the number of another record, `us` microseconds, `name` an
 * interned text, `flag` 0 or 1, and `message` two slots (publisher, sequence).
 */
export type FieldType = 'int' | 'record' | 'us' | 'name' | 'flag' | 'message';

export interface RecordField {
  readonly name: string;
  readonly type: FieldType;
}

const MOST_SLOTS = 8;

/**
 * `Fields` are the fields as listeners read them, `Written` as `Journal.record` takes them, and `Slots` their numbers
 * in order. A list of different types is a list of `RecordType`, with which no record can be written.
 */
export class RecordType<
  Fields extends Heard = Heard,
  Written = never,
  Slots extends readonly number[] = readonly number[],
> {
  /** Number of slots of all fields together. */
  readonly slots: number;
  /** The type's identity in the journal's hash. Depends only on the name. */
  readonly nameHash: number;
  /** The record as listeners get it: see `HeardFields`. */
  readonly heard: Fields;
  /** The key of each field in `Written`. A duration has its unit there, as it has for listeners. */
  readonly keys: readonly string[];
  /** Only for the compiler. */
  declare readonly writing?: (fields: Written) => Slots;

  /** Called by `recordType` only. */
  constructor(
    readonly id: number,
    readonly name: string,
    readonly fields: readonly RecordField[],
  ) {
    this.slots = fields.reduce((sum, field) => sum + (field.type === 'message' ? 2 : 1), 0);
    this.nameHash = hashText32(name);
    invariant(
      this.slots <= MOST_SLOTS,
      `record type ${name} has ${this.slots} slots, at most ${MOST_SLOTS} fit`,
    );
    this.heard = buildHeardFields(fields) as Fields;
    this.keys = fields.map((field) => (field.type === 'us' ? `${field.name}Us` : field.name));
  }
}

const byName = new Map<string, RecordType>();
const nameHashes = new Set<number>();

/** Declares a type of record; fields take their slots in the order given. Throws if the name is taken. */
export function recordType<const Types extends Readonly<Record<string, FieldType>>>(
  name: string,
  fields: Types,
): RecordType<HeardFields<Types>> {
  const list = Object.entries(fields).map(([field, type]) => ({ name: field, type }));
  invariant(
    !('time' in fields) && !('record' in fields),
    `record type ${name}: fields time and record are taken`,
  );
  const type = new RecordType<HeardFields<Types>>(byName.size, name, list);
  invariant(!byName.has(name), `record type ${name} is declared twice`);
  invariant(!nameHashes.has(type.nameHash), `record type ${name} hashes like another: rename it`);
  byName.set(name, type);
  nameHashes.add(type.nameHash);
  return type;
}
