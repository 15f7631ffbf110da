/**
 * Mnesia on one node, as a single process: which nodes share state, how a starting node finds a current copy of the
 * tables, and what happens after a lost connection (CLU-8 to CLU-13).
 *
 * Two Mnesias begin to share state when one of them starts and loads its tables from the other. They stop sharing when
 * one sees the other go down, and they do not merge by themselves (CLU-10). If a third Mnesia starts and meets both,
 * all three share new writes from then on, but neither of the two takes over the old content of the other. Checkpoints,
 * dumping, fragmentation and read locks are left out.
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import {
  defineName,
  type CallFrom,
  type CallRequest,
  type DownMessage,
  type NodeMessage,
  type Pid,
} from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { allAtOnce } from '../../../kernel/callbacks.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Database, OnTableChange, Table, Transaction, TransactionOptions } from '../database.ts';
import { estimateSnapshotBytes, TableStore } from '../table-store.ts';
import { CommitDecisions, type DecisionQuestion } from './decisions.ts';
import { DownLog } from './down-log.ts';
import { Loading, type LoadedTables, type Introduction, type PeerState } from './loading.ts';
import { EVERYTHING, Locker } from './locker.ts';
import { SCHEMA_KEY, schemaTable, type MnesiaDirectory, type SchemaNode } from './directory.ts';
import { Coordinator, type MnesiaMessage } from './transactions.ts';

const { CLU_8, CLU_9, CLU_10 } = rulesByName;

export const MNESIA = defineName<MnesiaMessage, MnesiaCall>('mnesia');

/** Processor time of one message of a transaction. */
const MESSAGE_COST_US = 30;
/**
 * Time until a node answers whether it logged a reconnected peer as down. The question is a remote call, whose new
 * process waits for a scheduler. From the nodeup to the report of a partition, the recordings have 2 ms (median of 282
 * cases), with more than 16 ms in one of ten.
 */
const ANSWER_MEDIAN_US = 2_000;
const ANSWER_P99_US = 30_000;

export interface MnesiaHooks {
  /** Called when the tables are loaded. The application may continue to boot. */
  loaded(): void;
  /** Called when a RAM node finds no other Mnesia to load its tables from (CLU-5). */
  standsAlone(): void;
  /** Two nodes that logged each other as down are connected again (`running_partitioned_network`, CLU-10). */
  inconsistentDatabase(peer: string): void;
}

/** Calls of other Mnesias. */
export type MnesiaCall =
  | (CallRequest<'hello', Introduction> & Readonly<{ node: string; introduction: Introduction }>)
  | (CallRequest<'lock_everything', boolean> & Readonly<{ node: string; lock: object }>)
  | CallRequest<'snapshot', LoadedTables>
  | (CallRequest<'has_mnesia_down', boolean> & { readonly node: string })
  | DecisionQuestion;

type MnesiaMailbox = MnesiaMessage | DownMessage | NodeMessage;

export type MnesiaPid = Pid<MnesiaMessage, MnesiaCall>;

/** Runs `then` in the process that waits for a transaction. */
type Resume = (then: () => void) => void;

export class Mnesia extends ErlangProcess<MnesiaMailbox, MnesiaCall> implements Database {
  readonly store: TableStore;
  readonly locker = new Locker();
  private readonly coordinator: Coordinator;
  /** The peers that this Mnesia has met. This Mnesia shares state with a peer when both have loaded their tables. */
  readonly peers = new Map<string, PeerState>();
  private readonly downs: DownLog;
  private commitsToFlush: (() => void)[] = [];
  private readonly loading: Loading;
  private readonly decisions: CommitDecisions;

  constructor(
    vm: Vm,
    readonly directory: MnesiaDirectory,
    readonly hooks: MnesiaHooks,
  ) {
    super(vm, MNESIA);
    this.store = new TableStore(directory.discTables);
    this.downs = new DownLog(vm, directory);
    this.loading = new Loading(this);
    this.decisions = new CommitDecisions(this);
    this.coordinator = new Coordinator(this);
    vm.register(MNESIA, this);
    vm.monitorNodes(this);
  }

  protected override costUs(): number {
    return MESSAGE_COST_US;
  }

  // --- Database --------------------------------------------------------------------------------------------

  members(): string[] {
    return this.schema().map((member) => member.name);
  }

  schema(): readonly SchemaNode[] {
    return this.store.read(schemaTable, SCHEMA_KEY) ?? [];
  }

