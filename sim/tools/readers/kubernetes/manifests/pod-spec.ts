/** Reads the template of a StatefulSet: probes, hooks, the grace period, volumes, and the rule for machines. */
import { extractStartupWait } from '../../../../inputs/manifests/written-probe.ts';
import { expandStopScript } from '../../../../scenario/kubernetes/chart.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { readFields, isLocalClass, findResource } from './related-resources.ts';
import { isBrokerImage } from './broker-image.ts';
import { Keys } from './found-set.ts';
import { readTolerationKeys } from './placement.ts';
import { type ContainerEnvironment, readEnvironment } from './variables.ts';

/** The container of the broker in a pod: by its image, or else by its name, or else the first. */
export function findBrokerContainer(podSpec: Part | null): Part | null {
  const containers = podSpec?.get('containers')?.items ?? [];
  return (
    containers.find((one) => isBrokerImage(one.textAt('image'))) ??
    containers.find((one) => one.textAt('name') === 'rabbitmq') ??
    containers[0] ??
    null
  );
}

/** Keys of a StatefulSet's `spec`. `override` of a `RabbitmqCluster` has a part of such a `spec`. */
export function readSpecKeys(spec: Part | null): Keys {
  const keys = new Keys();
  if (spec === null) return keys;
  for (const key of ['podManagementPolicy', 'minReadySeconds', 'updateStrategy'])
    keys.add(key, spec.get(key)?.data, spec.get(key));
  const pod = spec.get('template', 'spec');
  const grace = pod?.get('terminationGracePeriodSeconds') ?? null;
  keys.add('terminationGracePeriodSeconds', grace?.data, grace);
  keys.addAll(readContainerKeys(findBrokerContainer(pod)).list);
  keys.addAll(readTolerationKeys(pod?.get('tolerations') ?? null).list);
  keys.addAll(readAffinityKeys(pod?.get('affinity') ?? null).list);
  return keys;
}

const probes = ['startupProbe', 'readinessProbe', 'livenessProbe'];

function readContainerKeys(container: Part | null): Keys {
  const keys = new Keys();
  const ports = new Map(
    (container?.get('ports')?.items ?? []).map((port) => [
      port.textAt('name'),
      port.get('containerPort')?.data,
    ]),
  );
  for (const key of probes) {
    const probe = container?.get(key) ?? null;
    if (probe !== null) keys.add(key, readProbe(probe, ports), probe);
  }
  const hook = container?.get('lifecycle', 'preStop') ?? null;
  if (hook !== null) keys.add('preStop', readHook(hook), hook);
  const start = container?.get('lifecycle', 'postStart') ?? null;
  if (start !== null) keys.add('postStart', extractWait(start), start);
  const forced = container?.get('env')?.items.find((one) => one.textAt('name') === 'RABBITMQ_FORCE_BOOT');
  if (forced !== undefined) keys.add('forceBoot', /^(?:yes|true|1)$/i.test(forced.textAt('value')), forced);
  return keys;
}

const times = [
  'initialDelaySeconds',
  'periodSeconds',
  'timeoutSeconds',
  'failureThreshold',
  'successThreshold',
  'terminationGracePeriodSeconds',
];

/** A probe with the fields that decide about a pod. `ports` has the numbers of the container's named ports. */
export function readProbe(probe: Part, ports: ReadonlyMap<string, Data | undefined> = new Map()): Data {
  const { exec, tcpSocket, httpGet, ...others } = readFields(probe);
  const resolvePort = (check: Part | null): Data => {
    const port = check?.get('port')?.data ?? null;
    // A port in quotes is a number, too, for Kubernetes.
    if (typeof port === 'string' && /^\d+$/.test(port)) return Number(port);
    return (typeof port === 'string' ? ports.get(port) : undefined) ?? port;
  };
  const http = probe.get('httpGet');
  const socket = probe.get('tcpSocket');
  return {
    ...(exec !== undefined && { exec: { command: readCommand(probe.get('exec')) } }),
    ...(tcpSocket !== undefined && { tcpSocket: { port: resolvePort(socket) } }),
    ...(httpGet !== undefined && { httpGet: { path: http?.textAt('path') || '/', port: resolvePort(http) } }),
    ...Object.fromEntries(
      times.flatMap((key): [string, Data][] => {
        const value = others[key];
        return value === undefined || value === 0 ? [] : [[key, value]];
      }),
    ),
  };
}

export function readHook(hook: Part): Data {
  const seconds = hook.get('sleep', 'seconds');
  const command = seconds === null ? readCommand(hook.get('exec') ?? hook) : ['sleep', seconds.text];
  return { exec: { command } };
}

/** Part of a postStart hook that waits for the node. The hook's other commands decide nothing about the pod. */
function extractWait(hook: Part): Data | undefined {
  const command = extractStartupWait(readCommand(hook.get('exec')));
  return command === null ? undefined : { exec: { command } };
}

function readCommand(exec: Part | null): readonly string[] {
  return expandStopScript((exec?.get('command')?.items ?? []).map(({ text }) => text));
}

export function readAffinityKeys(affinity: Part | null): Keys {
  const keys = new Keys();
  const rules = affinity?.get('podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution') ?? null;
  const rule = rules?.items.find((one) => one.textAt('topologyKey') === 'kubernetes.io/hostname');
  if (rules !== null && rule !== undefined) keys.add('podAntiAffinity', 'required', rules);
  return keys;
}

/** Folders with the data of a node in the official image and in Bitnami’s, unless a variable names another one. */
export const dataFolders = [
  '/var/lib/rabbitmq/mnesia',
  '/bitnami/rabbitmq/mnesia',
  '/opt/bitnami/rabbitmq/.rabbitmq/mnesia',
];

