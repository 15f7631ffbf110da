/** Starts Debian's RabbitMQ for a test, on free ports of this machine. It runs in CI, and elsewhere on request. */
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { onTestFinished } from 'vitest';
import { listen } from '../sim/tools/serve/ports.ts';
import { WatchedProcess } from '../bench/shared/processes.ts';

async function run(command: readonly string[], env: NodeJS.ProcessEnv): Promise<string> {
  const tool = new WatchedProcess(command, { env });
  if ((await tool.waitForExit()) !== 0) throw new Error(tool.describe());
  return tool.stdout;
}

const releases = '/usr/lib/rabbitmq/lib';

/** The note in the test's name if the test is skipped; empty if the test runs. In CI, a missing broker fails it. */
export const skipped = skipNote();

function skipNote(): string {
  if (process.env['CI'] !== undefined) return '';
  if (process.env['WATERSHIP_REAL'] !== '1')
    return ' (skipped: it starts a real broker; set WATERSHIP_REAL=1)';
  return existsSync(releases) ? '' : ' (skipped: no rabbitmq-server is installed)';
}

const portsGivenOut = new Set<number>();

/** The system offers a port again until something listens on it, so ports that were given out are skipped. */
export async function freePort(): Promise<number> {
  const server = createServer();
  const offered = await listen(server, '127.0.0.1', 0);
  // While this server is open, the next draw cannot return the same port.
  const port = portsGivenOut.has(offered) ? await freePort() : offered;
  portsGivenOut.add(port);
  server.close();
  await once(server, 'close');
  return port;
}

interface BrokerOptions {
  readonly amqpPort?: number;
  /** Enables the management plugin. */
  readonly httpPort?: number;
  readonly definitions?: object;
}

/** Starts a broker that only this machine can reach. Returns a function that runs `rabbitmqctl` there. */
export async function startBroker({ amqpPort, httpPort, definitions }: BrokerOptions = {}): Promise<
  (...words: readonly string[]) => Promise<string>
> {
  const folder = mkdtempSync(path.join(tmpdir(), 'broker-'));
  const at = (name: string): string => path.join(folder, name);
  for (const name of ['home', 'mnesia', 'log']) mkdirSync(at(name));
  writeFileSync(at('home/.erlang.cookie'), 'WATERSHIP', { mode: 0o400 });
  const settings = [`listeners.tcp.default = 127.0.0.1:${amqpPort ?? (await freePort())}`];
  if (httpPort !== undefined)
    settings.push(
      'management.tcp.ip = 127.0.0.1',
      `management.tcp.port = ${httpPort}`,
      'collect_statistics_interval = 500',
    );
  if (definitions !== undefined) {
    writeFileSync(at('definitions.json'), JSON.stringify(definitions));
    settings.push(`load_definitions = ${at('definitions.json')}`);
  }
  writeFileSync(at('rabbitmq.conf'), `${settings.join('\n')}\n`);
  writeFileSync(at('advanced.config'), '[{kernel, [{inet_dist_use_interface, {127,0,0,1}}]}].\n');
  writeFileSync(at('enabled_plugins'), httpPort === undefined ? '[].\n' : '[rabbitmq_management].\n');
  const [release = ''] = readdirSync(releases);
  const program = (name: string): string => path.join(releases, release, 'sbin', name);
  const epmdPort = String(await freePort());
  const env = {
    PATH: process.env['PATH'],
    HOME: at('home'),
    RABBITMQ_NODENAME: 'watership@localhost',
    ERL_EPMD_PORT: epmdPort,
    ERL_EPMD_ADDRESS: '127.0.0.1',
    RABBITMQ_DIST_PORT: `${await freePort()}`,
    RABBITMQ_MNESIA_BASE: at('mnesia'),
    RABBITMQ_LOG_BASE: at('log'),
    RABBITMQ_PID_FILE: at('pid'),
    RABBITMQ_CONFIG_FILE: at('rabbitmq'),
    RABBITMQ_ADVANCED_CONFIG_FILE: at('advanced.config'),
    RABBITMQ_ENABLED_PLUGINS_FILE: at('enabled_plugins'),
  };
  const control = (...words: readonly string[]): Promise<string> =>
    run([program('rabbitmqctl'), '--quiet', ...words], env);
  const broker = new WatchedProcess([program('rabbitmq-server')], { env });
  onTestFinished(async () => {
    await control('shutdown');
    await broker.waitForExit();
    await run(['epmd', '-port', epmdPort, '-kill'], env);
    rmSync(folder, { recursive: true });
  });
  await broker.waitFor('the broker to boot', control('wait', at('pid'), '--timeout', '240'));
  return control;
}
