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
.opens{display:block;border-radius:4px;text-decoration:none}.opens>span{display:block;min-width:2.2em;padding:3px 8px;border-radius:inherit;text-align:center;background:color-mix(in srgb,currentColor 10%,transparent);print-color-adjust:exact}
.entry:has(.run-panel .topic:not(.has-unsure)) [id^=why-],:is(.entry,.fold):has(.run-panel) [id^=rerun-]{display:none}.grid-and-run>.group>.prose{margin:4px 0;font-size:13px}
p>.opens{display:inline-block;padding:2px 4px;margin-inline:-4px;font-weight:600;text-decoration:underline}
.opens:hover{outline:1px solid var(--ink)}.grid:has(.opens) :is(td,tbody th){padding-block:3px;vertical-align:middle}
${RUN_PANEL_STYLE}.entry>.grid-and-run{max-width:none}.run-panel{min-height:420px;padding-inline:0;border-width:1px 0;border-radius:0}.opens[aria-current=true]{outline:2px solid var(--accent)}
@media screen and (min-width:1280px){.grid-and-run{display:flex;flex-wrap:wrap;gap:0 20px;align-items:start}.grid-and-run>.group{flex:1 1 min-content}
.grid-and-run>.run-panel{flex:0 0 648px}.grid-and-run:has(.run-panel) .grid{font-size:13px;line-height:1.25}.grid-and-run .opens>span{padding-inline:2px}.grid-and-run:has(.run-panel) .grid :is(td,th){padding-inline:3px;white-space:normal}}
@media screen and (max-width:800px){.grid.matrix{min-width:0;font-size:11px;line-height:1.25}.grid.matrix :is(td,th){min-width:0;padding-inline:2px;font-size:inherit;white-space:normal}.grid.matrix .numbers{writing-mode:vertical-rl;text-align:end;vertical-align:top;white-space:nowrap}.opens>span{min-width:24px;padding:6px 2px}}
#scenarios .grid tbody th{font-weight:600}
.grid:not(.matrix) th code{white-space:normal;overflow-wrap:anywhere}.fold>div[id]{scroll-margin-top:10rem}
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
