// Promise: findings depend on what the files say, and not on names, formatting or neighbours.
import { cpSync, readdirSync, symlinkSync, truncateSync } from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { checkInvariants } from '../../../bench/audit/invariants.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { PROGRAMS } from '../readers/application/programs.ts';
import { compose, type Files, kindsIn, repository } from '../readers/project/repository.ts';

const choices = fc.record({
  isCompose: fc.boolean(),
  nodes: fc.integer({ min: 1, max: 3 }),
  version: fc.constantFrom('3.13', '4.2'),
  hasVolume: fc.boolean(),
  durable: fc.boolean(),
  program: fc.constantFrom(...PROGRAMS),
});
type Choices = typeof choices extends fc.Arbitrary<infer Value> ? Value : never;
type Format = (data: object) => string;

const block: Format = (data) => stringify(data);
const flow: Format = (data) =>
  `# Reformatted.\r\n${stringify(data, { collectionStyle: 'flow', lineWidth: 40 }).replaceAll('\n', '\r\n')}`;

function build(
  { isCompose, nodes, version, hasVolume, durable, program }: Choices,
  name: string,
  format: Format,
): Files {
  const image = `rabbitmq:${version}`;
  const names = Array.from({ length: nodes }, (_, nth) => `${name}${nth + 1}`);
  const mounts = ['./conf:/etc/rabbitmq', ...(hasVolume ? ['./data:/var/lib/rabbitmq'] : [])];
  const deployment: Files = isCompose
    ? {
        'compose.yaml': format({
          services: Object.fromEntries(
            names.map((each) => [each, { image, hostname: each, volumes: [...mounts] }]),
          ),
        }),
        'conf/rabbitmq.conf': `load_definitions = /etc/rabbitmq/definitions.json\n${nodes > 1 ? 'cluster_formation.peer_discovery_backend = dns' : ''}`,
        'conf/definitions.json': { queues: [{ name: 'loaves', vhost: '/', durable, arguments: {} }] },
      }
    : {
        'cluster.yaml': `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: ${name} }\nspec:\n  ${format({ replicas: nodes, image, persistence: { storage: hasVolume ? '1Gi' : '0' } }).replaceAll('\n', '\n  ')}`,
      };
  return {
    ...deployment,
    [`src/${program.file}`]:
      (format === flow ? '\n\n' : '') + program.lines.join(format === flow ? '\r\n' : '\n'),
  };
}

const SEED = Number(process.env['WATERSHIP_SEED'] ?? 1);

test('harmless changes alter no finding, citations hold, and each fix removes its finding', async () => {
  const property = fc.asyncProperty(choices, fc.constantFrom(block, flow), async (chosen, format) => {
    const { violations, tally } = await checkInvariants(repository(build(chosen, 'anvil', format)));
    expect(violations).toEqual([]);
    expect(tally).toEqual(expect.arrayContaining(['renaming', 'reformatting', 'citations', 'fixes applied']));
  });
  await fc.assert(property, { numRuns: 5, seed: SEED });
});

const FIXTURES = path.join(import.meta.dirname, '../readers/project/deployments');

test.each(readdirSync(FIXTURES).filter((name) => /^\d/.test(name)))(
  'a comment, a Secret or a faultless deployment changes no finding and no baseline of %s',
  async (name) => {
    const { file, lines } = PROGRAMS[(Number.parseInt(name, 10) + SEED - 1) % PROGRAMS.length]!;
    const root = repository({ [`src/${file}`]: lines.join('\n') });
    cpSync(path.join(FIXTURES, name), path.join(root, 'deploy', name), { recursive: true });
    const { violations, tally } = await checkInvariants(root, { onlyAdds: true });
    expect(violations).toEqual([]);
    expect(tally).toContain('addComments');
  },
);

test('the style of YAML changes no finding', async () => {
  const summarise = async (files: Files): Promise<readonly string[]> => {
    const { findings } = await auditStatically(repository(files));
    return findings.map(({ kind, severity, queues, clients }) =>
      JSON.stringify([kind, severity, queues, clients]),
    );
  };
  const property = fc.asyncProperty(choices, async (chosen) => {
    const expected = await summarise(build(chosen, 'anvil', block));
    expect(expected.length).toBeGreaterThan(2);
    expect(await summarise(build(chosen, 'anvil', flow))).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 4, seed: SEED });
});

