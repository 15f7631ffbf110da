/** How long a step of `chaos` is planned to last. */
import type { ChaosRow } from './row-model.ts';
import { getVerb } from './verbs.ts';

/** The time at which a step that begins at `atUs` is over. For a fault without an end, that is its beginning. */
export function computeStepEndUs({ action, forUs }: ChaosRow, atUs: number): number {
  if (action.verb === 'nemesis') return action.untilUs;
  return atUs + (forUs ?? getVerb(action).durationUs?.(action) ?? 0);
}
