/** The series of a run as CSV. The long format suits pivot tables, pandas and Grafana alike. */
import type { WatchedRun } from '../../adapters/events/watch-run.ts';
import { listStuckGroups } from '../../../output/report-data/format/result-lanes.ts';

/**
 * One row per point, in time order. `at` is in seconds. The lanes of the timeline have their own names, the broker's
 * metrics those of `result.messages`, and the `work` series count a message for each of its subscribers.
 */
export function formatSeriesCsv({ result, outcomes }: WatchedRun): string {
  const { lost, duplicated, redelivered, unconfirmed } = result.series;
  const { gone, circling, parked, refused, repeated } = result.work.series;
  const rows = Object.entries({
    ...outcomes.series,
    redelivered,
    confirmed_lost: lost,
    unconfirmed_lost: unconfirmed,
    duplicated,
    'work.gone': gone,
    'work.stuck': listStuckGroups(result).map(({ from, jobs }) => ({ at: from, count: jobs })),
    'work.circling': circling,
    'work.parked': parked,
    'work.refused': refused,
    'work.repeated': repeated,
  })
    .flatMap(([kind, points]) => points.map((point) => ({ kind, ...point })))
    .toSorted((a, b) => a.at - b.at)
    .map(({ kind, at, count }) => `${kind},${at},${count}\n`);
  return `series,at,count\n${rows.join('')}`;
}
