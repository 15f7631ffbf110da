// Promise: no run passes silently on nodes that could not start.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { fileWith, perform } from '../../app/cli/captured.ts';

const config = { max_message_size: 4096 };
const workloads = [{ name: 'lamp', consume: { protocol: 'mqtt', topic: 'light' } }];
const write = (keys: object): string =>
  fileWith('boot.yaml', stringify({ name: 'boot', rabbitmq: '4.2', nodes: ['mq1'], ...keys }));

test.each<[string, object]>([
  ['a small message limit with MQTT', { config, workloads }],
  ['that limit on one node', { nodes: { mq1: { config } }, workloads }],
  [
    'that limit after an upgrade',
    { rabbitmq: '4.0', config, workloads, chaos: [{ at: '1s', upgrade: ['mq1'], to: '4.2' }] },
  ],
  ['a removed setting', { config: { 'mqtt.subscription_ttl': 1000 } }],
])('%s is refused', async (_, keys) => {
  const { code, err } = await perform(['run', write(keys)]);
  expect(code).toBe(2);
  expect(err).toMatch(/boot\.yaml:\d+:\d+: RabbitMQ 4\.2 will not start with/);
  expect(err).not.toContain('is valid in RabbitMQ');
});

test.each([{ config }, { rabbitmq: '4.0', config, workloads }])('a node starts with %j', async (keys) => {
  expect((await perform(['check', write(keys)])).code).toBe(0);
});

test('--allow-unmodelled turns the refusal into a caveat', async () => {
  const { out } = await perform([
    'run',
    write({ config, workloads }),
    '--allow-unmodelled',
    '--answer',
    'json',
  ]);
  expect(JSON.parse(out).answer.caveats.join()).toContain('will not start');
});
