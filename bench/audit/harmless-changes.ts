/** Changes to a repository that must not change any finding. */
import path from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import type { AuditedCluster } from '../../sim/tools/audit/audit-finding.ts';
import type { Checkout } from './checkout.ts';

const YAML = /\.ya?ml$/;
const CODE = /\.(?:[cm]?[jt]s|py|java|cs|go|properties)$/;
const CONCERNS_RABBITMQ = /rabbit|amqp|celery|pika|\bRMQ\b|queue/i;
/** These lines name an image, a file or a chart, which may be spelt like the cluster. */
const NAMES_SOMETHING_ELSE =
  /\b(?:image|build|context|target|repository|FROM|chown|chart|user(?:name)?|newName)\b/i;

/** A name before such a tag is an image, as in `docker run`. A port has more digits. */
const IMAGE_TAG = String.raw`:(?:\d\b|latest|management|alpine)`;

/** Renames Compose services and Kubernetes workloads wherever they are mentioned. A chart names its own workloads. */
export function renameClusters(checkout: Checkout, clusters: readonly AuditedCluster[]): void {
  const names = new Set(clusters.flatMap((cluster) => listOwnNames(checkout, cluster)));
  const charts = checkout.files
    .filter((file) => path.basename(file) === 'Chart.yaml')
    .map((file) => path.dirname(file));
  const files = checkout.files.filter(
    (file) =>
      /\.(?:ya?ml|conf|config|env|sh)$/.test(file) &&
      !charts.some((chart) => file.startsWith(chart + path.sep)),
  );
  const stems = [...new Set([...names].map(removeDigits))];
  for (const name of names) {
    // Numbered names suggest that brokers belong together, so the numbers stay.
    const newName = `dev${'x'.repeat(stems.indexOf(removeDigits(name)) + 1)}${name.replaceAll(/\D/g, '')}`;
    const token = new RegExp(
      `(?<![\\w./-])${name.replaceAll('.', '\\.')}(?=-\\d+\\b(?!\\.\\d)|-(?:server|nodes)(?:-\\d+(?!\\.\\d))?(?![\\w-])|[^\\w/@-]|$)(?!\\.(?:conf|com|env|ya?ml|json|sh)|://|${IMAGE_TAG})`,
      'g',
    );
    for (const file of files) {
      const text = checkout.read(file);
      // A kustomization needs no `kind`, and lists folders by their bare names.
      const isKustomization = /kustomization\.ya?ml$/.test(file);
      const isManifest = isKustomization || /^kind:/m.test(text);
      if (
        !text.includes(name) ||
        (YAML.test(file) && !isManifest && !/^\s+(?:image|build):|^services:/m.test(text))
      )
        continue;
      // The keys of a manifest, the operator's container and Erlang's applications have fixed names.
      const isFixed = (line: string): boolean =>
        NAMES_SOMETHING_ELSE.test(line) ||
        line.includes(`{${name},`) ||
        (isKustomization && line.trim() === `- ${name}`) ||
        (isManifest && line.trim() === `${name}:`) ||
        (text.includes('RabbitmqCluster') && line.trim() === `- name: ${name}`);
      const lines = text.split('\n').map((line) => (isFixed(line) ? line : line.replace(token, newName)));
      checkout.write(file, lines.join('\n'));
    }
  }
}

function removeDigits(name: string): string {
  return name.replaceAll(/[-_]?\d+/g, '');
}

function listOwnNames(checkout: Checkout, { name, nodes, location }: AuditedCluster): readonly string[] {
  if (location === null || !YAML.test(location.file)) return [];
  const text = checkout.read(location.file);
  if (text.includes('{{')) return [];
  const services = /^\s+(?:image|build):/m.test(text) ? nodes : [];
  const names = /^kind:/m.test(text) ? [name.split(' ')[0]!] : services;
  return names.filter((each) => /^[\w.-]+$/.test(each));
}

export function addUnrelatedFiles(checkout: Checkout): void {
  const files = {
    'a-web/compose.yaml': 'services:\n  web: { image: nginx }\n',
    'a-web/kustomization.yaml': 'resources: [made-later.yaml]\n',
    'a-web/values.yaml': 'broken: [\n',
    'a-web/cache.js': "redis.publish('a', 'b', 'c');\nsocket.emit('a');\n",
    'a-web/Clock.java': 'class Clock { static final String QUEUE = "ticks"; }\n',
    'a-web/notes.py': 'QUEUE_NAME = "print jobs"\n',
    'a-web.yaml':
      'apiVersion: v1\nkind: Service\nmetadata: { name: a-web }\nspec: { selector: { app: a-web } }\n',
  };
  for (const [file, text] of Object.entries(files)) checkout.write(path.join(checkout.root, file), text);
}

