// `watership init --conf` reads the settings of a cluster in each usual format, and points to the place of an error.
import { expect, test } from 'vitest';
import { exportClusterFiles } from '../../../../sim/tools/conform/export/cluster-files.ts';
import { readConf } from '../../../../sim/tools/readers/cluster/conf-file.ts';
import { readTerms, type Term } from '../../../../sim/tools/readers/cluster/erlang-terms.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { loadText } from '../../../simulation.ts';
import { fileWith, perform } from '../captured.ts';

const definitions = (version: string): string =>
  fileWith('d.json', JSON.stringify({ rabbitmq_version: version, queues: [{ name: 'q', vhost: '/' }] }));

interface Written {
  readonly text: string;
  readonly scenario: Scenario;
}

async function written(version: string, ...conf: readonly string[]): Promise<Written> {
  const options = ['--definitions', definitions(version), ...conf.flatMap((file) => ['--conf', file])];
  const { code, out, err } = await perform(['init', ...options]);
  const notes =
    /^(?:Cluster "|Note {4}The scenario is a copy|Caveat {2}(?:Client behaviour|The scenario assumes that clients|Seen, but not read:) |\d+ items? |nothing joins |service "\w+" has no hostname).*\n(?: {8}.*\n)*/gm;
  expect([code, err.replaceAll(notes, '')]).toEqual([0, '']);
  return { text: out, scenario: loadText('init.yaml', out)[0]! };
}

async function refusal(conf: string): Promise<string> {
  const { code, out, err } = await perform([
    ...['init', '--definitions', definitions('3.10.8'), '--nodes', 'a'],
    ...['--conf', fileWith('wrong', conf)],
  ]);
  expect([code, out]).toEqual([2, '']);
  return err;
}

const nodes = 'cluster_formation.classic_config.nodes.1 = rabbit@a\n';

test('init and check point to lines with which RabbitMQ does not start', async () => {
  const lines = [
    'cluster_partition_handing = autoheal',
    'heartbeat = a minute',
    'other_plugin.url = http://a',
    // These are right: another program fills them in, or only the simulator does not know them.
    'default_user = $(USER_OF_SHOP)',
    'heartbeat = 30',
    'listeners.tcp.default = 5672',
  ];
  const said = ['did you mean "cluster_partition_handling"?', 'unless a plugin defines this setting'];
  const conf = fileWith('rabbitmq.conf', `${nodes}${lines.toSpliced(1, 1).join('\n')}\n`);
  const first = await perform(['init', '--definitions', definitions('3.13.0'), '--conf', conf]);
  expect(first.err.match(/rabbitmq\.conf:\d+:\d+/g)).toEqual(['rabbitmq.conf:2:1', 'rabbitmq.conf:3:1']);
  for (const each of said) expect(first.err).toContain(each);
  const settings = lines.toSpliced(4, 1).map((line) => `      ${line}\n`);
  const cluster = fileWith(
    'cluster.yaml',
    `kind: RabbitmqCluster\nspec:\n  rabbitmq:\n    additionalConfig: |\n${settings.join('')}`,
  );
  const { code, out, err } = await perform(['check', cluster]);
  expect([code, out]).toEqual([1, expect.not.stringContaining('ok  ')]);
  expect(err.match(/cluster\.yaml:\d+:\d+/g)).toEqual(
    ['5', '6', '7'].map((line) => `cluster.yaml:${line}:7`),
  );
});

const oldFormat = `%% The broker, as a package had it.
[
 {rabbit,
  [{tcp_listeners, [5672]}, % all addresses
   {default_user, <<"guest">>}, {default_pass, <<"s3cret">>},
   {vm_memory_high_watermark, {absolute, "2GB"}},
   {disk_free_limit, {mem_relative, 1.5}},
   {heartbeat, 16#1e},
   {channel_operation_timeout, 9_000},
   {cluster_partition_handling, {pause_if_all_down, ['rabbit@host-1'], autoheal}},
   {cluster_nodes, {['rabbit@host-1', 'rabbit@host-2'], disc}},
   {queue_master_locator, <<"min-masters">>}
  ]},
 {kernel, [{inet_dist_listen_min, 25672}, {net_ticktime, 15}]},
 {rabbitmq_management, [{listener, [{port, 15672}, {ssl, false}]}]}
].
`;

test('`init --conf` reads the old rabbitmq.config', async () => {
  const { text, scenario } = await written('3.10.8', fileWith('rabbitmq.config', oldFormat));
  expect(scenario).toMatchObject({
    netTicktimeUs: 15_000_000,
    partitionHandling: { kind: 'pause_if_all_down', nodes: ['host-1'], recover: 'autoheal' },
    nodes: [{ name: 'host-1' }, { name: 'host-2' }],
  });
  expect(scenario.nodes[0]?.config).toMatchObject({
    vmMemoryHighWatermark: { kind: 'absolute', bytes: 2_000_000_000 },
    diskFreeLimit: { kind: 'relative', share: 1.5 },
    heartbeatUs: 30_000_000,
    channelOperationTimeoutUs: 9_000_000,
    queueMasterLocator: 'min-masters',
  });
  for (const name of ['default_user', 'rabbit: tcp_listeners', 'kernel: inet_dist', 'management: listener'])
    expect(text).toContain(name);
  expect(text).not.toContain('s3cret');
});

test('advanced.config has priority over rabbitmq.conf, in any order of --conf', async () => {
  const advanced = fileWith(
    'advanced.config',
    '[{rabbit, [{vm_memory_high_watermark, {absolute, 9000}}, {heartbeat, 7}]}].',
  );
  const conf = fileWith('rabbitmq.conf', `${nodes}heartbeat = 5\nvm_memory_high_watermark.relative = 0.5\n`);
  for (const files of [
    [advanced, conf],
    [conf, advanced],
  ]) {
    const { scenario } = await written('3.10.8', ...files);
    expect(scenario.nodes[0]?.config).toMatchObject({
      heartbeatUs: 7_000_000,
      vmMemoryHighWatermark: { kind: 'absolute', bytes: 9_000 },
    });
  }
});

const manifest = `apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: orders
spec:
  replicas: 3
  image: registry:5000/rabbitmq:3.13.4-management
  rabbitmq:
    additionalConfig: |
      vm_memory_high_watermark.absolute = 2G
      heartbeat = 30
    advancedConfig: |
      [{rabbit, [{channel_operation_timeout, 9000}]}].
`;

test('`init --conf` reads a RabbitmqCluster manifest, with the defaults of the operator', async () => {
  const { scenario } = await written('3.10.8', fileWith('cluster.yaml', manifest));
  expect(scenario.name).toBe('orders');
  expect(scenario.nodes.map(({ name }) => name)).toEqual([
    'orders-server-0',
    'orders-server-1',
    'orders-server-2',
  ]);
  expect(scenario.partitionHandling).toEqual({ kind: 'pause_minority' });
  expect(scenario.nodes[0]?.config).toMatchObject({
    vmMemoryHighWatermark: { kind: 'absolute', bytes: 2_000_000_000 },
    diskFreeLimit: { kind: 'absolute', bytes: 2_000_000_000 },
    heartbeatUs: 30_000_000,
    channelOperationTimeoutUs: 9_000_000,
    queueMasterLocator: 'min-masters',
  });
  const own = manifest.replace('heartbeat = 30', 'cluster_partition_handling = autoheal');
  expect((await written('3.10.8', fileWith('cluster.yaml', own))).scenario.partitionHandling.kind).toBe(
    'autoheal',
  );
});

test('`init --conf` reads exported static shovels back, without passwords', async () => {
  const original = loadText(
    'shovels.yaml',
    `name: shovels
nodes: [a]
queues: [{ name: q }]
shovels:
  - name: s-1
    source:
      uris: ["amqp://shop:s3cret@a"]
      declarations: [{ queue.declare: { queue: in, durable: true, arguments: { x-max-length: 5 } } }]
      queue: in
    destination: { uris: ["amqp://"], publish_fields: { exchange: "", routing_key: q }, publish_properties: { delivery_mode: 2 } }
    ack_mode: on_confirm
    reconnect_delay: 2
`,
  )[0]!;
  const files = exportClusterFiles(original).filter(({ name }) => /^rabbitmq.conf|^advanced/.test(name));
  const { text, scenario } = await written('3.10.8', ...files.map((file) => fileWith(file.name, file.text)));
  expect(text).not.toContain('s3cret');
  const withoutPassword = JSON.stringify(original.topology.shovels![0]!.value).replace(':s3cret', '');
  expect(scenario.topology.shovels).toMatchObject([{ name: 's-1', value: JSON.parse(withoutPassword) }]);
});

test.each([
  ["['one@a', 'rabbit@b']", ['a', 'b']],
  ["['one@a', 'two@a']", ['one.a', 'two.a']],
])('`init --conf` names the nodes of cluster_nodes %s', async (names, expected) => {
  const { scenario } = await written(
    '3.10.8',
    fileWith('n.config', `[{rabbit, [{cluster_nodes, {${names}, disc}}]}].`),
  );
  expect(scenario.nodes.map(({ name }) => name)).toEqual(expected);
});

test('`init --conf` reads rabbitmq.conf and advanced.config from a ConfigMap', async () => {
  const data = { 'rabbitmq.conf': nodes, 'advanced.config': '[{kernel, [{net_ticktime, 9}]}].' };
  const map = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [{ kind: 'ConfigMap', data }] });
  expect((await written('3.10.8', fileWith('map.json', map))).scenario.netTicktimeUs).toBe(9_000_000);
});

