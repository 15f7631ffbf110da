/**
 * Decides which alerts detect an impact. An alert counts if its condition became true after the impact began, it fires
 * long enough to page someone, and it does not resolve while the impact lasts.
 */
import { type AlertSeries, type Firing, listFirings, STEP_S, applyForClause } from './firing.ts';
import type { AlertableImpact } from './alertable-impacts.ts';

/** Alertmanager waits so long before its first message (`group_wait`). An alert that is over by then is never sent. */
const GROUP_WAIT_S = 30;
/** Rules look back up to five minutes, so a condition can become true this long after an impact has ended. */
const LATE_S = 300;

/** An alert that detects an impact. `alert` is the index of its rule. */
export interface FiredAlert {
  readonly alert: number;
  /** Seconds from the start of the impact until the alert fires. */
  readonly afterS: number;
  readonly labels: Readonly<Record<string, string>>;
}

/** The alerts that detect an impact, earliest first, one for each rule. */
export function findDetectingAlerts(
  impact: AlertableImpact,
  series: readonly AlertSeries[],
): readonly FiredAlert[] {
  const fired = series
    .filter(({ labels }) => isAboutQueue(impact, labels))
    .flatMap((each) =>
      listFirings(each)
        .filter((firing) => detects(impact, firing))
        .slice(0, 1)
        .map(({ firesS }) => ({
          alert: each.alert,
          afterS: Math.max(0, Math.round((firesS + (each.cadence?.offsetS ?? 0) - impact.fromS) * 10) / 10),
          labels: each.labels,
        })),
    )
    .toSorted((a, b) => a.afterS - b.afterS || a.alert - b.alert);
  return fired.filter((one, nth) => fired.findIndex(({ alert }) => alert === one.alert) === nth);
}

/** The alerts that would detect a lasting failure, if the run had not ended before their `for` was over. */
export function findPendingAlerts(
  impact: AlertableImpact,
  series: readonly AlertSeries[],
): readonly number[] {
  if (impact.untilS !== null) return [];
  return series
    .filter(({ labels }) => isAboutQueue(impact, labels))
    .filter((each) =>
      listFirings(applyForClause(each, 0)).some(
        (firing) => firing.untilS === null && detects(impact, firing),
      ),
    )
    .map(({ alert }) => alert);
}

/** True if the alert has no `queue` label, or names an affected queue. */
function isAboutQueue({ queues }: AlertableImpact, { queue }: AlertSeries['labels']): boolean {
  return (
    queue === undefined ||
    queues.length === 0 ||
    queues.some((name) => stripVhost(name) === stripVhost(queue))
  );
}

/** The name of a queue without its virtual host. */
export function stripVhost(queue: string): string {
  return queue.slice(queue.lastIndexOf('/') + 1);
}

function detects({ fromS, untilS }: AlertableImpact, { activeS, firesS, untilS: clearedS }: Firing): boolean {
  if (activeS < fromS - 1 || activeS > (untilS ?? Infinity) + LATE_S) return false;
  if (clearedS === null) return true;
  // An alert may resolve one evaluation before the impact ends.
  const mustLastS = untilS === null ? Infinity : untilS - 2 * STEP_S;
  return clearedS - firesS >= GROUP_WAIT_S && clearedS >= mustLastS;
}

/**
 * The alerts that fire without any impact. From `firstFaultS`, the time of the first fault, an alert may be an early
 * warning.
 */
export function findFalseAlarms(
  impacts: readonly AlertableImpact[],
  firstFaultS: number | null,
  series: readonly AlertSeries[],
): ReadonlySet<number> {
  const isQuiet = (atS: number): boolean =>
    (impacts.length === 0 || firstFaultS === null || atS < firstFaultS - 1) &&
    !impacts.some(({ fromS, untilS }) => atS >= fromS - 1 && atS <= (untilS ?? Infinity) + LATE_S);
  return new Set(
    series
      .filter((each) => listFirings(each).some(({ activeS }) => isQuiet(activeS)))
      .map(({ alert }) => alert),
  );
}
