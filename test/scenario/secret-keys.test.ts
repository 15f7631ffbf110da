// Each key of the scenario format that takes free text is either known to hold no secret, or has one planted in it.
import { expect, test } from 'vitest';
import { generateJsonSchema } from '../../sim/scenario/generators/json-schema.ts';
import { maskSetting } from '../../sim/scenario/redaction/passwords.ts';
import { ReadHeaders } from '../../sim/scenario/redaction/read-headers.ts';
import { redactScenarioText } from '../../sim/scenario/redaction/scenario-text.ts';
import { type Data, isDataMap, readYaml } from '../../sim/scenario/text/document.ts';
import { BROKERS, PODS } from '../app/cli/planted-secrets.ts';

interface SchemaNode {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly enum?: unknown;
  readonly const?: unknown;
  readonly pattern?: string;
  readonly anyOf?: readonly SchemaNode[];
  readonly oneOf?: readonly SchemaNode[];
  readonly allOf?: readonly SchemaNode[];
  readonly then?: SchemaNode;
  readonly else?: SchemaNode;
  readonly items?: SchemaNode;
  readonly properties?: Readonly<Record<string, SchemaNode>>;
  readonly patternProperties?: Readonly<Record<string, SchemaNode>>;
  readonly additionalProperties?: SchemaNode | boolean;
}

const schema = JSON.parse(generateJsonSchema()) as SchemaNode;

/** The paths that take any text. `*` stands for a key that users choose, and lists leave no trace. */
function* listTextPaths(node: SchemaNode | boolean | undefined, path: string): Generator<string> {
  if (node === true) yield path;
  if (typeof node !== 'object') return;
  if (node.$ref !== undefined) {
    const steps = node.$ref.split('/').slice(1);
    const target = steps.reduce<unknown>((parent, step) => Reflect.get(parent as object, step), schema);
    return yield* listTextPaths(target as SchemaNode, path);
  }
  const takesAnything = Object.keys(node).every((key) => /description|default|examples/i.test(key));
  const isFree =
    [node.type].flat().includes('string') && (node.enum ?? node.const ?? node.pattern) === undefined;
  if (takesAnything || isFree) yield path;
  for (const each of [node.anyOf, node.oneOf, node.allOf, node.then, node.else, node.items].flat())
    yield* listTextPaths(each, path);
  for (const [key, each] of Object.entries(node.properties ?? {}))
    yield* listTextPaths(each, `${path}.${key}`);
  for (const [pattern, each] of Object.entries(node.patternProperties ?? {}))
    for (const key of listKeys(pattern)) yield* listTextPaths(each, `${path}.${key}`);
  yield* listTextPaths(node.additionalProperties, `${path}.*`);
}

/** Expands the patterns that list the settings of `rabbitmq.conf`, or another spelling of one key. */
function listKeys(pattern: string): readonly string[] {
  const [, stem, endings = ''] = /^\^(\w+)(?:\(([^()]*)\))?\$$/.exec(pattern) ?? [];
  if (stem === undefined) return ['*'];
  return endings.split('|').map((ending) => stem + ending.replaceAll('.+', '*').replaceAll('\\', ''));
}

