/** Words the advice of an answer, from the fix that the search has found and measured. */
import { formatCounted, list, quoteFew } from '../../text/phrases.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { AnalysedResult, Failure } from '../../analysis/result/result.ts';
import type { Claim } from '../../analysis/result/claim.ts';
import type { FixEvidence, FoundAdvice, FoundFix, RecordedRun, TestedPatch } from '../../fixes/found-fix.ts';
import { NOT_TESTED } from '../words/create-answer.ts';
import type { OpenProblem, StepTable } from '../../analysis/result/advice-steps.ts';
import type { OtherRuns } from '../../analysis/result/other-runs.ts';
import { claimChecked, claimRemainder, claimUnfixed } from './claims.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { contrastScorecards } from '../scorecard/scorecard-words.ts';
import { describeChoices } from './choices.ts';
import { describeGain, labelLines, tabulateSteps } from './step-table.ts';
import { describeOpenFactor, describeProcedure, describeUntested } from './untested.ts';
import { describeReduction } from '../words/reduction.ts';
import { nameCase } from './case-names.ts';
import { describeRefused, describeUnconvertible } from './objections.ts';
import type { RecoveryPlan } from '../../analysis/result/recovery.ts';
import { describeRecoveryPlan } from '../recovery/describe-plan.ts';
import { describeReplay } from './parked.ts';
import { expandLines } from '../fix-text/grouped-queues.ts';
import { extendEdits } from '../../fixes/edits/scoped-edits.ts';
import { fillInProblem } from '../single-run/fill-in-texts.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { findPublisherWords, storeVocabulary } from '../words/vocabulary.ts';
import { formatTradeOff, listCosts, toLowerStart } from '../fix-text/step-reasons.ts';
import { getNarration, listWordedFailures } from './trial-narration.ts';
import { joinPresent } from '../words/prose.ts';
import { listAssumedLines } from './assumed-settings.ts';
import { listChanges } from '../../fixes/edits/edit.ts';
import { listLines } from '../fix-text/edit-lines.ts';
import { tabulateOtherRuns } from '../scorecard/other-runs-table.ts';
import { translateTestedLines } from '../fix-text/for-release.ts';
import { describeCheckOutcome, UNCHECKED } from './check-outcome.ts';

const ONLY_MOVES = 'This is no cure: as many messages go unprocessed as before.';
const ONLY_MITIGATES = 'This lessens the damage, but leaves its cause.';
const MIGRATION_GUIDE = 'https://www.rabbitmq.com/docs/migrate-mcq-to-qq';
const BLANK = { gain: '', price: '', lines: [], command: '' };
const NO_PLAN_CAVEATS = {
  no_safe_plan: 'No safe way to recover the cluster was found.',
  out_of_budget: 'No safe way to recover the cluster was found within the budget.',
};

/** The words for the change that would have prevented the problem. An advice has them, beside others. */
type PreventiveAdvice = Omit<Advice, 'first_step' | 'next_time'>;

/** The advice for one run. A plan to recover the cluster comes first, and takes the place of an untested change. */
export function describeRunAdvice({
  advice: found,
  recovery,
  written,
}: Pick<FoundFix, 'advice' | 'recovery'> & { readonly written: Pick<RecordedRun, 'run'> }): Advice | null {
  const { plan = null, failure } = recovery ?? {};
  const own = found ? describePrevention(found) : getNarration(written.run).advice;
  if (plan === null && failure === undefined) return own;
  const prevention: PreventiveAdvice = own ?? { sentence: '', ...BLANK };
  const { sentence, price, kind, claims = [], caveats = [] } = prevention;
  if (plan === null) return { ...prevention, claims, caveats: [...caveats, NO_PLAN_CAVEATS[failure!]] };
  const firstStep = describeRecoveryPlan(plan);
  const hasChange = found !== null && (found.patch !== null || found.choices.length > 0);
  const untested = kind === 'no_change' ? '' : `${sentence} ${price}`.trim();
  const nextTime = hasChange ? sentence : untested;
  return putRecoveryFirst(
    firstStep,
    { ...prevention, ...(!hasChange && describeRepair(firstStep)) },
    nextTime,
  );
}

