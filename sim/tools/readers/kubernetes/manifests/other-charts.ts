/**
 * Reads values of the charts of groundhog2k and CloudPirates, and of the old `stable/rabbitmq-ha`. These charts build
 * plain StatefulSets for the official image, so the scenario gets every key that differs from the defaults of
 * Kubernetes.
 */
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { allowsOnlyOlder } from './chart-range.ts';
import { readBudgetKeys, readFields, readWorkerNodeKeys } from './related-resources.ts';
import { nameStatefulSet } from './bitnami.ts';
import type { ChartValues, Maker } from './chart-values.ts';
import { findDefaultImage } from './default-images.ts';
import { Keys, type FoundSet } from './found-set.ts';
import { readAffinityKeys, readHook, readProbe, readStorageKeys } from './pod-spec.ts';
import { readTolerationKeys } from './placement.ts';

type ChartFields = { readonly [key: string]: Data };

type OtherMaker = Exclude<Maker, 'bitnami'>;

const running = { exec: { command: 'rabbitmq-diagnostics -q check_running' } };

/** Sets that these charts build without any values, in their newest versions. */
const defaults: Readonly<Record<OtherMaker, ChartFields>> = {
  'rabbitmq-ha': {
    podManagementPolicy: 'OrderedReady',
    terminationGracePeriodSeconds: 10,
    updateStrategy: { type: 'OnDelete' },
    readinessProbe: {
      ...running,
      initialDelaySeconds: 10,
      periodSeconds: 5,
      timeoutSeconds: 3,
      failureThreshold: 6,
    },
    livenessProbe: {
      ...running,
      initialDelaySeconds: 120,
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
    },
  },
  groundhog2k: {
    podManagementPolicy: 'OrderedReady',
    terminationGracePeriodSeconds: 60,
    startupProbe: {
      ...running,
      initialDelaySeconds: 10,
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 30,
    },
    readinessProbe: {
      ...running,
      initialDelaySeconds: 60,
      periodSeconds: 30,
      timeoutSeconds: 20,
      failureThreshold: 5,
    },
    livenessProbe: {
      ...running,
      initialDelaySeconds: 60,
      periodSeconds: 30,
      timeoutSeconds: 20,
      failureThreshold: 5,
    },
  },
  cloudpirates: {
    podManagementPolicy: 'Parallel',
    readinessProbe: {
      ...running,
      initialDelaySeconds: 10,
      periodSeconds: 30,
      timeoutSeconds: 20,
      failureThreshold: 3,
    },
    livenessProbe: {
      ...running,
      initialDelaySeconds: 120,
      periodSeconds: 30,
      timeoutSeconds: 20,
      failureThreshold: 3,
    },
  },
};

/** The first version of CloudPirates' chart that creates all pods at once. */
const firstParallel = '0.15.11';

const probes = ['startup', 'readiness', 'liveness'] as const;

export function readOtherSet(chart: ChartValues, resources: readonly Part[]): FoundSet {
  const { values, version, release } = chart;
  const maker = chart.maker === 'bitnami' ? 'cloudpirates' : chart.maker;
  const built = defaults[maker];
  const name = nameStatefulSet(values, release, 'rabbitmq');
  const keys = new Keys();
  keys.addAll(readWorkerNodeKeys(resources, name).list);
  for (const key of ['podManagementPolicy', 'terminationGracePeriodSeconds'])
    keys.add(key, values.get(key)?.data, values.get(key));
  if (maker === 'cloudpirates' && allowsOnlyOlder(version?.text ?? '', firstParallel))
    keys.add('podManagementPolicy', 'OrderedReady', version);
  const update =
    values.get('updateStrategyType') ?? (maker === 'rabbitmq-ha' ? values.get('updateStrategy') : null);
  if (update !== null) keys.add('updateStrategy', { type: update.text }, update);
  for (const name of probes) keys.addAll(readProbeKeys(values, name, built).list);
  const forced = values.get('clustering', 'forceBoot');
  if (maker === 'groundhog2k') keys.add('forceBoot', forced?.data, forced);
  keys.addAll(readHookKeys(values, maker).list);
  keys.addAll(readAffinityKeys(values.get('affinity')).list);
  keys.addAll(readTolerationKeys(values.get('tolerations')).list);
  keys.addAll(readVolumeKeys(values, maker, resources).list);
  keys.addAll(readChartBudgetKeys(values).list);
  const labels = new Map([
    ['app.kubernetes.io/name', 'rabbitmq'],
    ['app.kubernetes.io/instance', release || name],
  ]);
  const pods = { name, namespace: '', labels: release === '' ? null : labels, service: '' };
  keys.addAll(readBudgetKeys(resources, pods).list);
  for (const [key, value] of Object.entries(built))
    keys.add(key, value, null, `the default in the ${maker} chart`);
  keys.add('publishNotReadyAddresses', true, null, `the default in the ${maker} chart`);
  const storage = values.get(storageKey[maker]);
  keys.addSizes(
    values.get('resources', 'limits', 'memory'),
    storage?.get('size') ?? storage?.get('requestedSize') ?? null,
  );
  const replicas = values.get('replicaCount');
  const usualReplicas = maker === 'rabbitmq-ha' ? 3 : 1;
  const tag = values.textAt('image', 'tag');
  if (tag === '')
    keys.assume('image', findDefaultImage(maker, version?.text), 'the default image of the chart');
  const discovery = values.get(maker === 'groundhog2k' ? 'k8sPeerDiscoveryPlugin' : 'peerDiscoveryK8sPlugin');
  const isClustered = maker === 'rabbitmq-ha' || discovery?.textAt('enabled') === 'true';
  return {
    dialect: maker,
    name,
    replicas: replicas === null ? usualReplicas : Number(replicas.text),
    replicasPart: replicas,
    keys: keys.list,
    clustering: isClustered ? 'formed' : 'separate',
    home: values,
    parentKey: chart.parentKey,
    losesName: false,
    // The other charts set a limit of their own.
    memoryLimit: maker === 'cloudpirates' ? values.get('resources', 'limits', 'memory') : null,
    image: tag === '' ? findDefaultImage(maker, version?.text) : `rabbitmq:${tag}`,
    isDefaultImage: tag === '',
  };
}

