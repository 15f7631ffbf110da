/** Finds what may change a deployment's behaviour, although no reader takes it in. */
import path from 'node:path';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { findPluginsInName, MESSAGE_PLUGINS } from '../../../catalog/versions/plugins.ts';
import { isNodeSetting } from '../cluster/yaml-settings.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { type FoundCluster, isFixture } from './assemble.ts';
import type { UnreadPart } from './project.ts';
import { isInside, type ProjectFiles, toLocation } from './project-files.ts';
import { findLineNumber } from './provisioning/certain-text.ts';
import { selectProvisioningFiles } from './provisioning/provisioning.ts';
import { joinSettings } from './settings-file.ts';
import { readScriptedPolicies } from './provisioning/policy-commands.ts';
import { findLateJoin } from './late-join.ts';
import { findSecondLevel } from '../../../inputs/manifests/recognise-values.ts';
import { findChartFolder } from './choose-deployment.ts';
import type { Wrappers } from './wrappers/wrappers.ts';

const HELM_SET = String.raw`\bhelm +(?:install|upgrade)\b(?=(?:.|\\\r?\n){0,999}?rabbit)(?:.|\\\r?\n){0,999}?--set`;

/** Only fixed words are captured, because the rest of a command may hold a password. */
const SIGNS: readonly (readonly [UnreadPart['kind'], RegExp, describe: (word: string) => string])[] = [
  [
    'command',
    /\b(set_(?:operator_)?policy|set_parameter|import_definitions)\b/g,
    (word) => `the ${word} command`,
  ],
  [
    'command',
    /\brabbitmqadmin\b.{0,300}?\b(declare|import)\b/g,
    (word) => `the rabbitmqadmin ${word} command`,
  ],
  [
    'command',
    /\bX?(?:PUT|POST)\b(?:.|\\\r?\n){0,300}?(\/api\/(?:policies|queues|definitions|parameters))/g,
    (word) => `the request to ${word}`,
  ],
  [
    'proxy',
    /^[ \t]*server\b.{0,200}:567[12]\b|\b(?:image|build|context):.{0,100}haproxy/gm,
    () => 'the proxy',
  ],
  ['helm_option', new RegExp(HELM_SET, 'gi'), () => 'the values of helm --set'],
  [
    'replica_count',
    new RegExp(String.raw`${HELM_SET}\S*\s*\S*\breplica(?:s|Count)=`, 'gi'),
    () => 'the replica count of helm --set',
  ],
  [
    'computed_value',
    new RegExp(String.raw`${HELM_SET}\S*\s*\S*\bpersistence\.enabled=`, 'gi'),
    () => 'the storage of helm --set',
  ],
  [
    'enabled_plugin',
    new RegExp(`\\b(${MESSAGE_PLUGINS.join('|')})\\b`, 'g'),
    (word) => `the use of the plugin ${word}`,
  ],
  [
    'enabled_plugin',
    /\brabbitmq_(?:web_)?(mqtt|stomp)\b/g,
    (word) => `the clients of the plugin rabbitmq_${word}`,
  ],
];

const README = /\breadme\.md$/i;

/** `loose` are the configuration and definitions that no deployment uses. */
export function assignUnreadParts(
  clusters: readonly FoundCluster[],
  loose: readonly FoundCluster[],
  sources: readonly TextFile[],
  files: ProjectFiles,
  wrappers: Wrappers,
): readonly FoundCluster[] {
  const signs = selectProvisioningFiles(sources, files)
    .map(blankSchemas)
    .map((each) => wrappers.omitCommands(each))
    .flatMap(findSigns);
  const documented = sources
    .filter(({ file }) => README.test(file) && !isFixture(file, files))
    .flatMap(findDocumentedPolicies);
  const spare = loose.filter(({ entry }) => !files.isNamed(entry)).flatMap(describeUnmounted);
  const isBeside = (file: string, { entry }: FoundCluster): boolean =>
    isInside(path.resolve(file), path.resolve(entry, '..'));
  const deployed = clusters.filter(({ platform }) => platform !== 'files' && platform !== 'provisioned');
  const concerns = (cluster: FoundCluster, file: string): boolean => {
    if (cluster.files.includes(file)) return true;
    if (deployed.some((other) => other.files.includes(file))) return false;
    const around = deployed.filter((other) => isBeside(file, other));
    if (!isBeside(file, cluster)) return around.length === 0;
    // A file in the folder of one deployment is not about another one further up.
    return !around.some((other) => isBeside(other.entry, cluster) && !isBeside(cluster.entry, other));
  };
  return clusters.map((cluster) => {
    if (cluster.platform === 'provisioned') return cluster;
    const candidates = deployed.includes(cluster) ? [...signs, ...spare] : signs;
    const isOwn = ({ kind, location }: UnreadPart): boolean =>
      concerns(cluster, location.file) &&
      (cluster.platform === 'kubernetes' ||
        !['helm_option', 'replica_count', 'computed_value'].includes(kind));
    const rival = findRivalValues(cluster, files);
    const parts = [
      ...(cluster.unreadParts ?? []),
      ...candidates.filter(isOwn),
      ...findImagePlugins(cluster),
      ...(rival ? [rival.part] : []),
    ];
    const scaling = parts.find((part) => part.kind === 'replica_count' && signs.includes(part));
    // Beside a script or definitions, a command in a README is more likely an example than a step of the setup.
    if (cluster.definitions === null && !parts.some(({ kind }) => kind === 'command'))
      parts.push(...documented.filter(isOwn));
    return {
      ...cluster,
      ...(rival?.clusterHint !== undefined && { clusterHint: rival.clusterHint }),
      ...(scaling && { clusterHint: `A helm command in ${scaling.location.file} sets the replica count.` }),
      lateJoin: findLateJoin(
        joinSettings(cluster.settings),
        sources.filter(({ file }) => concerns(cluster, file)),
      ),
      unreadParts: [...groupBy(parts, ({ what }) => what).values()].map(mergeParts),
    };
  });
}

