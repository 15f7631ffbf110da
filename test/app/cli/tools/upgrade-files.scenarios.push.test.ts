// Promise: given a real cluster's files, `watership upgrade` reports each obstacle with its file and line, and reports
// nothing once the files are fixed.
import { describe, expect, test } from 'vitest';
import { fileWith, perform } from '../captured.ts';

interface Files {
  readonly 'definitions.json'?: string;
  readonly 'rabbitmq.conf'?: string;
  readonly 'advanced.config'?: string;
  readonly enabled_plugins?: string;
}

const definitions = (part: string): string =>
  `{\n  "rabbit_version": "3.13.7",\n  "vhosts": [{ "name": "/" }],\n  ${part}\n}\n`;
const queue = (table: string): string =>
  `"queues": [{ "name": "orders", "vhost": "/", "durable": true, "auto_delete": false, "arguments": ${table} }]`;
const sound = definitions(queue('{ "x-queue-type": "quorum", "x-delivery-limit": 5 }'));
const policy = (definition: string): string =>
  definitions(
    `"policies": [{ "vhost": "/", "name": "old", "pattern": "^a", "apply-to": "queues", "definition": ${definition}, "priority": 0 }],
  ${queue('{ "x-queue-type": "quorum", "x-delivery-limit": 5 }')}`,
  );

async function upgradeOutput(
  files: Files,
  to: string,
): Promise<{ readonly code: number; readonly out: string }> {
  const conf = Object.entries(files).filter(([name]) => name !== 'definitions.json');
  const { code, out } = await perform([
    ...['upgrade', '--to', to, '--no-rehearsal', '--details', '--nodes', 'rabbit1,rabbit2,rabbit3'],
    ...['--definitions', fileWith('definitions.json', files['definitions.json'] ?? sound)],
    ...conf.flatMap(([name, text]) => ['--conf', fileWith(name, text as string)]),
  ]);
  return { code, out: out.slice(out.indexOf('Before you begin'), out.indexOf('Upgrade path')) };
}

