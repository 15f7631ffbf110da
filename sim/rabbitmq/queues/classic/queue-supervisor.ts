/**
 * The supervisor of all replica processes of a node (`rabbit_amqqueue_sup_sup` merged with its supervisors for single
 * queues). It starts replicas, restarts a replica that crashed (MIR-50), and ends all replicas when the application
 * stops (CLU-22). Other nodes reach the supervisor by name, so a node whose application is down starts no replica.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, ExitMessage, Pid } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { listQueueLocks } from '../shared/queue-store.ts';
import { isOrderly } from './exit-reasons.ts';
import { Leader } from './leader.ts';
import type { Mirroring } from './mirroring.ts';
import { createPrequeue } from './prequeue.ts';
import { QueueProcess, type QueueBehaviour } from './queue-process.ts';
import { SUPERVISOR_NAME, type QueueSupervisorCall } from './calls.ts';
import { chooseStorage, readStorageVersion } from './storage.ts';
import { VariableQueue } from './variable-queue.ts';
import { leaderListed } from '../../../world/records/announcements.ts';

const { MIR_50 } = rulesByName;

const CRASHES_MAX = 5;
const CRASH_PERIOD_US = 10_000_000;
/**
 * A replica that fails an assertion logs its whole state before it can be restarted: 0.1 to 0.45 s in eleven recorded
 * crashes. That decides whether another mirror takes over first (MIR-54).
 */
const CRASH_REPORT_MEDIAN_US = 150_000;
const CRASH_REPORT_P99_US = 500_000;

interface SupervisedQueue {
  readonly queue: string;
  readonly process: QueueProcess;
}

export class QueueSupervisor extends ErlangProcess<ExitMessage, QueueSupervisorCall> {
  private readonly children = new Map<Pid, SupervisedQueue>();
  /** The queues that have had a replica on this node. */
  private readonly hosted = new Set<string>();
  private readonly crashes = new Map<string, number[]>();
  private stopping: CallFrom<QueueSupervisorCall> | undefined;
  private readonly unsubscribe: () => void;

  private constructor(
    private readonly context: NodeContext,
    private readonly mirroring: Mirroring | null,
  ) {
    super(context.vm, SUPERVISOR_NAME);
    this.trapExit = true;
    context.vm.register(SUPERVISOR_NAME, this);
    this.unsubscribe = context.database.subscribe(rabbitQueue, (queues) => this.announceLeaders(queues));
  }

  /** After a split-brain, one side's record can replace the other's, whose leader then runs on unknown (CLU-10). */
  private announceLeaders(queues: readonly string[]): void {
    const { context } = this;
    for (const name of queues.filter((each) => this.hosted.has(each))) {
      const process = context.database.read(rabbitQueue, name)?.pid?.process;
      // A mirror is listed before it takes over, and can share its node with a forgotten leader.
      const leader =
        process instanceof QueueProcess && process.behaviour instanceof Leader ? process.vm.node : '';
      const listing = { queue: context.queueId(name), node: context.node, leader };
      this.vm.simulation.journal.announce(leaderListed, listing);
    }
  }

  protected override onExit(): void {
    this.unsubscribe();
  }

  /** The node's running supervisor. Starts one if there is none. */
  static of(context: NodeContext, mirroring: Mirroring | null): QueueSupervisor {
    const running = context.vm.whereis(SUPERVISOR_NAME);
    return running instanceof QueueSupervisor ? running : new QueueSupervisor(context, mirroring);
  }

  /** True if the supervisor ends its children or has ended. It then takes no calls (CLU-22). */
  static isEnding(context: NodeContext): boolean {
    const running = context.vm.whereis(SUPERVISOR_NAME);
    return !(running instanceof QueueSupervisor) || running.stopping !== undefined;
  }

  private startChild(queue: string, behave: (process: QueueProcess) => QueueBehaviour): QueueProcess {
    const process = new QueueProcess(this.vm, `rabbit_amqqueue/${queue}`, behave);
    this.adopt(queue, process);
    return process;
  }

