/** The grid of nodes and faults. */
import { rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import {
  type AnyScorecard,
  type ScorecardColumn,
  hasProblem,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import { type Blocks, column, paragraph, table, tint } from '../../output/document/blocks.ts';
import type { Inline, TextSpan } from '../../output/document/document.ts';
import { type AddedFaultKind, addedFaultKinds, findFaultScope } from '../../scenario/results.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { CellOutcome } from './grid-cell.ts';
import { formatCounted, formatInSeconds, formatNumber, formatSeconds } from '../../text/phrases.ts';
import { formatColumn } from '../../output/scorecard/scorecard-words.ts';
import { formatScorecardCell, nameColumn } from '../../output/scorecard/scorecard-table.ts';

export const addedFaultNames: Readonly<Record<AddedFaultKind, string>> = {
  kill: 'kill',
  power_off: 'power off',
  freeze: 'freeze',
  isolate: 'isolate',
  rolling_restart: 'rolling restart',
  consumer_crash: 'consumer crash',
  zone_power_off: 'power off zone',
  zone_cut_off: 'cut off zone',
  proxy_kill: 'kill proxy',
  proxy_power_off: 'power off proxy',
};

/** Returns the query with which a page opens a cell. */
type CellQuery = (cell: CellOutcome) => string;

/** Nodes, zones and proxies each have a table. `seeds` is the number of runs behind the figures of a cell. */
export function describeGrid(cells: readonly CellOutcome[], seeds: number, toQuery?: CellQuery): Blocks {
  const tables = [...groupBy(cells, ({ kind }) => findFaultScope(kind)).values()].map((own) =>
    tabulateCells(own, toQuery),
  );
  return [tables, listLegend(cells, seeds).map((text) => paragraph([tint('muted', text)]))];
}

/** A row for each kind of fault, and a column for each node and for the faults that have none. */
function tabulateCells(cells: readonly CellOutcome[], toQuery?: CellQuery): Blocks {
  const nodes = [...new Set(cells.map(({ node }) => node))];
  const byKind = groupBy(cells, ({ kind }) => kind);
  const all = cells.flatMap(({ scorecard }) => scorecard ?? []);
  // `refused` is named after what it holds, so an empty one would go by another name than in the next grid.
  const shown = failoverCosts.filter((each) => each !== 'refused' || all.some(({ refused }) => refused > 0));
  const rows = addedFaultKinds.flatMap((kind) => {
    const own = byKind.get(kind);
    if (own === undefined) return [];
    const marks = nodes.map((name) => {
      const cell = own.find(({ node }) => node === name);
      if (cell === undefined) return '';
      const view = toQuery && {
        query: toQuery(cell),
        name: `${addedFaultNames[kind]} ${name ?? ''}`.trimEnd(),
      };
      return [{ ...markCell(cell), ...(view && { view }) }];
    });
    const scorecards = own.flatMap(({ scorecard }) => scorecard ?? []);
    const worst = shown.map((each): Inline => {
      const { text } = formatScorecardCell(scorecards, each, formatInSeconds);
      return scorecards.length > 0 && hasProblem(mergeScorecards(scorecards), each)
        ? text
        : [tint('muted', text)];
    });
    return [[addedFaultNames[kind], ...marks, ...worst]];
  });
  const columns = [
    column('text', 'Fault'),
    ...nodes.map((node) => column('text', node ?? 'all')),
    ...shown.map((each) => column('number', nameColumn(each, all))),
  ];
  return { ...table(columns, rows), isMatrix: true };
}

function listLegend(cells: readonly CellOutcome[], seeds: number): readonly string[] {
  const reasons = cells
    .filter(({ state }) => state === 'accepted')
    .flatMap(({ acceptedHazards: names }): readonly string[] =>
      names.length > 0 ? names : ['within the limits of "expect"'],
    );

  return [
    reasons.length > 0 && `~ accepted: ${[...new Set(reasons)].join(', ')}`,
    cells.some(showsShare) && '(n/m): failed with n of m seeds',
    seeds > 1 && cells.length > 0 && `Each figure is the worst of ${formatCounted(seeds, 'seed')}.`,
  ].filter((text) => text !== false);
}

function showsShare({ state, seeds }: CellOutcome): boolean {
  return state === 'failed' && seeds.tried > 1;
}

/** The mark of a cell, for a reader who does not see the legend. */
export function formatCellVerdict(cell: CellOutcome): string {
  const { text } = markCell(cell);
  if (cell.state === 'accepted') return `${text} (accepted)`;

  return cell.state === 'passed' ? `${text} passed` : text;
}

function markCell(cell: CellOutcome): TextSpan {
  const { state, seeds, scorecard } = cell;
  if (state === 'passed') return tint('good', '✓');
  if (state === 'not_applied') return tint('unsure', '? inconclusive');
  if (state === 'accepted') return tint('unsure', appendWorst('~', scorecard, cell.acceptedColumns));
  const share = showsShare(cell) ? ` (${seeds.failed}/${seeds.tried})` : '';
  if (cell.failedService) return tint('bad', `✗ ${formatFailedService(cell.failedService)}${share}`);
  const isFailoverWorst = cell.lacksFailover && cell.failedColumns[0] === 'outage';
  const mark = isFailoverWorst
    ? '✗ no failover'
    : appendWorst('✗', scorecard, cell.failedColumns.slice(0, 1));
  return tint('bad', mark + share);
}

function formatFailedService({
  workload,
  measure,
  size,
  isExact,
}: NonNullable<CellOutcome['failedService']>): string {
  if (!isExact && size === 0) return `${workload}: unknown`;
  const amount = {
    unprocessed: `${formatNumber(size)} unprocessed`,
    duplicates: formatCounted(size, 'duplicate'),
    outage: `${formatSeconds(size)} outage`,
  }[measure];
  return `${workload}: ${isExact ? '' : '≥ '}${amount}`;
}

function appendWorst(
  mark: string,
  scorecard: AnyScorecard | null,
  columns: readonly ScorecardColumn[],
): string {
  const worst = findWorst(columns);
  if (worst === undefined || scorecard === null) return mark;
  return `${mark} ${worst === 'ends' ? formatScorecardCell([scorecard], worst).text : formatColumn([scorecard], worst)}`;
}

function findWorst(columns: readonly ScorecardColumn[]): ScorecardColumn | undefined {
  return rankedColumns.find((each) => columns.includes(each));
}
