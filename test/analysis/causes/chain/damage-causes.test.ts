// The first screen names who repeated or held up messages, and why.
import { describe, expect, test } from 'vitest';
import type { RunAnswer } from '../../../../sim/analysis/result/answer.ts';
import { listClaims } from '../../../../sim/analysis/causes/chain/blame.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { listCauses } from '../../problem-causes.ts';

const run = (version: string, text: string) =>
  simulateResult(`rabbitmq: "${version}"\nnodes: [oak, elm, ash]\n${text}`);
const listLinks = ({ chain }: RunAnswer) => chain!.links.filter(({ key }) => key);
const listKinds = (answer: RunAnswer) => listLinks(answer).map(({ kind }) => kind);
const listSettings = (answer: RunAnswer) =>
  listLinks(answer).flatMap(({ settings }) => settings.map(({ key, value }) => `${key}: ${value}`));

const TILL = '{ name: till, publish: { routing_key: jobs, via: oak, rate: 4/s, stop: 15s, confirms: true } }';
const MIRRORED =
  'net_ticktime: 12s\npolicies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]\nqueues: [{ name: jobs, declare_on: oak }]';
const FAN_OUT = `exchanges: [{ name: sales, type: fanout }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: charts }]
workloads:
  - { name: till, publish: { exchange: sales, rate: 2/s, stop: 12s, confirms: true, republish_unconfirmed: true } }
  - { name: clerk, consume: { queue: bills } }
  - { name: plotter, consume: { queue: charts } }`;

describe('duplicates', () => {
  test.each(['classic', 'quorum'])('after nacks lead back to the full %s queue', (type) => {
    const { answer } = run(
      '4.2',
      `${FAN_OUT}
queues: [{ name: bills }, { name: charts, type: ${type}, arguments: { x-max-length: 4, x-overflow: reject-publish } }]
chaos: [{ at: 1s, restart_client: plotter, downtime: 9s }]`,
    );
    expect(listKinds(answer)[0]).toBe('fault_began');
    expect(listLinks(answer).slice(-2)).toMatchObject([
      { actor: 'charts' },
      { kind: 'found_refused_by_another_queue' },
    ]);
    expect(listSettings(answer)).toContain('x-max-length: 4');
  });

  test('from retries through a fanout exchange lead back to the consumer that failed', () => {
    const { answer } = run(
      '4.2',
      `${FAN_OUT}
queues:
  - { name: bills }
  - { name: charts, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: later } }
  - { name: later, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: sales } }
chaos: [{ at: 2s, dependency_down: plotter, for: 4s }]`,
    );
    expect(listLinks(answer)).toMatchObject([
      { kind: 'fault_began' },
      { actor: 'plotter' },
      { actor: 'charts' },
      { kind: 'found_dead_letter_returned' },
    ]);
  });

  test.each(['confirm_timeout', 'watchdog'])('after a %s say what held up the confirms', (key) => {
    const { answer } = run(
      '3.13',
      `${MIRRORED}
workloads:
  - { name: till, publish: { routing_key: jobs, via: oak, rate: 4/s, stop: 25s, confirms: true, republish_unconfirmed: true, ${key}: 7s } }
  - { name: clerk, consume: { queue: jobs, via: oak } }
chaos: [{ at: 2s, power_off: ash }]
expect: { duplicates: 0 }`,
    );
    expect(listLinks(answer)[1]).toMatchObject({ role: 'condition', actor: 'oak' });
    expect(listSettings(answer)).toEqual([`${key}: 7s`]);
  });

  test('that pass through a delay queue are still those of their publisher', () => {
    const { answer } = run(
      '4.2',
      `queues:
  - { name: later, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
  - { name: jobs }
workloads:
  - { name: till, publish: { routing_key: later, rate: 2/s, stop: 9s, confirms: true, republish_unconfirmed: true, confirm_timeout: 1s } }
  - { name: clerk, consume: { queue: jobs } }
chaos: [{ at: 2s, freeze: oak, for: 5s }]`,
    );
    expect(listKinds(answer)).toEqual(['fault_began', 'found_published_again']);
  });

  test('come before the few messages that a reconnect leaves unsent', () => {
    const { answer, scorecard } = run(
      '4.2',
      `queues: [{ name: jobs, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: jobs, via: [elm, oak], rate: 30/s, stop: 30s } }
  - { name: clerk, consume: { queue: jobs, via: [elm, oak], concurrency: 30, processing_time: 500ms } }
chaos: [{ at: 8.01s, kill: elm }]`,
    );
    expect(scorecard.refused).toBeGreaterThan(scorecard.duplicates);
    expect(answer.lead!.column).toBe('duplicates');
  });

  test('of dead letters name the consumer that processed them', () => {
    // In 4.2 the empty queue would take a snapshot, and so replay nothing (QQ-56).
    const { work } = run(
      '3.13',
      `queues:
  - { name: jobs, type: quorum, declare_on: elm, arguments: { x-quorum-initial-group-size: 1, x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed, type: quorum }
workloads:
  - ${TILL}
  - { name: clerk, consume: { queue: jobs, fail: 100%, start: 16s } }
  - { name: keeper, consume: { queue: failed } }
chaos: [{ at: 17s, kill: elm, for: 3s }]`,
    );
    expect(work.groups).toMatchObject([{ state: 'processed_repeatedly', by: ['keeper'] }]);
  });

  test.each(['classic', 'quorum'])(
    'cite only the prefetch of the competitor that a %s queue lost',
    (type) => {
      const { answer } = run(
        '4.2',
        `queues: [{ name: jobs, type: ${type}, declare_on: oak }]
workloads:
  - ${TILL}
  - { name: near, consume: { queue: jobs, via: oak } }
  - { name: far, consume: { queue: jobs, via: [elm, oak], prefetch: 30, concurrency: 30, processing_time: 3s } }
chaos: [{ at: 8s, kill: elm }]`,
      );
      expect(listSettings(answer)).toEqual(['prefetch: 30']);
    },
  );

  test('of a split-brain have one cause, whichever side delivered first', () => {
    const { answer } = run(
      '3.13',
      `${MIRRORED}
workloads:
  - { name: till, publish: { routing_key: jobs, via: oak, messages: 90, confirms: true } }
  - { name: slow, consume: { queue: jobs, via: oak, prefetch: 1, processing_time: 1s } }
  - { name: quick, consume: { queue: jobs, via: elm, prefetch: 1, processing_time: 100ms, start: 25s } }
chaos: [{ at: 2s, partition: [oak] }]
settle: 90s`,
    );
    expect(listCauses(answer, 'duplicates').filter(({ kind }) => kind === 'found_both_led')).toHaveLength(1);
  });
});

