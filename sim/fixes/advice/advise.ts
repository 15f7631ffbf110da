/**
 * Turns the steps of a fix into the advice of an answer. It may make further runs to get figures, but finds no new
 * steps.
 */
import { NOT_TESTED } from '../../output/words/create-answer.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import { failureKinds } from '../../analysis/result/problem-order.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import type { Claim } from '../../analysis/result/claim.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { translateTestedLines } from '../edits/for-release.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { AnalysedResult, RunResult } from '../../analysis/result/result.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { isSerious } from '../../analysis/scorecard/run-order.ts';
import { formatCounted, list } from '../../text/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listAssumedLines } from './assumed-settings.ts';
import { findMigrationGuide, listGrownQueues, listMigrations } from './migrations.ts';
import { formatTradeOff, listCosts, toClause } from './step-reasons.ts';
import {
  describeInstruction,
  describeOpenFactor,
  describeUntested,
  findExplainedHazard,
  prefersProcedure,
} from './untested-advice.ts';
import { hasLeak } from '../candidates/causes.ts';
import { describeUnconvertible } from '../candidates/to-quorum.ts';
import {
  type Edit,
  type Edits,
  formatLabel,
  getPractice,
  isCorrection,
  listChanges,
  listLines,
} from '../edits/edit.ts';
import { expandLines, expandQueues } from '../edits/representatives.ts';
import type { RefusedFix } from '../safety/safety-gate.ts';
import type { FoundCure } from '../search/cure.ts';
import { type DamageLimit, isFailure } from '../search/goals.ts';
import { movesMessages } from '../measures/moved-messages.ts';
import { needsFix } from '../measures/needs-fix.ts';
import { createPatch } from '../patch-file/patch.ts';
import { showPatch } from '../patch-file/show-patch.ts';
import type { Steps } from '../trials/trials.ts';
import { describeChoice } from './choices.ts';
import { claimChecked, claimRemains, claimUncured } from './claims.ts';
import { type PairedRuns, compareCases, returnsWithFault, tabulateEvidence } from './evidence.ts';
import { findPublisherWords, storeVocabulary } from '../../output/words/vocabulary.ts';
import { compareFixed } from './fixed-problems.ts';
import { measureSteps } from './step-effects.ts';
import type { WorseCase } from './worse-run.ts';
import { describeReplay } from './parked.ts';
import {
  type CureContext,
  extendEdits,
  formatEdits,
  joinSentences,
  listPatchedMoves,
  toWorded,
} from './context.ts';
import { type CureRow, arrangeRows } from './rows.ts';
import { describeGain, labelLines, tabulateRows } from './tables.ts';
import { contrastScorecards } from '../../output/scorecard/scorecard-words.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';

const ONLY_MOVES = 'This is no cure: as many messages go unprocessed as before.';
const ONLY_MITIGATES = 'This lessens the damage, but leaves its cause.';
const BLANK = { gain: '', price: '', lines: [], command: '' };

/** Writes the advice for the steps that were found. Null if nothing went wrong and there is nothing to say. */
export function* adviseOnCure(context: CureContext, worse?: WorseCase): Steps<Advice | null> {
  const { cure, run } = context;
  const { trials, untested } = cure.searcher;
  const rows = yield* arrangeRows(context);
  const choice = yield* describeChoice(context);

  const isHarmless = !needsFix(run.result) && describeOpenFactor(run.result) === '';
  if (rows.length === 0 && choice === undefined && isHarmless) return null;
  const advice =
    rows.length > 0 ? yield* describeFix(context, rows, worse) : describeNoFix(context, choice?.choice);
  const { claims = [] } = advice;
  const caveats = [...(advice.caveats ?? []), ...describeReplay(run.result, rows.at(-1)?.trial?.run.result)];
  return {
    ...advice,
    ...choice,
    tried: cure.searcher.countTried(),
    settled: untested.length === 0 && !trials.hasSkippedRuns,
    claims,
    caveats,
  };
}

