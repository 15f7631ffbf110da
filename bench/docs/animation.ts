/**
 * The replay as an animated SVG, for the manual. It is a row
 * of frames, each visible for its time. Where reduced motion is asked for, only the worst moment is shown.
 */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { wrapLines } from '../../reports/page/format.ts';
import { findCaption, type Replay } from '../../reports/replay/replay.ts';
import { formatMoment } from '../../sim/text/phrases.ts';
import { measurePictureHeight } from '../../reports/replay/cluster-picture.ts';
import { getClusterAt, drawFrame } from '../../reports/replay/frame.ts';
import { drawText } from '../../reports/replay/svg.ts';

const WIDTH = 760;
const FOOT = 72;
const CAPTION_COLUMNS = 84;
/** Frames in a second. Equal frames that follow each other are one. */
const RATE = 3;
/** The last picture stays for so long before the replay begins again. */
const REST_SECONDS = 3;

interface Shot {
  readonly fromS: number;
  readonly drawing: string;
}

export function drawAnimation(replay: Replay, answer: RunAnswer): string {
  const title = wrapLines(answer.sentence, 54);
  const top = 28 + 30 * title.length;
  const bottom = top + measurePictureHeight(getClusterAt(replay, 0), WIDTH - 40);
  const shots = drawShots(replay, { top, bottom });
  const lastS = replay.parts.reduce((sum, { seconds }) => sum + seconds, 0);
  const allS = lastS + REST_SECONDS;
  const percent = (seconds: number): string => `${Math.round((seconds / allS) * 1e4) / 100}%`;
  const rules = shots.map(({ fromS }, nth) => {
    const toS = shots[nth + 1]?.fromS ?? allS;
    const before = nth === 0 ? '' : '0%{visibility:hidden}';
    const after = toS >= allS ? '' : `${percent(toS)}{visibility:hidden}`;
    return `@keyframes f${nth}{${before}${percent(fromS)}{visibility:visible}${after}}#f${nth}{animation-name:f${nth}}`;
  });
  const height = bottom + FOOT;
  const style =
    `g.f{visibility:hidden;animation:${allS}s step-end infinite}${rules.join('')}` +
    `@media (prefers-reduced-motion:reduce){g.f{animation:none}#f${shots.length - 1}{visibility:visible}}`;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" ` +
    `font-family="system-ui, 'Segoe UI', Roboto, 'Liberation Sans', sans-serif" fill="var(--ink)"><style>${style}</style>` +
    `<rect width="${WIDTH}" height="${height}" fill="var(--page)"/>` +
    title.map((line, nth) => drawText(20, 36 + 30 * nth, line, 'font-size="23" font-weight="700"')).join('') +
    shots.map(({ drawing }, nth) => `<g class="f" id="f${nth}">${drawing}</g>`).join('') +
    `</svg>`
  );
}

/** The upper and lower edge of the cluster. */
interface Edges {
  readonly top: number;
  readonly bottom: number;
}

function drawShots(replay: Replay, edges: Edges): readonly Shot[] {
  const shots: Shot[] = [];
  let fromS = 0;
  for (const { fromUs, toUs, seconds } of replay.parts) {
    const count = Math.max(1, Math.round(seconds * RATE));
    for (let nth = 0; nth < count; nth += 1)
      shots.push(
        drawShot(replay, edges, fromUs + ((toUs - fromUs) * nth) / count, fromS + (seconds * nth) / count),
      );
    fromS += seconds;
  }
  shots.push(drawShot(replay, edges, replay.parts.at(-1)!.toUs, fromS));
  return shots.filter(({ drawing }, nth) => drawing !== shots[nth - 1]?.drawing);
}

function drawShot(replay: Replay, { top, bottom }: Edges, us: number, fromS: number): Shot {
  const words = findCaption(replay, us);
  const cluster = drawFrame(replay, us, WIDTH - 40).replace('<svg', `<svg x="20" y="${top}"`);
  // Whole seconds, so that a frame in which nothing else changes need not be drawn again.
  const time = drawText(
    20,
    bottom + 32,
    formatMoment(Math.floor(us / 1_000_000)),
    'font-size="16" fill="var(--muted)"',
  );
  const [first = '', second = '', more] = wrapLines(words, CAPTION_COLUMNS);
  const caption = [first, more === undefined ? second : `${second} …`].map((line, nth) =>
    drawText(66, bottom + 32 + 20 * nth, line, 'font-size="16"'),
  );
  return { fromS, drawing: `${cluster}${time}${caption.join('')}` };
}
