/** The steps of an upgrade in the same cluster: node by node, or with all nodes stopped. */
import {
  type Cluster,
  formatVhostCommand,
  formatWholeRemedy,
  type Hop,
  isSingleNode,
  listManuallySynchronised,
  losesMirrors,
  type ObstacleKind,
  type UpgradeObstacle,
} from '../rules/index.ts';
import { listMigratedQueues, planMigrationSteps } from './migration.ts';
import { planFullRestart, planPodRestart, planRollout, type Pods, typeInPods } from './pods.ts';
import {
  anyNode,
  COMMAND_US,
  formatCommands,
  installComment,
  planCommands,
  describeIrreversibleFlags,
  type PlannedStep,
  type RehearsalRow,
  toCommandRow,
  toRemark,
  toWaitRow,
} from './steps.ts';
import { SECOND_US } from '../../time.ts';

/** How a rolling upgrade is carried out. Each common mistake changes one of these options. */
export interface RollingOptions {
  /** Time from the last node's start until feature flags are enabled; null: flags are never enabled. */
  readonly flagsUs: number | null;
  /** Pause between the start of one node and the stop of the next. */
  readonly pauseUs: number;
  readonly drains: boolean;
  /** Mirroring is removed from policies before the first node stops. */
  readonly removesMirrors: boolean;
  /** Classic queues are migrated to quorum queues first, where an obstacle asks for it. */
  readonly migrates: boolean;
  /** Series that are skipped. */
  readonly skips: readonly string[];
  /** Series for which all nodes stop before the first one starts again. */
  readonly stopsAllFor: readonly string[];
  /** The first node is killed instead of stopped. */
  readonly kills: boolean;
  /** The last node is forgotten instead of upgraded. */
  readonly forgets: boolean;
}

/** The cluster and its obstacles. */
export interface UpgradeSubject {
  readonly hops: readonly Hop[];
  readonly cluster: Cluster;
  readonly obstacles: readonly UpgradeObstacle[];
  /** Names of the nodes in the order in which they are upgraded. */
  readonly order: readonly string[];
  readonly pods: Pods | undefined;
}

/**
 * Time planned for the restart of one node, draining included. A restart that takes longer overlaps with the next step.
 */
const NODE_US = 20 * SECOND_US;
const PAUSE_US = 30 * SECOND_US;
/** Time planned for the synchronisation of mirrors. */
const SYNC_US = 30 * SECOND_US;
const FLAGS_AFTER_US = 30 * SECOND_US;

export const recommended: RollingOptions = {
  flagsUs: FLAGS_AFTER_US,
  pauseUs: PAUSE_US,
  drains: true,
  removesMirrors: true,
  migrates: true,
  skips: [],
  stopsAllFor: [],
  kills: false,
  forgets: false,
};

const enableAll = 'enable_feature_flag all';
/** The commands with which a node hands its work over to its peers. */
const handOver = ['rabbitmq-upgrade await_online_quorum_plus_one --timeout 600', 'rabbitmq-upgrade drain'];

const AWAIT_MIRROR = 'await_online_synchronized_mirror --timeout 600';

function describePause(pauseUs: number): string {
  return `# wait ${pauseUs / SECOND_US} s before the next node`;
}

/** The steps through all series, with these options. */
export function planRollingSteps(subject: UpgradeSubject, options: RollingOptions): readonly PlannedStep[] {
  const hops = subject.hops.filter(({ to }) => !options.skips.includes(to));
  const [first] = hops;
  const last = hops.at(-1);
  if (first === undefined || last === undefined) return [];
  // Where Khepri is stable, the feature flags of the preparation already migrate the metadata.
  const isEarly = (hop: Hop): boolean => hop === first && hop.before.metadataStore === 'khepri';
  const steps = [
    ...(options.migrates ? planMigrationSteps(first.to, subject) : []),
    ...(isEarly(first) ? planRemedies(first, subject) : []),
    planPreparation(first, subject, options),
    ...hops.flatMap((hop) => [
      ...planMirrorRemoval(hop, subject, options),
      ...planRestarts(hop, subject),
      ...(isEarly(hop) ? [] : planRemedies(hop, subject)),
      ...planReplacements(hop, subject, options),
      planFlags(hop, subject, options),
      ...planUndo(hop, subject),
    ]),
    ...(isSingleNode(first.scenario) ? [] : [planRebalance(last, subject)]),
  ];
  return subject.pods === undefined ? steps : typeInPods(subject.pods, subject.order, steps);
}

