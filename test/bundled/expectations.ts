// Promise: every bundled scenario has a description and meets its expectations, and the harm to its messages has a
// cause.
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/model.ts';
import { claimsNotHeld } from '../../bench/rules/claims.ts';
import { checkRun } from '../../bench/checker/check.ts';
import { expectCauses, expectSums } from '../random/accounting.ts';
import { expectPlainAnswer } from '../output/plain-answer.ts';
import type { BundledFile } from '../../bench/shared/bundled-file.ts';
import { expectFixRanksHigher } from './hazard-ranking.ts';

export function testExpectations(file: BundledFile): void {
  test('the scenario has the name of its file, a description and expectations', () => {
    for (const scenario of file.cells) {
      expect(scenario.name).toBe(basename(file.path, '.yaml'));
      expect(scenario.description.length).toBeGreaterThan(80);
      expect(countExpectations(scenario)).toBeGreaterThan(0);
    }
  });

  test('the scenario meets its expectations, all harm has a cause, and its page agrees with itself', () => {
    const runs = file.recordFirstRuns();
    for (const recording of runs) {
      const { scenario, run } = recording;
      const { result } = run;
      const { matrix, failures } = result;
      expect({ matrix, failures }).toEqual({ matrix, failures: [] });
      expectCauses(result);
      expectSums(result, scenario);
      expectPlainAnswer(result);
      expect({ matrix, violations: checkRun(recording, { pictures: false }) }).toEqual({
        matrix,
        violations: [],
      });
    }
    expect(claimsNotHeld(file.path, runs)).toEqual([]);
    expectFixRanksHigher(file.path, runs);
  });
}

function countExpectations({ expect: expected }: Scenario): number {
  if (expected === null) return 0;
  const { messages, outcomes = [], scorecard = [], at, timeline, anyOf, hazard, guarantee } = expected;
  const all = [
    ...expected.availability,
    ...messages,
    ...[...expected.queues, ...expected.workloads].flatMap(({ figures }) => figures),
    ...outcomes,
    ...scorecard,
    ...at,
    ...timeline,
    ...anyOf,
    hazard,
    guarantee,
  ];
  return all.filter(Boolean).length;
}
