/** Puts the reports of some runs into the page of a suite, so that it stays one file. `script/suite.ts` opens them. */
import { html } from '../page/markup.ts';
import type { Drawings } from '../page/render-page.ts';
import { loadPackedPlayPage, loadPageScript, renderJsonBlock, renderPackedBlock } from '../page/script.ts';
import type { OpenableGrid } from './openable-grid.ts';
import { RUN_PANEL_STYLE } from '../sketch/run-view.ts';

const STYLE = `
.first-screen{display:block;margin-bottom:18px}
.open-run{display:inline-block;margin:6px 0;padding:5px 14px;border-radius:6px;background:var(--ink);color:var(--page);font-weight:600;text-decoration:none}
.entry>.scroll{max-width:none}.entry .fields code{overflow-wrap:anywhere}
.opens{display:block;min-width:2.2em;padding:2px 8px;border:1px solid var(--hairline);border-radius:5px;background:var(--surface);text-decoration:none}
.opens:hover,.opens:focus-visible{border-color:var(--ink)}.grid:has(.opens) :is(td,tbody th){padding-block:3px;vertical-align:middle}
${RUN_PANEL_STYLE}.entry>.grid-and-run{max-width:none}.run-panel{min-height:420px;padding-inline:0;border-width:1px 0;border-radius:0}.opens[aria-current=true]{outline:2px solid var(--accent)}
@media screen and (min-width:1280px){.grid-and-run{display:flex;flex-wrap:wrap;gap:0 20px;align-items:start}.grid-and-run>.scroll{flex:1 1 min-content}
.grid-and-run>.run-panel{flex:0 0 648px}.grid-and-run:has(.run-panel) .grid{font-size:13px}.grid-and-run:has(.run-panel) .grid :is(td,th){padding-inline:4px;white-space:normal}}
@media screen and (max-width:800px){.grid.matrix{min-width:0;font-size:11px;line-height:1.25}.grid.matrix :is(td,th){min-width:0;padding-inline:2px;font-size:inherit;white-space:normal}.grid.matrix .numbers{writing-mode:vertical-rl;text-align:end;vertical-align:top;white-space:nowrap}.opens{min-width:24px;padding:5px 2px;text-align:center}}
#scenarios .grid tbody th{font-weight:600}#scenarios .remark td{padding-left:1.1em}
`.replaceAll('\n', '');

export interface CarriedReport {
  readonly page: string;
  /** Tells the run from the other runs of its scenario: `with seed 2`. */
  readonly which: string;
}

/** The figure `run N` is the link to the report at this index. `grids` is by scenario. */
export function drawSuite(
  pages: readonly CarriedReport[],
  grids: readonly (OpenableGrid | null)[],
): Drawings {
  if (pages.length === 0) return { style: STYLE };
  // The scripts are most of a report, so the runs share them.
  const shared = [loadPackedPlayPage(), loadPageScript()];
  const scripts = shared.map(({ element }) => element.text).join('');
  const blocks = pages.map(({ page }, nth) =>
    renderPackedBlock(`run-${nth + 1}`, page.replace(scripts, '<run-scripts>')),
  );
  const links = pages.map(({ which }, nth) => [
    `run ${nth}`,
    html`<p><a class="open-run" href="?run=${nth + 1}">Open the run ${which}</a></p>`,
  ]);
  return {
    style: STYLE,
    figures: Object.fromEntries(links),
    data: [
      renderJsonBlock('experiment', null),
      grids.map((grid, nth) => grid && renderPackedBlock(`grid-${nth + 1}`, JSON.stringify(grid))),
    ],
    scripts: {
      script: loadPageScript('several-runs'),
      // An opened run stays under the policy of this page, which must therefore name its scripts.
      playPage: {
        element: html`${blocks}${loadPackedPlayPage().element}${renderPackedBlock('run-scripts', loadPageScript().element.text)}`,
        source: shared.map(({ source }) => source).join(' '),
      },
    },
  };
}
