// Promise: advice fits the files that it is about, and claims no more than they show.
import { expect, test } from 'vitest';
import { survey } from '../../../../sim/tools/audit/survey.ts';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { readSources } from '../../../../sim/tools/readers/sources.ts';
import { compose, type Files, kindsIn, repository } from './repository.ts';

const clustersIn = (files: Files) => readProject([repository(files)]).clusters;
const getFinding = (kind: string, files: Files) =>
  clustersIn(files)
    .flatMap((cluster) => listStaticFindings(cluster))
    .find((each) => each.kind === kind);

const wrapper = (extraConfiguration: string, version = '14.6.6'): Files => ({
  'Chart.yaml': {
    apiVersion: 'v2',
    name: 'bakery',
    dependencies: [
      {
        name: 'rabbitmq',
        alias: 'post',
        version,
        repository: 'https://charts.bitnami.com/bitnami',
      },
    ],
  },
  'values.yaml': { post: { replicaCount: 3, extraConfiguration } },
});

test.each([
  ['heartbeat = 30', 'amqp'],
  ['listeners.tcp = none', '5671'],
  ['listeners.tcp = none\nlisteners.ssl.default = 6671', '6671'],
  ['listeners.tcp.default = 6672', '6672'],
])('with %j, the advised probe uses port %s, under the key of the subchart', (conf, port) => {
  expect(getFinding('readiness_probe', wrapper(conf))?.fix?.summary).toBe(
    `In the Helm values, set post: { customReadinessProbe: { tcpSocket: { port: ${port} } } }.`,
  );
});

test('an old chart is not advised a key that it does not read', () => {
  const [old, newer] = ['8.0.2', '14.6.6'].map(
    (version) => getFinding('startup_probe', wrapper('', version))?.fix?.summary,
  );
  expect(old).toContain('version 8.6.0 or later');
  expect(newer).toContain('customStartupProbe');
});

test.each(['>=0.0.0-0', '*', '10.x.x', '^10.0.2', '>= 8.0.0, < 11', '8.0.0 - 10.3', '7.x || 10.x'])(
  'the range %s stands for its newest chart, as an assumption',
  (range) => {
    const finding = getFinding('readiness_probe', wrapper('', range));
    expect(finding?.fix?.summary).toContain('set post: { customReadinessProbe');
    expect(finding?.message).toContain('assumes');
  },
);

test.each(['~8.0.2', '8.5.x', '<8.6.0'])('the range %s ends before a newer key', (range) => {
  expect(getFinding('startup_probe', wrapper('', range))?.fix?.summary).toContain('8.6.0 or later');
});

test('a lock file decides the version of a range, unless it is out of date', () => {
  const lock = { 'Chart.lock': { dependencies: [{ name: 'rabbitmq', version: '8.0.2' }] } };
  const [locked, stale] = ['>=8.0.0', '14.x'].map(
    (range) => getFinding('startup_probe', { ...wrapper('', range), ...lock })?.fix?.summary,
  );
  expect(locked).toContain('version 8.0.2');
  expect(stale).not.toContain('8.0.2');
});

test.each([
  ['Compose', (mib: number): Files => ({ 'compose.yaml': compose({ mem_limit: `${mib}m` }) })],
  [
    'a chart',
    (mib: number): Files => ({
      ...wrapper(''),
      'values.yaml': { post: { resources: { limits: { memory: `${mib}Mi` } } } },
    }),
  ],
])('%s: a limit is not passed on if an idle node would raise an alarm', (_, limitTo) => {
  expect(getFinding('memory', limitTo(200))?.fix).toMatchObject({
    summary: expect.stringContaining('at least 512 MiB'),
    lines: [],
  });
  expect(getFinding('memory', limitTo(512))?.fix?.lines).toHaveLength(1);
});

test('values that leave a setting to the chart are cited at their image, not their first line', () => {
  const files = { 'rabbitmq-values.yaml': 'ulimitNofiles: "65536"\nimage:\n  tag: 3.13.7\n' };
  for (const kind of ['readiness_probe', 'single_node'])
    expect(getFinding(kind, files)?.location?.line).toBe(2);
});

