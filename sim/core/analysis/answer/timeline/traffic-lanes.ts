/** The lane of each workload: its messages over time, and its longest wait. The most affected come first. */
import { SECOND_US } from '../../../../model/time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isFireAndForget, isPublisher, isReceiver } from '../../../scenario/workload-roles.ts';
import type { RunFacts } from '../../facts/gather-facts.ts';
import type { CountsOverTime, Traffic, WorkloadTraffic } from '../../facts/messages/traffic.ts';
import { listClientNames } from '../../facts/messages/availability.ts';
import { classifyGroup } from '../../result/job-outcomes.ts';
import type { LaneWait, TrafficLane, TrafficMeasure } from '../../result/lanes.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import { findConfirmWait, findDeliveryWait, isEndlessOutage, measureWait } from '../../result/waits.ts';
import type { RunResult } from '../../result/result.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';

export interface TrafficSeries extends Pick<TrafficLane, 'workload' | 'measure' | 'wait'> {
  readonly series: CountsOverTime;
}

export function listTraffic(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: RunResult,
  { byWorkload, workloadOf }: Traffic,
): readonly TrafficSeries[] {
  const written = new Map(facts.scenario.workloads.map((each) => [each.name, each]));
  const longest = new Map<string, LaneWait>();
  for (const { client, from, until, end } of listWaits(facts, metrics, result)) {
    const workload = workloadOf.get(client) ?? client;
    const wait = { from, until, end };
    if (compareWaits(wait, longest.get(workload) ?? null) < 0) longest.set(workload, wait);
  }
  const lanes = [...byWorkload]
    .flatMap(([workload, traffic]) =>
      chooseMeasures(written.get(workload), traffic).map((measure) => ({
        workload,
        measure,
        series: traffic[measure],
        wait: longest.get(workload) ?? null,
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
  return [isReceiver(workload) ? 'received' : 'declared'];
}

/** The longer wait comes first, and one without end before all others. */
function compareWaits(a: LaneWait | null, b: LaneWait | null): number {
  return (
    Number(b?.end === 'never') - Number(a?.end === 'never') ||
    Math.round((measureWait(b) - measureWait(a)) * SECOND_US)
  );
}

/** The waits from which the scorecard takes its outage, for every client. */
function listWaits(
  { scenario, history, durationUs }: RunFacts,
  { confirmGaps, deliveryWaits = [], queueWaits, stalls }: LedgerMetrics,
  result: RunResult,
): readonly (LaneWait & { readonly client: string })[] {
  const { duration } = result;
  const toWait = (client: string, from: number, until: number, isCutShort = until >= duration) =>
    ({ client, from, until, end: isCutShort ? 'cut_short' : 'recovered' }) as const;
  const confirm = findConfirmWait(result);
  const delivery = findDeliveryWait(result);
  // A service has no pace of its own, so a pause in its confirms may only be one in its input.
  const paced = new Set(scenario.workloads.filter(isPublisher).flatMap(listClientNames));
  // A consumer that is away at the end need not have missed anything.
  const ofConsumers = [
    ...deliveryWaits.filter(({ until }) => until < duration),
    ...(delivery ? [delivery] : []),
  ];
  const measured = [
    ...(confirm ? [toWait(confirm.client, confirm.from, confirm.until, confirm.cut_short === true)] : []),
    ...confirmGaps
      .filter(({ client }) => paced.has(client))
      .map((gap) => toWait(gap.client, gap.fromUs / SECOND_US, gap.untilUs / SECOND_US, gap.isLast)),
    ...ofConsumers.map(({ client, from, until }) => toWait(client, from, until)),
    ...history.clients.connected().flatMap((client) =>
      history
        .client(client)
        .blocks()
        .map(({ fromUs, untilUs }) =>
          toWait(client, fromUs / SECOND_US, Math.min(untilUs, durationUs) / SECOND_US),
        ),
    ),
  ];
  // Only a stall has the wait of a publisher without confirms, or of a caller.
  const stalled = stalls.flatMap(
    ({ kind, clients, from, until, client_waits: own, longest_wait: longest }) =>
      until === null || (kind !== 'long_wait' && kind !== 'not_published')
        ? []
        : clients.map((client) => toWait(client, from, from + (own?.[client] ?? longest ?? until - from))),
  );
  const endless = [
    ...stalls.filter(isEndlessOutage),
    ...queueWaits
      .filter(({ ongoing }) => ongoing)
      .map(({ consumers, from }) => ({ clients: consumers, from })),
  ].flatMap(({ clients, from }) =>
    clients.map((client) => ({ client, from, until: duration, end: 'never' }) as const),
  );
  return [...[...measured, ...stalled].filter((wait) => measureWait(wait) >= OUTAGE_MIN_SECONDS), ...endless];
}
