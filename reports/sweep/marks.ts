/** The marks of a sweep's charts for Vega, with places in pixels: the layout must not depend on the width of texts. */
import type { TopLevelSpec } from 'vega-lite';
import { type ColourName, colour } from '../page/palette.ts';

const TEXT = { type: 'text', baseline: 'middle', fontSize: 11, limit: 0 } as const;

/** The kinds of marks, in the order in which a list of marks is drawn. Texts are named for the end at their place. */
const KINDS = {
  rect: { type: 'rect' },
  rule: { type: 'rule' },
  point: { type: 'point', size: 60, opacity: 1, strokeWidth: 1.8 },
  left: { ...TEXT, align: 'left' },
  center: { ...TEXT, align: 'center' },
  right: { ...TEXT, align: 'right' },
} as const;

/** A mark, with its values by the names of Vega's channels. */
export interface VegaMark {
  readonly kind: keyof typeof KINDS;
  readonly channels: Readonly<Record<string, number | string>>;
}

type MarkPosition = readonly [x: number, y: number];

export function rect(
  [x, y]: MarkPosition,
  [width, height]: MarkPosition,
  fill: ColourName,
  fillOpacity = 1,
): VegaMark {
  return { kind: 'rect', channels: { x, y, x2: x + width, y2: y + height, fill: colour(fill), fillOpacity } };
}

export function rule(
  [x, y]: MarkPosition,
  [x2, y2]: MarkPosition,
  stroke: ColourName,
  strokeWidth: number,
): VegaMark {
  return { kind: 'rule', channels: { x, y, x2, y2, stroke: colour(stroke), strokeWidth } };
}

export function point(
  [x, y]: MarkPosition,
  shape: 'circle' | 'diamond',
  name: ColourName,
  isFilled: boolean,
): VegaMark {
  const fill = colour(isFilled ? name : 'surface');
  return { kind: 'point', channels: { x, y, shape, fill, stroke: colour(name) } };
}

export function word(
  [x, y]: MarkPosition,
  text: string,
  fill: ColourName,
  kind: 'left' | 'center' | 'right' = 'left',
): VegaMark {
  return { kind, channels: { x, y, text, fill: colour(fill) } };
}

/** A chart of fixed size. Later lists are drawn over earlier ones. */
export function chart(
  widthPx: number,
  heightPx: number,
  ...lists: readonly (readonly VegaMark[])[]
): TopLevelSpec {
  const layer = lists.flatMap((marks) =>
    Object.entries(KINDS).flatMap(([kind, mark]) => {
      const values = marks.filter((each) => each.kind === kind).map(({ channels }) => channels);
      return values.length === 0 ? [] : [{ data: { values }, mark, encoding: toEncoding(values[0]!) }];
    }),
  );
  return {
    width: widthPx,
    height: heightPx,
    autosize: { type: 'none' },
    padding: 0,
    layer,
    // The whole figure has a description, so its marks have no labels for screen readers.
    config: { aria: false, background: 'transparent', font: 'inherit', view: { stroke: null } },
  };
}

/** Passes all values on as they are. */
function toEncoding(channels: VegaMark['channels']): object {
  const plain = { scale: null, axis: null, legend: null };
  return Object.fromEntries(
    Object.entries(channels).map(([field, value]) => {
      const type = typeof value === 'number' ? 'quantitative' : 'nominal';
      return [field, field.endsWith('2') ? { field } : { field, type, ...plain }];
    }),
  );
}
