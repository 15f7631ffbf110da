/** The charts of a scene, one below the other. Both the program and the script of a page draw them. */
import { type Html, html } from '../page/markup.ts';
import { buildDepthViews } from './depth.ts';
import { buildFaultsView } from './faults.ts';
import { buildLatencyView } from './latency.ts';
import { buildBeforeRow, buildMessageViews } from './message-rows.ts';
import { buildNodesView } from './nodes.ts';
import { buildQueuesView } from './queues.ts';
import { buildRatesView } from './rates.ts';
import type { ChartScene } from './scene.ts';
import { buildWaitsView } from './wait-row.ts';
import type { ChartRow, ChartView } from './time-row.ts';
import { buildUsageView } from './usage.ts';
import { buildLeadersView, buildWorkloadsView, listLaneFaults } from './run-lanes.ts';
import { limitLanes, SUMMARY_LANES_MAX, TIMELINE_LANES_MAX } from './page-lanes.ts';

/** With more height above them, the lanes of messages would leave the first screen of a laptop. */
const CONTEXT_HEIGHT_MAX = 200;

/** The rows of the first screen: what failed, and what that did to messages and clients. */
export function buildSummaryViews(scene: ChartScene): readonly ChartView[] {
  const views = buildAllSummaryViews(scene);
  const { rows = 'all' } = scene.stacked ?? {};
  return rows === 'all' ? views : views.filter(({ name }) => (name === 'faults') === (rows === 'faults'));
}

function buildAllSummaryViews(scene: ChartScene): readonly ChartView[] {
  const { lanes } = scene;
  // Without the lanes of workloads, only the waits show who waited.
  if (lanes === undefined) return [...buildMainViews(scene), buildWaitsView(scene)];
  return buildMainViews({ ...scene, faults: listLaneFaults(scene, lanes) }, { isSummary: true });
}

function buildMainViews(scene: ChartScene, { isSummary = false } = {}): readonly ChartView[] {
  const lanesMax = isSummary ? SUMMARY_LANES_MAX : TIMELINE_LANES_MAX;
  const buildContext = (lanes: ChartScene['lanes']) => [
    buildNodesView(scene),
    lanes && buildLeadersView(scene, lanes),
    lanes && buildWorkloadsView(scene, limitLanes(lanes, lanesMax), isSummary),
    ...buildUsageViews(scene, true),
    ...buildDepthViews({
      ...scene,
      depth: scene.depth.filter(({ queue }) => queue === scene.backlog?.queue),
    }),
  ];
  const context = buildContext(scene.lanes);
  const measured = scene.firstLanes ? buildContext(scene.firstLanes) : context;
  const above: ChartView[] = [];
  const below: ChartView[] = [];
  let roomPx = CONTEXT_HEIGHT_MAX;
  for (const [nth, view] of context.entries()) {
    const heightPx = measured[nth]?.heightPx ?? 0;
    const fits = heightPx <= roomPx;
    if (fits) roomPx -= heightPx;
    if (view) (fits ? above : below).push(view);
  }
  return [buildFaultsView(scene), ...above, ...buildMessageViews(scene), ...below];
}

function buildUsageViews(scene: ChartScene, isProminent: boolean): readonly ChartView[] {
  return scene.usage
    .filter((each) => each.isProminent === isProminent)
    .map((each) => buildUsageView(scene, each));
}

/** All rows: the summary, and then the waits, the queues and their traffic. */
export function buildAllRows(scene: ChartScene): readonly (ChartRow | ChartView)[] {
  return [
    ...buildMainViews(scene),
    buildWaitsView(scene),
    buildBeforeRow(scene),
    buildQueuesView(scene),
    buildRatesView(scene),
    ...buildDepthViews(scene),
    ...buildUsageViews(scene, false),
    buildLatencyView(scene),
  ].filter((view) => view !== null);
}

export function drawRows(views: readonly ChartRow[]): Html {
  return html`${views.map(
    (view) =>
      html`<figure class="row row-${view.name}">
        <div class="gutter" style="height:${view.heightPx}px">${view.gutter}</div>
        <div
          class="plot"
          role="${view.over === undefined ? 'img' : 'group'}"
          aria-label="${view.description}"
        >
          ${view.chart}${view.over}
        </div>
      </figure>`,
  )}`;
}
