import type { Scenario } from './model.ts';

/** Distinguishes a loaded scenario from anything else that a caller in JavaScript may pass, such as its definition. */
export function isScenario(value: unknown): value is Scenario {
  return typeof value === 'object' && value !== null && 'source' in value && 'topology' in value;
}
