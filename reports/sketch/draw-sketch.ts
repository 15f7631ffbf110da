/** Draws sketches with the shared cluster picture and time axis. Runs in Node and in page scripts. */
import { formatMoment } from '../../sim/core/analysis/words/phrases.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { renderClusterFigure } from '../replay/cluster-picture.ts';
import { listNodeEntries, renderLegend } from '../sections/legend.ts';
import { SIZES, renderStack } from '../sections/timelines.ts';
import type { ChartData } from '../views/chart-data.ts';
import { buildSummaryViews } from '../views/rows.ts';
import { buildScene, type ChartScene } from '../views/scene.ts';
import type { RunSketch, TimelineSketch } from './sketch.ts';
import { readVocabulary, storeVocabulary } from '../../sim/core/analysis/words/vocabulary.ts';

/** For the style sheet of a page that calls `renderAlignedTimelines`. */
export const SKETCH_STYLE =
  '.sketch h2{font-size:15px;margin:14px 0 4px;overflow-wrap:anywhere}.sketch h2 small{font-weight:400;color:var(--muted)}';

/** `title` says which run it is. */
export function renderSketchPicture({ cluster, atUs }: RunSketch, title = ''): Html {
  const moment = formatMoment(Math.floor(atUs / 1_000_000));
  return renderClusterFigure(
    cluster,
    `${title === '' ? 'At' : `${title} at`} ${moment}. ${cluster.description}`,
  );
}

function expandCounts({ counts, published = [] }: TimelineSketch): ChartData['timelines'] {
  const expand = (some: TimelineSketch['counts']) =>
    some.map((count) => ({ ...count, queue: '', client: '', cause: 0, example: '' }));
  return {
    causes: [{ sentence: '', hazard: '', rule: '' }],
    cells: expand(counts),
    published: expand(published),
  };
}

/** `beside` has the runs whose rows and scales this one shares. */
export function buildSketchScene(timeline: TimelineSketch, beside: readonly TimelineSketch[]): ChartScene {
  const { fromUs = 0, publishRates = [] } = timeline;
  const data: ChartData = {
    fastForwarded: [],
    queueLanes: [],
    queues: [],
    ...timeline,
    nodes: timeline.nodeLanes.map(({ node }) => node),
    timelines: expandCounts(timeline),
    timelinesBeside: beside.map(expandCounts),
    timelinesBefore: null,
    settleFromUs: null,
    drainFromUs: null,
    ...storeVocabulary(readVocabulary([timeline])),
    story: [],
    why: [],
    clients: [],
    depth: [],
    usage: (timeline.usage ?? []).map((usage) => {
      const others = beside.flatMap((run) => run.usage ?? []);
      return { ...usage, beside: others.filter(({ resource }) => resource === usage.resource) };
    }),
    perSecond: {
      bucketUs: 1_000_000,
      points: publishRates.map(([timeUs, published]) => ({ timeUs, published, confirmed: 0, delivered: 0 })),
    },
    confirmLatency: { bucketUs: 1_000_000, points: [] },
  };
  return buildScene(data, fromUs, timeline.endUs);
}

/** The timelines of a first screen, drawn from a sketch instead of a whole report. */
export function renderSketchTimelines(
  timeline: TimelineSketch,
  beside: readonly TimelineSketch[] = [],
): Html {
  const scene = buildSketchScene(timeline, beside);
  const stacks = SIZES.map(([size, plotPx]) =>
    renderStack(
      buildSummaryViews({ ...scene, plotPx }),
      scene,
      'Faults and their impact over time',
      `summary ${size}`,
    ),
  );
  return html`${stacks}
    <div class="below-stack">${renderLegend(listNodeEntries([scene]))}</div>`;
}

export interface TitledTimeline {
  readonly title: string;
  readonly note: string;
  /** Null if there is nothing to draw; `note` then says why. */
  readonly timeline: TimelineSketch | null;
}

/** The timelines of several runs, one below the other and to the same scale. */
export function renderAlignedTimelines(runs: readonly TitledTimeline[]): Html {
  const drawn = runs.flatMap(({ timeline }) => timeline ?? []);
  const endUs = Math.max(0, ...drawn.map((timeline) => timeline.endUs));
  return html`${runs.map(
    ({ title, note, timeline }) =>
      html`<div class="sketch">
        <h2>${title} <small>${markUpNames(note)}</small></h2>
        ${timeline !== null && renderSketchTimelines({ ...timeline, endUs }, drawn)}
      </div>`,
  )}`;
}
