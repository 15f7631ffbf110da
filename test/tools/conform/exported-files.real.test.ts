// A real node starts with the files of `export --format conf` and has the settings of the scenario. The node runs in
// its own network, and all of its processes end with the test. The test runs in CI, where it must succeed, and
// elsewhere only on request.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { exportClusterFiles } from '../../../sim/tools/conform/export/cluster-files.ts';
import { chooseDialect } from '../../../sim/tools/conform/dialects.ts';
import { checkComputer, thisComputer } from '../../../sim/tools/conform/this-computer.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { loadText } from '../../simulation.ts';

const isWanted = process.env['CI'] !== undefined || process.env['WATERSHIP_REAL'] === '1';
const skipped = isWanted ? '' : ' (skipped: it starts a real broker; set WATERSHIP_REAL=1)';

/**
 * A scenario with many kinds of values: shares with and without a fraction, a name with characters that are special
 * in RabbitMQ, keys without a model, keys of 4.3, and keys of advanced.config.
 */
const scenario = `name: "one#of$'each'"
nodes: [localhost]
net_ticktime: 7s
cluster_partition_handling: { pause_if_all_down: { nodes: [localhost], recover: autoheal } }
config:
  vm_memory_high_watermark.relative: 1
  disk_free_limit.relative: 0.125
  mirroring_sync_batch_size: 4KB
  vm_memory_high_watermark_paging_ratio: 0.75
  listeners.tcp.1: "127.0.0.1:5672"
  log.console.use_colors: "off"
  default_queue_type: quorum
advanced_config: { channel_operation_timeout: 9000, quorum_tick_interval: 4000 }
queues: [{ name: q }]
shovels:
  - name: s
    source: { uris: "amqp://", queue: q }
    destination: { uris: ["amqp://"], publish_fields: { exchange: "", routing_key: q } }
`;

const settings = [
  'cluster_name',
  'cluster_partition_handling',
  'vm_memory_high_watermark',
  'disk_free_limit',
  'mirroring_sync_batch_size',
  'channel_operation_timeout',
  'quorum_tick_interval',
];

/** A shell script that starts a node with the files of a folder, waits for it, and asks for its settings. */
const script = `cd "$1" && mkdir home && export HOME="$1/home" && ip link set lo up
"$2/sbin/rabbitmq-server" >server.log 2>&1 &
"$2/sbin/rabbitmqctl" wait --pid $! --timeout 250 >&2 || { tail -n 40 server.log >&2; exit 1; }
"$2/sbin/rabbitmqctl" --quiet eval "[element(2, application:get_env(rabbit, Key)) || Key <- [${settings.join()}]]."`;

function settingsOfNode(folder: string): string {
  const { rabbitHome } = checkComputer(thisComputer, chooseDialect({}), '/');
  const inside = (name: string): string => path.join(folder, name);
  const words = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-c', script, 'sh'];
  const { stdout, stderr } = spawnSync('unshare', [...words, folder, rabbitHome], {
    encoding: 'utf8',
    env: {
      PATH: process.env['PATH'],
      LANG: 'C.UTF-8',
      ERL_CRASH_DUMP: '/dev/null',
      RABBITMQ_HOME: rabbitHome,
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_MNESIA_BASE: inside('database'),
      RABBITMQ_LOG_BASE: inside('log'),
      RABBITMQ_CONFIG_FILE: inside('rabbitmq'),
      RABBITMQ_ADVANCED_CONFIG_FILE: inside('advanced.config'),
      RABBITMQ_ENABLED_PLUGINS_FILE: inside('enabled_plugins'),
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1:1 +sbwt none',
    },
  });
  return stdout === '' ? stderr : stdout.replaceAll(/\s+/g, '');
}

test.skipIf(!isWanted)(`RabbitMQ starts with the exported files${skipped}`, () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-exported-'));
  try {
    mkdirSync(path.join(folder, 'database'));
    for (const { name, text } of exportClusterFiles(
      loadText('each.yaml', scenario, { allowUnmodelled: true })[0]!,
    ))
      writeFileSync(path.join(folder, name), text);
    expect(settingsOfNode(folder)).toBe(
      `["oneof$'each'",{pause_if_all_down,[rabbit@localhost],autoheal},1.0,{mem_relative,0.125},4096,9000,4000]`,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});
