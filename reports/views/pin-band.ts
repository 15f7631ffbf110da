/** The band below the faults: pins for key events or the steps of "Why", and the names of the run's phases. */
import { toSeconds } from '../page/format.ts';
import { type Html, html } from '../page/markup.ts';
import { colour } from '../page/palette.ts';
import { drawTexts } from './draw.ts';
import type { ChartScene } from './scene.ts';
import { listPhases, toPixel, type TimeAxis, estimateWidth } from './time-row.ts';

export const BAND_HEIGHT = 24;
const GAP = 4;
/** The width of a pin with one digit, including the margin that makes it large enough to touch. */
const PIN_PX = 24;
const CHARACTER_PX = 6.2;

type Pinned = TimeAxis & Pick<ChartScene, 'pins' | 'pinsWhy'>;

interface EventPin {
  /** The first and the last line of the timeline that the pin stands for. */
  readonly first: number;
  readonly last: number;
  /** The pixel of the first line's moment. */
  readonly fromPx: number;
  readonly leftPx: number;
  readonly rightPx: number;
  readonly label: string;
}

/** Screen readers and the Tab key reach the list of key events instead. */
export function renderPins(scene: Pinned & Pick<ChartScene, 'story'>): Html {
  return html`<div class="pins" aria-hidden="true">
    ${placePins(scene).map(({ first, last, leftPx, rightPx, label }) => {
      const sentences = scene.story.slice(first - 1, last).map(({ sentence }) => sentence);
      return html`<a
        href="${scene.pinsWhy === true ? `#t=${toSeconds(scene.story[last - 1]!.timeUs)}` : `#step-${first}`}"
        tabindex="-1"
        style="left:${leftPx.toFixed(1)}px;width:${(rightPx - leftPx).toFixed(1)}px"
        title="${sentences.join('\n')}"
        >${label}</a
      >`;
    })}
  </div>`;
}

export function placePins(scene: Pinned): readonly EventPin[] {
  const pins: EventPin[] = [];
  for (const { timeUs, line } of scene.pins) {
    const atPx = toPixel(scene, timeUs);
    let pin = createPin(line, line, atPx, atPx, scene);
    for (let before = pins.at(-1); before !== undefined; before = pins.at(-1)) {
      if (before.rightPx <= pin.leftPx) break;
      pins.pop();
      pin = createPin(before.first, line, before.fromPx, atPx, scene);
    }
    pins.push(pin);
  }
  return pins;
}

/** The steps of "Why" have letters, so that a number means the same key event on every tab. The first step is 1. */
export function toWhyLetter(step: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + step - 1);
}

/** A pin midway between the moments of its events, and within the axis. */
function createPin(
  first: number,
  last: number,
  fromPx: number,
  toPx: number,
  { plotPx, pinsWhy }: Pinned,
): EventPin {
  const format = pinsWhy === true ? toWhyLetter : String;
  const label = first === last ? format(first) : `${format(first)}–${format(last)}`;
  const half = Math.max(PIN_PX, label.length * CHARACTER_PX + PIN_PX / 2) / 2;
  const centre = Math.min(Math.max((fromPx + toPx) / 2, half), plotPx - half);
  return { first, last, fromPx, leftPx: centre - half, rightPx: centre + half, label };
}

/** The names of phases; `heightPx` is the height of the row. */
export function drawPhaseNames(scene: Pinned, heightPx: number): string {
  const pins = placePins(scene);
  const names = listPhases(scene).flatMap(({ name, atUs, goesOn }) => {
    const text = goesOn ? `${name} …` : name;
    const atPx = toPixel(scene, atUs);
    const widthPx = estimateWidth(text);
    const x = placeBesidePins(atPx, widthPx, pins, scene.plotPx);
    // Far from its line, a name would mark the wrong moment.
    return Math.abs(x - atPx) > widthPx + PIN_PX ? [] : [{ x: x + GAP, y: heightPx - 8, text }];
  });
  const apart = names.filter(
    ({ x }, nth) => nth === 0 || x >= names[nth - 1]!.x + estimateWidth(names[nth - 1]!.text),
  );
  return drawTexts(apart, { fill: colour('muted'), 'font-size': '10.5px', 'font-style': 'italic' });
}

/** The first place for a name from `atPx` on that no pin covers, or else the last one before it. */
function placeBesidePins(atPx: number, widthPx: number, pins: readonly EventPin[], plotPx: number): number {
  let place = atPx;
  for (const { leftPx, rightPx } of pins) if (leftPx < place + widthPx && rightPx > place) place = rightPx;
  if (place + widthPx <= plotPx) return place;
  place = Math.min(atPx, plotPx) - widthPx;
  for (const { leftPx, rightPx } of pins.toReversed())
    if (leftPx < place + widthPx && rightPx > place) place = leftPx - widthPx;
  return place;
}
