/**
 * The one table of rules, which `audit`, `check` and `upgrade` apply. docs/reference/audit-checks.md describes them.
 */
import { groupBy } from '../../../core/public/utilities.ts';
import { list } from '../../../core/public/wording.ts';
import {
  canSimulate,
  type Cluster,
  hasModel,
  isKnownInFull,
  isRunning,
  knows,
  type ValueName,
} from './cluster/cluster.ts';
import { clusteringChecks } from './deployment/clustering.ts';
import { checkConflictingDeclarations } from './deployment/conflicts.ts';
import { containerChecks, checkIgnoredVariables, checkMemoryLimit } from './deployment/containers.ts';
import { checkClassicMirroring, declarationChecks } from './deployment/declarations.ts';
import { endOfLife } from './deployment/end-of-life.ts';
import { literalChecks } from './deployment/literals.ts';
import { adaptToVersion } from './deployment/old-versions.ts';
import { checkPodMemory, checkObjectsAroundPods, checkPodsThemselves } from './deployment/pods.ts';
import type { StaticCheck, StaticFinding } from './deployment/problem.ts';
import { findVersionInUse } from './cluster/version-in-use.ts';
import { checkScenarioNodes } from './deployment/scenario-nodes.ts';
import { checkDefinitionsImport, settingChecks } from './deployment/settings.ts';
import { checkSizes } from './deployment/sizes.ts';
import { checkAutoAck, checkUnlimitedPrefetch } from './messaging/acknowledgements.ts';
import {
  checkSingleNode,
  checkSingleNodeDowntime,
  checkTwoNodes,
  checkTwoNodesOnKhepri,
} from './messaging/cluster-size.ts';
import { checkNoConfirms } from './messaging/confirms.ts';
import { checkAtMostOnceDeadLettering } from './messaging/dead-lettering.ts';
import { checkAutoDeleteQueue, checkNonDurableQueue } from './messaging/durability.ts';
import {
  checkAbandonedFailures,
  checkEarlyAcknowledgement,
  checkEndlessRequeue,
  checkMissingAcknowledgement,
} from './messaging/failed-messages.ts';
import { checkNoHeartbeat } from './messaging/heartbeats.ts';
import { deliveryLimit, lengthLimit, messageTtl, checkQueueTtl } from './messaging/limits.ts';
import { checkManualSynchronisation, checkUnsynchronisedMirrors } from './messaging/mirrors.ts';
import { checkPartitionHandling } from './messaging/partitions.ts';
import { checkRejections } from './messaging/rejections.ts';
import { checkTooFewReplicas, checkUnreplicatedQueue, noteUnreplicatedQueue } from './messaging/replicas.ts';
import { checkStreamRetention } from './messaging/retention.ts';
import { checkTransientMessages } from './messaging/transient-messages.ts';
import { listUndecidedValues, listUnreadVariables } from './messaging/undecided.ts';
import type { Risk, Unchecked } from './rule.ts';
import { observeClients } from './running/clients.ts';
import {
  observeDeprecatedFeatures,
  observeDisabledFlags,
  observeMixedVersions,
  observeNodes,
  observeRamNodes,
} from './running/nodes.ts';
import { observe } from './running/observed.ts';
import { observeQueues } from './running/queues.ts';
import { buildDataDirectoryTrials } from './trials/data-directory.ts';
import { buildPodTrials } from './trials/pod-trials.ts';
import { mentionBlockers, reportBlockers } from './upgrade/blockers.ts';
import {
  checkChangedConsuming,
  checkChangedPublishing,
  checkConnectionLimits,
  checkUnconfirmedPublishing,
} from './upgrade/clients.ts';
import {
  checkFaultyPatch,
  checkMetadataStore,
  checkOwnPlan,
  checkRamNodesOnKhepri,
  checkRequiredFlags,
  checkUnfinishedUpgrade,
} from './upgrade/nodes.ts';
import { isBlocker, losesMirrors, type UpgradeObstacle, type UpgradeCheck } from './upgrade/obstacle.ts';
import { collectObstacles, type FoundObstacle } from './upgrade/obstacles.ts';
import { checkMirroringPolicies, checkOutdatedPolicyKeys } from './upgrade/policies.ts';
import { checkLinkOptions, checkShovelledQueues, checkUnverifiedLinks } from './upgrade/links.ts';
import {
  checkDeliveryLimits,
  checkExchangeTypes,
  checkStoredMessages,
  checkExclusiveNames,
  checkMirroredQueues,
  checkOldArguments,
  checkRefusedTimeouts,
  checkRefusedTransientQueues,
  checkSingleCopies,
  checkSlowConsumers,
  checkTransientQueues,
} from './upgrade/queues.ts';
import {
  checkAmqp10Clients,
  checkChangedLimits,
  checkForeignPlugins,
  checkLoginPlugins,
  checkIdleSettings,
  checkMqttPackets,
  checkRefusedSettings,
  checkPartitionStrategies,
  checkSmallFrames,
  checkOauthDiscovery,
  checkStompClients,
} from './upgrade/settings.ts';

