/** A chart on the page, with a description for screen readers, a key, and a table with the same data. */
import type { TopLevelSpec } from 'vega-lite';
import { type Html, html, trusted } from '../page/markup.ts';
import type { SweepCell } from '../../sim/analysis/sweep/sweep.ts';
import { ROWS_MAX } from './label.ts';
import { drawSvg } from './vega.ts';
import { type Room, NARROW } from './chart-style.ts';

const WIDE: Room = { widthPx: 960, isNarrow: false };

export interface Figure {
  readonly heading: string;
  /** One chart, or several below each other. */
  readonly draw: (room: Room) => readonly TopLevelSpec[];
  readonly description: string;
  /** A sentence or two on how to read the chart. */
  readonly note: Html | string;
  readonly table: Html;
}

export async function renderFigure({ heading, draw, description, note, table }: Figure): Promise<Html> {
  const drawAll = async (room: Room): Promise<string> => {
    let svg = '';
    for (const spec of draw(room)) svg += await drawSvg(spec);
    return svg;
  };
  const [wide, narrow] = [await drawAll(WIDE), await drawAll(NARROW)];
  return html`<figure class="sweep-chart">
    <figcaption>
      <h3>${heading}</h3>
      <p class="lead">${note}</p>
    </figcaption>
    <div class="wide" role="img" aria-label="${description}">${trusted(wide)}</div>
    <div class="narrow" role="img" aria-label="${description}">${trusted(narrow)}</div>
    <details class="data">
      <summary>Show data</summary>
      ${table}
    </details>
  </figure>`;
}

/** A note that names the number of rows, if not all of them are drawn. */
export function describeOmittedRows(cells: readonly SweepCell[]): string {
  return cells.length > ROWS_MAX ? ` The first ${ROWS_MAX} of ${cells.length} configurations are shown.` : '';
}
