/** The lane of each workload: its messages over time, and its longest wait. The most affected come first. */
import type { Workload } from '../../scenario/model.ts';
import { isOriginator, isReceiver } from '../../scenario/workload-roles.ts';
import type { RunFacts } from '../../analysis/facts/gather-facts.ts';
import {
  chooseSentMeasure,
  type CountsOverTime,
  type Traffic,
  type WorkloadTraffic,
} from '../../analysis/facts/messages/traffic.ts';
import { classifyGroup } from '../../analysis/result/job-outcomes.ts';
import type { TrafficLane, TrafficMeasure } from '../../analysis/result/lanes.ts';
import { compareWaits } from '../../analysis/result/waits.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { chooseLaneWait } from '../../analysis/causes/waits/workload-waits.ts';
import { listSubscriberWaits } from '../../analysis/causes/waits/subscriber-waits.ts';
import { SECOND_US } from '../../time.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';

export interface TrafficSeries extends Pick<TrafficLane, 'workload' | 'measure' | 'wait' | 'busy'> {
  readonly series: CountsOverTime;
}

export function listTraffic(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: AnalysedResult,
  { byWorkload }: Traffic,
): readonly TrafficSeries[] {
  const written = new Map(facts.scenario.workloads.map((each) => [each.name, each]));
  const shared = listSubscriberWaits(facts.history, metrics.waits).filter(
    ({ clients }) => clients.length > 1,
  );
  const findBusy = (workload: Workload | undefined): Pick<TrafficLane, 'busy'> => {
    const parts = workload === undefined ? [] : metrics.busy.listBusyParts(workload, facts.durationUs);
    const busy = parts.map(({ fromUs, untilUs }) => ({
      from: fromUs / SECOND_US,
      until: untilUs / SECOND_US,
    }));
    return busy.length === 0 ? {} : { busy };
  };
  const lanes = [...byWorkload]
    .flatMap(([workload, traffic]) =>
      chooseMeasures(written.get(workload), traffic).map((measure) => ({
        workload,
        measure,
        series: traffic[measure],
        ...findBusy(written.get(workload)),
        wait: chooseLaneWait(
          metrics.waitsByWorkload.get(workload) ?? [],
          shared.find(({ clients }) => clients.includes(workload)),
        ),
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
    const sent = chooseSentMeasure(workload, traffic);
    return ([sent, 'received'] as const).filter((measure) => traffic[measure].lastUs > 0);
  }
  if (isOriginator(workload)) return [chooseSentMeasure(workload, traffic)];
  return [isReceiver(workload) ? 'received' : 'declared'];
}
