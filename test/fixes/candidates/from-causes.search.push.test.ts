// Advice follows from the recorded cause. It leaves intent alone, gives a leak no room, and never reassures on luck.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import type { RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { countEvaded } from '../../../sim/fixes/measures/run-metrics.ts';
import { addRemedies } from '../../../sim/commands/with-remedies.ts';
import { simulate } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

function advise(text: string): RunAnswer {
  const [scenario] = parse(`name: causes\n${text}`);
  return findFix(scenario!, simulate(scenario!)).result.answer;
}

test('a delay that a downtime outlasts is left alone', () => {
  const { do_this: advice, problems } = advise(`nodes: [n1]
queues:
  - { name: snooze, arguments: { x-message-ttl: 25000, x-dead-letter-exchange: "", x-dead-letter-routing-key: wake } }
  - { name: wake }
workloads:
  - { name: timer, publish: { routing_key: snooze, messages: 8, confirms: true } }
  - { name: bell, consume: { queue: wake } }
chaos: [{ at: 5s, rolling_restart: [n1], downtime: 50s }]
`);
  // The messages were due at 25 s, and the node is back at 61 s.
  expect(problems[0]).toMatchObject({ kind: 'wait', size: expect.closeTo(36, -1) });
  expect(advice!.set).toBeUndefined();
  expect(JSON.stringify(advice)).not.toMatch(/\bttl\b/i);
});

test.each([
  [4, 70],
  [50, 120],
])(
  'a publisher that drops an event during a restart of %i s is told to keep it, before any redesign',
  (seconds, stopS) => {
    const { sentence, set } = advise(`nodes: [n1]
queues: [{ name: taps }]
workloads:
  - { name: gate, publish: { routing_key: taps, rate: 0.1/s, stop: ${stopS}s, heartbeat: 0s } }
  - { name: fares, consume: { queue: taps } }
chaos: [{ at: 22s, rolling_restart: [n1], downtime: ${seconds}s }]
`).do_this!;
    expect(set).toContain('workloads.gate.publish.buffer=outbox');
    expect(sentence).not.toMatch(/heartbeat|three nodes/);
  },
);

test('a handler that never settles redeliveries gets no larger prefetch', async () => {
  fileWith(
    'skip-repeats.mjs',
    'export default ({ redelivered }) => ({ settle: redelivered ? "none" : "ack" });',
  );
  const file = fileWith(
    'leak.yaml',
    `name: leak
nodes: [n1]
queues: [{ name: scans }]
workloads:
  - { name: desk, publish: { routing_key: scans, rate: 1/s, stop: 30s, confirms: true } }
  - { name: reader, consume: { queue: scans, prefetch: 2, concurrency: 2, processing_time: 1900ms, handler: ./skip-repeats.mjs } }
chaos: [{ at: 10500ms, kill_client: reader }]
`,
  );
  const { out } = await perform(['run', file, '--json']);
  const { do_this: advice } = (JSON.parse(out) as { answer: RunAnswer }).answer;
  expect(advice!.set!.join()).not.toMatch(/prefetch|concurrency|count/);
  expect(advice!.sentence).toMatch(/acknowledge or reject every delivery.*\(not tested\)/);
});

test('a cluster that is down at the end is started before it is redesigned', () => {
  const {
    sentence,
    next_time: nextTime,
    first_step: step,
    set,
  } = advise(`rabbitmq: "3.13"
nodes: [east, west]
queues: [{ name: books, declare_on: east }]
policies: [{ name: ha, pattern: books, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: desk, publish: { routing_key: books, via: [east, west], rate: 1/s, stop: 40s, confirms: true } }
  - { name: clerk, consume: { queue: books, via: [east, west] } }
chaos: [{ at: 10s, kill: west }, { at: 15s, kill: east }, { at: 20s, start: west }]
`).do_this!;
  expect(sentence).toBe(`${step!.sentence} For next time: ${nextTime}`);
  expect(step?.steps?.flatMap(({ commands }) => commands.map(({ node }) => node))).toEqual(['east', 'west']);
  expect(set).toContain('queues.books.type=quorum');
});

test('a remedy whose test the budget ends is named as untested', () => {
  const [scenario] = parse(`name: sites
rabbitmq: "3.13"
nodes: [x1, x2, x3, y1, y2]
net_ticktime: 5s
cluster_partition_handling: pause_minority
queues: [{ name: logs, type: quorum, members: [y1, y2, x1] }]
workloads:
  - { name: agent, publish: { routing_key: logs, via: [x2, x3, x1], rate: 1/s, stop: 40s, confirms: true, republish_unconfirmed: true } }
chaos: [{ at: 5s, partition: [[x1, x2, x3], [y1, y2]], for: 30s }]
`);
  const advice = addRemedies(scenario!, simulate(scenario!), { effort: 0.001 }).result.answer.do_this!;
  expect([advice.set, advice.settled]).toEqual([undefined, false]);
  expect(advice.sentence).toMatch(/^Not tested, because .*give "logs" a member on every node/);
});

