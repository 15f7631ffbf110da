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
import type { Variable } from '../kubernetes/manifests/variables.ts';
import type { ProjectGap } from './project.ts';
import { toLocation, type ProjectFiles } from './project-files.ts';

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
  readonly variables: ReadonlyMap<string, Variable>;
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
const mainConf = new RegExp(`^${confFolder}/(?:rabbitmq|custom)\\.conf$`);
const furtherConf = new RegExp(`^${confFolder}/conf\\.d/[^/]+\\.conf$`);
const erlangConf = new RegExp(`^${confFolder}/(?:rabbitmq|advanced)\\.config$`);
const confOrFolder = new RegExp(`^${confFolder}(?:/conf\\.d)?$|\\.conf(?:ig)?$|\\.json$`);

export const importKeys = ['load_definitions', 'definitions.local.path', 'management.load_definitions'];

export function readConfiguration(
  { mounts, variables }: BrokerContainer,
  files: ProjectFiles,
): Configuration {
  const gaps: ProjectGap[] = mounts
    .filter(({ source, target }) => source === null && confOrFolder.test(target))
    .map(({ target, location }) => ({ what: `the source of ${target}`, location }));
  const paths = mapContainerPaths(mounts, files);
  const used = new Set<string>();
  const readContent = (target: string): Part | null => {
    const source = paths.get(target)!;
    if (typeof source !== 'string') return source;
    used.add(source);
    files.claim(source);
    const text = files.text(source);
    return text === null ? null : Part.fromFile(source, text);
  };
  const matching = (pattern: RegExp, variable = ''): readonly string[] => {
    const moved = variables.get(variable)?.value;
    const isMoved = (target: string): boolean =>
      [moved, `${moved}.conf`, `${moved}.config`].includes(target) || path.posix.dirname(target) === moved;
    return [...paths.keys()].filter((target) => (moved ? isMoved(target) : pattern.test(target))).toSorted();
  };
  const read = <T>(targets: readonly string[], reader: (content: Part) => readonly T[]): readonly T[] =>
    targets.flatMap((target) => {
      const content = readContent(target);
      const result = content && files.attempt(() => reader(content));
      const location = content === null ? mounts[0]!.location : toLocation(content.place);
      if (result === null) gaps.push({ what: `the contents of ${target}`, location });
      return result ?? [];
    });
  const main = matching(mainConf, 'RABBITMQ_CONFIG_FILE');
  const isTerms = (target: string): boolean => target.endsWith('.config');
  const conf = read(
    [
      ...main.filter((each) => !isTerms(each)),
      ...matching(furtherConf, 'RABBITMQ_CONFIG_FILES').filter((each) => each.endsWith('.conf')),
    ],
    (content) => readEmbedded(content, readConf),
  );
  const advanced = [
    ...read([...main.filter(isTerms), ...matching(erlangConf, 'RABBITMQ_ADVANCED_CONFIG_FILE')], (content) =>
      readEmbedded(content, readAdvancedConfig),
    ),
    ...readVariableSettings(variables),
  ];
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
  const [nodeName = null] = read(
    matching(/\/rabbitmq-env\.conf$/),
    ({ text }) => /^\s*(?:export\s+)?(?:RABBITMQ_)?NODENAME=["']?([^\s"']+)/m.exec(text)?.slice(1) ?? [],
  );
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

/** Variables of Bitnami's image that stand for a setting. */
const bitnamiSettings = new Map([
  ['RABBITMQ_CLUSTER_PARTITION_HANDLING', 'cluster_partition_handling'],
  ['RABBITMQ_DISK_FREE_ABSOLUTE_LIMIT', 'disk_free_limit.absolute'],
  ['RABBITMQ_DISK_FREE_RELATIVE_LIMIT', 'disk_free_limit.relative'],
]);

/** Settings on the command line of the Erlang VM, such as `-rabbit consumer_timeout 60000`. */
export function readVariableSettings(variables: BrokerContainer['variables']): readonly ConfSetting[] {
  const isBitnami = variables.has('BITNAMI_APP_NAME');
  return [...variables].flatMap(([name, { value, place }]): readonly ConfSetting[] => {
    const key = isBitnami ? bitnamiSettings.get(name) : undefined;
    if (key !== undefined && value) return [{ key, value, place }];
    if (isBitnami && name === 'RABBITMQ_LOAD_DEFINITIONS' && /^(?:yes|true)$/.test(value ?? ''))
      return [
        {
          key: 'load_definitions',
          value: variables.get('RABBITMQ_DEFINITIONS_FILE')?.value ?? '/app/load_definition.json',
          place,
        },
      ];
    if (name === 'RABBITMQ_DISTRIBUTION_BUFFER_SIZE') return [noteDistributionSetting(name)];
    if (!/^RABBITMQ_SERVER_\w*ARGS$/.test(name)) return [];
    const leftOut = (value?.match(UNMODELLED_DISTRIBUTION_FLAG) ?? []).map(noteDistributionSetting);
    const read = [...(value ?? '').matchAll(/-(rabbit\w*|kernel) +(\w+) +(\S+)/g)].flatMap(
      ([, application, setting, term]) => {
        if (setting === 'load_definitions')
          return [
            {
              key: application === 'rabbit' ? setting : `management.${setting}`,
              value: term!.replaceAll(/["'\\]/g, ''),
              place,
            },
          ];
        if (!/^(?:\d+(?:\.\d+)?|[a-z]\w*)$/.test(term!)) return [];
        return readAdvancedConfig(place.file, `[{${application}, [{'${setting}', ${term}}]}].`)
          .filter(({ remark }) => remark === undefined)
          .map((each) => ({ ...each, place }));
      },
    );
    return [...read, ...leftOut];
  });
}

/** Flags of the Erlang VM that change when nodes declare a peer down, or how much they buffer for each other. */
const UNMODELLED_DISTRIBUTION_FLAG =
  /\+zdbbl\b|-proto_dist\b|-kernel +(?:net_(?!ticktime\b)\w+|dist_\w+|inet_dist_\w+_options|prevent_overlapping_partitions)/g;

function noteDistributionSetting(name: string): ConfSetting {
  return {
    key: name,
    value: '',
    remark: `${name}: the run assumes the default of this distribution setting`,
  };
}
