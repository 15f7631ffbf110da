/**
 * The part of the classic queue type that lives in a channel (the client side of `rabbit_classic_queue`). It sends
 * publishes to every replica, counts the confirms of all replicas together, and decides what the death of a replica
 * means for publishes and consumers.
 */
import type { ChannelMailbox } from '../../broker/channel-messages.ts';
import { exclusivelyConsumed, type ChannelError } from '../../broker/errors.ts';
import { planCalls, FanOut } from '../../broker/delegates/fan-out.ts';
import type { LimiterPid } from '../../broker/channels/limiter.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPort,
  ConsumeRequest,
  Delivery,
  LinkCredit,
  NotForClient,
  QueueClient,
  SettleOperation,
} from '../../broker/queue-type.ts';
import type { Destination, DownMessage, Pid } from '../../../world/erlang/message.ts';
import { allAtOnce, inTurn } from '../../../kernel/callbacks.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { WaitWatch } from '../../../world/records/measured-waits.ts';
import { askLeader } from './calls.ts';
import { CreditAccount, type BumpCredit } from './credit-flow.ts';
import { isBenign } from './exit-reasons.ts';
import type {
  DeliverToQueue,
  GetAnswer,
  QueueCall,
  QueuePid,
  ToChannel,
  ToLeader,
} from './leader-messages.ts';
import { REPLICAS_MAX, Unconfirmed } from './unconfirmed.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { getLeaderPid, getMirrors } from './mirror-lists.ts';

const { BRK_36, BRK_52, BRK_79, MIR_8, MIR_30, MIR_32, MIR_39, MIR_47 } = rulesByName;

declare module '../../broker/queue-type.ts' {
  interface QueueTypeMessages {
    classic: ToChannel | BumpCredit | DownMessage<Destination>;
  }
}

/** Number of deliveries that the writer reports at once. */
const REPORT_SENT_AFTER = 50;

/** A replica that this channel monitors. `bit` stands for the replica in `Unconfirmed`. */
class KnownReplica {
  readonly account = new CreditAccount();
  /** Deliveries of this replica that were sent to the client and not yet reported to the replica. */
  sent = 0;
  /** Measures the waits for credit. Created when the channel first runs out of it. */
  creditWatch: WaitWatch | undefined;

  constructor(
    readonly queue: QueueState,
    readonly pid: QueuePid,
    readonly bit: number,
  ) {}
}

/** State that the channel keeps for one queue. */
class QueueState {
  readonly unconfirmed = new Unconfirmed();
  readonly consumerTags = new Set<string>();
  /** The leader to which acknowledgements go: the leader at the last publish, consume or get, dead or not (MIR-39). */
  leader: QueuePid | null = null;
  /** The record from which `leaderReplica`, `mirrors` and `bits` were made. */
  record: QueueRecord | undefined;
  leaderReplica: KnownReplica | undefined;
  mirrors: readonly KnownReplica[] = [];
  bits = 0;
  /** The monitored replicas, with those that the record no longer lists. `usedBits` has their bits. */
  known: readonly KnownReplica[] = [];
  usedBits = 0;
  /** The leader whose normal exit showed that the queue was deleted. The state outlives any other exit (BRK-74). */
  deletedLeader: QueuePid | undefined;
  /** Measures the waits for confirms. Created at the first publish that needs one. */
  confirms: WaitWatch | undefined;

  constructor(readonly name: string) {}
}

export class ClassicQueueClient implements QueueClient {
  private readonly queues = new Map<string, QueueState>();
  private readonly replicas = new Map<Pid, KnownReplica>();
  private readonly fanOut: FanOut<ToLeader>;
  private blockedReplicas = 0;

  constructor(private readonly port: ChannelPort) {
    this.fanOut = new FanOut(port.process, port.context.config.delegatesEveryCast);
  }