function* describeFix(
  context: CureContext,
  rows: readonly CureRow[],
  worse: WorseCase | undefined,
): Steps<Advice> {
  const { cure, scenario, run, reduced, options } = context;
  const { searcher, cases } = cure;
  const plan = listPatchedMoves(cure);
  const patch = rows.at(-1)!.applied;
  const userRuns = {
    each: searcher.own,
    before: searcher.trials.baseline,
    after: (yield* searcher.run(plan))!,
  };
  const others = yield* compareCases(context, cases.others);
  const asWritten = reduced?.confirmed
    ? { each: cure.fullSize!.each, before: context, after: reduced.confirmed }
    : userRuns;
  const main = findMainDamage(cure, run.result);
  const returns = yield* returnsWithFault(context, [userRuns, ...others], main);
  const claims = [
    ...claimChecked(context, others, (main && findProblemColumn(main.kind)) ?? 'lost'),
    ...(yield* listRemains(
      context,
      isQuotable(asWritten.after.run.result) ? [asWritten, ...others] : others,
    )),
  ];
  const effects = yield* measureSteps(context, rows, worse);
  const table = tabulateRows(context, rows, effects);
  const evidence = tabulateEvidence(context, others);
  const { after } = asWritten;
  const { unconvertible, ...change } = describePatch(context, patch, after.scenario);
  const sparesCause = hasLeak(run.result) && !patch.some(endsLeak);
  const onlyMoves = movesMessages(run.result, after.run.result);
  const leavesCause = sparesCause || patch.some(({ isStopgap }) => isStopgap);
  const mitigates = leavesCause || returns;
  const procedure = describeInstruction(scenario, run, options.hasRecovery);
  // The manual procedure is shown too if the fix leaves a leak, or if the catalog ranks it above any setting.
  const isUrgent =
    sparesCause ||
    (prefersProcedure(scenario, findExplainedHazard(run)) && !hasPartition(scenario) && !options.hasRecovery);
  const remarks = [
    reduced && rows.length > 1 && `The steps were chosen ${reduced.words}.`,
    onlyMoves ? ONLY_MOVES : leavesCause && ONLY_MITIGATES,
    unconvertible,
    (isUrgent && procedure) || describeOpenFactor(run.result, after.run.result),
  ];
  const [replay] = describeReplay(run.result);
  const unproven = others.length === 0 && cases.others.length > 0;
  return {
    ...change,
    gain: describeGain(context, [userRuns, ...others]),
    sentence: table.rows
      .map(({ instruction, role }) =>
        role === 'optional' ? `Optionally, ${toClause(instruction)}` : instruction,
      )
      .join(' '),
    step_table: {
      ...table,
      remarks: remarks.flatMap((text) => text || []),
      ...compareFixed(run.result, after, patch, claims, reduced !== undefined && rows.length > 1),
      ...(replay !== undefined && { replay }),
      ...storeVocabulary(findPublisherWords(run.result)),
    },
    ...(evidence && { other_runs: evidence }),
    lines: translateTestedLines(scenario, [
      ...labelLines(context, rows, change.lines),
      ...listAssumedLines([userRuns, ...others].map((pair) => pair.after.run.result)),
    ]),
    price: joinSentences(
      formatTradeOff([describeOwnPrice(run.result, after.run.result), ...listCosts(patch)]),
      unconvertible,
      isUrgent && procedure,
    ),
    claims,
    caveats: [
      isCutOff(userRuns.after.run.result)
        ? 'With the change, "settle" ends the run before the cluster has settled.'
        : '',
      unproven ? 'No other run of the fix could be made to its end.' : '',
      ...(onlyMoves ? describeUnsafe(searcher.refused) : []),
      describeUnmet(toWorded(run.result), toWorded(after.run.result)),
      describeUntested(searcher, patch),
      searcher.gate.isAudited(patch) ? '' : 'The change could not be checked for new audit findings.',
    ].filter((text) => text !== ''),
    kind: mitigates || onlyMoves || after.run.result.scorecard.outage.end === 'never' ? 'mitigation' : 'fix',
  };
}

/** The damage that the fix is for: the headline's if a step addresses it, or else the first step's. */
function findMainDamage(
  { steps, limits }: FoundCure,
  { diagnosis }: AnalysedResult,
): DamageLimit | undefined {
  const kinds = steps.flatMap(({ need }) => need?.kind ?? []);
  const explained = diagnosis.lead?.column;
  const main = kinds.find((kind) => explained && findProblemColumn(kind) === explained) ?? kinds[0];
  return limits.find(({ kind }) => kind === main);
}

/** Lists the damage that the user's fault still does. After hardening, it adds the worst from another fault. */
function* listRemains(context: CureContext, compared: readonly PairedRuns[]): Steps<readonly Claim[]> {
  const { limits, hardening, searcher } = context.cure;
  // A fix for one expectation has no limit for other failures, and its answer still has to name them.
  const unlimited = failureKinds
    .filter((kind) => limits.every((limit) => limit.kind !== kind))
    .map((kind) => ({ kind, isPresent: false, isTolerated: (size: number) => size === 0 }));
  const claims = yield* claimRemains(context, compared, [...limits, ...unlimited]);
  const open = limits.filter(
    (limit) => isFailure(limit) && !claims.some(({ measure }) => measure === findProblemColumn(limit.kind)),
  );
  const failing: FixCase[] = [];
  for (const each of hardening?.faults ?? [])
    for (const limit of open)
      if (yield* searcher.isLeft(listPatchedMoves(context.cure), limit, each)) failing.push(each);
  const ofOthers = yield* claimRemains(context, yield* compareCases(context, failing), open);
  return [...claims, ...ofOthers.slice(0, 1)];
}

