// "Why" of a matrix explains the winner, and then the loser.
import { expect, test } from 'vitest';

import { createAnswer } from '../../../sim/core/analysis/result/create-answer.ts';
import { renderTerminal } from '../../../sim/core/document/terminal/render-terminal.ts';
import { describeSweep } from '../../../sim/core/features/run/documents/sweep.ts';
import { sampleSweep } from '../../reports/sweep-sample.ts';

test('each configuration gets the cause of its worst run', () => {
  const sweep = sampleSweep();
  const cells = sweep.cells.map((cell) => {
    const answer = createAnswer({
      verdict: 'Lost',
      gravity: 'bad',
      what_happened: '',
      in_short: '',
      why: 'It split.',
    });
    return { ...cell, worstAnswer: answer };
  });
  const text = renderTerminal(describeSweep({ ...sweep, cells }).blocks, { proseColumns: 200 });
  expect([...text.matchAll(/^Why +(.*)/gm)].map(([, why]) => why)).toEqual([
    'With pause_minority, net_ticktime 8, seed 8: It split.',
    'With autoheal, net_ticktime 8, seed 8: It split.',
  ]);
});
