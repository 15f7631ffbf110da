/** The chart of queues: a lane for each queue, a line for each node with a replica. A split-brain has two leaders. */
import type {
  LeaderLaneSpan,
  MirrorLaneSpan,
  QueueLane,
  RunReport,
} from '../../sim/output/report-data/format/run-report.ts';
import { REPLICA_WORDS } from '../data/replica-words.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { formatTime } from '../page/format.ts';
import { list, formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { type LaneName, renderLaneNames } from '../page/gutter.ts';
import type { HtmlContent, Html } from '../page/markup.ts';
import {
  LEADER_FILL,
  QUEUE_FILLS,
  SYNCHRONISED_FILL,
  UNREADABLE_FILL,
  UNSYNCHRONISED_FILL,
} from '../page/patterns.ts';
import { renderDataTable } from '../page/table.ts';
import { type LaneSpan, type ChartView, chooseLabel, drawLaneMarks, renderTimeRow } from './time-row.ts';
import type { ChartScene } from './scene.ts';

const HEADING_HEIGHT = 18;
const LINE_HEIGHT = 19;
const BAR_HEIGHT = 15;
const PADDING = 4;

export function buildQueuesView(scene: ChartScene): ChartView | null {
  const lanes = scene.queueLanes;
  const queueCount = scene.queues.length;
  if (lanes.length === 0) return null;
  const names: LaneName[] = [];
  const spans: LaneSpan[] = [];
  let top = PADDING;
  const addLine = (text: string, drawn: readonly LaneSpan[]): void => {
    names.push({ text, topPx: top, heightPx: LINE_HEIGHT });
    spans.push(...drawn);
    top += LINE_HEIGHT;
  };
  for (const lane of lanes) {
    const alike =
      lane.alike.length === 0
        ? ''
        : ` and ${formatCounted(lane.alike.length, 'queue')} with the same history`;
    names.push({ text: lane.queue + alike, topPx: top, heightPx: HEADING_HEIGHT, heading: true });
    top += HEADING_HEIGHT;
    for (const node of listReplicaNodes(scene, lane))
      addLine(node, listReplicaSpans(lane, node, scene, top + 2));
    if (lane.states.some((span) => span.state !== 'running'))
      addLine('state', listStateSpans(scene, lane, top + 2));
    top += PADDING;
  }
  const omitted = queueCount - lanes.reduce((sum, { alike }) => sum + 1 + alike.length, 0);
  if (omitted > 0) {
    const text = `${formatCounted(omitted, 'more queue')} not shown`;
    names.push({ text, topPx: top, heightPx: HEADING_HEIGHT, heading: true });
    top += HEADING_HEIGHT;
  }
  return {
    name: 'queues',
    heading:
      lanes.length === queueCount ? 'Queues' : `Queues (${formatNumber(queueCount)}, grouped by history)`,
    chart: renderTimeRow(scene, top, [drawLaneMarks(scene, spans)]),
    heightPx: top,
    gutter: renderLaneNames(names),
    description: `Leaders of each queue over time: ${lanes
      .map(
        (lane) =>
          `${lane.queue} led by ${lane.leaders
            .map((span) => `${span.node} from ${formatTime(span.fromUs)}`)
            .slice(0, 12)
            .join(', ')}`,
      )
      .join('; ')}.`,
    table: renderQueuesTable,
  };
}

function renderQueuesTable({ queueLanes }: RunReport): Html {
  const row = (
    lane: QueueLane,
    what: string,
    node: string,
    { fromUs, toUs }: TimeRange,
  ): readonly HtmlContent[] => [lane.queue, what, node, formatTime(fromUs), formatTime(toUs)];
  return renderDataTable(
    'Leaders, replicas and states of queues',
    ['Queue', 'Role or state', 'Node', 'From', 'To'],
    queueLanes.flatMap((lane) => [
      ...lane.leaders.map((span) => row(lane, describeLeadership(span)[0]!, span.node, span)),
      ...lane.mirrors.map((span) => row(lane, describeReplica(lane, span), span.node, span)),
      ...lane.states.map((span) => row(lane, span.state, '', span)),
    ]),
  );
}

/** A replica in words: `mirror of rabbit2, synchronised`. */
function describeReplica({ type }: QueueLane, span: MirrorLaneSpan): string {
  return `${REPLICA_WORDS[type]}${span.leader === undefined ? '' : ` of ${span.leader}`}, ${syncWord(span)}`;
}

/** The nodes that held a replica, in the cluster's order. */
function listReplicaNodes(scene: ChartScene, lane: QueueLane): readonly string[] {
  const holders = new Set([...lane.leaders, ...lane.mirrors].map((span) => span.node));
  const known = scene.nodes.filter((node) => holders.delete(node));
  return [...known, ...holders];
}

function listReplicaSpans(lane: QueueLane, node: string, scene: ChartScene, topPx: number): LaneSpan[] {
  const word = REPLICA_WORDS[lane.type];
  const box = { topPx, heightPx: BAR_HEIGHT };
  const leading = lane.leaders.filter((span) => span.node === node);
  const mirrors = lane.mirrors
    .filter((span) => span.node === node)
    .map((span) => {
      const words = [describeReplica(lane, span), `${word}, ${syncWord(span)}`];
      const short = isInSync(span) ? [word] : [syncWord(span)];
      const fill = isInSync(span) ? SYNCHRONISED_FILL : UNSYNCHRONISED_FILL;
      return { ...span, ...box, fill, label: chooseLabel(scene, span, [...words, ...short]) };
    });
  const leaders = leading.map((span) => ({
    ...span,
    ...box,
    fill: span.view?.length === 0 ? UNREADABLE_FILL : LEADER_FILL,
    label: chooseLabel(scene, span, describeLeadership(span)),
  }));
  return [...mirrors, ...leaders];
}

/** True if the replica has the leader's messages, and receives new ones. */
export function isInSync({ synchronised, isUnreachable }: MirrorLaneSpan): boolean {
  return synchronised && isUnreachable !== true;
}

function syncWord({ synchronised, isUnreachable }: MirrorLaneSpan): string {
  if (isUnreachable === true) return 'unreachable';
  return synchronised ? 'synchronised' : 'not synchronised';
}

/** The longest form first. */
function describeLeadership({ view, isStale }: LeaderLaneSpan): readonly string[] {
  if (view === undefined) return isStale ? ['stale leader', 'stale'] : ['leader'];
  return view.length === 0
    ? ['leader, but no longer in the metadata', 'orphaned']
    : [`leader according to ${list(view)}`, 'leader'];
}

function listStateSpans(scene: ChartScene, lane: QueueLane, topPx: number): LaneSpan[] {
  return lane.states
    .filter((span) => span.state !== 'running')
    .map((span) => ({
      ...span,
      topPx,
      heightPx: BAR_HEIGHT,
      fill: QUEUE_FILLS[span.state],
      label: chooseLabel(scene, span, [span.state]),
    }));
}
