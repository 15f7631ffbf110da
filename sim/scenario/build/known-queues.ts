/**
 * How the queues of a scenario are declared. A framework declares its queue in the way that the scenario lists it, or
 * that its consumer declares it, so that the properties need not be repeated for each client.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { isDenied } from '../../rabbitmq/broker/declarations/deprecated-features.ts';
import type { QueueDeclaration } from '../../clients/workload-options.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { createHostClusterLookup } from '../declared.ts';
import type { ConnectionParts, FrameworkContext } from '../frameworks/framework.ts';
import type { NodeSpec, Scenario, Topology } from '../model.ts';

export const DURABLE_QUEUE: QueueDeclaration = {
  durable: true,
  exclusive: false,
  autoDelete: false,
  arguments: {},
};

/** Returns the queues as the clients of a host see them. Namesakes in different clusters may differ in type. */
export function createKnownQueues(
  scenario: Pick<Scenario, 'topology' | 'nodes' | 'proxies'>,
): (host: string) => KnownQueues {
  const findCluster = createHostClusterLookup(scenario);
  const byCluster = new Map<string, KnownQueues>();
  const ofConsumers = new Map<string, QueueDeclaration>();
  return (host) => {
    const cluster = findCluster(host);
    return getOrInsert(
      byCluster,
      cluster,
      () => new KnownQueues(scenario.topology, scenario.nodes, cluster, ofConsumers),
    );
  };
}

export type { KnownQueues };

class KnownQueues {
  private readonly listed: ReadonlyMap<string, QueueDeclaration>;

  constructor(
    private readonly topology: Topology,
    private readonly nodes: readonly NodeSpec[],
    cluster: string,
    private readonly ofConsumers: Map<string, QueueDeclaration>,
  ) {
    const own = topology.queues.filter((queue) => (queue.cluster ?? '') === cluster);
    this.listed = new Map(
      [...topology.queues, ...own].map(({ vhost, name, durable, autoDelete, arguments: table }) => [
        formatDisplayName(vhost, name),
        { durable, exclusive: false, autoDelete, arguments: table },
      ]),
    );
  }

  /** The configuration of the first node. */
  get config(): NodeSpec['config'] | undefined {
    return this.nodes[0]?.config;
  }

  isListed(queue: string, vhost = DEFAULT_VHOST): boolean {
    return this.listed.has(formatDisplayName(vhost, queue));
  }

  isStream(queue: string, vhost = DEFAULT_VHOST): boolean {
    return this.listed.get(formatDisplayName(vhost, queue))?.arguments['x-queue-type'] === 'stream';
  }

  createContext(queue: string, vhost = DEFAULT_VHOST): FrameworkContext {
    const exchanges = this.topology.exchanges.filter((exchange) => exchange.vhost === vhost);
    return {
      queue,
      listed: this.listed.get(formatDisplayName(vhost, queue)),
      exchanges: new Map(exchanges.map(({ name, type }) => [name, type])),
      refusesTransientQueues: this.nodes.some(({ config }) => isDenied(config, 'transient_nonexcl_queues')),
    };
  }

  noteConsumer(queue: string, declaration: QueueDeclaration, vhost = DEFAULT_VHOST): void {
    if (!this.ofConsumers.has(formatDisplayName(vhost, queue)))
      this.ofConsumers.set(formatDisplayName(vhost, queue), declaration);
  }

  /** The declaration of a queue, with the changes that a framework's settings ask for. */
  declare(
    queue: string,
    changes: NonNullable<ConnectionParts['declares']>,
    vhost = DEFAULT_VHOST,
  ): QueueDeclaration {
    const key = formatDisplayName(vhost, queue);
    const known = this.listed.get(key) ?? this.ofConsumers.get(key) ?? DURABLE_QUEUE;
    return {
      durable: changes.durable ?? known.durable,
      exclusive: changes.exclusive ?? known.exclusive,
      autoDelete: changes.autoDelete ?? known.autoDelete,
      arguments: { ...known.arguments, ...changes.arguments },
    };
  }
}
