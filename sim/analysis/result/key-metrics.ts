/** The metrics with which pages and comparisons lead. Like the headline, they count the messages of `result.work`. */
import type { LongestOutage } from './measured-run.ts';
import type { AnalysedResult } from './result.ts';
import { countJobOutcomes, type JobOutcomeCounts } from './job-outcomes.ts';
import { OUTAGE_MIN_SECONDS } from './ordering.ts';
import { measureOutage, type WaitedResult } from './waits.ts';

export interface KeyMetrics {
  /** A message counts once, however many subscribers it was meant for. */
  readonly messages: JobOutcomeCounts;
  /** Deliveries with the `redelivered` flag. */
  readonly redelivered: number;
  readonly outage: LongestOutage;
}

/** What the ledger knows before the expectations are judged. */
export type MeasuredResult = WaitedResult & Pick<AnalysedResult, 'work' | 'messages'>;

export function measureKeyMetrics(result: MeasuredResult): KeyMetrics {
  const messages = countJobOutcomes(result, 'messages');
  return { messages, redelivered: result.messages.redelivered, outage: measureOutage(result) };
}

export function isNoticeable({ seconds, end }: LongestOutage): boolean {
  return end === 'never' || seconds >= OUTAGE_MIN_SECONDS;
}

export function pickLongerOutage(a: LongestOutage, b: LongestOutage): LongestOutage {
  if ((a.end === 'never') !== (b.end === 'never')) return a.end === 'never' ? a : b;
  return b.seconds > a.seconds ? b : a;
}
