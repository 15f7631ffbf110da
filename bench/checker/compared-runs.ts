/** The runs that an advice cites for its whole fix. */
import type { Advice } from '../../sim/analysis/result/answer.ts';
import type { BeforeAndAfter } from '../../sim/analysis/result/claim.ts';

/** The run of the steps comes first. Empty without a tested change. */
export function listComparedRuns(advice: Advice | null): readonly BeforeAndAfter[] {
  const { step_table: table, other_runs: others } = advice ?? {};
  const after = table?.rows.at(-1)?.run;
  return table && after ? [{ before: table.as_written, after }, ...(others?.runs ?? [])] : [];
}