  /** Sends a publish to all leaders, then to all mirrors, as the records name them at this moment (MIR-8). */
  deliver(queues: readonly QueueRecord[], delivery: Delivery): void {
    const { process, context } = this.port;
    context.vm.markRule(MIR_8);
    const { confirmNumber } = delivery;
    const bytes = delivery.message.wireBytes;
    const channel = process.pid;
    const forLeaders: DeliverToQueue = { type: 'deliver', delivery, channel, asMirror: false };
    const { fanOut } = this;
    // All replicas of one queue are on different nodes, so their copies need no grouping (NET-13).
    const isGrouped = queues.length > 1;
    let mirrored = false;
    for (const record of queues) {
      const state = this.getState(record);
      if (confirmNumber > 0 && state.bits !== 0) {
        state.unconfirmed.add(confirmNumber, state.bits);
        (state.confirms ??= this.watchConfirms(state)).begin();
      }
      if (state.mirrors.length > 0) mirrored = true;
      if (state.leaderReplica === undefined) continue;
      this.spend(state.leaderReplica);
      if (isGrouped) fanOut.add(state.leaderReplica.pid);
      else fanOut.castTo(state.leaderReplica.pid, forLeaders, bytes);
    }
    fanOut.cast(forLeaders, bytes, delivery.message);
    if (!mirrored) return;
    const forMirrors: DeliverToQueue = { type: 'deliver', delivery, channel, asMirror: true };
    for (const record of queues) {
      for (const mirror of this.getState(record).mirrors) {
        // Older releases spend a second credit, for the copy from the leader (MIR-47).
        this.spend(mirror);
        if (!context.config.mirrorsCostOneCredit) this.spend(mirror);
        if (isGrouped || fanOut.mayBlock) fanOut.add(mirror.pid);
        else process.send(mirror.pid, forMirrors, bytes);
      }
    }
    fanOut.cast(forMirrors, bytes, delivery.message);
  }

  consume(
    queue: QueueRecord,
    spec: ConsumeRequest,
    done: (error: ChannelError | 'retry' | null) => void,
  ): void {
    const { process } = this.port;
    const request: QueueCall = { type: 'basic_consume', channel: process.pid, spec };
    askLeader(process, queue, request, (answer) => {
      if (answer === 'retry') return done('retry');
      if (answer === 'exclusive') return done(exclusivelyConsumed(queue.name));
      const state = this.queue(queue.name);
      state.leader = getLeaderPid(queue)!;
      state.consumerTags.add(spec.consumerTag);
      this.replica(state, state.leader);
      done(null);
    });
  }

  cancel(queue: QueueRecord, consumerTag: string, done: () => void): void {
    const { process } = this.port;
    this.queues.get(queue.name)?.consumerTags.delete(consumerTag);
    askLeader(process, queue, { type: 'basic_cancel', channel: process.pid, consumerTag }, () => done());
  }

  get(queue: QueueRecord, noAck: boolean, done: (answer: GetAnswer | 'retry' | null) => void): void {
    const { process } = this.port;
    const request: QueueCall = { type: 'basic_get', channel: process.pid, noAck };
    askLeader(process, queue, request, (answer) => {
      if (answer !== 'retry') {
        const state = this.queue(queue.name);
        state.leader = getLeaderPid(queue);
        this.replica(state, state.leader!);
      }
      done(answer);
    });
  }

  /** Settles messages at the present leader, although their numbers may come from an earlier one (MIR-39). */
  settle(
    operation: SettleOperation,
    queue: string,
    queuePid: Pid,
    _consumerTag: string,
    messageIds: readonly number[],
  ): void {
    const { process, context } = this.port;
    const leader = this.queues.get(queue)?.leader;
    if (leader === null || leader === undefined) return;
    if (leader !== queuePid) context.vm.markRule(MIR_39);
    const channel = process.pid;
    const requeue = operation === 'requeue' || operation === 'release';
    const type = operation === 'complete' ? 'ack' : 'reject';
    const isFailure = operation === 'requeue' || operation === 'discard';
    this.fanOut.castTo(leader, { type, ackTags: messageIds, channel, requeue, isFailure });
  }

  grantCredit(queue: string, consumerTag: string, link: LinkCredit): void {
    const leader = this.queues.get(queue)?.leader;
    if (leader === null || leader === undefined) return;
    this.fanOut.castTo(leader, { type: 'link_credit', channel: this.port.process.pid, consumerTag, link });
  }

  hasState(queue: string): boolean {
    return this.queues.has(queue);
  }

  limitChanged(limiter: LimiterPid | null): void {
    for (const { leader, consumerTags } of this.queues.values()) {
      if (leader !== null && consumerTags.size > 0) this.fanOut.add(leader);
    }
    const limit: ToLeader = { type: 'limit_channel', channel: this.port.process.pid, limiter };
    this.fanOut.cast(limit);
  }

