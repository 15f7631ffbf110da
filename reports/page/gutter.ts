/** The column left of the charts. It is HTML, so that the browser shortens long names. */
import { truncateMiddle } from './format.ts';
import { type Html, html, trusted, type HtmlContent } from './markup.ts';
import type { ColourName } from './palette.ts';
import type { Tone } from '../../sim/output/document/document.ts';

export interface LaneName {
  readonly text: string;
  /** What the lane shows of its subject, such as `confirmed`. */
  readonly measure?: string;
  readonly total?: string;
  readonly topPx: number;
  readonly heightPx: number;
  /** True for a heading over the lanes below it, absent for the name of a lane. */
  readonly heading?: boolean;
}

export function renderLaneNames(names: readonly LaneName[]): Html {
  return html`${names.map(({ text, topPx, heightPx, heading, measure, total }) =>
    measure !== undefined
      ? html`<span
          class="lane lane-measure"
          style="top:${topPx}px;height:${heightPx}px"
          title="${text}: ${measure}"
          ><bdi>${text}:</bdi> <span><i>${measure}</i> <b>${total}</b></span></span
        >`
      : html`<span
          class="${heading === true ? 'lane lane-heading' : 'lane'}"
          style="top:${topPx}px;height:${heightPx}px;line-height:${heightPx}px"
          title="${text}"
          ><bdi>${text}</bdi></span
        >`,
  )}`;
}

/** The alternative follows an "or", and phones leave it out. */
export type RowTitle = readonly [name: string, alternative?: string];

/** The title of a row in its colour, with an optional total. */
export function renderRowTitle(
  title: RowTitle,
  tone: Tone,
  { total = '', isEmpty = false }: { total?: HtmlContent; isEmpty?: boolean } = {},
): Html {
  const [first, other] = title;
  return html`<span class="row-title${isEmpty && ' is-empty'}" style="--tone:var(--${tone})"
    ><span>${first}${other !== undefined && html`<i> or ${other}</i>`}</span
    >${total !== '' && html`<b>${total}</b>`}</span
  >`;
}

export interface KeyEntry {
  readonly label: string;
  readonly colour: ColourName;
  readonly line: 'solid' | 'dashed' | 'area' | 'band' | 'dots';
}

/** The opacity of a stacked area, in its chart and in its key. */
export const BAND_OPACITY = 0.6;

/** The largest length of a title on a phone: two lines of its column. Longer titles are cut in the middle. */
const TITLE_CHARACTERS_MAX = 25;

/** A title and the key to its lines, each drawn as in the chart. */
export function renderSeriesKey(title: string, detail: string, entries: readonly KeyEntry[]): Html {
  const short = truncateMiddle(title, TITLE_CHARACTERS_MAX);
  const name =
    short === title
      ? html`<bdi>${title}</bdi>`
      : html`<bdi class="when-wide">${title}</bdi><bdi class="when-phone">${short}</bdi>`;
  return html`<div class="key">
    <strong title="${title}">${name}${detail !== '' && html` <small>${detail}</small>`}</strong>
    <ul>
      ${entries.map((entry) => html`<li>${renderSwatch(entry)}${entry.label}</li>`)}
    </ul>
  </div>`;
}

function renderSwatch({ colour, line }: KeyEntry): Html {
  const shapes = {
    solid: `<path d="M1 5H21" stroke="var(--${colour})" stroke-width="2"/>`,
    dashed: `<path d="M1 5H21" stroke="var(--${colour})" stroke-width="2" stroke-dasharray="4 3"/>`,
    area: `<path d="M1 9V2H21V9" fill="var(--${colour})" fill-opacity=".25" stroke="var(--${colour})"/>`,
    band: `<path d="M1 9V1H21V9" fill="var(--${colour})" fill-opacity="${BAND_OPACITY}"/>`,
    dots: `<path d="M4 5h.01M11 5h.01M18 5h.01" stroke="var(--${colour})" stroke-width="4" stroke-linecap="round"/>`,
  };
  return trusted(`<svg width="22" height="10" aria-hidden="true" fill="none">${shapes[line]}</svg>`);
}
