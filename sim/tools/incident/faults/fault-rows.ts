/** Faults as data: rows of `chaos` with the times of the logs. */
import { formatIsoTime } from '../logs/calendar.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import type { InferredFault } from './fault.ts';

export type FaultRow = DataMap;

/**
 * The rows of a fault. Each has the verb of a scenario, and the moments `at`, `earliest`, `latest` and maybe `until` in
 * UTC. Several links that were cut alone are rows of their own.
 */
export function buildFaultRows(fault: InferredFault, short: (name: string) => string): readonly FaultRow[] {
  const { atMs, earliestMs, latestMs, untilMs, because, or } = fault;
  return toActions(fault, short).map((action) => ({
    at: formatIsoTime(atMs),
    ...(untilMs !== null && { until: formatIsoTime(untilMs) }),
    ...action,
    earliest: formatIsoTime(earliestMs),
    latest: formatIsoTime(latestMs),
    because,
    ...(or !== '' && { or }),
  }));
}

export function toActions(
  { kind, node, what, groups, links }: InferredFault,
  short: (name: string) => string,
): readonly FaultRow[] {
  const on = short(node);
  switch (kind) {
    case 'stop':
    case 'stop_app':
    case 'start_app':
      return [{ rabbitmqctl: kind, on }];
    case 'forget':
      return [{ rabbitmqctl: `forget_cluster_node ${what}`, on }];
    case 'start':
      return [{ start: on, ...(what !== '' && { to: what }) }];
    case 'partition':
      return [{ partition: groups.map((group) => group.map(short)) }];
    case 'cut':
    case 'cut_one_way':
    case 'reset':
      return links.map(({ pair }) => ({ [kind]: pair.map(short) }));
    case 'crash_queue':
      return [{ crash_queue: { queue: what, on } }];
    case 'kill':
    case 'power_off':
    case 'freeze':
    case 'fill_memory':
    case 'fill_disk':
      return [{ [kind]: on }];
  }
}
