// "Why" names the setting that decided the damage, and only where it did.
import { expect, test } from 'vitest';
import { brokerFactors } from '../../../../sim/analysis/causes/factors/of-brokers.ts';
import { consumerFactors } from '../../../../sim/analysis/causes/factors/of-consumers.ts';
import { publisherFactors } from '../../../../sim/analysis/causes/factors/of-publishers.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { listCauses } from '../../problem-causes.ts';

const DEFAULTS = {
  version: '4.2',
  nodes: '[oak, elm, ash]',
  top: '',
  queue: '',
  otherQueues: '',
  role: 'consume',
  others: '',
  till: '',
  clerk: '',
  step: '',
};

function run(parts: Partial<typeof DEFAULTS>) {
  const { version, nodes, top, queue, otherQueues, till, role, clerk, others, step } = {
    ...DEFAULTS,
    ...parts,
  };
  return simulateResult(`rabbitmq: "${version}"
nodes: ${nodes}
${top}
queues: [{ name: jobs, ${queue} }, ${otherQueues}]
bindings: [{ source: amq.direct, destination: jobs, routing_key: jobs }]
workloads:
  - { name: till, publish: { exchange: amq.direct, routing_key: jobs, rate: 2/s, stop: 20s, ${till} } }
  - { name: clerk, ${role}: { queue: jobs, ${clerk} } }
${others}
chaos: [${step && `{ at: 8.2s, ${step} }`}]`);
}

const SLOW = 'processing_time: 2s';
const LOOP = 'poison: 10%, requeue: true, processing_time: 400ms';
const DEPLOY = 'ack: early, concurrency: 10, processing_time: 4s';
const RESEND = {
  till: 'confirms: true, republish_unconfirmed: true, confirm_timeout: 1s',
  step: 'freeze: oak, for: 5s',
};

