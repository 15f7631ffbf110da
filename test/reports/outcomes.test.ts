/**
 * Promise: filters, lists and their limits keep to the table of outcomes. `counts.browser.test.ts` clicks through them.
 */
import { expect, test } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import {
  RowListings,
  LISTED_RANGES_MAX,
  type ListedRange,
  readListing,
} from '../../sim/output/report-data/format/row-listings.ts';
import { FAN_OUT } from './services.ts';
import { buildChartData, type ChartData } from '../../reports/views/chart-data.ts';
import { filterChartData } from '../../reports/views/filter.ts';
import { formatOutcomeLine } from '../../sim/output/words/outcome-csv.ts';
import { joinIds } from '../../reports/outcomes/join-ids.ts';
import { listRows } from '../../sim/analysis/result/outcome-rows.ts';
import { selectRanges } from '../../reports/outcomes/ranges.ts';
import { sumCells } from '../../reports/views/bursts.ts';
import { packIdRanges, unpackIdRanges } from '../../reports/data/flow.ts';
import { countRows } from '../../reports/outcomes/select.ts';
import { simulate } from '../simulation.ts';

const run = simulate(parse(FAN_OUT)[0]!, { forReport: true });
const report = run.report!('');
const rows = [...run.outcomes];
const [range] = selectRanges(report, { kind: 'lost' }) as readonly [ListedRange];

test('a report holds the exported rows', () => {
  const listed = report.listings
    .flatMap((each) => readListing(each, report.timelines.groups))
    .flatMap((each) => [...listRows(each)]);
  expect(listed.map(formatOutcomeLine).toSorted()).toEqual(rows.map(formatOutcomeLine).toSorted());
});

test.each(['till', 'app', 'biller', 'indexer', 'counter'])(
  'a filter by %s has its lane and its losses',
  (client) => {
    const lost = rows.filter(
      (row) => row.outcome === 'lost' && [row.publisher, ...row.consumers].includes(client),
    );
    const { timelines, lanes } = filterChartData(buildChartData(report), { queue: '', client });
    expect(lost.length).toBeGreaterThan(0);
    expect(sumCells(timelines.cells.filter(({ kind }) => kind === 'lost'))).toBe(
      new Set(lost.map(({ message }) => message)).size,
    );
    expect(lanes!.traffic.map(({ workload }) => workload)).toEqual([client]);
  },
);

test('an outcome is listed in full or not at all, and damage comes first', () => {
  const listings = new RowListings();
  for (const first of [1, 2]) listings.add(0, { ...range, first, outcome: 'processed once' }, [], false);
  for (let first = 1; first < LISTED_RANGES_MAX; first += 1) listings.add(1, { ...range, first }, [], true);
  expect(listings.take().map(({ outcome }) => outcome)).toEqual(['lost']);
});

test('IDs are joined if they are neighbours, or if three are evenly spaced', () => {
  const joined = joinIds([1, 2, 3, 10, 13, 16, 30, 50].map((first) => ({ ...range, first, messages: 1 })));
  expect(joined.map(({ first, step, messages }) => [first, step, messages].join())).toEqual([
    '1,1,3',
    '10,3,3',
    '30,1,1',
    '50,1,1',
  ]);
});

test('the page has the key events of the terminal', () => {
  const listSentences = (own: Pick<ChartData, 'story'>) => own.story.map(({ sentence }) => sentence);
  expect(listSentences(buildChartData(report))).toEqual(listSentences(report));
});

test('the ranges of a flow survive their packing', () => {
  expect(unpackIdRanges(packIdRanges(report.flow))).toMatchObject(report.flow);
});

test('what is lost on its way from a delay queue counts for the queue of its consumer', () => {
  const [scenario] = parse(`name: delayed
rabbitmq: "3.13"
nodes: [a, b]
queues:
  - { name: later, declare_on: a, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: mails } }
  - { name: mails, declare_on: b }
workloads:
  - { name: app, publish: { routing_key: later, via: a, rate: 2/s, stop: 10s, confirms: true } }
  - { name: mailer, consume: { queue: mails, via: a } }
chaos: [{ at: 4200ms, kill: b, for: 3s }]`);
  const { result, timelines } = simulate(scenario!, { forReport: true }).report!('');
  expect(result.scorecard.lost).toBeGreaterThan(0);
  expect(countRows(timelines.groups, 'lost', { queue: 'mails', client: 'mailer' })).toBe(
    result.scorecard.lost,
  );
});
