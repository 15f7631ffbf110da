/** Pods whose node does not know the memory limit of its container. */
import type { NodeSpec, Scenario } from '../model.ts';
import { computeNodeSizes } from './node-sizes.ts';

/** The share of a node's memory that RabbitMQ uses as its watermark since 4.0. */
export const WATERMARK_SHARE = 0.6;

/** The `total_memory_available_override_value` to advise for a container. It leaves a fifth for the page cache. */
export function computeOverrideBytes(limitBytes: number): number {
  return Math.floor(0.8 * limitBytes);
}

/** An advised size as a value of rabbitmq.conf. It is rounded down, so that it stays below its limit. */
export function formatWholeMegabytes(bytes: number): string {
  return `${Math.floor(bytes / 1_000_000)}MB`;
}

/** A setting that brings a watermark below the memory limit. */
export interface MemorySafeguard {
  readonly key: 'total_memory_available_override_value' | 'vm_memory_high_watermark.absolute';
  readonly bytes: number;
}

/** How a node's memory watermark relates to its memory limit. */
export interface MemoryLimitAssessment {
  /** The watermark is a share of the host's memory, although the container has a lower limit (MEM-2). */
  readonly isUnawareOfLimit: boolean;
  /** The same, and the size of the host is not known. */
  readonly hasUnknownHost: boolean;
  /** Null if the watermark is below the limit. */
  readonly safeguard: MemorySafeguard | null;
}

/** Says whether an alarm would precede an OOM kill. The safeguard suits `newLimitBytes`, or else the present limit. */
export function assessMemoryLimit(
  scenario: Scenario,
  node: NodeSpec,
  newLimitBytes?: number,
): MemoryLimitAssessment {
  const { config, containerLimitBytes = Infinity, memoryBytes: hostBytes } = node;
  const isUnawareOfLimit =
    containerLimitBytes < (hostBytes ?? Infinity) &&
    scenario.statefulSet?.builtBy?.kind !== 'operator' &&
    config.totalMemoryOverrideBytes === undefined &&
    config.vmMemoryHighWatermark.kind === 'relative';
  const { memory_bytes: ownBytes, memory_watermark_bytes: watermarkBytes } = computeNodeSizes(scenario, node);
  const limitBytes = newLimitBytes ?? ownBytes;
  const safeguard: MemorySafeguard = isUnawareOfLimit
    ? { key: 'total_memory_available_override_value', bytes: computeOverrideBytes(limitBytes) }
    : { key: 'vm_memory_high_watermark.absolute', bytes: Math.floor(WATERMARK_SHARE * limitBytes) };
  return {
    isUnawareOfLimit,
    hasUnknownHost: isUnawareOfLimit && hostBytes === undefined,
    safeguard: watermarkBytes < ownBytes ? null : safeguard,
  };
}
