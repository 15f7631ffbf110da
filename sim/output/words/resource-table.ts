/** The memory and disk of a run's nodes as a table, which the terminal and the report share. */
import type { NodeResources, ResourceRisk } from '../../world/records/resource-metrics.ts';
import type { OwnedBytes } from '../../world/records/resources.ts';
import { formatBytes, formatConfiguredBytes, describeOwner } from './bytes.ts';
import { list } from '../../text/phrases.ts';
import type { StepOutcome } from '../../analysis/result/step-outcome.ts';

type ResourcesByNode = Readonly<Record<string, NodeResources>>;

export const RESOURCE_COLUMNS = [
  'peak memory',
  'watermark',
  'peak disk',
  'disk at end',
  'disk alarm at',
] as const;

/** A row for each node: its name, then `RESOURCE_COLUMNS`. */
export function buildResourceRows(resources: ResourcesByNode): readonly (readonly string[])[] {
  return Object.entries(resources).map(([node, { limits, ...used }]) => [
    node,
    formatBytes(used.peak_memory_bytes),
    formatConfiguredBytes(limits.memory_watermark_bytes),
    formatBytes(used.peak_disk_bytes),
    formatBytes(used.disk_bytes),
    limits.disk_bytes === null
      ? 'no limit'
      : formatBytes(Math.max(0, limits.disk_bytes - limits.disk_free_limit_bytes)),
  ]);
}

const LIMIT_COMMAND = /\bset_(?:vm_memory_high_watermark|disk_free_limit)\b/;

/** The sentences below the table: what fills the nodes that come close to a limit, and what was assumed. */
export function listResourceRemarks(
  resources: ResourcesByNode,
  steps: readonly StepOutcome[] = [],
): readonly string[] {
  const nodes = Object.entries(resources);
  const owners = (['memory', 'disk'] as const).flatMap((resource) => {
    const getPeak = (node: NodeResources): number => node[`peak_${resource}_bytes`];
    const [fullest] = nodes
      .filter(([, node]) => isNearLimit(node, resource))
      .toSorted(([, a], [, b]) => getPeak(b) - getPeak(a));
    return fullest === undefined
      ? []
      : `At its peak, the ${resource} of ${fullest[0]} held ${describeOwners(fullest[1][`${resource}_at_peak`])}.`;
  });
  const assumed = nodes.find(([, { limits }]) => limits.assumed.includes('memory'))?.[1].limits;
  const hasNewLimit = steps.some(
    ({ step, outcome }) => outcome === 'took_effect' && LIMIT_COMMAND.test(step),
  );
  return [
    ...(hasNewLimit ? ['The table shows the configured limits; a step changed one during the run.'] : []),
    ...owners,
    ...(assumed === undefined
      ? []
      : [
          `No memory size is given, so the default of ${formatConfiguredBytes(assumed.memory_bytes)} applies.`,
        ]),
  ];
}

/** True if the node reached a limit of this resource, or came within the model's error of it. */
export function isNearLimit(node: NodeResources, resource: 'memory' | 'disk'): boolean {
  const risks: readonly ResourceRisk[] =
    resource === 'memory' ? [node.memory_alarm, node.oom] : [node.disk_alarm, node.disk_full];
  return risks.some((risk) => risk !== 'unlikely');
}

/** A node's usage has grown if it exceeds these sizes. An idle node uses less. */
const GROWN_BYTES = { memory: 300_000_000, disk: 100_000_000 };

export function hasGrown(node: NodeResources): boolean {
  return (['memory', 'disk'] as const).some(
    (resource) => isNearLimit(node, resource) || node[`peak_${resource}_bytes`] > GROWN_BYTES[resource],
  );
}

const OWNERS_NAMED_MAX = 3;

function describeOwners(owners: readonly OwnedBytes[]): string {
  const named = owners.filter(({ bytes }) => bytes >= owners[0]!.bytes / 50);
  return list(
    named
      .slice(0, OWNERS_NAMED_MAX)
      .map((owner) => `${formatBytes(owner.bytes)} for ${describeOwner(owner)}`),
  );
}
