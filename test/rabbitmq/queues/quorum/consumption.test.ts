// A channel notices deliveries that arrive twice or are missing (QQ-17), because each message of a consumer has a
// number.
import { expect, test } from 'vitest';
import { BasicMessage } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { ChannelPort, QueueDelivery } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import type { CallOutcome } from '../../../../sim/world/erlang/erlang-process.ts';
import {
  createDeliveryItem,
  type AskCheckedOut,
  type DeliveryItem,
} from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import { Consumption } from '../../../../sim/rabbitmq/queues/quorum/consumption.ts';
import { getQuorumParts } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { pid } from './machine.ts';

/** The message with this number for its consumer. Its sequence number is the same. */
function item(id: number): DeliveryItem {
  const message = new BasicMessage(1, id, '', 'q', { persistent: true }, 10, id);
  return createDeliveryItem(id, {
    index: id + 1,
    message,
    bytes: message.bodyBytes,
    acquiredCount: 0,
    deliveryCount: 0,
    expiresAtUs: 0,
  });
}

/** A channel with a consumer `c`, to which the queue has delivered `held` messages that are not settled. */
class Channel {
  readonly got: number[] = [];
  readonly asked: string[] = [];
  readonly errors: number[] = [];
  isMemberDown = false;
  isConsumerKnown = true;
  readonly consumption: Consumption;

  constructor(...held: readonly number[]) {
    const process = {
      pid: pid('a'),
      call: (
        { node }: { node: string },
        { from, to }: AskCheckedOut,
        outcome: CallOutcome<readonly DeliveryItem[] | null>,
      ) => {
        this.asked.push(`${node}: ${from} to ${to}`);
        if (this.isMemberDown) outcome.failed('noproc');
        else if (!this.isConsumerKnown) outcome.reply(null);
        else outcome.reply(held.filter((id) => id >= from && id <= to).map(item));
      },
    };
    const port = {
      process,
      context: { vm: { markRule: () => {} } },
      failed: ({ code }: { code: number }) => void this.errors.push(code),
      deliver: (_noAck: boolean, deliveries: readonly QueueDelivery[]) =>
        void this.got.push(...deliveries.map(({ messageId }) => messageId)),
    };
    this.consumption = new Consumption(
      port as unknown as ChannelPort,
      getQuorumParts(getVersion('3.10')).client,
      'q',
      () => {},
    );
    this.consumption.add('c', false);
  }

  take(...ids: readonly number[]): void {
    this.consumption.take('rabbit1', 'c', ids.map(item));
  }
}

test('a channel accepts a delivery only once (QQ-17)', () => {
  const channel = new Channel();
  channel.take(0, 1);
  channel.take(0, 1);
  channel.take(1, 2);
  expect(channel.got).toEqual([0, 1, 2]);
  expect(channel.asked).toEqual([]);
});

test('a channel asks for lost deliveries, and passes them on before later ones (QQ-17)', () => {
  const channel = new Channel(1, 3);
  channel.take(0);
  channel.take(4, 5);
  expect(channel.asked).toEqual(['rabbit1: 1 to 3']);
  expect(channel.got).toEqual([0, 1, 3, 4, 5]);
});

test('a channel that cannot get its lost deliveries crashes, and skips none (QQ-50)', () => {
  const channel = new Channel(1);
  channel.take(0);
  channel.isMemberDown = true;
  channel.take(2);
  expect(channel).toMatchObject({ got: [0], errors: [541] });
});

test('a channel crashes if it asks for the deliveries of a consumer that the queue does not know (QQ-50)', () => {
  const channel = new Channel(1);
  channel.take(0);
  channel.isConsumerKnown = false;
  channel.take(2);
  expect(channel).toMatchObject({ got: [0], errors: [541] });
});
