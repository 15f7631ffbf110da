/** The row of nodes, with a lane for each. A state has a fill, a pattern and a word, and a leader has a frame. */
import { formatSpan, formatTime } from '../page/format.ts';
import { renderLaneNames } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import { NODE_FILLS, IMPAIRED_FILL, SPLIT_BRAIN_FILL } from '../page/patterns.ts';
import { renderDataTable } from '../page/table.ts';
import type { ChartData, ChartedNodeLane } from './chart-data.ts';
import { covers, findPeriods } from '../replay/periods.ts';
import { drawRects } from './draw.ts';
import { type LeadingSpan, type LedQueues, listLeaderships } from './leaders.ts';
import {
  chooseLabel,
  drawLaneMarks,
  type LaneSpan,
  type TimeAxis,
  renderTimeRow,
  type ChartView,
  toPixel,
} from './time-row.ts';

const LANE_HEIGHT = 20;
const BAR_HEIGHT = 17;
const PADDING = 3;
const DESCRIBED_MAX = 12;

/** The words for a span, the longest first: `running 4.2` in a cluster with several versions. */
export function listLabels({
  state,
  version,
  troubles: conditions,
}: ChartedNodeLane['spans'][number]): readonly [string, ...string[]] {
  if (conditions !== undefined) return [conditions.join(', '), conditions[0]!];
  return version === undefined || state !== 'running' ? [state] : [`${state} ${version}`, version];
}

/** The state whose fill a span has; undefined if the node runs impaired. One that is stopping already serves nobody. */
export function findDrawnState({
  state,
  troubles: conditions,
}: ChartedNodeLane['spans'][number]): typeof state | undefined {
  if (conditions === undefined) return state;
  if (conditions.includes('pausing')) return 'paused';
  return conditions.includes('stopping') ? 'stopped' : undefined;
}

type NodesScene = TimeAxis & Pick<ChartData, 'nodeLanes'> & Partial<LedQueues>;

/** The states of a node, cut where it begins or ceases to lead. */
function listPieces(
  scene: NodesScene,
  { spans }: ChartedNodeLane,
  leaderships: readonly LeadingSpan[],
): readonly Omit<LaneSpan, 'topPx' | 'heightPx'>[] {
  return findPeriods([...spans, ...leaderships], scene.endUs, (us) => {
    const span = spans.findLast((each) => covers(each, us));
    return span === undefined ? null : { span, lead: leaderships.find((each) => covers(each, us)) };
  }).map(({ value: { span, lead }, ...range }) => {
    const states = listLabels(span);
    const state = findDrawnState(span);
    const fill = state === undefined ? IMPAIRED_FILL : NODE_FILLS[state];
    if (lead === undefined) return { ...range, fill, label: chooseLabel(scene, range, states) };
    const roles = lead.isSplitBrain ? lead.labels.slice(0, -1) : lead.labels;
    const withState = states[0] === 'running' ? [] : roles.map((role) => `${role}, ${states[0]}`);
    const label = chooseLabel(scene, range, [...withState, ...lead.labels]);
    return { ...range, fill: lead.isSplitBrain ? SPLIT_BRAIN_FILL : fill, label };
  });
}

export function buildNodesView(scene: NodesScene): ChartView | null {
  const { nodeLanes: lanes, queueLanes = [], queues = [] } = scene;
  if (lanes.length === 0) return null;
  const heightPx = lanes.length * LANE_HEIGHT + 2 * PADDING;
  const findLaneTop = (index: number) => PADDING + index * LANE_HEIGHT;
  const findBarTop = (index: number) => findLaneTop(index) + (LANE_HEIGHT - BAR_HEIGHT) / 2;
  const leaderships = lanes.map(({ node }) => listLeaderships({ queueLanes, queues }, node, scene.endUs));
  const spans = lanes.flatMap((lane, index) =>
    listPieces(scene, lane, leaderships[index]!).map((piece) => ({
      ...piece,
      topPx: findBarTop(index),
      heightPx: BAR_HEIGHT,
    })),
  );
  const frames = leaderships.flatMap((own, index) =>
    own.map(({ fromUs, toUs }) => ({
      x: toPixel(scene, fromUs) + 0.5,
      x2: toPixel(scene, toUs),
      y: findBarTop(index) + 0.75,
      y2: findBarTop(index) + BAR_HEIGHT - 0.75,
    })),
  );
  const names = lanes.map((lane, index) => ({
    text: lane.node,
    topPx: findLaneTop(index),
    heightPx: LANE_HEIGHT,
  }));
  const describeLane = ({ node, spans: own }: ChartedNodeLane, index: number): string =>
    `${node} ${[
      ...own.slice(0, DESCRIBED_MAX).map((span) => `${listLabels(span)[0]} from ${formatTime(span.fromUs)}`),
      ...leaderships[index]!.slice(0, DESCRIBED_MAX).map((lead) => `${lead.labels[0]} ${formatSpan(lead)}`),
    ].join(', ')}`;
  return {
    name: 'nodes',
    heading: 'Nodes',
    chart: renderTimeRow(scene, heightPx, [
      drawLaneMarks(scene, spans),
      drawRects(frames, { stroke: colour('leader'), 'stroke-width': 1.5 }),
    ]),
    heightPx,
    names,
    gutter: renderLaneNames(names),
    description: `State of each node over time: ${lanes.map(describeLane).join('; ')}.`,
    table: () =>
      renderDataTable(
        'Node states',
        ['Node', 'State', 'From', 'To'],
        lanes.flatMap((lane) =>
          lane.spans.map((span) => [
            lane.node,
            listLabels(span)[0],
            formatTime(span.fromUs),
            formatTime(span.toUs),
          ]),
        ),
      ),
  };
}
