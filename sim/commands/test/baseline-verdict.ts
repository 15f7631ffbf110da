/** Decides whether the runs of a case are worse or better than their baseline, and words that verdict. */
import { TIMING_SLACK_SECONDS } from '../../analysis/result/compare-sizes.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import { findDecisiveColumn } from '../../analysis/scorecard/run-order.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasProblem,
} from '../../analysis/scorecard/scorecard.ts';
import { capitalise, formatNumber, formatSeconds, list } from '../../text/phrases.ts';

import { groupBy } from '../../kernel/get-or-insert.ts';
import { isTimeMetric } from '../../scenario/results.ts';
import type {
  BaselineComparison,
  BaselineShortfall,
  CaseReport,
  GridMove,
  MovedMetric,
  ProblemCost,
} from './report.ts';
import { formatGridMove, isRise } from './grid-moves.ts';
import { listShortfalls } from './shortfalls.ts';
import { readScorecard, type BaselinePair, type StoredRun } from './stored-scorecard.ts';
import { GRAVE_COLUMNS, listProblemCosts, OTHER_TRAFFIC_NOISE, type ProblemRuns } from './problem-changes.ts';
import type { ServiceMatches } from './service-matches.ts';
import { identifyProblem } from './stored-problems.ts';
import { formatScorecardCell, nameAmount } from '../../output/scorecard/scorecard-table.ts';
import { haveSameFigure } from './same-figure.ts';

export interface SetupComparison {
  /** What got worse in the flows, and under the faults of `survives`. */
  readonly shortfalls: readonly BaselineShortfall[];
  /** Another seed can move a cell as far as an edit does, so only `shortfalls` make the grid worse. */
  readonly grid?: readonly GridMove[];
  /** The columns that the baseline did not record. */
  readonly unknownColumns?: readonly ScorecardColumn[];
  /** If true, counts that only follow a change of traffic are noise. Set under `survives`, which checks the flows. */
  readonly allowsForRates: boolean;
  /** If true, the number of parked poison messages is noise. Set if routes already check where they go. */
  readonly ignoresParkedPoison?: boolean;
  /**
   * The problems of each service in the baseline and now. Absent if either side lacks them, and then only the totals
   * are compared.
   */
  readonly problems?:
    | { readonly runs: readonly ProblemRuns[]; readonly services: ServiceMatches }
    | undefined;
}

/** Needs at least one pair. `isRenamed`: only names or their order differ, so the runs differ as seeds do. */
export function compareWithBaseline(
  pairs: readonly BaselinePair[],
  isRenamed = false,
  setup: SetupComparison = { shortfalls: [], allowsForRates: false },
): BaselineComparison {
  const { grid = [], unknownColumns = [] } = setup;
  const known = scorecardColumns.filter((column) => !unknownColumns.includes(column));
  const before = pairs.map(([run]) => readScorecard(run));
  const after = pairs.map(([, run]) => readScorecard(run));
  // After a rename, differences count as noise, unless most seeds have grave damage that none had before. Names can
  // matter, as when autoheal breaks a tie, but a single seed cannot tell that from a race.
  const isNewInMost = (column: ScorecardColumn): boolean =>
    !before.some((run) => hasProblem(run, column)) &&
    2 * after.filter((run) => hasProblem(run, column)).length > after.length;
  const isChance = isRenamed && !(pairs.length > 1 && GRAVE_COLUMNS.some(isNewInMost));
  const isOfPoison =
    setup.ignoresParkedPoison === true && pairs.flat().every((run) => !run.figures['work.parked_healthy']);
  const problems =
    isChance || setup.problems === undefined
      ? []
      : listProblemCosts(setup.problems.runs, setup.problems.services, {
          allowsForRates: setup.allowsForRates,
          ignoredColumns: isOfPoison ? ['parked'] : [],
          endsBetter: judgeColumn('ends', before, after) === 'better',
        });
  const columns = known.flatMap((column): BaselineComparison['columns'] => {
    const [was, is] = [formatScorecardCell(before, column), formatScorecardCell(after, column)];
    const trend = isChance ? 'noise' : judgeColumn(column, before, after);
    const isOfTraffic =
      setup.allowsForRates &&
      growsWithTraffic(column, trend === 'better' ? pairs.map(([old, run]) => [run, old]) : pairs);
    const isOfClients = trend === 'worse' && growsWithClients(column, after, setup, problems);
    const change = isOfTraffic || isOfClients || (column === 'parked' && isOfPoison) ? 'noise' : trend;
    if (change === 'noise' && haveSameFigure(before, after, column)) return [];
    return [{ column, change, was: was.value, is: is.value, text: formatChange(column, before, after) }];
  });
  // A fault that is gone needs no count of the remaining ones.
  const ofRuns = listShortfalls(pairs, setup.allowsForRates).filter(
    ({ kind }) => !setup.shortfalls.some((each) => each.kind === kind),
  );
  const shortfalls = isChance ? [] : [...setup.shortfalls, ...ofRuns];
  const isWorse = shortfalls.length > 0 || problems.some(({ excuse }) => excuse === undefined);
  return {
    verdict: isWorse ? 'worse' : chooseVerdict(columns, grid.some(isRise) || problems.length > 0),
    seeds: pairs.length,
    columns,
    ...(problems.length > 0 && { problems }),
    ...(grid.length > 0 && { grid }),
    ...(shortfalls.length > 0 && { shortfalls }),
    ...(isRenamed && { renamed: true }),
    not_compared: unknownColumns,
  };
}

