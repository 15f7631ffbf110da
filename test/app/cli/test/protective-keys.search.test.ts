/** Each key that protects messages is removed from a sound setup. Either `survives` or the baseline has to notice. */
import { beforeAll, describe, expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../captured.ts';

const VIA = 'via: [mq1, mq2, mq3], heartbeat: 4s';
const CLUSTER = `rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
expect: { survives: any_node, accept: stalled_stream_client }`;

const SETUPS = {
  services: `${CLUSTER}
queues: [{ name: orders, type: quorum }, { name: payments, type: quorum }, { name: failed, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${VIA}, rate: 1/s, stop: 5s, confirms: true, mandatory: true, buffer: outbox } }
  - { name: biller, service: { queue: orders, ${VIA}, prefetch: 5, ack: manual, dedupe: shared, shutdown: finish_running, retry: { attempts: 4, delay: 1s }, error_queue: failed, publish: { routing_key: payments, confirms: true, mandatory: true, keep_id: true } } }
  - { name: ledger, consume: { queue: payments, ${VIA}, prefetch: 5, dedupe: true, fail: 10%, requeue: true, resubscribe: true, consumer_cancel_notify: true, reconnect: never, supervisor: { delay: 1s } } }`,
  streams: `${CLUSTER.replace('stalled_stream_client', '[$&, { risk: "stream_without_retention:orders" }]')}
queues: [{ name: orders, type: stream }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${VIA}, rate: 1/s, start: 1s, stop: 5s, confirms: true, republish_unconfirmed: true, watchdog: 8s, buffer: 100 } }
  - { name: ledger, consume: { queue: orders, ${VIA}, prefetch: 5, watchdog: 8s, track_offset: true, arguments: { x-stream-offset: first } } }`,
  transactions: `${CLUSTER}
queues: [{ name: orders, type: quorum }, { name: payments, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${VIA}, rate: 1/s, stop: 5s, transaction: 1, republish_unconfirmed: true } }
  - { name: biller, service: { queue: orders, ${VIA}, prefetch: 5, publish: { routing_key: payments, transaction: true } } }
  - { name: ledger, consume: { queue: payments, ${VIA}, prefetch: 5 } }`,
  'classic queues': `rabbitmq: "3.10"
nodes: [mq1]
expect: { survives: any_node, accept: too_few_nodes, allow: risk }
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 5s, confirms: true, persistent: true, republish_unconfirmed: true, confirm_timeout: 5s, reconnect: 1s } }
  - { name: biller, service: { queue: orders, prefetch: 5, publish: { routing_key: payments, confirms: true, persistent: true }, start: 1s } }
  - { name: ledger, consume: { queue: payments, prefetch: 5, declare: { auto_delete: false, durable: true }, error_queue: failed, confirm_copies: true } }`,
  'other protocols': `${CLUSTER.replace(' }', ', allow: risk }')}
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: till, publish: { protocol: stomp, destination: /amq/queue/orders, ${VIA}, rate: 1/s, stop: 5s, receipts: true, buffer: outbox } }
  - { name: shop, publish: { protocol: amqp10, address: /queues/orders, ${VIA}, rate: 1/s, stop: 5s, settled: false, buffer: outbox } }
  - { name: ledger, consume: { protocol: stomp, destination: /amq/queue/orders, ${VIA}, prefetch: 5, ack: client-individual } }`,
  MQTT: `rabbitmq: "4.2"
nodes: [mq1]
expect: { survives: any_node, accept: too_few_nodes, allow: risk }
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: heat, rate: 1/s, start: 1s, stop: 5s, qos: 1 } }
  - { name: panel, consume: { protocol: mqtt, topic: heat, qos: 1, clean_session: false } }`,
};

type Notice = 'survives' | 'baseline';
/** A protective default is replaced by its opposite. */
type Removal = readonly [workload: string, key: string, notice: Notice, instead?: string];

const REMOVALS: Readonly<Record<keyof typeof SETUPS, readonly Removal[]>> = {
  services: [
    ['shop', 'mandatory: true', 'baseline'],
    ['shop', 'buffer: outbox', 'baseline'],
    ['shop', 'via: [mq1, mq2, mq3]', 'survives', 'via: mq1'],
    ['shop', 'heartbeat: 4s', 'baseline'],
    ['biller', 'ack: manual', 'baseline', 'ack: early'],
    ['biller', 'dedupe: shared', 'baseline'],
    ['biller', 'shutdown: finish_running', 'baseline'],
    ['biller', 'retry: { attempts: 4, delay: 1s }', 'baseline'],
    ['biller', 'error_queue: failed', 'baseline'],
    ['biller', 'confirms: true', 'survives'],
    ['biller', 'mandatory: true', 'baseline'],
    ['biller', 'keep_id: true', 'baseline'],
    ['ledger', 'dedupe: true', 'baseline'],
    ['ledger', 'requeue: true', 'baseline'],
    ['ledger', 'resubscribe: true', 'baseline', 'resubscribe: false'],
    ['ledger', 'consumer_cancel_notify: true', 'baseline', 'consumer_cancel_notify: false'],
    ['ledger', 'supervisor: { delay: 1s }', 'survives'],
  ],
  streams: [
    ['shop', 'confirms: true, republish_unconfirmed: true, watchdog: 8s', 'survives'],
    ['shop', 'republish_unconfirmed: true', 'baseline'],
    ['shop', 'watchdog: 8s', 'baseline'],
    ['shop', 'buffer: 100', 'baseline'],
    ['ledger', 'watchdog: 8s', 'baseline'],
    ['ledger', 'track_offset: true', 'baseline'],
  ],
  transactions: [
    ['shop', 'transaction: 1, republish_unconfirmed: true', 'survives'],
    ['biller', 'transaction: true', 'survives'],
  ],
  'classic queues': [
    ['shop', 'persistent: true', 'survives', 'persistent: false'],
    ['shop', 'confirm_timeout: 5s', 'baseline'],
    ['shop', 'reconnect: 1s', 'survives', 'reconnect: never'],
    ['biller', 'persistent: true', 'baseline', 'persistent: false'],
    ['ledger', 'durable: true', 'baseline', 'durable: false'],
    ['ledger', 'confirm_copies: true', 'baseline'],
  ],
  'other protocols': [
    ['till', 'receipts: true, buffer: outbox', 'survives', 'buffer: 100'],
    ['shop', 'settled: false, buffer: outbox', 'survives', 'settled: true, buffer: 100'],
    ['ledger', 'prefetch: 5, ack: client-individual', 'survives'],
  ],
  MQTT: [
    ['sensor', 'qos: 1', 'survives', 'qos: 0'],
    ['panel', 'qos: 1', 'survives', 'qos: 0'],
    ['panel', 'clean_session: false', 'survives'],
  ],
};

function removeKey(text: string, workload: string, key: string, instead?: string): string {
  const edit = (line: string): string =>
    line.replace(`, ${key}`, instead === undefined ? '' : `, ${instead}`);
  return text
    .split('\n')
    .map((line) => (line.includes(`{ name: ${workload},`) ? edit(line) : line))
    .join('\n');
}

describe.each(Object.entries(SETUPS))('in the setup with %s', (name, setup) => {
  const sound = `name: sound\nnet_ticktime: 8s\n${setup}\n`;
  const baseline = ['--baseline', inFolder(`${name}.json`)];
  const check = (text: string, ...options: readonly string[]) =>
    perform(['test', fileWith(`${name}.yaml`, text), '--no-remedies', '--jobs', '1', ...options]);

  beforeAll(async () => {
    const { code, out, err } = await check(sound, ...baseline, '--update');
    if (code !== 0) throw new Error(`the setup is not sound:\n${out}${err}`);
  });

  const removals = REMOVALS[name as keyof typeof SETUPS];
  test.for(removals)('"%s" without "%s" is noticed by %s', async ([workload, key, notice, instead]) => {
    const weakened = removeKey(sound, workload, key, instead);
    expect(weakened).not.toBe(sound);
    const { code, out } = await check(weakened, ...(notice === 'baseline' ? [...baseline] : []));
    expect([code, out]).toEqual([1, expect.stringContaining(notice === 'baseline' ? 'WORSE' : 'FAILED')]);
  });
});
