/** Lists the original messages (roots) behind each count of the graph. An unpublished output is known by its root. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Ancestry } from '../../../analysis/facts/jobs/ancestry.ts';
import type { ServiceMetrics } from '../../../analysis/facts/services/close-graph.ts';
import type { WorkRange, WorkSet } from '../../../analysis/facts/services/open-graph.ts';
import { listGraphDamage } from '../../../analysis/result/services.ts';
import { LISTED_RANGES_MAX } from '../format/row-listings.ts';
import type { DamagedRoots, RootRange } from '../format/run-report.ts';

/** The root of each output is looked up singly, and a fast-forwarded backlog has millions. */
const OUTPUTS_MAX = 1_000_000;

export function listDamagedRoots(
  { services, damagedWork }: ServiceMetrics,
  ancestry: Ancestry,
): DamagedRoots {
  const indexes = new Map<WorkSet, number>();
  const parts = listGraphDamage(services).map(({ damage }) =>
    damagedWork
      .get(damage)!
      .map(({ work, copies }) => [getOrInsert(indexes, work, () => indexes.size), copies] as const),
  );
  const sets: (readonly RootRange[] | null)[] = Array.from(indexes, () => null);
  let room = LISTED_RANGES_MAX;
  // The smallest counts are listed first, so that a large one does not use up the limit.
  for (const [work, index] of [...indexes].toSorted(([a], [b]) => a.count - b.count)) {
    const roots = listRoots(work, ancestry, room);
    sets[index] = roots;
    room -= roots?.length ?? 0;
  }
  return { parts, sets };
}

/** Null if there are too many. */
function listRoots(
  { ranges, count }: WorkSet,
  ancestry: Ancestry,
  room: number,
): readonly RootRange[] | null {
  const isOutput = ({ client }: WorkRange): boolean =>
    typeof client !== 'string' && ancestry.hasOutputs(client);
  if (ranges === null || (count > OUTPUTS_MAX && ranges.some(isOutput))) return null;
  const roots: [...RootRange][] = [];
  const lastByPrefix = new Map<string, [...RootRange]>();
  for (const range of ranges)
    for (const [prefix, from, to] of findRoots(range, ancestry)) {
      const last = lastByPrefix.get(prefix);
      if (last?.[2] === from) last[2] = to;
      else if (roots.push([prefix, from, to]) > room) return null;
      else lastByPrefix.set(prefix, roots.at(-1)!);
    }
  return roots;
}

function* findRoots({ client, from, to }: WorkRange, ancestry: Ancestry): Generator<RootRange, void> {
  if (typeof client === 'string') yield [`${client}-unsent-`, from, to];
  else if (!ancestry.hasOutputs(client)) yield [`${client.name}-`, from, to];
  else
    for (let sequence = from; sequence < to; sequence += 1) {
      const root = ancestry.findRoot({ publisher: client, sequence });
      yield [`${root.publisher.name}-`, root.sequence, root.sequence + 1];
    }
}
