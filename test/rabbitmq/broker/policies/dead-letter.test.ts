/**
 * Promise: a dead letter names its deaths, does not circulate for ever, and uses no credit of any publisher (BRK-40).
 */
import { describe, expect, test } from 'vitest';
import { BasicMessage, type BasicProperties } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { publishDeadLetter, takesDeadLetters } from '../../../../sim/rabbitmq/broker/policies/dead-letter.ts';
import type { BrokerVersion } from '../../../../sim/catalog/versions/versions.ts';
import { getDefaultConfig } from '../test-context.ts';
import { deliveredTo, BrokerWorld } from '../world.ts';
import type { DeathReason } from '../../../../sim/world/records/messages.ts';

const ROUNDTRIP_US = 10_000;

class Morgue {
  readonly world = new BrokerWorld();
  readonly client = this.world.connect();
  private readonly process = this.world.caller();

  /** `version`: the version that counts the deaths. */
  constructor(public version: BrokerVersion = '3.13') {}

  die(
    message: BasicMessage,
    reason: DeathReason,
    queue: string,
    exchange = '',
    routingKey: string | null = null,
  ): BasicMessage | undefined {
    const { seen } = this.world.queues;
    const before = seen.length;
    const { context } = this.world;
    const config = getDefaultConfig(this.version);
    publishDeadLetter({ ...context, config }, this.process, message, reason, { exchange, routingKey }, queue);
    const last = seen.slice(before).at(-1);
    return last?.what === 'deliver' ? last.delivery.message : undefined;
  }
}

function message(properties: Partial<BasicProperties> = {}): BasicMessage {
  return new BasicMessage(1, 7, 'orders', 'next', { persistent: true, ...properties }, 100, 3);
}

const told = { count: 3, reason: 'rejected', queue: 'work' };

test('B4-13: deaths that a publisher writes into a message count in 3.10, but not in 4.3', () => {
  const morgue = new Morgue('3.10');
  morgue.client.declare('next');
  const republished = message({ headers: { 'x-death': [told] } });
  const counted = morgue.die(republished, 'rejected', 'work')!.properties.headers;
  expect(counted?.['x-death']).toMatchObject([{ count: 4 }]);
  morgue.version = '4.3';
  const first = morgue.die(republished, 'rejected', 'work')!;
  expect(first.properties.headers).toMatchObject({
    'x-death': [{ count: 1, queue: 'work' }],
    'x-last-death-queue': 'work',
  });
  const second = morgue.die(first, 'rejected', 'work')!.properties.headers;
  expect(second?.['x-death']).toMatchObject([{ count: 2 }]);
});

test.each([
  { version: '3.12', turnsDeathsRound: true, order: ['step4', 'step2', 'step1', 'step3'] },
  { version: '3.13', turnsDeathsRound: false, order: ['step4', 'step3', 'step2', 'step1'] },
] as const)(
  'BRK-59: x-death lists four deaths in the order of the version (each death reverses the list: $turnsDeathsRound)',
  ({ version, order }) => {
    const morgue = new Morgue(version);
    morgue.client.declare('next');
    let letter = message();
    for (const queue of ['step1', 'step2', 'step3', 'step4']) letter = morgue.die(letter, 'expired', queue)!;
    const deaths = letter.properties.headers?.['x-death'] as readonly { readonly queue: string }[];
    expect(deaths.map(({ queue }) => queue)).toEqual(order);
  },
);

