/** Lists the split-brains of a run, which "Why" mentions whether or not they did any damage. */
import { createSettingLocator } from '../../scenario/queries/setting-places.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';
import type { History } from '../facts/cluster/history.ts';
import { listSplitLeaderships } from '../facts/cluster/split-brains.ts';
import type { SplitBrain } from '../result/diagnosis.ts';

/** In any failover, the old leader can outlive the promotion of the new one for a moment. */
const SPLIT_MIN_US = SECOND_US;

/** The first of each queue, the earliest first. */
export function listSplitBrains(history: History, scenario: Scenario, endUs: number): readonly SplitBrain[] {
  const locate = createSettingLocator(scenario);
  const splitBrains = history.queues.all.flatMap((queue): SplitBrain | [] => {
    const first = listSplitLeaderships(history, queue).find(
      ({ fromUs, untilUs }) => Math.min(untilUs, endUs) - fromUs >= SPLIT_MIN_US,
    );
    if (first === undefined) return [];
    const { leaders, fromUs, untilUs } = first;
    const strategy = {
      scope: 'node',
      subject: leaders[0]!,
      key: 'cluster_partition_handling',
      value: scenario.partitionHandling.kind,
    } as const;
    return {
      queue: queue.name,
      leaders,
      from: fromUs / SECOND_US,
      until: untilUs < endUs ? untilUs / SECOND_US : null,
      settings: queue.promotions.some(({ timeUs }) => timeUs === fromUs) ? [locate(strategy)] : [],
    };
  });
  return splitBrains.toSorted((a, b) => a.from - b.from);
}
