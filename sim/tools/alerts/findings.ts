/** The result of testing alert rules as findings: one for each failure, and one for each rule that cannot help. */
import {
  createSkippedFinding,
  type Finding,
  type FindingLocation,
  rankFindings,
} from '../../analysis/result/finding.ts';
import { formatMoment, formatSeconds } from '../../text/phrases.ts';
import { type AlertsAnswer, type ImpactRow, PRINT_BUILT_IN_RULES } from './answer.ts';
import { describeFailure, describeGap, runCaveats } from './caveats.ts';
import type { PrometheusRule } from './rule-file.ts';
import { nameImpact } from './alertable-impacts.ts';

export function listAlertFindings(found: AlertsAnswer): readonly Finding[] {
  const { tried, alerts, ownCount, failing } = found;
  const isOwn = ({ alert }: { readonly alert: number }): boolean => alert < ownCount;
  const notChecked = (kind: string, rule: PrometheusRule, why: string): Finding =>
    createSkippedFinding(
      'alerts',
      kind,
      `Rule "${rule.name}" was not fully checked: ${why}.`,
      locateRule(rule),
    );
  return rankFindings([
    ...found.impacts.map((row) => toImpactFinding(row, alerts)),
    ...tried.never
      .filter(isOwn)
      .map((each) =>
        toRuleFinding('never_fires', alerts[each.alert]!, `can never fire: ${describeGap(each)}`),
      ),
    ...tried.always
      .filter((alert) => isOwn({ alert }))
      .map((alert) => toRuleFinding('always_fires', alerts[alert]!, 'fires even on a healthy cluster')),
    ...failing.map((each) => notChecked('evaluation_error', each.rule, describeFailure(each))),
    ...tried.notModelled
      .filter(isOwn)
      .map((each) => notChecked('not_modelled', alerts[each.alert]!, describeGap(each))),
    ...runCaveats(tried.incidents).map((caveat) => createSkippedFinding('alerts', 'not_evaluated', caveat)),
  ]);
}

const STATUSES = {
  detected: ['passed', 'is detected'],
  undetected: ['failed', 'goes undetected'],
  unknown: ['skipped', 'may go undetected'],
} as const;

function toImpactFinding(row: ImpactRow, alerts: readonly PrometheusRule[]): Finding {
  const { incident, impact, alerts: fired, others } = row;
  const [status, text] = STATUSES[row.status];
  const builtIn = status === 'passed' ? undefined : others[0];
  return {
    feature: 'alerts',
    kind: nameImpact(impact),
    status,
    severity: 'critical',
    message: `The failure at ${formatMoment(impact.fromS)} in scenario "${incident.name}" ${text}.`,
    location: fired[0] === undefined ? null : locateRule(alerts[fired[0].alert]!),
    hazard: null,
    evidence: [
      impact.sentence,
      ...fired.map(
        ({ alert, afterS }) => `Alert "${alerts[alert]!.name}" fires after ${formatSeconds(afterS)}.`,
      ),
    ],
    fix:
      builtIn === undefined
        ? null
        : {
            summary: `Add the built-in rule "${alerts[builtIn.alert]!.name}".`,
            lines: [PRINT_BUILT_IN_RULES],
            tested: true,
          },
  };
}

function toRuleFinding(kind: string, rule: PrometheusRule, problem: string): Finding {
  return {
    feature: 'alerts',
    kind,
    status: 'failed',
    severity: 'warning',
    message: `Alert "${rule.name}" ${problem}.`,
    location: locateRule(rule),
    hazard: null,
    evidence: [],
    fix: null,
  };
}

function locateRule({ place: { file, line, column } }: PrometheusRule): FindingLocation {
  return { file, line, column };
}
