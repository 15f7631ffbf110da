/** Renders a document as one HTML file that needs no network. Equal documents give equal bytes. */
import { command, details, selectBlocks } from '../../sim/output/document/blocks.ts';
import type { Document } from '../../sim/output/document/document.ts';
import { type HtmlContent, html } from './markup.ts';
import { renderPageBar, type PageScripts, assemblePage } from './page.ts';
import { renderPatternDefinitions } from './patterns.ts';
import { renderHtml } from './render-html.ts';
import { REPORT_STYLE } from './style.ts';

/** The figures of a document, with what they need. */
export interface Drawings {
  readonly figures?: Readonly<Record<string, HtmlContent>>;
  /** Follows the common style sheet. */
  readonly style?: string;
  readonly scripts?: PageScripts;
  /** The elements with the data of the scripts. */
  readonly data?: HtmlContent;
}

/** The blocks that reports and the playground do not have. */
const STYLE = `
.part{margin:0 0 2rem}.part .part{margin:0 0 1rem}.part>.prose:first-of-type{margin-top:0}
.group+.group{margin-top:1rem}main>.group{margin:0 0 2rem}
.entry{border-top:1px solid var(--hairline);padding:14px 0;margin:0;break-inside:avoid}.fold .entry:first-child{border-top:0}
.entry-title{font-size:17px;margin:0 0 6px;overflow-wrap:anywhere}.entry-title .severity{margin:0 8px 0 0;font-size:12px;vertical-align:2px}
.entry>:not(.entry-title){max-width:100ch}
.picture .part{margin:16px 0 0}.picture h2{font-size:15px;margin:0 0 4px}
.picture>.fields{margin-top:10px;border:1px solid var(--hairline);border-radius:8px;padding:12px 16px;background:var(--sunken)}
ul.prose{margin:0 0 .6rem;padding-left:1.2rem}ul.prose li{margin-bottom:4px}
.grid{width:100%;font-size:15px;margin:0 0 .6rem}.grid tbody th{font-weight:400}.grid .remark{color:var(--muted);font-size:14px}.grid tr:has(+.remark),.grid tr:has(+.remark)>*{border-bottom:0}
.grid .remark{overflow-wrap:anywhere}.grid .numbers{text-align:right}
.scorecard{display:grid;grid-template-columns:repeat(3,minmax(0,1fr));gap:12px;margin:0}
.scorecard>div{display:flex;flex-direction:column-reverse;justify-content:flex-end;background:var(--sunken);border-radius:6px;padding:10px 12px}
.scorecard dt{font-size:14px;color:var(--muted)}.scorecard dd{margin:0;font-size:30px;font-weight:650;line-height:1.2}
@media screen and (max-width:800px){.grid.stacks tbody th{font-weight:650}}
`.replaceAll('\n', '');

export function renderPage(
  document: Document,
  { figures, style = '', scripts, data }: Drawings = {},
): string {
  const { title, subtitle, blocks, rerun = '', footer } = document;
  const links = selectBlocks(blocks, 'page').flatMap((block) =>
    block.kind === 'section' && block.shortTitle ? html`<a href="#${block.id}">${block.shortTitle}</a>` : [],
  );
  const ending = details(
    { title: 'Rerun', summary: 'the command behind this page' },
    command('Rerun', rerun),
  );
  return assemblePage(
    `${title}: Watership`,
    REPORT_STYLE + STYLE + style,
    html`${renderPatternDefinitions()} ${renderPageBar(title, subtitle, links.length === 0 ? null : links)}
      <main>${renderHtml([...blocks, ending], { figures })}</main>
      ${footer !== undefined && html`<footer><p>${footer}</p></footer>`}${data}`,
    scripts,
  );
}
