/**
 * One member of a queue's ring: guaranteed multicast (`gm`). Each replica of a mirrored queue has a ring process.
 *
 * A broadcast is buffered, and goes to the right neighbour once the mailbox is empty. Each member passes the broadcast
 * on and hands it to its replica. When the broadcast is back at its sender, acknowledgements go round the ring, and all
 * members forget it. If a member dies, its right neighbour finishes its broadcasts. One flush travels as one
 * publication (see `Batch`), because RabbitMQ never splits it either. Confirmed broadcasts are left out, because
 * mirrored queues do not use them.
 */
import type { Database } from '../../metadata/database.ts';
import { CachedCheck } from '../../metadata/cached-check.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, DownMessage, ExitReason, Incoming, Pid } from '../../../world/erlang/message.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { ringCrashed } from '../../../world/records/cluster.ts';
import { BroadcastBuffer } from './broadcast-buffer.ts';
import {
  findDeathReason,
  eraseDead,
  gmGroup,
  groupLock,
  insertAfter,
  isListed,
  listKnownMembers,
  recordDead,
  listUnknownMembers,
  computeView,
  type RingGroup,
  type RingView,
} from './gm-group.ts';
import {
  areSettled,
  catchUp,
  copyMembers,
  getMemberState,
  takeIn,
  dropErased,
  type ActivityEntry,
  type Members,
} from './gm-members.ts';
import {
  RING_SHUTDOWN,
  type AddOnRight,
  type GmCallback,
  type GmMailbox,
  type GmPid,
  type RingMessage,
} from './gm-messages.ts';
import { GmNeighbours } from './gm-neighbours.ts';
import { HeldAcks } from './held-acks.ts';
import { isControl, type Batch, type Instruction } from './instructions.ts';

const { MIR_12, MIR_13, MIR_14, MIR_15, MIR_26, MIR_53, MIR_54 } = rulesByName;

const DEATH_PAUSE_US = 100_000;
/** Pause before a newcomer asks again, if the member that it asked was itself joining. RabbitMQ asks again at once. */
const JOIN_RETRY_US = 1_000;

export class Gm extends ErlangProcess<GmMailbox, AddOnRight> {
  private readonly database: Database;
  private readonly bornVersion: number;
  private view: RingView | undefined;
  /** Dead members in the present view whose broadcasts this process finishes. */
  private aliases: ReadonlySet<Pid> = new Set();
  private readonly isListed: CachedCheck;
  private readonly neighbours: GmNeighbours;
  /** States of all members; undefined until the left neighbour's catch-up has come. */
  private members: Members | undefined;
  private readonly buffer = new BroadcastBuffer();
  private readonly heldAcks = new HeldAcks(this);
  private stopReason: ExitReason | undefined;
  private readonly isAlias = (pid: Pid): boolean => pid === this.pid || this.aliases.has(pid);
  /**
   * Holds back acknowledgements of this process's own publications, to pass them on together. Acknowledgements for
   * aliases go on at once, because a dead member is erased from the ring when the last of them has come.
   */
  private readonly holdAcks = (member: Pid, acks: readonly number[]): boolean =>
    member === this.pid && this.heldAcks.hold(acks);

  /** Joins the group of that name at once. Calls `callback.joined` afterwards. */
  constructor(
    private readonly context: NodeContext,
    private readonly group: string,
    private callback: GmCallback,
  ) {
    super(context.vm, `gm/${group}`);
    this.database = context.database;
    this.bornVersion = this.readGroup()?.version ?? 0;
    this.isListed = new CachedCheck(context.database, () => isListed(this.readGroup(), this.pid));
    this.neighbours = new GmNeighbours(this);
    this.deliver({ type: 'join' });
  }

  /** Living members in the view of this process, in ring order. */
  get viewMembers(): readonly Pid[] {
    return this.view === undefined ? [] : [...this.view.members.keys()];
  }

  protected override getPriority(message: Incoming<GmMailbox, AddOnRight>): number {
    if (message.type !== 'DOWN' || this.members === undefined) return 0;
    // A death of the left neighbour waits until its earlier messages are handled. A death of the right neighbour does
    // not wait (MIR-15).
    return message.target === this.neighbours.left ? 0 : 1;
  }

