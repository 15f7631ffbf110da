/** Reads one StatefulSet, Deployment, RabbitmqCluster or Helm release as a cluster. */
import { findConfiguredImage } from '../../kubernetes/manifests/operator-clusters.ts';
import { readKubernetesCluster } from '../../cluster/kubernetes-files.ts';
import type { ConfSetting } from '../../cluster/conf-file.ts';
import { joinDefinitions } from '../../cluster/definition-sources.ts';
import { noteMountedSettings } from '../../cluster/unread-settings.ts';
import { toSettingsFile } from '../settings-file.ts';
import { findResource } from '../../kubernetes/manifests/related-resources.ts';
import { allowsOnlyOlder } from '../../kubernetes/manifests/chart-range.ts';
import type { ChartValues } from '../../kubernetes/manifests/chart-values.ts';
import { collectClusterFiles } from '../../kubernetes/manifests/cluster-files.ts';
import { listMountedHolders, type MountedHolder } from '../../kubernetes/manifests/embedded-files.ts';
import { type FoundSet, isSeparate } from '../../kubernetes/manifests/found-set.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { findBrokerContainer } from '../../kubernetes/manifests/pod-spec.ts';
import { readEnvironment, type Variable } from '../../kubernetes/manifests/variables.ts';
import type { FoundCluster } from '../assemble.ts';
import { admitsGuest, listVariablePlaces } from '../broker.ts';
import { readConfiguration } from '../container.ts';
import { isUsualStart } from '../dockerfile.ts';
import { parseBrokerImage } from '../image.ts';
import { findOwnImage } from '../own-images.ts';
import type { Broker, BrokerImage, Literal, MentionFinder, Mentions } from '../project.ts';
import type { ProjectGap } from '../../cluster/gap.ts';
import { toLocation, type ProjectFiles } from '../project-files.ts';
import { findMisspeltPlugins, findMissingPlugin } from './references.ts';

/** A Secret that is mounted anywhere else holds credentials or certificates. */
const CONFIGURATION_PATH = /\/rabbitmq\/?$|conf|definitions/;

interface KubernetesWorkload {
  readonly subject: Part | ChartValues;
  /** The resources that may belong to it. */
  readonly resources: readonly Part[];
  readonly entry: string;
  readonly gaps: readonly ProjectGap[];
}

/** Null if the workload is invalid, too old or scaled to zero. */
export function readWorkloadCluster(
  workload: KubernetesWorkload,
  files: ProjectFiles,
  mentions: MentionFinder,
): FoundCluster | null {
  const { subject } = workload;
  if (
    'maker' in subject &&
    subject.maker === 'bitnami' &&
    subject.version !== null &&
    allowsOnlyOlder(subject.version.text, '7')
  ) {
    const message = `Version ${subject.version.text} of Bitnami's chart is older than any that Watership knows.`;
    files.skip(
      toLocation(subject.version.place),
      message,
      'helm template CHART --values VALUES > rendered.yaml',
    );
    return null;
  }
  return files.attempt(() => readWorkload(workload, files, mentions));
}

