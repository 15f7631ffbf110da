/** What the Vega-Lite specifications of a sweep share. Their margins are fixed, because Node cannot measure texts. */
import type { Config } from 'vega-lite';
import { colour } from '../page/palette.ts';

/** The room for a chart. In a narrow chart, the names of rows go above the rows instead of beside them. */
export interface Room {
  readonly widthPx: number;
  readonly isNarrow: boolean;
}

/** The room on a phone. A tablet shows the same chart larger. */
export const NARROW: Room = { widthPx: 360, isNarrow: true };

const CHARACTER_PX = 7;
const NAME_CHARACTERS_MAX = 48;
const LINE_PX = 13;

export const CHART_CONFIG: Config = {
  // The whole figure has a description, so its marks have no labels for screen readers.
  aria: false,
  autosize: { type: 'none' },
  background: 'transparent',
  font: 'system-ui, sans-serif',
  view: { stroke: null },
  text: { fontSize: 12, color: colour('ink') },
  axis: {
    domain: false,
    ticks: false,
    gridColor: colour('grid'),
    labelColor: colour('muted'),
    labelFontSize: 12,
    labelLimit: 0,
    labelPadding: 6,
    titleColor: colour('muted'),
    titleFontSize: 12,
    titleFontWeight: 400,
  },
  axisQuantitative: { tickCount: 4 },
};

/** Names can repeat, so a band is known by its number, and this expression gives its label. */
export function labelBands(names: readonly (string | readonly string[])[]): string {
  // Unlike JSON, Vega allows no line separator in a string.
  return `${JSON.stringify(names).replaceAll(/\s/g, ' ')}[datum.value]`;
}

/** Breaks a name between its settings, or else between words, or else anywhere. Nothing is cut. */
function breakName(name: string, most: number): readonly string[] {
  const ends = [`.{1,${most}}$`, `.{1,${most - 1}},(?= )`, `.{1,${most}}(?= )`, `.{1,${most}}`];
  return name.replaceAll(/\s/g, ' ').match(new RegExp(`(?! )(?:${ends.join('|')})`, 'gu')) ?? [''];
}

/** The size of a chart with a band for each name, and the channel that places data by their field `row`. */
export function layOutBands(
  names: readonly string[],
  { widthPx, isNarrow }: Room,
  { top = 4, right = 24, bottom = 40 } = {},
) {
  const most = isNarrow ? NAME_CHARACTERS_MAX : Math.floor((0.4 * widthPx) / CHARACTER_PX);
  const labels = names.map((name) => breakName(name, most));
  const left = isNarrow ? 6 : 14 + CHARACTER_PX * Math.max(...labels.flat().map(({ length }) => length));
  const extraPx = LINE_PX * (Math.max(...labels.map(({ length }) => length)) - 1);
  const step = isNarrow ? 46 + extraPx : Math.max(27, 20 + extraPx);
  // Vega places the first line, and the others hang below it.
  const extraLines = `${JSON.stringify(labels.map(({ length }) => length - 1))}[datum.value]`;
  const lift = { expr: isNarrow ? `-21 - ${LINE_PX} * ${extraLines}` : `${-LINE_PX / 2} * ${extraLines}` };
  const gap = (21 + extraPx) / step;
  return {
    frame: {
      width: widthPx - left - right,
      height: { step },
      padding: { left, top, right, bottom },
      config: CHART_CONFIG,
    },
    y: {
      field: 'row',
      type: 'ordinal',
      scale: {
        type: 'band',
        domain: [...names.keys()] as number[],
        paddingInner: isNarrow ? gap : 0.1,
        paddingOuter: isNarrow ? gap / 2 : 0,
        align: 1,
      },
      axis: {
        title: null,
        labelExpr: labelBands(labels),
        labelColor: colour('ink'),
        labelLineHeight: LINE_PX,
        labelOffset: lift,
        ...(isNarrow && ({ labelAlign: 'left', labelPadding: 0 } as const)),
      },
    },
  } as const;
}

/** The channel that places data by their field `column`, below these headings. */
export function encodeColumns(headings: readonly string[], axis: object = {}) {
  return {
    field: 'column',
    type: 'ordinal',
    scale: { type: 'band', domain: [...headings.keys()] as number[], paddingInner: 0.05 },
    axis: { title: null, orient: 'top', labelAngle: 0, labelExpr: labelBands(headings), ...axis },
  } as const;
}