const CASES: readonly (readonly [kinds: string, parts: Partial<typeof DEFAULTS>])[] = [
  ['no_confirms dead_connection', { till: 'via: [elm, oak], heartbeat: 5s', step: 'power_off: elm' }],
  [
    'no_republishing dead_connection',
    { till: 'via: [elm, oak], heartbeat: 3s, confirms: true', step: 'power_off: elm' },
  ],
  [
    'no_republishing_of_nacked',
    {
      queue: 'arguments: { x-max-length: 3, x-overflow: reject-publish }',
      till: 'confirms: true, republish_unconfirmed: true, republish_nacked: false',
      clerk: 'start: 10s',
    },
  ],
  [
    'left_over',
    {
      top: 'expect: { duplicates: 0 }',
      clerk: `client: java, prefetch: 10, ${SLOW}`,
      step: 'reset_client: clerk',
    },
  ],
  [
    'no_confirms proxy_reset',
    {
      top: 'proxies: [{ name: lb, servers: [oak], check: inter 1s on-marked-down shutdown-sessions }]',
      till: 'via: lb',
      step: 'cut: [lb, oak], for: 10s }, { at: 10s, kill_client: till',
    },
  ],
  [
    'not_returned',
    { step: 'amqp: { queue.unbind: { queue: jobs, exchange: amq.direct, routing_key: jobs } }' },
  ],
  [
    'input_dropped',
    {
      queue: 'type: quorum, declare_on: elm, arguments: { x-delivery-limit: 2 }',
      otherQueues: '{ name: mails, declare_on: ash }',
      till: 'via: elm, confirms: true',
      role: 'service',
      clerk: 'via: elm, publish: { routing_key: mails, confirms: true }',
      others: '  - { name: mailer, consume: { queue: mails, via: elm } }',
      step: 'kill: ash, for: 5s',
    },
  ],
  ['shutdown', { clerk: DEPLOY, step: 'restart_client: clerk' }],
  ['shutdown', { clerk: `${DEPLOY}, shutdown: finish_running`, step: 'restart_client: clerk, grace: 1s' }],
  [
    'shutdown',
    { clerk: `${DEPLOY}, shutdown: finish_running, shutdown_timeout: 1s`, step: 'restart_client: clerk' },
  ],
  ['', { clerk: DEPLOY, step: 'crash: clerk' }],
  [
    'timeout_in_buffer',
    { top: 'config: { consumer_timeout: 60000 }\nexpect: { duplicates: 0 }', clerk: 'processing_time: 4s' },
  ],
  ['backlog_in_client', { clerk: `ack: auto, ${SLOW}`, step: 'crash: clerk' }],
  ['', { clerk: 'ack: auto, processing_time: 400ms', step: 'crash: clerk' }],
  [
    'too_slow no_dead_letter_exchange',
    { queue: 'arguments: { x-max-length: 3 }', clerk: `prefetch: 1, ${SLOW}` },
  ],
  ['no_backoff', { clerk: 'requeue: true, processing_time: 100ms', step: 'dependency_down: clerk, for: 2s' }],
  [
    'rare_heartbeats',
    {
      top: 'proxies: [{ name: lb, options: [timeout client 10s] }]',
      clerk: 'via: lb, prefetch: 1, processing_time: 15s',
    },
  ],
  ['weak_dedupe', { ...RESEND, clerk: 'dedupe: by_flag' }],
  ['', RESEND],
  [
    'late_detection',
    {
      clerk: 'via: [elm, oak], heartbeat: 10s, prefetch: 1',
      top: 'net_ticktime: 5s',
      step: 'power_off: elm',
    },
  ],
  ['no_confirms one_replica', { till: 'via: elm', step: 'rolling_restart: oak' }],
  [
    'no_confirms mirroring_argument',
    {
      version: '3.13',
      queue: 'arguments: { x-ha-policy: all }',
      till: 'via: elm',
      step: 'rolling_restart: oak',
    },
  ],
  [
    'batched_acks',
    { clerk: 'via: [elm, oak], batch: { size: 12, timeout: 9s }, processing_time: 4s', step: 'kill: elm' },
  ],
  ['no_delivery_limit', { version: '3.13', queue: 'type: quorum', clerk: LOOP }],
  ['uncounted_nacks', { version: '4.3', queue: 'type: quorum', clerk: `${LOOP}, refuse_with: nack` }],
  ['no_delivery_limit', { clerk: LOOP }],
  [
    'no_readiness_probe',
    {
      nodes: '{ kind: StatefulSet, name: mq, replicas: 3 }',
      queue: 'type: quorum',
      till: 'confirms: true, republish_unconfirmed: true',
      step: 'kubectl: rollout restart statefulset/mq',
    },
  ],
  [
    'empty_dir',
    {
      nodes: '{ kind: StatefulSet, name: mq, replicas: 1, volumes: emptyDir }',
      till: 'confirms: true, messages: 15',
      clerk: `prefetch: 1, ${SLOW}`,
      step: 'kubectl: delete pod mq-0',
    },
  ],
];

test.each(CASES)('the factors are "%s" with %j', (kinds, parts) => {
  const { factors = [] } = run(parts).answer.chain!;
  expect(factors.map(({ kind }) => kind).join(' ')).toBe(kinds);
});

test('each factor has a case', () => {
  const tested = CASES.flatMap(([kinds]) => kinds.split(' '));
  expect(tested).toEqual(
    expect.arrayContaining(Object.keys({ ...publisherFactors, ...consumerFactors, ...brokerFactors })),
  );
});

test('an MQTT subscriber has a cause for each loss, and a persistent session cures them all', () => {
  const restart = (isClean: boolean) =>
    simulateResult(`rabbitmq: "4.2"
nodes: [oak]
workloads:
  - { name: probe, publish: { protocol: mqtt, topic: heat, rate: 1/s, stop: 12s } }
  - { name: chart, consume: { protocol: mqtt, topic: heat, clean_session: ${isClean} } }
chaos: [{ at: 3s, restart_client: chart }]`);
  const [clean, persistent] = [restart(true), restart(false)];
  expect(listCauses(clean.answer, 'lost').map(({ kind }) => kind)).toEqual([
    'found_unroutable',
    'found_lost',
  ]);
  expect(persistent.scorecard).toMatchObject({ lost: 0, unroutable: clean.scorecard.unroutable });
});
