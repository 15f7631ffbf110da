// Promise: a deployment gets the same findings in every wrapper, cited where each value is written.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { init } from '../../../../sim/tools/init/init.ts';
import { check } from '../../../../sim/tools/check/check.ts';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { parseHcl } from '../../../../sim/tools/readers/project/wrappers/hcl.ts';
import {
  assign,
  parseAssignments,
  type SetOption,
} from '../../../../sim/tools/readers/project/wrappers/set-values.ts';
import { createValueMaker, UNKNOWN } from '../../../../sim/tools/readers/project/wrappers/unknown-values.ts';
import { loadText } from '../../../simulation.ts';
import { perform } from '../../../app/cli/captured.ts';
import { auditStatically } from '../application/audited.ts';
import { compose, type Files, findingsIn, kindsIn, repository } from './repository.ts';

type Values = Readonly<Record<string, string | number | boolean>>;

const HELM = 'helm upgrade --install post bitnami/rabbitmq --version 15.5.3';
const BASE = 'extraPlugins: rabbitmq_shovel\n';
const indent = (text: string, width: number): string => text.replaceAll(/^(?=.)/gm, ' '.repeat(width));
const release = (body: string): string =>
  `# The broker\nresource "helm_release" "post" {\n  repository = "https://charts.bitnami.com/bitnami" // }\n  chart = "rabbitmq"\n  version = "15.5.3"\n${body}\n}\n`;
const task = (module: string, body: string): string => `- name: Post\n  ${module}:\n${indent(body, 4)}`;
const each = (values: Values, format: (key: string, value: string) => string): string =>
  Object.entries(values)
    .map(([key, value]) => format(key, String(value)))
    .join('');

function nest(values: Values): object {
  const root: Record<string, object> = {};
  for (const [key, value] of Object.entries(values)) {
    const [first = '', second] = key.split('.');
    Object.assign(root, { [first]: second === undefined ? value : { ...root[first], [second]: value } });
  }
  return root;
}

const yaml = (values: Values): string => stringify(nest(values));
const ANSIBLE_CHART = 'chart_ref: bitnami/rabbitmq\nchart_version: 15.5.3\n';

const RELEASES: Readonly<Record<string, (values: Values) => Files>> = {
  '--set': (values) => ({ 'up.sh': HELM + each(values, (key, value) => ` \\\n  --set ${key}=${value}`) }),
  '--set before a file that it overrides': (values) => ({
    'up.sh': `${HELM}${each(values, (key, value) => ` \\\n --set="a.b=c\\,d,${key}=${value}"`)} -f "$(dirname "$0")/base.yaml"`,
    'base.yaml': 'replicaCount: 5\n',
  }),
  '--set-json': (values) => ({
    'up.sh':
      HELM +
      Object.entries(values)
        .map(([key, value]) => ` \\\n --set-json '${key}=${JSON.stringify(value)}'`)
        .join(''),
  }),
  'two files': (values) => ({
    'bin/up.sh': `${HELM} -f mq/values.yaml --values=mq/live.yaml`,
    'mq/values.yaml': 'replicaCount: 5\n',
    'mq/live.yaml': yaml(values),
  }),
  'a README': (values) => ({
    'README.md': `${HELM} -f base.yaml${each(values, (key, value) => ` \\\n --set ${key}=${value}`)}`,
    'base.yaml': BASE,
  }),
  file: (values) => ({
    'mq.tf': release('values = [file("${path.module}/mq.yaml")]'),
    'mq.yaml': yaml(values),
  }),
  templatefile: (values) => ({
    'mq.tf': release('values = [\ntemplatefile("mq.tftpl", {\nword = "${var.a["}"]}"\n}),\n]'),
    'mq.tftpl': `auth:\n  password: \${word}\n${yaml(values)}`,
  }),
  heredoc: (values) => ({ 'mq.tf': release(`values = [<<-EOT\n${indent(yaml(values), 4)}  EOT\n]`) }),
  yamlencode: (values) => ({
    'mq.tf': release(
      `values = [yamlencode(${JSON.stringify(nest(values), null, 1).replaceAll(/"(\w+)":/g, '$1 =')})]`,
    ),
  }),
  'set blocks': (values) => ({
    'mq.tf': release(
      `/* set {\nname = "replicaCount" */\n${each(values, (key, value) => `set {\nname = "${key}"\nvalue = "${value}"\n}\n`)}`,
    ),
  }),
  'a list of settings': (values) => ({
    'mq.tf': release(
      `set = [\n${each(values, (key, value) => `{ name = "${key}", value = "${value}" },\n`)}]`,
    ),
  }),
  "Ansible's values": (values) => ({
    'site.yml': task('kubernetes.core.helm', `${ANSIBLE_CHART}values:\n${indent(yaml(values), 2)}`),
  }),
  "Ansible's values_files": (values) => ({
    'site.yml': task(
      'kubernetes.core.helm',
      `${ANSIBLE_CHART}values_files: ["{{ playbook_dir }}/mq.yaml"]\n`,
    ),
    'mq.yaml': yaml(values),
  }),
};

