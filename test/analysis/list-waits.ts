import type { WaitedFor } from '../../sim/analysis/result/wait.ts';
import { selectWaits, toLaneWait, type WaitedResult } from '../../sim/analysis/result/waits.ts';

/** The waits of one sort, with their times in seconds. */
export function listWaits(result: WaitedResult, awaited: WaitedFor = 'delivery') {
  return selectWaits(result, awaited).map((wait) => ({ ...wait, ...toLaneWait(wait) }));
}
