/** Caveats about memory and disk: limits that a node exceeded or came close to, and sizes that were assumed. */
import { segmentKeys, walKeys } from '../../catalog/versions/defaults.ts';
import { findPatchBehaviours } from '../../catalog/versions/patches.ts';
import { type Version, getVersion } from '../../catalog/versions/versions.ts';
import type { NodeSpec, Scenario } from '../../scenario/model.ts';
import type { NodeResources } from '../../world/records/resource-metrics.ts';
import { formatBytes, formatConfiguredBytes } from '../words/bytes.ts';
import { listFew, formatNumber } from '../../text/phrases.ts';

/** A caveat has one sentence for all nodes to which it applies, with the metrics of the first of them. */
interface Caveat {
  readonly applies: (node: NodeResources) => boolean;
  readonly sentence: (names: string, node: NodeResources, arePods: boolean) => string;
}

/** Alarms that a step raises say nothing about sizes. */
const raisedByWorkload = ({ alarms }: NodeResources, resource: string): boolean =>
  alarms.some((alarm) => alarm.resource === resource && alarm.cause !== null);

/** How far real peaks have been below those of the model. */
const MEMORY_MARGIN = 1.4;

/** True if even a full WAL takes the node only a little beyond its watermark. */
function isNearTopOfSawTooth({ alarms, limits }: NodeResources): boolean {
  const causes = alarms.flatMap(({ resource, cause }) =>
    resource === 'memory' && cause !== null ? cause : [],
  );
  const isNear = ({ kind, bytes, used_bytes: usedBytes }: (typeof causes)[number]): boolean =>
    kind === 'wal' &&
    usedBytes - bytes + limits.wal_max_size_bytes < MEMORY_MARGIN * limits.memory_watermark_bytes;
  return causes.length > 0 && causes.every(isNear);
}

/** True if the model's estimates for the node decide something in the answer. */
function isNearLimit(node: NodeResources): boolean {
  const alarms = [node.memory_alarm, node.disk_alarm];
  return (
    node.alarms.some(({ cause }) => cause !== null) ||
    alarms.includes('possible') ||
    node.oom !== 'unlikely' ||
    node.disk_full === 'reached'
  );
}

const isTooSmallToBoot = (node: NodeResources): boolean => node.boot_memory_bytes > node.limits.memory_bytes;

const CAVEATS: readonly Caveat[] = [
  {
    applies: ({ oom, oom_kills: kills }) => oom === 'reached' && kills === 0,
    sentence: (names) =>
      `Memory exceeded its limit on ${names}, which risks an OOM kill. The kill was not simulated: set "oom_kill: true" to see its impact.`,
  },
  {
    applies: (node) => node.oom === 'possible' && !isTooSmallToBoot(node),
    sentence: (names, { peak_memory_bytes: peak, limits }) =>
      `An OOM kill is possible on ${names}: memory peaked at ${formatBytes(peak)} of ${formatConfiguredBytes(limits.memory_bytes)}, and a real peak can be 40% higher.`,
  },
  {
    applies: (node) => node.oom === 'possible' && isTooSmallToBoot(node),
    sentence: (names, { boot_memory_bytes: bootBytes, limits }) =>
      `An OOM kill is possible on ${names} at a restart: recovering the largest WAL of this run needs about ${formatBytes(bootBytes)} of memory, and the limit is ${formatConfiguredBytes(limits.memory_bytes)}.`,
  },
  {
    applies: ({ disk_full: full }) => full === 'reached',
    sentence: (names) =>
      `The volume filled up on ${names}, which was simulated as a crash. A real node may stay up with failing queues, or corrupt its files.`,
  },
  {
    applies: ({ memory_alarm: alarm, oom }) => alarm === 'possible' && oom !== 'reached',
    sentence: (names, { peak_memory_bytes: peak, limits }) =>
      `A memory alarm is possible on ${names}: memory peaked at ${formatBytes(peak)}, and the watermark is ${formatBytes(limits.memory_watermark_bytes)}.`,
  },
  {
    applies: isNearTopOfSawTooth,
    sentence: (names) =>
      `The memory alarm on ${names} came near the top of the WAL's saw-tooth, so a real node may raise it later or not at all.`,
  },
  {
    applies: ({ disk_alarm: alarm, disk_full: full }) => alarm === 'possible' && full !== 'reached',
    sentence: (names, { peak_disk_bytes: peak, limits }) =>
      `A disk alarm is possible on ${names}: disk usage peaked at ${formatBytes(peak)}, and the alarm is raised at ${formatBytes(limits.disk_bytes! - limits.disk_free_limit_bytes)}.`,
  },
  {
    applies: (node) =>
      node.limits.assumed.includes('memory') &&
      (raisedByWorkload(node, 'memory') || node.memory_alarm === 'possible' || node.oom !== 'unlikely'),
    sentence: (names, { limits }, arePods) =>
      arePods
        ? `No memory limit was given for ${names}, so ${formatConfiguredBytes(limits.memory_bytes)} was assumed. Set "resources.limits.memory" under "nodes:" ("memory:" is the size of the worker node).`
        : `No memory size was given for ${names}, so ${formatConfiguredBytes(limits.memory_bytes)} was assumed. Set "memory:" in the scenario.`,
  },
  {
    applies: (node) =>
      node.limits.assumed.includes('disk') &&
      (raisedByWorkload(node, 'disk') ||
        node.disk_alarm === 'possible' ||
        node.peak_disk_bytes > LARGE_BYTES),
    sentence: (names, { peak_disk_bytes: peak, limits: { disk_bytes: size } }) =>
      `No disk size was given for ${names}, so ${size === null ? 'unlimited space' : formatConfiguredBytes(size)} was assumed. Usage peaked at ${formatBytes(peak)}. Set "disk:" in the scenario.`,
  },
];

