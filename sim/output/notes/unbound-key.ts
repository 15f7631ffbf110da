/** Words the first routing key of a scenario that matches no binding. */
import type { findUnboundKey } from '../../analysis/setup-notes/of-file.ts';
import { noteSentence } from './note-texts.ts';

export function describeUnboundKey(found: NonNullable<ReturnType<typeof findUnboundKey>>): string {
  if (found.kind !== 'unbound_alternate') return noteSentence(found);
  const { exchange, key, alternate, type, isMissing } = found;
  const problem = isMissing
    ? 'is not declared'
    : `${type === undefined ? '' : `is of type ${type}, and `}has no binding for that key either`;
  return `Routing key "${key}" matches no binding of exchange "${exchange}". Its alternate exchange "${alternate}" ${problem}.`;
}