  handleMessage(message: ChannelMailbox): boolean {
    switch (message.type) {
      case 'queue_confirm':
        this.confirmed(message.replica, message.confirmNumbers);
        return true;
      case 'queue_rejection':
        this.refused(message.replica, message.confirmNumber);
        return true;
      case 'queue_deliver': {
        const { noAck, deliveries } = message;
        this.port.deliver(noAck, deliveries);
        this.sent(deliveries[0]!.queuePid, deliveries.length);
        return true;
      }
      case 'bump_credit': {
        const { from, credit } = message;
        const replica = this.replicas.get(from);
        if (replica?.account.refill(credit) === true) this.unblocked(replica);
        return true;
      }
      case 'DOWN':
        return this.replicaDown(message);
      default:
        message satisfies NotForClient<'classic'>;
        return false;
    }
  }

  /**
   * Notifies the queues on which this channel consumes that it closes. Waits for all answers, each for at most
   * `channel_operation_timeout` (BRK-36). Those of this node are called in turn, the newest first (BRK-79).
   */
  close(done: () => void): void {
    const { process, context } = this.port;
    const told = [...this.queues.values()].flatMap(({ consumerTags, leader }) =>
      consumerTags.size > 0 && leader !== null ? [leader] : [],
    );
    if (told.length === 0) return done();
    context.vm.markRule(BRK_36);
    const notice: QueueCall = { type: 'notify_down', channel: process.pid };
    const timeoutUs = context.config.channelOperationTimeoutUs;
    const local = told
      .filter(({ node }) => node === process.pid.node)
      .toSorted((a, b) => b.process.pidNumber - a.process.pidNumber);
    const remote = told.filter(({ node }) => node !== process.pid.node);
    if (local.length > 1) context.vm.markRule(BRK_79);
    const sequences = [
      planCalls(process, local, notice),
      ...planCalls(process, remote, notice).map((call) => [call]),
    ];
    allAtOnce(
      sequences,
      (calls, finished) =>
        inTurn(calls, (call, over) => call({ reply: over, failed: over, timeoutUs }), finished),
      done,
    );
  }

  // --- replicas ----------------------------------------------------------------------------------------------

  private queue(name: string): QueueState {
    let state = this.queues.get(name);
    if (state === undefined) this.queues.set(name, (state = new QueueState(name)));
    return state;
  }

  /** The state of a queue, updated from its record unless the same record was seen before. */
  private getState(record: QueueRecord): QueueState {
    const state = this.queue(record.name);
    if (state.record === record) return state;
    state.leader = getLeaderPid(record);
    state.leaderReplica = state.leader === null ? undefined : this.replica(state, state.leader);
    state.mirrors = getMirrors(record).slavePids.map((pid) => this.replica(state, pid));
    state.bits = state.leaderReplica?.bit ?? 0;
    for (const mirror of state.mirrors) state.bits |= mirror.bit;
    state.record = record;
    return state;
  }

  private replica(state: QueueState, pid: QueuePid): KnownReplica {
    const known = this.replicas.get(pid);
    if (known !== undefined) return known;
    let number = 0;
    while ((state.usedBits & (1 << number)) !== 0) number += 1;
    invariant(number < REPLICAS_MAX, 'a queue has at most 30 replicas');
    const replica = new KnownReplica(state, pid, 1 << number);
    state.known = [...state.known, replica];
    state.usedBits |= replica.bit;
    this.replicas.set(pid, replica);
    this.port.process.monitor(pid);
    return replica;
  }

  private confirmed(pid: Pid, confirmNumbers: readonly number[]): void {
    const replica = this.replicas.get(pid);
    if (replica === undefined) return;
    this.port.context.vm.markRule(MIR_30);
    const { queue: state, bit } = replica;
    if ((state.unconfirmed.awaited & bit) !== 0) state.confirms!.end();
    const confirmed = state.unconfirmed.confirm(confirmNumbers, bit);
    if (!state.unconfirmed.isEmpty) state.confirms!.begin();
    if (confirmed.length > 0) this.port.confirmed(state.name, confirmed);
  }

  /**
   * Creates the watch for confirms. Each wait names the replicas that have not confirmed the oldest publish, and ends
   * when one of them answers or dies.
   */
  private watchConfirms(state: QueueState): WaitWatch {
    const { process, context } = this.port;
    return process.watchWaits(() => ({
      kind: 'answer',
      queue: context.queueId(state.name),
      on: state.known.filter(({ bit }) => (state.unconfirmed.awaited & bit) !== 0).map(({ pid }) => pid.node),
    }));
  }

