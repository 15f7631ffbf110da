/** Records what happens to the connections, channels and consumers of a live cluster, for its page and for drills. */
import type { ClientGateway } from '../gateway/client-gateway.ts';
import type { LiveCluster } from '../live-cluster.ts';
import type { ClientEvent } from './live-state.ts';

/** The number of events that are kept, the latest. */
const KEPT_MAX = 1_000;

export class ClientWatch {
  /** The events in the order of time. */
  readonly events: ClientEvent[] = [];

  constructor({ broker }: LiveCluster) {
    broker.onConnectionEvent(({ timeUs, client, kind, ...details }) => {
      this.events.push({ time_s: timeUs / 1_000_000, client, event: kind, ...details });
      if (this.events.length > KEPT_MAX) this.events.shift();
    });
  }
}

/** The queues that a client consumes from over this connection. */
export function listConsumedQueues(connection: ClientGateway): readonly string[] {
  return [...new Set(connection.listConsumers().map(({ queue }) => queue))];
}
