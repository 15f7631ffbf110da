/** Tables about many runs: the scorecards that people see, and the metrics side by side that released JSON has. */
import { selectEligible, countRunsWith, countUnfinishedRuns } from '../../verdict/sweep/measures.ts';
import { compareMeans, TIMING_SLACK_SECONDS } from '../../verdict/scorecard/compare-scorecards.ts';
import { compareRunsByImpact } from '../../verdict/scorecard/impact-order.ts';
import { buildScorecardTable } from '../../verdict/scorecard/scorecard-table.ts';
import { formatMean } from '../../verdict/sweep/remarks.ts';
import type { MeanRange, SweepCell, SweepOutcome } from '../../verdict/sweep/sweep.ts';
import type { RunResult } from '../../result/result.ts';
import { formatCounted, formatInSeconds } from '../../words/phrases.ts';
import { countJobOutcomes, type JobOutcome, jobOutcomes } from '../../result/job-outcomes.ts';
import type { AnswerCell, AnswerRow, AnswerTable } from '../../result/answer.ts';
import { findPublisherWords, nameOutcome, readVocabulary, storeVocabulary } from '../../words/vocabulary.ts';
import { measureLongestWait, hasOpenWait } from '../../result/waits.ts';

const MARKS: Partial<Record<JobOutcome, AnswerCell['mark']>> = { lost: 'lost', duplicates: 'twice' };

/** A value of one side. Less is better. */
interface Reading {
  readonly range: MeanRange;
  /** What is shown instead of the mean. */
  readonly shown?: Pick<AnswerCell, 'value' | 'text'>;
  /** It cannot be the best, because the real value may be higher. */
  readonly isLowerBound: boolean;
}

interface Measure<Side> {
  readonly name: string;
  readonly unit: 'jobs' | 'seconds';
  readonly read: (side: Side) => Reading | null;
  readonly mark?: AnswerCell['mark'] | undefined;
  /** True if the row is left out while all sides have 0. */
  readonly isOptional: boolean;
}

function toRange(value: number): MeanRange {
  return { min: value, mean: value, max: value, error: 0 };
}

/** A row for each measure and a column for each side. The best cells of a row are marked, unless all are alike. */
function createRows<Side>(measures: readonly Measure<Side>[], sides: readonly Side[]): readonly AnswerRow[] {
  return measures.flatMap(({ name, unit, read, mark = 'none', isOptional }) => {
    const readings = sides.map(read);
    const known = readings.filter((reading) => reading !== null);
    if (known.every(({ range }) => isOptional && range.max === 0)) return [];
    const exact = known.filter(({ isLowerBound }) => !isLowerBound);
    const slack = unit === 'seconds' ? TIMING_SLACK_SECONDS : 0;
    const isBest = (reading: Reading): boolean =>
      !reading.isLowerBound &&
      exact.every(({ range }) => compareMeans(reading.range, range, slack) <= 0) &&
      known.some(({ range }) => compareMeans(reading.range, range, slack) < 0);
    const cells = readings.map((reading): AnswerCell => {
      if (reading === null) return { value: null, text: '-', mark: 'none' };
      const { mean } = reading.range;
      const { value, text } = reading.shown ?? { value: mean, text: format(mean, unit) };
      if (isBest(reading)) return { value, text, mark: 'better' };
      return { value, text, mark: mean > 0 ? mark : 'none' };
    });
    return [createRow(name, cells)];
  });
}

function format(value: number, unit: 'jobs' | 'seconds'): string {
  return unit === 'jobs' ? formatMean(value) : formatInSeconds(value);
}

/** A share in percent without needless digits: `46%`, `0.3%`, `0`. */
function formatCompactPercent(share: number): string {
  if (share === 0) return '0';
  if (share < 0.001) return 'less than 0.1%';
  const percent = share * 100;
  return `${percent < 10 ? Number(percent.toFixed(1)) : Math.round(percent)}%`;
}

/** A row for each configuration, with the worst that any of its seeds showed. */
export function tabulateCells(cells: readonly SweepCell[], taken: number | null): AnswerTable {
  return buildScorecardTable(
    cells.map((cell, nth) => {
      const unfinished = countUnfinishedRuns(cell);
      const remark = unfinished === 0 ? '' : `${formatCounted(unfinished, 'run')} did not finish`;
      return { name: cell.name, runs: cell.scorecards, role: nth === taken ? 'advice' : 'other', remark };
    }),
  );
}

/** The seeds of one configuration. */
export function tabulateSpread({ scorecards }: Pick<SweepCell, 'scorecards'>): AnswerTable {
  const sorted = scorecards.toSorted(compareRunsByImpact);
  const middle = Math.floor(sorted.length / 2);
  const hasRecovered = sorted
    .slice(0, 1)
    .every(
      ({ outage, ends, not_recovered: clients }) =>
        outage.end !== 'never' && ends.length === 0 && clients === 0,
    );
  const rows = [
    { name: hasRecovered ? 'best run' : 'least damage', runs: sorted.slice(0, 1) },
    { name: 'median run', runs: sorted.slice(middle, middle + 1) },
    { name: 'worst of all', runs: sorted },
  ];
  return buildScorecardTable(rows, formatCounted(sorted.length, 'run'));
}

