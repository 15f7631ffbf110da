/** The map of a matrix as a file for Vega-Lite. */
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { chartMap } from './map-chart.ts';
import { resolveColours } from '../picture/colours.ts';
import { describeMapMethod, formatMapLegend } from '../../sim/output/sweep/map-outcomes.ts';
import { mapWrittenRuns, markRows } from '../../sim/output/sweep/map-rows.ts';

const ROOM = { widthPx: 860, isNarrow: false };

/** Formats the map as a Vega-Lite specification. Unlike a page, it has all rows and lengths. */
export function formatMapSpecification(report: SweepReport): string {
  const { answer, cells, names, version } = report;
  const map = answer.length_map ?? mapWrittenRuns(cells);
  const specification = {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    description: `Simulated with Watership ${version}. ${[answer.sentence, ...answer.caveats].join(' ')}`,
    title: { text: names.join(', '), subtitle: [formatMapLegend(map), describeMapMethod(map)] },
    ...chartMap(map, markRows(report), ROOM),
    // The viewer may size the chart, because a browser can measure its texts.
    autosize: 'pad',
    padding: 8,
    background: 'white',
  };
  return `${resolveColours(JSON.stringify(specification, null, 1))}\n`;
}
