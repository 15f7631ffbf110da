/** Puts the result of a run together, from the stages before. */
import type { Observation } from '../../world/records/observation.ts';
import type { LateBacklog, UnsettledEnd } from '../../world/records/pending-change.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { divideWaitCauses, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import type { Scenario, FieldValue } from '../../scenario/model.ts';
import { countExpectations, type Judgement } from '../../analysis/checks/expectations.ts';
import type { FoundProblem } from '../../analysis/problems/problem.ts';
import type { Explainer } from '../../analysis/causes/chain/explainer.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { judgeSeeds } from '../../analysis/checks/judge-seeds.ts';
import { isLoss } from '../../analysis/result/headlines.ts';
import type { Note } from '../../analysis/notes/note.ts';
import { type HeadlineEffect, isReason } from '../../analysis/setup-notes/explained-outcomes.ts';
import { getQueueLeader } from '../../analysis/facts/messages/queue-end.ts';
import type {
  Failure,
  FastForwardSummary,
  HeadlineKind,
  QueueView,
  RunResult,
  Scalar,
  Verdict,
  Headline,
} from '../../analysis/result/result.ts';
import type { Timeline } from '../../analysis/checks/timeline.ts';
import { listLoopCaveats } from '../caveats/loop-caveat.ts';
import { describeHealedFailures, listLuckCaveats } from '../caveats/luck-caveats.ts';
import { listFrameworkCaveats } from '../caveats/framework-caveats.ts';
import { listRecoveryAssumptions, listSourceCaveats } from '../caveats/library-caveats.ts';
import type { MetQuestion } from '../../catalog/clients/handling-questions.ts';
import { answerProblems } from './answer-problems.ts';
import { addFailureCauses } from '../words/main-cause.ts';
import { listServiceEffects } from './service-effects.ts';
import {
  listIgnoredSettingsCaveats,
  listNewFeatureCaveats,
  listPluginCaveats,
} from '../caveats/ignored-settings.ts';
import { listGapCaveats } from '../caveats/known-gaps.ts';
import { describeUnsettled } from '../caveats/unsettled-caveat.ts';
import { listResourceCaveats } from '../caveats/resource-caveats.ts';
import {
  listKnownBugCaveats,
  listScenarioVersionCaveats,
  type VersionFacts,
  describeOldRelease,
} from '../caveats/version-caveats.ts';
import type { TracedCause } from '../../analysis/causes/chain/cause-list.ts';
import { listFastForwardCaveats } from '../words/fast-forward.ts';
import { summariseNote } from '../notes/note-texts.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { measureLedger } from '../../analysis/checks/evidence.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import { maskSetting } from '../../scenario/redaction/passwords.ts';
import { listExercisedRules } from '../../analysis/facts/gather-facts.ts';
import { measureLongestWait } from '../../analysis/result/waits.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { listStepCaveats } from '../caveats/step-caveats.ts';
import { findRelease, listSeries, listSeriesAssumptions } from '../../scenario/series.ts';
import { markAsLimits, type RunCaveat } from '../caveats/run-caveat.ts';
import { weighLateness } from '../../analysis/causes/waits/service-waits.ts';
import { findCheckedDamage } from '../../analysis/problems/checked-damage.ts';
import type { BrokenOff } from '../../analysis/result/broken-off.ts';
import { findWorstShortage } from './shortages.ts';
import { explainUnroutable, traceOutage } from './trace-run-wide.ts';
import { describeDivision } from '../clauses/wait-endings.ts';
import { describeLink, describeTracedProblem } from '../clauses/describe-chain.ts';
import { describeFoundWaitCause } from '../clauses/describe-wait-cause.ts';
import { describeUnboundKey } from '../notes/unbound-key.ts';
import type { WordedResult } from '../../analysis/result/dialects.ts';
import type { KnownGap } from '../../analysis/notes/known-gap.ts';
import { listFailingProbes } from '../../scenario/predictions/probes.ts';
import { isUncompared } from '../../catalog/versions/old-releases/releases.ts';

