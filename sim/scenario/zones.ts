/** The members of each zone. Steps, links, the usual faults and rules all take them from here. */
import { placeFirstPods } from '../kubernetes/scheduler.ts';
import { formatPodName, type StatefulSet } from '../kubernetes/stateful-set.ts';

export interface Zone {
  readonly name: string;
  /** With the pods that start there. */
  readonly nodes: readonly string[];
  readonly proxies: readonly string[];
  readonly workloads: readonly string[];
  /** What loses power with the zone: worker nodes, nodes that are no pods, and proxies. */
  readonly hosts: readonly string[];
}

type ZoneMembers = readonly { readonly name: string; readonly zone?: string | undefined }[];

interface ZonedSetup extends Readonly<Record<'nodes' | 'proxies' | 'workloads', ZoneMembers>> {
  readonly statefulSet?: StatefulSet | undefined;
}

/** In the order in which the setup names them. */
export function listZones({ nodes, statefulSet: set, proxies, workloads }: ZonedSetup): readonly Zone[] {
  const hosts = [...(set?.machines ?? []), ...nodes, ...proxies];
  const names = new Set([...hosts, ...workloads].flatMap(({ zone }) => zone || []));
  const pods = set === undefined || names.size === 0 ? [] : placePods(set);
  return [...names].map((name) => {
    const select = (members: ZoneMembers) =>
      members.filter(({ zone }) => zone === name).map((each) => each.name);
    return {
      name,
      nodes: select([...pods, ...nodes]),
      proxies: select(proxies),
      workloads: select(workloads),
      hosts: select(hosts),
    };
  });
}

function placePods(set: StatefulSet): ZoneMembers {
  if (set.machines.length === 0) return [];
  return placeFirstPods(set).map(({ zone }, ordinal) => ({ name: formatPodName(set, ordinal), zone }));
}
