/** Warns about sizes of memory and disk that cannot work, whatever the traffic. */
import type { ResourceLimitMetrics } from '../../../world/records/resource-metrics.ts';
import { computeOverrideBytes, assessMemoryLimit } from '../../../scenario/predictions/container-limit.ts';
import type { Place, Warning } from '../../../scenario/problem.ts';
import { computeNodeSizes, getWalSizeKey } from '../../../scenario/predictions/node-sizes.ts';
import type { NodeSpec, Scenario } from '../../../scenario/model.ts';
import { declaresQueueType } from '../../../scenario/declared.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { formatBytes, formatConfiguredBytes } from '../../../output/words/bytes.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';

const MIB = 1_048_576;

const WATERMARK = [
  /vm_memory_high_watermark\.(?:absolute|relative)/,
  /total_memory_available_override_value/,
];
const WAL = /wal_max_size_bytes/;
const MEMORY = /\b(?:memory|resources)\b/;
const DISK = /\b(?:persistence|disks?)\b/;

/** The keys whose line each kind of problem points at, the most specific first. */
const KEYS = {
  watermark_above_limit: [...WATERMARK, MEMORY],
  watermark_below_idle: [...WATERMARK, MEMORY],
  wal_above_watermark: [WAL, ...WATERMARK, MEMORY],
  wal_recovery: [WAL, MEMORY],
  wal_above_volume: [WAL, DISK],
  free_limit_above_volume: [/disk_free_limit/, DISK],
} as const;

export interface SizeProblem {
  readonly kind: keyof typeof KEYS;
  /** The message without the consequence. */
  readonly title: string;
  readonly message: string;
  readonly hint: string;
  /** The sizes are so close that the estimate does not decide the matter. */
  readonly isClose?: boolean;
  readonly dependsOnHost?: boolean;
}

function describeProblem(title: string, consequence: string): Pick<SizeProblem, 'title' | 'message'> {
  return { title, message: `${title}, so ${consequence}` };
}

/** A scenario has other warnings for these. */
export function isAlarmFromStart({ kind }: Pick<SizeProblem, 'kind'>): boolean {
  return kind === 'watermark_below_idle' || kind === 'free_limit_above_volume';
}

/** For the cells of one scenario file. */
export function listResourceWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  return locateSizeProblems(scenarios)
    .filter((problem) => !isAlarmFromStart(problem))
    .map(({ place, title, message, hint }) => ({ ...place, title, message, hint }));
}

