/**
 * Markup that escapes its texts, and whole figures drawn from plain data: a cluster at one moment, and charts on a time
 * axis. It hides their layout, scales and SVG, and needs neither Node.js nor a browser.
 */

// Markup
export type { Tone } from '../document/document.ts';
export { markUpNames } from '../../../reports/page/mark-up-names.ts';
export { type Html, html, trusted } from '../../../reports/page/markup.ts';
export { chooseTextColour } from '../../../reports/page/palette.ts';
export type { Drawings } from '../../../reports/page/render-page.ts';
export { renderTableHead } from '../../../reports/page/table.ts';

// The picture of a cluster
export { renderReplayBox } from '../../../reports/replay/box.ts';
export { groupConnectedNodes } from '../analysis/facts/index.ts';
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
export type { ComparisonPicture } from '../../../reports/picture/comparison-picture.ts';
export { renderSketchTimelines, type TimelineSketch } from '../../../reports/sketch/counted-timeline.ts';

// The lanes of a result, for charts in other formats
export { LANE_TITLES, listStuckGroups, type ResultLane } from '../output/index.ts';
