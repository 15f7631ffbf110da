// The confirms for each channel leave in one message.
import { describe, expect, test } from 'vitest';
import type { Pid } from '../../../../sim/world/erlang/message.ts';
import type { ChannelPid } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import { ConfirmBatch } from '../../../../sim/rabbitmq/queues/classic/outbox.ts';
import { Recorder, TestWorld } from '../../../world/erlang/world.ts';

describe('a batch of confirms', () => {
  const vm = new TestWorld().vm('a');
  const [first, second, third] = ['first', 'second', 'third'].map((name) => new Recorder(vm, name).pid);

  function sent(...confirms: readonly [ChannelPid, number][]): [Pid, readonly number[]][] {
    const batch = new ConfirmBatch();
    for (const [channel, confirmNumber] of confirms) batch.add(channel, confirmNumber);
    const messages: [Pid, readonly number[]][] = [];
    batch.send((channel, confirmNumbers) => messages.push([channel, confirmNumbers]));
    return messages;
  }

  test('a batch of confirms is one message for each channel, in the order of their first confirms', () => {
    expect(sent([second!, 1], [first!, 1], [second!, 2], [third!, 9], [first!, 3], [second!, 4])).toEqual([
      [second, [1, 2, 4]],
      [first, [1, 3]],
      [third, [9]],
    ]);
  });

  test('an empty batch of confirms sends nothing', () => {
    expect(sent()).toEqual([]);
  });
});
