/** The hint for an unknown name that resembles no known one. */
import type { NameKind, ScenarioNames } from './names.ts';

/** Kubernetes names pods and worker nodes, so the scenario does not show them. */
export function suggestDeclared(
  kinds: readonly NameKind[],
  { service, node, machine }: ScenarioNames,
): string | undefined {
  if (service === null) return undefined;
  if (kinds.includes('node')) return `the pods are ${[...node].join(', ')}, and their Service is ${service}`;
  return kinds.includes('machine') ? `the worker nodes are ${[...machine].join(', ')}` : undefined;
}
