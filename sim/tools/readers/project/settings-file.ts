/** Reads the settings of a cluster from its files, whichever format they have. */
import path from 'node:path';
import { Part } from '../../../inputs/manifests/part.ts';
import { isCompose } from '../../../inputs/cluster-file.ts';
import { createOrigin, locateOffset } from '../../../scenario/text/document.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { readTemplate } from './templates.ts';
import { readAdvancedConfig } from '../cluster/advanced-config.ts';
import { redactSetting } from '../cluster/allowed-settings.ts';
import { readCompose } from './compose/compose-file.ts';
import { readConf, type ConfSetting } from '../cluster/conf-file.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { isManifest, readKubernetes, type KubernetesCluster } from '../cluster/kubernetes-files.ts';
import {
  type VersionNumber,
  parseImageVersion,
  formatVersion,
  parseOldRelease,
} from '../cluster/broker-version.ts';
import { isNodeSetting, type YamlSettings } from '../cluster/yaml-settings.ts';
import { applyEnvFile, applyEnvironment } from '../cluster/node-environment.ts';
import { noteIgnoredFile, OLD_FORMAT_WINS } from '../cluster/unread-settings.ts';
import { runQuotingKeysOnly } from './redacted-errors.ts';
import { compareReleases } from '../../../catalog/versions/versions.ts';
import { CONF_FILE, lacks } from '../../../catalog/versions/old-releases/additions.ts';

export interface SettingsFile extends Pick<YamlSettings, 'definitions' | 'separate' | 'memoryBytes'> {
  readonly conf: readonly ConfSetting[];
  /** Settings from Erlang terms. They override those of `rabbitmq.conf`. */
  readonly advanced: readonly ConfSetting[];
  /** Version of the brokers, the oldest if they differ; null if the file does not give it. */
  readonly version: VersionNumber | null;
  /** Their patch release, if it is an old one. */
  readonly release?: string | undefined;
}

const enabledPlugins = /^\s*\[\s*([a-z]\w*(?:\s*,\s*[a-z]\w*)*)\s*\]\s*\.\s*$/;

export interface SettingsFiles {
  readonly settings: readonly SettingsFile[];
  /** The cluster in all files for Kubernetes together; null if there are none. */
  readonly kubernetes: KubernetesCluster | null;
}

/**
 * Reads all files of a cluster. Files for Kubernetes are read together, and before the others: a `rabbitmq.conf` counts
 * more than the defaults of a chart.
 */
export function readSettingsFiles(files: readonly TextFile[], wantedSet?: string): SettingsFiles {
  files.forEach(refuseTemplate);
  const manifests = files.filter(({ text }) => isForKubernetes(text));
  const others = files.filter((each) => !manifests.includes(each));
  const kubernetes =
    manifests.length === 0 ? null : runQuotingKeysOnly(() => readKubernetes(manifests, wantedSet));
  return {
    settings: [
      ...(kubernetes === null ? [] : [toSettingsFile(kubernetes)]),
      ...others.map((each) => readSettingsFile(each, others)),
    ],
    kubernetes,
  };
}

/** `all` are the files that the node has, because one of them may take the place of this one. */
export function readSettingsFile({ file, text }: TextFile, all: readonly TextFile[] = []): SettingsFile {
  const oldFormat = path.join(path.dirname(file), 'rabbitmq.config');
  const isUsual = ['rabbitmq.conf', 'advanced.config'].includes(path.basename(file));
  if (isUsual && all.some((each) => path.normalize(each.file) === oldFormat))
    return toSettingsFile({ conf: [noteIgnoredFile(path.basename(file), OLD_FORMAT_WINS)] });
  return toSettingsFile(runQuotingKeysOnly(() => parseSettings(file, text)));
}

/** Withholds the values that may be secrets, and works out the version. */
export function toSettingsFile({
  conf = [],
  advanced = [],
  image = '',
  definitions,
  separate,
  memoryBytes,
}: YamlSettings): SettingsFile {
  const images = [image, ...conf.map((setting) => setting.image ?? '')];
  const versions = images.flatMap((each) => parseImageVersion(each) ?? []);
  return {
    conf: conf.map(redactSetting),
    advanced: advanced.map(redactSetting),
    version: versions.length === 0 ? null : Math.min(...versions),
    release: images.flatMap((each) => parseOldRelease(each) ?? []).toSorted(compareReleases)[0],
    definitions,
    separate,
    memoryBytes,
  };
}

