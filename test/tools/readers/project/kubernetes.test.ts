/** Manifests, kustomizations and Helm values in a repository. */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { perform } from '../../../app/cli/captured.ts';
import { type Files, findingsIn, kindsIn, repository } from './repository.ts';

const deployment = (container = '', pod = '', replicas = 1): string => `kind: Deployment
metadata: { name: mq }
spec:
  replicas: ${replicas}
  template:
    metadata: { labels: { app: mq } }
    spec:
      terminationGracePeriodSeconds: 600
      containers:
        - { name: mq, image: "rabbitmq:4.3", ${container} }
      ${pod}
`;
const mount = 'volumeMounts: [{ name: data, mountPath: /var/lib/rabbitmq }]';
const claim = 'volumes: [{ name: data, persistentVolumeClaim: { claimName: mq } }]';
const operated = (replicas: number): string =>
  `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mq }\nspec:\n  replicas: ${replicas}\n`;
const object = (kind: string, spec: string): string =>
  `apiVersion: rabbitmq.com/v1beta1\nkind: ${kind}\nmetadata: { name: a }\nspec: { ${spec}, rabbitmqClusterReference: { name: mq } }\n`;
const clustersIn = (files: Files) => readProject([repository(files)]).clusters;

test.each<[string, Files, string[]]>([
  ['no volume', { 'mq.yaml': deployment() }, ['volumes']],
  ['a volume, but a new name for each pod', { 'mq.yaml': deployment(mount, claim) }, ['host_names']],
  [
    'a node name from a ConfigMap in another file',
    {
      'mq.yaml': deployment(`${mount}, envFrom: [{ configMapRef: { name: env } }]`, claim),
      'env.yaml': 'kind: ConfigMap\nmetadata: { name: env }\ndata: { RABBITMQ_NODENAME: rabbit@localhost }\n',
    },
    [],
  ],
  [
    'an image that may keep its data anywhere',
    {
      'mq.yaml': deployment(mount.replace('/var/lib/rabbitmq', '/data'), claim).replace(
        'rabbitmq:4.3',
        'acme/rabbitmq:7',
      ),
    },
    ['?no_data_volume', '?end_of_life', '?missing_configuration'],
  ],
  ['replicas that never join', { 'mq.yaml': deployment('', '', 3) }, ['never_join', 'volumes']],
  [
    'guest behind a load balancer',
    {
      'mq.yaml': deployment(),
      'lb.yaml':
        'kind: Service\nspec: { type: LoadBalancer, selector: { app: mq }, ports: [{ port: 5672 }] }\n',
    },
    ['volumes', 'default_user'],
  ],
])('a Deployment with %s', (_, files, kinds) => {
  expect(kindsIn(files)).toEqual(kinds);
});

test('memory limits and volume sizes reach the scenario', () => {
  const [cluster] = clustersIn({
    'mq.yaml': deployment(`${mount}, resources: { limits: { memory: 512Mi } }`, claim),
    'pvc.yaml':
      'kind: PersistentVolumeClaim\nmetadata: { name: mq }\nspec: { resources: { requests: { storage: 2Gi } } }\n',
  });
  expect(cluster!.scenario!.text).toContain(
    '  resources: { limits: { memory: "512Mi" } }\n  persistence: { storage: "2Gi" }\n',
  );
});

test('topology objects belong to the nearest cluster of their name, and keep their lines', async () => {
  const files = {
    'east/mq.yaml': operated(1),
    'east/queue.yaml': object('Queue', 'name: letters'),
    'west/mq.yaml': operated(1),
    'west/queue.yaml': object('Queue', 'name: parcels, type: quorum'),
  };
  expect(
    clustersIn(files).map(({ name, declared }) => [name, declared.queues.map((queue) => queue.name)]),
  ).toEqual([
    ['mq in east/mq.yaml', ['letters']],
    ['mq in west/mq.yaml', ['parcels']],
  ]);
  expect(findingsIn(files)).toEqual(['non_durable_queue east/queue.yaml:4']);
  const root = repository({
    'mq.yaml': `${operated(3)}  image: rabbitmq:3.13.7\n`,
    'ha.yaml': object('Policy', 'name: ha, pattern: ".*", definition: { ha-mode: all }'),
  });
  const conf = ['mq.yaml', 'ha.yaml'].flatMap((file) => ['--conf', path.join(root, file)]);
  expect((await perform(['upgrade', '--to', '4.2', '--no-rehearsal', '--details', ...conf])).out).toContain(
    'ha.yaml:4',
  );
});

