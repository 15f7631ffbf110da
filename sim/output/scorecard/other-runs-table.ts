/** Counts the other runs of a fix that end in each way, as written and fixed. */
import type { OtherRun, OtherRuns, OtherRunsRow } from '../../analysis/result/other-runs.ts';
import { formatCounted, formatInSeconds, formatNumber } from '../../text/phrases.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';
import { formatScorecardCell } from './scorecard-table.ts';
import { formatLengths } from './scorecard-words.ts';
import { type Scorecard, type ScorecardColumn, hasProblem } from '../../analysis/scorecard/scorecard.ts';

const COUNTED: readonly (readonly [label: string, ...ScorecardColumn[]])[] = [
  ['lose messages', 'lost'],
  ['drop messages', 'dropped'],
  ['leave messages unconfirmed or stuck', 'unconfirmed', 'stuck'],
  ['park messages', 'parked'],
  ['leave messages unsent', 'refused'],
  ['repeat messages', 'duplicates'],
  ['leave a client stalled', 'not_recovered'],
];

const MINOR: readonly ScorecardColumn[] = ['refused', 'duplicates', 'outage'];

/** Without `showsParked`, parked messages get no row, because parking a poison message is no damage. */
export function tabulateOtherRuns(runs: readonly OtherRun[], showsParked: boolean): OtherRuns {
  const [before, after] = [runs.map((run) => run.before.scorecard), runs.map((run) => run.after.scorecard)];
  const onlySplits = [...before, ...after].every(({ ends }) => ends.every((end) => end === 'partitioned'));
  const counted = [...COUNTED, [onlySplits ? 'end partitioned' : 'end partitioned or down', 'ends'] as const]
    .filter(([, column]) => showsParked || column !== 'parked')
    .map(([label, ...columns]): OtherRunsRow => ({
      label,
      columns,
      before: countRuns(before, columns),
      after: countRuns(after, columns),
    }));
  const measureOutage = (cards: readonly Scorecard[]) => {
    const { value, text } = formatScorecardCell(cards, 'outage', formatInSeconds);
    return { value, text };
  };
  const outage = {
    label: 'longest outage',
    columns: ['outage'] as const,
    before: measureOutage(before),
    after: measureOutage(after),
  };
  // Minor damage, which follows any failover, only gets a row if it is substantial or the fix adds it.
  const tells = ({ columns, before: written, after: fixed }: OtherRunsRow): boolean =>
    (columns[0] !== 'outage' && fixed.value! > written.value!) ||
    [...before, ...after].some((card) =>
      columns.some(
        (column) =>
          hasProblem(card, column) &&
          (!MINOR.includes(column) || isSubstantial(column, readMeasure(card, column))),
      ),
    );
  const rows = [...counted, outage].filter(tells);
  return {
    title: formatTitle(runs),
    rows: rows.length > 0 ? rows : [counted.find((row) => row.before.value! > 0) ?? counted[0]!],
    runs,
  };
}

function countRuns(cards: readonly Scorecard[], columns: readonly ScorecardColumn[]): OtherRunsRow['before'] {
  const { length } = cards.filter((card) => columns.some((column) => readMeasure(card, column) > 0));
  return { value: length, text: formatNumber(length) };
}

function formatTitle(runs: readonly OtherRun[]): string {
  const lengths = runs.flatMap(({ fault_seconds: seconds }) => seconds ?? []);
  const light = runs.filter((run) => run.is_light).length;
  const details = [
    lengths.length > 0 && formatLengths(lengths),
    runs.some((run) => run.is_elsewhere) && 'other nodes',
    light > 0 && `${light < runs.length ? `${light} in ` : ''}light traffic`,
  ].filter(Boolean);
  return `Of ${formatCounted(runs.length, 'other run')}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
}
