/** Finds the sizes that survive an outage, and tests them and their alternatives with runs. */
import type { Rounds } from '../../runner/rounds.ts';
import type { Resource } from '../../world/records/resources.ts';
import { WATERMARK_SHARE } from '../../scenario/predictions/container-limit.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { computeNodeSizes, getWalSizeKey } from '../../scenario/predictions/node-sizes.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { findLacking } from '../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../../scenario/series.ts';
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { translateLines } from '../../catalog/versions/old-releases/translate-lines.ts';
import { formatBytes, formatConfiguredBytes } from '../../output/words/bytes.ts';
import { formatNounWithNames, list, quoteFew } from '../../text/phrases.ts';
import { createPagingLineLookup } from './classic-backlog.ts';
import {
  DISK_ERROR,
  measureDiskGrowthPerSecond,
  findLargestWalBytes,
  measureMemoryGrowthPerSecond,
  PEAK_MEMORY_ERROR,
  type ReachedLimit,
  listReachedLimits,
} from './forecast.ts';
import { type OutagePlan, resizeScenario } from './outage-plan.ts';
import { type OutageRun, runOutages } from './outage-run.ts';
import { endsGrowth, type QueueLimit } from './queue-limits.ts';
import {
  AMPLE_DISK,
  AMPLE_MEMORY,
  hasMemoryLimit,
  MIB,
  roundUp,
  findSafeguard,
  type Sizes,
} from './sizes.ts';
import { computeLaterBytes } from './streams.ts';
import { backsUp } from './traffic.ts';

/** An outage with its run. */
export interface OutageTrial {
  readonly plan: OutagePlan;
  readonly run: OutageRun;
  /** All reached limits, including those projected beyond the outage. */
  readonly forecast: readonly ReachedLimit[];
  /** The limits that the outage reaches. */
  readonly troubles: readonly ReachedLimit[];
}

export interface CapacityChange {
  readonly kind: 'safeguard' | 'sizes' | 'wal' | 'lazy' | 'max_length_bytes';
  /** For a table, such as `32 GiB disk`; and as clauses in the imperative, such as `give each node 32 GiB of disk`. */
  readonly names: readonly string[];
  readonly clauses: readonly string[];
  readonly lines: readonly AdviceLine[];
}

export interface TestedChange extends CapacityChange, OutageTrial {}

/** What each node needs for the outage, with a margin for the model's error. */
export interface ResourceNeeds {
  readonly memoryBytes: number;
  /** Null if the watermark follows the memory by itself. */
  readonly watermarkBytes: number | null;
  readonly diskBytes: number;
}

export function* runTrials(plans: readonly OutagePlan[]): Rounds<readonly OutageTrial[], unknown> {
  const runs = yield* runOutages(plans);
  return runs.map((run, nth) => {
    const plan = plans[nth]!;
    const isLimitKnown = (plan.sizes.memoryBytes ?? null) !== null || hasMemoryLimit(plan.setup.scenario);
    const forecast = listReachedLimits(run, createPagingLineLookup(plan, run))
      .map((each) => hideMergedOwner(plan, each))
      .filter((each) => each.kind !== 'oom' || isCertain(each) || isLimitKnown);
    const reachedLimits = forecast.filter(
      ({ certainty, after_seconds: afterS }) =>
        certainty !== 'projected' || (run.obstacle !== null && afterS <= plan.awayS),
    );
    return { plan, run, forecast, troubles: reachedLimits };
  });
}

/** A merged queue is none of the user's, so it is not named as a cause. */
function hideMergedOwner({ inflows, setup }: OutagePlan, reached: ReachedLimit): ReachedLimit {
  if (reached.owner?.queue === undefined) return reached;
  const { queue, ...owner } = reached.owner;
  const isReal =
    inflows.some((each) => each.queue === queue) ||
    setup.scenario.topology.queues.some(({ vhost, name }) => formatDisplayName(vhost, name) === queue);
  return isReal ? reached : { ...reached, owner };
}

export function isCertain({ certainty }: ReachedLimit): boolean {
  return certainty !== 'possible';
}

