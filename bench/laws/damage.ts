/** The damage that an answer explains, and the steps that it could be due to. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { ScorecardColumn } from '../../sim/analysis/result/scorecard-columns.ts';
import { getVerb } from '../../sim/scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../sim/scenario/model.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { listMainCauses } from '../checker/main-causes.ts';

export interface ExplainedDamage {
  readonly column: ScorecardColumn;
  /** Its size in a run: messages, seconds, clients, or 1 if the run ends in the same bad state. */
  readonly measure: (result: RunResult) => number;
  /** The part of it that the cause accounts for. */
  readonly explainedSize: number;
  /** The lines of the steps that the answer gives as its causes. */
  readonly lines: readonly number[];
  /** The nodes, queues and clients whose acts it gives as causes. */
  readonly actors: readonly string[];
  readonly isOfHeadline: boolean;
}

export function listDamage(result: RunResult): readonly ExplainedDamage[] {
  const { answer } = result;
  const links = answer.chain?.links.filter(({ key }) => key) ?? [];
  return listMainCauses(result).map(({ column, cause }) => {
    const isOfHeadline = answer.chain !== undefined && answer.lead?.column === column;
    const measure = ({ scorecard }: RunResult): number => {
      if (column === 'ends') return Number(scorecard.ends.includes(result.scorecard.ends[0]!));
      return column === 'outage' ? scorecard.outage.seconds : scorecard[column];
    };
    return {
      column,
      measure,
      explainedSize: (isOfHeadline ? answer.chain?.share?.messages : cause?.count) ?? measure(result),
      lines: isOfHeadline ? listChainLines(result) : (cause?.faults.map(({ line }) => line) ?? []),
      actors: [cause, ...(isOfHeadline ? links : [])].flatMap((each) => each?.actor || []),
      isOfHeadline,
    };
  });
}

/** The lines of the steps in "Why". */
function listChainLines({ answer }: RunResult): readonly number[] {
  const links = answer.chain?.links.filter(({ key }) => key) ?? [];
  const { cause, steps = [] } = answer.chain?.attribution ?? {};
  const named = [...links.flatMap(({ fault }) => fault ?? []), ...(cause === 'step' ? steps : [])];
  return [...new Set(named.map(({ line }) => line))];
}

/**
 * The rows of each step, by its line. Steps that are written alike count as one that repeats, as in "Why". A row that
 * only ends a fault, such as `start_app`, is no step of its own: it does nothing once the fault is taken out.
 */
export function listSteps({ chaos }: Scenario): readonly (readonly ChaosRow[])[] {
  const isRepair = ({ action }: ChaosRow): boolean =>
    (getVerb(action).repairs?.(action).length ?? 0) > 0 && getVerb(action).breaks(action).length === 0;
  const rows = chaos.filter((row) => !isRepair(row));
  return [...groupBy(rows, ({ action, forUs }) => JSON.stringify([action, forUs])).values()];
}

export function isNamed(step: readonly ChaosRow[], { lines }: Pick<ExplainedDamage, 'lines'>): boolean {
  return step.some(({ line }) => lines.includes(line));
}
