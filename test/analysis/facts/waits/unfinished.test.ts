/** A message is pending until it is finished, and a wait that has not ended is not shown as ended. */
import { expect, test } from 'vitest';
import { checkOutage, listOutageExperiments } from '../../../../bench/outages/experiments.ts';
import { listWaits } from '../../list-waits.ts';
import { run } from '../jobs/run-jobs.ts';

const SAMPLE = /^(classic burst 200|rpc burst 1 crash|(poller|transaction|delay-and-shovel) steady 1 none)/;

test.each(listOutageExperiments(20).filter(({ name }) => SAMPLE.test(name)))('$name', (experiment) => {
  expect(checkOutage(experiment)).toBeNull();
});

const near = (seconds: number): unknown => expect.closeTo(seconds, 0);
const runWith = (step: string, ...workloads: readonly string[]) =>
  run(`nodes: [oak]
queues: [{ name: jobs }, { name: mails }]
workloads: [${workloads.join(', ')}]
chaos: [{ ${step} }]`);
const SHOP = '{ name: shop, publish: { routing_key: jobs, rate: 4/s, stop: 20s, confirms: true } }';

test('a consumer still waits if the service before it does', () => {
  const { waits } = runWith(
    'at: 5s, kill_client: packer',
    SHOP,
    '{ name: packer, service: { queue: jobs, reconnect: never, publish: { routing_key: mails } } }',
    '{ name: mailer, consume: { queue: mails } }',
  );
  expect(listWaits({ waits })).toMatchObject(
    ['jobs', 'mails'].map((queue) => ({ queue, from: near(5), end: 'never' })),
  );
});

test('a consumer that stops while it waits has not recovered from the wait', () => {
  const { scorecard } = runWith(
    'at: 5s, crash: packer, for: 30s',
    SHOP,
    '{ name: packer, consume: { queue: jobs, stop: 18s } }',
  );
  expect(scorecard.outage).toEqual({ seconds: near(13), end: 'cut_short' });
});

test('a service that stops while it waits does not end the wait of the next consumer', () => {
  const { services } = runWith(
    'at: 5s, crash: packer, for: 30s',
    SHOP,
    '{ name: packer, service: { queue: jobs, stop: 18s, publish: { routing_key: mails } } }',
    '{ name: mailer, consume: { queue: mails } }',
  );
  expect(services!.nodes.map(({ wait }) => wait?.end)).toEqual([undefined, 'cut_short', 'cut_short']);
});

test('a service that an alarm blocks to the end has not recovered', () => {
  const { scorecard } = runWith(
    'at: 2s, fill_memory: oak',
    '{ name: shop, publish: { routing_key: jobs, messages: 20, confirms: true } }',
    '{ name: packer, service: { queue: jobs, prefetch: 50, concurrency: 50, processing_time: 5s, publish: { routing_key: mails, confirms: true } } }',
    '{ name: mailer, consume: { queue: mails } }',
  );
  expect(scorecard.outage.end).not.toBe('recovered');
});

test('a consumer that freezes for good waits, although it has received everything', () => {
  const { scorecard, waits } = runWith(
    'at: 2s, freeze_client: packer',
    '{ name: shop, publish: { routing_key: jobs, messages: 20, confirms: true } }',
    '{ name: packer, consume: { queue: jobs, prefetch: 50, processing_time: 300ms, heartbeat: 0 } }',
  );
  expect(listWaits({ waits })).toMatchObject([{ from: near(2) }]);
  expect(scorecard.outage.end).not.toBe('recovered');
});

test('the owner of a private queue waits alone', () => {
  const { waits, services } = runWith(
    'at: 5s, crash: screen.2, for: 8s',
    '{ name: shop, publish: { exchange: amq.fanout, rate: 4/s, start: 1s, stop: 20s } }',
    '{ name: screen, count: 2, consume: { queue: "inbox-{n}", declare: { exclusive: true }, bind: [{ exchange: amq.fanout }] } }',
  );
  expect(listWaits({ waits })).toMatchObject([{ clients: ['screen'], from: near(5), until: near(13) }]);
  expect(services!.nodes.map(({ wait }) => wait?.instances)).toEqual([undefined, 1]);
});

test('a publisher that connects on demand, and has nothing more to send, has not failed to recover', () => {
  const { scorecard } = runWith(
    'at: 5s, power_off: oak, for: 40s',
    '{ name: shop, publish: { routing_key: jobs, rate: 2/s, stop: 20s, client: spring-boot } }',
  );
  expect(scorecard.not_recovered).toBe(0);
});

test.each(['in_process', 'delay_queue', 'countdown'])('latency runs across retries (%s)', (mode) => {
  const { availability } = runWith(
    'at: 1s, rabbitmqctl: list_queues',
    '{ name: shop, publish: { routing_key: jobs, messages: 1, confirms: true } }',
    `{ name: packer, consume: { queue: jobs, fail_first: 3, retry: { mode: ${mode}, delay: 4s, attempts: 9 } } }`,
  );
  expect(availability).toMatchObject({ end_to_end_latency_p50: near(12), end_to_end_latency_max: near(12) });
});

const CHAIN = [
  SHOP,
  '{ name: packer, service: { queue: jobs, prefetch: 1, processing_time: 50ms, publish: { routing_key: mails } } }',
  '{ name: mailer, consume: { queue: mails } }',
];

test.each([
  ['at: 5s, freeze: oak, for: 12s', ['recovered', 'recovered', 'recovered']],
  ['at: 5s, freeze_client: packer', [undefined, 'never', 'never']],
  ['at: 0s, freeze_client: packer', [undefined, 'never', 'never']],
  ['at: 5s, freeze_client: shop', ['never', 'never', 'never']],
])('the service graph has the waits after { %s }', (step, ends) => {
  expect(runWith(step, ...CHAIN).services!.nodes.map(({ wait }) => wait?.end)).toEqual(ends);
});

test('a requeue loop is a wait only for the next service, and makes the whole chain late', () => {
  const chain = CHAIN.map((each) => each.replace('prefetch: 1', 'prefetch: 1, requeue: true'));
  const { services } = runWith('at: 5s, dependency_down: packer, for: 12s', ...chain);
  const late = { wait: null, lateness: { seconds: near(12), at: near(17), substantial: true } };
  const wait = { from: near(5), until: near(17), end: 'recovered' };
  expect(services!.nodes).toMatchObject([{ lateness: null }, late, { ...late, wait }]);
});

test.each([
  ['{}', false],
  ['{ availability: { end_to_end_latency_max: "< 5s" } }', true],
])(
  'a backlog that no fault has caused is substantial only if latency matters (%s)',
  (expected, substantial) => {
    const { services } = run(`nodes: [oak]
queues: [{ name: jobs }]
workloads: [${SHOP}, { name: packer, consume: { queue: jobs, prefetch: 1, processing_time: 500ms } }]
chaos: [{ at: 5s, kill_client: shop }]
${substantial ? `expect: ${expected}` : ''}`);
    expect(services!.nodes[1]!.lateness).toMatchObject({ seconds: expect.closeTo(19, -1), substantial });
  },
);
