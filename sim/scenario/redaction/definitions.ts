/** The values that the model reads in a definitions file and in a static shovel. No other value leaves the file. */
import { isMap, isSeq, type Node, type YAMLMap } from 'yaml';
import { exchangeArguments, policyKeyNames, queueArguments } from '../checks/arguments.ts';
import { type AllowedContent, redactJson } from './json.ts';
import { createOrigin, type Data } from '../text/document.ts';
import { readJson } from '../text/json.ts';

type AllowedKeys = Readonly<Record<string, AllowedContent>>;

function all(allowed: AllowedContent, keys: string): AllowedKeys {
  return Object.fromEntries(keys.split(' ').map((key) => [key, allowed]));
}

function map(keys: AllowedKeys, others: AllowedContent = null): AllowedContent {
  return (key) => (Object.hasOwn(keys, key) ? keys[key]! : others);
}

/** Arguments and policy keys whose value is a name that the user chose. */
const naming = /exchange$|routing-key$|^federation-upstream|^ha-params$|^hash-(?:header|property)$/;
const modelled = new Set([...queueArguments, ...exchangeArguments, ...policyKeyNames]);
const readElsewhere = /^x-(?:delayed-type|match|stream-offset)$|^hash-|^ha-/;

const table: AllowedContent = (key) => {
  if (!modelled.has(key) && !readElsewhere.test(key)) return 'number';
  return naming.test(key) ? 'name' : 'plain';
};

const limits = map(all('plain', 'max-connections max-queues max-channels'));
const policy = {
  ...all('name', 'name vhost pattern'),
  ...all('plain', 'apply-to priority'),
  definition: table,
};
const properties = map({ delivery_mode: 'plain' });

const link = map({
  ...all('uri', 'uri src-uri dest-uri'),
  ...all('name', 'upstream exchange queue consumer-tag'),
  ...all('name', 'src-queue src-exchange src-exchange-key dest-queue dest-exchange dest-exchange-key'),
  ...all('plain', 'ack-mode src-protocol dest-protocol delete-after src-delete-after queue-type'),
  ...all('plain', 'channel-use-mode resource-cleanup-mode prefetch-count src-prefetch-count reconnect-delay'),
  ...all('plain', 'max-hops expires message-ttl'),
  ...all(table, 'src-queue-args dest-queue-args src-consumer-args'),
  ...all(properties, 'publish-properties dest-publish-properties'),
});

const components: AllowedKeys = {
  ...all(link, 'shovel federation-upstream federation-upstream-set'),
  operator_policy: map(policy),
  'vhost-limits': limits,
};

/** A row whose `value` is read only if the field `kind` is one of `kinds`. */
function parameter(kind: string, kinds: AllowedKeys): AllowedContent {
  return (key, row) => {
    if (key !== 'value') return ['name', 'vhost', 'component'].includes(key) ? 'name' : null;
    const name = readText(row, kind);
    return Object.hasOwn(kinds, name) ? kinds[name]! : null;
  };
}

/** Only a headers exchange routes by the arguments of a binding. An exchange that is declared elsewhere may be one. */
function binding(root: Node): AllowedContent {
  const toRowId = (row: YAMLMap | null, field: string): string =>
    `${readText(row, 'vhost') || '/'}\n${readText(row, field)}`;
  const exchanges: unknown = isMap(root) ? root.get('exchanges') : null;
  const rows = isSeq(exchanges) ? exchanges.items.filter((row) => isMap(row)) : [];
  const byKey = new Set(
    rows.filter((row) => readText(row, 'type') !== 'headers').map((row) => toRowId(row, 'name')),
  );
  return (key, row) => {
    if (key === 'destination_type') return 'plain';
    if (key !== 'arguments')
      return ['vhost', 'source', 'destination', 'routing_key'].includes(key) ? 'name' : null;
    const isByKey =
      byKey.has(toRowId(row, 'source')) || /^amq\.(?:direct|fanout|topic)$/.test(readText(row, 'source'));
    return isByKey ? table : () => 'name';
  };
}

export function buildAllowList(root: Node): AllowedContent {
  const defaultType = { default_queue_type: 'plain' } as const;
  const declared = {
    ...all('name', 'name vhost'),
    ...all('plain', 'type durable auto_delete internal exclusive'),
    arguments: table,
  };
  return map({
    ...all('name', 'rabbit_version rabbitmq_version'),
    ...defaultType,
    metadata: map(defaultType),
    vhosts: map({ name: 'name', ...defaultType, metadata: map(defaultType), limits }),
    users: map({ ...all('name', 'name tags'), limits }),
    ...all(map(all('name', 'user vhost exchange configure write read')), 'permissions topic_permissions'),
    exchanges: map(declared),
    queues: map({ ...declared, declare_on: 'name' }),
    bindings: binding(root),
    ...all(map(policy), 'policies operator_policies'),
    parameters: parameter('component', components),
    global_parameters: parameter('name', { cluster_name: 'name' }),
  });
}

const method = map({ ...all('name', 'queue exchange routing_key'), type: 'plain', arguments: table });
const shovelEnd = map({
  uris: 'uri',
  queue: 'name',
  ...all('plain', 'protocol prefetch_count'),
  declarations: () => method,
  consumer_args: table,
  publish_fields: method,
  publish_properties: properties,
});

const allowedInStaticShovel: AllowedContent = map({
  ...all(shovelEnd, 'source destination'),
  ...all('plain', 'ack_mode reconnect_delay'),
});

/** The settings of a shovel in `advanced.config`, without the values that the model does not read. */
export function redactStaticShovel(settings: Data): Data {
  const json = JSON.stringify(settings);
  const root = readJson(createOrigin('shovel', json), json);
  return JSON.parse(redactJson(json, root, allowedInStaticShovel)) as Data;
}

function readText(row: YAMLMap | null, field: string): string {
  const value: unknown = row?.get(field);
  return typeof value === 'string' ? value : '';
}