const toAlternatives = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`;

/** Names, keywords, quantities and prose. */
const NO_SECRET = new RegExp(
  `\\.${toAlternatives(`
    name description assumed rabbitmq feature_flags zone cpu chart image kubernetes operator definitions handler
    vhost user tags hashing_algorithm configure read write pattern component type ack_mode client_id topic address
    exchange queue source destination routing_key binding_key error_queue via to then tool clients process
    leader_of follower_of node_of reset crash restart \\w+_client half_open kill_handler dependency_down replace_machines
    after\\.(?!command)\\w+ (?:arguments|definition)\\.[\\w-]+ definition\\.\\*
  `)}$|^\\.expect\\.`,
);

/** Of RabbitMQ's own settings, those whose name suggests a secret although they have none. */
const SUSPECT_SETTING = /pass|secret|token|key|credential|psk/i;
const HARMLESS_SETTING = new RegExp(
  toAlternatives(String.raw`
    keyfile token_endpoint token_path default_key additional_scopes_key key_prefix bypass_pem_cache
    password_hashing_module credential_validator
  `),
);

const isSetting = (path: string): boolean => /\.(?:advanced_)?config\./.test(path);
const paths = [...new Set(listTextPaths(schema, ''))];
const holders = paths.filter((path) => !isSetting(path) && !NO_SECRET.test(path));
const secretSettings = paths.filter(
  (path) => isSetting(path) && SUSPECT_SETTING.test(path) && !HARMLESS_SETTING.test(path),
);

/** How a secret is written in a key that can hold one, as a key below it if there is one, and a value. */
const NOTATIONS: readonly (readonly [key: RegExp, below: string, value: Data])[] = [
  [/\.(?:password|password_hash|cookie)$/, '', 'PLANTED'],
  [/\.headers\.\*$/, 'x-ref', 'PLANTED'],
  [/\.arguments\.\*$/, 'x-api-key', 'PLANTED'],
  [/\.settings\.\*$/, 'spring.rabbitmq.password', 'PLANTED'],
  [/\.(?:source|destination)\.\*$/, 'uris', ['amqp://app:PLANTED@mq1']],
  [/\.parameters\.value$/, 'src-uri', 'amqp://app:PLANTED@mq1'],
  [/\.proxies$/, '', 'listen stats\n  stats auth admin:PLANTED\n'],
  [/\.httpGet\.path$/, '', '/api/health?token=PLANTED'],
  [/\.command$/, '', ['rabbitmqctl', 'add_user', 'ops', 'PLANTED']],
  [/\.(?:exec|preStop|postStart|kubectl)$/, '', 'rabbitmqctl add_user ops PLANTED'],
  [/\.rabbitmq(?:ctl|-\w+)$/, '', 'status --erlang-cookie PLANTED'],
  [/^\.matrix\.\*$/, 'users.app.password', ['PLANTED']],
  [/^\.\*$/, 'x-login.password', 'PLANTED'],
];

function findLeaks(path: string, value: Data): readonly string[] {
  const data = path
    .split('.')
    .slice(1)
    .reduceRight<Data>((inner, key) => ({ [key === '*' ? 'own' : key]: inner }), value);
  const text = JSON.stringify(data);
  const masked = JSON.stringify(maskSetting('', data, new ReadHeaders({ text }).isSecret));
  return [redactScenarioText(text), masked].filter((each) => each.includes('PLANTED'));
}

test('every key that takes free text is known to hold no secret, or its secret is withheld', () => {
  expect(holders).toContain('.chaos.amqp.basic.publish.headers.*');
  const leaks = holders.flatMap((path) => {
    const [, below, value] = NOTATIONS.find(([key]) => key.test(path)) ?? [];
    if (value === undefined) return `${path} is new`;
    return findLeaks(below === '' ? path : `${path.replace(/\.\*$/, '')}.${below}`, value);
  });
  expect(leaks).toEqual([]);
});

test('every setting of RabbitMQ that holds a secret is withheld', () => {
  expect(secretSettings).toContain('.config.cluster_formation.aws.secret_key');
  expect(secretSettings.flatMap((path) => findLeaks(path, 'PLANTED'))).toEqual([]);
});

function* listPlantedPaths(data: Data, path: string): Generator<string> {
  if (Array.isArray(data)) for (const item of data as readonly Data[]) yield* listPlantedPaths(item, path);
  else if (isDataMap(data))
    for (const [key, each] of Object.entries(data)) yield* listPlantedPaths(each, `${path}.${key}`);
  else if (typeof data === 'string' && data.includes('PLANTED')) yield* [path, path.replace(/[^.]+$/, '*')];
}

test('the scenarios that all commands are searched with have a secret in each notation', () => {
  const planted = [BROKERS, PODS].flatMap((text) => [...listPlantedPaths(readYaml('', text), '')]);
  const parents = planted.flatMap((path) => [
    path,
    path.replace(/\.[^.]+$/, ''),
    path.replace(/(settings\.).*/, '$1*'),
  ]);
  // The search adds the matrix itself.
  const missing = NOTATIONS.filter(([key]) => ![...parents, '.matrix.*'].some((path) => key.test(path)));
  expect(missing).toEqual([]);
});