export interface ResultParts {
  readonly scenario: Pick<
    Scenario,
    | 'name'
    | 'matrix'
    | 'expect'
    | 'workloads'
    | 'topology'
    | 'statedRelease'
    | 'assumed'
    | 'bootCaveats'
    | 'lacking'
    | 'warnings'
    | 'pluginParts'
    | 'netTicktimeUs'
    | 'stopsAt'
  > &
    VersionFacts;
  readonly seed: number;
  readonly metrics: LedgerMetrics;
  /** The causes, the worst first. */
  readonly causes: readonly TracedCause[];
  readonly explainer?: Explainer;
  readonly timeline: Timeline;
  readonly observation: Observation;
  readonly judgement: Judgement;
  readonly proof: RunResult['proof'];
  readonly steps?: readonly PerformedStep[];
  readonly stepOutcomes?: RunResult['steps'];
  /** Failures that are not expectations: an `after` that never came, the limit that was reached. */
  readonly moreFailures: readonly Failure[];
  /** The limit that ended the run; null if there is none. */
  readonly brokenOff: BrokenOff | null;
  /** The run differs from the experiment for which its expectations were written. */
  readonly isChanged: boolean;
  /** Sentences about publishers that had not sent all their messages, one for each. */
  readonly unsent: readonly string[];
  readonly notes: readonly Note[];
  readonly knownGaps?: readonly KnownGap[];
  /** The virtual time up to the drain. */
  readonly durationUs: number;
  /** What was still changing at that time. */
  readonly unsettled?: UnsettledEnd | null;
  readonly lateBacklog?: LateBacklog | null;
  /** Indices of the rules that decided something in the run, from its coverage. */
  readonly exercised: readonly number[];
  readonly traceHash: string;
  readonly fastForward?: FastForwardSummary | undefined;
  readonly resources?: RunResult['resources'];
  readonly assumedTimeouts?: RunResult['assumed_timeouts'];
  readonly metQuestions?: readonly MetQuestion[];
  readonly handlerLog?: RunResult['handler_log'];
}

const SURVIVAL_CAVEAT =
  'This run has only the written steps. The faults of "survives" are runs of their own.';

/** The answer lists at most this many faults, because a link can flap thousands of times. */
const FAULTS_MAX = 100;

/** The part of a result that needs no cause to be traced. */
export type UnexplainedResult = Omit<RunResult, 'answer' | 'headline' | 'notes'> &
  Pick<LedgerMetrics, 'services'>;

