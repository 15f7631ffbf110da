/** The lane of each workload: its messages over time, and its longest wait. The most affected come first. */
import { SECOND_US } from '../../../../model/time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isCaller, isFireAndForget, isPublisher, isReceiver } from '../../../scenario/workload-roles.ts';
import type { RunFacts } from '../../facts/gather-facts.ts';
import type { CountsOverTime, Traffic, WorkloadTraffic } from '../../facts/messages/traffic.ts';
import { classifyGroup } from '../../result/job-outcomes.ts';
import type { LaneWait, TrafficLane, TrafficMeasure } from '../../result/lanes.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import { measureWait } from '../../result/waits.ts';
import type { RunResult } from '../../result/result.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import { listWorkloadWaits, type WorkloadWait } from '../../why/stalls/workload-waits.ts';

export interface TrafficSeries extends Pick<TrafficLane, 'workload' | 'measure' | 'wait'> {
  readonly series: CountsOverTime;
}

export function listTraffic(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: RunResult,
  { byWorkload }: Traffic,
): readonly TrafficSeries[] {
  const written = new Map(facts.scenario.workloads.map((each) => [each.name, each]));
  const waits = listWorkloadWaits(facts.scenario.workloads, facts.history, metrics, result);
  const lanes = [...byWorkload]
    .flatMap(([workload, traffic]) =>
      chooseMeasures(written.get(workload), traffic).map((measure) => ({
        workload,
        measure,
        series: traffic[measure],
        wait: findLongest(waits.get(workload) ?? []),
      })),
    )
    .toSorted((a, b) => compareWaits(a.wait, b.wait));
  const damaged = new Set(
    result.work.groups
      .filter((group) => classifyGroup(group, result.messages) !== null)
      .flatMap(({ publishers, consumers }) => [...publishers, ...consumers]),
  );
  // The longest wait of all is the outage of the run, which must have its lane.
  const rank = (lane: TrafficSeries): number =>
    lane === lanes[0] && lane.wait !== null ? 2 : Number(damaged.has(lane.workload));
  return lanes.toSorted((a, b) => rank(b) - rank(a));
}

function chooseMeasures(workload: Workload | undefined, traffic: WorkloadTraffic): readonly TrafficMeasure[] {
  if (workload === undefined) {
    // A real client has no role in the scenario, and a starting backlog has no traffic after time 0.
    const sent = traffic.confirmed.total > 0 ? 'confirmed' : 'published';
    return ([sent, 'received'] as const).filter((measure) => traffic[measure].lastUs > 0);
  }
  if (isPublisher(workload)) return [isFireAndForget(workload) ? 'published' : 'confirmed'];
  if (isCaller(workload)) return ['answered'];
  return [isReceiver(workload) ? 'received' : 'declared'];
}

function findLongest(waits: readonly WorkloadWait[]): LaneWait | null {
  const [longest] = waits
    .filter((wait) => wait.isDue && (wait.end === 'never' || measureWait(wait) >= OUTAGE_MIN_SECONDS))
    .toSorted(compareWaits);
  return longest === undefined ? null : { from: longest.from, until: longest.until, end: longest.end };
}

/** The longer wait comes first, and one without end before all others. */
function compareWaits(a: LaneWait | null, b: LaneWait | null): number {
  return (
    Number(b?.end === 'never') - Number(a?.end === 'never') ||
    Math.round((measureWait(b) - measureWait(a)) * SECOND_US)
  );
}