type RegisteredCheck = (cluster: Cluster) => readonly (Risk | Unchecked)[];

interface RuleNeeds {
  /** What goes unchecked if the rule is skipped. */
  readonly topic: string;
  readonly needs: readonly ValueName[];
}

interface ClusterRule extends RuleNeeds {
  readonly checks: readonly RegisteredCheck[];
  /** True if a manifest or Helm values are enough to decide it. */
  readonly isAboutPods?: boolean;
  /** What the same mistake does to an upgrade. That can need other values. */
  readonly onUpgrade?: RuleNeeds & { readonly checks: readonly UpgradeCheck[] };
}

function rule(
  topic: string,
  needs: readonly ValueName[],
  ...checks: readonly RegisteredCheck[]
): ClusterRule {
  return { topic, needs, checks };
}

function podRule(
  topic: string,
  needs: readonly ValueName[],
  ...checks: readonly RegisteredCheck[]
): ClusterRule {
  return { topic, needs, checks, isAboutPods: true };
}

function onUpgrade(
  needs: readonly ValueName[],
  ...checks: readonly UpgradeCheck[]
): Required<Pick<ClusterRule, 'onUpgrade'>> {
  return { onUpgrade: { topic: 'related upgrade obstacles', needs: ['target', ...needs], checks } };
}

/** For what is no mistake until the cluster is upgraded. */
function upgradeRule(needs: readonly ValueName[], ...checks: readonly UpgradeCheck[]): ClusterRule {
  return { ...rule('', []), ...onUpgrade(needs, ...checks) };
}

const RUNTIME = 'alarms, backlogs, capacity';
const CONTAINERS = 'storage, images, probes';

