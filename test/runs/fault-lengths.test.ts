// A fault is tried again with other seeds and lengths, which follow from the reactions in its pilot runs.
import { expect, test } from 'vitest';
import { RUN_BUDGET } from '../../sim/runs/aim-variations.ts';
import type { TimelineEvent } from '../../sim/analysis/result/result.ts';
import { aimEnds, listReactionGaps } from '../../sim/runs/reactions.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { countPlannedMessages } from '../../sim/scenario/queries/planned-size.ts';
import { applyVariation, planVariations } from '../../sim/fixes/trials/try-variations.ts';
import { loadText } from '../simulation.ts';

function load(chaos: string, { rate = '10/s' } = {}) {
  const text = `name: lengths
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { routing_key: jobs, rate: ${rate}, stop: 180s } }]
chaos: ${chaos}
`;
  return loadText('lengths.yaml', text)[0]!;
}

const PARTITION = '[{ at: 20s, partition: [[mq1], [mq2, mq3]], for: 120s }]';

/** `react` gives the events of a seed, in seconds since the fault began. */
function aim(
  scenario: Scenario,
  react: (seed: number) => Record<string, number> = () => ({}),
  budget = RUN_BUDGET,
) {
  const pilots: Scenario[] = [];
  const rounds = planVariations(scenario, 1, budget);
  for (;;) {
    const { done, value } = rounds.next();
    if (done === true) return { pilots, variations: value, lengths: value.map((each) => each.faultSeconds!) };
    pilots.push(...value.scenarios);
    value.scenarios.forEach(({ seed }, nth) => {
      const timeline = Object.entries(react(seed)).map(([event, seconds]) => ({ event, time: 20 + seconds }));
      value.onRun(nth, { result: { timeline } });
    });
  }
}

function pause(seed: number): Record<string, number> {
  return { rabbit_down: 50 + seed, queue_promoted: 53 + seed, node_paused: 57 + seed };
}

test('ends lie among the reactions of their own seed, but for one shorter and one longer fault', () => {
  const { variations } = aim(load(PARTITION), pause);
  const outside = variations.filter(({ seed, faultSeconds: s }) => s! < 48 + seed || s! > 59 + seed);
  expect(outside.map(({ faultSeconds }) => faultSeconds)).toEqual([120, 180, 120, 120, 120, 25]);
  expect(new Set(variations.map(({ seed }) => seed)).size).toBe(16);
});

test('the first end goes to the only seed with two leaders, however briefly it has them', () => {
  const { variations } = aim(load(PARTITION), (seed) =>
    seed === 10 ? { queue_promoted: 61.1, node_paused: 61.6 } : { node_paused: 60, queue_promoted: 70 },
  );
  expect(variations[0]).toMatchObject({ seed: 10, changes: [{ path: 'chaos.0.for', value: '61.3s' }] });
});

test('a large budget tries each gap of a seed once, and nothing where nothing reacts', () => {
  const budget = { aimed: 100, endsPerSeed: 200, asWritten: 0, messages: Infinity };
  const { variations } = aim(load(PARTITION), pause, budget);
  const lengths = variations.flatMap(({ seed, faultSeconds }) => (seed === 2 ? faultSeconds! : []));
  expect(lengths.toSorted((a, b) => a - b)).toEqual([51, 54, 57, 60]);
  expect(aim(load(PARTITION), undefined, budget).lengths).toEqual([180, 60]);
});

test('pilot runs have thin traffic, and variations that of the scenario', () => {
  const scenario = load(PARTITION);
  const { pilots, variations } = aim(scenario, pause);
  expect(countPlannedMessages(pilots[0]!)).toBeLessThan(180);
  for (const variation of variations) {
    const varied = applyVariation(scenario, variation)!;
    expect(varied.chaos[0]!.forUs).toBe(Math.round(variation.faultSeconds! * 1_000_000));
    expect(countPlannedMessages(varied)).toBeGreaterThanOrEqual(1_800);
  }
});

test('an outage is not shortened past a step that happens during it', () => {
  const scenario = load('[{ at: 20s, kill: mq1 }, { at: 30s, kill: mq2 }, { at: 60s, start: [mq1, mq2] }]');
  expect(new Set(aim(scenario, () => ({ nodedown: 0, queue_down: 5 })).lengths)).toEqual(
    new Set([20, 40, 80]),
  );
});

test('a large scenario gets fewer variations, and one without a fault gets none', () => {
  expect(aim(load(PARTITION, { rate: '200/s' }), pause).variations).toHaveLength(3);
  expect(aim(load('[]'))).toMatchObject({ pilots: [], variations: [] });
});

test('a fault first ends when most nodes have given up on a leader that has noticed nothing', () => {
  const timeline: TimelineEvent[] = [
    { time: 50, event: 'rabbit_down', node: 'b', peer: 'a' },
    { time: 50, event: 'queue_promoted', node: 'b' },
    { time: 60, event: 'rabbit_down', node: 'c', peer: 'a' },
    { time: 62, event: 'rabbit_down', node: 'a', peer: 'b' },
  ];
  const [first] = aimEnds(listReactionGaps(timeline, { seed: 1, atS: 0, lastsS: 90 }), 1);
  expect(first).toEqual({ seed: 1, lengthS: 61 });
});