  protected handleMessage(message: GmMailbox): void {
    switch (message.type) {
      case '$gm':
        this.handleRing(message);
        break;
      case 'DOWN':
        this.handleDown(message);
        break;
      case 'join':
        this.join(this.readGroup());
        break;
      case 'leave':
        return this.exit('normal');
      case 'validate_members':
        this.announceDeaths(listUnknownMembers(this.view!, message.members), () => this.settle());
        break;
      case 'acks_due':
        this.sendHeldAcks();
        break;
      case 'publish':
      case 'publish_delivered':
      case 'discard':
      case 'drop':
      case 'ack':
      case 'requeue':
      case 'depth':
      case 'set_queue_version':
      case 'sender_death':
      case 'sync_start':
      case 'delete_and_terminate':
      case 'ensure_monitoring':
      case 'request_depth':
      case 'process_death':
      case 'hibernate_heartbeat':
        this.broadcast(message);
        break;
      default:
        return message satisfies never;
    }
    this.settle();
  }

  protected override handleCall(request: AddOnRight, from: CallFrom<AddOnRight>): void {
    this.addOnRight(request.newcomer, from);
  }

  protected override onIdle(): void {
    if (!this.isSuspended) this.flush();
  }

  protected override onExit(reason: ExitReason): void {
    this.callback.terminated(this, reason);
  }

  // --- broadcasting ----------------------------------------------------------------------------------------

  private broadcast(instruction: Instruction): void {
    if (this.stopReason !== undefined || this.members === undefined) return;
    const control = isControl(instruction);
    if (control) this.stopReason ??= this.callback.takeOne(this, instruction);
    if (this.neighbours.isAlone) return;
    if (this.buffer.push(instruction, control, this.nowUs)) this.flush();
  }

  private flush(): void {
    if (this.buffer.isEmpty || this.members === undefined) return;
    this.vm.markRule(MIR_12);
    const publications = [this.buffer.take()];
    this.sendActivity([{ member: this.pid, publications, acks: this.heldAcks.take() }]);
    getMemberState(this.members, this.pid).publish(publications);
  }

  /** Returns the acknowledgements that it has sent. */
  private sendHeldAcks(): readonly number[] {
    const acks = this.heldAcks.take();
    if (acks.length > 0) this.sendActivity([{ member: this.pid, publications: [], acks }]);
    return acks;
  }

  private sendActivity(entries: readonly ActivityEntry[]): void {
    if (entries.length > 0) this.spend(this.neighbours.sendActivity(this.view!, entries));
  }

  /** Ends each step: the process ends if it has a reason and no work left, and the buffer is flushed if due. */
  private settle(): void {
    if (!this.alive || this.isSuspended) return;
    if (this.stopReason !== undefined) {
      this.sendHeldAcks();
      if (this.buffer.isEmpty && (this.members === undefined || areSettled(this.members)))
        return this.exit(this.stopReason);
    }
    if (this.buffer.isEmpty) return;
    if (this.mailboxLength === 0 || this.buffer.isDue(this.nowUs)) this.flush();
  }

  // --- messages of the ring ----------------------------------------------------------------------------------

  private handleRing(message: RingMessage): void {
    if (this.members === undefined && message.kind === 'check_neighbours') return;
    if (this.view!.version >= message.version) this.handleKnown(message);
    else this.handleNews(message);
  }

  /** Handles a message whose sender knows a later version of the group. */
  private handleNews(message: RingMessage): void {
    if (!this.isMember()) return;
    this.vm.markRule(MIR_14);
    const view = computeView(this.readGroup()!);
    if (this.members !== undefined) this.members = dropErased(this.members, listKnownMembers(view));
    this.changeView(view, () => this.handleKnown(message));
  }

