/** A complete step for each action. Capitals are names, as in `examples.ts`. */
import type { ChaosVerb } from '../chaos/actions.ts';
import { verbs } from '../chaos/verbs.ts';

export function isAction(key: unknown): key is ChaosVerb {
  return typeof key === 'string' && Object.hasOwn(verbs, key);
}

export function formatStepExample(action: ChaosVerb): string {
  const { example, takesFor } = verbs[action];
  const { value, beside } = example;
  return `{ at: 20s, ${action}: ${value}${beside === undefined ? '' : `, ${beside}`}${takesFor ? ', for: 30s' : ''} }`;
}
