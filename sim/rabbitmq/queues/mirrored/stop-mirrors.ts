/**
 * Ends all mirrors and deletes their content, on order of the leader (`stop_all_slaves`). This happens when the queue
 * is deleted, when mirroring stops, and when the leader's node stops without a synchronised mirror (MIR-21, MIR-22).
 */
import type { MirroredLeader } from '../classic/mirroring.ts';
import type { Database } from '../../metadata/database.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, CallRequest, DownMessage, Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import type { Rule } from '../../../catalog/rules/registry.ts';
import { getMirrors, copyWithMirrors } from '../classic/mirror-lists.ts';
import { gmGroup, groupLock } from './gm-group.ts';
import type { LeaderQueue } from './leader-queue.ts';
import { listQueueLocks } from '../shared/queue-store.ts';
import { storeUpdatedMirrors } from './queue-store.ts';
import { recordRemoved } from './removal.ts';

/** Time to wait for the end of each mirror in turn (`slave_wait_timeout`). */
const MIRROR_WAIT_US = 15_000_000;

type WaitOver = Readonly<{ type: 'wait_over'; pid: Pid }>;

/** The answer names the processes that did not end in time. */
type AwaitEnds = CallRequest<'await_ends', readonly Pid[]>;

/**
 * Waits for the DOWN messages of the mirrors. In RabbitMQ the leader does this by a selective receive; here the leader
 * calls this process.
 */
class EndWatch extends ErlangProcess<DownMessage | WaitOver, AwaitEnds> {
  private readonly awaited: Pid[];
  private readonly down = new Set<Pid>();
  private readonly missing: Pid[] = [];
  private from: CallFrom<AwaitEnds> | undefined;

  constructor(
    vm: Vm,
    private readonly database: Database,
    awaited: readonly Pid[],
  ) {
    super(vm, 'stop_all_slaves');
    this.awaited = [...awaited];
    for (const pid of awaited) this.monitor(pid);
  }

  protected override handleCall(_request: AwaitEnds, from: CallFrom<AwaitEnds>): void {
    this.from = from;
    this.waitForNext();
  }

  protected handleMessage(message: DownMessage | WaitOver): void {
    if (message.type === 'DOWN') {
      this.down.add(message.target);
      if (this.from !== undefined) this.skipEnded();
    } else if (message.pid === this.awaited[0]) {
      this.missing.push(this.awaited.shift()!);
      this.waitForNext();
    }
  }

  private skipEnded(): void {
    if (this.awaited.length > 0 && this.down.has(this.awaited[0]!)) {
      this.awaited.shift();
      this.waitForNext();
    }
  }

  private waitForNext(): void {
    // Replicas on nodes outside this node's cluster are skipped: they may never have received the order to end.
    while (this.awaited.length > 0) {
      const [pid] = this.awaited;
      if (!this.down.has(pid!) && this.database.isRunning(pid!.node)) {
        this.startTimer(MIRROR_WAIT_US, { type: 'wait_over', pid: pid! });
        return;
      }
      this.awaited.shift();
    }
    this.reply(this.from!, this.missing);
    this.exit('normal');
  }
}

/** Ends all mirrors. Calls `done` when they have ended, or were waited for, and the ring's record is deleted. */
export function stopAllMirrors(
  leader: MirroredLeader,
  queue: LeaderQueue,
  decidedBy: Rule,
  done: () => void,
): void {
  const { process, context } = leader;
  const record = leader.record();
  if (record === undefined) return done();
  context.vm.markRule(decidedBy);
  const mirrors = getMirrors(record).slavePids;
  const watch = new EndWatch(context.vm, context.database, [queue.gm, ...mirrors]);
  queue.broadcast({ type: 'delete_and_terminate', rule: decidedBy, because: context.vm.why.acts(process) });
  const forget = (missing: readonly Pid[]): void =>
    context.database.transaction(
      process,
      { locks: [...listQueueLocks(record.name), groupLock(record.name)] },
      (transaction) => {
        const present = transaction.read(rabbitQueue, record.name);
        if (present !== undefined) {
          // The cause is noted for each listed ring member, because all end once the group is deleted. If this leader
          // is stale, they are those of its rival.
          const { why } = context.vm;
          for (const { gm } of getMirrors(present).gmPids) why.noteRequest(gm.process, why.acts(process));
          const slavePidsPendingShutdown = missing.filter((pid) => pid !== queue.gm);
          const next = copyWithMirrors(present, { gmPids: [], slavePids: [], slavePidsPendingShutdown });
          storeUpdatedMirrors(transaction, context, next);
        }
        transaction.delete(gmGroup, record.name);
      },
      () => {
        for (const pid of mirrors) recordRemoved(context, record.name, pid.node, 'stopped', context.node);
        done();
      },
    );
  const outcome = { reply: forget, failed: () => forget([]) };
  process.call(watch.pid, { type: 'await_ends' }, outcome);
}
