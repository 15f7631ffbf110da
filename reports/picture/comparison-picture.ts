/** The picture of `conform`: the lanes of real runs above those of seeds, on one time axis and to the same scales. */
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import type { CountLane, RunLanes } from '../../sim/analysis/result/lanes.ts';
import { describeOmittedLanes } from '../../sim/output/words/lane-names.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import type { Tone } from '../../sim/output/document/document.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { truncateMiddle, wrapLines } from '../page/format.ts';
import { chooseTextColour, colour } from '../page/palette.ts';
import { drawRect, drawText } from '../replay/svg.ts';
import { drawArea } from '../views/draw.ts';
import { buildFaultsView } from '../views/faults.ts';
import { BAR_BASE_Y, chooseFullBar, LANE_HEIGHT, toRange, traceBars } from '../views/run-lanes.ts';
import { renderTimeRow, type TimeAxis } from '../views/time-row.ts';
import {
  countCharacters,
  drawLines,
  drawSheet,
  place,
  type SheetPart,
  type SheetWords,
  stackParts,
} from './sheet.ts';
import { sumBins } from '../views/steady-rates.ts';

interface PicturedSide {
  readonly title: string;
  /** The name of the first run, which is drawn. The others only give the range. */
  readonly first: string;
  readonly noun: string;
  readonly runs: readonly RunLanes[];
}

/** All runs have the same end and the same bins. */
export interface ComparisonPicture extends Pick<SheetWords, 'provenance'> {
  readonly real: PicturedSide;
  readonly simulated: PicturedSide;
  readonly remarks: readonly string[];
}

interface PicturedLane extends CountLane {
  readonly name: string;
  /** Null for traffic. */
  readonly tone: Tone | null;
}

interface SharedScales {
  readonly widthPx: number;
  readonly binsPerBar: number;
  /** The messages that fill a bar, by the name of its lane. */
  readonly fullBars: ReadonlyMap<string, number>;
}

/** This picture has few words, so it can have larger ones than that of a run. */
const WIDTH_MIN = 928;
const NAMES_PX = 160;
const TOTALS_PX = 205;
const RANGES_PX = 130;
const TITLE_HEIGHT = 28;
const BARS_MAX = 100;
const NAME_PX = 14;
const REMARK_PX = 12;
const RANGE_FILL = colour('copy');

/** An SVG whose colours are variables. */
export function drawComparisonPicture(picture: ComparisonPicture): string {
  const { real, simulated, provenance } = picture;
  const own = simulated.runs[0]!;
  const binsPerBar = Math.ceil(own.until / own.bin_seconds / BARS_MAX);
  const fullBars = chooseFullBars([...real.runs, ...simulated.runs], binsPerBar);
  const remarks = [describeOmittedLanes(own.omitted), ...picture.remarks].filter((remark) => remark !== '');
  const drawBody = (widthPx: number): readonly SheetPart[] => {
    const { chart, heightPx } = buildFaultsView(buildAxis(own, widthPx));
    const lines = remarks.flatMap((remark) => wrapLines(remark, countCharacters(widthPx, REMARK_PX), 2));
    const scales = { widthPx, binsPerBar, fullBars };
    return [
      stackParts([{ svg: place(NAMES_PX, 0, chart.text), heightPx }, drawSide(real, scales)], 0),
      drawSide(simulated, scales),
      drawLines(lines, REMARK_PX, `fill="${colour('muted')}"`),
    ];
  };
  const hasRange = real.runs.length > 1 || simulated.runs.length > 1;
  return drawSheet(
    { ...describeMainDamage(picture), provenance },
    [hasRange && [RANGE_FILL, 'the most in any other run or seed']],
    drawBody,
    WIDTH_MIN,
  );
}

/** The totals of the gravest damage that any run had. They are left to speak for themselves. */
function describeMainDamage({ real, simulated }: ComparisonPicture): Omit<SheetWords, 'provenance'> {
  const all = [...real.runs, ...simulated.runs].flatMap(({ damage }) => damage);
  const ranked = ['lost', 'duplicates', 'redelivered'].flatMap((kind) =>
    all.filter(({ outcome }) => outcome === kind),
  );
  const { name, outcome, total } = ranked.find((lane) => lane.total > 0) ?? ranked[0]!;
  // A drawn run without that damage must not stand for those that had it.
  const isInBoth = [real, simulated].every(({ runs }) =>
    findLanes([runs[0]!], name).some((lane) => lane.total > 0),
  );
  const describe = ({ runs }: PicturedSide, noun: string): string => {
    const lanes = findLanes(runs, name);
    if (isInBoth) return `${formatNumber(lanes[0]!.total)} in the first ${noun}`;
    return `${formatTotals(lanes)} in ${formatCounted(lanes.length || runs.length, noun)}`;
  };
  return {
    label: name,
    tone: total === 0 ? 'muted' : chooseTimelineTone(toTimelineKind(outcome)),
    headline: `${describe(real, 'real run')}, ${describe(simulated, 'simulation')}`,
  };
}

