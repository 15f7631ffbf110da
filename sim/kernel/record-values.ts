/** The values that are written into records. Their kinds exist only for the compiler, and cost nothing in a run. */

declare const kind: unique symbol;

/** A text or a number of one kind. It can be assigned from a plain one, but not from one of another kind. */
export type OfKind<Value extends string | number, Kind extends string> = Value & { readonly [kind]?: Kind };

/**
 * The place of a record in the journal, or `NO_RECORD`. For example, a crash is record 812, and the record of each
 * connection that it closes has `because: 812`. Only the journal hands these numbers out, so the compiler refuses a
 * count, an index or a literal 0 in their place.
 */
export type RecordNumber = number & { readonly [kind]: 'record' };

/**
 * Stands where there is no record, such as for the cause of an event that has none. It comes before all records, and
 * `a || b` skips it.
 */
export const NO_RECORD = 0 as RecordNumber;

export function pickLaterRecord(a: RecordNumber, b: RecordNumber): RecordNumber {
  return a > b ? a : b;
}

/** Returns `NO_RECORD` for an empty list. */
export function pickEarliestRecord(records: readonly RecordNumber[]): RecordNumber {
  return records.length === 0 ? NO_RECORD : (Math.min(...records) as RecordNumber);
}

/** A count, code or duration: a number that stands for neither a record nor a text. */
export type PlainNumber = OfKind<number, 'plain'>;

/** The journal's number for a text. Only `Journal.intern` makes one. */
export type TextId<Text extends string = string> = number & { readonly [kind]: { readonly text: Text } };

/** A message: the number of its publisher, and its place among that publisher's messages. */
export interface RecordedMessage {
  readonly publisher: number;
  readonly sequence: PlainNumber;
}

/** The value of any field. An entry of a table, such as a rule, is written as its index. */
export type WrittenValue = number | string | boolean | RecordedMessage | { readonly index: number };
