// What the state machine does when consumers, workers and nodes leave, and which of that counts as a use of the queue.
import { expect, test } from 'vitest';
import { getVersion, type BrokerVersion } from '../../../../sim/catalog/versions/versions.ts';
import { ConsumerId, type FifoCommand } from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import type { FifoConfig } from '../../../../sim/rabbitmq/queues/quorum/fifo-config.ts';
import { getQuorumParts } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { NOTHING, pid, TestMachine } from './machine.ts';

const publisher = pid('a');
const holder = new ConsumerId('holder', pid('b'));
const other = new ConsumerId('other', pid('c'));
const cancel: FifoCommand = { kind: 'cancel', consumer: holder };
const ack: FifoCommand = { kind: 'settle', consumer: holder, ids: [0] };
const configure: FifoCommand = { kind: 'update_config', config: NOTHING };
const lose = (channel = holder.pid): FifoCommand => ({ kind: 'down', pid: channel, reason: 'noconnection' });
const end = (channel = holder.pid): FifoCommand => ({ kind: 'down', pid: channel, reason: 'normal' });
const SINGLE = { singleActive: true };

/** A queue whose only message is with `holder`. */
function createQueue(
  version: BrokerVersion,
  config: Partial<FifoConfig> = {},
  otherPriority = 0,
): TestMachine {
  const machine = new TestMachine(config, getQuorumParts(getVersion(version)).fifo);
  machine.consume(holder.pid, holder.tag, 1);
  machine.publish(publisher, 1);
  machine.consume(other.pid, other.tag, 1, otherPriority);
  return machine;
}

test.each([
  ['the lost node of a publisher', '4.2', true, {}, [lose(publisher)]],
  ['the same with a single active consumer', '4.2', false, SINGLE, [lose(publisher)]],
  [
    'the same with a single active consumer',
    '4.3',
    true,
    { ...SINGLE, keepsForLostNodesUs: 60 },
    [lose(publisher)],
  ],
  ['the lost node of the active consumer', '3.13', true, SINGLE, [lose()]],
  ['the end of the active consumer', '4.2', true, SINGLE, [end()]],
  ['the end of a standby', '4.2', false, SINGLE, [end(other.pid)]],
  ['an ack', '4.2', false, {}, [ack]],
  ['the last ack of a cancelled consumer', '4.2', true, {}, [cancel, ack]],
  ['a policy', '4.2', true, {}, [configure]],
  ['a policy', '4.3', false, {}, [configure]],
] as const)('QQ-44: %s on %s renews x-expires: %s', (_, version, renews, config, commands) => {
  const machine = createQueue(version, config);
  commands.forEach((command, index) => machine.do(command, index + 1));
  expect(machine.state.lastActiveUs).toBe(renews ? commands.length : 0);
});

test.each([
  { was: 'outranked', deliveryLimit: null, got: [1], consumers: 2 },
  { was: 'outranked', deliveryLimit: 0, got: [], consumers: 1 },
  { was: 'cancelled', deliveryLimit: null, got: [1], consumers: 1 },
])(
  'QQ-48: a lost consumer that was $was gives up its message (limit $deliveryLimit)',
  ({ was, deliveryLimit, ...expected }) => {
    const machine = createQueue('4.2', { ...SINGLE, deliveryLimit }, was === 'outranked' ? 1 : 0);
    if (was === 'cancelled') machine.do(cancel);
    machine.do(lose());
    expect({ got: machine.got('other'), consumers: machine.state.consumerCount }).toEqual(expected);
  },
);

test('QQ-54: the messages from a forgotten node wait for the next command', () => {
  const machine = createQueue('4.2');
  machine.do({ kind: 'purge_nodes', nodes: ['b'] });
  expect(machine.got('other')).toEqual([]);
  machine.publish(publisher, 2);
  expect(machine.got('other')).toEqual([1]);
});

test.each([
  ['3.10', []],
  ['3.11', ['worker: end']],
] as const)('QQ-51: on %s, a second dead-letter worker causes %j', (version, notifications) => {
  const machine = createQueue(version, { keepsDeadLetters: true });
  const first = pid('a');
  for (const worker of [first, first, pid('a')])
    machine.do({ kind: 'dead_letter_checkout', pid: worker, prefetch: 1 });
  expect(machine.notifications).toEqual(notifications);
});
