/** With several subscribers, a headline counts one row of the service graph, and its chain is about that row. */
import type { ServiceMetrics } from '../../facts/services/close-graph.ts';
import type { Chain } from '../../result/chain.ts';
import { type ImpactedRow, listImpactRows } from '../../verdict/impacts/impact-rows.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import { findWholeLoss } from './what-happened.ts';

export function narrowToRow(
  lead: FoundImpact | undefined,
  impacts: readonly FoundImpact[],
  facts: Partial<ServiceMetrics>,
): FoundImpact | undefined {
  if (lead === undefined) return undefined;
  const wholeLoss = findWholeLoss(lead, impacts);
  const row = wholeLoss ? listImpactRows(wholeLoss, facts, false)[0] : lead.row;
  return row ? { ...lead, row, groups: row.groups, count: row.count } : lead;
}

/** A chain counts messages, and a row counts work. Where the two differ, only "all of them" carries over. */
export function countWithinRow({ share, ...chain }: Chain, { count }: ImpactedRow): Chain {
  if (share?.of === count) return { ...chain, share };
  return share && share.messages === share.of
    ? { ...chain, share: { ...share, messages: count, of: count } }
    : chain;
}
