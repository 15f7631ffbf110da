/** The map of a matrix for other places than its page: as a picture, and as a file for Vega-Lite. */
import {
  describeMapMethod,
  formatMapLegend,
  mapWrittenRuns,
  markRows,
  type SweepReport,
} from '../../sim/core/analysis/verdict/index.ts';
import { selectShownMap } from './answer.ts';
import { chartMap } from './map-chart.ts';
import { drawSheet, drawLines, countCharacters } from '../picture/sheet.ts';
import { wrapLines } from '../page/format.ts';
import { describeVerdict } from '../../sim/core/document/answer.ts';
import { listMapRemains } from '../../sim/core/document/comparison.ts';
import { resolveColours } from '../picture/colours.ts';
import { listAssumedLines } from '../../sim/core/analysis/words/assumed.ts';
import { drawSvg } from './vega.ts';

const ROOM = { widthPx: 860, isNarrow: false };
const TEXT_PX = 14;

export async function drawMapPicture(report: SweepReport): Promise<string> {
  const { answer, winnerAnswer, version, names } = report;
  const { map, marks } = selectShownMap(report);
  const svg = await drawSvg(chartMap(map, marks, ROOM));
  const heightPx = Number(/ height="([\d.]+)"/.exec(svg)![1]);
  const { label, tone, text, headline = text } = describeVerdict(answer);
  const fix = map.rows.at(-1)!.isFix ? winnerAnswer!.do_this : null;
  const remarks = [
    `${describeMapMethod(map)} ${formatMapLegend(map)}`,
    ...answer.smaller_harms.slice(0, 2),
    ...(fix ? [[`The fix: ${fix.sentence}`, ...listMapRemains(map, fix)].join(' ')] : []),
    ...[...listAssumedLines(answer), ...answer.caveats].slice(0, 2),
  ];
  const provenance = `Simulated with Watership ${version}: ${names.join(', ')}`;
  return drawSheet({ label, tone, headline, provenance }, [], (widthPx) => [
    { svg, heightPx },
    ...remarks.map((remark) => drawLines(wrapLines(remark, countCharacters(widthPx, TEXT_PX), 4), TEXT_PX)),
  ]);
}

/** Unlike a page, the file has all rows and lengths. */
export function formatMapSpecification(report: SweepReport): string {
  const { answer, cells, names, version } = report;
  const map = answer.length_map ?? mapWrittenRuns(cells);
  const specification = {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    description: `Simulated with Watership ${version}. ${[answer.in_short, ...answer.caveats].join(' ')}`,
    title: { text: names.join(', '), subtitle: [formatMapLegend(map), describeMapMethod(map)] },
    ...chartMap(map, markRows(report), ROOM),
    // A browser can measure the texts.
    autosize: 'pad',
    padding: 8,
    background: 'white',
  };
  return `${resolveColours(JSON.stringify(specification, null, 1))}\n`;
}
