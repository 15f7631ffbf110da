/**
 * Obstacles in the cluster itself: its nodes, feature flags, metadata store and patch, and the upgrade that the user's
 * file plans.
 */
import { toList, toMap } from '../../../scenario/text/document.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import { findUpgradePath } from '../../../catalog/versions/upgrade-path.ts';
import {
  KHEPRI,
  listFeatureFlags,
  listOptionalPluginFlags,
  requiresFlag,
} from '../../../catalog/versions/feature-flags.ts';
import { describeRelease } from '../../../catalog/versions/releases.ts';
import { compareVersions } from '../../../catalog/versions/versions.ts';
import { chooseVerb, list } from '../../../text/phrases.ts';
import type { UpgradeCheck, CheckOutcome } from './obstacle.ts';
import { isSingleNode } from './single-node.ts';
import type { ModelledCluster } from '../cluster/cluster.ts';
import { findSetting } from '../cluster/definitions.ts';
import { listNodePaths } from '../cluster/written-scenario.ts';
import type { Hop } from '../cluster/hop.ts';

const enableAll = 'rabbitmqctl enable_feature_flag all';

function hasUnreadableKhepri({ before, after, scenario }: Hop): boolean {
  const { featureFlags, metadataStore } = scenario;
  return (
    before.configKeys < after.configKeys &&
    (metadataStore === 'khepri' || featureFlags?.includes(KHEPRI) === true)
  );
}

/** The flags that are disabled today. A scenario has no plugins, so only the API and files show theirs. */
function listDisabledFlags(cluster: ModelledCluster): readonly string[] {
  const { before, scenario } = cluster.upgradePath[0]!;
  const { featureFlags: enabled } = scenario;
  const reported = cluster.runtime?.disabledFeatureFlags ?? [];
  if (enabled === undefined) return reported;
  const named = cluster.source === 'files' ? cluster.deployment?.scenario?.namedFlags : undefined;
  const plugins = findSetting(cluster, 'enabled_plugins') ?? 'rabbitmq_management';
  const disabled = [
    ...listFeatureFlags(before).flatMap(({ name }) => (enabled.includes(name) ? [] : name)),
    ...(named ? listOptionalPluginFlags(before, plugins).filter((name) => !named.includes(name)) : []),
  ];
  return [...new Set([...disabled, ...reported])];
}

/** The disabled flags that this hop is the first to require. */
function listMissingFlags({ before, after, isFirst }: Hop, cluster: ModelledCluster): readonly string[] {
  return listDisabledFlags(cluster).filter(
    (name) => requiresFlag(after, name) && (isFirst || !requiresFlag(before, name)),
  );
}

function locateFlags({ scenario }: Hop, { model, deployment }: ModelledCluster) {
  const key = scenario.featureFlags === undefined ? 'metadata_store' : 'feature_flags';
  return model.locate(key) ?? deployment?.scenario?.khepriLocation ?? null;
}

export const checkMetadataStore: UpgradeCheck = (hop, cluster) => {
  const { isFirst, before, scenario, from, to } = hop;
  if (!isFirst) return [];
  const place = locateFlags(hop, cluster);
  const staysOnMnesia = before.metadataStore === 'khepri' && scenario.metadataStore === 'mnesia';
  if (hasUnreadableKhepri(hop))
    return [
      {
        weight: 'refused',
        place,
        kind: 'khepri_too_early',
        subject: `feature flag ${KHEPRI}`,
        effect: `is enabled, and ${to} cannot read Khepri data written by ${from}`,
        remedy: 'use a blue-green migration to a new cluster',
        hazard: 'U-HAZ-20',
        needsNewCluster: true,
      },
    ];
  if (!staysOnMnesia || listMissingFlags(hop, cluster).length > 0) return [];
  return [
    {
      weight: 'changes',
      place,
      kind: 'still_mnesia',
      subject: 'metadata_store: mnesia',
      effect: `stops applying when the first ${to} node starts: that node migrates the whole cluster to Khepri`,
      remedy: `migrate to Khepri before the upgrade: rabbitmqctl enable_feature_flag ${KHEPRI}`,
      hazard: 'U-HAZ-32',
    },
  ];
};

export const checkRequiredFlags: UpgradeCheck = (hop, cluster) => {
  const missing = hasUnreadableKhepri(hop) ? [] : listMissingFlags(hop, cluster);
  if (missing.length === 0) return [];
  const them = chooseVerb(missing, 'it', 'them');
  return [
    {
      weight: 'refused',
      place: locateFlags(hop, cluster),
      kind: 'missing_feature_flag',
      subject: `feature ${chooseVerb(missing, 'flag', 'flags')} ${list(missing)}`,
      effect: `${chooseVerb(missing, 'is', 'are')} disabled, and ${hop.to} nodes refuse to start without ${them}`,
      remedy: `enable ${them}`,
      copy: { place: 'shell', text: enableAll },
      hazard: 'U-HAZ-13',
    },
  ];
};