const RULES: readonly ClusterRule[] = [
  rule(RUNTIME, ['runtime'], observe(observeNodes)),
  { ...rule(RUNTIME, ['runtime'], observe(observeMixedVersions)), ...onUpgrade([], checkUnfinishedUpgrade) },
  { ...rule(RUNTIME, ['runtime'], observe(observeDisabledFlags)), ...onUpgrade([], checkRequiredFlags) },
  rule(RUNTIME, ['runtime'], observe(observeDeprecatedFeatures)),
  { ...rule(RUNTIME, ['runtime'], observe(observeRamNodes)), ...onUpgrade([], checkRamNodesOnKhepri) },
  rule(RUNTIME, ['runtime'], observe(observeQueues, observeClients)),
  rule(CONTAINERS, ['deployment'], ...inFiles(...containerChecks)),
  podRule(CONTAINERS, ['deployment'], ...inFiles(checkPodsThemselves), checkScenario),
  rule(CONTAINERS, ['deployment'], ...inFiles(...literalChecks)),
  rule('settings', ['deployment'], listUnreadVariables, ...inFiles(...settingChecks, ...clusteringChecks)),
  {
    ...rule('settings', ['deployment'], ...inFiles(checkClassicMirroring)),
    ...onUpgrade([], checkMirroringPolicies, checkMirroredQueues),
  },
  rule('settings', ['deployment'], ...inFiles(...declarationChecks, checkConflictingDeclarations)),
  rule('resource limits', ['deployment', 'settings'], ...inFiles(checkMemoryLimit)),
  podRule('resource limits', ['deployment', 'settings'], ...inFiles(checkPodMemory, checkSizes)),
  rule('settings', ['deployment', 'settings'], ...inFiles(checkIgnoredVariables, checkDefinitionsImport)),
  podRule('Services, PodDisruptionBudgets', ['deployment', 'resources'], ...inFiles(checkObjectsAroundPods)),
  rule('the version', [], endOfLife),
  rule('replication', ['queues', 'nodes'], checkUnsynchronisedMirrors),
  rule('persistence', [], checkTransientMessages),
  {
    ...rule('durability', ['queues'], checkNonDurableQueue),
    ...onUpgrade(['queues'], checkTransientQueues, checkRefusedTransientQueues),
  },
  rule(
    'acknowledgements',
    ['clients'],
    checkAutoAck,
    checkEarlyAcknowledgement,
    checkMissingAcknowledgement,
    checkEndlessRequeue,
    checkAbandonedFailures,
    checkRejections,
  ),
  {
    ...rule('replication', ['policies', 'queues', 'nodes'], checkUnreplicatedQueue),
    ...onUpgrade(['policies', 'queues', 'nodes'], checkSingleCopies),
  },
  rule('replication', [], noteUnreplicatedQueue),
  rule('replication', ['queues', 'nodes'], checkTooFewReplicas),
  {
    ...podRule('the number of nodes', ['nodes'], checkTwoNodes),
    ...onUpgrade(['nodes'], checkTwoNodesOnKhepri),
  },
  rule('network partitions', ['partitionHandling'], checkPartitionHandling),
  rule('replication', ['queues', 'nodes'], checkManualSynchronisation),
  {
    ...rule('publisher confirms', ['clients'], checkNoConfirms),
    ...onUpgrade(['runtime'], checkUnconfirmedPublishing),
  },
  rule('durability', ['queues'], checkAutoDeleteQueue),
  rule('queue limits', ['queues'], lengthLimit, messageTtl, checkQueueTtl, deliveryLimit),
  rule('dead-lettering', ['queues', 'nodes'], checkAtMostOnceDeadLettering),
  rule('heartbeats', ['runtime'], checkNoHeartbeat),
  rule('clients', [], listUndecidedValues),
  rule('prefetch', ['clients'], checkUnlimitedPrefetch),
  rule('queue limits', ['queues'], checkStreamRetention),
  {
    ...rule('the number of nodes', ['nodes'], checkSingleNode),
    ...onUpgrade(['nodes'], checkSingleNodeDowntime),
  },
  upgradeRule([], checkMetadataStore, checkFaultyPatch, checkOwnPlan),
  upgradeRule([], checkOutdatedPolicyKeys, checkUnverifiedLinks, checkExchangeTypes),
  upgradeRule(
    [],
    checkLinkOptions,
    checkShovelledQueues,
    checkStoredMessages,
    checkOauthDiscovery,
    checkStompClients,
  ),
  // A line that was read is an obstacle whatever else is set. Only a default needs all of the configuration.
  upgradeRule(
    [],
    checkRefusedSettings,
    checkIdleSettings,
    checkSmallFrames,
    checkAmqp10Clients,
    checkLoginPlugins,
    checkForeignPlugins,
    checkChangedLimits,
    checkPartitionStrategies,
  ),
  upgradeRule(['settings'], checkMqttPackets),
  upgradeRule(['runtime'], checkConnectionLimits, checkChangedPublishing, checkChangedConsuming),
  upgradeRule(
    ['queues'],
    checkOldArguments,
    checkDeliveryLimits,
    checkRefusedTimeouts,
    checkSlowConsumers,
    checkExclusiveNames,
  ),
];

/** The `kind` under which results list a value that is unknown, if that is not the value's name. */
const UNCHECKED_KINDS: Readonly<Partial<Record<ValueName, string>>> = {
  nodes: 'single_node',
  partitionHandling: 'partition_handling',
  policies: 'unreplicated_queue',
  settings: 'missing_configuration',
  resources: 'missing_configuration',
  target: 'upgrade',
};

