// What each client does with messages, seen from a scenario. The expected clients are written out here, so that a wrong
// row of `MESSAGE_HANDLING` fails a test.
import { describe, expect, test } from 'vitest';
import { MESSAGE_HANDLING } from '../../sim/catalog/clients/message-handling.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';

const CLIENTS = Object.keys(MESSAGE_HANDLING).filter((name) => !/^(?:mqtt\.js|stompit|rhea)$/.test(name));
const CLOSE = '{ at: 2s, rabbitmqctl: close_all_connections test }';

const describeRun = (workloads: string, chaos = '', queue = ''): string => `
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs, ${queue} }]
workloads: [${workloads}]
chaos: [${chaos}]`;

function consume(keys: string, { chaos = CLOSE, messages = 60 } = {}) {
  const shop = `{ name: shop, publish: { routing_key: jobs, confirms: true, messages: ${messages} } }`;
  return simulateResult(
    describeRun(`${shop}, { name: worker, consume: { queue: jobs, start: 1s, ${keys} } }`, chaos),
  );
}

const describeShop = (keys: string): string =>
  `{ name: shop, publish: { routing_key: jobs, confirms: true, rate: 5/s, stop: 4s, ${keys} } }`;

/** Twenty messages for a queue that takes five until its consumer starts. */
function publishToFullQueue(keys: string) {
  const worker = '{ name: worker, consume: { queue: jobs, start: 5s } }';
  const limit = 'arguments: { x-max-length: 5, x-overflow: reject-publish }';
  return simulateResult(describeRun(`${describeShop(keys)}, ${worker}`, '', limit));
}

/** The connection swallows what is sent for a second, and is then reset. */
function publishIntoCut(keys: string, more = '') {
  const chaos = `{ at: 1100ms, cut_clients: mq1, for: 1s }, { at: 2090ms, reset_client: shop }, ${more}`;
  return simulateResult(describeRun(describeShop(keys), chaos));
}

describe('CLI-29: the deliveries in a buffer when the connection ends', () => {
  const work = 'processing_time: 100ms, concurrency: 1';

  test('are processed twice with manual acknowledgements if the library goes on', () => {
    const repeating = CLIENTS.filter(
      (client) =>
        consume(`client: ${client}, ${work}, prefetch: 20, ack: manual`).work.processed_repeatedly > 1,
    );
    expect(repeating).toEqual(['amqplib', 'java', 'dotnet', 'dotnet-7.0', 'nestjs', 'golevelup']);
  });

  test('are lost with automatic acknowledgements if the library discards them', () => {
    const losing = CLIENTS.filter((client) => consume(`client: ${client}, ${work}, ack: auto`).work.gone > 0);
    expect(losing).toEqual([
      'spring',
      'spring-3',
      'spring-boot',
      'spring-cloud-stream',
      'aio-pika',
      'bunny',
      'go',
      'masstransit',
    ]);
  });

  test('CLI-30: the Java client goes on for 10 s, and finishes its block of 16', () => {
    const { work: jobs, causes } = consume('client: java, ack: auto, processing_time: 1s');
    // The dispatcher takes the first delivery alone, and then one block of 16.
    expect(jobs).toMatchObject({ processed_once: 17, gone: 43 });
    expect(causes).toMatchObject([{ rule: 'CLI-30', fault: { time: 2 } }]);
  });

  test('CLI-30: pika loses what it reads together with the close, but not its earlier reads', () => {
    const { work: jobs } = consume('client: pika, ack: auto, processing_time: 10ms', { messages: 900 });
    expect(jobs.processed_once).toBeGreaterThanOrEqual(512);
    expect(jobs.gone).toBeGreaterThan(250);
  });

  test('amqplib loses what a stopping node still has in its socket, unless its handlers are asynchronous', () => {
    const chaos = '{ at: 2s, rabbitmqctl: stop_app }, { at: 5s, rabbitmqctl: start_app }';
    const countLost = (keys: string): number =>
      consume(`client: amqplib, ack: auto, processing_time: 20ms, ${keys}`, { chaos, messages: 900 }).work
        .gone;
    expect(countLost('concurrency: 1')).toBeGreaterThan(200);
    expect(countLost('concurrency: 2')).toBe(0);
  });

  test('a consumer that the broker cancels finishes its buffer', () => {
    const chaos = '{ at: 2s, rabbitmqctl: delete_queue jobs }';
    const { work: jobs } = consume(`client: go, ack: auto, ${work}, declare: { durable: true }`, { chaos });
    expect(jobs).toMatchObject({ processed_once: 60, gone: 0 });
  });

  test('an idempotent service does not remember a left-over job whose output it could not send', () => {
    const { work: jobs, messages } = simulateResult(
      describeRun(
        `{ name: shop, publish: { routing_key: jobs, confirms: true, messages: 60 } },
         { name: billing, service: { queue: jobs, client: java, start: 1s, ${work}, prefetch: 20, dedupe: true,
           publish: { routing_key: bills, confirms: true } } }`,
        CLOSE,
        '}, { name: bills',
      ),
    );
    expect(jobs.gone).toBe(0);
    // Each job has one input, and at least one output.
    expect(messages.confirmed).toBeGreaterThanOrEqual(2 * 60);
  });
});

