/** What the clients of a scenario do and see. The events are the same on simulated and on real brokers. */
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { connectionLost } from '../../../world/records/cluster.ts';
import * as records from '../../../world/records/messages.ts';
import { CHANNEL_LOSS_WAITS, waitBegan } from '../../../world/records/reasons.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import { formatMessageId, type MessageNumbers } from './message-id.ts';

/** An operation of a client, or the broker's answer to it. `client` is a name such as `shop.2`. */
export type WorkloadEvent = { readonly timeUs: number } & (
  | ({ readonly client: string; readonly message: ClientMessage } & MessageOperation)
  /** `publish_skipped`: a publisher had no open channel at its turn. */
  | { readonly kind: 'publish_skipped' | 'connection_lost' | 'channel_lost'; readonly client: string }
  /** The drain at the end of the run has taken a message out of a queue. */
  | { readonly kind: 'drained'; readonly message: ClientMessage; readonly queue: string }
);

type MessageOperation =
  | { readonly kind: 'published' | 'confirmed' | 'nacked' | 'returned' | 'rolled_back' }
  | {
      readonly kind: 'delivered';
      readonly queue: string;
      readonly node: string;
      readonly isRedelivered: boolean;
    }
  /** `dropped`: the consumer did not process a delivery, because it took it for a duplicate or lost it. */
  | { readonly kind: 'acked' | 'dropped'; readonly queue: string };

/** A message keeps its id, such as `shop-17`, when it is published again. */
export interface ClientMessage {
  readonly id: string;
  readonly publisher: string;
  readonly sequence: number;
}

export function watchWorkloads(journal: Journal, listener: (event: WorkloadEvent) => void): void {
  const text = (id: number): string => journal.text(id);
  const readMessage = (numbers: MessageNumbers): ClientMessage => ({
    id: formatMessageId(journal, numbers),
    publisher: text(numbers.publisher),
    sequence: numbers.sequence,
  });
  const on = <Fields extends HeardRecord<'workload message'>>(
    type: RecordType<Fields>,
    read: (record: Fields) => MessageOperation,
  ): void =>
    journal.on(type, (record) =>
      listener({
        timeUs: record.timeUs,
        client: text(record.workload),
        message: readMessage(record),
        ...read(record),
      }),
    );

  on(records.published, () => ({ kind: 'published' }));
  on(records.confirmed, () => ({ kind: 'confirmed' }));
  on(records.nacked, () => ({ kind: 'nacked' }));
  on(records.returned, () => ({ kind: 'returned' }));
  on(records.rolledBack, () => ({ kind: 'rolled_back' }));
  on(records.delivered, ({ queue, node, redelivered }) => ({
    kind: 'delivered',
    queue: text(queue),
    node: text(node),
    isRedelivered: redelivered,
  }));
  on(records.acked, ({ queue }) => ({ kind: 'acked', queue: text(queue) }));
  for (const type of [records.deduplicated, records.skipped, records.forgotten])
    on(type, ({ queue }) => ({ kind: 'dropped', queue: text(queue) }));
  journal.on(records.publishSkipped, ({ timeUs, workload }) =>
    listener({ timeUs, kind: 'publish_skipped', client: text(workload) }),
  );
  journal.on(connectionLost, ({ timeUs, client }) =>
    listener({ timeUs, kind: 'connection_lost', client: text(client) }),
  );
  journal.on(waitBegan, ({ timeUs, subject, kind }) => {
    if (CHANNEL_LOSS_WAITS.has(text(kind))) listener({ timeUs, kind: 'channel_lost', client: text(subject) });
  });
  journal.on(records.drained, (record) =>
    listener({
      timeUs: record.timeUs,
      kind: 'drained',
      message: readMessage(record),
      queue: text(record.queue),
    }),
  );
}
