// Advice that cures a run is still one that an operator would sign.
import { expect, test } from 'vitest';
import { suggestUntested } from '../../sim/fixes/advice/suggest-untested.ts';
import { addRemedies } from '../../sim/commands/with-remedies.ts';
import { loadText, simulate } from '../simulation.ts';
import { offerSettings } from './offered-edits.ts';
import { describeSuggestion, describeUntested } from '../../sim/output/advice/untested.ts';

const REFUSED = `rabbitmq: "4.3"
workloads: [{ name: drone, consume: { queue: inbox, declare: { durable: false, auto_delete: true } } }]
settle: 30s`;

const load = (text: string) => loadText('a.yaml', `name: a\nnodes: [n1]\n${text}`)[0]!;

function advise(text: string) {
  const scenario = load(text);
  const options = { goal: 'damage', onlyPrevention: true, variationsMax: 0 } as const;
  return addRemedies(scenario, simulate(scenario), options).result.answer.do_this!;
}

test('no instances are added once the latency is within its limit', () => {
  const { set } = advise(`queues: [{ name: scans }]
workloads:
  - { name: clinic, publish: { routing_key: scans, messages: 60, start: 2s, confirms: true } }
  - { name: reader, count: 3, consume: { queue: scans, processing_time: 5s } }
chaos: [{ at: 9s, restart: n1 }]
expect: { availability: { end_to_end_latency_max: "<= 200" } }`);
  expect(set).toEqual(['workloads.reader.consume.prefetch=10']);
});

test.each(['4.2', '4.3'])('on %s, an exclusive queue gives way to a durable one', (version) => {
  const { set } = advise(`rabbitmq: "${version}"
exchanges: [{ name: orders, type: fanout }]
workloads:
  - { name: tower, publish: { exchange: orders, rate: 1/s, start: 2s, stop: 20s, confirms: true } }
  - { name: drone, consume: { queue: inbox, heartbeat: 2s, declare: { exclusive: true }, bind: [{ exchange: orders }] } }
chaos: [{ at: 5s, partition: [[drone], [n1]], for: 9s }]`);
  expect(set).toEqual([
    'workloads.drone.consume.declare.exclusive=false',
    'workloads.drone.consume.declare.durable=true',
  ]);
});

test('a transient queue that 4.3 refuses becomes durable', () => {
  const { set } = advise(REFUSED);
  expect(set).toEqual(['workloads.drone.consume.declare.durable=true']);
});

test.each([
  ['3.12', false],
  ['4.2', true],
])('on %s, a node with an empty disk only gets peers if it rejoins them', (version, grows) => {
  const {
    set = [],
    step_table: table,
    caveats = [],
  } = advise(`rabbitmq: "${version}"
queues: [{ name: maps }]
workloads:
  - { name: survey, publish: { routing_key: maps, rate: 2/s, stop: 6s, confirms: true } }
  - { name: printer, consume: { queue: maps, prefetch: 1, processing_time: 2s } }
chaos: [{ at: 7s, wipe_disk: n1 }, { at: 9s, start: n1 }]`);
  expect(set.some((change) => change.startsWith('nodes='))).toBe(grows);
  expect(caveats.some((text) => text.includes('has to be joined again'))).toBe(!grows);
  expect(table?.rows.at(-1)!.run!.scorecard.ends ?? []).not.toContain('partitioned');
});

test('an untested suggestion passes the vetoes', () => {
  const scenario = load(REFUSED.replace('queue: inbox,', 'queue: inbox, reconnect: 1s,'));
  const run = simulate(scenario);
  expect(describeSuggestion(suggestUntested(scenario, run), run.result)?.sentence).toBe(
    'Let "drone" declare a durable queue.',
  );
});

test('a candidate that got no run is named with its mildest value', () => {
  const scenario = load(
    'workloads: [{ name: drone, consume: { queue: inbox, declare: { durable: true }, concurrency: 2 } }]',
  );
  const untested = offerSettings(scenario, /concurrency$/);
  expect(untested[0]!.changes[0]!.value).toBe(200);
  expect(describeUntested({ scenario, untested, patch: null, hasSkippedRuns: true })).toMatch(
    /handle 3 messages at once\.$/,
  );
});