  /** Handles a message whose sender's view is known here. */
  private handleKnown(message: RingMessage): void {
    if (message.kind === 'check_neighbours' || message.left !== this.neighbours.left) return this.settle();
    if (message.kind === 'activity') {
      if (this.members !== undefined) this.handleActivity(message.entries);
    } else if (this.members === undefined) {
      this.members = copyMembers(message.members);
      // A process that has just joined has nothing to add to its left neighbour's catch-up.
      if (!this.neighbours.isAlone) this.neighbours.sendCatchUp(this.view!, message.members);
    } else {
      this.vm.markRule(MIR_53);
      const missed = catchUp(this.members, message.members, this.isAlias);
      if (missed === null) return this.failAssertion();
      this.handleActivity(missed);
    }
    this.settle();
  }

  private handleActivity(entries: readonly ActivityEntry[]): void {
    if (!this.isMember()) return;
    const onward = takeIn(this.members!, entries, this.isAlias, this.holdAcks);
    if (onward === null) return this.failAssertion();
    this.sendActivity(onward);
    if (this.aliases.size === 0) this.handOver(onward);
    else this.eraseAliases(this.view!, () => this.handOver(onward));
  }

  /** Gives the broadcasts of other members to the replica. */
  private handOver(entries: readonly ActivityEntry[]): void {
    for (const { publications } of entries) {
      for (const batch of publications) {
        const reason = this.handOverBatch(batch);
        this.stopReason ??= reason;
      }
    }
    this.settle();
  }

  /** Hands one batch over. If an instruction returns a reason to end, the rest of the batch is skipped. */
  private handOverBatch(batch: Batch): ExitReason | undefined {
    if (!batch.hasControl) this.callback.takeBatch(this, batch);
    else {
      for (const instruction of batch.instructions) {
        const reason = this.callback.takeOne(this, instruction);
        if (reason !== undefined) return reason;
      }
    }
    return undefined;
  }

  /** Crashes, and takes the linked replica with it (MIR-54). */
  private failAssertion(): void {
    const { vm } = this;
    vm.markRule(MIR_54);
    const because = vm.why.now.lostPeer;
    vm.simulation.journal.record(ringCrashed, {
      queue: this.context.queueId(this.group),
      node: vm.node,
      because,
    });
    this.exit('badmatch');
  }

  private loseMembership(): void {
    this.vm.markRule(MIR_26);
    this.exit('shutdown');
  }

  // --- views -------------------------------------------------------------------------------------------------

  /** True if the group still lists this process. Otherwise the process ends. */
  private isMember(): boolean {
    if (this.isListed.holds()) return true;
    this.loseMembership();
    return false;
  }

  private readGroup(): RingGroup | undefined {
    return this.database.read(gmGroup, this.group);
  }

  /** Changes the group in a transaction. If `body` returns undefined, this process is no longer a member and ends. */
  private change(
    body: (group: RingGroup | undefined) => RingGroup | undefined,
    then: (group: RingGroup) => void,
  ): void {
    this.database.transaction(
      this,
      { locks: [groupLock(this.group)] },
      (transaction) => {
        const group = transaction.read(gmGroup, this.group);
        const changed = body(group);
        if (changed !== undefined && changed !== group) transaction.write(gmGroup, this.group, changed);
        return changed;
      },
      (group) => (group === undefined ? this.loseMembership() : then(group)),
    );
  }

  /** Changes the group, unless it does not list this process any more. */
  private changeAsMember(body: (group: RingGroup) => RingGroup, then: (group: RingGroup) => void): void {
    this.change(
      (group) => (group !== undefined && isListed(group, this.pid) ? body(group) : undefined),
      then,
    );
  }

  private changeView(view: RingView, then: () => void): void {
    if (view === this.view) return then();
    // A catch-up implies these acknowledgements, so the new right neighbour must not get them a second time.
    this.sendHeldAcks();
    const known = this.view === undefined ? [] : listKnownMembers(this.view);
    this.announceDeaths(listUnknownMembers(view, known), () => {
      this.takeView(view);
      this.checkNeighbours();
      then();
    });
  }

  private takeView(view: RingView): void {
    this.view = view;
    this.aliases = view.members.get(this.pid)?.aliases ?? new Set();
  }

  private announceDeaths(deaths: readonly Pid[], then: () => void): void {
    if (deaths.length === 0) return then();
    this.callback.deaths(this, deaths, findDeathReason(this.view!, deaths), (next) => {
      if (next !== undefined) this.callback = next;
      then();
    });
  }

