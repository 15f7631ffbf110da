/** The first screen of a matrix: its map, what to do, and the run of the selected cell. */
import type { ShownMap } from './answer.ts';
import { type Html, html, trusted } from '../page/markup.ts';
import { chartMap } from './map-chart.ts';
import { selectShownFigures } from '../../sim/analysis/sweep/map-outcomes.ts';
import { drawSvg } from './vega.ts';
import { NARROW } from './chart-style.ts';
import { type RunView, RUN_PANEL_STYLE } from '../sketch/run-view.ts';
import { type SelectableRun, renderReportCommand, renderRunNote } from '../page/experiment.ts';
import {
  describeMapMethod,
  formatColumnHeading,
  formatMapCell,
  formatMapLegend,
} from '../../sim/output/sweep/map-outcomes.ts';

export const MAP_STYLE = `
${RUN_PANEL_STYLE}
.map-and-run{display:grid;grid-template:"map run" auto "say run" 1fr/minmax(0,1fr) minmax(0,1fr);gap:0 24px;align-items:start;margin-top:10px}
.map-and-run>.run-panel{grid-area:run}.map-and-run>.run-panel>h2{font-size:16px;font-weight:700;color:var(--ink)}.map-and-run>.say>.topic,.map-and-run>.say>.fields>dd{font-size:15px;line-height:22px}
.say .scroll{clear:both}.say .choices-tried :is(.n,.numbers){overflow-wrap:normal}.say .choices-tried .n{white-space:nowrap}
.length-map{grid-area:map;margin:0;max-width:720px}.length-map svg{display:block;width:100%;height:auto}.length-map .narrow{display:none}
.length-map figcaption{margin-top:4px;font-size:13px;line-height:1.35;color:var(--muted)}.length-map text{pointer-events:none}
.length-map [role=button]{cursor:pointer}.length-map :focus:not(:focus-visible){outline:0}.length-map :is([role=button]:hover,[aria-pressed=true]){stroke:var(--accent);stroke-width:3px}
.map-and-run:has(.when-phone){display:block}.run-panel:has(.when-phone){border:0;padding:10px 0}
@media (max-width:1100px){.map-and-run{display:block}.map-and-run>.run-panel{margin-top:12px}}
@media (max-width:560px){.length-map .wide{display:none}.length-map .narrow{display:block}.run-panel{border-width:1px 0;border-radius:0;padding-inline:0}}
`.replaceAll('\n', '');

/** Half of a page. */
const WIDE = { widthPx: 604, isNarrow: false };

export async function renderMap({ map, marks }: ShownMap, isScripted: boolean): Promise<Html> {
  const headings = map.columns.map(formatColumnHeading);
  const description = map.rows
    .map(
      ({ name, cells }) =>
        `${name}: ${cells.map((cell, nth) => `${headings[nth]} ${formatMapCell(selectShownFigures(cell), 'meaning')}`).join(', ')}.`,
    )
    .join(' ');
  const wide = await drawSvg(chartMap(map, marks, WIDE));
  const narrow = await drawSvg(chartMap(map, marks, NARROW));
  return html`<figure class="length-map">
    <div class="wide" role="img" aria-label="${description}">${trusted(wide)}</div>
    <div class="narrow" role="img" aria-label="${description}">${trusted(narrow)}</div>
    <figcaption>
      ${describeMapMethod(map)} ${headings.length > 1 && formatMapLegend(map)}
      ${isScripted && 'Select a cell for its run.'}
    </figcaption>
  </figure>`;
}

/** `script/run-panel.ts` fills it again. */
export function renderRunPanel(run: SelectableRun, view: RunView): Html {
  return html`<div class="run-panel" id="selected-run">
    <h2>${run.title}</h2>
    ${renderRunNote(run)}
    <div>${trusted(view.markup)}</div>
    ${renderReportCommand(run)}
  </div>`;
}
