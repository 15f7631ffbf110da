/** The frame of a picture for a postmortem or a slide: 16:9, with a verdict above and its provenance below. */
import type { TextTone } from '../../sim/output/document/document.ts';
import { truncateMiddle, wrapLines } from '../page/format.ts';
import { chooseTextColour, colour } from '../page/palette.ts';
import { renderPatternDefinitions } from '../page/patterns.ts';
import { drawRect, drawText, escapeText } from '../replay/svg.ts';
import type { LegendEntry } from '../sections/legend.ts';
import { AXIS_SHARE, type ChartView } from '../views/time-row.ts';
import type { LaneName } from '../page/gutter.ts';

export const PICTURE_SIZE = { width: 1600, height: 900 } as const;

/** A sheet is laid out at the first of these widths at which its content fits, and is then scaled. */
const WIDTH_MIN = 1120;
const WIDTH_STEP = 48;
const MARGIN = 28;
const FOOT_HEIGHT = 48;
const HEADLINE_PX = 23;
export const GUTTER_PX = 190;
const GUTTER_CHARACTERS = 26;
const FONT = "system-ui, 'Segoe UI', Roboto, 'Liberation Sans', sans-serif";

/** A part of a picture, drawn from its own upper left corner. */
export interface SheetPart {
  readonly svg: string;
  readonly heightPx: number;
}

export interface SheetWords {
  readonly label: string;
  readonly tone: TextTone;
  readonly headline: string;
  /** What was simulated, with the versions and the seed. */
  readonly provenance: string;
}

/** The characters that surely fit. The reader's fonts are not known, so this assumes a wide one. */
export function countCharacters(widthPx: number, fontPx: number, isBold = false): number {
  return Math.floor(widthPx / (fontPx * (isBold ? 0.63 : 0.55)));
}

export function place(x: number, y: number, svg: string): string {
  return `<g transform="translate(${Math.round(x)},${Math.round(y)})">${svg}</g>`;
}

export function stackParts(parts: readonly SheetPart[], gapPx: number): SheetPart {
  let y = 0;
  const svg = parts.map((part) => place(0, (y += part.heightPx + gapPx) - part.heightPx - gapPx, part.svg));
  return { svg: svg.join(''), heightPx: Math.max(0, y - gapPx) };
}

export function drawLines(lines: readonly string[], fontPx: number, look = ''): SheetPart {
  const linePx = Math.round(fontPx * 1.35);
  const svg = lines.map((line, nth) =>
    drawText(0, fontPx + nth * linePx, line, `font-size="${fontPx}" ${look}`),
  );
  return { svg: svg.join(''), heightPx: lines.length * linePx };
}

/** The width of the axis of `drawLanes`. */
export function measurePlot(widthPx: number): number {
  return Math.floor((widthPx - GUTTER_PX) * AXIS_SHARE);
}

/** The rows of the page's own charts, with their names as SVG. */
export function drawLanes(rows: readonly ChartView[], widthPx: number): SheetPart {
  const parts = rows.map(({ chart, heightPx, heading, names }, nth) => {
    const titles: readonly LaneName[] = names ?? [{ text: heading, topPx: 0, heightPx, heading: true }];
    const words = titles.map(({ text, topPx, heightPx: linePx, heading: isBold, measure, total = '' }) => {
      const rest = measure === undefined ? '' : `: ${measure} ${total}`.trimEnd();
      return drawText(
        0,
        topPx + linePx / 2 + 4,
        truncateMiddle(text, Math.max(5, GUTTER_CHARACTERS - rest.length)) + rest,
        `font-size="12"${isBold ? ' font-weight="650"' : ''}`,
      );
    });
    const line =
      nth === 0 ? '' : drawRect({ x: 0, y: 0, width: widthPx, height: 1 }, `fill="${colour('hairline')}"`);
    return { svg: line + words.join('') + place(GUTTER_PX, 0, chart.text), heightPx };
  });
  return stackParts(parts, 0);
}

function drawHeadline({ label, tone, headline }: SheetWords, widthPx: number): SheetPart {
  const badgePx = label.length * 10.5 + 20;
  const lines = wrapLines(headline, countCharacters(widthPx - badgePx - 14, HEADLINE_PX, true), 4);
  const { svg, heightPx } = drawLines(lines, HEADLINE_PX, 'font-weight="700"');
  const badge =
    drawRect({ x: 0, y: 3, width: badgePx, height: 25 }, `rx="4" fill="${colour(chooseTextColour(tone))}"`) +
    drawText(
      badgePx / 2,
      20.5,
      label.toUpperCase(),
      `font-size="14" font-weight="700" text-anchor="middle" fill="${colour('page')}"`,
    );
  return { svg: badge + place(badgePx + 14, 0, svg), heightPx };
}

function drawFoot(legend: readonly LegendEntry[], provenance: string, widthPx: number): string {
  const muted = `font-size="12" fill="${colour('muted')}"`;
  let x = 0;
  const entries = legend.map((entry) => {
    if (entry === false) return '';
    const [fill, text] = entry;
    const swatch = drawRect(
      { x, y: 2, width: 18, height: 12 },
      `rx="2" fill="${fill}" stroke="${colour('hairline')}"`,
    );
    const words = drawText(x + 23, 12, text, muted);
    x += 38 + text.length * 6.4;
    return swatch + words;
  });
  return entries.join('') + drawText(0, 33, truncateMiddle(provenance, countCharacters(widthPx, 12)), muted);
}

/** `drawBody` returns the parts between the verdict and the legend for a width. */
export function drawSheet(
  words: SheetWords,
  legend: readonly LegendEntry[],
  drawBody: (widthPx: number) => readonly SheetPart[],
  widthMin = WIDTH_MIN,
): string {
  for (let width = widthMin; ; width += WIDTH_STEP) {
    const height = (width * PICTURE_SIZE.height) / PICTURE_SIZE.width;
    const innerPx = width - 2 * MARGIN;
    const parts = [drawHeadline(words, innerPx), ...drawBody(innerPx)];
    const sparePx = height - MARGIN - FOOT_HEIGHT - stackParts(parts, 0).heightPx;
    if (sparePx < parts.length * 8) continue;
    const content = stackParts(parts, Math.min(28, sparePx / parts.length)).svg;
    const patterns = /<defs>.*<\/defs>/.exec(renderPatternDefinitions().text)![0];
    return (
      `<svg xmlns="http://www.w3.org/2000/svg" width="${PICTURE_SIZE.width}" height="${PICTURE_SIZE.height}" ` +
      `viewBox="0 0 ${width} ${height}" role="img" aria-label="${escapeText(words.headline)}" ` +
      `font-family="${FONT}" fill="${colour('ink')}">` +
      patterns +
      drawRect({ x: 0, y: 0, width, height }, `fill="${colour('page')}"`) +
      place(MARGIN, MARGIN - 8, content) +
      place(MARGIN, height - FOOT_HEIGHT, drawFoot(legend, words.provenance, innerPx)) +
      '</svg>'
    );
  }
}