  private checkNeighbours(): void {
    const hasNewRight = this.neighbours.follow(this.view!);
    if (this.neighbours.isAlone) this.buffer.clear();
    else if (hasNewRight && this.members !== undefined) {
      this.neighbours.sendCatchUp(this.view!, copyMembers(this.members));
    }
  }

  // --- births and deaths ---------------------------------------------------------------------------------------

  private join(group: RingGroup | undefined): void {
    const listLiving = (ring: RingGroup | undefined) => ring?.members.filter((member) => !member.dead) ?? [];
    const alive = listLiving(group);
    if (group === undefined || alive.length === 0) {
      const alone = { version: this.bornVersion, members: [{ pid: this.pid, dead: false }] };
      return this.change(
        (present) => (listLiving(present).length > 0 ? present : alone),
        (created) => this.join(created),
      );
    }
    if (isListed(group, this.pid)) return this.joined(group);
    this.vm.markRule(MIR_13);
    const left = this.vm.simulation.random.stream(`gm/join/${this.group}`).pick(alive).pid;
    const request: AddOnRight = { type: 'add_on_right', newcomer: this.pid };
    this.call(left, request, {
      reply: (answer) => {
        if (answer === 'not_ready') this.sleep(JOIN_RETRY_US, () => this.join(this.readGroup()));
        else this.joined(answer);
      },
      failed: (reason) =>
        this.change(
          (present) => present && recordDead(present, left, reason),
          (pruned) => this.join(pruned),
        ),
    });
  }

  private joined(group: RingGroup): void {
    const view = computeView(group);
    this.takeView(view);
    if (view.members.size === 1) this.members = new Map();
    this.checkNeighbours();
    this.callback.joined(this);
    this.settle();
  }

  private addOnRight(newcomer: GmPid, from: CallFrom<AddOnRight>): void {
    if (this.members === undefined) return this.reply(from, 'not_ready');
    this.changeAsMember(
      (present) => insertAfter(present, this.pid, newcomer),
      (group) => {
        const view = computeView(group);
        this.members = dropErased(this.members!, listKnownMembers(view));
        // Held acknowledgements go round the old ring. RabbitMQ's would have come back by now, so the newcomer, which
        // never sees them, counts them as done.
        const members = copyMembers(this.members);
        getMemberState(members, this.pid).noteAcks(this.sendHeldAcks());
        this.neighbours.sendCatchUp(view, members, newcomer);
        this.changeView(view, () => {
          this.reply(from, group);
          this.settle();
        });
      },
    );
  }

  private handleDown(down: DownMessage): void {
    if (this.stopReason === RING_SHUTDOWN) return;
    if (!this.isMember()) return;
    const dead = this.neighbours.monitoredBy(down.ref);
    if (dead === undefined || down.reason === RING_SHUTDOWN) return;
    this.vm.markRule(MIR_15);
    perform(this.removeDead(dead, down.reason), () => this.settle());
  }

  /** Marks a neighbour as dead in the ring's record, and changes to the resulting view. */
  private *removeDead(dead: GmPid, reason: ExitReason): Task {
    yield* wait((slept) => this.sleep(DEATH_PAUSE_US, slept));
    const group = yield* wait<RingGroup>((changed) =>
      this.changeAsMember((present) => recordDead(present, dead, reason), changed),
    );
    const view = computeView(group);
    if (view.members.size > 1) return yield* wait((changed) => this.changeView(view, changed));
    this.heldAcks.take();
    this.members = new Map();
    this.takeView(view);
    yield* wait((erased) => this.eraseAliases(view, erased));
  }

  /** Erases the aliases whose broadcasts all members have, then changes to the resulting view. */
  private eraseAliases(view: RingView, then: () => void): void {
    const { aliases } = view.members.get(this.pid)!;
    const erasable = [...aliases].filter((pid) => this.members!.get(pid)?.isSettled ?? true);
    if (erasable.length === 0) return this.changeView(view, then);
    for (const pid of erasable) this.members!.delete(pid);
    this.changeAsMember(
      (present) => eraseDead(present, erasable),
      (group) => this.changeView(computeView(group), then),
    );
  }
}
