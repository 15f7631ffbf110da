/** Reads Dockerfiles, configuration and definitions that no Compose file or manifest uses. */
import path from 'node:path';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { joinDefinitions, looksLikeDefinitions, readRows } from '../cluster/definition-sources.ts';
import { isYaml, joinSettings, readSettingsFile, toSettingsFile } from './settings-file.ts';
import { isNodeSetting } from '../cluster/yaml-settings.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { type FoundCluster, createLooseCluster } from './assemble.ts';
import { listVariablePlaces } from './broker.ts';
import { readConfiguration } from './container.ts';
import { isDockerfile, readDockerfile } from './dockerfile.ts';
import { parseBrokerImage } from './image.ts';
import type { ProjectFiles } from './project-files.ts';
import { classifySetting } from '../../../scenario/queries/classify-setting.ts';

export function findDockerfileClusters(files: ProjectFiles): readonly FoundCluster[] {
  return files.unclaimed
    .filter(({ file }) => isDockerfile(file))
    .flatMap((dockerfile) => {
      const { file } = dockerfile;
      const built = readDockerfile(
        dockerfile,
        { context: path.dirname(file), args: new Map(), target: '' },
        files,
      );
      const image = built && parseBrokerImage(built.base, built.location);
      if (built === null || image === null || image.flavour === 'other') return [];
      const {
        conf,
        advanced,
        definitions,
        gaps,
        files: read,
      } = readConfiguration(built, image.flavour, files);
      const name = nameAfterFolder(file);
      const { location, hasOwnStart } = built;
      const variables = listVariablePlaces(built.variables);
      return {
        ...createLooseCluster(name, location, [file, ...read]),
        brokers: [
          {
            name,
            location,
            image,
            variables,
            hasOwnStart,
            storage: null,
            hasStableName: null,
            guestPort: null,
          },
        ],
        gaps,
        settings: [toSettingsFile({ conf, advanced, image: built.base })],
        definitions: files.attempt(() => joinDefinitions(definitions)),
      };
    });
}

export function isDefinitionsFile({ file, text }: TextFile): boolean {
  const hasRows = /"(?:rabbit(?:mq)?_version|vhosts?|destination_type|auto_delete)"\s*:/.test(text);
  return (
    !/\.ya?ml$/.test(file) &&
    looksLikeDefinitions(text) &&
    hasRows &&
    !/^ {0,4}"(?:nodes|kind)"\s*:/m.test(text)
  );
}

export function isSettingsFile({ file, text }: TextFile): boolean {
  const name = path.basename(file);
  if (/^(?:rabbitmq|advanced)\.config$/.test(name)) return /\{\s*(?:rabbit\w*|kernel)\s*,/.test(text);
  const hasSetting =
    /^\s*(?:cluster_(?:formation\.|partition_handling|name)|listeners\.(?:tcp|ssl)|loopback_users|default_(?:user|vhost)|management\.|net_ticktime|vm_memory_|disk_free_limit|load_definitions|log\.console)[\w.]*\s*=/m.test(
      text,
    );
  return name === 'rabbitmq.conf' || (name.endsWith('.conf') && hasSetting);
}

/** What a file is called says nothing once the user has named it. YAML is left to the readers of deployments. */
function isNamedSettings(source: TextFile, files: ProjectFiles): boolean {
  const { file, text } = source;
  if (!files.isNamed(file) || isYaml(text)) return false;
  if (files.context.conf?.some((each) => path.normalize(each) === file)) return true;
  const key = /^\s*([\w.]+)[ \t]*=/.exec(text.replaceAll(/^[ \t]*#.*/gm, ''))?.[1];
  return key === undefined
    ? /^(?:\s|%.*\n)*\[(?:\s|%.*\n)*(?:\{\s*)?(?:rabbit|kernel)/.test(text)
    : classifySetting(key).kind !== 'unknown';
}

/** The files of one folder form a cluster, and so do all that the user named. */
export function findLooseClusters(files: ProjectFiles): readonly FoundCluster[] {
  const hasSettings = (each: TextFile): boolean => isSettingsFile(each) || isNamedSettings(each, files);
  const loose = files.unclaimed.filter(
    (each) =>
      ((/\.json$/i.test(each.file) || files.isNamed(each.file)) && isDefinitionsFile(each)) ||
      hasSettings(each),
  );
  const findFolder = ({ file }: TextFile): string =>
    files.isNamed(file) ? '' : path.dirname(file).replace(/[\\/]conf\.d$/, '');
  const clusters = [...groupBy(loose, findFolder).values()].flatMap((group) => {
    const exports = group.filter(
      (each) => isDefinitionsFile(each) && files.attempt(() => readRows(each)) !== null,
    );
    const isFurther = ({ file }: TextFile): boolean => path.basename(path.dirname(file)) === 'conf.d';
    const settings = group
      .filter(hasSettings)
      .toSorted((a, b) => Number(isFurther(a)) - Number(isFurther(b)))
      .flatMap((each, _, all) => files.attempt(() => readSettingsFile(each, all)) ?? []);
    const read = group
      .map(({ file }) => file)
      .filter((file) => !files.unread.some(({ location }) => location.file === file));
    for (const file of read) files.claim(file);
    if (read[0] === undefined) return [];
    const cluster = createLooseCluster(nameAfterFolder(read[0]), { file: read[0], line: 1 }, read);
    return { ...cluster, settings, definitions: joinDefinitions(exports) };
  });
  // Each node may have a folder of its own. Those with the same members and settings are one cluster.
  return [...groupBy(clusters, (cluster) => describeMembers(cluster) ?? cluster).values()].map((same) => ({
    ...same[0]!,
    files: same.flatMap((each) => each.files),
  }));
}

/** Null unless the settings list the nodes. */
function describeMembers({ settings, definitions }: FoundCluster): string | null {
  const all = joinSettings(settings);
  const entries = all.map(({ key, value }) => `${key} ${value}`).toSorted();
  return all.some(isNodeSetting) ? JSON.stringify([entries, definitions?.text]) : null;
}

function nameAfterFolder(file: string): string {
  const name = path.basename(path.dirname(file));
  return /rabbit|mq|broker/i.test(name) ? name : 'rabbitmq';
}
