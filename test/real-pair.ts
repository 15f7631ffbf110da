/** Nodes of a RabbitMQ release from conda-forge, on free loopback ports. `.ci/run` installs the releases. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { onTestFinished } from 'vitest';
import { WatchedProcess } from '../bench/shared/processes.ts';
import { freePort } from './real-broker.ts';

const releases = process.env['WATERSHIP_BROKERS'];
/** Schedulers that wait busily would take the cores from the other nodes. */
const ERL_FLAGS = '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false';

/** The note in the name of a skipped test; empty if it runs. In CI, a missing broker fails it. */
export function noteMissing(release: string): string {
  const isInstalled = releases !== undefined && existsSync(path.join(releases, release));
  return isInstalled || process.env['CI'] !== undefined
    ? ''
    : ` (skipped: no RabbitMQ in $WATERSHIP_BROKERS/${release})`;
}

/** The nodes share a host, so a scenario's `rabbit@a` is `a@localhost`. */
const renameNodes = (text: string): string => text.replaceAll(/rabbit@(\w+)/g, '$1@localhost');

export async function preparePair(release: string) {
  const prefix = path.join(releases ?? '$WATERSHIP_BROKERS', release);
  if (!existsSync(prefix)) throw new Error(`RabbitMQ is not installed in ${prefix}`);
  const folder = mkdtempSync(path.join(tmpdir(), 'pair-'));
  const write = (name: string, text: string): string => {
    writeFileSync(path.join(folder, name), `${text}\n`, { mode: 0o700 });
    return path.join(folder, name);
  };
  const httpPort = await freePort();
  const admin = `${prefix}/lib/rabbitmq/plugins/rabbitmq_management-${release}/priv/www/cli/rabbitmqadmin`;
  write('rabbitmqadmin', `#!/bin/sh\nexec python3 '${admin}' --host 127.0.0.1 --port ${httpPort} "$@"`);
  write('.erlang.cookie', 'WATERSHIP');
  const shared = {
    PATH: [folder, `${prefix}/lib/rabbitmq/sbin`, `${prefix}/bin`, process.env['PATH']].join(':'),
    HOME: folder,
    LANG: 'C.UTF-8',
    ERL_EPMD_PORT: String(await freePort()),
    ERL_EPMD_ADDRESS: '127.0.0.1',
    ERL_FLAGS,
    // The tools of newer releases replace ERL_FLAGS.
    RABBITMQ_CTL_ERL_ARGS: ERL_FLAGS,
    RABBITMQ_MNESIA_BASE: folder,
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_ADVANCED_CONFIG_FILE: write(
      'advanced.config',
      '[{kernel, [{inet_dist_use_interface, {127,0,0,1}}]}].',
    ),
  };
  const children = [new WatchedProcess(['epmd'], { env: shared })];
  onTestFinished(async () => {
    for (const child of children) child.kill();
    await Promise.all(children.map((child) => child.waitForExit()));
    rmSync(folder, { recursive: true, maxRetries: 3 });
  });
  /** Does not wait for the boot. */
  const launch = async (node: string, conf: readonly string[], plugins: readonly string[] = []) => {
    const env = {
      ...shared,
      RABBITMQ_NODENAME: `${node}@localhost`,
      RABBITMQ_DIST_PORT: String(await freePort()),
      RABBITMQ_CONFIG_FILE: write(`${node}.conf`, renameNodes(conf.join('\n'))),
      RABBITMQ_ENABLED_PLUGINS_FILE: write(`${node}.plugins`, `[${plugins.join()}].`),
      // Keeps the Erlang VM in the process group of its script.
      RABBITMQ_ALLOW_INPUT: 'true',
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-noinput',
    };
    const broker = new WatchedProcess(['rabbitmq-server'], { env, cwd: folder, detached: true });
    children.push(broker);
    return broker;
  };
  return {
    folder,
    launch,
    /** Node `a` serves the HTTP API. */
    async start(node: string, conf: readonly string[]): Promise<void> {
      const http = node === 'a' ? ['management.tcp.ip = 127.0.0.1', `management.tcp.port = ${httpPort}`] : [];
      const plugins = ['rabbitmq_shovel', `rabbitmq_management${node === 'a' ? '' : '_agent'}`];
      const broker = await launch(node, ['listeners.tcp = none', ...http, ...conf], plugins);
      await broker.waitUntil(`the start of ${node}`, () => broker.stdout.includes('completed with'));
    },
    async type(node: string, line: string, program = 'sh'): Promise<string> {
      const env = {
        ...shared,
        RABBITMQ_NODENAME: `${node}@localhost`,
        RABBITMQ_ENABLED_PLUGINS_FILE: path.join(folder, `${node}.plugins`),
      };
      const shell = new WatchedProcess([program, '-c', renameNodes(line)], { env, detached: true });
      if ((await shell.waitForExit()) !== 0) throw new Error(shell.describe());
      return shell.stdout;
    },
    async request<Body>(route: string, method = 'GET', body?: object): Promise<Body> {
      const response = await fetch(`http://127.0.0.1:${httpPort}/api/${route}`, {
        method,
        headers: { authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' },
        ...(body && { body: JSON.stringify(body) }),
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${method} ${route}: ${text}`);
      return JSON.parse(text || 'null') as Body;
    },
  };
}