test.each([
  ['3.10.8', 2_147_483_648, 'relative'],
  ['4.1.0', 2_000_000_000, 'absolute'],
])('sizes and memory limits have the meaning that they have in RabbitMQ %s', async (version, bytes, kind) => {
  const both = 'vm_memory_high_watermark.relative = 0.5\nvm_memory_high_watermark.absolute = 1GB\n';
  const file = fileWith('rabbitmq.conf', `${nodes}disk_free_limit.absolute = 2g\n${both}`);
  const { scenario } = await written(version, file);
  expect(scenario.nodes[0]?.config).toMatchObject({
    diskFreeLimit: { bytes },
    vmMemoryHighWatermark: { kind },
  });
});

test('readConf reads bare, quoted and multi-line values', () => {
  const text = `a.b=1 # one
  c = 'x # y' # two
d = '''
{ "k": 'v' }
# still
'''
e = it's  \r
f = ''
include conf.d/*.conf
`;
  expect(readConf('c', text).map(({ key, value }) => [key, value])).toEqual([
    ['a.b', '1'],
    ['c', 'x # y'],
    ['d', `{ "k": 'v' }\n# still`],
    ['e', "it's"],
    ['f', ''],
    ['include conf.d/*.conf', 'conf.d/*.conf'],
  ]);
});

