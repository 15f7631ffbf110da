/** Builds the table of a fix's steps, and the sentence on what the whole fix gains. */
import type {
  AdviceStep,
  StepEffect,
  StepPart,
  StepRun,
  StepTable,
} from '../../analysis/result/advice-steps.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { list } from '../../text/phrases.ts';
import { noteNeeds } from '../edits/for-release.ts';
import { listStepNotes } from './step-notes.ts';
import { findReason } from './step-reasons.ts';
import { type Edits, formatInstruction, listChanges, listLines } from '../edits/edit.ts';
import { expandInstruction } from '../edits/representatives.ts';
import { findOtherMetric } from '../measures/beyond-scorecard.ts';
import type { Trial } from '../trials/trials.ts';
import { type CureContext, extendEdits, formatEdits, qualifyTitle, recordRun } from './context.ts';
import type { PairedRuns } from './evidence.ts';
import type { CureRow } from './rows.ts';
import { divideStep, instructPart, omitFrameworkKeys } from './step-parts.ts';
import { buildScorecardTable } from '../../output/scorecard/scorecard-table.ts';
import { contrastScorecards } from '../../output/scorecard/scorecard-words.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';

/** After a search on a scaled-down scenario, only "as written" and the last step have full-size numbers. */
export function tabulateRows(
  context: CureContext,
  rows: readonly CureRow[],
  effects: readonly (readonly StepEffect[])[],
): StepTable {
  const { reduced, ...whole } = context;
  const last = reduced?.confirmed ?? rows.at(-1)!.trial;
  const isAboutMetric = rows.some(({ steps: [{ need } = {}] }) => need && !findProblemColumn(need.kind));
  const read = last ? findOtherMetric(whole.run.result, last.run.result, isAboutMetric).read : undefined;
  const record = (trial: Pick<Trial, 'scenario' | 'run'>): StepRun => ({
    ...recordRun(whole, trial),
    ...(read && { other_metric: read(trial.run.result).other_metric }),
    ...(!isQuotable(trial.run.result) && { is_unsettled: true }),
  });
  const notes = listStepNotes(context, rows, effects);
  const steps = rows.map((row, nth): AdviceStep => {
    const { role, edits, applied } = row;
    const between = reduced ? null : row.trial;
    const trial = nth === rows.length - 1 ? last : between;
    return {
      role,
      instruction: `${instruct(context, edits)}.`,
      parts: describeParts(context, row, nth),
      reason: list([...new Set(edits.flatMap((edit) => findReason(edit)?.reason ?? []))]),
      note: notes[nth]!,
      changes: formatEdits(context, edits).set,
      set: formatEdits(context, applied).set,
      ...(edits.some(({ isCode }) => isCode) && { needs_code: true }),
      effects: effects[nth]!,
      ...(trial && { run: record(trial) }),
    };
  });
  const asWritten = reduced ? whole : whole.cure.searcher.trials.baseline;
  return { title: '', as_written: record(asWritten), rows: steps, remarks: [] };
}

function describeParts(context: CureContext, row: CureRow, nth: number): readonly StepPart[] {
  return listParts(omitRepeatedCompanions(row.edits), nth).map(({ label, edits }) => {
    const extended = extendEdits(context, edits);
    const worded = extended.map(omitFrameworkKeys);
    const { instruction, unnamed } = instructPart(worded, (text) => addNotes(context, edits, text));
    return {
      label,
      instruction: `${instruction}.`,
      changes: formatEdits(context, edits).set,
      ...(extended.some(({ isCode }) => isCode) && { needs_code: true }),
      ...(unnamed && { unnamed }),
    };
  });
}

function listParts(all: Edits, nth: number): readonly { label: string; edits: Edits }[] {
  return divideStep(all).map((edits, index, { length }) => ({
    label: `${nth + 1}${length === 1 ? '' : String.fromCodePoint('a'.codePointAt(0)! + index)}`,
    edits,
  }));
}

/** Labels each line of a framework's configuration with the steps that it belongs to. */
export function labelLines(
  context: CureContext,
  rows: readonly CureRow[],
  lines: readonly AdviceLine[],
): readonly AdviceLine[] {
  const parts = rows.flatMap(({ edits }, nth) => listParts(edits, nth));
  return lines.map((line) => {
    if (parts.length === 1 || line.place !== 'clients' || line.file === undefined) return line;
    const partsWithLine = parts.filter(({ edits }) =>
      listLines(extendEdits(context, edits)).some(({ text }) => text === line.text),
    );
    return partsWithLine.length === 0 ? line : { ...line, steps: partsWithLine.map(({ label }) => label) };
  });
}

export function instruct(context: CureContext, edits: Edits): string {
  return addNotes(context, edits, formatInstruction(omitRepeatedCompanions(extendEdits(context, edits))));
}

/** Drops the extra settings (`companions`) that an earlier edit of the same client has already named. */
function omitRepeatedCompanions(edits: Edits): Edits {
  return edits.map((edit, nth) => {
    const named = edits
      .slice(0, nth)
      .flatMap(({ entryName, companions = [] }) => (entryName === edit.entryName ? companions : []));
    return { ...edit, companions: (edit.companions ?? []).filter((each) => !named.includes(each)) };
  });
}

function addNotes(context: CureContext, edits: Edits, instruction: string): string {
  return noteExpansion(context, edits, instruction) + noteNeeds(context.scenario, edits);
}

function noteExpansion(context: CureContext, edits: Edits, instruction: string): string {
  const isExpanded = formatEdits(context, edits).set.length > listChanges(extendEdits(context, edits)).length;
  return isExpanded ? expandInstruction(instruction) : instruction;
}

/** `pairs` begins with the user's own run. */
export function describeGain(context: CureContext, pairs: readonly PairedRuns[]): string {
  const [from, to] = [context.run.result, (context.reduced?.confirmed ?? pairs[0]!.after).run.result];
  const isTie = compareScorecards([from.scorecard], [to.scorecard]).verdict === 'same';
  const { remarks } = findOtherMetric(from, to, isTie);
  const before = pairs.map((pair) => pair.before.run.result.scorecard);
  const after = pairs.map((pair) => pair.after.run.result.scorecard);
  const { title } = buildScorecardTable([{ name: 'as written', runs: before }]);
  const ofFullSize = context.reduced
    ? `At full size: ${contrastScorecards([from.scorecard], [to.scorecard])}. `
    : '';
  const ofMetric = remarks[0].remark === '' ? '' : `; ${remarks[0].remark} → ${remarks[1].remark}`;
  return `${ofFullSize}${qualifyTitle(context, title)}: ${contrastScorecards(before, after)}${ofMetric}.`;
}
