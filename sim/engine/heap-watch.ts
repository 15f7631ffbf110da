/** Notices that the heap is nearly full, so that a run can stop with an answer before Node.js aborts. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The limit of the heap includes the young generation, which holds nothing for long. */
const YOUNG_BYTES_MAX = 192 * 1_024 * 1_024;
/** Above this share of the heap, garbage is collected to learn how much is really in use. */
const COLLECTING_SHARE = 0.88;
/** The rest is left for the analysis of the run. */
const LIVE_SHARE_MAX = 0.8;

export function isHeapNearlyFull(): boolean {
  if (measureUsedShare() < COLLECTING_SHARE) return false;
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return measureUsedShare() > LIVE_SHARE_MAX;
}

function measureUsedShare(): number {
  const { used_heap_size: usedBytes, heap_size_limit: limitBytes } = getHeapStatistics();
  return usedBytes / Math.max(limitBytes - YOUNG_BYTES_MAX, limitBytes / 2);
}
