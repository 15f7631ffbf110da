/**
 * A supervisor with a copy on every node (`mirrored_supervisor`). Each child runs on one node of the cluster, and a
 * table records that node. If the supervisor of this node is gone, the remaining supervisor on the node with the
 * smallest name takes over its children. If nodes lose contact, each side believes that the other is gone, and a child
 * then runs on both sides.
 *
 * Left out: the lock that RabbitMQ takes around a start. Here the transaction decides which node comes first.
 */
import { defineTable, type Transaction } from '../../metadata/database.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type {
  CallFrom,
  CallRequest,
  DownMessage,
  ExitReason,
  Message,
  Pid,
  ProcessName,
} from '../../../world/erlang/message.ts';
import { allAtOnce, inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { SECOND_US } from '../../../time.ts';
import { linksStopped, linkTakeoverFailed } from '../../../world/records/links.ts';
import type { LinkContext } from './link-context.ts';
import type { LinkSupervisor } from './link-supervisor.ts';
import type { ConsumerState } from './queue-link.ts';
import type { UpstreamChange } from './upstream.ts';

const { BRK_94, BRK_95, BRK_96 } = rulesByName;

/** How soon a supervisor that has put off a takeover notices that its peers are back. */
const RECONCILE_DELAY_US = 2 * SECOND_US;

interface ChildRecord {
  /** The supervisor that runs the child. */
  readonly supervisor: MirroredSupervisorPid;
}

const childSpecs = defineTable<ChildRecord>('mirrored_sup_childspec', 'ram');

interface Join extends CallRequest<'join', MirroredSupervisorPid> {
  readonly supervisor: MirroredSupervisorPid;
}
interface OfChild extends CallRequest<'start_child' | 'stop_child' | 'runs_child', boolean> {
  readonly id: string;
  /** The record of the reason for a stop. */
  readonly because?: RecordNumber;
}
interface AdjustChildren extends CallRequest<'adjust', boolean> {
  readonly change: UpstreamChange;
}
type MirroredSupervisorCall = Join | OfChild | AdjustChildren | CallRequest<'await_end', never>;
type MirroredSupervisorPid = Pid<never, MirroredSupervisorCall>;
export type MirroredSupervisorName = ProcessName<ConsumerState, MirroredSupervisorCall>;

const RECONCILE: Message<'reconcile'> = { type: 'reconcile' };
const AWAIT_END: Message<'await_end'> = { type: 'await_end' };

type MirroredSupervisorMessage = ConsumerState | DownMessage | typeof RECONCILE;

interface MirroredChildren {
  /** Starts a child, or returns null if the child is not defined any more. */
  start(id: string): LinkSupervisor | null;
  adjust?(id: string, child: LinkSupervisor, change: UpstreamChange, done: () => void): void;
  notify?(message: ConsumerState): void;
  /** True: RabbitMQ restarts the supervisor if it fails. */
  readonly isPermanent?: boolean;
}

export class MirroredSupervisor extends ErlangProcess<MirroredSupervisorMessage, MirroredSupervisorCall> {
  private readonly peers = new Set<Pid>();
  private readonly formerPeers: Pid[] = [];
  private readonly children = new Map<string, LinkSupervisor>();
  private readonly whenEnded = new Map<Pid, () => void>();
  private whenStopped: { readonly reason: ExitReason } | undefined;
  /** The change in progress, followed by those that wait for it. */
  private readonly changes: ((over: () => void) => void)[] = [];
  private awaitsReconciliation = false;
  /** The record of why the latest peer is gone. */
  private lostPeer = NO_RECORD;
  /** Stands for the number of the supervisor's pid, by which Erlang sorts. */
  private readonly rank: number;

  constructor(
    private readonly home: LinkContext,
    private readonly group: MirroredSupervisorName,
    private readonly callbacks: MirroredChildren,
  ) {
    super(home.context.vm, group);
    this.vm.register(group, this);
    this.rank = this.vm.simulation.random.stream(`links/${this.vm.node}/rank`).next();
  }

  /** The workers on this node: all, or those of one child. */
  listWorkers(id?: string): readonly ErlangProcess[] {
    if (id !== undefined) return this.children.get(id)?.listWorkers() ?? [];
    return [...this.children.values()].flatMap((child) => child.listWorkers());
  }

  /** Contacts the supervisors on the other nodes, then starts the children that do not run anywhere. */
  begin(ids: readonly string[]): void {
    perform(this.join(ids));
  }

  private *join(ids: readonly string[]): Task {
    yield* wait((running) => this.deliverUrgent(running));
    const { database, node } = this.home.context;
    const others = database.runningNodes().filter((other) => other !== node);
    yield* wait((allMet) => allAtOnce(others, (other, met) => this.greet(other, met), allMet));
    for (const id of ids) this.startChild(id, () => {});
  }

  /** Introduces this supervisor to the supervisor on another node. */
  private greet(node: string, done: () => void): void {
    const join: Join = { type: 'join', supervisor: this.pid };
    this.ask({ node, name: this.group }, join, {
      reply: (peer) => {
        this.meet(peer);
        done();
      },
      failed: done,
    });
  }

  /** Starts a child without an answer to the caller. For processes of this node. */
  ensure(id: string): void {
    this.deliverUrgent(() => this.startChild(id, () => {}));
  }

  /** Stops a child if it runs here, without an answer to the caller. For processes of this node. */
  stop(id: string): void {
    if (this.children.has(id)) this.deliverUrgent(() => this.stopHere(id, NO_RECORD, () => {}));
  }

  private meet(peer: Pid): void {
    if (this.peers.has(peer)) return;
    this.peers.add(peer);
    this.monitor(peer);
  }

  // --- children ---------------------------------------------------------------------------------------------

  private key(id: string): string {
    return `${this.group}/${id}`;
  }

  /** Makes one change at a time. No change may wait for a peer's supervisor, which could be waiting for this one. */
  private enqueue(change: (over: () => void) => void, done: () => void = () => {}): void {
    const makeNext = (): void =>
      this.changes[0]?.(() =>
        this.deliverUrgent(() => {
          this.changes.shift();
          makeNext();
        }),
      );
    this.changes.push((over) =>
      change(() => {
        done();
        over();
      }),
    );
    if (this.changes.length === 1) makeNext();
  }

  /** Starts a child here, unless it already runs here or on another node that answers. */
  private startChild(id: string, done: () => void): void {
    const owner = this.home.context.database.read(childSpecs, this.key(id))?.supervisor;
    const claim = (): void => this.enqueue((over) => this.claim(id, owner, over), done);
    if (owner === undefined || owner === this.pid) return claim();
    const request: OfChild = { type: 'runs_child', id };
    this.ask(owner, request, { reply: (runs) => (runs ? done() : claim()), failed: claim });
  }

  /**
   * Records this supervisor as the owner of a child and starts the child. `before` is the recorded owner at the last
   * look. If the owner has changed since then, another supervisor was faster, and the child is not started here.
   */
  private claim(id: string, before: Pid | undefined, done: () => void): void {
    if (this.whenStopped !== undefined || (before === this.pid && this.children.has(id))) return done();
    const key = this.key(id);
    this.home.context.database.transaction(
      this,
      { locks: [`${childSpecs.name}/${key}`] },
      (transaction) => {
        const now = transaction.read(childSpecs, key)?.supervisor;
        if (now !== undefined && now !== before && now !== this.pid) return false;
        transaction.write(childSpecs, key, { supervisor: this.pid });
        return true;
      },
      (isOurs) => {
        if (isOurs) this.startHere(id);
        done();
      },
      done,
    );
  }

  private startHere(id: string): void {
    if (this.children.has(id) || this.whenStopped !== undefined) return;
    const child = this.callbacks.start(id);
    if (child === null) return;
    this.children.set(id, child);
    this.monitor(child.pid);
  }

  /** Stops a child on the node where it runs. */
  private stopChild(request: OfChild, done: () => void): void {
    const owner = this.home.context.database.read(childSpecs, this.key(request.id))?.supervisor;
    if (owner === undefined || owner === this.pid)
      this.stopHere(request.id, request.because ?? NO_RECORD, done);
    else this.ask(owner, request, { reply: done, failed: done });
  }

  private stopHere(id: string, because: RecordNumber, done: () => void): void {
    this.enqueue((over) => this.removeChild(id, because, over), done);
  }

  private removeChild(id: string, because: RecordNumber, done: () => void): void {
    const child = this.children.get(id);
    const key = this.key(id);
    const forget = (): void =>
      this.home.context.database.transaction(
        this,
        { locks: [`${childSpecs.name}/${key}`] },
        (transaction) => transaction.delete(childSpecs, key),
        done,
        done,
      );
    if (child === undefined) forget();
    else {
      this.whenEnded.set(child.pid, forget);
      child.shutdownFor(because);
    }
  }

  private adjustChildren(change: UpstreamChange, done: () => void): void {
    inTurn([...this.children], ([id, child], next) => this.callbacks.adjust!(id, child, change, next), done);
  }

  // --- the process ------------------------------------------------------------------------------------------

  protected override handleCall(
    request: MirroredSupervisorCall,
    from: CallFrom<MirroredSupervisorCall>,
  ): void {
    const yes = (): void => this.reply(from, true);
    switch (request.type) {
      case 'join':
        this.meet(request.supervisor);
        return this.reply(from, this.pid);
      case 'start_child':
        return this.startChild(request.id, yes);
      case 'stop_child':
        return this.stopChild(request, yes);
      case 'runs_child':
        return this.enqueue((over) => {
          this.reply(from, this.children.has(request.id));
          over();
        });
      case 'adjust':
        return this.enqueue((over) => this.adjustChildren(request.change, over), yes);
      case 'await_end':
        // This call gets no answer: the caller notices the end of this process by itself.
        return;
      default:
        return request satisfies never;
    }
  }

  protected handleMessage(message: MirroredSupervisorMessage): void {
    if (message.type === 'consumer_state') return this.callbacks.notify?.(message);
    if (message.type === 'reconcile') return this.reconcile();
    const { target } = message;
    if (this.peers.delete(target)) this.peerEnded(target);
    else this.childEnded(target);
  }

  private childEnded(target: DownMessage['target']): void {
    for (const [id, child] of this.children) {
      if (child.pid !== target) continue;
      this.children.delete(id);
      this.whenEnded.get(child.pid)?.();
      this.whenEnded.delete(child.pid);
    }
    if (this.whenStopped !== undefined && this.children.size === 0) this.exit(this.whenStopped.reason);
  }

  // --- takeovers --------------------------------------------------------------------------------------------

  /** Takes over the children of a supervisor that is gone, if this one comes first among those that remain. */
  private peerEnded(gone: Pid): void {
    const { reconcilesLinks } = this.home.context.config;
    this.lostPeer = this.vm.why.gone(gone) || this.vm.why.now.lostPeer;
    const unmonitored = reconcilesLinks ? [] : this.listUnmonitoredPeers();
    this.formerPeers.push(gone);
    if (reconcilesLinks && this.isInMinority()) return this.reconcileLater();
    if (this.comesFirst(unmonitored)) this.enqueue((over) => this.takeOver(gone, over));
  }

  /**
   * Any order serves while all supervisors monitor each other, so the names of their nodes decide. After a partition,
   * the first one may not notice the failure, and then nobody takes over (BRK-96).
   */
  private comesFirst(unmonitored: readonly Pid[]): boolean {
    if (unmonitored.length === 0) return [...this.peers].every(({ node }) => node > this.vm.node);
    if (this.listRecordedChildren().length > 0) this.vm.markRule(BRK_96);
    return [...this.peers, ...unmonitored].every(
      ({ process }) => process instanceof MirroredSupervisor && process.rank > this.rank,
    );
  }

  private takeOver(gone: Pid, done: () => void): void {
    if (this.whenStopped !== undefined) return done();
    const { config, database } = this.home.context;
    database.transaction(
      this,
      { locks: [childSpecs.name] },
      (transaction) => this.adopt(transaction, gone),
      (ids) => {
        for (const id of ids) this.startHere(id);
        done();
      },
      () => {
        if (config.reconcilesLinks || this.callbacks.isPermanent) this.reconcileLater();
        else this.giveUp(gone);
        done();
      },
    );
  }

  /** The supervisors that were partitioned from this one, and are back. */
  private listUnmonitoredPeers(): readonly Pid[] {
    const connected = this.vm.connectedNodes();
    return this.formerPeers.filter(
      ({ node, process }) =>
        !this.peers.has(process.pid) && process.alive && process.vm.isAlive && connected.includes(node),
    );
  }

  private isInMinority(): boolean {
    const members = this.home.context.database.members();
    const reachable = 1 + this.vm.connectedNodes().filter((node) => members.includes(node)).length;
    return members.length >= 3 && 2 * reachable <= members.length;
  }

  private reconcileLater(): void {
    if (this.awaitsReconciliation || this.listRecordedChildren().length === 0) return;
    this.awaitsReconciliation = true;
    this.startTimer(RECONCILE_DELAY_US, RECONCILE);
  }

  private reconcile(): void {
    this.awaitsReconciliation = false;
    const isInMinority = this.isInMinority();
    for (const [id, child] of this.children) {
      const owner = this.home.context.database.read(childSpecs, this.key(id))?.supervisor ?? this.pid;
      if (isInMinority || owner !== this.pid)
        this.giveWay(child, isInMinority ? 'minority' : 'owned_elsewhere');
    }
    if (isInMinority) this.reconcileLater();
    else this.begin(this.listRecordedChildren());
  }

  /** Stops a child in order and keeps its record, so that a later reconciliation can start it again (BRK-95). */
  private giveWay(child: LinkSupervisor, reason: 'minority' | 'owned_elsewhere'): void {
    if (this.whenEnded.has(child.pid)) return;
    const { simulation, node } = this.vm;
    this.vm.markRule(BRK_95);
    this.whenEnded.set(child.pid, () => this.reconcileLater());
    child.shutdownFor(simulation.journal.record(linksStopped, { node, reason, because: this.lostPeer }));
  }

  private listRecordedChildren(): string[] {
    const prefix = this.key('');
    return [...this.home.context.database.entries(childSpecs)].flatMap(([key]) =>
      key.startsWith(prefix) ? key.slice(prefix.length) : [],
    );
  }

  /** Ends this supervisor with its own children, because a takeover has timed out. Nothing restarts it. */
  private giveUp(gone: Pid): void {
    const { simulation, why, node } = this.vm;
    if (this.listRecordedChildren().length > 0) this.vm.markRule(BRK_94);
    if (this.children.size > 0) {
      const fields = { node, because: why.gone(gone) || why.now.lostPeer };
      why.noteRequest(this, simulation.journal.record(linkTakeoverFailed, fields));
    }
    this.onShutdown('shutdown');
  }

  private adopt(transaction: Transaction, gone: Pid): string[] {
    const prefix = `${this.group}/`;
    const keys = transaction
      .keys(childSpecs)
      .filter((key) => key.startsWith(prefix) && transaction.read(childSpecs, key)?.supervisor === gone);
    for (const key of keys) transaction.write(childSpecs, key, { supervisor: this.pid });
    return keys.map((key) => key.slice(prefix.length));
  }

  /** Stops the children in order before this process ends. Called when the application stops. */
  protected override onShutdown(reason: ExitReason): void {
    this.whenStopped = { reason };
    for (const child of this.children.values()) {
      this.vm.why.noteRequest(child, this.vm.why.acts(this));
      child.shutdown(reason);
    }
    if (this.children.size === 0) this.exit(reason);
  }
}

/** Stops a supervisor and its children in order. Calls `done` when the supervisor is gone. */
export function stopSupervisor(
  caller: ErlangProcess,
  supervisor: MirroredSupervisor,
  reason: ExitReason,
  done: () => void,
): void {
  caller.ask(supervisor.pid, AWAIT_END, { reply: done, failed: done });
  supervisor.shutdown(reason);
}

/** Calls the supervisor on `node`. A child starts there unless it runs elsewhere, and stops wherever it runs. */
export function callSupervisor(
  caller: ErlangProcess,
  name: MirroredSupervisorName,
  request: OfChild | AdjustChildren,
  done: () => void,
  node: string = caller.vm.node,
): void {
  caller.call({ node, name }, request, { reply: () => done(), failed: () => done() });
}