  isRunning(node: string): boolean {
    if (node === this.vm.node) return this.isLoaded;
    return this.peers.get(node)?.loaded === true;
  }

  runningNodes(): string[] {
    return this.members().filter((node) => this.isRunning(node));
  }

  get changes(): number {
    return this.store.changes;
  }

  version(table: Table<unknown>): number {
    return this.store.version(table);
  }

  subscribe(table: Table<unknown>, changed: OnTableChange): () => void {
    return this.store.subscribe(table, changed);
  }

  read<T>(table: Table<T>, key: string): T | undefined {
    return this.store.read(table, key);
  }

  entries<T>(table: Table<T>): IterableIterator<[string, T]> {
    return this.store.entries(table);
  }

  transaction<R>(
    process: ErlangProcess,
    options: TransactionOptions,
    body: (transaction: Transaction) => R,
    done: (result: R) => void,
  ): void {
    this.vm.markRule(CLU_8);
    const start = (resumeWith: Resume): void => perform(this.coordinate(options, body, resumeWith), done);
    if (options.suspends === false) start((then) => process.deliverUrgent(then));
    else process.blockUntil(start);
  }

  /** Runs a transaction. The task ends in a turn of the process that began the transaction. */
  private *coordinate<R>(
    options: TransactionOptions,
    body: (transaction: Transaction) => R,
    resumeWith: Resume,
  ): Task<R> {
    const result = yield* wait<R>((committed) =>
      this.coordinator.start(options, this.nowUs, body, committed),
    );
    yield* wait((resumed) => resumeWith(resumed));
    return result;
  }

  /** Calls `done` when this node's writes to disc tables have been flushed. Commits of one instant share a flush. */
  flush(done: () => void): void {
    this.commitsToFlush.push(done);
    if (this.commitsToFlush.length > 1) return;
    this.vm.disk.sync(() => {
      const waiting = this.commitsToFlush;
      this.commitsToFlush = [];
      for (const flushed of waiting) this.deliverUrgent(flushed);
    });
  }

  // --- starting --------------------------------------------------------------------------------------------

  get isLoaded(): boolean {
    return this.loading.isOver;
  }

  /** The peers without which this node cannot load its tables. */
  listAwaitedPeers(): readonly string[] {
    return this.loading.listAwaited();
  }

  /** Contacts the other members and loads the tables as soon as the rules allow (CLU-12). */
  start(): void {
    const others = this.members().filter((node) => node !== this.vm.node);
    this.contact(others, () => this.loading.contacted());
  }

  /** Introduces this Mnesia to the nodes. Calls `done` when each node has answered or cannot answer. */
  contact(nodes: readonly string[], done: () => void): void {
    const hello: MnesiaCall = { type: 'hello', node: this.vm.node, introduction: this.introduction() };
    const greet = (node: string, over: () => void): void =>
      this.ask({ node, name: MNESIA }, hello, {
        reply: (introduction) => {
          this.meet(node, introduction);
          over();
        },
        failed: over,
      });
    allAtOnce(nodes, greet, done);
  }

  private introduction(): Introduction {
    return { pid: this.pid, loaded: this.isLoaded, wasLast: this.loading.wasLast };
  }

  private meet(node: string, introduction: Introduction): void {
    const { pid } = introduction;
    const known = this.peers.get(node);
    if (known !== undefined) {
      if (known.pid === pid) {
        known.loaded ||= introduction.loaded;
        return;
      }
      this.demonitor(known.monitor);
    }
    this.downs.delete(node);
    this.peers.set(node, { ...introduction, monitor: this.monitor(pid) });
  }

  // --- messages --------------------------------------------------------------------------------------------

  tell(node: string, message: MnesiaMessage, bytes?: number): void {
    const pid = node === this.vm.node ? this.pid : this.peers.get(node)?.pid;
    if (pid !== undefined) this.send(pid, message, bytes);
  }

  /**
   * True if this node has seen the process go down, or has never met the process. The process may not know that yet and
   * may be connected again. But the process shares no state with this node, so nothing would release its locks here.
   */
  private isStranger(pid: Pid): boolean {
    return pid !== this.pid && this.peers.get(pid.node)?.pid !== pid;
  }

