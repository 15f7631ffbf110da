/** The event log of a live cluster, newest first: steps, node failures and recoveries, new leaders, and losses. */
import type { BrokerCluster } from '../../adapters/broker/broker-cluster.ts';
import { formatCounted, quote } from '../../../text/phrases.ts';
import { SECOND_US } from '../../../time.ts';
import type { LiveTimelineEntry } from './live-state.ts';

const LINES_MAX = 50;

const BEGINS: Readonly<Record<string, string>> = {
  paused: 'pauses and closes its client connections',
  stopped: 'stops',
  down: 'is down',
  frozen: 'stops responding',
  booting: 'starts',
  running: 'is back up',
};

export class LiveKeyEvents {
  readonly lines: LiveTimelineEntry[] = [];
  private lost = 0;
  /** Queues that one node began to lead together, which the newest line reports. */
  private taken: { readonly node: string; readonly atUs: number; queues: number } | null = null;

  constructor(broker: BrokerCluster) {
    broker.onClusterEvent((event) => {
      const { timeUs } = event;
      switch (event.kind) {
        case 'step':
          return this.add(timeUs, event.text);
        case 'node_state':
          return this.add(timeUs, `${event.node} ${BEGINS[event.state] ?? event.state}`);
        case 'new_leader':
          return this.notifyLeader(timeUs, event.node, event.queue);
        case 'autoheal': {
          const text = `Autoheal restarts ${event.losers.join(' and ')} and discards that side of the partition`;
          return this.add(timeUs, text, { deletes: true });
        }
      }
    });
  }

  /** Adds a line if the number of lost messages has grown. */
  count(timeUs: number, lost: number): void {
    if (lost > this.lost)
      this.add(timeUs, `${formatCounted(lost - this.lost, 'confirmed message')} lost`, { isLoss: true });
    this.lost = lost;
  }

  private add(
    timeUs: number,
    text: string,
    { isLoss = false, deletes = false }: Partial<Pick<LiveTimelineEntry, 'isLoss' | 'deletes'>> = {},
  ): void {
    if (text === '') return;
    this.taken = null;
    this.lines.unshift({ time_s: timeUs / SECOND_US, text, isLoss, deletes });
    this.lines.length = Math.min(this.lines.length, LINES_MAX);
  }

  private notifyLeader(timeUs: number, node: string, queue: string): void {
    const { taken } = this;
    if (taken === null || taken.node !== node || timeUs - taken.atUs > SECOND_US) {
      this.add(timeUs, `${node} becomes leader of ${quote(queue)}`);
      this.taken = { node, atUs: timeUs, queues: 1 };
      return;
    }
    taken.queues += 1;
    this.lines[0] = {
      ...this.lines[0]!,
      text: `${node} becomes leader of ${formatCounted(taken.queues, 'queue')}`,
    };
  }
}
