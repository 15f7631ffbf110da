/** Reads values of Bitnami's chart: the pods that the chart makes from them, by the version of the chart. */
import {
  type ChartDescription,
  describeChart,
  guessChartVersion,
} from '../../../../inputs/manifests/chart-versions.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { readAffinityKeys, readHook, readProbe, readStorageKeys } from './pod-spec.ts';
import { readBudgetKeys, readFields, readWorkerNodeKeys } from './related-resources.ts';
import { findExactVersion, parseChartRange } from './chart-range.ts';
import type { ChartValues } from './chart-values.ts';
import { Keys, type FoundSet, type MemoryLimit } from './found-set.ts';
import { readTolerationKeys } from './placement.ts';

function assumeChartVersion(constraint: string, tag: string): readonly [version: string, reason: string] {
  if (/^[\d<>=~^*]|^v\d/.test(constraint))
    return [guessChartVersion(parseChartRange(constraint)), 'Helm installs the newest version of a range'];
  return [
    guessChartVersion({ imageTag: tag }),
    tag === '' || tag.includes('$')
      ? 'the chart version was not found'
      : `the chart version that shipped RabbitMQ ${tag}`,
  ];
}

export function readBitnamiSet(chart: ChartValues, resources: readonly Part[]): FoundSet {
  const { values, version, release } = chart;
  const tag = values.textAt('image', 'tag');
  const written = findExactVersion(version?.text ?? '');
  const [guessed, from] = assumeChartVersion(version?.text ?? '', tag);
  const keys = new Keys();
  const chartVersion = written ?? guessed;
  const described = describeChart(chartVersion);
  if (written === null) keys.assume('chart', guessed, from);
  else keys.add('chart', written, version);
  const name = nameStatefulSet(values, release, 'rabbitmq');
  keys.addAll(readWorkerNodeKeys(resources, name).list);
  for (const key of [
    'podManagementPolicy',
    'minReadySeconds',
    'updateStrategy',
    ...(described.supportedKeys.has('terminationGracePeriodSeconds')
      ? ['terminationGracePeriodSeconds']
      : []),
  ])
    keys.add(key, values.get(key)?.data, values.get(key));
  const forced = values.get('clustering', 'forceBoot') ?? values.get('forceBoot', 'enabled');
  keys.add('forceBoot', forced?.data, forced);
  keys.addAll(readProbeKeys(values, described).list);
  const hooks = values.get('lifecycleHooks');
  const hook = hooks?.get('preStop') ?? null;
  if (hooks !== null && described.supportedKeys.has('lifecycleHooks') && hooks.entries.length > 0)
    keys.add('preStop', hook === null ? null : readHook(hook), hook ?? hooks);
  keys.addAll(readAffinityKeys(values.get('affinity')).list);
  keys.addAll(readTolerationKeys(values.get('tolerations')).list);
  const preset = values.get('podAntiAffinityPreset');
  if (preset?.text === 'hard') keys.add('podAntiAffinity', 'required', preset);
  keys.addAll(readVolumeKeys(values, resources).list);
  const addressType = values.get('clustering', 'addressType');
  if (addressType?.text === 'ip') keys.addNewName('address', addressType);
  keys.addAll(readBudget(values, described).list);
  // A PodDisruptionBudget from outside the chart selects the pods by release name.
  const labels = new Map([
    ['app.kubernetes.io/name', 'rabbitmq'],
    ['app.kubernetes.io/instance', release || name],
  ]);
  keys.addAll(
    readBudgetKeys(resources, { name, namespace: '', labels: release === '' ? null : labels, service: '' })
      .list,
  );
  const memoryLimit = readMemoryLimit(values, described);
  keys.addSizes(memoryLimit, values.get('persistence', 'size'));
  const replicas = values.get('replicaCount') ?? values.get('replicas');
  return {
    dialect: 'bitnami',
    name,
    replicas: replicas === null ? 1 : Number(replicas.text),
    replicasPart: replicas,
    keys: keys.list,
    clustering: values.textAt('clustering', 'enabled') === 'false' ? 'separate' : 'formed',
    home: values,
    parentKey: chart.parentKey,
    losesName: keys.losesName,
    memoryLimit,
    image: `rabbitmq:${tag || described.series}`,
    isDefaultImage: tag === '',
  };
}

/** The CPU and memory that each preset requests, and then its limits of both. */
const presets: ReadonlyMap<string, string> = new Map([
  ['nano', '100m 128Mi 150m 192Mi'],
  ['micro', '250m 256Mi 375m 384Mi'],
  ['small', '500m 512Mi 750m 768Mi'],
  ['medium', '500m 1024Mi 750m 1536Mi'],
  ['large', '1000m 2048Mi 1500m 3072Mi'],
  ['xlarge', '1000m 3072Mi 3000m 6144Mi'],
  ['2xlarge', '1000m 3072Mi 6000m 12288Mi'],
]);

