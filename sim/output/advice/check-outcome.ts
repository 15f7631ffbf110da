/** Says whether the scenario passes `watership test` with the fix, and otherwise why not, and what would pass. */
import { toFailureFacts } from '../../analysis/checks/expectations.ts';
import { identifyCheck, type JudgedCheck } from '../../analysis/checks/judged-check.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { Scalar } from '../../analysis/result/result.ts';
import { hasDamage } from '../../fixes/advice/test-check.ts';
import type { CheckedTrial, FoundAdvice, TestedCheck } from '../../fixes/found-fix.ts';
import { NOTHING_NAMED } from '../../scenario/expect-model.ts';
import { isKnownGap } from '../../scenario/results.ts';
import { changesCheck } from '../../scenario/settings/check-keys.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import { formatExpectEntry, summariseChecks, writeAcceptingExpect } from '../checks/accepting-line.ts';
import { describeCheck } from '../checks/describe-check.ts';
import { describeAim } from '../words/fault-aim.ts';
import { joinPresent } from '../words/prose.ts';
import { describeWayOut } from '../words/unavoidable-hazards.ts';
import { findColumnHazards } from '../../analysis/problems/unavoidable-hazards.ts';

const EXCERPT_CHARACTERS_MAX = 120;
const NOTHING_FURTHER = {
  changes: [],
  allowances: [],
  flows: [],
  placedColumns: [],
  hasFurtherDuplicates: false,
};

export const UNCHECKED = 'The check of "watership test" was not run in full with the fix.';

export function describeCheckOutcome({ check, patch, choices, run, unfixed }: FoundAdvice): Advice['check'] {
  if (check === null || check.verdict === 'unknown') return undefined;
  if (patch === null && !check.hasChoices) {
    // Without a change, the line is left out if a failed expectation or "No tested change prevents this" says as much.
    const isStated = run.result.failures.length > 0 || unfixed !== null;
    if (isStated || !check.runs.some(({ checked }) => hasDamage(checked))) return undefined;
    const sentence = `No change was found with which "watership test" passes. It fails${describeFailure(check)}`;
    return { passes: false, sentence };
  }
  const values = choices.length === 1 ? 'value that is' : 'values that are';
  const hasOperatorStep = patch?.edits.some(
    ({ changes }) => changes.length > 0 && changes.every(({ path }) => changesCheck(path)),
  );
  if (check.verdict === 'passed' && hasOperatorStep === true && !check.hasChoices) {
    const sentence =
      '"watership test" passes once you also edit "chaos" for the step that is not in the patch.';
    return { passes: false, sentence };
  }
  if (check.verdict === 'passed')
    return check.hasChoices
      ? {
          passes: false,
          sentence: `"watership test" only passes if you also change the ${values} yours to choose.`,
        }
      : { passes: true, sentence: `With the fix, "watership test" passes${describeRuns(check)}.` };
  if (check.lacksOperatorStep)
    return {
      passes: false,
      sentence: '"watership test" fails until you also change "chaos", which a patch leaves alone.',
    };
  const outdated = findOutdated(check, run);
  if (outdated !== undefined) {
    const { expected, observed, line } = describeCheck(outdated);
    const sentence = `With the fix, "watership test" fails until you update line ${line}, which describes the run without it: ${quoteCheck(expected, observed)}.`;
    return { passes: false, sentence };
  }
  const opening = `Even with the fix, "watership test" fails${describeFailure(check)}`;
  return { passes: false, sentence: joinPresent(opening, describeWayToPass(check)) };
}

/** A scenario with `survives` has further runs, which the caller reports. */
function describeRuns({ runs, scenario }: TestedCheck): string {
  const instants = runs.filter(({ variation }) => variation.aim !== undefined).length;
  const seeds = formatCounted(runs.length - instants, 'seed');
  const counts = instants === 0 ? seeds : `${seeds}, ${formatCounted(instants, 'other instant')}`;
  return scenario.expect?.survival === undefined ? ` (${counts})` : ` the written faults (${counts})`;
}

/** An expectation that the fix breaks although it leaves no forbidden damage, such as `lost: 10`. */
function findOutdated({ runs, ofSeeds }: TestedCheck, written: FoundAdvice['run']): JudgedCheck | undefined {
  if (runs.some(({ run }) => hasDamage(run.check?.byLimits.checked ?? []))) return undefined;
  const failedBefore = (written.check?.asWritten.checked ?? [])
    .filter(({ held }) => !held)
    .map(identifyCheck);
  return [...runs.flatMap(({ checked }) => checked), ...ofSeeds].find(
    (each) => !each.held && each.gap === undefined && !failedBefore.includes(identifyCheck(each)),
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
function describeWayToPass({ runs, scenario, hasChoices }: TestedCheck): string {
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
  const isWhole = runs.length > 1 && !hasChoices && scenario.expect?.survival === undefined;
  const checked = { ...scenario, expect: scenario.expect ?? NOTHING_NAMED };
  const accepting = isWhole ? writeAcceptingExpect(checked, summaries, NOTHING_FURTHER) : null;
  return joinPresent(
    ...wayOut,
    accepting !== null && `To accept that, write ${formatExpectEntry('expect', accepting)}.`,
  );
}