/** True if `settle` cut the run short with a bad ending. Its nodes may just have had no time to rejoin. */
function isCutOff({ unsettled, scorecard }: AnalysedResult): boolean {
  return unsettled?.ended_by === 'settle' && scorecard.ends.length > 0;
}

function hasPartition({ chaos }: Scenario): boolean {
  return chaos.some(({ action }) => getVerb(action).threat === 'partition');
}

function endsLeak(edit: Edit): boolean {
  const { key, standsFor = [key] } = edit;
  return isCorrection(edit) || getPractice(edit).endsLeak === true || standsFor.includes('refuse_with');
}

/** The change as overrides, as lines for the real world and as a diff. */
function describePatch(context: CureContext, patch: Edits, fixed: Scenario) {
  const {
    scenario,
    runner: { representatives },
  } = context;
  const edits = extendEdits(context, patch);
  const { set, command } = formatEdits(context, patch);
  const expand = (names: readonly string[]) =>
    representatives ? expandQueues(representatives, names) : names;
  const migrations = expand(listMigrations(scenario, fixed));
  const grown = expand(listGrownQueues(scenario, fixed));
  const guide = findMigrationGuide(scenario, fixed);
  const file = representatives ? null : createPatch(scenario, set);
  return {
    set,
    command,
    lines: representatives
      ? expandLines(representatives, listChanges(edits), listLines(edits))
      : listLines(edits),
    unconvertible: describeUnconvertible(fixed, edits, expand),
    ...(migrations.length > 0 && { migrations }),
    ...(grown.length > 0 && { grown_queues: grown }),
    ...(guide !== undefined && { migration_guide: guide }),
    ...(file !== null && { diff: showPatch(file) }),
  };
}

/** Describes what the fix makes worse in the user's run, as a clause; empty if nothing. */
function describeOwnPrice(
  { scorecard: before }: AnalysedResult,
  { scorecard: after }: AnalysedResult,
): string {
  const { worse } = compareScorecards([before], [after]);
  const metrics = list(worse.map((column) => contrastScorecards([before], [after], [column])));
  return metrics && `${metrics} in this run`;
}

function describeUnmet(before: RunResult, after: RunResult): string {
  const unmet = after.failures.filter(({ expected }) =>
    before.failures.some((own) => own.expected === expected),
  );
  return unmet.length === 0
    ? ''
    : `With the change, the run still fails ${list(unmet.map(({ expected }) => `"${expected}"`))}.`;
}

/** Reports one change that was refused for its cost or by the safety gate, because the user may think of it too. */
function describeUnsafe(refused: readonly RefusedFix[]): readonly string[] {
  const unsafe = [...refused.filter(({ helps }) => helps), ...refused.filter(({ isSafe }) => !isSafe)].slice(
    0,
    1,
  );
  return unsafe.map(({ edits, objection }) => `A tested change (${formatLabel(edits)}) ${objection}.`);
}

function describeNoFix(context: CureContext, choice: Advice['choice']): Advice {
  const { cure, scenario, run, options } = context;
  const { searcher, limits } = cure;
  const procedure = describeInstruction(scenario, run, options.hasRecovery);
  if (choice !== undefined) {
    const isUrgent = prefersProcedure(scenario, findExplainedHazard(run)) && procedure !== '';
    return {
      ...BLANK,
      sentence: joinSentences(isUrgent && procedure, choice.sentence),
      ...(isUrgent && { procedure }),
      coverage: '',
      kind: 'choice',
    };
  }
  // A change that helps but costs too much is reported as refused, and not as useless.
  const count = searcher.refused.some(({ helps }) => helps) ? 0 : searcher.countTried();
  const coverage =
    ['', 'The only tested change did not help.'][count] ??
    `None of ${formatCounted(count, 'tested change')} helped.`;
  const caveats = describeUnsafe(searcher.refused);
  // Advice from a note of the run wins over the catalog's, because it is more specific.
  const { do_this: ofNote } = toWorded(run.result).answer;
  if (ofNote !== null) return { ...ofNote, price: NOT_TESTED, coverage, caveats };
  const sentence = joinSentences(describeUntested(searcher), procedure || describeOpenFactor(run.result));
  const isMinor =
    !limits.some(({ isPresent }) => isPresent) && sentence === '' && !isSerious(run.result.scorecard);
  return isMinor
    ? { ...BLANK, sentence: 'No change is needed for this run.', coverage: '', kind: 'no_change' }
    : {
        ...BLANK,
        sentence,
        coverage,
        caveats,
        claims: count > 0 && !options.hasRecovery ? claimUncured(context) : [],
      };
}
