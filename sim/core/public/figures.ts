/** The markup and the pictures of pages. Nothing here needs Node.js or a browser. */

// Markup
export { markUpNames } from '../../../reports/page/mark-up-names.ts';
export { type Html, html, trusted } from '../../../reports/page/markup.ts';
export { chooseTextColour } from '../../../reports/page/palette.ts';
export type { Drawings } from '../../../reports/page/render-page.ts';
export { renderTableHead } from '../../../reports/page/table.ts';

// The picture of a cluster, and its replay
export { renderReplayBox } from '../../../reports/replay/box.ts';
export { findNetworkParts } from '../../../reports/replay/boxes.ts';
export { renderClusterFigure } from '../../../reports/replay/cluster-picture.ts';
export type {
  Badge,
  ClusterState,
  PictureClient,
  PictureNode,
} from '../../../reports/replay/cluster-state.ts';

// Charts on a time axis
export {
  renderLanesFigure,
  renderUsageFigure,
  type TimelineLanes,
} from '../../../reports/sections/timelines.ts';
export { renderSketchTimelines } from '../../../reports/sketch/draw-sketch.ts';
export type { TimelineSketch } from '../../../reports/sketch/sketch.ts';
export { chartUsage } from '../../../reports/views/usage-data.ts';