export function measureResult(parts: ResultParts): UnexplainedResult {
  const { scenario, metrics, observation, judgement } = parts;
  const failures = listFailures(judgement.failures, parts);
  const verdict = decideVerdict(parts.brokenOff !== null, failures);
  const protocols = listPublisherProtocols(parts);
  const hasSurvival = scenario.expect?.survival !== undefined;
  const ofSeeds = judgeSeeds(scenario.expect, [judgement]).length + Number(hasSurvival);
  const { waitCauses, waits } = metrics;
  const scorecard = measureLedger(metrics, observation, verdict, protocols);
  const services = weighLateness(metrics.services, judgement.checked);
  const usedRules = listExercisedRules(getVersion(scenario.rabbitmq).name, parts.exercised, metrics.causes);
  return {
    scenario: scenario.name,
    rabbitmq: getVersion(scenario.rabbitmq).name,
    ...describeOldRelease(scenario, observation, parts.explainer?.history),
    seed: parts.seed,
    matrix: Object.fromEntries(
      Object.entries(scenario.matrix).map(([path, value]) => [
        path,
        toScalar(maskSetting(`matrix.${path}`, value)),
      ]),
    ),
    verdict,
    failures,
    expectations: countExpectations(verdict, judgement, parts.moreFailures.length, ofSeeds),
    scorecard,
    proof: parts.proof,
    ...(parts.stepOutcomes && { steps: parts.stepOutcomes }),
    duration: parts.durationUs / 1_000_000,
    ...(parts.unsettled && { unsettled: parts.unsettled }),
    work: metrics.work,
    services,
    messages: { ...metrics.messages },
    series: metrics.series,
    breakdown: metrics.breakdown,
    ...(parts.handlerLog?.[0] && { handler_log: parts.handlerLog }),
    ...(parts.fastForward && { fast_forward: parts.fastForward }),
    ...(parts.resources && { resources: parts.resources }),
    ...(metrics.atStake && { at_stake: metrics.atStake }),
    availability: metrics.availability,
    waits,
    ...(metrics.deliveryPause && { delivery_pause: metrics.deliveryPause }),
    ...(metrics.outboxWaits.length > 0 && { outbox_waits: metrics.outboxWaits }),
    ...(metrics.clients && { clients: metrics.clients }),
    ...(parts.assumedTimeouts?.[0] !== undefined && { assumed_timeouts: parts.assumedTimeouts }),
    ...protocols,
    by_workload: keyByName(metrics.byWorkload),
    by_queue: keyByName(metrics.byQueue),
    causes: metrics.causes,
    unroutable: metrics.unroutable,
    ...divideWaitCauses(waitCauses.map(describeFoundWaitCause)),
    members: observation.members,
    running: observation.running,
    nodes: observation.nodes,
    queues: observation.queues,
    views: findDifferingViews(observation),
    timeline: parts.timeline.toJson(),
    rules: usedRules,
    trace_hash: parts.traceHash,
  };
}

/** The result, and the problems from which its answer is made. */
export function buildRunResult(parts: ResultParts): {
  readonly result: RunResult;
  readonly problems: readonly FoundProblem[];
} {
  const { scenario, metrics, observation, judgement } = parts;
  const measured = measureResult(parts);
  const { failures, scorecard, services, rules: usedRules } = measured;
  const protocols = listPublisherProtocols(parts);
  const { waits } = metrics;
  const checked = parts.isChanged ? [] : judgement.checked;
  const stopsUs = scenario.workloads.map((each) => (each.kind === 'publish' ? (each.stopUs ?? Infinity) : 0));
  const { explainer, causes, resources } = parts;
  const tracing = { ...metrics, services, causes, explainer };
  const ofShortages = resources && { scenario, resources, shortages: metrics.shortages ?? [] };
  const divider = explainer?.createWaitDivider(metrics);
  const faults =
    explainer
      ?.listFaults()
      .map(describeLink)
      .map(({ fault, text }) => ({ ...fault!, text })) ?? [];
  const describeRun = ({ kind }: Headline, groups: readonly JobGroup[]) => {
    const effect = describeEffect(kind, metrics, groups);
    const notes = parts.notes.map((note) =>
      summariseNote(note, isReason(note, effect), findRelease(scenario)),
    );
    return {
      notes,
      caveats: scenario.stopsAt === undefined ? listCaveats(parts, kind, usedRules) : [],
    };
  };
  const { problems, headline, notes, answer } = answerProblems(
    {
      ...tracing,
      ...protocols,
      scorecard,
      divideWait: (service) => {
        const division = divider?.trace(service);
        return division && describeDivision(division);
      },
      findRecurrence: (service) => divider?.findRecurrence(service),
      listFurtherWaits: (service) =>
        divider
          ?.listFurther(service)
          .map((each) => ({ ...each, division: describeDivision(each.division) })) ?? [],
      faults,
      brokenOff: parts.brokenOff,
      boundExchanges: new Set(
        scenario.topology.bindings.map(({ vhost, source }) => formatDisplayName(vhost, source)),
      ),
      durationUs: parts.durationUs,
      lateBacklog: parts.lateBacklog,
      publishingUs: Math.min(parts.durationUs, Math.max(0, ...stopsUs) || Infinity),
      checked: judgement.checked,
      judged: checked,
      checkedDamage: findCheckedDamage(checked, metrics),
      shortage: ofShortages && findWorstShortage(ofShortages),
      ofShortages,
      outage: scorecard.outage,
      traceOutage: () => {
        const traced = traceOutage({ waits, scorecard, duration: parts.durationUs / 1_000_000 }, tracing);
        return traced && describeTracedProblem(traced);
      },
      explainUnroutable: () =>
        explainUnroutable(tracing, explainer && describeUnboundKey(explainer.scenario)),
      records: explainer && { scenario: explainer.scenario, damage: { ...tracing, explainer } },
      serviceEffects: parts.explainer
        ? listServiceEffects({
            history: parts.explainer.history,
            observation,
            workloads: scenario.workloads,
            byWorkload: metrics.byWorkload,
            endUs: parts.durationUs,
            words: findPublisherWords(protocols),
            confirmLatencyP99: metrics.availability.confirm_latency_p99 ?? 0,
            outboxWaits: metrics.outboxWaits,
            longestWait: measureLongestWait(metrics),
          })
        : [],
      assumed: scenario.assumed,
      // That an old release runs on a later model qualifies every result, and not only one that looks safe.
      seriesAssumptions: listSeriesAssumptions(listSeries(scenario).filter((each) => !isUncompared(each))),
      chaos: scenario.chaos,
      steps: parts.steps ?? [],
      stepCaveats: listStepCaveats(scenario, parts.steps),
      rabbitmq: scenario.rabbitmq,
      hasClients: metrics.byWorkload.size > 0,
    },
    describeRun,
  );
  const result: RunResult = {
    answer: {
      ...answer,
      faults: faults.slice(0, FAULTS_MAX),
    },
    ...measured,
    failures: judgement.checked.some(({ impliedBy }) => impliedBy)
      ? listFailures(addFailureCauses(judgement.failures, answer), parts)
      : failures,
    headline,
    notes,
  };
  return { result, problems };
}

