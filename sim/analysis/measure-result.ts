/** Puts the figures and the verdict of a run together, from the stages before. It traces no cause. */
import { hashText } from '../kernel/digest.ts';
import type { Observation } from '../world/records/observation.ts';
import type { UnsettledEnd } from '../world/records/pending-change.ts';
import { getVersion } from '../catalog/versions/versions.ts';
import { divideWaitCauses } from './result/wait-cause.ts';
import type { Scenario, FieldValue } from '../scenario/model.ts';
import { countExpectations, type JudgedRun, toFailureFacts } from './checks/expectations.ts';
import type { Explainer } from './causes/chain/explainer.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { LedgerMetrics } from './causes/ledger.ts';
import { judgeSeeds } from './checks/judge-seeds.ts';
import { getQueueLeader } from './facts/messages/queue-end.ts';
import type { FastForwardSummary, QueueView, AnalysedResult, Scalar, FailureFacts } from './result/result.ts';
import type { Timeline } from './checks/timeline.ts';
import { measureLedger } from './checks/evidence.ts';
import { maskSetting } from '../scenario/redaction/passwords.ts';
import { listExercisedRules } from './facts/gather-facts.ts';
import { weighLateness } from './causes/waits/service-waits.ts';
import type { BrokenOff } from './result/broken-off.ts';
import { decideVerdict } from './result/check-verdict.ts';
import type { WordedResult } from './result/dialects.ts';
import type { OtherFailure, RunVerdict } from './reach-verdict.ts';
import { toMeasuredWaitCause } from './causes/waits/wait-causes.ts';
import type { JudgedStep } from './setup-notes/step-outcomes.ts';
import type { StepOutcome } from './result/step-outcome.ts';
import { describeStep } from '../scenario/chaos/step-text.ts';
import { findRelease } from '../scenario/series.ts';
import { isOldRelease } from '../catalog/versions/old-releases/releases.ts';
import { identifyCheck } from './checks/judged-check.ts';
import type { FoundGap } from './notes/found-gap.ts';

export interface ResultParts {
  readonly scenario: Pick<
    Scenario,
    'name' | 'matrix' | 'expect' | 'workloads' | 'rabbitmq' | 'statedRelease'
  >;
  readonly seed: number;
  readonly metrics: LedgerMetrics;
  readonly explainer?: Explainer;
  readonly timeline: Timeline;
  readonly observation: Observation;
  readonly judgement: JudgedRun;
  readonly proof: RunVerdict['proof'];
  readonly stepOutcomes?: RunVerdict['stepOutcomes'];
  readonly moreFailures: readonly OtherFailure[];
  /** The limit that ended the run; null if there is none. */
  readonly brokenOff: BrokenOff | null;
  /** The virtual time up to the drain. */
  readonly durationUs: number;
  /** What was still changing at that time. */
  readonly unsettled?: UnsettledEnd | null;
  /** Indices of the rules that decided something in the run, from its coverage. */
  readonly exercised: readonly number[];
  readonly traceHash: string;
  readonly fastForward?: FastForwardSummary | undefined;
  readonly resources?: AnalysedResult['resources'];
  readonly assumedTimeouts?: AnalysedResult['assumed_timeouts'];
  readonly handlerLog?: AnalysedResult['handler_log'];
}

/** The part of a result that needs no cause to be traced. */
export type UnexplainedResult = Omit<AnalysedResult, 'diagnosis' | 'headline' | 'notes'> &
  Pick<LedgerMetrics, 'services'>;

export function measureResult(parts: ResultParts): UnexplainedResult {
  const { scenario, metrics, observation, judgement } = parts;
  const keyed = listFailures(parts);
  const failures = keyed.map(({ failure }) => failure);
  const release = findRelease(scenario);
  const verdict = parts.brokenOff === null ? decideVerdict(failures) : 'unknown';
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
    ...(isOldRelease(release) && { release }),
    seed: parts.seed,
    matrix: Object.fromEntries(
      Object.entries(scenario.matrix).map(([path, value]) => [
        path,
        toScalar(maskSetting(`matrix.${path}`, value)),
      ]),
    ),
    verdict,
    failures,
    failure_keys: keyed.map(({ key }) => key),
    expectations: countExpectations(verdict, judgement, parts.moreFailures.length, ofSeeds),
    scorecard,
    proof: { ...parts.proof, gaps: parts.proof.gaps.map(omitStatement) },
    ...(parts.stepOutcomes && {
      steps: parts.stepOutcomes.map(toStepOutcome),
      step_keys: parts.stepOutcomes.map(identifyStep),
    }),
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
    ...divideWaitCauses(waitCauses.map(toMeasuredWaitCause)),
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

function listFailures({
  judgement,
  moreFailures,
}: ResultParts): readonly { failure: FailureFacts; key: string }[] {
  const ofChecks = judgement.checked
    .filter(({ held }) => !held)
    .map((check) => ({
      failure: toFailureFacts(check),
      key: identifyCheck(check),
    }));
  const others = moreFailures.map((each) => ({
    failure: locateOtherFailure(each),
    key: identifyOtherFailure(each),
  }));
  return [...ofChecks, ...others].toSorted((a, b) => a.failure.line - b.failure.line);
}

function identifyOtherFailure(failure: OtherFailure): string {
  if (failure.kind === 'limit') return failure.kind;
  const { line, action } = failure.kind === 'skipped' ? failure.step.row : failure.row;
  return [failure.kind, line, action.verb].join();
}

function locateOtherFailure(failure: OtherFailure): FailureFacts {
  switch (failure.kind) {
    case 'limit':
      return { line: failure.line, limit: failure.brokenOff.limit };
    case 'never_started':
      return { line: failure.row.line };
    case 'skipped':
      return { line: failure.step.row.line, step_skipped: true };
  }
}

/** A step goes by the name that the scenario language gives it. */
function toStepOutcome({ line, time, action, ...outcome }: JudgedStep): StepOutcome {
  return { line, time, step: describeStep(action, null).shown.began, ...outcome };
}

/** The action is hashed, because a command can hold a password. */
function identifyStep({ line, action }: JudgedStep): string {
  const withoutLengths = JSON.stringify(action, (key, value: unknown) =>
    key.endsWith('Us') ? undefined : value,
  );
  return `${line} ${hashText(withoutLengths)}`;
}

function omitStatement(found: FoundGap): Omit<FoundGap, 'statement'> {
  const { statement: _statement, ...gap } = found;
  return gap;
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
