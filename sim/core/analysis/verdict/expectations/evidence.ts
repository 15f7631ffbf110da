/** The evidence of a run by which its expectations are judged. */
import { isStandstill } from '../../result/stall.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import type { Verdict } from '../../result/result.ts';
import { type ClusterAtEnd, measureScorecard, type Scorecard } from '../scorecard/scorecard.ts';
import type { RunEvidence } from './expectations.ts';
import { listWindowSeries, type WindowSeries } from './expect-series.ts';
import type { WordedResult } from '../../result/dialects.ts';
import { UnfinishedLatencies } from './unfinished-latencies.ts';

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
    standstills: metrics.stalls.filter(isStandstill),
    verdict,
  });
}
