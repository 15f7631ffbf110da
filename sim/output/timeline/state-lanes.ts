/** The lanes of the nodes and the queue leaders that changed, the most affected first. */
import { SECOND_US } from '../../time.ts';
import type { Span } from '../../analysis/facts/cluster/spans.ts';
import { findInitiator, listLeadership, listNodeStates } from '../../analysis/facts/cluster/states.ts';
import type { RunFacts } from '../../analysis/facts/gather-facts.ts';
import type { StateLane, StatePeriod } from '../../analysis/result/lanes.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { OUTAGE_MIN_SECONDS } from '../../analysis/result/ordering.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { classifyGroup } from '../../analysis/result/job-outcomes.ts';

type LaneState = Pick<StatePeriod, 'state' | 'is_healthy' | 'by'>;

export function listNodeLanes({ scenario, history, durationUs }: RunFacts): readonly StateLane[] {
  const alarmsOf = groupBy(history.alarms.all, ({ node }) => node);
  const lanes = scenario.nodes.map(({ name }) => {
    const spans = listNodeStates(history, name).flatMap((span) =>
      span.state === 'running'
        ? splitAtAlarms(span, alarmsOf.get(name) ?? [])
        : { ...span, is_healthy: false, ...findInitiator(history, name, span) },
    );
    return { subject: name, periods: toPeriods(spans, durationUs) };
  });
  return lanes
    .filter(({ periods }) => periods.some((period) => !period.is_healthy))
    .toSorted((a, b) => measureDisruption(b) - measureDisruption(a));
}

function splitAtAlarms(
  running: Span,
  alarms: readonly (Span & { readonly resource: string })[],
): readonly (Span & LaneState)[] {
  const edgesUs = alarms
    .flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])
    .filter((us) => us > running.fromUs && us < running.untilUs)
    .toSorted((a, b) => a - b);
  return [running.fromUs, ...edgesUs].map((fromUs, nth) => {
    const alarm = alarms.find((each) => each.fromUs <= fromUs && fromUs < each.untilUs);
    const state = alarm === undefined ? '' : `${alarm.resource} alarm`;
    return { fromUs, untilUs: edgesUs[nth] ?? running.untilUs, state, is_healthy: alarm === undefined };
  });
}

export function listLeaderLanes(
  { history, durationUs }: RunFacts,
  { work, messages }: Pick<RunResult, 'work' | 'messages'>,
  { includesUnchanged = false } = {},
): readonly StateLane[] {
  const damaged = groupBy(
    work.groups.filter((group) => classifyGroup(group, messages) !== null),
    ({ queue }) => queue,
  );
  return history.queues.all
    .map((queue) => {
      const spans = listLeadership(history, queue).map((span) => ({ ...span, ...nameLeadership(span) }));
      const lane = { subject: queue.name, periods: toPeriods(spans, durationUs) };
      const jobs = (damaged.get(queue.name) ?? []).reduce((sum, group) => sum + group.jobs, 0);
      return { lane, jobs, disruptionSeconds: measureDisruption(lane) };
    })
    .filter(({ lane: { periods }, jobs, disruptionSeconds }) => {
      // A new queue takes a moment to get its first leader, and a temporary one ends with its client.
      const isGone = periods.length > 0 && periods.at(-1)!.until < durationUs / SECOND_US;
      const terms = periods.filter((period) => period.is_healthy).length;
      return (
        includesUnchanged || terms > 1 || disruptionSeconds >= OUTAGE_MIN_SECONDS || (isGone && jobs > 0)
      );
    })
    .toSorted((a, b) => b.jobs - a.jobs || b.disruptionSeconds - a.disruptionSeconds)
    .map(({ lane }) => lane);
}

function nameLeadership({ leaders, hasMajority }: ReturnType<typeof listLeadership>[number]): LaneState {
  if (hasMajority === false) return { state: 'no quorum', is_healthy: false };
  if (leaders.length === 1) return { state: leaders[0]!, is_healthy: true };
  return { state: leaders.length === 0 ? 'none' : `${leaders.length} leaders`, is_healthy: false };
}

/** Ends with the workloads, and joins neighbours with one state. */
function toPeriods(spans: readonly (Span & LaneState)[], endUs: number): readonly StatePeriod[] {
  const periods: StatePeriod[] = [];
  for (const { fromUs, untilUs, state, is_healthy, by } of spans) {
    const from = fromUs / SECOND_US;
    const until = Math.min(untilUs, endUs) / SECOND_US;
    if (until <= from) continue;
    const last = periods.at(-1);
    if (last?.state === state && last.until === from) periods[periods.length - 1] = { ...last, until };
    else periods.push({ from, until, state, is_healthy, ...(by && { by }) });
  }
  return periods;
}

function measureDisruption({ periods }: StateLane): number {
  return periods.reduce((sum, period) => sum + (period.is_healthy ? 0 : period.until - period.from), 0);
}
