// `watership init` makes the pods of a scenario from the files that a team has for Kubernetes.
import { expect, test } from 'vitest';
import type { StatefulSet } from '../../../../sim/kubernetes/stateful-set.ts';
import { loadText } from '../../../simulation.ts';
import { fileWith, perform } from '../../../app/cli/captured.ts';

interface Read {
  readonly set: StatefulSet | undefined;
  readonly text: string;
  readonly notes: string;
}

async function read(...files: readonly string[]): Promise<Read> {
  const conf = files.flatMap((text, at) => ['--conf', fileWith(`part-${at}.yaml`, text)]);
  const { code, out, err } = await perform(['init', ...conf]);
  expect([code, code === 0 ? '' : err]).toEqual([0, '']);
  return { set: loadText('init.yaml', out)[0]!.statefulSet, text: out, notes: err };
}

const service = `apiVersion: v1
kind: Service
metadata: { name: mq-nodes }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: mq }
  ports: [{ name: amqp, port: 5672 }]
`;

const set = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq
spec:
  serviceName: mq-nodes
  replicas: 3
  selector: { matchLabels: { app: mq } }
  template:
    metadata: { labels: { app: mq, tier: broker } }
    spec:
      terminationGracePeriodSeconds: 900
      containers:
        - name: sidecar
          image: fluent/fluent-bit:3.0
        - name: broker
          image: registry.example:5000/infra/rabbitmq:4.1.3-management
          ports: [{ name: queue, containerPort: 5672 }]
          readinessProbe: { tcpSocket: { port: queue }, periodSeconds: 5 }
          lifecycle:
            preStop:
              exec: { command: [sh, -c, rabbitmq-upgrade await_online_quorum_plus_one -t 800] }
          volumeMounts: [{ name: data, mountPath: /var/lib/rabbitmq }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
`;

const budget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: mq }
spec:
  maxUnavailable: 1
  selector: { matchExpressions: [{ key: tier, operator: In, values: [broker] }] }
`;

const ofTeam = {
  name: 'mq',
  replicas: 3,
  podManagementPolicy: 'OrderedReady',
  publishNotReadyAddresses: true,
  volumes: 'network',
  podDisruptionBudget: { maxUnavailable: 1 },
  template: {
    terminationGracePeriodSeconds: 900,
    readinessProbe: { check: { kind: 'tcpSocket', port: 5_672 }, periodSeconds: 5 },
    livenessProbe: null,
    preStop: [{ words: ['rabbitmq-upgrade', 'await_online_quorum_plus_one', '-t', '800'] }],
    release: '4.1.3',
  },
};

test('init reads a StatefulSet with its Service and its budget, from several files or one', async () => {
  expect((await read(set, service, budget)).set).toMatchObject(ofTeam);
  const together = await read([service, set, budget].join('---\n'));
  expect(together.set).toMatchObject(ofTeam);
  expect(together.text).not.toContain('the Service mq-nodes was not found');
});

test('init ignores a Service and a budget for other pods', async () => {
  const ofOthers = [service.replace('mq-nodes', 'shop'), budget.replace('[broker]', '[web]')];
  const { set: read_, text } = await read(set, ...ofOthers);
  expect(read_?.podDisruptionBudget).toBeNull();
  expect(text).toContain('# assumed: the Service mq-nodes was not found\n');
});

test.each([
  ['4.1.3', '2.21', 'Parallel'],
  ['4.1.3', '1.5', 'OrderedReady'],
])(
  'init reads a RabbitmqCluster with RabbitMQ %s and operator %s',
  async (release, operator, podManagementPolicy) => {
    const cluster = `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: shop }
spec:
  replicas: 5
  image: rabbitmq:${release}
  override:
    statefulSet:
      spec:
        template:
          spec:
            terminationGracePeriodSeconds: 7200
`;
    const deployment = `kind: Deployment
metadata: { name: rabbitmq-cluster-operator }
spec:
  template: { spec: { containers: [{ image: "rabbitmqoperator/cluster-operator:${operator}.0" }] } }
`;
    const { set: found } = await read(cluster, deployment);
    expect(found).toMatchObject({
      name: 'shop-server',
      replicas: 5,
      builtBy: { kind: 'operator', version: `${operator}.0` },
      podManagementPolicy,
      template: { terminationGracePeriodSeconds: 7_200, release },
    });
  },
);

test('init reads chart values from two files, and the later file wins', async () => {
  const { set: found, text } = await read(
    'replicaCount: 1\nauth: { username: shop }\npersistence: { enabled: true, size: 8Gi }\n',
    'replicaCount: 3\npersistence: { enabled: false }\npodManagementPolicy: Parallel\n',
  );
  expect(found).toMatchObject({
    name: 'rabbitmq',
    replicas: 3,
    builtBy: { kind: 'chart' },
    podManagementPolicy: 'Parallel',
    volumes: 'emptyDir',
  });
  expect(text).toContain('# assumed: the chart version was not found\n');
});

test('init reads the machines from a kubectl list, in the order of the pods', async () => {
  const machine = (name: string, zone: string): object => ({
    kind: 'Node',
    metadata: { name, labels: { 'topology.kubernetes.io/zone': zone } },
    status: { nodeInfo: { kubeletVersion: 'v1.34.2-gke.100' } },
  });
  const pod = (ordinal: number, nodeName: string): object => ({
    kind: 'Pod',
    metadata: { name: `mq-${ordinal}` },
    spec: { nodeName },
  });
  const items = [machine('one', 'a'), machine('two', 'b'), pod(1, 'one'), pod(0, 'two')];
  const { set: found } = await read(set, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  expect(found?.kubernetes).toBe('1.34.2');
  expect(found?.machines).toEqual([
    { name: 'two', zone: 'b' },
    { name: 'one', zone: 'a' },
  ]);
});

test.each([
  ['replicas: 3', 'replicas: "3"', ''],
  ['kind: StatefulSet', 'kind: Statefulset', 'part-0.yaml:2:7: unknown Kubernetes kind "Statefulset"'],
  ['  replicas: 3', '  podManagementPolicy: parallel', 'part-0.yaml:7:24: podManagementPolicy: expected'],
  ['name: mq\n', 'name: {{ .Release.Name }}\n', 'this is an unrendered Helm template'],
  ['  replicas: 3', '  replica: 3', 'part-0.yaml:7:3: unknown Kubernetes field "replica"'],
  ['periodSeconds', 'periodSecond', 'did you mean "periodSeconds"?'],
])('init accepts or explains a common mistake: %s as %s', async (right, wrong, message) => {
  const file = fileWith('part-0.yaml', set.replace(right, wrong));
  const { code, err } = await perform(['init', '--conf', file]);
  expect([code, err]).toEqual([message === '' ? 0 : 2, expect.stringContaining(message)]);
});

test('check finds a memory limit that RabbitMQ does not see, and a node clean-up that forgets pods', async () => {
  const conf = `apiVersion: v1
kind: ConfigMap
metadata: { name: mq }
data:
  rabbitmq.conf: |
    cluster_formation.peer_discovery_backend = k8s
    cluster_formation.node_cleanup.only_log_warning = false
`;
  const limited = set.replace(
    '          ports: [{ name: queue',
    '          resources: { limits: { memory: 2Gi } }\n$&',
  );
  const files = [limited, service, budget, conf].map((text, at) => fileWith(`part-${at}.yaml`, text));
  const { out } = await perform(['check', ...files]);
  expect(out).toContain('the memory limit of 2Gi');
  expect(out).toContain('→ cluster_formation.node_cleanup.only_log_warning = true');
  const known = `${conf}    total_memory_available_override_value = 1600MB\n`;
  const { out: next } = await perform(['check', ...files.slice(0, 3), fileWith('known.yaml', known)]);
  expect(next).not.toContain('2Gi');
});

const values = { replicaCount: 3, persistence: { size: '8Gi' } };
const chartOfBitnami = { name: 'rabbitmq', version: '12.0.4' };

test.each([
  [
    'the first version of Flux',
    {
      apiVersion: 'helm.fluxcd.io/v1',
      kind: 'HelmRelease',
      metadata: { name: 'mq' },
      spec: { chart: { ...chartOfBitnami, repository: 'https://charts.bitnami.com/bitnami' }, values },
    },
  ],
  ['Kustomize', { helmCharts: [{ ...chartOfBitnami, releaseName: 'mq', valuesInline: values }] }],
  [
    'Helmfile',
    {
      releases: [{ name: 'mq', chart: 'bitnami/rabbitmq', version: '12.0.4', values: ['more.yaml', values] }],
    },
  ],
])('init reads the version of the chart from %s', async (_name, file) => {
  const { set: found } = await read(JSON.stringify(file));
  expect(found).toMatchObject({
    name: 'mq-rabbitmq',
    replicas: 3,
    builtBy: { kind: 'chart', version: '12.0.4' },
  });
});

test('check warns of node names from pod addresses, because a new pod finds no data', async () => {
  const byAddress = set.replace(
    '          ports: [{ name: queue',
    '          env: [{ name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }, ' +
      '{ name: RABBITMQ_NODENAME, value: rabbit@$(IP) }]\n$&',
  );
  expect((await read(byAddress, service)).set).toMatchObject({ volumes: 'emptyDir' });
  const { out } = await perform(['check', fileWith('by-address.yaml', byAddress)]);
  expect(out).toContain('→ RABBITMQ_NODENAME: rabbit@$(MY_POD_NAME)');
});

const claimed = 'persistentVolumeClaim: { claimName: mq }';

test.each([
  ['a volume and the name of each pod', claimed, '', '→ hostname: mq'],
  ['a volume and a host name', claimed, 'hostname: mq, ', null],
  ['no volume', 'emptyDir: {}', '', '→ a StatefulSet, with volumeClaimTemplates'],
])('check gives the right remedy for a Deployment with %s', async (_name, volume, host, remedy) => {
  const container =
    '{ name: mq, image: "rabbitmq:3.13-management", volumeMounts: [{ name: data, mountPath: /var/lib/rabbitmq }] }';
  const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: mq }
spec: { template: { spec: { ${host}containers: [${container}], volumes: [{ name: data, ${volume} }] } } }
`;
  const { out } = await perform(['check', fileWith('deployment.yaml', manifest)]);
  if (remedy === null) expect(out).not.toContain('loses all queues');
  else expect(out).toContain(remedy);
});

test('init reads the resources of an OpenShift template', async () => {
  const spec = { containers: [{ name: 'rabbitmq', image: 'rabbitmq:3.13' }] };
  const inTemplate = {
    kind: 'StatefulSet',
    metadata: { name: 'mq-$(NAME)' },
    spec: { replicas: 3, template: { spec } },
  };
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'Template', objects: [inTemplate] });
  expect((await read(text)).set).toMatchObject({ name: 'rabbitmq', replicas: 3 });
});

test('init reads the output of helm get values, and an image tag with a major version only', async () => {
  const printed = 'USER-SUPPLIED VALUES:\nreplicaCount: 3\nimage: { tag: 3-management }\n';
  const { set: found, text } = await read(printed);
  expect(found).toMatchObject({ replicas: 3, builtBy: { kind: 'chart' } });
  expect(text).toContain('rabbitmq: "3.13"\n');
});

test('check refuses the values of another chart once, not key by key', async () => {
  const file = fileWith('values.yaml', 'ingress: {}\nmongodb: {}\nlicense: x\nreadOnly: false\n');
  const { code, err } = await perform(['check', file]);
  expect([code, err.match(/values\.yaml:/g)?.length]).toEqual([2, 1]);
  expect(err).toContain('this is not a scenario');
});

test('check takes no values of an own chart for those of Bitnami, and asks for the pods', async () => {
  const own = 'replicaCount: 3\nimage: { repository: rabbitmq, tag: 4.1.3 }\npersistence: { size: 8Gi }\n';
  const { code, err } = await perform(['check', fileWith('own.yaml', own)]);
  expect(code).toBe(2);
  expect(err).toMatch(/own\.yaml:2:1: these values do not belong to a known Helm chart[\s\S]*helm template/);
  const mirrored = own.replace('repository: rabbitmq', 'registry: infra.example, repository: rabbitmq');
  expect((await perform(['check', fileWith('mirrored.yaml', mirrored)])).code).toBe(1);
});

test('check points to misspelt values, which the chart ignores', async () => {
  const values =
    'replicaCount: 3\npodManagmentPolicy: Parallel\nclustering: { forceboot: true }\nextraSecrets: {}\n';
  const { code, err } = await perform(['check', fileWith('values.yaml', values)]);
  expect([code, err.match(/values\.yaml:\d+:\d+/g)]).toEqual([1, ['values.yaml:2:1', 'values.yaml:3:15']]);
  expect(err).toContain('did you mean "podManagementPolicy"?');
});
