/** The `headline` of a result, which is that of its first problem. */
import { getRating } from '../result/headlines.ts';
import type { Headline, MessageMetrics, Rating } from '../result/result.ts';
import type { ProblemSymptom } from './symptoms.ts';

const RATINGS: readonly Rating[] = ['bad', 'unsure', 'good'];

export function createHeadline(symptoms: readonly ProblemSymptom[], messages: MessageMetrics): Headline {
  const [worst] = symptoms;
  if (worst === undefined) return { kind: classifyCleanRun(messages), gravity: 'good', level: 'none' };
  const gravity = RATINGS.find((rating) => symptoms.some(({ kind }) => getRating(kind) === rating))!;
  return { kind: worst.kind, gravity, level: worst.level };
}

function classifyCleanRun({
  published,
  delivered_out_of_order: outOfOrder,
}: MessageMetrics): Headline['kind'] {
  if (published === 0) return 'nothing_published';
  return outOfOrder > 0 ? 'out_of_order' : 'nothing_lost';
}