const MANIFESTS: Readonly<Record<string, (text: string) => Files>> = {
  'a map in a play': (text) => ({
    'site.yml': `- hosts: all\n  tasks:\n${indent(task('kubernetes.core.k8s', `namespace: "{{ space }}"\ndefinition:\n${indent(text, 2)}`), 2)}`,
  }),
  'a list in a block': (text) => ({
    'roles/mq/tasks/main.yml': `- block:\n${indent(task('k8s', `resource_definition:\n-\n${indent(text, 2)}`), 2)}`,
  }),
  'a string': (text) => ({
    'site.yml': task(
      'community.kubernetes.k8s',
      `definition: |\n${indent(`kind: Namespace\n---\n${text}`, 2)}`,
    ),
  }),
  Terraform: (text) => ({
    'mq.tf': `resource "kubectl_manifest" "mq" {\n  yaml_body = <<EOT\n${text}EOT\n}\n`,
  }),
};

const operated = (spec: object): string =>
  stringify({
    apiVersion: 'rabbitmq.com/v1beta1',
    kind: 'RabbitmqCluster',
    metadata: { name: 'post' },
    spec,
  });
const STATEFUL_SET = stringify({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'post' },
  spec: { replicas: 1, template: { spec: { containers: [{ name: 'post', image: 'rabbitmq:3.12.4' }] } } },
});

function readDeployment(files: Files) {
  const { clusters, unread } = readProject([repository(files)]);
  const findings = clusters.flatMap((cluster) => listStaticFindings(cluster));
  return {
    summary: {
      unread,
      clusters: clusters.map(({ version, nodes, unreadParts }) => ({ version, nodes, unreadParts })),
      findings: findings.map(({ kind, severity, status }) => [kind, severity, status]),
    },
    cite: (kind: string): string => {
      const { file, line } = findings.find((one) => one.kind === kind)!.location!;
      return readFileSync(file, 'utf8').split('\n')[line - 1]!;
    },
  };
}

describe.each<[Values, Readonly<Record<string, string>>]>([
  [
    { replicaCount: 2, 'persistence.enabled': false },
    { replicas: '2', volumes: 'false' },
  ],
  [
    { 'image.tag': '3.12.9', replicaCount: 3, terminationGracePeriodSeconds: 7 },
    { end_of_life: '3.12.9', grace: '7' },
  ],
  [{ replicaCount: 1, 'auth.username': 'guest', 'auth.password': 'guest' }, { default_user: 'guest' }],
])('the values %j', (values, cited) => {
  const plain = () => readDeployment({ 'values.yaml': yaml(values), 'up.sh': `${HELM} -f values.yaml` });
  test.each(Object.entries(RELEASES))('in %s', (_, wrap) => {
    const wrapped = readDeployment(wrap(values));
    expect(wrapped.summary).toEqual(plain().summary);
    for (const [kind, value] of Object.entries(cited)) expect(wrapped.cite(kind)).toContain(value);
  });
});