  /** Supervises the process of a replica that mirroring has started. */
  adopt(queue: string, process: QueueProcess): void {
    if (this.children.has(process.pid)) return;
    this.children.set(process.pid, { queue, process });
    this.hosted.add(queue);
    this.link(process.pid);
  }

  startLeader(record: QueueRecord): QueueProcess {
    return this.startChild(record.name, (process) => this.leader(process, record));
  }

  /** Tells recovered leaders to apply their limits: dead letters need exchanges and bindings, which are back now. */
  recoveryIsOver(): void {
    for (const { process } of this.children.values()) {
      if (process.behaviour instanceof Leader && process.behaviour.awaitsLimits)
        process.deliver({ type: 'limit' });
    }
  }

  private leader(process: QueueProcess, record: QueueRecord): Leader {
    const { context, mirroring } = this;
    const storage = chooseStorage(context.config, readStorageVersion(context.config, record));
    const empty = new VariableQueue(this.vm, record.name, storage);
    return new Leader(context, process, record, mirroring, empty);
  }

  protected handleMessage(message: ExitMessage): void {
    this.childExited(message);
  }

  protected override handleCall(request: QueueSupervisorCall, from: CallFrom<QueueSupervisorCall>): void {
    switch (request.type) {
      case 'start_leader':
        if (this.stopping !== undefined) return;
        return this.reply(from, this.startLeader(request.record).pid);
      case 'is_process_alive':
        return this.reply(from, this.vm.isProcessAlive(request.pid));
      case 'stop_all':
        this.stopping = from;
        for (const { process } of this.children.values()) process.shutdown('shutdown');
        return this.endIfDone();
      default:
        return request satisfies never;
    }
  }

  private childExited({ from, reason }: ExitMessage): void {
    const child = this.children.get(from);
    if (child === undefined) return;
    this.children.delete(from);
    if (this.stopping !== undefined) this.endIfDone();
    else if (reason === 'badmatch') this.afterCrashReport(() => this.childCrashed(child.queue, from));
    else if (!isOrderly(reason)) this.childCrashed(child.queue, from);
  }

  private afterCrashReport(then: () => void): void {
    const { simulation, node } = this.vm;
    const random = simulation.random.stream(`crash_report/${node}`);
    const reportUs = random.lognormalUs(CRASH_REPORT_MEDIAN_US, CRASH_REPORT_P99_US);
    simulation.after(reportUs, Priority.timer, () => this.deliverUrgent(then));
  }

  /** Marks the queue as crashed, and starts a new process unless the queue crashes too often. */
  private childCrashed(queue: string, crashed: Pid): void {
    this.vm.markRule(MIR_50);
    const nowUs = this.vm.simulation.nowUs;
    const recent = (this.crashes.get(queue) ?? []).filter((timeUs) => nowUs - timeUs < CRASH_PERIOD_US);
    recent.push(nowUs);
    this.crashes.set(queue, recent);
    const restart = (): void => {
      if (this.stopping === undefined && recent.length <= CRASHES_MAX) this.restart(queue);
    };
    this.context.database.transaction(
      this,
      { locks: listQueueLocks(queue), suspends: false },
      (transaction) => {
        const record = transaction.read(rabbitQueue, queue);
        if (record?.pid !== crashed) return;
        transaction.write(rabbitQueue, queue, { ...record, state: 'crashed' });
      },
      restart,
      restart,
    );
  }

  private restart(queue: string): void {
    const { context, mirroring } = this;
    const replica = this.startChild(queue, (process) =>
      createPrequeue(context, process, queue, {
        lead: (record) => this.leader(process, record),
        mirror: (record) => mirroring?.restartAsMirror(context, process, record),
      }),
    );
    replica.deliver({ type: 'decide' });
  }

  private endIfDone(): void {
    if (this.stopping === undefined || this.children.size > 0) return;
    this.reply(this.stopping, 'ok');
    this.exit('shutdown');
  }
}
