/** With several subscribers, the chain of a headline is about its largest row of the service graph. */
import { listAffectedRows, listSharingRows } from './affected-rows.ts';
import type { FoundChain } from '../result/diagnosis.ts';
import type { JobFacts } from './message-symptoms.ts';
import type { JobGroup } from '../result/work.ts';
import type { ProblemSymptom } from './symptoms.ts';
import type { ServiceMetrics } from '../facts/services/close-graph.ts';

export function narrowToRow(
  lead: ProblemSymptom | undefined,
  symptoms: readonly ProblemSymptom[],
  facts: JobRowFacts,
): ProblemSymptom | undefined {
  if (lead === undefined) return undefined;
  const wholeLoss = findWholeLoss(lead, symptoms);
  const stated = wholeLoss ? widenToLoss(lead, wholeLoss, facts) : lead;
  const { row } = stated;
  return row ? { ...stated, groups: row.groups, count: row.count } : lead;
}

/** A chain counts messages, and a row counts work. Where the two differ, only "all of them" carries over. */
export function countWithinRow(
  { share, ...chain }: FoundChain,
  { row, sharingRows }: ProblemSymptom,
): FoundChain {
  const { count, node } = row!;
  const place = sharingRows?.length ? { service: node.name } : {};
  if (share?.of === count) return { ...chain, share: { ...share, ...place } };
  return share && share.messages === share.of
    ? { ...chain, share: { ...share, ...place, messages: count, of: count } }
    : chain;
}

/** The groups of all lost messages, if `lead` has only some of them. */
export function findWholeLoss(
  lead: ProblemSymptom,
  symptoms: readonly ProblemSymptom[],
): readonly JobGroup[] | undefined {
  const losses = symptoms.filter(({ column }) => column === 'lost');
  if (losses.some(({ failsWorkload }) => failsWorkload !== lead.failsWorkload)) return undefined;
  return losses.length > 1 && losses.includes(lead) ? losses.flatMap(({ groups = [] }) => groups) : undefined;
}

export type JobRowFacts = Partial<ServiceMetrics> & Pick<JobFacts, 'countMessages'>;

/** Widens the problem to all these groups of lost messages, for a headline that counts them together. */
export function widenToLoss(
  lead: ProblemSymptom,
  groups: readonly JobGroup[],
  facts: JobRowFacts,
): ProblemSymptom {
  const { row: _, ...problem } = lead;
  const rows = listAffectedRows(groups, facts, false);
  const count = facts.countMessages(groups);
  return {
    ...problem,
    groups,
    count,
    ...(rows[0] && { row: rows[0] }),
    sharingRows: listSharingRows(rows, count),
  };
}
