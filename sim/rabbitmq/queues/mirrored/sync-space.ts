/** The memory of the batches with which mirrors are synchronised (MEM-17). */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { AccountPart, HostResources } from '../../../world/erlang/resources.ts';
import type { UsageLine } from '../../../world/erlang/usage.ts';
import type { Vm } from '../../../world/erlang/vm.ts';

/** The measured memory, in sizes of a batch. */
const COPIES = { leader: 1.5, mirror: 2.1 };
/** The measured time until the memory of a batch is returned. */
const BATCH_US = 3_000_000;

export class SyncSpace implements AccountPart {
  private readonly batches = new Map<string, { readonly line: UsageLine; untilUs: number }>();

  constructor(private readonly account: HostResources) {}

  static countBatch({ resources }: Vm, queue: string, role: keyof typeof COPIES, bytes: number): void {
    if (resources === undefined) return;
    const batch = getOrInsert(resources.part(SyncSpace).batches, queue, () => ({
      line: resources.usage.memory.line({ kind: 'mirror_sync', queue, queue_type: 'classic' }, () => ({
        retained: 'mirror_sync',
      })),
      untilUs: 0,
    }));
    batch.line.set(Math.max(batch.line.bytes, COPIES[role] * bytes));
    batch.untilUs = resources.simulation.nowUs + BATCH_US;
  }

  refresh(): void {
    this.release(this.account.simulation.nowUs);
  }

  stopped(): void {
    this.release(Infinity);
  }

  private release(nowUs: number): void {
    for (const [queue, { line, untilUs }] of this.batches) {
      if (untilUs > nowUs) continue;
      line.set(0);
      this.batches.delete(queue);
    }
  }
}
