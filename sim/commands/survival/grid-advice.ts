/** Words the fix for a scenario with `survives`: what still fails with it, what would pass, and what it fixes. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { GridCell } from './grid-cell.ts';
import type { GridFix } from './grid-fix.ts';
import { adviseOnHazard, describeWayOut } from '../../output/words/unavoidable-hazards.ts';
import { describePrevention, putRecoveryFirst } from '../../output/advice/describe-advice.ts';
import { formatCounted, formatShortList, list } from '../../text/phrases.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';
import { unavoidableHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import type { UnavoidableHazardName } from '../../scenario/results.ts';
import { findRelease } from '../../scenario/series.ts';
import { joinPresent } from '../../output/words/prose.ts';
import { cellVerdicts } from './cell-state.ts';
import { listFailingRisks, listForbiddenGaps } from './coverage.ts';
import { isAvoidable } from './grid-failures.ts';
import { describeNeed, nameTest } from '../../output/advice/check-outcome.ts';
import { isPartOfTest, passesTest, type PatchedCheck } from './patched-check.ts';
import { describeRiskFixes } from './risk-fixes.ts';
import type { SurvivalCheck } from './survival-check.ts';

const NAMED_CELLS_MAX = 6;

/** The advice for the grid alone. With `isCoverageCaveat`, its first caveat says how many failed cells it fixes. */
export function describeGridFix(fix: GridFix, { isCoverageCaveat = false } = {}): Advice {
  if (fix.kind !== 'found')
    return { sentence: adviseWithoutFix(fix), gain: '', price: '', lines: [], command: '' };
  const ofFailures = {
    coverage: describeFixedCells(fix),
    isCaveat: isCoverageCaveat && fix.check.failedCells.length > 0,
  };
  // What fails is stated once, for the whole check.
  const patch = fix.advice.patch && { ...fix.advice.patch, ...fix.patch, unmet: [] };
  const advice = describePrevention({ ...fix.advice, patch }, ofFailures);
  const { step_table: table } = advice;
  // The steps quote only one run, so they do not open by saying that the fix fails there.
  return replaceCheck(
    { ...advice, ...(table && { step_table: { ...table, unhelped: undefined } }) },
    describeOutcome(fix),
  );
}

function describeOutcome({ check, patched, withoutChoices }: GridFix & { kind: 'found' }): Advice['check'] {
  const test = nameTest(check.plan.scenario);
  if (withoutChoices === undefined) return describeFailing(test, patched) ?? describePassing(test, patched);
  // An accepting line has to hold for the patch alone.
  return passesTest(patched)
    ? describeNeed(test, 'choices')
    : describeFailing(test, withoutChoices ?? { ...patched, accepting: null });
}

/** The advice for a run of the scenario as written, whose own search has led to `own`. */
export function extendAdviceToGrid(own: Advice | null, fix: GridFix): Advice {
  const test = nameTest(fix.check.plan.scenario);
  if (fix.kind === 'kept') {
    const { check } = own!;
    // A pass also needs the seeds and instants that the search has run.
    const whole = describeFailing(test, fix.patched, check) ?? (check && describePassing(test, fix.patched));
    return addRemarks(replaceCheck(own!, whole), describeFixedCells(fix));
  }
  const ofGrid = describeGridFix(fix);
  if (fix.kind === 'none') {
    if (own === null || own.sentence === '' || own.kind === 'no_change') return ofGrid;
    return isPartOfTest(fix.check)
      ? { ...own, check: { passes: false, sentence: `${test} still fails. ${ofGrid.sentence}` } }
      : { ...own, caveats: [...(own.caveats ?? []), ofGrid.sentence] };
  }
  const figures =
    fix.fault === null ? '' : `Unless they name another run, the figures are for the fault ${fix.fault}.`;
  const advice = addRemarks(ofGrid, describeFixedCells(fix), figures);
  return own?.first_step ? putRecoveryFirst(own.first_step, advice, advice.sentence) : advice;
}

function addRemarks(advice: Advice, ...sentences: readonly string[]): Advice {
  const { step_table: table } = advice;
  const remarks = [...sentences.filter((text) => text !== ''), ...(table?.remarks ?? [])];
  return table ? { ...advice, step_table: { ...table, remarks } } : advice;
}

/** Empty if no cell has failed. */
export function describeFixedCells(fix: GridFix): string {
  const failed = fix.check.failedCells;
  if (fix.kind === 'none' || failed.length === 0) return '';
  const countFixed = ({ check }: PatchedCheck): number => {
    const open = listOpenCells(check);
    const passing = check.cells.filter((cell) => !open.includes(cell)).map(nameCell);
    return failed.filter((cell) => passing.includes(nameCell(cell))).length;
  };
  const fixed = countFixed(fix.patched);
  const alone = fix.kind === 'found' ? fix.withoutChoices : undefined;
  const subject =
    alone && countFixed(alone) !== fixed ? 'With the values that are yours to choose, this' : 'This';
  const cells = `the ${failed.length === 1 ? 'failed cell' : formatCounted(failed.length, 'failed cell')}`;
  if (fixed === failed.length) return `${subject} fixes ${cells}.`;
  return fixed === 0 ? `${subject} does not fix ${cells}.` : `${subject} fixes ${fixed} of ${cells}.`;
}

