/**
 * The interface between a node and its metadata store. It covers everything in a node that depends on the store: how
 * the store starts, how nodes join and leave, how a boot repairs the records, and how the node treats lost and
 * returning nodes. The node's version selects the store; no other part of a node knows which store it has.
 */
import type { NodeContext } from '../broker/node-context.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { ExitReason, Pid } from '../../world/erlang/message.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { Database } from '../metadata/database.ts';
import type { MonitorPort } from '../partitions/port.ts';
import type { AutohealMemory } from '../partitions/outside-process.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import type { Rule } from '../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { Answered, Done, NodeType } from './node-commands.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import type { NodeSettings } from './settings.ts';
import type { NodeMonitor } from '../partitions/node-monitor.ts';

export interface ClusterMember {
  readonly name: string;
  readonly type: NodeType;
}

/** The metadata of one node. This object lives as long as the node's disk. */
export interface MetadataStore {
  readonly kind: Version['metadataStore'];
  /** The members of the cluster according to this disk. */
  members(): readonly ClusterMember[];
  /** Opens the store for one run of the application in a VM. */
  open(vm: Vm, owner: StoreOwner): OpenStore;
  /** Forgets the cluster, because the disk was emptied. The node is then a cluster of its own. */
  forget(): void;
}

export type CreateStore = (settings: NodeSettings, node: MemberNode) => MetadataStore;

/** The node as commands see it that change its membership in the cluster. */
export interface MemberNode {
  readonly name: string;
  readonly settings: NodeSettings;
  readonly vm: Vm | null;
  /** The application while it runs or boots. */
  readonly application: { readonly context: NodeContext; readonly isUp: boolean } | null;
  readonly journal: Journal;
  readonly everyNode: StoreOwner['everyNode'];
  stopApplication(why: 'stop_app', done: () => void, because: RecordNumber): void;
  startApplication(why: 'start_app', done: () => void, because: RecordNumber): void;
  /** Deletes everything on the disk, by the rule of the command that asked for it. */
  wipe(kind: 'reset' | 'joined', decidedBy: Rule, because: RecordNumber): void;
}

/** The node as its metadata store sees it. */
export interface StoreOwner {
  readonly settings: NodeSettings;
  /** All nodes of the experiment. */
  readonly everyNode: () => readonly {
    readonly name: string;
    readonly store: MetadataStore;
    readonly application: { readonly context: NodeContext } | null;
  }[];
  takeAutohealMemory(): AutohealMemory;
  /** True: the node needs Khepri, so its boot moves the whole cluster from Mnesia (U-29). */
  readonly needsKhepri: boolean;
  /** Called when the metadata of the cluster have moved from Mnesia to Khepri. */
  movedToKhepri(because: RecordNumber): void;
}

/** The store while one application runs. */
export interface OpenStore {
  readonly database: Database;
  /** The functions of the store at the moment. They change when a running cluster moves from Mnesia to Khepri. */
  readonly present: PresentStore;
  /** Starts the store. Calls `ready` or `failed` when the tables can or cannot be used. After `stopBoot`: neither. */
  boot(steps: TaskProcess, ready: () => void, failed: (reason: string) => void): void;
  startMonitor(port: MonitorPort): void;
}

/** The functions of an open store. After `boot`, they are called in the order in which they are listed here. */
export interface PresentStore {
  readonly monitor: ClusterMonitor | undefined;
  /** Lets other nodes ask this node about the cluster from now on. */
  serve(): void;
  /** Collects the data that the node monitor needs at its start. */
  lookAround(steps: TaskProcess, done: () => void): void;
  /** Repairs the records and starts the queues of this node. */
  recover(context: NodeContext, steps: TaskProcess, done: () => void): void;

  /** Housekeeping, inside `caller`, when another node's application goes down (`peerDown`) or comes (`peerUp`). */
  peerDown(context: NodeContext, caller: ErlangProcess, peer: string, done: () => void): void;
  peerUp(context: NodeContext, caller: ErlangProcess, peer: string, done: () => void): void;

  stopBoot(): void;
  /** Waits for the agreement of the other nodes before the application stops its queues and connections. */
  takeLeave(steps: TaskProcess, done: () => void): void;
  stopServing(reason: ExitReason): void;
  close(reason: ExitReason): void;
}

/** The node monitor (`rabbit_node_monitor`) as the application sees it. */
export type ClusterMonitor = Pick<
  NodeMonitor,
  'partitions' | 'mayConfirm' | 'announce' | 'stop' | 'kill' | 'alive'
> & { readonly pid: Pid };

export interface CommandOrigin {
  /**
   * The step of `chaos` that runs the command, as numbered in its `fault_began` record. `NO_RECORD` if there is none.
   */
  readonly because: RecordNumber;
  markRule(rule: { readonly index: number }): void;
}

/** Commands that change the members of the cluster. `operator/` adds the messages and exit codes. */
export interface MembershipCommands {
  /** True: `join` also works while the application runs, which is stopped for the command and started again. */
  readonly joinsWhileRunning: boolean;
  /** True: if an application is told to start while it stops, it stays stopped. */
  readonly forgetsEarlyStarts: boolean;
  join(target: string, type: NodeType, done: Answered<boolean>): void;
  /** Leaves the cluster, if the node is in one, and wipes the disk. */
  reset(done: Done): void;
  forceReset(done: Done): void;
  changeType(type: NodeType, done: Done): void;
  /** Copies the list of members from the node `seed`. */
  updateFrom(seed: string, done: Done): void;
  forget(dead: string, done: Done): void;
  /** Removes a member from the cluster on the disk of a stopped node. */
  forgetOffline(dead: string, done: Done): void;
  /** Makes the next boot start without waiting for other nodes. */
  forceBoot(): void;
  /** Turns a node that has lost the others for good into its own cluster. Absent: the store has no such command. */
  readonly standAlone?: (done: Done) => void;
}
