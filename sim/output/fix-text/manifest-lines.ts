/** The settings that fix a weakness, in the format of the file that the user has to change. */
import { computeOverrideBytes } from '../../scenario/predictions/container-limit.ts';

const OVERRIDE_KEY = 'total_memory_available_override_value';

/** A change of the manifest that prevents a weakness. */
export type ManifestRemedy =
  | 'parallel'
  | 'names'
  | 'startup-probe'
  | 'old-startup-probe'
  | 'probe-timeout'
  | 'size-hint'
  | 'readiness-probe'
  | 'readiness-probe-and-parallel'
  | 'hook'
  | 'hook-time'
  | 'grace'
  | 'budget'
  | 'budget-selector'
  | 'volumes'
  | 'network-volumes'
  | 'host-names'
  | 'machines'
  | 'zones'
  | 'memory'
  | 'memory-with-limit'
  | 'clean-up'
  | 'discovery'
  | 'replicas'
  | 'no-liveness-probe'
  | 'ordered'
  | 'evict-unready';

/** Kind of file in which the team changes the pods. */
export type ManifestKind =
  | 'StatefulSet'
  | 'Deployment'
  | 'RabbitmqCluster'
  | 'bitnami'
  | 'groundhog2k'
  | 'cloudpirates'
  | 'rabbitmq-ha';

/** `scenario` stands for `nodes` of a scenario. */
export type FileKind = ManifestKind | 'scenario';

export interface RemedyLine {
  /** `conf` is the syntax of rabbitmq.conf, and `words` describe a change that is more than a line. */
  readonly syntax: 'yaml' | 'conf' | 'words';
  readonly text: string;
  /** True if words stand for a value that only the owner knows. */
  readonly hasPlaceholder?: true;
}

/** A string has lines of YAML. */
type RemedyText = string | readonly RemedyLine[];
type Lines = Readonly<Partial<Record<FileKind, RemedyText>>> & { readonly usual: RemedyText };

const asYaml = (text: string): RemedyLine => ({ syntax: 'yaml', text });
const asConf = (text: string): RemedyLine => ({ syntax: 'conf', text });
const asWords = (text: string): RemedyLine => ({ syntax: 'words', text });
const markPlaceholder = (line: RemedyLine): RemedyLine => ({ ...line, hasPlaceholder: true });

/** Covers the wait of a hook and the time in which the node stops. Every fix of this line gives the same value. */
const gracePeriod = 'terminationGracePeriodSeconds: 900';

const hook = '{ exec: { command: [sh, -c, "rabbitmq-upgrade await_online_quorum_plus_one -t 600"] } }';

