/**
 * What the pages of tools are built from: helpers for the DOM that never read a text as markup, and the interactive
 * parts of a report as whole components. It hides their markup, their drawing and the format of their addresses. Only
 * page code can import this module.
 */

// The DOM
export { copyLinkOnClick } from '../../../reports/script/copying.ts';
export { button, element, fill, getById, whenClicked } from '../../../reports/script/dom.ts';

// Components
export { followLinksInPlace } from '../../../reports/script/links-in-place.ts';
export { NodeButtons } from '../../../reports/script/node-buttons.ts';
export { type DrawnAxis, PlayedCharts } from '../../../reports/script/played-charts.ts';
export { PlayedReplay } from '../../../reports/script/played-replay.ts';

// The data in the page
export { readPlaygroundData } from '../../../reports/script/start-play.ts';
