// Promise: no run passes silently on nodes that could not start.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { fileWith, perform } from '../app/cli/captured.ts';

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

const sites = { edge1: { cluster: 'edge' }, core1: { cluster: 'core', config } };
const proxies = [{ name: 'lb', servers: ['core1'] }];
const connectTo = (via: string) => [{ name: 'lamp', consume: { protocol: 'mqtt', topic: 'light', via } }];

test.each([
  ['edge1', 0],
  ['core1', 2],
  ['lb', 2],
])('only the cluster with MQTT clients runs the plugin: via %s, exit code %i', async (via, code) => {
  const file = write({ nodes: sites, proxies, workloads: connectTo(via) });
  expect((await perform(['check', file])).code).toBe(code);
});

test.each([
  ['3.10', 0],
  ['3.11.24', 0],
  ['3.11.25', 2],
  ['3.11', 2],
  ['3.12.7', 0],
  ['3.12.8', 2],
  ['3.13.0', 2],
])('too many segment entries on %s: exit code %i, or else a warning', async (rabbitmq, expected) => {
  const file = write({ rabbitmq, config: { 'raft.segment_max_entries': 65_536 } });
  const { code, err } = await perform(['check', file]);
  expect([code, err.includes('overflows')]).toEqual([expected, expected === 0]);
});

test.each([
  [{ kubectl: 'set image statefulset/rabbitmq rabbitmq=rabbitmq:4.0' }, 2],
  [{ apply: { image: 'rabbitmq:4.0.9-management' } }, 2],
  [{ apply: { image: 'rabbitmq:3.13.7' } }, 0],
])('the image of %j counts for the pods alone', async (step, code) => {
  const old = { config: { 'classic_queue.default_version': 1 } };
  const pods = { rabbitmq: '3.13', nodes: { kind: 'StatefulSet' }, chaos: [{ at: '1s', ...step }] };
  expect((await perform(['check', write({ ...pods, ...old })])).code).toBe(code);
  const beside = write({ ...pods, other_clusters: { west: { west1: old } } });
  expect((await perform(['check', beside])).code).toBe(0);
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
