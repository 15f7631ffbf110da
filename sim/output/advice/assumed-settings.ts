/** Lists the timeouts that runs assumed, because a real application needs them to get the same results. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { ASSUMED_CONNECTION_TIMEOUT } from '../../scenario/schema/workloads/client.ts';

/** `results`: the runs with the fix whose figures are shown. */
export function listAssumedLines(results: readonly AnalysedResult[]): readonly AdviceLine[] {
  const workloads = new Set(results.flatMap((result) => result.assumed_timeouts ?? []));
  return [...workloads].map((name) => ({
    place: 'clients',
    text: `give "${name}" a connection timeout of ${ASSUMED_CONNECTION_TIMEOUT}`,
  }));
}
