/** Declares the parts of a scenario that the tracing of causes reads, and looks up the actions of a step. */
import type { Scenario } from '../../../scenario/model.ts';
import type { StepFact } from '../../facts/cluster/fact.ts';

/** The parts of a scenario that wait causes depend on. */
export type TracedScenario = Pick<Scenario, 'workloads' | 'nodes' | 'partitionHandling' | 'chaos'> &
  Partial<Pick<Scenario, 'topology' | 'rabbitmq'>>;

/** What the scenario says in the line of this step. A line in flow style can have several steps. */
export function listStepActions(chaos: Scenario['chaos'], step: StepFact | null) {
  return chaos.flatMap(({ line, action }) => (line === step?.line ? [action] : []));
}