/** A CustomResourceDefinition only describes what could be set. Line numbers stay. */
export function blankSchemas({ file, text }: TextFile): TextFile {
  const documents = text
    .split(/^(?=---)/m)
    .map((each) =>
      /^kind: *["']?CustomResourceDefinition\b/m.test(each) ? each.replaceAll(/.+/g, '') : each,
    );
  return { file, text: documents.join('') };
}

/** The level of a values file that was not read, if no chart says which of two it takes. */
function findRivalValues(
  { kubernetes, entry, wrappers }: FoundCluster,
  files: ProjectFiles,
): { readonly part: UnreadPart; readonly clusterHint?: string } | null {
  const set = kubernetes?.set;
  const document =
    set && wrappers === undefined && findChartFolder(entry) === undefined
      ? files.documentsIfValid(entry)?.[0]
      : undefined;
  const nested = document && findSecondLevel(document);
  if (!set || !nested) return null;
  const [key, values] = nested;
  const [rival, where] =
    set.parentKey === undefined ? [values, `under "${key}"`] : [document, 'at the top level'];
  const agrees = (Number(rival.textAt('replicaCount')) || 1) === set.replicas;
  return {
    part: { kind: 'helm_values', what: `the chart values ${where}`, location: toLocation(rival.place) },
    ...(!agrees && {
      clusterHint: `${entry} has chart values both at its top level and under "${key}", and a chart reads only one of the two.`,
    }),
  };
}

/** Scripts that set different policies may be alternatives, so none of them counts. */
function mergeParts(parts: readonly UnreadPart[]): UnreadPart {
  const variants = new Set(
    parts.map(({ policies }) => JSON.stringify(policies?.map(({ fields }) => fields))),
  );
  return variants.size === 1 ? parts[0]! : { ...parts[0]!, policies: undefined };
}

function findSigns({ file, text }: TextFile): readonly UnreadPart[] {
  return SIGNS.flatMap(([kind, pattern, describe]) =>
    [...groupBy([...text.matchAll(pattern)], ([, word = '']) => word)].map(([word, [first]]) => ({
      kind,
      what: describe(word),
      location: { file, line: findLineNumber(text, first!.index) },
      ...(word === 'set_policy' && { policies: readScriptedPolicies({ file, text }) }),
    })),
  );
}

function findDocumentedPolicies({ file, text }: TextFile): readonly UnreadPart[] {
  if (!text.includes('set_policy')) return [];
  const uncommented = text.replaceAll(/^[ \t]*#.*/gm, '');
  return findSigns({ file, text: uncommented }).filter(({ policies }) => policies !== undefined);
}

function describeUnmounted({ files, settings }: FoundCluster): readonly UnreadPart[] {
  const nodes = joinSettings(settings).filter(isNodeSetting);
  return files.map((file) => ({
    kind: 'unmounted_file',
    what: /\.json$/i.test(file) ? 'the unmounted definitions' : 'the unmounted configuration',
    location: { file, line: 1 },
    listsNodes: nodes.some(({ place }) => place?.file === file),
  }));
}

function findImagePlugins({ brokers }: FoundCluster): readonly UnreadPart[] {
  return brokers
    .flatMap(({ image }) => image ?? [])
    .flatMap(({ name, location }) =>
      findPluginsInName(path.posix.basename(name)).map((plugin): UnreadPart => ({
        kind: 'plugin',
        what: `the image's plugin ${plugin}`,
        location,
      })),
    );
}

/** With one of these parts, a deployment counts as not read in full, because a decisive setting is unknown. */
export const DECISIVE_PARTS: readonly UnreadPart['kind'][] = ['replica_count', 'computed_value'];
