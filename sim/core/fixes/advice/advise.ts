/** Writes a found cure as the advice of an answer. It makes runs for figures, but searches no further. */
import { NOT_TESTED, formatCoverage, formatSafety, recordChecks } from '../../analysis/answer/index.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { compareScorecards, contrastScorecards, isSerious } from '../../analysis/verdict/index.ts';
import { formatCounted, list } from '../../analysis/words/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listAssumedLines } from './assumed-settings.ts';
import { findMigrationGuide, listGrownQueues, listMigrations } from './migrations.ts';
import { listRealised } from './standard-remedies.ts';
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
import { type Edit, type Edits, formatLabel, isCorrection, listChanges, listLines } from '../edits/edit.ts';
import { expandLines, expandQueues } from '../edits/representatives.ts';
import type { RefusedFix } from '../safety/safety-gate.ts';
import type { FoundCure } from '../search/cure.ts';
import { movesMessages } from '../measures/moved-messages.ts';
import { needsFix } from '../measures/needs-fix.ts';
import { createPatch } from '../patch-file/patch.ts';
import { showPatch } from '../patch-file/show-patch.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { describeChoice, describeMeanwhile, describeOptions } from './asides.ts';
import { claimUncured, collectEvidence } from './claims.ts';
import { type CureContext, extendEdits, formatEdits, joinSentences, recordRun } from './context.ts';
import { type CureRow, arrangeRows } from './rows.ts';
import { type ComparedTrials, labelLines, tabulateGains, tabulateRows } from './tables.ts';

const ONLY_MOVES = 'This is no cure: as many messages go unprocessed as before.';
const ONLY_MITIGATES = 'This lessens the damage, but leaves its cause.';
const PARTLY_CURES = 'This lessens the damage, but does not remove it.';
const NOT_AUDITED = 'Not checked for new audit findings.';
const BLANK = { gain: '', price: '', lines: [], command: '', checks: [] };

/** Null if the run is green, and there is nothing to say. */
export function* adviseOnCure(context: CureContext): Steps<Advice | null> {
  const { cure, run } = context;
  const { trials, untested } = cure.searcher;
  const rows = yield* arrangeRows(context);
  const choice = yield* describeChoice(context);
  const omitsHardening = cure.hardening === null && cure.otherFaults.length > 0;
  const isHarmless = !needsFix(run.result) && describeOpenFactor(run.result) === '';
  if (rows.length === 0 && choice === undefined && !omitsHardening && isHarmless) return null;
  const advice = rows.length > 0 ? yield* describeFix(context, rows) : describeNoFix(context, choice);
  const further = yield* describeOptions(context);
  const { claims = [], caveats = [] } = advice;
  const remaining = claims.flatMap(({ kind, text }) => (kind === 'remains' ? text : []));
  return {
    ...advice,
    ...further,
    ...(choice && { choice }),
    ...(omitsHardening && { omits_hardening: true }),
    tried: cure.searcher.countTried(),
    settled: untested.length === 0 && !trials.hasSkippedRuns,
    claims,
    caveats,
    remains: [
      ...remaining,
      ...further.options,
      ...caveats,
      ...(choice && rows.length > 0 ? [choice.sentence] : []),
    ],
  };
}