test('advice for two consumers of a stream suits both', () => {
  const { sentence } = advise(`nodes: [n1]
queues: [{ name: views, type: stream }]
workloads:
  - { name: site, publish: { routing_key: views, rate: 2/s, stop: 30s, confirms: true } }
  - { name: sums, consume: { queue: views, prefetch: 10, arguments: { x-stream-offset: first } } }
  - { name: charts, consume: { queue: views, prefetch: 10, arguments: { x-stream-offset: first } } }
chaos: [{ at: 20s, kill_client: [sums, charts] }]
`).do_this!;
  expect(sentence).toBe('Let "sums" and "charts" resume from the last stream offset.');
});

const splitBrain = (consumers: number, strategy: string): string => `name: luck
rabbitmq: "3.12"
nodes: [n1, n2]
net_ticktime: 5s
queues: [{ name: fees, declare_on: n1 }]
policies: [{ name: ha, pattern: fees, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: till, publish: { routing_key: fees, via: [n2, n1], rate: 1/s, stop: 30s, confirms: true } }
  - { name: books, count: ${consumers}, consume: { queue: fees, via: [n1, n2], prefetch: 20 } }
chaos: [{ at: 5s, partition: [n2], for: 20s }]
${strategy}
`;

test('a split-brain that loses nothing says how much the other winner loses', () => {
  const [lucky, unlucky] = [1, 2].map(
    (consumers) => simulate(parse(splitBrain(consumers, 'cluster_partition_handling: autoheal'))[0]!).result,
  );
  expect([lucky!.scorecard.lost, unlucky!.scorecard.lost > 0]).toEqual([0, true]);
  expect(lucky!.at_stake).toEqual([{ queue: 'fees', node: 'n2', messages: unlucky!.scorecard.lost }]);
  expect(lucky!.answer.caveats).toContainEqual(expect.stringContaining('If the other side wins'));
  expect(unlucky!.at_stake).toBeUndefined();
});

test('a matrix does not recommend on such luck, and explains its choice', async () => {
  const file = fileWith(
    'luck.yaml',
    splitBrain(1, 'matrix: { cluster_partition_handling: [ignore, autoheal] }'),
  );
  const { out } = await perform(['run', file, '--report', 'none', '--no-remedies']);
  expect(out).toMatch(/^INCONCLUSIVE [^]*As written: autoheal \(\d+ lost if the other side/);
  expect(out).toMatch(/^(?:Why)? +With autoheal: /m);
});

test('a long delay before reconnecting is shortened, and no short one is lengthened with it', () => {
  const { set } = advise(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, stop: 20s, confirms: true, republish_unconfirmed: true, reconnect: 500ms } }
  - { name: depot, consume: { queue: q, reconnect: 65s } }
chaos: [{ at: 5s, rolling_restart: [n1], downtime: 1s }]
`).do_this!;
  expect(set).toEqual(['workloads.depot.consume.reconnect=1s', 'workloads.desk.publish.buffer=outbox']);
});

test('a consumer that always acknowledges early does not hide the gain of unblocking its publisher', () => {
  const run = (config: string) =>
    simulate(
      parse(`name: blocked
nodes: [n1]
config: { ${config} }
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, stop: 20s, confirms: true } }
  - { name: depot, consume: { queue: q, ack: auto, processing_time: 100ms } }
`)[0]!,
    ).result;
  const blocked = run('vm_memory_high_watermark.absolute: 58MB');
  const unblocked = run('');
  expect(unblocked.work.acknowledged_early).toBeGreaterThan(blocked.work.acknowledged_early);
  expect(countEvaded(unblocked, blocked)).toBe(0);
});

test('a fix stays in the patch, although another value of a limit would make it needless', () => {
  const { set, choice } = advise(`nodes: [n1]
queues: [{ name: q, arguments: { x-max-length: 2 } }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 4/s, stop: 20s, confirms: true } }
  - { name: depot, consume: { queue: q, reconnect: 15s } }
chaos: [{ at: 5s, kill_client: depot }]
`).do_this!;
  expect(set).toEqual(['workloads.depot.consume.reconnect=1s']);
  expect(choice?.set.join()).toContain('x-max-length');
});
