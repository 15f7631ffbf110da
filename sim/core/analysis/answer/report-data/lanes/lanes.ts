/** The lanes of the report: the states of each node and each queue over time, as the history has them. */
import type { History } from '../../../facts/cluster/history.ts';
import type { QueueHistory } from '../../../facts/cluster/queue-history.ts';
import type { Span as Period } from '../../../facts/cluster/spans.ts';
import type { Scenario } from '../../../../scenario/model.ts';
import type {
  AlarmSpan,
  FaultSpan,
  NodeLane,
  NodeLaneSpan,
  QueueLane,
  RunReport,
  ReportSpan,
  StopSpan,
} from '../format/run-report.ts';
import { boundSpans, boundStates } from './spans.ts';
import { computeDurationUs } from '../../../../scenario/chaos/endings.ts';
import { createStepWording, type PerformedChaos } from '../../../why/chain/steps.ts';
import { describeStep } from '../../../../scenario/chaos/step-text.ts';
import { listZones } from '../../../../scenario/zones.ts';
import { describePerformed } from '../../../words/step-outcomes.ts';
import type { LeaderSpan } from '../../../facts/cluster/replicas.ts';

/** One lane for each node, in the scenario's order. */
export function buildNodeLanes(
  history: History,
  nodes: readonly Pick<Scenario['nodes'][number], 'name' | 'running'>[],
  endUs: number,
): NodeLane[] {
  return nodes.map(({ name, running }) => {
    const { states } = history.node(name);
    const spans = toLaneSpans(states.all, endUs, ({ state }) => ({ state }));
    const firstUs = spans[0]?.fromUs ?? endUs;
    const before: NodeLaneSpan = { fromUs: 0, toUs: firstUs, state: running ? 'running' : 'down' };
    return { node: name, spans: boundStates(firstUs > 0 ? [before, ...spans] : spans, endUs) };
  });
}

/** One lane for each queue that ever existed. */
export function buildQueueLanes(history: History, endUs: number): QueueLane[] {
  return history.queues.all.map((queue) => buildQueueLane(queue, endUs));
}

function buildQueueLane({ name, type, replicas }: QueueHistory, endUs: number): QueueLane {
  // The history collects all who followed a leader at any time of its span. The lane names those who had no other.
  const hasOtherLeader = (node: string, { node: leader, fromUs, untilUs }: LeaderSpan): boolean =>
    [
      ...replicas.leaders.all,
      ...replicas.mirrors.all.filter((span) => span.leader !== '' && span.leader !== leader),
    ].some((span) => span.node === node && Math.max(fromUs, span.fromUs) < Math.min(untilUs, span.untilUs));
  const leaders = toLaneSpans(replicas.leaders.all, endUs, (span) => ({
    node: span.node,
    ...(span.view && {
      view: [...new Set(span.view)].filter((node) => node === span.node || !hasOtherLeader(node, span)),
    }),
  }));
  const mirrors = toLaneSpans(replicas.mirrors.all, endUs, ({ node, synchronised, leader }) => ({
    node,
    synchronised,
    ...(leader !== '' && { leader }),
  }));
  const states = toLaneSpans(replicas.states.all, endUs, ({ state }) => ({ state }));
  return {
    queue: name,
    type,
    leaders: boundSpans(leaders, endUs),
    mirrors: boundSpans(mirrors, endUs),
    states: boundStates(states, endUs),
  };
}

export function buildAlarmSpans(history: History, endUs: number): AlarmSpan[] {
  return boundSpans(
    toLaneSpans(history.alarms.all, endUs, ({ node, resource }) => ({ node, resource })),
    endUs,
  );
}

/** From the moment at which a node stops serving until its state shows it. */
export function buildStopSpans(history: History, nodes: readonly string[], endUs: number): StopSpan[] {
  const stops = nodes.flatMap((node) => {
    const { outages, states } = history.node(node);
    return outages.all.flatMap(({ how, fromUs }) => {
      const end = states.all.find(
        ({ state, untilUs }) =>
          untilUs >= fromUs && state !== 'running' && state !== 'frozen' && state !== 'booting',
      );
      const untilUs = end?.fromUs ?? Infinity;
      return how === 'frozen' || untilUs <= fromUs ? [] : { node, how, fromUs, untilUs };
    });
  });
  return boundSpans(
    toLaneSpans(stops, endUs, ({ node, how }) => ({
      node,
      kind: how === 'paused' ? ('pausing' as const) : ('stopping' as const),
    })),
    endUs,
  );
}

export function labelNodePlaces(scenario: Scenario): RunReport['zones'] {
  const zones = listZones(scenario);
  return scenario.nodes.flatMap(({ name: node, cluster }) => {
    const zone = zones.find(({ nodes }) => nodes.includes(node));
    const name = zone?.name ?? cluster;
    return name === undefined ? [] : [{ node, zone: `${zone ? 'zone' : 'cluster'} ${name}`, name }];
  });
}

export function buildFaultSpans(history: History, endUs: number, performed: PerformedChaos): FaultSpan[] {
  const { chaos, rowsOfSteps } = performed;
  const missed = new Map(
    performed.steps
      .filter(({ report }) => report.outcome !== 'took_effect')
      .map((step) => [step.number, describePerformed(step, null)]),
  );
  const wordStep = createStepWording(performed);
  return toLaneSpans(history.steps.all, endUs, ({ number, label: recorded, line, isDrawn }) => {
    const label = wordStep(recorded);
    // Steps of a nemesis, and steps by hand, have no row.
    const row = rowsOfSteps.get(number);
    const text = row && describeStep(row.action, computeDurationUs(row, chaos));
    return {
      label,
      line: isDrawn || line === 0 ? null : line,
      past: missed.get(number) ?? text?.past ?? label,
      now: missed.get(number) ?? text?.now ?? label,
    };
  });
}

/** The spans of a lane in order of their beginning. Spans that last end at `endUs`. */
function toLaneSpans<P extends Period, Fields extends object>(
  periods: readonly P[],
  endUs: number,
  getFields: (period: P) => Fields,
): (ReportSpan & Fields)[] {
  return periods
    .map((period) => ({
      fromUs: period.fromUs,
      toUs: period.untilUs === Infinity ? Math.max(endUs, period.fromUs) : period.untilUs,
      ...getFields(period),
    }))
    .toSorted((a, b) => a.fromUs - b.fromUs);
}
