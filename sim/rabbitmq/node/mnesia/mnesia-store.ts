/**
 * The metadata store of a node with Mnesia: Mnesia on the disk and in the VM, and a node monitor that handles
 * partitions.
 */
import { purgeDeadQueues } from '../../broker/declarations/dead-queues.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { recoverTopology } from '../../broker/declarations/recovery.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import { MembershipService } from '../../metadata/mnesia/membership.ts';
import { Mnesia } from '../../metadata/mnesia/mnesia.ts';
import {
  MnesiaDirectory,
  SCHEMA_KEY,
  schemaTable,
  type SchemaNode,
} from '../../metadata/mnesia/directory.ts';
import { NodeMonitor } from '../../partitions/node-monitor.ts';
import { isRabbitRunning, type MonitorPort } from '../../partitions/port.ts';
import { chooseStrategyFactory } from '../../partitions/strategies.ts';
import { GLOBAL_NAME_SERVER, type GlobalNameServer } from '../../../world/erlang/global-name-server.ts';
import type { TaskProcess } from '../../../world/erlang/task-process.ts';
import { tablesAwaited } from '../../../world/records/announcements.ts';
import * as records from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { MetadataStore, OpenStore, PresentStore, StoreOwner } from '../metadata-store.ts';
import type { NodeSettings } from '../settings.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import type { PeerDiscovery } from '../../../catalog/versions/defaults.ts';
import { waitForLock } from '../silent-peers.ts';
import { joinFound } from './discovery.ts';

const { CLU_4, CLU_13, CLU_21, CLU_29, PAR_38 } = rulesByName;

/** A wait for tables that is shorter than this is a normal load and is not recorded. */
const NOTICEABLE_WAIT_US = 1_000_000;
/** The time after which name servers that have not agreed will never agree. */
const NAMES_AGREE_WITHIN_US = 5_000_000;
/** RabbitMQ waits 10 s, and then looks twice, 10 s apart, for a handshake that makes no progress. */
const GLOBAL_WORKAROUND_US = 20_000_000;

export class MnesiaStore implements MetadataStore {
  readonly kind = 'mnesia';
  directory = new MnesiaDirectory();
  private readonly name: string;
  private readonly discovery: PeerDiscovery | null;
  /** True: the disk has never been used, or it was emptied. */
  private isEmpty: boolean;

  constructor({ name, schema, downs, discovery, isEmpty = false }: NodeSettings) {
    this.name = name;
    this.discovery = discovery ?? null;
    this.saveMembers(schema);
    this.isEmpty = isEmpty;
    for (const node of downs) this.directory.downs.add(node);
  }

  members(): readonly SchemaNode[] {
    const rows = this.directory.discTables.get(schemaTable.name);
    return (rows?.get(SCHEMA_KEY) as readonly SchemaNode[] | undefined) ?? [];
  }

  saveMembers(schema: readonly SchemaNode[]): void {
    this.isEmpty = false;
    this.directory.discTables.set(schemaTable.name, new Map([[SCHEMA_KEY, schema]]));
  }

  open(vm: Vm, owner: StoreOwner): OpenMnesia {
    const looksFor = this.isEmpty ? this.discovery : null;
    this.isEmpty = false;
    return new OpenMnesia(vm, owner, this.directory, looksFor);
  }

  forget(): void {
    this.directory = new MnesiaDirectory();
    this.saveMembers([{ name: this.name, type: 'disc' }]);
    this.isEmpty = true;
  }
}

export class OpenMnesia implements OpenStore, PresentStore {
  readonly present = this;
  readonly database: Mnesia;
  monitor: NodeMonitor | undefined;
  private waitTimer: EventHandle = 0;
  private whenLoaded: (() => void) | undefined;
  private whenAlone: (() => void) | undefined;
  private membership: MembershipService | undefined;
  /** Connected peers whose application runs but shares no state with this node (PAR-2). */
  private readonly possiblyPartitioned: string[] = [];

  constructor(
    private readonly vm: Vm,
    private readonly owner: StoreOwner,
    private readonly directory: MnesiaDirectory,
    private readonly looksFor: PeerDiscovery | null,
  ) {
    this.database = new Mnesia(vm, directory, {
      loaded: () => this.whenLoaded?.(),
      standsAlone: () => this.whenAlone?.(),
      inconsistentDatabase: (peer) => this.monitor?.reportPartition(peer),
    });
  }

  serve(): void {
    this.membership = new MembershipService(this.vm, this.database);
  }

  lookAround(steps: TaskProcess, done: () => void): void {
    const { vm, database } = this;
    const running = database.runningNodes();
    const connected = vm.connectedNodes();
    const candidates = database
      .members()
      .filter((node) => node !== vm.node && connected.includes(node) && !running.includes(node));
    steps.callNodes(candidates, isRabbitRunning, (answers) => {
      for (const [node, isRunning] of answers) if (isRunning) this.possiblyPartitioned.push(node);
      done();
    });
  }

  startMonitor(port: MonitorPort, possiblyPartitioned: readonly string[] = this.possiblyPartitioned): void {
    const strategy = chooseStrategyFactory(this.owner.settings.partitionHandling);
    const memory = this.owner.takeAutohealMemory();
    this.monitor = new NodeMonitor(port, strategy, memory, possiblyPartitioned, (peers) =>
      this.startMonitor(port, peers),
    );
  }

