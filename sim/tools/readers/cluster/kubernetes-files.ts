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
import type { Part } from '../../../inputs/manifests/part.ts';
import { createOrigin } from '../../../scenario/text/document.ts';
import { redactExcerpt } from '../../../scenario/redaction/values.ts';
import type { Warning } from '../../../scenario/problem.ts';
import { readEnvironment } from '../kubernetes/manifests/variables.ts';
import { readPodZones } from '../kubernetes/manifests/placement.ts';
import { readAdvancedConfig } from './advanced-config.ts';
import { readConf, type ConfSetting } from './conf-file.ts';
import { refuseAt } from './erlang-terms.ts';
import { readChartSettings } from './chart-settings.ts';
import { applyEnvFile, applyEnvironment, type ConfiguredSettings } from './node-environment.ts';
import {
  noteIgnoredFile,
  noteMountedSettings,
  noteUnreadVariables,
  OLD_FORMAT_WINS,
} from './unread-settings.ts';
import { readEmbedded, listReplicaNodes, type YamlSettings } from './yaml-settings.ts';
import { readBitnamiVariables } from './bitnami-variables.ts';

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
  const chart = set === null ? undefined : charts.get(set);
  const readOwn = (): ConfiguredSettings => {
    if (chart !== undefined) return readChartSettings(chart, set!.image, resources);
    if (set?.dialect === 'RabbitmqCluster') return readOperatorSettings(set, resources);
    return readPodSettings(set, resources, within);
  };
  const { conf, advanced } = readOwn();
  return { conf: [...(set === null ? [] : listReplicaNodes(set)), ...conf], advanced, image: set?.image };
}

function readOperatorSettings(set: FoundSet, resources: readonly Part[]): ConfiguredSettings {
  const own = set.home.get('rabbitmq');
  const container =
    set.home
      .itemsAt('override', 'statefulSet', 'spec', 'template', 'spec', 'containers')
      .find((each) => each.textAt('name') === 'rabbitmq') ?? null;
  const { variables, missing } = readEnvironment(container, resources);
  const settings = {
    conf: [
      ...listOperatorSettings(set),
      ...read(own?.get('additionalConfig') ?? null, readConf),
      ...noteMountedSettings(container?.itemsAt('volumeMounts') ?? []),
      ...missing.map(({ text, place }) => noteUnreadVariables(`the variables in "${text}"`, place)),
    ],
    advanced: read(own?.get('advancedConfig') ?? null, readAdvancedConfig),
  };
  return applyEnvironment(settings, applyEnvFile(variables, own?.get('envConfig') ?? null));
}

/** An init container may copy a file to any place, so the files count by their names, wherever they are mounted. */
function readPodSettings(
  set: FoundSet | null,
  resources: readonly Part[],
  within: readonly EmbeddedFile[],
): ConfiguredSettings {
  const named = (wanted: string): readonly EmbeddedFile[] => within.filter(({ name }) => name === wanted);
  const readAll = (files: readonly EmbeddedFile[], reader: typeof readConf): readonly ConfSetting[] =>
    files.flatMap(({ part, decoded }) => readEmbedded(part, reader, decoded));
  const old = named('rabbitmq.config');
  const usual = [...named(CONF), ...named('advanced.config')];
  const further = set === null ? [] : findFurtherConf(set, resources);
  const container = set && findBrokerContainer(set.home.get('template', 'spec'));
  const { variables } = readEnvironment(container, resources);
  const isBitnami = /bitnami/.test(container?.get('image')?.text ?? '');
  const writesConf = isBitnami && old.length === 0 && named(CONF).length === 0;
  const settings = {
    conf: [
      ...(writesConf ? readBitnamiVariables(variables) : []),
      ...(old.length > 0
        ? usual.map(({ name }) => noteIgnoredFile(name, OLD_FORMAT_WINS))
        : readAll(named(CONF), readConf)),
      ...readAll(
        further.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
        readConf,
      ),
    ],
    advanced: readAll(old.length > 0 ? old : named('advanced.config'), readAdvancedConfig),
  };
  const [envFile] = named('rabbitmq-env.conf');
  return applyEnvironment(
    settings,
    applyEnvFile(variables, envFile?.part ?? null, envFile?.decoded ?? undefined),
  );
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
