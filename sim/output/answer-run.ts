/** The last stage of the analysis: builds the result, the answer and the report data of a run. */
import { selectWaits } from '../analysis/result/waits.ts';
import type { RecordedProblem } from '../analysis/problems/problem.ts';
import { type Ledger, type LedgerMetrics, listShownGroups } from '../analysis/causes/ledger.ts';
import type { SettledFacts } from '../analysis/causes/settle-facts.ts';
import { haveLives, traceLives } from './report-data/steps/lives.ts';
import { buildMessageFlow, type FlowSources } from './report-data/steps/message-flow.ts';
import type { HandlerLogLine, RunResult } from '../analysis/result/result.ts';
import type { MessageFlow, MessageLife, TimelineStep, RunReport } from './report-data/format/run-report.ts';
import type { RunReportBuilder } from './report-data/run-report-builder.ts';
import {
  buildRunResult,
  type UnexplainedResult,
  measureResult,
  type ResultParts,
} from './single-run/run-result.ts';
import { listFinalConditions } from './timeline/at-end.ts';
import { buildRunLanes, buildAllLanes } from './timeline/build-lanes.ts';
import { classifyGroup } from '../analysis/result/job-outcomes.ts';
import { StepLog } from './report-data/steps/step-log.ts';
import { describeOpenPartitions, type TimelineBuilder } from './report-data/key-events/timeline-builder.ts';
import type { Timeline } from '../analysis/checks/timeline.ts';
import type { DescribedCause } from '../analysis/causes/chain/cause-list.ts';
import { describeUnsent } from './words/early-end.ts';
import { invariant } from '../kernel/invariant.ts';
import type { Journal } from '../kernel/journal.ts';
import { NOTHING_SEEN, type RunFacts } from '../analysis/facts/gather-facts.ts';
import type { ChainLink } from '../analysis/result/chain.ts';
import { describeFates, type FateEvent } from './report-data/format/fate-events.ts';
import { tabulateDamage } from './report-data/outcomes/tabulate-outcomes.ts';
import { findPublisherWords } from './words/vocabulary.ts';
import { describeCause } from './clauses/causes/describe-causes.ts';
import { describeFoundWaitCause } from './clauses/describe-wait-cause.ts';
import { describeLink } from './clauses/describe-chain.ts';
import type { DescribedVerdict } from './checks/describe-verdict.ts';

/** The listeners to the journal that an answer reads. The last two are null unless a report was asked for. */
interface AnswerListeners {
  readonly ledger: Ledger;
  readonly timeline: Timeline;
  /** Null in a trial. */
  readonly keyEvents: TimelineBuilder | null;
  readonly handlerLog: readonly HandlerLogLine[];
  readonly reportBuilder: RunReportBuilder | null;
  readonly stepLog: StepLog | null;
}

interface RunAnswerOptions {
  /** The version of the package, which reports show. */
  readonly version: string;
  /** The run differs from the experiment for which its expectations were written. */
  readonly isChanged: boolean;
  /** Makes the run a second time, and returns its journal. `listen` gets it before its first record. */
  readonly rerun: (listen: (journal: Journal) => void, onProgress?: (timeUs: number) => void) => Journal;
}

/** `ScenarioRun` in the engine describes each field. */
interface AnsweredRun {
  readonly result: RunResult;
  readonly verdictSentence: string;
  readonly causeSentences: readonly string[];
  readonly causes: readonly DescribedCause[];
  readonly problems: readonly RecordedProblem[];
  readonly faults: readonly ChainLink[];
  readonly story: readonly TimelineStep[];
  readonly report: ((replayCommand: string, onProgress?: (timeUs: number) => void) => RunReport) | null;
}

/** Most message histories to show for each group with the same fate and cause. */
const livesOfGroup = 200;

/** Pauses once, because both the result and the key events are slow for a large cluster. */
export function* answerRun(
  facts: SettledFacts,
  verdict: DescribedVerdict,
  listeners: AnswerListeners,
  { version, isChanged, rerun }: RunAnswerOptions,
): Generator<void, AnsweredRun> {
  const { metrics } = facts;
  const { ledger, reportBuilder, stepLog } = listeners;
  const parts = collectResultParts(facts, verdict, listeners, isChanged);
  if (facts.scenario.stopsAt === 'scorecard') return toUnexplainedRun(measureResult(parts));
  const explained = explainRun(facts, parts);
  if (listeners.keyEvents === null) return explained;
  const result = drawResult(facts, explained.result, ledger);
  yield;
  const groups = listShownGroups(metrics);
  const keyEvents = buildTimeline(
    facts,
    metrics,
    describeFates(tabulateDamage(metrics), findPublisherWords(result)),
    listeners.keyEvents,
  );
  const canRerun = facts.brokenOff?.limit !== 'memory';
  let texts: MessageTexts | undefined;
  return {
    ...explained,
    result,
    story: keyEvents,
    report:
      reportBuilder &&
      stepLog &&
      ((replayCommand, onProgress) =>
        reportBuilder.build({
          result,
          metrics,
          chaos: facts,
          judgement: verdict.judgement,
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
              groups,
              workSources: metrics.workSources,
              classifyGroup: (group) => classifyGroup(group, result.messages),
            },
          )),
          endUs: facts.endUs,
          replayCommand,
          version,
        })),
  };
}

function collectResultParts(
  facts: SettledFacts,
  verdict: DescribedVerdict,
  { timeline, handlerLog }: AnswerListeners,
  isChanged: boolean,
): ResultParts {
  return {
    ...facts,
    ...verdict,
    scenario: facts.performedScenario,
    observation: facts.atEnd ?? facts.observations.at(-1) ?? NOTHING_SEEN,
    unsent: describeUnsent(facts.scenario.workloads, facts.metrics.byWorkload),
    exercised: facts.coverage.exercised(),
    timeline,
    handlerLog,
    isChanged,
  };
}

/** What such a run lacks is absent and not empty, so that a reader fails instead of finding nothing wrong. */
function toUnexplainedRun(result: UnexplainedResult): AnsweredRun {
  return { result, report: null } as AnsweredRun;
}

/** The run with its problems and their causes. */
function explainRun({ causes, explainer }: SettledFacts, parts: ResultParts): AnsweredRun {
  const { result, problems } = buildRunResult(parts);
  const described = new Map(causes.map((cause) => [cause, describeCause(cause)]));
  return {
    result,
    verdictSentence: result.answer.sentence,
    causeSentences: [...described.values()].map(({ sentence }) => sentence),
    causes: [...described.values()],
    problems: problems.map(({ evidence, ...problem }) => ({
      ...problem,
      evidence: {
        ...evidence,
        waitCauses: evidence.waitCauses.map((waitCause) => ({
          ...describeFoundWaitCause(waitCause),
          reasonKind: waitCause.reason?.kind,
        })),
        causes: evidence.causes.map((cause) => described.get(cause)!),
      },
    })),
    faults: explainer.listFaults().map(describeLink),
    story: [],
    report: null,
  };
}

/** Adds the lanes and the final state, which the first screen draws beside the answer. */
function drawResult(facts: SettledFacts, result: RunResult, { traffic }: Ledger): RunResult {
  const atEnd = listFinalConditions(result, facts);
  const answer = { ...result.answer, ...(atEnd.length > 0 && { at_end: atEnd }) };
  return { ...result, answer, lanes: buildRunLanes(facts, facts.metrics, result, traffic) };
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
  rerun: RunAnswerOptions['rerun'] | null,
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
