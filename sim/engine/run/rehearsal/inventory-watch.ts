/** Takes the inventory of all nodes. For one that is not running, it keeps what the node held when it stopped. */
import type { Journal } from '../../../kernel/journal.ts';
import { nodeState, outageBegan } from '../../../world/records/cluster.ts';
import type { ClusterInventory, HeldDefinition, NodeHoldings } from '../../../world/records/inventory.ts';
import type { World } from '../world.ts';

interface StoppedNode {
  readonly definitions: readonly HeldDefinition[];
  /** The ids that each peer had at that time. The peer knows better whether they were deleted later. */
  readonly ofPeers: Map<string, ReadonlySet<string>>;
  readonly wasPartitioned: boolean;
}

export class InventoryWatch {
  private readonly readers = new Map<string, () => NodeHoldings>();
  private readonly stopped = new Map<string, StoppedNode>();
  private readonly erased = new Set<string>();
  private readonly generations = new Map<string, number>();
  /** Nodes that get the data of their new peers when they next run. */
  private readonly joining = new Set<string>();
  private erasures = 0;
  private readonly largestGroups = new Map<string, readonly string[]>();

  constructor(
    private readonly world: World,
    journal: Journal,
  ) {
    for (const node of world.nodes.keys()) {
      this.generations.set(node, 0);
      this.follow(node);
    }
    for (const node of this.readers.keys()) this.read(node);
    journal.on(nodeState, ({ node }) => this.follow(journal.text(node)));
    journal.on(outageBegan, ({ node, kind }) => {
      if (['reset', 'joined', 'disk_lost'].includes(journal.text(kind))) this.erase(journal.text(node));
      if (journal.text(kind) === 'joined') this.joining.add(journal.text(node));
    });
  }

  take(): ClusterInventory {
    const definitions = [...this.stopped.values()].flatMap(({ definitions: own, ofPeers }) =>
      own.filter(({ id }) => ![...ofPeers.values()].some((ids) => ids.has(id))),
    );
    const queues = new Map<string, ClusterInventory['queues'][number]>();
    const idsByNode = new Map<string, ReadonlySet<string>>();
    for (const viewer of this.readers.keys()) {
      const [held, observed] = [this.read(viewer), this.world.nodes.get(viewer)!.queues()];
      for (const definition of held.definitions) definitions.push(definition);
      if (this.world.nodes.get(viewer)!.partitions().length === 0)
        idsByNode.set(viewer, new Set(held.definitions.map(({ id }) => id)));
      for (const queue of held.queues) {
        const seen = observed.get(queue.key);
        if (seen !== undefined && !queues.has(queue.key))
          queues.set(queue.key, { ...queue, group: this.largestGroups.get(queue.key)!, viewer, seen });
      }
    }
    return {
      definitions: [...new Map(definitions.map((each) => [each.id, each])).values()],
      queues: [...queues.values()],
      inconsistentIds: [...idsByNode].flatMap(([node, ids]) => {
        const peers = this.world.nodes.get(node)!.running() ?? [];
        return [...ids].filter((id) => peers.some((peer) => idsByNode.get(peer)?.has(id) === false));
      }),
      erasedNodes: [...this.erased],
      divergedNodes: [...this.stopped].flatMap(([node, { wasPartitioned }]) => (wasPartitioned ? node : [])),
      dataGenerations: Object.fromEntries(this.generations),
    };
  }

  private follow(node: string): void {
    const reader = this.world.nodes.get(node)?.openHoldings();
    if (reader) {
      this.readers.set(node, reader);
      this.stopped.delete(node);
      if (this.joining.delete(node)) this.inheritGeneration(node);
    } else if (this.readers.has(node)) {
      const { definitions } = this.read(node);
      this.readers.delete(node);
      const listIds = (peer: string) => new Set(this.read(peer).definitions.map(({ id }) => id));
      const ofPeers = new Map([...this.readers.keys()].map((peer) => [peer, listIds(peer)]));
      const wasPartitioned = [...this.world.nodes.values()].some(
        (peer) =>
          peer.partitions().includes(node) ||
          (peer.members()?.includes(node) === true && !peer.running()!.includes(node)),
      );
      this.stopped.set(node, { definitions, ofPeers, wasPartitioned });
    }
  }

  private inheritGeneration(node: string): void {
    const cluster = [node, ...(this.world.nodes.get(node)!.running() ?? [])];
    this.generations.set(node, Math.min(...cluster.map((each) => this.generations.get(each)!)));
  }

  private erase(node: string): void {
    this.erasures += 1;
    this.generations.set(node, this.erasures);
    this.joining.delete(node);
    this.erased.delete(node);
    this.erased.add(node);
    this.stopped.delete(node);
    for (const { ofPeers } of this.stopped.values()) ofPeers.delete(node);
  }

  private read(node: string): NodeHoldings {
    const held = this.readers.get(node)!();
    for (const { key, group } of held.queues)
      if (group.length >= (this.largestGroups.get(key)?.length ?? 0)) this.largestGroups.set(key, group);
    return held;
  }
}
