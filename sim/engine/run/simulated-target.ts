/**
 * The simulated target of `chaos`: steps act on the nodes of the simulated world, and on its links, proxies and
 * clients.
 */
import type { AmqpCall } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import type { ClientContext } from '../../clients/connection.ts';
import { findClients, type Client } from '../../clients/client.ts';
import { askOnce } from '../../clients/one-shot.ts';
import { fail } from '../../kernel/invariant.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import type { Kubernetes } from '../../kubernetes/kubernetes.ts';
import { runTool } from '../../rabbitmq/node/operator/run-tool.ts';
import { getTools } from '../../rabbitmq/node/operator/tools.ts';
import type { CommandResult } from '../../rabbitmq/node/operator/results.ts';
import {
  type ChaosTarget,
  type CommandLine,
  FaultsInForce,
  type ReplicaRoles,
  type TargetHost,
  type SimulatedTargetNode,
  type Lasting,
  type RunningStep,
} from '../../scenario/chaos/target.ts';
import { findReplicas } from './find-replicas.ts';
import { type LinkFaults, listBothDirections } from './link-faults.ts';
import type { TimingDraws } from './timings.ts';
import type { World, WorldNode } from './world.ts';
import type { Zone } from '../../scenario/zones.ts';
import { zonePartitioned } from '../../world/records/pods.ts';
import { toNoEffect } from '../../world/records/step-report.ts';

export interface TargetParts {
  readonly simulation: Simulation;
  readonly world: World;
  readonly links: LinkFaults;
  readonly timings: TimingDraws;
  readonly clientContext: ClientContext;
  readonly clients: readonly Client[];
  readonly proxies: ReadonlyMap<string, TargetHost>;
  readonly zones: readonly Zone[];
  /** Null if the nodes are no pods. */
  readonly kubernetes: Kubernetes | null;
}

export class SimulatedTarget implements ChaosTarget {
  readonly inForce = new FaultsInForce();
  readonly links: LinkFaults;
  private calls = 0;

  constructor(private readonly parts: TargetParts) {
    this.links = parts.links;
  }

  get kubernetes(): Kubernetes | null {
    return this.parts.kubernetes;
  }

  host(name: string): TargetHost {
    const { kubernetes, proxies } = this.parts;
    return proxies.get(name) ?? kubernetes?.machine(name) ?? this.worldNode(name).host;
  }

  node(name: string): SimulatedTargetNode {
    return this.simulatedNode(name);
  }

  simulatedNode(name: string): SimulatedTargetNode {
    return this.worldNode(name).faults;
  }

  cutOffZone(name: string, step: RunningStep): Lasting {
    const { simulation, world, zones, proxies, kubernetes, links } = this.parts;
    const zone = zones.find((each) => each.name === name) ?? fail(`there is no zone ${name}`);
    // A pod may have moved since the start.
    const podZones = kubernetes?.podZones();
    const all = [...world.nodes.keys()];
    const nodes = all.filter((node) => podZones?.get(node) === name || zone.hosts.includes(node));
    const servers = [...nodes, ...zone.proxies];
    const clients = this.clients(zone.workloads).map((client) => `client-${client.name}`);
    if (servers.length + clients.length === 0) step.report(toNoEffect('nothing was running in that zone'));
    const listLinks = (inside: readonly string[], hosts: readonly string[]) =>
      inside.flatMap((a) => hosts.flatMap((b) => (servers.includes(b) ? [] : listBothDirections([a, b]))));
    for (const node of nodes)
      simulation.journal.record(zonePartitioned, { node, zone: name, because: step.because });
    const outward = [...listLinks(servers, all), ...listLinks(clients, [...all, ...proxies.keys()])];
    const ended = (): void => {
      kubernetes?.connectZone(name, true);
      step.ended();
    };
    const cuts = [
      links.cut(outward, { ...step, ended: () => {} }),
      links.cutClients(servers, { ...step, ended }, new Set([...zone.proxies, ...clients])),
    ];
    kubernetes?.connectZone(name, false);
    return { end: () => cuts.forEach((cut) => cut.end()) };
  }

  findReplicas(of: string): ReplicaRoles {
    return findReplicas(this.parts.world, of);
  }

  private worldNode(name: string): WorldNode {
    return this.parts.world.nodes.get(name) ?? fail(`there is no node ${name}`);
  }

  clients(names: readonly string[]): readonly Client[] {
    return findClients(names, this.parts.clients);
  }

  runCommand(
    { verb, command, words, on, imports }: CommandLine,
    done: (result: CommandResult) => void,
  ): void {
    const { simulation, timings } = this.parts;
    const node = this.worldNode(on);
    const startUpUs = timings.of(node.version).drawForNode(on).cliUs();
    const { definitions } = imports ?? {};
    const { because } = simulation;
    runTool(simulation, {
      tools: getTools(node.version),
      tool: verb,
      command,
      words,
      node: node.commands(),
      startUpUs,
      definitions,
      done: (result) => simulation.runCausedBy(because, () => done(result)),
    });
  }

  ask(
    call: AmqpCall,
    via: string,
    vhost: string | undefined,
    answered: (code: number, text: string) => void,
  ): void {
    this.calls += 1;
    const name = `amqp#${this.calls}`;
    this.parts.clientContext.internet.host(`client-${name}`).circumstances.step =
      this.parts.simulation.because;
    this.links.addClient(`client-${name}`);
    askOnce(this.parts.clientContext, { name, node: via, vhost, call, answered });
  }

  after(delayUs: number, action: () => void): void {
    const { simulation } = this.parts;
    simulation.after(delayUs, Priority.world, simulation.continued(action));
  }
}
