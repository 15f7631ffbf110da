/** Serves clusters for a drill on free ports of this machine. */
import { rmSync } from 'node:fs';
import { readPackageVersion } from '../../engine/package.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Ports, ServedCluster } from '../serve/index.ts';
import { Balancer } from './balancer.ts';
import type { ContainerHost } from './containers/host.ts';
import type { ClusterWork, OnCluster } from './drill.ts';
import { FixedAddress } from './fixed-address.ts';

export class RealTime {
  /** True if the application has connected to port 5672 by itself. Null until the first cluster has ended. */
  private hasFixedAddress: boolean | null = null;
  private readonly fixedAddress = new FixedAddress();
  private last: Promise<unknown> = Promise.resolve();

  /** `isBalanced`: the application gets a single address, of a load balancer. `containers`: it runs in containers. */
  constructor(
    private readonly isBalanced = false,
    private readonly containers: ContainerHost | null = null,
  ) {}

  /** True if only one cluster at a time can exist, because the application has its own address for the broker. */
  get isOneByOne(): boolean {
    return this.hasFixedAddress === true && !this.fixedAddress.isShared;
  }

  readonly onCluster: OnCluster = (scenario, work) => {
    if (this.hasFixedAddress !== null && !this.isOneByOne) return this.serve(scenario, work);
    const result = this.last.catch(() => {}).then(() => this.serve(scenario, work));
    this.last = result;
    return result;
  };

  private async serve(scenario: Scenario, work: ClusterWork): Promise<RunResult> {
    const served = await ServedCluster.open(scenario, {
      version: readPackageVersion(),
      speed: 1,
      forReport: false,
      port: 0,
      recording: null,
      host: this.containers?.listen ?? null,
    });
    const { cluster, ports, mqttPorts } = served;
    const first = new Balancer(cluster, ports, 1);
    const balancers = [first];
    const listUrls = async (of: Ports): Promise<readonly string[]> => {
      const balancer = new Balancer(cluster, of);
      balancers.push(balancer);
      return (this.isBalanced ? [await balancer.open()] : of.urls).map((url) =>
        this.asSeenByApplication(url),
      );
    };
    const urls = await listUrls(ports);
    const mqttUrls = mqttPorts === null ? [] : await listUrls(mqttPorts);
    if (this.hasFixedAddress !== false) await this.fixedAddress.add(urls[0]!, first, served.ports.host);
    try {
      await work(cluster, urls, served.authority, mqttUrls);
    } catch (error) {
      await served.end();
      throw error;
    } finally {
      this.hasFixedAddress ??= first.isUsed;
      this.fixedAddress.remove(urls[0]!);
      for (const balancer of balancers) balancer.close();
      rmSync(served.recording, { force: true });
    }
    return (await served.end()).result;
  }

  private asSeenByApplication(url: string): string {
    return this.containers === null ? url : url.replace(/@[^:/]+:/, `@${this.containers.name}:`);
  }
}
