/** The rows of the service graph in which some groups of jobs count. A share is only meaningful within one row. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { ServiceMetrics } from '../facts/services/close-graph.ts';
import { sumCounts } from '../result/damage-shares.ts';
import { isSubstantial } from '../result/substantial.ts';
import { isSystem } from '../result/service-tree.ts';
import type { ServiceDamage, ServiceNode } from '../result/services.ts';
import type { JobGroup } from '../result/work.ts';

export interface AffectedRow {
  readonly node: ServiceNode;
  readonly groups: readonly JobGroup[];
  readonly count: number;
  /** Its outputs if it could not publish these messages, and else those that were due to it. */
  readonly of: number;
}

/**
 * The rows among which a headline divides its messages, the largest first. Empty if that one has them all, or if the
 * others only add a few duplicates.
 */
export function listSharingRows(rows: readonly AffectedRow[], count: number): readonly AffectedRow[] {
  const [largest] = rows;
  if (largest === undefined || rows.every(({ node }) => node === largest.node)) return [];
  const rest = Math.min(count, sumCounts(rows)) - largest.count;
  const areDuplicates = largest.groups[0]!.state === 'processed_repeatedly';
  return (areDuplicates ? isSubstantial('duplicates', rest) : rest > 0) ? rows : [];
}

/** The largest first. Empty unless the run has several subscribers. */
export function listAffectedRows(
  groups: readonly JobGroup[],
  { services, damagedWork }: Partial<ServiceMetrics>,
  isOfConfirmed: boolean,
): readonly AffectedRow[] {
  if (!isSystem(services) || damagedWork === undefined) return [];
  const wanted = new Set(groups);
  const listRows = (node: ServiceNode, damage: readonly ServiceDamage[]): readonly AffectedRow[] => {
    const byTotal = new Map<'published' | 'confirmed' | 'due', { groups: Set<JobGroup>; count: number }>();
    const ofInputs = isOfConfirmed ? 'confirmed' : 'due';
    for (const entry of damage)
      for (const { group, work, copies } of damagedWork.get(entry)!) {
        if (!wanted.has(group)) continue;
        const total = 'place' in entry && entry.place === 'publish' ? 'published' : ofInputs;
        const row = getOrInsert(byTotal, total, () => ({ groups: new Set<JobGroup>(), count: 0 }));
        row.groups.add(group);
        row.count += work.count * copies;
      }
    return [...byTotal].map(([total, row]) => ({
      node,
      groups: [...row.groups],
      count: row.count,
      of: node[total],
    }));
  };
  const own = services.nodes.flatMap((node) => listRows(node, node.own));
  const rows = own.length > 0 ? own : services.nodes.flatMap((node) => listRows(node, node.inherited));
  return rows.toSorted((a, b) => b.count - a.count);
}
