/** The configuration that a broker finds in its container: mounted or copied files, and environment variables. */
import path from 'node:path';
import { Part } from '../../../inputs/manifests/part.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { readAdvancedConfig } from '../cluster/advanced-config.ts';
import { readConf, type ConfSetting } from '../cluster/conf-file.ts';
import {
  type DefinitionsSource,
  readEmbeddedDefinitions,
  looksLikeDefinitions,
  readRows,
} from '../cluster/definition-sources.ts';
import { readEmbedded } from '../cluster/yaml-settings.ts';
import { applyEnvFile, applyEnvironment, type NodeVariables } from '../cluster/node-environment.ts';
import { noteIgnoredFile } from '../cluster/unread-settings.ts';
import { ContainerFiles, LOCATION_VARIABLES } from './container-files.ts';
import type { BrokerImage } from './project.ts';
import type { ProjectGap } from '../cluster/gap.ts';
import { toLocation, type ProjectFiles } from './project-files.ts';
import { readBitnamiVariables } from '../cluster/bitnami-variables.ts';

export interface Mount {
  /** The absolute path in the container. */
  readonly target: string;
  /** A file or folder of the project, or inline content; null if it is not available. */
  readonly source: string | Part | null;
  readonly location: FindingLocation;
}

export interface BrokerContainer {
  /** Later mounts hide earlier ones. */
  readonly mounts: readonly Mount[];
  readonly variables: NodeVariables;
}

export interface Configuration {
  readonly conf: readonly ConfSetting[];
  readonly advanced: readonly ConfSetting[];
  readonly definitions: readonly DefinitionsSource[];
  /** The node name in `rabbitmq-env.conf`; null if there is none. */
  readonly nodeName: string | null;
  readonly gaps: readonly ProjectGap[];
  readonly files: readonly string[];
}

const confFolder = String.raw`(?:/etc/rabbitmq|/bitnami/rabbitmq/conf|/opt/bitnami/rabbitmq/etc/rabbitmq)`;
const confOrFolder = new RegExp(`^${confFolder}(?:/conf\\.d)?$|\\.conf(?:ig)?$`);
const OVERRIDING = { mayOverride: true } as const;

export const importKeys = ['load_definitions', 'definitions.local.path', 'management.load_definitions'];

