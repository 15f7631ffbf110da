/** Where readers of streams resumed, and which channels a stream has forgotten. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { consumerStarted, listenerDropped } from '../../../world/records/cluster.ts';
import type { LoggedRecord, RecordLog } from './record-log.ts';
import type { QueueLookup } from './queue-history.ts';

interface StreamSubscription {
  readonly timeUs: number;
  /** The number of earlier subscriptions of the workload's clients to the stream. */
  readonly earlier: number;
}

interface ChannelDrop {
  /** The node of the channel. */
  readonly node: string;
  readonly drop: LoggedRecord;
}

export class StreamSubscriptions {
  private readonly latest = new Map<string, Map<string, StreamSubscription>>();
  private readonly drops = new Map<string, Map<string, LoggedRecord>>();
  private readonly dropsByHost = new Map<string, Map<string, ChannelDrop>>();

  constructor(journal: Journal, records: RecordLog, queues: Pick<QueueLookup, 'find'>) {
    journal.on(consumerStarted, ({ timeUs, workload, queue }) => {
      if (queues.find(journal.text(queue))?.type !== 'stream') return;
      const queueSubscriptions = getOrInsert(
        this.latest,
        journal.text(queue),
        () => new Map<string, StreamSubscription>(),
      );
      const name = journal.text(workload);
      queueSubscriptions.set(name, { timeUs, earlier: (queueSubscriptions.get(name)?.earlier ?? -1) + 1 });
    });
    journal.on(listenerDropped, ({ number, queue, node, host }) => {
      const drop = records.get(number)!;
      const queueDrops = getOrInsert(this.drops, journal.text(queue), () => new Map<string, LoggedRecord>());
      queueDrops.set(journal.text(node), drop);
      const byHost = getOrInsert(this.dropsByHost, journal.text(queue), () => new Map<string, ChannelDrop>());
      byHost.set(journal.text(host), { node: journal.text(node), drop });
    });
  }

  findLatest(stream: string, workload: string): StreamSubscription | undefined {
    return this.latest.get(stream)?.get(workload);
  }

  /** The last record in which the stream forgot a channel on this node. */
  findDrop(stream: string, node: string): LoggedRecord | undefined {
    return this.drops.get(stream)?.get(node);
  }

  /** Finds the last channel of a client on this host that the stream forgot. */
  findDropOfHost(stream: string, host: string): ChannelDrop | undefined {
    return this.dropsByHost.get(stream)?.get(host);
  }
}
