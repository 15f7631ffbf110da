/** Reads where the pods of a set run, and how long they stay on a worker node that has failed. */
import { findResource, selectByKind, readZone } from './related-resources.ts';
import { Keys, type FoundSet } from './found-set.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';

/** The zone of each pod, from `kubectl get pod,node`; null unless the files have all pods and their zones. */
export function readPodZones(
  resources: readonly Part[],
  { name, replicas }: FoundSet,
): readonly string[] | null {
  const zones = selectByKind(resources, 'Pod')
    .filter((pod) => pod.textAt('metadata', 'name').replace(/-\d+$/, '') === name)
    .map((pod) => findResource(resources, 'Node', pod.textAt('spec', 'nodeName')))
    .map((machine) => (machine === null ? '' : readZone(machine)));
  return zones.length === replicas && !zones.includes('') ? zones : null;
}

/** True if a rule anywhere in `part` forces the scheduler to spread pods over zones. A preference does not. */
export function requiresZoneSpread(part: Part): boolean {
  const rules = [
    ...(part.get('podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution')?.items ?? []),
    ...(part.get('topologySpreadConstraints')?.items ?? []).filter(
      (rule) => rule.textAt('whenUnsatisfiable') !== 'ScheduleAnyway',
    ),
  ];
  return (
    rules.some((rule) => rule.textAt('topologyKey').endsWith('/zone')) ||
    part.entries.some(([, value]) => requiresZoneSpread(value))
  );
}

/** A pod's own toleration of an unreachable worker node replaces the default one. Without seconds it never ends. */
export function readTolerationKeys(tolerations: Part | null): Keys {
  const keys = new Keys();
  const own = tolerations?.items.find((each) => {
    const key = each.textAt('key');
    const exists = each.textAt('operator') === 'Exists';
    const fits =
      key === 'node.kubernetes.io/unreachable' ? exists || each.textAt('value') === '' : key === '' && exists;
    return fits && ['', 'NoExecute'].includes(each.textAt('effect'));
  });
  if (own === undefined) return keys;
  const seconds = own.get('tolerationSeconds')?.data ?? null;
  keys.add('tolerationSeconds', typeof seconds === 'number' ? Math.max(0, seconds) : seconds, own);
  return keys;
}
