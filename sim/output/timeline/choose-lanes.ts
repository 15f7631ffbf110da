/** Chooses the lanes of a run's timeline, so that it fits a first screen however large the run is. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { FaultLane, StateLane } from '../../analysis/result/lanes.ts';
import type { listDamage } from './damage-lanes.ts';
import { fitFaultLanes } from './fault-lanes.ts';
import type { TrafficSeries } from './traffic-lanes.ts';
import type { RunDiagnosis } from '../../analysis/result/diagnosis.ts';

/** The rows below the time axis. */
const ROWS_MAX = 13;
const SYSTEM_ROWS_MAX = { faults: 3, nodes: 3, leaders: 2 };

/** The order in which the groups get their next row. */
const GROUPS = ['faults', 'traffic', 'nodes', 'leaders'] as const;
type RowCounts = Record<(typeof GROUPS)[number], number>;

/** In each group, the most affected come first. */
export interface LaneCandidates {
  readonly faults: readonly FaultLane[];
  readonly traffic: readonly TrafficSeries[];
  readonly nodes: readonly StateLane[];
  readonly leaders: readonly StateLane[];
  readonly damage: ReturnType<typeof listDamage>;
}

export function chooseLanes(all: LaneCandidates): LaneCandidates {
  const alike = [...groupBy(all.leaders, ({ periods }) => periods.map(({ state }) => state).join()).values()];
  const leaders = [...new Set([...alike.map(([first]) => first!), ...all.leaders])];
  // A wait that competing consumers share has a row of its own.
  for (let reserved = 0; ; reserved += 1) {
    const rows = shareRows(all, alike.length, ROWS_MAX - all.damage.length - reserved);
    const traffic = all.traffic.slice(0, rows.traffic);
    if (new Set(traffic.flatMap(({ wait }) => wait?.queue ?? [])).size > reserved) continue;
    return {
      faults: fitFaultLanes(all.faults, rows.faults),
      traffic,
      nodes: all.nodes.slice(0, rows.nodes),
      leaders: leaders.slice(0, rows.leaders),
      damage: all.damage,
    };
  }
}

/** The tree of services takes most of the room. Only the queues that "Why" is about keep their lanes. */
export function chooseSystemLanes(all: LaneCandidates, { chain, problems }: RunDiagnosis): LaneCandidates {
  const explained = new Set([
    ...(chain?.links ?? []).flatMap(({ key, actor }) => (key ? actor : [])),
    // Of a damage in several queues, only the actor of its cause gets a lane.
    ...problems
      .filter(({ substantial, kind }) => substantial && kind !== 'redelivered')
      .flatMap(({ causes }) => causes)
      .flatMap(({ actor = '', queues = [] }) => [actor, ...(queues.length === 1 ? queues : [])]),
  ]);
  const byQueue = new Map(all.leaders.map((lane) => [lane.subject, lane]));
  const leaders = [...explained].flatMap((name) => byQueue.get(name) ?? []).slice(0, SYSTEM_ROWS_MAX.leaders);
  const nodes = all.nodes.toSorted(
    (a, b) => Number(explained.has(b.subject)) - Number(explained.has(a.subject)),
  );
  return {
    ...chooseLanes(all),
    faults: fitFaultLanes(all.faults, SYSTEM_ROWS_MAX.faults),
    nodes: nodes.slice(0, SYSTEM_ROWS_MAX.nodes),
    leaders,
  };
}

/** A queue whose leaders were those of another gets a row only if nothing else needs it. */
function shareRows(lanes: LaneCandidates, distinctLeaders: number, available: number): RowCounts {
  const rows: RowCounts = { faults: 0, traffic: 0, nodes: 0, leaders: 0 };
  const turns = Array.from({ length: available }, (_, round) =>
    GROUPS.filter((group) => (group === 'leaders' ? distinctLeaders : lanes[group].length) > round),
  );
  const repeats = lanes.leaders.slice(distinctLeaders).map(() => 'leaders' as const);
  for (const group of [...turns.flat(), ...repeats].slice(0, available - 1)) rows[group] += 1;
  // The last row counts what is left out, unless it can show that instead. Steps can always share a lane.
  const short = GROUPS.filter((group) => group !== 'faults' && lanes[group].length > rows[group]);
  const missing = short.reduce((sum, group) => sum + lanes[group].length - rows[group], 0);
  if (missing <= 1) rows[short[0] ?? 'faults'] += 1;
  return rows;
}