function* describeFix(context: CureContext, rows: readonly CureRow[]): Steps<Advice> {
  const { cure, scenario, run, reduced, options } = context;
  const { searcher } = cure;
  const patch = rows.at(-1)!.applied;
  const safety = yield* searcher.gate.examine(patch);
  const evidence = yield* collectEvidence(context, safety);
  const pairs = yield* compareVariations(cure, patch);
  const table = tabulateRows(context, rows, pairs[0]!);
  const after = reduced?.confirmed ?? pairs[0]!.after;
  const { unconvertible, ...change } = describePatch(context, patch, after.scenario);
  const sparesCause = hasLeak(run.result) && !patch.some(endsLeak);
  const onlyMoves = movesMessages(run.result, after.run.result);
  const leavesCause = sparesCause || patch.some(({ isStopgap }) => isStopgap);
  const mitigates = leavesCause || !evidence.isCure;
  const procedure = describeInstruction(scenario, run, options.hasRecovery);
  // A change of the setup does not excuse the operator's mistake that the catalog names first.
  const isUrgent =
    sparesCause ||
    (prefersProcedure(scenario, findExplainedHazard(run)) &&
      cure.cases.races.length === 0 &&
      !options.hasRecovery);
  const remarks = [
    ...table.remarks,
    ...(yield* describeMeanwhile(context)),
    onlyMoves ? ONLY_MOVES : mitigates && (leavesCause ? ONLY_MITIGATES : PARTLY_CURES),
    formatTradeOff(listCosts(patch)),
    unconvertible,
    (isUrgent && procedure) || describeOpenFactor(run.result, after.run.result),
  ];
  const patched = table.rows.filter(({ role }) => role !== 'interim');
  const own = { ...evidence.checks[0]!, set: change.set, command: change.command, result: after.run.result };
  return {
    ...change,
    ...tabulateGains(context, rows, pairs, safety),
    ...recordChecks(run.result, [own, ...(reduced ? [] : evidence.checks.slice(1))]),
    sentence: patched
      .map(({ instruction, role }) =>
        role === 'optional' ? `Optionally, ${toClause(instruction)}` : instruction,
      )
      .join(' '),
    instructions: patched.map(({ instruction }) => instruction),
    reasons: patched.map(({ instruction, reason, role }) => ({
      instruction,
      reason,
      is_hardening: role === 'optional',
    })),
    step_table: { ...table, remarks: remarks.flatMap((text) => text || []) },
    lines: [
      ...labelLines(context, rows, change.lines),
      ...listAssumedLines(pairs.map((pair) => pair.after.run.result)),
    ],
    price: joinSentences(
      formatTradeOff([describeOwnPrice(run.result, after.run.result), ...listCosts(patch)]),
      unconvertible,
      isUrgent && procedure,
    ),
    coverage: joinSentences(
      reduced && `The search ran ${reduced.words}.`,
      formatCoverage(evidence.checks),
      formatSafety(safety.checks),
      safety.omitted,
      !safety.isAudited && NOT_AUDITED,
      mitigates && !isUrgent && procedure,
    ),
    ...recordComparedRuns(context, pairs),
    claims: evidence.claims,
    caveats: [
      ...evidence.caveats,
      ...(onlyMoves ? describeUnsafe(searcher.refused) : []),
      describeUnmet(run.result, after.run.result),
      describeUntested(searcher, patch),
    ].filter((text) => text !== ''),
    kind: mitigates || onlyMoves || after.run.result.scorecard.outage.end === 'never' ? 'mitigation' : 'fix',
    preventions: listRealised(searcher.trials, patch),
    safety: safety.checks,
  };
}

function endsLeak(edit: Edit): boolean {
  const { prevention, key, standsFor = [key] } = edit;
  return isCorrection(edit) || prevention === 'counted_tries' || standsFor.includes('refuse_with');
}

function* compareVariations(
  { cases: { compared, deciding, confirming } }: FoundCure,
  patch: Edits,
): Steps<ComparedTrials> {
  const pairs: BeforeAndAfter<Trial>[] = [];
  for (const each of compared.filter((one) => deciding.includes(one) || confirming.includes(one))) {
    const [before, after] = [yield* each.run([]), yield* each.run(patch)];
    if (before !== null && after !== null) pairs.push({ before, after });
  }
  return pairs;
}

/** Runs of a reduced scenario do not compare with the user's. */
function recordComparedRuns(
  { reduced, ...whole }: CureContext,
  pairs: ComparedTrials,
): Pick<Advice, 'compared_runs'> {
  if (whole.runner.representatives !== undefined) return {};
  const compared = reduced?.confirmed ? [{ before: whole, after: reduced.confirmed }] : pairs;
  return {
    compared_runs: compared.map(({ before, after }) => ({
      before: recordRun(whole, before),
      after: recordRun(whole, after),
    })),
  };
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

/** What gets worse in the user's own run, as a clause; empty if nothing does. */
function describeOwnPrice({ scorecard: before }: RunResult, { scorecard: after }: RunResult): string {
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

/** Without a cure, the first change that the safety gate refused is the nearest thing to one. */
function describeUnsafe(refused: readonly RefusedFix[]): readonly string[] {
  const unsafe = refused.filter(({ isSafe }) => !isSafe).slice(0, 1);
  return unsafe.map(({ edits, objection }) => `A tested change (${formatLabel(edits)}) ${objection}.`);
}

function describeNoFix(context: CureContext, choice: Advice['choice']): Advice {
  const { cure, scenario, run, options } = context;
  const { searcher, goal } = cure;
  const procedure = describeInstruction(scenario, run, options.hasRecovery);
  if (choice !== undefined) {
    const isUrgent = prefersProcedure(scenario, findExplainedHazard(run));
    return {
      ...BLANK,
      sentence: joinSentences(isUrgent && procedure, choice.sentence),
      coverage: '',
      kind: 'choice',
    };
  }
  const count = searcher.countTried();
  const inVain =
    ['', 'The only tested change did not help.'][count] ??
    `None of ${formatCounted(count, 'tested change')} helped.`;
  const coverage = cure.options[0]?.failsIn ? 'No tested change held in the other runs.' : inVain;
  const caveats = describeUnsafe(searcher.refused);
  // A note of the run knows its case better than the catalog does.
  const { do_this: ofNote } = run.result.answer;
  if (ofNote !== null) return { ...ofNote, price: NOT_TESTED, coverage, caveats, checks: [] };
  const sentence = joinSentences(describeUntested(searcher), procedure || describeOpenFactor(run.result));
  const isMinor = goal.length === 0 && sentence === '' && !isSerious(run.result.scorecard);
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
