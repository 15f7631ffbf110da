/** A change in words, as overrides, as lines for the real world and as a diff. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import { describeTradeOffs } from './advice-tables.ts';
import { formatChanges } from './alternatives.ts';
import { listAssumedLines } from './assumed-settings.ts';
import { formatInstruction, isOfClients, listChanges, listLines } from '../edits/edit.ts';
import { recordTrial } from './evidence.ts';
import { expandInstruction, expandLines, expandQueues } from '../edits/representatives.ts';
import type { Judge } from '../acceptance/judge.ts';
import { findMigrationGuide, listMigrations } from './migrations.ts';
import { listCosts, formatTradeOff } from './step-reasons.ts';
import { createPatch } from '../patch-file/patch.ts';
import { showPatch } from '../patch-file/show-patch.ts';
import { describeUnconvertible } from '../candidates/to-quorum.ts';
import type { ScenarioRunner, Steps } from '../trials/trials.ts';
import type { PlannedFix } from '../steps/step-planner.ts';
import { tabulateSteps } from './step-table.ts';

type DescribedChange = Omit<Advice, 'gain'> & Required<Pick<Advice, 'instructions' | 'set' | 'step_table'>>;

export function* describeChange(
  judge: Judge,
  planned: PlannedFix,
  runner: ScenarioRunner,
): Steps<DescribedChange> {
  const { edits, steps } = planned;
  const { scenario } = judge.trials;
  const { representatives, whole } = runner;
  const assessed = yield* judge.assess(edits);
  const changes = listChanges(edits);
  const fixed = judge.trials.apply(changes)!;
  const { set, command } = formatChanges(scenario, runner, edits);
  const expand = (names: readonly string[]) =>
    representatives ? expandQueues(representatives, names) : names;
  const migrations = expand(listMigrations(scenario, fixed));
  const guide = findMigrationGuide(scenario, fixed);
  const isReduced = (representatives ?? whole) !== undefined;
  const patch = isReduced ? null : createPatch(scenario, set);
  const [ofOwnRun, costs] = [describeTradeOffs(assessed), listCosts(edits)];
  const unconvertible = describeUnconvertible(fixed, edits, expand);
  const table = tabulateSteps(judge, runner, planned, assessed);
  // The table shows what gets worse, unless its run is another than the user's.
  const unshown = formatTradeOff([assessed.reason === null ? '' : ofOwnRun, ...costs]);
  const hardening = new Set(steps.flatMap((step) => (step.isForOtherFault ? step.edits : [])));
  // Operators and developers each get a sentence for the cure, and one for the hardening.
  const parts = groupBy(
    steps.flatMap((step) => step.edits),
    (edit) => `${hardening.has(edit)} ${isOfClients(edit)}`,
  );
  const instruction = [...parts.values()].map(formatInstruction).join('. ');
  const isExpanded = set.length > changes.length;
  const sentence = `${isExpanded ? expandInstruction(instruction) : instruction}.`;
  const reasons = table.rows.map((row) => ({
    instruction: row.instruction,
    reason: row.reason,
    is_hardening: row.other_gain !== undefined,
  }));
  return {
    sentence,
    instructions: reasons.map((step) => step.instruction),
    reasons,
    step_table: { ...table, remarks: [unshown, unconvertible].filter((text) => text !== '') },
    price: `${formatTradeOff([ofOwnRun, ...costs])} ${unconvertible}`.trim(),
    lines: [
      ...(representatives ? expandLines(representatives, changes, listLines(edits)) : listLines(edits)),
      ...listAssumedLines(assessed.pairs.map(({ after }) => after.run.result)),
    ],
    command,
    set,
    ...(migrations.length > 0 && { migrations }),
    ...(guide !== undefined && { migration_guide: guide }),
    ...(patch !== null && { diff: showPatch(patch) }),
    ...(!isReduced && {
      compared_runs: assessed.pairs.map(({ before, after }) => ({
        before: recordTrial(judge, runner, before),
        after: recordTrial(judge, runner, after),
      })),
    }),
  };
}