/** A term in a short form, without its place. */
function short(term: Term): unknown {
  if (term.kind === 'number') return term.value;
  if (term.kind === 'other') return 'other';
  if (term.kind === 'map') return new Map(term.entries.map(([key, value]) => [short(key), short(value)]));
  return 'items' in term ? { [term.kind]: term.items.map(short) } : `${term.kind} ${term.text}`;
}

test.each([
  ["'an atom'", 'atom an atom'],
  ['rabbit@host', 'atom rabbit@host'],
  [
    String.raw`"a\"b\x{e4}\101\n" % and on
    "c"`,
    'string a"bäA\nc',
  ],
  ['<<"größe"/utf8, 33, 16#21:8>>', 'binary größe!!'],
  ['<<>>', 'binary '],
  ["{fun ssl_verify:go/3, fun 'a b':c/0, [a | b]}", { tuple: ['other', 'other', 'other'] }],
  [String.raw`[~"a\"b", ~s[c], ~B/d\n/]`, { list: ['string a"b', 'string c', String.raw`string d\n`] }],
  ['"""\n  a "b"\n  """', 'string a "b"'],
  ['[(1), - 2 | [é]]', { list: [1, -2, 'atom é'] }],
  ['[-1, 2.5e3, 1_000, 2#101, $a, $\\s]', { list: [-1, 2_500, 1_000, 5, 97, 32] }],
  ['{a,[{}, []]}', { tuple: ['atom a', { list: [{ tuple: [] }, { list: [] }] }] }],
  ['#{<<"k">> => 1}', new Map([['binary k', 1]])],
])('readTerms reads the Erlang term %s', (text, expected) => {
  expect(readTerms('t', `${text}.`).map(short)).toEqual([expected]);
});

