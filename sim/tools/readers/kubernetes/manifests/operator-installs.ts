/** Finds the cluster operator in the ways in which teams install it, and gives each as the Deployment that results. */
import { Part } from '../../../../inputs/manifests/part.ts';
import { mapReleases, type ReadValues } from './chart-values.ts';

/** The image of RabbitMQ's makers or of Bitnami, in any registry. Other products have a cluster operator too. */
export function isOperatorImage(image: string): boolean {
  return /(?:(?:^|\/)(?:rabbitmq-)?|rabbitmq\S*[_-])cluster-operator[:@]/.test(image);
}

/** The operator that an address in its repository installs. Null unless the address, or else `ref`, names a release. */
export function readRemoteOperator(address: Part | null, ref: Part | null = null): Part | null {
  const rest = /rabbitmq\/cluster-operator(?![\w-])(.*)/.exec(address?.text ?? '')?.[1];
  const version = /(?:^|[/=])v?(\d+\.\d+\.\d+)(?![\w.])/.exec(ref?.text ?? rest ?? '')?.[1];
  if (address === null || rest === undefined || version === undefined) return null;
  return buildDeployment(ref ?? address, `rabbitmqoperator/cluster-operator:${version}`);
}

/** The operators that Flux, Argo CD, K3s, Helmfile and `helmCharts` of Kustomize install. */
export function findInstalledOperators(
  resources: readonly Part[],
  documents: readonly Part[],
  readValues: ReadValues,
): readonly Part[] {
  const fromGit = resources.flatMap((resource) => {
    const spec = resource.get('spec');
    if (spec === null) return [];
    if (resource.textAt('kind') === 'GitRepository')
      return readRemoteOperator(spec.get('url'), spec.get('ref', 'tag')) ?? [];
    if (resource.textAt('kind') !== 'Application') return [];
    return [spec.get('source'), ...spec.itemsAt('sources')].flatMap(
      (source) => (source && readRemoteOperator(source.get('repoURL'), source.get('targetRevision'))) ?? [],
    );
  });
  return [
    ...fromGit,
    ...mapReleases(resources, documents, readValues, (_, values) => readOperatorValues(values)),
  ];
}

/**
 * The operator that these values of Bitnami's chart install. The chart replaces the operator's default image with one
 * of its own, so only `rabbitmqImage` shows the version of RabbitMQ.
 */
export function readOperatorValues(values: Part | null): Part | null {
  const own = values?.get('rabbitmq-cluster-operator') ?? values;
  const tag = own?.get('rabbitmqImage', 'tag') ?? null;
  if (own === null || tag === null || tag.text === '') return null;
  return buildDeployment(
    tag,
    `bitnami/rabbitmq-cluster-operator:${own.textAt('clusterOperator', 'image', 'tag')}`,
    `${own.textAt('rabbitmqImage', 'repository') || 'bitnami/rabbitmq'}:${tag.text}`,
  );
}

/** The names are those of the operator's own manifest, so that patches and `images` of Kustomize apply. */
function buildDeployment(place: Part, image: string, defaultImage = ''): Part {
  const env = defaultImage === '' ? [] : [{ name: 'DEFAULT_RABBITMQ_IMAGE', value: defaultImage }];
  return Part.made(
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'rabbitmq-cluster-operator', namespace: 'rabbitmq-system' },
      spec: { template: { spec: { containers: [{ name: 'operator', image, env }] } } },
    },
    place,
  );
}
