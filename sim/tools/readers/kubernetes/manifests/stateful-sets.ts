/**
 * Finds StatefulSets and Deployments of RabbitMQ among resources: manifests of a team, `helm template`, or
 * `kubectl get -o yaml`.
 */
import {
  readBudgetKeys,
  readLabels,
  readWorkerNodeKeys,
  selectByKind,
  readServiceKeys,
} from './related-resources.ts';
import { isBrokerImage } from './broker-image.ts';
import { detectClustering } from './clustering.ts';
import { listEmbeddedFiles } from './embedded-files.ts';
import { Keys, type FoundSet } from './found-set.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { findBrokerContainer, readDataVolumeSize, readSpecKeys, readVolumeKeys } from './pod-spec.ts';

export function findBrokerSets(resources: readonly Part[]): readonly Part[] {
  const deployments = selectByKind(resources, 'Deployment').filter((one) =>
    isBrokerImage(findBrokerContainer(one.get('spec', 'template', 'spec'))?.textAt('image') ?? ''),
  );
  const sets = selectByKind(resources, 'StatefulSet').filter((set) => {
    const container = findBrokerContainer(set.get('spec', 'template', 'spec'));
    if (container === null) return false;
    const variables = (container.get('env')?.items ?? []).map((one) => one.textAt('name'));
    return (
      isBrokerImage(container.textAt('image')) ||
      variables.some((name) => /^RABBITMQ_(?:ERL|NODE)/.test(name))
    );
  });
  return [...sets, ...deployments];
}

/** Reads a set with all that the other resources say about its pods. */
export function readStatefulSet(set: Part, resources: readonly Part[]): FoundSet {
  const spec = set.get('spec') ?? set;
  const written = set.textAt('metadata', 'name');
  // A template has a parameter in place of the name.
  const name = written === '' || written.includes('$') ? 'rabbitmq' : written;
  const keys = new Keys();
  const pods = {
    name,
    namespace: set.textAt('metadata', 'namespace'),
    labels: readLabels(spec.get('template', 'metadata', 'labels')),
    service: spec.textAt('serviceName'),
  };
  keys.addAll(readWorkerNodeKeys(resources, name).list);
  keys.addAll(readScriptedHook(spec, resources).list);
  keys.addAll(readSpecKeys(spec).list);
  const dialect = set.textAt('kind') === 'Deployment' ? 'Deployment' : 'StatefulSet';
  if (dialect === 'StatefulSet' && set.textAt('apiVersion') === 'apps/v1beta1')
    keys.add('updateStrategy', { type: 'OnDelete' }, null, 'the default of apps/v1beta1');
  if (dialect === 'StatefulSet') keys.addAll(readServiceKeys(resources, pods).list);
  keys.addAll(readVolumeKeys(spec, resources, dialect === 'Deployment').list);
  keys.addAll(readBudgetKeys(resources, pods).list);
  const container = findBrokerContainer(spec.get('template', 'spec'));
  const image = container?.textAt('image') ?? '';
  const memoryLimit = container?.get('resources', 'limits', 'memory') ?? null;
  keys.addSizes(memoryLimit, readDataVolumeSize(spec, resources));
  const replicas = spec.get('replicas');
  return {
    dialect,
    name,
    workload: { namespace: pods.namespace, container: container?.textAt('name') ?? '', image },
    replicas: replicas === null ? 1 : Number(replicas.text),
    replicasPart: replicas,
    keys: keys.list,
    clustering: replicas?.text === '1' ? 'formed' : detectClustering(set, resources),
    home: spec,
    losesName: keys.losesName,
    memoryLimit,
    image,
    isDefaultImage: false,
  };
}

/**
 * A stop hook that runs a script of a ConfigMap. A script that asks whether the node can be spared waits for that, in
 * the end for the time that `timeout` allows, and then stops the node.
 */
function readScriptedHook(spec: Part, resources: readonly Part[]): Keys {
  const keys = new Keys();
  const hook = findBrokerContainer(spec.get('template', 'spec'))?.get('lifecycle', 'preStop') ?? null;
  const command = (hook?.get('exec', 'command')?.items ?? []).map(({ text }) => text).join(' ');
  const scripts = listEmbeddedFiles(resources).filter(({ name }) => name.endsWith('.sh'));
  const own = scripts.find(({ name }) => command.endsWith(`/${name}`));
  if (own === undefined) return keys;
  const text = own.decoded ?? own.part.text;
  const isAsking = scripts.some(({ part, decoded }) =>
    /check_if_node_is_quorum_critical/.test(decoded ?? part.text),
  );
  const wait = /\btimeout (\d+)/.exec(text)?.[1];
  if (isAsking && wait !== undefined) {
    const waiting = `rabbitmq-upgrade await_online_quorum_plus_one -t ${wait}; rabbitmqctl stop_app`;
    keys.add('preStop', { exec: { command: waiting } }, hook);
  } else keys.add('preStop', { exec: { command: ['sh', '-c', text] } }, hook);
  return keys;
}
