/**
 * Builds the answer of a run from its diagnosis, its narration and what further runs have found. Nothing changes an
 * answer afterwards. To show one early, as the terminal does during the search for a fix, describe what is known so far.
 */
import { type CellFocus, focusOnFailure } from './single-run/focus-answer.ts';
import type { MeasuredWaitCause, WaitCause } from '../analysis/result/wait-cause.ts';
import type { NarratedRun, ScenarioRun } from './scenario-run.ts';
import { fillInChain, fillInProblem, fillInText } from './single-run/fill-in-texts.ts';
import type { Advice, RunAnswer } from '../analysis/result/answer.ts';
import type { Blame } from '../analysis/diagnosis/assign-blame.ts';
import type { Narration } from './single-run/narration.ts';
import type { QueueRisks } from '../analysis/result/queue-risks.ts';
import type { AnalysedResult, RunResult } from '../analysis/result/result.ts';
import { addFailureCauses } from './words/main-cause.ts';
import { formatWhy } from './words/why-lines.ts';
import { joinSentences } from './clauses/describe-shortage.ts';
import { list } from '../text/phrases.ts';
import { listWrittenFaultCaveats } from './sweep/recommendation-words.ts';
import { omitFile } from './single-run/without-file.ts';

/** What a command has found out about a run after its end. */
export interface FurtherFindings {
  /** What reruns without single faults have shown. */
  readonly blame?: Blame | null;
  /** What the search for a fix has found, and what it has seen in its other runs. */
  readonly search?: SearchOutcome;
  /** Settings outside their recommended range, which this run was too short or too light to feel. */
  readonly settingRisks?: readonly { readonly title: string; readonly message: string }[];
  readonly queueRisks?: QueueRisks;
  /** For a run of a matrix that is shown without the map of other fault lengths. */
  readonly writtenFault?: Parameters<typeof listWrittenFaultCaveats>[0][number];
  /** For the run of one added fault: what has failed its cell, and the hazards that the scenario accepts. */
  readonly cell?: { readonly failure?: CellFocus | undefined; readonly accepted?: readonly string[] };
  /** For such a run: the fix for all failed cells of its grid, in place of its own advice. */
  readonly gridAdvice?: Advice | null | undefined;
  /** For a served cluster: the real clients that connected, and what nobody can know about each. */
  readonly realClients?: readonly { readonly caveats: Iterable<string> }[];
  /** For a report that is written while the search for a fix goes on. */
  readonly isSearching?: boolean;
  /** An earlier answer of the same command has listed the same guesses. */
  readonly omitsAssumed?: boolean;
  /** The name of a scenario that is no file, so that the answer must not point into it. */
  readonly omittedFile?: string;
}

export type SearchOutcome = Partial<
  Pick<RunAnswer, 'do_this' | 'why' | 'variations' | 'claims' | 'worse_run'>
>;

/** `further` adds to what the run was last described with. */
export function describeRun<Run extends NarratedRun>(
  run: Run,
  further: FurtherFindings = {},
): Run & ScenarioRun {
  const { blame, ...others } = further;
  const findings = { ...run.findings, ...others };
  const known = blame ? applyBlame(run.result, blame) : run.result;
  const answer = buildRunAnswer(known, run.narration, findings);
  const hasImpliedChecks = run.judgement.checked.some(({ impliedBy }) => impliedBy);
  const result: RunResult = {
    ...known,
    answer,
    failures: hasImpliedChecks ? addFailureCauses(known.failures, answer) : known.failures,
    ...(findings.queueRisks && { queue_risks: findings.queueRisks }),
  };
  const { buildReport, judgement } = run;
  const report: ScenarioRun['report'] = buildReport
    ? (...options) => buildReport({ result, judgement }, ...options)
    : null;
  return { ...run, findings, result, verdictSentence: answer.sentence, report };
}

/** Blame only changes the fault of a wait cause, so each keeps its sentences. */
function applyBlame(result: NarratedRun['result'], blame: Blame): NarratedRun['result'] {
  return {
    ...result,
    ...blame,
    disruptions: result.disruptions.map((each, nth) => copyFault(each, blame.disruptions[nth]!)),
    wait_causes: result.wait_causes.map((each, nth) => copyFault(each, blame.wait_causes[nth]!)),
  };
}

export function buildRunAnswer(
  { seed, diagnosis }: Pick<AnalysedResult, 'seed' | 'diagnosis'>,
  { texts, opening, why, advice, caveats, scope }: Narration,
  findings: FurtherFindings = {},
): RunAnswer {
  const { gravity, lead, chain: found, hazard, rule, problems, faults } = diagnosis;
  const { search, cell, gridAdvice, omittedFile, realClients = [] } = findings;
  const chain = found && fillInChain(texts, found);
  const cause = (chain && formatWhy(chain)) || why.withoutChain;
  const reasons = why.shortage === undefined ? cause : joinSentences(why.shortage, cause);
  const isUneventful = reasons === '' && why.performedFaults !== undefined;
  const explanation = {
    seed,
    ...opening,
    gravity,
    ...(lead && { lead }),
    why: isUneventful ? why.performedFaults : reasons,
    ...(isUneventful ? { is_uneventful: true as const } : {}),
    ...(chain && { chain }),
    hazard,
    rule,
    problems: problems.map((problem) => fillInProblem(texts, problem)),
    faults: faults.map((fault) => fillInText(texts, fault)),
  };
  const uncovered = [scope.not_covered, realClients.length > 0 && UNSEEN_MESSAGES].filter(Boolean).join(' ');
  const body = {
    ...(cell?.failure ? focusOnFailure(explanation, cell.failure) : explanation),
    do_this: advice,
    ...search,
    ...(gridAdvice !== undefined && { do_this: gridAdvice }),
  };
  return {
    ...body,
    ...(omittedFile !== undefined && omitFile(body, omittedFile)),
    ...scope,
    ...(findings.omitsAssumed && { assumed: [] }),
    ...(uncovered !== '' && { not_covered: uncovered }),
    caveats: listAllCaveats(caveats, findings),
  };
}

const UNSEEN_MESSAGES = 'Watership cannot see messages that a real client dropped before sending them.';
const NO_REAL_CLIENT = 'No real client connected, so no application was tested.';
const EARLY_REPORT =
  'This report was written before the search for a fix ended. Reload it when the command has finished, or run the command again if it was interrupted.';

function listAllCaveats(ofRun: readonly string[], findings: FurtherFindings): readonly string[] {
  const {
    isSearching,
    realClients,
    cell: { accepted = [] } = {},
    settingRisks = [],
    writtenFault,
  } = findings;
  return [
    ...(isSearching ? [EARLY_REPORT] : []),
    ...(realClients?.length === 0 ? [NO_REAL_CLIENT] : []),
    ...(realClients ?? []).flatMap(({ caveats }) => [...caveats]),
    ...(accepted.length > 0 ? [`This run shows ${list(accepted)}, which the scenario accepts.`] : []),
    ...ofRun,
    ...settingRisks.map(({ title, message }) => `${title}. ${message}`),
    ...(writtenFault ? listWrittenFaultCaveats([writtenFault]) : []),
  ];
}

function copyFault<Entry extends WaitCause>(entry: Entry, { fault }: MeasuredWaitCause): Entry {
  const { fault: _recorded, ...rest } = entry;
  return { ...rest, ...(fault && { fault }) } as Entry;
}
