/**
 * Promise: in a queue with a single active consumer, one consumer gets all messages, and the next one in the row
 * replaces it (BRK-38).
 */
import { describe, expect, it } from 'vitest';
import { QueueWorld, TestChannel } from './world.ts';

function setUp() {
  const world = new QueueWorld();
  const node = world.boot('a');
  const record = world.declare(node, 'q', { arguments: { 'x-single-active-consumer': true } });
  const publisher = new TestChannel(node);
  const publish = (...sequences: number[]): void => {
    for (const sequence of sequences) publisher.publish(record, world.message(sequence, false));
    world.settle(0.1);
  };
  const consumer = (spec: Parameters<TestChannel['consume']>[1] = {}): TestChannel => {
    const channel = new TestChannel(node);
    channel.consume(record, spec);
    world.settle(0.1);
    return channel;
  };
  return { world, record, publish, consumer };
}

describe('a single active consumer', () => {
  it('a single active consumer gets all messages, and other consumers do not help at its prefetch limit', () => {
    const { publish, consumer, world } = setUp();
    const [first, second] = [consumer({ prefetch: 2 }), consumer()];
    publish(1, 2, 3);
    expect([first.sequences(), second.sequences()]).toEqual([[1, 2], []]);
    first.settle('complete', first.deliveries[0]!);
    world.settle(0.1);
    expect([first.sequences(), second.sequences()]).toEqual([[1, 2, 3], []]);
  });

  it('the next consumer replaces a dead active consumer, and gets its messages again', () => {
    const { publish, consumer, world } = setUp();
    const [first, second, third] = [consumer({ prefetch: 2 }), consumer(), consumer()];
    publish(1, 2, 3);
    first.exit('crashed');
    world.settle(0.1);
    publish(4);
    expect([second.sequences(), third.sequences()]).toEqual([[1, 2, 3, 4], []]);
  });

  // The tests show the behaviour of a real 3.10.8. After a basic_cancel, its queue process delivers no ready
  // messages.
  describe('after a cancel of the active consumer', () => {
    const cancelled = (successor: { noAck?: boolean }) => {
      const { publish, consumer, world, record } = setUp();
      const [first, second] = [consumer({ prefetch: 1 }), consumer(successor)];
      publish(1, 2, 3);
      first.do(() => first.client.cancel(record, 'tag', () => {}));
      world.settle(0.1);
      expect([first.sequences(), second.sequences()]).toEqual([[1], []]);
      return { publish, consumer, world, second };
    };

    it('ready messages of a cancelled active consumer wait until another consumer comes', () => {
      const { consumer, second } = cancelled({});
      consumer();
      expect(second.sequences()).toEqual([2, 3]);
    });

    it('new messages overtake the ready ones after a cancel, if the next consumer acknowledges automatically', () => {
      const { publish, second } = cancelled({ noAck: true });
      publish(4);
      expect(second.sequences()).toEqual([4]);
    });

    it('the next publish after a cancel crashes the queue, if the next consumer acknowledges by hand', () => {
      const { publish, world, second } = cancelled({});
      publish(4);
      world.settle(0.1);
      expect(second.sequences()).toEqual([]);
      expect(second.lost).toEqual(['crash']);
    });
  });

  it('the next consumer replaces a dead active consumer that held no messages', () => {
    const { publish, consumer, world } = setUp();
    const [first, second] = [consumer({ noAck: true }), consumer()];
    first.exit('crashed');
    world.settle(0.1);
    publish(1);
    expect(second.sequences()).toEqual([1]);
  });

  it('the waiting consumer with the highest priority becomes the next active consumer', () => {
    const { publish, consumer, world } = setUp();
    const first = consumer();
    const low = consumer();
    const high = consumer({ arguments: { 'x-priority': 5 } });
    first.exit('crashed');
    world.settle(0.1);
    publish(1);
    expect([low.sequences(), high.sequences()]).toEqual([[], [1]]);
  });

  it('an exclusive consumer is refused beside a single active consumer', () => {
    const { consumer, world, record } = setUp();
    const other = new TestChannel({ ...world.boot('b'), context: consumer().context });
    const answer = other.consume(record, { exclusive: true });
    world.settle(0.5);
    expect(answer.answer).toMatchObject({ code: 403, text: "queue 'q' in vhost '/' in exclusive use" });
  });
});