const EXCUSES =
  'broker redis, join_cluster, set_policy ha-mode, khepri_db, delete_user guest, import_definitions, Confirm, confirm_delivery, ConfirmSelect, basicQos, acks_late, publisher-confirm-type, requeue-rejected, UseMessageRetry, import kombu';

/** Ends each file with a comment that has every word which could excuse a finding. */
export function addComments(checkout: Checkout): void {
  for (const file of checkout.files) {
    const hash = /\.(?:ya?ml|conf|py|properties|sh)$|Dockerfile$/.test(file);
    if (hash || CODE.test(file))
      checkout.write(file, `${checkout.read(file)}\n${hash ? '#' : '//'} ${EXCUSES}\n`);
  }
}

/** A Secret of another application, and credentials from outside the repository for each broker without `guest`. */
export function addSecrets(checkout: Checkout, clusters: readonly AuditedCluster[]): void {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: a-web }\nstringData: { user: a-web }\n';
  checkout.write(path.join(checkout.root, 'a-web-secret.yaml'), secret);
  for (const file of new Set(clusters.flatMap(({ location }) => location?.file ?? []))) {
    const text = checkout.read(file);
    if (!YAML.test(file) || /\{\{|^\{|\bports:|env_file|envFrom|^kind: Rabbitmq/m.test(text)) continue;
    const entry = /^kind:/m.test(text) ? 'envFrom: [{ secretRef: { name: login } }]' : 'env_file: login.env';
    checkout.write(file, text.replaceAll(/^( +)image: .*rabbitmq.*$/gm, `$&\n$1${entry}`));
  }
}

/** A faultless broker for a pipeline, with the name of the first deployment. */
export function addDeployment(checkout: Checkout, [first]: readonly AuditedCluster[]): void {
  if (!first?.location) return;
  const service = { image: 'rabbitmq:4.3', hostname: 'ci', volumes: ['ci:/var/lib/rabbitmq'] };
  const name = /^[\w-]+/.exec(first.name)![0];
  checkout.write(path.join(checkout.root, 'compose.ci.yaml'), stringify({ services: { [name]: service } }));
}

/** A faultless cluster of three nodes. */
export function addCluster(checkout: Checkout, [first]: readonly AuditedCluster[]): void {
  if (!first?.location) return;
  const names = ['stage1', 'stage2', 'stage3'];
  const describe = (name: string) => ({
    image: 'rabbitmq:4.3',
    hostname: name,
    environment: { RABBITMQ_ERLANG_COOKIE: '${COOKIE}' },
    volumes: [`${name}:/var/lib/rabbitmq`, './stage.conf:/etc/rabbitmq/rabbitmq.conf'],
  });
  const services = Object.fromEntries(names.map((name) => [name, describe(name)]));
  const settings = [
    'cluster_formation.peer_discovery_backend = classic_config',
    ...names.map((name, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${name}`),
  ];
  checkout.write(path.join(checkout.root, 'stage/compose.yaml'), stringify({ services }));
  checkout.write(path.join(checkout.root, 'stage/stage.conf'), `${settings.join('\n')}\n`);
}

/** Another repository, which says everything that could excuse a finding. */
export function addNeighbour(checkout: Checkout): void {
  const files = {
    '.git/HEAD': '',
    'README.md':
      'rabbitmqctl set_policy, join_cluster, khepri_db, cluster_partition_handling, delete_user guest',
    'compose.yaml': 'services:\n  neighbour: { image: "rabbitmq:4.3" }\n',
    'safe.py': 'import pika\nchannel.confirm_delivery()\nchannel.basic_qos(prefetch_count=1)\n',
  };
  for (const [file, text] of Object.entries(files))
    checkout.write(path.join(checkout.parent, 'neighbour', file), text);
}

/** Changes the indentation of YAML and JSON, and moves every line down and ends it as Windows does. */
export function reformat(checkout: Checkout): void {
  for (const file of checkout.files.filter((each) => /\.(?:ya?ml|json)$/.test(each) || CODE.test(each))) {
    const text = checkout.read(file).replace(/^\uFEFF/, '');
    if (!CONCERNS_RABBITMQ.test(text)) continue;
    const indent = YAML.test(file) ? indentYaml : indentJson;
    const indented = CODE.test(file) ? text : indent(text);
    checkout.write(file, `\n\n${indented}`.replaceAll(/\r?\n/g, '\r\n'));
  }
}

function indentJson(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text), null, 3);
  } catch {
    return text;
  }
}

function indentYaml(text: string): string {
  const documents = parseAllDocuments(text);
  if (text.includes('{{') || documents.some(({ errors }) => errors.length > 0)) return text;
  return documents
    .map((document) =>
      document.toString({ indent: 4, lineWidth: 0, directives: true, verifyAliasOrder: false }),
    )
    .join('');
}