describe('redeliveries alone', () => {
  const deploy = (chaos: string) =>
    run(
      '4.2',
      `queues: [{ name: jobs }]
workloads: [${TILL}, { name: clerk, consume: { queue: jobs, prefetch: 6, processing_time: 500ms } }]
chaos: [{ at: 5s, restart_client: clerk, downtime: 1s },
  ${chaos}]`,
    );

  test('get a chain, which reruns can test', () => {
    const result = deploy('');
    const { answer } = result;
    expect(listClaims(result, [])[0]!.measure(result)).toBe(6);
    expect(listKinds(answer)).toEqual(['fault_began', 'found_channel_lost']);
    expect(listCauses(answer, 'redelivered')).toMatchObject([{ in_chain: true }]);
  });

  test('are not all put down to one of two faults', () => {
    const { answer } = deploy('{ at: 12s, crash: clerk, for: 3s }');
    expect(listCauses(answer, 'redelivered').map(({ in_chain: inChain }) => inChain)).toEqual([undefined]);
  });
});

describe('poison messages', () => {
  test('that loop are the cause of what is stuck behind them', () => {
    const { answer } = run(
      '3.13',
      `queues: [{ name: jobs }]
workloads: [${TILL}, { name: clerk, consume: { queue: jobs, prefetch: 3, processing_time: 100ms, poison: 10%, refuse_with: crash } }]`,
    );
    expect(listCauses(answer).slice(0, 2)).toMatchObject([
      { outcome: 'stuck', kind: 'found_channel_lost', in_chain: true },
      { outcome: 'circling', in_chain: true },
    ]);
  });

  test('fail their whole batch', () => {
    const { answer } = run(
      '4.2',
      `queues: [{ name: jobs }]
workloads: [${TILL}, { name: clerk, consume: { queue: jobs, batch: { size: 8, timeout: 3s }, poison: 10% } }]`,
    );
    expect(listSettings(answer)).toContain('batch.size: 8');
  });

  test('do not date the healthy ones that an outage parks, and the headline counts both', () => {
    const { answer, scorecard } = run(
      '4.2',
      `queues: [{ name: jobs, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }, { name: failed }]
workloads: [${TILL}, { name: clerk, consume: { queue: jobs, poison: 10% } }]
chaos: [{ at: 10s, dependency_down: clerk, for: 5s }]`,
    );
    expect(listLinks(answer).map(({ time }) => Math.floor(time))).toEqual([10, 10, 10]);
    expect(answer.statements[0]!.text).toContain(`${scorecard.parked - answer.lead!.count!} poison`);
  });
});

test('the losses of a queue that expires after a failover each keep their own cause', () => {
  const { answer } = run(
    '4.3',
    `bindings: [{ source: amq.direct, destination: later, routing_key: later }]
queues:
  - { name: later, type: quorum, declare_on: oak, arguments: { x-message-ttl: 3000, x-expires: 9000, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
  - { name: jobs, declare_on: oak }
workloads:
  - { name: till, publish: { exchange: amq.direct, routing_key: later, via: ash, rate: 3/s, stop: 20s, confirms: true } }
  - { name: clerk, consume: { queue: jobs, via: ash } }
chaos: [{ at: 8s, kill: oak, for: 2s }]`,
  );
  expect(listCauses(answer).map(({ kind }) => kind)).toMatchInlineSnapshot(`
    [
      "found_queue_expired",
      "found_unbound",
      "found_expired_at_election",
      "found_dead_letter_home_out_of_reach",
      "queue_deleted",
    ]
  `);
});

describe('a service whose output one queue of a fan-out refuses', () => {
  const relay = (limit: number) =>
    run(
      '4.2',
      `${FAN_OUT.replace('exchange: sales, rate', 'routing_key: jobs, rate')}
  - { name: relay, service: { queue: jobs, processing_time: 200ms, publish: { exchange: sales, confirms: true } } }
queues:
  - { name: jobs, type: quorum, arguments: { x-delivery-limit: ${limit} } }
  - { name: bills }
  - { name: charts, arguments: { x-max-length: 4, x-overflow: reject-publish } }
chaos: [{ at: 1s, restart_client: plotter, downtime: 9s }]`,
    );

  test('repeats its work because of that queue', () => {
    expect(listSettings(relay(100).answer)).toContain('x-max-length: 4');
  });

  test('loses the message for that queue once its input is gone', () => {
    const {
      scorecard,
      by_workload: { clerk, plotter },
    } = relay(1);
    expect(scorecard.lost).toBeGreaterThan(0);
    expect(scorecard.lost).toBe(clerk!['delivered_unique']! - plotter!['delivered_unique']!);
  });
});
