/** The `headline` of a result, which is that of its first problem. */
import { type ProblemSummary, rateSummary } from '../result/problem-summary.ts';
import type { Headline, MessageMetrics } from '../result/result.ts';
import type { ProblemSymptom } from './symptoms.ts';

export function createHeadline(symptoms: readonly ProblemSymptom[], messages: MessageMetrics): Headline {
  const [worst] = symptoms;
  if (worst === undefined) return { problem: summariseCleanRun(messages), gravity: 'good' };
  const isBad = symptoms.some(({ summary }) => rateSummary(summary) === 'bad');
  return { problem: worst.summary, gravity: isBad ? 'bad' : 'unsure' };
}

function summariseCleanRun({
  published,
  delivered_out_of_order: outOfOrder,
}: MessageMetrics): ProblemSummary {
  if (published === 0) return { kind: 'none', isEmpty: true };
  return { kind: 'none', ...(outOfOrder > 0 && { isOutOfOrder: true }) };
}
