/** The last stage of the analysis: joins the figures, the verdict and the diagnosis of a run. All of it is data. */
import { type AnalysedProblem, detachProblems } from './problems/problem.ts';
import { type DiagnosedFacts, type TracedDiagnosis, diagnoseRun } from './diagnosis/diagnose.ts';
import { NOTHING_SEEN, type RunFacts } from './facts/gather-facts.ts';
import { type RecordedCause, toRecordedCause } from './causes/chain/cause-list.ts';
import { type ResultParts, type UnexplainedResult, measureResult } from './measure-result.ts';
import { explainUnroutable, traceOutage } from './diagnosis/trace-run-wide.ts';
import type { AnalysedResult } from './result/result.ts';
import type { FoundLink } from './result/diagnosis.ts';
import type { Observation } from '../world/records/observation.ts';
import type { RunVerdict } from './reach-verdict.ts';
import type { SettledFacts } from './causes/settle-facts.ts';
import { StatementList } from './diagnosis/statements.ts';
import { findCheckedDamage } from './problems/checked-damage.ts';
import { formatDisplayName } from '../world/records/resource-name.ts';
import { toMeasuredWaitCause } from './causes/waits/wait-causes.ts';

/** Plain data, which can be sent to another process. */
export interface RunAnalysis {
  readonly result: AnalysedResult;
  /** The causes, the worst first, with the queues and clients that each one concerns. */
  readonly causes: readonly RecordedCause[];
  /** What went wrong, worst first. The answer, the search for fixes and `find` all read this list. */
  readonly problems: readonly AnalysedProblem[];
  /** The steps of `chaos` that have happened and can be blamed, for the reruns that confirm the blame. */
  readonly faults?: readonly FoundLink[];
}

export interface TracedAnalysis {
  readonly analysis: RunAnalysis;
  /** Null for a scenario that stops at its scorecard. */
  readonly traced: TracedDiagnosis | null;
}

interface AnalysisOptions extends Pick<ResultParts, 'timeline' | 'handlerLog'> {
  /** The run differs from the one for which its expectations were written. */
  readonly isChanged: boolean;
}

export function analyseRun(
  facts: SettledFacts,
  verdict: RunVerdict,
  options: AnalysisOptions,
): TracedAnalysis {
  const measured = measureResult({
    ...facts,
    ...verdict,
    ...options,
    scenario: facts.performedScenario,
    observation: getLastObservation(facts),
    exercised: facts.coverage.exercised(),
  });
  // What such a run lacks is absent and not empty, so that a reader fails instead of finding nothing wrong.
  if (facts.scenario.stopsAt === 'scorecard')
    return { analysis: { result: measured } as unknown as RunAnalysis, traced: null };
  const traced = diagnoseRun(collectDiagnosedFacts(facts, verdict, measured, options.isChanged));
  const { diagnosis, headline, problems } = traced;
  const notes = verdict.notes.map((note) => ({
    kind: note.kind,
    ...('line' in note && { line: note.line }),
    is_reason: traced.facts.reasonNotes.includes(note),
  }));
  const analysis = {
    result: { diagnosis, ...measured, headline, notes },
    ...detachProblems({ causes: facts.causes, problems }, toRecordedCause, toMeasuredWaitCause),
    faults: traced.facts.faultLinks,
  };
  return { analysis, traced };
}

export function getLastObservation({ atEnd, observations }: RunFacts): Observation {
  return atEnd ?? observations.at(-1) ?? NOTHING_SEEN;
}

function collectDiagnosedFacts(
  facts: SettledFacts,
  { judgement, notes, leadingLimit }: RunVerdict,
  measured: UnexplainedResult,
  isChanged: boolean,
): DiagnosedFacts {
  const {
    performedScenario: scenario,
    metrics,
    causes,
    explainer,
    resources,
    durationUs,
    lateBacklog,
  } = facts;
  const statements = new StatementList();
  const judged = isChanged ? [] : judgement.checked;
  const damage = { ...metrics, services: measured.services, causes, explainer, statements };
  const divider = explainer.createWaitDivider(metrics);
  return {
    ...damage,
    publisher_protocols: measured.publisher_protocols,
    scorecard: measured.scorecard,
    notes,
    faultLinks: explainer.listFaults().map(statements.addLink),
    brokenOff: leadingLimit,
    durationUs,
    lateBacklog,
    boundExchanges: new Set(
      scenario.topology.bindings.map(({ vhost, source }) => formatDisplayName(vhost, source)),
    ),
    checked: judgement.checked,
    judged,
    checkedDamage: findCheckedDamage(judged, metrics),
    ofShortages: resources && { scenario, resources, shortages: metrics.shortages ?? [] },
    divideWait: (service) => {
      const division = divider?.trace(service);
      return division && statements.addDivision(division);
    },
    findRecurrence: (service) => divider?.findRecurrence(service),
    listFurtherWaits: (service) =>
      divider
        ?.listFurther(service)
        .map((each) => ({ ...each, division: statements.addDivision(each.division) })) ?? [],
    traceOutage: () => {
      const traced = traceOutage(measured, damage);
      return traced && statements.addProblem(traced);
    },
    explainUnroutable: () => explainUnroutable(damage, statements),
    records: { scenario: explainer.scenario, damage },
  };
}