function readWorkload(
  { subject, resources, entry, gaps: given }: KubernetesWorkload,
  files: ProjectFiles,
  mentions: MentionFinder,
): FoundCluster | null {
  const isChart = 'maker' in subject;
  const home = isChart ? subject.values : subject;
  const own = selectOwnResources(home, resources);
  const found = isChart ? collectClusterFiles(own, [subject]) : collectClusterFiles([subject, ...own]);
  const [written] = found.sets;
  if (written === undefined || written.replicas === 0) return null;
  const built = isChart ? null : findOwnImage(written.image, files);
  const builtImage = built && parseBrokerImage(built.base, built.location);
  const baked = built && readConfiguration(built, builtImage!.flavour, files);
  const mayJoin = built !== null && written.clustering === 'separate';
  const joining = detectJoining(mayJoin ? { ...written, clustering: 'unknown' } : written, mentions(entry));
  const isStorageOpaque = !isChart && hasOpaqueStorage(written, own);
  const keys = written.keys.filter(({ key }) => !isStorageOpaque || key !== 'volumes');
  // Pods that never join are so many single nodes.
  const set: FoundSet = {
    ...written,
    keys,
    image: built?.base ?? written.image,
    clustering: 'formed',
    replicas: joining === 'separate' ? 1 : written.replicas,
  };
  const chart = found.charts.get(written);
  const kubernetes = readKubernetesCluster(
    { ...found, sets: [set], charts: new Map(chart ? [[set, chart]] : []) },
    set,
  );
  const pod = home.get('spec', 'template', 'spec');
  const container = isChart ? null : findBrokerContainer(pod);
  const { variables, missing } = readEnvironment(container, own);
  const image = isChart
    ? readChartImage(subject, set)
    : (builtImage ??
      readPodImage((container ?? home.get('spec'))?.get('image') ?? null) ??
      readOperatorImage(set, own));
  const gaps: readonly ProjectGap[] = [
    ...given,
    ...(isChart && !kubernetes.definitions ? listImportGaps(home) : []),
    ...(baked?.gaps ?? []),
    ...(built?.hasOwnStart === true
      ? [{ what: 'the settings that the start command makes', location: built.location }]
      : []),
    ...listMountGaps(pod, own),
    ...missing.map((reference) => toHolderGap(reference, 'variables')),
    ...(container !== null && image?.flavour === 'other'
      ? [{ what: 'the configuration inside the image', location: image.location }]
      : []),
  ];
  const advanced = [...(baked?.advanced ?? []), ...(kubernetes.advanced ?? [])];
  const conf = [...(baked?.conf ?? []), ...(kubernetes.conf ?? [])];
  const hasOwnStart = container !== null && changesStart(container);
  const runsStockImage = container !== null && built === null && !hasOwnStart;
  const isFullyKnown =
    runsStockImage &&
    image?.flavour === 'official' &&
    gaps.length === 0 &&
    listMountedHolders(pod).length === 0;
  const arePluginsKnown = runsStockImage && gaps.every(({ hides }) => hides === 'variables');
  const location = toLocation((home.get('kind') ?? home).place);
  const name = set.dialect === 'RabbitmqCluster' ? set.name.replace(/-server$/, '') : set.name;
  // Without a release name, `name` is only that of the dependency, so findings name the chart that includes it.
  const isUnnamed = isChart && subject.release === '' && home.textAt('fullnameOverride') === '';
  const ownName = (isUnnamed ? subject.outerChart : undefined) ?? name;
  const broker: Broker = {
    name: ownName,
    location,
    image,
    variables: listVariablePlaces(variables),
    hasOwnStart,
    storage: isStorageOpaque ? { kind: 'unknown', directory: '', location } : null,
    hasStableName: null,
    guestPort: isFullyKnown && admitsGuest(variables, advanced) ? findExposedPort(home, own) : null,
  };
  const places = [home, ...set.keys.flatMap(({ part }) => part ?? [])].map(({ origin }) => origin.file);
  const definitions = kubernetes.definitions ?? joinDefinitions(baked?.definitions ?? []);
  return {
    name,
    ownName,
    platform: 'kubernetes',
    entry,
    location,
    files: [
      entry,
      ...places,
      ...(built === null ? [] : [built.location.file]),
      ...conf.flatMap(({ place }) => place?.file ?? []),
    ],
    brokers: [broker],
    joining,
    strangers:
      joining === 'separate'
        ? Array.from({ length: Math.min(written.replicas, 100) }, (_, at) => `${set.name}-${at}`)
        : [],
    gaps,
    kubernetes,
    settings: [
      toSettingsFile({
        ...kubernetes,
        conf,
        advanced,
        image: image?.flavour === 'other' && !isChart ? '' : kubernetes.image,
      }),
    ],
    definitions,
    mountsDefinitions: false,
    literals: [
      ...findDefaultLogin(isChart ? home : null, conf, variables),
      ...findMisspeltPlugins(own),
      ...(arePluginsKnown && set.replicas > 1 ? findMissingPlugin(home, own, conf) : []),
    ],
  };
}

