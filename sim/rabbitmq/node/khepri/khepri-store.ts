/**
 * The metadata store of a node with Khepri: a member of the metadata's Raft group on the disk and in the VM, and a node
 * monitor that only watches.
 */
import type { PeerDiscovery } from '../../../catalog/versions/defaults.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { perform, type Task } from '../../../kernel/task.ts';
import { Khepri } from '../../metadata/khepri/khepri.ts';
import { METADATA_GROUP } from '../../metadata/khepri/request.ts';
import { isRabbitRunning, type MonitorPort } from '../../partitions/port.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import type { RaftSafety } from '../../../world/raft/raft-safety.ts';
import type { MemberSpec } from '../../../world/raft/member-supervisor.ts';
import type { TaskProcess } from '../../../world/erlang/task-process.ts';
import type {
  ClusterMember,
  ClusterMonitor,
  MemberNode,
  MetadataStore,
  OpenStore,
  PresentStore,
} from '../metadata-store.ts';
import { createConfirmGuard } from '../../partitions/strategies.ts';
import type { Refusal } from '../node-commands.ts';
import { discover, type DiscoveredCluster } from '../peer-discovery.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { NodeSettings } from '../settings.ts';
import { bootKhepri, type Formation } from './boot.ts';
import { groupOn } from './discovery.ts';
import { changeGroup } from './member-change.ts';
import { PeerMonitor } from './peer-monitor.ts';
import {
  deleteQueuesOfAnnouncedNode,
  deleteQueuesOfLostNode,
  deleteNodeTransientQueues,
  recoverRecords,
} from './recovery.ts';
import { waitForLock } from '../silent-peers.ts';

const { KB_64 } = rulesByName;

/** Creates the metadata stores for the nodes of an experiment. The stores of one cluster belong to one Raft group. */
export function createKhepriStores(
  safety: RaftSafety,
): (settings: NodeSettings, node: MemberNode) => KhepriStore {
  const nodes = new Map<string, MemberNode>();
  const stores = new Set<KhepriStore>();
  const formations = new Map<string, Formation>();
  const form = (founder: string | null): Formation => ({
    cluster: safety.newCluster(),
    founder,
    isOver: false,
  });
  return (settings, node) => {
    nodes.set(settings.name, node);
    const isAlone = settings.schema.length === 1;
    const formation =
      (isAlone ? undefined : formations.get(settings.cluster)) ??
      form(isAlone ? null : settings.metadataLeader);
    if (!isAlone) formations.set(settings.cluster, formation);
    const store = new KhepriStore(settings, safety, formation, nodes, stores);
    stores.add(store);
    return store;
  };
}

export class KhepriStore implements MetadataStore {
  readonly kind = 'khepri';
  readonly partitionHandling: NodeSettings['partitionHandling'];
  private readonly name: string;
  private readonly discovery: PeerDiscovery | null;
  /** True: the disk has never been used, or it was emptied. */
  private isEmpty: boolean;
  private membersAtFirst: readonly string[];
  /** The store in the present VM, or in the last one if the node is down. It knows the last cluster members. */
  private latest: Khepri | undefined;

  constructor(
    { name, schema, discovery, partitionHandling, isEmpty = false }: NodeSettings,
    readonly safety: RaftSafety,
    public formation: Formation,
    /** All nodes of the experiment. */
    private readonly nodes: ReadonlyMap<string, MemberNode>,
    private readonly stores: ReadonlySet<KhepriStore>,
  ) {
    this.discovery = discovery === undefined || discovery.nodes.length === 0 ? null : discovery;
    this.isEmpty = isEmpty;
    this.name = name;
    this.partitionHandling = partitionHandling;
    this.membersAtFirst = schema.map((member) => member.name);
  }

  members(): readonly ClusterMember[] {
    const names = this.latest?.members() ?? [];
    return (names.length > 0 ? names : this.membersAtFirst).map((name) => ({ name, type: 'disc' }));
  }

  /** Another node of the experiment, for calls to its VM. */
  peer(name: string): MemberNode | undefined {
    return this.nodes.get(name);
  }

  get spec(): MemberSpec {
    const { cluster } = this.formation;
    return { group: METADATA_GROUP, cluster, members: this.membersAtFirst, config: null };
  }

  open(vm: Vm): OpenKhepri {
    const looksFor = this.isEmpty ? this.discovery : null;
    this.isEmpty = false;
    const open = new OpenKhepri(vm, this, looksFor, () => this.databases());
    this.latest = open.database;
    return open;
  }

