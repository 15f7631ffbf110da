// Names, types and labels of the metrics are those of the RabbitMQ on this machine. The node and its client run in
// their own network, and all of their processes end with the test. The test runs in CI, where it must succeed, and
// elsewhere only on request.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { execPath } from 'node:process';
import { expect, test } from 'vitest';
import { judgeName } from '../../../sim/engine/metrics/names.ts';
import { chooseDialect } from '../../../sim/tools/conform/dialects.ts';
import { checkComputer, thisComputer } from '../../../sim/tools/conform/this-computer.ts';
import { parseMinorVersion, getVersion } from '../../../sim/catalog/versions/versions.ts';
import { listNames, simulatedSamples } from '../../engine/metrics/simulated-names.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

const isWanted = process.env['CI'] !== undefined || process.env['WATERSHIP_REAL'] === '1';
const skipped = isWanted ? '' : ' (skipped: it starts a real broker; set WATERSHIP_REAL=1)';

/** Brokers boot in seconds, but a busy machine needs much longer. */
const LIMIT_MS = 300_000;

const ENDPOINTS = {
  aggregated: '/metrics',
  'per-object': '/metrics/per-object',
  detailed: '/metrics/detailed?family=queue_coarse_metrics&family=queue_metrics',
} as const;

/** A client of both kinds of queues. It prints all answers when the node has reported the queues. */
const client = `
const { connect } = require('amqplib');
const ask = async (path) => (await fetch('http://127.0.0.1:15692' + path)).text();
(async () => {
  const connection = await connect('amqp://127.0.0.1');
  const channel = await connection.createConfirmChannel();
  for (const [queue, type] of [['orders', 'quorum'], ['mails', 'classic']]) {
    await channel.assertQueue(queue, { arguments: { 'x-queue-type': type } });
    await channel.consume(queue, (message) => channel.ack(message));
    channel.publish('', queue, Buffer.from('hello'));
  }
  await channel.waitForConfirms();
  const isReported = (text) => ['orders', 'mails'].every((queue) => text.includes('messages_acked_total{') &&
    text.includes('rabbitmq_queue_consumers{vhost="/",queue="' + queue + '"} 1'));
  while (!isReported(await ask('/metrics/per-object')));
  const answers = await Promise.all(${JSON.stringify(Object.values(ENDPOINTS))}.map(ask));
  process.stdout.write(JSON.stringify(answers), () => process.exit());
})();`;

const script = `cd "$1" && mkdir home && export HOME="$1/home" && ip link set lo up
"$2/sbin/rabbitmq-server" >server.log 2>&1 &
"$2/sbin/rabbitmqctl" wait --pid $! --timeout 250 >&2 || { tail -n 40 server.log >&2; exit 1; }
"$3" -e "$4"`;

function scrapesOfNode(folder: string, rabbitHome: string): string {
  const inside = (name: string): string => path.join(folder, name);
  mkdirSync(inside('database'));
  writeFileSync(inside('enabled_plugins'), '[rabbitmq_prometheus].\n');
  const words = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-c', script, 'sh'];
  const { stdout, stderr } = spawnSync('unshare', [...words, folder, rabbitHome, execPath, client], {
    encoding: 'utf8',
    maxBuffer: 1 << 26,
    timeout: LIMIT_MS,
    killSignal: 'SIGKILL',
    env: {
      PATH: process.env['PATH'],
      LANG: 'C.UTF-8',
      NODE_PATH: path.resolve(import.meta.dirname, '../../../node_modules'),
      ERL_CRASH_DUMP: '/dev/null',
      RABBITMQ_HOME: rabbitHome,
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_MNESIA_BASE: inside('database'),
      RABBITMQ_LOG_BASE: inside('log'),
      RABBITMQ_ENABLED_PLUGINS_FILE: inside('enabled_plugins'),
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1:1 +sbwt none',
    },
  });
  return stdout === '' ? stderr : stdout;
}

/** The types, names and labels of an answer, as `listNames` writes them. */
function namesIn(text: string): ReadonlySet<string> {
  const types = new Map([...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name, type]) => [name, type]));
  const samples = text.matchAll(/^([a-z_0-9]+)(?:\{(.*)\})? \S+$/gm);
  return new Set(
    [...samples].map(([, name = '', labels = '']) => {
      const type = types.get(name) ?? types.get(name.replace(/_(?:bucket|count|sum)$/, '')) ?? '';
      const names = [...labels.matchAll(/([a-z_]+)="(?:[^"\\]|\\.)*"/g)].map(([, label = '']) => label);
      return `${type} ${name} ${names.toSorted((a, b) => (a < b ? -1 : 1)).join(',')}`;
    }),
  );
}

test.skipIf(!isWanted)(`simulated nodes have the metrics of a real one${skipped}`, () => {
  const { rabbitHome } = checkComputer(thisComputer, chooseDialect({}), '/');
  const minor = parseMinorVersion(/-([\d.]+)$/.exec(rabbitHome)?.[1] ?? '')!;
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-metrics-'));
  try {
    const answers = JSON.parse(scrapesOfNode(folder, rabbitHome)) as readonly string[];
    for (const [index, endpoint] of (['aggregated', 'per-object', 'detailed'] as const).entries()) {
      const real = namesIn(answers[index]!);
      // This node is alone, so that it has no connections to others.
      const here = [...listNames(simulatedSamples(minor, endpoint))].filter(
        (each) => !each.includes(' erlang_vm_dist_'),
      );
      expect(here.filter((each) => !real.has(each))).toEqual([]);
      const names = new Set(here.map((each) => each.split(' ')[1]!));
      const missing = [...new Set([...real].map((each) => each.split(' ')[1]!))].filter(
        (name) => !names.has(name),
      );
      expect(missing.filter((name) => judgeName(name, getVersion(minor)).kind !== 'not_modelled')).toEqual(
        [],
      );
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});
