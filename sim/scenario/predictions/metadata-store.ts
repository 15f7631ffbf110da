import { getVersion, type Version } from '../../catalog/versions/versions.ts';

interface StoreSettings {
  readonly rabbitmq?: string | undefined;
  readonly metadataStore?: Version['metadataStore'] | undefined;
  readonly nodes: readonly { readonly rabbitmq?: string | undefined }[];
}

/** Metadata store of the clusters: the one that the scenario names, or else Mnesia if any node's version uses it. */
export function chooseMetadataStore({
  rabbitmq,
  metadataStore,
  nodes,
}: StoreSettings): Version['metadataStore'] {
  if (metadataStore !== undefined) return metadataStore;
  const versions = nodes.map((node) => getVersion(node.rabbitmq ?? rabbitmq));
  return versions.every((version) => version.metadataStore === 'khepri') ? 'khepri' : 'mnesia';
}