function adviseWithoutFix(fix: GridFix): string {
  const { check } = fix;
  const goal =
    fix.kind === 'none' && fix.failsOwnRun
      ? 'both a failed cell and the scenario as written pass'
      : 'a failed cell passes';
  const isUnfixed = check.failedCells.some(isAvoidable);
  const hazards = isUnfixed ? [] : listHazards(check);
  const release = findRelease(check.plan.scenario);
  return [
    ...(isUnfixed ? [`No change was found with which ${goal}.`] : []),
    ...adviseOnGaps(check),
    ...hazards.map((name) => adviseOnHazard(name, release)),
    ...offerAcceptance(hazards),
  ].join(' ');
}

/** Undefined if the patched file passes. `ofWritten` is what the search has said about the scenario as written. */
function describeFailing(
  test: string,
  { ofTest: check, failedRuns, accepting }: PatchedCheck,
  ofWritten?: Advice['check'],
): Advice['check'] {
  const open = listOpenCells(check);
  const risks = listFailingRisks(check.plan.scenario, check.coverage?.setup);
  const kinds = [...new Set(risks.map(({ kind }) => kind))];
  const failing = [
    open.length > 0 && `in ${nameCells(open)}`,
    failedRuns > 0 && `in ${formatCounted(failedRuns, 'run')} of the scenario as written`,
    kinds.length > 0 && `on the ${kinds.length === 1 ? 'risk' : 'risks'} ${list(kinds)}`,
    kinds.length === 0 && listForbiddenGaps(check.coverage).length > 0 && 'on a gap that no run shows',
  ].filter((text) => text !== false);
  const known = check.verdict === 'passed' && ofWritten?.passes === false && ofWritten.sentence;
  if (failing.length === 0 && check.verdict === 'unknown') {
    const sentence = `Even with the fix, ${test} does not pass, because the faults of "survives" cannot be added to this scenario.`;
    return { passes: false, sentence };
  }
  if (failing.length === 0 && !known) return undefined;
  const hazards = listHazards(check);
  const release = findRelease(check.plan.scenario);
  const needsLimits = failedRuns > 0 || open.some((cell) => cell.failures.length === 0 || isAvoidable(cell));
  const ofLimits = accepting ? [`To accept that, write ${accepting.line}.`, accepting.warning ?? ''] : [];
  const sentence = joinPresent(
    known || `Even with the fix, ${test} fails ${failing.join(', and ')}.`,
    ...adviseOnGaps(check),
    ...hazards.map((name) => `No setting prevents ${name}. ${describeWayOut(name, release)}`),
    ...(needsLimits ? ofLimits : offerAcceptance(hazards)),
  );
  return { passes: false, sentence };
}

function describePassing(test: string, patched: PatchedCheck): Advice['check'] {
  const sentence = `With the fix, ${test} passes, also with the faults of "survives".`;
  return passesTest(patched) ? { passes: true, sentence } : undefined;
}

function replaceCheck({ check: _replaced, ...advice }: Advice, check: Advice['check']): Advice {
  return { ...advice, ...(check && { check }) };
}

/** The fix of each failing risk, and the sentence of each gap that no rule has found. */
function adviseOnGaps({ plan, coverage }: SurvivalCheck): readonly string[] {
  const risks = listFailingRisks(plan.scenario, coverage?.setup).filter(({ fix }) => fix !== null);
  const advised = new Set(risks.flatMap(({ gaps }) => gaps.map(({ subject }) => subject)));
  const others = listForbiddenGaps(coverage).filter(({ subject }) => !advised.has(subject));
  return [...describeRiskFixes(risks), ...new Set(others.map(({ sentence }) => sentence))];
}

function offerAcceptance(hazards: readonly UnavoidableHazardName[]): readonly string[] {
  const allowsLoss = hazards.some((name) => unavoidableHazards[name].lossCause !== undefined);
  const purpose = allowsLoss ? 'To allow these lost messages' : 'To live with it';
  return hazards.length === 0 ? [] : [`${purpose}, expect "accept: [${hazards.join(', ')}]".`];
}

function listHazards({ failedCells }: SurvivalCheck): readonly UnavoidableHazardName[] {
  return [...new Set(failedCells.flatMap(({ failures }) => failures.flatMap(({ hazards }) => hazards)))];
}

/** The cells that fail, the worst first, and those that prove nothing. */
function listOpenCells({ cells, failedCells }: SurvivalCheck): readonly GridCell[] {
  return [...failedCells, ...cells.filter(({ outcome }) => cellVerdicts[outcome.state] === 'unknown')];
}

function nameCells(cells: readonly GridCell[]): string {
  const names = cells.map(nameCell);
  return names.length > NAMED_CELLS_MAX ? formatShortList(names, NAMED_CELLS_MAX) : list(names);
}

function nameCell({ added }: GridCell): string {
  return formatFaultId(added);
}
