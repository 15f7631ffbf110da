/** Lists the affected services, for answers that have no room for the whole tree of services. */
import { compareServices, isSystem, wasHit } from './service-tree.ts';
import type { ServiceGraph } from './services.ts';

export interface RunHits {
  readonly isSystem: boolean;
  /** The worst first. */
  readonly names: readonly string[];
}

/** The services with substantial damage in the runs of one configuration. */
export interface HitServices {
  readonly runs: number;
  /** The most often hit first, and then the worst. Null if a stored result has no service graph. */
  readonly services: readonly { readonly name: string; readonly runs: number }[] | null;
}

export function findRunHits(graph: ServiceGraph | undefined): RunHits | undefined {
  if (graph === undefined) return undefined;
  const hit = graph.nodes.filter(wasHit).toSorted(compareServices);
  return { isSystem: isSystem(graph), names: [...new Set(hit.map(({ name }) => name))] };
}

/** The field of an answer, from the runs of each side. Empty unless a system of several subscribers was hit. */
export function tallyHits(...sides: readonly (readonly (RunHits | undefined)[])[]): {
  readonly hit_services?: readonly HitServices[];
} {
  const isNews = sides.flat().some((run) => run !== undefined && run.isSystem && run.names.length > 0);
  return isNews ? { hit_services: sides.map(tallySide) } : {};
}

function tallySide(all: readonly (RunHits | undefined)[]): HitServices {
  if (!all.every((run) => run !== undefined)) return { runs: all.length, services: null };
  const counts = new Map<string, number>();
  for (const name of all.flatMap(({ names }) => names)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const services = [...counts].map(([name, runs]) => ({ name, runs }));
  return { runs: all.length, services: services.toSorted((a, b) => b.runs - a.runs) };
}
