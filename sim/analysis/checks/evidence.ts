/** The evidence of a run by which its expectations are judged. */
import { isDisruption } from '../result/wait-cause.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { RunFlows } from '../result/flows.ts';
import type { OutcomeBreakdown } from '../result/outcome-breakdown.ts';
import type { Work } from '../result/work.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { Verdict, CauseSummary, RunResult } from '../result/result.ts';
import type { FoundGap } from '../notes/found-gap.ts';
import { type ClusterAtEnd, measureScorecard, type Scorecard } from '../scorecard/scorecard.ts';
import type { MetricSet } from './expect-metrics.ts';
import { listWindowSeries, type WindowSeries } from './expect-series.ts';
import type { WordedResult } from '../result/dialects.ts';
import { UnfinishedLatencies } from './unfinished-latencies.ts';
import type { KeptEvent } from './timeline.ts';

/** All observations of a run that expectations can refer to. */
export interface RunEvidence {
  readonly messages: MetricSet;
  readonly availability: MetricSet;
  readonly byWorkload: ReadonlyMap<string, MetricSet>;
  readonly byQueue: ReadonlyMap<string, MetricSet>;
  readonly timeline: readonly KeptEvent[];
  readonly observations: readonly Observation[];
  readonly causes: readonly CauseSummary[];
  readonly exercised: readonly string[];
  /** Only runs with a time window pay for it. */
  readonly listSeries: () => WindowSeries;
  readonly work: Work;
  readonly byPublisher: OutcomeBreakdown['byPublisher'];
  /** Present if messages in doubt are assumed to be damaged: those of a workload, or all. They are in no group. */
  readonly doubted?: (workload?: string) => Pick<Scorecard, 'dropped' | 'parked' | 'duplicates'>;
  readonly scorecard: Scorecard;
  readonly services?: RunResult['services'];
  readonly gaps?: readonly FoundGap[];
  readonly flows?: RunFlows;
  readonly resources?: RunResult['resources'];
  /** The virtual time up to the drain. */
  readonly durationUs: number;
}

export function collectEvidence(
  metrics: LedgerMetrics,
  atEnd: ClusterAtEnd,
  seen: Pick<
    RunEvidence,
    'timeline' | 'observations' | 'exercised' | 'durationUs' | 'resources' | 'gaps' | 'flows'
  >,
): RunEvidence {
  let series: WindowSeries | undefined;
  const latencies = new UnfinishedLatencies(metrics, seen.durationUs);
  return {
    messages: { ...metrics.messages },
    availability: { ...metrics.availability, ...latencies.measureRun() },
    byWorkload: new Map(
      [...metrics.byWorkload].map(([name, set]) => [name, { ...set, ...latencies.measureClient(name) }]),
    ),
    byQueue: new Map(
      [...metrics.byQueue].map(([name, set]) => [name, { ...set, ...latencies.measureQueue(name) }]),
    ),
    causes: metrics.causes,
    listSeries: () => (series ??= listWindowSeries(metrics)),
    work: metrics.work,
    byPublisher: metrics.breakdown.byPublisher,
    services: metrics.services,
    scorecard: measureLedger(metrics, atEnd, 'passed'),
    ...seen,
  };
}

/** The scorecard of a run whose result has not been put together yet. */
export function measureLedger(
  metrics: LedgerMetrics,
  atEnd: ClusterAtEnd,
  verdict: Verdict,
  protocols: WordedResult = {},
): Scorecard {
  return measureScorecard({
    ...atEnd,
    ...protocols,
    ...metrics,
    ...(metrics.atStake && { at_stake: metrics.atStake }),
    disruptions: metrics.waitCauses.filter(isDisruption),
    verdict,
  });
}
