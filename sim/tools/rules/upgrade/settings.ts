/** Obstacles in the settings of nodes. */
import { isBareUnit } from '../../../catalog/versions/settings/sizes.ts';
import { brings, findSettingChange, isShippedPlugin } from '../../../catalog/versions/changes.ts';
import { DELAY_PLUGIN } from '../../../catalog/versions/plugins.ts';
import { findDelayedExchanges } from '../cluster/delayed-exchanges.ts';
import { describeSettingFix, findBootRefusals } from '../../../catalog/versions/boot-refusals.ts';
import { formatNumber } from '../../../text/phrases.ts';
import type { UpgradeCheck, HopObstacle, CheckOutcome } from './obstacle.ts';
import { isSingleNode } from './single-node.ts';
import { findSetting } from '../cluster/definitions.ts';

function toRemedy({
  remedy,
  line,
}: ReturnType<typeof describeSettingFix>): Pick<HopObstacle, 'remedy' | 'copy'> {
  return { remedy, ...(line !== undefined && { copy: { place: 'rabbitmq.conf', text: line } }) };
}

/** The first hop also reports what the present version refuses, since an upgrade restarts every node. */
function createBootCheck(wanted: 'refused_setting' | 'mqtt_packet_size'): UpgradeCheck {
  return ({ from, to, isFirst }, { definitions: { settings } }) => {
    const reported = new Set(isFirst ? [] : findBootRefusals(from, settings).map(({ setting }) => setting));
    return findBootRefusals(to, settings)
      .filter(({ kind, setting }) => kind === wanted && !reported.has(setting))
      .map(({ kind, setting: { key, value, place }, reason, ...fix }) => ({
        kind,
        weight: 'refused',
        place,
        subject: `${key} = ${value}`,
        effect: `prevents ${to} nodes from starting, because ${reason}`,
        ...toRemedy(describeSettingFix(fix)),
        hazard: 'U-HAZ-19',
      }));
  };
}

export const checkRefusedSettings = createBootCheck('refused_setting');
export const checkMqttPackets = createBootCheck('mqtt_packet_size');

/** A renamed setting blocks the upgrade, because its default would silently replace a value that somebody chose. */
export const checkIdleSettings: UpgradeCheck = (hop, cluster) =>
  cluster.definitions.settings.flatMap(({ key, value, place }): CheckOutcome => {
    const change = findSettingChange(hop, key, value);
    if (change?.becomes !== 'idle') return [];
    const about = { place, subject: `${key} = ${value}`, ...toRemedy(describeSettingFix(change)) };
    const renamed = change.rename?.(key);
    if (renamed === undefined)
      return [{ ...about, kind: 'idle_setting', weight: 'changes', effect: 'no longer has any effect' }];
    return [
      findSetting(cluster, renamed) === undefined && {
        ...about,
        kind: 'renamed_setting',
        weight: 'refused',
        effect: `is ignored by ${hop.to}, which uses its default unless ${renamed} is set`,
        remedy: `rename it as each node is upgraded (${hop.from} does not start with the new name)`,
        changes: [{ path: `config.${renamed}`, value: Number(value) }],
      },
    ];
  });

/** Frames that are too small for upgraded nodes: no client can agree with such a server. */
export const checkSmallFrames: UpgradeCheck = ({ before, after }, { definitions: { settings } }) => {
  const least = after.defaults.frameMinBytes ?? 0;
  if (least === (before.defaults.frameMinBytes ?? 0)) return [];
  return settings
    .filter(({ key, value }) => key === 'frame_max' && Number(value) > 0 && Number(value) < least)
    .map(({ value, place }) => ({
      kind: 'small_frames',
      weight: 'refused',
      place,
      subject: `frame_max = ${value}`,
      effect: `locks out every client, because upgraded nodes require a frame size of at least ${formatNumber(least)} bytes`,
      remedy: 'remove this line to use the default of 131072',
      hazard: 'U-HAZ-29',
    }));
};

export const checkChangedLimits: UpgradeCheck = (hop, cluster) => {
  const relative = /^(vm_memory_high_watermark|disk_free_limit)\.relative$/;
  return cluster.definitions.settings.flatMap(({ key, value, place }): CheckOutcome => {
    const about = { weight: 'changes', place, subject: `${key} = ${value}` } as const;
    if (brings(hop, 'bareUnitsAreDecimal') && /\.absolute$|_throughput$/.test(key) && isBareUnit(value))
      return [
        {
          ...about,
          kind: 'changed_unit',
          effect: 'will mean a smaller amount: the unit now counts in powers of 1,000 instead of 1,024',
          remedy: 'use the binary unit',
          copy: { place: 'rabbitmq.conf', text: `${key} = ${value.toUpperCase()}iB` },
        },
      ];
    const [, limit] = relative.exec(key) ?? [];
    if (limit === undefined || !brings(hop, 'absoluteLimitWins')) return [];
    if (findSetting(cluster, `${limit}.absolute`) === undefined) return [];
    return [
      {
        ...about,
        kind: 'two_limits',
        effect: `will be ignored, because ${limit}.absolute takes precedence`,
        remedy: 'keep only one of the two settings',
      },
    ];
  });
};