describe.each([
  ['replicas', operated({ replicas: 2, image: 'rabbitmq:4.1.3' })],
  [
    'partition_handling',
    operated({
      replicas: 3,
      image: 'rabbitmq:3.13.7',
      rabbitmq: { additionalConfig: 'heartbeat = 30\ncluster_partition_handling = ignore\n' },
    }),
  ],
  ['end_of_life', STATEFUL_SET],
])('a manifest with %s', (kind, text) => {
  test.each(Object.entries(MANIFESTS))('in %s', (_, wrap) => {
    const [plain, wrapped] = [readDeployment({ 'mq.yaml': text }), readDeployment(wrap(text))];
    expect(wrapped.summary).toEqual(plain.summary);
    expect(wrapped.cite(kind).trim()).toBe(plain.cite(kind).trim());
  });
});

test.each<[SetOption, string, object]>([
  ['--set', 'a.b=1,a.c=TRUE,d=007,e=', { a: { b: 1, c: true }, d: '007', e: '' }],
  ['--set', String.raw`a\.b=x\,y,c={p,2},d=null`, { 'a.b': 'x,y', c: ['p', 2], d: null }],
  ['--set', 'a[1].b=x=y,a[1].c[0]=z', { a: [null, { b: 'x=y', c: ['z'] }] }],
  ['--set-string', 'a=1,b=false', { a: '1', b: UNKNOWN }],
  ['--set-json', 'a={"b":[1,"],"]},c=2', { a: { b: [1, '],'] }, c: 2 }],
  ['--set-json', '{"a":{"b":1}}', { a: { b: 1 } }],
  ['--set-literal', 'a=x,y=1', { a: 'x,y=1' }],
  ['--set-file', 'a=x.conf', { a: UNKNOWN }],
])('%s %s', (option, text, expected) => {
  const make = createValueMaker('up.sh', text);
  expect(parseAssignments(option, text, make).reduce(assign, make({}, 0)).data).toEqual(expected);
});

test("a command without values installs the chart's defaults", () => {
  expect(readDeployment({ 'up.sh': HELM }).summary.clusters).toMatchObject([
    { version: '4.0', nodes: ['rabbitmq-0'] },
  ]);
});

test('init takes the release and the nodes from the options', async () => {
  const { scenario } = await init(
    repository({ 'up.sh': `${HELM} -f base.yaml --set image.tag=3.12.9,replicaCount=3`, 'base.yaml': BASE }),
  );
  expect(loadText('cluster.yaml', scenario)[0]).toMatchObject({
    rabbitmq: expect.stringMatching(/^3\.12/),
    nodes: [{}, {}, {}],
  });
});

test('the literal lines of a computed configuration keep their places', () => {
  const additionalConfig = 'heartbeat = {{ beat }}\ncluster_partition_handling = ignore\n';
  const text = operated({ replicas: 3, image: 'rabbitmq:3.13.7', rabbitmq: { additionalConfig } });
  for (const name of ['a map in a play', 'a string'])
    expect(readDeployment(MANIFESTS[name]!(text)).cite('partition_handling')).toContain('= ignore');
});

test('--set-string overrides --set, which overrides --set-json, in any order', () => {
  const countNodes = (options: string) =>
    readDeployment({ 'up.sh': `${HELM} ${options}` }).summary.clusters[0]!.nodes.length;
  expect(countNodes('--set-string replicaCount=3 --set replicaCount=2')).toBe(3);
  expect(countNodes('--set replicaCount=4 --set replicaCount=2 --set-json replicaCount=3')).toBe(2);
});

