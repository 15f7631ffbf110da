/** Builds the table of a fix's steps, and the sentence on what the whole fix gains. */
import { capitalise, list } from '../../text/phrases.ts';
import { buildScorecardTable } from '../scorecard/scorecard-table.ts';
import { contrastScorecards } from '../scorecard/scorecard-words.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type {
  AdviceStep,
  StepEffect,
  StepPart,
  StepRun,
  StepTable,
} from '../../analysis/result/advice-steps.ts';
import type {
  FixScope,
  FoundAdvice,
  MeasuredEffect,
  RecordedRun,
  TestedPatch,
  TestedStep,
} from '../../fixes/found-fix.ts';
import { type ScopedEdits, extendEdits, formatSet } from '../../fixes/edits/scoped-edits.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { describeReduction } from '../words/reduction.ts';
import { nameCase } from './case-names.ts';
import { divideStep, instructPart, omitFrameworkKeys } from '../fix-text/step-parts.ts';
import { expandInstruction } from '../fix-text/grouped-queues.ts';
import { findOtherMetric } from './beyond-scorecard.ts';
import { findReason } from '../fix-text/step-reasons.ts';
import { formatInstruction } from '../fix-text/instructions.ts';
import { formatSetting } from '../fix-text/setting-texts.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { listChanges } from '../../fixes/edits/edit.ts';
import { listLines } from '../fix-text/edit-lines.ts';
import { listStepNotes } from './step-notes.ts';
import { noteNeeds } from '../fix-text/for-release.ts';

export function tabulateSteps(advice: FoundAdvice, patch: TestedPatch): StepTable {
  const { run, representatives, reduction } = advice;
  const last = patch.steps.at(-1)!.after;
  const read = last ? findOtherMetric(run.result, last.run.result, patch.isAboutMetric).read : undefined;
  const toStepRun = ({ record, run: { result } }: RecordedRun): StepRun => ({
    ...record,
    ...(read && { other_metric: read(result).other_metric }),
    ...(!isQuotable(result) && { is_unsettled: true }),
  });
  const notes = listStepNotes(patch.steps, Boolean(reduction?.queues));
  const rows = patch.steps.map(({ role, edits, set, effects, after }, nth): AdviceStep => ({
    role,
    instruction: `${instruct(advice, edits)}.`,
    parts: describeParts(advice, edits, nth),
    reason: list([...new Set(edits.flatMap((edit) => findReason(edit)?.reason ?? []))]),
    note: notes[nth]!,
    changes: formatSet(edits, representatives),
    set,
    ...(edits.some(({ isCode }) => isCode) && { needs_code: true }),
    effects: effects.map(describeEffect),
    ...(after && { run: toStepRun(after) }),
  }));
  return { title: '', as_written: toStepRun(patch.asWritten), rows, remarks: [] };
}

export function describeEffect({ fault, is_light: isLight, ...effect }: MeasuredEffect): StepEffect {
  return { ...effect, ...(fault && { fault: nameCase(fault) }), ...(isLight && { is_light: true }) };
}

function describeParts(scope: FixScope, all: ScopedEdits, nth: number): readonly StepPart[] {
  return listParts(omitRepeatedCompanions(all), nth).map(({ label, edits }) => {
    const extended = extendEdits(edits);
    const worded = extended.map(omitFrameworkKeys);
    const { instruction, unnamed } = instructPart(worded, (text) => addNotes(scope, edits, text));
    return {
      label,
      instruction: `${instruction}.`,
      changes: formatSet(edits, scope.representatives),
      ...(extended.some(({ isCode }) => isCode) && { needs_code: true }),
      ...(unnamed && { unnamed }),
    };
  });
}

function listParts(all: ScopedEdits, nth: number): readonly { label: string; edits: ScopedEdits }[] {
  return divideStep(all).map((edits, index, { length }) => ({
    label: `${nth + 1}${length === 1 ? '' : String.fromCodePoint('a'.codePointAt(0)! + index)}`,
    edits,
  }));
}

/** Labels each line of a framework's configuration with the steps that it belongs to. */
export function labelLines(
  steps: readonly TestedStep[],
  lines: readonly AdviceLine[],
): readonly AdviceLine[] {
  const parts = steps.flatMap(({ edits }, nth) => listParts(edits, nth));
  return lines.map((line) => {
    if (parts.length === 1 || line.place !== 'clients' || line.file === undefined) return line;
    const partsWithLine = parts.filter(({ edits }) =>
      listLines(extendEdits(edits)).some(({ text }) => text === line.text),
    );
    return partsWithLine.length === 0 ? line : { ...line, steps: partsWithLine.map(({ label }) => label) };
  });
}

export function instruct(scope: FixScope, edits: ScopedEdits): string {
  return addNotes(scope, edits, formatInstruction(omitRepeatedCompanions(extendEdits(edits))));
}

/** Drops the extra settings (`companions`) that an earlier edit of the same client has already named. */
function omitRepeatedCompanions(edits: ScopedEdits): ScopedEdits {
  return edits.map((edit, nth) => {
    const named = edits
      .slice(0, nth)
      .flatMap(({ entryName, companions = [] }) => (entryName === edit.entryName ? companions : []))
      .map((each) => formatSetting(...each));
    return {
      ...edit,
      companions: (edit.companions ?? []).filter((each) => !named.includes(formatSetting(...each))),
    };
  });
}

function addNotes({ scenario, representatives }: FixScope, edits: ScopedEdits, instruction: string): string {
  const isExpanded = formatSet(edits, representatives).length > listChanges(extendEdits(edits)).length;
  return (isExpanded ? expandInstruction(instruction) : instruction) + noteNeeds(scenario, edits);
}

export function describeGain({ run, reduction }: FoundAdvice, { fixed, compared }: TestedPatch): string {
  const [from, to] = [run.result, fixed.result];
  const isTie = compareScorecards([from.scorecard], [to.scorecard]).verdict === 'same';
  const { remarks } = findOtherMetric(from, to, isTie);
  const before = compared.map((pair) => pair.before.scorecard);
  const after = compared.map((pair) => pair.after.scorecard);
  const { title } = buildScorecardTable([{ name: 'as written', runs: before }]);
  const qualified = capitalise([title, reduction && describeReduction(reduction)].filter(Boolean).join(', '));
  const ofFullSize = reduction
    ? `At full size: ${contrastScorecards([from.scorecard], [to.scorecard])}. `
    : '';
  const ofMetric = remarks[0].remark === '' ? '' : `; ${remarks[0].remark} → ${remarks[1].remark}`;
  return `${ofFullSize}${qualified}: ${contrastScorecards(before, after)}${ofMetric}.`;
}
