/**
 * Takes a run from its facts to its diagnosis: lists its problems, chooses the one that "Why" begins with, and traces
 * their causes. It writes no sentence, and leaves what is to be said in `facts.statements`.
 */
import type { FoundProblem, ProblemFacts } from '../problems/problem.ts';
import { type HeadlineEffect, isReason } from '../setup-notes/explained-outcomes.ts';
import { type LeadExplanation, type LeadFacts, explainLead } from './explain-lead.ts';
import { type LeadingShortage, findLeadingShortage, findWorstShortage } from './worst-shortage.ts';
import type { ListedProblem, StatingFacts } from './statements.ts';
import { type ProblemSymptom, listSymptoms } from './symptoms.ts';
import { type ShortageFacts, explainShortage } from '../causes/chain/explain-shortage.ts';
import type { ChainSubject, RunDiagnosis } from '../result/diagnosis.ts';
import type { FoundDivision } from '../result/wait-parts.ts';
import type { FurtherWait } from '../causes/chain/divided-waits.ts';
import type { Headline } from '../result/result.ts';
import type { JobGroup } from '../result/work.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { Note } from '../notes/note.ts';
import type { RunProblem } from '../result/problems.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Unworded } from '../result/unworded.ts';
import { addFactors } from './add-factors.ts';
import { addFurtherWaits } from '../problems/wait-problems.ts';
import { citeTimers } from '../causes/chain/timers.ts';
import { countUnbound } from '../problems/evidence.ts';
import { createHeadline } from './create-headline.ts';
import { explainProblemsOfRun } from './explain-problems.ts';
import { isSameWorkDoubt } from '../checks/doubts.ts';
import { listDoubts } from '../result/services.ts';
import { listProblems } from '../problems/list-problems.ts';
import { listSplitBrains } from './list-split-brains.ts';
import { listWaitingWorkloads } from '../result/wait-cause.ts';
import { narrowToRow } from './explained-row.ts';
import { traceDamage } from './trace-damage.ts';
import { traceDelays } from './trace-delays.ts';
import { findWaitKind, isLoss, type ProblemSummary } from '../result/problem-summary.ts';

export interface DiagnosedFacts
  extends Omit<LeadFacts, 'symptoms' | 'reasonNotes' | 'faults' | 'shortage'>, Pick<LedgerMetrics, 'groups'> {
  readonly notes: readonly Note[];
  readonly scorecard: ProblemFacts['scorecard'];
  readonly ofShortages?: ShortageFacts | undefined;
  /** Traces the other waits of a service whose longest is divided. */
  readonly findRecurrence?: (service: string) => RunProblem['recurrence'];
  readonly listFurtherWaits?: (service: string) => readonly FurtherWait<FoundDivision>[];
  /** Absent without the journal of the run, and then no problem has causes. */
  readonly records?: { readonly scenario: Scenario; readonly damage: StatingFacts } | undefined;
}

/** A diagnosis with what it was made from, which is linked to the records of the run. */
export interface TracedDiagnosis {
  readonly diagnosis: RunDiagnosis;
  readonly headline: Headline;
  readonly facts: DiagnosedFacts & LeadFacts;
  readonly problems: readonly FoundProblem[];
  readonly explained: LeadExplanation;
  readonly shortage: LeadingShortage | undefined;
}

/** A diagnosis lists at most this many faults, because a link can flap thousands of times. */
const FAULTS_MAX = 100;

