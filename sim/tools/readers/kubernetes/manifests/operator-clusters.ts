/** Reads a `RabbitmqCluster`: the pods that the cluster operator makes from it, by the version of the operator. */
import { findBrokerSets } from './stateful-sets.ts';
import { readAffinityKeys, readSpecKeys, readStorageKeys } from './pod-spec.ts';
import {
  readBudgetKeys,
  readLabels,
  readWorkerNodeKeys,
  findResource,
  selectByKind,
} from './related-resources.ts';
import { findDefaultImage } from './default-images.ts';
import { Keys, type FoundSet } from './found-set.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { isOperatorImage } from './operator-installs.ts';
import { readTolerationKeys } from './placement.ts';

/** Annotation with which a newer operator keeps the startup probe of its predecessors. */
const legacyProbe = 'rabbitmq.com/legacy-startup-probe';

const commandLineProbe = {
  exec: { command: ['rabbitmqctl', 'eval', 'true = rabbit_nodes:reached_target_cluster_size().'] },
  initialDelaySeconds: 10,
  timeoutSeconds: 5,
  failureThreshold: 30,
};

/** The last version of the operator whose startup probe every RabbitMQ can answer (KB-44). */
export const beforePageProbe = '2.21';
export const firstWithPageProbe = '2.22';

export function readOperatorSet(cluster: Part, resources: readonly Part[]): FoundSet {
  const spec = cluster.get('spec') ?? cluster;
  const name = cluster.textAt('metadata', 'name') || 'rabbitmq';
  const namespace = cluster.textAt('metadata', 'namespace');
  const built = findResource(findBrokerSets(resources), 'StatefulSet', `${name}-server`, namespace);
  const replicas = spec.get('replicas');
  const keys = new Keys();
  keys.addAll(readWorkerNodeKeys(resources, `${name}-server`).list);
  keys.addAll(readOperatorKeys(resources, built).list);
  keys.addAll(readSpecKeys(spec.get('override', 'statefulSet', 'spec')).list);
  const grace = spec.get('terminationGracePeriodSeconds');
  keys.add('terminationGracePeriodSeconds', grace?.data, grace);
  const annotations = cluster.get('metadata', 'annotations');
  // The operator only asks whether the annotation is there, so even "false" counts.
  if (annotations?.has(legacyProbe) === true)
    keys.add('startupProbe', commandLineProbe, annotations.get(legacyProbe) ?? annotations);
  keys.add('delayStartSeconds', spec.get('delayStartSeconds')?.data, spec.get('delayStartSeconds'));
  keys.addAll(readTolerationKeys(spec.get('tolerations')).list);
  keys.addAll(readAffinityKeys(spec.get('affinity')).list);
  keys.addAll(readPersistenceKeys(spec, resources).list);
  keys.addSizes(spec.get('resources', 'limits', 'memory'), spec.get('persistence', 'storage'));
  const labels = new Map([
    ...readLabels(cluster.get('metadata', 'labels')),
    ['app.kubernetes.io/name', name],
    ['app.kubernetes.io/component', 'rabbitmq'],
    ['app.kubernetes.io/part-of', 'rabbitmq'],
  ]);
  keys.addAll(readBudgetKeys(resources, { name, namespace, labels, service: `${name}-nodes` }).list);
  const operator = keys.list.find(({ key }) => key === 'operator')?.value;
  const usual =
    findConfiguredImage(resources)?.text ??
    findDefaultImage('operator', typeof operator === 'string' ? operator : undefined);
  const image = spec.textAt('image');
  if (image === '') keys.assume('image', usual, 'the default image of this operator version');
  return {
    dialect: 'RabbitmqCluster',
    name: `${name}-server`,
    workload: { namespace, container: 'rabbitmq', image: image || usual },
    replicas: replicas === null ? 1 : Number(replicas.text),
    replicasPart: replicas,
    keys: keys.list,
    clustering: 'formed',
    home: spec,
    losesName: false,
    // The operator passes the limit on to RabbitMQ.
    memoryLimit: null,
    image: image || usual,
    isDefaultImage: image === '',
  };
}

/** The default image that the operator's Deployment sets in place of the built-in one. */
export function findConfiguredImage(resources: readonly Part[]): Part | null {
  const variable = selectByKind(resources, 'Deployment')
    .flatMap((each) => each.itemsAt('spec', 'template', 'spec', 'containers'))
    .flatMap((container) => container.itemsAt('env'))
    .find((each) => each.textAt('name') === 'DEFAULT_RABBITMQ_IMAGE' && each.textAt('value') !== '');
  return variable?.get('value') ?? null;
}

/** The version of the operator: from its Deployment, from the StatefulSet that it has built, or else a guess. */
function readOperatorKeys(resources: readonly Part[], built: Part | null): Keys {
  const keys = new Keys();
  for (const deployment of selectByKind(resources, 'Deployment')) {
    const containers = deployment.get('spec', 'template', 'spec', 'containers')?.items ?? [];
    for (const container of containers) {
      const image = container.get('image');
      if (image === null || !isOperatorImage(image.text)) continue;
      const version = /operator:v?(\d+\.\d+(?:\.\d+)?)/.exec(image.text)?.[1];
      keys.add('operator', version, image);
    }
  }
  if (built !== null) {
    const [version, why] = inferBuilder(built);
    keys.assume('operator', version, `the StatefulSet ${why}`);
  }
  keys.assume('operator', beforePageProbe, 'the cluster operator version was not found');
  return keys;
}

/** Version of the operator that builds such a set, with the mark by which the version is known. */
function inferBuilder(built: Part): readonly [version: string, why: string] {
  const probe = readSpecKeys(built.get('spec')).list.find(({ key }) => key === 'startupProbe');
  if (probe?.part?.get('httpGet')) return [firstWithPageProbe, 'has an HTTP startup probe'];
  if (probe !== undefined) return [beforePageProbe, 'has an exec startup probe'];
  if (built.textAt('spec', 'podManagementPolicy') === 'Parallel') return ['2.19', 'has no startup probe'];
  return ['1.5', 'has podManagementPolicy OrderedReady'];
}

function readPersistenceKeys(spec: Part, resources: readonly Part[]): Keys {
  const keys = new Keys();
  const persistence = spec.get('persistence');
  if (persistence === null) return keys;
  const storage = persistence.get('storage');
  // The operator ignores `emptyDir` unless the storage is zero.
  const isNone = storage !== null && /^0(?:\.0+)?[a-zA-Z]*$/.test(storage.text);
  if (isNone) keys.add('volumes', 'emptyDir', storage);
  keys.addAll(readStorageKeys(resources, persistence.get('storageClassName'), persistence).list);
  return keys;
}
