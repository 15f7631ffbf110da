/** The picture of several runs on one time axis, each on a card. The program and the page both draw it. */
import { wrapLines } from '../page/format.ts';
import { colour } from '../page/palette.ts';
import { drawRect } from '../replay/svg.ts';
import { listNodeEntries } from '../sections/legend.ts';
import type { ChartScene } from '../views/scene.ts';
import { listPicturedRows } from './run-picture.ts';
import {
  countCharacters,
  drawLanes,
  drawLines,
  drawSheet,
  measurePlot,
  place,
  type SheetPart,
  type SheetWords,
  stackParts,
} from './sheet.ts';

const GAP_PX = 32;

interface PicturedCard {
  readonly name: string;
  readonly seed: number;
  /** True for the recommended configuration. */
  readonly isTaken: boolean;
  /** The scorecard of the drawn run, in a line. */
  readonly figures: string;
  /** What is worse in other seeds; empty if nothing is. */
  readonly worse: string;
}

export interface CardsPictureWords extends SheetWords {
  readonly cards: readonly PicturedCard[];
  /** Lines below the cards. */
  readonly remarks: readonly string[];
}

/** `scenes` has one for each card. */
export function drawCardsPicture(scenes: readonly ChartScene[], words: CardsPictureWords): string {
  return drawSheet(words, listNodeEntries(scenes), (widthPx) => {
    const columns = Math.min(2, scenes.length);
    const stepPx = (widthPx + GAP_PX) / columns;
    const cardPx = stepPx - GAP_PX;
    const cards = words.cards.map((card, nth): SheetPart => {
      const scene = { ...scenes[nth]!, plotPx: measurePlot(cardPx), settleFromUs: null, drainFromUs: null };
      const lanes = drawLanes(listPicturedRows(scene), cardPx);
      const { svg, heightPx } = stackParts([drawHeading(card, cardPx), lanes], 2);
      const frame = drawRect(
        { x: -10, y: 0, width: cardPx + 20, height: heightPx + 12 },
        `rx="8" fill="none" stroke="${colour(card.isTaken ? 'good' : 'faultLine')}" stroke-width="${card.isTaken ? 2 : 1}"`,
      );
      return { svg: place((nth % columns) * stepPx, 0, place(0, 6, svg) + frame), heightPx: heightPx + 12 };
    });
    const rows = [cards.slice(0, columns), cards.slice(columns)].map((row) => ({
      svg: row.map(({ svg }) => svg).join(''),
      heightPx: Math.max(0, ...row.map(({ heightPx }) => heightPx)),
    }));
    const remarks = words.remarks.map((remark) =>
      drawLines(wrapLines(remark, countCharacters(widthPx, 14), 2), 14),
    );
    return [stackParts([...rows, ...remarks], 8)];
  });
}

function drawHeading({ name, seed, isTaken, figures, worse }: PicturedCard, widthPx: number): SheetPart {
  const draw = (text: string, fontPx: number, look: string): SheetPart =>
    drawLines(text === '' ? [] : wrapLines(text, countCharacters(widthPx, fontPx, true), 2), fontPx, look);
  return stackParts(
    [
      draw(name, 18, 'font-weight="700"'),
      draw(
        `${isTaken ? '✓ best choice, ' : ''}seed ${seed}`,
        13,
        `fill="${colour(isTaken ? 'good' : 'muted')}"`,
      ),
      draw(figures, 15, 'font-weight="650"'),
      draw(worse, 13, `fill="${colour('muted')}"`),
    ],
    1,
  );
}
