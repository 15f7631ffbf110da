// A service handles a message and publishes new messages, which keep the trace of the first one.
import { describe, expect, test } from 'vitest';
import { BasicAck, BasicDeliver, BasicNack } from '../../sim/rabbitmq/broker/amqp/message-methods.ts';
import { BasicMessage, type FieldTable } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { Consumer, type ConsumerOptions } from '../../sim/clients/consumer.ts';
import { createServiceHandler } from '../../sim/clients/handlers.ts';
import type { ServicePublish } from '../../sim/clients/workload-options.ts';
import { beginTrace, continueTrace, findTraceRoot } from '../../sim/clients/trace.ts';
import { clientOptions, consuming } from './client-options.ts';
import { ClientWorld, type FakeSession } from './fake-broker.ts';

const target: ServicePublish = {
  exchange: 'paid',
  routingKeys: ['a', 'b'],
  confirms: false,
  persistent: true,
  mandatory: false,
  bodyBytes: 50,
};

function setUp(publish: Partial<ServicePublish> = {}, changes: Partial<ConsumerOptions> = {}) {
  const world = new ClientWorld();
  const broker = world.broker('rabbit1');
  broker.confirms = false;
  const options = clientOptions('payment');
  const service = new Consumer(world.context, options, {
    ...consuming,
    queue: 'orders',
    ...changes,
    ...(publish.confirms === true && { confirms: true }),
    ...(publish.transaction === true && { usesTransactions: true }),
    handle: createServiceHandler(() => 0, { ...target, ...publish }),
  });
  world.runTo(1);
  return { world, broker, service };
}

function hand(session: FakeSession, sequence: number, headers?: FieldTable): void {
  const message = new BasicMessage(
    5,
    sequence,
    '',
    'orders',
    { persistent: true, ...(headers && { headers }) },
    10,
    1,
  );
  session.send(new BasicDeliver(1, 'tag', sequence, false, message));
}

describe('a service', () => {
  test('a service publishes one message for each message that it handles, and the journal links both', () => {
    const { world, broker } = setUp();
    for (const sequence of [1, 2, 3]) hand(broker.session, sequence);
    world.runTo(2);
    expect(
      broker.published.map(({ exchange, routingKey, sequence }) => [exchange, routingKey, sequence]),
    ).toEqual([
      ['paid', 'a', 1],
      ['paid', 'b', 2],
      ['paid', 'a', 3],
    ]);
    expect(world.of('followed')).toHaveLength(3);
    expect(world.count('acked')).toBe(3);
    const order = world.records
      .map(({ record }) => record)
      .filter((name) => ['followed', 'published', 'acked'].includes(String(name)));
    expect(order.slice(0, 3)).toEqual(['followed', 'published', 'acked']);
  });

  test('a service passes headers on, with the same trace and a new span below the old one', () => {
    const { world, broker, service } = setUp();
    const headers: FieldTable = { customer: 'x', ...beginTrace(5, 17) };
    hand(broker.session, 17, headers);
    world.runTo(2);
    const sent = broker.published[0]!.properties.headers!;
    expect(sent).toMatchObject({
      customer: 'x',
      'X-B3-TraceId': headers['X-B3-TraceId'],
      'X-B3-ParentSpanId': headers['X-B3-SpanId'],
    });
    expect(sent['X-B3-SpanId']).not.toBe(headers['X-B3-SpanId']);
    expect(findTraceRoot(sent)).toEqual({ publisher: 5, sequence: 17 });
    expect(world.of('traced')).toHaveLength(1);
    expect(service.state()).toBe('connected');
  });

  test('a service with confirms acknowledges a message only after its own message is confirmed', () => {
    const { world, broker } = setUp({ confirms: true });
    hand(broker.session, 1);
    hand(broker.session, 2);
    world.runTo(2);
    expect(world.count('acked')).toBe(0);
    broker.session.send(new BasicAck(1, 2, true));
    world.runTo(3);
    expect(world.count('acked')).toBe(2);
    expect(broker.session.of('basic.ack').map(({ deliveryTag }) => deliveryTag)).toEqual([1, 2]);
  });

  test('a service with confirms requeues a message if its own message was refused or returned', () => {
    const { world, broker } = setUp({ confirms: true, mandatory: true });
    hand(broker.session, 1);
    hand(broker.session, 2);
    world.runTo(2);
    broker.session.send(new BasicNack(1, 1, false, false));
    const message = new BasicMessage(
      world.simulation.journal.intern('payment'),
      2,
      'paid',
      'b',
      { persistent: true },
      50,
      2,
    );
    broker.session.send({ type: 'basic.return', channel: 1, code: 312, text: 'NO_ROUTE', message });
    broker.session.send(new BasicAck(1, 2, false));
    world.runTo(3);
    expect(world.count('acked')).toBe(0);
    expect(
      broker.session.of('basic.reject').map(({ deliveryTag, requeue }) => [deliveryTag, requeue]),
    ).toEqual([
      [1, true],
      [2, true],
    ]);
  });

  test('a service publishes again for a redelivered message, unless it has dedupe', () => {
    for (const dedupe of [false, true]) {
      const { world, broker } = setUp({}, { dedupe });
      hand(broker.session, 1);
      hand(broker.session, 1);
      world.runTo(2);
      expect(broker.published).toHaveLength(dedupe ? 1 : 2);
    }
  });
});

describe('a trace', () => {
  test('a message without a trace begins one', () => {
    expect(findTraceRoot(continueTrace({ a: 1 }, 3, 4))).toEqual({ publisher: 3, sequence: 4 });
  });

  test('a trace from outside the scenario continues without a known first message', () => {
    const headers = continueTrace({ 'X-B3-TraceId': 'their own' }, 3, 4);
    expect(headers).toMatchObject({ 'X-B3-TraceId': 'their own', 'X-B3-ParentSpanId': 'their own' });
    expect(findTraceRoot(headers)).toBeNull();
    expect(findTraceRoot(undefined)).toBeNull();
  });
});
