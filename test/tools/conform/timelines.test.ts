// What clients see of a run over time, and when two such timelines are near.
import { expect, test } from 'vitest';
import { watchWorkloads } from '../../../sim/tools/adapters/events/workload-events.ts';
import { measureTimelines } from '../../../sim/tools/conform/client-timelines.ts';
import { measureSimulatedRun } from '../../../sim/tools/conform/conformance/evidence.ts';
import {
  areTimelinesNear,
  COMPARED_TIMELINES,
  type CountsBySecond,
  findMedianSecond,
  matchTimelines,
  sumCounts,
} from '../../../sim/tools/conform/conformance/timelines.ts';
import { MessageTally } from '../../../sim/tools/conform/tally.ts';
import { simulate } from '../../simulation.ts';
import { scenarioWith } from './scenario.ts';

const NONE = { lost: [], duplicated: [], redelivered: [] };
const at = (second: number, count: number): CountsBySecond => [[second, count]];

test.each([
  [at(10, 100), at(15, 115), true],
  [at(10, 100), at(5, 85), true],
  [at(10, 100), at(10, 116), false],
  [at(10, 100), at(10, 84), false],
  [at(10, 100), at(16, 100), false],
  [at(10, 100), [...at(10, 51), ...at(90, 49)], true],
  [at(10, 100), [...at(10, 49), ...at(90, 51)], false],
  [at(10, 3), at(90, 6), true],
  [at(10, 3), [], true],
  [at(0, 4), [], false],
  [[], at(10, 4), false],
])('real %j and simulated %j are near: %s', (real, simulated, expected) => {
  for (const kind of COMPARED_TIMELINES)
    expect(areTimelinesNear({ ...NONE, [kind]: real }, { ...NONE, [kind]: simulated })).toBe(expected);
});

test('unknown losses are not zero', () => {
  const unknown = { duplicated: [], redelivered: [] };
  expect(areTimelinesNear(unknown, { ...NONE, lost: at(1, 50) })).toBe(true);
  expect(areTimelinesNear(NONE, unknown)).toBe(false);
});

test.each([1, 2])('a real run is likely from 2 of 20 seeds: %i', (near) => {
  const seeds = Array.from({ length: 20 }, (_, nth) => (nth < near ? NONE : { ...NONE, lost: at(1, 9) }));
  expect(matchTimelines(NONE, seeds)).toEqual({ near_seeds: near, likely: near === 2 });
});

function measure({
  queue = '',
  policy = 'ha-mode: all',
  confirms = true,
  consume = '',
  fault = 'partition: [rabbit1], for: 20s',
}) {
  const scenario = scenarioWith(`rabbitmq: "3.13"
net_ticktime: 8s
cluster_partition_handling: autoheal
policies: [{ name: p, pattern: q, definition: { ${policy} } }]
queues: [{ name: q, declare_on: rabbit1, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 5/s, stop: 30s, confirms: ${confirms} } }
  - { name: worker, count: 2, consume: { queue: q, via: rabbit2, prefetch: 5, processing_time: 1s, ${consume} } }
chaos: [{ at: 5s, ${fault} }]
settle: 20s`);
  const tally = new MessageTally();
  const { result } = simulate(scenario, {
    onJournal: (journal) => watchWorkloads(journal, (event) => tally.add(event)),
  });
  return { result, seen: measureTimelines(scenario, tally, measureSimulatedRun(result)) };
}

test.each([{}, { confirms: false }, { consume: 'dedupe: true' }])(
  'clients arrive at the totals of the result: %j',
  (setup) => {
    const { result, seen } = measure(setup);
    const { scorecard, messages, lanes } = result;
    expect(COMPARED_TIMELINES.map((kind) => sumCounts(seen[kind]!))).toEqual([
      scorecard.lost,
      messages.duplicated,
      messages.redelivered,
    ]);
    expect(lanes!.traffic).toMatchObject(
      seen.traffic.map(({ series, ...lane }) => ({ ...lane, total: sumCounts(series) })),
    );
  },
);

test('a second reader of a stream gets no duplicates, and unread messages are not lost', () => {
  const { result, seen } = measure({ queue: 'type: stream', fault: 'freeze: rabbit3, for: 1s' });
  expect([seen.lost, seen.duplicated]).toEqual([undefined, []]);
  expect(sumCounts(seen.traffic[1]!.series)).toBe(result.messages.delivered);
});

test('a loss is dated by its publish, and a duplicate by its second delivery', () => {
  const { result, seen } = measure({});
  expect(seen.lost![0]![0]).toBe(5);
  expect(result.series.lost[0]!.at).toBeGreaterThan(25);
  const ofResult = findMedianSecond(result.series.duplicated.map((point) => [point.at, point.count]));
  expect(findMedianSecond(seen.duplicated)).toBe(Math.floor(ofResult!));
});

test.each([{ policy: 'max-length: 5' }, { policy: 'queue-mode: lazy', fault: 'kill: rabbit1' }])(
  'losses that clients cannot know are left out: %j',
  (setup) => expect(measure(setup).seen).not.toHaveProperty('lost'),
);