  /** Rejects a publish as soon as one replica refuses it, whatever mirrors report later (BRK-41). */
  private refused(pid: Pid, confirmNumber: number): void {
    const replica = this.replicas.get(pid);
    if (replica === undefined) return;
    const { unconfirmed, confirms, name } = replica.queue;
    confirms?.end();
    const wasPending = unconfirmed.take(confirmNumber);
    if (!unconfirmed.isEmpty) confirms!.begin();
    if (wasPending) this.port.rejected(name, [confirmNumber]);
  }

  private replicaDown({ target, reason }: DownMessage<Destination>): boolean {
    const replica = 'name' in target ? undefined : this.replicas.get(target);
    if (replica === undefined) return false;
    const { port } = this;
    const state = replica.queue;
    const isLeader = state.leader === replica.pid;
    state.confirms?.end('failed');
    this.forget(replica);
    port.context.vm.markRule(MIR_32);
    if (isLeader && reason === 'normal') {
      port.context.vm.markRule(BRK_52);
      state.deletedLeader = replica.pid;
      const open = state.unconfirmed.takeAll();
      if (open.length > 0) port.deleted(state.name, open);
      port.queueDeleted?.(state.name);
    } else if (isBenign(reason)) {
      const { confirmed, rejected } = state.unconfirmed.withdraw(replica.bit);
      this.report(state, confirmed, rejected, replica.pid);
    } else this.report(state, [], state.unconfirmed.takeAllAwaiting(replica.bit), replica.pid);
    if (!state.unconfirmed.isEmpty) state.confirms!.begin();
    if (isLeader) {
      state.consumerTags.clear();
      port.consumersLost(state.name, reason, port.context.vm.why.gone(replica.pid));
    }
    if (state.leader === state.deletedLeader && state.usedBits === 0 && state.unconfirmed.isEmpty) {
      this.queues.delete(state.name);
      port.process.dropWatch(state.confirms);
    }
    return true;
  }

  private report(
    state: QueueState,
    confirmed: readonly number[],
    rejected: readonly number[],
    { process }: Pid,
  ): void {
    if (confirmed.length > 0) this.port.confirmed(state.name, confirmed);
    if (rejected.length > 0) {
      // Rejected publishes were meant for the leader. If the leader ended earlier, its end is the cause, not the end of
      // the last replica.
      const { why } = this.port.context.vm;
      const leader = state.leader?.process ?? process;
      this.port.rejected(state.name, rejected, why.ended(leader) || why.ended(process));
    }
  }

  private forget(replica: KnownReplica): void {
    const state = replica.queue;
    this.replicas.delete(replica.pid);
    state.known = state.known.filter((each) => each !== replica);
    state.usedBits &= ~replica.bit;
    state.record = undefined;
    if (replica.account.isBlocked) this.unblocked(replica);
    this.port.process.dropWatch(replica.creditWatch);
  }

  /** Counts deliveries that the writer has sent. It reports them in batches, and the queue delivers more (BRK-27). */
  private sent(queuePid: Pid, count: number): void {
    const replica = this.replicas.get(queuePid);
    if (replica === undefined) return;
    replica.sent += count;
    if (replica.sent >= REPORT_SENT_AFTER && !this.port.isWriterStalled) this.reportSent(replica);
  }

  writerGoesOn(): void {
    for (const replica of this.replicas.values())
      if (replica.sent >= REPORT_SENT_AFTER) this.reportSent(replica);
  }

  private reportSent(replica: KnownReplica): void {
    const reported = replica.sent - (replica.sent % REPORT_SENT_AFTER);
    replica.sent -= reported;
    const { process } = this.port;
    process.send(replica.pid, { type: 'notify_sent', channel: process.pid, count: reported });
  }

  // --- credit ------------------------------------------------------------------------------------------------

  private spend(replica: KnownReplica): void {
    if (!replica.account.spend() || !this.port.context.config.classicQueuesGrantCredit) return;
    const { process, context } = this.port;
    context.vm.markRule(MIR_47);
    replica.creditWatch ??= process.watchWaits(() => ({
      kind: 'credit',
      queue: context.queueId(replica.queue.name),
      on: [replica.pid.node],
    }));
    replica.creditWatch.begin();
    this.blockedReplicas += 1;
    if (this.blockedReplicas === 1) this.port.flow(replica.queue.name);
  }

  private unblocked({ creditWatch }: KnownReplica): void {
    creditWatch?.end();
    if (!this.port.context.config.classicQueuesGrantCredit) return;
    this.blockedReplicas -= 1;
    if (this.blockedReplicas === 0) return this.port.flow(undefined);
    for (const { account, queue } of this.replicas.values())
      if (account.isBlocked) return this.port.flow(queue.name);
  }
}
