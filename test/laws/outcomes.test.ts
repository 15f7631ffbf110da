import { describe, expect, test } from 'vitest';
import { applyLaws } from '../../bench/laws/laws.ts';
import { drawTopologyVariant } from '../../bench/laws/outcomes/draw.ts';
import { checkIndependent } from '../../bench/laws/outcomes/independent.ts';
import { checkOwnMessages } from '../../bench/laws/outcomes/own-messages.ts';
import { checkTabulated } from '../../bench/laws/outcomes/tabulated.ts';
import { compareLimits, WINDOWED_LIMITS } from '../../bench/laws/outcomes/windowed.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import type { Violation } from '../../bench/checker/violation.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';

const LAWS = ['tabulated', 'windowed', 'subscribed', 'independent'];
const listKinds = (violations: readonly Violation[] | null) => violations!.map(({ kind }) => kind);

test.each([0, 1, 2, 3, 4])('a variant with topology %i meets the laws of outcomes', (index) => {
  const { applied, violations } = applyLaws(new AnswerTrial(drawTopologyVariant(1, index).text), LAWS);
  expect(violations).toEqual([]);
  expect(applied).toContain('tabulated');
});

describe('the laws of outcomes refute', () => {
  const text = `name: two-subscribers
nodes: [oak]
exchanges: [{ name: news, type: fanout }]
workloads:
  - { name: desk, publish: { exchange: news, rate: 2/s, start: 1s, stop: 30s, confirms: true } }
  - { name: archive, consume: { queue: archive, declare: { durable: true }, bind: [{ exchange: news }] } }
  - { name: ticker, consume: { queue: ticker, declare: { auto_delete: true }, bind: [{ exchange: news }] } }
chaos: [{ at: 5200ms, crash: ticker, for: 15s }]
expect: ${JSON.stringify(WINDOWED_LIMITS)}`;
  const trial = new AnswerTrial(text);
  const { recording, rows } = trial;
  const { result, judgement } = recording.run;
  const lost = rows.findIndex(({ outcome }) => outcome === 'lost');
  const processed = rows.findIndex(({ outcome }) => outcome === 'processed once');

  test('nothing in a true answer', () => {
    expect(applyLaws(trial, LAWS)).toEqual({ applied: LAWS, violations: [], tallies: [] });
  });

  test('a count that the rows do not give', () => {
    expect(listKinds(checkTabulated(result, rows.toSpliced(lost, 1)))).toEqual([
      'two numbers: lost in the scorecard',
      'two numbers: the lane "lost"',
      'two numbers: lost in the headline',
    ]);
  });

  test('a window that passes', () => {
    const checked = judgement.checked.map((each) =>
      each.path.includes('series') ? { ...each, held: true } : each,
    );
    expect(listKinds(compareLimits(checked))).toEqual(['a window hides lost']);
  });

  test.each([
    ['missed, but without a row', rows.toSpliced(lost, 1)],
    ['missed, but listed as processed', rows.with(lost, { ...rows[lost]!, outcome: 'processed once' })],
    ['finished, but not listed as processed', rows.with(processed, { ...rows[processed]!, outcome: 'lost' })],
  ])('one message that is %s', (kind, changed) => {
    expect(listKinds(checkOwnMessages(recording, changed))).toEqual([kind]);
  });

  test('a loss that another subscriber hides', () => {
    class HidingTrial extends AnswerTrial {
      override runEdited(): RunResult {
        return { ...result, scorecard: { ...result.scorecard, lost: 0 } };
      }
    }
    expect(listKinds(checkIndependent(new HidingTrial(text)))).toEqual(['a subscriber hides another']);
  });
});