test.each([
  ['[{rabbit, [{heartbeat, 60}\n {kernel, []}]}].', ':2:2: expected "," or "]", not "{"'],
  ['[{rabbit, []}', ':1:1: unclosed bracket: ] is missing'],
  ['[{rabbit, []}]\n', ':1:15: expected a full stop at the end of the file'],
  ['[{rabbit, [{default_vhost, <<"/>>}]}].', ':1:30: unterminated string'],
  ['[{rabbit, [{hipe_compile, True}]}].', 'did you mean "true"?'],
  ['[{rabbit, [{heartbeat, 60},]}].', ':1:28: expected a term before "]"'],
  ['[{rabbit, {heartbeat, 60}}].', ':1:11: expected a list of rabbit settings'],
  ['[]. [].', ':1:5: unexpected second term'],
  [`[${'['.repeat(200)}`, 'the nesting is too deep'],
  ['heartbeat = 1\n  heartbeat 1\n', ':2:3: expected key = value'],
  ["a = 1\nb = '''\nc\n", ":2:1: unterminated value: the closing ''' is missing"],
  [manifest.replace('heartbeat = 30', 'heartbeat 30'), ':15:7: expected key = value'],
  [manifest.replace('9000}', '9000'), ':17:50: expected "," or "}", not "]"'],
  [manifest.replace('replicas: 3', 'replicas: three'), ':10:13: replicas: expected the number of nodes'],
  ['heartbeat = 1\ncluster_name = # none\n', ':2:1: cluster_name has no value'],
  [manifest.replace('RabbitmqCluster', 'Queue'), 'this manifest contains no RabbitmqCluster'],
  [manifest.replace('replicas: 3', 'replicas: [3'), ':10:13: unclosed bracket ([)'],
])('`init --conf` shows a mistake in a settings file at its place (case %#)', async (conf, message) => {
  expect(await refusal(conf)).toContain(message);
});

test('`init --conf` reads the nodes of a compose file, with the settings that they mount', async () => {
  const compose = `x-broker: &broker
  image: rabbitmq:4.1.3-management
  volumes: ["./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf"]
services:
  one: { <<: *broker, hostname: mq1 }
  two: { <<: *broker, environment: ["RABBITMQ_NODENAME=rabbit@mq2"] }
  three: *broker
  metrics: { image: "kbudde/rabbitmq-exporter:1" }
`;
  const files = [
    fileWith('compose.yaml', compose),
    fileWith('rabbitmq.conf', 'cluster_partition_handling = autoheal\n'),
  ];
  const { scenario } = await written('3.13.7', ...files);
  expect(scenario.nodes.map(({ name }) => name)).toEqual(['mq1', 'mq2', 'three']);
  expect(scenario).toMatchObject({ rabbitmq: '4.1', partitionHandling: { kind: 'autoheal' } });
  expect(await refusal('services:\n  shop: { image: node }\n')).toContain(
    'no service looks like a RabbitMQ node',
  );
});

