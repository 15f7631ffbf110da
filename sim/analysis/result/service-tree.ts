/**
 * The service graph as a tree, which the terminal and the page draw. Each node appears once, under its nearest source.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  findOutcomeMeasure,
  isServiceDamage,
  listSubscribers,
  type ServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from './services.ts';
import { isSubstantial } from './substantial.ts';

export interface ServiceRow {
  readonly node: ServiceNode;
  /** The row under which it stands. If rows between them are folded, that is not one of its sources. */
  readonly parent: ServiceNode | undefined;
  /** For each level below the root, down to its own: true if the branch has a later sibling. */
  readonly branches: readonly boolean[];
}

export interface ServiceTree {
  /** Depth first, with the worst branch first. */
  readonly rows: readonly ServiceRow[];
  /** The nodes without a row. `folded` ones are affected, the worst first; `idle` ones had no message. */
  readonly folded: readonly ServiceNode[];
  readonly unaffected: readonly ServiceNode[];
  readonly idle: readonly ServiceNode[];
}

const ROWS_MAX = 14;

export function isSystem(graph: ServiceGraph | undefined): graph is ServiceGraph {
  return graph !== undefined && listSubscribers(graph).length > 1;
}

export function isLongWait(wait: ServiceNode['wait']): boolean {
  return wait !== null && (wait.end === 'never' || isSubstantial('outage', wait.until - wait.from));
}

const isSubstantialDamage = (damage: ServiceDamage): boolean =>
  isServiceDamage(damage) && isSubstantial(findOutcomeMeasure(damage.outcome), damage.count);

/** True if the service's damage, wait or lateness is substantial. */
export function wasHit({ own, inherited, wait, lateness }: ServiceNode): boolean {
  return (
    [...own, ...inherited].some(isSubstantialDamage) || isLongWait(wait) || lateness?.substantial === true
  );
}

/** True if the node was hit, had even slight damage or a short wait, or if the run cannot tell. */
export function isAffected(node: ServiceNode): boolean {
  return (
    wasHit(node) ||
    [...node.own, ...node.inherited].some(isServiceDamage) ||
    node.wait !== null ||
    (node.may_have_missed_more ?? node.may_have_repeated_more ?? false)
  );
}

/** Negative if `a` is worse. Substantial damage that began at a node comes first. */
export function compareServices(a: ServiceNode, b: ServiceNode): number {
  const [ofA, ofB] = [weigh(a), weigh(b)];
  return ofA.map((size, nth) => ofB[nth]! - size).find((difference) => difference !== 0) ?? 0;
}

function weigh(node: ServiceNode): readonly number[] {
  const { wait, lateness } = node;
  const [own, inherited] = [node.own.filter(isServiceDamage), node.inherited.filter(isServiceDamage)];
  const measure = (damage: readonly ServiceDamage[]): readonly number[] => {
    const substantial = damage.filter(isSubstantialDamage);
    return [sumDamage(substantial.filter(({ outcome }) => outcome !== 'duplicates')), sumDamage(substantial)];
  };
  const seconds = Math.max(
    wait === null ? 0 : wait.until - wait.from,
    lateness?.substantial ? lateness.seconds : 0,
  );
  return [
    ...measure(own),
    ...measure(inherited),
    Number(wait?.end === 'never'),
    isSubstantial('outage', seconds) ? seconds : 0,
    sumDamage(own),
    sumDamage(inherited),
    Number(isAffected(node)),
  ];
}

/** Unless `includesAll`, an unaffected node has a row only above an affected one, or in a small system without any. */
export function buildServiceTree({ nodes }: ServiceGraph, { includesAll = false } = {}): ServiceTree {
  const ranked = nodes.toSorted(compareServices);
  const parents = chooseParents(ranked);
  const listPath = (node: ServiceNode): readonly ServiceNode[] => {
    const path = [node];
    for (const each of path) if (parents.get(each) !== undefined) path.push(parents.get(each)!);
    return path;
  };
  const affected = ranked.filter(isAffected);
  const active = ranked.filter(({ due }) => due > 0);
  const wanted = affected.length === 0 && active.length <= ROWS_MAX ? active : affected;
  // In the order of the worst node at or below each.
  const drawn = new Set(includesAll ? ranked.flatMap(listPath) : fitRows(wanted.map(listPath)));
  const children = groupBy([...drawn], (node) =>
    listPath(node).find((each) => each !== node && drawn.has(each)),
  );
  const listRows = (parent: ServiceNode | undefined, above: readonly boolean[]): readonly ServiceRow[] =>
    (children.get(parent) ?? []).flatMap((node, nth, siblings) => {
      const branches = parent === undefined ? [] : [...above, nth < siblings.length - 1];
      return [{ node, parent, branches }, ...listRows(node, branches)];
    });
  const others = nodes.filter((node) => !drawn.has(node) && !isAffected(node));
  return {
    rows: listRows(undefined, []),
    folded: affected.filter((node) => !drawn.has(node)),
    unaffected: others.filter(({ due }) => due > 0),
    idle: others.filter(({ due }) => due === 0),
  };
}

/**
 * Each path leads from a node up to its root. A long one keeps only its ends, so that it leaves room for the others.
 */
function fitRows(paths: readonly (readonly ServiceNode[])[]): ReadonlySet<ServiceNode> {
  const all = new Set(paths.flat());
  if (all.size <= ROWS_MAX) return all;
  // Rows for the brief waits of a failover would bury the rows that show damage.
  const notable = paths.filter(([node]) => wasHit(node!) || node!.own.some(isServiceDamage));
  const drawn = new Set<ServiceNode>();
  for (const path of notable.length > 0 ? notable : paths) {
    const needed = (path.length > PATH_MAX ? [path[0]!, path.at(-1)!] : path).filter(
      (node) => !drawn.has(node),
    );
    if (drawn.size + needed.length > ROWS_MAX) break;
    for (const node of needed) drawn.add(node);
  }
  return drawn;
}

const PATH_MAX = 4;

/** Breadth first from the nodes without a source. Of equally near sources, the worst wins. */
function chooseParents(ranked: readonly ServiceNode[]): ReadonlyMap<ServiceNode, ServiceNode | undefined> {
  const edges = groupBy(
    ranked.flatMap((node) => node.sources.map(({ name }) => ({ name, node }))),
    ({ name }) => name,
  );
  const parents = new Map<ServiceNode, ServiceNode | undefined>();
  const grow = (roots: readonly ServiceNode[]): void => {
    for (const root of roots) parents.set(root, undefined);
    // The list grows while it is read.
    const reached = [...roots];
    for (const source of reached)
      for (const { node } of edges.get(source.name) ?? []) {
        if (parents.has(node)) continue;
        parents.set(node, source);
        reached.push(node);
      }
  };
  grow(ranked.filter(({ sources }) => sources.length === 0));
  // What is left is a loop that nothing feeds, such as a real client that consumes its own messages.
  for (const node of ranked) if (!parents.has(node)) grow([node]);
  return parents;
}
