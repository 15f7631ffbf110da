/**
 * Follows synchronisations of mirrors. One is over when the mirrors have the messages, not when the leader sent them.
 */
import type { Journal } from '../../../kernel/journal.ts';
import type { Network } from '../../../world/network/network.ts';
import {
  syncCancelled,
  syncFinished,
  syncStarted,
  syncSuspended,
  syncThrottled,
} from '../../../world/records/cluster.ts';
import type { Observation } from '../../../world/records/observation.ts';

export class SyncWatch {
  /** The leader that synchronises each queue, and since when. */
  private readonly open = new Map<string, { readonly leader: string; readonly fromUs: number }>();
  /** The queues whose leader pauses between batches, which leaves the links idle. */
  private readonly throttled = new Set<string>();

  constructor(
    journal: Journal,
    private readonly network: Network,
  ) {
    journal.on(syncStarted, ({ timeUs, queue, node }) =>
      this.open.set(journal.text(queue), { leader: journal.text(node), fromUs: timeUs }),
    );
    journal.on(syncThrottled, ({ queue }) => this.throttled.add(journal.text(queue)));
    for (const type of [syncStarted, syncSuspended, syncFinished])
      journal.on(type, ({ queue }) => this.throttled.delete(journal.text(queue)));
    journal.on(syncCancelled, ({ queue }) => this.open.delete(journal.text(queue)));
  }

  /** The synchronisations that are throttled, or have kept the link to a mirror busy within the last `withinUs`. */
  listProgressing(
    { seenBy }: Observation,
    withinUs: number,
  ): readonly { readonly queue: string; readonly fromUs: number }[] {
    const sinceUs = this.network.simulation.nowUs - withinUs;
    return [...this.open].flatMap(([queue, { leader, fromUs }]) => {
      const seen = seenBy[leader]?.[queue];
      if (seen?.type !== 'classic') return [];
      const behind = seen.mirrors.filter((mirror) => !seen.synchronised_mirrors.includes(mirror));
      if (behind.length === 0) this.open.delete(queue);
      const isBusy = behind.some((mirror) => {
        if (this.throttled.has(queue)) return true;
        const { backlogUs, saturations } = this.network.link(leader, mirror);
        return backlogUs > 0 || (saturations.at(-1)?.untilUs ?? -Infinity) > sinceUs;
      });
      return isBusy ? { queue, fromUs } : [];
    });
  }
}
