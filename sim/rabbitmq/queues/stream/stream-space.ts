/** The bytes of the streams on a node: their segments on disk (DSK-8). Their messages take no memory (MEM-16). */
import type { AccountPart, HostResources } from '../../../world/erlang/resources.ts';
import type { UsageLine } from '../../../world/erlang/usage.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { StreamLog } from './stream-log.ts';

const EMPTY_STREAM_BYTES = 100_000;

export class StreamSpace implements AccountPart {
  private readonly files = new Map<StreamLog, UsageLine>();
  private readonly changed = new Set<StreamLog>();
  private readonly processes: UsageLine;
  private isRunning = true;

  constructor(private readonly account: HostResources) {
    this.processes = account.usage.memory.line({ kind: 'runtime' });
  }

  /** Counts the bytes of a log from now on. */
  static watch({ resources }: Vm, log: StreamLog): void {
    const space = resources?.part(StreamSpace);
    if (space === undefined || space.files.has(log)) return;
    const owner = { kind: 'queue', queue: log.queue, queue_type: 'stream' } as const;
    const line = space.account.usage.disk.line(owner, () => ({ retained: 'retention' }));
    space.files.set(log, line);
    const onChanged = (addedBytes: number): void => {
      space.changed.add(log);
      if (addedBytes > 0) space.account.received(addedBytes);
    };
    const onRemoved = (): void => {
      space.files.delete(log);
      line.set(0);
    };
    log.onChanged = onChanged;
    log.onRemoved = onRemoved;
  }

  refresh(): void {
    this.processes.set(this.isRunning ? this.files.size * EMPTY_STREAM_BYTES : 0);
    if (this.changed.size === 0) return;
    const { streamEntryBytes } = this.account.settings.footprint;
    for (const log of this.changed) this.files.get(log)?.set(log.bodyBytes + log.length * streamEntryBytes);
    this.changed.clear();
  }

  stopped(): void {
    this.isRunning = false;
  }

  boot(): void {
    this.isRunning = true;
  }
}
