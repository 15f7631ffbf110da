import { expect, test } from 'vitest';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import type { QueueRecord } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import type { ChannelPort, ConsumeRequest } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import { QuorumQueueClient } from '../../../../sim/rabbitmq/queues/quorum/quorum-client.ts';
import { getQuorumParts } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { pid } from './machine.ts';

test.each([
  ['3.13', 33],
  ['4.0', 40],
] as const)('QQ-50: on %s, %i of 40 acks for a silent leader precede a cancel', (version, expected) => {
  const sent: number[] = [];
  const config = getVersion(version);
  const process = {
    pid: pid('a'),
    call: () => {},
    watchWaits: () => ({ begin: () => {}, end: () => {} }),
    send: (_to: unknown, { command }: { command: { ids: number[] } }) => sent.push(...command.ids),
  };
  const vm = { markRule: () => {}, netKernel: { options: { netTicktimeUs: 0 } } };
  const port = { process, context: { config, vm } } as unknown as ChannelPort;
  const client = new QuorumQueueClient(port, { ...getQuorumParts(config).client, members: () => ['a'] });
  const queue = { name: 'q' } as QueueRecord;
  client.consume(queue, { consumerTag: 'c', arguments: {} } as ConsumeRequest, () => {});
  for (let id = 0; id < 40; id += 1) client.settle('complete', 'q', process.pid, 'c', [id]);
  client.cancel(queue, 'c', () => {});
  expect(sent).toHaveLength(expected);
});
