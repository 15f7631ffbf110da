/** Finds a zone whose failure leaves a cluster without a majority of its pods. */
import type { StatefulSet } from '../../../kubernetes/stateful-set.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { PodWeakness } from './weakness.ts';
import { listZones } from '../../../scenario/zones.ts';

/** Fewest pods with a majority. */
export function computeMajority({ replicas }: Pick<StatefulSet, 'replicas'>): number {
  return Math.floor(replicas / 2) + 1;
}

/** `zones` has the zone of each pod; empty where it is not known. Fewer than three pods survive no loss anyway. */
export function findZoneWeaknesses(zones: readonly string[]): readonly PodWeakness[] {
  const replicas = zones.length;
  const named = zones.filter((zone) => zone !== '');
  const [fullest = []] = [...groupBy(named, (zone) => zone).values()].toSorted((a, b) => b.length - a.length);
  if (replicas < 3 || replicas - fullest.length >= computeMajority({ replicas })) return [];
  const pods = fullest.length === replicas ? `All ${replicas} pods` : `${fullest.length} of ${replicas} pods`;
  return [
    {
      hazard: '',
      headline: `${pods} run in zone "${fullest[0]}"`,
      explanation: 'if that zone fails, the cluster loses its majority',
      key: 'machines',
      remedy: 'zones',
    },
  ];
}

/** The initial zones of the pods, in no order; empty for a pod without one. */
export function predictZones(statefulSet: StatefulSet): readonly string[] {
  const zones = listZones({ statefulSet, nodes: [], proxies: [], workloads: [] });
  const named = zones.flatMap(({ name, nodes }) => nodes.map(() => name));
  return Array.from({ length: statefulSet.replicas }, (_, nth) => named[nth] ?? '');
}
