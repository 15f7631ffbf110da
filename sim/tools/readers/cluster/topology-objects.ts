/** Translates the objects of RabbitMQ's Messaging Topology Operator into rows of a definitions export. */
import type { Part } from '../../../inputs/manifests/part.ts';
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import { redactExcerpt } from '../../../scenario/redaction/values.ts';
import type { DefinitionRow } from './definition-sources.ts';

/** The name of the RabbitmqCluster that an object belongs to; null if it is not a topology object. */
export function readClusterName(resource: Part): string | null {
  if (!resource.textAt('apiVersion').startsWith('rabbitmq.com/')) return null;
  return resource.get('spec', 'rabbitmqClusterReference')?.textAt('name') ?? null;
}

/** Users, permissions, shovels and federation are left out, because their details are in Secrets. */
export function readTopologyRows(resources: readonly Part[], cluster: string): readonly DefinitionRow[] {
  const rows = resources
    .filter((resource) => readClusterName(resource) === cluster)
    .flatMap((resource): DefinitionRow[] => {
      const [list, translate] = translations.get(resource.textAt('kind')) ?? [];
      const spec = resource.get('spec')!;
      if (list === undefined || translate === undefined) return [];
      return [{ list, fields: translate(spec), place: redactExcerpt((spec.get('name') ?? spec).place) }];
    });
  // An object may use a virtual host that was created elsewhere.
  const vhosts = rows.flatMap(({ fields: { vhost }, place }) =>
    vhost === undefined ? [] : [{ list: 'vhosts', fields: { name: vhost }, place }],
  );
  return [...vhosts, ...rows];
}

const readVhostField = (spec: Part): DataMap => ({ vhost: spec.textAt('vhost') || '/' });
const readTable = (spec: Part, key: string): DataMap => toMap(spec.get(key)?.data);

function readQueue(spec: Part): DataMap {
  const type = spec.textAt('type');
  return {
    name: spec.textAt('name'),
    ...readVhostField(spec),
    durable: spec.textAt('durable') === 'true' || type === 'quorum' || type === 'stream',
    auto_delete: spec.textAt('autoDelete') === 'true',
    arguments: { ...readTable(spec, 'arguments'), ...(type !== '' && { 'x-queue-type': type }) },
  };
}

function readExchange(spec: Part): DataMap {
  return {
    name: spec.textAt('name'),
    ...readVhostField(spec),
    type: spec.textAt('type') || 'direct',
    durable: spec.textAt('durable') === 'true',
    auto_delete: spec.textAt('autoDelete') === 'true',
    arguments: readTable(spec, 'arguments'),
  };
}

function readBinding(spec: Part): DataMap {
  return {
    ...readVhostField(spec),
    source: spec.textAt('source'),
    destination: spec.textAt('destination'),
    destination_type: spec.textAt('destinationType') || 'queue',
    routing_key: spec.textAt('routingKey'),
    arguments: readTable(spec, 'arguments'),
  };
}

function readPolicy(spec: Part, appliesTo: string): DataMap {
  return {
    name: spec.textAt('name'),
    ...readVhostField(spec),
    pattern: spec.textAt('pattern'),
    'apply-to': spec.textAt('applyTo') || appliesTo,
    priority: Number(spec.textAt('priority')),
    definition: readTable(spec, 'definition'),
  };
}

function readVhost(spec: Part): DataMap {
  const type = spec.textAt('defaultQueueType');
  return { name: spec.textAt('name'), ...(type !== '' && { default_queue_type: type }) };
}

const translations = new Map<string, readonly [list: string, translate: (spec: Part) => DataMap]>([
  ['Queue', ['queues', readQueue]],
  ['Exchange', ['exchanges', readExchange]],
  ['Binding', ['bindings', readBinding]],
  ['Policy', ['policies', (spec) => readPolicy(spec, 'all')]],
  ['OperatorPolicy', ['operator_policies', (spec) => readPolicy(spec, 'queues')]],
  ['Vhost', ['vhosts', readVhost]],
]);