/** Only ConfigMaps and Secrets that the workload names can configure it. */
function selectOwnResources(home: Part, resources: readonly Part[]): readonly Part[] {
  const names = new Set(home.scalars.map(({ text }) => text));
  return resources.filter(
    (each) =>
      !/^(?:ConfigMap|Secret)$/.test(each.textAt('kind')) || names.has(each.textAt('metadata', 'name')),
  );
}

function changesStart(container: Part): boolean {
  const command = ['command', 'args'].flatMap((key) => container.itemsAt(key)).map(({ text }) => text);
  return !isUsualStart(command.join(' ')) || Boolean(container.get('lifecycle', 'postStart'));
}

/** The Secret from which a chart's values import definitions. */
function listImportGaps(values: Part): readonly ProjectGap[] {
  if (values.textAt('loadDefinition', 'enabled') !== 'true') return [];
  const secret = values.get('loadDefinition', 'existingSecret');
  if (secret === null || secret.text === '') return [];
  const what = `the definitions in the Secret "${secret.text}"`;
  return [{ what, hides: 'definitions', location: toLocation(secret.place) }];
}

/** The ConfigMaps and Secrets that the pod mounts, but that are not among the resources. */
function listMountGaps(pod: Part | null, resources: readonly Part[]): readonly ProjectGap[] {
  return listMountedHolders(pod)
    .filter(({ kind, reference }) => findResource(resources, kind, reference.text) === null)
    .filter(({ reference }) => !/tls|cert|cookie/i.test(reference.text))
    .map((each) => ({
      ...toHolderGap(each.reference, mayConfigure(each, pod) ? 'settings' : 'variables'),
      ...(isMountedAsSettings(each, pod) && { mayOverride: true as const }),
    }));
}

function toHolderGap({ text, place }: Part, hides: ProjectGap['hides']): ProjectGap {
  return { what: `the ConfigMap or Secret "${text}"`, hides, location: toLocation(place) };
}

function isMountedAsSettings({ volume }: MountedHolder, pod: Part | null): boolean {
  const mounts = findBrokerContainer(pod)?.itemsAt('volumeMounts') ?? [];
  return noteMountedSettings(mounts.filter((mount) => mount.textAt('name') === volume)).length > 0;
}

/** An init container may copy a file to any place. */
function mayConfigure({ kind, volume }: MountedHolder, pod: Part | null): boolean {
  const mounts = (containers: string, at: RegExp): boolean =>
    (pod?.itemsAt(containers) ?? [])
      .flatMap((each) => each.itemsAt('volumeMounts'))
      .some((mount) => mount.textAt('name') === volume && at.test(mount.textAt('mountPath')));
  return kind === 'ConfigMap' || mounts('initContainers', /./) || mounts('containers', CONFIGURATION_PATH);
}

/** Credentials that are spelt out as the default ones, in Helm values, settings or variables. */
function findDefaultLogin(
  values: Part | null,
  conf: readonly ConfSetting[],
  variables: ReadonlyMap<string, Variable>,
): readonly Literal[] {
  const readAuthValue = (key: string) => {
    const part = values?.get('auth', key) ?? null;
    return part === null || values?.textAt('auth', 'existingPasswordSecret')
      ? undefined
      : { value: part.text, place: part.place };
  };
  const setting = (key: string): ConfSetting | undefined => conf.findLast((each) => each.key === key);
  const variable = (name: string): Variable | undefined => {
    const found = variables.get(name);
    return found && { ...found, place: found.valuePlace ?? found.place };
  };
  const logins = [
    [readAuthValue('username'), readAuthValue('password')],
    [setting('default_user'), setting('default_pass')],
    [variable('RABBITMQ_DEFAULT_USER'), variable('RABBITMQ_DEFAULT_PASS')],
    [variable('RABBITMQ_USERNAME'), variable('RABBITMQ_PASSWORD')],
  ].filter((login) => login.some(Boolean));
  const isDefault = logins.flat().every((each) => each?.value === 'guest');
  const place = logins[0]?.[0]?.place;
  return isDefault && place !== undefined ? [{ kind: 'default_login', location: toLocation(place) }] : [];
}

