/**
 * Reads the settings of RabbitMQ from files for Kubernetes: a `RabbitmqCluster`, with the settings that the cluster
 * operator adds, ConfigMaps and Secrets with files of RabbitMQ, or the values of a Helm chart.
 */
import {
  readClusterFiles,
  type KubernetesFiles,
  type TextFile,
} from '../kubernetes/manifests/cluster-files.ts';
import type { ChartValues } from '../kubernetes/manifests/chart-values.ts';
import { findResource, findUnmatchedBudgets } from '../kubernetes/manifests/related-resources.ts';
import {
  listEmbeddedFiles,
  type EmbeddedFile,
  listFiles,
  listMountedHolders,
} from '../kubernetes/manifests/embedded-files.ts';
import { findBrokerContainer } from '../kubernetes/manifests/pod-spec.ts';
import {
  type DefinitionsSource,
  readEmbeddedDefinitions,
  joinDefinitions,
  looksLikeDefinitions,
} from './definition-sources.ts';
import { readClusterName, readTopologyRows } from './topology-objects.ts';
import type { FoundSet } from '../kubernetes/manifests/found-set.ts';
import { listUnknownClusterFields } from '../kubernetes/manifests/misspelt-fields.ts';
import { findMisspeltValues } from '../kubernetes/manifests/misspelt-values.ts';
import { describeChart } from '../../../inputs/manifests/chart-versions.ts';
import type { Part } from '../../../inputs/manifests/part.ts';
import { createOrigin } from '../../../scenario/text/document.ts';
import { redactExcerpt } from '../../../scenario/redaction/values.ts';
import type { Warning } from '../../../scenario/problem.ts';
import { parseInformationUnit } from '../../../catalog/versions/settings/sizes.ts';
import { readPodZones } from '../kubernetes/manifests/placement.ts';
import { readAdvancedConfig } from './advanced-config.ts';
import { readConf, type ConfSetting } from './conf-file.ts';
import { refuseAt } from './erlang-terms.ts';
import { parseImageVersion } from './broker-version.ts';
import { readEmbedded, listReplicaNodes, type YamlSettings } from './yaml-settings.ts';

export interface KubernetesCluster extends YamlSettings {
  /** The pods; null if the files have only settings. */
  readonly set: FoundSet | null;
  /** Names of other clusters in the files, which are not read. */
  readonly others: readonly string[];
  /** The zone in which each pod runs now; null if the files do not show that. */
  readonly zones: readonly string[] | null;
  /** Files with nothing that bears on RabbitMQ's pods, such as an Ingress. */
  readonly unused: readonly string[];
  /** Values that are probably misspelt. */
  readonly warnings: readonly Warning[];
  /** Definitions in ConfigMaps, Secrets, Helm values and topology objects; null if there are none. */
  readonly definitions: DefinitionsSource | null;
  /** A PodDisruptionBudget in the files that selects no known pods, if the set has none. */
  readonly strayBudget: Part | null;
}

