/** The one way in which the core learns of static risks. The rules live in a higher layer, and features filter them. */
import { groupBy } from '../kernel/get-or-insert.ts';
import { type FindingLocation, SEVERITY_RANK } from '../analysis/result/finding.ts';
import type { CoverageGap } from '../analysis/result/flows.ts';
import type { QueueRisk, QueueSurvey } from '../analysis/result/queue-risks.ts';
import type { Scenario } from '../scenario/model.ts';
import type { ScorecardColumn } from '../analysis/result/scorecard-columns.ts';

/** An entry of `latent_risks` in a baseline. */
export interface StoredRisk {
  readonly kind: string;
  /** A risk of the whole setup has neither a queue nor a publisher. */
  readonly queue?: string;
  readonly publisher?: string;
  /** In the unit of the setting. Lower is riskier. */
  readonly limit?: number;
  readonly text: string;
}

/** `kind` is the id of its rule, and `queues` are those that it exposes. */
export interface SetupRisk extends QueueRisk {
  readonly title: string;
  /** What can happen. Empty if the title says it all. */
  readonly message: string;
  readonly hazard: string | null;
  /** The columns in which it can show, whatever hazard a run records. */
  readonly damages: readonly ScorecardColumn[];

  readonly fix: string | null;
  /** It may be in a file that the scenario imports. */
  readonly location: FindingLocation | null;
  /** The risk by each name that `accept` has for it. Never empty. */
  readonly gaps: readonly CoverageGap[];
  /** True for a risk above a note, and for a setting without effect. */
  readonly failsSurvives: boolean;
  readonly isAboutPods: boolean;
  /** The rule set that first reported it; absent for the first rule set. */
  readonly since?: number | undefined;
  /** The form in which baselines have always stored it, if that is not by its kind. */
  readonly storedAs?: readonly StoredRisk[] | undefined;
}

export interface SetupRisks {
  /** The number of the newest rule set. A baseline records it, so that no later rule fails that baseline. */
  readonly ruleSet: number;
  readonly queues: QueueSurvey['queues'];
  readonly risks: readonly SetupRisk[];
}

export type RiskFinder = (scenario: Scenario) => SetupRisks;

/** The critical risks of a setup, by kind. A fix must not bring a new one. */
export type CriticalRisks = ReadonlyMap<string, readonly Pick<SetupRisk, 'title' | 'queues'>[]>;

export function selectCritical({ risks }: SetupRisks): CriticalRisks {
  return groupBy(
    risks.filter(({ severity }) => severity === 'critical'),
    ({ kind }) => kind,
  );
}

export function surveyQueues({ queues, risks }: Omit<SetupRisks, 'ruleSet'>): QueueSurvey {
  const exposing = risks.filter((risk) => risk.queues.length > 0).toSorted(compareRisks);
  const merged = [...groupBy(exposing, ({ kind }) => kind)].map(([kind, same]) => ({
    kind,
    severity: same[0]!.severity,
    label: same[0]!.label,
    queues: [...new Set(same.flatMap((risk) => risk.queues))],
  }));
  return { queues, risks: merged.toSorted(compareRisks) };
}

/** The worst first. */
export function compareRisks(a: QueueRisk, b: QueueRisk): number {
  return SEVERITY_RANK[a.severity] - SEVERITY_RANK[b.severity] || b.queues.length - a.queues.length;
}