export function diagnoseRun(given: DiagnosedFacts): TracedDiagnosis {
  const { ofShortages, statements } = given;
  const faults = given.faultLinks.map(({ fault, text }) => ({ ...fault!, text }));
  const known = { ...given, faults, shortage: ofShortages && findWorstShortage(ofShortages) };
  const problems = listProblems(known);
  const { symptoms, byProblem } = listSymptoms(problems, known);
  const headline = createHeadline(symptoms, given.messages);
  const effect = toHeadlineEffect(headline.problem, given, symptoms[0]?.groups ?? []);
  const facts = { ...known, symptoms, reasonNotes: given.notes.filter((note) => isReason(note, effect)) };
  const opening = explainLead(problems, facts);
  const { chain, explanations } = traceCausesOfProblems(problems, opening, facts);
  const texts = new Map(
    [...new Set(byProblem.values())].map((symptom) => [
      symptom,
      statements.add({ type: 'symptom', symptom }),
    ]),
  );
  const withCauses = problems.map((found): RunProblem<Unworded> => {
    const { evidence: _evidence, ...problem } = found;
    const main = byProblem.get(found);
    const recurrence = problem.parts && given.findRecurrence?.(problem.service);
    return {
      ...problem,
      ...(recurrence && { recurrence }),
      ...(main && { headline: { problem: main.summary, sentence: texts.get(main)! } }),
      ...(explanations.get(found) ?? { causes: [] }),
    };
  });
  const gravity = isInDoubt(facts) ? 'unsure' : headline.gravity;
  const shortage = ofShortages && findLeadingShortage(opening.cause, gravity, ofShortages);
  const { hazard, rule } = shortage ? explainShortage(shortage.shortage, ofShortages).cited : opening;
  const { records, durationUs } = given;
  const splitBrains = records
    ? listSplitBrains(records.damage.explainer.history, records.scenario, durationUs)
    : [];
  const diagnosis: RunDiagnosis = {
    gravity: shortage?.role === 'warning' && !shortage.isOver ? 'unsure' : gravity,
    ...(opening.lead && { lead: toChainSubject(opening.lead, facts) }),
    ...(chain && { chain }),
    hazard,
    rule,
    problems: addFurtherWaits(withCauses, facts, given.listFurtherWaits ?? (() => [])),
    faults: faults.slice(0, FAULTS_MAX),
    ...(splitBrains.length > 0 && { split_brains: splitBrains }),
  };
  return { diagnosis, headline, facts, problems, explained: { ...opening, chain }, shortage };
}

/** True if nothing is known to be wrong, but the run cannot tell whether a service did the same work twice. */
function isInDoubt({ symptoms, messages, services }: LeadFacts): boolean {
  return symptoms.length === 0 && messages.published > 0 && listDoubts(services).some(isSameWorkDoubt);
}

/** The causes of each problem, and the chain with the settings that decided the damage. */
function traceCausesOfProblems(
  problems: readonly FoundProblem[],
  { lead, chain }: LeadExplanation,
  facts: TracedDiagnosis['facts'],
) {
  const { records, symptoms } = facts;
  if (records === undefined) return { chain, explanations: new Map<FoundProblem, never>() };
  const { scenario, damage } = records;
  const subject = narrowToRow(lead, symptoms, facts);
  const count = countUnbound(facts) || facts.scorecard.unroutable;
  const damages = traceDamage(problems, { chain, lead: subject }, damage, {
    count,
    explain: facts.explainUnroutable,
  });
  const traceOutage = (): ListedProblem | undefined => {
    const traced = facts.traceOutage();
    return traced && { ...traced, chain: traced.chain && citeTimers(traced.chain, problems) };
  };
  const delays = traceDelays(symptoms, { chain, lead }, damage, facts.checked);
  return {
    chain: chain && citeTimers(addFactors(chain, subject, scenario, damage, damages), problems),
    explanations: explainProblemsOfRun(problems, { lead, chain, damages, delays, traceOutage }, damage),
  };
}

function toChainSubject(
  { problem, summary, column, waitCause, groups, count, of, failsWorkload }: ProblemSymptom,
  { waitCauses }: LeadFacts,
): ChainSubject {
  return {
    problem: problem.key,
    summary,
    ...(column && { column }),
    ...(waitCause && { waitCause: waitCauses.indexOf(waitCause) }),
    ...(groups && { groups }),
    ...(count !== undefined && { count }),
    ...(of !== undefined && { of }),
    ...(failsWorkload && { fails_workload: true }),
  };
}

function toHeadlineEffect(
  problem: ProblemSummary,
  { waitCauses, groups }: Pick<LedgerMetrics, 'waitCauses' | 'groups'>,
  jobs: readonly JobGroup[],
): HeadlineEffect {
  const ofJobs = { jobReason: jobs[0]?.reason, publishers: jobs.flatMap(({ publishers }) => publishers) };
  const waitCause = waitCauses.find((each) => each.kind === findWaitKind(problem));
  if (waitCause !== undefined) {
    const { queues, hazard, reason } = waitCause;
    return {
      problem,
      queues,
      clients: listWaitingWorkloads(waitCause),
      hazard,
      reason: reason?.kind ?? null,
      ...ofJobs,
    };
  }
  // The queue of jobs that were set aside is not used, because it is not the one that gave them up.
  const home = ofJobs.jobReason === 'set_aside' ? undefined : jobs[0]?.queue;
  const worst = home ?? (isLoss(problem) ? groups[0]?.queue : undefined);
  const queues = worst === undefined || worst === '' ? [] : [worst];
  return { problem, queues, clients: [], reason: null, ...ofJobs };
}
