/** Chooses the impact that an operator would report. The ranking of runs, and `headline.kind`, keep their own order. */
import { isSubstantial } from '../../result/substantial.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import { isUnsent } from '../../verdict/impacts/rank-impacts.ts';
import { FEW_SHARE } from '../../words/brief.ts';

/** Any failover can repeat a prefetch window of this size. */
const INCIDENTAL_DUPLICATES_MAX = 10;

/** The waits in which the scenario itself keeps a client from working. */
const WRITTEN_DOWNTIMES: ReadonlySet<string | undefined> = new Set(['wait_process_restart', 'wait_frozen']);

/** The place of the headline's impact in the ranking, unless an expectation has failed. */
export function chooseLead(impacts: readonly FoundImpact[]): number {
  const stated = impacts.filter((impact, rank) => rank === 0 || impact.isImplied !== true);
  const duplicates = stated.find(hasManyDuplicates)?.count ?? 0;
  const givesWay = (impact: FoundImpact): boolean =>
    isWrittenDowntime(impact) || (duplicates > 0 && countUnsentInWait(impact) < duplicates);
  const lead = stated.find((impact) => !givesWay(impact));
  return lead === undefined || lead.level === 'contained' ? 0 : impacts.indexOf(lead);
}

function hasManyDuplicates({ column, count = 0, share = 0 }: FoundImpact): boolean {
  return (
    column === 'duplicates' &&
    isSubstantial(column, count) &&
    (count > INCIDENTAL_DUPLICATES_MAX || share > FEW_SHARE)
  );
}

function isWrittenDowntime({ stall }: FoundImpact): boolean {
  return stall?.kind === 'long_wait' && stall.until !== null && WRITTEN_DOWNTIMES.has(stall.reason?.kind);
}

/** The messages that a wait cost before it ended. Infinity for any other damage. */
function countUnsentInWait(impact: FoundImpact): number {
  const { stall, count = 0, share = 1 } = impact;
  // A small share of unsent messages counts as 0: at a high rate, a quick reconnect costs hundreds.
  if (stall === undefined && isUnsent(impact)) return share <= FEW_SHARE ? 0 : count;
  if (stall === undefined) return Infinity;
  if (stall.until === null) return Infinity;
  if (stall.kind === 'long_wait') return 0;
  return stall.kind === 'not_published' ? count : Infinity;
}
