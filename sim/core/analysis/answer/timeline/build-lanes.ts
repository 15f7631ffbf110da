/** Chooses the lanes of a run's timeline, so that it fits a first screen however large the run is. */
import { SECOND_US } from '../../../../model/time.ts';
import type { RunFacts } from '../../facts/gather-facts.ts';
import { chooseBinUs, type CountsOverTime, type Traffic } from '../../facts/messages/traffic.ts';
import type { CountLane, RunLanes } from '../../result/lanes.ts';
import type { RunResult } from '../../result/result.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import { listDamage } from './damage-lanes.ts';
import { fitFaultLanes, listFaultLanes } from './fault-lanes.ts';
import { listLeaderLanes, listNodeLanes } from './state-lanes.ts';
import { listTraffic } from './traffic-lanes.ts';

/** The rows below the time axis. */
const ROWS_MAX = 13;
/** The axis goes on so much beyond the last change, so that the final state can be seen. */
const TAIL_SHARE = 0.12;

/** The order in which the groups get their next row. */
const GROUPS = ['faults', 'traffic', 'nodes', 'leaders'] as const;
type RowCounts = Record<(typeof GROUPS)[number], number>;

export function buildRunLanes(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: RunResult,
  ofWorkloads: Traffic,
): RunLanes {
  const damage = listDamage(metrics, result);
  const all = {
    faults: listFaultLanes(facts),
    traffic: listTraffic(facts, metrics, result, ofWorkloads),
    nodes: listNodeLanes(facts),
    leaders: listLeaderLanes(facts, result),
  };
  const rows = shareRows(all, ROWS_MAX - damage.length);
  const faults = fitFaultLanes(all.faults, rows.faults);
  const leaders = all.leaders.slice(0, rows.leaders);
  const nodeOrder = facts.scenario.nodes.map(({ name }) => name);
  const nodes = all.nodes
    .slice(0, rows.nodes)
    .toSorted((a, b) => nodeOrder.indexOf(a.subject) - nodeOrder.indexOf(b.subject));
  const workloadOrder = [...ofWorkloads.byWorkload.keys()];
  const traffic = all.traffic
    .slice(0, rows.traffic)
    .toSorted((a, b) => workloadOrder.indexOf(a.workload) - workloadOrder.indexOf(b.workload));
  const lastChange = [...faults, ...nodes, ...leaders]
    .flatMap(({ periods }) => periods)
    .concat(traffic.flatMap(({ wait }) => wait ?? []))
    .reduce((last, { from, until }) => Math.max(last, until < result.duration ? until : from), 0);
  const lastCountUs = Math.max(...[...traffic, ...damage].map(({ series }) => series.lastUs));
  const lastUs = Math.max(
    lastCountUs,
    Math.min(facts.durationUs, Math.round(lastChange * (1 + TAIL_SHARE) * SECOND_US)),
  );
  const untilUs = lastUs > 0 ? lastUs : facts.durationUs;
  const binUs = chooseBinUs(untilUs);
  const toCounts = (series: CountsOverTime): CountLane => ({
    total: series.total,
    counts: series.list(binUs),
  });
  return {
    until: untilUs / SECOND_US,
    bin_seconds: binUs / SECOND_US,
    faults,
    nodes,
    leaders,
    traffic: traffic.map(({ series, ...lane }) => ({ ...lane, ...toCounts(series) })),
    damage: damage.map(({ series, ...lane }) => ({ ...lane, ...toCounts(series) })),
    omitted: {
      nodes: all.nodes.length - nodes.length,
      queues: all.leaders.length - leaders.length,
      workloads: all.traffic.length - traffic.length,
    },
  };
}

function shareRows(lanes: Record<keyof RowCounts, readonly unknown[]>, available: number): RowCounts {
  const rows: RowCounts = { faults: 0, traffic: 0, nodes: 0, leaders: 0 };
  const turns = Array.from({ length: available }, (_, round) =>
    GROUPS.filter((group) => lanes[group].length > round),
  );
  for (const group of turns.flat().slice(0, available - 1)) rows[group] += 1;
  // The last row counts what is left out, unless it can show that instead. Steps can always share a lane.
  const short = GROUPS.filter((group) => group !== 'faults' && lanes[group].length > rows[group]);
  const missing = short.reduce((sum, group) => sum + lanes[group].length - rows[group], 0);
  if (missing <= 1) rows[short[0] ?? 'faults'] += 1;
  return rows;
}