test('nodes of a compose file with different images have different versions', async () => {
  const images = ['registry:5000/rabbitmq:4.2-management', 'rabbitmq:3.13', 'rabbitmq:3.13.7'];
  const services = images.map((image, at) => `  mq${at + 1}: { image: "${image}" }`).join('\n');
  const { text, scenario } = await written('3.13.7', fileWith('compose.yaml', `services:\n${services}\n`));
  expect(text).toContain('rabbitmq: "3.13"\nnodes: [{ name: mq1, rabbitmq: "4.2" }, mq2, mq3]\n');
  expect(scenario.nodes.map(({ rabbitmq }) => rabbitmq)).toEqual(['4.2', undefined, undefined]);
});

test.each([
  // These images are built from a Dockerfile. The services are recognised by settings that only a broker reads.
  [
    `  a: { build: ., environment: [RABBITMQ_ERLANG_COOKIE=secret] }
  b: { build: ., volumes: ["./data:/var/lib/rabbitmq"] }
  shop: { build: ., environment: { RABBITMQ_HOST: a } }
  backup: { image: restic, volumes: ["./data:/var/lib/rabbitmq"] }`,
    ['a', 'b'],
    '3.13',
  ],
  ['  a: { image: "heidiks/rabbitmq-delayed-message-exchange:4.0.2-management" }', ['a'], '4.0'],
  ['  a: { image: "${RABBITMQ_IMAGE:-registry:5000/rabbitmq:4.0}" }', ['a'], '4.0'],
  ['  a: { image: "rabbitmq:${RABBITMQ_VERSION:-4.1}-management" }', ['a'], '4.1'],
  [`  a: { image: "rabbitmq:4.2@sha256:${'0'.repeat(64)}" }`, ['a'], '4.2'],
  [
    '  a: { image: "rabbitmq:4.3", hostname: first }\n  b: { extends: { service: a } }\n  c: { extends: b }',
    ['first', 'b', 'c'],
    '4.3',
  ],
  ['  a: { image: "rabbitmq:4.3", deploy: { replicas: 3 } }', ['a-1', 'a-2', 'a-3'], '4.3'],
  ['  a: { image: "rabbitmq:4.3", scale: 2 }', ['a-1', 'a-2'], '4.3'],
])(
  '`init --conf` finds the nodes and the version of a compose file (case %#)',
  async (services, names, version) => {
    const { scenario } = await written('3.13.7', fileWith('compose.yaml', `services:\n${services}\n`));
    expect([scenario.nodes.map(({ name }) => name), scenario.rabbitmq]).toEqual([names, version]);
  },
);

test.each([
  ['  a: { image: "rabbitmq:4.3" }', true],
  ['  a: { image: "rabbitmq:4.3", environment: { RABBITMQ_NODENAME: rabbit } }', true],
  ['  a: { image: "rabbitmq:4.3", hostname: a }', false],
  ['  a: { image: "rabbitmq:4.3", environment: { RABBITMQ_NODENAME: rabbit@a } }', false],
  ['  a: { image: "rabbitmq:4.3", network_mode: host }', false],
  ['  a: { image: "bitnami/rabbitmq:4.0" }', false],
])(
  '`init` points out a compose service only if its node has no fixed name (case %#)',
  async (service, isTold) => {
    const { text } = await written('3.13.7', fileWith('compose.yaml', `services:\n${service}\n`));
    expect(text.includes('# service "a" has no hostname')).toBe(isTold);
  },
);