/**
 * True if a total that any failover adds to has only grown because the clients have changed, and no service is worse
 * off.
 */
function growsWithClients(
  column: ScorecardColumn,
  after: readonly Scorecard[],
  { problems: compared }: SetupComparison,
  costs: readonly ProblemCost[],
): boolean {
  if (!compared?.services.hasOtherClients || !failoverCosts.includes(column)) return false;
  // An outage is only excused if it is negligible or the wait of some service. A client that only declares is not a
  // service, so its outage shows in the total alone.
  const isOfService = ({ outage }: Scorecard, nth: number): boolean =>
    compared.runs[nth]!.after.some(
      ({ kind, size }) => kind === 'wait' && size + TIMING_SLACK_SECONDS >= outage.seconds,
    ) || outage.seconds <= TIMING_SLACK_SECONDS;
  const isOwnCost = (cost: ProblemCost): boolean =>
    cost.column === column && (cost.excuse === undefined || cost.excuse === 'trade');
  return !costs.some(isOwnCost) && (column !== 'outage' || after.every(isOfService));
}

/** True if the runs have more or less work than those of the baseline, and that explains the count of a column. */
function growsWithTraffic(column: ScorecardColumn, pairs: readonly BaselinePair[]): boolean {
  if (column === 'outage' || column === 'ends') return false;
  const sum = (side: 0 | 1, read: (run: StoredRun) => number): number =>
    pairs.reduce((all, pair) => all + read(pair[side]), 0);
  const readWork = (run: StoredRun): number => run.figures['work.total'] ?? 0;
  const readCount = (run: StoredRun): number => readScorecard(run)[column];
  const growth = sum(1, readWork) / Math.max(1, sum(0, readWork));
  const noise = GRAVE_COLUMNS.includes(column) ? 1 : OTHER_TRAFFIC_NOISE;
  return growth !== 1 && sum(1, readCount) <= sum(0, readCount) * Math.max(1, growth) * noise;
}

type ColumnTrend = BaselineComparison['columns'][number]['change'];

function judgeColumn(
  column: ScorecardColumn,
  before: readonly Scorecard[],
  after: readonly Scorecard[],
): ColumnTrend {
  const { worse, better } = compareScorecards(before, after);
  const trend = (worse.includes(column) && 'worse') || (better.includes(column) && 'better') || 'noise';
  if (column !== 'ends' || [...before, ...after].some(({ isIncomplete }) => isIncomplete)) return trend;
  const [was, is] = [before, after].map((runs) => runs.filter(({ ends }) => ends.length > 0).length) as [
    number,
    number,
  ];
  // A less serious ending is no gain if more runs end badly.
  if (was + is > 0) return trend === 'better' && is > was ? 'worse' : trend;
  // Unlike the advice, a baseline also counts absent nodes as worse than none.
  const [had, has] = [before, after].map((runs) => runs.some(({ absentNodes }) => absentNodes !== undefined));
  if (had === has) return 'noise';
  return has ? 'worse' : 'better';
}

/**
 * The gravest column that changed decides, because a queue that is down delivers no duplicates either. If it improved
 * and a lesser one got worse, the verdict is `changed`, for the user to weigh. More dropped or unroutable messages are
 * always `worse`.
 */
function chooseVerdict(
  columns: BaselineComparison['columns'],
  hasOtherCosts: boolean,
): BaselineComparison['verdict'] {
  const select = (change: ColumnTrend): readonly ScorecardColumn[] =>
    columns.filter((each) => each.change === change).map(({ column }) => column);
  const worse = select('worse');
  if (worse.includes('dropped') || worse.includes('unroutable')) return 'worse';
  const decisive = findDecisiveColumn({ worse, better: select('better') });
  if (decisive === null) return 'changed';
  if (!decisive.isBetter) return 'worse';
  return worse.length === 0 && !hasOtherCosts ? 'better' : 'changed';
}

