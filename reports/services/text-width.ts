/**
 * Fits labels without a browser. The reader's font is not known, so the widths are those of a wide one, DejaVu Sans.
 */
import { truncateMiddle } from '../page/format.ts';

export interface LabelFont {
  readonly sizePx: number;
  readonly isBold: boolean;
}

const BOLD_WIDTHS_EM: readonly (readonly [RegExp, number])[] = [
  [/[ijl .,'/|I]/, 0.37],
  [/[frt:;!()_-]/, 0.5],
  [/[csz]/, 0.6],
  [/[mwMW@%]/, 1.11],
  [/[\da-z]/, 0.71],
  [/[ -~●↳]/, 0.88],
  [/\p{Extended_Pictographic}/u, 1.5],
];
const OTHER_WIDTH_EM = 1.12;
const REGULAR_SHARE = 0.9;

export function measureText(text: string, { sizePx, isBold }: LabelFont): number {
  const widths = [...text].map(
    (character) => BOLD_WIDTHS_EM.find(([pattern]) => pattern.test(character))?.[1] ?? OTHER_WIDTH_EM,
  );
  return Math.ceil(sizePx * (isBold ? 1 : REGULAR_SHARE) * widths.reduce((sum, width) => sum + width, 0));
}

export function fitText(text: string, font: LabelFont, roomPx: number): string {
  let characters = Math.min(text.length, roomPx);
  while (characters > 3 && measureText(truncateMiddle(text, characters), font) > roomPx) characters -= 1;
  return truncateMiddle(text, characters);
}