describe('a dead letter', () => {
  test('a dead letter is a new message with its death in the headers and no expiration', () => {
    const morgue = new Morgue();
    morgue.client.declare('next');
    morgue.world.run(5_000_000);
    const letter = morgue.die(
      message({ headers: { trace: 't' }, expirationMs: 500, priority: 3 }),
      'expired',
      'work',
    )!;
    expect(letter).toMatchObject({
      publisher: 1,
      sequence: 7,
      exchange: '',
      routingKey: 'next',
      flow: false,
    });
    expect(letter.serial).not.toBe(3);
    const death = { count: 1, reason: 'expired', queue: 'work', time: 5, exchange: 'orders' };
    expect(letter.properties).toEqual({
      persistent: true,
      priority: 3,
      headers: {
        trace: 't',
        'x-first-death-reason': 'expired',
        'x-first-death-queue': 'work',
        'x-first-death-exchange': 'orders',
        'x-last-death-reason': 'expired',
        'x-last-death-queue': 'work',
        'x-last-death-exchange': 'orders',
        'x-death': [{ ...death, 'routing-keys': ['next'], 'original-expiration': '500' }],
      },
    });
  });

  test('a dead letter counts equal deaths in a queue together, and lists the latest first', () => {
    const morgue = new Morgue();
    for (const queue of ['work', 'retry']) morgue.client.declare(queue);
    let letter = morgue.die(message(), 'rejected', 'work', '', 'retry')!;
    letter = morgue.die(letter, 'expired', 'retry', '', 'work')!;
    letter = morgue.die(letter, 'rejected', 'work', '', 'retry')!;
    const { headers } = letter.properties;
    expect(headers?.['x-death']).toMatchObject([
      { count: 2, reason: 'rejected', queue: 'work' },
      { count: 1, reason: 'expired', queue: 'retry' },
    ]);
    expect(headers?.['x-first-death-reason']).toBe('rejected');
  });

  test('a dead letter does not return to a queue in which it died, unless it was rejected since', () => {
    const morgue = new Morgue();
    for (const queue of ['a', 'b']) morgue.client.declare(queue);
    const once = morgue.die(message(), 'expired', 'a', '', 'b')!;
    expect(morgue.die(once, 'expired', 'b', '', 'a')).toBeUndefined();
    expect(morgue.die(once, 'rejected', 'b', '', 'a')).toBeDefined();
    const rejected = morgue.die(message(), 'rejected', 'a', '', 'b')!;
    expect(morgue.die(rejected, 'maxlen', 'b', '', 'a')).toBeDefined();
    expect(morgue.die(message(), 'maxlen', 'a', '', 'a')).toBeUndefined();
  });

  test('a dead letter follows its CC keys, unless the queue sets a dead-letter routing key', () => {
    const morgue = new Morgue();
    for (const queue of ['next', 'copy', 'own']) morgue.client.declare(queue);
    const carbon = message({ headers: { CC: ['copy'] }, senderKeys: { active: ['copy'], blind: [] } });
    morgue.die(carbon, 'rejected', 'work');
    const letter = morgue.die(carbon, 'rejected', 'work', '', 'own')!;
    expect(deliveredTo(morgue.world)).toEqual([['copy', 'next'], ['own']]);
    expect(letter.properties.headers?.['CC']).toEqual(['copy']);
    expect(letter.properties.headers?.['x-death']).toMatchObject([{ 'routing-keys': ['next', 'copy'] }]);
  });

  test('a dead letter without a target queue leaves no record, and a missing exchange takes none', () => {
    const morgue = new Morgue();
    expect(morgue.die(message(), 'expired', 'work')).toBeUndefined();
    expect(morgue.world.records('dead_letter_routed')).toEqual([]);
    const { context } = morgue.world;
    expect(takesDeadLetters(context, null)).toBe(false);
    expect(takesDeadLetters(context, { exchange: 'missing', routingKey: null })).toBe(false);
    expect(takesDeadLetters(context, { exchange: 'amq.fanout', routingKey: null })).toBe(true);
  });
});

test('queue.declare refuses invalid arguments with the texts of RabbitMQ (BRK-12)', () => {
  const world = new BrokerWorld();
  const declare = (args: Record<string, string | number>) => {
    const client = world.connect();
    const [answer] = client.ask({
      type: 'queue.declare',
      channel: 1,
      queue: 'q',
      passive: false,
      durable: true,
      exclusive: false,
      autoDelete: false,
      arguments: args,
    });
    world.run(ROUNDTRIP_US);
    return answer;
  };
  const start = "PRECONDITION_FAILED - invalid arg 'x-";
  expect(declare({ 'x-message-ttl': -1 })).toMatchObject({
    code: 406,
    text: `${start}message-ttl' for queue 'q' in vhost '/': {value_negative,-1}`,
  });
  expect(declare({ 'x-expires': 0 })).toMatchObject({
    text: `${start}expires' for queue 'q' in vhost '/': {value_zero,0}`,
  });
  expect(declare({ 'x-max-length': 'ten' })).toMatchObject({
    text: `${start}max-length' for queue 'q' in vhost '/': "expected integer, got longstr"`,
  });
  expect(declare({ 'x-dead-letter-routing-key': 'k' })).toMatchObject({
    text: `${start}dead-letter-routing-key' for queue 'q' in vhost '/': routing_key_but_no_dlx_defined`,
  });
  expect(declare({ 'x-overflow': 'drop-tail' })).toMatchObject({
    text: `${start}overflow' for queue 'q' in vhost '/': invalid_overflow`,
  });
  expect(declare({ 'x-delivery-limit': 3 })).toMatchObject({
    text: `${start}delivery-limit' for queue 'q' in vhost '/' of queue type rabbit_classic_queue`,
  });
});
