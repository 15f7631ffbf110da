/** The waits that no meter shows, and that only the search for stalls finds. */
import type { ClientWait } from '../../result/wait.ts';
import type { StallDraft } from './facts.ts';
import { isEndless } from './overdue.ts';

export function listStallWaits(stalls: readonly StallDraft[], endUs: number): readonly ClientWait[] {
  return stalls.flatMap((stall): readonly ClientWait[] => {
    const { kind, clients = [], queues = [], fromUs, untilUs, waits } = stall;
    const period = { clients, awaited: 'recovery', fromUs, untilUs: untilUs ?? endUs } as const;
    const forEachQueue = (wait: ClientWait): readonly ClientWait[] =>
      clients.length === 0 || queues.length === 0 ? [wait] : queues.map((queue) => ({ ...wait, queue }));
    if (isEndless(stall)) return forEachQueue({ ...period, end: 'never' });
    if (waits !== undefined) return waits.filter(({ awaited }) => awaited === 'reply');
    if (clients.length === 0) return [];
    if (untilUs === undefined) return [{ ...period, end: 'cut_short', isIdle: true }];
    const isOutage = kind === 'long_wait' || kind === 'not_published';
    return forEachQueue({ ...period, end: 'recovered', ...(!isOutage && { isIdle: true }) });
  });
}