test('the invariants hold for a JSON patch, which names its setting in a path', async () => {
  const root = repository({
    'anvil/kustomization.yaml': block({ resources: ['cluster.yaml'] }),
    'anvil/cluster.yaml': block({
      kind: 'RabbitmqCluster',
      metadata: { name: 'anvil' },
      spec: { replicas: 3 },
    }),
    'kustomization.yaml': block({
      resources: ['anvil'],
      patches: [{ target: { kind: 'RabbitmqCluster', name: 'anvil' }, path: 'one.yaml' }],
    }),
    'one.yaml': block([{ op: 'replace', path: '/spec/replicas', value: 1 }]),
  });
  const { violations, tally } = await checkInvariants(root);
  expect(violations).toEqual([]);
  expect(tally).toEqual(expect.arrayContaining(['renaming', 'citations']));
});

test('a repository beside others is read by itself', async () => {
  const root = repository({
    'own/.git/HEAD': '',
    'own/install.sh': 'apt-get install rabbitmq-server\nrabbitmqctl set_policy all . \'{"ha-mode":"all"}\'',
    'test/.git/HEAD': '',
    'test/compose.yaml': compose(),
  });
  const { findings } = await auditStatically(root);
  expect(findings.find(({ kind }) => kind === 'mirroring_policy')?.cluster).toBe('rabbitmq');
});

test("an export of the operator's StatefulSet does not hide the cluster's PodDisruptionBudget", async () => {
  const labels = { 'app.kubernetes.io/name': 'anvil' };
  const pods = { metadata: { labels }, spec: { containers: [{ name: 'rabbitmq', image: 'rabbitmq:4.2' }] } };
  const files = {
    'cluster.yaml': block({ kind: 'RabbitmqCluster', metadata: { name: 'anvil' }, spec: { replicas: 3 } }),
    'export.yaml': block({
      kind: 'StatefulSet',
      metadata: { name: 'anvil-server' },
      spec: { template: pods },
    }),
  };
  const budget = block({
    kind: 'PodDisruptionBudget',
    spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
  });
  expect(kindsIn(files)).toContain('budget');
  expect(kindsIn({ ...files, 'budget.yaml': budget })).not.toContain('budget');
});

const forgetful = compose({ volumes: null });

test('one mistake in several deployments is one finding, and only production fails the gate', async () => {
  const root = repository({
    'a/compose.yaml': forgetful,
    'b/compose.yaml': forgetful,
    'c/compose.yaml': compose(),
  });
  const findVolumes = async (...production: readonly string[]) => {
    // An audit without simulations is incomplete and never passes, so only its findings are judged here.
    const { findings } = await auditStatically(root, {
      production: production.map((each) => path.join(root, each)),
    });
    const own = findings.filter(({ kind }) => kind === 'no_data_volume');
    const passed = !findings.some(({ fails }) => fails);
    return [passed, ...own.map(({ severity, fails, locations }) => [severity, fails, locations.length])];
  };
  expect(await findVolumes()).toEqual([false, ['warning', true, 2]]);
  expect(await findVolumes('a')).toEqual([false, ['critical', true, 1], ['warning', false, 1]]);
  expect(await findVolumes('c')).toEqual([true, ['warning', false, 2]]);
  await expect(findVolumes('d')).rejects.toThrow('matches no deployment');
});

test('an accepted risk that names the nodes covers an unsupported version', async () => {
  const root = repository({
    'compose.yaml': compose({ image: 'rabbitmq:3.12' }),
    'accepted.yaml': 'accepted: [{ kind: end_of_life, nodes: [mq], reason: planned }]',
  });
  const { findings } = await auditStatically(root, { accept: path.join(root, 'accepted.yaml') });
  expect(findings.find(({ kind }) => kind === 'end_of_life')?.state).toBe('accepted');
});

test('ignored, linked and large files are named only if they concern RabbitMQ', async () => {
  const outside = repository({ 'mq.yaml': forgetful, 'web.yaml': 'services: {}' });
  const root = repository({
    'compose.yaml': compose(),
    '.gitignore': 'hidden',
    'hidden/compose.yaml': forgetful,
    'hidden/web.yaml': 'services: {}',
    'fixtures.json': '',
  });
  truncateSync(path.join(root, 'fixtures.json'), 17_000_000);
  for (const name of ['mq.yaml', 'web.yaml']) symlinkSync(path.join(outside, name), path.join(root, name));
  const { skipped } = await auditStatically(root);
  expect(
    skipped
      .filter(({ cluster }) => cluster === null)
      .map(({ location, essential = false }) => [path.relative(root, location?.file ?? ''), essential]),
  ).toEqual([
    ['mq.yaml', true],
    ['hidden/compose.yaml', false],
  ]);
});

test('.env is read by the rules of Compose', async () => {
  const root = repository({
    '.env': 'A=x#y\n  # comment\n \nB: 3.13 # old\n',
    'compose.yaml': compose({ image: 'rabbitmq:${B}', hostname: '${A:+oven}' }),
  });
  expect((await auditStatically(root)).data.clusters).toMatchObject([{ version: '3.13', nodes: ['oven'] }]);
});
