/**
 * Promise: a report counts and lists the redeliveries of a period as the journal has them. The export has only totals.
 */
import { expect, test } from 'vitest';
import { countRedeliveries, selectCells, selectRanges } from '../../reports/outcomes/ranges.ts';
import { sumCells } from '../../reports/views/bursts.ts';
import { REPEATED_REDELIVERIES_MAX, RowListings } from '../../sim/output/report-data/format/row-listings.ts';
import { SECOND_US } from '../../sim/time.ts';
import { delivered } from '../../sim/world/records/messages.ts';
import { REDELIVERIES } from './services.ts';
import { groupByCause } from '../../sim/output/report-data/format/fate-events.ts';
import { loadText, simulate } from '../simulation.ts';

const recorded: { timeUs: number; sequence: number; queue: string }[] = [];
const report = simulate(loadText('redeliveries.yaml', REDELIVERIES)[0]!, {
  seed: 1,
  forReport: true,
  onJournal: (journal) =>
    journal.on(delivered, ({ timeUs, sequence, queue, redelivered }) => {
      if (redelivered) recorded.push({ timeUs, sequence, queue: journal.text(queue) });
    }),
}).report!('');
const repeated = selectRanges(report, { kind: 'redelivered' })!.find(({ redeliveries }) => redeliveries > 2);

test.each(['bills', 'mails'])('each second of %s has its own redeliveries', (queue) => {
  expect(repeated).toBeDefined();
  for (let fromUs = 0; fromUs < report.endUs; fromUs += SECOND_US) {
    const toUs = fromUs + SECOND_US - 1;
    const selection = { kind: 'redelivered', fromUs, toUs, filter: { queue, client: '' } } as const;
    const own = recorded.filter(
      (each) => each.queue === queue && each.timeUs >= fromUs && each.timeUs <= toUs,
    );
    const ranges = selectRanges(report, selection)!;
    expect({
      drawn: sumCells(selectCells(report.timelines, selection)),
      listed: ranges.reduce((sum, range) => sum + countRedeliveries(range, selection)!, 0),
      ids: new Set(
        ranges.flatMap(({ first, messages }) => Array.from({ length: messages }, (_, nth) => first + nth)),
      ),
    }).toEqual({ drawn: own.length, listed: own.length, ids: new Set(own.map(({ sequence }) => sequence)) });
  }
});

test('a cause that two queues share names both', () => {
  const shared = groupByCause(report.timelines).filter(
    ({ cells }) => new Set(cells.map(({ queue }) => queue)).size > 1,
  );
  expect(shared).not.toEqual([]);
  for (const { cause } of shared) expect(new Set(cause.sentence.match(/bills|mails/g)).size).toBe(2);
});

test('a requeue loop does not fill the report, and single redeliveries keep their times', () => {
  const listings = new RowListings();
  for (const redeliveries of [1, 2, REPEATED_REDELIVERIES_MAX]) {
    const times = Array.from({ length: redeliveries }, (_, atUs) => ({ atUs, cause: 0, count: 1 }));
    listings.add(0, { ...repeated!, redeliveries }, times, true);
  }
  expect(listings.take().map(({ redelivered }) => redelivered?.length)).toEqual([1, undefined, undefined]);
});
