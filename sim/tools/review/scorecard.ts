/** Tiles with a count each, for the first screen of a page that has no run to draw. */
import { chooseTextColour } from '../../../reports/page/palette.ts';
import { type Html, html } from '../../../reports/page/markup.ts';
import type { Tone } from '../../output/document/document.ts';
import { formatNumber } from '../../text/phrases.ts';

/** A count of zero is grey, whatever its tone. */
export function renderScorecard(
  tiles: readonly { readonly count: number; readonly label: string; readonly tone: Tone }[],
): Html {
  return html`<dl class="scorecard">
    ${tiles.map(
      ({ count, label, tone }) =>
        html`<div>
          <dt>${label}</dt>
          <dd style="color:var(--${count === 0 ? 'muted' : chooseTextColour(tone)})">
            ${formatNumber(count)}
          </dd>
        </div>`,
    )}
  </dl>`;
}