function listCaveats(
  parts: ResultParts,
  kind: HeadlineKind,
  usedRules: readonly string[],
): readonly RunCaveat[] {
  const { scenario, metrics, observation } = parts;
  return [
    ...(scenario.expect?.survival ? [SURVIVAL_CAVEAT] : []),
    ...describeUnsettled(parts.unsettled, parts.durationUs),
    ...(scenario.lacking ?? []),
    ...listScenarioVersionCaveats(scenario, usedRules),
    ...markAsLimits(
      `known bugs of ${findRelease(scenario)}`,
      listKnownBugCaveats(scenario, observation, parts.explainer?.history),
    ),
    ...(scenario.bootCaveats ?? []),
    ...listPluginCaveats(scenario),
    ...listNewFeatureCaveats(scenario),
    ...markAsLimits('settings that are not modelled', listIgnoredSettingsCaveats(scenario)),
    ...listSourceCaveats(scenario.workloads, parts.metQuestions),
    ...markAsLimits('parts of the client framework', listFrameworkCaveats(scenario)),
    ...markAsLimits(
      'whether your own code reconnects',
      parts.explainer ? listRecoveryAssumptions(scenario.workloads, parts.explainer) : [],
    ),
    ...listFailingProbes(scenario),
    ...listGapCaveats(parts.knownGaps ?? []),
    ...parts.unsent,
    ...listTimingCaveats(parts, kind),
    ...describeHealedFailures(scenario.workloads, metrics.byWorkload),
    ...listResourceCaveats(scenario, parts.resources),
    ...listLoopCaveats(parts.explainer?.history.computedRedeliveries ?? 0),
    ...markAsLimits('single messages during fast-forward', listFastForwardCaveats(parts.fastForward)),
  ];
}

