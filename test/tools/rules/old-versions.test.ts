// A fix says so if it relies on something that a very old broker lacks.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';

test.each([
  ['3.6.16', true, true],
  ['3.7.28', false, true],
  ['3.8.9', false, false],
])('RabbitMQ %s lacks rabbitmq.conf: %s, and quorum queues: %s', async (version, lacksConf, lacksQuorum) => {
  const service = `{ image: "rabbitmq:${version}", environment: [RABBITMQ_DISK_FREE_LIMIT=2GB] }`;
  const file = fileWith('compose.yaml', `services:\n  mq: ${service}\n`);
  const { out } = await perform(['check', file, '--json']);
  expect(out.includes('Erlang terms in rabbitmq.config')).toBe(lacksConf);
  expect(out.includes('RabbitMQ 3.8 added quorum queues')).toBe(lacksQuorum);
});
