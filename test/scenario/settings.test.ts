// The settings of a node are read like RabbitMQ's own files, with the same units, preferences and refusals.
import { expect, test } from 'vitest';
import type { BrokerConfig } from '../../sim/scenario/model.ts';
import { base, loaded, reported } from './a-file.ts';

const loadConfig = (settings: string, allowUnmodelled = false): BrokerConfig =>
  loaded(`${base}config: { ${settings} }\n`, { allowUnmodelled }).nodes[0]!.config;

const complaint = (settings: string): string =>
  reported(`${base}config: { ${settings} }\n`, { allowUnmodelled: true }).join('\n');

test.each([
  ['5', 5],
  ['2k', 2_048],
  ['2G', 2_147_483_648],
  ['2kB', 2_000],
  ['2Kb', 2_000],
  ['2mb', 2_000_000],
  ['2MiB', 2_097_152],
  ['2MIB', 2_097_152],
  ['2Gi', 2_147_483_648],
  ['2TB', 2_000_000_000_000],
])('a size of %s in rabbitmq.conf is %d bytes', (text, bytes) => {
  expect(loadConfig(`disk_free_limit.absolute: ${text}`).diskFreeLimit).toEqual({ kind: 'absolute', bytes });
});

test.each(['2mB', '2 GB', '2.5GB', '2GBB', '-1'])('a size of %s in rabbitmq.conf is refused', (text) => {
  expect(complaint(`disk_free_limit.absolute: "${text}"`)).toContain(
    'a number of bytes or a size such as 2GB',
  );
});

test('a relative memory limit has priority over an absolute one, and is at most all memory', () => {
  const both = ['vm_memory_high_watermark.relative: 0.5', 'vm_memory_high_watermark.absolute: 1GB'];
  for (const settings of [both, both.toReversed()])
    expect(loadConfig(settings.join(', ')).vmMemoryHighWatermark).toEqual({ kind: 'relative', share: 0.5 });
  expect(loadConfig('vm_memory_high_watermark.relative: 1.5').vmMemoryHighWatermark).toMatchObject({
    share: 1,
  });
});

test('a batch size of 4KB in rabbitmq.conf is 4,096', () => {
  expect(loadConfig('mirroring_sync_batch_size: 4KB').mirroringSyncBatchSize).toBe(4_096);
});

test('max_channels_per_connection of 4.3 works like channel_max', () => {
  expect(loadConfig('max_channels_per_connection: 9').channelMax).toBe(9);
});

test.each([
  ['max_message_size: 536870913', 'a number of bytes up to 536,870,912'],
  ['mirroring_sync_batch_size: 1000001', 'a number of messages up to 1,000,000'],
  ['vm_memory_high_watermark_paging_ratio: 1', 'a number between 0 and 1'],
  ['distribution.listener.port_range.min: 0', 'an integer of at least 1'],
  ['ssl_options.depth: 256', 'an integer from 0 to 255'],
  ['collect_statistics: always', 'one of none, coarse, fine'],
  ['handshake_timeout: 10s', 'one of infinity, an integer'],
  ['frame_max: 1MiB', 'a number of bytes or a size such as 2MB'],
  ['ssl_options.cacerfile: /a', 'did you mean "ssl_options.cacertfile"'],
])('a setting with which RabbitMQ would not start is refused: %s', (setting, needed) => {
  expect(complaint(setting)).toContain(needed);
});

test('settings of plugins, of newer versions and with free names are known', () => {
  const settings = {
    'mqtt.tcp_listen_options.nodelay': true,
    default_queue_type: 'quorum',
    'node_tags.zone': 'a',
  };
  expect(loadConfig(JSON.stringify(settings).slice(1, -1), true).unmodelled).toEqual(settings);
  expect(complaint('"node_tags.a b": 1')).toContain('unknown rabbitmq.conf setting');
});
