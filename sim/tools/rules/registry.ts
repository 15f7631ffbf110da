/** Applies the rules of the catalog. Commands may differ in what fails them, never in which risks they know. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Fix } from '../../analysis/result/finding.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { chooseVerb, list } from '../../text/phrases.ts';
import { omitFullStop } from '../../output/words/prose.ts';
import { canSimulate, type Cluster, hasModel, isRunning, knows, type ValueName } from './cluster/cluster.ts';
import { listUndecidedValues, listUnreadVariables, noteUnknownFlows } from './messaging/undecided.ts';
import type { DetectedRisk, Unchecked } from './rule.ts';
import { buildDataDirectoryTrials } from './trials/data-directory.ts';
import { buildPodTrials } from './trials/pod-trials.ts';
import { mentionBlockers, reportBlockers } from './upgrade/blockers.ts';
import { isBlocker, type UpgradeObstacle } from './upgrade/obstacle.ts';
import { collectObstacles, type FoundObstacle } from './upgrade/obstacles.ts';
import { detect, type RiskDetector, type RiskRule, type RuleNeeds } from './catalog/define.ts';
import { findRule, isRiskRuleId, type Risk, RISK_RULES } from './catalog/index.ts';
import { UPGRADE_DETECTORS } from './catalog/upgrade.ts';
import { addDocumentedPolicy, describeDoubted } from './messaging/guesses.ts';
import { findOldRelease } from './cluster/known-bugs.ts';
import { lacks, QUORUM_QUEUES } from '../../catalog/versions/old-releases/additions.ts';
import { describeLacking } from '../../catalog/versions/old-releases/needs.ts';
import { listNeeds, translateLines } from '../../catalog/versions/old-releases/translate-lines.ts';

const DETECTORS = [
  ...new Set(Object.values(RISK_RULES).flatMap(({ detectors }) => detectors)),
  // These name only what the sources leave open.
  detect('settings', ['deployment'], listUnreadVariables),
  detect('clients', [], listUndecidedValues, noteUnknownFlows),
];

const ON_UPGRADE = [...DETECTORS.flatMap(({ onUpgrade }) => onUpgrade ?? []), ...UPGRADE_DETECTORS];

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
  /** Risks of the model that the real cluster may well not have. `unchecked` names them. */
  readonly doubted: readonly Risk[];
  readonly unchecked: readonly Unchecked[];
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
    obstacles: checkUpgrade(cluster).map(({ obstacle }) => obstacle),
    skipped: listSkipped(cluster, ON_UPGRADE),
  };
}

