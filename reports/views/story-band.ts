/** The band below the faults: numbered pins for the lines of the story, and names where the phases of the run begin. */
import { type Html, html } from '../page/markup.ts';
import { colour } from '../page/palette.ts';
import { texts } from './draw.ts';
import type { Scene } from './scene.ts';
import { PLOT_WIDTH, phasesOf, pixelOf, widthOf } from './time-row.ts';

export const BAND_HEIGHT = 24;
const GAP = 4;

/** A layout of the pins. The style sheet shows the layout that fits the screen. */
interface PinLayout {
  readonly name: string;
  readonly widthPx: number;
  /** The width of a pin with one digit. */
  readonly pinPx: number;
  /**
   * True if a pin names the first and the last line that it stands for. Otherwise it names only the first line and
   * stays round.
   */
  readonly saysRange: boolean;
}

const WIDE: PinLayout = { name: 'wide', widthPx: PLOT_WIDTH, pinPx: 16, saysRange: true };
/** The layouts for narrow screens. The charts are drawn narrower there, and fingers need more room than a mouse. */
const NARROW: readonly PinLayout[] = [
  { name: 'tablet', widthPx: 400, pinPx: 24, saysRange: true },
  { name: 'phone', widthPx: 200, pinPx: 24, saysRange: false },
];

const CHARACTER_PX = 6.2;
const PIN_GAP = 2;

interface Pin {
  /** The first and the last line of the story that the pin stands for. */
  readonly first: number;
  readonly last: number;
  /** The pixels of the moments of these lines. */
  readonly fromPx: number;
  readonly toPx: number;
  readonly leftPx: number;
  readonly rightPx: number;
  readonly label: string;
}

/** The pins for each width of the charts. Screen readers and the Tab key reach the story itself. */
export function pinsOver(scene: Scene): Html {
  return html`${[WIDE, ...NARROW].map(
    (layout) =>
      html`<div class="pins pins-${layout.name}" aria-hidden="true">
        ${pinsOf(scene, layout).map((pin) => pinLink(scene, layout, pin))}
      </div>`,
  )}`;
}

function pinLink({ story }: Scene, { name, widthPx }: PinLayout, pin: Pin): Html {
  const { first, last, leftPx, rightPx, label } = pin;
  const percent = (px: number): string => `${Number(((100 * px) / widthPx).toFixed(2))}%`;
  // Touch screens cannot hover, so only the wide layout has titles.
  const told = name === WIDE.name ? story.slice(first - 1, last).map(({ sentence }) => sentence) : [];
  return html`<a
    href="#step-${first}"
    tabindex="-1"
    style="left:${percent(leftPx)};width:${percent(rightPx - leftPx)}"
    title="${told.length > 0 && told.join('\n')}"
    >${label}</a
  >`;
}

function pinsOf(scene: Scene, layout: PinLayout): readonly Pin[] {
  const pins: Pin[] = [];
  for (const { timeUs, line } of scene.pins) {
    const atPx = (pixelOf(scene, timeUs) * layout.widthPx) / PLOT_WIDTH;
    let pin = pinFor(line, line, atPx, atPx, layout);
    for (let before = pins.at(-1); before !== undefined; before = pins.at(-1)) {
      if (before.rightPx + PIN_GAP <= pin.leftPx) break;
      pins.pop();
      pin = pinFor(before.first, line, before.fromPx, atPx, layout);
    }
    pins.push(pin);
  }
  return pins;
}

/** A pin in the middle between the moments of its lines, and within the axis. */
function pinFor(first: number, last: number, fromPx: number, toPx: number, layout: PinLayout): Pin {
  const { widthPx, pinPx, saysRange } = layout;
  const label = first === last || !saysRange ? String(first) : `${first}–${last}`;
  const half = Math.max(pinPx, label.length * CHARACTER_PX + pinPx / 2) / 2;
  const centre = Math.min(Math.max((fromPx + toPx) / 2, half), widthPx - half);
  return { first, last, fromPx, toPx, leftPx: centre - half, rightPx: centre + half, label };
}

/** The names of phases; `heightPx` is the height of the row. */
export function phaseNames(scene: Scene, heightPx: number): string {
  const pins = pinsOf(scene, WIDE);
  const names = phasesOf(scene).map(({ name, atUs, goesOn }) => {
    const text = goesOn ? `${name} …` : name;
    return { x: besidePins(pixelOf(scene, atUs), widthOf(text), pins) + GAP, y: heightPx - 8, text };
  });
  return texts(names, { fill: colour('muted'), 'font-size': '10.5px', 'font-style': 'italic' });
}

/** The first place for a name from `atPx` on that no pin covers, or else the last one before it. */
function besidePins(atPx: number, widthPx: number, pins: readonly Pin[]): number {
  let place = atPx;
  for (const { leftPx, rightPx } of pins) if (leftPx < place + widthPx && rightPx > place) place = rightPx;
  if (place + widthPx <= PLOT_WIDTH) return place;
  place = Math.min(atPx, PLOT_WIDTH) - widthPx;
  for (const { leftPx, rightPx } of pins.toReversed())
    if (leftPx < place + widthPx && rightPx > place) place = leftPx - widthPx;
  return place;
}
