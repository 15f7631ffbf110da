/** The policies that steps set with `rabbitmqctl`. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { readWords } from '../../rabbitmq/node/operator/command-line-words.ts';
import { readPolicy } from '../../rabbitmq/node/operator/policy-commands.ts';
import { getTools } from '../../rabbitmq/node/operator/tools.ts';
import { listWrittenRows } from '../chaos/repeats.ts';
import type { Policy, Scenario } from '../model.ts';
import { createHostClusterLookup } from '../declared.ts';

interface StepPolicy extends Policy {
  /** Those of its step. */
  readonly index: number;
  readonly words: readonly string[];
}

/** Leaves out those that the broker refuses. */
export function listStepPolicies(
  scenario: Scenario,
  command: 'set_policy' | 'set_operator_policy',
): readonly StepPolicy[] {
  const { chaos, nodes, rabbitmq } = scenario;
  return listWrittenRows(chaos).flatMap(({ action, line, index }) => {
    if (action.verb !== 'rabbitmqctl' || action.words[0] !== command) return [];
    const node = nodes.find(({ name }) => name === action.on) ?? nodes[0]!;
    const version = getVersion(node.rabbitmq ?? rabbitmq);
    const words = readWords(action.words.slice(1), getTools(version).rabbitmqctl.get(command)!);
    if ('problem' in words) return [];
    const policy = readPolicy(words, command === 'set_operator_policy', version, node.config);
    if ('reason' in policy) return [];
    const { operator: _operator, ...fields } = policy;
    return {
      ...fields,
      cluster: createHostClusterLookup(scenario)(node.name),
      line,
      index,
      words: action.words,
    };
  });
}