test.each(['java', 'amqplib', 'spring', 'spring-boot'])(
  'a %s service with a shared store rolls back the jobs whose output has no channel',
  (client) => {
    const { work } = simulateResult(
      describeRun(
        `{ name: shop, publish: { routing_key: jobs, confirms: true, messages: 60 } },
         { name: billing, service: { queue: jobs, client: ${client}, start: 1s, processing_time: 300ms, prefetch: 3,
           dedupe: shared, publish: { routing_key: bills, confirms: true, keep_id: true } } }`,
        CLOSE,
        '}, { name: bills',
      ),
    );
    expect(work.by_consumer['billing']).toMatchObject({ processed_once: 60, processed_repeatedly: 0 });
  },
);

describe('CLI-29: a nacked message', () => {
  test('is republished by no library', () => {
    const confirmed = CLIENTS.map((client) => publishToFullQueue(`client: ${client}`).messages.confirmed);
    expect(new Set(confirmed)).toEqual(new Set([5]));
  });

  test.each([
    ['client: celery, republish_nacked: true', true],
    ['client: celery, republish_unconfirmed: true', true],
    ['client: nestjs, buffer: outbox', true],
    ['republish_nacked: true', true],
    ['republish_unconfirmed: true, republish_nacked: false', false],
  ])('with %s, is republished: %s', (keys, isRepublished) => {
    const { published, confirmed } = publishToFullQueue(keys).messages;
    expect(confirmed).toBe(isRepublished ? published : 5);
  });

  test('republish_nacked needs confirms, and cannot switch an outbox off', () => {
    const complain = (keys: string) =>
      complaintsAbout(describeRun(describeShop(keys)).replace('confirms: true,', ''));
    expect(complain('republish_nacked: true')).toEqual(['6: this requires confirms: true']);
    expect(complain('confirms: true, buffer: outbox, republish_nacked: false')).toEqual([
      '6: an outbox republishes each message until it is confirmed',
    ]);
  });
});

describe('CLI-29: a message that is unconfirmed when the connection ends', () => {
  test('is republished by Celery and MassTransit only', () => {
    const safe = CLIENTS.filter(
      (client) => publishIntoCut(`client: ${client}`).messages.unconfirmed_lost === 0,
    );
    expect(safe).toEqual(['celery', 'masstransit']);
  });

  test('is not covered by republish_nacked', () => {
    expect(publishIntoCut('republish_nacked: true').messages.unconfirmed_lost).toBe(5);
  });

  test('is given up by Celery after its retries, but not by an application that republishes', () => {
    const outage =
      '{ at: 500ms, rabbitmqctl: suspend_listeners }, { at: 10s, rabbitmqctl: resume_listeners }';
    const countLost = (keys: string): number =>
      publishIntoCut(`client: celery, ${keys}`, outage).messages.unconfirmed_lost;
    expect(countLost('')).toBe(5);
    expect(countLost('republish_unconfirmed: true')).toBe(0);
  });

  test('keeps a caller of Bunny waiting for 15 s', () => {
    const shop = describeShop('client: bunny, max_in_flight: 1').replace('4s', '20s');
    const chaos = '{ at: 1100ms, cut_clients: mq1, for: 1s }, { at: 2090ms, reset_client: shop }';
    expect(simulateResult(describeRun(shop, chaos)).messages.skipped_while_disconnected).toBe(15 * 5);
  });
});

test('a publish without a connection is only kept by MassTransit and golevelup', () => {
  const chaos = `{ at: 500ms, rabbitmqctl: suspend_listeners }, { at: 1s, rabbitmqctl: close_all_connections test },
    { at: 6s, rabbitmqctl: resume_listeners }`;
  const keeping = CLIENTS.filter(
    (client) =>
      simulateResult(describeRun(describeShop(`client: ${client}`), chaos)).messages
        .skipped_while_disconnected === 0,
  );
  expect(keeping).toEqual(['masstransit', 'golevelup']);
});

test.each([
  [false, 30],
  [true, 0],
])('CLI-31: with confirms: %s, Symfony sends %i messages into a closed connection', (confirms, lost) => {
  const shop = `{ name: shop, publish: { routing_key: jobs, client: symfony, confirms: ${confirms}, rate: 1/s, stop: 40s } }`;
  expect(simulateResult(describeRun(shop, CLOSE)).messages.unconfirmed_lost).toBe(lost);
});

test.each([
  ['', true],
  ['buffer: outbox', false],
  ['max_in_flight: 100', false],
])('CLI-32: during an alarm, rhea with "%s" refuses sends beyond its buffer: %s', (keys, isRefusing) => {
  const shop = `{ name: shop, publish: { protocol: amqp10, address: /queues/jobs, rate: 300/s, stop: 14s, ${keys} } }`;
  const { messages } = simulateResult(describeRun(shop, '{ at: 1s, fill_memory: mq1, for: 10s }'));
  expect(messages.skipped_while_disconnected > 500).toBe(isRefusing);
});

test('a run says if it rests on an answer that was only read in the source', () => {
  const listNotes = (client: string, chaos: string): readonly string[] =>
    consume(`client: ${client}, processing_time: 100ms, prefetch: 20`, { chaos }).answer.caveats.filter(
      (note) => note.includes('not recorded'),
    );
  expect(listNotes('dotnet', CLOSE)).toEqual([expect.stringContaining('prefetched deliveries')]);
  expect(listNotes('dotnet', '')).toEqual([]);
  expect(listNotes('java', CLOSE)).toEqual([]);
});
