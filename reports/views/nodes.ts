/** The row of nodes, with a lane for each. A state has a fill, a pattern and a word. */
import { formatTime } from '../page/format.ts';
import { renderLaneNames } from '../page/gutter.ts';
import { NODE_FILLS, IMPAIRED_FILL } from '../page/patterns.ts';
import { renderDataTable } from '../page/table.ts';
import type { ChartData, ChartedNodeLane } from './chart-data.ts';
import { chooseLabel, drawLaneMarks, type TimeAxis, renderTimeRow, type ChartView } from './time-row.ts';
import { listStateLabels } from '../../sim/output/words/lane-names.ts';

type ChartedNodeSpan = ChartedNodeLane['spans'][number];

const LANE_HEIGHT = 20;
const BAR_HEIGHT = 17;
const PADDING = 3;
const DESCRIBED_MAX = 12;

/** The words for a span, the longest first: `running 4.2` in a cluster with several versions. */
export function listLabels({
  state,
  by,
  version,
  troubles: conditions,
}: ChartedNodeSpan): readonly [string, ...string[]] {
  if (conditions !== undefined) return [conditions.join(', '), conditions[0]!];
  if (by !== undefined) return listStateLabels({ state, by });
  return version === undefined || state !== 'running' ? [state] : [`${state} ${version}`, version];
}

/** A restart is mostly too short for a label of its own, so the next span tells of it. */
function recallRestart(span: ChartedNodeSpan, previous: ChartedNodeSpan | undefined): readonly string[] {
  if (previous?.by === undefined || span.by !== undefined) return [];
  return listLabels(previous).map((label) => `← ${label}; ${listLabels(span)[0]}`);
}

/** The state whose fill a span has; undefined if the node runs impaired. One that is stopping already serves nobody. */
export function findDrawnState({ state, troubles: conditions }: ChartedNodeSpan): typeof state | undefined {
  if (conditions === undefined) return state;
  if (conditions.includes('pausing')) return 'paused';
  return conditions.includes('stopping') ? 'stopped' : undefined;
}

export function buildNodesView(scene: TimeAxis & Pick<ChartData, 'nodeLanes'>): ChartView | null {
  const { nodeLanes: lanes } = scene;
  if (lanes.length === 0) return null;
  const heightPx = lanes.length * LANE_HEIGHT + 2 * PADDING;
  const findLaneTop = (index: number) => PADDING + index * LANE_HEIGHT;
  const findBarTop = (index: number) => findLaneTop(index) + (LANE_HEIGHT - BAR_HEIGHT) / 2;
  const spans = lanes.flatMap((lane, index) =>
    lane.spans
      .filter(({ fromUs, toUs }) => toUs > fromUs)
      .map((span, nth, own) => {
        const state = findDrawnState(span);
        return {
          ...span,
          fill: state === undefined ? IMPAIRED_FILL : NODE_FILLS[state],
          label: chooseLabel(scene, span, [...recallRestart(span, own[nth - 1]), ...listLabels(span)]),
          topPx: findBarTop(index),
          heightPx: BAR_HEIGHT,
        };
      }),
  );
  const names = lanes.map((lane, index) => ({
    text: lane.node,
    topPx: findLaneTop(index),
    heightPx: LANE_HEIGHT,
  }));
  const describeLane = ({ node, spans: own }: ChartedNodeLane): string =>
    `${node} ${own
      .slice(0, DESCRIBED_MAX)
      .map((span) => `${listLabels(span)[0]} from ${formatTime(span.fromUs)}`)
      .join(', ')}`;
  return {
    name: 'nodes',
    heading: 'Nodes',
    chart: renderTimeRow(scene, heightPx, [drawLaneMarks(scene, spans)]),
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
