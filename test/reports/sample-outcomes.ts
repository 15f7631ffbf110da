/** The table of outcomes of the sample report. */
import type {
  MessageLife,
  RowGroup,
  RowListing,
  RunReport,
} from '../../sim/output/report-data/format/run-report.ts';

const ROWS = [
  ['lost', 'lost', 30_636_000, 37, 'pub1', 1440, 0],
  ['unconfirmed', 'unconfirmed', 30_636_000, 526, 'pub1', 1480, 1],
  ['duplicated', 'duplicate', 13_920_000, 2, 'pub2', 352, 2],
  ['redelivered', 'processed once', 13_920_000, 309, 'pub2', 354, 2],
] as const;

export function tabulateSample(lives: readonly MessageLife[]): Pick<RunReport, 'timelines' | 'listings'> {
  const queue = 'ha.q';
  const parts = ROWS.map(([kind, outcome, atUs, count, publisher, first, cause], group) => {
    const redeliveries = Number(kind === 'redelivered');
    const client = publisher === 'pub1' ? publisher : 'con3';
    const rows: RowGroup = {
      kind: kind === 'redelivered' ? 'processed once' : kind,
      publisher,
      confirmed: kind !== 'unconfirmed',
      queue,
      homes: [queue],
      consumers: ['con3'],
      clients: ['con3'],
      furtherUnder: [],
      cause,
      messages: count,
      redeliveries: count * redeliveries,
    };
    const listing: RowListing = {
      group,
      prefix: `${publisher}-`,
      step: 1,
      outcome,
      deliveries: redeliveries,
      redeliveries,
      processed: redeliveries,
      cause: '',
      isFastForwarded: false,
      numbers: [first, 9_000_000, count, 1_000_000, atUs, 0, 1],
      ...(redeliveries > 0 && { redelivered: [[[atUs, cause, redeliveries]]] }),
    };
    return {
      rows,
      listing,
      cell: { kind, atUs, count, queue, client, cause, group, example: `${publisher}-${first}` },
    };
  });
  return {
    listings: parts.map(({ listing }) => listing),
    timelines: {
      published: [],
      causes: lives
        .filter(({ id }) => ['pub1-1440', 'pub1-1480', 'pub2-352'].includes(id))
        .map(({ cause: { sentence, hazard, rule } }) => ({ sentence, hazard, rule })),
      groups: parts.map(({ rows }) => rows),
      cells: parts.map(({ cell }) => cell),
    },
  };
}