  recover(context: NodeContext, steps: TaskProcess, done: () => void): void {
    purgeDeadQueues(context, steps, this.vm.node, () => recoverTopology(context, steps, done));
  }

  peerDown(context: NodeContext, caller: ErlangProcess, peer: string, done: () => void): void {
    purgeDeadQueues(context, caller, peer, done);
  }

  peerUp(_context: NodeContext, _caller: ErlangProcess, _peer: string, done: () => void): void {
    done();
  }

  takeLeave(steps: TaskProcess, done: () => void): void {
    if (!this.owner.settings.config.locksFlagsToStop) return done();
    this.vm.markRule(PAR_38);
    waitForLock(steps, done);
  }

  stopServing(reason: ExitReason): void {
    this.membership?.exit(reason);
  }

  close(reason: ExitReason): void {
    this.database.exit(reason);
  }

  // --- the boot --------------------------------------------------------------------------------------------

  /** Loads the tables: checks that no running member has forgotten this node, then waits for Mnesia and `global`. */
  boot(steps: TaskProcess, ready: () => void, failed: (reason: string) => void): void {
    const { looksFor, directory } = this;
    if (looksFor === null || looksFor.nodes.length === 0) this.load(steps, ready, failed);
    else joinFound(steps, looksFor, this.owner, directory, () => this.load(steps, ready, failed));
  }

  private load(steps: TaskProcess, ready: () => void, failed: (reason: string) => void): void {
    const others = this.database.members().filter((node) => node !== this.vm.node);
    this.checkConsistency(steps, others, failed, () => {
      const loaded = (): void => {
        this.vm.simulation.cancel(this.waitTimer);
        this.syncNames(steps, ready);
      };
      const alone = (): void => {
        this.vm.simulation.cancel(this.waitTimer);
        failed('failed_to_cluster_with: Mnesia could not connect to any nodes.');
      };
      this.whenLoaded = loaded;
      this.whenAlone = alone;
      this.waitForTables(this.owner.settings.tableLoading.retryLimit - 1, failed);
      this.database.start();
    });
  }

  stopBoot(): void {
    this.whenLoaded = undefined;
    this.whenAlone = undefined;
    this.vm.simulation.cancel(this.waitTimer);
  }

  /** Checks that every running peer lists this node as a member. Otherwise the boot fails, after all were asked (CLU-4). */
  private checkConsistency(
    steps: TaskProcess,
    peers: readonly string[],
    failed: (reason: string) => void,
    then: () => void,
  ): void {
    const self = this.vm.node;
    let dissenter: string | undefined;
    const check = (node: string, next: () => void): void =>
      steps.callNode(node, MembershipService.view, (view) => {
        if (view?.members.includes(self) === false) dissenter = node;
        next();
      });
    inTurn(peers, check, () => {
      if (dissenter === undefined) return then();
      this.vm.markRule(CLU_4);
      this.vm.markRule(CLU_21);
      const reason =
        `inconsistent_cluster: Node rabbit@${self} thinks it's clustered with node rabbit@${dissenter}, ` +
        `but rabbit@${dissenter} disagrees`;
      this.vm.simulation.journal.record(records.bootRefused, { node: self, reason, rule: CLU_4 });
      failed(reason);
    });
  }

  /** Waits for the tables. Only a long wait is recorded: a peer with the tables answers within moments (CLU-13). */
  private waitForTables(retriesLeft: number, failed: (reason: string) => void): void {
    const { simulation } = this.vm;
    const { retryLimit, retryTimeoutUs } = this.owner.settings.tableLoading;
    const say = (): void => {
      if (!this.vm.isAlive || this.database.isLoaded) return;
      this.vm.markRule(CLU_13);
      simulation.journal.record(records.waitingForTables, { node: this.vm.node, retriesLeft });
      const peers = this.database.listAwaitedPeers().join(' ');
      simulation.journal.announce(tablesAwaited, { node: this.vm.node, peers });
    };
    const firstWait = retriesLeft === retryLimit - 1;
    if (firstWait)
      simulation.after(Math.min(NOTICEABLE_WAIT_US, Math.floor(retryTimeoutUs / 2)), Priority.timer, say);
    else say();
    this.waitTimer = simulation.after(retryTimeoutUs, Priority.timer, () =>
      this.vm.whenRunning(() => {
        if (retriesLeft > 0) this.waitForTables(retriesLeft - 1, failed);
        else failed('timeout_waiting_for_tables');
      }),
    );
  }

  /** Waits until `global` agrees with every connected node. This ends the database part of a boot (CLU-29). */
  private syncNames(steps: TaskProcess, then: () => void): void {
    const { vm } = this;
    const names = vm.whereis(GLOBAL_NAME_SERVER) as GlobalNameServer;
    const hangs = vm.simulation.after(NAMES_AGREE_WITHIN_US, Priority.timer, () => {
      vm.markRule(CLU_29);
      for (const peer of names.blockedBy)
        vm.simulation.journal.record(records.waitingForGlobal, { node: vm.node, peer });
    });
    const workaround = vm.simulation.after(GLOBAL_WORKAROUND_US, Priority.timer, () => {
      if (this.owner.settings.config.unblocksGlobalSync) names.deliverUrgent(() => names.repeatHandshakes());
    });
    names.sync(() => {
      vm.simulation.cancel(workaround);
      vm.simulation.cancel(hangs);
      steps.deliverUrgent(then);
    });
  }
}