  /** The stores of all nodes that belong to this node's cluster at the moment. */
  private databases(): Khepri[] {
    const { cluster } = this.formation;
    return [...this.stores].flatMap(({ formation, latest }) =>
      formation.cluster === cluster && latest !== undefined ? [latest] : [],
    );
  }

  /** Makes this node a member of a Raft group, from its next start on. */
  joined(cluster: number, members: readonly string[], latest?: Khepri): void {
    this.formation = { cluster, founder: null, isOver: true };
    this.membersAtFirst = members;
    this.latest = latest;
    this.isEmpty = false;
  }

  forget(): void {
    this.formation = { cluster: this.safety.newCluster(), founder: null, isOver: false };
    this.membersAtFirst = [this.name];
    this.latest = undefined;
    this.isEmpty = true;
  }
}

export class OpenKhepri implements OpenStore, PresentStore {
  readonly present = this;
  readonly database: Khepri;
  monitor: ClusterMonitor | undefined;
  /** Nodes whose application runs, as far as this node knows. This node is included once it serves requests. */
  private readonly running = new Set<string>();

  constructor(
    private readonly vm: Vm,
    private readonly store: KhepriStore,
    private readonly looksFor: PeerDiscovery | null,
    listOthers: () => Iterable<Khepri>,
  ) {
    this.database = new Khepri(vm, store.safety, this.running, listOthers);
  }

  boot(steps: TaskProcess, ready: () => void, failed: (reason: string) => void): void {
    perform(this.load(steps), (reason) => {
      if (reason === null) ready();
      else failed(reason);
    });
  }

  /** Starts the node's member. Returns null when the metadata can be used, or else the reason. */
  private *load(steps: TaskProcess): Task<string | null> {
    const { database, store, looksFor } = this;
    const found = looksFor === null ? null : yield* discover(steps, looksFor, groupOn);
    if (found === null) database.start(store.spec);
    else {
      const refusal = yield* this.join(steps, found);
      if (refusal !== null) return refusal.reason;
    }
    return yield* bootKhepri(database, steps, store.formation);
  }

  /** Joins a cluster. The new member runs before the group adds it, or one old node would lack a majority of two. */
  private *join(steps: TaskProcess, { node, group }: DiscoveredCluster): Task<Refusal | null> {
    const { vm, database, store } = this;
    if (group.members.includes(vm.node)) {
      // The cluster still lists this node from before its disk was emptied: the node first has itself removed.
      vm.markRule(KB_64);
      const refusal = yield* changeGroup(steps, [node], 'leave', vm.node);
      if (refusal !== null) return refusal;
    }
    store.joined(group.cluster, [...group.members.filter((name) => name !== vm.node), vm.node], database);
    RaftLog.create(vm.disk, store.spec);
    database.start(store.spec);
    return yield* changeGroup(steps, [node], 'join', vm.node);
  }

  serve(): void {
    this.running.add(this.vm.node);
  }

  /** Serves at once, for an application that already runs. `running`: the nodes whose application runs. */
  takeOver(running: readonly string[]): void {
    for (const node of running) this.running.add(node);
  }

  /** Finds the connected members whose application runs. */
  lookAround(steps: TaskProcess, done: () => void): void {
    const connected = this.vm.connectedNodes();
    const others = this.database.members().filter((node) => connected.includes(node));
    steps.callNodes(others, isRabbitRunning, (answers) => {
      for (const [node, isRunning] of answers) if (isRunning) this.running.add(node);
      done();
    });
  }

  startMonitor(port: MonitorPort): void {
    const guard =
      port.behaviour.guardsConfirms === true
        ? createConfirmGuard(port, this.store.partitionHandling)
        : () => true;
    this.monitor = new PeerMonitor(port, this.running, guard);
  }

  recover(context: NodeContext, steps: TaskProcess, done: () => void): void {
    recoverRecords(context, steps, done);
  }

  /** Deletes nothing, because the node may come back (K-31). Older versions delete its transient queues (V40-6). */
  peerDown(context: NodeContext, caller: ErlangProcess, peer: string, done: () => void): void {
    if (context.config.deletesLostTransientQueues) deleteQueuesOfLostNode(context, caller, peer, done);
    else done();
  }

  peerUp(context: NodeContext, caller: ErlangProcess, peer: string, done: () => void): void {
    if (context.config.deletesSilentTransientQueues) deleteQueuesOfAnnouncedNode(context, caller, peer, done);
    else deleteNodeTransientQueues(context, caller, peer, done, done);
  }

  stopBoot(): void {}

  takeLeave(steps: TaskProcess, done: () => void): void {
    waitForLock(steps, done);
  }

  stopServing(): void {
    this.running.clear();
  }

  close(reason: ExitReason): void {
    this.database.stop(reason);
  }
}
