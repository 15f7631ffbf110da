/**
 * The process between a leader and its mirrors during an eager synchronisation (`rabbit_mirror_queue_sync`). It finds
 * out which mirrors take part, asks the leader for batches, and sends them on as the mirrors' credit allows. It does
 * nothing while any node has a memory alarm (MIR-56).
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { syncSuspended } from '../../../world/records/cluster.ts';
import type { QueueId } from '../../../world/records/names.ts';
import { addCause } from '../../../world/records/reasons.ts';
import { Alarms } from '../../broker/alarms/alarms.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { CreditAccount } from '../classic/credit-flow.ts';
import type { QueuePid } from '../classic/leader-messages.ts';
import type { SyncComplete, SyncerMailbox, SyncerSignal, SyncMessages, SyncRound } from './sync-messages.ts';

const { MIR_56 } = rulesByName;

export class Syncer extends ErlangProcess<SyncerMailbox> {
  /** Mirrors that have not answered the announcement yet. */
  private readonly unanswered: Set<QueuePid>;
  private readonly mirrors = new Map<QueuePid, CreditAccount>();
  /** Mirrors that have died. As in RabbitMQ, they are only removed while the syncer waits. */
  private readonly dead = new Set<QueuePid>();
  /** The number of the record `sync_started`; `NO_RECORD` until the mirrors have answered. */
  private started = NO_RECORD;
  private held: SyncMessages | undefined;
  /** The work that waits for a memory alarm to clear; undefined if there is no alarm. */
  private afterAlarm: (() => void)[] | undefined;

  constructor(
    { vm, database }: NodeContext,
    private readonly queue: QueueId,
    private readonly leader: QueuePid,
    private readonly round: SyncRound,
    mirrors: readonly QueuePid[],
    private readonly recordStart: () => RecordNumber,
  ) {
    super(vm, `syncer/${leader.process.name}`);
    this.unanswered = new Set(mirrors.filter((mirror) => database.isRunning(mirror.node)));
    for (const mirror of mirrors) this.monitor(mirror);
    this.deliver({ type: 'start' });
  }

  protected handleMessage(message: SyncerMailbox): void {
    switch (message.type) {
      case 'start':
        return this.beginWhenAnswered();
      case 'sync_ready':
        this.mirrors.set(message.mirror, new CreditAccount());
        return this.answered(message.mirror);
      case 'sync_deny':
        return this.answered(message.mirror);
      case 'DOWN': {
        const mirror = message.target;
        this.dead.add(mirror);
        if (this.afterAlarm !== undefined) this.mirrors.delete(mirror);
        this.answered(mirror);
        if (this.held !== undefined) this.passOn(this.held);
        return;
      }
      case 'bump_credit': {
        const { from, credit } = message;
        this.mirrors.get(from)?.refill(credit);
        if (this.held !== undefined) this.passOn(this.held);
        return;
      }
      case 'sync_messages':
        return this.unlessAlarmed(() => this.passOn(message));
      case 'syncer_done':
        return this.unlessAlarmed(() => this.complete());
      case 'conserve_resources':
        return this.checkAlarms();
      case 'syncer_cancel':
        // Mirrors are not notified of the cancellation. They treat the end of the syncer as a failure.
        return this.exit('normal');
      default:
        return message satisfies never;
    }
  }

  protected override onExit(): void {
    Alarms.find(this.vm)?.unregister(this.pid);
  }

  private answered(mirror: QueuePid): void {
    this.unanswered.delete(mirror);
    this.beginWhenAnswered();
  }

  private beginWhenAnswered(): void {
    if (this.started !== NO_RECORD || this.unanswered.size > 0) return;
    if (this.mirrors.size === 0) return this.exit('normal');
    this.started = this.recordStart();
    this.notifyLeader('syncer_ready');
    Alarms.find(this.vm)?.register(this.pid);
    this.checkAlarms();
    this.unlessAlarmed(() => this.notifyLeader('syncer_next'));
  }

  private checkAlarms(): void {
    const { vm, queue, afterAlarm } = this;
    const alarm = Alarms.find(vm)?.findOldest('memory') ?? NO_RECORD;
    if (alarm !== NO_RECORD && afterAlarm === undefined) {
      vm.markRule(MIR_56);
      this.afterAlarm = [];
      const { journal } = vm.simulation;
      this.round.obstacle = journal.record(syncSuspended, { queue, node: vm.node, because: alarm });
      addCause(journal, this.round.obstacle, this.started);
    } else if (alarm === NO_RECORD && afterAlarm !== undefined) {
      this.afterAlarm = undefined;
      this.round.obstacle = NO_RECORD;
      for (const work of afterAlarm) work();
    }
  }

  private unlessAlarmed(work: () => void): void {
    if (this.afterAlarm === undefined) work();
    else this.afterAlarm.push(work);
  }

  private complete(): void {
    const complete: SyncComplete = { type: 'sync_complete', round: this.round };
    for (const mirror of this.mirrors.keys()) this.send(mirror, complete);
    this.exit('normal');
  }

  private passOn(messages: SyncMessages): void {
    if ([...this.mirrors.values()].some((account) => account.isBlocked)) {
      for (const mirror of this.dead) this.mirrors.delete(mirror);
    }
    if (this.mirrors.size === 0) return this.exit('normal');
    this.held = messages;
    if ([...this.mirrors.values()].some((account) => account.isBlocked)) return;
    this.held = undefined;
    for (const [mirror, account] of this.mirrors) {
      account.spend();
      this.send(mirror, messages, messages.bytes);
    }
    this.notifyLeader('syncer_next');
  }

  private notifyLeader(type: SyncerSignal['type']): void {
    const signal: SyncerSignal = { type, round: this.round };
    this.send(this.leader, signal);
  }
}
