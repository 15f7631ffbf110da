/**
 * The brokers of a laboratory, and the proxies in front of them. Every repeat forms its clusters from new, empty nodes
 * that find each other, so it inherits nothing from the repeat before. Every step has a time limit. All processes are
 * killed with their namespaces (network.ts), even after a failure here.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { NODE_CLEANUP } from '../../catalog/versions/peer-listing.ts';
import { MANAGEMENT_PORTS, PROMETHEUS_PORTS } from '../../catalog/versions/ports.ts';
import { METRICS_PLUGIN } from '../../engine/metrics/endpoints.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import type { BrokerConfig, Scenario, StaticShovel } from '../../scenario/model.ts';
import { findClusterKey, listClusters, type ScenarioCluster } from '../../scenario/clusters.ts';
import { findTicktimeUs } from '../../scenario/ticktimes.ts';
import { assignAddresses, amqpPort, type NodeAddress } from './addresses.ts';
import { formatAdvancedConfig, formatRabbitmqConf } from './broker-config.ts';
import { RealBrokerNode } from './broker-node.ts';
import { needsLinks } from './definitions.ts';
import { downView, readView, buildViewExpression, type RealNodeView } from './end-state.ts';
import { chooseDialect } from './dialects.ts';
import type { HostProcess } from './host-process.ts';
import { LaboratoryError } from './laboratory-error.ts';
import type { Computer } from './this-computer.ts';
import { planDisks, type NodeDisk } from './node-disk.ts';
import type { BrokerAddress } from './real-connection.ts';
import { ProxyNode } from './proxy-node.ts';

const bootLimitMs = 180_000;
const formLimitMs = 60_000;
const lookIntervalMs = 200;
const viewLimitMs = 30_000;

/**
 * Restarts a VM's net ticker at a random moment of its interval, or of the first 15 s. Nodes that boot together tick
 * together, and would notice a partition at the same moment. Nodes in production do not, nor do simulated ones.
 * Killing the ticker would not do: OTP restarts it with the whole tick time as its interval.
 */
const restartTicker = `
[Ticker] = [P || P <- processes(), process_info(P, current_function) =:= {current_function, {net_kernel, ticker_loop, 2}}],
IntervalMs = net_kernel:get_net_ticktime() * 250,
timer:sleep(rand:uniform(min(IntervalMs, 15000))),
Ticker ! {new_ticktime, IntervalMs}.`;

const linkPlugins = ['rabbitmq_shovel', 'rabbitmq_federation'];
const hashPlugin = 'rabbitmq_consistent_hash_exchange';

export class RealCluster {
  /** Addresses of nodes and proxies, by name. */
  readonly addresses: ReadonlyMap<string, NodeAddress>;
  readonly nodes: readonly RealBrokerNode[];
  /** Disks of the nodes that have a disk of their own, by node name. The other nodes share this machine's disk. */
  readonly disks: ReadonlyMap<string, NodeDisk>;
  private readonly proxies: readonly ProxyNode[];
  private readonly cookie = randomBytes(16).toString('hex').toUpperCase();

  constructor(
    machine: Computer,
    private readonly scenario: Scenario,
    /** True: the nodes have the plugin for Prometheus. */
    private readonly hasMetrics = false,
  ) {
    this.addresses = assignAddresses([...scenario.nodes, ...scenario.proxies].map(({ name }) => name));
    this.nodes = scenario.nodes.map(
      ({ name }) => new RealBrokerNode(machine, this.addresses.get(name)!, this.addresses),
    );
    this.disks = planDisks(scenario, this.addresses);
    this.proxies = scenario.proxies.map((proxy) => new ProxyNode(machine, proxy, this.addresses));
  }

  node(name: string): RealBrokerNode {
    const node = this.nodes.find((one) => one.name === name);
    if (node === undefined) throw new LaboratoryError(`there is no node ${name}`);
    return node;
  }

  host(name: string): HostProcess {
    return this.proxies.find((one) => one.name === name) ?? this.node(name);
  }

  /** Where clients reach a node or proxy. */
  readonly getAddress = (name: string): BrokerAddress => ({
    hostname: this.host(name).address.ip,
    port: amqpPort,
  });

  /**
   * Boots the nodes and forms the scenario's clusters, still without queues. The network must exist, and no VM may run.
   */
  async boot(): Promise<void> {
    for (const node of this.nodes) this.prepare(node);
    for (const disk of this.disks.values()) await disk.mount();
    const turns = chooseDialect(this.scenario).bootsInTurn ? this.nodes.map((node) => [node]) : [this.nodes];
    for (const nodes of turns) await this.start(nodes);
    await this.formed();
    await this.leadMetadata();
    await Promise.all(this.nodes.map((node) => this.leaveDiscovery(node)));
    if (this.nodes.length > 1) await Promise.all(this.nodes.map((node) => this.shiftTicks(node)));
    for (const proxy of this.proxies) {
      proxy.prepare();
      await proxy.boot();
    }
  }

  /** Asks all nodes at the same time for their view of the cluster. Queues have their names from results. */
  async views(): Promise<ReadonlyMap<string, RealNodeView>> {
    const views = await Promise.all(this.nodes.map((node) => this.view(node)));
    return new Map(this.nodes.map(({ name }, at) => [name, views[at]!]));
  }