/** The preset as `resources`, with a memory limit of at least 2Gi, which leaves room below the watermark. */
export function spellOutPreset(preset: string): string {
  const [cpu, memory, cpuLimit, memoryLimit = ''] = presets.get(preset)!.split(' ');
  const enough = Number.parseInt(memoryLimit, 10) < 2_048 ? '2Gi' : memoryLimit;
  return `resources: { requests: { cpu: ${cpu}, memory: ${memory} }, limits: { cpu: ${cpuLimit}, memory: ${enough} } }`;
}

/** Any `resources`, even without a limit, replace the preset. */
function readMemoryLimit(values: Part, chart: ChartDescription): MemoryLimit | null {
  const resources = values.get('resources');
  if (resources !== null && resources.entries.length > 0) return resources.get('limits', 'memory');
  const written = values.get('resourcesPreset');
  const preset = written?.text ?? chart.resourcesPreset;
  const text = presets.get(preset)?.split(' ').at(-1);
  return text === undefined ? null : { text, preset, place: (written ?? values).place };
}

/** The name that charts give their StatefulSet. */
export function nameStatefulSet(values: Part, release: string, chart: string): string {
  const full = values.textAt('fullnameOverride');
  const short = values.textAt('nameOverride') || chart;
  if (full !== '') return full;
  if (release === '') return short;
  return release.includes(short) ? release : `${release}-${short}`;
}

const probes = ['startup', 'readiness', 'liveness'] as const;

/** Probes that the values change. A probe of the chart with other times is written as a whole. */
function readProbeKeys(values: Part, chart: ChartDescription): Keys {
  const keys = new Keys();
  const isLoading = values.textAt('loadDefinition', 'enabled') === 'true';
  for (const name of probes) {
    const key = `${name}Probe` as const;
    const custom = values.get(`custom${name[0]!.toUpperCase()}${name.slice(1)}Probe`);
    const own = values.get(key);
    const built = chart.probes[key];
    const { enabled = built !== null, ...times } = readFields(own);
    const needsCommand = isLoading && built?.['httpGet'] !== undefined;
    const isCustom = custom !== null && custom.entries.length > 0;
    if (isCustom) keys.add(key, readProbe(custom, ports), custom);
    else if (enabled !== true) {
      if (built !== null) keys.add(key, null, own);
    } else if (built === null) keys.add(key, omitUndefined({ ...startupProbe, ...times }), own);
    else if (Object.keys(times).length > 0 || needsCommand) {
      const check = needsCommand ? { exec: commands[name], httpGet: undefined } : {};
      keys.add(key, omitUndefined({ ...built, ...check, ...times }), own ?? values.get('loadDefinition'));
    }
  }
  return keys;
}

/** The chart's startup probe, which is off by default. */
const startupProbe = {
  tcpSocket: { port: 5_672 },
  initialDelaySeconds: 10,
  periodSeconds: 30,
  timeoutSeconds: 20,
  failureThreshold: 3,
};

const ports: ReadonlyMap<string, Data> = new Map([
  ['amqp', 5_672],
  ['amqp-tls', 5_671],
  ['dist', 25_672],
  ['stats', 15_672],
  ['epmd', 4_369],
  ['metrics', 9_419],
]);

/** Probes of a chart that loads definitions, and so may not know the password. */
const commands = {
  startup: { command: 'rabbitmq-diagnostics -q check_running' },
  readiness: {
    command: 'rabbitmq-diagnostics -q check_running && rabbitmq-diagnostics -q check_local_alarms',
  },
  liveness: { command: 'rabbitmq-diagnostics -q ping' },
};

function omitUndefined(fields: { readonly [key: string]: Data | undefined }): Data {
  return Object.fromEntries(
    Object.entries(fields).filter((entry): entry is [string, Data] => entry[1] !== undefined),
  );
}

function readVolumeKeys(values: Part, resources: readonly Part[]): Keys {
  const persistence = values.get('persistence');
  const enabled = persistence?.get('enabled') ?? null;
  const keys = new Keys();
  if (persistence === null) return keys;
  if (enabled?.text === 'false') keys.add('volumes', 'emptyDir', enabled);
  keys.addAll(readStorageKeys(resources, persistence.get('storageClass'), persistence).list);
  return keys;
}

function readBudget(values: Part, chart: ChartDescription): Keys {
  const keys = new Keys();
  const pdb = values.get('pdb');
  const create = pdb?.get('create') ?? null;
  if (pdb === null) return keys;
  const isMade = create === null ? chart.createsBudget : create.text === 'true';
  if (!isMade) {
    keys.add('podDisruptionBudget', null, create ?? pdb);
    return keys;
  }
  const limit = (key: string): Data => {
    const data = pdb.get(key)?.data;
    return data === undefined || data === '' ? null : data;
  };
  const least = limit('minAvailable');
  const most = limit('maxUnavailable');
  let budget: Data = chart.budgetLimit;
  if (least !== null) budget = { minAvailable: least };
  if (most !== null) budget = { maxUnavailable: most };
  keys.add('podDisruptionBudget', budget, create ?? pdb);
  return keys;
}
