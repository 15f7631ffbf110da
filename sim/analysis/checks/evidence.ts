/**
 * Collects everything that the checks of `expect` can look at in a finished run: its metrics, its events, what became
 * of its messages, and the state of the cluster.
 */
import { isDisruption } from '../result/wait-cause.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { RunFlows } from '../result/flows.ts';
import type { OutcomeBreakdown } from '../result/outcome-breakdown.ts';
import type { Work } from '../result/work.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { Verdict, CauseSummary, AnalysedResult } from '../result/result.ts';
import type { FoundGap } from '../notes/found-gap.ts';
import { type ClusterAtEnd, measureScorecard, type Scorecard } from '../scorecard/scorecard.ts';
import type { MetricSet } from './expect-metrics.ts';
import { listWindowSeries, type WindowSeries } from './expect-series.ts';
import type { WordedResult } from '../result/dialects.ts';
import { UnfinishedLatencies } from './unfinished-latencies.ts';
import type { KeptEvent } from './timeline.ts';
import type { BrokenRoute } from '../facts/routes/judge-routes.ts';

/** The input of all checks. A `MetricSet` maps the name of a metric, such as `published`, to its value. */
export interface RunEvidence {
  readonly messages: MetricSet;
  readonly availability: MetricSet;
  readonly byWorkload: ReadonlyMap<string, MetricSet>;
  readonly byQueue: ReadonlyMap<string, MetricSet>;
  readonly timeline: readonly KeptEvent[];
  /** The state of the cluster at each moment that `expect.at` asks about, and at the end. */
  readonly observations: readonly Observation[];
  readonly causes: readonly CauseSummary[];
  /** The IDs of the catalog's rules that the simulated broker applied, such as `MIR-33`. */
  readonly exercisedRules: readonly string[];
  /** Returns losses, duplicates and redeliveries over time. It is lazy, because only `expect.series` needs it. */
  readonly listSeries: () => WindowSeries;
  /** What became of each job, which is one message that one subscriber has to process. */
  readonly work: Work;
  readonly byPublisher: OutcomeBreakdown['byPublisher'];
  /**
   * Counts the messages whose outcome is uncertain, for one workload or for all. Only `doubts.ts` sets it, when it
   * repeats the checks as if those messages were damaged. `work.groups` does not include them.
   */
  readonly doubted?: (workload?: string) => Pick<Scorecard, 'dropped' | 'parked' | 'duplicates'>;
  /** The run's totals: lost messages, duplicates, the outage and so on. */
  readonly scorecard: Scorecard;
  readonly services?: AnalysedResult['services'];
  /** What the run did not test, such as a fault that met no traffic. */
  readonly gaps?: readonly FoundGap[];
  /** What the run lacks to prove a `guarantee`. */
  readonly listGuaranteeGaps?: () => readonly FoundGap[];
  /** The line of the first fault, if no client sent anything during the run. */
  readonly faultWithoutTraffic?: number | undefined;
  /** True if the queue got no message, and is not one that only gets messages when something fails. */
  readonly isUnusedQueue?: (queue: string) => boolean;
  /** Which consumers received which routing keys. */
  readonly flows?: RunFlows;
  /** The routes that are out of service at the end. */
  readonly brokenRoutes?: readonly BrokenRoute[];
  readonly resources?: AnalysedResult['resources'];
  /** The virtual time until the drain, in which the remaining messages are collected from the queues. */
  readonly durationUs: number;
}

export function collectEvidence(
  metrics: LedgerMetrics,
  atEnd: ClusterAtEnd,
  observed: Pick<
    RunEvidence,
    | 'timeline'
    | 'observations'
    | 'exercisedRules'
    | 'durationUs'
    | 'resources'
    | 'gaps'
    | 'listGuaranteeGaps'
    | 'faultWithoutTraffic'
    | 'isUnusedQueue'
    | 'flows'
    | 'brokenRoutes'
  >,
): RunEvidence {
  let series: WindowSeries | undefined;
  const latencies = new UnfinishedLatencies(metrics, observed.durationUs);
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
    // The verdict is not known yet, so 'passed' is a placeholder.
    scorecard: measureLedger(metrics, atEnd, 'passed'),
    ...observed,
  };
}

/** Computes the scorecard directly from the ledger's metrics, because the checks need it before the result exists. */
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
