/** A test of alert rules: the answer, each failure with its alerts, and what could be tuned. */
import {
  aside,
  type Blocks,
  bullets,
  code,
  column,
  details,
  figure,
  firstScreen,
  flatten,
  only,
  paragraph,
  pointToMore,
  remark,
  section,
  table,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import { describeChoice, describeTried } from '../../output/document/tried-changes.ts';
import type { Document } from '../../output/document/document.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { formatCounted, formatMoment, formatSeconds } from '../../text/phrases.ts';
import { quoteShellWord } from '../../scenario/text/shell-words.ts';
import { type AlertsAnswer, describeFalseAlarms, describeIdleAlerts, type ImpactRow } from './answer.ts';
import { tabulateForClauses, type SettingRow, tabulateThresholds } from './other-settings.ts';

/** The short answer names this many alerts of a kind. */
const NAMED_MAX = 4;

export interface AlertsDocumentOptions {
  /** The names of the rule files. */
  readonly title: string;
  readonly rerun: string;
  readonly builtInRules: string;
  /** The file of the page. */
  readonly report?: string | null;
}

export function describeAlerts(found: AlertsAnswer, options: AlertsDocumentOptions): Document {
  const { title, rerun, builtInRules, report = null } = options;
  const { answer, tried, impacts, alerts, ownCount, outcome } = found;
  const { always, never, notModelled, failing } = describeIdleAlerts(found);
  const unnamed = never.length > NAMED_MAX ? `; see --details for ${never.length - NAMED_MAX} more` : '';
  const evaluated = outcome === 'unchecked' ? '' : ' Prometheus evaluated the rules on simulated samples.';
  const list = (heading: string, items: readonly string[]) =>
    details({ title: heading, summary: items[0] }, bullets(items));
  const tune = (heading: string, rows: readonly SettingRow[]) =>
    details(
      { title: `${heading}, tested on the same runs`, summary: 'time to detect versus false alarms' },
      rows.map((row) => describeSettings(row, alerts)),
    );
  return {
    title,
    subtitle: `simulated: ${formatCounted(tried.incidents.length, 'run')}, ${formatCounted(ownCount, 'alert')}`,
    rerun,
    footer: `Watership ${readPackageVersion()}.${evaluated} Nothing on this page was measured on a real cluster.`,
    blocks: flatten(
      firstScreen(
        describeAnswer(answer, {
          belowAdvice: only(TERMINAL, code(answer.do_this?.lines.map(({ text }) => text) ?? [])),
          more: [
            describeTried(answer.table),
            always !== '' && remark('Always firing', `Even on a healthy cluster: ${always}.`),
            never.length > 0 &&
              only(TERMINAL, remark('Never firing', `${never.slice(0, NAMED_MAX).join('; ')}${unnamed}.`)),
          ],
        }),
        aside(figure('scorecard')),
        figure('detections'),
        describeChoice(answer),
        pointToMore(report, rerun),
      ),
      details(
        { title: 'Alerts for each failure', summary: formatCounted(impacts.length, 'failure') },
        impacts.map((row, nth) => describeProblem(row, nth + 1, alerts)),
      ),
      list('False alarms', describeFalseAlarms(found)),
      list('Alerts that can never fire', never),
      list('Rules that fail in Prometheus', failing),
      list('Alerts that could not be checked', notModelled),
      tune('Other values of "for"', tabulateForClauses(found)),
      tune('Other thresholds', tabulateThresholds(found)),
      only(
        'page',
        details(
          { title: 'Built-in rules', summary: 'for failures that common rules miss' },
          code(builtInRules),
        ),
      ),
    ),
  };
}

function describeProblem(row: ImpactRow, number: number, alerts: AlertsAnswer['alerts']): Blocks {
  const { incident, impact, status, alerts: fired, others } = row;
  return section(
    { number, title: [incident.name, tint('muted', ` at ${formatMoment(impact.fromS)}`)] },
    paragraph(impact.sentence),
    status === 'undetected' && paragraph('No alert fires.'),
    status === 'unknown' && paragraph('Of the alerts that could be checked, none fires.'),
    {
      kind: 'timeline',
      events: [
        ...fired.map(({ alert, afterS }) => ({ time: formatSeconds(afterS), text: alerts[alert]!.name })),
        ...others.map(({ alert, afterS }) => ({
          time: formatSeconds(afterS),
          text: [tint('muted', `${alerts[alert]!.name} (built-in)`)],
        })),
      ],
    },
  );
}

function describeSettings({ alert, tried }: SettingRow, alerts: AlertsAnswer['alerts']): Blocks {
  const rows = tried.map(({ value, isWritten, isAlways, impacts, after, falseAlarms }) => {
    const detected =
      after === null
        ? 'detects nothing'
        : `detects ${formatCounted(impacts, 'failure')}, typically after ${formatSeconds(after)}`;
    const wrong = falseAlarms === 0 ? '' : `; false alarms in ${formatCounted(falseAlarms, 'run')}`;
    return [isWritten ? `${value} (as written)` : value, isAlways ? 'always firing' : detected + wrong];
  });
  return table([column('text', alerts[alert]!.name), column('text')], rows);
}

/** Advice for a machine without promtool. `folder` has the generated tests. */
export function describeMissingPromtool(folder: string): Blocks {
  return [
    paragraph(
      'promtool was not found, so the rules were not evaluated. It ships with Prometheus: apt install prometheus',
    ),
    paragraph(`The generated tests are in ${folder}. To run them elsewhere:`),
    code([`cd ${quoteShellWord(folder)} && for test in *.test.yml; do promtool test rules "$test"; done`]),
  ];
}
