// A matrix explains each configuration that it draws, and says what only its other seeds have.
import { expect, test } from 'vitest';

import { createRunAnswer } from '../run-answer.ts';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { describeSweep } from '../../../sim/commands/run/documents/sweep.ts';
import { sampleSweep } from '../../reports/sweep-sample.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';

function print(reasons: readonly string[], ofOtherSeed: Partial<Scorecard> = {}): string {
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
  const scorecards = createRuns({}, ofOtherSeed);
  const cells = sweep.cells.map((cell, nth) => {
    const why = reasons[nth]!;
    const answer = createRunAnswer({ label: 'Lost', gravity: 'bad', sentence: '', why });
    const drawn = { seed: 8, durationSeconds: 9, lanes, scorecard: scorecards[0]!, answer };
    return { ...cell, name: 'abcd'[nth]!, drawn, scorecards };
  });
  return renderTerminal(describeSweep({ ...sweep, cells }).blocks, { proseColumns: 200 });
}

function explain(...reasons: readonly string[]): string {
  return [...print(reasons).matchAll(/^(?:Why)? +(With .*)/gm)].map(([, why]) => why).join(' ');
}

test('each configuration gets the cause of its drawn run, and those with one cause share it', () => {
  expect(explain('It split.', 'It paused.', '', 'It split.')).toBe(
    'With a and d: It split. With b: It paused.',
  );
  expect(explain('It split.', 'It split.', 'It split.', 'It split.')).toBe('With each: It split.');
});

test('damage that the drawn seed lacks is stated above its timeline', () => {
  const reasons = ['', '', '', ''];
  expect(print(reasons, { duplicates: 27 })).toMatch(/^seed 8, .*\nWorse in other seeds: 27 duplicates$/m);
  expect(print(reasons)).not.toContain('Worse in other seeds');
});
