/**
 * The coordinator of a mirrored leader receives the ring's messages for the leader. It handles deaths in a process of
 * its own, so that the leader is not blocked by the transaction (for a mirror, a death is a call: OVR-5). It passes
 * requests for the leader's depth on, and monitors publishing channels for all replicas (MIR-36).
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type {
  CallFrom,
  CallRequest,
  DownMessage,
  ExitReason,
  Message,
  MonitorRef,
  Pid,
} from '../../../world/erlang/message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { QueuePid } from '../classic/leader-messages.ts';
import { getLeadership } from '../classic/queue-process.ts';
import { Gm } from './gm.ts';
import { RING_SHUTDOWN, type GmCallback, type GmPid } from './gm-messages.ts';
import type { Instruction } from './instructions.ts';
import { addMirrors } from './mirror-set.ts';
import { removeFromQueue } from './removal.ts';

const { MIR_14, MIR_26, MIR_36, MIR_61 } = rulesByName;

/**
 * Idle time after which a coordinator hibernates. Before that it sends a heartbeat through the ring. RabbitMQ extends
 * the time with load, up to 10 s.
 */
const HIBERNATE_AFTER_US = 1_000_000;

const HEARTBEAT: Instruction = { type: 'hibernate_heartbeat' };

/** Messages of the ring process and of the coordinator to itself. */
type ToCoordinator =
  | Readonly<
      | { type: 'joined' | 'hibernate' }
      | { type: 'gm_deaths'; deaths: readonly Pid[]; reason: ExitReason }
      | { type: 'ring_ended'; reason: ExitReason }
    >
  | Extract<Instruction, { type: 'ensure_monitoring' }>
  | Message<'request_depth'>
  | DownMessage;

/** Answered when the ring process has joined. */
type GetGm = CallRequest<'get_gm', GmPid>;

export type CoordinatorPid = Pid<ToCoordinator, GetGm>;

export class MirrorCoordinator extends ErlangProcess<ToCoordinator, GetGm> implements GmCallback {
  private gm: Gm;
  private hasJoined = false;
  private readonly awaitingJoin: CallFrom<GetGm>[] = [];
  private readonly senders = new Map<Pid, MonitorRef>();
  private hibernatesAtUs = 0;
  private hibernateTimer = false;

  /**
   * `gm` is null for a leader that starts mirroring: the coordinator then joins a ring of its own. For a promoted
   * mirror, `gm` is the mirror's ring process, and the coordinator takes it over.
   */
  constructor(
    private readonly context: NodeContext,
    private readonly queue: string,
    private readonly leader: QueuePid,
    gm: Gm | null,
  ) {
    super(context.vm, `coordinator/${queue}`);
    this.hasJoined = gm !== null;
    this.gm = gm ?? new Gm(context, queue, this);
    this.link(this.gm.pid);
    this.postponeHibernation();
  }

  // --- calls of the ring process, in its own turn --------------------------------------------------------------

  joined(gm: ErlangProcess): void {
    gm.send(this.pid, { type: 'joined' });
  }

  takeBatch(): void {}

  takeOne(gm: ErlangProcess, instruction: Instruction): ExitReason | undefined {
    // The coordinator itself goes on until the ring has delivered this instruction to all members.
    if (instruction.type === 'delete_and_terminate') return RING_SHUTDOWN;
    if (instruction.type === 'request_depth' || instruction.type === 'ensure_monitoring') {
      gm.send(this.pid, instruction);
    }
    return undefined;
  }

  deaths(gm: ErlangProcess, deaths: readonly Pid[], reason: ExitReason, then: () => void): void {
    gm.send(this.pid, { type: 'gm_deaths', deaths, reason });
    then();
  }

  terminated(gm: ErlangProcess, reason: ExitReason): void {
    if (this.alive) this.vm.why.noteExitSignal(this, gm.pid);
    gm.send(this.pid, { type: 'ring_ended', reason });
  }

  // --- the coordinator's own turn --------------------------------------------------------------------------------

  protected handleMessage(message: ToCoordinator): void {
    if (message.type !== 'hibernate') this.postponeHibernation();
    switch (message.type) {
      case 'joined':
        this.hasJoined = true;
        for (const from of this.awaitingJoin.splice(0)) this.reply(from, this.gm.pid);
        return;
      case 'gm_deaths':
        return this.handleDeaths(message.deaths, message.reason);
      case 'request_depth':
        return this.requestDepth();
      case 'ensure_monitoring':
        return this.monitorSenders(message.channels);
      case 'DOWN':
        return this.senderDown(message.target);
      case 'ring_ended':
        return this.exit(message.reason === RING_SHUTDOWN ? 'normal' : message.reason);
      case 'hibernate':
        return this.hibernate();
      default:
        return message satisfies never;
    }
  }

  protected override handleCall(_request: GetGm, from: CallFrom<GetGm>): void {
    if (this.hasJoined) this.reply(from, this.gm.pid);
    else this.awaitingJoin.push(from);
  }

  private handleDeaths(deaths: readonly Pid[], reason: ExitReason): void {
    removeFromQueue(this.context, this, this.queue, this.leader, deaths, reason, (removal) => {
      if (removal.outcome === 'not_found') return this.exit('normal');
      if (removal.outcome === 'not_synced') {
        this.vm.markRule(MIR_61);
        return this.exit('crash');
      }
      if (removal.leader !== this.leader) return this.endAsOutdated(removal.leader);
      addMirrors(this, this.queue, removal.extraNodes, 'async', () => {});
    });
  }

  private requestDepth(): void {
    const recorded = this.context.database.read(rabbitQueue, this.queue)?.pid;
    if (recorded !== this.leader) return this.endAsOutdated(recorded);
    this.send(this.leader, { type: 'run_backing_queue', action: 'depth', channel: null });
  }

  /** Ends because another leader has taken over. */
  private endAsOutdated(successor: Pid | null | undefined): void {
    this.vm.markRule(MIR_26);
    this.vm.why.noteRequest(this, getLeadership(successor));
    this.exit('shutdown');
  }

  private monitorSenders(channels: readonly Pid[]): void {
    for (const channel of channels) {
      if (!this.senders.has(channel)) this.senders.set(channel, this.monitor(channel));
    }
  }

  private senderDown(channel: Pid): void {
    if (!this.senders.delete(channel)) return;
    this.vm.markRule(MIR_36);
    this.send(this.leader, { type: 'run_backing_queue', action: 'sender_death', channel });
  }

  private postponeHibernation(): void {
    this.hibernatesAtUs = this.nowUs + HIBERNATE_AFTER_US;
    if (!this.hibernateTimer) this.startTimer(HIBERNATE_AFTER_US, { type: 'hibernate' });
    this.hibernateTimer = true;
  }

  private hibernate(): void {
    const leftUs = this.hibernatesAtUs - this.nowUs;
    this.hibernateTimer = leftUs > 0;
    if (leftUs > 0) {
      this.startTimer(leftUs, { type: 'hibernate' });
      return;
    }
    this.vm.markRule(MIR_14);
    this.send(this.gm.pid, HEARTBEAT);
  }
}
