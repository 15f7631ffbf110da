/**
 * Starts mirrors on a node. Other nodes call this process by name, so a caller that wants a mirror on a silent node
 * waits until that node is known to be down (MIR-9). The mirrors themselves are children of the queue supervisor. This
 * process also keeps the ring processes of the node's mirrors, because a ring process outlives a mirror that refused
 * its promotion.
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom } from '../../../world/erlang/message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import type { QueuePid } from '../classic/leader-messages.ts';
import type { Mirroring } from '../classic/mirroring.ts';
import { QueueProcess } from '../classic/queue-process.ts';
import { QueueSupervisor } from '../classic/queue-supervisor.ts';
import type { Gm } from './gm.ts';
import { addMirrors, MIRROR_SUPERVISOR, type StartMirror } from './mirror-set.ts';
import { Mirror } from './mirror.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { isMirrored, suggestNodes } from './placement.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import { getMirrors } from '../classic/mirror-lists.ts';

const { MIR_24 } = rulesByName;

export class MirrorSupervisor extends ErlangProcess<never, StartMirror> {
  private rings: Gm[] = [];

  private constructor(
    private readonly context: NodeContext,
    private readonly mirroring: Mirroring,
  ) {
    super(context.vm, MIRROR_SUPERVISOR);
    context.vm.register(MIRROR_SUPERVISOR, this);
  }

  /** The node's running supervisor. Starts one if there is none. */
  static of(context: NodeContext, mirroring: Mirroring): MirrorSupervisor {
    const running = context.vm.whereis(MIRROR_SUPERVISOR);
    return running instanceof MirrorSupervisor ? running : new MirrorSupervisor(context, mirroring);
  }

  protected handleMessage(_message: never): void {}

  protected override handleCall({ queue }: StartMirror, from: CallFrom<StartMirror>): void {
    if (QueueSupervisor.isEnding(this.context)) return;
    this.reply(from, this.startMirror(queue));
  }

  private startMirror(queue: string): QueuePid {
    const process = new QueueProcess(this.vm, `rabbit_amqqueue/${queue}`, (self) => this.mirror(self, queue));
    QueueSupervisor.of(this.context, this.mirroring).adopt(queue, process);
    return process.pid;
  }

  /** The behaviour of a mirror that waits for the message to join. */
  mirror(process: QueueProcess, queue: string): Mirror {
    return new Mirror(this.context, process, queue, this.mirroring, (gm) => {
      this.rings = this.rings.filter((ring) => ring.alive);
      this.rings.push(gm);
    });
  }

  /** Starts this node's mirrors of queues that already have a leader. Starts nothing on other nodes (MIR-24). */
  startMirrors(): void {
    const { vm, node } = this.context;
    TaskProcess.start(vm, `on_vhost_up/${node}`, (self) =>
      perform(this.startMirrorsIn(self), () => self.finish()),
    );
  }

  private *startMirrorsIn(caller: TaskProcess): Task {
    const { vm, node, database } = this.context;
    const queues = yield* wait<readonly string[]>((found) =>
      database.transaction(
        caller,
        { locks: [rabbitQueue.name] },
        (transaction) =>
          transaction
            .keys(rabbitQueue)
            .filter((name) => this.isMirroredHere(transaction.read(rabbitQueue, name)!)),
        found,
      ),
    );
    vm.markRule(MIR_24);
    const add = (queue: string, next: () => void): void => addMirrors(caller, queue, [node], 'async', next);
    yield* wait((added) => inTurn(queues, add, added));
  }

  /** True if the policy wants a mirror of the queue on this node, among the nodes that have a replica. */
  private isMirroredHere(record: QueueRecord): boolean {
    const { context } = this;
    const { node } = context;
    if (!isMirrored(record) || record.pid === null) return false;
    const present = [record.pid, ...getMirrors(record).slavePids].map((pid) => pid.node);
    const possible = present.includes(node) ? present : [node, ...present];
    return suggestNodes(context, record, possible).mirrors.includes(node);
  }

  /** Ends ring processes and supervisor with the application. Mirrors and leaders have ended already. */
  end(): void {
    for (const ring of this.rings) ring.exit('shutdown');
    this.exit('shutdown');
  }
}