export interface RuleResults {
  readonly risks: readonly Risk[];
  readonly unchecked: readonly Unchecked[];
}

/** Each mistake is one risk. If it also blocks the upgrade, that is part of its evidence. */
export function applyRules(cluster: Cluster): RuleResults {
  return apply(cluster, RULES);
}

export function applyPodRules(cluster: Cluster): RuleResults {
  return apply(
    cluster,
    RULES.filter(({ isAboutPods }) => isAboutPods),
  );
}

/** The rules that were skipped for one reason. */
export interface SkippedRules extends Unchecked {
  /** The value that they need. */
  readonly value: ValueName;
}

/** Everything that the upgrade to the cluster's target refuses or changes, the worst first. */
export function findObstacles(cluster: Cluster): {
  readonly obstacles: readonly UpgradeObstacle[];
  readonly skipped: readonly SkippedRules[];
} {
  return {
    obstacles: checkUpgrade(cluster, RULES).map(({ obstacle }) => obstacle),
    skipped: listSkipped(cluster, listUpgradeParts(RULES)),
  };
}

function apply(cluster: Cluster, rules: readonly ClusterRule[]): RuleResults {
  const version = cluster.deployment && findVersionInUse(cluster.deployment);
  const blockers = checkUpgrade(cluster, rules).filter(({ obstacle }) => isBlocker(obstacle));
  const mentioned = new Set<UpgradeObstacle>();
  const results = rules
    .filter((each) => findUnknown(cluster, each) === undefined)
    .map((each) => {
      const found = each.checks.flatMap((check) => check(cluster));
      const risks = found.filter((result) => 'trials' in result).map((risk) => addCondition(cluster, risk));
      const own = blockers
        .filter(({ check }) => risks.length > 0 && check !== null && each.onUpgrade?.checks.includes(check))
        .map(({ obstacle }) => obstacle);
      for (const obstacle of own) mentioned.add(obstacle);
      return {
        risks: mentionBlockers(cluster, risks, own),
        unchecked: found.filter((result) => !('trials' in result)),
      };
    });
  // A line with which no node starts today is not reported again for the next version.
  const fatal = results.flatMap(({ risks }) => risks).filter(({ hazard }) => hazard === 'U-HAZ-19');
  const isFatal = ({ place }: UpgradeObstacle): boolean =>
    fatal.some(({ location }) => location?.file === place?.file && location?.line === place?.line);
  const others = blockers
    .map(({ obstacle }) => obstacle)
    .filter((obstacle) => !mentioned.has(obstacle) && !isFatal(obstacle));
  return {
    risks: [
      ...results
        .flatMap(({ risks }) => risks)
        .flatMap((risk) => adaptToVersion(risk, version))
        .map((risk) => ({ ...risk, severity: temper(cluster, risk), trials: keepTruthful(cluster, risk) })),
      ...reportBlockers(cluster, others),
    ],
    unchecked: [
      ...results.flatMap(({ unchecked }) => unchecked),
      ...listSkipped(cluster, [...rules, ...listUpgradeParts(rules)]),
    ],
  };
}

function listUpgradeParts(rules: readonly ClusterRule[]) {
  return rules.flatMap((each) => each.onUpgrade ?? []);
}

function checkUpgrade(cluster: Cluster, rules: readonly ClusterRule[]): readonly FoundObstacle[] {
  const checks = listUpgradeParts(rules)
    .filter((each) => findUnknown(cluster, each) === undefined)
    .flatMap((each) => each.checks);
  return hasModel(cluster) ? collectObstacles(cluster, checks) : [];
}

function findUnknown(cluster: Cluster, { needs }: RuleNeeds): ValueName | undefined {
  return needs.find((value) => !knows(cluster, value));
}

