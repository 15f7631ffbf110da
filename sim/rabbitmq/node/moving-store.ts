/**
 * The metadata store of a node whose version can move its cluster from Mnesia to Khepri (U-25). The node begins with
 * Mnesia. One node leads the migration (`khepri_mnesia_migration`, U-26). The members form a Raft group beside Mnesia.
 * Then the tables are copied, become read-only for a moment, and are written to the new store. Without an answer from
 * every member, all members stay with Mnesia (U-28).
 */
import { staleTopicRoute } from '../broker/routing/binding.ts';
import { defineTable, type Transaction } from '../metadata/database.ts';
import { KhepriChange } from '../metadata/khepri/change.ts';
import { request, METADATA_GROUP } from '../metadata/khepri/request.ts';
import { schemaTable } from '../metadata/mnesia/directory.ts';
import { MovingDatabase } from '../metadata/moving-database.ts';
import type { MonitorPort } from '../partitions/port.ts';
import type { TableSnapshot } from '../metadata/table-store.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { Priority, type EventHandle } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { addressMember, type LocalQuery } from '../../world/raft/raft-messages.ts';
import { bootRefused } from '../../world/records/cluster.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import { RaftLog } from '../../world/raft/raft-log.ts';
import type { RaftSafety } from '../../world/raft/raft-safety.ts';
import { createKhepriStores, type KhepriStore, type OpenKhepri } from './khepri/khepri-store.ts';
import type { ClusterMember, CreateStore, MetadataStore, OpenStore, StoreOwner } from './metadata-store.ts';
import { MnesiaStore, type OpenMnesia } from './mnesia/mnesia-store.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';

const { U_26, U_28 } = rulesByName;

/** The time that the members get to start, before the first election. */
const FORMATION_US = 100_000;
/** The whole command takes 1.6 s in small clusters, without the start of the tool. */
const COPY_US = 1_200_000;
/** Declarations wait 0.25 to 0.33 s in small clusters. */
const READ_ONLY_US = 300_000;
const LOOK_AGAIN_US = 10_000;
const CHANGE_TIMEOUT_US = 15_000_000;

/** Error if a member's Mnesia does not run or cannot be reached. */
const NODES_MISSING = 'khepri_mnesia_migration_ex,all_mnesia_nodes_must_run';

interface Migration {
  readonly steps: TaskProcess;
  readonly members: readonly string[];
  /** The record of the step that asked for it, or of the restart that needs it. */
  readonly because: RecordNumber;
  /** Called if a member misses a step. No other step follows. */
  readonly giveUp: () => void;
}

/** Creates the metadata stores for the nodes of an experiment. */
export function createMovingStores(safety: RaftSafety): CreateStore {
  const createKhepri = createKhepriStores(safety);
  return (settings, node) =>
    new MovingStore(new MnesiaStore(settings), safety, () => createKhepri(settings, node));
}

export class MovingStore implements MetadataStore {
  store: MnesiaStore | KhepriStore;
  /** The store in the present VM or, if the node is down, in the last VM. */
  latest: OpenMovingStore | undefined;

  constructor(
    mnesia: MnesiaStore,
    readonly safety: RaftSafety,
    private readonly createKhepri: () => KhepriStore,
  ) {
    this.store = mnesia;
  }

  get kind(): 'mnesia' | 'khepri' {
    return this.store.kind;
  }

  members(): readonly ClusterMember[] {
    return this.store.members();
  }

  open(vm: Vm, owner: StoreOwner): OpenStore {
    if (this.store.kind === 'khepri') return this.store.open(vm);
    this.latest = new OpenMovingStore(this, vm, owner, this.store.open(vm, owner));
    return this.latest;
  }

  forget(): void {
    this.store.forget();
  }

  /** Creates the member of the new Raft group that all members of the cluster form. */
  joinGroup(cluster: number, members: readonly string[]): KhepriStore {
    const khepri = this.createKhepri();
    khepri.joined(cluster, members);
    return khepri;
  }

  /** Keeps Khepri for good. Mnesia's files are deleted (U-26). */
  keep(khepri: KhepriStore): void {
    this.store = khepri;
  }
}

export class OpenMovingStore implements OpenStore {
  readonly database: MovingDatabase;
  present: OpenMnesia | OpenKhepri;
  private khepri: { readonly disk: KhepriStore; readonly open: OpenKhepri } | null = null;
  private port: MonitorPort | undefined;
  /** The end of a migration that makes no progress. */
  private patience: EventHandle = 0;

  constructor(
    private readonly disk: MovingStore,
    readonly vm: Vm,
    private readonly owner: StoreOwner,
    private readonly mnesia: OpenMnesia,
  ) {
    this.present = mnesia;
    this.database = new MovingDatabase(mnesia.database);
  }

  // --- the migration ---------------------------------------------------------------------------------------

  /** Moves the whole cluster to Khepri. `done` gets the reason if the cluster stays with Mnesia. */
  move(steps: TaskProcess, because: RecordNumber, done: (error: string | null) => void): void {
    const { vm } = this;
    vm.markRule(U_26);
    const members = this.database.members();
    const giveUp = (): void => {
      vm.markRule(U_28);
      for (const node of members)
        vm.remoteCall(node, () => this.findStore(node)?.abandon(), { reply: () => {}, failed: () => {} });
      done(NODES_MISSING);
    };
    perform(this.migrate({ steps, members, because, giveUp }), () => done(null));
  }