test.each<[string, Files]>([
  [
    'a shell variable',
    {
      'up.sh': `${HELM} -f values.yaml --set "replicaCount=$N,image.tag=\${TAG}"`,
      'values.yaml': 'replicaCount: 2',
    },
  ],
  [
    'a Terraform variable',
    {
      'mq.tf': release(
        'values = [yamlencode({ replicaCount = var.n ? 2 : 1, image = var.image, nameOverride = local.name })]',
      ),
    },
  ],
  [
    'a template',
    { 'mq.tf': release('values = [<<EOT\nreplicaCount: ${n}\nimage:\n  tag: 3.${minor}\nEOT\n]') },
  ],
  ['Jinja', MANIFESTS['a map in a play']!(operated({ replicas: '{{ n }}', image: 'rabbitmq:{{ tag }}' }))],
])('%s is unknown, and not the default', async (_, files) => {
  const root = repository(files);
  const { data } = await auditStatically(root);
  const { out } = await perform(['check', root]);
  expect(out).toMatch(/^incomplete {2}/m);
  expect(out).not.toMatch(/^ok /m);
  expect(data).toMatchObject({
    incomplete: true,
    clusters: [{ version: null, facts: { nodes: { origin: 'guessed' } } }],
  });
  expect(data.findings.filter(({ kind }) => /single_node|two_nodes|end_of_life/.test(kind))).toEqual([]);
  expect(data.answer.sentence).toMatch(/^The audit is incomplete/);
  expect(JSON.stringify(data.clusters)).not.toContain(UNKNOWN);
});

test("a file that is missing may replace the chart's defaults, but not what --set states", () => {
  const files = (more: string): Files => ({
    'up.sh': `${HELM} -f base.yaml ${more} --set persistence.enabled=false`,
    'base.yaml': BASE,
  });
  expect(kindsIn(files(''))).toEqual(expect.arrayContaining(['volumes', 'readiness_probe']));
  expect(kindsIn(files('-f private.yaml'))).toContain('volumes');
  expect(kindsIn(files('-f private.yaml'))).not.toContain('readiness_probe');
});

test.each<[string, Files, boolean]>([
  ['a password in a variable', { 'up.sh': `${HELM} --set auth.password=$WORD` }, false],
  ['the operator', { 'mq.tf': release('').replace('"rabbitmq"', '"rabbitmq-cluster-operator"') }, false],
  [
    'a password for a local chart',
    { 'up.sh': 'helm install post ./rabbitmq/ --set auth.password=$WORD' },
    false,
  ],
  ['an image for a local chart', { 'up.sh': 'helm install post ./rabbitmq/ --set image.tag=3.12.9' }, true],
  ['a missing values file', { 'up.sh': `${HELM} -f gone.yaml` }, true],
  ['a folded manifest', { 'site.yml': task('k8s', 'definition: >\n  { kind: RabbitmqCluster }\n') }, true],
  ['computed values', { 'mq.tf': release('values = [local.values]') }, true],
  ['an unknown chart', { 'up.sh': 'helm install post acme/rabbitmq --set size=2' }, true],
  [
    'a computed pod',
    MANIFESTS['a string']!('kind: StatefulSet\nmetadata: { name: rabbitmq }\nspec: "{{ pods }}"\n'),
    true,
  ],
])('beside another deployment, %s makes the audit incomplete: %s', async (_, files, incomplete) => {
  const { data } = await auditStatically(repository({ ...files, 'compose.yaml': compose() }), {
    failOn: 'never',
  });
  expect([data.incomplete, data.answer.sentence.includes('incomplete'), data.passed]).toEqual([
    incomplete,
    incomplete,
    true,
  ]);
});

test.each<[string, Files]>([
  ['a comment', { 'up.sh': `# ${HELM} --set replicaCount=2\n` }],
  [
    'a removal',
    { 'site.yml': task('k8s', `state: absent\ndefinition:\n${indent(operated({ replicas: 2 }), 2)}`) },
  ],
  ['a count of 0', { 'mq.tf': release('count = 0') }],
])('%s deploys nothing', (_, files) => {
  expect(findingsIn(files)).toEqual([]);
});

test('no output has a password from a wrapper', async () => {
  const root = repository({
    'a/up.sh': `${HELM} --set auth.password=plum-jam,replicacount=2`,
    'b/mq.tf': release('set_sensitive {\nname = "image.tag"\nvalue = "plum-jam"\n}'),
  });
  expect(JSON.stringify([await auditStatically(root), await check({ files: [root] })])).not.toContain(
    'plum-jam',
  );
});

