/** Observations about the nodes: outages, alarms, limits and versions. */
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSubject,
  list,
  listFew,
} from '../../../text/phrases.ts';
import { formatBytes } from '../../../output/words/bytes.ts';
import type { ClusterFacts, NodeFacts, ReportedUsage } from '../../readers/management/facts.ts';
import { sortDistinct } from '../../readers/management/snapshot.ts';
import { observeAll, type ObservedRisk, formatWholePercent } from './observation.ts';
import { toShellLine } from '../messaging/fix-lines.ts';

const NEAR_LIMIT_SHARE = 0.8;
/** RabbitMQ's default, which its own production guidelines call too low. */
const DEFAULT_DISK_LIMIT_BYTES = 50_000_000;
const DISK_HEADROOM_BYTES_MIN = 500_000_000;

const nameNodes = (names: readonly string[]): string =>
  names.length > 3 ? listFew(names, 'nodes') : `${chooseVerb(names, 'Node', 'Nodes')} ${list(names)}`;

export function observeNodes(facts: ClusterFacts): readonly ObservedRisk[] {
  return [
    ...observeOutages(facts),
    ...observeAlarms(facts),
    ...observeNearLimits(facts.nodes),
    ...observeLayout(facts),
  ];
}

function observeOutages({ nodes, vhosts }: ClusterFacts): readonly ObservedRisk[] {
  return [
    ...observeAll(
      nodes.filter(({ running }) => !running),
      (names) => ({
        kind: 'node_down',
        title: `${nameNodes(names)} ${chooseVerb(names, 'is', 'are')} not running`,
        message: `Only ${nodes.length - names.length} of ${nodes.length} nodes are up, so the cluster has less redundancy than it was built with.`,
        nodes: names,
      }),
    ),
    ...observeAll(
      nodes.filter(({ partitions }) => partitions.length > 0),
      (names, partitioned) => ({
        kind: 'network_partition',
        title: 'The cluster is in a network partition',
        message:
          'Each side acts on its own, and the changes of one side are discarded when the partition is healed.',
        evidence: partitioned.map(
          ({ name, partitions }) => `Node ${name} is partitioned from ${list(partitions)}.`,
        ),
        nodes: sortDistinct([...names, ...partitioned.flatMap(({ partitions }) => partitions)]),
      }),
    ),
    ...observeAll(
      vhosts.filter(({ stoppedOn }) => stoppedOn.length > 0),
      (names, stopped) => ({
        kind: 'vhost_down',
        title: `${formatSubject('virtual host', names)} ${chooseVerb(names, 'is', 'are')} down on a running node`,
        message: 'Clients cannot connect to it there, and its classic queues on that node are unavailable.',
        nodes: sortDistinct(stopped.flatMap(({ stoppedOn }) => stoppedOn)),
      }),
    ),
    ...observeAll(
      nodes.filter(({ running, inMaintenance }) => running && inMaintenance),
      (names) => ({
        kind: 'node_in_maintenance',
        title: `${nameNodes(names)} ${chooseVerb(names, 'is', 'are')} in maintenance mode`,
        message: 'A drained node accepts no clients and leads no queues.',
        fix: { lines: [toShellLine('rabbitmq-upgrade', 'revive')] },
        nodes: names,
      }),
    ),
  ];
}

function observeAlarms({ nodes, connections }: ClusterFacts): readonly ObservedRisk[] {
  const blocked = sortDistinct(
    connections.filter(({ state }) => state === 'blocked').map(({ client }) => client),
  );
  const who = blocked.length === 0 ? '' : ` It is blocking ${formatNounWithNames('client', blocked)} now.`;
  return (['memory', 'disk'] as const).flatMap((resource) =>
    observeAll(
      nodes.filter((node) => node.alarms.includes(resource)),
      (names) => ({
        kind: `${resource}_alarm`,
        title: `${nameNodes(names)} ${chooseVerb(names, 'has', 'have')} raised a ${resource} alarm`,
        message: `An alarm blocks publishers on every node until it clears.${who}`,
        fix: {
          summary: `Consume or purge the longest queues, or give the node more ${resource === 'disk' ? 'disk space' : 'memory'}.`,
        },
        nodes: names,
        clients: blocked,
      }),
    ),
  );
}

