/** A wait whose end the run does not show meets no upper limit. */
import { expect, test } from 'vitest';
import { PollPauses } from '../../../../sim/analysis/facts/waits/poll-pauses.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { listWaits } from '../../list-waits.ts';
import { run } from '../jobs/run-jobs.ts';

const near = (seconds: number): unknown => expect.closeTo(seconds, -0.3);
const runWith = (
  steps: string,
  workloads: string,
  expected = '{ outage: "< 35s", workloads: { mailer: { outage: "< 35s" } } }',
) =>
  run(`nodes: [oak]
queues: [{ name: jobs }, { name: mails }]
bindings: [{ source: amq.fanout, destination: jobs }]
workloads: [{ name: shop, publish: { exchange: amq.fanout, rate: 2/s, stop: 40s, confirms: true } }, ${workloads}]
chaos: [${steps}]
expect: ${expected}`);
const CHAIN =
  '{ name: packer, service: { queue: jobs, prefetch: 1, requeue: true, processing_time: 400ms, publish: { routing_key: mails } } }, { name: mailer, consume: { queue: mails } }';
const UNBIND = '{ at: 10s, amqp: { queue.unbind: { queue: jobs, exchange: amq.fanout } } }';
const bindAgain = (at: string): string =>
  `{ at: ${at}, amqp: { queue.bind: { queue: jobs, exchange: amq.fanout } } }`;

test.each([
  ['{ at: 10s, dependency_down: packer }', 'never', 2],
  [UNBIND, 'cut_short', 2],
  [`${UNBIND}, ${bindAgain('42s')}`, 'cut_short', 2],
  [`${UNBIND}, ${bindAgain('38s')}`, 'recovered', 0],
  ['{ at: 10s, kill: oak, for: 40s }', 'cut_short', 2],
])('after %s, the waits of a chain end as "%s"', (steps, end, failed) => {
  const chain = steps.includes('dependency_down') ? CHAIN : CHAIN.replace('requeue: true, ', '');
  const { services, failures } = runWith(steps, chain);
  const wait = { from: near(10.5), end };
  expect(services!.nodes).toMatchObject([{ name: 'shop' }, { wait }, { wait }]);
  expect(failures).toHaveLength(failed);
});

test.each([
  [
    'beside another queue',
    `{ at: 0s, amqp: { queue.bind: { queue: mails, exchange: amq.fanout } } }, ${UNBIND}`,
  ],
  [
    'with its queue',
    '{ at: 10s, amqp: { queue.delete: { queue: jobs } } }, { at: 11s, kill_client: mailer }',
  ],
])('a wait has not ended if the binding was lost %s', (_, steps) => {
  const { services } = runWith(
    steps,
    '{ name: mailer, consume: { queue: jobs, declare: { durable: true } } }',
  );
  expect(services!.nodes.at(-1)!.wait).toMatchObject({ from: near(10.5), end: 'cut_short' });
});

test('a wait has not ended if a publisher without confirms stops while its messages vanish', () => {
  const { scorecard } = run(`nodes: [oak, elm]
queues: [{ name: jobs, declare_on: oak }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: elm, rate: 2/s, stop: 20s } }
  - { name: mailer, consume: { queue: jobs, via: oak } }
chaos: [{ at: 10s, power_off: elm, for: 40s }]`);
  expect(scorecard.outage.end).toBe('cut_short');
});

test.each([1, 2])('%i numbered queues that get messages do not look unbound', (count) => {
  const { scorecard } = runWith(
    '',
    `{ name: blog, publish: { exchange: amq.direct, routing_key: nobody, start: 1s, messages: 2 } },
  { name: news, publish: { exchange: amq.direct, routing_key: mail, start: 1s, messages: 2 } },
  { name: packer, consume: { queue: jobs } },
  { name: mailer, count: ${count}, consume: { queue: "own-{n}", declare: { exclusive: true }, bind: [{ exchange: amq.direct, routing_key: mail }] } }`,
  );
  expect(scorecard).toMatchObject({ outage: { end: 'recovered' }, not_recovered: 0 });
});

