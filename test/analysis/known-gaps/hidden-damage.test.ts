// Promise: a check is inconclusive if a real cluster could break it in a way that no run shows, and only then.
import { describe, expect, test } from 'vitest';
import { getCheckVerdict } from '../../../sim/analysis/result/check-verdict.ts';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

function check(text: string) {
  const { result } = simulate(parseScenario(`name: gap\nrabbitmq: "4.2"\n${text}`));
  const gaps = result.failures.flatMap(({ gap }) => gap ?? []);
  return { verdict: getCheckVerdict(result), gaps, messages: result.messages };
}

const IN_FLIGHT = { verdict: 'unknown', gaps: ['messages_in_flight'] };
const PASSED = { verdict: 'passed', gaps: [] };

/** A full queue nacks the second of these messages, which has nothing to do with any fault. */
const FULL_QUEUE = '{ name: full, arguments: { x-max-length: 1, x-overflow: reject-publish } }';
const NACKED = '{ name: extra, publish: { routing_key: full, via: b, messages: 2, confirms: true } }';

describe('the dead letters of a classic queue', () => {
  const checkLetters = (
    step: string,
    { target = 'b', queue = '', workload = '', expectation = 'lost: 0, other_damage: any' } = {},
  ) =>
    check(`nodes: [a, b, c]
net_ticktime: 4s
queues:
  - { name: jobs, declare_on: a, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: late } }
  - { name: late, declare_on: ${target} }
${queue && `  - ${queue}`}
workloads:
  - { name: shop, publish: { routing_key: jobs, via: a, rate: 1/s, start: 1s, messages: 2, confirms: true } }
  - { name: worker, consume: { queue: late, via: ${target} } }
${workload && `  - ${workload}`}
chaos: [{ at: 4s, ${step} }]
expect: { ${expectation} }`);

  test('can be lost in a crash, also if another message was not confirmed', () => {
    const checked = checkLetters('kill: a, for: 1s', { queue: FULL_QUEUE, workload: NACKED });
    expect(checked).toMatchObject({ ...IN_FLIGHT, messages: { unconfirmed_lost: 1 } });
  });

  test.each([
    ['a partition between the two queues', 'partition: [[a], [b, c]], for: 10s'],
    ['a restart of the node of their target', 'restart: b'],
  ])('can be lost in %s', (_, step) => {
    expect(checkLetters(step)).toMatchObject(IN_FLIGHT);
  });

  test.each([
    ['lost: any', PASSED],
    ['lost: "<= 1"', IN_FLIGHT],
    ['unconfirmed: any', IN_FLIGHT],
  ])('under %s', (allowed, outcome) => {
    const expectation = `${allowed}, accept: idle_fault`;
    expect(checkLetters('restart: b', { expectation })).toMatchObject(outcome);
  });

  test('that the run itself loses are judged by the check', () => {
    const workload =
      '{ name: more, publish: { routing_key: jobs, via: a, start: 7s, messages: 1, confirms: true } }';
    const checked = checkLetters('kill: b, for: 5s', { workload, expectation: 'lost: 1' });
    expect(checked).toMatchObject(PASSED);
  });

  test.each([
    ['a partition that leaves the two queues together', 'partition: [[a, b], [c]], for: 10s', 'b'],
    ['a partition that no connection notices', 'partition: [[a], [b, c]], for: 500ms', 'b'],
    ['a restart of the node of their source', 'restart: a', 'b'],
    ['a restart of another node', 'restart: c', 'b'],
    ['a restart of the node of both queues', 'restart: a', 'a'],
  ])('are safe in %s', (_, step, target) => {
    expect(checkLetters(step, { target })).toMatchObject(PASSED);
  });
});

test('a QoS 0 subscriber can lose messages in a crash, also if another message was not confirmed', () => {
  const checked = check(`nodes: [a, b, c]
queues: [${FULL_QUEUE}]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: t, via: a, start: 1s, rate: 2/s, stop: 5s } }
  - { name: chart, consume: { protocol: mqtt, topic: t, via: b, qos: 0 } }
  - ${NACKED}
chaos: [{ at: 2s, kill: c }]
expect: { lost: 0, other_damage: any }`);
  expect(checked).toMatchObject({ ...IN_FLIGHT, messages: { unconfirmed_lost: 1 } });
});

describe('after a busy crash, a check that forbids duplicates', () => {
  const DEDUPLICATING = '{ name: worker, consume: { queue: jobs, dedupe: shared } }';
  const POLLER = '{ name: poller, get: { queue: jobs, every: 100ms, ack: manual } }';
  const EXTRA_DUPLICATES = { verdict: 'unknown', gaps: ['extra_duplicates'] };

  test.each([
    ['is inconclusive with a client that polls', [POLLER], EXTRA_DUPLICATES],
    ['is inconclusive if only the other consumer deduplicates', [POLLER, DEDUPLICATING], EXTRA_DUPLICATES],
    ['passes if every consumer deduplicates', [DEDUPLICATING], PASSED],
  ])('%s', (_, consumers, outcome) => {
    const checked = check(`nodes: [a]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 200/s, start: 1s, messages: 10, confirms: true } }
${consumers.map((each) => `  - ${each}`).join('\n')}
chaos: [{ at: 5s, kill: a, for: 1s }]
expect: { duplicates: 0, accept: idle_fault }`);
    expect(checked).toMatchObject(outcome);
  });
});
