/** Listens to a run for whoever wants to read about it, and words what its analysis has found. */
import { selectWaits, measureLongestWait } from '../analysis/result/waits.ts';
import { type Ledger, type LedgerMetrics, listShownGroups } from '../analysis/causes/ledger.ts';
import { haveLives, traceLives, logBeginnings, logSteps } from './report-data/steps/lives.ts';
import { buildMessageFlow, type FlowSources } from './report-data/steps/message-flow.ts';
import type { MessageFlow, MessageLife, TimelineStep } from './report-data/format/run-report.ts';
import { RunReportBuilder } from './report-data/run-report-builder.ts';
import { listFinalConditions } from './timeline/at-end.ts';
import { buildRunLanes, buildAllLanes } from './timeline/build-lanes.ts';
import { classifyGroup } from '../analysis/result/job-outcomes.ts';
import { StepLog } from './report-data/steps/step-log.ts';
import { describeOpenPartitions, TimelineBuilder } from './report-data/key-events/timeline-builder.ts';
import { invariant } from '../kernel/invariant.ts';
import type { RunFacts } from '../analysis/facts/gather-facts.ts';
import { describeFates, type FateEvent } from './report-data/format/fate-events.ts';
import { tabulateDamage } from './report-data/outcomes/tabulate-outcomes.ts';
import { findPublisherWords } from './words/vocabulary.ts';
import { describeCause } from './clauses/causes/describe-causes.ts';
import { describeFoundWaitCause } from './clauses/describe-wait-cause.ts';
import { type AnswerFacts, narrateAnswer } from './single-run/narrate-answer.ts';
import type { FinishedRun, RunReader } from '../engine/run-reader.ts';
import type { RunWithHistory, ScenarioRun } from './scenario-run.ts';
import { findRelease, listSeries, listSeriesAssumptions } from '../scenario/series.ts';
import type { NoteSummary } from '../analysis/result/result.ts';
import { describeOldRelease } from './caveats/version-caveats.ts';
import { describeRun } from './describe-run.ts';
import { detachProblems } from '../analysis/problems/problem.ts';
import { divideWaitCauses } from '../analysis/result/wait-cause.ts';
import { getLastObservation } from '../analysis/analyse-run.ts';
import { isUncompared } from '../catalog/versions/old-releases/releases.ts';
import { listCaveatsOfRun } from './caveats/caveats-of-run.ts';
import { listServiceEffects } from './single-run/service-effects.ts';
import { listStepCaveats } from './caveats/step-caveats.ts';
import { summariseNote } from './notes/note-texts.ts';
import { describeVerdict } from './checks/describe-verdict.ts';
import { addFailureCauses } from './words/main-cause.ts';
import { fillInDiagnosis } from './single-run/fill-in-texts.ts';

/** The last two are null unless a report was asked for. */
interface NarratorListeners {
  /** Null in a trial. */
  readonly keyEvents: TimelineBuilder | null;
  readonly reportBuilder: RunReportBuilder | null;
  readonly stepLog: StepLog | null;
}

/** Most message histories to show for each group with the same fate and cause. */
const livesOfGroup = 200;

/** `version` is that of the package, which reports show. */
export function createNarrator(version: string): RunReader<RunWithHistory> {
  return (journal, history, scenario, { forReport, isSketch }) => {
    const keyEvents = scenario.stopsAt === undefined ? new TimelineBuilder(journal, history) : null;
    const reportBuilder = forReport === true ? new RunReportBuilder(journal, history, scenario) : null;
    const stepLog = forReport === true ? (isSketch === true ? logBeginnings : logSteps)(journal) : null;
    return {
      ...(reportBuilder && {
        changed: (seen) => reportBuilder.clusterMoments.add(seen.timeUs, seen),
        linkChanged: (...change) => reportBuilder.links.change(...change),
      }),
      read: (finished) => narrateRun(finished, { keyEvents, reportBuilder, stepLog }, version),
    };
  };
}

