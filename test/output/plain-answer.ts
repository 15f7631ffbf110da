/** Checks that the answer of a run can be read without the registry of rules. */
import { expect } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';

/** Codes of rules and hazards, such as `PAR-26` and `U-HAZ-3`. */
const CODE = /\b(?:U-)?(?:HAZ|PAR|MIR|QQ|BRK|CLI|CLU|NET|STR)\d?-(?:Q-)?\d/;

export function expectPlainAnswer({ answer, matrix }: RunResult): void {
  const { gravity: rating, why } = answer;
  const sentences = [answer.sentence, why];
  expect(sentences.filter((sentence) => CODE.test(sentence))).toEqual([]);
  expect(sentences.filter((sentence) => sentence !== '' && !/[.?!]$/.test(sentence))).toEqual([]);
  // Whoever loses messages learns why.
  if (rating === 'bad') expect({ matrix, why }).not.toEqual({ matrix, why: '' });
}