export function buildComparisonTable(cells: readonly SweepCell[]): AnswerTable {
  const trusted = selectEligible(cells.filter(({ runs }) => runs > 0));
  const readRange = (cell: SweepCell, range: MeanRange | null): Reading | null =>
    range === null || cell.runs === 0 ? null : { range, isLowerBound: !trusted.includes(cell) };
  const countRuns = (name: string, count: (cell: SweepCell) => number): Measure<SweepCell> => ({
    name,
    unit: 'jobs',
    read: (cell) => ({ range: toRange(count(cell)), isLowerBound: !trusted.includes(cell) }),
    isOptional: true,
  });
  const countOutcome = (name: string, outcome: SweepOutcome) =>
    countRuns(name, (cell) => countRunsWith(cell, outcome));
  const measureWait = (name: string, key: 'withoutConfirm' | 'withoutDelivery'): Measure<SweepCell> => ({
    name,
    unit: 'seconds',
    read: (cell) => {
      const reading = readRange(cell, cell[key]);
      if (reading === null || cell.damage.cutShort.max === 0) return reading;
      const { mean } = reading.range;
      return { ...reading, isLowerBound: true, shown: { value: mean, text: `≥ ${formatInSeconds(mean)}` } };
    },
    isOptional: false,
  });
  const [lost, ...others] = jobOutcomes.map((outcome): Measure<SweepCell> => ({
    name: nameOutcome(outcome, readVocabulary(cells)),
    unit: 'jobs',
    read: (cell) => readRange(cell, cell.jobs[outcome]),
    mark: MARKS[outcome],
    isOptional: outcome !== 'lost',
  }));
  const readLostShare = (cell: SweepCell): Reading | null => {
    const reading = lost!.read(cell);
    if (reading === null || cell.goneShare === null) return null;
    const share = cell.jobs.lost.mean / cell.damage.jobs.mean;
    return { ...reading, shown: { value: share, text: formatCompactPercent(share) } };
  };
  const measures = [
    { ...lost!, read: readLostShare },
    countOutcome('runs with loss', 'lost'),
    ...others,
    countOutcome('still partitioned', 'partitioned'),
    countOutcome('still stalled', 'stalled'),
    countRuns('unfinished', countUnfinishedRuns),
    measureWait('publisher wait', 'withoutConfirm'),
    measureWait('consumer wait', 'withoutDelivery'),
  ];
  const runs = [...new Set(cells.map((cell) => cell.runs))];
  return {
    title: runs.length === 1 ? `${formatCounted(runs[0]!, 'run')} each` : 'average run',
    columns: cells.map(({ name }) => name),
    rows: createRows(measures, cells),
  };
}

/** The same table for the runs A and B. */
export function createPairTable(a: RunResult, b: RunResult): AnswerTable {
  const measureTime = (name: string, measure: (run: RunResult) => number): Measure<RunResult> => ({
    name,
    unit: 'seconds',
    read: (run) =>
      hasOpenWait(run)
        ? {
            range: toRange(Number.MAX_SAFE_INTEGER),
            isLowerBound: true,
            shown: { value: null, text: `≥ ${formatInSeconds(measure(run))}` },
          }
        : { range: toRange(measure(run)), isLowerBound: false },
    isOptional: false,
  });
  const words = readVocabulary([a, b].map((run) => storeVocabulary(findPublisherWords(run))));
  const measures = [
    ...jobOutcomes.map((outcome): Measure<RunResult> => ({
      name: nameOutcome(outcome, words),
      unit: 'jobs',
      read: (run) => ({
        range: toRange(countJobOutcomes(run)[outcome]),
        isLowerBound: run.verdict === 'unknown',
      }),
      mark: MARKS[outcome],
      isOptional: MARKS[outcome] === undefined,
    })),
    measureTime('longest wait', measureLongestWait),
    measureTime('longest latency', (run) =>
      Math.max(run.availability.end_to_end_latency_max ?? 0, run.work.time_to_drain),
    ),
  ];
  return { title: `seed ${a.seed}`, columns: ['A', 'B'], rows: createRows(measures, [a, b]) };
}

/** The minimum, mean and maximum of each metric over the runs of one configuration. */
export function spreadTable(cell: SweepCell): AnswerTable {
  const spread = (
    name: string,
    range: MeanRange | null,
    unit: 'jobs' | 'seconds',
    mark: AnswerCell['mark'] = 'none',
  ): readonly AnswerRow[] => {
    if (range === null) return [];
    const values = [range.min, range.mean, range.max];
    return [
      createRow(
        name,
        values.map((value) => ({ value, text: format(value, unit), mark: value > 0 ? mark : 'none' })),
      ),
    ];
  };
  return {
    title: formatCounted(cell.runs, 'run'),
    columns: ['min', 'mean', 'max'],
    rows: [
      ...jobOutcomes
        .filter((outcome) => outcome === 'lost' || cell.jobs[outcome].max > 0)
        .flatMap((outcome) =>
          spread(nameOutcome(outcome, readVocabulary([cell])), cell.jobs[outcome], 'jobs', MARKS[outcome]),
        ),
      ...spread('publisher wait', cell.withoutConfirm, 'seconds'),
      ...spread('consumer wait', cell.withoutDelivery, 'seconds'),
    ],
  };
}

function createRow(name: string, cells: readonly AnswerCell[]): AnswerRow {
  return { name, cells, role: 'other', remark: '', set: [] };
}