test('pods of a Helm chart start in order by default, and 4.x gets queue_leader_locator', async () => {
  const values = 'image: { repository: bitnami/rabbitmq, tag: 4.1.3 }\nreplicaCount: 3\n';
  const { text, scenario } = await written('3.13.7', fileWith('values.yaml', values));
  expect(scenario.statefulSet).toMatchObject({ podManagementPolicy: 'OrderedReady', name: 'rabbitmq' });
  expect(text).toContain('queue_leader_locator: balanced');
  const parallel = fileWith('parallel.yaml', `${values}podManagementPolicy: Parallel\n`);
  expect((await written('3.13.7', parallel)).scenario.statefulSet?.podManagementPolicy).toBe('Parallel');
});

const chart = `image: { registry: docker.io, repository: bitnami/rabbitmq, tag: 3.12.13-debian-12-r2 }
replicaCount: 3
podManagementPolicy: OrderedReady
clustering: { enabled: true, partitionHandling: pause-minority }
memoryHighWatermark: { enabled: true, type: absolute, value: 2GB }
configuration: |-
  default_user = {{ .Values.auth.username }}
  {{- if .Values.clustering.enabled }}
  cluster_partition_handling = {{ .Values.clustering.partitionHandling }}
  heartbeat = 99
  {{- end }}
  queue_master_locator = client-local
  vm_memory_high_watermark.{{ .Values.memoryHighWatermark.type }} = {{ .Values.memoryHighWatermark.value }}
  {{ tpl .Values.extraConfiguration . }}
extraConfiguration: |-
  consumer_timeout = 3600000
advancedConfiguration: |-
  [{rabbit, [{heartbeat, 7}]}].
`;

const inOtherChart = `shop: { replicaCount: 2 }\nrabbitmq:\n${chart.replaceAll(/^(?=.)/gm, '  ')}`;
const helmRelease = `kind: HelmRelease\nspec:\n  values:\n${chart.replaceAll(/^(?=.)/gm, '    ')}`;

test.each([
  ['alone', chart],
  ['as part of another chart', inOtherChart],
  ['in a HelmRelease', helmRelease],
])('`init --conf` reads the values of a Helm chart, %s', async (_where, values) => {
  const { scenario } = await written('3.13.7', fileWith('values.yaml', values));
  expect(scenario.nodes.map(({ name }) => name)).toEqual(['rabbitmq-0', 'rabbitmq-1', 'rabbitmq-2']);
  expect(scenario).toMatchObject({ rabbitmq: '3.12', partitionHandling: { kind: 'pause_minority' } });
  expect(scenario.nodes[0]?.config).toMatchObject({
    vmMemoryHighWatermark: { kind: 'absolute', bytes: 2_000_000_000 },
    queueMasterLocator: 'client-local',
    consumerTimeoutUs: 3_600_000_000,
    heartbeatUs: 7_000_000,
  });
  expect(scenario.statefulSet?.podManagementPolicy).toBe('OrderedReady');
});

test('`init --conf` refuses mistakes in Helm values, and YAML without settings of RabbitMQ', async () => {
  const setting = 'heartbeat = 5\n  consumer_timeout =';
  expect(await refusal(chart.replace('consumer_timeout =', setting.replace(/=$/, '')))).toContain(
    ':17:3: expected key = value',
  );
  expect(await refusal('# Ours\nreplicas: 3\ndatabase: { size: 3 }\n')).toContain(
    ':2:1: this is neither a rabbitmq.conf file nor YAML with RabbitMQ settings',
  );
});

test('the node list of advanced.config replaces that of rabbitmq.conf', async () => {
  const listed = ['a', 'b', 'c'].map(
    (name, at) => `cluster_formation.classic_config.nodes.${at + 1} = rabbit@${name}\n`,
  );
  const { scenario } = await written(
    '3.10.8',
    fileWith('rabbitmq.conf', listed.join('')),
    fileWith('advanced.config', '[{rabbit, [{cluster_nodes, {[rabbit@x, rabbit@y], disc}}]}].'),
  );
  expect(scenario.nodes.map(({ name }) => name)).toEqual(['x', 'y']);
});