/** Only the journal knows the protocols of real clients. */
function listPublisherProtocols({ scenario, metrics, explainer }: ResultParts): WordedResult {
  const written = new Map(scenario.workloads.map(({ name, protocol }) => [name, protocol]));
  const protocols = [...metrics.byWorkload].flatMap(([name, { published }]) => {
    const protocol = written.get(name) ?? explainer?.history.protocols.of(name);
    return published > 0 ? [[name, protocol?.name ?? 'amqp091'] as const] : [];
  });
  const isMixed = protocols.some(([, protocol]) => protocol !== 'amqp091');
  return isMixed ? { publisher_protocols: Object.fromEntries(protocols) } : {};
}

/** A run that has lost messages, or has not ended, needs no warning that it could. */
function listTimingCaveats({ scenario, metrics }: ResultParts, kind: HeadlineKind): readonly RunCaveat[] {
  if (isLoss(kind) || kind === 'undecided') return [];
  return listLuckCaveats({
    scenario,
    // While a split-brain lasts, no side has been kept.
    atStake: metrics.waitCauses.some((waitCause) => waitCause.kind === 'cluster_split')
      ? []
      : metrics.atStake,
  });
}

function describeEffect(
  kind: HeadlineKind,
  { waitCauses, groups }: Pick<LedgerMetrics, 'waitCauses' | 'groups'>,
  jobs: readonly JobGroup[],
): HeadlineEffect {
  const ofJobs = { jobReason: jobs[0]?.reason, publishers: jobs.flatMap(({ publishers }) => publishers) };
  const waitCause = waitCauses.find((each) => each.kind === kind);
  if (waitCause !== undefined) {
    const { queues, hazard, reason } = waitCause;
    return {
      kind,
      queues,
      clients: listWaitingWorkloads(waitCause),
      hazard,
      reason: reason?.kind ?? null,
      ...ofJobs,
    };
  }
  // The queue of jobs that were set aside is not used, because it is not the one that gave them up.
  const home = ofJobs.jobReason === 'set_aside' ? undefined : jobs[0]?.queue;
  const worst = home ?? (isLoss(kind) ? groups[0]?.queue : undefined);
  const queues = worst === undefined || worst === '' ? [] : [worst];
  return { kind, queues, clients: [], reason: null, ...ofJobs };
}

function listFailures(ofChecks: readonly Failure[], { moreFailures }: ResultParts): readonly Failure[] {
  return [...ofChecks, ...moreFailures].toSorted((a, b) => a.line - b.line);
}

function decideVerdict(isBrokenOff: boolean, failures: readonly Failure[]): Verdict {
  if (isBrokenOff) return 'unknown';
  return failures.length === 0 ? 'passed' : 'failed';
}

function keyByName(metrics: ReadonlyMap<string, object>): Record<string, Record<string, number>> {
  return Object.fromEntries([...metrics].map(([name, set]) => [name, keepMeasured(set)]));
}

/** The metrics that have a value. */
function keepMeasured(metrics: object): Record<string, number> {
  return Object.fromEntries(Object.entries(metrics).filter(([, value]) => typeof value === 'number'));
}

/** Views of queues for which nodes disagree about the leader or the state. */
function findDifferingViews({ seenBy }: Observation): Record<string, Record<string, QueueView>> {
  const all = new Map<string, Set<string>>();
  for (const queues of Object.values(seenBy)) {
    for (const [name, queue] of Object.entries(queues)) {
      getOrInsert(all, name, () => new Set()).add(`${getQueueLeader(queue)} ${queue.state}`);
    }
  }
  const views = Object.entries(seenBy).flatMap(([node, queues]) => {
    const differing = Object.entries(queues)
      .filter(([name]) => all.get(name)!.size > 1)
      .map(([name, queue]) => [name, { master: getQueueLeader(queue), state: queue.state }] as const);
    return differing.length === 0 ? [] : [[node, Object.fromEntries(differing)] as const];
  });
  return Object.fromEntries(views);
}

function toScalar(value: FieldValue): Scalar {
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : value;
}
