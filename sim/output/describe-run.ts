/**
 * Builds the answer of a run from its diagnosis, its narration and what further runs have found. Nothing changes an
 * answer afterwards, and no answer is built from another: each starts from the run's `basis`. To show one early, as the
 * terminal does during the search for a fix, describe what is known so far.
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
import type { StatedVerdict } from '../analysis/checks/stated-verdict.ts';
import { formatWhy } from './words/why-lines.ts';
import { joinSentences } from './clauses/describe-shortage.ts';
import { list } from '../text/phrases.ts';
import { listWrittenFaultCaveats } from './sweep/recommendation-words.ts';
import { omitFile } from './single-run/without-file.ts';

/** What a command has found out about a run after its end. */
export interface FurtherFindings {
  /** The verdict by the rules of the command, in place of the run's own. */
  readonly rejudged?: StatedVerdict;
  /** What reruns without single faults have shown. */
  readonly blame?: Blame | null;
  /** What the search for a fix has found, and what it has seen in its other runs. */
  readonly search?: SearchOutcome;
  /** For one of several seeds: the other runs of all, in place of those of its own search. */
  readonly variations?: RunAnswer['variations'];
  /** Settings outside their recommended range, which this run was too short or too light to feel. */
  readonly settingRisks?: readonly { readonly title: string; readonly message: string }[];
  readonly queueRisks?: QueueRisks;
  /** For a run of a matrix that is shown without the map of other fault lengths. */
  readonly writtenFault?: Parameters<typeof listWrittenFaultCaveats>[0][number];
  /** For the run of one added fault: what has failed its cell, and the hazards that the scenario accepts. */
  readonly cell?: { readonly failure?: CellFocus | undefined; readonly accepted?: readonly string[] };
  /** With `survives`: the fix for the whole check, in place of the run's own advice. */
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

/** `further` adds to the findings that the run has. The order in which they arrive makes no difference. */
export function describeRun<Run extends NarratedRun>(
  run: Run,
  further: FurtherFindings = {},
): Run & ScenarioRun {
  const { result: known, judgement, basis } = applyFindings(run, further);
  const answer = buildRunAnswer(known, run.narration, basis.findings);
  const result: RunResult = { ...known, answer };
  const { buildReport } = run;
  const report: ScenarioRun['report'] = buildReport
    ? (...options) => buildReport({ result, judgement }, ...options)
    : null;
  return { ...run, basis, result, judgement, verdictSentence: answer.sentence, report };
}

/** The run as its findings have corrected it, without an answer. Further searches start from this. */
export function applyFindings(
  run: NarratedRun,
  further: FurtherFindings = {},
): NarratedRun & Pick<ScenarioRun, 'basis'> {
  const { result: narrated, judgement: written } = run.basis ?? run;
  const findings = { ...run.basis?.findings, ...further };
  const { blame, rejudged, queueRisks } = findings;
  const { judgement = written, ...verdict } = rejudged ?? {};
  const result = {
    ...(blame ? applyBlame(narrated, blame) : narrated),
    ...verdict,
    ...(queueRisks && { queue_risks: queueRisks }),
  };
  return { ...run, result, judgement, basis: { result: narrated, judgement: written, findings } };
}

/** The verdict from which a command starts if it judges the run again. */
export function getStatedVerdict({ basis }: ScenarioRun): StatedVerdict {
  const { verdict, failures, failure_keys, expectations } = basis.result;
  return (
    basis.findings.rejudged ?? { verdict, failures, failure_keys, expectations, judgement: basis.judgement }
  );
}

/** For a run that is kept. The means to make its report would keep its whole history in memory. */
export function dropReport(run: ScenarioRun): ScenarioRun {
  return { ...run, report: null, buildReport: undefined, reportFixed: undefined, reportRecovered: undefined };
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
  const { unrelated_steps: unrelated, split_brains: splitBrains } = diagnosis;
  const { search, variations, cell, gridAdvice, omittedFile, realClients = [] } = findings;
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
    ...(unrelated && { unrelated_steps: unrelated.map((step) => fillInText(texts, step)) }),
    ...(splitBrains && { split_brains: splitBrains }),
  };
  const uncovered = [scope.not_covered, realClients.length > 0 && UNSEEN_MESSAGES].filter(Boolean).join(' ');
  const body = {
    ...(cell?.failure ? focusOnFailure(explanation, cell.failure) : explanation),
    do_this: advice,
    ...search,
    ...(variations && { variations }),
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
