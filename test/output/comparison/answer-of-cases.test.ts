// Promise: a matrix with several cases recommends the configuration that none of them beats.
import { expect, test } from 'vitest';
import { concludeMatrix } from '../../../sim/output/comparison/answer-of-cases.ts';
import { buildSweepAnswer } from '../../../sim/output/comparison/answer-of-sweep.ts';
import { recommend } from '../../../sim/analysis/sweep/recommendation.ts';
import { createCell, sampleSweep } from '../../reports/sweep-sample.ts';

const CLIENTS = ['go', 'java', 'pika'];

test.each([
  ['go', 'go', 'Use java.'],
  ['go', 'java', 'Use pika.'],
  ['go java', 'java pika', undefined],
])('if %s loses messages in one case and %s in another, the advice is %s', (first, second, sentence) => {
  const cells = [first, second].flatMap((losers, nth) =>
    CLIENTS.map((client) =>
      createCell(
        client,
        { lost: losers.includes(client) ? 50 : 0 },
        { values: { 'chaos.0.for': `${nth + 1}s`, client } },
      ),
    ),
  );
  const recommendations = recommend(cells);
  const answer = buildSweepAnswer({ cells, recommendations, problems: [], worst: null });
  const judged = concludeMatrix({ ...sampleSweep(), cells, recommendations, answer });
  expect(judged.do_this?.sentence).toBe(sentence);
});