test('a patch only changes a values file, and only where no option overrides it', async () => {
  const listPatched = async (files: Files): Promise<readonly string[]> => {
    const { findings } = await auditStatically(repository(files), { diffs: true });
    return findings
      .filter(({ kind }) => kind === 'grace')
      .flatMap(({ fix }) => fix!.diffs?.map(({ file }) => path.basename(file)).join() ?? '');
  };
  const values = { replicaCount: 3, terminationGracePeriodSeconds: 7 };
  expect(await listPatched(RELEASES['two files']!(values))).toEqual(['live.yaml']);
  for (const name of ['--set before a file that it overrides', 'templatefile', 'heredoc', "Ansible's values"])
    expect(await listPatched(RELEASES[name]!(values))).toEqual(['']);
});

test('a fix names the option that overrides its value, and no other', async () => {
  const values = { replicaCount: 3, terminationGracePeriodSeconds: 7, 'persistence.size': '9Gi' };
  const { findings } = await auditStatically(repository(RELEASES['--set']!(values)));
  const naming = findings.filter(({ fix }) => fix?.summary.includes('up.sh'));
  expect(naming.map(({ kind, fix }) => [kind, fix!.summary])).toEqual([
    ['grace', expect.stringMatching(/terminationGracePeriodSeconds in \S*up\.sh:3,/)],
  ]);
  expect(naming[0]!.fix!.lines).toMatchObject([{ in_words: true }]);
});

test('a fix names every option that overrides one of its values', async () => {
  const values = { replicaCount: 3, 'pdb.create': false, 'pdb.maxUnavailable': 2 };
  const { findings } = await auditStatically(repository(RELEASES['--set']!(values)));
  expect(findings.map(({ fix }) => fix?.summary)).toContainEqual(
    expect.stringMatching(/pdb\.create in \S+ and pdb\.maxUnavailable in \S+, which override any/),
  );
});

test.each([
  ['a known number of replicas', 1, true],
  ['a computed one', '{{ n }}', false],
])('check judges a manifest in a play with %s', async (_, replicas, passes) => {
  const files = MANIFESTS['a map in a play']!(operated({ replicas, image: 'rabbitmq:4.3' }));
  expect((await check({ files: [repository(files)] })).passed).toBe(passes);
});

test('check does not call a deployment ok whose template it cannot evaluate', async () => {
  const template =
    'kind: StatefulSet\n{% if clustered %}\nimage: rabbitmq:{{ tag }}\n{% endif %}\ndata:\n  rabbitmq.conf: |\n    loopback_users.admin = true\n    cluster_partition_handling = autoheal\n';
  const { out } = await perform(['check', repository({ 'roles/mq/templates/mq.yml.j2': template })]);
  expect(out).toMatch(/^incomplete {2}\S+mq\.yml\.j2/m);
  expect(out).not.toMatch(/^ok /m);
});

test.each(['--set', 'heredoc', "Ansible's values"])('check reads a named wrapper: %s', async (name) => {
  const files = RELEASES[name]!({ replicaCount: 2 });
  const { findings } = await check({ files: [path.join(repository(files), Object.keys(files)[0]!)] });
  expect(findings.map(({ kind }) => kind)).toContain('replicas');
});

test('Terraform code that is cut off or nested too deeply is no error', () => {
  const text = release('values = [yamlencode({ a = [for b in c : "${d("e")}"] }), <<A\nf: 1\nA\n]');
  for (let end = text.indexOf('chart'); end < text.length; end++)
    expect(parseHcl(text.slice(0, end)).blocks).toHaveLength(1);
  expect(parseHcl(`a = ${'[{b='.repeat(20_000)}`).attributes.has('a')).toBe(true);
});

test.each(['live/compose.yaml', 'mq in live/compose.yaml'])(
  '--production takes %s, as --deployment does',
  async (name) => {
    const root = repository({ 'live/compose.yaml': compose(), 'trial/compose.yaml': compose() });
    const { data } = await auditStatically(root, { production: [name] });
    expect(data.clusters.map(({ production }) => production)).toEqual([true, false]);
  },
);