function planReplacements(
  hop: Hop,
  subject: UpgradeSubject,
  options: RollingOptions,
): readonly PlannedStep[] {
  const { to } = hop;
  const { pods } = subject;
  if (pods !== undefined) {
    const stopsAll = options.stopsAllFor.includes(to);
    const settings = listRemarksOnSettings(hop, subject);
    const remarks = [
      ...settings,
      ...(settings.length > 0
        ? ['# apply these settings and the image in one change, since each may restart the pods']
        : []),
      ...(!stopsAll && pods.owner !== 'operator' && mayHaveMirrors(hop)
        ? [`# with mirrored queues, the pods' preStop hook must run rabbitmq-upgrade ${AWAIT_MIRROR}`]
        : []),
    ];
    return [
      { to, ...(stopsAll ? planFullRestart : planRollout)(pods, to, remarks), ...describeNoRollback(hop) },
    ];
  }
  if (isSingleNode(hop.scenario)) return [planOnlyNode(hop, subject, options)];
  return options.stopsAllFor.includes(to)
    ? [planAllNodes(hop, subject)]
    : [planNodeByNode(hop, subject, options)];
}

/** The input need not show every policy, so the steps wait for mirrors wherever both series have them. */
function mayHaveMirrors({ after, scenario }: Hop): boolean {
  return after.mirrorsQueues && !isSingleNode(scenario);
}

function planPreparation(
  { to, from }: Hop,
  { order }: UpgradeSubject,
  { flagsUs }: RollingOptions,
): PlannedStep {
  return {
    to,
    title: `Install the latest ${from} patch release, enable all feature flags, and back up the definitions`,
    on: anyNode,
    commands: [
      `rabbitmqctl ${enableAll}`,
      'rabbitmqctl export_definitions before-upgrade.json',
      '# never restore a single node from a disk snapshot: it would lose messages that it has confirmed (U-HAZ-36)',
    ],
    why: `A ${to} node refuses to start if a required feature flag is disabled, and upgrade bugs are fixed in patch releases of the old series.`,
    trial: flagsUs === null ? [] : [toCommandRow(enableAll, order[0]!)],
  };
}

function planMirrorRemoval(
  hop: Hop,
  { cluster, order }: UpgradeSubject,
  { removesMirrors }: RollingOptions,
): readonly PlannedStep[] {
  const { to } = hop;
  if (!removesMirrors || !losesMirrors(hop, cluster)) return [];
  const [node = ''] = order;
  const rows = [
    ...(isSingleNode(hop.scenario)
      ? []
      : [toCommandRow('rebalance classic', node, 'rabbitmq-queues', 2 * COMMAND_US)]),
    toCommandRow('remove_classic_queue_mirroring_from_policies', node),
  ];
  return [
    {
      to,
      title: 'Remove mirroring from all policies before stopping any node',
      on: anyNode,
      why: `A ${to} node refuses to start while a mirroring policy exists, and a node that stops with mirrors on it loses its other queues.`,
      ...planCommands(rows, node),
    },
  ];
}

