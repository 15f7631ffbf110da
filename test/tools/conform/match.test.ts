// When a seed matches a real run, and that both are measured alike.
import { expect, test } from 'vitest';
import { watchWorkloads } from '../../../sim/tools/adapters/events/workload-events.ts';
import { measureSimulatedRun } from '../../../sim/tools/conform/conformance/evidence.ts';
import {
  type ComparedMetric,
  type ComparedMetrics,
  isNear,
  matchRuns,
} from '../../../sim/tools/conform/conformance/match.ts';
import { measureRealRun } from '../../../sim/tools/conform/real-metrics.ts';
import { MessageTally } from '../../../sim/tools/conform/tally.ts';
import { simulate } from '../../simulation.ts';
import { scenarioWith } from './scenario.ts';

test.each<[ComparedMetrics, ComparedMetrics, boolean]>([
  [{ duplicates: 0, outage: 1 }, { duplicates: 25, outage: 6 }, true],
  [{ duplicates: 0 }, { duplicates: 26 }, false],
  [{ outage: 1 }, { outage: 6.1 }, false],
  [{ stuck: 400 }, { stuck: 500 }, true],
  [{ stuck: 400 }, { stuck: 501 }, false],
  [{ stuck: 400 }, { stuck: 299 }, false],
  [{ confirmed_lost: 1 }, { confirmed_lost: 0 }, false],
  [{ lost: 0 }, { lost: 1 }, false],
  [{ lost: 1 }, { lost: 20 }, true],
  [{ unconfirmed_lost: 0 }, { unconfirmed_lost: 1 }, false],
  [{ confirm_latency_p50: 0.003 }, { confirm_latency_p50: 0.02 }, true],
  [{ confirm_latency_p50: 1 }, { confirm_latency_p50: 0.5 }, false],
  [{ unconfirmed_lost: 0, never_confirmed: 0 }, { unconfirmed_lost: 1, never_confirmed: 1 }, true],
  [{ partitioned: 1 }, { partitioned: 0 }, false],
  [{ lost: 0 }, { lost: 0, outage: 99 }, true],
])('real %j and simulated %j are near: %s', (real, simulated, expected) => {
  expect(isNear(real, simulated)).toBe(expected);
});

test('one seed must be near in all metrics at once', () => {
  const seeds = [
    { seed: 1, metrics: { outage: 77, duplicates: 0 } },
    { seed: 2, metrics: { outage: 11, duplicates: 50 } },
  ];
  expect(matchRuns([{ outage: 11, duplicates: 0 }], seeds).real).toMatchObject([
    { matched: false, nearest: { seed: 2 }, differences: [{ metric: 'duplicates', real: 0, simulated: 50 }] },
  ]);
});

test.each([
  [0, 60, false, false],
  [5, 60, true, false],
  [6, 60, true, true],
  [5, 50, true, true],
  [19, 200, true, false],
])('with %i of %i seeds near, a real run is matched: %s, and likely: %s', (near, count, matched, likely) => {
  const seeds = Array.from({ length: count }, (_, seed) => ({
    seed,
    metrics: { lost: seed < near ? 1 : 0 },
  }));
  expect(matchRuns([{ lost: 1 }], seeds).real).toMatchObject([{ matched, likely, near_seeds: near }]);
});

/** Measures one simulated run from its result, and from its clients as the laboratory does. */
function measureTwice({
  handling = 'ignore',
  policy = 'ha-mode: all',
  publish = 'confirms: true',
  consume = 'start: 0s',
  fault = 'partition: [rabbit1], for: 50s',
  seed = 1,
}) {
  const scenario = scenarioWith(`rabbitmq: "3.13"
net_ticktime: 12s
cluster_partition_handling: ${handling}
policies: [{ name: p, pattern: q, definition: { ${policy} } }]
queues: [{ name: q, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: q, via: [rabbit1, rabbit2], rate: 5/s, stop: 65s, ${publish} } }
  - { name: worker, consume: { queue: q, via: [rabbit2], ${consume} } }
chaos: [{ at: 3s, ${fault} }]
settle: 20s`);
  const tally = new MessageTally();
  const { result } = simulate(scenario, {
    seed,
    fastForward: false,
    onJournal: (journal) => watchWorkloads(journal, (event) => tally.add(event)),
  });
  const printed = measureSimulatedRun(result);
  const ending = { queue_down: printed.queue_down };
  const finalViews = Object.values(result.views);
  return { printed, seen: measureRealRun(scenario, tally, ending, result.duration * 1e6, finalViews) };
}

