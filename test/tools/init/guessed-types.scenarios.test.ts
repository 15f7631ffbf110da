// Promise: a queue of a guessed type fails no check, and hides no loss that every type would have.
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { repository } from '../readers/project/repository.ts';

test.each([
  ['4.2', ['mq1']],
  ['4.2', ['mq1', 'mq2', 'mq3']],
  ['3.10', ['mq1', 'mq2', 'mq3']],
])('on %s with %j, only automatic acknowledgement fails the check', async (version, nodes) => {
  for (const noAck of [false, true]) {
    const root = repository({
      'compose.yaml': `services: { mq1: { image: "rabbitmq:${version}", hostname: mq1, volumes: ["data:/var/lib/rabbitmq", "./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf"] } }`,
      'rabbitmq.conf': version === '3.10' ? 'cluster_partition_handling = autoheal\n' : 'heartbeat = 60\n',
      'main.ts': `NestFactory.createMicroservice(App, { transport: Transport.RMQ, options: { queue: 'tiles', noAck: ${noAck}, prefetchCount: 10, queueOptions: load() } });`,
    });
    const { scenario } = await init({ sources: [root], nodes: nodes.join() });
    expect(scenario).toContain('until the queue types are known');
    const { code, out } = await perform([
      'test',
      fileWith('kiln.yaml', scenario),
      '--no-remedies',
      '--jobs',
      '1',
    ]);
    expect(out).toMatch(noAck ? /consumer crash +✗/ : /consumer crash +✓/);
    expect(code).toBe(noAck ? 1 : 0);
  }
});
