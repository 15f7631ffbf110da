/** Gives a drill clusters on virtual time, for applications inside of this process. */
import { readPackageVersion } from '../../engine/package.ts';
import { VirtualCluster } from '../serve/index.ts';
import type { OnCluster } from './drill.ts';

/** A failover and the wait for recovery take a few minutes of virtual time. */
const LIMIT_US = 3_600_000_000;

export const onVirtualTime: OnCluster = async (scenario, work) => {
  const virtual = new VirtualCluster(scenario, {
    version: readPackageVersion(),
    seed: scenario.seed,
    timeLimitUs: LIMIT_US,
    takesFixedAddresses: true,
  });
  const run = await virtual.run(async () => {
    // The clock does not advance if nothing has a timer or a socket. The drill also waits for answers of the cluster
    // itself.
    const timer = setInterval(() => {}, 1_000);
    try {
      await work(virtual.cluster, virtual.urls, null, virtual.mqttUrls);
    } finally {
      clearInterval(timer);
    }
  });
  return run.result;
};
