/** Rehearses an upgrade strategy in the simulator, and keeps the numbers that an operator compares. */
import { computeSettledUs } from '../../commands/find/index.ts';
import { defineProbe } from '../../runner/probe.ts';
import { stageProcedure, type StagedProcedure } from '../adapters/procedures/stage-procedure.ts';
import { formatDraft } from '../../fixes/edits/draft.ts';
import { measureUptimes, type NodeUptime } from '../adapters/measurements/node-uptimes.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import type { RunResult, Rating } from '../../analysis/result/result.ts';
import type { JobGroup, JobReason, WorkCounts } from '../../analysis/result/work.ts';
import { listCauses } from '../../analysis/problems/problem.ts';
import { findSharedQueue, listLongestWaits, measureSeconds } from '../../analysis/result/waits.ts';
import { listWaitCauses, getPeriod } from '../../analysis/result/wait-cause.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findTemporaryQueues } from '../../scenario/workload-clients.ts';
import { DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import { measureDowntimeSeconds, type ServicePeriod, collectServicePeriods } from './service-periods.ts';
import { listVersionChanges, toProcedure, findStep } from './steps.ts';
import type { UpgradeStrategy } from './strategies.ts';
import {
  countDamage,
  type DamageCounts,
  listAffectedJobs,
  listLeftBehind,
  needsControlRun,
} from './affected-jobs.ts';
import { SECOND_US } from '../../time.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';
import { nameHeadline } from '../../output/words/headline-kinds.ts';

export interface RehearsedWait {
  readonly name: string;
  /** Present if the client shares the wait with the other consumers of this queue. */
  readonly queue?: string;
  /** Seconds without a confirm, or without a message. */
  readonly seconds: number;
}

/** The result of a trial. Its fields are part of the output of `--json`. */
export interface Rehearsal {
  readonly kind: UpgradeStrategy['kind'];
  readonly name: string;
  /** The strategy as it reads after "upgrade", such as `node by node`. */
  readonly how: string;
  /**
   * True if all nodes started, all queues and clients work at the end, and no confirmed message is lost, dropped or
   * parked.
   */
  readonly works: boolean;
  /** True if a blocker rules the strategy out. It is then never recommended. */
  readonly forbidden: boolean;
  /** The step that failed, from 1; null if no step failed. */
  readonly failed_step: number | null;
  readonly headline: { readonly kind: HeadlineName; readonly gravity: Rating; readonly sentence: string };
  /** The figures by which strategies are ranked. */
  readonly scorecard: Scorecard;
  /** Worst first. */
  readonly causes: readonly string[];
  /** Why it happened, without numbers; empty if nothing went wrong. */
  readonly why: string;
  /**
   * Messages that are gone, unreachable or left in a cluster that is shut down, or were published without ever being
   * confirmed or processed.
   */
  readonly lost: number;
  /** The part of `lost` that was in exclusive or auto-delete queues, which no strategy can save. */
  readonly lost_with_clients: number;
  /** Why most of the lost messages were lost, without numbers; empty if none was. */
  readonly lost_because: string;
  readonly confirmed_lost: number;
  readonly unconfirmed_lost: number;
  /** Messages that were processed more than once. */
  readonly duplicated: number;
  /** Healthy messages that ended in a queue that nobody consumes. */
  readonly parked: number;
  /** Messages that the upgrade kept from being processed in other ways, such as `never sent`. */
  readonly other_damage: DamageCounts;
  /** Messages that suffer about as often without an upgrade. */
  readonly usual_damage: DamageCounts;
  /** The jobs of the whole run, including those that suffer without an upgrade, too. */
  readonly work: WorkCounts;
  /** Names of the queues that are mirrored today and have no replica at the end. */
  readonly without_replica: readonly string[];
  /** Client that waited longest; null if no client waited for a second. */
  readonly longest_wait: RehearsedWait | null;
  /** True if a client waits without end. */
  readonly waits_for_ever: boolean;
  /** The longest downtime of each node in seconds; empty if the strategy replaces the nodes. */
  readonly away: { readonly [node: string]: number };
  /** The times for which each node served, with its version. */
  readonly served: { readonly [node: string]: readonly ServicePeriod[] };
  /** The end of the last step, in seconds. */
  readonly over: number;
  /** Nodes that did not start in their version, with the last words of their boot. */
  readonly refused: { readonly [node: string]: string };
  /** Until when a rollback is possible; null for mistakes. */
  readonly way_back: string | null;
  /** What to do instead of the mistake; empty for strategies. */
  readonly instead: string;
  /** Text of a scenario file that repeats the trial. */
  readonly scenario: string;
}

const MISSING_REASONS: ReadonlySet<JobReason> = new Set(['unreachable', 'nacked', 'unconfirmed']);

/** A strategy as a scenario. */
interface PreparedRehearsal extends StagedProcedure {
  readonly baseline: Scenario;
  readonly strategy: UpgradeStrategy;
  /** The baseline, or the strategy's own cluster. */
  readonly cluster: Scenario;
  /** The start of the first step, and the end of the last. */
  readonly beginsUs: number;
  readonly overUs: number;
}

export const rehearsalProbe = defineProbe<UpgradeStrategy, Rehearsal>(
  'upgrade trial',
  async (baseline, strategy, context) => {
    const trial = prepareRehearsal(baseline, strategy);
    const { run, uptimes } = await measureUptimes(context, trial.scenario);
    const control = needsControlRun(run.result) ? await context.simulate(trial.control) : null;
    return measureRehearsal(trial, run, uptimes, control?.result ?? null);
  },
);

/** `baseline` is the cluster on its old version, without faults or expectations. */
export function prepareRehearsal(baseline: Scenario, strategy: UpgradeStrategy): PreparedRehearsal {
  const { steps, cluster = baseline, unmigrated = baseline } = strategy;
  const procedure = toProcedure(steps);
  const beginsUs = computeSettledUs(baseline);
  const overUs = beginsUs + procedure.lastsUs;
  const staged = stageProcedure(cluster, procedure, beginsUs);
  // What a migration, a new node or a second cluster breaks must not pass for the cluster's usual behaviour.
  const { control } = stageProcedure(unmigrated, { ...procedure, steps: [] }, beginsUs);
  return { ...staged, control, baseline, strategy, cluster, beginsUs, overUs };
}

export function measureRehearsal(
  { baseline, strategy, cluster, draft, beginsUs, overUs }: PreparedRehearsal,
  { result, problems, causeSentences }: ScenarioRun,
  uptimes: readonly NodeUptime[],
  control: RunResult | null = null,
): Rehearsal {
  const { kind, name, how, steps, rollback, instead } = strategy;
  const nodes = cluster.nodes.map((node) => node.name);
  const refusals = uptimes
    .flatMap(({ bootFailure }) => bootFailure ?? [])
    .toSorted((a, b) => a.timeUs - b.timeUs);
  const { messages, headline, answer, duration } = result;
  const {
    by_consumer: _byConsumer,
    groups: _groups,
    series: _series,
    end_to_end: _stages,
    acknowledged_early: _early,
    time_to_drain: _drain,
    ...work
  } = result.work;
  const leftBehind = listLeftBehind(result, strategy.emptied ?? []);
  const affected = listAffectedJobs(result, control).filter((group) => !leftBehind.includes(group));
  const count = (groups: readonly JobGroup[]): number =>
    groups.reduce((sum, group) => sum + group.messages, 0);
  const missing = [
    ...leftBehind,
    ...affected.filter(({ state, reason }) => state === 'gone' || MISSING_REASONS.has(reason)),
  ];
  const parked = affected.filter(({ state }) => state === 'parked');
  const duplicated = affected.filter(({ state }) => state === 'processed_repeatedly');
  const losses = listCauses(problems).filter(({ outcome }) => outcome === 'lost');
  const temporary = findTemporaryQueues(cluster.workloads);
  // Jobs that reached no queue have none to judge by, but their causes name the queue that was missing.
  const isOnlyTemporary =
    losses.length > 0 && losses.every(({ queues }) => queues.every((queue) => temporary.has(queue)));
  const endsWithClient = ({ queue, state }: JobGroup): boolean =>
    state === 'gone' && (queue === '' ? isOnlyTemporary : temporary.has(queue));
  const failedUs =
    refusals[0]?.timeUs ?? findStalledSinceUs(result, beginsUs) ?? findUnfinishedUs(affected, beginsUs);
  return {
    kind,
    name,
    how,
    works:
      failedUs === null &&
      leftBehind.length === 0 &&
      parked.length === 0 &&
      missing.every((group) => !group.confirmed || endsWithClient(group)),
    forbidden: strategy.isForbidden === true,
    failed_step: failedUs === null ? null : findStep(steps, failedUs - beginsUs),
    headline: { kind: nameHeadline(headline), gravity: headline.gravity, sentence: answer.sentence },
    scorecard: result.scorecard,
    causes: causeSentences,
    why: answer.why,
    lost: count(missing),
    lost_with_clients: count(missing.filter(endsWithClient)),
    lost_because: leftBehind.length > 0 ? 'Messages stay behind in the old cluster' : (losses[0]?.text ?? ''),
    confirmed_lost: messages.confirmed_lost,
    unconfirmed_lost: messages.unconfirmed_lost,
    duplicated: count(duplicated),
    parked: count(parked),
    other_damage: countDamage(
      affected.filter((group) => ![...missing, ...parked, ...duplicated].includes(group)),
      result,
    ),
    usual_damage: countDamage(
      result.work.groups.filter((group) => !affected.includes(group) && !leftBehind.includes(group)),
      result,
    ),
    work,
    without_replica: strategy.withoutReplica,
    longest_wait: findLongestClientWait(result),
    waits_for_ever: result.scorecard.outage.end === 'never',
    // Nodes that come and go by plan are not away.
    away:
      cluster.nodes.length === baseline.nodes.length
        ? measureDowntimeSeconds(uptimes, duration * SECOND_US)
        : {},
    served: collectServicePeriods(
      uptimes,
      listNodeVersions(cluster),
      listVersionChanges(steps, nodes, beginsUs),
      overUs,
    ),
    over: overUs / SECOND_US,
    refused: Object.fromEntries(refusals.map(({ node, text }) => [node, text])),
    way_back: rollback,
    instead,
    scenario: redactScenarioText(
      formatDraft({
        name: `upgrade-${name}`,
        description: `Upgrade rehearsal: ${how}.`,
        seed: cluster.seed,
        ...draft,
      }),
    ),
  };
}

function listNodeVersions({ nodes, rabbitmq = DEFAULT_VERSION }: Scenario) {
  return nodes.map(({ name, rabbitmq: own = rabbitmq }) => ({ name, rabbitmq: own }));
}

/** When the first permanent stall began; null if there is none. Stalls from before `beginsUs` are not the upgrade's. */
function findStalledSinceUs(result: RunResult, beginsUs: number): number | null {
  const since = listWaitCauses(result)
    .map(getPeriod)
    .flatMap(({ from, until }) => (until === null ? [from * SECOND_US] : []))
    .filter((us) => us >= beginsUs);
  return since.length === 0 ? null : Math.min(...since);
}

/** When the first job got stuck for good; null if none did. Backlogs from before `beginsUs` are not the upgrade's. */
function findUnfinishedUs(affected: readonly JobGroup[], beginsUs: number): number | null {
  const since = affected
    .filter(({ state, reason }) => state === 'waiting' && reason !== 'unreachable' && reason !== 'unattended')
    .map(({ from }) => from * SECOND_US)
    .filter((us) => us >= beginsUs);
  return since.length === 0 ? null : Math.min(...since);
}

function findLongestClientWait(result: RunResult): RehearsedWait | null {
  const waits = listLongestWaits(result).map((wait) => {
    const queue = findSharedQueue(wait);
    const seconds = roundToThousandths(measureSeconds(wait));
    return { name: wait.clients[0]!, ...(queue !== undefined && { queue }), seconds };
  });
  return waits.toSorted((a, b) => b.seconds - a.seconds)[0] ?? null;
}

function roundToThousandths(seconds: number): number {
  return Math.round(seconds * 1_000) / 1_000;
}