/** `212 messages nacked (was 0)`, `outage 43 s in 2 of 5 seeds (was none)`. */
function formatChange(
  column: ScorecardColumn,
  before: readonly Scorecard[],
  after: readonly Scorecard[],
): string {
  const describe = (runs: readonly Scorecard[]) => {
    const affected = runs.filter((run) => hasProblem(run, column)).length;
    const isPartial = column !== 'ends' && affected > 0 && affected < runs.length;
    return {
      ...formatScorecardCell(runs, column),
      seeds: isPartial ? ` in ${affected} of ${runs.length} seeds` : '',
    };
  };
  const [was, is] = [describe(before), describe(after)];
  if (column === 'ends') return `ends ${is.text} (was ${was.text})`;
  const name = (amount: string): string => nameAmount(amount, column, after);
  if (was.text + was.seeds !== is.text + is.seeds)
    return `${name(is.text)}${is.seeds} (was ${was.text}${was.seeds})`;
  // The worst seed has not changed, so the text compares the means.
  const formatMean = (runs: readonly Scorecard[]): string => {
    const sum = runs.reduce((all, run) => all + (column === 'outage' ? run.outage.seconds : run[column]), 0);
    return column === 'outage'
      ? formatSeconds(sum / runs.length)
      : formatNumber(Math.round(sum / runs.length));
  };
  return `${name(formatMean(after))} on average (was ${formatMean(before)})`;
}

/** The shortfalls and the columns that moved, in a few sentences; empty if there is nothing to say. */
export function describeColumns({
  verdict,
  columns,
  seeds,
  shortfalls = [],
  grid = [],
  problems = [],
  renamed,
}: BaselineComparison): string {
  const hidden = problems.filter((problem) => !isStatedByColumn(problem, problems, columns));
  const describe = (change: string, lead: string): readonly string[] => {
    const texts = columns.filter((each) => each.change === change).map(({ text }) => text);
    if (change === 'worse' && hidden.length > 0)
      texts.push(
        listFirst(
          hidden.map(({ text }) => text),
          ', ',
        ),
      );
    return texts.length === 0 ? [] : [`${lead}${texts.join(', ')}.`];
  };
  const clear = [
    ...describe('worse', verdict === 'worse' ? '' : 'Worse: '),
    // Improvements are omitted beside a shortfall, because a setup that does less work also does less damage.
    ...(shortfalls.length > 0 ? [] : describe('better', verdict === 'better' ? '' : 'Better: ')),
  ];
  const sentences =
    clear.length + shortfalls.length > 0
      ? clear
      : describe('noise', renamed ? 'Perhaps by chance: ' : 'Within noise: ');
  return [
    ...(renamed ? ['Only names or their order changed.'] : []),
    ...sentences.map(capitalise),
    ...(sentences.length > 0 && seeds > 1 ? [`Worst of ${seeds} seeds.`] : []),
    ...(renamed && seeds === 1 && columns.some(({ column }) => GRAVE_COLUMNS.includes(column))
      ? ['More seeds would show whether the names matter.']
      : []),
    ...shortfalls
      .filter(({ column }) => !grid.some((move) => move.column === column))
      .map(({ text }) => `${text}.`),
  ].join(' ');
}

/** True if the problem is the only one behind a total that got worse. */
function isStatedByColumn(
  { column }: ProblemCost,
  problems: readonly ProblemCost[],
  columns: BaselineComparison['columns'],
): boolean {
  return (
    columns.some((each) => each.column === column && each.change === 'worse') &&
    problems.filter((each) => each.column === column).length === 1
  );
}

export interface BaselineVerdict {
  readonly verdict: BaselineComparison['verdict'];
  /** `WORSE`, `BETTER` or `CHANGED`. */
  readonly label: string;
  readonly text: string;
  /** For a reader who sees the moves of the grid as a table. It may be empty. */
  readonly textBesideGrid: string;
  /** The cause of each column that got worse, and of the problems that no column shows. */
  readonly why: readonly string[];
  /** The run behind the first of these causes; null if there is none. */
  readonly seed: number | null;
  /** The cell that shows what got worse, if no run as written does. */
  readonly cell: BaselineShortfall['cell'];
}

const METRICS_NAMED_MAX = 3;

