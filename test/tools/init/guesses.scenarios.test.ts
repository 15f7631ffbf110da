// Promise: the check that `init` writes accepts no damage on the strength of a guess.
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { loadText } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { repository } from '../readers/project/repository.ts';

const APPLICATION = {
  'main.ts': `NestFactory.createMicroservice(App, { transport: Transport.RMQ, options: { queue: 'tiles', noAck: false, prefetchCount: 10, queueOptions: load() } });`,
};

function writeRepository(version: string, nodes = ['mq1', 'mq2', 'mq3']): string {
  const volumes = (node: string) => [
    `${node}:/var/lib/rabbitmq`,
    './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf',
  ];
  const services = nodes.map((node) => [
    node,
    { image: `rabbitmq:${version}`, hostname: node, volumes: volumes(node) },
  ]);
  return repository({
    ...APPLICATION,
    'compose.yaml': JSON.stringify({ services: Object.fromEntries(services) }),
    'rabbitmq.conf': [
      'cluster_formation.peer_discovery_backend = classic_config',
      ...nodes.map((node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}`),
    ].join('\n'),
  });
}

const readExpect = (scenario: string) => loadText('kiln.yaml', scenario)[0]!.expect!.written;

test.each(['4.2', '3.10'])(
  'on %s, a guessed queue type, strategy and publisher lift no limit',
  async (version) => {
    const { scenario } = await init(writeRepository(version));
    const { receives: _flows, ...limits } = readExpect(scenario);
    expect(limits).toEqual({ ends: 'healthy', guarantee: 'at_least_once', survives: 'any_node' });
  },
);

test('the check fails for a queue of a guessed type, and names the guess', async () => {
  const { scenario } = await init(writeRepository('4.2', ['mq1']));
  const file = fileWith('kiln.yaml', scenario);
  const { code, out } = await perform(['test', file, '--seeds', '1', '--no-remedies', '--jobs', '1']);
  expect(code).toBe(1);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('the type and durability of queue "tiles"');
});

test('the lack of a failover is not accepted if the single node is a guess', async () => {
  const queues = [{ name: 'tiles', vhost: '/', durable: true }];
  const withoutNodes = repository({
    'definitions.json': JSON.stringify({ rabbit_version: '4.2.5', queues }),
  });
  expect(readExpect((await init(withoutNodes)).scenario)['accept']).toBeUndefined();
});
