/** The replay, above the charts of the Timeline tab. */
import { type Html, html } from '../page/markup.ts';
import { renderReplayBox } from '../replay/box.ts';
import type { Replay } from '../replay/replay.ts';

/** With the controls and the caption beside the picture, the charts stay in sight while it plays. */
export const REPLAY_STYLE = `
#pictures{margin-bottom:14px}
@media screen and (min-width:901px){
[data-view=charts] #pictures{display:grid;grid-template:auto 1fr/repeat(2,minmax(0,1fr));gap:0 40px}
#pictures>.replay{grid-area:1/1/3}
}
`.replaceAll('\n', '');

export function renderReplaySection(replay: Replay, isScripted: boolean): Html {
  return html`<section id="pictures" data-views="charts">
    <h2 class="unseen">Replay</h2>
    ${renderReplayBox(replay, isScripted)}
  </section>`;
}