test('without a release name, a finding names the chart that includes the broker', () => {
  expect(getFinding('readiness_probe', wrapper(''))?.title).toContain('the pods of "bakery"');
});

test.each([true, false])(
  'a lost data directory is only simulated if a known queue is durable (%s)',
  async (durable) => {
    const volumes = [
      'data:/var/lib/rabbitmq',
      './d.json:/etc/rabbitmq/d.json',
      './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf',
    ];
    const root = repository({
      'compose.yaml': compose({ hostname: null, volumes }),
      'rabbitmq.conf': 'load_definitions = /etc/rabbitmq/d.json\n',
      'd.json': { queues: [{ name: 'loaves', vhost: '/', durable, arguments: {} }] },
    });
    const { risks } = survey((await readSources([root])).clusters[0]!, () => undefined);
    expect(risks.find(({ kind }) => kind === 'unstable_node_name')?.trials).toHaveLength(Number(durable));
  },
);

test('docker exec belongs to the containers, not to a broker that a script installs', () => {
  const clusters = clustersIn({
    'compose.yaml': compose(),
    Makefile: `up:\n\tdocker exec mq rabbitmqctl join_cluster rabbit@a\n\tdocker exec mq rabbitmqctl set_policy spare '.*' '{"ha-mode":"all"}'\n`,
    'scripts/install.sh': 'apt-get install -y rabbitmq-server\n',
  });
  expect(clusters.map(({ platform, literals }) => [platform, literals.map(({ kind }) => kind)])).toEqual([
    ['compose', ['mirroring']],
  ]);
});

test('each service is described with the port that it publishes', () => {
  const service = (name: string, port: string): string =>
    compose({ ports: [port] }, [name]).replace('services:\n', '');
  const files = {
    'compose.yaml': `services:\n${service('mq1', '5672:5672')}${service('mq2', '15673:15672')}`,
    'README.md': 'rabbitmqctl join_cluster rabbit@mq1',
  };
  expect(getFinding('default_user', files)?.message).toContain('ports 5672 and 15673 are published');
});

const statefulSet = (container: object): object => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'post' },
  spec: {
    replicas: 3,
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    template: {
      spec: {
        containers: [
          {
            name: 'post',
            image: 'rabbitmq:4.2',
            volumeMounts: [{ name: 'data', mountPath: '/var/lib/rabbitmq' }],
            ...container,
          },
        ],
        volumes: [{ name: 'conf', configMap: { name: 'post' } }],
      },
    },
  },
});

test('a node name with the address of the pod is reported for an unknown image too', () => {
  const env = [
    { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'RABBITMQ_NODENAME', value: 'rabbit@$(IP)' },
  ];
  expect(kindsIn({ 'set.json': statefulSet({ image: 'acme/rabbitmq:abc', env }) })).toContain('host_names');
});

test.each([
  ['rabbitmq:4.2', {}, true],
  ['rabbitmq:4.2', { enabled_plugins: '[rabbitmq_peer_discovery_k8s].' }, false],
  ['acme/rabbitmq:4.2', {}, false],
])('image %s with %j lacks the plugin for peer discovery: %s', (image, more, isMissing) => {
  const data = { 'rabbitmq.conf': 'cluster_formation.peer_discovery_backend = k8s\n', ...more };
  const files = {
    'set.json': statefulSet({ image }),
    'map.json': { kind: 'ConfigMap', metadata: { name: 'post' }, data },
  };
  expect(kindsIn(files).includes('missing_plugin')).toBe(isMissing);
});

test('a Deployment is advised a PodDisruptionBudget of its own, not a key of a scenario', () => {
  const ports = [{ containerPort: 5672 }];
  const template = {
    spec: { containers: [{ name: 'rabbitmq', image: 'mill/rabbitmq-autocluster', ports }] },
  };
  const files = {
    'mq.yaml': { kind: 'Deployment', metadata: { name: 'mq' }, spec: { replicas: 3, template } },
  };
  const { fix } = clustersIn(files)
    .flatMap((cluster) => listStaticFindings(cluster))
    .find(({ kind }) => kind === 'budget')!;
  expect(fix!.lines).toEqual([
    { place: 'manifest', text: expect.stringContaining('a PodDisruptionBudget'), in_words: true },
  ]);
});
