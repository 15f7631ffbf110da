/** The replay as part of a page. It opens on the worst moment, and the page's script plays it. */
import { formatMoment } from '../../sim/text/phrases.ts';
import { toSeconds } from '../page/format.ts';
import { type Html, html, trusted } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { renderClusterFigure, PICTURE_WIDTH } from './cluster-picture.ts';
import { getClusterAt, drawFrame } from './frame.ts';
import { findCaption, type Replay } from './replay.ts';

/** The time, the last key event before it, and the queues that the picture shows. */
export function renderCaption(replay: Replay, us: number): Html {
  return html`<time>${formatMoment(toSeconds(us))}</time> ${markUpNames(findCaption(replay, us))}
    <small>${markUpNames(replay.subject)}</small>`;
}

/** The cluster at the worst moment of a run. `scripted`: the page has the script that plays the replay. */
export function renderReplayBox(replay: Replay, scripted: boolean): Html {
  const us = replay.worstUs;
  const caption = html`<p class="caption">${renderCaption(replay, us)}</p>`;
  if (!scripted) return html`${renderClusterFigure(getClusterAt(replay, us))}${caption}`;
  return html`<div class="replay-controls">
      <button type="button" class="play">▶ Play</button>
      <span class="replay-stills"
        >${replay.stills.map(
          ({ atUs, name }) =>
            html`<button type="button" data-at="${atUs}" aria-pressed="${String(atUs === us)}">
              ${name}
            </button>`,
        )}</span
      >
      <input
        type="range"
        aria-label="Time"
        max="${toSeconds(replay.endUs)}"
        step="any"
        value="${toSeconds(us)}"
      />
    </div>
    <div class="replay">${trusted(drawFrame(replay, us, PICTURE_WIDTH))}</div>
    ${caption}`;
}