/** True if the pods have a lasting volume, and the image or a script may decide the data directory and node name. */
function hasOpaqueStorage({ home, keys, image }: FoundSet, resources: readonly Part[]): boolean {
  const pod = home.get('template', 'spec');
  const hasClaim =
    home.has('volumeClaimTemplates') ||
    (pod?.itemsAt('volumes') ?? []).some((volume) => volume.has('persistentVolumeClaim'));
  if (!hasClaim || !keys.some(({ key, value }) => key === 'volumes' && value === 'emptyDir')) return false;
  const isScripted = [home, ...resources]
    .flatMap(({ scalars }) => scalars)
    .some(({ text }) => /(?:NODENAME|MNESIA_BASE|MNESIA_DIR)=/.test(text));
  // A node name with the pod's address loses the data, wherever the image keeps it.
  if (!isScripted && keys.some(({ newName }) => newName === 'address')) return false;
  return (
    isScripted ||
    parseBrokerImage(image, home.place).flavour === 'other' ||
    readEnvironment(findBrokerContainer(pod), resources).missing.length > 0
  );
}

function detectJoining(set: FoundSet, mentions: Mentions): FoundCluster['joining'] {
  if (set.replicas === 1 || set.clustering === 'formed') return 'configured';
  return isSeparate(set) && mentions.joining === null ? 'separate' : 'assumed';
}

function readPodImage(image: Part | null): BrokerImage | null {
  return image && parseBrokerImage(image.text, image.valuePlace);
}

/** Null unless the operator chooses the image, and its Deployment shows which. */
function readOperatorImage(set: FoundSet, resources: readonly Part[]): BrokerImage | null {
  if (set.dialect !== 'RabbitmqCluster' || !set.isDefaultImage) return null;
  const { part = null, value } = set.keys.find(({ key }) => key === 'operator') ?? {};
  const configured = readPodImage(findConfiguredImage(resources));
  if (configured !== null || part === null || typeof value !== 'string') return configured;
  return { ...parseBrokerImage(set.image, part.valuePlace), defaultOf: `version ${value} of the operator` };
}

/** Null if neither the values nor an exact version of the chart decide the image. */
function readChartImage({ maker, values, version }: ChartValues, set: FoundSet): BrokerImage | null {
  const tag = values.get('image', 'tag');
  const repository =
    values.textAt('image', 'repository') || (maker === 'bitnami' ? 'bitnami/rabbitmq' : 'rabbitmq');
  if (tag !== null && tag.text !== '') return parseBrokerImage(`${repository}:${tag.text}`, tag.valuePlace);
  if (version === null || !/^v?\d+\.\d+\.\d+$/.test(version.text)) return null;
  return {
    ...parseBrokerImage(set.image, version.place),
    flavour: maker === 'bitnami' ? 'bitnami' : 'official',
    defaultOf: `version ${version.text} of the chart`,
  };
}

/** A port of the broker that a Service opens to clients outside Kubernetes. */
function findExposedPort(workload: Part, resources: readonly Part[]): Broker['guestPort'] {
  const labels = workload.get('spec', 'template', 'metadata', 'labels');
  for (const spec of resources.flatMap((each) =>
    each.textAt('kind') === 'Service' ? (each.get('spec') ?? []) : [],
  )) {
    const type = spec.get('type');
    const selector = spec.get('selector')?.entries ?? [];
    const isOwn = selector.length > 0 && selector.every(([key, value]) => labels?.textAt(key) === value.text);
    const port = spec
      .itemsAt('ports')
      .map((each) => Number(each.textAt('targetPort') || each.textAt('port')))
      .find((each) => each === 5_672 || each === 15_672);
    if (isOwn && port !== undefined && type !== null && /^(?:NodePort|LoadBalancer)$/.test(type.text))
      return { port, location: toLocation(type.place) };
  }
  return null;
}
