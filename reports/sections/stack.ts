/** All charts of a run on one time axis, with their legend and their data. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { type Html, html } from '../page/markup.ts';
import type { ChartData } from '../views/chart-data.ts';
import { buildAllRows } from '../views/rows.ts';
import { type ChartScene, frameWholeRun } from '../views/scene.ts';
import type { ChartRow } from '../views/time-row.ts';
import { listClusterEntries, renderLegend, listPhaseEntries, listQueueEntries } from './legend.ts';
import { renderStack } from './timelines.ts';

export function renderStackSection(report: RunReport, data: ChartData): Html {
  const scene = frameWholeRun(data);
  const rows = buildAllRows(scene);
  return html`<section id="timeline" data-views="charts">
    <h2 class="unseen">Timeline</h2>
    ${renderWithLegend(rows, scene)}
    <details class="block data">
      <summary>Chart data as tables</summary>
      ${rows.map(
        (row) =>
          'table' in row &&
          html`<details>
            <summary>${row.heading}</summary>
            ${row.table(report)}
          </details>`,
      )}
    </details>
  </section>`;
}

/** Only the charts, for the playground. */
export function renderLiveStack(scene: ChartScene): Html {
  return renderWithLegend(buildAllRows(scene), scene);
}

function renderWithLegend(rows: readonly ChartRow[], scene: ChartScene): Html {
  return html`${renderStack(rows, scene, 'Charts on one time axis')}
    <div class="below-stack">
      ${renderLegend([...listClusterEntries(scene), ...listQueueEntries(scene)], listPhaseEntries(scene))}
    </div>`;
}
