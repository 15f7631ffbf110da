/** One node of a simulated cluster, as clients, operators and monitoring reach it. */
import type { MqttSettings } from '../../../catalog/versions/defaults.ts';
import { DEFAULT_VERSION, getVersion, type Version } from '../../../catalog/versions/versions.ts';
import { AMQP_PORT, type ClientMethod, type ServerMethod } from '../../../rabbitmq/broker/amqp/methods.ts';
import { RabbitNode } from '../../../rabbitmq/node/rabbit-node.ts';
import type { PacketFromMqttClient, PacketFromMqttServer } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { readMaxPacketBytes, readMqttSettings } from '../../../rabbitmq/protocols/mqtt/settings.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { Sample, ScrapeRequest } from '../../../engine/metrics/sample.ts';
import { scrape } from '../../../engine/metrics/scrape.ts';
import type { WorldNode } from '../../../engine/run/world.ts';
import type { OpenRun } from '../../../engine/run-to-verdict.ts';
import { listClusters } from '../../../scenario/clusters.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { importDefinitions } from './import-definitions.ts';
import { AMQP_WIRE, type ConnectionListener, MQTT_WIRE, NodeConnection } from './node-connection.ts';
import { type AnsweredWith, askNode, type NodeQuestion } from './queries.ts';
import { toLastRelease } from '../../../catalog/versions/old-releases/releases.ts';
import { findRelease } from '../../../scenario/series.ts';

interface ResourceUsage {
  readonly usedMemoryBytes: number;
  readonly memoryLimitBytes: number;
  readonly freeDiskBytes: number;
  readonly diskLimitBytes: number;
}

/** A node, across its restarts and upgrades. */
export class SimulatedNode {
  constructor(
    private readonly node: WorldNode,
    private readonly scenario: Scenario,
    private readonly run: OpenRun,
  ) {}

  /** The model of the node's version. It changes when the node is upgraded. */
  get version(): Version {
    return this.node.version;
  }

  /** The version as the node reports it: the release that was measured, if the scenario names its version. */
  get release(): string {
    const { version } = this.node;
    const { rabbitmq = DEFAULT_VERSION } = this.scenario;
    const isOther = getVersion(rabbitmq) === version && rabbitmq !== version.name;
    return isOther ? toLastRelease(findRelease(this.scenario)) : version.release.rabbitmq;
  }

  /** The name that the scenario gives the node's cluster, or else that of the cluster's first node. */
  get clusterName(): string {
    const home = listClusters(this.scenario.nodes).find(({ nodes }) =>
      nodes.some(({ name }) => name === this.node.name),
    )!;
    return home.givenName ?? home.name;
  }

  /** The time of the node's latest start. */
  get startedUs(): number {
    return this.run.history.node(this.node.name).startedUs;
  }

  /** The clients' ports from outside, which open and close together. `closed` refuses, and `silent` does not answer. */
  get portState(): 'open' | 'closed' | 'silent' {
    const host = this.run.experiment.clientContext.internet.host(this.node.name);
    if (!host.powered) return 'silent';
    return host.findAcceptor(AMQP_PORT) === undefined ? 'closed' : 'open';
  }

  get mqttSettings(): Required<MqttSettings> {
    const { config } = this.scenario.nodes.find(({ name }) => name === this.node.name)!;
    const { defaultMqttPacketBytes } = this.version;
    return {
      ...readMqttSettings(config),
      maxPacketBytes: readMaxPacketBytes({ ...config, defaultMqttPacketBytes }),
    };
  }

  /** The tags of a user, as this node knows them. */
  getTags(user: string): readonly string[] {
    return this.node.getTags(user);
  }

  /** The name under which observations and events list a queue of this node's cluster. */
  getQueueKey(vhost: string, queue: string): string {
    const cluster = this.run.experiment.clientContext.findCluster?.(this.node.name) ?? '';
    return toQueueKey(cluster, toResourceName(vhost, queue));
  }

  /** Null while the node's application does not run. */
  readUsage(): ResourceUsage | null {
    const { host } = this.node;
    if (!(host instanceof RabbitNode) || host.application === null) return null;
    const { usedMemoryBytes, freeDiskBytes } = host.resources;
    const { memoryLimitBytes, diskLimitBytes } = host.application.resourceMonitors;
    return { usedMemoryBytes, memoryLimitBytes, freeDiskBytes, diskLimitBytes };
  }

  /** The samples that Prometheus would get now; null if the node does not answer. Requires `countsMetrics`. */
  scrape(request: ScrapeRequest): readonly Sample[] | null {
    return scrape(this.node, request);
  }

  /** Begins to connect from the machine of all outside clients, or from the node's own, as a plugin does. */
  connect(
    from: 'outside' | 'node',
    listener: ConnectionListener<ServerMethod>,
  ): NodeConnection<ClientMethod> {
    const { internet } = this.run.experiment.clientContext;
    return new NodeConnection(internet, this.node.name, from, AMQP_WIRE, listener);
  }

  connectWithMqtt(listener: ConnectionListener<PacketFromMqttServer>): NodeConnection<PacketFromMqttClient> {
    const { internet } = this.run.experiment.clientContext;
    return new NodeConnection(internet, this.node.name, 'outside', MQTT_WIRE, listener);
  }

  /** Asks a question or gives an order. A frozen node does not call `done`. */
  ask(question: NodeQuestion, done: AnsweredWith<unknown>): void {
    askNode(this.node.commands(), question, done);
  }

  /** Imports the JSON text of a definitions file. Parts that the model does not have are left out. */
  importDefinitions(text: string, done: AnsweredWith<void>): void {
    importDefinitions(this.run.experiment.simulation, this.node, text, done);
  }
}
