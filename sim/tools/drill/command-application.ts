/** An application that a command starts. As a supervisor would, this starts the command again when it ends. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { spawn } from 'cross-spawn';
import { createSecretMask } from '../../scenario/redaction/secret-mask.ts';
import { buildAuthorityVariables, buildMqttVariables, listen, runAtExit } from '../serve/index.ts';
import { type DrillApplication, RESTART_MS } from './application.ts';
import type { Containers } from './containers/containers.ts';
import { generateProjectName } from './containers/project.ts';
import { extractLastWords } from './last-words.ts';
import { Output } from './output.ts';
import { OWN_GROUP, signalTree } from './process-tree.ts';

/** The time that an application has to end after SIGTERM. */
const GRACE_MS = 1_500;

/** Containers need longer. */
const CONTAINER_GRACE_MS = 12_000;

const POKE_MS = 5_000;

/** For systemd, these signals end a service as cleanly as exit code 0 does. */
const CLEAN_SIGNALS: ReadonlySet<string | null> = new Set(['SIGHUP', 'SIGINT', 'SIGTERM', 'SIGPIPE']);

export class CommandApplication implements DrillApplication {
  readonly ends: string[] = [];
  cleanEnds = 0;
  readonly isSupervised = true;
  isMissing = false;
  private output = new Output();
  /** The output of the start before. It counts until the application prints again. */
  private outputBefore = new Output();
  private child: ChildProcess | undefined;
  private environment: NodeJS.ProcessEnv = {};
  private isWanted = true;
  /** Each start has containers of its own. */
  private readonly project = generateProjectName();
  private removeContainers: (() => Promise<void>) | undefined;

  /** `pokeCommand` is a line for the shell. */
  constructor(
    private readonly command: readonly string[],
    private readonly containers: Containers | null,
    private readonly pokeCommand: string | null = null,
  ) {}

  async start(
    urls: readonly string[],
    authority: string | null = null,
    mqttUrls: readonly string[] = [],
  ): Promise<void> {
    const server = createServer();
    const port = await listen(server, '127.0.0.1', 0);
    server.close();
    await once(server, 'close');
    this.environment = {
      ...process.env,
      ...buildBrokerVariables(urls),
      ...buildMqttVariables(mqttUrls),
      ...buildAuthorityVariables(authority),
      PORT: String(port),
      // Also for a script or a Makefile that calls Compose.
      COMPOSE_PROJECT_NAME: this.project,
    };
    this.removeContainers = this.containers?.open(this.project, this.environment);
    this.begin();
  }

  private begin(): void {
    const [name = '', ...words] = this.containers?.command.start(this.project) ?? this.command;
    const child = spawn(name, words, {
      ...OWN_GROUP,
      env: this.environment,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.child = child;
    const release = runAtExit(() => signalTree(child, 'SIGKILL'));
    if (!this.output.isEmpty) this.outputBefore = this.output;
    const output = new Output();
    this.output = output;
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => output.add(chunk));
    const ended = (how: string, isClean = false): void => {
      release();
      signalTree(child, 'SIGKILL');
      // A daemon that has left the group may hold the pipes for ever.
      child.stdout.destroy();
      child.stderr.destroy();
      if (!this.isWanted) return;
      this.ends.push(how);
      if (isClean) this.cleanEnds += 1;
      setTimeout(() => {
        if (this.isWanted) this.begin();
      }, RESTART_MS);
    };
    child.once('error', (error: NodeJS.ErrnoException) => {
      this.isMissing = error.code === 'ENOENT';
      ended(this.isMissing ? `command not found: ${name}` : error.message);
    });
    child.once('exit', (code, signal) =>
      ended(signal ?? `exit code ${code}`, code === 0 || CLEAN_SIGNALS.has(signal)),
    );
  }

  async stop(): Promise<void> {
    this.isWanted = false;
    const { child } = this;
    if (child?.pid !== undefined && child.exitCode === null && child.signalCode === null) {
      const ended = once(child, 'exit');
      signalTree(child, 'SIGTERM');
      const graceMs = this.containers === null ? GRACE_MS : CONTAINER_GRACE_MS;
      await Promise.race([ended, sleep(graceMs, undefined, { ref: false })]);
      signalTree(child, 'SIGKILL');
    }
    await this.removeContainers?.();
  }

  lastOutput(): string {
    const mask = createSecretMask([...this.command, this.pokeCommand ?? ''], process.env);
    return mask(extractLastWords((this.output.isEmpty ? this.outputBefore : this.output).text()));
  }

  get poke(): DrillApplication['poke'] {
    const { pokeCommand } = this;
    if (pokeCommand === null) return undefined;
    return async () => {
      const child = spawn(pokeCommand, { ...OWN_GROUP, shell: true, env: this.environment, stdio: 'ignore' });
      const release = runAtExit(() => signalTree(child, 'SIGKILL'));
      await Promise.race([once(child, 'exit'), sleep(POKE_MS)]);
      // A command that has put its request into the background may finish it.
      if (child.exitCode === null) signalTree(child, 'SIGKILL');
      release();
    };
  }
}

/** The variables in which applications and frameworks look for their broker. */
export function buildBrokerVariables(urls: readonly string[]): Readonly<Record<string, string>> {
  const [url = ''] = urls;
  const { hostname, port, username, password } = new URL(url);
  const variables: Record<string, string> = { AMQP_URLS: urls.join(',') };
  for (const name of ['AMQP_URL', 'AMQP_URI', 'RABBITMQ_URL', 'RABBITMQ_URI', 'RABBIT_URL', 'CLOUDAMQP_URL'])
    variables[name] = url;
  for (const name of ['CELERY_BROKER_URL', 'BROKER_URL', 'MESSENGER_TRANSPORT_DSN']) variables[name] = url;
  for (const prefix of ['RABBITMQ', 'SPRING_RABBITMQ', 'AMQP']) {
    variables[`${prefix}_HOST`] = hostname;
    variables[`${prefix}_PORT`] = port;
    variables[`${prefix}_USERNAME`] = username;
    variables[`${prefix}_USER`] = username;
    variables[`${prefix}_PASSWORD`] = password;
  }
  return variables;
}
