/**
 * The picture of a run: its key figures, its timeline and the steps of "Why". The program and the page both draw it.
 */
import { formatMoment } from '../../sim/text/phrases.ts';
import { toSeconds, wrapLines } from '../page/format.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import { chooseTextColour, colour } from '../page/palette.ts';
import { drawRect, drawText } from '../replay/svg.ts';
import { listNodeEntries } from '../sections/legend.ts';
import { BAND_HEIGHT, placePins, toWhyLetter } from '../views/pin-band.ts';
import { buildSummaryViews } from '../views/rows.ts';
import { type ChartScene, pinWhy } from '../views/scene.ts';
import {
  countCharacters,
  drawLanes,
  drawLines,
  drawSheet,
  GUTTER_PX,
  measurePlot,
  place,
  type SheetPart,
  type SheetWords,
  stackParts,
} from './sheet.ts';
import type { ChartView } from '../views/time-row.ts';

export interface RunPictureWords extends SheetWords {
  readonly figures: readonly KeyFigure[];
  /** Lines below "Why", such as caveats and the advice. */
  readonly remarks: readonly string[];
  /** The name of the first run, beside a second one. */
  readonly title?: string;
  /** The same seed with the advised change, or the other side of a comparison. */
  readonly second?: { readonly title: string } & Pick<RunPictureWords, 'figures' | 'remarks'>;
}

const TEXT_PX = 14;
const STEP_INDENT_PX = 76;

/** `scenes` begins with the run as written, and ends with the second one if `words` has it. */
export function drawRunPicture(scenes: readonly ChartScene[], words: RunPictureWords): string {
  const { title = 'As written', second } = words;
  const drawn = second ? [scenes[0]!, scenes.at(-1)!] : [scenes[0]!];
  return drawSheet(words, listNodeEntries(drawn), (widthPx) => {
    const [written, changed] = drawn.map((each) => ({
      ...each,
      plotPx: measurePlot(widthPx),
      settleFromUs: null,
      drainFromUs: null,
    }));
    const scene = pinWhy(written!);
    const rows = listPicturedRows(scene);
    const lanes = drawLanes(rows, widthPx);
    const pins = placePins(scene).map(({ leftPx, rightPx, label }) =>
      drawPin(leftPx + 3, rightPx - leftPx - 6, label),
    );
    const steps = scene.why.map(({ timeUs, sentence }, nth) => {
      const lines = wrapLines(sentence, countCharacters(widthPx - STEP_INDENT_PX, TEXT_PX), 3);
      const { svg, heightPx } = drawLines(lines, TEXT_PX);
      const time = drawText(
        STEP_INDENT_PX - 10,
        TEXT_PX,
        formatMoment(toSeconds(timeUs)),
        `font-size="13" text-anchor="end" fill="${colour('muted')}"`,
      );
      return { svg: drawPin(0, 18, toWhyLetter(nth + 1)) + time + place(STEP_INDENT_PX, 0, svg), heightPx };
    });
    const drawRemarks = (remarks: readonly string[]): readonly SheetPart[] =>
      remarks.map((remark) => drawLines(wrapLines(remark, countCharacters(widthPx, TEXT_PX), 2), TEXT_PX));
    return [
      second ? drawTitledFigures(title, words.figures, widthPx) : drawFigures(words.figures, widthPx),
      { ...lanes, svg: lanes.svg + place(GUTTER_PX, rows[0]!.heightPx - BAND_HEIGHT + 3, pins.join('')) },
      stackParts([...steps, ...drawRemarks(words.remarks)], 3),
      ...(second
        ? [
            drawTitledFigures(second.title, second.figures, widthPx),
            drawLanes(listPicturedRows(changed!), widthPx),
            stackParts(drawRemarks(second.remarks), 3),
          ]
        : []),
    ];
  });
}

/** The key figures already say that the other rows are empty. */
export function listPicturedRows(scene: ChartScene): readonly ChartView[] {
  return buildSummaryViews(scene).filter(({ isEmpty }) => isEmpty !== true);
}

function drawTitledFigures(title: string, figures: readonly KeyFigure[], widthPx: number): SheetPart {
  const { svg, heightPx } = drawFigures(figures, widthPx - GUTTER_PX);
  return {
    svg: drawText(0, 41, title, 'font-size="20" font-weight="700"') + place(GUTTER_PX, 0, svg),
    heightPx,
  };
}

function drawPin(x: number, width: number, label: string): string {
  return (
    drawRect({ x, y: 0, width, height: 18 }, `rx="9" fill="${colour('ink')}"`) +
    drawText(
      x + width / 2,
      13,
      label,
      `font-size="11" font-weight="700" text-anchor="middle" fill="${colour('page')}"`,
    )
  );
}

function drawFigures(figures: readonly KeyFigure[], widthPx: number): SheetPart {
  const heightPx = 66;
  const stepPx = (widthPx + 12) / figures.length;
  const tiles = figures.map(({ name, label, value, note, tone, isZero }, nth) => {
    const isSolid = name === 'lost' && !isZero;
    const muted = colour(isSolid ? 'page' : 'muted');
    const ink = isSolid || isZero ? muted : colour(chooseTextColour(tone));
    const ground = isSolid ? `fill="${colour('lost')}"` : `fill="none" stroke="${colour('hairline')}"`;
    return place(
      nth * stepPx,
      0,
      drawRect({ x: 0, y: 0, width: stepPx - 12, height: heightPx }, `rx="7" ${ground}`) +
        drawText(12, 17, label, `font-size="12" fill="${muted}"`) +
        drawText(12, 43, value, `font-size="25" font-weight="${isZero ? 400 : 700}" fill="${ink}"`) +
        drawText(
          12,
          58,
          wrapLines(note, countCharacters(stepPx - 30, 11), 1)[0]!,
          `font-size="11" fill="${muted}"`,
        ),
    );
  });
  return { svg: tiles.join(''), heightPx };
}
