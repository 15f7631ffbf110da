/**
 * Links of a real cluster, as steps of `chaos` use them. Cuts and losses are rules of the packet filter; bandwidths are
 * set with traffic control.
 */
import type { DirectedLink, Lasting, Step } from '../../scenario/chaos/target.ts';
import type { LinkParameters } from '../../world/network/network.ts';
import type { ExternalLinks } from '../adapters/clients/external-target.ts';
import { createLinkLookup } from '../../engine/run/topology.ts';
import type { LinkProperties, NodePair, Scenario } from '../../scenario/model.ts';
import type { RealCluster } from './cluster.ts';
import { applyFaults, applyWidths } from './network.ts';
import {
  listBothDirections,
  type Direction,
  type PacketFault,
  PacketFilter,
  toClients,
} from './packet-filter.ts';
import { listLimitedLinks } from './shaping.ts';

/** Stands for every port of the switch. */
const anyPort = '*';

export class RealLinks implements ExternalLinks {
  private readonly filter = new PacketFilter();
  /** The links as in the scenario. */
  private readonly healthy: (from: string, to: string) => LinkParameters;
  /** Numbers of the faults that disconnect hosts without power, by host. */
  private readonly deadHosts = new Map<string, number>();
  /** Settles when the last change of the packet filter is done. Changes happen one after the other. */
  private applying: Promise<void> = Promise.resolve();

  /** `carryOut` runs asynchronous work and keeps its errors. */
  constructor(
    private readonly cluster: RealCluster,
    scenario: Scenario,
    private readonly carryOut: (work: () => Promise<void>) => void,
  ) {
    this.healthy = createLinkLookup(scenario);
  }

  setUp(): Promise<void> {
    const hosts = [...this.cluster.addresses.keys()];
    for (const from of hosts)
      for (const to of hosts) {
        const { loss: share } = this.healthy(from, to);
        if (share > 0)
          this.filter.add(this.toDirections([[from, to]]), { kind: 'loss', share, isPermanent: true });
      }
    return this.apply(true);
  }

  /** Sets the bandwidth of every link. */
  private async shapeAll(): Promise<void> {
    const { nodes, addresses } = this.cluster;
    for (const { address } of nodes)
      await applyWidths(address, listLimitedLinks(address, addresses, this.healthy, this.filter.throttles()));
  }

  cut(links: readonly DirectedLink[], { ended }: Step): Lasting {
    return this.begin(this.toDirections(links), { kind: 'cut' }, ended);
  }

  cutClients(nodes: readonly string[], { ended }: Step): Lasting {
    const directions = nodes.flatMap((node) => toClients(this.port(node)));
    return this.begin(directions, { kind: 'cut' }, ended);
  }

  degrade(
    links: readonly DirectedLink[],
    { loss = 0, bandwidthBitsPerSecond }: LinkProperties,
    { ended }: Step,
  ): Lasting {
    const kind: PacketFault =
      typeof bandwidthBitsPerSecond === 'number'
        ? { kind: 'slow', bitsPerSecond: bandwidthBitsPerSecond }
        : { kind: 'loss', share: loss };
    return this.begin(this.toDirections(links), kind, ended);
  }

  heal(pairs: readonly NodePair[] | null): void {
    const isShaping = this.filter.throttles().length > 0;
    this.filter.heal(pairs?.map(([a, b]): [string, string] => [this.port(a), this.port(b)]) ?? null);
    this.carryOut(() => this.apply(isShaping));
  }

  /** Disconnects a host whose power is gone: no frame leaves or reaches it. */
  disconnect(host: string): Promise<void> {
    if (!this.deadHosts.has(host))
      this.deadHosts.set(
        host,
        this.filter.add(listBothDirections(this.port(host), anyPort), { kind: 'dead' }),
      );
    return this.apply();
  }

  async reconnect(host: string): Promise<void> {
    const fault = this.deadHosts.get(host);
    if (fault === undefined) return;
    this.deadHosts.delete(host);
    this.filter.end(fault);
    await this.apply();
  }

  private begin(directions: readonly Direction[], kind: PacketFault, ended: () => void): Lasting {
    const apply = (): void => this.carryOut(() => this.apply(kind.kind === 'slow'));
    const fault = this.filter.add(directions, kind, ended);
    apply();
    return {
      end: () => {
        this.filter.end(fault);
        apply();
      },
    };
  }

  private toDirections(links: readonly DirectedLink[]): readonly Direction[] {
    return links.map(([from, to]) => ({ from: this.port(from), to: this.port(to) }));
  }

  private port(host: string): string {
    return this.cluster.host(host).address.port;
  }

  /** Brings the faults into force, and the bandwidths if a link is throttled or was until now. */
  private apply(isShaping = false): Promise<void> {
    const change = async (): Promise<void> => {
      await applyFaults(this.filter);
      if (isShaping) await this.shapeAll();
    };
    this.applying = this.applying.then(change);
    return this.applying;
  }
}