function listLanes({ traffic, damage }: RunLanes): readonly PicturedLane[] {
  return [
    ...traffic.map((lane) => ({ ...lane, name: `${lane.workload}: ${lane.measure}`, tone: null })),
    ...damage.map((lane) => ({ ...lane, tone: chooseTimelineTone(toTimelineKind(lane.outcome)) })),
  ];
}

function findLanes(runs: readonly RunLanes[], name: string): readonly PicturedLane[] {
  return runs.flatMap(listLanes).filter((lane) => lane.name === name);
}

function formatTotals(lanes: readonly CountLane[]): string {
  if (lanes.length === 0) return 'unknown';
  const totals = lanes.map(({ total }) => total);
  return [...new Set([Math.min(...totals), Math.max(...totals)])]
    .map((total) => formatNumber(total))
    .join('–');
}

/** As in the terminal, the lanes of damage share one scale. */
function chooseFullBars(runs: readonly RunLanes[], binsPerBar: number): ReadonlyMap<string, number> {
  const listBars = (lanes: readonly CountLane[]) =>
    lanes.flatMap(({ counts }) => sumBins(counts, binsPerBar));
  const peak = listBars(runs.flatMap(({ damage }) => damage)).reduce((a, b) => Math.max(a, b), 0);
  const byName = groupBy(runs.flatMap(listLanes), ({ name }) => name);
  return new Map(
    [...byName].map(([name, lanes]) => [
      name,
      lanes[0]!.tone === null ? chooseFullBar(listBars(lanes)) : peak,
    ]),
  );
}

function buildAxis({ until, faults }: RunLanes, widthPx: number): TimeAxis {
  return {
    fromUs: 0,
    endUs: toRange({ from: 0, until }).toUs,
    plotPx: widthPx - NAMES_PX - TOTALS_PX,
    faults: faults
      .flatMap(({ name, periods }) =>
        periods.map((period) => ({
          ...toRange({ ...period, until: Math.min(until, period.until) }),
          label: name,
          line: null,
        })),
      )
      .toSorted((a, b) => a.fromUs - b.fromUs),
    settleFromUs: null,
    drainFromUs: null,
  };
}

function drawSide(
  { title, first, noun, runs: [own, ...others] }: PicturedSide,
  { widthPx, binsPerBar, fullBars }: SharedScales,
): SheetPart {
  const axis = buildAxis(own!, widthPx);
  const barUs = binsPerBar * own!.bin_seconds * 1_000_000;
  const muted = `font-size="13" fill="${colour('muted')}"`;
  const drawTotals = (y: number, total: string, look: string, range: string): string =>
    drawText(widthPx - RANGES_PX, y, total, `text-anchor="end" ${look}`) +
    (others.length === 0 ? '' : drawText(widthPx, y, range, `text-anchor="end" ${muted}`));
  const heading =
    drawText(0, 21, title, 'font-size="20" font-weight="700"') +
    drawTotals(21, first, muted, formatCounted(others.length, `other ${noun}`));
  const rows = [...fullBars].map(([name, full]) => {
    const drawn = findLanes([own!], name);
    const rest = findLanes(others, name);
    const { counts = [], total = 0, tone = null } = drawn[0] ?? {};
    const drawBars = (sums: readonly number[], fill: string): string =>
      drawArea(traceBars(axis, sums, barUs, full), BAR_BASE_Y, { fill }, true);
    const chart = renderTimeRow(axis, LANE_HEIGHT, [
      drawBars(findHighestBars(rest.map((lane) => sumBins(lane.counts, binsPerBar))), RANGE_FILL),
      drawBars(sumBins(counts, binsPerBar), colour(tone ?? 'confirmed')),
    ]);
    const ink = colour(tone === null ? 'ink' : chooseTextColour(tone));
    const svg =
      drawRect({ x: 0, y: 0, width: widthPx, height: 1 }, `fill="${colour('hairline')}"`) +
      drawText(0, 18, truncateMiddle(name, countCharacters(NAMES_PX, NAME_PX)), `font-size="${NAME_PX}"`) +
      place(NAMES_PX, 0, chart.text) +
      drawTotals(
        19,
        formatTotals(drawn),
        total === 0 ? muted : `font-size="17" font-weight="700" fill="${ink}"`,
        formatTotals(rest),
      );
    return { svg, heightPx: LANE_HEIGHT };
  });
  return stackParts([{ svg: heading, heightPx: TITLE_HEIGHT }, ...rows], 0);
}

function findHighestBars(runs: readonly (readonly number[])[]): readonly number[] {
  const length = Math.max(0, ...runs.map((sums) => sums.length));
  return Array.from({ length }, (_, nth) => Math.max(...runs.map((sums) => sums[nth] ?? 0)));
}