const LIMITS = [
  [
    'memory',
    'memoryBytes',
    'memory high watermark',
    'At the watermark, publishers are blocked on every node.',
  ],
  [
    'file_descriptors',
    'fileDescriptors',
    'file descriptor limit',
    'At the limit, the node refuses connections and cannot open queue files.',
  ],
  ['sockets', 'sockets', 'socket limit', 'At the limit, the node refuses connections.'],
  [
    'processes',
    'processes',
    'Erlang process limit',
    'At the limit, the node cannot open connections, channels or queues.',
  ],
] as const;

function observeNearLimits(nodes: readonly NodeFacts[]): readonly ObservedRisk[] {
  const computeShare = (usage: ReportedUsage | null): number =>
    usage === null ? 0 : usage.used / usage.limit;
  const isDiskLow = ({ diskBytes: disk, alarms: raised }: NodeFacts): boolean =>
    disk !== null &&
    !raised.includes('disk') &&
    disk.free - disk.limit < Math.max(DISK_HEADROOM_BYTES_MIN, disk.limit / 4);
  return [
    ...LIMITS.flatMap(([kind, key, limit, message]) =>
      observeAll(
        nodes.filter(
          (node) =>
            computeShare(node[key]) >= NEAR_LIMIT_SHARE && !(kind === 'memory' && node.alarms.includes(kind)),
        ),
        (names, near) => ({
          kind: `${kind}_near_limit`,
          title: `${nameNodes(names)} ${chooseVerb(names, 'is', 'are')} close to the ${limit}`,
          message: `Usage is at ${formatWholePercent(Math.max(...near.map((node) => computeShare(node[key]))))}. ${message}`,
          evidence: near.map((node) => {
            const text = kind === 'memory' ? formatBytes : formatNumber;
            return `Node ${node.name} uses ${text(node[key]!.used)} of ${text(node[key]!.limit)}.`;
          }),
          nodes: names,
        }),
      ),
    ),
    ...observeAll(nodes.filter(isDiskLow), (names, low) => ({
      kind: 'disk_near_limit',
      title: `${nameNodes(names)} ${chooseVerb(names, 'is', 'are')} close to a disk alarm`,
      message: 'When free space falls below the limit, publishers are blocked on every node.',
      evidence: low.map(
        ({ name, diskBytes }) =>
          `Node ${name} has ${formatBytes(diskBytes!.free)} free, and its limit is ${formatBytes(diskBytes!.limit)}.`,
      ),
      nodes: names,
    })),
    ...observeAll(
      nodes.filter(({ diskBytes }) => diskBytes !== null && diskBytes.limit <= DEFAULT_DISK_LIMIT_BYTES),
      (names) => ({
        kind: 'low_disk_free_limit',
        title: `The disk alarm leaves only ${formatBytes(DEFAULT_DISK_LIMIT_BYTES)} or less in reserve`,
        message:
          'A busy node can write more than that between two checks, and it crashes if the disk fills up.',
        nodes: names,
      }),
    ),
  ];
}

