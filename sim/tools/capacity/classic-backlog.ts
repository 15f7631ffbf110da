/** Two ways in which the backlog of a classic queue gets into memory, which runs of an outage do not show. */
import { createQueueInspector } from '../../scenario/predictions/effective-settings.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Assessment, ConsumerOutage } from './assess.ts';
import { PEAK_MEMORY_ERROR } from './forecast.ts';
import type { OutagePlan } from './outage-plan.ts';
import type { OutageRun } from './outage-run.ts';
import { estimateBacklog } from './queue-limits.ts';
import { backsUp, listConsumedQueues, type Inflow } from './traffic.ts';
import { getPagingRatio } from '../../scenario/predictions/node-sizes.ts';

function selectClassicInflows({ inflows }: Pick<Assessment, 'inflows'>): readonly Inflow[] {
  return inflows.filter((inflow) => backsUp(inflow) && inflow.type === 'classic');
}

/** True if these backlogs would come close to a node's watermark if they were all in memory. */
function wouldNotFit(
  inflows: readonly Inflow[],
  { asItIs: { plan, run }, backlogS }: ConsumerOutage,
): boolean {
  const { idleBytes, classicEntryBytes } = getVersion(plan.setup.scenario.rabbitmq).footprint;
  const bytes = inflows.reduce(
    (sum, inflow) =>
      sum +
      estimateBacklog(inflow, plan.limits, backlogS) *
        (inflow.bytesPerSecond / inflow.perSecond + classicEntryBytes),
    0,
  );
  const watermarks = Object.values(run.resources).map(({ limits }) => limits.memory_watermark_bytes);
  return bytes > 0 && (idleBytes + bytes) * (1 + PEAK_MEMORY_ERROR) > Math.min(...watermarks);
}

/** The consumers without a prefetch limit, if the deliveries that they would hold do not fit into memory (MEM-15). */
export function findGreedyConsumers(assessment: Assessment, outage: ConsumerOutage): readonly string[] {
  const classic = new Map(selectClassicInflows(assessment).map((inflow) => [inflow.queue, inflow]));
  const greedy = assessment.setup.consumers
    .filter(
      ({ prefetch, globalPrefetch, ack }) => prefetch === 0 && globalPrefetch === undefined && ack !== 'auto',
    )
    .map((consumer) => ({
      consumer,
      inflows: listConsumedQueues(consumer).flatMap((queue) => classic.get(queue) ?? []),
    }))
    .filter(({ inflows }) => inflows.length > 0);
  const inflows = [...new Set(greedy.flatMap((each) => each.inflows))];
  return wouldNotFit(inflows, outage) ? greedy.map(({ consumer }) => consumer.name) : [];
}

/** The classic queues that keep their backlog in memory until they page it out (MEM-14). */
export function selectEagerInflows({
  setup: { scenario, consumers },
  inflows,
  isLazy,
}: OutagePlan): readonly Inflow[] {
  if (isLazy === true || !getVersion(scenario.rabbitmq).footprint.pagesClassicQueues) return [];
  const inspect = createQueueInspector({ ...scenario, workloads: consumers });
  return selectClassicInflows({ inflows }).filter((inflow) => !inspect(inflow).isLazy);
}

/** The memory at which a node begins to page out; Infinity if no queue does. */
export function createPagingLineLookup(plan: OutagePlan, { resources }: OutageRun): (node: string) => number {
  if (selectEagerInflows(plan).length === 0) return () => Infinity;
  return (node) => {
    const spec = plan.setup.scenario.nodes.find(({ name }) => name === node)!;
    return getPagingRatio(spec) * resources[node]!.limits.memory_watermark_bytes;
  };
}
