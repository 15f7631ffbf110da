/** The result of `verify` in words, in the layout of `watership run`. */
import type { Failure } from '../../analysis/result/result.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { toPrintable } from '../../text/printable.ts';
import { describeOutcome } from '../../output/document/run-answer.ts';
import {
  type Blocks,
  command,
  group,
  keepFirst,
  paragraph,
  pointToFile,
} from '../../output/document/blocks.ts';
import { describeHowToApply } from '../../output/document/advice.ts';
import { formatCell } from '../../runner/plan.ts';
import {
  announceFailure,
  describeAcceptingLines,
  listRunFailures,
  listSurvivalFailures,
  listAllowed,
  omitRepetitions,
  describeVariation,
} from '../run/index.ts';
import { announceRisks, describeGrid, formatSurvived } from '../survival/index.ts';
import type { VerifiedSet } from './verify-runs.ts';
import { listAssumedLines } from '../../output/words/assumed.ts';
import { listWarningNotes } from '../../scenario/warnings/list-warnings.ts';
import { describeRun } from '../../output/describe-run.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

const LINES_MAX = 12;

/** `set` is the one of `sets` that decides the status, and `run` is the one of its runs that explains it. */
export function describeVerification(
  set: VerifiedSet,
  sets: readonly VerifiedSet[],
  {
    run,
    rerun,
    report,
  }: { readonly run: ScenarioRun; readonly rerun: string; readonly report: string | null },
): Blocks {
  if (set.status === 'passed')
    return [keepFirst(sets.map(summarize).map(paragraph), LINES_MAX), pointToFile('Report', report)];
  const { file, pipe, scenario } = set.subject;
  const others = sets.filter((each) => each !== set && each.status !== 'passed').map(summarize);
  const hasLines =
    pipe === '' &&
    !(scenario.source.overrides ?? []).some(([path]) => /^expect\b(?!\.(?:strict|survives\.\+)$)/.test(path));
  const failures = omitRepetitions(listFailures(set)).map((failure) =>
    announceFailure(failure, hasLines ? file : null),
  );
  const { survival } = set.seeds;
  const risks = survival?.leadingRisks ?? [];
  const { result } = pipe === '' ? run : describeRun(run, { omittedFile: scenario.source.file });
  const { do_this: advice } = result.answer;
  return [
    paragraph(summarize(set)),
    keepFirst(others.map(paragraph), LINES_MAX),
    group(announceRisks(risks.map((risk) => (pipe === '' ? risk : { ...risk, location: null })))),
    group(
      survival &&
        describeGrid(
          survival.cells.map(({ outcome }) => outcome),
          survival.plan.seeds,
        ),
    ),
    group(
      keepFirst(failures, LINES_MAX),
      describeAcceptingLines(sets.map(({ seeds }) => seeds)),
      describeOutcome(result),
      advice && describeHowToApply(advice),
      advice?.choice && command('Compare', advice.choice.command),

      command('Rerun', rerun),
      pointToFile('Report', report),
    ),
  ];
}

/** `ofRun` are the failures of the run that is shown. */
export function listFailures({ shown, seeds }: VerifiedSet, ofRun = shown!.failures): readonly Failure[] {
  return [
    ...listRunFailures({ ...shown!, failures: ofRun }),
    ...seeds.setFailures(),
    ...listSurvivalFailures(seeds),
  ];
}

export function listWarnings(sets: readonly VerifiedSet[]): readonly string[] {
  const warnings = sets.flatMap((set) => {
    const { leftOut } = set.subject.scenario;
    const unsimulated =
      leftOut === undefined
        ? null
        : `${formatCounted(leftOut.length, 'item of the definitions is', 'items of the definitions are')} not simulated; "watership check" lists them.`;

    return [
      ...listWarningNotes(set.subject.scenario, set.stepRemarks.missedLines),
      ...listAssumedLines(set.subject.scenario),
      ...(set.subject.scenario.bootCaveats ?? []),
      ...set.stepRemarks.sentences,
      unsimulated,
      ...(set.seeds.survival?.caveats ?? []),
    ].flatMap((text) => (text === null ? [] : `${nameSet(set)}: ${text}`));
  });
  return [...new Set(warnings)];
}

function summarize(set: VerifiedSet): string {
  const { plan, counts } = set.seeds;
  const seeds = formatCounted(plan.seeds, 'seed');
  const name = nameSet(set);
  const states = set.seeds.survival?.cells.map(({ outcome }) => outcome.state) ?? [];
  if (set.status === 'passed') {
    const cellSeeds = set.seeds.survival?.plan.seeds ?? plan.seeds;
    const perCell = cellSeeds === plan.seeds ? '' : ` (${formatCounted(cellSeeds, 'seed')} each)`;
    const survived = states.length === 0 ? '' : `, and ${formatSurvived(states)}${perCell}`;
    const instants =
      set.aimed.length === 0 ? '' : ` and at ${formatCounted(set.aimed.length, 'other instant')}`;
    return `${[`${name} held with ${seeds}${instants}${survived}`, ...listAllowed(set.seeds)].join('; ')}.`;
  }
  if (set.status === 'incomplete') return `${name} could not be checked: ${set.obstacle}.`;
  if (set.shownAim !== null)
    return `${name} passes as written, but fails ${describeVariation(set.shownAim.variation)}.`;
  if (counts.failed === 0 && set.seeds.survival?.verdict === 'failed')
    return `${name} passes as written, but fails "survives".`;
  if (plan.seeds === 1) return `${name} failed with seed ${plan.firstSeed}.`;
  if (counts.failed === 0) return `${name} failed across its ${seeds}.`;
  return `${name} failed with ${formatNumber(counts.failed)} of ${seeds}, first with seed ${set.shown!.seed}.`;
}

function nameSet({ subject: { file, pipe, scenario } }: VerifiedSet): string {
  const cell = formatCell(scenario.matrix);
  return toPrintable(pipe === '' ? file : `Scenario "${scenario.name}"`) + (cell === '' ? '' : ` [${cell}]`);
}