/** Pauses once, because both the result and the key events are slow for a large cluster. */
function* narrateRun(
  finished: FinishedRun,
  listeners: NarratorListeners,
  version: string,
): Generator<void, RunWithHistory> {
  const { run, facts, traced, ledger } = finished;
  const { metrics } = facts;
  const { judgement, coverage, ...verdict } = describeVerdict(finished.verdict);
  const measured = {
    ...run.result,
    ...describeOldRelease(facts.performedScenario, getLastObservation(facts), facts.history),
    failures: [...judgement.failures, ...verdict.moreFailures].toSorted((a, b) => a.line - b.line),
    proof: verdict.proof,
    ...divideWaitCauses(metrics.waitCauses.map(describeFoundWaitCause)),
  };
  const judged = { ...run, judgement, ...(coverage && { coverage }) };
  if (traced === null) return { ...judged, result: measured, report: null } as unknown as RunWithHistory;
  const release = findRelease(facts.performedScenario);
  const notes = verdict.notes.map((note, nth) =>
    summariseNote(note, run.result.notes[nth]!.is_reason, release),
  );
  const narration = narrateAnswer(traced, collectAnswerFacts(finished, notes));
  const needsCauses = measured.failures.length > 0 && judgement.checked.some(({ impliedBy }) => impliedBy);
  const failures = needsCauses
    ? addFailureCauses(measured.failures, fillInDiagnosis(narration.texts, measured.diagnosis))
    : measured.failures;
  const result = { ...measured, notes, failures };
  const { causes, problems } = detachProblems(
    { causes: facts.causes, problems: traced.problems },
    describeCause,
    describeFoundWaitCause,
  );
  const causeSentences = causes.map(({ sentence }) => sentence);
  const narrated = { ...judged, result, narration, causes, problems, causeSentences, story: [] };
  if (listeners.keyEvents === null) return describeRun(narrated);
  const atEnd = listFinalConditions(result, facts);
  const lanes = buildRunLanes(facts, metrics, result, ledger.traffic);
  yield;
  const fates = describeFates(tabulateDamage(metrics), findPublisherWords(result));
  const story = buildTimeline(facts, metrics, fates, listeners.keyEvents);
  return describeRun({
    ...narrated,
    result: { ...result, lanes },
    narration: {
      ...narration,
      opening: { ...narration.opening, ...(atEnd.length > 0 && { at_end: atEnd }) },
    },
    story,
    buildReport: prepareReport(finished, listeners, story, version),
  });
}

function collectAnswerFacts(
  { run: { result }, facts, verdict }: FinishedRun,
  notes: readonly NoteSummary[],
): AnswerFacts {
  const { performedScenario: scenario, metrics, durationUs, steps } = facts;
  const stopsUs = scenario.workloads.map((each) => (each.kind === 'publish' ? (each.stopUs ?? Infinity) : 0));
  return {
    noteSummaries: notes,
    caveats:
      scenario.stopsAt === undefined
        ? listCaveatsOfRun(facts, verdict.knownGaps, result.headline.problem, result.rules)
        : [],
    publishingUs: Math.min(durationUs, Math.max(0, ...stopsUs) || Infinity),
    outage: result.scorecard.outage,
    serviceEffects: listServiceEffects({
      history: facts.history,
      observation: getLastObservation(facts),
      workloads: scenario.workloads,
      byWorkload: metrics.byWorkload,
      endUs: durationUs,
      words: findPublisherWords(result),
      confirmLatencyP99: metrics.availability.confirm_latency_p99 ?? 0,
      outboxWaits: metrics.outboxWaits,
      longestWait: measureLongestWait(metrics),
    }),
    assumed: scenario.assumed,
    // That an old release runs on a later model qualifies every result, and not only one that looks safe.
    seriesAssumptions: listSeriesAssumptions(listSeries(scenario).filter((each) => !isUncompared(each))),
    chaos: scenario.chaos,
    steps,
    stepCaveats: listStepCaveats(scenario, steps),
    rabbitmq: scenario.rabbitmq,
    hasClients: metrics.byWorkload.size > 0,
  };
}