  private *migrate(migration: Migration): Task {
    const { steps, members, giveUp } = migration;
    const { vm, database, disk } = this;
    const running = database.runningNodes();
    if (running.length < members.length || members.some((node) => this.findStore(node) === undefined))
      return giveUp();
    const cluster = disk.safety.newCluster();
    yield* this.onEach(migration, (member) => member.prepare(cluster, members));
    yield* steps.pause(FORMATION_US);
    const trigger: LocalQuery = { type: 'trigger_election' };
    yield* wait<'ok'>((elected) =>
      steps.call(addressMember(vm.node, METADATA_GROUP), trigger, { reply: elected, failed: giveUp }),
    );
    yield* steps.pause(COPY_US);
    yield* this.onEach(migration, (member) => member.database.hold());
    yield* steps.pause(READ_ONLY_US);
    const toLeader = {
      process: steps,
      suspends: true,
      timeoutUs: CHANGE_TIMEOUT_US,
      leader: () => this.khepri?.open.database.leader() ?? vm.node,
    };
    const tables = new KhepriChange(copyTables(this.mnesia.database.store.snapshot()));
    yield* wait((written) => request(toLeader, tables, written, giveUp));
    for (;;) {
      const answers = yield* this.onEach(migration, (member) => member.hasMetadata);
      if (answers.every(Boolean)) break;
      yield* steps.pause(LOOK_AGAIN_US);
    }
    yield* this.onEach(migration, (member) => member.follow(running, migration.because));
  }

  /** Runs `act` on every member and returns the answers. */
  private onEach<T>(
    { steps, members, giveUp }: Migration,
    act: (member: OpenMovingStore) => T,
  ): Task<readonly T[]> {
    const actOn = ({ node }: Vm): T => act(this.findStore(node)!);
    return wait<readonly T[]>((goOn) =>
      steps.callNodes(members, actOn, (answers) => {
        if (answers.size < members.length) giveUp();
        else goOn([...answers.values()]);
      }),
    );
  }

  /** The store of a node that can move; undefined if the node has none. */
  private findStore(node: string): OpenMovingStore | undefined {
    const store = this.owner.everyNode().find(({ name }) => name === node)?.store;
    return store instanceof MovingStore ? store.latest : undefined;
  }

  /** True if this node's member of the new group has applied the copy of Mnesia's tables. */
  get hasMetadata(): boolean {
    return this.khepri !== null && this.khepri.open.database.changes > EMPTY;
  }

  /** Starts a member of the new Raft group beside Mnesia. */
  prepare(cluster: number, members: readonly string[]): void {
    const disk = this.disk.joinGroup(cluster, members);
    const open = disk.open(this.vm);
    open.database.start(disk.spec);
    this.khepri = { disk, open };
    this.patience = this.vm.simulation.after(PATIENCE_US, Priority.timer, () => this.abandon());
  }

  /** Goes on with Khepri, which has the metadata by now. `running`: the nodes whose application runs. */
  follow(running: readonly string[], because: RecordNumber): void {
    const { khepri, database, port } = this;
    if (khepri === null || this.disk.kind === 'khepri') return;
    const { mnesia, vm } = this;
    vm.simulation.cancel(this.patience);
    this.present = khepri.open;
    this.disk.keep(khepri.disk);
    database.moveTo(khepri.open.database);
    if (port !== undefined) {
      khepri.open.takeOver(running);
      mnesia.monitor?.exit('shutdown');
      khepri.open.startMonitor(port);
    }
    database.release();
    this.owner.movedToKhepri(because);
    // The other nodes may still use Mnesia for some milliseconds.
    vm.simulation.after(MNESIA_STOPS_US, Priority.timer, () => {
      mnesia.stopServing('shutdown');
      mnesia.close('shutdown');
    });
  }

  /** Goes on with Mnesia, because the migration has failed (U-28). */
  abandon(): void {
    const { vm, khepri } = this;
    if (khepri === null || !vm.isAlive || this.disk.kind === 'khepri') return;
    vm.simulation.cancel(this.patience);
    khepri.open.close('shutdown');
    RaftLog.remove(vm.disk, METADATA_GROUP);
    this.khepri = null;
    this.database.release();
  }

  // --- OpenStore -------------------------------------------------------------------------------------------

  boot(steps: TaskProcess, ready: () => void, failed: (reason: string) => void): void {
    const loaded = (): void => {
      if (this.disk.kind === 'khepri' || !this.owner.needsKhepri) ready();
      else
        this.move(steps, this.vm.why.now.outage, (error) => {
          if (error === null) return ready();
          this.vm.simulation.journal.record(bootRefused, { node: this.vm.node, reason: error, rule: U_28 });
          failed(error);
        });
    };
    this.mnesia.boot(steps, loaded, failed);
  }

  startMonitor(port: MonitorPort): void {
    this.port = port;
    this.present.startMonitor(port);
  }
}

/** Changes of a member's tables before the first command: the tables were filled from nothing. */
const EMPTY = 1;
/** The time without progress after which a member goes on with Mnesia. */
const PATIENCE_US = 15_000_000;
/** The time after which Mnesia stops on a node that has moved to Khepri. */
const MNESIA_STOPS_US = 500_000;

/** Writes all tables of Mnesia, except its own schema and the topic index, which Khepri derives from the bindings. */
function copyTables({ disc, ram }: TableSnapshot): (transaction: Transaction) => void {
  return (transaction) => {
    for (const [storage, tables] of [['disc', disc] as const, ['ram', ram] as const])
      for (const [name, rows] of tables)
        if (name !== schemaTable.name && name !== staleTopicRoute.name)
          for (const [key, value] of rows) transaction.write(defineTable(name, storage), key, value);
  };
}
