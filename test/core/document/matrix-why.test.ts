// "Why" of a matrix explains each configuration that it draws.
import { expect, test } from 'vitest';

import { createAnswer } from '../../../sim/core/analysis/result/create-answer.ts';
import { renderTerminal } from '../../../sim/core/document/terminal/render-terminal.ts';
import { describeSweep } from '../../../sim/core/features/run/documents/sweep.ts';
import { sampleSweep } from '../../reports/sweep-sample.ts';

function explain(...reasons: readonly string[]): string {
  const sweep = sampleSweep();
  const omitted = { nodes: 0, queues: 0, workloads: 0 };
  const lanes = {
    until: 9,
    bin_seconds: 1,
    faults: [],
    nodes: [],
    leaders: [],
    traffic: [],
    damage: [],
    omitted,
  };
  const cells = sweep.cells.map((cell, nth) => {
    const why = reasons[nth]!;
    const answer = createAnswer({ verdict: 'Lost', gravity: 'bad', what_happened: '', in_short: '', why });
    const drawn = { seed: 8, durationSeconds: 9, lanes, scorecard: cell.scorecards[0]!, answer };
    return { ...cell, name: 'abcd'[nth]!, drawn };
  });
  const text = renderTerminal(describeSweep({ ...sweep, cells }).blocks, { proseColumns: 200 });
  return [...text.matchAll(/^(?:Why)? +(With .*)/gm)].map(([, why]) => why).join(' ');
}

test('each configuration gets the cause of its drawn run, and those with one cause share it', () => {
  expect(explain('It split.', 'It paused.', '', 'It split.')).toBe(
    'With a and d: It split. With b: It paused.',
  );
  expect(explain('It split.', 'It split.', 'It split.', 'It split.')).toBe('With each: It split.');
});