/** `nextTime` is the part of the advice that prevents the problem; empty if there is none. */
export function putRecoveryFirst(
  firstStep: RecoveryPlan,
  advice: PreventiveAdvice,
  nextTime: string,
): Advice {
  return {
    ...advice,
    first_step: firstStep,
    sentence: firstStep.sentence + (nextTime && ` For next time: ${nextTime}`),
    next_time: nextTime,
  };
}

/** The fields of an advice that consists of a recovery plan. */
function describeRepair({ sentence, set, command, steps, outcome }: RecoveryPlan): Advice {
  const lines = steps
    .flatMap(({ commands }) => commands)
    .map(({ node, text }) => ({ place: 'shell', text: `${text} # on ${node}` }) as const);
  return { sentence, set, command, lines, gain: outcome, price: '', kind: 'repair' };
}

/** What the caller adds if the fix is for several failures. */
interface CoverageWords {
  /** Says which of them it fixes. */
  readonly coverage: string;
  /** True if that sentence is also the first caveat. */
  readonly isCaveat: boolean;
}

/**
 * With `ofFailures`, a value that is the user's to choose is named with the change, because they only pass with both.
 */
export function describePrevention(found: FoundAdvice, ofFailures?: CoverageWords): PreventiveAdvice {
  const { run, patch, tried, untested, hasSkippedRuns } = found;
  const choices = describeChoices(found);
  const change = patch ? describePatch(found, patch) : describeNoFix(found, choices?.choice);
  const { sentence, claims = [], caveats = [] } = change;
  const check = describeCheckOutcome(found, claims);
  return {
    ...change,
    sentence: ofFailures && patch && choices ? `${sentence} ${choices.choice.sentence}` : sentence,
    ...choices,
    ...(check && { check }),
    tried,
    settled: untested.length === 0 && !hasSkippedRuns,
    claims,
    caveats: [
      ...(ofFailures?.isCaveat ? [ofFailures.coverage] : []),
      ...caveats,
      ...describeReplay(run.result, patch?.searched?.result),
    ],
    ...(ofFailures && { coverage: ofFailures.coverage }),
  };
}

function describePatch(found: FoundAdvice, patch: TestedPatch): PreventiveAdvice {
  const { scenario, run, reduction, representatives, isProcedureUrgent } = found;
  const { set, command, steps, fixed, evidence, migrations, grownQueues, diff, onlyMoves } = patch;
  const edits = extendEdits(patch.edits);
  const lines = representatives
    ? expandLines(representatives, listChanges(edits), listLines(edits), scenario.rabbitmq)
    : listLines(edits);
  const claims = [
    ...(patch.checked ? [claimChecked(patch.checked)] : []),
    ...patch.remainders.map(claimRemainder),
  ];
  const table = tabulateSteps(found, patch);
  const unconvertible = describeUnconvertible(patch.unconvertible);
  const procedure = isProcedureUrgent && describeProcedure(found);
  const remarks = [
    reduction && steps.length > 1 && `The steps were chosen ${describeReduction(reduction)}.`,
    onlyMoves ? ONLY_MOVES : patch.leavesCause && ONLY_MITIGATES,
    unconvertible,
    describeUnconfirmed(patch.unconfirmedServices),
    procedure || describeOpenFactor(found.openFactor),
  ];
  const [replay] = describeReplay(run.result);
  return {
    set,
    command,
    lines: translateTestedLines(scenario, [
      ...labelLines(steps, lines),
      ...listAssumedLines(patch.compared.map(({ after }) => after)),
    ]),
    ...(migrations.length > 0 && { migrations }),
    ...(grownQueues.length > 0 && { grown_queues: grownQueues }),
    ...(patch.leavesMirroring && { migration_guide: MIGRATION_GUIDE }),
    ...(diff && { diff }),
    gain: describeGain(found, patch),
    sentence: table.rows
      .map(({ instruction, role }) =>
        role === 'optional' ? `Optionally, ${toLowerStart(instruction)}` : instruction,
      )
      .join(' '),
    step_table: {
      ...table,
      remarks: remarks.flatMap((text) => text || []),
      ...describeProblems(patch, claims),
      ...(replay !== undefined && { replay }),
      ...storeVocabulary(findPublisherWords(run.result)),
    },
    ...(evidence && { other_runs: tabulateEvidence(evidence) }),
    price: joinPresent(
      formatTradeOff([describeOwnPrice(run.result, fixed.result), ...listCosts(patch.edits)]),
      unconvertible,
      procedure,
    ),
    claims,
    caveats: [
      patch.isCutOff ? 'With the fix, "settle" ends the run before the cluster has settled.' : '',
      patch.isUnproven ? 'No other run of the fix could be made to its end.' : '',
      ...(onlyMoves ? describeRefused(found) : []),
      found.check ? '' : describeUnmet(patch.unmet.map((nth) => listWordedFailures(fixed)[nth]!)),
      found.check?.verdict === 'unknown' ? UNCHECKED : '',
      describeUntested(found),
      patch.isAudited ? '' : 'The change could not be checked for new audit findings.',
    ].filter((text) => text !== ''),
    kind: patch.kind,
  };
}

