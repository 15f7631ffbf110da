/** Changes the memory, disk and WAL of a scenario's nodes. */
import {
  type MemorySafeguard,
  WATERMARK_SHARE,
  assessMemoryLimit,
} from '../../scenario/predictions/container-limit.ts';
import { computeNodeSizes, getWalSizeKey } from '../../scenario/predictions/node-sizes.ts';
import type { NodeSpec, Scenario } from '../../scenario/model.ts';

export const MIB = 1_048_576;
const GIB = 1_024 * MIB;

/** What is absent or null stays as it is. */
export interface Sizes {
  readonly memoryBytes?: number | null;
  readonly diskBytes?: number | null;
  /** An absolute watermark. */
  readonly watermarkBytes?: number | null;
  readonly walBytes?: number | null;
}

/** More than any run needs, for runs that measure what an outage takes. */
export const AMPLE_DISK: Sizes = { diskBytes: 4e15 };
export const AMPLE_MEMORY: Sizes = { memoryBytes: 1e14, watermarkBytes: 5e13 };

export function applySizes(scenario: Scenario, sizes: Sizes): Scenario {
  return { ...scenario, nodes: scenario.nodes.map((node) => resizeNode(scenario, node, sizes)) };
}

function resizeNode(scenario: Scenario, node: NodeSpec, sizes: Sizes): NodeSpec {
  const { memoryBytes = null, diskBytes = null, watermarkBytes = null, walBytes = null } = sizes;
  return {
    ...node,
    ...(memoryBytes !== null &&
      (node.containerLimitBytes === undefined && !hasOperator(scenario)
        ? { memoryBytes }
        : { containerLimitBytes: memoryBytes })),
    ...(diskBytes !== null && { disk: { ...node.disk, freeBytes: diskBytes, sizeBytes: diskBytes } }),
    config: {
      ...node.config,
      ...(watermarkBytes !== null && { vmMemoryHighWatermark: { kind: 'absolute', bytes: watermarkBytes } }),
      ...(walBytes !== null && { wal: { ...node.config.wal, [getWalSizeKey(scenario, node)]: walBytes } }),
    },
  };
}

/** Gives nodes of unknown size the memory that their watermark implies, if that is more than the default. */
export function raiseAboveWatermark(scenario: Scenario): Scenario {
  const nodes = scenario.nodes.map((node) => {
    const {
      assumed,
      memory_bytes: memoryBytes,
      memory_watermark_bytes: watermarkBytes,
    } = computeNodeSizes(scenario, node);
    const isTooSmall =
      scenario.statefulSet === undefined &&
      assumed.includes('memory') &&
      watermarkBytes > WATERMARK_SHARE * memoryBytes;
    return isTooSmall && node.config.vmMemoryHighWatermark.kind === 'absolute'
      ? { ...node, memoryBytes: Math.ceil(watermarkBytes / WATERMARK_SHARE) }
      : node;
  });
  return { ...scenario, nodes };
}

/** A common size of a worker node, and the least multiple of a pod's limit that its host is assumed to have. */
const HOST_BYTES = 64 * GIB;
const HOST_PER_LIMIT = 4;

/** Assumes a large host where it decides the watermark. On a small one, an alarm would protect the pod by luck. */
export function onLargeHosts(scenario: Scenario): Scenario {
  const nodes = scenario.nodes.map((node) =>
    assessMemoryLimit(scenario, node).hasUnknownHost
      ? { ...node, memoryBytes: Math.max(HOST_BYTES, HOST_PER_LIMIT * node.containerLimitBytes!) }
      : node,
  );
  return { ...scenario, nodes };
}

/** Like `applySizes`, and with the safeguard of each node that needs one. */
export function applySafeguards(scenario: Scenario, sizes: Sizes): Scenario {
  const nodes = scenario.nodes.map((node) => {
    const larger = resizeNode(scenario, node, sizes);
    const safeguard = findSafeguard(scenario, node, sizes);
    if (safeguard === null) return larger;
    return safeguard.key === 'vm_memory_high_watermark.absolute'
      ? resizeNode(scenario, larger, { watermarkBytes: safeguard.bytes })
      : { ...larger, config: { ...larger.config, totalMemoryOverrideBytes: safeguard.bytes } };
  });
  return { ...scenario, nodes };
}

/** The safeguard for a node with these sizes; null if its watermark is below its limit, or if the sizes set one. */
export function findSafeguard(scenario: Scenario, node: NodeSpec, sizes: Sizes = {}): MemorySafeguard | null {
  if ((sizes.watermarkBytes ?? null) !== null || !hasMemoryLimit(scenario)) return null;
  return assessMemoryLimit(scenario, node, sizes.memoryBytes ?? undefined).safeguard;
}

/** False if only the watermark is known, or not even that. */
export function hasMemoryLimit(scenario: Scenario): boolean {
  return (
    hasOperator(scenario) ||
    scenario.nodes.every((node) => !computeNodeSizes(scenario, node).assumed.includes('memory'))
  );
}

export function hasOperator({ statefulSet }: Scenario): boolean {
  return statefulSet?.builtBy?.kind === 'operator';
}

/** The next size that someone would order: whole GiB with two significant digits, or a quarter of a GiB below that. */
export function roundUp(bytes: number): number {
  let step = bytes <= GIB ? GIB / 4 : GIB;
  while (bytes > 100 * step) step *= 10;
  return Math.ceil(bytes / step) * step;
}
