/** What the answer of `watership upgrade` rests on without having read or rehearsed it. */
import { listMigratedQueues, quoteQueues } from './migration.ts';
import { hasPublisher, type UpgradePlan } from './plan.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { UpgradeStrategy } from './strategies.ts';
import { createSkippedFinding, type Finding } from '../../analysis/result/finding.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { KHEPRI, supportsStore } from '../../catalog/versions/feature-flags.ts';
import { listSeriesCaveats } from '../../scenario/series.ts';
import { toLastRelease } from '../../catalog/versions/old-releases/releases.ts';
import { describeClusterBugs, isRunning, type ModelledCluster, type ValueName } from '../rules/index.ts';

/** What the input does not show. */
export interface InputGaps {
  /** Why the version that runs now is a guess; null if it is known. */
  readonly version: string | null;
  /** The parts of the cluster that the input does not describe, with the option that adds each. */
  readonly parts: readonly string[];
  /** Which of the version, the queues and the settings are guessed. */
  readonly unknown: readonly string[];
  readonly hasGuessedClients: boolean;
  /** Known bugs, other rules that were skipped, and what the scenario of a running cluster assumes or leaves out. */
  readonly remarks: readonly Finding[];
}

export const NO_GAPS: InputGaps = {
  version: null,
  parts: [],
  unknown: [],
  hasGuessedClients: false,
  remarks: [],
};

export function findInputGaps(
  cluster: ModelledCluster,
  plan: UpgradePlan,
  asked: { readonly from?: string | undefined; readonly to: string },
): InputGaps {
  const { from, skippedRules } = plan;
  const { origins, deployment, model } = cluster;
  const words = new Map<ValueName, string>([
    ['queues', deployment?.scenario?.exported ? 'queues' : 'queues and policies (--definitions)'],
    ['settings', 'settings (--conf)'],
    ['runtime', 'clients'],
  ]);
  const unknown = new Set(skippedRules.map(({ value }) => value));
  const guess =
    origins.version.kind === 'assumed'
      ? `${origins.version.reason} Set the current version with --from.`
      : `The input does not state the current version, so ${from} is a guess. Set it with --from.`;
  const isVersionKnown = asked.from !== undefined || origins.version.kind === 'read';
  return {
    version: isVersionKnown ? null : guess,
    unknown: [
      ...(isVersionKnown ? [] : ['current version']),
      ...(['queues', 'policies', 'settings'] as const).filter((value) => unknown.has(value)),
    ],
    parts: [...words].filter(([value]) => unknown.has(value)).map(([, text]) => text),
    hasGuessedClients: unknown.has('runtime'),
    remarks: [
      ...listSeriesCaveats([plan.to]).map((message) =>
        createSkippedFinding('upgrade', 'not_compared', message),
      ),
      ...(deployment?.unreadParts ?? [])
        .filter(({ kind }) => kind === 'plugin')
        .map(({ what, location }) =>
          createSkippedFinding(
            'upgrade',
            'image_plugin',
            `Not checked: whether each release on the path has a build of ${what}. A node does not start without one.`,
            location,
          ),
        ),
      ...describeAssumedStore(cluster, plan),
      ...[asked.from, toLastRelease(asked.to)]
        .flatMap((release) => describeClusterBugs(cluster, release))
        .map((message) => createSkippedFinding('upgrade', 'known_bugs', message)),
      ...skippedRules
        .filter(({ value }) => !words.has(value))
        .map(({ value, message, location }) =>
          createSkippedFinding('upgrade', `unknown_${value}`, message, location),
        ),
      ...(isRunning(cluster) ? model.assumptions : [])
        .filter(({ kind }) => kind !== 'metadata_store')
        .map(({ kind, message }) => createSkippedFinding('upgrade', kind, message)),
    ],
  };
}

/** One command can change the metadata store of a running cluster, which no file then shows. */
function describeAssumedStore(cluster: ModelledCluster, { from, to }: UpgradePlan): readonly Finding[] {
  const version = getVersion(from);
  if (!supportsStore(version, 'khepri') || !supportsStore(version, 'mnesia')) return [];
  const { metadataStore, featureFlags } = cluster.model.load();
  const stated = cluster.source === 'files' ? (cluster.deployment?.scenario?.khepriLocation ?? null) : null;
  const isDecisive = version.configKeys < getVersion(to).configKeys;
  const remark = (assumed: string, isKhepri: boolean): readonly Finding[] => [
    createSkippedFinding(
      'upgrade',
      'metadata_store',
      `${assumed} Check with "rabbitmqctl list_feature_flags": if ${KHEPRI} is ${isKhepri ? 'disabled' : 'enabled'}, ` +
        `${isDecisive && !isKhepri ? 'only blue-green is safe, so ' : ''}plan again with --set metadata_store=${isKhepri ? 'mnesia' : 'khepri'}.`,
    ),
  ];
  if (stated !== null && metadataStore !== 'mnesia')
    return isDecisive
      ? remark(`Khepri is taken to be enabled, because of ${stated.file}:${stated.line}.`, true)
      : [];
  if (metadataStore !== undefined) return [];
  if (cluster.source === 'scenario' && (!isDecisive || featureFlags !== undefined)) return [];
  const isKhepri = featureFlags?.includes(KHEPRI) ?? version.metadataStore === 'khepri';
  return remark(
    `The input does not show the metadata store, so ${isKhepri ? 'Khepri' : 'Mnesia'} is assumed.`,
    isKhepri,
  );
}

export function listSkippedChecks(
  { baseline, obstacles }: UpgradePlan,
  strategy: UpgradeStrategy,
  trial: Rehearsal | null,
  { version, parts, hasGuessedClients, remarks }: InputGaps,
): readonly Finding[] {
  const guesses = trial !== null && hasGuessedClients ? ' The rehearsal uses guessed clients.' : '';
  const migrated = strategy.migration === 'before' ? listMigratedQueues(obstacles) : [];
  const caveats = {
    not_rehearsed:
      trial === null &&
      `Not rehearsed (${strategy.whyUntried ?? '--no-rehearsal'}): the steps were not tested for message loss, downtime or nodes that fail to start.`,
    version_guessed: version !== null && version,
    missing_input: parts.length > 0 && `Not in the input, so not checked: ${parts.join(', ')}.${guesses}`,
    no_publisher:
      trial !== null &&
      !hasPublisher(baseline) &&
      'No client publishes, so the rehearsal cannot show message loss.',
    migration_not_rehearsed:
      trial !== null &&
      migrated.length > 0 &&
      `The rehearsal starts after the migration of ${quoteQueues(migrated)}. The migration itself pauses publishers and was not rehearsed.`,
  };
  const own = Object.entries(caveats).flatMap(([kind, message]) =>
    message === false ? [] : [createSkippedFinding('upgrade', kind, message)],
  );
  return [...own, ...remarks];
}