function parseSettings(file: string, text: string): YamlSettings {
  const plugins = enabledPlugins.exec(text)?.[1];
  if (plugins !== undefined) {
    const value = plugins.split(',').map((name) => name.trim());
    const remark = `enabled_plugins: ${value.join(', ')}`;
    const place = locateOffset(createOrigin(file, text), text.indexOf('['));
    return { conf: [{ key: 'enabled_plugins', value: value.join(','), remark, place }] };
  }
  if (/^[%[]/.test(text.trimStart())) return { advanced: readAdvancedConfig(file, text) };
  if (file.endsWith('-env.conf'))
    return applyEnvironment(
      { conf: readConf(file, text), advanced: [] },
      applyEnvFile(new Map(), Part.fromFile(file, text)),
    );
  if (!isYaml(text)) return { conf: readConf(file, text) };
  return isForKubernetes(text) ? readKubernetes([{ file, text }]) : readCompose(file, text);
}

/** The reader of manifests reports Helm templates itself. */
function refuseTemplate(source: TextFile): void {
  const template = /\.ya?ml$|^-$/.test(source.file) ? null : readTemplate(source);
  if (template === null || template.isHelm === true) return;
  const { what, command, line } = template;
  const place = { file: source.file, line, column: 1, excerpt: '' };
  throw new ScenarioError([
    {
      kind: 'syntax',
      ...place,
      message: `this is ${what}: pass the rendered file`,
      hint: command ?? 'on a node of the cluster: rabbitmqctl export_definitions definitions.json',
    },
  ]);
}

/** True for manifests and for values of a chart, which are read together with each other. */
function isForKubernetes(text: string): boolean {
  return isYaml(text) && (isManifest(text) || !isCompose(text));
}

/**
 * True if the first non-comment line is YAML or JSON. In `rabbitmq.conf`, that line has a key and `=`. The output of
 * `helm get values` starts with a heading.
 */
export function isYaml(text: string): boolean {
  return /^(?:---|```|\{|-\s|[A-Z-]+ VALUES:|["']?[\w.-]+["']?\s*:(?:\s|$))/.test(
    text.replace(/^(?:\s*(?:#[^\n]*)?\n)*/, '').trimStart(),
  );
}

/** The lines of `rabbitmq.conf`, if the brokers are too old to read that file. */
export function listUnreadSettings(files: readonly SettingsFile[]): readonly ConfSetting[] {
  const version = files.find((each) => each.version !== null)?.version ?? null;
  if (version === null || !lacks(formatVersion(version), CONF_FILE)) return [];
  return files
    .flatMap(({ conf }) => conf)
    .filter(({ isConfLine, place }) => isConfLine && !place?.file.endsWith('-env.conf'));
}

/** Merges the settings of all files. If two have the same key, the later one counts. */
export function joinSettings(files: readonly SettingsFile[]): readonly ConfSetting[] {
  const settings = new Map<string, ConfSetting>();
  // An unread list of peers still shows which nodes are meant.
  const unread = new Set(listUnreadSettings(files).filter((setting) => !isNodeSetting(setting)));
  for (const setting of files.flatMap(({ conf }) => conf))
    if (!unread.has(setting)) settings.set(setting.key, setting);
  const terms = files.flatMap(({ advanced }) => advanced);
  // An Erlang term gives a limit or a list of nodes as a whole, and replaces the keys of `rabbitmq.conf` for its parts.
  const replaced = terms.flatMap(({ key }) => /^.*\.(?=(?:relative|absolute|\d+)$)/.exec(key) ?? []);
  for (const key of settings.keys())
    if (replaced.some((whole) => key.startsWith(whole))) settings.delete(key);
  for (const setting of terms) settings.set(setting.key, setting);
  return [...settings.values()];
}
