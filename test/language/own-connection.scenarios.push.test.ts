// A service that publishes on a second connection. The proxy puts its two connections on different nodes.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { loadText } from '../simulation.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';

const INPUTS = 40;
/** The publishing connection opens first, and so is on mq1. */
const formatScenario = (service: string, publish: string, chaos = '', more = ''): string => `rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
proxies: [{ name: lb, servers: [mq1, mq2], check: inter 500 rise 1 fall 1 }]
queues: [{ name: photos, declare_on: mq3 }, { name: thumbnails, declare_on: mq3 }]
workloads:
  - { name: album, publish: { routing_key: photos, via: mq3, start: 1s, messages: ${INPUTS}, confirms: true } }
  - { name: resizer, service: { queue: photos, via: lb, processing_time: 230ms, heartbeat: 5s, publish: { routing_key: thumbnails, ${publish} }, ${service} } }
  - { name: gallery, consume: { queue: thumbnails, via: mq3 } }
chaos: [${chaos}]
${more}`;

const run = (service: string, publish: string, chaos: string, more = ''): RunResult =>
  simulateResult(formatScenario(service, `own_connection: true, ${publish}`, chaos, more));
const countOutputs = ({ work }: RunResult): number => work.by_consumer['gallery']!.processed_once;
const countMissing = ({ scorecard }: RunResult): number => scorecard.lost + scorecard.unconfirmed;

const FAULTS = [
  'kill: mq1, for: 8s',
  'kill: mq2, for: 8s',
  'power_off: mq1, for: 20s',
  'power_off: mq2, for: 20s',
  'kill: lb, for: 8s',
  'kill_client: resizer',
  'restart_client: resizer, downtime: 2s',
  'freeze_client: resizer, for: 20s',
  'reset_client: resizer',
].map((fault) => `{ at: 5s, ${fault} }`);

describe.each(FAULTS)('with %s', (fault) => {
  test.each(['default', 'java', 'spring'])('a %s service that awaits confirms loses nothing', (client) => {
    const result = run(`client: ${client}, prefetch: 5`, 'confirms: true', fault);
    expect(result.scorecard).toMatchObject({ lost: 0, stuck: 0, not_recovered: 0 });
    expect(countOutputs(result)).toBeGreaterThanOrEqual(INPUTS);
  });

  test.each(['ack: auto', 'ack: early', 'client: celery, concurrency: 1'])(
    'a service with %s accounts for each output that is missing',
    (service) => {
      const result = run(service, '', fault);
      expect(countMissing(result) + result.scorecard.stuck).toBeGreaterThanOrEqual(
        INPUTS - countOutputs(result),
      );
    },
  );
});

test('without confirms, inputs are acknowledged while their outputs go to a dead node', () => {
  const result = run('prefetch: 5', '', '{ at: 5s, power_off: mq1, for: 20s }');
  expect(result.messages.redelivered).toBe(0);
  expect(countMissing(result)).toBe(INPUTS - countOutputs(result));
  expect(countMissing(result)).toBeGreaterThan(10);
});

test('an input whose confirm is lost is requeued, and "Why" begins with the fault', () => {
  const chaos = '{ at: 5s, fill_memory: mq3, for: 8s }, { at: 9s, kill: mq1, for: 2s }';
  const { messages, answer } = run('prefetch: 5', 'confirms: true', chaos);
  expect(messages.redelivered).toBe(5);
  expect(answer.why).toMatch(/^mq1 was killed\. Client "resizer" lost its connection/);
});

test('a handler that outlives its consuming connection still publishes', () => {
  expect(countOutputs(run('prefetch: 5', 'confirms: true', '{ at: 5s, kill: mq2, for: 8s }'))).toBe(
    INPUTS + 1,
  );
});

test.each([true, false])(
  'with own_connection: %s, an alarm decides whether the service can acknowledge',
  (isOwn) => {
    const chaos =
      '{ at: 5s, fill_memory: mq3, for: 20s }, { at: 24s, amqp: { queue.purge: { queue: photos } } }';
    const result = simulateResult(formatScenario('prefetch: 5', `own_connection: ${isOwn}`, chaos));
    // The purge removes what the service has not taken by then.
    expect(countOutputs(result) === INPUTS).toBe(isOwn);
  },
);

test.each([
  ['default', '', false],
  ['spring-boot', '', false],
  ['spring-boot', 'settings: { usePublisherConnection: true }', true],
  ['spring-cloud-stream', '', true],
  ['celery', '', true],
  ['nestjs', '', true],
  ['golevelup', '', false],
  ['masstransit', '', false],
  ['symfony', '', false],
])('a service of %s with "%s" has two connections: %s', (client, settings, isOwn) => {
  const load = (publish: string) =>
    loadText('own.yaml', `name: own\n${formatScenario(`client: ${client}, ${settings}`, publish)}`)[0]!
      .workloads[1]!;
  expect('ownConnection' in load('')).toBe(isOwn);
  expect('ownConnection' in load(`own_connection: ${!isOwn}`)).toBe(!isOwn);
});

test('a transaction needs one connection', () => {
  expect(complaintsAbout(formatScenario('', 'own_connection: true, transaction: true'))).toEqual([
    '9: a transaction cannot span two connections',
  ]);
  expect(complaintsAbout(formatScenario('client: spring-cloud-stream', 'transaction: true'))).toEqual([]);
});
