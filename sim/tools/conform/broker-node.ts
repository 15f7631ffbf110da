/**
 * A real node: its folder, its VM in a network namespace, signals to the VM, command line tools and the log. RabbitMQ's
 * own script starts the VM, with one scheduler thread that does not spin, because several VMs share a small machine.
 * All other settings of the VM are the usual ones.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { CommandLine } from '../../scenario/chaos/target.ts';
import { locateDatabaseFolder, type NodeAddress, stateFolder } from './addresses.ts';
import { type ProcessResult, run } from './command.ts';
import { HostProcess } from './host-process.ts';
import { buildSearchPath, enterRoot } from './installed-broker.ts';
import { LaboratoryError } from './laboratory-error.ts';
import { fillPluginFolder } from './plugin-folder.ts';
import { readOr, thisComputer, type Computer } from './this-computer.ts';

/** Time limit of a command line tool. `stop_app` can wait a minute for queues. */
const toolTimeoutMs = 180_000;

export interface NodeFiles {
  readonly plugins: readonly string[];
  /** Plugins that are enabled later. */
  readonly sparePlugins: readonly string[];
  readonly rabbitmqConf: string;
  readonly advancedConfig: string;
  readonly cookie: string;
}

export class RealBrokerNode extends HostProcess {
  /** RabbitMQ's full node names, by the short names that command lines may contain. */
  private readonly fullNames: ReadonlyMap<string, string>;

  constructor(
    private readonly machine: Computer,
    address: NodeAddress,
    addresses: ReadonlyMap<string, NodeAddress>,
  ) {
    super(address);
    this.fullNames = new Map([...addresses.values()].map(({ name, erlangName }) => [name, erlangName]));
  }

  /** Prepares a new node: an empty folder with the settings. */
  prepare(files: NodeFiles): void {
    rmSync(this.address.folder, { recursive: true, force: true });
    for (const folder of [this.at('log'), this.at('home'), locateDatabaseFolder(this.address)])
      mkdirSync(folder, { recursive: true });
    writeFileSync(this.at('home', '.erlang.cookie'), files.cookie, { mode: 0o400 });
    writeFileSync(this.at('rabbitmq.conf'), files.rabbitmqConf);
    writeFileSync(this.at('advanced.config'), files.advancedConfig);
    writeFileSync(this.at('enabled_plugins'), `[${files.plugins.join()}].\n`);
    fillPluginFolder(
      thisComputer,
      this.machine,
      [...files.plugins, ...files.sparePlugins],
      this.at('plugins'),
    );
  }

  /**
   * Changes the peers among which a running node looks for a cluster after a reset. The peers change in
   * `rabbitmq.conf`, for the next start of the VM, and in the running VM, which may not read the file again. Throws
   * LaboratoryError.
   */
  async lookFor(peers: readonly string[], rabbitmqConf: string): Promise<void> {
    writeFileSync(this.at('rabbitmq.conf'), rabbitmqConf);
    const names = peers.map((peer) => `'${this.fullNames.get(peer) ?? peer}'`);
    const expression = `application:set_env(rabbit, cluster_nodes, {[${names.join()}], disc}).`;
    this.check('could not be given its peers', await this.evaluate(expression));
  }

  protected startWords(): readonly string[] {
    const server = path.join(this.machine.rabbitHome, 'sbin', 'rabbitmq-server');
    return wrapInNamespace(this.machine, this.address.namespace, server);
  }

  /** Command line tools are VMs too, but only the server boots `rabbit`. */
  protected isProgram([program = '', ...words]: readonly string[]): boolean {
    return path.basename(program) === 'beam.smp' && words.join(' ').includes('-s rabbit boot');
  }

  /** Runs a command line tool of RabbitMQ. Short node names become full names, also inside definitions. */
  tool(
    tool: CommandLine['verb'] | 'rabbitmq-plugins',
    words: readonly string[],
    timeoutMs = toolTimeoutMs,
  ): Promise<ProcessResult> {
    const program = path.join(this.machine.rabbitHome, 'sbin', tool);
    const written = words.map((word) => this.qualifyNodeNames(word));
    return run('ip', wrapInNamespace(this.machine, this.address.namespace, program, written), {
      environment: this.environment,
      timeoutMs,
    });
  }

