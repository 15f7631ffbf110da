/** The bursts of affected messages on each node. Losses have the counts, times and places of their lane. */
import type {
  FlowFate,
  FlowStepKind,
  RunReport,
  TimelineCell,
} from '../../sim/output/report-data/format/run-report.ts';
import { findMessage, type DecodedFlow, unpackFlow } from '../data/flow.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';

/** A burst of messages of one queue that a node lost, or handed out once more. */
export interface Affected {
  readonly outcome: 'lost' | 'duplicated';
  readonly queue: string;
  readonly node: string;
  readonly messages: number;
  /** The messages were not in a replica when they were lost. `node` is the one to which they were sent. */
  readonly isInFlight: boolean;
  /** The cells of the lane that a loss stands for; empty for duplicates. */
  readonly cells: readonly TimelineCell[];
  /** The times at which a share of the messages came to the node, and left it, in order. */
  readonly cameUs: readonly number[];
  readonly wentUs: readonly number[];
}

/** The largest number of messages of one fate that are looked at. More would not change the picture. */
const LOOKED_AT_MAX = 1_500;

/** A loss of the lanes belongs to traced messages if these went within this time of it. */
const SAME_LOSS_US = 2_000_000;

/** The affected messages that the picture shows. */
export function listAffectedMessages(report: RunReport): readonly Affected[] {
  const { bytes, ...head } = report.flow;
  let flow: DecodedFlow | undefined;
  const sample = (fate: FlowFate) => sampleSteps((flow ??= unpackFlow(head, bytes)), fate);
  const placed = report.timelines.cells.filter(({ place }) => place !== undefined);
  const losses = [...groupBy(placed, (cell) => findFate(report, cell))].flatMap(([fate, cells]) => {
    const traces = fate === undefined ? [] : sample(fate);
    const byPlace = groupBy(cells, ({ queue, place, atUs }) =>
      JSON.stringify([queue, place, fate ? 0 : atUs]),
    );
    return [...byPlace.values()].map((own) => describeLoss(own, traces));
  });
  const duplicates = head.fates.filter(({ outcome }) => outcome === 'duplicated');
  return [...losses, ...duplicates.flatMap((fate) => describeDuplicates(report, fate, sample(fate)))];
}

/** The burst whose traces show how the messages of a cell piled up. */
function findFate({ flow }: RunReport, { queue, atUs }: TimelineCell): FlowFate | undefined {
  const measureDistanceUs = ({ timeUs, untilUs = timeUs }: FlowFate): number =>
    Math.max(0, timeUs - atUs, atUs - untilUs);
  return flow.fates
    .filter(
      (fate) => fate.lost !== undefined && fate.queue === queue && measureDistanceUs(fate) <= SAME_LOSS_US,
    )
    .toSorted((a, b) => measureDistanceUs(a) - measureDistanceUs(b) || b.messages - a.messages)[0];
}

/** The cells have the same queue and place. */
function describeLoss(cells: readonly TimelineCell[], traces: readonly TracedSteps[]): Affected {
  const { queue, place, atUs: firstUs } = cells[0]!;
  const { node, isInFlight } = place!;
  const stays = (isInFlight ? [] : traces).flatMap((steps) => {
    const own = steps.filter((step) => step.queue === queue);
    const stored = own.filter(({ record }) => record === 'copy_stored');
    // A sketch of a run has only the beginnings of messages, and a starting backlog was there from the start.
    const came = stored.length === 0 ? steps[0] : stored.find((step) => step.node === node);
    if (came === undefined) return [];
    // A message is lost within its burst, even if a stale replica erases it later.
    const wentUs = Math.min(cells.at(-1)!.atUs, Math.max(firstUs, (own.at(-1) ?? came).timeUs));
    return { cameUs: Math.min(Math.max(0, came.timeUs), wentUs), wentUs };
  });
  return {
    outcome: 'lost',
    queue,
    node,
    isInFlight,
    cells,
    messages: cells.reduce((sum, { count }) => sum + count, 0),
    ...sortStays(stays.length > 0 ? stays : cells.map(({ atUs }) => ({ cameUs: atUs, wentUs: atUs }))),
  };
}

