/** The page of each feature, put together as its command does. */
import { renderPage } from '../../reports/page/render-page.ts';
import { drawSweep, type MapRuns } from '../../reports/sweep/draw-sweep.ts';
import type { GalleryReport } from '../../sim/output/report-data/gallery.ts';
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { describeGallery } from '../../sim/commands/gallery/document.ts';
import { drawGallery, type HazardSketches } from '../../sim/commands/gallery/figures.ts';
import { describeBelowMap } from '../../sim/commands/run/documents/matrix.ts';
import { describeSweep } from '../../sim/commands/run/documents/sweep.ts';

export function renderGallery(report: GalleryReport, sketches?: HazardSketches): string {
  return renderPage(describeGallery(report), drawGallery(report, sketches));
}

export async function renderSweep(report: SweepReport, shown?: MapRuns): Promise<string> {
  return renderPage(describeSweep(report), await drawSweep(report, describeBelowMap(report), shown));
}