export function locateSizeProblems(
  scenarios: readonly Scenario[],
): readonly (SizeProblem & { readonly place: Place })[] {
  const problems = deduplicateProblems([
    ...scenarios.flatMap((scenario) =>
      scenario.nodes.flatMap((node) => checkUnknownLimit(scenario, node) ?? []),
    ),
    ...collectSizeProblems(scenarios),
  ]);
  if (problems.length === 0) return [];
  const { file, text } = scenarios[0]!.source;
  const lines = text.split(/\r?\n/);
  return problems.map((problem) => {
    const [place = { file, line: 1, column: 1, excerpt: '' }] = KEYS[problem.kind].flatMap((key) =>
      lines.flatMap((excerpt, index) => {
        const at = excerpt.replace(/#.*/, '').search(new RegExp(`(?:${key.source})[\\w.]*["']?:`));
        return at < 0 ? [] : { file, line: index + 1, column: at + 1, excerpt };
      }),
    );
    return { ...problem, place };
  });
}

/** For a cluster's files, with the place of the setting responsible; null if only defaults are. */
export function findFileSizeProblems(
  { settings, set }: Pick<ScenarioOfCluster, 'settings' | 'set'>,
  scenarios: readonly Scenario[],
  mayHaveWal = false,
): readonly (SizeProblem & { readonly place: Place | null })[] {
  const places = [
    ...settings,
    ...(set?.keys ?? []).map(({ key, part }) => ({ key, place: part?.place })),
    { key: 'memory', place: set?.memoryLimit?.place },
  ];
  const isLimitUnknown =
    set !== null &&
    set.dialect !== 'RabbitmqCluster' &&
    !settings.some(({ key }) => WATERMARK.some((each) => each.test(key)));
  return (
    collectSizeProblems(scenarios, mayHaveWal)
      // The checks of the pods report a limit that RabbitMQ does not know.
      .filter(({ kind }) => kind !== 'watermark_above_limit' || !isLimitUnknown)
      .map((problem) => ({
        ...problem,
        place:
          KEYS[problem.kind].flatMap((pattern) =>
            places.flatMap(({ key, place }) => (pattern.test(key) && place !== undefined ? place : [])),
          )[0] ?? null,
      }))
  );
}

function collectSizeProblems(scenarios: readonly Scenario[], mayHaveWal = false): readonly SizeProblem[] {
  const problems = scenarios.flatMap((scenario) => {
    const hasWal = mayHaveWal || declaresQueueType(scenario, 'quorum');
    return scenario.nodes.flatMap((node) => findProblems(scenario, node, hasWal));
  });
  return deduplicateProblems(problems);
}

/** Each problem once, however many nodes or cells of a matrix have it. */
function deduplicateProblems(problems: readonly SizeProblem[]): readonly SizeProblem[] {
  return [...new Map(problems.map((each) => [each.message, each])).values()];
}

/** For a cluster's files, the checks of the pods report this. */
function checkUnknownLimit(scenario: Scenario, node: NodeSpec): SizeProblem | null {
  if (!assessMemoryLimit(scenario, node).hasUnknownHost) return null;
  const limitBytes = node.containerLimitBytes!;
  return {
    kind: 'watermark_above_limit',
    dependsOnHost: true,
    ...describeProblem(
      `the node is unaware of its memory limit (${formatConfiguredBytes(limitBytes)})`,
      'its watermark follows the memory of the host, and it can be OOM-killed before an alarm blocks publishers',
    ),
    hint: `set total_memory_available_override_value = ${computeOverrideBytes(limitBytes)} (80% of the limit)`,
  };
}

interface NodeSizes extends ResourceLimitMetrics {
  readonly idleBytes: number;
  readonly walKey: string;
}

function findProblems(scenario: Scenario, node: NodeSpec, hasWal: boolean): readonly SizeProblem[] {
  const { idleBytes } = getVersion(node.rabbitmq ?? scenario.rabbitmq).footprint;
  const sizes = { ...computeNodeSizes(scenario, node), idleBytes, walKey: getWalSizeKey(scenario, node) };
  const isMemoryKnown =
    !sizes.assumed.includes('memory') || scenario.statefulSet?.builtBy?.kind === 'operator';
  const { vmMemoryHighWatermark: watermark, totalMemoryOverrideBytes: overrideBytes } = node.config;
  const isWatermarkKnown = isMemoryKnown || watermark.kind === 'absolute' || overrideBytes !== undefined;
  return [
    isMemoryKnown && !assessMemoryLimit(scenario, node).hasUnknownHost
      ? checkWatermarkAboveLimit(sizes)
      : null,
    isWatermarkKnown
      ? (checkWatermarkBelowIdle(sizes) ?? (hasWal ? checkWalAboveWatermark(sizes) : null))
      : null,
    hasWal && isMemoryKnown ? checkWalTooLargeToRecover(sizes) : null,
    checkFreeLimitAboveVolume(sizes) ?? (hasWal ? checkWalAboveVolume(sizes) : null),
  ].filter((problem) => problem !== null);
}

function checkWatermarkAboveLimit(sizes: NodeSizes): SizeProblem | null {
  const { memory_watermark_bytes: watermarkBytes, memory_bytes: limitBytes } = sizes;
  if (watermarkBytes < limitBytes) return null;
  return {
    kind: 'watermark_above_limit',
    ...describeProblem(
      `the memory watermark (${formatConfiguredBytes(watermarkBytes)}) is not below the memory limit (${formatConfiguredBytes(limitBytes)})`,
      'the node is OOM-killed before an alarm can block publishers',
    ),
    hint: `set vm_memory_high_watermark.absolute = ${Math.floor((0.6 * limitBytes) / MIB)}MiB (60% of the limit), or raise the limit`,
  };
}

/** What an idle node uses varies with its cores and plugins, so a watermark near the estimate may be enough. */
const CLOSE_SHARE = 0.8;

function checkWatermarkBelowIdle(sizes: NodeSizes): SizeProblem | null {
  const { idleBytes, memory_watermark_bytes: watermarkBytes } = sizes;
  if (watermarkBytes >= idleBytes) return null;
  const isClose = watermarkBytes >= CLOSE_SHARE * idleBytes;
  return {
    kind: 'watermark_below_idle',
    isClose,
    ...describeProblem(
      `the memory watermark (${formatConfiguredBytes(watermarkBytes)}) is below what an idle node uses (about ${formatBytes(idleBytes)})`,
      `a memory alarm ${isClose ? 'may block' : 'blocks'} publishers from the start`,
    ),
    hint: 'add memory, or raise vm_memory_high_watermark',
  };
}

function checkWalAboveWatermark(sizes: NodeSizes): SizeProblem | null {
  const { idleBytes, memory_watermark_bytes: watermarkBytes, wal_max_size_bytes: walBytes } = sizes;
  if (idleBytes + walBytes <= watermarkBytes) return null;
  return {
    kind: 'wal_above_watermark',
    ...describeProblem(
      `the WAL of quorum queues (${formatConfiguredBytes(walBytes)}) is also held in memory, and does not fit between the idle node (${formatBytes(idleBytes)}) and the watermark (${formatConfiguredBytes(watermarkBytes)})`,
      'traffic can raise memory alarms: short ones, or under heavy traffic one that does not clear',
    ),
    hint: suggestSmallerWal(sizes, (watermarkBytes - idleBytes) / 2, 'add memory'),
  };
}

function checkWalTooLargeToRecover(sizes: NodeSizes): SizeProblem | null {
  const {
    idleBytes,
    memory_bytes: limitBytes,
    memory_watermark_bytes: watermarkBytes,
    wal_max_size_bytes: walBytes,
  } = sizes;
  // A memory alarm rolls the WAL over, so it never grows beyond the room below the watermark.
  const neededBytes = idleBytes + 2 * Math.min(walBytes, watermarkBytes - idleBytes);
  if (neededBytes <= limitBytes || watermarkBytes >= limitBytes) return null;
  return {
    kind: 'wal_recovery',
    ...describeProblem(
      `a restart needs twice the WAL that it finds, up to ${formatBytes(neededBytes)} of memory in all, but the limit is ${formatConfiguredBytes(limitBytes)}`,
      'the node can be OOM-killed at every boot',
    ),
    hint: suggestSmallerWal(
      sizes,
      Math.min(limitBytes - idleBytes, 2 * (watermarkBytes - idleBytes)) / 4,
      'add memory',
    ),
  };
}

function checkFreeLimitAboveVolume(sizes: NodeSizes): SizeProblem | null {
  const { disk_bytes: diskBytes, disk_free_limit_bytes: freeBytes } = sizes;
  if (diskBytes === null || freeBytes < diskBytes) return null;
  return {
    kind: 'free_limit_above_volume',
    ...describeProblem(
      `disk_free_limit (${formatConfiguredBytes(freeBytes)}) is not below the free space of the empty disk (${formatConfiguredBytes(diskBytes)})`,
      'a disk alarm blocks publishers from the start',
    ),
    hint: 'enlarge the volume, or lower disk_free_limit',
  };
}

function checkWalAboveVolume(sizes: NodeSizes): SizeProblem | null {
  const { disk_bytes: diskBytes, disk_free_limit_bytes: freeBytes, wal_max_size_bytes: walBytes } = sizes;
  if (diskBytes === null) return null;
  const roomBytes = diskBytes - freeBytes;
  const wal = `the WAL of quorum queues (${formatConfiguredBytes(walBytes)})`;
  const hint = suggestSmallerWal(sizes, roomBytes / 4, 'enlarge the volume');
  if (walBytes >= roomBytes)
    return {
      kind: 'wal_above_volume',
      ...describeProblem(
        `${wal} does not fit on the disk (${formatConfiguredBytes(diskBytes)}, of which ${formatConfiguredBytes(freeBytes)} must stay free)`,
        'even empty queues end in a disk alarm that does not clear',
      ),
      hint,
    };
  if (2 * walBytes <= diskBytes) return null;
  return {
    kind: 'wal_above_volume',
    ...describeProblem(
      `${wal} takes twice its size while it is copied to segments, but the disk has ${formatConfiguredBytes(diskBytes)}`,
      'a backlog can fill the disk despite the alarm',
    ),
    hint,
  };
}

const WAL_MIN_BYTES = 16 * MIB;

function suggestSmallerWal({ walKey }: NodeSizes, mostBytes: number, otherwise: string): string {
  if (mostBytes < WAL_MIN_BYTES) return otherwise;
  let bytes = WAL_MIN_BYTES;
  while (2 * bytes <= mostBytes) bytes *= 2;
  return `set ${walKey} = ${bytes} (${formatConfiguredBytes(bytes)}), or ${otherwise}`;
}
