/**
 * Divides the damage that began at each service among its causes, so that "Why" and the service graph give the same
 * counts.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { DamagedWork, ServiceMetrics } from '../../facts/services/close-graph.ts';
import { type DamagedService, sumCounts } from '../../result/damage-shares.ts';
import { jobOutcomes } from '../../result/job-outcomes.ts';
import { type ServiceNode, sumDamage } from '../../result/services.ts';
import { countDistinct, type IdRange, subtractRanges } from '../messages/cause-index.ts';
import type { DamagePart } from './damage-parts.ts';

const OF_SERVICES: ReadonlySet<string> = new Set(jobOutcomes);

export function addServices(
  parts: readonly DamagePart[],
  { services: graph, damagedWork }: ServiceMetrics,
): readonly DamagePart[] {
  const byGroup = groupBy(
    parts
      .toSorted((a, b) => b.count - a.count)
      .flatMap((part) => part.groups.map((group) => ({ part, group }))),
    ({ group }) => group,
  );
  const services = new Map<DamagePart, DamagedService[]>();
  for (const node of graph.nodes)
    for (const [outcome, own] of groupBy(node.own, (damage) => damage.outcome)) {
      const shares = own
        .flatMap((damage) => damagedWork.get(damage)!)
        .flatMap((work) => {
          const candidates = (byGroup.get(work.group) ?? []).map(({ part }) => part);
          return shareOut(
            work,
            candidates.filter((part) => part.outcome === outcome && canBelongTo(part, node)),
          );
        });
      for (const [part, alike] of groupBy(shares, (share) => share.part)) {
        const count = sumCounts(alike);
        if (count > 0)
          getOrInsert(services, part, () => []).push({
            name: node.name,
            count,
            of: sumDamage(own),
            ...(alike.some(({ isEstimate }) => isEstimate) && { is_estimate: true }),
          });
      }
    }
  const unowned = new Set(
    graph.queues
      .flatMap(({ own }) => own.flatMap((damage) => damagedWork.get(damage)!))
      .map(({ group }) => group),
  );
  const numbers = new Map<string | DamagePart, number>();
  return parts.map((part) => {
    const isUnowned = part.groups.some((group) => unowned.has(group));
    if (!services.has(part) && (!OF_SERVICES.has(part.outcome) || isUnowned)) return { ...part, isUnowned };
    const number = getOrInsert(numbers, part.origins?.[0]?.cause?.ofAnyQueue ?? part, () => numbers.size + 1);
    return { ...part, isUnowned, services: services.get(part) ?? [], number };
  });
}

function canBelongTo({ publisher }: DamagePart, { workloads }: ServiceNode): boolean {
  return publisher === undefined || workloads.includes(publisher);
}

interface ServiceShare {
  readonly part: DamagePart;
  readonly count: number;
  readonly isEstimate?: boolean;
}

/** Divides the work among the parts by message ID. The rest, such as retried messages, goes by size. */
function shareOut({ work }: DamagedWork, parts: readonly DamagePart[]): readonly ServiceShare[] {
  if (parts.length <= 1) return parts.map((part) => ({ part, count: work.count }));
  let open: readonly IdRange[] = (work.ranges ?? []).flatMap(({ client, from, to }) =>
    typeof client === 'string' ? [] : { publisher: client, from, to },
  );
  // Each instance with a queue of its own counts the same message.
  const copies = open.length === 0 ? 1 : Math.floor(work.count / countDistinct(open));
  const shares = parts.map((part) => {
    const before = countDistinct(open);
    open = subtractRanges(open, part.ranges ?? []);
    return { part, count: (before - countDistinct(open)) * copies, isEstimate: false };
  });
  let rest = work.count - sumCounts(shares);
  const measureRoom = ({ part, count }: ServiceShare): number => part.count * copies - count;
  const takers = shares.filter((share) => measureRoom(share) > 0);
  // The division is exact if only one cause can take the rest, or if the rest fills all of them.
  const isEstimate =
    rest > 0 && takers.length > 1 && rest < takers.reduce((sum, share) => sum + measureRoom(share), 0);
  for (const share of takers.toSorted((a, b) => Number('ranges' in a.part) - Number('ranges' in b.part))) {
    const more = Math.max(0, Math.min(rest, measureRoom(share)));
    share.isEstimate = isEstimate;
    share.count += more;
    rest -= more;
  }
  return shares;
}
