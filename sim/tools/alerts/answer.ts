/** The answer of `watership alerts`: undetected failures, ineffective alerts, and rules to add. */
import type { Advice, AdviceLine, ToolAnswer, AnswerRow, AnswerTable } from '../../analysis/result/answer.ts';
import { collectAssumed } from '../../output/words/assumed.ts';
import { measureLongestWait } from '../../analysis/result/waits.ts';
import { listWaitCauses, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import { formatCounted, formatMoment, formatNounWithNames, formatSeconds, list } from '../../text/phrases.ts';
import {
  listFailureCaveats,
  describeFailure,
  describeGap,
  listPendingCaveats,
  runCaveats,
  listUnjudgedCaveats,
} from './caveats.ts';
import { type AlertableImpact, ALERTABLE_STALL_S } from './alertable-impacts.ts';
import { type FiredAlert, findPendingAlerts } from './detection.ts';
import type { PrometheusRule } from './rule-file.ts';
import type { ThresholdCopy } from './thresholds.ts';
import type { FailedRule, TriedIncident, TriedRules } from './tried-rules.ts';
import { nameVerdict } from '../review/verdict-kind.ts';

/** A failure, with the user's `alerts` that detect it and the `others` among the built-in rules that would. */
export interface ImpactRow {
  readonly incident: TriedIncident;
  readonly impact: AlertableImpact;
  readonly alerts: readonly FiredAlert[];
  readonly others: readonly FiredAlert[];
  /** If no alert fired: the user's alerts that were still pending when the run ended. */
  readonly pending: readonly number[];
  /** `unknown`: no alert fired, but one that could not be checked might have. */
  readonly status: 'detected' | 'undetected' | 'unknown';
}

export interface AlertsAnswer {
  readonly answer: ToolAnswer;
  readonly tried: TriedRules;
  /** All alerts by their numbers. The first `ownCount` are those of the user. */
  readonly alerts: readonly PrometheusRule[];
  readonly ownCount: number;
  readonly impacts: readonly ImpactRow[];
  /** `unchecked`: promtool evaluated nothing. `unproven`: a failure has no alert, or none that could be checked. */
  readonly outcome: 'passed' | 'unproven' | 'unchecked';
  /** The user's rules that promtool could not evaluate in at least one run. */
  readonly failing: readonly FailedRule[];
  /** Alerts with other thresholds. Their numbers follow those of `alerts`. Empty if they were not tried. */
  readonly copies: readonly ThresholdCopy[];
}

interface TriedAlerts {
  readonly alerts: readonly PrometheusRule[];
  readonly copies: readonly ThresholdCopy[];
  /** The user's alerts and recording rules. */
  readonly ownRules: readonly PrometheusRule[];
  /** What was guessed about the user's Prometheus and cluster, in a sentence each. */
  readonly guesses: readonly string[];
  /** What the bundled rules need in order to work in the user's Prometheus, in a sentence each. */
  readonly prerequisites: readonly string[];
}

export function buildAlertsAnswer(
  tried: TriedRules,
  { alerts, copies, ownRules, guesses, prerequisites }: TriedAlerts,
): AlertsAnswer {
  const ownCount = ownRules.filter(({ kind }) => kind === 'alert').length;
  const isOwn = ({ alert }: { readonly alert: number }): boolean => alert < ownCount;
  const unjudged = tried.notModelled.filter(isOwn);
  const failures = tried.incidents.flatMap(({ failed }) => failed);
  const failing = ownRules.flatMap((own) => failures.find(({ rule }) => rule === own) ?? []);
  const impacts = tried.incidents.flatMap((incident) => {
    const isComplete =
      unjudged.length === 0 &&
      incident.error === null &&
      incident.result.verdict !== 'unknown' &&
      incident.failed.every((each) => each.alerts.every((alert) => alert >= ownCount));
    return incident.impacts.map(({ impact, alerts: fired }): ImpactRow => {
      const pending = fired.some(isOwn) ? [] : findPendingAlerts(impact, incident.series.filter(isOwn));
      const without = isComplete && pending.length === 0 ? 'undetected' : 'unknown';
      return {
        incident,
        impact,
        alerts: fired.filter(isOwn),
        others: fired.filter((each) => !isOwn(each) && each.alert < alerts.length),
        pending,
        status: fired.some(isOwn) ? 'detected' : without,
      };
    });
  });
  const isEvaluated = tried.incidents.some(({ error }) => error === null);
  const unchecked = new Set([
    ...unjudged.filter(({ isPartial }) => !isPartial).map(({ alert }) => alert),
    ...failing.flatMap((each) => each.alerts).filter((alert) => alert < ownCount),
  ]);
  const open = isEvaluated
    ? [
        ...impacts.filter(({ status }) => status === 'undetected'),
        ...impacts.filter(({ status }) => status === 'unknown'),
      ]
    : [];
  const getAlertName = ({ alert }: FiredAlert): string => alerts[alert]!.name;
  const head = isEvaluated
    ? chooseHeadline(tried.incidents, impacts, open, unchecked.size < ownCount)
    : NOT_TRIED;
  const outcome = PASSING.has(head.kind) ? 'passed' : 'unproven';
  return {
    answer: {
      ...head,
      ...collectAssumed(tried.incidents.map(({ result }) => result.answer)),
      do_this: addCorrections(buildAdvice(open, getAlertName, prerequisites), [
        ...new Set(tried.never.filter(isOwn).map(({ name }) => name)),
      ]),
      ...(isEvaluated && impacts.length > 0 && { table: buildTable(impacts, getAlertName) }),
      caveats: [
        ...runCaveats(tried.incidents),
        ...listFailureCaveats(failing),
        ...listUnjudgedCaveats(unjudged, ownCount),
        ...listPendingCaveats(impacts.flatMap(({ pending }) => pending.map((alert) => alerts[alert]!.name))),
        ...guesses,
      ],
    },
    tried,
    alerts,
    ownCount,
    impacts,
    outcome: isEvaluated ? outcome : 'unchecked',
    failing,
    copies,
  };
}

export const PRINT_BUILT_IN_RULES: AdviceLine = {
  place: 'here',
  text: 'npx watership alerts --rules > watership-rules.yml',
};

/** The advice names up to this many rules. */
const NAMED_MAX = 3;

type AlertsVerdict = 'detected' | 'no_impact' | 'not_tested' | 'undetected' | 'inconclusive' | 'not_checked';
type AlertsHeadline = ReturnType<typeof buildHeadline>;

const PASSING: ReadonlySet<AlertsVerdict> = new Set(['detected', 'no_impact']);

function buildHeadline(kind: AlertsVerdict, gravity: ToolAnswer['gravity'], sentence: string, why = '') {
  return { ...nameVerdict(kind), gravity, sentence, why };
}

const NOT_TRIED = buildHeadline('not_checked', 'unsure', 'The rules were not evaluated.');

/** `open` has the failures without an alert, the certain ones first. */
function chooseHeadline(
  runs: readonly TriedIncident[],
  impacts: readonly ImpactRow[],
  open: readonly ImpactRow[],
  isAnyChecked: boolean,
): AlertsHeadline {
  const undetected = open.filter(({ status }) => status === 'undetected').length;
  const why = open.length === 0 ? '' : describeUndetected(open[0]!);
  if (undetected > 0) {
    const sentence =
      impacts.length === 1
        ? 'No alert fires for this failure.'
        : `No alert fires for ${undetected} of ${impacts.length} failures.`;
    const more =
      open.length > undetected ? ` Another ${open.length - undetected} could not be fully checked.` : '';
    return buildHeadline('undetected', 'bad', sentence + more, why);
  }
  const unsure = (sentence: string): AlertsHeadline => buildHeadline('inconclusive', 'unsure', sentence, why);
  if (!isAnyChecked && open.length === impacts.length) return unsure('None of your alerts could be checked.');
  if (open.length > 0) {
    const which = impacts.length === 1 ? 'this failure' : `${open.length} of ${impacts.length} failures`;
    return unsure(`Of the alerts that could be checked, none fires for ${which}.`);
  }
  if (runs.some(({ result }) => result.verdict === 'unknown'))
    return unsure('Some runs hit a limit before they finished.');
  if (impacts.length === 0) return describeUntested(runs);
  const lastS = Math.max(...impacts.map(({ alerts }) => alerts[0]!.afterS));
  const all = impacts.length === 1 ? 'this failure' : `each of the ${impacts.length} failures`;
  return buildHeadline('detected', 'good', `An alert fires for ${all} within ${formatSeconds(lastS)}.`);
}

/** For runs in which nothing needs an alert. That tests no rule, but does not mean that nothing happened. */
function describeUntested(runs: readonly TriedIncident[]): AlertsHeadline {
  // A wait that is too short for a stall goes unmentioned.
  const measureWaitS = ({ result }: TriedIncident): number =>
    listWaitCauses(result).every(lastsToEnd) ? 0 : measureLongestWait(result);
  const [worst] = runs
    .filter(({ result }) => result.headline.problem.kind !== 'none')
    .toSorted((a, b) => measureWaitS(b) - measureWaitS(a));
  if (worst === undefined)
    return buildHeadline(
      'no_impact',
      'good',
      'These runs lose no message and stall no client, so no alert needs to fire.',
    );
  const waitS = measureWaitS(worst);
  const sentence =
    waitS > 0 && waitS < ALERTABLE_STALL_S
      ? `Clients waited up to ${formatSeconds(waitS)}, which is too short to test a rule. Make the fault last longer than ${formatSeconds(ALERTABLE_STALL_S)}, and than the "for" of your alerts.`
      : 'These runs affect messages or clients, but not in a way that needs an alert, so they test no rule.';
  const why = `Scenario "${worst.name}": ${worst.result.answer.sentence}`;
  return buildHeadline('not_tested', 'unsure', sentence, why);
}

function describeUndetected({ incident, impact, status }: ImpactRow): string {
  if (status === 'unknown') return `Scenario "${incident.name}" may go undetected. ${impact.sentence}`;
  return `Scenario "${incident.name}" goes undetected. ${impact.sentence}`;
}

/** The fewest built-in rules that detect the most undetected failures. */
function buildAdvice(
  undetected: readonly ImpactRow[],
  formatName: (alert: FiredAlert) => string,
  prerequisites: readonly string[],
): Advice | null {
  const chosen: string[] = [];
  let left = undetected.filter(({ others }) => others.length > 0);
  const fired = left.length;
  while (left.length > 0) {
    const names = left.flatMap(({ others }) => others.map(formatName));
    const countName = (name: string): number => names.filter((each) => each === name).length;
    const best = [...new Set(names)].toSorted((a, b) => countName(b) - countName(a))[0]!;
    chosen.push(best);
    left = left.filter(({ others }) => !others.some((each) => formatName(each) === best));
  }
  if (chosen.length === 0) return null;
  const all = fired === undetected.length;
  return {
    sentence: `Add ${chosen.length > NAMED_MAX ? `${chosen.length} of the built-in rules` : `the built-in ${formatNounWithNames('rule', chosen)}`}.`,
    gain:
      undetected.length === 1
        ? 'It detects this failure.'
        : `That detects ${all ? `all ${fired}` : `${fired} of these ${undetected.length}`} failures.`,
    price: prerequisites.join(' '),
    lines: [PRINT_BUILT_IN_RULES],
    command: '',
  };
}

/** Adds that some alerts need another metric. `wrong`: the alerts that can never fire. */
function addCorrections(advice: Advice | null, wrong: readonly string[]): Advice | null {
  if (wrong.length === 0) return advice;
  const sentence = `Fix ${formatNounWithNames('alert', wrong)}, which can never fire.`;
  if (advice === null) return { sentence, gain: '', price: '', lines: [], command: '' };
  return { ...advice, gain: `${advice.gain} ${sentence}` };
}

function buildTable(impacts: readonly ImpactRow[], formatName: (alert: FiredAlert) => string): AnswerTable {
  const undetectedFirst = impacts.toSorted(
    (a, b) => Number(a.alerts.length > 0) - Number(b.alerts.length > 0),
  );
  return {
    title: 'Failure',
    columns: ['starts', 'detected after', 'first alert'],
    rows: undetectedFirst.map(({ incident, impact, status, alerts: [first] }): AnswerRow => {
      const clock = { value: impact.fromS, text: formatMoment(impact.fromS), mark: 'none' } as const;
      return {
        name: incident.name,
        cells:
          first === undefined
            ? [
                clock,
                status === 'unknown'
                  ? { value: null, text: 'unknown', mark: 'none' }
                  : { value: null, text: 'never', mark: 'lost' },
                { value: null, text: status === 'unknown' ? 'unknown' : 'none', mark: 'none' },
              ]
            : [
                clock,
                { value: first.afterS, text: formatSeconds(first.afterS), mark: 'none' },
                { value: null, text: formatName(first), mark: 'none' },
              ],
        role: 'other',
        remark: '',
        set: [],
      };
    }),
  };
}

/** The user's alerts that are ineffective or could not be checked, each with its reason. */
export function describeIdleAlerts({ tried, alerts, ownCount, failing }: AlertsAnswer): {
  readonly always: string;
  readonly never: readonly string[];
  readonly notModelled: readonly string[];
  readonly failing: readonly string[];
} {
  const isOwn = (alert: number): boolean => alert < ownCount;
  return {
    always: list([...new Set(tried.always.filter(isOwn).map((alert) => alerts[alert]!.name))]),
    never: tried.never
      .filter(({ alert }) => isOwn(alert))
      .map((each) => `${each.name}: ${describeGap(each)}`),
    notModelled: tried.notModelled
      .filter(({ alert }) => isOwn(alert))
      .map((each) => `${each.name}: ${describeGap(each)}`),
    failing: failing.map(
      (each) => `${each.rule.name} (line ${each.rule.place.line}): ${describeFailure(each)}`,
    ),
  };
}

export function describeFalseAlarms({ tried, alerts, ownCount }: AlertsAnswer): readonly string[] {
  const counts = new Map<string, number>();
  for (const { falseAlarms } of tried.incidents)
    for (const alert of falseAlarms)
      if (alert < ownCount) counts.set(alerts[alert]!.name, (counts.get(alerts[alert]!.name) ?? 0) + 1);
  return [...counts]
    .toSorted(([, a], [, b]) => b - a)
    .map(([name, count]) => `${name} in ${formatCounted(count, 'run')}`);
}