function readProbeKeys(values: Part, name: (typeof probes)[number], built: ChartFields): Keys {
  const keys = new Keys();
  const key = `${name}Probe`;
  const custom = values.get(`custom${name[0]!.toUpperCase()}${name.slice(1)}Probe`);
  if (custom !== null && custom.entries.length > 0) keys.add(key, readProbe(custom), custom);
  const own = values.get(key);
  const { enabled, ...times } = readFields(own);
  if (enabled === false) keys.add(key, null, own);
  else if (own !== null && Object.keys(times).length > 0)
    keys.add(key, { ...(built[key] as ChartFields | undefined), ...(times as ChartFields) }, own);
  return keys;
}

/** These charts stop a node in the end, even if other nodes need that node. */
function readHookKeys(values: Part, maker: OtherMaker): Keys {
  const keys = new Keys();
  const own = values.get('customScripts', 'preStop');
  if (own?.textAt('enabled') === 'true') keys.add('preStop', readHook(own), own);
  if (maker !== 'groundhog2k') return keys;
  const grace = values.get('terminationGracePeriodSeconds');
  const wait = Math.max(0, Number(grace?.text ?? 60) - 10);
  const command = `rabbitmq-upgrade await_online_quorum_plus_one -t ${wait}; rabbitmqctl stop_app`;
  keys.add('preStop', { exec: { command } }, null, 'the default in the groundhog2k chart');
  return keys;
}

/** The key with the volumes in the values of each chart. */
const storageKey: Readonly<Record<OtherMaker, string>> = {
  groundhog2k: 'storage',
  cloudpirates: 'persistence',
  'rabbitmq-ha': 'persistentVolume',
};

function readVolumeKeys(values: Part, maker: OtherMaker, resources: readonly Part[]): Keys {
  const keys = new Keys();
  const storage = values.get(storageKey[maker]);
  const enabled = storage?.get('enabled') ?? null;
  const isKept =
    maker === 'groundhog2k'
      ? Boolean(storage?.textAt('requestedSize') || storage?.textAt('persistentVolumeClaimName'))
      : enabled?.text === 'true' || (enabled === null && maker === 'cloudpirates');
  if (!isKept)
    keys.add(
      'volumes',
      'emptyDir',
      enabled ?? storage,
      enabled === null ? 'no volume size is requested' : undefined,
    );
  const name = storage?.get('className') ?? storage?.get('storageClass') ?? null;
  if (storage !== null) keys.addAll(readStorageKeys(resources, name, storage).list);
  return keys;
}

function readChartBudgetKeys(values: Part): Keys {
  const keys = new Keys();
  const pdb = values.get('pdb') ?? values.get('podDisruptionBudget');
  if (pdb === null) return keys;
  const { create, minAvailable: least, maxUnavailable: most } = readFields(pdb);
  const given = (value: Data | undefined): boolean => value !== undefined && value !== '';
  if (create === false) return keys;
  if (given(most)) keys.add('podDisruptionBudget', { maxUnavailable: most! }, pdb);
  else if (given(least)) keys.add('podDisruptionBudget', { minAvailable: least! }, pdb);
  else if (create === true) keys.add('podDisruptionBudget', { maxUnavailable: 1 }, pdb);
  return keys;
}
