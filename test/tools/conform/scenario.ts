/** Scenarios for the laboratory's tests, from a few lines of the language. */
import type { Scenario } from '../../../sim/scenario/model.ts';
import { loadText } from '../../simulation.ts';

/** A scenario with three nodes and the lines that a test adds. */
export function scenarioWith(more = '', nodes = '[rabbit1, rabbit2, rabbit3]'): Scenario {
  return loadText('test.yaml', `name: any\nnodes: ${nodes}\n${more}`)[0]!;
}