export const checkRamNodesOnKhepri: UpgradeCheck = (hop, { model }) => {
  if (!brings(hop, 'khepriIsStable') && !brings(hop, 'mnesiaIsGone')) return [];
  const paths = listNodePaths(model.written);
  return hop.scenario.nodes.map(
    ({ name, type }, index) =>
      type === 'ram' && {
        kind: 'ram_node',
        weight: 'refused',
        place: paths[index] === undefined ? null : model.locate(...paths[index], 'type'),
        subject: `node ${name}`,
        effect: 'is a RAM node, which blocks the migration to Khepri',
        remedy: `convert ${name} to a disc node while its RabbitMQ application is stopped`,
        commands: ['stop_app', 'change_cluster_node_type disc', 'start_app'].map((command) => ({
          command,
          on: name,
        })),
      },
  );
};

/** Nodes of several versions: an upgrade that is not finished. */
export const checkUnfinishedUpgrade: UpgradeCheck = ({ isFirst, from, scenario }, { model }) => {
  const series = [...new Set(scenario.nodes.map(({ rabbitmq = from }) => rabbitmq))];
  const newest = series.toSorted(compareVersions).at(-1) ?? from;
  if (!isFirst || series.length < 2) return [];
  const older = scenario.nodes.flatMap(({ name, rabbitmq = from }) => (rabbitmq === newest ? [] : [name]));
  return [
    {
      kind: 'unfinished_upgrade',
      weight: 'refused',
      place: model.locate('nodes'),
      subject: `versions ${list(series)}`,
      effect:
        'are both running because the previous upgrade is unfinished, so no feature flag can be enabled',
      remedy: `upgrade ${older.join(', ')} to ${newest} first`,
    },
  ];
};

export const checkFaultyPatch: UpgradeCheck = ({ isFirst, scenario }, { definitions: { release } }) => {
  const safer = isFirst && release !== null ? describeRelease(release.name).saferPatch : undefined;
  if (release === null || safer === undefined) return [];
  return [
    {
      kind: 'faulty_patch',
      weight: 'refused',
      place: release.place,
      subject: `RabbitMQ ${release.name}`,
      effect: `has known upgrade bugs: ${isSingleNode(scenario) ? 'the node' : 'queues can lose a replica, and nodes'} may fail to start`,
      remedy: `install ${safer} or a later patch release on every node first`,
      hazard: 'U-HAZ-14',
    },
  ];
};

/** With `OnDelete` or a partition, a new image leaves some or all pods on the old version. */
export const checkUpdateStrategy: UpgradeCheck = ({ isFirst, scenario }, { model, location }) => {
  const { type, partition = 0 } = scenario.statefulSet?.updateStrategy ?? {};
  if (!isFirst || (type !== 'OnDelete' && partition === 0)) return [];
  return [
    {
      kind: 'update_strategy',
      weight: 'refused',
      place: model.locate('nodes', 'updateStrategy') ?? location,
      subject: `updateStrategy ${type === 'OnDelete' ? type : `with partition ${partition}`}`,
      effect: 'keeps pods on the old image',
      remedy: 'use RollingUpdate with partition 0 for the upgrade',
      changes: [{ path: 'nodes.updateStrategy', value: { type: 'RollingUpdate' } }],
    },
  ];
};

/** Shortest time from the last start until feature flags are safe, by the recordings (U-35). */
const SAFE_US = 10_000_000;

/** The steps `upgrade` that the user has written. */
export const checkOwnPlan: UpgradeCheck = ({ isFirst, scenario, from }, { model }) => {
  if (!isFirst) return [];
  let now = from;
  return toList(model.written['chaos']).flatMap((row, index): CheckOutcome => {
    const { then, in: delay, drain } = toMap(row);
    const step = scenario.chaos.find((each) => each.index === index)?.action;
    if (step?.verb !== 'upgrade') return [];
    const about = {
      subject: `the upgrade step to ${step.to}`,
      place: model.locate('chaos', index, 'upgrade'),
    };
    const path = findUpgradePath(now, step.to);
    const skips = now !== step.to && path?.length !== 1;
    now = step.to;
    return [
      skips && {
        ...about,
        kind: 'skipped_series',
        weight: 'refused',
        effect:
          "skips a release series: the upgraded node fails to start, and can destroy the other nodes' metadata",
        remedy:
          path === null
            ? 'use a blue-green migration to a new cluster'
            : `upgrade to ${path[0]} first (to: "${path[0]}")`,
        hazard: 'U-HAZ-32',
      },
      then !== undefined &&
        (step.followUp?.inUs ?? 0) < SAFE_US && {
          ...about,
          kind: 'early_feature_flags',
          place: model.locate('chaos', index, delay === undefined ? 'then' : 'in'),
          weight: 'lost',
          effect: 'enables the feature flags too early, which destroys quorum queues',
          remedy: 'wait 30 s after the last node starts (in: 30s)',
          hazard: 'U-HAZ-1',
        },
      drain !== true && {
        ...about,
        kind: 'not_drained',
        weight: 'changes',
        effect: 'stops nodes without draining them, so all their clients and queue leaders move at once',
        remedy: 'drain each node first (drain: true)',
      },
    ];
  });
};
