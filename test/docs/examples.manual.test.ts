// Every example in README.md and under docs/ works as it stands: scenarios run and meet their expectations, and
// command lines succeed in a folder with a reader's files.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { pages } from '../../bench/docs/pages.ts';
import { WITHOUT_WORKERS } from '../../bench/docs/transcripts.ts';
import { snapshotFolder } from '../tools/readers/management/snapshots.ts';
import { program } from '../build.ts';
import { inFolder, perform, scenarioText } from '../app/cli/captured.ts';
import { spawnSync } from '../../bench/shared/processes.ts';

/** The fenced code blocks of a language in a page. */
function listBlocks(page: string, language: string): readonly string[] {
  const text = readFileSync(page, 'utf8');
  const fences = text.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\``, 'gm'));
  return [...fences].map(([, block = '']) => block);
}

const step = /^- run: (.*)/;

/** Files for Prometheus, Docker Compose, GitHub Actions and Helm, and the accepted risks and facts of an audit. */
const ofOthers = /^(?:scrape_configs|groups|services|jobs|replicaCount|accepted|addresses):/m;

/** The cluster that is added to examples that show only a part of a scenario. */
const around = `nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: quorum }]
workloads: [{ name: shop, publish: { routing_key: orders, via: [rabbit2, rabbit3], rate: 5/s, stop: 40s, confirms: true } }]
`;

/** `survives` needs a setup that does survive. */
const aroundChecks = `rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: quorum }]
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 1/s, stop: 40s, confirms: true, republish_unconfirmed: true }
  - { name: warehouse, consume: { queue: orders, via: [rabbit1, rabbit2, rabbit3], prefetch: 10 } }
`;

const aroundFlows = `nodes: [rabbit1]
exchanges: [{ name: events, type: topic }]
queues: [{ name: billing }, { name: audit }, { name: shipping }]
bindings:
  - { source: events, destination: billing, routing_key: "order.*" }
  - { source: events, destination: audit, routing_key: "#" }
  - { source: events, destination: shipping, routing_key: order.paid }
  - { source: events, destination: shipping, routing_key: order.cancelled }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: [order.paid, order.cancelled], messages: 10 } }
  - { name: biller, consume: { queue: billing } }
  - { name: auditor, consume: { queue: audit } }
  - { name: shipper, consume: { queue: shipping } }
`;

/** Without messages, the limits of a part with its own cluster would hold whatever they are. */
const clientsOfOrders = `workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 10s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, prefetch: 10 } }
`;

function chooseSurroundings(part: string): string {
  const needsClients = /^expect:/m.test(part) && !/^workloads:/m.test(part);
  if (/^nodes: /m.test(part)) return needsClients ? clientsOfOrders : '';
  if (part.includes('receives:')) return aroundFlows;
  return part.includes('survives:') ? aroundChecks : around;
}

const scenarios = pages.flatMap((page) =>
  listBlocks(page, 'yaml')
    .filter((text) => !step.test(text) && !ofOthers.test(text))
    .map((text, nth) =>
      /^name: /m.test(text)
        ? text
        : `name: part-${nth}-of-${path.basename(page, '.md')}\n${chooseSurroundings(text)}${text}`,
    )
    .map((text) => ({ page, name: /^name: (\S+)$/m.exec(text)?.[1] ?? 'no name', text })),
);

/** The handler modules of the scenarios, by the file names in their first lines. */
const handlers = pages
  .flatMap((page) => listBlocks(page, 'ts'))
  .filter((text) => text.includes('MessageHandler'))
  .flatMap(
    (text) =>
      /^\/\/ (\S+\.ts)\n/
        .exec(text)
        ?.slice(1)
        .map((name) => [name, text] as const) ?? [],
  );

const commands = pages.flatMap((page) =>
  [...listBlocks(page, 'sh'), ...listBlocks(page, 'yaml').flatMap((text) => step.exec(text)?.[1] ?? [])].map(
    (script) => ({ page, script }),
  ),
);

