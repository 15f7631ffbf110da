/** Starts Kubernetes around the nodes of a scenario whose nodes are pods. */
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import { Kubernetes } from '../../kubernetes/kubernetes.ts';
import type { Internet } from '../../world/network/dial.ts';
import { nodeState } from '../../world/records/cluster.ts';
import type { Rule } from '../../catalog/rules/registry.ts';
import { listClusters } from '../../scenario/clusters.ts';
import { resolveStatefulSet } from '../../scenario/kubernetes/written-set.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findPodRelease } from '../../scenario/series.ts';
import { PodContainer } from './pod-container.ts';
import type { TimingDraws } from './timings.ts';
import type { World } from './world.ts';

export interface PodParts {
  readonly simulation: Simulation;
  readonly internet: Internet;
  readonly world: World;
  readonly timings: TimingDraws;
  readonly markRule: (rule: Rule) => void;
}

/** The nodes of a scenario with a StatefulSet that are pods: those of its first cluster. */
export function listPods({ nodes }: Scenario): readonly string[] {
  return listClusters(nodes)[0]!.nodes.map(({ name }) => name);
}

export function startKubernetes(scenario: Scenario, parts: PodParts): Kubernetes | null {
  const { statefulSet } = scenario;
  if (statefulSet === undefined) return null;
  const { simulation, internet, world, timings, markRule } = parts;
  const release = findPodRelease(scenario);
  const containers = new Map(
    listPods(scenario).map((name) => [
      name,
      new PodContainer(simulation, internet, world.nodes.get(name)!, timings, markRule, release),
    ]),
  );
  const kubernetes = new Kubernetes({
    simulation,
    statefulSet,
    buildSet: resolveStatefulSet,
    markRule,
    getContainer: (pod) => containers.get(pod)!,
    setName: (pod, hasName) => {
      internet.host(pod).hasName = hasName;
    },
  });
  // Shovels and federation links use the name of the Service, as clients do.
  const hostBehind = (name: string): string =>
    name === statefulSet.name ? kubernetes.service.endpoint() : name;
  internet.hostBehind = hostBehind;
  const listAddressedPods = (): readonly string[] => kubernetes.service.listAddressedPods();
  internet.listAddressedPods = listAddressedPods;
  const { journal } = simulation;
  journal.on(nodeState, ({ node, state }) => {
    if (journal.text(state) !== 'down') return;
    const pod = journal.text(node);
    if (!containers.has(pod)) return;
    simulation.after(0, Priority.world, () => kubernetes.containerEnded(pod));
  });
  return kubernetes;
}