/** Variables with the name of a node, in the official image and in Bitnami’s. */
const nameVariable = /^RABBITMQ_NODE_?NAME$/;

/**
 * The variable that names a node by the address of its pod. The next pod has another address: its node has another
 * name, and does not find the old data.
 */
function findAddressVariable(container: Part | null): Part | null {
  const variables = container?.get('env')?.items ?? [];
  const name = variables.find((one) => nameVariable.test(one.textAt('name'))) ?? null;
  const isAddress = variables.some(
    (one) =>
      one.textAt('valueFrom', 'fieldRef', 'fieldPath') === 'status.podIP' &&
      name?.textAt('value').includes(`$(${one.textAt('name')})`),
  );
  return isAddress ? name : null;
}

/** True if the node in a new pod of a Deployment has the name of its predecessor. */
function keepsName(
  pod: Part | null,
  container: Part | null,
  { variables, missing }: ContainerEnvironment,
): boolean {
  if (pod?.get('hostname') !== null || pod.textAt('hostNetwork') === 'true' || missing.length > 0)
    return true;
  const [, name] = [...variables].find(([key]) => nameVariable.test(key)) ?? [];
  // Bitnami's images call every node rabbit@localhost by default.
  if (name === undefined) return /(?:^|\/)bitnami\w*\//.test(container?.textAt('image') ?? '');
  return name.value === null || (name.value !== '' && !name.value.includes('$('));
}

/** The volume in which a node has its data: of all that are mounted above the folder, the nearest one. */
function findDataMount(container: Part | null, { variables }: ContainerEnvironment): Part | undefined {
  const moved = variables.get('RABBITMQ_MNESIA_DIR') ?? variables.get('RABBITMQ_MNESIA_BASE');
  const folders = moved?.value ? [moved.value.replace(/\/\$.*$/, '')] : dataFolders;
  const readMountPath = (mount: Part): string => `${mount.textAt('mountPath').replace(/\/+$/, '')}/`;
  return (container?.get('volumeMounts')?.items ?? [])
    .filter((mount) => folders.some((folder) => `${folder}/`.startsWith(readMountPath(mount))))
    .toSorted((one, other) => readMountPath(other).length - readMountPath(one).length)[0];
}

/** Volumes of a pod that stay when the pod goes. */
const lastingVolumes = {
  persistentVolumeClaim: 'network',
  nfs: 'network',
  csi: 'network',
  hostPath: 'local',
  awsElasticBlockStore: 'network',
  azureDisk: 'network',
  azureFile: 'network',
  cephfs: 'network',
  gcePersistentDisk: 'network',
  glusterfs: 'network',
  iscsi: 'network',
  rbd: 'network',
};

/** Where the data of the pods are. `resources` may have the storage classes. */
export function readVolumeKeys(spec: Part, resources: readonly Part[], isDeployment = false): Keys {
  const keys = new Keys();
  const pod = spec.get('template', 'spec');
  const container = findBrokerContainer(pod);
  const environment = readEnvironment(container, resources);
  const mount = findDataMount(container, environment);
  if (mount === undefined) {
    keys.add('volumes', 'emptyDir', container, "no volume is mounted at RabbitMQ's data directory");
    return keys;
  }
  const isMounted = (name: string): boolean => name === mount.textAt('name');
  const claim = spec
    .get('volumeClaimTemplates')
    ?.items.find((one) => isMounted(one.textAt('metadata', 'name')));
  const volume = pod?.get('volumes')?.items.find((one) => isMounted(one.textAt('name'))) ?? null;
  const [, kind] = Object.entries(lastingVolumes).find(([key]) => volume?.get(key)) ?? [];
  const address = findAddressVariable(container);
  const isKept = claim !== undefined || kind !== undefined;
  if (isKept && address !== null) keys.addNewName('address', address);
  else if (isKept && isDeployment && !keepsName(pod, container, environment)) keys.addNewName('pod', mount);
  else if (claim !== undefined)
    keys.addAll(readStorageKeys(resources, claim.get('spec', 'storageClassName'), claim).list);
  else {
    const shared = volume?.textAt('persistentVolumeClaim', 'claimName') ?? '';
    const isOne = ['', '1'].includes(spec.textAt('replicas'));
    const isShared =
      shared !== '' && !isOne && findResource(resources, 'PersistentVolumeClaim', shared) === null;
    const remark = isShared ? `all pods share the volume ${shared}` : undefined;
    keys.add('volumes', kind ?? 'emptyDir', volume, remark);
  }
  return keys;
}

/** The size that the claim for the data volume requests; null if the files do not give it. */
export function readDataVolumeSize(spec: Part, resources: readonly Part[]): Part | null {
  const pod = spec.get('template', 'spec');
  const container = findBrokerContainer(pod);
  const name = findDataMount(container, readEnvironment(container, resources))?.textAt('name');
  const volume = pod?.itemsAt('volumes').find((one) => one.textAt('name') === name);
  const claim =
    spec.itemsAt('volumeClaimTemplates').find((one) => one.textAt('metadata', 'name') === name) ??
    findResource(
      resources,
      'PersistentVolumeClaim',
      volume?.textAt('persistentVolumeClaim', 'claimName') ?? '',
    );
  return claim?.get('spec', 'resources', 'requests', 'storage') ?? null;
}

/** The kind of the volumes that a storage class makes; nothing where they follow the pods, as usual. */
export function readStorageKeys(resources: readonly Part[], storage: Part | null, claim: Part): Keys {
  const keys = new Keys();
  const name = storage?.text ?? '';
  if (name !== '' && isLocalClass(resources, name))
    keys.add('volumes', 'local', storage ?? claim, `the storage class ${name} uses node-local volumes`);
  return keys;
}
