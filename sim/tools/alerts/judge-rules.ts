/**
 * Judges rules without an evaluation: alerts that can never fire in a version, and alerts that the simulator cannot
 * judge.
 */
import type { Labels } from '../../engine/metrics/sample.ts';
import { formatSeconds } from '../../text/phrases.ts';
import { isOfKbudde, isWrittenForKbudde } from './metric-names.ts';
import { type MetricLookup, type Missing, MetricNeeds } from './needs.ts';
import { listSelectors } from './promql.ts';
import { createDependencyLookup } from './recording-rules.ts';
import type { PrometheusRule } from './rule-file.ts';
import { type SeenNames, findUnmetLabel, findUnmetName } from './targets.ts';
import { createLookBack, findShortWindow } from './windows.ts';

/**
 * Why an alert has no verdict. `version`: this version lacks the metric. `metric`: it is not modelled. `exporter`: it
 * comes from kbudde's exporter. `assumed`: its values are made up. `absent`: no run produced it. `label`: no series
 * matches a selector. `window`: a range is too short, or the rule looks too far back.
 */
export type AlertGap = 'version' | 'metric' | 'exporter' | 'assumed' | 'absent' | 'label' | 'window';

/** An alert that the runs cannot try, or only in part. */
export interface Unjudged {
  readonly alert: number;
  readonly name: string;
  readonly gap: AlertGap;
  /** The missing thing: a metric, a label, a queue, or two scrapes in a window. */
  readonly missing: string;
  /** The metric that took its place; null if there is none. */
  readonly replacedBy: string | null;
  /** True if the alert counts when it fires, although its silence proves nothing. */
  readonly isPartial: boolean;
}

export interface RuleJudgement {
  readonly never: readonly Unjudged[];
  readonly notModelled: readonly Unjudged[];
}

/** Facts about the runs: their labels, their series, and the alerts that fired. */
export interface AlertContext {
  /** The labels of all targets. */
  readonly labels: Labels;
  readonly seen: SeenNames;
  /** True if the user has named the endpoint, so that a metric which it lacks is really missing. */
  readonly isEndpointGiven: boolean;
  /** The metrics whose values the scenarios leave open, as far as that matters to an alert. */
  readonly assumedFor: (alert: number) => readonly string[];
  /** The seconds of samples before the first fault of each run. */
  readonly historyS: number;
  /** The numbers of the alerts that fired. */
  readonly fired: ReadonlySet<number>;
}

type RuleGap = Omit<Unjudged, 'alert' | 'name'>;

/** An alert is named by its number among the alerts. */
export function judgeRules(
  rules: readonly PrometheusRule[],
  known: MetricLookup,
  around: AlertContext,
): RuleJudgement {
  // The target of kbudde's exporter stays up while a broker is down, unlike that of the plugin.
  const isUpOfExporter = isWrittenForKbudde(rules);
  const lookup: MetricLookup = (name) =>
    name === 'up' && isUpOfExporter ? { name, why: 'unknown', replacedBy: null } : known(name);
  const needs = new MetricNeeds(rules, lookup);
  const behind = createDependencyLookup(rules);
  const lookBack = createLookBack(rules);
  const findings = rules
    .filter(({ kind }) => kind === 'alert')
    .flatMap((rule, alert): readonly Unjudged[] => {
      const missing = needs.missingFor(rule);
      // A rule that also reads another program's metrics may be about that program, whatever the other names are.
      const metric = missing.find(({ why }) => why === 'unknown') ?? missing[0] ?? needs.doubtsAbout(rule)[0];
      const finding =
        metric === undefined
          ? (findSelectorGap(behind(rule), around.fired.has(alert), around) ??
            findHistoryGap(lookBack(rule), around) ??
            findPartialGap(behind(rule), lookup, around, around.assumedFor(alert)))
          : toMetricGap(metric, false);
      return finding === null ? [] : [{ alert, name: rule.name, ...finding }];
    });
  return {
    never: findings.filter(({ gap }) => gap === 'version'),
    notModelled: findings.filter(({ gap }) => gap !== 'version'),
  };
}

function toMetricGap({ name, why, replacedBy }: Missing, isPartial: boolean): RuleGap {
  const unknown = isOfKbudde(name) || name === 'up' ? 'exporter' : 'metric';
  return { gap: why === 'gone' ? 'version' : unknown, missing: name, replacedBy, isPartial };
}

/** A selector that the runs cannot satisfy. `rules`: an alert and the recording rules behind it. */
function findSelectorGap(
  rules: readonly PrometheusRule[],
  hasFired: boolean,
  { labels, seen }: AlertContext,
): RuleGap | null {
  for (const rule of rules) {
    // Without a matching series, `absent` is always true and all else is silent.
    const isProven = hasFired && !/\babsent/.test(rule.expr);
    const label = findUnmetLabel(rule, labels) ?? (isProven ? null : findUnmetName(rule, seen));
    if (label !== null) return { gap: 'label', missing: label, replacedBy: null, isPartial: false };
    const window = hasFired ? null : findShortWindow(rule.expr);
    if (window !== null) return { gap: 'window', missing: window, replacedBy: null, isPartial: false };
  }
  return null;
}

/** Over a shorter history than it reads, a rule can fire too early as well as too late. */
function findHistoryGap(neededS: number, { historyS }: AlertContext): RuleGap | null {
  if (neededS <= historyS) return null;
  const missing = `${formatSeconds(neededS)} of samples before the first fault, and gets ${formatSeconds(historyS)}`;
  return { gap: 'window', missing, replacedBy: null, isPartial: false };
}

/** A metric that could make an alert fire on a real cluster, although the alert has a result without it. */
function findPartialGap(
  rules: readonly PrometheusRule[],
  lookup: MetricLookup,
  around: AlertContext,
  assumed: readonly string[],
): RuleGap | null {
  const recorded = new Set(rules.filter(({ kind }) => kind === 'record').map(({ name }) => name));
  const partial = (gap: AlertGap, missing: string): RuleGap => ({
    gap,
    missing,
    replacedBy: null,
    isPartial: true,
  });
  for (const { name } of rules.flatMap(({ expression }) => listSelectors(expression))) {
    if (name === null) return partial('metric', 'a selector without a metric name');
    if (recorded.has(name) || name.startsWith('ALERTS')) continue;
    const missing = lookup(name);
    if (missing?.why === 'unknown') return toMetricGap(missing, true);
    if (assumed.includes(name)) return partial('assumed', name);
    if (missing === null && !around.isEndpointGiven && around.seen.get('__name__')?.has(name) !== true)
      return partial('absent', name);
  }
  return null;
}
