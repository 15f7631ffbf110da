/** An account of memory and disk for a node of 3.10 with 8 GiB, for tests without a scenario. */
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import type { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { HostResources } from '../../../sim/world/erlang/resources.ts';

export function runningAccount(simulation: Simulation, diskBytes: number | null = null): HostResources {
  const { footprint } = getVersion('3.10');
  const memoryBytes = 8 * 2 ** 30;
  const account = new HostResources(simulation, {
    sizes: {
      memory_bytes: memoryBytes,
      total_memory_bytes: memoryBytes,
      memory_watermark_bytes: 0.4 * memoryBytes,
      disk_bytes: diskBytes,
      disk_free_limit_bytes: 50_000_000,
      wal_max_size_bytes: footprint.walMaxBytes,
      assumed: diskBytes === null ? ['disk'] : [],
    },
    footprint,
    walMaxEntries: Infinity,
    segmentMaxEntries: 4_096,
    pagingRatio: 0.5,
    isKilledOnOom: false,
  });
  account.boot(account.settings);
  return account;
}
