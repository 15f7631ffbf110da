/**
 * The types in which real clients have written the numbers of a field table. Clients choose among seven types of
 * integers, and the error texts of RabbitMQ name the type. Tables of simulated clients have no types.
 */
import type { FieldTable } from './basic-message.ts';

/** RabbitMQ's names for the types of integers, by the letter that stands before the value. */
const NAMES: { readonly [letter: string]: string | undefined } = {
  b: 'byte',
  B: 'unsignedbyte',
  s: 'short',
  u: 'unsignedshort',
  I: 'signedint',
  i: 'unsignedint',
  l: 'long',
};

const lettersOf = new WeakMap<FieldTable, ReadonlyMap<string, string>>();

/** Remembers the wire types of a table's values for error texts: the type letter of each value, by key. */
export function keepNumberTypes(table: FieldTable, letters: ReadonlyMap<string, string>): void {
  lettersOf.set(table, letters);
}

/** The copy of a table, which may have more entries, keeps the types of the table. */
export function copyNumberTypes(table: FieldTable, copy: FieldTable): FieldTable {
  const letters = lettersOf.get(table);
  if (letters !== undefined) lettersOf.set(copy, letters);
  return copy;
}

/** RabbitMQ's name for the type of a value in this table. */
export function nameType(table: FieldTable, key: string): string {
  const value = table[key];
  if (typeof value === 'string') return 'longstr';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number')
    return NAMES[lettersOf.get(table)?.get(key) ?? ''] ?? (Number.isInteger(value) ? 'signedint' : 'double');
  if (value === null) return 'void';
  return Array.isArray(value) ? 'array' : 'table';
}
