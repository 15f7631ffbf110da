/** A run as every page frames it: its name and key figures, above its lanes. */
import type { ChartData } from '../views/chart-data.ts';
import { type Html, type HtmlContent, html } from '../page/markup.ts';
import { renderKeyFigures, type KeyFigure } from '../page/key-metrics.ts';
import { renderSummaryStacks } from './timelines.ts';

export const RUN_CARD_STYLE = `
.charted-run{margin-top:10px;border:1px solid var(--hairline);border-radius:8px;background:var(--surface);break-inside:avoid}
.charted-run .stack{border-width:1px 0 0;border-radius:0 0 8px 8px}
.run-head{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,2.4fr);gap:6px 24px;align-items:center;padding:6px 6px 6px 12px}
.run-head h2{margin:0}.run-head h2 small{margin-left:6px;font-weight:400;letter-spacing:0}
.run-head p{margin:2px 0 0;font-size:14px;line-height:1.35;color:var(--muted);overflow-wrap:anywhere}
.run-head .key-figures{gap:4px;margin:0}.run-head .key-figures>div{border:0;border-radius:6px;padding:3px 10px 5px}.run-head .key-figures .value{font-size:24px}
@media screen and (max-width:900px){.run-head{grid-template-columns:minmax(0,1fr);padding-left:6px}.run-head>div{padding-left:10px}}
`.replaceAll('\n', '');

export interface RunCard {
  readonly title: string;
  /** Follows the title, such as `seed 1`. */
  readonly about?: string;
  readonly note: HtmlContent;
  readonly figures: readonly KeyFigure[];
  /** Null if there is nothing to draw; `note` then says why. */
  readonly data: ChartData | null;
}

/** `isScripted`: the page always redraws the lanes to fit. */
export function renderRunCard({ title, about, note, figures, data }: RunCard, isScripted = false): Html {
  return html`<div class="charted-run">
    <div class="run-head">
      <div>
        <h2>${title} <small>${about}</small></h2>
        <p>${note}</p>
      </div>
      ${figures.length > 0 && renderKeyFigures(figures)}
    </div>
    ${data && renderSummaryStacks(data, isScripted, `${title}: faults and their impact over time`)}
  </div>`;
}
