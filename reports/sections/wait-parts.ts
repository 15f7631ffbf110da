/** Why the longest waits lasted as long as they did: a bar of each wait's parts, and the same in words. */
import type { Answer } from '../../sim/core/analysis/result/answer.ts';
import type { DividedWait } from '../../sim/core/analysis/result/wait-parts.ts';
import { measureWait } from '../../sim/core/analysis/result/waits.ts';
import { formatCounted } from '../../sim/core/analysis/words/phrases.ts';
import { chooseWaits, describeWait } from '../../sim/core/analysis/words/wait-lines.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, type HtmlContent, html } from '../page/markup.ts';

const UNFOLDED_MAX = 2;

export const WAIT_PARTS_STYLE = `
.wait-parts{margin-bottom:8px}.wait-parts p{margin:0 0 4px}
.wait-bar{clear:left;max-width:40rem;display:flex;gap:2px;height:10px;margin-bottom:6px}.wait-bar span{flex-basis:0;min-width:3px;border-radius:2px;background:var(--stalled);opacity:.45}
.wait-bar span:nth-child(even){opacity:.8}.wait-bar .unknown{background:var(--muted);opacity:.3}
.wait-parts ol{clear:left;list-style:none;margin:0;padding:0;display:grid;grid-template-columns:max-content 1fr;gap:.15rem .7em}.wait-parts li{display:contents}
.wait-parts li>b{text-align:right;font-variant-numeric:tabular-nums}.wait-parts li>span{min-width:0;overflow-wrap:anywhere}
.part-tip{position:fixed;z-index:9;width:max-content;max-width:min(26rem,calc(100vw - 16px));padding:6px 10px;border:1px solid var(--hairline);border-radius:6px;background:var(--page);color:var(--ink);font-size:13px;box-shadow:0 4px 16px #0003;pointer-events:none}
`.replaceAll('\n', '');

/** The terminal's lines, with the waits for which it has no room in a fold. */
export function renderWaitParts(answer: Answer): HtmlContent {
  const waits = chooseWaits(answer, Infinity).map(renderWait);
  if (waits.length === 0) return '';
  const others = waits.slice(UNFOLDED_MAX);
  const fold =
    others.length > 0 &&
    html`<details>
      <summary>${formatCounted(others.length, 'more wait')}</summary>
      ${others}
    </details>`;
  return html`<dl class="fields">
    <dt>Wait</dt>
    <dd>${waits.slice(0, UNFOLDED_MAX)}${fold}</dd>
  </dl>`;
}

function renderWait(alike: readonly DividedWait[]): Html {
  const wait = alike[0]!;
  const { heading, parts } = describeWait(alike);
  if (parts.length === 1)
    return html`<div class="wait-parts">${markUpNames(`${heading}, ${parts[0]!.text}.`)}</div>`;
  const segments = wait.parts.map(
    (part, nth) =>
      html`<span
        class="${part.kind === 'unknown' ? 'unknown' : ''}"
        style="flex-grow:${Math.round((1000 * measureWait(part)) / measureWait(wait))}"
        title="${parts[nth]!.length} ${parts[nth]!.text}"
      ></span>`,
  );
  const items = parts.map(
    ({ length, text }) => html`<li><b>${length}</b> <span>${markUpNames(text)}</span></li>`,
  );
  return html`<div class="wait-parts">
    <p>${markUpNames(`${heading}:`)}</p>
    <div class="wait-bar" aria-hidden="true">${segments}</div>
    <ol>
      ${items}
    </ol>
  </div>`;
}
