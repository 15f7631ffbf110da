/** A restart of the only node loses a message, and also fails two expectations, of which no fix can meet the first. */
import { beforeAll, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import {
  examine,
  explore,
  type SearchOptions,
  type SearchResult,
} from '../../../sim/commands/find/search.ts';
import { simulate } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { runAll } from './find-in.ts';

const TEXT = `name: tickets
nodes: [mq1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 1/s, stop: 5s } }
  - { name: printer, consume: { queue: tickets, prefetch: 5 } }
expect: { outage: "< 2s", refused: 0 }
`;

let found: SearchResult;
beforeAll(() => {
  const options: SearchOptions = {
    experiments: 4,
    maxOutage: null,
    duplicates: false,
    listen: (quiet, onJournal) => simulate(quiet, { onJournal }),
  };
  found = runAll(examine(runAll(explore(parse(TEXT)[0]!, options)), options));
});

test('the minimal scenario of a loss keeps the queue, without which every message would be lost', () => {
  const { problem, file } = found.findings[0]!;
  expect(problem).toMatchObject({ kind: 'lost', confirmed: false });
  expect(parse(file!.text)[0]!.topology.queues).toHaveLength(1);
});

test('an expectation that failed anyway does not count against the fix for the loss', () => {
  expect(found.best?.prevents).toContain(0);
});

test('each row of the table names its expectation', async () => {
  const { out } = await perform(['find', fileWith('tickets.yaml', TEXT), '--budget', '4']);
  expect(out).toMatch(/Expectation "outage .*" failed when/);
  expect(out).toMatch(/Expectation "refused .*" failed when/);
});