/** The restart that clients of AMQP 1.0 need between the feature flags of one series and the next series. */
function planRestarts(
  { from, to, scenario }: Hop,
  { obstacles, order, pods }: UpgradeSubject,
): readonly PlannedStep[] {
  if (!obstacles.some(({ kind, since }) => kind === 'amqp10_clients' && since === to)) return [];
  const isAlone = isSingleNode(scenario);
  return [
    {
      to,
      title: isAlone
        ? `Restart the node, still on ${from}`
        : `Restart the nodes one at a time, still on ${from}`,
      on: order.join(', then '),
      commands: [
        ...(isAlone ? [] : handOver),
        'rabbitmqctl stop',
        '# start the node',
        'rabbitmqctl await_startup',
        ...(isAlone ? [] : [describePause(PAUSE_US)]),
      ],
      why: `AMQP 1.0 clients can fail on ${to} unless the nodes were restarted after the ${from} feature flags were enabled.`,
      trial: [
        {
          row: { upgrade: order, to: from, drain: !isAlone, pause: `${PAUSE_US / SECOND_US}s` },
          lastsUs: order.length * (NODE_US + PAUSE_US),
        },
      ],
      ...(pods !== undefined && planPodRestart(pods)),
    },
  ];
}

/** Obstacles whose remedy is another step of every upgrade. */
const haveSteps: readonly ObstacleKind[] = [
  'mirroring_policy',
  'missing_feature_flag',
  'faulty_patch',
  'amqp10_clients',
];
/** Obstacles in `rabbitmq.conf`. Older nodes may not know the new line, so it changes while the node is stopped. */
const inSettings: readonly ObstacleKind[] = [
  'refused_setting',
  'renamed_setting',
  'small_frames',
  'mqtt_packet_size',
];
/** Obstacles that no rehearsal has, so that it runs as the cluster does after their remedy. */
const notSimulated: readonly ObstacleKind[] = [
  'khepri_too_early',
  'imported_mirroring',
  'skipped_series',
  'early_feature_flags',
];

/** False if the rehearsal cannot show what the remedy of this obstacle does to the cluster and its clients. */
export function isRemedyRehearsed({ kind, changes, commands }: UpgradeObstacle): boolean {
  return (changes ?? commands) !== undefined || [...haveSteps, ...inSettings, ...notSimulated].includes(kind);
}

function listObstacles({ to }: Hop, { obstacles }: UpgradeSubject): readonly UpgradeObstacle[] {
  return obstacles.filter(
    ({ kind, weight, since, migrates }) =>
      weight !== 'changes' && since === to && !haveSteps.includes(kind) && migrates === undefined,
  );
}

/** The step that removes everything that the next series refuses, or that would lose messages. */
function planRemedies(hop: Hop, subject: UpgradeSubject): readonly PlannedStep[] {
  const { to } = hop;
  const [anywhere = ''] = subject.order;
  const found = listObstacles(hop, subject).filter(({ kind }) => !inSettings.includes(kind));
  if (found.length === 0) return [];
  const listRows = ({ commands = [] }: UpgradeObstacle): readonly RehearsalRow[] =>
    commands.map(({ command, on = anywhere }) => toCommandRow(command, on, 'rabbitmqctl', 2 * COMMAND_US));
  return [
    {
      to,
      title: `Resolve the blockers for ${to}`,
      on: 'each node, or the client',
      commands: found.flatMap((obstacle) => [
        remarkOn(obstacle),
        ...(obstacle.procedure ?? []).map(({ text }) => text),
        ...formatCommands(listRows(obstacle), ''),
      ]),
      why: 'Otherwise upgraded nodes would reject these items, or messages would be lost.',
      trial: found.flatMap(listRows),
    },
  ];
}

/** The step that takes back what was only for the time of the upgrade. */
function planUndo(hop: Hop, subject: UpgradeSubject): readonly PlannedStep[] {
  const { to } = hop;
  const commands = listObstacles(hop, subject).flatMap(({ undo = [] }) => undo);
  if (commands.length === 0) return [];
  return [
    {
      to,
      title: 'Undo the temporary changes for this upgrade',
      on: anyNode,
      why: 'They would block the next upgrade.',
      ...planCommands(
        commands.map(({ command, on = subject.order[0]! }) => toCommandRow(command, on)),
        subject.order[0]!,
      ),
    },
  ];
}

function remarkOn(obstacle: UpgradeObstacle): string {
  const { subject, place } = obstacle;
  const where = place === null ? '' : ` (${place.file}:${place.line})`;
  return toRemark(`${subject}${where}: ${formatWholeRemedy(obstacle)}`);
}