/** Each mistake is one risk. If it also blocks the upgrade, that is part of its evidence. */
export function applyRules(cluster: Cluster): RuleResults {
  const release = findOldRelease(cluster);
  const blockers = checkUpgrade(cluster).filter(({ obstacle }) => isBlocker(obstacle));
  const mentioned = new Set<UpgradeObstacle>();
  const results = DETECTORS.filter((each) => findUnknown(cluster, each) === undefined).map((each) => {
    const found = each.find(cluster);
    const risks = found.filter((result) => 'trials' in result);
    const own = blockers
      .filter(({ check }) => risks.length > 0 && check !== null && each.onUpgrade?.checks.includes(check))
      .map(({ obstacle }) => obstacle);
    for (const obstacle of own) mentioned.add(obstacle);
    return {
      risks: mentionBlockers(risks, own).map((risk) =>
        completeRisk(cluster, each, addDocumentedPolicy(cluster, risk), release),
      ),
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
  const merged = mergeParts(results.flatMap(({ risks }) => risks));
  const doubted = merged.filter(({ doubt }) => doubt !== undefined);
  return {
    risks: [
      ...merged
        .filter(({ doubt }) => doubt === undefined)
        // Only quorum queues have a write-ahead log.
        .filter(({ kind }) => !(kind.startsWith('wal_') && lacks(release, QUORUM_QUEUES)))
        .map((risk) => ({
          ...risk,

          severity: temper(cluster, risk),
          // A run on a guess proves nothing about this cluster.
          trials: canSimulate(cluster) && risk.assumes === undefined ? risk.trials : [],
        })),
      ...reportBlockers(cluster, others).map((risk) =>
        addDocumentedPolicy(cluster, { ...risk, fix: writeFix(release, risk.fix) }),
      ),
    ],
    doubted,
    unchecked: [
      ...doubted.map(describeDoubted),
      ...results.flatMap(({ unchecked }) => unchecked),
      ...listSkipped(cluster, [...DETECTORS, ...ON_UPGRADE]),
    ],
  };
}

/** Adds what the rule knows to what its detector found. */
function completeRisk(
  cluster: Cluster,
  detector: RiskDetector,
  { since: ofCase = 1, ...found }: DetectedRisk,
  release: string | undefined,
): Risk {
  const { kind } = found;
  if (!isRiskRuleId(kind)) throw new Error(`no rule has the id "${kind}"`);
  const rule = RISK_RULES[kind];
  const input = cluster.source === 'live' || cluster.source === 'snapshot' ? 'running' : cluster.source;
  const since = Math.max(rule.extendedTo?.[input] ?? rule.since, detector.since ?? 1, ofCase);
  const summary = found.fix?.summary ?? rule.fix;
  const needs = found.fix?.summary === undefined ? rule.fixNeeds : found.fix.needs;
  const risk: Risk = {
    ...found,
    kind,
    severity: found.severity ?? rule.severityIn?.[input] ?? rule.severity,
    fix: summary === undefined ? null : writeFix(release, { lines: [], ...found.fix, summary }, needs),
    ...(since > 1 && { since }),
  };
  const qualified = mentionWrapper(cluster, rule.isAboutAbsence ? addCondition(cluster, risk) : risk);
  return detector.isOfDeployment ? addTrials(cluster, rule, qualified) : qualified;
}

/** The fix for this release. A last sentence says what an old one lacks for it. */
function writeFix(
  release: string | undefined,
  { summary, lines }: Pick<Fix, 'summary' | 'lines'>,
  needs: readonly string[] = [],
): Pick<Fix, 'summary' | 'lines'> {
  const lacking = describeLacking(release, [...needs, ...listNeeds(release, lines)]);
  return {
    summary: lacking === '' ? summary : `${summary} ${lacking}.`,
    lines: translateLines(release, lines),
  };
}

/** A risk that is part of another one leaves it only the entries for a baseline. */
function mergeParts(risks: readonly Risk[]): readonly Risk[] {
  const wholes = groupBy(
    risks.filter(({ detail }) => detail?.partOf === undefined),
    ({ kind }): string => kind,
  );
  const parts = groupBy(risks, ({ detail, vhost, key, queues: [queue] }) =>
    wholes
      .get(detail?.partOf ?? '')
      ?.find((whole) =>
        queue === undefined ? whole.key === key : whole.vhost === vhost && whole.queues.includes(queue),
      ),
  );
  return (parts.get(undefined) ?? []).map((risk) => {
    const storedAs = parts.get(risk)?.flatMap(({ detail }) => detail?.storedAs ?? []);
    return storedAs === undefined ? risk : { ...risk, detail: { ...risk.detail, storedAs } };
  });
}

function checkUpgrade(cluster: Cluster): readonly FoundObstacle[] {
  const checks = ON_UPGRADE.filter((each) => findUnknown(cluster, each) === undefined).flatMap(
    (each) => each.checks,
  );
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
    const { value, reason, title = omitFullStop(reason), location } = same[0]!;
    const topics = list([...new Set(same.flatMap(({ topic }) => topic.split(', ')))]);
    return {
      value,
      kind: UNCHECKED_KINDS[value] ?? value,
      title,
      message: `${reason} Not checked: ${topics}.`,
      location,
    };
  });
}

/** Says where a wrapper sets a value that the fix changes, because a values file would have no effect on it. */
function mentionWrapper({ deployment }: Cluster, risk: Risk): Risk {
  const { fix } = risk;
  const setsValue = ({ place, text }: AdviceLine, keys: readonly string[]): boolean =>
    place === 'values.yaml' &&
    text.startsWith(`${keys[0]}:`) &&
    keys.every((key) => text.includes(`${key}:`));
  const overridden = (deployment?.overriddenValues ?? []).filter(({ keys }) =>
    fix?.lines.some((line) => setsValue(line, keys)),
  );
  if (!fix || overridden.length === 0) return risk;
  const places = overridden.map(
    ({ keys, location: { file, line } }) => `${keys.join('.')} in ${file}:${line}`,
  );
  const summary = `${fix.summary} Change ${list(places)}, which ${chooseVerb(places, 'overrides', 'override')} any values file.`;
  const lines = fix.lines.map((line) =>
    overridden.some(({ keys }) => setsValue(line, keys)) ? { ...line, in_words: true as const } : line,
  );
  return { ...risk, fix: { ...fix, summary, lines } };
}

/** Variables that were not read usually hold passwords, so they qualify a finding instead of hiding it. */
function addCondition({ deployment }: Cluster, risk: Risk): Risk {
  const unread = deployment?.gaps.filter(({ hides }) => hides === 'variables').map(({ what }) => what) ?? [];
  if (unread.length === 0) return risk;
  const message = `${risk.message} This holds unless it is configured by ${list([...new Set(unread)])}, which Watership did not find.`;
  return { ...risk, message, needsJudgement: true };
}

/**
 * Lowers a critical risk of a single node to a warning if it takes a failure, because such a node is often a
 * developer's. If its owner has marked it as production, only the risks that take peers are lowered.
 */
export function temper(
  cluster: Cluster,
  {
    severity,
    feature,
    kind,
    hazard,
    isHappening,
  }: Pick<Risk, 'severity' | 'feature' | 'kind' | 'hazard' | 'isHappening'>,
): Risk['severity'] {
  if (severity !== 'critical' || cluster.isClustered || isHappening === true) return severity;
  const rule = findRule(kind);
  if (cluster.isProduction) return rule?.needsPeers && knows(cluster, 'nodes') ? 'warning' : severity;
  const isMalfunction = rule?.impact === 'malfunction' || hazard === 'U-HAZ-19';
  return feature !== undefined && isMalfunction ? severity : 'warning';
}

function addTrials(cluster: Cluster, { explains }: RiskRule, risk: Risk): Risk {
  return {
    ...risk,
    feature: 'check',
    trials: isRunning(cluster)
      ? []
      : [...buildPodTrials(cluster, risk.kind), ...buildDataDirectoryTrials(cluster, risk)],
    explains: ({ hazard }, { cuts }) =>
      hazard === risk.hazard || explains === 'all' || (cuts && explains === 'partitions'),
  };
}
