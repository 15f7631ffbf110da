/**
 * The nodes of a file, in whichever form they are written: a list, a map, or a StatefulSet whose pods are the nodes.
 */
import { readField, toList, toMap, type Data, type Path } from '../text/document.ts';
import { formatWorkerNodeName, formatPodName } from '../../kubernetes/stateful-set.ts';
import { usualReplicas } from '../kubernetes/written-set.ts';
import type { Written } from '../schema/scenario.ts';
import type { WrittenStatefulSet } from '../../kubernetes/written.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';
import { readKubectl } from '../kubernetes/task.ts';

type NodeMap = Exclude<Written['nodes'], readonly string[] | WrittenStatefulSet>;
export type WrittenNodeSettings = NodeMap[string];

/** The StatefulSet in `nodes`; undefined if the nodes are not pods. */
export function findWrittenSet({ nodes }: Pick<Written, 'nodes'>): WrittenStatefulSet | undefined {
  return 'kind' in nodes && typeof nodes.kind === 'string' ? (nodes as WrittenStatefulSet) : undefined;
}

/** A node, its settings, and its place in the file. */
export type WrittenNode = readonly [name: string, settings: WrittenNodeSettings, path: Path];

export function listNodes(written: Written): readonly WrittenNode[] {
  const { nodes } = written;
  if (Array.isArray(nodes)) return nodes.map((name, index) => [name, null, ['nodes', index]] as const);
  const set = findWrittenSet(written);
  if (set !== undefined) return [...listPods(written, set), ...listOtherNodes(written)];
  return Object.entries(nodes as NodeMap).map(([name, own]) => [name, own, ['nodes', name]] as const);
}

const usualSettings = {
  type: 'disc',
  cookie: DEFAULT_COOKIE,
  clustered: true,
  running: true,
  config: {},
} as const;

/** The nodes of clusters beside the StatefulSet. */
function listOtherNodes({ other_clusters: others }: Written): readonly WrittenNode[] {
  return Object.entries(others).flatMap(([cluster, nodes]) => {
    const rows: readonly (readonly [string, object | null, string | number])[] = Array.isArray(nodes)
      ? nodes.map((name, index) => [name, null, index] as const)
      : Object.entries(nodes).map(([name, own]) => [name, own, name] as const);
    return rows.map(([name, own, key]): WrittenNode => [
      name,
      { ...usualSettings, ...own, cluster },
      ['other_clusters', cluster, key],
    ]);
  });
}

function listPods(written: Written, set: WrittenStatefulSet): readonly WrittenNode[] {
  const { replicas = usualReplicas } = set;
  const commands = written.chaos.map(({ kubectl, apply }) => countReplicas(kubectl, apply, set.name));
  const most = countMostReplicas(replicas, [...commands, written.podsMin ?? 0]);
  // Where there is one cluster, no node names it.
  const cluster = Object.keys(written.other_clusters).length > 0 ? { cluster: set.name } : {};
  return Array.from({ length: most }, (_, ordinal): WrittenNode => {
    // Pods that a later step adds have no data, and do not exist yet.
    const isThere = ordinal < replicas;
    const settings = { ...usualSettings, clustered: isThere, running: isThere, ...cluster };
    return [formatPodName(set, ordinal), settings, ['nodes', formatPodName(set, ordinal)]];
  });
}

/** Names of all pods, from unvalidated data; undefined if `nodes` is not a StatefulSet. */
export function readPodNames(data: Data, podsMin: number): readonly string[] | undefined {
  const nodes = readField(data, 'nodes');
  if (readField(nodes, 'kind') !== 'StatefulSet') return undefined;
  const name = readField(nodes, 'name') ?? usualName;
  const replicas = readField(nodes, 'replicas') ?? usualReplicas;
  if (typeof name !== 'string' || typeof replicas !== 'number') return [];
  const commands = toList(readField(data, 'chaos')).map((row) =>
    countReplicas(readField(row, 'kubectl'), readField(row, 'apply'), name),
  );
  const count = Math.min(
    podsMax,
    Math.max(0, Math.trunc(countMostReplicas(replicas, [...commands, podsMin]))),
  );
  return Array.from({ length: count }, (_, ordinal) => formatPodName({ name }, ordinal));
}

/** Names of the nodes in clusters beside a StatefulSet, by cluster, from unvalidated data. */
export function readOtherClusters(data: Data): ReadonlyMap<string, readonly string[]> {
  const others = Object.entries(toMap(readField(data, 'other_clusters')));
  return new Map(
    others.map(([cluster, nodes]) => [
      cluster,
      (Array.isArray(nodes) ? nodes : Object.keys(toMap(nodes))).filter((name) => typeof name === 'string'),
    ]),
  );
}

/** Names of the worker nodes, from unvalidated data. */
export function readWorkerNodes(
  data: Data,
  pods: readonly string[] | undefined,
): {
  readonly machine: ReadonlySet<string>;
  readonly service: string | null;
} {
  const nodes = readField(data, 'nodes');
  const name = readField(nodes, 'name') ?? usualName;
  const machines = readField(nodes, 'machines');
  const rows = toMap(Array.isArray(machines) ? undefined : machines);
  const names = Array.isArray(machines) ? machines : Object.keys(rows);
  const usual = (pods ?? []).map((_, index) => formatWorkerNodeName(index));
  const texts = (values: readonly (Data | undefined)[]): ReadonlySet<string> =>
    new Set(values.filter((value) => typeof value === 'string'));
  return {
    machine: texts(machines === undefined ? usual : names),
    service: pods !== undefined && typeof name === 'string' ? name : null,
  };
}

/** Name of a StatefulSet whose file names none. */
const usualName = 'rabbitmq';

export const podsMax = 24;

/** Maximum number of pods at any time: that of the file, or of a later step. */
function countMostReplicas(first: number, later: readonly number[]): number {
  return Math.max(first, ...later.map((count) => Math.min(podsMax, count)));
}

/** Number of pods after a step such as `kubectl: scale ... --replicas=5` or `apply: { replicas: 5 }`; 0 for others. */
function countReplicas(kubectl: unknown, apply: unknown, setName: string): number {
  const request = typeof kubectl === 'string' ? readKubectl(kubectl, setName).request : undefined;
  if (request?.kind === 'scale') return request.replicas;
  const applied = readField(apply as Data, 'replicas');
  return typeof applied === 'number' ? applied : 0;
}
