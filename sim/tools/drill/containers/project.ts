/** The containers, networks and volumes of one start of the application: what is the drill's, and how it is removed. */
import { randomBytes } from 'node:crypto';
import { parse } from 'yaml';
import { InvalidDrill } from '../invalid-drill.ts';
import { type Calls, splitOutput } from './calls.ts';
import { COMPOSE_LABEL, type ContainerCommand } from './command.ts';

/** The names that a Compose file fixes. They are the same in every project, so they may belong to the user. */
export interface FixedNames {
  readonly containers: readonly string[];
  readonly networks: readonly string[];
  readonly volumes: readonly string[];
}

/** Something that the drill did not remove. */
export interface Leftover {
  readonly what: string;
  /** The command with which the user can remove it. */
  readonly command: readonly string[];
}

/** A name that no other project has, not even one of another drill. */
export function generateProjectName(): string {
  return `watership-drill-${randomBytes(6).toString('hex')}`;
}

/**
 * Asks Compose for the fixed names, after it has resolved overrides, includes and variables. Null: they are unknown.
 * Throws InvalidDrill if starting the application could already damage something of the user.
 */
export function* inspectProject({ compose, engine }: ContainerCommand): Calls<FixedNames | null> {
  if (compose === null) return null;
  const project = generateProjectName();
  const fixed = findFixedNames(yield [...compose.in(project), 'config'], project);
  if (compose.recreatesVolumes && fixed?.volumes.length !== 0)
    throw new InvalidDrill('with --yes, Compose may recreate one of your volumes', 'remove that option');
  // Docker refuses a container name that is taken. podman-compose starts the existing container instead.
  if (fixed === null || fixed.containers.length === 0 || compose.isDockerPlugin) return fixed;
  const existing = splitOutput((yield [...engine, 'ps', '--all', '--format', '{{.Names}}']) ?? '');
  const taken = fixed.containers.find((name) => existing.includes(name));
  if (taken !== undefined)
    throw new InvalidDrill(
      `container "${taken}" already exists, and the drill does not touch your containers`,
      'remove container_name from the Compose file, so that the drill can create its own',
    );
  return fixed;
}

function findFixedNames(config: string | null, project: string): FixedNames | null {
  let model: unknown;
  try {
    model = parse(config ?? '', { logLevel: 'error' });
  } catch {
    return null;
  }
  const { services, networks, volumes } = toFields(model);
  if (services === undefined) return null;
  const names = (section: unknown, key: string): readonly string[] =>
    Object.entries(toFields(section)).flatMap(([id, entry]) => {
      const { [key]: given, external } = toFields(entry);
      const name = given ?? (external === true ? id : null);
      return typeof name === 'string' && !name.includes(project) ? [name] : [];
    });
  return {
    containers: names(services, 'container_name'),
    networks: names(networks, 'name'),
    volumes: names(volumes, 'name'),
  };
}

function toFields(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

/**
 * Removes what provably belongs to the project. A container needs the project's label. A network or volume also needs
 * the project in its name: one with a fixed name gets the label of whoever creates it first, and is then shared.
 * `down --volumes` is never used, because it removes volumes by name, whoever created them.
 */
export function* removeProject(
  { engine, label, compose }: ContainerCommand,
  project: string,
  fixed: FixedNames | null,
): Calls<readonly Leftover[]> {
  const filter = ['--filter', `label=${label}=${project}`];
  const leftovers: Leftover[] = [];
  function* list(kind: string, words: readonly string[]): Calls<readonly string[]> {
    const output = yield [...engine, ...words];
    if (output === null)
      leftovers.push({
        what: `The drill could not list its ${kind}s. Check with`,
        command: [...engine, ...words],
      });
    return splitOutput(output ?? '');
  }
  function* remove(kind: string, words: readonly string[], names: readonly string[]): Calls<void> {
    const command = [...engine, ...words, ...names];
    if (names.length > 0 && (yield command) === null)
      leftovers.push({ what: `The drill could not remove its ${kind}s. Remove them with`, command });
  }

  const containers = yield* list('container', ['ps', '--all', '--quiet', ...filter]);
  // Here, --volumes means only the anonymous volumes of these containers.
  yield* remove('container', ['rm', '--force', '--volumes'], containers);
  if (label !== COMPOSE_LABEL) return leftovers;
  // `down` also removes what only Compose knows of, such as a pod. Some implementations go by name, not by label.
  const isDownSafe =
    fixed === null ? compose?.isDockerPlugin : fixed.containers.length + fixed.networks.length === 0;
  if (compose !== null && isDownSafe === true) yield [...compose.in(project), 'down', '--timeout', '1'];
  for (const kind of ['network', 'volume']) {
    const names = yield* list(kind, [kind, 'ls', '--format', '{{.Name}}', ...filter]);
    yield* remove(
      kind,
      [kind, 'rm'],
      names.filter((name) => name.includes(project)),
    );
    for (const name of names.filter((each) => !each.includes(project)))
      leftovers.push({
        what: `The drill kept ${kind} "${name}", which other projects may share. If none does, remove it with`,
        command: [...engine, kind, 'rm', name],
      });
  }
  return leftovers;
}
