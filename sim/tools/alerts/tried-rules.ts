/** Combines all runs: each impact with the alerts that detect it, false alarms, and alerts that always fire. */
import type { RunResult } from '../../analysis/result/result.ts';
import { type AlertSeries, type Firing, listFirings, applyForClause } from './firing.ts';
import type { AlertableImpact } from './alertable-impacts.ts';
import { findDetectingAlerts, findFalseAlarms, type FiredAlert } from './detection.ts';
import type { RuleJudgement, Unjudged } from './judge-rules.ts';
import type { PrometheusRule } from './rule-file.ts';
import type { SeenNames } from './targets.ts';

/** A rule that promtool could not evaluate. */
export interface FailedRule {
  readonly rule: PrometheusRule;
  readonly reason: string;
  /** The numbers of the alerts that have no result because of it. */
  readonly alerts: readonly number[];
}

/** What promtool made of one run. */
export interface Evaluation {
  readonly series: readonly AlertSeries[];
  readonly failed: readonly FailedRule[];
  /** Why no rule was evaluated; null if they were. */
  readonly error: string | null;
}

/** A run with the states of its alerts. */
export interface EvaluatedRun extends Evaluation {
  readonly name: string;
  readonly result: RunResult;
  readonly impacts: readonly AlertableImpact[];
  readonly stepS: number | null;
  readonly seen: SeenNames;
}

interface ImpactWithAlerts {
  readonly impact: AlertableImpact;
  readonly alerts: readonly FiredAlert[];
}

export interface TriedIncident extends Evaluation {
  readonly name: string;
  readonly result: RunResult;
  /** In order of time; empty if nothing went wrong. */
  readonly impacts: readonly ImpactWithAlerts[];
  /** The indexes of the alerts that fired without an impact. */
  readonly falseAlarms: readonly number[];
  readonly stepS: number | null;
}

export interface TriedRules {
  readonly incidents: readonly TriedIncident[];
  /** The numbers of alerts that are on while nothing is wrong. */
  readonly always: readonly number[];
  readonly never: readonly Unjudged[];
  readonly notModelled: readonly Unjudged[];
}

/** Share of the runs. An alert that is on before anything happens in more of them counts as always on. */
const MOST = 0.5;

export function summariseTriedRules(
  runs: readonly EvaluatedRun[],
  { never, notModelled }: RuleJudgement,
): TriedRules {
  const unjudged = new Set(
    [...never, ...notModelled].filter(({ isPartial }) => !isPartial).map(({ alert }) => alert),
  );
  const judged = runs.map((run) => ({
    ...run,
    series: run.series.filter(({ alert }) => !unjudged.has(alert)),
  }));
  const early = judged.flatMap((run) => [...onBefore(run)]);
  const always = [...new Set(early)].filter(
    (alert) => early.filter((each) => each === alert).length > runs.length * MOST,
  );
  return {
    incidents: judged.map(({ name, result, impacts, stepS, series, failed, error }) => {
      const counting = series.filter(({ alert }) => !always.includes(alert));
      return {
        name,
        result,
        impacts: impacts.map((impact) => ({ impact, alerts: findDetectingAlerts(impact, counting) })),
        stepS,
        falseAlarms: [...findFalseAlarms(impacts, stepS, counting)].toSorted((a, b) => a - b),
        series: counting,
        failed,
        error,
      };
    }),
    // An alert on made-up values may be off on a real cluster.
    always: always
      .filter((alert) => !notModelled.some((each) => each.alert === alert && each.gap === 'assumed'))
      .toSorted((a, b) => a - b),
    never,
    notModelled,
  };
}

/** A condition that is true since then is true since the clients work. Rules look back for up to five minutes. */
const EARLY_S = 300;

/**
 * Alerts whose condition is true all the time before the first fault or impact of a run, and those that are firing at
 * that onset. In a run without either, the condition has to be true to the end.
 */
function onBefore({ impacts, stepS, series }: EvaluatedRun): ReadonlySet<number> {
  const onsetS = Math.min(stepS ?? Infinity, ...impacts.map(({ fromS }) => fromS));
  const lastsUntilOnset = ({ untilS }: Firing): boolean => untilS === null || untilS >= onsetS;
  const isTrueThroughout = (firing: Firing): boolean =>
    firing.activeS <= EARLY_S && firing.activeS < onsetS - 1 && lastsUntilOnset(firing);
  const firesAtOnset = (firing: Firing): boolean => firing.firesS < onsetS - 1 && lastsUntilOnset(firing);
  return new Set(
    series
      .filter(
        (each) =>
          listFirings(applyForClause(each, 0)).some(isTrueThroughout) ||
          (onsetS !== Infinity && listFirings(each).some(firesAtOnset)),
      )
      .map(({ alert }) => alert),
  );
}
