/** The hint for an unknown name that resembles no known one. */
import type { NameKind, ScenarioNames } from './names.ts';

export function suggestDeclared(
  name: string,
  kinds: readonly NameKind[],
  { service, node, machine }: ScenarioNames,
): string | undefined {
  if (kinds.includes('node') && name === 'all') return `name the nodes: ${[...node].join(', ')}`;
  if (service === null) return undefined;
  // Kubernetes names pods and worker nodes, so the scenario does not show them.
  if (kinds.includes('node')) return `the pods are ${[...node].join(', ')}, and their Service is ${service}`;
  return kinds.includes('machine') ? `the worker nodes are ${[...machine].join(', ')}` : undefined;
}