/** True if a run of the whole outage had no alarm. One may still be possible. */
export function holds({ run, troubles: reachedLimits }: OutageTrial): boolean {
  return run.obstacle === null && !reachedLimits.some(isCertain);
}

/** A run that was cut short this close to a limit has as good as reached it. */
export const NEARLY = 1.02;

function lacksResource({ troubles: reachedLimits }: OutageTrial, resource: Resource): boolean {
  return reachedLimits.some((reached) => reached.resource === resource);
}

/** True if a limit of this resource changed the run, so that its peaks understate what the outage needs. */
function wasHeldBackBy({ run, troubles: reachedLimits }: OutageTrial, resource: Resource): boolean {
  const hasAlarm = Object.values(run.resources).some(({ alarms }) =>
    alarms.some((each) => each.resource === resource),
  );
  const isReached = (reached: ReachedLimit): boolean =>
    isCertain(reached) && reached.after_seconds <= run.reachedS * NEARLY;
  return hasAlarm || reachedLimits.some((reached) => reached.resource === resource && isReached(reached));
}

export interface Sizing {
  readonly needs: ResourceNeeds;
  /** The run without limits in the way, from which the needs are taken. */
  readonly ample: OutageTrial;
  readonly short: Readonly<Record<Resource, boolean>>;
  /** The memory limit that only shows once the disk is large enough. */
  readonly hidden: ReachedLimit | null;
}

/** Lifts one limit after the other, because memory is not always used just because it is there. */
export function* sizeNodes(asItIs: OutageTrial): Rounds<Sizing, unknown> {
  let ample = asItIs;
  const short = { memory: false, disk: false };
  const lifted = new Set<Resource>();
  let hiddenLimit: ReachedLimit | undefined;
  for (;;) {
    const ofMemory = ample.troubles.filter(({ resource }) => resource === 'memory');
    hiddenLimit ??= ofMemory.find(isCertain) ?? ofMemory[0];
    const held = (['disk', 'memory'] as const).filter(
      (each) => !lifted.has(each) && wasHeldBackBy(ample, each),
    );
    for (const resource of ['disk', 'memory'] as const) short[resource] ||= lacksResource(ample, resource);
    if (held.length === 0) break;
    // An outage that memory has cut short may go on to fill the disk, which needs no run of its own to find out.
    for (const resource of ['disk', ...held] as const) lifted.add(resource);
    const sizes = { ...AMPLE_DISK, ...(lifted.has('memory') && AMPLE_MEMORY) };
    ample = (yield* runTrials([{ ...asItIs.plan, sizes }]))[0]!;
  }
  const { scenario } = asItIs.plan.setup;
  const needs = estimateNeeds(ample, short.memory);
  const sizes = scenario.nodes.map((node) => computeNodeSizes(scenario, node).disk_bytes ?? Infinity);
  return {
    needs,
    ample,
    hidden: lacksResource(asItIs, 'memory') ? null : (hiddenLimit ?? null),
    short: { ...short, disk: short.disk || (lifted.has('disk') && needs.diskBytes > Math.min(...sizes)) },
  };
}

function estimateNeeds({ run, plan }: OutageTrial, growsMemory: boolean): ResourceNeeds {
  const nodes = Object.entries(run.resources);
  const leftS = run.obstacle === null ? 0 : Math.max(0, plan.awayS - run.reachedS);
  const leastWatermarkBytes =
    Math.max(
      ...nodes.map(
        ([name, node]) => node.peak_memory_bytes + leftS * measureMemoryGrowthPerSecond(run, name),
      ),
    ) *
    (1 + PEAK_MEMORY_ERROR);
  const sizesWith = (sizes: Sizes) => {
    const resized = resizeScenario(plan, sizes);
    return resized.nodes.map((node) => computeNodeSizes(resized, node));
  };
  const share = Math.min(...sizesWith({}).map((each) => each.memory_watermark_bytes / each.memory_bytes));
  const ownBytes = roundUp(leastWatermarkBytes / Math.max(share, Number.EPSILON));
  const follows =
    share * (1 + PEAK_MEMORY_ERROR) <= 1 &&
    sizesWith({ memoryBytes: ownBytes }).every(
      ({ memory_watermark_bytes: bytes }, nth) =>
        bytes >= leastWatermarkBytes &&
        bytes !== sizesWith({ memoryBytes: 2 * ownBytes })[nth]!.memory_watermark_bytes,
    );
  const memoryBytes = follows ? ownBytes : roundUp(leastWatermarkBytes / WATERMARK_SHARE);
  const usedBytes = nodes.map(
    ([name, node]) =>
      (node.peak_disk_bytes +
        leftS * measureDiskGrowthPerSecond(run, name) +
        computeLaterBytes(plan.streams, name, run.reachedS + leftS)) *
        (1 + DISK_ERROR) +
      findLargestWalBytes(run.series[name]!.disk),
  );
  const freeBytes = sizesWith(growsMemory ? { memoryBytes } : {}).map((each) => each.disk_free_limit_bytes);
  return {
    memoryBytes,
    watermarkBytes: follows ? null : Math.floor((memoryBytes * WATERMARK_SHARE) / MIB) * MIB,
    diskBytes: roundUp(Math.max(...usedBytes) + Math.max(...freeBytes)),
  };
}