  protected override handleCall(request: MnesiaCall, from: CallFrom<MnesiaCall>): void {
    switch (request.type) {
      case 'hello':
        this.meet(request.node, request.introduction);
        this.reply(from, this.introduction());
        return this.loading.consider();
      case 'lock_everything': {
        if (this.isStranger(from.pid)) return this.reply(from, false);
        const granted = (): void => this.reply(from, true);
        const { lock: transaction, node } = request;
        return this.locker.request({ transaction, node, keys: [EVERYTHING], granted });
      }
      case 'snapshot': {
        const tables = this.store.snapshot();
        const copy: LoadedTables = { tables, running: this.runningNodes() };
        return this.reply(from, copy, estimateSnapshotBytes(tables));
      }
      case 'decision':
        return this.decisions.question(request, from);
      case 'has_mnesia_down':
        return this.answerWhetherDown(request.node, from);
      default:
        return request satisfies never;
    }
  }

  protected handleMessage(message: MnesiaMailbox): void {
    switch (message.type) {
      case 'lock':
        return this.lock(message);
      case 'refused':
        return this.coordinator.refused(message.transaction);
      case 'restart':
        return message.restart();
      case 'granted':
        return this.coordinator.granted(message.transaction, message.node);
      case 'commit': {
        const { transaction, writes, from } = message;
        if (this.isStranger(from)) return;
        this.decisions.commit(transaction, writes);
        return this.answer(from, { type: 'committed', transaction, node: this.vm.node });
      }
      case 'committed':
        return this.coordinator.committed(message.transaction, message.node);
      case 'release':
        return this.decisions.close(message.transaction);
      case 'loaded': {
        const peer = this.peers.get(message.node);
        if (peer !== undefined) peer.loaded = true;
        this.loading.consider();
        return this.meetThrough(message.met);
      }
      case 'DOWN':
        return this.peerDown(message.target);
      case 'nodeup':
        return this.detectInconsistency(message.node);
      case 'nodedown':
        return;
      default:
        return message satisfies never;
    }
  }

  private answer(to: MnesiaPid, message: MnesiaMessage): void {
    this.send(to, message);
  }

  private lock({ transaction, keys, mayWait, from }: Extract<MnesiaMessage, { type: 'lock' }>): void {
    if (this.isStranger(from)) return;
    const granted = (): void => this.answer(from, { type: 'granted', transaction, node: this.vm.node });
    if (keys.length === 0) return granted();
    const { beganUs } = transaction;
    const request = { transaction, node: from.node, keys, beganUs, granted };
    if (mayWait) this.locker.request(request);
    else {
      const refused = (): void => this.answer(from, { type: 'refused', transaction });
      this.locker.request({ ...request, refused });
    }
  }

  /**
   * Contacts the nodes that a newly started node has met. If this node had lost one of these nodes, the two are
   * connected again by the same transaction (`announce_im_running`). Each node sends the other node its changes from
   * now on, but earlier differences stay (CLU-10).
   */
  private meetThrough(met: readonly string[]): void {
    const strangers = met.filter((node) => node !== this.vm.node && !this.peers.has(node));
    if (!this.isLoaded || strangers.length === 0) return;
    this.vm.markRule(CLU_10);
    this.contact(strangers, () => {});
  }

  private peerDown(pid: Pid): void {
    const { node } = pid;
    if (this.peers.get(node)?.pid !== pid) return;
    this.vm.markRule(CLU_9);
    this.peers.delete(node);
    this.downs.add(node);
    this.decisions.coordinatorDown(node);
    this.coordinator.peerDown(node);
    this.loading.consider();
  }

  /** Asks a reconnected node whether it logged this node as down. Only a side that noticed the loss asks (CLU-10). */
  private detectInconsistency(node: string): void {
    if (!this.isLoaded || !this.downs.knows(node)) return;
    const question: MnesiaCall = { type: 'has_mnesia_down', node: this.vm.node };
    this.ask({ node, name: MNESIA }, question, {
      reply: (alsoDown) => {
        if (!alsoDown) return;
        this.vm.markRule(CLU_10);
        this.hooks.inconsistentDatabase(node);
      },
      failed: () => {},
    });
  }

  /**
   * Only two halves that both ran all the time report each other (CLU-10): other nodes see a booting VM long before its
   * Mnesia can answer. If this node has only just noticed the loss, the answer races with the entry in its log.
   */
  private answerWhetherDown(node: string, from: CallFrom<MnesiaCall>): void {
    const { simulation } = this.vm;
    const delayUs = simulation.random
      .stream(`mnesia_event/${node}`)
      .lognormalUs(ANSWER_MEDIAN_US, ANSWER_P99_US);
    const answer = (): void => this.reply(from, this.isLoaded && this.downs.has(node));
    simulation.after(delayUs, Priority.timer, () => this.deliverUrgent(answer));
  }
}