export function readConfiguration(
  { mounts, variables: given }: BrokerContainer,
  flavour: BrokerImage['flavour'],
  files: ProjectFiles,
): Configuration {
  const gaps: ProjectGap[] = [];
  const paths = mapContainerPaths(mounts, files);
  const inContainer = new ContainerFiles([...paths.keys()], flavour);
  const used = new Set<string>();
  const readContent = (target: string): Part | null => {
    const source = paths.get(target)!;
    if (typeof source !== 'string') return source;
    used.add(source);
    files.claim(source);
    const text = files.text(source);
    return text === null ? null : Part.fromFile(source, text);
  };
  const read = <T>(
    targets: readonly (string | null)[],
    reader: (content: Part) => readonly T[],
  ): readonly T[] =>
    targets.flatMap((target) => {
      if (target === null) return [];
      const content = readContent(target);
      const result = content && files.attempt(() => reader(content));
      const location = content === null ? mounts[0]!.location : toLocation(content.place);
      if (result === null)
        gaps.push({
          what: `the contents of ${target}`,
          location,
          ...(!target.endsWith('.json') && OVERRIDING),
        });
      return result ?? [];
    });
  // An `include` line stays if it finds nothing, because the image may have the files.
  const included = new Set<string>();
  const readWithIncludes = (target: string): readonly ConfSetting[] =>
    read([target], (content) => readEmbedded(content, readConf)).flatMap((setting) => {
      if (setting.isInclude !== true) return setting;
      const found = inContainer.match(path.posix.resolve(path.posix.dirname(target), setting.value));
      if (found.length === 0 || included.has(`${target} ${setting.key}`)) return setting;
      included.add(`${target} ${setting.key}`);
      return found.flatMap(readWithIncludes);
    });
  const [envFile = null] = read([inContainer.findEnvFile(given)], (content) => [content]);
  const environment = applyEnvFile(given, envFile);
  const { variables } = environment;
  gaps.unshift(...listGaps(mounts, variables));
  const { main, further, terms, ignored } = inContainer.choose(variables);
  for (const target of ignored.keys()) readContent(target);
  const written = flavour === 'bitnami' ? readBitnamiVariables(variables) : [];
  const ofFiles = {
    conf: [
      ...(main === null ? written : readWithIncludes(main)),
      ...further.flatMap(readWithIncludes),
      ...[...ignored].map(([target, reason]) => noteIgnoredFile(target, reason)),
    ],
    advanced: read([terms], (content) => readEmbedded(content, readAdvancedConfig)),
  };
  const { conf, advanced } = applyEnvironment(ofFiles, environment);
  const imported = [...conf, ...advanced]
    .findLast(({ key }) => importKeys.includes(key))
    ?.value.replaceAll('"', '');
  const exports = [...paths.keys()].filter((target) =>
    imported === undefined
      ? /(?:^\/etc\/rabbitmq\/|def)[^/]*\.json$/.test(target)
      : target === imported || path.posix.dirname(target) === imported.replace(/\/$/, ''),
  );
  const earlierGaps = gaps.length;
  const definitions = read(exports, (content) => {
    const source = readEmbeddedDefinitions(content);
    const isExport = imported !== undefined || looksLikeDefinitions(content.text);
    return isExport && readRows(source).length > 0 ? [source] : [];
  });
  for (const gap of imported === undefined ? [] : gaps.splice(earlierGaps)) {
    const error = files.unread.find(
      ({ location, isInvalidJson }) => location.file === gap.location.file && isInvalidJson === true,
    );
    gaps.push(error === undefined ? gap : { ...gap, syntaxError: error.location });
  }
  const nodeName =
    /^\s*(?:export\s+)?(?:RABBITMQ_)?NODENAME=["']?([^\s"']+)/m.exec(envFile?.text ?? '')?.[1] ?? null;
  return { conf, advanced, definitions, nodeName, gaps, files: [...used] };
}

/** RabbitMQ's configuration is at most this far below a mounted folder: `/etc/rabbitmq/conf.d/10.conf`. */
const levelsMax = 2;

/** The files in the container, by their paths there. */
function mapContainerPaths(
  mounts: readonly Mount[],
  files: ProjectFiles,
): ReadonlyMap<string, string | Part> {
  const paths = new Map<string, string | Part>();
  const add = (target: string, source: string | Part, level: number): void => {
    const entries = typeof source === 'string' ? files.entries(source) : null;
    if (entries === null) paths.set(target, source);
    else if (level < levelsMax)
      for (const entry of entries) add(path.posix.join(target, path.basename(entry)), entry, level + 1);
  };
  for (const { target, source } of mounts)
    if (source === null) paths.delete(target);
    else add(target, source, 0);
  return paths;
}

/** The mounts without a source that may hold settings or definitions, and the locations without a value. */
function listGaps(mounts: readonly Mount[], variables: NodeVariables): ProjectGap[] {
  const locations = LOCATION_VARIABLES.flatMap((name) => variables.get(name)?.value || []);
  const holdsSettings = (target: string): boolean =>
    confOrFolder.test(target) || locations.some((each) => `${each}/`.startsWith(`${target}/`));
  return [
    ...mounts
      .filter(({ source, target }) => source === null && (holdsSettings(target) || target.endsWith('.json')))
      .map(({ target, location }) => ({
        what: `the source of ${target}`,
        location,
        ...(!target.endsWith('.json') && OVERRIDING),
      })),
    ...LOCATION_VARIABLES.filter((name) => variables.get(name)?.value === null).map((name) => ({
      what: `the value of ${name}`,
      location: toLocation(variables.get(name)!.place),
      ...OVERRIDING,
    })),
  ];
}
