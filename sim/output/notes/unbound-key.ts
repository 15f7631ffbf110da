/** Words the first routing key of a scenario that matches no binding. */
import type { Scenario } from '../../scenario/model.ts';
import { findUnboundKey } from '../../analysis/setup-notes/of-file.ts';
import { noteSentence } from './note-texts.ts';

export function describeUnboundKey(scenario: Scenario): string | undefined {
  const found = findUnboundKey(scenario);
  if (found?.kind !== 'unbound_alternate') return found && noteSentence(found);
  const { exchange, key, alternate, type, isMissing } = found;
  const problem = isMissing
    ? 'is not declared'
    : `${type === undefined ? '' : `is of type ${type}, and `}has no binding for that key either`;
  return `Routing key "${key}" matches no binding of exchange "${exchange}". Its alternate exchange "${alternate}" ${problem}.`;
}
