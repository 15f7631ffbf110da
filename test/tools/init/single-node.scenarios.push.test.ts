// Promise: a sound single node passes the check that `init` writes, which says that failover is not checked.
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { loadText } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { compose, repository } from '../readers/project/repository.ts';

async function writeScenario(nodes = 'a'): Promise<string> {
  const queues = [{ name: 'wool', vhost: '/', durable: true }];
  const definitions = fileWith('definitions.json', JSON.stringify({ rabbit_version: '4.2.5', queues }));
  return (await init({ definitions, nodes })).scenario;
}

/** The confirms of the publishers in this code are a guess, which a user has to confirm. */
const confirmGuess = (text: string): string => text.replace('# unconfirmed: any', 'unconfirmed: any');

const runTest = (text: string) =>
  perform(['test', fileWith('mill.yaml', text), '--seeds', '1', '--jobs', '1', '--no-remedies']);

test('a sound single node passes, and the verdict names the missing failover', async () => {
  const { code, out } = await runTest(await writeScenario());
  expect(code).toBe(0);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('failover is not checked');
});

const writeClient = (durable: string, mode: number, autoAck: string): string =>
  [
    'import pika',
    'channel = connection.channel()',
    `channel.queue_declare('wool', durable=${durable})`,
    'channel.confirm_delivery()',
    `channel.basic_publish('', 'wool', b'7', pika.BasicProperties(delivery_mode=${mode}))`,
    'channel.basic_qos(prefetch_count=5)',
    `channel.basic_consume('wool', weave, auto_ack=${autoAck})`,
    'channel.basic_ack(tag)',
  ].join('\n');

test.each([
  ['no mistake', writeClient('True', 2, 'False'), 0],
  ['a queue that is not durable', writeClient('False', 2, 'False'), 1],
  ['transient messages', writeClient('True', 1, 'False'), 1],
  ['automatic acknowledgements', writeClient('True', 2, 'True'), 1],
])('the check of a single node with %s ends with the right exit code', async (_, client, expected) => {
  const root = repository({ 'compose.yaml': compose({ image: 'rabbitmq:4.2' }), 'loom.py': client });
  const { code, out } = await runTest(confirmGuess((await init(root)).scenario));
  expect(code).toBe(expected);
  expect(/\blost\b(?! disk)/.test(out)).toBe(expected === 1);
});

test.each([
  ['a', ['too_few_nodes']],
  ['a,b', undefined],
  ['a,b,c', undefined],
])('with the nodes %s, the scenario accepts %j', async (nodes, accepted) => {
  const scenario = await writeScenario(nodes);
  expect(loadText('mill.yaml', scenario)[0]!.expect!.survival!.accepted).toEqual(accepted);
});