/** Feature flags are not the only obstacle: a node's data (U-12) and quorum queues (U-HAZ-34) change without them. */
function describeNoRollback({ to, from }: Hop): Pick<PlannedStep, 'no_way_back'> {
  return {
    no_way_back: `RabbitMQ does not support downgrading a node to ${from} once it has started on ${to}.`,
  };
}

/** Lines of `rabbitmq.conf` that change together with the version. */
function listRemarksOnSettings(hop: Hop, subject: UpgradeSubject): readonly string[] {
  return listObstacles(hop, subject)
    .filter(({ kind }) => inSettings.includes(kind))
    .map(remarkOn);
}

/** The commands that replace one node, from its stop to its start. */
function listReplacementCommands(hop: Hop, subject: UpgradeSubject): readonly string[] {
  const { to } = hop;
  return ['rabbitmqctl stop', ...listRemarksOnSettings(hop, subject), installComment(to)];
}

/** The commands that synchronise the mirrors which a restarted node has left empty. */
function listSyncCommands(
  hop: Hop,
  { cluster, obstacles }: UpgradeSubject,
  { migrates }: RollingOptions,
): readonly string[] {
  const migrated = new Set(migrates ? listMigratedQueues(obstacles) : []);
  const queues = listManuallySynchronised(hop, cluster).filter(({ shownName }) => !migrated.has(shownName));
  return [...new Set(queues.map(({ vhost, name }) => formatVhostCommand('sync_queue', vhost, name)))];
}

function planNodeByNode(hop: Hop, subject: UpgradeSubject, options: RollingOptions): PlannedStep {
  const { to } = hop;
  const { order } = subject;
  const { flagsUs, pauseUs, drains, kills, forgets } = options;
  const [first = ''] = order;
  const nodes = forgets ? order.slice(0, -1) : order;
  const enablesFlags = flagsUs !== null && !forgets;
  const syncs = listSyncCommands(hop, subject, options);
  const toUpgradeRow = (some: readonly string[]): RehearsalRow => {
    const isLast = some.at(-1) === nodes.at(-1);
    return {
      row: {
        upgrade: some,
        to,
        ...(drains && !kills && { drain: true }),
        pause: `${pauseUs / SECOND_US}s`,
        // oxlint-disable-next-line unicorn/no-thenable -- the key of a row, which nobody awaits
        ...(enablesFlags && isLast && { then: enableAll, in: `${flagsUs / SECOND_US}s` }),
      },
      lastsUs: some.length * (NODE_US + pauseUs) - (isLast ? pauseUs : 0),
    };
  };
  const synchroniseAndUpgrade = (node: string): readonly RehearsalRow[] => [
    ...syncs.map((command) =>
      toCommandRow(command, kills && node === first ? order[1]! : node, 'rabbitmqctl', 0),
    ),
    toWaitRow(SYNC_US),
    toUpgradeRow([node]),
  ];
  return {
    to,
    title: `Upgrade the nodes to ${to}, one at a time`,
    on: order.join(', then '),
    commands: [
      'rabbitmq-diagnostics check_running && rabbitmq-diagnostics check_local_alarms',
      ...syncs.map((command) => `rabbitmqctl ${command}`),
      ...(mayHaveMirrors(hop) ? [`rabbitmq-upgrade ${AWAIT_MIRROR}`] : []),
      ...handOver,
      ...listReplacementCommands(hop, subject),
      'rabbitmqctl await_startup',
      describePause(pauseUs),
    ],
    why: 'Stopping the next node too early makes quorum queues lose quorum.',
    ...describeNoRollback(hop),
    trial: [
      ...(kills ? [{ row: { kill: first }, lastsUs: SECOND_US }] : []),
      ...(syncs.length === 0 ? [toUpgradeRow(nodes)] : nodes.flatMap(synchroniseAndUpgrade)),
      ...(forgets ? rehearseForgetting(order) : []),
    ],
  };
}