test('the lateness of a service whose outputs are nacked during a fault is substantial', () => {
  const { services } = run(`nodes: [oak, elm]
queues: [{ name: jobs, declare_on: oak }, { name: mails, declare_on: elm }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: oak, rate: 1/s, stop: 40s, confirms: true } }
  - { name: packer, service: { queue: jobs, via: oak, prefetch: 1, processing_time: 200ms, publish: { routing_key: mails, confirms: true } } }
  - { name: mailer, consume: { queue: mails, via: oak } }
chaos: [{ at: 10500ms, kill: elm, for: 20s }]`);
  expect(services!.nodes[1]).toMatchObject({ name: 'packer', wait: null, lateness: { substantial: true } });
});

test('a longer wait that has ended does not hide one that was cut short', () => {
  const { failures } = runWith(
    '{ at: 2s, crash: mailer, for: 20s }, { at: 26s, crash: mailer, for: 30s }',
    '{ name: mailer, consume: { queue: jobs, stop: 38s } }',
  );
  const observed = '≥ 20 s (a wait had not ended when a client or the run stopped)';
  expect(failures).toMatchObject([{ observed }, { observed }]);
});

test('a redelivery does not end the wait for a failed dependency', () => {
  const { waits } = runWith(
    '{ at: 10s, dependency_down: mailer, for: 40s }, { at: 25s, kill_client: mailer }',
    '{ name: mailer, consume: { queue: jobs, prefetch: 5, retry: { mode: in_process, delay: 500ms, attempts: 500 } } }',
  );
  expect(listWaits({ waits })).toMatchObject([{ from: near(10), until: near(50) }]);
});

test("a failed limit on one workload's latency does not weigh the lateness of another", () => {
  const { services } = runWith(
    '',
    `{ name: packer, consume: { queue: jobs, prefetch: 1, processing_time: 700ms } },
  { name: blog, publish: { routing_key: mails, messages: 20 } },
  { name: mailer, consume: { queue: mails, prefetch: 1, processing_time: 1s } }`,
    '{ workloads: { mailer: { end_to_end_latency_max: "< 5s" } } }',
  );
  const weights = services!.nodes.map(({ name, lateness }) => [name, lateness?.substantial]);
  expect(Object.fromEntries(weights)).toMatchObject({ packer: false, mailer: true });
});

test('the next pause of a poller is found at a steady and at a changing pace', () => {
  const spans = [0, 5, 10, 15, 17, 30, 43, 60].map((fromUs) => ({ fromUs, untilUs: fromUs + 5 }));
  const pauses = new PollPauses();
  for (const { fromUs } of spans) pauses.add(fromUs, 5);
  for (let timeUs = 0; timeUs < 70; timeUs += 1)
    expect(pauses.findNext(timeUs)).toEqual(spans.find(({ untilUs }) => untilUs > timeUs));
});

const runPublisher = (options: string, chaos: string) =>
  run(`nodes: [elm, oak, ash]
queues: [{ name: parcels, type: quorum }]
workloads:
  - { name: depot, publish: { routing_key: parcels, via: ash, rate: 2/s, stop: 60s, ${options} } }
  - { name: courier, consume: { queue: parcels, via: [elm, oak], prefetch: 10, stop: 45s } }
chaos: [${chaos}]
expect: { workloads: { depot: { outage: "< 30s" } } }`);

test.each(['confirms: true', 'confirms: false'])(
  'a longer wait of a publisher with %s does not hide one that its stop cut short',
  (options) => {
    const first = '{ at: 5s, kill: ash, for: 15s }';
    const failsLimit = ({ failures }: RunResult): boolean =>
      failures.some(({ expected }) => expected.startsWith('depot: outage'));
    expect(failsLimit(runPublisher(options, first))).toBe(false);
    const result = runPublisher(options, `${first}, { at: 47s, kill: ash, for: 20s }`);
    expect(failsLimit(result)).toBe(true);
    expect(result.scorecard.outage.end).toBe('cut_short');
  },
);

test.each([
  ['1/s', '', { seconds: 0, end: 'recovered' }],
  ['0.02/s', '', { seconds: 0, end: 'recovered' }],
  ['1/s', '{ at: 10500ms, freeze: oak, for: 50s }', { seconds: near(29), end: 'cut_short' }],
  ['1/s', '{ at: 10500ms, kill: oak, for: 15s }', { seconds: expect.closeTo(20, -1), end: 'recovered' }],
])('a client that declares at %s with the steps [%s] has the outage %j', (rate, steps, outage) => {
  const { scorecard } = run(`nodes: [oak]
workloads: [{ name: builder, declare: { rate: ${rate}, stop: 40s } }]
chaos: [${steps}]`);
  expect(scorecard.outage).toEqual(outage);
});