function prepareReport(
  { run, facts, ledger, rerun }: FinishedRun,
  { reportBuilder, stepLog }: NarratorListeners,
  keyEvents: readonly TimelineStep[],
  version: string,
): ScenarioRun['buildReport'] {
  if (reportBuilder === null || stepLog === null) return undefined;
  const { metrics } = facts;
  const canRerun = facts.brokenOff?.limit !== 'memory';
  let texts: MessageTexts | undefined;
  return ({ result, judgement }, replayCommand, onProgress) =>
    reportBuilder.build({
      result,
      metrics,
      chaos: facts,
      judgement,
      keyEvents,
      allLanes: buildAllLanes(facts, metrics, result, ledger.traffic),
      commandLines: facts.commandLines,
      resourceSeries: facts.resourceSeries,
      ...(texts ??= describeMessages(
        canRerun ? (listen) => rerun(listen, onProgress) : null,
        ledger,
        stepLog,
        {
          journal: facts.journal,
          groups: listShownGroups(metrics),
          workSources: metrics.workSources,
          classifyGroup: (group) => classifyGroup(group, run.result.messages),
        },
      )),
      endUs: facts.endUs,
      replayCommand,
      version,
    });
}

/** Adds client waits, what happened to messages, and unhealed partitions to the timeline. */
function buildTimeline(
  facts: RunFacts,
  { waits, unattended }: LedgerMetrics,
  fates: readonly FateEvent[],
  keyEvents: TimelineBuilder,
): readonly TimelineStep[] {
  const { endUs, durationUs, atEnd } = facts;
  keyEvents.close(endUs, facts);
  // Waits that begin together make one line, so they come in the order of time and not of clients.
  const inOrder = { waits: waits.toSorted((a, b) => a.fromUs - b.fromUs) };
  for (const wait of selectWaits(inOrder, 'confirm')) keyEvents.addConfirmWait(wait);
  for (const wait of selectWaits(inOrder, 'delivery')) keyEvents.addDeliveryWait(wait);
  if (unattended !== null) keyEvents.addUnattended(unattended);
  const partitions = Object.entries(atEnd?.nodes ?? {}).map(
    ([name, node]) => [name, node.partitions] as const,
  );
  return keyEvents.lines(fates, describeOpenPartitions(durationUs, Object.fromEntries(partitions)));
}

interface MessageTexts {
  readonly lives: readonly MessageLife[];
  readonly flow: MessageFlow;
}

/**
 * Describes what happened to messages: the lives of those that matter, and the flow of all messages or of a sample. The
 * steps come from the log of the run. If the log has dropped messages that matter, the seed is run again, and only
 * these messages are logged.
 */
function describeMessages(
  rerun: FinishedRun['rerun'] | null,
  ledger: Ledger,
  log: StepLog,
  sources: Omit<FlowSources, 'log' | 'publisherName'>,
): MessageTexts {
  const { journal, groups } = sources;
  const ids = ledger.interestingIds(livesOfGroup);
  const hasLife = haveLives(ids);
  if (rerun !== null && !log.isComplete && groups.length > 0) {
    let livesLog: StepLog | undefined;
    const second = rerun((copy) => {
      livesLog = new StepLog(copy, log.kinds, hasLife);
    });
    invariant(second.hash() === journal.hash(), 'a second run of the same seed diverged from the first');
    if (livesLog !== undefined) log.recall(livesLog);
  }
  log.sample(hasLife);
  const publisherName = (publisher: number): string => ledger.publisherName(publisher);
  return {
    lives: traceLives(ids, log, journal, ledger.history),
    flow: buildMessageFlow({ ...sources, history: ledger.history, log, publisherName }),
  };
}
