/** Plugins that manifests refer to, but do not seem to provide. */
import type { ConfSetting } from '../../cluster/conf-file.ts';
import { officialImage } from '../../kubernetes/manifests/clustering.ts';
import { listEmbeddedFiles } from '../../kubernetes/manifests/embedded-files.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { findBrokerContainer } from '../../kubernetes/manifests/pod-spec.ts';
import type { Literal } from '../project.ts';
import { toLocation } from '../project-files.ts';

/** The module of a peer discovery backend, where the name of its plugin belongs. */
export function findMisspeltPlugins(resources: readonly Part[]): readonly Literal[] {
  return listEmbeddedFiles(resources).flatMap(({ name: file, part }) => {
    const name = /^[^%#\n]*\b(rabbit_peer_discovery_(?:k8s|aws|consul|etcd))\b/m.exec(part.text)?.[1];
    return file === 'enabled_plugins' && name !== undefined
      ? { kind: 'misspelt_plugin' as const, name, location: toLocation(part.place) }
      : [];
  });
}

/** The plugin of the peer discovery backend, if the image is the official one and nothing may enable plugins. */
export function findMissingPlugin(
  workload: Part,
  resources: readonly Part[],
  conf: readonly ConfSetting[],
): readonly Literal[] {
  const setting = conf.findLast(({ key }) => key === 'cluster_formation.peer_discovery_backend');
  const backend = /^(?:rabbit_peer_discovery_)?(k8s|aws|consul|etcd)$/.exec(setting?.value ?? '')?.[1];
  const image = findBrokerContainer(workload.get('spec', 'template', 'spec'))?.textAt('image') ?? '';
  if (backend === undefined || !setting?.place || !officialImage.test(image)) return [];
  const texts = [
    ...workload.scalars.map(({ text }) => text),
    ...listEmbeddedFiles(resources).flatMap(({ name, part, decoded }) => [name, decoded ?? part.text]),
  ];
  if (texts.some((text) => /plugins|rabbitmq_peer_discovery|^\/etc\/rabbitmq\/?$/i.test(text))) return [];
  return [
    {
      kind: 'missing_plugin',
      name: `rabbitmq_peer_discovery_${backend}`,
      location: toLocation(setting.place),
    },
  ];
}
