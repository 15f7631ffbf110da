/**
 * A disposable RabbitMQ node on the loopback interface. It evaluates Erlang expressions from an inherited pipe, which
 * takes microseconds where `rabbitmqctl` takes a second. It halts when that pipe closes, so it cannot outlive its
 * parent.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import {
  buildSearchPath,
  enterRoot,
  type InstalledBroker,
} from '../../sim/tools/conform/installed-broker.ts';
import { fillPluginFolder } from '../../sim/tools/conform/plugin-folder.ts';
import { thisComputer } from '../../sim/tools/conform/this-computer.ts';
import { listen } from '../../sim/tools/serve/ports.ts';
import { ADVANCED_SETTINGS, chooseSettings } from './broker-access.ts';

export const LOOPBACK = '127.0.0.1';
/** In memory, `fsync` costs nothing, and a busy disk cannot make the broker look idle. */
const MEMORY_FOLDER = '/dev/shm';
const PLUGINS = ['rabbitmq_shovel', 'rabbitmq_consistent_hash_exchange'];
const OUTPUT_KEPT_BYTES = 2_000;

/** With many queues, their periodic statistics would keep a slow node from ever looking idle. */
const RARE_TICKS = {
  collect_statistics_interval: 600_000,
  quorum_tick_interval: 600_000,
  stream_tick_interval: 600_000,
};
const ADVANCED_TERMS = Object.entries({ ...RARE_TICKS, ...ADVANCED_SETTINGS }).map(
  ([key, value]) => `{${key}, ${value}}`,
);

/** Few threads, no busy waiting, and one set of polled sockets, on which the test for idleness relies. */
const EMULATOR_FLAGS = '+S 1:1 +SDcpu 1:1 +SDio 2 +sbwt none +sbwtdcpu none +sbwtdio none +IOs false';

const CONTROL_LOOP = `
Control = fun() ->
  {ok, Listener} = gen_tcp:listen(0, [{ip, loopback}]),
  {ok, {Address, Number}} = inet:sockname(Listener),
  {ok, Sender} = gen_tcp:connect(Address, Number, [{nodelay, true}]),
  {ok, Receiver} = gen_tcp:accept(Listener),
  gen_tcp:close(Listener),
  put(socket_pair, {Sender, Receiver}),
  Port = open_port({fd, 3, 3}, [{line, 65536}, eof]),
  Loop = fun Next(Result) ->
    port_command(Port, io_lib:format("~w~n", [Result])),
    receive
      {Port, {data, {eol, Line}}} ->
        {ok, Tokens, _} = erl_scan:string(Line),
        {ok, Expressions} = erl_parse:parse_exprs(Tokens),
        Next(try element(2, erl_eval:exprs(Expressions, [])) catch _:Reason -> {crashed, Reason} end);
      {Port, eof} -> halt()
    end
  end,
  Loop(ready)
end,
% An answer to a parent that has died ends the loop, too.
spawn(fun() -> spawn_monitor(Control), receive {'DOWN', _, _, _, _} -> halt() end end).
`;

/**
 * The node has a port mapper of its own, so that it never meets another node of this machine. The script outlasts an
 * interrupt of its parent, and removes the node's folder.
 */
const START_SCRIPT = 'trap : INT TERM HUP; epmd 3>&- & "$1"; kill $!; rm -rf "$2"';

export class BrokerProcess {
  private readonly awaited: { resolve(line: string): void; reject(error: Error): void }[] = [];
  private readonly control: Duplex;
  private readonly closed: Promise<unknown>;
  private output = '';

  private constructor(
    readonly port: number,
    private readonly folder: string,
    child: ChildProcess,
  ) {
    this.control = child.stdio[3] as Duplex;
    this.control.on('error', () => {});
    createInterface(this.control).on('line', (line) => this.awaited.shift()?.resolve(line));
    for (const stream of [child.stdout!, child.stderr!])
      stream.on('data', (data) => (this.output = `${this.output}${data}`.slice(-OUTPUT_KEPT_BYTES)));
    this.closed = once(child, 'close').then(() => {
      for (const reader of this.awaited.splice(0))
        reader.reject(new Error(`the broker exited:\n${this.output}`));
      return rmSync(this.folder, { recursive: true, force: true });
    });
  }

  static async start(broker: InstalledBroker): Promise<BrokerProcess> {
    const folder = mkdtempSync(
      path.join(existsSync(MEMORY_FOLDER) ? MEMORY_FOLDER : tmpdir(), 'differential-'),
    );
    const save = (name: string, text: string): string => {
      writeFileSync(path.join(folder, name), text);
      return path.join(folder, name);
    };
    const port = await findFreePort();
    const settings = [
      `listeners.tcp.default = ${LOOPBACK}:${port}`,
      `distribution.listener.interface = ${LOOPBACK}`,
      'disk_free_limit.absolute = 1MB',
      'log.file.level = warning',
      ...Object.entries(chooseSettings(broker.version)).map(([key, value]) => `${key} = ${value}`),
    ];
    const env = {
      PATH: buildSearchPath(broker),
      LANG: 'C.UTF-8',
      HOME: folder,
      ERL_CRASH_DUMP: '/dev/null',
      ERL_EPMD_ADDRESS: LOOPBACK,
      ERL_EPMD_PORT: `${await findFreePort()}`,
      RABBITMQ_DIST_PORT: `${await findFreePort()}`,
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_HOME: broker.rabbitHome,
      RABBITMQ_MNESIA_BASE: path.join(folder, 'data'),
      RABBITMQ_LOG_BASE: path.join(folder, 'log'),
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      RABBITMQ_CONFIG_FILE: save('rabbitmq.conf', `${settings.join('\n')}\n`),
      RABBITMQ_ADVANCED_CONFIG_FILE: save('advanced.config', `[{rabbit, [${ADVANCED_TERMS.join()}]}].\n`),
      RABBITMQ_ENABLED_PLUGINS_FILE: save('enabled_plugins', `[${PLUGINS.join()}].\n`),
      RABBITMQ_PLUGINS_DIR: fillPluginFolder(thisComputer, broker, PLUGINS, path.join(folder, 'plugins')),
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: EMULATOR_FLAGS,
      RABBITMQ_SERVER_START_ARGS: `-run file eval ${save('control.erl', CONTROL_LOOP)}`,
    };
    const inRoot = broker.root === '/' ? [] : ['unshare', '--mount', ...enterRoot(broker, folder)];
    const server = path.join(broker.rabbitHome, 'sbin', 'rabbitmq-server');
    const [program, ...words] = [...inRoot, 'sh', '-c', START_SCRIPT, 'sh', server, folder];
    const child = spawn(program, words, { env, cwd: folder, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
    const started = new BrokerProcess(port, folder, child);
    await started.readLine();
    return started;
  }

  /** Returns the value of an Erlang expression, as Erlang prints it. */
  evaluate(expression: string): Promise<string> {
    this.control.write(`${expression.replaceAll('\n', ' ')}.\n`);
    return this.readLine();
  }

  async stop(): Promise<void> {
    this.control.end();
    await this.closed;
  }

  private readLine(): Promise<string> {
    return new Promise((resolve, reject) => void this.awaited.push({ resolve, reject }));
  }
}

async function findFreePort(): Promise<number> {
  const server = createServer();
  const port = await listen(server, LOOPBACK, 0);
  server.close();
  await once(server, 'close');
  return port;
}
