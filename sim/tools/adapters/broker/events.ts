/** The events that a caller can follow while a cluster runs: records of the journal, with names instead of numbers. */
import type { Journal } from '../../../kernel/journal.ts';
import { clientRefused } from '../../../world/records/applications.ts';
import {
  autohealWinner,
  channelClosed,
  connectionLost,
  connectionOpened,
  consumerCancelled,
  consumerStarted,
  nodeState,
  queuePromoted,
} from '../../../world/records/cluster.ts';
import {
  acked,
  delivered,
  published,
  rejectSent,
  routed,
  unroutable,
} from '../../../world/records/messages.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';

/** A change of the cluster. */
export type ClusterEvent = { readonly timeUs: number } & (
  | { readonly kind: 'step'; readonly text: string }
  | { readonly kind: 'node_state'; readonly node: string; readonly state: string }
  | { readonly kind: 'new_leader'; readonly node: string; readonly queue: string }
  /** Autoheal restarts the nodes of the losing side. */
  | { readonly kind: 'autoheal'; readonly losers: readonly string[] }
);

export function watchCluster(journal: Journal, history: History, emit: (event: ClusterEvent) => void): void {
  history.onStep((timeUs, _, text) => emit({ timeUs, kind: 'step', text }));
  journal.on(nodeState, ({ timeUs, node, state }) =>
    emit({ timeUs, kind: 'node_state', node: journal.text(node), state: journal.text(state) }),
  );
  journal.on(queuePromoted, ({ timeUs, node, queue }) =>
    emit({ timeUs, kind: 'new_leader', node: journal.text(node), queue: journal.text(queue) }),
  );
  journal.on(autohealWinner, ({ timeUs, losers }) =>
    emit({ timeUs, kind: 'autoheal', losers: journal.text(losers).split(' ') }),
  );
}

/** A change of a connection, channel or consumer of any client. */
export type ConnectionEvent = { readonly timeUs: number; readonly client: string } & (
  | { readonly kind: 'connection_opened' }
  | { readonly kind: 'connection_refused'; readonly text: string }
  | { readonly kind: 'connection_lost' | 'channel_closed'; readonly code: number; readonly text: string }
  | { readonly kind: 'consumer_started' | 'consumer_cancelled'; readonly queue: string }
);

export function watchConnections(journal: Journal, emit: (event: ConnectionEvent) => void): void {
  journal.on(connectionOpened, ({ timeUs, workload }) =>
    emit({ timeUs, client: journal.text(workload), kind: 'connection_opened' }),
  );
  journal.on(clientRefused, ({ timeUs, workload, text }) =>
    emit({ timeUs, client: journal.text(workload), kind: 'connection_refused', text: journal.text(text) }),
  );
  for (const [kind, record] of [
    ['connection_lost', connectionLost],
    ['channel_closed', channelClosed],
  ] as const)
    journal.on(record, ({ timeUs, workload, code, text }) =>
      emit({ timeUs, client: journal.text(workload), kind, code, text: journal.text(text) }),
    );
  journal.on(consumerStarted, ({ timeUs, workload, queue }) =>
    emit({ timeUs, client: journal.text(workload), kind: 'consumer_started', queue: journal.text(queue) }),
  );
  journal.on(consumerCancelled, ({ timeUs, workload, queue }) =>
    emit({ timeUs, client: journal.text(workload), kind: 'consumer_cancelled', queue: journal.text(queue) }),
  );
}

/** A step of the message `sequence` of `publisher`. `rejected`: without requeueing. */
export type TrafficEvent = { readonly publisher: string; readonly sequence: number } & (
  | { readonly kind: 'published' | 'unroutable' }
  | { readonly kind: 'routed' | 'delivered' | 'acked' | 'rejected' | 'requeued'; readonly queue: string }
);

export function watchTraffic(journal: Journal, emit: (event: TrafficEvent) => void): void {
  const readMessage = (record: Readonly<Record<'publisher' | 'sequence', number>>) => ({
    publisher: journal.text(record.publisher),
    sequence: record.sequence,
  });
  const readCopy = (record: Readonly<Record<'publisher' | 'sequence' | 'queue', number>>) => ({
    ...readMessage(record),
    queue: journal.text(record.queue),
  });
  journal.on(published, (record) => emit({ ...readMessage(record), kind: 'published' }));
  journal.on(unroutable, (record) => emit({ ...readMessage(record), kind: 'unroutable' }));
  journal.on(routed, (record) => emit({ ...readCopy(record), kind: 'routed' }));
  journal.on(delivered, (record) => emit({ ...readCopy(record), kind: 'delivered' }));
  journal.on(acked, (record) => emit({ ...readCopy(record), kind: 'acked' }));
  journal.on(rejectSent, (record) =>
    emit({ ...readCopy(record), kind: record.requeue ? 'requeued' : 'rejected' }),
  );
}
