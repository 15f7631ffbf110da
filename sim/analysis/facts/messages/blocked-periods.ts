/**
 * Measures how long alarms block connections. A publisher without confirms has no other metric that shows this wait.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { connectionBlocked, connectionLost, connectionUnblocked } from '../../../world/records/cluster.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { GapSpan } from './gap-meter.ts';

export class BlockedPeriods {
  /** The start of each lasting block, by interned client name. */
  private readonly sinceUs = new Map<number, number>();
  private readonly ended: (GapSpan & { readonly client: number })[] = [];

  constructor(private readonly journal: Journal) {
    const end = ({ timeUs, workload }: { timeUs: number; workload: number }): void => {
      const fromUs = this.sinceUs.get(workload);
      if (fromUs !== undefined) this.ended.push({ client: workload, fromUs, untilUs: timeUs });
      this.sinceUs.delete(workload);
    };
    journal.on(connectionBlocked, ({ timeUs, workload }) => {
      if (!this.sinceUs.has(workload)) this.sinceUs.set(workload, timeUs);
    });
    journal.on(connectionUnblocked, end);
    journal.on(connectionLost, end);
  }

  /** The blocks before `endUs`. */
  list(endUs: number): readonly ClientWait[] {
    const lasting = [...this.sinceUs].map(([client, fromUs]) => ({ client, fromUs, untilUs: endUs }));
    return [...this.ended, ...lasting]
      .filter(({ fromUs }) => fromUs < endUs)
      .map(({ client, fromUs, untilUs }) => ({
        clients: [this.journal.text(client)],
        awaited: 'unblock',
        fromUs,
        untilUs: Math.min(untilUs, endUs),
        end: untilUs < endUs ? 'recovered' : 'cut_short',
      }));
  }
}