function observeLayout({ nodes, queues }: ClusterFacts): readonly ObservedRisk[] {
  const observations: ObservedRisk[] = [];
  // Two nodes cannot survive any failure with a majority, which a simulation proves.
  if (nodes.length > 2 && nodes.length % 2 === 0)
    observations.push({
      kind: 'even_node_count',
      title: `The cluster has an even number of nodes (${nodes.length})`,
      message: `It tolerates no more failures than ${nodes.length - 1} nodes would, and a partition into equal halves leaves no majority.`,
      fix: { summary: `Run ${nodes.length - 1} or ${nodes.length + 1} nodes.` },
      nodes: nodes.map(({ name }) => name),
    });
  const led = queues.filter(({ exclusive, leader }) => !exclusive && leader !== null);
  const available = nodes.filter(({ running, inMaintenance }) => running && !inMaintenance);
  for (const { name } of available.length > 1 && led.length >= 4 ? available : []) {
    const own = led.filter(({ leader }) => leader === name);
    if (own.length < (available.length > 2 ? 0.8 : 0.9) * led.length) continue;
    const [vhost = '/', another] = sortDistinct(own.map((queue) => queue.vhost));
    observations.push({
      kind: 'leaders_on_one_node',
      title: `Node ${name} leads ${formatNumber(own.length)} of ${formatCounted(led.length, queues.some(({ exclusive }) => exclusive) ? 'non-exclusive queue' : 'queue')}`,
      message: 'It does most of the work, and its failure interrupts all of these queues at once.',
      fix: { lines: [toShellLine('rabbitmq-queues', 'rebalance', 'all')] },
      nodes: [name],
      ...(another === undefined && { vhost, queues: own.map((queue) => queue.name) }),
    });
  }
  return observations;
}

/** Other findings name the queues that use these: the upgrade's obstacles, and non-durable queues. */
const CHECKED_FEATURES: ReadonlySet<string> = new Set([
  'classic_queue_mirroring',
  'transient_nonexcl_queues',
]);

export function observeMixedVersions({ nodes }: ClusterFacts): readonly ObservedRisk[] {
  const running = sortDistinct(nodes.flatMap((node) => node.version ?? []));
  if (running.length < 2) return [];
  return [
    {
      kind: 'mixed_versions',
      title: `The nodes run different versions of RabbitMQ: ${list(running)}`,
      message: 'Mixed versions are supported only for the duration of a rolling upgrade.',
      evidence: nodes.flatMap((node) =>
        node.version === null ? [] : [`Node ${node.name} runs ${node.version}.`],
      ),
      nodes: nodes.map(({ name }) => name),
    },
  ];
}

export function observeDisabledFlags({ disabledFeatureFlags }: ClusterFacts): readonly ObservedRisk[] {
  if (!disabledFeatureFlags?.length) return [];
  return [
    {
      kind: 'disabled_feature_flags',
      key: disabledFeatureFlags.toSorted().join(', '),
      title: `${formatSubject('feature flag', disabledFeatureFlags)} ${chooseVerb(disabledFeatureFlags, 'is', 'are')} disabled`,
      message:
        'A later version refuses to start unless the flags that it requires were enabled before the upgrade.',
      fix: { lines: [toShellLine('rabbitmqctl', 'enable_feature_flag', 'all')] },
      evidence: [`Disabled: ${list(disabledFeatureFlags)}.`],
    },
  ];
}

export function observeDeprecatedFeatures({
  deprecatedFeaturesInUse,
}: ClusterFacts): readonly ObservedRisk[] {
  const deprecated = (deprecatedFeaturesInUse ?? []).filter((feature) => !CHECKED_FEATURES.has(feature));
  if (deprecated.length === 0) return [];
  return [
    {
      kind: 'deprecated_features',
      key: deprecated.toSorted().join(', '),
      title: `${formatSubject('deprecated feature', deprecated)} ${chooseVerb(deprecated, 'is', 'are')} in use`,
      message: 'Later versions deny deprecated features by default, and then remove them.',
      evidence: [`In use: ${list(deprecated)}.`],
    },
  ];
}

export function observeRamNodes({ nodes }: ClusterFacts): readonly ObservedRisk[] {
  return observeAll(
    nodes.filter(({ isRam }) => isRam),
    (names) => ({
      kind: 'ram_nodes',
      title: `${nameNodes(names)} ${chooseVerb(names, 'keeps', 'keep')} metadata in memory only`,
      message: 'RAM nodes are deprecated, and cannot start without a disc node.',
      nodes: names,
    }),
  );
}
