/** The loss of a node's data directory: every queue on its disk is destroyed, whichever node led it (CLU-2, CLU-6). */
import type { Disk } from '../../../world/erlang/disk.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { copyDestroyed } from '../../../world/records/messages.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import type { DiskEnd } from '../../../world/records/circumstances.ts';
import { QueueIndex } from './queue-index.ts';

export function wipeQueues(disk: Disk, journal: Journal, { cluster, node, rule, because }: DiskEnd): void {
  const nodeName = journal.intern(node);
  const why = journal.intern('wiped');
  for (const queue of QueueIndex.queues(disk)) {
    const name = journal.intern(toQueueKey(cluster, queue));
    const role = journal.intern(QueueIndex.leftAs(disk, queue));
    for (const message of QueueIndex.content(disk, queue) ?? []) {
      journal.record(copyDestroyed, { message, queue: name, node: nodeName, role, why, rule, because });
    }
    QueueIndex.remove(disk, queue);
  }
}
