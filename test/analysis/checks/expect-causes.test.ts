// Promise: a hazard shows in the cells that its scenario names and in no other cell. The ledger's causes decide this.
import { describe, expect, test } from 'vitest';
import { checkCause, checkHazard, hazardShows } from '../../../sim/analysis/checks/expect-causes.ts';
import type { CauseSummary } from '../../../sim/analysis/result/result.ts';
import { describeSeedChecks, describeCheck } from '../../../sim/output/checks/describe-check.ts';
import type { CauseExpectation, Expectations, HazardExpectation } from '../../../sim/scenario/model.ts';

const causes: readonly CauseSummary[] = [
  { hazard: 'HAZ-3', rule: 'MIR-18', outcome: 'lost', messages: 100, confirmed: 90, first: 'shop-1' },
  { hazard: 'HAZ-3', rule: 'MIR-23', outcome: 'lost', messages: 7, confirmed: 7, first: 'shop-200' },
  { hazard: 'HAZ-31', rule: 'MIR-33', outcome: 'duplicated', messages: 4, confirmed: 4, first: 'shop-3' },
];

const row: CauseExpectation = {
  hazard: 'HAZ-3',
  rules: null,
  outcome: null,
  messages: null,
  confirmed: null,
  text: 'HAZ-3',
  line: 9,
};

const hazard: HazardExpectation = {
  id: 'HAZ-3',
  here: true,
  sometimes: false,
  cause: row,
  shows: null,
  rules: [],
  line: 9,
};

const equals = (than: number) => [{ comparison: '=', than }] as const;

describe('a row of causes', () => {
  test.each([
    {
      what: 'a row of causes counts all messages of its hazard',
      change: { messages: equals(107) },
      observed: 107,
      held: true,
    },
    {
      what: 'a row of causes with a rule counts only the messages of this rule',
      change: { rules: ['MIR-18'], messages: equals(100) },
      observed: 100,
      held: true,
    },
    {
      what: 'a row of causes with several rules counts the messages of all these rules',
      change: { rules: ['MIR-18', 'MIR-23'] },
      observed: 107,
      held: true,
    },
    {
      what: 'a row of causes with an outcome counts only the messages with this outcome',
      change: { outcome: 'duplicated' as const },
      observed: 0,
      held: false,
    },
    {
      what: 'a row of causes holds for the right number of confirmed messages',
      change: { confirmed: equals(97) },
      observed: 107,
      held: true,
    },
    {
      what: 'a row of causes fails for a wrong number of confirmed messages',
      change: { confirmed: equals(96) },
      observed: 107,
      held: false,
    },
    {
      what: 'a row of causes without a number fails if there is no message',
      change: { hazard: 'HAZ-8' },
      observed: 0,
      held: false,
    },
    {
      what: 'a row of causes with the number 0 holds if there is no message',
      change: { hazard: 'HAZ-8', messages: equals(0) },
      observed: 0,
      held: true,
    },
  ])('$what', ({ change, observed, held }) => {
    expect(checkCause({ ...row, ...change }, causes)).toMatchObject({ observed, held, line: 9 });
  });
});

describe('a hazard', () => {
  const judged = (change: Partial<HazardExpectation>, of = causes, blockHolds = true) => {
    const expected = { ...hazard, ...change };
    const shown = hazardShows(expected, of, blockHolds, ['MIR-18']);
    const check = checkHazard(expected, of, shown);
    return check && describeCheck(check);
  };

  test('a hazard shows if the ledger gives it as the cause for messages', () => {
    expect(judged({})).toMatchObject({ held: true, observed: '100 lost by MIR-18, 7 lost by MIR-23' });
    expect(judged({}, [])).toMatchObject({ held: false, observed: 'not shown' });
  });

  test('a hazard that belongs to another cell fails for any message of this hazard', () => {
    expect(judged({ here: false }, [])).toMatchObject({ held: true });
    expect(judged({ here: false })).toMatchObject({ held: false });
    // A cell with another number of messages than the harmful cells still shows the hazard.
    expect(judged({ here: false, cause: { ...row, messages: equals(5) } })).toMatchObject({ held: false });
  });

  test('a hazard without affected messages is recognised by its events and rules', () => {
    const seen = { cause: null, shows: { line: 10 } as HazardExpectation['shows'] };
    expect(judged(seen, [], true)).toMatchObject({ held: true });
    expect(judged(seen, [], false)).toMatchObject({ held: false });
    expect(judged({ ...seen, rules: ['MIR-18'] }, [], true)).toMatchObject({ held: true });
    expect(judged({ ...seen, rules: ['PAR-8'] }, [], true)).toMatchObject({ held: false });
    expect(judged({ ...seen, here: false }, [], true)).toMatchObject({ held: false });
    expect(judged({ ...seen, here: false }, [], false)).toMatchObject({ held: true });
  });

  test('a hazard that needs luck has to show in one seed of a set', () => {
    const lucky = { ...hazard, sometimes: true };
    expect(judged({ sometimes: true }, [])).toBeNull();
    const expected = {
      anyOf: [],
      allReached: false,
      sometimes: null,
      hazard: lucky,
    } as unknown as Expectations;
    const runs = (...shown: boolean[]) =>
      describeSeedChecks(
        expected,
        shown.map((each) => ({ checked: [], failures: [], anyOf: [], sometimes: null, hazard: each })),
      );
    expect(runs(false, true)).toMatchObject([{ held: true, judged: true, observed: '1 of 2 seeds' }]);
    expect(runs(false, false)).toMatchObject([{ held: false, judged: true }]);
    expect(runs(false)).toMatchObject([{ judged: false }]);
  });
});