  /** Evaluates Erlang expressions on the node. Unlike `rabbitmqctl eval`, `erl_call` needs no VM of its own. */
  async evaluate(expressions: string, timeoutMs = toolTimeoutMs): Promise<ProcessResult> {
    const words = ['-sname', this.address.erlangName, '-r', '-e'];
    // Before Erlang 24, `erl_call` cannot fetch what the expressions print.
    const file = this.at(`printed-${randomUUID()}.txt`);
    const redirection = `{ok, Printed} = file:open("${file}", [write]), group_leader(Printed, self())`;
    const result = await run('ip', wrapInNamespace(this.machine, this.address.namespace, 'erl_call', words), {
      input: `${redirection},\n${expressions}\n`,
      environment: this.environment,
      timeoutMs,
    });
    const stdout = `${readOr(file, '')}${result.stdout}`;
    // `erl_call` prints an exception as its result, and exits with 0.
    return { ...result, stdout, exit: /^\{(?:error|badrpc),/m.test(result.stdout) ? 1 : result.exit };
  }

  /** Runs a tool that must succeed. Throws LaboratoryError with `failure` and the tool's output. */
  async mustDo(failure: string, ...call: Parameters<RealBrokerNode['tool']>): Promise<void> {
    this.check(failure, await this.tool(...call));
  }

  /** Throws LaboratoryError with `failure` and the output, unless the program has succeeded. */
  check(failure: string, { exit, stdout, stderr }: ProcessResult): void {
    if (exit !== 0)
      throw new LaboratoryError(`${this.name} ${failure}: ${`${stderr}${stdout}`.trim().slice(0, 1_000)}`);
  }

  /**
   * Imports definitions with `rabbitmqctl`; without definitions nothing happens. Throws LaboratoryError with the tool's
   * output.
   */
  async importDefinitions(definitions: Readonly<Record<string, readonly unknown[]>>): Promise<void> {
    if (Object.keys(definitions).length === 0) return;
    const file = this.keep(JSON.stringify(definitions));
    await this.mustDo("rejected the scenario's definitions", 'rabbitmqctl', ['import_definitions', file]);
  }

  /** Writes definitions to a file in the node's folder. Returns the path of the file. */
  keep(definitions: string): string {
    const file = this.at('definitions.json');
    writeFileSync(file, definitions);
    return file;
  }

  /** Text of the node's log; empty before the first line. */
  log(): string {
    return readOr(this.at('log', `${this.address.erlangName}.log`), '');
  }

  private qualifyNodeNames(word: string): string {
    const full = this.fullNames.get(word);
    if (full !== undefined) return full;
    return word.replaceAll(/"([^"]*)"/g, (quoted, name: string) =>
      this.fullNames.has(name) ? JSON.stringify(this.fullNames.get(name)) : quoted,
    );
  }

  protected override get environment(): NodeJS.ProcessEnv {
    return {
      PATH: buildSearchPath(this.machine),
      LANG: 'C.UTF-8',
      HOME: this.at('home'),
      ERL_CRASH_DUMP: '/dev/null',
      RABBITMQ_HOME: this.machine.rabbitHome,
      RABBITMQ_NODENAME: this.address.erlangName,
      RABBITMQ_MNESIA_BASE: locateDatabaseFolder(this.address),
      RABBITMQ_LOG_BASE: this.at('log'),
      RABBITMQ_CONFIG_FILE: this.at('rabbitmq'),
      RABBITMQ_ADVANCED_CONFIG_FILE: this.at('advanced.config'),
      RABBITMQ_ENABLED_PLUGINS_FILE: this.at('enabled_plugins'),
      RABBITMQ_PLUGINS_DIR: this.at('plugins'),
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      // Unbound, because RabbitMQ's default would pin the only scheduler of every node to the first processor.
      RABBITMQ_SCHEDULER_BIND_TYPE: 'u',
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
    };
  }
}

/** Arguments of `ip` that run a program of the broker's system in a namespace. */
function wrapInNamespace(
  machine: Computer,
  namespace: string,
  program: string,
  words: readonly string[] = [],
): readonly string[] {
  return ['netns', 'exec', namespace, ...enterRoot(machine, stateFolder), program, ...words];
}
