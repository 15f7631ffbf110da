/** Says whether the scenario passes `watership test` with the fix, and otherwise why not, and what would pass. */
import { toFailureFacts } from '../../analysis/checks/expectations.ts';
import { identifyCheck, type JudgedCheck } from '../../analysis/checks/judged-check.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { Scalar } from '../../analysis/result/result.ts';
import { hasDamage } from '../../fixes/advice/test-check.ts';
import type { CheckedTrial, FoundAdvice, TestedCheck } from '../../fixes/found-fix.ts';
import { NOTHING_NAMED } from '../../scenario/expect-model.ts';
import { isKnownGap } from '../../scenario/results.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import { formatExpectEntry, summariseChecks, writeAcceptingExpect } from '../checks/accepting-line.ts';
import { describeCheck } from '../checks/describe-check.ts';
import { describeAim } from '../words/fault-aim.ts';
import { joinPresent } from '../words/prose.ts';
import { describeWayOut } from '../words/unavoidable-hazards.ts';
import { findColumnHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import type { Claim } from '../../analysis/result/claim.ts';

const EXCERPT_CHARACTERS_MAX = 120;
const NOTHING_FURTHER = {
  changes: [],
  allowances: [],
  flows: [],
  placedColumns: [],
  hasFurtherDuplicates: false,
};

const PASSES_WITH = {
  choices: 'only passes if you also change what is yours to choose',
  operator_steps:
    'only passes if you also make the changes that are not in the patch, such as those to "chaos"',
};

export const UNCHECKED = 'The fix was not tried in all runs of "watership test".';

/** `claims` are the other statements of the advice. */
export function describeCheckOutcome(found: FoundAdvice, claims: readonly Claim[]): Advice['check'] {
  const { check, patch, run } = found;
  if (check === null || check.verdict === 'unknown') return undefined;
  const test = nameTest(check.written);
  if (check.passesWith) return describeNeed(test, check.passesWith);
  if (patch === null) {
    // Without a change, the line is left out if a failed expectation or "No tested change prevents this" says as much.
    const isStated = run.result.failures.length > 0 || claims.some((claim) => claim.as_written);
    if (isStated || !check.runs.some(({ checked }) => hasDamage(checked))) return undefined;
    return {
      passes: false,
      sentence: `No tested change makes ${test} pass. It fails${describeFailure(check)}`,
    };
  }
  // The faults of `survives` are for the caller to run, so their check has no verdict here.
  if (check.verdict === 'passed' && check.scenario.expect?.survival !== undefined)
    return { sentence: `With the fix, the faults as written pass ${test} (${countRuns(check)}).` };
  if (check.verdict === 'passed')
    return { passes: true, sentence: `With the fix, ${test} passes (${countRuns(check)}).` };
  const broken = findBrokenByFix(check, run);
  if (broken !== undefined) {
    const { expected, observed, line, column } = describeCheck(broken);
    const sentence =
      column === undefined
        ? `With the fix, ${test} fails on line ${line}, which holds without it: ${quoteCheck(expected, observed)}. If that line describes the damage, update it.`
        : `Line ${line} expects the damage (${expected}), and the fix has ${observed}. Update that line, or ${test} fails.`;
    return { passes: false, sentence };
  }
  const opening = `Even with the fix, ${test} fails${describeFailure(check)}`;
  return { passes: false, sentence: joinPresent(opening, describeWayToPass(check)) };
}

/** The check covers one cell of a matrix, and keeps the values of options such as `--set`, which no patch has. */
export function nameTest({ matrix, source }: Scenario): string {
  return joinPresent(
    '"watership test"',
    Object.keys(matrix).length > 0 && 'of this configuration',
    (source.overrides ?? []).length > 0 && 'with the same options',
  );
}

/** For a check that fails with the patch, and passes with the rest of the advice. */
export function describeNeed(test: string, need: keyof typeof PASSES_WITH): Advice['check'] {
  return { passes: false, sentence: `${test} ${PASSES_WITH[need]}.` };
}

/** For a fix that some runs of the check have not had: it claims no pass, and has a caveat. */
export function markUnchecked(advice: Advice | null): Advice | null {
  if (!advice?.step_table || advice.check?.passes === false) return advice;
  const { check: _passed, caveats = [], ...rest } = advice;
  return { ...rest, caveats: [...new Set([...caveats, UNCHECKED])] };
}

function countRuns({ runs }: TestedCheck): string {
  const instants = runs.filter(({ variation }) => variation.aim !== undefined).length;
  const seeds = formatCounted(runs.length - instants, 'seed');
  return instants === 0 ? seeds : `${seeds}, ${formatCounted(instants, 'other instant')}`;
}

/** An expectation that holds in the user's run, and fails with the fix although that leaves no forbidden damage. */
function findBrokenByFix(
  { runs, ofSeeds }: TestedCheck,
  written: FoundAdvice['run'],
): JudgedCheck | undefined {
  if (runs.some(({ run }) => hasDamage(run.check?.byLimits.checked ?? []))) return undefined;
  const { checked = [], sometimes, hazard } = written.check?.asWritten ?? {};
  const held = checked.filter((each) => each.held).map(identifyCheck);
  const same = runs.find(({ variation: { seed, aim } }) => seed === written.result.seed && aim === undefined);
  return (
    same?.checked.find((each) => !each.held && held.includes(identifyCheck(each))) ??
    (sometimes === true || hazard === true ? ofSeeds[0] : undefined)
  );
}

/** The first failure, after the words "fails": ` with seed 3: expected lost = 0, observed 2.` Damage comes before a gap. */
function describeFailure({ runs, ofSeeds }: TestedCheck): string {
  const failing = findFailingRun(runs);
  const failed = [...(failing?.checked ?? []), ...ofSeeds].filter(({ held }) => !held);
  const first = failed.find(({ gap }) => gap === undefined) ?? failed[0];
  if (first === undefined) return ', because a step of "chaos" does not happen.';
  const { expected, observed, cause, gap } = describeCheck(first);
  if (gap !== undefined) return `. ${cause}`;
  const where = failing === undefined || failing === runs[0] ? '' : ` ${nameRun(failing)}`;
  return `${where}: ${quoteCheck(expected, observed)}.`;
}

function findFailingRun(runs: readonly CheckedTrial[]): CheckedTrial | undefined {
  return (
    runs.find(({ checked }) => hasDamage(checked)) ??
    runs.find(({ checked }) => checked.some(({ held }) => !held))
  );
}

function nameRun({ variation: { aim, seed } }: CheckedTrial): string {
  return aim === undefined ? `with seed ${formatNumber(seed)}` : `if ${describeAim(aim)}`;
}

function quoteCheck(expected: string, observed: Scalar): string {
  const [wanted, seen] = [expected, String(observed ?? 'nothing')];
  return `expected ${toExcerpt(wanted, EXCERPT_CHARACTERS_MAX)}, observed ${toExcerpt(seen, EXCERPT_CHARACTERS_MAX)}`;
}

/** The catalog's way out of a hazard, and the `expect` with which all runs would pass. A gap names its own cure. */
function describeWayToPass({ runs, scenario, isComplete }: TestedCheck): string {
  const failed = runs.flatMap(({ checked }) => checked.filter(({ held }) => !held));
  if (failed.every(({ gap }) => gap !== undefined && !isKnownGap(gap))) return '';
  const failing = findFailingRun(runs)!.run;
  const wayOut = findColumnHazards(failing, 'ends').map((name) =>
    describeWayOut(name, failing.result.release ?? failing.result.rabbitmq),
  );
  const summaries = runs.map(({ run, checked }) => {
    const failures = checked.filter(({ held }) => !held).map(toFailureFacts);
    return summariseChecks({ ...run.result, failures }, { checked: checked.map(describeCheck) });
  });
  // The line has to cover all runs of the check, as the patch alone makes them.
  const isWhole = isComplete && scenario.expect?.survival === undefined;
  const checked = { ...scenario, expect: scenario.expect ?? NOTHING_NAMED };
  const accepting = isWhole ? writeAcceptingExpect(checked, summaries, NOTHING_FURTHER) : null;
  return joinPresent(
    ...wayOut,
    accepting !== null && `To accept that, write ${formatExpectEntry('expect', accepting)}.`,
  );
}