const lines: Readonly<Record<ManifestRemedy, Lines>> = {
  parallel: {
    usual: 'podManagementPolicy: Parallel',
    RabbitmqCluster: 'override: { statefulSet: { spec: { podManagementPolicy: Parallel } } }',
  },
  names: { usual: 'publishNotReadyAddresses: true' },
  'startup-probe': {
    usual: 'startupProbe: { tcpSocket: { port: 5672 }, failureThreshold: 360 }',
    bitnami: 'customStartupProbe: { tcpSocket: { port: amqp }, failureThreshold: 360 }',
    groundhog2k: 'customStartupProbe: { tcpSocket: { port: amqp }, failureThreshold: 360 }',
    cloudpirates: 'livenessProbe: { enabled: false }',
  },
  'old-startup-probe': {
    usual: 'metadata: { annotations: { rabbitmq.com/legacy-startup-probe: "true" } }',
    scenario:
      'startupProbe: null # in the RabbitmqCluster the annotation rabbitmq.com/legacy-startup-probe: "true"',
  },
  'probe-timeout': { usual: 'livenessProbe: { timeoutSeconds: 30 }' },
  'size-hint': {
    usual: [markPlaceholder(asYaml('cluster_formation.target_cluster_size_hint: the number of pods'))],
    RabbitmqCluster: [
      markPlaceholder(asConf('cluster_formation.target_cluster_size_hint = the number of pods')),
    ],
  },
  'readiness-probe': {
    usual: 'readinessProbe: { tcpSocket: { port: 5672 } }',
    bitnami: 'customReadinessProbe: { tcpSocket: { port: amqp } }',
    groundhog2k: 'customReadinessProbe: { tcpSocket: { port: amqp } }',
  },
  // With pods that start one after the other, such a probe alone would keep a cluster from starting again.
  'readiness-probe-and-parallel': {
    usual: 'readinessProbe: { tcpSocket: { port: 5672 } }\npodManagementPolicy: Parallel',
    bitnami: 'customReadinessProbe: { tcpSocket: { port: amqp } }\npodManagementPolicy: Parallel',
    groundhog2k: 'customReadinessProbe: { tcpSocket: { port: amqp } }\npodManagementPolicy: Parallel',
  },
  hook: {
    usual: `lifecycle: { preStop: ${hook} }`,
    scenario: `preStop: ${hook}`,
    bitnami: `lifecycleHooks: { preStop: ${hook} }`,
    cloudpirates:
      'customScripts: { preStop: { enabled: true, command: [sh, -c, "rabbitmq-upgrade await_online_quorum_plus_one -t 600"] } }',
  },
  'hook-time': { usual: gracePeriod },
  grace: { usual: gracePeriod },
  budget: {
    usual: 'podDisruptionBudget: { maxUnavailable: 1 }',
    StatefulSet: [asWords('a PodDisruptionBudget for these pods, with maxUnavailable: 1')],
    RabbitmqCluster: [asWords('a PodDisruptionBudget for these pods, with maxUnavailable: 1')],
    bitnami: 'pdb: { create: true, minAvailable: "", maxUnavailable: 1 }',
    cloudpirates: 'pdb: { create: true, maxUnavailable: 1 }',
  },
  'budget-selector': {
    usual: [markPlaceholder(asYaml('selector: { matchLabels: the labels of the pods }'))],
    RabbitmqCluster: [
      markPlaceholder(
        asYaml('selector: { matchLabels: { app.kubernetes.io/name: the name of the RabbitmqCluster } }'),
      ),
    ],
  },
  volumes: {
    usual: 'persistence: { enabled: true }',
    scenario: 'volumes: network',
    StatefulSet: [asWords('volumeClaimTemplates, with a volume at /var/lib/rabbitmq')],
    Deployment: [asWords('a StatefulSet, with volumeClaimTemplates for /var/lib/rabbitmq')],
    RabbitmqCluster: 'persistence: { storage: 10Gi }',
    groundhog2k: 'storage: { requestedSize: 10Gi }',
  },
  'network-volumes': {
    usual: [asWords('a storageClass whose volumes can move between worker nodes')],
    scenario: 'volumes: network',
  },
  'host-names': {
    usual: [
      markPlaceholder(asYaml('RABBITMQ_NODENAME: rabbit@$(MY_POD_NAME).SERVICE.NAMESPACE.svc.cluster.local')),
      asYaml(
        'MY_POD_NAME: { valueFrom: { fieldRef: { fieldPath: metadata.name } } } # before RABBITMQ_NODENAME',
      ),
      asConf('cluster_formation.k8s.address_type = hostname'),
      markPlaceholder(asConf('cluster_formation.k8s.hostname_suffix = .SERVICE.NAMESPACE.svc.cluster.local')),
    ],
    Deployment: 'hostname: rabbitmq',
    bitnami: 'clustering: { addressType: hostname }',
  },
  memory: {
    usual: [markPlaceholder(asConf(`${OVERRIDE_KEY} = 80% of the limit, in bytes`))],
    bitnami: 'memoryHighWatermark: { enabled: true }',
    cloudpirates: 'config: { memoryHighWatermark: { enabled: true } }',
  },
  // The chart refuses a relative watermark unless the limit is written out.
  'memory-with-limit': {
    usual: 'resources: { limits: { memory: 2Gi } }\nmemoryHighWatermark: { enabled: true }',
  },
  zones: {
    usual: [
      asWords('worker nodes in three zones, and topologySpreadConstraints on topology.kubernetes.io/zone'),
    ],
    scenario: [asWords('machines in three zones, with fewer than half of the pods in any one zone')],
  },
  'clean-up': { usual: [asConf('cluster_formation.node_cleanup.only_log_warning = true')] },
  discovery: {
    usual: [asConf('cluster_formation.peer_discovery_backend = k8s')],
    bitnami: 'clustering: { enabled: true }',
    groundhog2k: 'k8sPeerDiscoveryPlugin: { enabled: true }',
    cloudpirates: 'peerDiscoveryK8sPlugin: { enabled: true }',
  },
  machines: { usual: [asWords('one worker node per pod')] },
  replicas: {
    usual: 'replicaCount: 3',
    scenario: 'replicas: 3',
    StatefulSet: 'replicas: 3',
    Deployment: 'replicas: 3',
    RabbitmqCluster: 'replicas: 3',
  },
  'no-liveness-probe': { usual: 'livenessProbe: null', bitnami: 'livenessProbe: { enabled: false }' },
  ordered: {
    usual: 'podManagementPolicy: OrderedReady',
    RabbitmqCluster: 'override: { statefulSet: { spec: { podManagementPolicy: OrderedReady } } }',
  },
  'evict-unready': {
    usual: 'unhealthyPodEvictionPolicy: AlwaysAllow # in the spec of the PodDisruptionBudget',
  },
};

/** The lines to put into a file of this kind. Without the container's memory limit, a size is given in words. */
export function formatRemedyLines(
  remedy: ManifestRemedy,
  kind: FileKind,
  memoryLimitBytes?: number,
): readonly RemedyLine[] {
  // The usual lines are those of a scenario or a chart, which mean nothing in a Deployment.
  const alike = kind === 'Deployment' ? lines[remedy].StatefulSet : undefined;
  const text = lines[remedy][kind] ?? alike ?? lines[remedy].usual;
  const own = typeof text === 'string' ? text.split('\n').map(asYaml) : text;
  if (own === lines.memory.usual && memoryLimitBytes !== undefined)
    return [asConf(`${OVERRIDE_KEY} = ${computeOverrideBytes(memoryLimitBytes)}`)];
  return remedy === 'hook' ? [...own, asYaml(gracePeriod)] : own;
}
