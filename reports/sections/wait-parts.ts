/** Why the longest waits lasted as long as they did: a bar of each wait's parts, and the same in words. */
import type { Answer } from '../../sim/core/analysis/result/answer.ts';
import type { LanePeriod } from '../../sim/core/analysis/result/lanes.ts';
import type { DividedWait, WaitPart } from '../../sim/core/analysis/result/wait-parts.ts';
import { describeLaneWait } from '../../sim/core/analysis/words/lane-names.ts';
import {
  formatCounted,
  formatMoment,
  formatSeconds,
  quoteFew,
} from '../../sim/core/analysis/words/phrases.ts';
import { groupBy } from '../../sim/model/kernel/get-or-insert.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, type HtmlContent, html } from '../page/markup.ts';

/** The parts of a shorter wait are only in its lane. */
const LISTED_SECONDS_MIN = 5;

export const WAIT_PARTS_STYLE = `
.wait-parts{margin-bottom:8px}.wait-parts p{margin:0 0 4px}
.wait-bar{clear:left;max-width:40rem;display:flex;gap:2px;height:10px;margin-bottom:6px}.wait-bar span{flex-basis:0;min-width:3px;border-radius:2px;background:var(--stalled);opacity:.45}
.wait-bar span:nth-child(even){opacity:.8}.wait-bar .unknown{background:var(--muted);opacity:.3}
.wait-parts ol{clear:left;list-style:none;margin:0;padding:0;display:grid;grid-template-columns:max-content 1fr;gap:.15rem .7em}.wait-parts li{display:contents}
.wait-parts li>b{text-align:right;font-variant-numeric:tabular-nums}.wait-parts li>span{min-width:0;overflow-wrap:anywhere}
.part-tip{position:fixed;z-index:9;width:max-content;max-width:min(26rem,calc(100vw - 16px));padding:6px 10px;border:1px solid var(--hairline);border-radius:6px;background:var(--page);color:var(--ink);font-size:13px;box-shadow:0 4px 16px #0003;pointer-events:none}
`.replaceAll('\n', '');

function measureSeconds({ from, until }: LanePeriod): number {
  return until - from;
}

function describeEnd({ text, settings }: WaitPart): string {
  const cited = settings.map(
    ({ key, value, line }) => `${key}: ${value}${line === null ? '' : `, line ${line}`}`,
  );
  return cited.length === 0 ? text : `${text} (${cited.join('; ')})`;
}

/** Such as `69 s until mq3 declared mq1 down (net_ticktime: 60s, line 5)`. */
export function describePart(part: WaitPart): string {
  return `${formatSeconds(measureSeconds(part))} ${describeEnd(part)}`;
}

/** The longest wait is open, and the others are folded. Services whose waits read alike share an entry. */
export function renderWaitParts({ waits = [] }: Answer): HtmlContent {
  const listed = waits
    .filter((wait) => measureSeconds(wait) >= LISTED_SECONDS_MIN)
    .filter(({ parts }) => parts.some(({ kind }) => kind !== 'unknown'))
    .toSorted((a, b) => measureSeconds(b) - measureSeconds(a));
  const [longest, ...others] = [
    ...groupBy(listed, (wait) => [describeWait(wait), ...wait.parts.map(describePart)].join()).values(),
  ];
  if (longest === undefined) return '';
  const rest =
    others.length > 0 &&
    html`<details>
      <summary>${formatCounted(others.length, 'more wait')}</summary>
      ${others.map(renderWait)}
    </details>`;
  return html`<dl class="fields">
    <dt>Wait</dt>
    <dd>${renderWait(longest)}${rest}</dd>
  </dl>`;
}

function describeWait(wait: DividedWait): string {
  return `${describeLaneWait(wait)} from ${formatMoment(wait.from)}`;
}

function renderWait(alike: readonly DividedWait[]): Html {
  const wait = alike[0]!;
  const who = quoteFew([...new Set(alike.flatMap(({ workloads }) => workloads))], 'workloads');
  const segments = wait.parts.map(
    (part) =>
      html`<span
        class="${part.kind === 'unknown' ? 'unknown' : ''}"
        style="flex-grow:${Math.round((1000 * measureSeconds(part)) / measureSeconds(wait))}"
        title="${describePart(part)}"
      ></span>`,
  );
  const items = wait.parts.map(
    (part) =>
      html`<li>
        <b>${formatSeconds(measureSeconds(part))}</b> <span>${markUpNames(describeEnd(part))}</span>
      </li>`,
  );
  return html`<div class="wait-parts">
    <p>${markUpNames(`${who} ${describeWait(wait)}:`)}</p>
    ${segments.length > 1 && html`<div class="wait-bar" aria-hidden="true">${segments}</div>`}
    <ol>
      ${items}
    </ol>
  </div>`;
}
