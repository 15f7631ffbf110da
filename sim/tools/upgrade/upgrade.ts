/** Plans an upgrade and rehearses it. */
import { type FeatureOptions, runFeature } from '../../runner/runner.ts';
import { measureAll, type Rounds } from '../../runner/rounds.ts';
import { requireHeap } from '../../engine/heap-check.ts';
import { loadText } from '../../scenario/load.ts';
import { seekAdvice } from '../../commands/remedy-probe.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Advice, ToolAnswer } from '../../analysis/result/answer.ts';
import type { Finding } from '../../analysis/result/finding.ts';
import { requireAmqp091 } from '../../scenario/protocol-support.ts';
import type { Scenario } from '../../scenario/model.ts';
import {
  DEFAULT_VERSION,
  getVersion,
  knownVersions,
  parseMinorVersion,
  compareVersions,
} from '../../catalog/versions/versions.ts';
import { supportsStore } from '../../catalog/versions/feature-flags.ts';
import type { ClusterRequest } from '../readers/read-cluster.ts';
import { buildAnswer, isSafe, chooseRecommended, type UpgradeAnswer } from './answer.ts';
import { isBlocker, loadCluster, type ModelledCluster } from '../rules/index.ts';
import { planUpgrade } from './plan.ts';
import { findInputGaps } from './caveats.ts';
import { type Rehearsal, rehearsalProbe } from './rehearsal.ts';
import { listUpgradeFindings } from './findings.ts';

export interface UpgradeRequest extends Omit<ClusterRequest, 'allowUnmodelled'> {
  /** The version to upgrade to. */
  readonly to: string;
  /** The version that runs now; by default that of the oldest node. */
  readonly from?: string | undefined;
  /** If false, only the obstacles and the steps are listed, and nothing is simulated. */
  readonly rehearse?: boolean;
}

export interface UpgradeResult {
  readonly answer: ToolAnswer;
  /** False if there is a blocker. Unless `rehearse` is false, also if the upgrade fails or could not be checked. */
  readonly passed: boolean;
  /** What `watership upgrade --json` prints. */
  readonly data: ReturnType<typeof buildData>;
  /** The obstacles, the outcome of the rehearsal, and what was not checked. */
  readonly findings: readonly Finding[];
}

/** Adds what the command's own text and pages need. */
export interface InternalUpgradeResult extends UpgradeResult {
  readonly internal: UpgradeAnswer;
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export async function upgrade(
  request: UpgradeRequest,
  options?: FeatureOptions,
): Promise<InternalUpgradeResult> {
  const settled = [
    ...(request.from === undefined ? [] : (['version', 'boot'] as const)),
    ...(request.rehearse === false ? (['clients'] as const) : []),
  ];
  // Settings without a model have no part in the rehearsal, but the new version may refuse them.
  const cluster = await loadCluster({ ...request, settled, allowUnmodelled: true }, options?.signal);
  requireAmqp091(cluster.model.load(), 'upgrade');
  // A rehearsal sets limits of its own, which would exempt it.
  if (request.rehearse !== false) requireHeap(cluster.model.load());
  return runFeature(() => rehearseUpgrade(request, cluster), options);
}

function* rehearseUpgrade(
  request: UpgradeRequest,
  cluster: ModelledCluster,
): Rounds<InternalUpgradeResult, unknown> {
  const from = parseSeries('from', request.from ?? findCurrentSeries(cluster));
  const to = parseSeries('to', request.to);
  const plan = planUpgrade(cluster, from, to);
  if (plan === null)
    throw new UsageError(
      `there is no upgrade path from ${from} to ${to}`,
      from === to
        ? 'the cluster already runs that version'
        : 'use a blue-green migration to a new cluster instead',
    );
  const strategies =
    request.rehearse === false ? [] : plan.strategies.filter(({ whyUntried }) => whyUntried === undefined);
  const trials = yield* measureAll(
    rehearsalProbe,
    strategies.map((strategy) => ({ scenario: plan.baseline, input: strategy })),
  );
  const found = buildAnswer(plan, trials, {
    gaps: findInputGaps(cluster, plan, request),
    fix: yield* searchFix(chooseRecommended(trials)),
    scenario: cluster.model.load(),
  });
  const data = buildData(found);
  const passed = request.rehearse === false ? !plan.obstacles.some(isBlocker) : isSafe(found);
  return { answer: found.answer, passed, data, findings: data.findings, internal: found };
}

function buildData(found: UpgradeAnswer) {
  const { answer, plan, steps, trials } = found;
  return {
    answer,
    name: plan.name,
    from: plan.from,
    to: plan.to,
    series: plan.series,
    order: plan.order,
    clients: plan.clients,
    before: plan.obstacles.map(
      ({ changes: _changes, queues: _queues, places: _places, client: _client, ...each }) => each,
    ),
    way: steps,
    rehearsals: trials,
    findings: listUpgradeFindings(found),
  };
}

/** What `watership run` advises for the scenario of a failed rehearsal; null if it did not fail, or nothing helps. */
function* searchFix(trial: Rehearsal | null): Rounds<Advice | null, unknown> {
  if (trial === null || trial.works) return null;
  const scenario = loadText('upgrade.yaml', trial.scenario, { allowUnmodelled: true })[0]!;
  const advice = yield* seekAdvice(scenario, { seed: scenario.seed });
  return advice?.sentence ? advice : null;
}

/** Files that enable Khepri but name no version are about a series that has it. */
function findCurrentSeries({ model, deployment }: ModelledCluster): string {
  const oldest = findOldestSeries(model.load());
  const files = deployment?.scenario;
  if (files?.isVersionGuessed !== true || files.khepriLocation === null) return oldest;
  const hasKhepri = (series: string): boolean => supportsStore(getVersion(series), 'khepri');
  return hasKhepri(oldest) ? oldest : knownVersions.find(hasKhepri)!;
}

/** The oldest series among the nodes, because the upgrade of a mixed cluster begins with the nodes that lag behind. */
function findOldestSeries({ nodes, rabbitmq: ofOthers = DEFAULT_VERSION }: Scenario): string {
  const series = nodes.map(({ rabbitmq = ofOthers }) => rabbitmq);
  return series.toSorted(compareVersions)[0] ?? DEFAULT_VERSION;
}

function parseSeries(option: string, written: string): string {
  const series = parseMinorVersion(written);
  if (series !== undefined) return series;
  throw new UsageError(
    `--${option} ${written} is not a supported version`,
    `supported versions are ${knownVersions.join(', ')}`,
  );
}