test('an overlay is built with its patches, images and generated ConfigMaps, and its base is not a cluster', () => {
  const conf = 'volumeMounts: [{ name: conf, mountPath: /etc/rabbitmq/conf.d }]';
  const files = {
    'base/kustomization.yaml': 'resources: [mq.yaml]\n',
    'base/mq.yaml': deployment(conf, 'volumes: [{ name: conf, configMap: { name: conf } }]'),
    'live/kustomization.yaml': `resources: [../base]
patches: [{ path: disk.yaml }]
images: [{ name: rabbitmq, newTag: "4.1" }]
configMapGenerator: [{ name: conf, files: [20.conf=own.conf] }]
`,
    'live/disk.yaml': `kind: Deployment\nmetadata: { name: mq }\nspec: { template: { spec: { hostname: mq, containers: [{ name: mq, ${mount} }], ${claim} } } }\n`,
    'live/own.conf': '\nmqtt.default_user = a\n',
  };
  expect(findingsIn(files)).toEqual([
    'refused_setting live/own.conf:2',
    'end_of_life live/kustomization.yaml:3',
  ]);
});

describe('Helm', () => {
  const umbrella = (source: string): string =>
    `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n  - { name: rabbitmq, alias: bus, version: 14.7.0, condition: bus.enabled, repository: "${source}" }\n`;
  const bitnami = umbrella('oci://registry-1.docker.io/bitnamicharts');
  const release =
    'kind: HelmRelease\nmetadata: { name: rabbitmq }\nspec: { chart: { spec: { chart: rabbitmq, sourceRef: { name: charts } } }, values: { replicaCount: 3 } }\n';
  const source = (url: string): string =>
    `kind: HelmRepository\nmetadata: { name: charts }\nspec: { url: "${url}" }\n`;
  const argo =
    'kind: Application\nmetadata: { name: rabbitmq }\nspec:\n  sources:\n    - { chart: rabbitmq, repoURL: "https://charts.bitnami.com/bitnami", helm: { valueFiles: [$values/mq/values.yaml] } }\n';
  const values = 'replicaCount: 3\n';
  test.each<[string, Files, nodes: number[], unread: number]>([
    ['a dependency', { 'Chart.yaml': bitnami, 'values.yaml': 'bus: { replicaCount: 3 }' }, [3], 0],
    [
      'a dependency with more values',
      {
        'Chart.yaml': bitnami,
        'values.yaml': 'bus: { enabled: false }',
        'values-prod.yaml': 'bus: { enabled: true, replicaCount: 5 }',
      },
      [5],
      0,
    ],
    [
      'an unknown dependency',
      { 'Chart.yaml': umbrella('https://charts.example'), 'values.yaml': 'bus: { replicaCount: 3 }' },
      [],
      1,
    ],
    [
      'an own chart',
      {
        'Chart.yaml': 'apiVersion: v2\nname: rabbitmq\nversion: 0.1.0\n',
        'values.yaml': `${values}image: { repository: bitnami/rabbitmq }`,
      },
      [],
      1,
    ],
    [
      'a HelmRelease',
      { 'mq.yaml': release, 'charts.yaml': source('https://charts.bitnami.com/bitnami') },
      [3],
      0,
    ],
    [
      'a HelmRelease of an unknown chart',
      { 'mq.yaml': release, 'charts.yaml': source('https://charts.example') },
      [],
      1,
    ],
    ['Argo CD', { 'apps/mq.yaml': argo, 'mq/values.yaml': values }, [3], 0],
    [
      'values with an install command',
      { 'rabbitmq/values.yaml': values, 'README.md': 'helm install mq \\\n bitnami/rabbitmq -f values.yaml' },
      [3],
      0,
    ],
    ['values alone', { 'rabbitmq/values.yaml': values }, [], 1],
  ])('%s', (_, files, nodes, unread) => {
    const project = readProject([repository(files)]);
    expect(project.clusters.map((cluster) => cluster.nodes.length)).toEqual(nodes);
    expect(project.unread.map(({ command }) => command)).toEqual(
      Array.from({ length: unread }, () => expect.stringContaining('helm template') as string),
    );
  });
});
