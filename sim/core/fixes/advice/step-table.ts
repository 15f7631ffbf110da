/** The planned steps as data for the table of "Do this". */
import type { AdviceStep, StepRun, StepTable } from '../../analysis/result/advice-steps.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { contrastScorecards, nameVariation } from '../../analysis/verdict/index.ts';
import { capitalise, list, formatNumber } from '../../analysis/words/phrases.ts';
import { findOtherMetric, type OtherMetric } from '../measures/beyond-scorecard.ts';
import type { AssessedFix, Judge } from '../acceptance/judge.ts';
import { formatInstruction, listChanges } from '../edits/edit.ts';
import { expandInstruction } from '../edits/representatives.ts';
import type { PlannedFix, StepNeed } from '../steps/step-planner.ts';
import type { ScenarioRunner, Trial } from '../trials/trials.ts';
import { formatChanges } from './alternatives.ts';
import { recordTrial } from './evidence.ts';
import { findReason } from './step-reasons.ts';
import { countColumns } from '../../analysis/result/scorecard-columns.ts';

export function tabulateSteps(
  judge: Judge,
  runner: ScenarioRunner,
  { edits: all, steps }: PlannedFix,
  { pairs, reason, otherMetric }: AssessedFix,
): Omit<StepTable, 'remarks'> {
  const { scenario, shortcut } = judge.trials;
  const { each, before, after } = pairs[reason?.index ?? 0]!;
  const trials = [before, ...steps.slice(0, -1).map(({ trial }) => trial), after];
  const metrics = [
    reason === null ? otherMetric : compareOtherwise(before, after),
    ...steps.flatMap(({ need }) =>
      need?.measure === 'other_metric' ? compareOtherwise(need.before, need.after, true) : [],
    ),
  ];
  const read = metrics.find((metric) => metric.read !== undefined)?.read;
  const record = (trial: Trial): StepRun => ({
    ...recordTrial(judge, runner, trial),
    // No command repeats a run of a reduced scenario.
    ...((runner.representatives !== undefined || trial.scenario.source.text !== scenario.source.text) && {
      command: '',
    }),
    ...(read && { other_metric: read(trial.run.result).other_metric }),
    ...(!isQuotable(trial.run.result) && { is_unsettled: true }),
  });
  const rows = steps.map(({ edits, need, isForOtherFault }, nth): AdviceStep => {
    const later = new Set(steps.slice(nth + 1).flatMap((step) => step.edits));
    const { set: changes } = formatChanges(scenario, runner, edits);
    const instruction = formatInstruction(edits);
    const trial = trials[nth + 1];
    return {
      instruction: `${changes.length > listChanges(edits).length ? expandInstruction(instruction) : instruction}.`,
      reason: list([...new Set(edits.flatMap((edit) => findReason(edit)?.reason ?? []))]),
      changes,
      ...(edits.some(({ isCode }) => isCode) && { needs_code: true }),
      set: formatChanges(
        scenario,
        runner,
        all.filter((edit) => !later.has(edit)),
      ).set,
      ...(trial && { run: record(trial) }),
      ...(need && {
        needed_in: {
          fault: need.fault,
          measure: need.measure,
          before: record(need.before),
          after: record(need.after),
        },
      }),
      ...(isForOtherFault && { other_gain: describeGain(need!) }),
    };
  });
  const qualifiers = [reason && nameVariation(judge.variations.get(each)!.variation), shortcut?.words];
  return { title: capitalise(qualifiers.filter(Boolean).join(', ')), as_written: record(before), rows };
}

function compareOtherwise(before: Trial, after: Trial, isTie = false): OtherMetric {
  return findOtherMetric(before.run.result, after.run.result, isTie);
}

function describeGain({ fault, each, measure, before, after }: StepNeed): string {
  if (measure === 'expectations' || measure === 'other_metric') {
    const [from, to] = compareOtherwise(before, after, true).remarks;
    return `${fault}: ${from.remark} → ${to.other_metric!.text}`;
  }
  const [from, to] = [before.run.result.scorecard, after.run.result.scorecard];
  const contrast =
    measure === 'at_stake'
      ? `at stake in a split-brain ${formatNumber(from.atStake ?? 0)} → ${formatNumber(to.atStake ?? 0)}`
      : contrastScorecards([from], [to], [measure]);
  // A count grows with the rate.
  const isOfOtherRate = each.isLight === true && [...countColumns, 'at_stake'].includes(measure);
  return `${fault}: ${contrast}${isOfOtherRate ? ' in light traffic' : ''}`;
}