type CapacityCandidate = CapacityChange & { readonly plan: OutagePlan };

/** The changes that may keep a trial within its limits, the cheapest first, each with its run. */
export function* testChanges(
  asItIs: OutageTrial,
  sized: Sizing,
  { mayReject }: { readonly mayReject: boolean },
): Rounds<readonly TestedChange[], unknown> {
  const larger = proposeLargerNodes(asItIs.plan, sized.needs, sized.short);
  // Classic queues page out at any size, so larger nodes are not always a change.
  const isLarger = larger.clauses.length > 0;
  // What has cut the run without limits short would cut every test short.
  if (sized.ample.run.obstacle !== null)
    return isLarger ? [{ ...sized.ample, ...completeChange(larger), troubles: [] }] : [];
  const candidates = [
    proposeSmallerWal(asItIs, sized),
    proposeLazyQueues(asItIs, sized),
    isLarger ? larger : null,
    mayReject ? proposeLengthLimits(asItIs) : null,
  ].filter((candidate) => candidate !== null);
  const tested = yield* runTrials(candidates.map(({ plan }) => plan));
  return candidates.map((candidate, nth) => ({ ...completeChange(candidate), ...tested[nth]! }));
}

const toConfLine = (text: string): AdviceLine => ({ place: 'rabbitmq.conf', text });

/** The safeguard alone, for a trial whose plan has it. */
export function buildSafeguardChange(trial: OutageTrial): TestedChange {
  return {
    ...completeChange({ kind: 'safeguard', names: [], clauses: [], lines: [], plan: trial.plan }),
    ...trial,
  };
}

/** Adds the safeguard, and gives the lines the syntax of the cluster's release. */
function completeChange(candidate: CapacityCandidate): CapacityCandidate {
  const change = prependSafeguard(candidate);
  return { ...change, lines: translateLines(findRelease(candidate.plan.setup.scenario), change.lines) };
}

/** Puts the safeguard that a candidate is tested with before its own changes. */
function prependSafeguard(candidate: CapacityCandidate): CapacityCandidate {
  const { setup, sizes, isSafeguarded = false } = candidate.plan;
  const [safeguard] = setup.scenario.nodes
    .flatMap((node) => findSafeguard(setup.scenario, node, sizes) ?? [])
    .toSorted((a, b) => a.bytes - b.bytes);
  if (!isSafeguarded || safeguard === undefined) return candidate;
  const { key, bytes } = safeguard;
  const name = key === 'total_memory_available_override_value' ? 'memory override' : 'watermark';
  return {
    ...candidate,
    names: [`${name} ${formatBytes(bytes)}`, ...candidate.names],
    clauses: [
      `set ${key} to ${formatBytes(bytes)}${noteLacking(findRelease(setup.scenario), key)}`,
      ...candidate.clauses,
    ],
    lines: [toConfLine(`${key} = ${bytes}`), ...candidate.lines],
  };
}