export function isManifest(text: string): boolean {
  return /^\s*(?:[-{]\s*)?["']?(?:apiVersion|kind)["']?\s*:/m.test(text);
}

/**
 * Reads all files for Kubernetes together. `wanted` is the name of a set, if the files have several; without it, the
 * first one is read. Throws ScenarioError if the files have nothing of RabbitMQ.
 */
export function readKubernetes(files: readonly TextFile[], wanted?: string): KubernetesCluster {
  const found = readClusterFiles(files);
  const set = found.sets.find(({ name }) => name === wanted) ?? found.sets[0] ?? null;
  if (set === null && !listEmbeddedFiles(found.resources).some(({ name }) => name === CONF))
    return nothingIn(found, files);
  return { ...readKubernetesCluster(found, set), unused: listUnusedFiles(found, files) };
}

/** Reads one of the sets that were found. Throws ScenarioError. */
export function readKubernetesCluster(found: KubernetesFiles, set: FoundSet | null): KubernetesCluster {
  const others = found.sets.filter((one) => one !== set);
  const within = listEmbeddedFiles(found.resources);
  const chart = set === null ? undefined : found.charts.get(set);
  return {
    ...readSettings(found, set, within),
    set,
    zones: set && readPodZones(found.resources, set),
    unused: [],
    warnings: [
      ...(chart === undefined ? [] : findMisspeltValues(chart)),
      ...(set?.dialect === 'RabbitmqCluster' ? listUnknownClusterFields(set.home) : []),
    ].map(redactExcerpt),
    others: others.map(({ name }) => name),
    definitions: joinDefinitions(
      findDefinitions(within, chart),
      set?.dialect === 'RabbitmqCluster'
        ? readTopologyRows(found.resources, set.name.replace(/-server$/, ''))
        : [],
    ),
    strayBudget: set && findStrayBudget(found, set),
  };
}

function findStrayBudget({ sets, resources }: KubernetesFiles, set: FoundSet): Part | null {
  const findBudget = ({ keys }: FoundSet) => keys.find(({ key }) => key === 'podDisruptionBudget');
  if (findBudget(set) !== undefined) return null;
  const taken = new Set(sets.map((each) => findBudget(each)?.part));
  return findUnmatchedBudgets(resources).find((budget) => !taken.has(budget.get('spec'))) ?? null;
}

const CONF = 'rabbitmq.conf';

const supportingKinds =
  /^(?:Service|ConfigMap|Secret|PodDisruptionBudget|StorageClass|PersistentVolumeClaim|Node|Pod)$/;

function listUnusedFiles(
  { resources, sets }: KubernetesFiles,
  files: readonly TextFile[],
): readonly string[] {
  const read = [
    ...sets.flatMap(({ home, keys }) => [home, ...keys.flatMap(({ part }) => part ?? [])]),
    ...resources.filter(
      (each) => supportingKinds.test(each.textAt('kind')) || readClusterName(each) !== null,
    ),
  ];
  const isIn = (parts: readonly Part[], file: string): boolean =>
    parts.some(({ origin }) => origin.file === file);
  return files.map(({ file }) => file).filter((file) => isIn(resources, file) && !isIn(read, file));
}

function nothingIn({ first, foreignValues, resources }: KubernetesFiles, files: readonly TextFile[]): never {
  const [{ file, text } = { file: '', text: '' }] = files;
  const image = foreignValues?.get('image') ?? foreignValues;
  if (image !== null)
    return refuseAt(
      image.origin,
      image.offset,
      'these values do not belong to a known Helm chart, so the pods cannot be determined without its templates',
      `render them with helm template NAME CHART --values ${image.origin.file} > pods.yaml, then pass pods.yaml`,
    );
  if (resources.length > 0 && first !== null)
    return refuseAt(
      first.origin,
      first.offset,
      'this manifest contains no RabbitmqCluster, RabbitMQ StatefulSet or ConfigMap with rabbitmq.conf',
    );
  const origin = first?.origin ?? createOrigin(file, text);
  return refuseAt(
    origin,
    Math.max(0, text.search(/^[^#\s]/m)),
    'this is neither a rabbitmq.conf file nor YAML with RabbitMQ settings',
    'pass a Kubernetes manifest, a Compose file, or the values of a Helm chart such as bitnami/rabbitmq',
  );
}

function readSettings(
  { charts, resources }: KubernetesFiles,
  set: FoundSet | null,
  within: readonly EmbeddedFile[],
): YamlSettings {
  const nodes = set === null ? [] : listReplicaNodes(set);
  const image = set?.image;
  if (set?.dialect === 'RabbitmqCluster')
    return {
      conf: [
        ...nodes,
        ...listOperatorSettings(set),
        ...read(set.home.get('rabbitmq', 'additionalConfig'), readConf),
      ],
      advanced: read(set.home.get('rabbitmq', 'advancedConfig'), readAdvancedConfig),
      image,
    };
  const chart = set === null ? undefined : charts.get(set);
  if (chart !== undefined) {
    const { conf, advanced } = readChartSettings(chart, image ?? '');
    return { conf: [...nodes, ...conf], advanced, image };
  }
  const readAll = (files: readonly EmbeddedFile[], reader: typeof readConf): readonly ConfSetting[] =>
    files.flatMap(({ part, decoded }) => readEmbedded(part, reader, decoded));
  const main = within.filter(({ name }) => name === CONF);
  const terms = within.filter(({ name }) => name === 'advanced.config' || name === 'rabbitmq.config');
  return {
    conf: [
      ...nodes,
      ...readAll([...main, ...(set === null ? [] : findFurtherConf(set, resources))], readConf),
    ],
    advanced: readAll(terms, readAdvancedConfig),
    image,
  };
}

/** The `.conf` files with other names that the broker's container mounts in its configuration folder. */
function findFurtherConf({ home }: FoundSet, resources: readonly Part[]): readonly EmbeddedFile[] {
  const pod = home.get('template', 'spec');
  const mounts = (findBrokerContainer(pod)?.itemsAt('volumeMounts') ?? []).filter((mount) =>
    /\/rabbitmq\/(?:conf\.d|rabbitmq\.conf$)/.test(mount.textAt('mountPath')),
  );
  return listMountedHolders(pod).flatMap(({ kind, reference, volume }) => {
    const holder = findResource(resources, kind, reference.text);
    const own = mounts.filter((mount) => mount.textAt('name') === volume);
    const isMounted = (name: string): boolean =>
      own.some((mount) => (mount.has('subPath') ? mount.textAt('subPath') === name : name.endsWith('.conf')));
    return (holder === null ? [] : listFiles(holder)).filter(({ name }) => name !== CONF && isMounted(name));
  });
}

function read(part: Part | null, reader: typeof readConf): readonly ConfSetting[] {
  return part === null ? [] : readEmbedded(part, reader);
}

function findDefinitions(within: readonly EmbeddedFile[], chart?: ChartValues): readonly DefinitionsSource[] {
  // Values may hold a Helm template, which is not JSON until it is rendered.
  const ofValues = (chart?.values.scalars ?? []).filter(
    ({ text }) => looksLikeDefinitions(text) && !text.replaceAll(/"(?:[^"\\\n]|\\.)*"/g, '').includes('{{'),
  );
  const ofFiles = within.filter(
    ({ name, part, decoded }) => name.endsWith('.json') && looksLikeDefinitions(decoded ?? part.text),
  );
  if (ofValues.length > 0) return ofValues.map((part) => readEmbeddedDefinitions(part));
  return ofFiles.slice(0, 1).map(({ part, decoded }) => readEmbeddedDefinitions(part, decoded));
}

/** Settings that the operator gives every cluster. */
function listOperatorSettings({ name }: FoundSet): readonly ConfSetting[] {
  return [
    { key: 'cluster_name', value: name.replace(/-server$/, '') },
    { key: 'cluster_partition_handling', value: 'pause_minority' },
    { key: 'queue_master_locator', value: 'min-masters' },
    { key: 'disk_free_limit.absolute', value: '2GB' },
  ];
}

/** Returns the settings that the chart gives the nodes, in the order in which the chart writes them. */
function readChartSettings(
  chart: ChartValues,
  image: string,
): Required<Pick<YamlSettings, 'conf' | 'advanced'>> {
  const { maker, values } = chart;
  if (maker === 'groundhog2k')
    return {
      conf: [
        ...readWatermark(values.get('options', 'memoryHighWatermark')),
        ...read(values.get('customConfig'), readTemplate),
      ],
      advanced: read(values.get('customAdvancedConfig'), readAdvancedConfig),
    };
  if (maker === 'cloudpirates')
    return {
      conf: [
        ...readWatermark(values.get('config', 'memoryHighWatermark')),
        ...read(values.get('config', 'extraConfiguration'), readTemplate),
      ],
      advanced: read(values.get('config', 'advancedConfiguration'), readAdvancedConfig),
    };
  const handling = values.textAt('clustering', 'partitionHandling') || 'autoheal';
  return {
    conf: [
      // The chart's comments name the strategies with dashes.
      { key: 'cluster_partition_handling', value: handling.replaceAll('-', '_') },
      buildLocatorSetting(chart, image),
      ...readWatermark(values.get('memoryHighWatermark')),
      ...readPassedOnLimit(values),
      ...read(values.get('configuration'), readTemplate),
      ...read(values.get('extraConfiguration'), readTemplate),
    ],
    advanced: read(values.get('advancedConfiguration'), readAdvancedConfig),
  };
}

const FIRST_OF_4 = 4_000;

/** Without the exact version of Bitnami's chart, images of 4.x are taken to come with the newer key. */
function buildLocatorSetting({ values, version }: ChartValues, image: string): ConfSetting {
  const exact = /^v?\d+\.\d+\.\d+$/.exec(version?.text ?? '')?.[0];
  const isNewer =
    exact === undefined
      ? (parseImageVersion(image) ?? 0) >= FIRST_OF_4
      : describeChart(exact).writesLeaderLocator;
  const old = values.textAt('queue_master_locator');
  if (!isNewer) return { key: 'queue_master_locator', value: old || 'min-masters' };
  return { key: 'queue_leader_locator', value: old || values.textAt('queue_leader_locator') || 'balanced' };
}

/** With its watermark enabled, Bitnami's chart tells RabbitMQ the memory limit of the container. */
function readPassedOnLimit(values: Part): readonly ConfSetting[] {
  const bytes = parseInformationUnit(values.textAt('resources', 'limits', 'memory'), 1_000);
  if (bytes === undefined || values.textAt('memoryHighWatermark', 'enabled') !== 'true') return [];
  return [{ key: 'total_memory_available_override_value', value: String(bytes) }];
}

function readWatermark(limit: Part | null): readonly ConfSetting[] {
  if (limit?.textAt('enabled') !== 'true') return [];
  const kind = limit.textAt('type') || 'relative';
  return [{ key: `vm_memory_high_watermark.${kind}`, value: limit.textAt('value') || '0.4' }];
}

/** Reads `rabbitmq.conf` from a Helm template, without lines that the template fills in or writes under a condition. */
function readTemplate(file: string, text: string): readonly ConfSetting[] {
  let depth = 0;
  const lines = text.split('\n').map((line) => {
    const isFixed = depth === 0 && !line.includes('{{');
    for (const [, word] of line.matchAll(/\{\{-?\s*(if|range|with|end)\b/g)) depth += word === 'end' ? -1 : 1;
    return isFixed ? line : '';
  });
  return lines.some((line) => /^\s*[^#\s]/.test(line)) ? readConf(file, lines.join('\n')) : [];
}
