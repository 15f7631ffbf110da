/** Errors in the small YAML files that a team writes for its audit. */
import { didYouMean } from '../../scenario/text/suggest.ts';
import type { Part } from '../../inputs/manifests/part.ts';
import { type Place, ScenarioError } from '../../scenario/problem.ts';

export function refuseUnknownKeys(map: Part, known: readonly string[]): void {
  for (const [key, value] of map.entries)
    if (!known.includes(key))
      refuse(value.place, `unknown key "${key}"`, didYouMean(key, known) ?? `expected ${known.join(', ')}`);
}

export function refuse(place: Place, message: string, hint?: string): never {
  throw new ScenarioError([{ kind: 'invalid', ...place, message, ...(hint !== undefined && { hint }) }]);
}
