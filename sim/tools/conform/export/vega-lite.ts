/** A run as a Vega-Lite specification with its data: the faults and the lanes of the report, on one time axis. */
import type { TopLevelSpec } from 'vega-lite';
import type { WatchedRun } from '../../adapters/events/watch-run.ts';
import { LANE_TITLES, type ResultLane } from '../../../output/report-data/format/result-lanes.ts';
import { formatNumber } from '../../../text/phrases.ts';

type Concatenation = Extract<TopLevelSpec, { vconcat: unknown }>;
type LaneSpec = Concatenation['vconcat'][number];

interface ExportedFault {
  readonly fault: string;
  /** In seconds. */
  readonly from: number;
  readonly until: number;
}

interface BinnedTimeAxis {
  readonly endSeconds: number;
  readonly binSeconds: number;
}

const WIDTH = 640;
const LANE_HEIGHT = 56;
const BINS_MAX = 120;
/** With more different faults, they share one row and are named only in tooltips. */
const FAULT_ROWS_MAX = 12;
const SUBTITLE_CHARACTERS = 110;

const GREY = '#6b7280';
const RED = '#c62828';
const COLOURS: Partial<Record<ResultLane['kind'], string>> = {
  lost: RED,
  dropped: RED,
  duplicated: '#b26a00',
  redelivered: '#1f6fb2',
};

export function buildVegaLite({ result, outcomes, periods, endUs }: WatchedRun): Concatenation {
  // Three lanes are always drawn, because their absence is news too.
  const { lost = [], duplicates = [], ...others } = outcomes.series;
  const series: Partial<Record<ResultLane['kind'], ResultLane['points']>> = {
    ...others,
    lost,
    duplicated: duplicates,
    redelivered: result.series.redelivered,
  };
  const lanes = (Object.keys(LANE_TITLES) as ResultLane['kind'][]).flatMap((kind) =>
    series[kind] ? { kind, points: series[kind] } : [],
  );
  const faults = periods.flatMap((period): ExportedFault[] =>
    period.kind === 'fault'
      ? [{ fault: period.label, from: period.fromUs / 1_000_000, until: period.untilUs / 1_000_000 }]
      : [],
  );
  const axis = planTimeAxis(endUs / 1_000_000);
  return {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    description: result.answer.sentence,
    title: {
      text: `${result.scenario}, seed ${result.seed}`,
      subtitle: [result.answer.sentence, ...result.answer.caveats].flatMap(wrapSubtitle),
      anchor: 'start',
      offset: 14,
    },
    datasets: {
      faults,
      events: lanes.flatMap(({ kind, points }) =>
        points.map(({ at, count }) => ({ series: kind, at, count })),
      ),
    },
    vconcat: [
      ...(faults.length === 0 ? [] : [buildFaultLane(faults, axis)]),
      ...lanes.map((lane, nth) => buildLane(lane, axis, nth === lanes.length - 1)),
    ],
    spacing: 12,
    resolve: { scale: { x: 'shared' } },
    config: { view: { stroke: '#e5e7eb' }, axis: { grid: false } },
  };
}

/** Bins are 1, 2 or 5 times a power of ten wide, and no narrower than those of the result. */
function planTimeAxis(seconds: number): BinnedTimeAxis {
  for (let tenths = 1; ; tenths *= 10)
    for (const binTenths of [tenths, 2 * tenths, 5 * tenths]) {
      const bins = Math.floor((seconds * 10) / binTenths) + 1;
      if (bins <= BINS_MAX) return { endSeconds: (bins * binTenths) / 10, binSeconds: binTenths / 10 };
    }
}

function encodeTime(field: string, { endSeconds }: BinnedTimeAxis, isLabelled: boolean) {
  return {
    field,
    type: 'quantitative' as const,
    scale: { domain: [0, endSeconds], nice: false },
    axis: isLabelled ? { title: 'Time (s)' } : null,
  };
}

function buildFaultLane(faults: readonly ExportedFault[], axis: BinnedTimeAxis): LaneSpec {
  const hasRows = new Set(faults.map(({ fault }) => fault)).size <= FAULT_ROWS_MAX;
  return {
    title: { text: 'Faults and steps', anchor: 'start', frame: 'group', fontSize: 12 },
    width: WIDTH,
    height: hasRows ? { step: 18 } : 18,
    data: { name: 'faults' },
    encoding: {
      x: encodeTime('from', axis, false),
      ...(hasRows && {
        y: {
          field: 'fault',
          type: 'nominal',
          sort: null,
          axis: { title: null, labelLimit: 400, ticks: false },
        },
      }),
      tooltip: [
        { field: 'fault', type: 'nominal' },
        { field: 'from', type: 'quantitative', title: 'from (s)' },
        { field: 'until', type: 'quantitative', title: 'until (s)' },
      ],
    },
    layer: [
      { mark: { type: 'bar', color: GREY, opacity: 0.4, height: 10 }, encoding: { x2: { field: 'until' } } },
      // A kill or a command takes no time, so it has no bar.
      { mark: { type: 'tick', color: GREY, opacity: 1, thickness: 2, size: 14 } },
    ],
  };
}

function buildLane({ kind, points }: ResultLane, axis: BinnedTimeAxis, isLast: boolean): LaneSpec {
  const { endSeconds, binSeconds } = axis;
  const total = points.reduce((sum, { count }) => sum + count, 0);
  const faults = { name: 'faults' };
  const from = encodeTime('from', axis, isLast);
  return {
    title: {
      text: `${LANE_TITLES[kind]}: ${total === 0 ? 'none' : formatNumber(total)}`,
      anchor: 'start',
      frame: 'group',
      fontSize: 12,
    },
    width: WIDTH,
    height: total === 0 ? 18 : LANE_HEIGHT,
    layer: [
      {
        data: faults,
        mark: { type: 'rect', color: GREY, opacity: 0.1 },
        encoding: { x: from, x2: { field: 'until' } },
      },
      { data: faults, mark: { type: 'rule', color: GREY, strokeDash: [3, 3] }, encoding: { x: from } },
      ...(total === 0
        ? []
        : [
            {
              data: { name: 'events' },
              transform: [
                { filter: { field: 'series', equal: kind } },
                { bin: { step: binSeconds, extent: [0, endSeconds] }, field: 'at', as: ['from', 'until'] },
                { aggregate: [{ op: 'sum', field: 'count', as: 'count' }], groupby: ['from', 'until'] },
              ],
              mark: { type: 'rect', color: COLOURS[kind] ?? GREY, tooltip: true },
              encoding: {
                x: from,
                x2: { field: 'until' },
                y: {
                  field: 'count',
                  type: 'quantitative',
                  scale: { zero: true },
                  axis: { title: `per ${binSeconds} s`, tickCount: 2, tickMinStep: 1, format: ',d' },
                },
                y2: { datum: 0 },
              },
            } satisfies LaneSpec,
          ]),
    ],
  };
}

/** Vega does not wrap text. */
function wrapSubtitle(text: string): string[] {
  return text.match(new RegExp(String.raw`\S.{0,${SUBTITLE_CHARACTERS}}(?=\s|$)|\S+`, 'g')) ?? [];
}