/** Disk usage from which the size of the volume is worth asking for: the operator's default volume has 10 GiB. */
const LARGE_BYTES = 5_000_000_000;

/** Disk usage below which a workload hardly uses its node. */
const NOTABLE_BYTES = 100_000_000;

type CaveatCluster = Pick<Scenario, 'rabbitmq' | 'statedRelease' | 'nodes' | 'statefulSet'>;

export function listResourceCaveats(
  scenario: CaveatCluster,
  resources: Readonly<Record<string, NodeResources>> = {},
): readonly string[] {
  const arePods = scenario.statefulSet !== undefined;
  const ofNodes = CAVEATS.flatMap(({ applies, sentence }) => {
    const nodes = Object.entries(resources).filter(([, node]) => applies(node));
    const names = nodes.map(([name]) => name);
    return nodes[0] === undefined ? [] : [sentence(listFew(names, 'nodes'), nodes[0][1], arePods)];
  });
  const ofVersions = scenario.nodes.flatMap((spec) => {
    const node = resources[spec.name];
    if (node === undefined || !(isNearLimit(node) || isAskedAbout(spec, node, arePods))) return [];
    return listVersionLimits(getVersion(spec.rabbitmq ?? scenario.rabbitmq), scenario.statedRelease, node);
  });
  return [...ofNodes, ...new Set([...ofVersions, ...listIgnoredWalSettings(scenario)])];
}

/** A scenario that gives a size asks whether it is enough. A pod has its sizes anyway, so it must also use them. */
function isAskedAbout({ memoryBytes, disk }: NodeSpec, node: NodeResources, isPod: boolean): boolean {
  const isSized = node.limits.assumed.length < 2;
  return (
    memoryBytes !== undefined ||
    (!isPod && disk.freeBytes !== null) ||
    (isSized && node.peak_disk_bytes > NOTABLE_BYTES)
  );
}

function listVersionLimits(
  { name, footprint }: Version,
  release: string | undefined,
  node: NodeResources,
): readonly string[] {
  const { isMeasured, lateCheckpoints: late } = footprint;
  const hasSegments = node.disk_at_peak.some(({ kind }) => kind === 'segments');
  const isEarly = findPatchBehaviours(name, release).earlySnapshotEntries !== undefined;
  return [
    ...(isMeasured
      ? []
      : [
          `Memory and disk usage were not measured on RabbitMQ ${name}. The figures are taken from other versions.`,
        ]),
    ...(late !== undefined && !isEarly && hasSegments
      ? [
          `Disk usage is that of RabbitMQ ${late.releases}, where even an empty quorum queue keeps up to ${formatNumber(footprint.checkpoints.entriesIfEmpty)} log entries. From ${late.fixedIn}, they are deleted much sooner.`,
        ]
      : []),
  ];
}

function listIgnoredWalSettings({ rabbitmq, nodes }: CaveatCluster): readonly string[] {
  return nodes.flatMap((node) => {
    const { name, footprint } = getVersion(node.rabbitmq ?? rabbitmq);
    const { wal = {} } = node.config;
    // The first of `segmentKeys` is not checked, because every version reads it.
    return [...walKeys, ...segmentKeys.slice(1)].flatMap((key) => {
      const read = key.replace(/^\w+/, footprint.walKeys);
      return key in wal && !(read in wal)
        ? [`RabbitMQ ${name} does not read ${key}. Use ${read} instead.`]
        : [];
    });
  });
}
