// An upper limit in `expect` also covers the faults that `survives` adds, unless `under_faults` replaces it.
import { expect, test } from 'vitest';
import { formatAcceptance, SurvivalCheck } from '../../../sim/commands/survival/index.ts';
import { keepUpperLimits } from '../../../sim/analysis/checks/varied-limits.ts';
import { loadText, simulate } from '../../simulation.ts';

const load = (expected: string) =>
  loadText(
    'depot.yaml',
    `name: depot
rabbitmq: "4.2"
nodes: [elm, oak, ash]
net_ticktime: 8s
queues:
  - name: parcels
    type: quorum
    arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed }
  - { name: failed, type: quorum }
workloads:
  - { name: depot, publish: { routing_key: parcels, via: [elm, oak, ash], rate: 1/s, stop: 5s, confirms: true, buffer: outbox } }
  - { name: courier, consume: { queue: parcels, via: [oak, ash, elm], prefetch: 10, processing_time: 100ms } }
${expected}`,
  )[0]!;

function runCell(scenario: ReturnType<typeof load>, kind: string): SurvivalCheck {
  const check = new SurvivalCheck({ file: 'depot.yaml', scenario, firstSeed: 1, seeds: 1 });
  const cell = check.cells.find(({ added }) => added.kind === kind)!;
  check.add(cell, simulate(cell.scenario, { seed: 1 }));
  return check;
}

const listFailed = (limits: string, kind: string): readonly string[] =>
  runCell(load(`expect: { survives: any_node, ${limits} }`), kind)
    .listFailures()
    .map(({ expected }) => expected);

test.each([
  ['freeze', 'outage: "< 5s"', 'outage'],
  ['freeze', 'workloads: { courier: { outage: "< 5s" } }', 'courier: outage'],
  ['freeze', 'availability: { end_to_end_latency_max: "< 5s" }', 'end_to_end_latency_max'],
  ['consumer_crash', 'queues: { parcels: { redelivered: 0 } }', 'parcels: redelivered'],
])('under %s, { %s } fails until under_faults lifts it', (kind, limit, name) => {
  expect(listFailed(limit, kind)).toEqual([expect.stringContaining(name)]);
  const lifted = limit.replace(/"< 5s"|0/, 'any');
  expect(listFailed(`${limit}, under_faults: { ${kind}: { ${lifted} } }`, kind)).toEqual([]);
});

test('what a cell adds to the traffic breaks no limit, and neither do exact counts', () => {
  const limits = `messages: { published: "<= 5", confirmed: 4, drained: 0 },
    queues: { failed: { published: 0 } }, availability: { end_to_end_latency_max: "< 3s" }`;
  expect(listFailed(limits.replace('\n', ''), 'kill')).toEqual([]);
});

test('the accepting line raises a limit on a counter for the fault that broke it', () => {
  const scenario = load('expect: { survives: any_node, messages: { redelivered: 0 } }');
  const checks = [runCell(scenario, 'consumer_crash')];
  const line = formatAcceptance(scenario, { checkedRuns: [], checks, flows: undefined })?.line ?? null;
  expect(line).toMatch(/under_faults: \{ consumer_crash: \{ messages: \{ redelivered: "< \d+" \} \} \}/);
  expect(runCell(load(line!), 'consumer_crash').listFailures()).toEqual([]);
});

test('varied faults keep the same limits', () => {
  const written =
    'availability: { confirm_latency_p99: "< 1s" }, messages: { published: 4, redelivered: "< 3" }';
  expect(keepUpperLimits(load(`expect: { ${written} }`).expect!)).toMatchObject({
    availability: [{ figure: 'confirm_latency_p99' }],
    messages: [{ figure: 'redelivered' }],
  });
});

test('the damage that a queue or a counter names holds in a cell, and under_faults replaces it', () => {
  const expiring = (limits: string): readonly string[] => {
    const text = load(`expect: { survives: any_node, ${limits} }`).source.text;
    const [scenario] = loadText(
      'depot.yaml',
      text.replace(/x-dead-letter-exchange.*failed/, 'x-message-ttl: 500'),
    );
    return runCell(scenario!, 'consumer_crash')
      .listFailures()
      .map(({ expected }) => expected);
  };
  const named = 'queues: { parcels: { dropped: any } }';
  expect(expiring('')).toEqual([expect.stringMatching(/^dropped = 0/)]);
  expect(expiring(named)).toEqual([]);
  expect(expiring('messages: { expired: "<= 100" }')).toEqual([]);
  expect(expiring('messages: { rejected: "<= 100" }')).toEqual([expect.stringMatching(/^dropped = 0/)]);
  expect(expiring('queues: { failed: { dropped: any } }')).toEqual([expect.stringMatching(/^dropped = 0/)]);
  expect(expiring(`${named}, under_faults: { queues: { parcels: { dropped: 0 } } }`)).toEqual([
    expect.stringContaining('parcels: dropped'),
  ]);
});

test.each([
  'workloads: { courier: { unprocessed: any } }',
  'queues: { parcels: { parked: 0 } }',
  'queues: { failed: { parked: 0 } }',
])('beside { %s }, the probe of a dead-letter queue is no damage', (limits) => {
  expect(listFailed(limits, 'consumer_crash')).toEqual([]);
});

test.each([
  ['messages: { expired: ">= 1" }', []],
  ['queues: { parcels: { expired: 3 } }', []],
  ['queues: { parcels: { dropped: ">= 1" } }', []],
  ['queues: { failed: { dropped: ">= 1" } }', ['dropped = 0 (by default)']],
  ['messages: { rejected: ">= 1" }', ['dropped = 0 (by default)']],
])('under varied faults, { %s } still names its own damage, and no other', (limits, failed) => {
  const text = load(`expect: { ${limits} }`)
    .source.text.replace(/x-dead-letter-exchange.*failed/, 'x-message-ttl: 500')
    .replace('processing_time: 100ms', 'start: 2s');
  const scenario = loadText('depot.yaml', text)[0]!;
  const { result } = simulate({ ...scenario, expect: keepUpperLimits(scenario.expect!) });
  expect(result.scorecard.dropped).toBeGreaterThan(0);
  expect(result.failures.map(({ expected }) => expected)).toEqual(failed);
});

test('exactly_once holds in a cell, whatever a queue or a workload names', () => {
  const limits = 'guarantee: exactly_once, workloads: { courier: { unprocessed: any } }';
  const scenario = load(`expect: { survives: any_node, ${limits} }`);
  const { cells } = new SurvivalCheck({ file: 'depot.yaml', scenario, firstSeed: 1, seeds: 1 });
  expect(cells[0]!.scenario.expect!.written).toMatchObject({ duplicates: 0, lost: 0 });
});