  private async view(node: RealBrokerNode): Promise<RealNodeView> {
    const expression = buildViewExpression(chooseDialect(this.scenario).questions);
    const { exit, stdout } = await node.evaluate(expression, viewLimitMs);
    if (exit !== 0) return downView;
    const view = readView(stdout);
    const cluster = findClusterKey(this.scenario.nodes, node.name);
    const queues = Object.entries(view.queues).map(([name, queue]) => [toQueueKey(cluster, name), queue]);
    return { ...view, queues: Object.fromEntries(queues) };
  }

  private prepare(node: RealBrokerNode): void {
    const config = this.getConfig(node);
    node.prepare({
      plugins: [
        ...(needsLinks(this.scenario) && !this.hasStaticShovels ? linkPlugins : []),
        ...(this.scenario.topology.exchanges.some(({ type }) => type === 'x-consistent-hash')
          ? [hashPlugin]
          : []),
        ...(this.hasMetrics || this.isCheckedOn(PROMETHEUS_PORTS) ? [METRICS_PLUGIN] : []),
        ...(this.isCheckedOn(MANAGEMENT_PORTS) ? ['rabbitmq_management'] : []),
        ...((config.nodeCleanupOnlyWarns ?? config.nodeCleanupIntervalUs) === undefined
          ? []
          : [NODE_CLEANUP.plugin]),
      ],
      sparePlugins: this.hasStaticShovels ? linkPlugins : [],
      rabbitmqConf: formatRabbitmqConf(this.scenario, config, this.membersWith(node)),
      advancedConfig: formatAdvancedConfig(
        { netTicktimeUs: findTicktimeUs(this.scenario, node.name) },
        config,
        this.listStaticShovels(node.name),
      ),
      cookie: this.cookie,
    });
  }

  private isCheckedOn(ports: readonly number[]): boolean {
    return this.scenario.proxies.some(({ check }) => ports.includes(check.port ?? amqpPort));
  }

  /** Gives a node the scenario's peer discovery, in place of the one with which the laboratory formed the cluster. */
  private async leaveDiscovery(node: RealBrokerNode): Promise<void> {
    const config = this.getConfig(node);
    const peers = (config.discovery ?? config.cleanupBackend)?.nodes;
    if (peers === undefined) return;
    await node.lookFor(peers, formatRabbitmqConf(this.scenario, config, this.membersWith(node), peers));
  }

  private async shiftTicks(node: RealBrokerNode): Promise<void> {
    node.check('could not restart its net ticker', await node.evaluate(restartTicker));
  }

  private getConfig(node: RealBrokerNode): BrokerConfig {
    return this.scenario.nodes.find(({ name }) => name === node.name)!.config;
  }

  private membersWith(node: RealBrokerNode): ReadonlyMap<string, NodeAddress> {
    const { nodes: members } = this.clusterWith(node.name);
    return new Map(members.map(({ name }) => [name, this.addresses.get(name)!]));
  }

  /** Enables the plugins for static shovels after the topology exists, because the shovels start with them. */
  async enableStaticShovels(): Promise<void> {
    if (!this.hasStaticShovels) return;
    for (const node of this.nodes)
      await node.mustDo('could not enable its plugins', 'rabbitmq-plugins', ['enable', ...linkPlugins]);
  }

  private get hasStaticShovels(): boolean {
    return this.scenario.topology.shovels !== undefined;
  }

  private listStaticShovels(node: string): readonly StaticShovel[] {
    const { key } = this.clusterWith(node);
    return (this.scenario.topology.shovels ?? []).filter(({ cluster = '' }) => cluster === key);
  }

  private clusterWith(node: string): ScenarioCluster {
    return listClusters(this.scenario.nodes).find(({ nodes }) => nodes.some(({ name }) => name === node))!;
  }

  private async start(nodes: readonly RealBrokerNode[]): Promise<void> {
    for (const node of nodes) node.start();
    const limitMs = Date.now() + bootLimitMs;
    for (const node of nodes)
      while (!node.log().includes('Server startup complete')) {
        if (Date.now() > limitMs || node.hasEnded)
          throw new LaboratoryError(`${node.name} did not boot: ${node.output().slice(-2_000).trim()}`);
        await setTimeout(lookIntervalMs);
      }
  }

  /** Makes `metadataLeader`, or else the first node as in the simulator, lead the metadata store in every repeat. */
  private async leadMetadata(): Promise<void> {
    const { leadMetadata } = chooseDialect(this.scenario);
    if (leadMetadata === null) return;
    for (const { nodes } of listClusters(this.scenario.nodes)) {
      const leader = nodes.find(({ name }) => name === this.scenario.metadataLeader) ?? nodes[0]!;
      const node = this.node(leader.name);
      const result = await node.evaluate(leadMetadata(node.address.erlangName));
      node.check('did not become leader of the metadata store', result);
    }
  }

  private async formed(): Promise<void> {
    const limitMs = Date.now() + formLimitMs;
    const isWhole = ([name, { running }]: [string, RealNodeView]): boolean =>
      running?.length === this.clusterWith(name).nodes.length;
    while (![...(await this.views())].every(isWhole)) {
      if (Date.now() > limitMs) throw new LaboratoryError('the nodes booted but did not form a cluster');
      await setTimeout(lookIntervalMs);
    }
  }
}