function proposeLargerNodes(
  plan: OutagePlan,
  needs: ResourceNeeds,
  short: Sizing['short'],
): CapacityCandidate {
  const { scenario } = plan.setup;
  const leastBytes = Math.min(...scenario.nodes.map((node) => computeNodeSizes(scenario, node).memory_bytes));
  const memoryBytes =
    short.memory && (needs.memoryBytes > leastBytes || !hasMemoryLimit(scenario)) ? needs.memoryBytes : null;
  const watermarkBytes = short.memory ? needs.watermarkBytes : null;
  const diskBytes = short.disk ? needs.diskBytes : null;
  const parts = [
    ...(diskBytes === null ? [] : [[formatConfiguredBytes(diskBytes), 'disk']]),
    ...(memoryBytes === null ? [] : [[formatConfiguredBytes(memoryBytes), 'memory']]),
  ];
  const quantity = (bytes: number): string => formatConfiguredBytes(bytes).replaceAll(/[ ,]|B$/g, '');
  const manifest = [
    ...(diskBytes === null ? [] : [`storage: ${quantity(diskBytes)}`]),
    ...(memoryBytes === null ? [] : [`resources: { limits: { memory: ${quantity(memoryBytes)} } }`]),
  ];
  const watermark = watermarkBytes === null ? [] : [formatConfiguredBytes(watermarkBytes)];
  return {
    kind: 'sizes',
    names: [...parts.map((part) => part.join(' ')), ...watermark.map((size) => `watermark ${size}`)],
    clauses: [
      ...(parts.length === 0 ? [] : [`give each node ${list(parts.map((part) => part.join(' of ')))}`]),
      ...watermark.map((size) => `set the memory watermark to ${size}`),
    ],
    lines: [
      ...(scenario.statefulSet === undefined ? [] : manifest).map(
        (text) => ({ place: 'manifest', text }) as const,
      ),
      ...(watermarkBytes === null
        ? []
        : [toConfLine(`vm_memory_high_watermark.absolute = ${watermarkBytes}`)]),
    ],
    plan: { ...plan, sizes: { memoryBytes, watermarkBytes, diskBytes } },
  };
}

/** A change that replaces more memory, together with the larger disk if that is needed too. */
function proposeInsteadOfMemory(
  { plan }: OutageTrial,
  sized: Sizing,
  change: CapacityChange,
  more: Partial<OutagePlan>,
): CapacityCandidate {
  const disk = proposeLargerNodes(plan, sized.needs, { ...sized.short, memory: false });
  return {
    kind: change.kind,
    names: [...disk.names, ...change.names],
    clauses: [...disk.clauses, ...change.clauses],
    lines: [...disk.lines, ...change.lines],
    plan: { ...disk.plan, ...more, sizes: { ...disk.plan.sizes, ...more.sizes } },
  };
}

const WAL_MIN_BYTES = 32 * MIB;

function proposeSmallerWal(asItIs: OutageTrial, sized: Sizing): CapacityCandidate | null {
  if (!sized.short.memory) return null;
  const { scenario } = asItIs.plan.setup;
  const fitting = scenario.nodes.map((node) => {
    const limits = computeNodeSizes(scenario, node);
    const { peak_memory_bytes: peakBytes, memory_at_peak: owners } = sized.ample.run.resources[node.name]!;
    const walBytes = owners.reduce(
      (sum, { kind, bytes }) => sum + (kind === 'wal' || kind === 'allocator' ? bytes : 0),
      0,
    );
    if (!owners.some(({ kind }) => kind === 'wal')) return Infinity;
    const topBytes = Math.min(limits.memory_watermark_bytes, limits.memory_bytes) / (1 + PEAK_MEMORY_ERROR);
    const filledBytes = Math.min(
      limits.wal_max_size_bytes,
      findLargestWalBytes(sized.ample.run.series[node.name]!.disk),
    );
    return Math.min(
      limits.wal_max_size_bytes / 2,
      (filledBytes * (topBytes - peakBytes + walBytes)) / walBytes,
    );
  });
  const mostBytes = Math.min(...fitting);
  if (mostBytes < WAL_MIN_BYTES || mostBytes === Infinity) return null;
  let walBytes = WAL_MIN_BYTES;
  while (2 * walBytes <= mostBytes) walBytes *= 2;
  const size = formatConfiguredBytes(walBytes);
  const keys = [...new Set(scenario.nodes.map((node) => getWalSizeKey(scenario, node)))];
  const change: CapacityChange = {
    kind: 'wal',
    names: [`${size} WAL`],
    clauses: [`lower ${list(keys)} to ${size}`],
    lines: keys.map((key) => toConfLine(`${key} = ${walBytes}`)),
  };
  return proposeInsteadOfMemory(asItIs, sized, change, { sizes: { walBytes } });
}