export const checkPartitionStrategies: UpgradeCheck = (hop, { definitions: { settings } }) => {
  if (!brings(hop, 'khepriIsStable') && !brings(hop, 'mnesiaIsGone')) return [];
  return settings
    .filter(({ key, value }) => key === 'cluster_partition_handling' && value !== 'ignore')
    .map(({ value, place }) => ({
      kind: 'partition_strategy',
      weight: 'changes',
      place,
      subject: `cluster_partition_handling = ${value}`,
      effect:
        hop.after.guardsConfirms && value !== 'autoheal'
          ? 'pauses no node with Khepri: in a network partition, minority nodes keep their clients, but withhold confirms and cannot declare anything'
          : 'has no effect with Khepri: in a network partition, minority nodes keep serving their classic queues but cannot declare anything',
      remedy: isSingleNode(hop.scenario)
        ? 'remove this line'
        : 'remove this line, and use quorum queues, which handle partitions themselves',
    }));
};

/** Auth backends whose plugins are not enabled. This can be checked only with an `enabled_plugins` file. */
export const checkLoginPlugins: UpgradeCheck = (hop, cluster) => {
  const enabled = findSetting(cluster, 'enabled_plugins')?.split(',');
  if (enabled === undefined || !brings(hop, 'khepriIsStable')) return [];
  return cluster.definitions.settings.flatMap(({ key, value, place }): CheckOutcome => {
    const plugin = `rabbitmq_auth_backend_${value.replace(/^rabbit_auth_backend_/, '')}`;
    const isMissing =
      key.startsWith('auth_backends.') && !/internal|dummy/.test(value) && !enabled.includes(plugin);
    return [
      isMissing && {
        kind: 'login_plugin',
        weight: 'refused',
        place,
        subject: `${key} = ${value}`,
        effect: `prevents ${hop.to} nodes from starting, because ${plugin} is not enabled`,
        remedy: 'enable the plugin',
        copy: { place: 'shell', text: `rabbitmq-plugins enable ${plugin}` },
      },
    ];
  });
};

const AMQP10_PLUGIN = 'rabbitmq_amqp1_0';
const AMQP10_PERMIT = 'deprecated_features.permit.amqp_address_v1';

/** AMQP 1.0 clients need a plugin in 3.13, so `enabled_plugins` reveals them. */
export const checkAmqp10Clients: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'oldAddressesAreRefused')) return [];
  const { to, from } = hop;
  const plugins = cluster.definitions.settings.find(({ key }) => key === 'enabled_plugins');
  if (plugins?.value.split(',').includes(AMQP10_PLUGIN) !== true) return [];
  const about = { weight: 'refused', place: plugins.place, subject: `plugin ${AMQP10_PLUGIN}` } as const;
  return [
    {
      ...about,
      kind: 'amqp10_clients',
      effect: `suggests AMQP 1.0 clients, which can fail on ${to} unless the nodes were restarted after the ${from} feature flags were enabled`,
      remedy: `do a rolling restart on ${from} before upgrading to ${to}`,
    },
    findSetting(cluster, AMQP10_PERMIT) !== 'true' && {
      ...about,
      kind: 'amqp10_addresses',
      effect: `suggests AMQP 1.0 clients, and ${to} rejects the v1 address format that they used with 3.13`,
      remedy: 'switch clients to v2 addresses such as /queues/orders, or permit the old format',
      copy: { place: 'rabbitmq.conf', text: `${AMQP10_PERMIT} = true` },
    },
  ];
};

/** Plugins that come from elsewhere. A node does not start if its package lacks an enabled plugin. */
export const checkForeignPlugins: UpgradeCheck = ({ to, isFirst }, cluster) =>
  cluster.definitions.settings
    .filter(({ key }) => isFirst && key === 'enabled_plugins')
    .flatMap(({ value, place }) =>
      value
        .split(',')
        .filter((plugin) => !isShippedPlugin(plugin))
        // `checkDelayPlugin` reports this plugin if an exchange uses it.
        .filter((plugin) => plugin !== DELAY_PLUGIN || findDelayedExchanges(cluster).length === 0)
        .map((plugin) => ({
          kind: 'foreign_plugin',
          weight: 'refused',
          place,
          subject: `plugin ${plugin}`,
          effect: `does not ship with RabbitMQ, and ${to} nodes fail to start without a compatible build`,
          remedy: `install a compatible build for each release series, or disable it: rabbitmq-plugins disable ${plugin}`,
        })),
    );

export const checkOauthDiscovery: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'oauthDiscoveryIsStrict')) return [];
  const verifies = (what: string): boolean =>
    findSetting(cluster, `auth_oauth2.discovery.verify_${what}`) !== 'false';
  if (!verifies('issuer') && !verifies('https_endpoints')) return [];
  return cluster.definitions.settings
    .filter(({ key }) => /^auth_oauth2\.(?:oauth_providers\.[^.]+\.)?issuer$/.test(key))
    .map(({ key, place }) => ({
      kind: 'oauth_discovery',
      weight: 'changes',
      place,
      subject: key,
      effect: `stops working on ${hop.to} if the provider announces plain HTTP endpoints or another issuer, as UAA does`,
      remedy:
        "check the provider's discovery document; auth_oauth2.discovery.verify_issuer and verify_https_endpoints turn the checks off",
    }));
};

export const checkStompClients: UpgradeCheck = (hop, { definitions: { settings } }) => {
  if (!brings(hop, 'stompIsRewritten')) return [];
  return settings
    .filter(({ key, value }) => key === 'enabled_plugins' && /\brabbitmq_(?:web_)?stomp\b/.test(value))
    .map(({ place }) => ({
      kind: 'rewritten_stomp',
      weight: 'changes',
      place,
      subject: 'the STOMP plugin',
      effect: `was rewritten for ${hop.to}, which is not modelled`,
      remedy: `test your STOMP clients on a real ${hop.to} node, with a consumer timeout and a full queue`,
    }));
};
