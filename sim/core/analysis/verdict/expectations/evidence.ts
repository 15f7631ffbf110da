/** The evidence of a run by which its expectations are judged. */
import type { LedgerMetrics } from '../../why/ledger.ts';
import type { UnroutableSummary, Verdict } from '../../result/result.ts';
import { listMessageEvents } from './timeline.ts';
import { type ClusterAtEnd, measureScorecard, type Scorecard } from '../scorecard/scorecard.ts';
import type { WordedResult } from '../../words/vocabulary.ts';
import type { RunEvidence } from './expectations.ts';
import type { MetricSet } from './expect-metrics.ts';
import { listWindowSeries, type WindowSeries } from './expect-series.ts';

export function collectEvidence(
  metrics: LedgerMetrics,
  atEnd: ClusterAtEnd,
  seen: Pick<
    RunEvidence,
    'timeline' | 'observations' | 'exercised' | 'durationUs' | 'resources' | 'gaps' | 'flows'
  >,
): RunEvidence {
  let series: WindowSeries | undefined;
  const evidence = {
    messages: { ...metrics.messages },
    availability: { ...metrics.availability },
    byWorkload: new Map([...metrics.byWorkload].map(([name, set]) => [name, { ...set }])),
    byQueue: new Map([...metrics.byQueue].map(([name, set]) => [name, { ...set }])),
    causes: metrics.causes,
    listSeries: () => (series ??= listWindowSeries(metrics)),
    work: metrics.work,
    services: metrics.services,
    scorecard: measureLedger(metrics, atEnd, seen.durationUs, 'passed'),
    ...seen,
  };
  if (metrics.unroutable.length === 0) return evidence;
  return { ...evidence, asBefore: countUnroutableAsLost(evidence, metrics) };
}

/** The scorecard of a run whose result has not been put together yet. */
export function measureLedger(
  metrics: LedgerMetrics,
  atEnd: ClusterAtEnd,
  durationUs: number,
  verdict: Verdict,
  protocols: WordedResult = {},
): Scorecard {
  return measureScorecard({
    ...atEnd,
    ...protocols,
    ...metrics,
    ...(metrics.atStake && { at_stake: metrics.atStake }),
    standstills: metrics.stalls,
    worst_clients: metrics.worstClients,
    queue_waits: metrics.queueWaits,
    duration: durationUs / 1_000_000,
    verdict,
  });
}

/** The evidence as earlier releases had it. They counted messages that no queue was meant to take as lost. */
function countUnroutableAsLost(
  evidence: RunEvidence,
  { unroutable, unroutableCauses }: Pick<LedgerMetrics, 'unroutable' | 'unroutableCauses'>,
): RunEvidence {
  const byWorkload = [...evidence.byWorkload].map(([name, metrics]): [string, MetricSet] => {
    const own = unroutable.filter(({ workload }) => workload === name || workload.startsWith(`${name}.`));
    return [name, addLost(metrics, own)];
  });
  return {
    ...evidence,
    messages: addLost(evidence.messages, unroutable),
    byWorkload: new Map(byWorkload),
    timeline: [...evidence.timeline, ...listMessageEvents(unroutableCauses.sorted())],
    causes: [...evidence.causes, ...unroutableCauses.summarise()],
  };
}

function addLost(metrics: MetricSet, more: readonly UnroutableSummary[]): MetricSet {
  const confirmed = more.reduce((sum, each) => sum + each.confirmed, 0);
  const all = more.reduce((sum, each) => sum + each.messages, 0);
  return {
    ...metrics,
    confirmed_lost: (metrics['confirmed_lost'] ?? 0) + confirmed,
    unconfirmed_lost: (metrics['unconfirmed_lost'] ?? 0) + all - confirmed,
  };
}
