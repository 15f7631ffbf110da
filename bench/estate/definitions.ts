/** The exported definitions and the settings of a cluster with many queues of mixed kinds. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { init } from '../../sim/tools/init/init.ts';

const VHOSTS = ['shop', 'billing', 'logistics', 'notify'];

const SETTINGS = `cluster_partition_handling = autoheal
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.classic_config.nodes.1 = rabbit@mq1
cluster_formation.classic_config.nodes.2 = rabbit@mq2
cluster_formation.classic_config.nodes.3 = rabbit@mq3
`;

const QUEUES_PER_SERVICE = 4;

/** Services take these in turn. Each has a work queue, a delay queue, a dead-letter queue and one `other` queue. */
const SERVICES = [
  { prefix: 'ha', common: {}, other: { arguments: { 'x-max-length': 10_000 } } },
  { prefix: 'plain', common: {}, other: { arguments: { 'x-max-priority': 5 } } },
  { prefix: 'quorum', common: { 'x-queue-type': 'quorum' }, other: { durable: false, auto_delete: true } },
];

/** The text of the scenario that `init` writes for a cluster with this many queues, without its `survives`. */
export async function importEstate(queueCount: number): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-estate-'));
  try {
    writeFileSync(path.join(folder, 'definitions.json'), JSON.stringify(buildDefinitions(queueCount)));
    writeFileSync(path.join(folder, 'rabbitmq.conf'), SETTINGS);
    return (await init(folder)).scenario.replace(/^ +survives: [^]*/m, '');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function buildDefinitions(queueCount: number) {
  const queues = Array.from({ length: Math.ceil(queueCount / QUEUES_PER_SERVICE) }, (_, nth) =>
    listServiceQueues(nth),
  )
    .flat()
    .slice(0, queueCount);
  return {
    rabbit_version: '3.13.7',
    vhosts: VHOSTS.map((name) => ({ name })),
    policies: VHOSTS.map((vhost) => ({
      vhost,
      name: 'ha',
      pattern: '^ha-',
      'apply-to': 'queues',
      definition: { 'ha-mode': 'exactly', 'ha-params': 2, 'ha-sync-mode': 'automatic' },
    })),
    exchanges: VHOSTS.map((vhost) => ({ vhost, name: 'events', type: 'topic', durable: true })),
    queues,
    bindings: queues.map(({ vhost, name }) => ({
      vhost,
      source: 'events',
      destination: name,
      destination_type: 'queue',
      routing_key: name,
    })),
  };
}

function listServiceQueues(nth: number) {
  const { prefix, common, other } = SERVICES[nth % SERVICES.length]!;
  const name = `${prefix}-${nth + 1}`;
  const queue = { vhost: VHOSTS[nth % VHOSTS.length]!, durable: true, auto_delete: false };
  const deadLetterTo = (key: string) => ({
    ...common,
    'x-dead-letter-exchange': 'events',
    'x-dead-letter-routing-key': key,
  });
  return [
    { ...queue, name, arguments: deadLetterTo(`${name}.dlq`) },
    { ...queue, name: `${name}.retry`, arguments: { ...deadLetterTo(name), 'x-message-ttl': 30_000 } },
    { ...queue, name: `${name}.dlq`, arguments: common },
    { ...queue, name: `${name}.feed`, ...other },
  ];
}