test.each<[ComparedMetric, Parameters<typeof measureTwice>[0]]>([
  ['stuck', {}],
  ['lost', { handling: 'autoheal' }],
  ['unconfirmed', { handling: 'pause_minority' }],
  ['lost', { handling: 'pause_minority', publish: 'confirms: false' }],
  ['refused', { fault: 'kill: rabbit1' }],
  ['longest_without_delivery', { fault: 'freeze: rabbit3, for: 1s', consume: 'start: 20s' }],
  ['outage', { fault: 'freeze: rabbit1, for: 7s' }],
  [
    'duplicates',
    {
      fault: 'freeze: rabbit3, for: 8s',
      publish: 'confirms: true, republish_unconfirmed: true, watchdog: 3s',
    },
  ],
])('clients arrive at the printed metrics of a run with %s: %j', (shown, setup) => {
  const { printed, seen } = measureTwice(setup);
  expect(seen[shown]).toBeGreaterThan(0);
  const close = Object.entries(seen).map(([metric, value]) => [metric, expect.closeTo(value, 0)]);
  expect(printed).toMatchObject(Object.fromEntries(close));
});

test('clients arrive at the printed outage of a partial partition, or leave it out', () => {
  const runs = [1, 2, 3, 4, 5, 6].map((seed) =>
    measureTwice({
      policy: 'ha-mode: all, ha-sync-mode: automatic',
      fault: 'cut: [rabbit1, rabbit2], for: 40s',
      seed,
    }),
  );
  const measured = runs.filter(({ seen }) => seen.outage !== undefined);
  for (const { printed, seen } of measured) expect(seen.outage).toBeCloseTo(printed.outage!, 0);
  expect(measured.length).toBeGreaterThan(0);
  expect(measured.length).toBeLessThan(runs.length);
});

test('what clients cannot know is left out', () => {
  const limited = measureTwice({ policy: 'ha-mode: all, max-length: 5' }).seen;
  expect([limited.lost, limited.confirmed_lost]).toEqual([undefined, undefined]);
  const down = measureTwice({ policy: 'queue-mode: lazy', fault: 'kill: rabbit1' }).seen;
  expect([down.queue_down, down.lost, down.stuck, down.outage]).toEqual([1, undefined, undefined, undefined]);
});

test.each([
  ['a subscriber missed what another got', '1/s', 'restart_client: left, downtime: 20s'],
  ['a slow publisher missed a turn', '3/min', 'kill: rabbit1, for: 20s'],
])('the outage of real clients is not measured if %s', (_, rate, fault) => {
  const own = 'declare: { exclusive: true }, bind: [{ exchange: news }]';
  const scenario = scenarioWith(`exchanges: [{ name: news, type: fanout }]
workloads:
  - { name: shop, publish: { exchange: news, via: rabbit1, rate: ${rate}, stop: 65s, confirms: true } }
  - { name: left, consume: { queue: left, via: rabbit2, ${own} } }
  - { name: right, consume: { queue: right, via: rabbit2, ${own} } }
chaos: [{ at: 25500ms, ${fault} }]`);
  const tally = new MessageTally();
  const { result } = simulate(scenario, {
    onJournal: (journal) => watchWorkloads(journal, (event) => tally.add(event)),
  });
  expect(result.scorecard.outage.seconds).toBeGreaterThan(5);
  expect(measureRealRun(scenario, tally, {}, result.duration * 1e6)).not.toHaveProperty('outage');
});

test.each([
  ['', false],
  ['declare: { auto_delete: true }', true],
])(
  'with a consumer { %s } whose queue is gone at the end, the outage is measured: %s',
  (keys, isMeasured) => {
    const scenario = scenarioWith(`queues: [{ name: q }]
workloads: [{ name: worker, consume: { queue: q, ${keys} } }]`);
    const measured = measureRealRun(scenario, new MessageTally(), { queue_down: 0 }, 10e6, [{}]);
    expect('outage' in measured).toBe(isMeasured);
  },
);
