/**
 * Comparison of a binding's arguments with the headers of a message, for headers exchanges (BRK-4). Also the further
 * routing keys in a message's headers (BRK-7).
 */
import type { FieldTable, FieldValue } from '../amqp/basic-message.ts';
import { nameType } from '../amqp/number-types.ts';
import { preconditionFailed, type ChannelError } from '../errors.ts';

const MATCH = 'x-match';
const MODES: readonly FieldValue[] = ['all', 'any', 'all-with-x', 'any-with-x'];

/** Returns whether a binding with these arguments matches. A missing or unknown mode counts as `all`. */
export function headersMatch(args: FieldTable, headers: FieldTable): boolean {
  const mode = args[MATCH];
  const countsX = mode === 'all-with-x' || mode === 'any-with-x';
  const keys = Object.keys(args).filter((key) => key !== MATCH && (countsX || !key.startsWith('x-')));
  const isEqual = (key: string): boolean => sameValue(args[key]!, headers[key]);
  return mode === 'any' || mode === 'any-with-x' ? keys.some(isEqual) : keys.every(isEqual);
}

/** Compares a binding's value with a header. A void value in the binding matches every value of the header. */
function sameValue(wanted: FieldValue, found: FieldValue | undefined): boolean {
  if (found === undefined) return false;
  if (wanted === null || wanted === found) return true;
  return typeof wanted === 'object' && JSON.stringify(wanted) === JSON.stringify(found);
}

/** The error for a binding that a headers exchange refuses, or null. */
export function checkMatchArguments(args: FieldTable): ChannelError | null {
  const mode = args[MATCH];
  if (mode === undefined || MODES.includes(mode)) return null;
  return preconditionFailed(
    typeof mode === 'string'
      ? `Invalid x-match field value <<"${mode}">>; expected all, any, all-with-x, or any-with-x`
      : `Invalid x-match field type ${nameType(args, MATCH)} (value ${JSON.stringify(mode)}); expected longstr`,
  );
}

/** Returns whether the headers contain further routing keys. */
export function hasSenderSelectedKeys(headers: FieldTable): boolean {
  return headers['CC'] !== undefined || headers['BCC'] !== undefined;
}

/** The routing keys in one of these headers. */
export function listHeaderKeys(headers: FieldTable, name: 'CC' | 'BCC'): readonly string[] {
  const keys = headers[name];
  return Array.isArray(keys) ? keys.filter((key) => typeof key === 'string') : [];
}

/** All routing keys of a message, each once: its own key first, then the keys in the CC and BCC headers. */
export function listRoutingKeys(routingKey: string, headers: FieldTable): readonly string[] {
  return [...new Set([routingKey, ...listHeaderKeys(headers, 'CC'), ...listHeaderKeys(headers, 'BCC')])];
}

/** The table without one of its keys. */
export function omitKey(table: FieldTable, key: string): FieldTable {
  if (table[key] === undefined) return table;
  return Object.fromEntries(Object.entries(table).filter(([name]) => name !== key));
}
