/** Finds the settings under which the number of queues and clients matters, so that they must not be grouped. */
import type { SettingObstacle } from '../../catalog/versions/settings/row.ts';
import { settingRows } from '../../catalog/versions/settings/rows.ts';
import { listRoles } from '../../scenario/chaos/action-nodes.ts';
import { listClusters } from '../../scenario/clusters.ts';
import { usesDelayPlugin } from '../../scenario/delayed-exchanges.ts';
import type { ChaosRow, FieldTable, Scenario } from '../../scenario/model.ts';
import { listOwnHeaders } from '../../scenario/workload-roles.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';

/** `expectations`: they are about all queues. Only a caller that needs them is kept from grouping by that. */
export type GroupingObstacle =
  | SettingObstacle
  | 'autohealWinner'
  | 'chosenReplicas'
  | 'chosenNodes'
  | 'linkedClusters'
  | 'hiddenRoutes'
  | 'delayedMessages'
  | 'selectiveStep'
  | 'matrix'
  | 'expectations';

/** Null if the queues can be grouped. */
export function findObstacle(scenario: Scenario): GroupingObstacle | null {
  const ofSettings = settingRows.flatMap(([, { preventsGrouping: prevents }]) =>
    prevents && scenario.nodes.some(({ config }) => prevents.when(config)) ? prevents.because : [],
  );
  const first = obstacles.find(
    ([kind, applies]) => ofSettings.some((each) => each === kind) || applies(scenario),
  );
  return first?.[0] ?? null;
}

/** The smallest default number of replicas of all versions. */
const USUAL_REPLICAS = 3;

const obstacles: readonly (readonly [kind: GroupingObstacle, applies: (scenario: Scenario) => boolean])[] = [
  [
    'autohealWinner',
    ({ partitionHandling: handling, nodes }) =>
      nodes[0]?.config.ignoresPartitions !== true &&
      (handling.kind === 'autoheal' ||
        (handling.kind === 'pause_if_all_down' && handling.recover === 'autoheal')),
  ],
  [
    'placedLeaders',
    (scenario) =>
      collectValues(scenario, 'queue-master-locator', 'queue-leader-locator').some(
        (locator) => locator !== 'client-local',
      ),
  ],
  ['chosenReplicas', hasChosenReplicas],
  [
    'chosenNodes',
    ({ workloads, statefulSet }) =>
      statefulSet !== undefined || workloads.some(({ via }) => via.some(({ kind }) => kind !== 'node')),
  ],
  [
    'limitedCount',
    ({ topology: { vhosts, users } }) =>
      [...vhosts, ...users].some(({ limits = {} }) => Object.keys(limits).length > 0),
  ],
  [
    'sharedResources',
    ({ nodes, links, clientLinks }) =>
      nodes.some(({ disk }) => disk.freeBytes !== null) ||
      [...links.slice(1), ...clientLinks.slice(1)].some((link) => link.bandwidthBitsPerSecond !== undefined),
  ],
  [
    'linkedClusters',
    ({ topology: { parameters, shovels = [] }, nodes }) =>
      parameters.length + shovels.length > 0 || listClusters(nodes).length > 1,
  ],
  [
    'hiddenRoutes',
    ({ topology: { topicPermissions = [] }, workloads }) =>
      topicPermissions.length > 0 ||
      workloads.flatMap(listOwnHeaders).some((table) => 'CC' in table || 'BCC' in table),
  ],
  ['delayedMessages', usesDelayPlugin],
  ['selectiveStep', ({ chaos }) => !chaos.every(treatsAllAlike)],
  ['matrix', ({ matrix }) => Object.keys(matrix).length > 0],
];

function hasChosenReplicas(scenario: Scenario): boolean {
  const { nodes, topology } = scenario;
  const types = [
    ...collectValues(scenario, 'queue-type'),
    ...[...topology.vhosts, ...nodes.map(({ config }) => config)].flatMap(
      (each) => each.defaultQueueType ?? [],
    ),
  ];
  const sizes = [
    ...(types.some((type) => type !== 'classic') ? [USUAL_REPLICAS] : []),
    ...nodes.flatMap(({ config }) => config.quorumClusterSize ?? []),
    ...collectValues(scenario, 'quorum-initial-group-size', 'initial-cluster-size', 'target-group-size'),
    ...topology.policies.flatMap(({ definition }) =>
      definition['ha-mode'] === 'exactly' ? [definition['ha-params']] : [],
    ),
  ];
  return sizes.some((size) => Number(size) < nodes.length);
}

/** The values that any policy or queue argument gives to these settings. */
function collectValues({ topology, workloads }: Scenario, ...keys: readonly string[]): readonly unknown[] {
  const tables: readonly (FieldTable | undefined)[] = [
    ...topology.queues.map((queue) => queue.arguments),
    ...[...topology.policies, ...(topology.operatorPolicies ?? [])].map(({ definition }) => definition),
    ...workloads.flatMap((each) => [
      'declare' in each ? each.declare?.arguments : undefined,
      'queueDeclaration' in each ? each.queueDeclaration?.arguments : undefined,
      'publish' in each ? each.publish.queueDeclaration?.arguments : undefined,
    ]),
  ];
  return tables.flatMap((table) => keys.flatMap((key) => table?.[key] ?? table?.[`x-${key}`] ?? []));
}

const NODE_COMMANDS: ReadonlySet<string> = new Set(['stop', 'shutdown', 'stop_app', 'start_app']);

function treatsAllAlike({ when, action }: ChaosRow): boolean {
  if (when.kind !== 'at' || listRoles(action).length > 0) return false;
  return action.verb === 'rabbitmqctl'
    ? NODE_COMMANDS.has(action.words[0] ?? '')
    : getVerb(action).allowsGrouping;
}