/** Null unless the case differs from its baseline. */
export function describeVerdict({
  moved,
  comparison,
  column_causes: causes = [],
  problem_causes: problemCauses = [],
}: CaseReport): BaselineVerdict | null {
  if (moved === null || moved.length === 0) return null;
  const { verdict = 'changed', columns = [], grid = [], problems = [] } = comparison ?? {};
  const worse = causes.filter(({ column }) =>
    columns.some((each) => each.column === column && each.change === 'worse'),
  );
  const isClear =
    verdict === 'worse' ||
    grid.length + problems.length > 0 ||
    columns.some(({ change }) => change !== 'noise');
  const isWhole = comparison?.not_compared.length === 0;
  const ofColumns = comparison === undefined ? '' : describeColumns(comparison);
  const alike = [...groupBy(worse, ({ text }) => text)];
  const why = alike.map(([text, own]) =>
    alike.length === 1 ? text : `${list(own.map(({ column }) => column))}: ${text}`,
  );
  const byProblem = new Map(problemCauses.map((each) => [identifyProblem(each), each]));
  const explained = problems
    .filter((problem) => !isStatedByColumn(problem, problems, columns))
    .slice(0, METRICS_NAMED_MAX)
    .flatMap((problem) => byProblem.get(identifyProblem(problem)) ?? []);
  const cell: BaselineVerdict['cell'] =
    worse.length + problems.length > 0
      ? undefined
      : (comparison?.shortfalls?.find((each) => each.cell) ?? grid[0])?.cell;
  const ofRuns = isClear
    ? ofColumns
    : `${ofColumns || `No column ${isWhole ? '' : 'that the baseline has '}moved.`} ${describeOtherMetrics(moved)}`;
  const textBesideGrid = `${ofRuns} ${describeOtherModel(comparison)}`.trim();
  const ofGrid = grid.length === 0 ? '' : `Under faults: ${listFirst(grid.map(formatGridMove))}.`;
  return {
    verdict,
    label: verdict.toUpperCase(),
    text: `${textBesideGrid} ${ofGrid}`.trim(),
    textBesideGrid,
    why: cell?.why === undefined ? [...why, ...explained.map(({ text }) => text)] : [cell.why],
    cell,
    seed: worse[0]?.seed ?? explained[0]?.seed ?? problems[0]?.seed ?? null,
  };
}

function describeOtherModel(comparison: BaselineComparison | undefined): string {
  if (comparison?.other_model === undefined) return '';
  const { version } = comparison.other_model;
  return `The model has changed since ${version === null ? 'an earlier release' : `Watership ${version}`} wrote the baseline.`;
}

function listFirst(texts: readonly string[], separator = '; '): string {
  const rest = texts.length - METRICS_NAMED_MAX;
  return [...texts.slice(0, METRICS_NAMED_MAX), ...(rest > 0 ? [`and ${rest} more`] : [])].join(separator);
}

/** Smaller shifts of a time are not listed. One more hop in a LAN stays below this. */
const NEGLIGIBLE_SECONDS = 0.01;

/**
 * Clearer names for two metrics. Next to the column "duplicates", which counts repeated work, their own names would be
 * confusing.
 */
const METRIC_NAMES: Readonly<Record<string, string>> = {
  duplicated: 'duplicated (repeated deliveries, processed or not)',
  'work.processed_repeatedly': 'duplicates',
};

function describeOtherMetrics(moved: readonly MovedMetric[]): string {
  const telling = moved
    .filter((each) => measureMove(each) > 0)
    .toSorted((a, b) => measureMove(b) - measureMove(a));
  const largest = [...groupBy(telling, ({ figure: metric }) => metric).values()].map(([first]) =>
    describeMoved({ ...first!, figure: METRIC_NAMES[first!.figure] ?? first!.figure }),
  );
  return largest.length === 0
    ? `Some times shifted by less than ${NEGLIGIBLE_SECONDS * 1_000} ms.`
    : `Other metrics: ${listFirst(largest)}.`;
}

/** The share by which a metric moved, from 0 for a negligible shift to 1. */
export function measureMove({ figure: metric, was, is }: MovedMetric): number {
  if (typeof was !== 'number' || typeof is !== 'number' || was === is) return 1;
  const difference = Math.abs(is - was);
  return isTimeMetric(metric) && difference < NEGLIGIBLE_SECONDS ? 0 : difference / Math.max(was, is);
}

export function toMovedMetric({ name, column, was, is }: GridMove, seed: number): MovedMetric {
  return { seed, figure: `${column} (${name})`, was: was ?? 'no end', is: is ?? 'no end', allowed: null };
}

export function findGridMove(moved: MovedMetric, grid: readonly GridMove[] = []): GridMove | undefined {
  return grid.find((move) => toMovedMetric(move, moved.seed).figure === moved.figure);
}

/** Describes a deviation: `duplicated changed from 10 to 12 (allowed: 9 to 11)`. */
export function describeMoved({ figure: metric, was, is, allowed }: MovedMetric): string {
  const unit = isTimeMetric(metric) ? ' s' : '';
  const shown = (value: MovedMetric['was']): string =>
    typeof value === 'number' ? formatNumber(Number(value.toPrecision(9))) + unit : (value ?? 'not measured');
  const [least, most] = allowed ?? [null, null];
  const range = least === null || least === most ? '' : ` (allowed: ${shown(least)} to ${shown(most)})`;
  return `${metric} changed from ${shown(was)} to ${shown(is)}${range}`;
}
