/** RabbitMQ's command line tools, with the commands that each version has. */
import { hasDelayPlugin } from '../../../catalog/versions/plugins.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import { clusterCommands, khepriCommands, mnesiaCommands } from './cluster-commands.ts';
import { defineClusterStatus } from './cluster-status.ts';
import { indexByName, type ToolCommand } from './command.ts';
import { closeAllConnections } from './connection-commands.ts';
import {
  diagnosticsOf4,
  defineHealthCheck,
  defineLocalAlarmsCheck,
  mirrorCheckWithoutEffect,
  rabbitmqDiagnostics,
  defineStatusCommand,
  defineVersionCommands,
} from './diagnostics-commands.ts';
import { featureFlagCommands, listDeprecatedFeatures } from './feature-commands.ts';
import { importDefinitions } from './import-definitions.ts';
import { limitCommands } from './limit-commands.ts';
import { parameterCommands } from './parameter-commands.ts';
import { pluginCommands } from './plugin-commands.ts';
import { definePolicyCommands, removeMirroring } from './policy-commands.ts';
import { listQueues, mirrorCommands, queueCommands } from './queue-commands.ts';
import { getQueueTexts } from './queue-texts.ts';
import {
  evaluate,
  mirrorSyncCheck,
  defineQueueChecks,
  defineRabbitmqQueues,
  transferLeadership,
} from './queues-commands.ts';
import { refusals3, refusals4, type RefusalTexts } from './refusals.ts';
import { storeCommands } from './store-commands.ts';
import { defineRabbitmqStreams } from './stream-commands.ts';
import { defineRabbitmqUpgrade } from './upgrade-commands.ts';
import { deleteAnyUser, userCommands } from './user-commands.ts';
import { checkingCommands, virtualHostCommands } from './virtual-host-commands.ts';

export type ToolName =
  | 'rabbitmqctl'
  | 'rabbitmq-queues'
  | 'rabbitmq-streams'
  | 'rabbitmq-upgrade'
  | 'rabbitmq-plugins'
  | 'rabbitmq-diagnostics';

export type Tools = Readonly<Record<ToolName, ReadonlyMap<string, ToolCommand>>> & {
  readonly refusals: RefusalTexts;
};

/** Commands of `rabbitmqctl` that `rabbitmq-diagnostics` also has. */
const SHARED: readonly string[] = [
  'cluster_status',
  'node_health_check',
  'list_queues',
  'list_exchanges',
  'list_bindings',
  'list_policies',
  'list_vhosts',
  'list_vhost_limits',
  'list_user_limits',
  'list_permissions',
  'list_topic_permissions',
  'list_users',
  'list_user_permissions',
];

/** The commands of `rabbitmqctl` that every version has. Some of them differ between versions. */
function defineCommonCommands(version: Version): readonly ToolCommand[] {
  return [
    ...clusterCommands,
    ...definePolicyCommands(version),
    ...queueCommands,
    ...limitCommands,
    ...virtualHostCommands,
    ...userCommands,
    ...parameterCommands,
    ...featureFlagCommands,
    closeAllConnections,
    defineStatusCommand(version),
    defineHealthCheck(version),
    defineClusterStatus(version),
    listQueues(version),
    importDefinitions(version),
  ];
}

function defineTools3(version: Version): Readonly<Record<ToolName, readonly ToolCommand[]>> {
  const texts = getQueueTexts(version);
  const ofDeprecated = version.hasDeprecatedFeatures
    ? [removeMirroring, listDeprecatedFeatures, evaluate]
    : [];
  return {
    rabbitmqctl: [...defineCommonCommands(version), ...mnesiaCommands, ...mirrorCommands, ...ofDeprecated],
    'rabbitmq-queues': [...defineRabbitmqQueues(texts), mirrorSyncCheck],
    'rabbitmq-streams': defineRabbitmqStreams(version),
    'rabbitmq-upgrade': defineRabbitmqUpgrade(version, texts),
    'rabbitmq-plugins': pluginCommands,
    'rabbitmq-diagnostics': [...defineQueueChecks(texts), mirrorSyncCheck],
  };
}

function defineTools4(version: Version): Readonly<Record<ToolName, readonly ToolCommand[]>> {
  const texts = getQueueTexts(version);
  const isKhepri = version.metadataStore === 'khepri';
  return {
    rabbitmqctl: [
      ...defineCommonCommands(version),
      ...(isKhepri ? [...khepriCommands, deleteAnyUser] : mnesiaCommands),
      ...checkingCommands,
      listDeprecatedFeatures,
      evaluate,
    ],
    'rabbitmq-queues': [
      ...defineRabbitmqQueues(texts),
      mirrorCheckWithoutEffect,
      ...(isKhepri ? [transferLeadership] : []),
    ],
    'rabbitmq-streams': defineRabbitmqStreams(version),
    'rabbitmq-upgrade': defineRabbitmqUpgrade(version, texts),
    'rabbitmq-plugins': hasDelayPlugin(version) ? pluginCommands : [],
    'rabbitmq-diagnostics': [
      ...defineQueueChecks(texts),
      ...diagnosticsOf4,
      ...(isKhepri ? storeCommands : []),
      listDeprecatedFeatures,
      mirrorCheckWithoutEffect,
    ],
  };
}

function buildTools(version: Version): Tools {
  const tools = version.toolWords === 3 ? defineTools3(version) : defineTools4(version);
  const rabbitmqctl = indexByName(tools.rabbitmqctl);
  return {
    refusals: version.toolWords === 3 ? refusals3 : refusals4,
    rabbitmqctl,
    'rabbitmq-queues': indexByName(tools['rabbitmq-queues']),
    'rabbitmq-streams': indexByName(tools['rabbitmq-streams']),
    'rabbitmq-upgrade': indexByName(tools['rabbitmq-upgrade']),
    'rabbitmq-plugins': indexByName(tools['rabbitmq-plugins']),
    'rabbitmq-diagnostics': indexByName([
      ...rabbitmqDiagnostics,
      defineLocalAlarmsCheck(version),
      ...defineVersionCommands(version),
      ...SHARED.map((name) => rabbitmqctl.get(name)!),
      ...tools['rabbitmq-diagnostics'],
    ]),
  };
}

const made = new Map<Version, Tools>();

/** The command line tools of a version. */
export function getTools(version: Version): Tools {
  let tools = made.get(version);
  if (tools === undefined) made.set(version, (tools = buildTools(version)));
  return tools;
}
