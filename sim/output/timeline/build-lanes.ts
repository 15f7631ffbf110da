/** Builds the timeline of a run. */
import { SECOND_US } from '../../time.ts';
import type { RunFacts } from '../../analysis/facts/gather-facts.ts';
import { chooseBinUs, type CountsOverTime, type Traffic } from '../../analysis/facts/messages/traffic.ts';
import type { CountLane, RunLanes } from '../../analysis/result/lanes.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { listDamage } from './damage-lanes.ts';
import { fitFaultLanes, listFaultLanes } from './fault-lanes.ts';
import { listLeaderLanes, listNodeLanes } from './state-lanes.ts';
import { listTraffic } from './traffic-lanes.ts';
import { isSystem } from '../../analysis/result/service-tree.ts';
import { chooseLanes, chooseSystemLanes, type LaneCandidates } from './choose-lanes.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';

/** The axis goes on so much beyond the last change, so that the final state can be seen. */
const TAIL_SHARE = 0.12;

export function buildRunLanes(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: AnalysedResult,
  ofWorkloads: Traffic,
): RunLanes {
  const all = listCandidates(facts, metrics, result, ofWorkloads, false);
  const chosen = isSystem(result.services) ? chooseSystemLanes(all, result.diagnosis) : chooseLanes(all);
  // Omitted lanes are only counted if one of them changed. Otherwise no lane means no change.
  const countOmitted = (group: 'nodes' | 'leaders', total: number): number =>
    chosen[group].length < all[group].length ? total - chosen[group].length : 0;
  return layOut(facts, metrics, result, ofWorkloads, chosen, {
    nodes: countOmitted('nodes', facts.scenario.nodes.length),
    queues: countOmitted('leaders', facts.history.queues.all.length),
    workloads: all.traffic.length - chosen.traffic.length,
  });
}

/** Without a limit on rows, and with the leader of every queue. */
export function buildAllLanes(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: AnalysedResult,
  ofWorkloads: Traffic,
): RunLanes {
  const all = listCandidates(facts, metrics, result, ofWorkloads, true);
  const faults = fitFaultLanes(all.faults, all.faults.length);
  return layOut(
    facts,
    metrics,
    result,
    ofWorkloads,
    { ...all, faults },
    { nodes: 0, queues: 0, workloads: 0 },
  );
}

function listCandidates(
  facts: RunFacts,
  metrics: LedgerMetrics,
  result: AnalysedResult,
  ofWorkloads: Traffic,
  includesUnchanged: boolean,
): LaneCandidates {
  return {
    faults: listFaultLanes(facts),
    traffic: listTraffic(facts, metrics, result, ofWorkloads),
    nodes: listNodeLanes(facts),
    leaders: listLeaderLanes(facts, result, { includesUnchanged }),
    damage: listDamage(metrics, result),
  };
}

/** Puts the lanes into the scenario's order, and onto one time axis. */
function layOut(
  facts: RunFacts,
  { lastWorkUs }: LedgerMetrics,
  result: AnalysedResult,
  ofWorkloads: Traffic,
  lanes: LaneCandidates,
  omitted: RunLanes['omitted'],
): RunLanes {
  const { faults, leaders, damage } = lanes;
  const nodeOrder = facts.scenario.nodes.map(({ name }) => name);
  const nodes = lanes.nodes.toSorted((a, b) => nodeOrder.indexOf(a.subject) - nodeOrder.indexOf(b.subject));
  const byWorkload = groupBy(lanes.traffic, ({ workload }) => workload);
  const traffic = [...ofWorkloads.byWorkload.keys()].flatMap((name) => byWorkload.get(name) ?? []);
  const lastChange = [...faults, ...nodes, ...leaders]
    .flatMap(({ periods }) => periods)
    .concat(traffic.flatMap(({ wait }) => wait ?? []))
    .reduce((last, { from, until }) => Math.max(last, until < result.duration ? until : from), 0);
  const lastCountUs = Math.max(...[...traffic, ...damage].map(({ series }) => series.lastUs));
  // Lanes of deliveries end early if late messages wait in a prefetch buffer.
  const isLateInBuffer =
    result.diagnosis.problems.some(
      ({ kind, causes }) => kind === 'late' && causes.some((cause) => !cause.in_chain),
    ) &&
    result.services?.nodes.some(({ lateness }) =>
      isSubstantial('outage', (lateness?.at ?? 0) - lastCountUs / SECOND_US),
    ) === true;
  const lastUs = Math.max(
    lastCountUs,
    isSystem(result.services) || isLateInBuffer ? lastWorkUs : 0,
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
    omitted,
  };
}