const cases: readonly {
  readonly name: string;
  readonly to: string;
  readonly files: Files;
  readonly fixed: Files;
  /** Place and remedy. */
  readonly says: readonly string[];
}[] = [
  {
    name: 'a policy with mirrors',
    to: '4.2',
    files: { 'definitions.json': policy('{ "ha-mode": "all" }') },
    fixed: { 'definitions.json': policy('{ "max-length": 5 }') },
    says: ['BLOCKER', 'definitions.json:4:', 'remove_classic_queue_mirroring_from_policies'],
  },
  {
    name: 'definitions with mirrors that are imported at each boot',
    to: '4.2',
    files: {
      'definitions.json': policy('{ "ha-mode": "all" }'),
      'rabbitmq.conf': 'load_definitions = /etc/rabbitmq/definitions.json\n',
    },
    fixed: { 'rabbitmq.conf': 'load_definitions = /etc/rabbitmq/definitions.json\n' },
    says: ['rabbitmq.conf:1:1', 'Remove every ha-* key from /etc/rabbitmq/definitions.json'],
  },
  {
    name: 'a transient queue',
    to: '4.3',
    files: {
      'definitions.json': definitions(
        '"queues": [{ "name": "celery", "vhost": "/", "durable": false, "auto_delete": false, "arguments": {} }]',
      ),
    },
    fixed: {
      'definitions.json': definitions(
        '"queues": [{ "name": "celery", "vhost": "/", "durable": true, "auto_delete": false, "arguments": {} }]',
      ),
    },
    says: ['BLOCKER', 'definitions.json:4:', 'deprecated_features.permit.transient_nonexcl_queues = true'],
  },
  {
    name: 'an exchange for delayed messages',
    to: '4.2',
    files: {
      'definitions.json': definitions(
        '"exchanges": [{ "name": "later", "vhost": "/", "type": "x-delayed-message", "durable": true, "arguments": { "x-delayed-type": "direct" } }]',
      ),
    },
    fixed: {},
    says: ['MESSAGE LOSS', 'definitions.json:4:', 'rabbitmq_delayed_message_exchange'],
  },
  {
    name: 'a shovel that names no certificate authority',
    to: '4.2',
    files: {
      'definitions.json': definitions(
        '"parameters": [{ "component": "shovel", "vhost": "/", "name": "move", "value": { "src-uri": "amqp://", "src-queue": "a", "dest-uri": "amqps://far", "dest-queue": "b" } }]',
      ).replace('3.13.7', '3.12.14'),
    },
    fixed: {
      'definitions.json': definitions(
        '"parameters": [{ "component": "shovel", "vhost": "/", "name": "move", "value": { "src-uri": "amqp://", "src-queue": "a", "dest-uri": "amqps://far?cacertfile=/ca.pem", "dest-queue": "b" } }]',
      ).replace('3.13.7', '3.12.14'),
    },
    says: ['Shovel "move"', 'definitions.json:4:', 'cacertfile='],
  },
  {
    name: 'a patch with known faults',
    to: '4.2',
    files: { 'definitions.json': sound.replace('3.13.7', '3.13.2') },
    fixed: {},
    says: ['RabbitMQ 3.13.2', 'definitions.json:2:', 'Install 3.13.7'],
  },
  {
    name: 'a setting that is gone',
    to: '4.2',
    files: { 'rabbitmq.conf': 'heartbeat = 60\nmqtt.default_user = mqtt\n' },
    fixed: { 'rabbitmq.conf': 'heartbeat = 60\nanonymous_login_user = mqtt\n' },
    says: ['BLOCKER', 'rabbitmq.conf:2:1', 'anonymous_login_user = NAME'],
  },
  {
    name: 'log segments as long as in the first example of RabbitMQ',
    to: '3.11',
    files: {
      'definitions.json': sound.replace('3.13.7', '3.10.8'),
      'rabbitmq.conf': 'raft.segment_max_entries = 65536\n',
    },
    fixed: {
      'definitions.json': sound.replace('3.13.7', '3.10.8'),
      'rabbitmq.conf': 'raft.segment_max_entries = 65535\n',
    },
    says: ['BLOCKER', 'rabbitmq.conf:1:1', 'raft.segment_max_entries = 65535'],
  },
  {
    name: 'packets of MQTT that are larger than messages',
    to: '4.1',
    files: {
      'rabbitmq.conf': 'max_message_size = 10485760\n',
      enabled_plugins: '[rabbitmq_mqtt].\n',
    },
    fixed: {
      'rabbitmq.conf': 'max_message_size = 10485760\nmqtt.max_packet_size_authenticated = 10485760\n',
      enabled_plugins: '[rabbitmq_mqtt].\n',
    },
    says: ['BLOCKER', 'rabbitmq.conf:1:1', 'mqtt.max_packet_size_authenticated = 10485760'],
  },
  {
    name: 'packets of MQTT that were raised by hand',
    to: '4.2',
    files: { 'rabbitmq.conf': 'mqtt.max_packet_size_authenticated = 200000000\n' },
    fixed: {
      'rabbitmq.conf': 'mqtt.max_packet_size_authenticated = 200000000\nmax_message_size = 200000000\n',
    },
    says: ['BLOCKER', 'rabbitmq.conf:1:1', 'max_message_size = 200000000'],
  },
  {
    name: 'a setting of federation that became two',
    to: '4.2',
    files: { 'rabbitmq.conf': 'federation.shutdown.timeout = 3000\n' },
    fixed: {},
    says: ['BLOCKER', 'rabbitmq.conf:1:1', 'federation.queues.shutdown'],
  },
  {
    name: 'clients of AMQP 1.0',
    to: '4.3',
    files: { enabled_plugins: '[rabbitmq_amqp1_0].\n' },
    fixed: { enabled_plugins: '[rabbitmq_management].\n' },
    says: ['enabled_plugins:1:', 'Do a rolling restart', 'deprecated_features.permit.amqp_address_v1 = true'],
  },
  {
    name: 'small frames in advanced.config',
    to: '4.2',
    files: { 'advanced.config': '[\n  {rabbit, [\n    {frame_max, 4096}\n  ]}\n].\n' },
    fixed: { 'advanced.config': '[\n  {rabbit, [\n    {heartbeat, 60}\n  ]}\n].\n' },
    says: ['BLOCKER', 'advanced.config:3:6', 'Remove this line'],
  },
  {
    name: 'a plugin that is not part of RabbitMQ',
    to: '4.2',
    files: { enabled_plugins: '[rabbitmq_management,rabbitmq_delayed_message_exchange].\n' },
    fixed: { enabled_plugins: '[rabbitmq_management].\n' },
    says: ['BLOCKER', 'enabled_plugins:1:', 'rabbitmq-plugins disable rabbitmq_delayed_message_exchange'],
  },
  {
    name: 'a plugin for logins that is not enabled',
    to: '4.2',
    files: { 'rabbitmq.conf': 'auth_backends.1 = ldap\n', enabled_plugins: '[rabbitmq_management].\n' },
    fixed: {
      'rabbitmq.conf': 'auth_backends.1 = ldap\n',
      enabled_plugins: '[rabbitmq_management,rabbitmq_auth_backend_ldap].\n',
    },
    says: ['BLOCKER', 'rabbitmq.conf:1:1', 'rabbitmq-plugins enable rabbitmq_auth_backend_ldap'],
  },
];

describe('mistakes in the files of a cluster before an upgrade', () => {
  test.each(cases)(
    '`upgrade` reports $name at its place, and accepts the corrected files',
    async ({ to, files, fixed, says }) => {
      const bad = await upgradeOutput(files, to);
      for (const part of says) expect(bad.out).toContain(part);
      const good = await upgradeOutput(fixed, to);
      expect(good).toEqual({ code: 0, out: expect.stringContaining('The checks found nothing to change') });
    },
  );
});

test('`upgrade` accepts a transient queue if the settings permit it', async () => {
  const { code, out } = await upgradeOutput(
    {
      'definitions.json': definitions(
        '"queues": [{ "name": "celery", "vhost": "/", "durable": false, "auto_delete": false, "arguments": {} }]',
      ),
      'rabbitmq.conf': 'deprecated_features.permit.transient_nonexcl_queues = true\n',
    },
    '4.3',
  );
  expect(code).toBe(0);
  expect(out).toContain('Queue "celery" is transient');
});

test.each(['--conf', 'FILE'])(
  'a manifest is enough (%s), and a setting has its line in the manifest',
  async (way) => {
    const manifest = fileWith(
      'cluster.yaml',
      `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: shop }
spec:
  replicas: 3
  image: rabbitmq:3.13-management
  rabbitmq:
    additionalConfig: |
      heartbeat = 60
      federation.shutdown.timeout = 3000
`,
    );
    const files = way === 'FILE' ? [manifest] : ['--conf', manifest];
    const { code, out } = await perform(['upgrade', '--to', '4.2', '--no-rehearsal', '--details', ...files]);
    expect([code, out]).toEqual([1, expect.stringContaining('cluster.yaml:10:7')]);
  },
);