/** Duplicates are drawn on the node that handed out most of them again. */
function describeDuplicates(
  report: RunReport,
  { queue, messages }: FlowFate,
  traces: readonly TracedSteps[],
): readonly Affected[] {
  const byNode = groupBy(
    traces.flatMap((steps) => findRepeatedStay(steps, queue, report) ?? []),
    ({ node }) => node,
  );
  const [stays] = [...byNode.values()].toSorted((a, b) => b.length - a.length);
  if (stays === undefined) return [];
  const { node } = stays[0]!;
  return [
    {
      outcome: 'duplicated',
      queue,
      node,
      messages,
      isInFlight: false,
      cells: [],
      ...sortStays(stays),
    },
  ];
}

function sortStays(stays: readonly Omit<NodeStay, 'node'>[]): Pick<Affected, 'cameUs' | 'wentUs'> {
  return {
    cameUs: stays.map(({ cameUs }) => cameUs).toSorted((a, b) => a - b),
    wentUs: stays.map(({ wentUs }) => wentUs).toSorted((a, b) => a - b),
  };
}

/** The number of messages that were there at this moment. */
export function countHeld({ messages, cameUs, wentUs }: Affected, us: number): number {
  const before = (times: readonly number[]): number => {
    let from = 0;
    let to = times.length;
    while (from < to) {
      const middle = (from + to) >> 1;
      if (times[middle]! <= us) from = middle + 1;
      else to = middle;
    }
    return from;
  };
  return Math.round(((before(cameUs) - before(wentUs)) / cameUs.length) * messages);
}

/** The stay of a message on the node where it was lost or duplicated. */
interface NodeStay {
  readonly node: string;
  readonly cameUs: number;
  readonly wentUs: number;
}

function sampleSteps(flow: DecodedFlow, fate: FlowFate): readonly TracedSteps[] {
  const all = fate.ranges.reduce((sum, [, from, to]) => sum + to - from, 0);
  const step = Math.max(1, all / LOOKED_AT_MAX);
  const traces: TracedSteps[] = [];
  let next = 0;
  let before = 0;
  for (const [publisher, from, to] of fate.ranges) {
    for (; next < before + to - from; next += step) {
      const message = findMessage(flow, publisher, from + Math.floor(next - before));
      if (message !== -1) traces.push(readSteps(flow, message));
    }
    before += to - from;
  }
  return traces;
}

interface TimedFlowStep extends Pick<FlowStepKind, 'record' | 'node' | 'queue'> {
  readonly timeUs: number;
}

type TracedSteps = readonly TimedFlowStep[];

function readSteps(flow: DecodedFlow, message: number): TracedSteps {
  const steps: TimedFlowStep[] = [];
  const first = flow.start[message]!;
  for (const kind of flow.coursesOf[flow.course[message]!]!) {
    const { record, node, queue } = flow.kinds[kind]!;
    steps.push({ record, node, queue, timeUs: flow.timesUs[first + steps.length]! });
  }
  return steps;
}

function findRepeatedStay(
  steps: TracedSteps,
  queue: string,
  { queueLanes, nodes }: RunReport,
): NodeStay | null {
  const own = steps.filter((each) => each.queue === queue && nodes.includes(each.node));
  const last = own.findLast(({ record }) => record === 'copy_taken') ?? own.at(-1);
  if (last === undefined) return null;
  const stored = own.findLast(
    ({ node, record, timeUs: us }) => node === last.node && record === 'copy_stored' && us < last.timeUs,
  );
  const cameUs = stored?.timeUs ?? Math.max(0, steps[0]!.timeUs);
  // A message is bound to be duplicated once a second leader has it, or once the first consumer has received it.
  const firstUs = own.find(({ record }) => record === 'copy_taken')?.timeUs ?? cameUs;
  const ledUs = queueLanes
    .find((lane) => lane.queue === queue)
    ?.leaders.find(({ node, toUs }) => node === last.node && toUs > cameUs)?.fromUs;
  return {
    node: last.node,
    cameUs: Math.min(last.timeUs, Math.max(cameUs, ledUs ?? 0, ledUs === 0 ? firstUs : 0)),
    wentUs: last.timeUs,
  };
}