function proposeLazyQueues(asItIs: OutageTrial, sized: Sizing): CapacityCandidate | null {
  const { plan } = asItIs;
  const queues = plan.inflows.filter((inflow) => backsUp(inflow) && inflow.type === 'classic');
  const keepsBacklogInMemory = getVersion(plan.setup.scenario.rabbitmq).footprint.pagesClassicQueues;
  if (!sized.short.memory || queues.length === 0 || !keepsBacklogInMemory) return null;
  const names = queues.map(({ queue }) => queue);
  const change: CapacityChange = {
    kind: 'lazy',
    names: ['lazy queues'],
    clauses: [
      `make ${formatNounWithNames('queue', names, 'classic queues')} lazy${noteLacking(findRelease(plan.setup.scenario), 'queue-mode')}`,
    ],
    lines: [{ place: 'policy', text: '"queue-mode": "lazy"' }],
  };
  return proposeInsteadOfMemory(asItIs, sized, change, { isLazy: true });
}

/** Queues with a smaller share of the traffic are left without a limit. */
const CAPPED_SHARE_MIN = 0.02;
/** The limits are reached at this share of the earliest time at which an alarm may come. */
const CAPPED_AT = 0.9;
const POLICY_LINES_MAX = 6;

/** Limits that make the growing queues reject publishes before a node raises an alarm. */
function proposeLengthLimits({ plan, troubles: reachedLimits }: OutageTrial): CapacityCandidate | null {
  if (findLacking(findRelease(plan.setup.scenario), 'policy key overflow')) return null;
  const first = reachedLimits.find((reached) => isCertain(reached) || reached.resource === 'disk');
  if (first === undefined || (first.resource === 'memory' && first.owner?.kind !== 'queue')) return null;
  // Streams would take the room that the limits leave.
  if (first.resource === 'disk' && plan.streams.length > 0) return null;
  const atS = first.earliest_seconds * CAPPED_AT;
  const kept = plan.limits.filter((limit) => endsGrowth(limit) && limit.afterS <= atS);
  const growing = plan.inflows.filter(
    (inflow) => backsUp(inflow) && !kept.some((limit) => limit.inflow === inflow),
  );
  const leastPerSecond = (CAPPED_SHARE_MIN * (growing[0]?.bytesPerSecond ?? 0)) / growing.length;
  const limits = growing
    .filter(({ bytesPerSecond }) => bytesPerSecond > leastPerSecond)
    .map((inflow): QueueLimit => {
      const value = roundDown(inflow.initial.bytes + inflow.bytesPerSecond * atS);
      const afterS = Math.max(0, value - inflow.initial.bytes) / inflow.bytesPerSecond;
      return { inflow, setting: 'max-length-bytes', value, effect: 'reject', afterS };
    });
  if (limits.length === 0 || atS < 1) return null;
  const names = limits.map(({ inflow }) => inflow.queue);
  const amount = limits.length === 1 ? formatBytes(limits[0]!.value) : '';
  return {
    kind: 'max_length_bytes',
    names: [`max-length-bytes${amount && ` ${amount}`} with reject-publish`],
    clauses: [
      `set max-length-bytes on ${quoteFew(names, 'queues')}${amount && ` to ${amount}`} with overflow reject-publish`,
    ],
    lines: limits.slice(0, POLICY_LINES_MAX).map(({ inflow, value }) => ({
      place: 'policy',
      text: `${limits.length === 1 ? '' : `${inflow.queue}: `}"max-length-bytes": ${value}, "overflow": "reject-publish"`,
    })),
    plan: { ...plan, limits: [...kept, ...limits].toSorted((a, b) => a.afterS - b.afterS) },
  };
}

/** To two significant digits. */
function roundDown(bytes: number): number {
  let step = 1;
  while (bytes >= 100 * step) step *= 10;
  return Math.floor(bytes / step) * step;
}
