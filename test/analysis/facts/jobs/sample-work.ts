import type { MessageMetrics } from '../../../../sim/analysis/result/result.ts';
import type { Work } from '../../../../sim/analysis/result/work.ts';
import { createCounts } from '../../../../sim/analysis/facts/jobs/job-ledger.ts';

/** The work of a run without jobs, for tests that build a result by hand. */
export const NO_WORK: Work = {
  ...createCounts(),
  by_consumer: {},
  groups: [],
  acknowledged_early: 0,
  time_to_drain: 0,
  series: { gone: [], gone_published: [], parked: [], circling: [], refused: [], repeated: [] },
};

/** The work that fits the message metrics of a made-up run, in which one consumer reads one queue. */
export function inventWork(messages: MessageMetrics): Work {
  const endings = [
    ['gone', 'lost', messages.confirmed_lost, true],
    ['gone', 'lost', messages.unconfirmed_lost, false],
    ['gone', 'rejected', messages.rejected, true],
    ['processed_repeatedly', 'processed', messages.duplicated, true],
  ] as const;
  const about = {
    poison: false,
    queue: 'orders',
    consumers: [],
    publishers: ['shop'],
    first: 'shop-1',
    from: 10,
  };
  const groups = endings
    .filter(([, , jobs]) => jobs > 0)
    .map(([state, reason, jobs, confirmed]) => ({
      ...about,
      state,
      reason,
      jobs,
      messages: jobs,
      confirmed,
    }));
  const gone = messages.confirmed_lost + messages.unconfirmed_lost + messages.rejected;
  const once = Math.max(0, messages.published - gone - messages.duplicated);
  const counts = { gone, processed_once: once, processed_repeatedly: messages.duplicated };
  const atTen = (count: number) => (count === 0 ? [] : [{ at: 10, count }]);
  const series = { ...NO_WORK.series, gone: atTen(gone), repeated: atTen(messages.duplicated) };
  return { ...NO_WORK, ...counts, total: gone + once + messages.duplicated, groups, series };
}
