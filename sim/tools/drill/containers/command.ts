/**
 * Reads a command that starts containers, and rewrites it so that everything it creates is labelled with a project of
 * the drill. The drill stops and removes containers, so it must never act on a project of the user.
 */
import path from 'node:path';
import { InvalidDrill } from '../invalid-drill.ts';

export interface ContainerCommand {
  /** The `docker` or `podman` command with its global options. */
  readonly engine: readonly string[];
  /** The label whose value is the project. */
  readonly label: string;
  /** The command that starts the application in this project. */
  start(project: string): readonly string[];
  /** Null unless the drill can call Compose itself. */
  readonly compose: ComposeCommand | null;
}

interface ComposeCommand {
  /** Compose with the user's global options and this project, ready for a subcommand. */
  in(project: string): readonly string[];
  /** True for `docker compose`, whose `down` selects by label. Other implementations select by name. */
  readonly isDockerPlugin: boolean;
  /** True for `up --yes`, which recreates a volume whose definition has changed, without asking. */
  readonly recreatesVolumes: boolean;
}

export const COMPOSE_LABEL = 'com.docker.compose.project';
const RUN_LABEL = 'watership.drill';

const PROGRAM = /^(docker|podman|nerdctl)(-compose)?(?:\.exe)?$/i;

/** Global options of the engine that take a value. Standalone docker-compose accepts them, too. */
const ENGINE_OPTIONS: ReadonlySet<string> = new Set(
  `-H --host -c --context --config -l --log-level --tlscacert --tlscert --tlskey --connection --url --identity --root
  --runroot --runtime --storage-driver --cgroup-manager -n --namespace -a --address`.split(/\s+/),
);

/** Global options of Compose that take a value. */
const COMPOSE_OPTIONS: ReadonlySet<string> = new Set([
  ...ENGINE_OPTIONS,
  ...`-p --project-name -f --file --env-file --profile --project-directory --workdir --ansi --progress --parallel
  --in-pod --pod-args --podman-path --podman-args --podman-run-args --podman-build-args`.split(/\s+/),
]);

/** `-p NAME`, `-pNAME`, `--project-name[=]NAME`, and the abbreviations that the Python implementations accept. */
const PROJECT_OPTION = /^(?:-p|--project-n)/;

/** Subcommands that act on containers which exist already. The drill would stop those with the command. */
const REUSING = /^(?:start|restart|attach|unpause)$/;

/** Null if the command starts no containers, as far as its words show. Throws InvalidDrill. */
export function parseContainerCommand(command: readonly string[]): ContainerCommand | null {
  // A wrapper such as `sudo` or `env` may come first, and may have an argument called `docker`.
  for (const [at, word] of command.entries()) {
    const found = PROGRAM.test(path.basename(word)) ? parseCommandAt(command, at) : null;
    if (found !== null) return found;
  }
  return parseShellLine(command);
}

function parseCommandAt(command: readonly string[], at: number): ContainerCommand | null {
  const program = command[at]!;
  if (/-compose(?:\.exe)?$/i.test(program)) {
    const options = readOptions(command, at + 1, COMPOSE_OPTIONS).filter(
      ([name = '']) => ENGINE_OPTIONS.has(name.split('=')[0]!) || /^(?:-H|--tls)/.test(name),
    );
    const engine = PROGRAM.exec(path.basename(program))![1]!;
    return composeCommand(command, at + 1, [...command.slice(0, at), engine, ...options.flat()], false);
  }
  const end = at + 1 + readOptions(command, at + 1, ENGINE_OPTIONS).flat().length;
  const engine = command.slice(0, end);
  if (command[end] === 'compose')
    return composeCommand(command, end + 1, engine, /^docker/i.test(path.basename(program)));
  const verbAt = command[end] === 'container' ? end + 1 : end;
  refuseReuse(command[verbAt]);
  if (command[verbAt] !== 'run') return null;
  return {
    engine,
    label: RUN_LABEL,
    start: (project) => command.toSpliced(verbAt + 1, 0, '--label', `${RUN_LABEL}=${project}`),
    compose: null,
  };
}

/** The global options of Compose begin at `from`. */
function composeCommand(
  command: readonly string[],
  from: number,
  engine: readonly string[],
  isDockerPlugin: boolean,
): ContainerCommand | null {
  const options = readOptions(command, from, COMPOSE_OPTIONS);
  const [verb, ...rest] = command.slice(from + options.flat().length);
  // `exec` only adds a process to a running container.
  if (verb === undefined || verb === 'exec') return null;
  refuseReuse(verb);
  if (!['up', 'run', 'watch'].includes(verb))
    throw new InvalidDrill(
      `a drill cannot start an application with the Compose command "${verb}"`,
      'use "up" or "run", and write options with a value as --name=value',
    );
  // After `run`, -p publishes a port.
  if (verb !== 'run' && rest.some((word) => PROJECT_OPTION.test(word)))
    throw new InvalidDrill(
      'a drill uses Compose projects of its own',
      `remove the project name after "${verb}"`,
    );
  const kept = options.filter(([name = '']) => !PROJECT_OPTION.test(name)).flat();
  // The option takes precedence over COMPOSE_PROJECT_NAME, .env and `name:`, and survives sudo.
  const inProject = (project: string): readonly string[] => [
    ...command.slice(0, from),
    ...kept,
    '-p',
    project,
  ];
  const recreatesVolumes = verb === 'up' && rest.some((word) => /^(?:-[a-zA-Z]*y|--y)/.test(word));
  return {
    engine,
    label: COMPOSE_LABEL,
    start: (project) => [...inProject(project), verb, ...rest],
    compose: { in: inProject, isDockerPlugin, recreatesVolumes },
  };
}

/** The options from `from` up to the next operand, each with its value. */
function readOptions(
  command: readonly string[],
  from: number,
  withValue: ReadonlySet<string>,
): readonly (readonly string[])[] {
  const name = command[from];
  if (name?.startsWith('-') !== true) return [];
  const end = from + (withValue.has(name) || /^--project-n[a-z]*$/.test(name) ? 2 : 1);
  return [command.slice(from, end), ...readOptions(command, end, withValue)];
}

function refuseReuse(verb = ''): void {
  if (REUSING.test(verb))
    throw new InvalidDrill(
      `"${verb}" uses an existing container, which the drill would have to stop`,
      'let the drill create its own containers, with "run" or "compose up"',
    );
}

/** A line for `sh -c` cannot be rewritten. Only COMPOSE_PROJECT_NAME reaches it, so nothing may override that. */
function parseShellLine(command: readonly string[]): ContainerCommand | null {
  for (const line of command) {
    const [, engine, rest = ''] =
      /\b(docker|podman|nerdctl)(?:-|\s+(?:-\S+\s+(?:\S+\s+)?)*)compose(\s.*)/s.exec(line) ?? [];
    if (engine === undefined || !/\s(?:up|run|watch|start|restart|attach)\b/.test(rest)) continue;
    const choosesProject = /\s['"]?(?:-p|--project-n)/.test(rest.replaceAll(/\srun\s[^;&|\n]*/g, ' '));
    if (choosesProject || /COMPOSE_PROJECT_NAME|\b(?:sudo|doas)\b/.test(command.join(' ')))
      throw new InvalidDrill(
        'this shell command may select one of your Compose projects, whose containers the drill would stop',
        'pass the Compose command without a shell: watership drill -- docker compose up app',
      );
    return { engine: [engine], label: COMPOSE_LABEL, start: () => command, compose: null };
  }
  return null;
}
