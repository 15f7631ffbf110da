/** With several subscribers, the chain of a headline is about its largest row of the service graph. */
import type { Chain } from '../../analysis/result/chain.ts';
import type { StatedProblem } from './problem-sentences.ts';
import { findWholeLoss, type JobRowFacts, widenToLoss } from './what-happened.ts';

export function narrowToRow(
  lead: StatedProblem | undefined,
  sentences: readonly StatedProblem[],
  facts: JobRowFacts,
): StatedProblem | undefined {
  if (lead === undefined) return undefined;
  const wholeLoss = findWholeLoss(lead, sentences);
  const stated = wholeLoss ? widenToLoss(lead, wholeLoss, facts) : lead;
  const { row } = stated;
  return row ? { ...stated, groups: row.groups, count: row.count } : lead;
}

/** A chain counts messages, and a row counts work. Where the two differ, only "all of them" carries over. */
export function countWithinRow({ share, ...chain }: Chain, { row, sharingRows }: StatedProblem): Chain {
  const { count, node } = row!;
  const place = sharingRows?.length ? { service: node.name } : {};
  if (share?.of === count) return { ...chain, share: { ...share, ...place } };
  return share && share.messages === share.of
    ? { ...chain, share: { ...share, ...place, messages: count, of: count } }
    : chain;
}