function listSkipped(cluster: Cluster, rules: readonly RuleNeeds[]): readonly SkippedRules[] {
  const skipped = rules.flatMap((each) => {
    const value = findUnknown(cluster, each);
    const origin = value && cluster.origins[value];
    const topic = value === 'target' ? 'the next upgrade' : each.topic;
    return origin?.kind === 'unknown'
      ? origin.missing.map((missing) => ({ ...missing, topic, value: value! }))
      : [];
  });
  return [...groupBy(skipped, ({ reason }) => reason).values()].map((same) => {
    const { value, reason, location } = same[0]!;
    const topics = list([...new Set(same.flatMap(({ topic }) => topic.split(', ')))]);
    return {
      value,
      kind: UNCHECKED_KINDS[value] ?? value,
      message: `${reason} Not checked: ${topics}.`,
      location,
    };
  });
}

/** These follow from a setting that is absent. */
const UNLESS_SET =
  /^(?:memory|partition_handling|unstable_node_name|never_join|definitions_not_loaded|missing_plugin)/;

/** Variables that were not read usually hold passwords, so they qualify a finding instead of hiding it. */
function addCondition({ deployment }: Cluster, risk: Risk): Risk {
  const unread = deployment?.gaps.filter(({ hides }) => hides === 'variables').map(({ what }) => what) ?? [];
  if (unread.length === 0 || !UNLESS_SET.test(risk.kind)) return risk;
  const message = `${risk.message} This holds unless it is configured by ${list([...new Set(unread)])}, which Watership did not find.`;
  return { ...risk, message, needsJudgement: true };
}

/** A trial counts only if its nodes, its version and its queues were read. */
function keepTruthful(cluster: Cluster, { trials }: Risk): Risk['trials'] {
  if (!canSimulate(cluster)) return [];
  return trials.filter(({ cut }) => cut.flows.every(({ queue }) => isKnownInFull(cluster, queue)));
}

/** A node that loses its data when it is replaced. */
export const FORGETFUL: ReadonlySet<string> = new Set([
  'no_data_volume',
  'unstable_node_name',
  'volumes',
  'host_names',
]);

/** Nobody expects a single node to survive everything, unless its owner has marked it as production. */
export function temper(
  { isClustered, isProduction }: Cluster,
  { severity, feature, kind, isHappening }: Risk,
): Risk['severity'] {
  const isAboutSurvival = isHappening !== true && (feature === undefined || FORGETFUL.has(kind));
  return severity === 'critical' && isAboutSurvival && !isClustered && !isProduction ? 'warning' : severity;
}

function inFiles(...checks: readonly StaticCheck[]): readonly RegisteredCheck[] {
  return checks.map((check) => (cluster) => {
    const { deployment, runtime, application, queues, upgradePath } = cluster;
    if (deployment === null) return [];
    const hasQuorumQueues = queues.some(({ type }) => type === 'quorum');
    const findings = check({
      ...deployment,
      name: deployment.ownName,
      runtime,
      application,
      hasQuorumQueues,
      doesMirroringBlockUpgrade: upgradePath.some((hop) => losesMirrors(hop, cluster)),
    });
    return findings.map((finding) => addTrials(cluster, finding));
  });
}

function checkScenario(cluster: Cluster): readonly (Risk | Unchecked)[] {
  return cluster.scenario === null
    ? []
    : checkScenarioNodes(cluster.scenario).map((each) => addTrials(cluster, each));
}

/** With these weaknesses, a node cannot restart as the member that it was. */
const BREAK_EVERY_RESTART: ReadonlySet<string> = new Set(['volumes', 'host_names', 'discovery', 'clean_up']);

function addTrials(cluster: Cluster, { status, ...finding }: StaticFinding): Risk | Unchecked {
  const { kind, message, location } = finding;
  if (status === 'skipped') return { kind, message, location };
  return {
    ...finding,
    clients: [],
    trials: isRunning(cluster)
      ? []
      : [...buildPodTrials(cluster, kind), ...buildDataDirectoryTrials(cluster, finding)],
    explains: ({ hazard }, { cuts }) =>
      hazard === finding.hazard || BREAK_EVERY_RESTART.has(kind) || (cuts && kind === 'zones'),
  };
}
