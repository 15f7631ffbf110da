/** Builds the memory and disk of a node. The most specific key wins: the node's, the pod's, then that of all nodes. */
import type { BrokerConfig } from '../model.ts';
import type { Duration, NodeSpec } from '../model-parts.ts';
import type { WrittenDisk } from '../schema/cluster.ts';
import type { Written } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';
import { type WrittenNode, findWrittenSet } from './written-nodes.ts';

const defaultFsync: Duration = { kind: 'fixed', us: 2_000 };

/** Checks that `memory` and `disks` name existing nodes. */
export function checkSizedNodes(checker: Checker, { memory, disks }: Written): void {
  for (const name of Object.keys(disks)) checker.in('disks', name).key.known(name, 'node');
  if (typeof memory === 'object')
    for (const name of Object.keys(memory)) checker.in('memory', name).key.known(name, 'node');
}

export function buildHardware(
  checker: Checker,
  written: Written,
  [name, settings, path]: WrittenNode,
  { diskFreeLimit }: BrokerConfig,
): Pick<NodeSpec, 'disk' | 'memoryBytes' | 'containerLimitBytes'> {
  const pod = path[0] === 'nodes' ? findWrittenSet(written) : undefined;
  const volumeBytes = pod?.persistence?.storage ?? pod?.persistence?.size;
  const disk: WrittenDisk = {
    ...written.disk,
    ...(volumeBytes !== undefined && { size: volumeBytes }),
    ...written.disks[name],
    ...settings?.disk,
  };
  if (disk.free !== undefined && disk.size !== undefined && disk.free > disk.size)
    checker.in(...path).problem(`the disk of ${name} has more free space than its size`, 'lower "free"');
  const memoryBytes =
    settings?.memory ?? (typeof written.memory === 'object' ? written.memory[name] : written.memory);
  const containerLimitBytes = pod?.resources?.limits?.memory ?? written.memory_limit;
  const hasDefaultFreeLimit =
    pod?.operator !== undefined &&
    'disk_free_limit.absolute' in written.config &&
    JSON.stringify(diskFreeLimit) === JSON.stringify(checker.file.version.defaults.diskFreeLimit);
  return {
    disk: {
      fsync: disk.fsync ?? defaultFsync,
      freeBytes: disk.free ?? disk.size ?? null,
      ...(disk.size !== undefined && { sizeBytes: disk.size }),
      ...(hasDefaultFreeLimit && { hasDefaultFreeLimit }),
    },
    ...(memoryBytes !== undefined && { memoryBytes }),
    ...(containerLimitBytes !== undefined && { containerLimitBytes }),
  };
}