const manifest = (apiVersion: string, kind: string, spec: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: mq }\nspec: ${spec}\n`;

const quorum = { 'x-queue-type': 'quorum' };

const madeUp = {
  'definitions.json': JSON.stringify({
    vhosts: [{ name: '/' }],
    users: [{ name: 'guest', tags: ['administrator'] }],
    permissions: [{ user: 'guest', vhost: '/', configure: '.*', write: '.*', read: '.*' }],
    queues: [{ name: 'ha.orders', vhost: '/', durable: true, auto_delete: false, arguments: quorum }],
  }),
  'rabbitmq.conf': 'cluster_partition_handling = pause_minority\n',
  'partition.yaml': `name: partition\n${around}chaos: [{ at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }]\n`,
  'rules.yml': 'groups: [{ name: mq, rules: [{ alert: Down, expr: up == 0, for: 1m }] }]\n',
  'values.yaml': 'clustering: { enabled: true }\n',
  'statefulset.yaml': manifest(
    'apps/v1',
    'StatefulSet',
    `{ serviceName: mq, replicas: 3, template: { spec: { containers: [{ name: mq, image: "rabbitmq:4.2" }] } } }`,
  ),
  'deploy/compose.yaml': 'services: { mq: { image: "rabbitmq:4.3" } }\n',
  'k8s/overlays/production/kustomization.yaml': 'resources: [cluster.yaml]\n',
  'k8s/overlays/production/cluster.yaml': manifest(
    'rabbitmq.com/v1beta1',
    'RabbitmqCluster',
    '{ replicas: 3 }',
  ),
  'service.yaml': manifest('v1', 'Service', '{ clusterIP: None, publishNotReadyAddresses: true }'),
  'budget.yaml': manifest('policy/v1', 'PodDisruptionBudget', '{ maxUnavailable: 1 }'),
  ...Object.fromEntries(
    ['orders', 'shop', 'my-cluster', 'before', 'after', 'x'].map((name) => [`${name}.yaml`, scenarioText]),
  ),
  // `test` runs these, and fails a scenario that proves nothing.
  'scenarios/orders-autoheal.yaml': `name: orders-autoheal\n${aroundChecks}`,
  'scenarios/failover/leader.yaml': `name: leader\n${aroundChecks}`,
};

/** The reader of the page about Kubernetes has pods. */
const podsText = 'name: shop\nnodes: { kind: StatefulSet, chart: "16.0" }\n';

/**
 * A cluster without weak points. A search ends soon there, and test/app/cli/find.search.test.ts searches where
 * something is to be found.
 */
const soundText = `name: shop\n${around}`;

/** Makes a folder with the files that a reader of the page has. */
function prepareFolder(page: string): string {
  const folder = inFolder(path.basename(page, '.md'));
  const files = {
    ...Object.fromEntries(scenarios.map(({ name, text }) => [`${name}.yaml`, text])),
    ...Object.fromEntries(handlers),
    ...madeUp,
    ...(page.includes('kubernetes') ? { 'shop.yaml': podsText } : {}),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  cpSync(snapshotFolder('parcels'), path.join(folder, 'prod-snapshot'), { recursive: true });
  mkdirSync(path.join(folder, '.config/fish/completions'), { recursive: true });
  return folder;
}

test('the documentation has examples of scenarios and commands', () => {
  expect(scenarios.length).toBeGreaterThan(15);
  expect(commands.length).toBeGreaterThan(9);
});

test.each(scenarios)('the example $name in $page passes', async ({ page, name, text }) => {
  const file = path.join(prepareFolder(page), `${name}.yaml`);
  writeFileSync(file, text);
  const { code, err } = await perform(['run', file, '--quiet', '--no-remedies']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
});

/**
 * Shell functions for the examples. Other programs than Watership do nothing. Exit code 1 is accepted from commands
 * that report findings, such as a run, a comparison or a search.
 */
const others = `
npm() { :; }
git() { mkdir watership; }
rabbitmqctl() { :; }
prometheus() { :; }
promtool() { :; }
kubectl() { case "$2" in prometheusrule) cat rules.yml ;; *) cat statefulset.yaml; echo ---; cat service.yaml ;; esac; }
npx() {
  shift
  # They need a cluster that goes on, an application, or logs. Tests of their own try them.
  case "$1" in serve | break | drill | incident) return ;; esac
  ${WITHOUT_WORKERS}
  "$NODE" "$PROGRAM" "$@" || case "$1 $?" in 'run 1' | 'compare 1' | 'find 1' | 'merge 1' | 'upgrade 1' | 'alerts 1' | 'audit 1') ;; *) return 1 ;; esac
}
`;

/** The commands with which a reader has stored the files that examples use. */
const storedFiles = {
  'monday.json': 'npx watership run x.yaml --json | tee monday.json > friday.json',
  'scenarios/baseline.json': 'npx watership test --baseline scenarios/baseline.json --update',
};

describe('commands in the documentation', () => {
  test.each(commands)('a command in $page succeeds: $script', ({ page, script }) => {
    const cwd = prepareFolder(page);
    if (script.includes('watership find')) writeFileSync(path.join(cwd, 'shop.yaml'), soundText);
    const env = {
      NODE: process.execPath,
      PROGRAM: program,
      HOME: cwd,
      WATERSHIP_CACHE: 'off',
      PATH: process.env['PATH'],
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      SHELL: '/bin/bash',
    };
    const cheap = script
      .replaceAll('/etc/rabbitmq/', '')
      .replaceAll(/--seeds \d+/g, '--seeds 2')
      .replaceAll(/ --budget \d+/g, '')
      // A snapshot stands in for the running cluster, so that no host is contacted.
      .replaceAll(/ --user \S+| --save-snapshot \S+/g, '')
      .replaceAll(/(?<=watership \w+ )https?:\S+/g, 'prod-snapshot')
      // quoted-output.manual.test.ts runs examples with their search for a fix.
      .replaceAll(/watership run (?!.*--(?:matrix|sweep|patch|no-remedies))/g, 'watership run --no-remedies ')
      .replaceAll('watership audit', 'watership audit --budget 2')
      .replaceAll('watership find', 'watership find --budget 3')
      // Without a scenario, the command would run all bundled incidents. Without a fault, it would look for faults.
      // With `--out`, it also succeeds on a machine without promtool.
      .replaceAll('watership alerts', 'watership alerts partition.yaml --out kept');
    const storing = Object.entries(storedFiles).flatMap(([file, command]) =>
      script.includes(file) ? [command] : [],
    );
    const text = ['set -e', others, ...storing, cheap].join('\n');
    const { status, stderr } = spawnSync('sh', ['-c', text], { cwd, env, encoding: 'utf8' });
    expect({ status, stderr }).toMatchObject({ status: 0 });
  });
});
