/** A memory limit that is too small to pass on to RabbitMQ. */
import { computeOverrideBytes } from '../../../scenario/predictions/container-limit.ts';
import { getVersion, knownVersions } from '../../../catalog/versions/versions.ts';
import { formatBytes, formatConfiguredBytes } from '../../../output/words/bytes.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import { findFeaturesInUse } from '../cluster/version-in-use.ts';

export const MEMORY_OVERRIDE_NEEDS = ['rabbitmq.conf', 'total_memory_available_override_value'];

/** Null if an idle node stays below the watermark that follows from the limit. Otherwise, the fix in words. */
export function adviseLargerLimit(cluster: ProjectCluster, limitBytes: number): string | null {
  const { defaults, footprint } = findFeaturesInUse(cluster) ?? getVersion(knownVersions.at(-1));
  const usual = defaults.vmMemoryHighWatermark;
  if (usual.kind !== 'relative') return null;
  const written = cluster.settings.findLast(({ key }) => key === 'vm_memory_high_watermark.relative');
  const share = Number(written?.value) || usual.share;
  const shortfall = footprint.idleBytes / (share * computeOverrideBytes(limitBytes));
  if (shortfall <= 1 || !Number.isFinite(shortfall)) return null;
  let enoughBytes = 1;
  while (enoughBytes < shortfall * limitBytes) enoughBytes *= 2;
  return `Raise the memory limit to at least ${formatConfiguredBytes(enoughBytes)}, then set total_memory_available_override_value in rabbitmq.conf to 80% of it. With the present limit, the watermark would be below what an idle node uses (about ${formatBytes(footprint.idleBytes)}), and an alarm would block publishers.`;
}
