/** Works out how each alert would have performed with a different `for` or threshold. */
import type { AlertsAnswer } from './answer.ts';
import { type AlertSeries, applyForClause } from './firing.ts';
import { findDetectingAlerts, findFalseAlarms } from './detection.ts';

/** The durations that are compared, as Prometheus writes them, in seconds. */
const DURATIONS = { '0s': 0, '1m': 60, '2m': 120, '5m': 300, '10m': 600, '15m': 900 } as const;

interface TriedSetting {
  /** The value of `for`, or the threshold. */
  readonly value: string;
  /** True for the value that the rule has. */
  readonly isWritten: boolean;
  /** True if the alert is on while nothing is wrong. */
  readonly isAlways: boolean;
  /** The number of failures that the alert detects. */
  readonly impacts: number;
  /** The median time to detect, in seconds; null if the alert detects nothing. */
  readonly after: number | null;
  /** The number of runs with a false alarm. */
  readonly falseAlarms: number;
}

export interface SettingRow {
  readonly alert: number;
  readonly tried: readonly TriedSetting[];
}

/**
 * A row for each of the user's alerts that detects anything. The recorded states show when its condition was true, so
 * no rule has to be evaluated again.
 */
export function tabulateForClauses(found: AlertsAnswer): readonly SettingRow[] {
  const { alerts, ownCount } = found;
  return selectImpacted(
    alerts.slice(0, ownCount).map((rule, alert) => ({
      alert,
      tried: Object.entries(DURATIONS).map(([value, seconds]) => ({
        value,
        isWritten: value === (rule.for ?? '0s'),
        ...measureEffect(found, alert, (series) => applyForClause(series, seconds)),
      })),
    })),
  );
}

/** A row for each of the user's alerts that detects anything with one of the tested thresholds. */
export function tabulateThresholds(found: AlertsAnswer): readonly SettingRow[] {
  const { alerts, copies } = found;
  return selectImpacted(
    [...new Set(copies.map(({ alert }) => alert))].map((alert) => ({
      alert,
      tried: copies.flatMap((copy, nth) =>
        copy.alert === alert
          ? {
              value: String(copy.threshold),
              isWritten: copy.isWritten,
              ...measureEffect(found, alerts.length + nth, (series) => series),
            }
          : [],
      ),
    })),
  );
}

function selectImpacted(rows: readonly SettingRow[]): readonly SettingRow[] {
  return rows.filter(({ tried }) => tried.some(({ impacts }) => impacts > 0));
}

type SettingEffect = Omit<TriedSetting, 'value' | 'isWritten'>;

/** How an alert performs after `changed` is applied to its states. */
function measureEffect(
  { tried }: AlertsAnswer,
  alert: number,
  changed: (series: AlertSeries) => AlertSeries,
): SettingEffect {
  const runs = tried.incidents.map(({ impacts, stepS, series }) => {
    const own = series.filter((each) => each.alert === alert).map(changed);
    const all = impacts.map(({ impact }) => impact);
    return {
      after: all.flatMap((impact) => findDetectingAlerts(impact, own).map(({ afterS }) => afterS)),
      isFalse: findFalseAlarms(all, stepS, own).size > 0,
    };
  });
  const after = runs.flatMap((run) => run.after).toSorted((a, b) => a - b);
  return {
    isAlways: tried.always.includes(alert),
    impacts: after.length,
    after: after[Math.floor((after.length - 1) / 2)] ?? null,
    falseAlarms: runs.filter(({ isFalse }) => isFalse).length,
  };
}
