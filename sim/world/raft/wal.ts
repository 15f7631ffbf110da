/** The write-ahead log of all members on a node (`ra_log_wal`). Entries that come during a sync form the next batch. */
import { RingQueue } from '../../kernel/ring-queue.ts';
import { ErlangProcess } from '../erlang/erlang-process.ts';
import type { Message, Pid } from '../erlang/message.ts';
import type { Vm } from '../erlang/vm.ts';

/** A member as one write-ahead log knows it. */
export interface WalWriter {
  readonly wal: Wal;
  readonly pid: Pid<WalWritten>;
  /** The answer to the member's last write, if that waits for the next sync. Only the write-ahead log changes it. */
  waiting: WalWritten | null;
}

/** Answer to a member: all entries up to `index` are on disk. */
export interface WalWritten extends Message {
  readonly type: 'written';
  readonly index: number;
  readonly term: number;
}

const WAKE: Message<'wake'> = { type: 'wake' };
const SYNCED: Message<'synced'> = { type: 'synced' };

type WalMailbox = typeof WAKE | typeof SYNCED;

export class Wal extends ErlangProcess<WalMailbox> {
  /** Members in the order in which they began to wait for the next sync. */
  private readonly waiting = new RingQueue<WalWriter>();
  private readonly syncing = new RingQueue<{ readonly pid: Pid<WalWritten>; readonly answer: WalWritten }>();
  private readonly onSynced = (): void => this.deliver(SYNCED);

  private constructor(vm: Vm, name: string) {
    super(vm, name);
    vm.register(name, this);
  }

  /** The write-ahead log with this name. Starts it if it does not run. */
  static of(vm: Vm, name: string): Wal {
    const running = vm.whereis(name);
    return running instanceof Wal ? running : new Wal(vm, name);
  }

  /** Has a member's log synced up to this entry. A write during a sync takes no turn, because it starts nothing. */
  write(writer: WalWriter, index: number, term: number): void {
    if (this.syncing.length === 0 && this.waiting.length === 0) this.deliver(WAKE);
    if (writer.waiting === null) this.waiting.push(writer);
    writer.waiting = { type: 'written', index, term };
  }

  protected handleMessage(message: WalMailbox): void {
    if (message.type === 'wake') return;
    message satisfies typeof SYNCED;
    while (this.syncing.length > 0) {
      const { pid, answer } = this.syncing.shift()!;
      this.send(pid, answer);
    }
  }

  /** Starts the next sync, for all writes so far. */
  protected override onIdle(): void {
    if (this.syncing.length > 0 || this.waiting.length === 0) return;
    while (this.waiting.length > 0) {
      const writer = this.waiting.shift()!;
      this.syncing.push({ pid: writer.pid, answer: writer.waiting! });
      writer.waiting = null;
    }
    this.vm.disk.sync(this.onSynced);
  }
}
