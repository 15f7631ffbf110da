/**
 * Faults on links, and their ends. A fault holds its links until its `for` has passed, until a `heal` of all links, or
 * until `heal` steps have released each of its pairs. A link that several faults have cut works again when the last of
 * these faults releases it (the network counts them). Clients that are added later are also cut off from a node whose
 * clients are cut off.
 */
import { NO_RECORD } from '../../kernel/record-values.ts';
import type { LinkParameters, Network } from '../../world/network/network.ts';
import type { DirectedLink, Lasting, Step, TargetLinks } from '../../scenario/chaos/target.ts';
import type { LinkProperties, NodePair } from '../../scenario/model.ts';
import { toLatency } from './topology.ts';

interface LinkFault {
  links: DirectedLink[];
  /** Worse settings of the links; null when the links are cut. */
  readonly worse: LinkProperties | null;
  /** Nodes that are partitioned from all clients. */
  readonly clientsOf: readonly string[];
  readonly step: Step;
}

export class LinkFaults implements TargetLinks {
  private readonly clients: string[] = [];
  private readonly active = new Set<LinkFault>();

  /**
   * `base` gives the parameters of a healthy link. `changed` is called when two hosts lose or regain their link.
   * `isOfAllClients` is true if that happens to all clients of a node at once.
   */
  constructor(
    private readonly network: Network,
    private readonly base: (from: string, to: string) => LinkParameters,
    private readonly changed: (between: NodePair, isCut: boolean, isOfAllClients: boolean) => void = () => {},
  ) {}

  /** Registers a client's host, before the client connects for the first time. */
  addClient(host: string): void {
    this.clients.push(host);
    for (const fault of this.active) {
      for (const node of fault.clientsOf) {
        for (const link of listBothDirections([host, node])) {
          fault.links.push(link);
          this.cutLink(link, fault);
        }
      }
    }
  }

  /** Whether the link between two hosts is cut, in one direction at least. */
  isCut(a: string, b: string): boolean {
    return listBothDirections([a, b]).some((link) => this.network.link(...link).isCut);
  }

  cut(links: readonly DirectedLink[], step: Step): Lasting {
    return this.begin({ links: [...links], worse: null, clientsOf: [], step });
  }

  /** Proxies count as clients. Those in `spared` keep their links. */
  cutClients(nodes: readonly string[], step: Step, spared: ReadonlySet<string> = new Set()): Lasting {
    const clients = this.clients.filter((client) => !spared.has(client));
    const links = nodes.flatMap((node) => clients.flatMap((client) => listBothDirections([client, node])));
    return this.begin({ links, worse: null, clientsOf: nodes, step });
  }

  degrade(links: readonly DirectedLink[], worse: LinkProperties, step: Step): Lasting {
    return this.begin({ links: [...links], worse, clientsOf: [], step });
  }

  get faultCount(): number {
    return [...this.active].reduce((sum, { links }) => sum + links.length, 0);
  }

  heal(pairs: readonly NodePair[] | null): void {
    for (const fault of [...this.active]) this.release(fault, pairs);
  }

  private begin(fault: LinkFault): Lasting {
    this.active.add(fault);
    for (const link of fault.links) {
      if (fault.worse === null) this.cutLink(link, fault);
      else this.reconfigure(link);
    }
    return {
      end: () => {
        if (this.active.has(fault)) this.release(fault, null);
      },
    };
  }

  /** Releases the fault's links between these pairs (null: all links). The fault ends with its last link. */
  private release(fault: LinkFault, pairs: readonly NodePair[] | null): void {
    const isHealed = ([from, to]: DirectedLink): boolean =>
      pairs === null || pairs.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
    const healed = fault.links.filter(isHealed);
    fault.links = fault.links.filter((link) => !isHealed(link));
    for (const link of healed) {
      if (fault.worse === null) this.healLink(link, fault);
      else this.reconfigure(link);
    }
    if (fault.links.length > 0 || (pairs !== null && healed.length === 0)) return;
    this.active.delete(fault);
    fault.step.ended();
  }

  private cutLink(link: DirectedLink, fault: LinkFault): void {
    const wasCut = this.isCut(...link);
    this.network.link(...link).cut(fault.step.because);
    if (!wasCut) this.changed(link, true, fault.clientsOf.length > 0);
  }

  private healLink(link: DirectedLink, fault: LinkFault): void {
    this.network.link(...link).heal(fault.step.because);
    if (!this.isCut(...link)) this.changed(link, false, fault.clientsOf.length > 0);
  }

  private reconfigure(link: DirectedLink): void {
    let parameters = this.base(...link);
    let because = NO_RECORD;
    for (const { worse, links, step } of this.active) {
      if (worse === null || !links.some(([from, to]) => from === link[0] && to === link[1])) continue;
      parameters = degradeParameters(parameters, worse);
      because = step.because;
    }
    this.network.link(...link).configure(parameters, because);
  }
}

export function listBothDirections([a, b]: NodePair): DirectedLink[] {
  return [
    [a, b],
    [b, a],
  ];
}

function degradeParameters(parameters: LinkParameters, worse: LinkProperties): LinkParameters {
  const { loss = 0 } = worse;
  const width = worse.bandwidthBitsPerSecond ?? 0;
  const isNarrower = width > 0 && (parameters.bandwidthBps === 0 || width < parameters.bandwidthBps);
  return {
    latency: worse.latency === undefined ? parameters.latency : toLatency(worse.latency),
    jitterUs: worse.jitterUs ?? parameters.jitterUs,
    bandwidthBps: isNarrower ? width : parameters.bandwidthBps,
    loss: parameters.loss + loss - parameters.loss * loss,
    idleTimeoutUs: parameters.idleTimeoutUs,
  };
}
