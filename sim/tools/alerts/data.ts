/** The answer of `watership alerts` as `--json` prints it. */
import type { AlertsAnswer } from './answer.ts';
import { tabulateForClauses, type SettingRow, tabulateThresholds } from './other-settings.ts';
import { listAlertFindings } from './findings.ts';
import { nameImpact } from './alertable-impacts.ts';

export function buildAlertsData(found: AlertsAnswer) {
  const { answer, tried, alerts, ownCount, impacts, failing, copies } = found;
  const isOwn = ({ alert }: { readonly alert: number }): boolean => alert < ownCount;
  const listAlertNames = (numbers: readonly number[]): readonly string[] => [
    ...new Set(numbers.filter((alert) => alert < ownCount).map((alert) => alerts[alert]!.name)),
  ];
  const delays = (fired: readonly { readonly alert: number; readonly afterS: number }[]) =>
    fired.map(({ alert, afterS }) => ({ name: alerts[alert]!.name, after: afterS }));
  const settings = ({ alert, tried: values }: SettingRow, key: 'for' | 'threshold') => ({
    name: alerts[alert]!.name,
    tried: values.map(({ value, impacts: detected, after, falseAlarms, isAlways }) => ({
      [key]: key === 'for' ? value : Number(value),
      harms: detected,
      after,
      false_alarms: falseAlarms,
      ...(isAlways && { always: true }),
    })),
  });
  return {
    answer,
    incidents: impacts.map(({ incident, impact, status, alerts: fired, others }) => ({
      scenario: incident.name,
      rabbitmq: incident.result.rabbitmq,
      harm: nameImpact(impact),
      sentence: impact.sentence,
      harm_at: impact.fromS,
      harm_until: impact.untilS,
      status,
      alerts: delays(fired),
      would_tell: delays(others),
    })),
    always: listAlertNames(tried.always),
    never: tried.never
      .filter(isOwn)
      .map(({ name, missing, replacedBy }) => ({ name, missing, replaced_by: replacedBy })),
    not_modelled: tried.notModelled
      .filter(isOwn)
      .map(({ name, missing, replacedBy }) => ({ name, missing, replaced_by: replacedBy })),
    failing: failing.map(({ rule, reason }) => ({ name: rule.name, reason })),
    other_for: tabulateForClauses(found).map((row) => settings(row, 'for')),
    ...(copies.length > 0 && {
      other_thresholds: tabulateThresholds(found).map((row) => settings(row, 'threshold')),
    }),
    false_alarms: tried.incidents
      .map(({ name, falseAlarms }) => ({ scenario: name, alerts: listAlertNames(falseAlarms) }))
      .filter(({ alerts: names }) => names.length > 0),
    findings: listAlertFindings(found),
  };
}