/** The first open problem of each column gets the way out that the claim on the user's run has. */
function describeProblems(
  { problems, fixed }: TestedPatch,
  claims: readonly Claim[],
): Pick<StepTable, 'remaining' | 'overall' | 'open' | 'unhelped'> {
  if (problems === null) return {};
  const columns = problems.open.map(({ problem }) => findProblemColumn(problem.kind));
  const open = problems.open.map(({ problem, isExplained }, nth): OpenProblem => {
    const isFirst = columns.indexOf(columns[nth]) === nth;
    const wayOut = claims.find(
      ({ is_own: isOwn, measure }) => isOwn && isFirst && measure === columns[nth],
    )?.way_out;
    return {
      problem: fillInProblem(getNarration(fixed).texts, problem),
      ...(isExplained && { is_explained: true }),
      ...(wayOut && { way_out: wayOut }),
    };
  });
  return { ...problems, open };
}

function tabulateEvidence({ runs, parksHealthy }: FixEvidence): OtherRuns {
  return tabulateOtherRuns(
    runs.map((run) => ({ ...run, fault: nameCase(run.fault) })),
    parksHealthy,
  );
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

function describeUnconfirmed(services: readonly string[]): string {
  if (services.length === 0) return '';
  const verb = services.length === 1 ? 'publishes' : 'publish';
  return `${quoteFew(services, 'services')} still ${verb} without confirms, so another fault can lose messages there.`;
}

function describeUnmet(unmet: readonly Failure[]): string {
  return unmet.length === 0
    ? ''
    : `With the fix, the run still fails ${list(unmet.map(({ expected }) => `"${expected}"`))}.`;
}

function describeNoFix(found: FoundAdvice, choice: Advice['choice']): PreventiveAdvice {
  const { run, refused, isMinor } = found;
  const procedure = describeProcedure(found);
  if (choice !== undefined) {
    const isUrgent = found.isProcedureUrgent && procedure !== '';
    return {
      ...BLANK,
      sentence: joinPresent(isUrgent && procedure, choice.sentence),
      ...(isUrgent && { procedure }),
      coverage: '',
      kind: 'choice',
    };
  }
  // A change that helps but costs too much is reported as refused, and not as useless.
  const count = refused?.objection.kind === 'tooCostly' ? 0 : found.tried;
  const coverage =
    ['', 'The only tested change did not help.'][count] ??
    `None of ${formatCounted(count, 'tested change')} helped.`;
  const caveats = describeRefused(found);
  // Advice from a note of the run wins over the catalog's, because it is more specific.
  const ofNote = getNarration(run).advice;
  if (ofNote !== null) return { ...ofNote, price: NOT_TESTED, coverage, caveats };
  const sentence = joinPresent(describeUntested(found), procedure || describeOpenFactor(found.openFactor));
  return isMinor && sentence === ''
    ? { ...BLANK, sentence: 'No change is needed for this run.', coverage: '', kind: 'no_change' }
    : { ...BLANK, sentence, coverage, caveats, claims: claimUnfixed(found) };
}
