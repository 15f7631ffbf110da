/** With several subscribers, the chain of a headline is about its largest row of the service graph. */
import type { Chain } from '../../result/chain.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import { findWholeLoss, type JobRowFacts, widenToLoss } from './what-happened.ts';

export function narrowToRow(
  lead: FoundImpact | undefined,
  impacts: readonly FoundImpact[],
  facts: JobRowFacts,
): FoundImpact | undefined {
  if (lead === undefined) return undefined;
  const wholeLoss = findWholeLoss(lead, impacts);
  const stated = wholeLoss ? widenToLoss(lead, wholeLoss, facts) : lead;
  const { row } = stated;
  return row ? { ...stated, groups: row.groups, count: row.count } : lead;
}

/** A chain counts messages, and a row counts work. Where the two differ, only "all of them" carries over. */
export function countWithinRow({ share, ...chain }: Chain, { row, sharingRows }: FoundImpact): Chain {
  const { count, node } = row!;
  const place = sharingRows?.length ? { service: node.name } : {};
  if (share?.of === count) return { ...chain, share: { ...share, ...place } };
  return share && share.messages === share.of
    ? { ...chain, share: { ...share, ...place, messages: count, of: count } }
    : chain;
}