/** A single node has no peer to wait for or to drain to. */
function planOnlyNode(hop: Hop, subject: UpgradeSubject, options: RollingOptions): PlannedStep {
  return {
    ...planNodeByNode(hop, subject, { ...options, drains: false }),
    title: `Upgrade the node to ${hop.to} during a maintenance window`,
    commands: [...listReplacementCommands(hop, subject), 'rabbitmqctl await_startup'],
    why: 'No other node can serve clients until this one is back.',
  };
}

/** The last node is stopped and forgotten. */
function rehearseForgetting(order: readonly string[]): readonly RehearsalRow[] {
  const last = order.at(-1)!;
  return [
    toCommandRow('stop', last),
    toCommandRow(`forget_cluster_node rabbit@${last}`, order[0]!, 'rabbitmqctl', FLAGS_AFTER_US),
    toCommandRow(enableAll, order[0]!),
  ];
}

/** All nodes stop, then all start. The node that stopped last starts first. No node waits for another one to start. */
function planAllNodes(hop: Hop, subject: UpgradeSubject): PlannedStep {
  const { to } = hop;
  const { order } = subject;
  const back = order.toReversed();
  return {
    to,
    title: `Stop all nodes, then start them on ${to}`,
    on: `stop ${order.join(', then ')}; start ${back.join(', then ')}`,
    commands: listReplacementCommands(hop, subject),
    why: 'The node that stopped last has the newest data, so it starts first. The others wait for it.',
    ...describeNoRollback(hop),
    trial: [
      ...order.map((node) => toCommandRow('stop', node)),
      ...back.map((node, index) => ({
        row: { upgrade: node, to },
        lastsUs: index === back.length - 1 ? NODE_US : SECOND_US,
      })),
    ],
  };
}

/** The state machine that a quorum queue runs: `quorum_status` only shows what the node could run. */
function describeMachineCheck(hop: Hop): readonly string[] {
  const { scenario, before, after } = hop;
  // A name with other characters could end the quotes of the command.
  const queue = scenario.topology.queues.find(
    (each) => each.arguments['x-queue-type'] === 'quorum' && /^[\w./-]+$/.test(each.vhost + each.name),
  );
  if (queue === undefined || before.configKeys >= after.configKeys) return [];
  const group = `${encodeURIComponent(queue.vhost)}_${queue.name}`;
  return [
    `# run this for each quorum queue on its leader's node; it must print ${after.quorumMachine}`,
    `rabbitmqctl eval "maps:get(effective_machine_version, element(2, ra:member_overview({'${group}', node()})))."`,
  ];
}

function planFlags(hop: Hop, { order, pods }: UpgradeSubject, options: RollingOptions): PlannedStep {
  const { to } = hop;
  const { flagsUs, stopsAllFor } = options;
  // Where nodes start one after the other, the row of their upgrade enables the flags.
  const isSeparate = (stopsAllFor.includes(to) || pods !== undefined) && flagsUs !== null;
  return {
    to,
    title: `Wait 30 s after the ${isSingleNode(hop.scenario) ? 'node' : 'last node'} has started, then enable the ${to} feature flags`,
    on: anyNode,
    commands: [...describeMachineCheck(hop), `rabbitmqctl ${enableAll}`],
    why: 'The next upgrade requires these flags. Quorum queues switch to the new version a few seconds after the last node starts, and enabling the flags before that destroys them.',
    no_way_back: describeIrreversibleFlags(to),
    trial: [toWaitRow(flagsUs ?? 0), isSeparate ? toCommandRow(enableAll, order[0]!) : toWaitRow(COMMAND_US)],
  };
}

function planRebalance({ to }: Hop, { order }: UpgradeSubject): PlannedStep {
  return {
    to,
    title: 'Rebalance the queue leaders',
    on: anyNode,
    why: 'The restarts have moved the leaders, leaving none on the last node.',
    ...planCommands([toCommandRow('rebalance all', order[0]!, 'rabbitmq-queues', 2 * COMMAND_US)], order[0]!),
  };
}
