/** Checks arguments and policies. RabbitMQ ignores unknown ones, but in a scenario they are misspelt. */
import { countEdits } from '../../catalog/rules/suggestions.ts';
import { PLACEMENT_TAG } from '../../catalog/versions/defaults.ts';
import { findNewFeature } from '../../catalog/versions/new-features.ts';
import { findPlugin } from '../../catalog/versions/plugins.ts';
import { FEDERATION_KEYS } from '../../rabbitmq/node/links/upstream.ts';
import { listOperatorKeys } from '../../rabbitmq/broker/policies/operator-policies.ts';
import { isAge, findRefusedArgument } from '../../rabbitmq/broker/policies/queue-arguments.ts';
import type { DataMap } from '../text/document.ts';
import type { FieldTable, FieldValue } from '../model-parts.ts';
import { notModelledYet } from './not-modelled.ts';
import { queueTypes, type QueueTypeName } from '../../world/records/queue-types.ts';
import { toShortNodeName, formatValue } from '../values/values.ts';
import { didYouMean, findMisspelling, sameName } from '../text/suggest.ts';
import { amount, parseQuantity } from '../units.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import type { Checker } from './checker.ts';
import { compilePattern, PatternError } from '../../rabbitmq/broker/amqp/pattern.ts';
import { findLacking, lacks, QUORUM_QUEUES } from '../../catalog/versions/old-releases/additions.ts';

interface ValueCheck {
  /** Returns what is wrong, with a hint if there is one; null if the value is valid. */
  (value: FieldValue, version: Version): readonly [message: string, hint?: string] | null;
  /** The same check as a JSON Schema; absent if it depends on the version. */
  schema?: DataMap;
}

function addSchema(schema: DataMap, check: ValueCheck): ValueCheck {
  return Object.assign(check, { schema });
}

const word = (...words: readonly string[]): ValueCheck =>
  addSchema({ enum: words }, (value) =>
    typeof value === 'string' && words.includes(value)
      ? null
      : [
          `${formatValue(value)} is not one of ${words.join(', ')}`,
          typeof value === 'string' ? didYouMean(value, words) : undefined,
        ],
  );

const whole = (least: number, unit?: string): ValueCheck =>
  addSchema({ type: 'integer', minimum: least }, (value) =>
    isWhole(value, least)
      ? null
      : [
          unit === undefined
            ? `a whole number of at least ${least} is needed, not ${formatValue(value)}`
            : `a whole number of ${unit} is needed, at least ${least}, not ${formatValue(value)}`,
          suggestDigits(value),
        ],
  );

const text = addSchema({ type: 'string' }, (value) =>
  typeof value === 'string' ? null : [`a name is needed, not ${formatValue(value)}`],
);

function isWhole(value: FieldValue | undefined, least: number): boolean {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= least;
}

/** Hint for a quantity such as `10k`: RabbitMQ reads these values itself and accepts digits only. */
function suggestDigits(value: FieldValue | undefined): string | undefined {
  const many = typeof value === 'string' ? parseQuantity(amount, value) : undefined;
  return many === undefined ? undefined : `RabbitMQ takes digits only: ${many}`;
}

const queueType = word(...Object.keys(queueTypes));
/** The values that either kind of locator has in some version. */
const LOCATORS: ReadonlySet<FieldValue> = new Set([
  'client-local',
  'balanced',
  'random',
  'least-leaders',
  'min-masters',
]);
const locator = word('client-local', 'min-masters', 'random');

/** Keys of quorum queues, as arguments (`x-delivery-limit`) and in policies. */
const quorumKeys: readonly (readonly [string, ValueCheck])[] = [
  [
    'delivery-limit',
    // A negative limit means no limit. Policies of RabbitMQ 3.10 cannot have it (Q4-28).
    (value, version) =>
      version.hasUnlimitedDeliveries && isWhole(value, -Infinity) ? null : whole(0)(value, version),
  ],
  // The limits on messages in memory have no effect since 3.10.
  ['max-in-memory-length', whole(0)],
  ['max-in-memory-bytes', whole(0)],
  ['queue-leader-locator', word('client-local', 'balanced', 'random', 'least-leaders')],
  ['dead-letter-strategy', word('at-most-once', 'at-least-once')],
  ['consumer-timeout', whole(1)],
  ['consumer-disconnected-timeout', whole(0)],
  ['delayed-retry-type', word('all', 'failed', 'returned', 'disabled')],
  ['delayed-retry-min', whole(1)],
  ['delayed-retry-max', whole(1)],
  [PLACEMENT_TAG.policyKey, text],
];

/** Keys that need a version with `hasTimedQuorumQueues` (Q4-3, Q4-29, Q4-30). */
const keyOfTimedQueues =
  /^(x-)?(consumer-disconnected-timeout|delayed-retry-\w+|(quorum-)?target-group-size)$/;

const quorumArguments: ReadonlyMap<string, ValueCheck> = new Map([
  ...quorumKeys.map(([key, check]) => [`x-${key}`, check] as const),
  // Brokers check some arguments less strictly than the keys of policies.
  ['x-delivery-limit', (value, version) => (isWhole(value, -Infinity) ? null : whole(0)(value, version))],
  [
    'x-queue-leader-locator',
    (value, version) => word(...version.defaults.queueOptions.leaderLocators)(value, version),
  ],
  ['x-quorum-initial-group-size', whole(1)],
  ['x-quorum-target-group-size', whole(1)],
]);

const policyKeys: ReadonlyMap<string, ValueCheck> = new Map<string, ValueCheck>([
  ['ha-mode', word('all', 'exactly', 'nodes')],
  ['ha-params', () => null],
  ['ha-sync-mode', word('manual', 'automatic')],
  ['ha-sync-batch-size', whole(1, 'messages')],
  ['ha-promote-on-shutdown', word('when-synced', 'always')],
  ['ha-promote-on-failure', word('when-synced', 'always')],
  ['queue-master-locator', locator],
  ['alternate-exchange', text],
  ['message-ttl', whole(0, 'milliseconds')],
  ['expires', whole(1, 'milliseconds')],
  ['max-length', whole(0, 'messages')],
  ['max-length-bytes', whole(0, 'bytes')],
  ['overflow', word('drop-head', 'reject-publish', 'reject-publish-dlx')],
  ['dead-letter-exchange', text],
  ['dead-letter-routing-key', text],
  ...FEDERATION_KEYS.map((key): [string, ValueCheck] => [key, text]),
  ['queue-mode', word('default', 'lazy')],
  [
    'max-age',
    (value) =>
      typeof value === 'string' && isAge(value)
        ? null
        : [`an age such as "7D" or "12h" is needed, not ${formatValue(value)}`],
  ],
  ['stream-max-segment-size-bytes', whole(0, 'bytes')],
  ['initial-cluster-size', whole(1, 'nodes')],
  [
    'queue-version',
    (value) => (value === 1 || value === 2 ? null : [`1 or 2 is needed, not ${formatValue(value)}`]),
  ],
  ...quorumKeys,
  ['target-group-size', whole(1)],
]);

export const policyKeyNames: readonly string[] = [...policyKeys.keys()];

export const queueArguments: readonly string[] = [
  'x-queue-type',
  'x-queue-master-locator',
  'x-message-ttl',
  'x-expires',
  'x-max-length',
  'x-max-length-bytes',
  'x-overflow',
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
  'x-max-priority',
  'x-single-active-consumer',
  // These two change memory and speed, but no result of the simulator (BRK-51).
  'x-queue-mode',
  'x-queue-version',
  // This argument is older than policies and has no effect.
  'x-ha-policy',
  ...quorumArguments.keys(),
  'x-max-age',
  'x-stream-max-segment-size-bytes',
  'x-initial-cluster-size',
];

/** Checks arguments of a queue.declare. Steps give no `queue`, because they may test that a value is refused. */
export function checkQueueArguments(at: Checker, table: FieldTable, queue?: string): void {
  checkNames(at, table, 'queue argument', [...queueArguments, 'x-stream-filter-size-bytes']);
  checkValues(at, table, quorumArguments);
  const type = table['x-queue-type'];
  if (type !== undefined && !isValid(at.in('x-queue-type'), type, queueType)) return;
  if (typeof type === 'string') at.in('x-queue-type').uses(`queue type ${type}`);
  const masterLocator = table['x-queue-master-locator'];
  if (masterLocator !== undefined) isValid(at.in('x-queue-master-locator'), masterLocator, locator);
  if (queue === undefined) return;
  const refused = findRefusedArgument(queue, readQueueType(table), table, {
    ...at.file.version,
    ...at.file.version.defaults,
  });
  if (refused !== null)
    at.in(refused.argument).problem(refused.error.text, suggestDigits(table[refused.argument]));
}

/** The type and arguments of a queue or of a step that declares one, as written in the file. */
interface TypedQueue {
  readonly type?: string | undefined;
  readonly arguments: FieldTable;
}

/** The arguments of the queue at this place, including those implied by its `type` key. */
export function addTypeArguments(at: Checker, { type, arguments: written }: TypedQueue): FieldTable {
  const table = omitIgnored(at.in('arguments'), written);
  if (type === undefined || (type === 'classic' && lacks(at.file.release, QUORUM_QUEUES))) return table;
  const said = table['x-queue-type'];
  if (said !== undefined && said !== type)
    at.in('type').problem(
      `this conflicts with x-queue-type: ${formatValue(said)}`,
      'specify the queue type only once',
    );
  return { ...table, 'x-queue-type': type };
}

/** A broker accepts the arguments of later releases, and ignores them. */
function omitIgnored(at: Checker, table: FieldTable): FieldTable {
  const { release } = at.file;
  if (release === undefined) return table;
  return Object.fromEntries(
    Object.entries(table).filter(([name, value]) => {
      const row = findLacking(release, `queue argument ${name}`);
      if (row !== undefined && value !== 'classic') at.in(name).key.noteLack(row, `which ignores ${name}`);
      return row === undefined;
    }),
  );
}

type Has = (version: Version) => boolean;
const keepsTime: Has = ({ hasTimedQuorumQueues }) => hasTimedQuorumQueues;
const hasTimeouts: Has = ({ hasConsumerTimeouts }) => hasConsumerTimeouts;

function checkValues(
  at: Checker,
  table: FieldTable,
  checks: ReadonlyMap<string, ValueCheck>,
  mayTimeOut = hasTimeouts,
): void {
  for (const [name, value] of Object.entries(table)) {
    if (name.endsWith('overflow') && typeof value === 'string') at.in(name).uses(`overflow ${value}`);
    if (keyOfTimedQueues.test(name)) at.in(name).needs(keepsTime);
    if (/^(?:x-)?consumer-timeout$/.test(name)) at.in(name).needs(mayTimeOut);
    if (name === PLACEMENT_TAG.policyKey || (name === PLACEMENT_TAG.argument && !at.file.allowUnmodelled))
      at.in(name).needs(({ placesMembersByTag }) => placesMembersByTag);
    isValid(at.in(name), value, checks.get(name) ?? (() => null));
  }
}

function isValid(at: Checker, value: FieldValue, check: ValueCheck): boolean {
  const wrong = check(value, at.file.version);
  if (wrong === null) return true;
  if (mayBeAccepted(String(at.path.at(-1)), value)) at.mistake(...wrong);
  else at.refused(...wrong);
  return false;
}

/** True where brokers accept more than a scenario does, so that a real export can have the value. */
function mayBeAccepted(key: string, value: FieldValue): boolean {
  // Plugins add queue types, and some versions export the name of a module, or "undefined".
  if (key === 'x-queue-type')
    return typeof value === 'string' && findMisspelling(value, Object.keys(queueTypes)) === undefined;
  if (key.endsWith('-locator')) return key.startsWith('x-') || LOCATORS.has(value);
  return Number.isInteger(value) && (key.startsWith('x-') || !Number.isSafeInteger(value));
}

export const exchangeArguments: readonly string[] = ['alternate-exchange', 'hash-header', 'x-delayed-type'];
const exchangeChecks = new Map(exchangeArguments.map((name) => [name, text]));

export function checkExchangeArguments(at: Checker, table: FieldTable): void {
  checkNames(at, table, 'exchange argument', exchangeArguments);
  checkValues(at, table, exchangeChecks);
}

/** Checks the `x-match` argument in a binding of a headers exchange (BRK-4). */
export function checkMatch(at: Checker, table: FieldTable): void {
  const mode = table['x-match'];
  if (typeof mode === 'string') at.in('x-match').uses(`x-match ${mode}`);
  if (mode !== undefined) isValid(at.in('x-match'), mode, word('all', 'any', 'all-with-x', 'any-with-x'));
}

const consumeArguments: readonly string[] = [
  'x-cancel-on-ha-failover',
  'x-priority',
  'x-consumer-timeout',
  'x-stream-offset',
  'x-stream-filter',
  'x-stream-match-unfiltered',
];

export function checkConsumeArguments(at: Checker, table: FieldTable): void {
  checkNames(at, table, 'consume argument', consumeArguments);
  checkValues(at, table, quorumArguments, keepsTime);
  const priority = table['x-priority'];
  if (priority !== undefined && !Number.isSafeInteger(priority))
    at.in('x-priority').problem(`expected an integer, not ${formatValue(priority)}`);
  const cancel = table['x-cancel-on-ha-failover'];
  if (cancel !== undefined && typeof cancel !== 'boolean')
    at.in('x-cancel-on-ha-failover').problem(`expected true or false, not ${formatValue(cancel)}`);
}

/** The known arguments and policy keys, each with the JSON Schema of its value. */
export function listArgumentSchemas(): Readonly<
  Record<'queue' | 'exchange' | 'consumer' | 'policy', DataMap>
> {
  const describe = (
    what: string,
    names: readonly string[],
    checks: ReadonlyMap<string, ValueCheck>,
  ): DataMap =>
    Object.fromEntries(
      [...names, ...listUnmodelled(what)].map((name) => [name, checks.get(name)?.schema ?? {}]),
    );
  const ofQueues = new Map([
    ...quorumArguments,
    ['x-queue-type', queueType],
    ['x-queue-master-locator', locator],
  ]);
  return {
    queue: describe('queue argument', queueArguments, ofQueues),
    exchange: describe('exchange argument', exchangeArguments, exchangeChecks),
    consumer: describe('consume argument', consumeArguments, quorumArguments),
    policy: describe('policy key', policyKeyNames, policyKeys),
  };
}

export function readQueueType(table: FieldTable): QueueTypeName {
  const type = table['x-queue-type'];
  return type === 'quorum' || type === 'stream' ? type : 'classic';
}

function checkNames(
  at: Checker,
  table: FieldTable,
  what: 'queue argument' | 'exchange argument' | 'consume argument',
  modelled: readonly string[],
): void {
  const known = [...modelled, ...listUnmodelled(what)];
  for (const name of Object.keys(table)) {
    const { key } = at.in(name);
    // The type is checked by its value.
    if (name !== 'x-queue-type') key.uses(`${what} ${name}`);
    if (known.includes(name) || !(name.startsWith('x-') || findMisspelling(name, known) !== undefined))
      continue;
    const hint =
      (findPlugin(what, name) ?? findNewFeature(what, name)) === undefined
        ? didYouMean(name, known)
        : undefined;
    if (hint === undefined && !key.isImported) key.usesPlugin({ kind: what, name });
    else key.mistake(`unknown ${what} "${name.slice(0, 60)}"`, didYouMean(name, known));
  }
}

/** Names of one kind that are known but not modelled yet. */
function listUnmodelled(what: string): readonly string[] {
  return [...notModelledYet.keys()]
    .filter((part) => part.startsWith(`${what} `))
    .map((part) => part.slice(what.length + 1));
}

/** Checks a policy's definition as RabbitMQ does. Node names in the returned `ha-params` are short. */
export function checkPolicyDefinition(at: Checker, definition: FieldTable): FieldTable {
  const known = [...policyKeyNames, ...listUnmodelled('policy key')];
  checkValues(at, definition, policyKeys);
  const keys = Object.keys(definition);
  if (keys.length === 0) at.problem('the policy definition is empty');
  const [, second] = FEDERATION_KEYS.filter((key) => definition[key] !== undefined);
  if (second !== undefined)
    at.in(second).key.problem(`a policy can have only one of ${FEDERATION_KEYS.join(', ')}`);
  for (const name of keys) {
    const { key } = at.in(name);
    key.uses(`policy key ${name}`);
    if (findPlugin('policy key', name) !== undefined && !key.isImported)
      key.usesPlugin({ kind: 'policy key', name });
    else if (!known.includes(name)) {
      const message = `${key.wording('unknown policy key', 'unknown key of a policy')} "${name.slice(0, 60)}"`;
      // Any other key may be that of a plugin, or of a later version.
      const isTypo = known.some(
        (each) => countEdits(name.slice(0, 60), each) === 1 || sameName(each, name.replace(/^x-/, '')),
      );
      if (key.isImported && isTypo) key.refused(message, didYouMean(name, known));
      else key.mistake(message, didYouMean(name, known), { kind: 'unknown_key', path: key.path });
    }
  }
  const params = checkMirroringParams(at, definition);
  return params === undefined ? definition : { ...definition, 'ha-params': params };
}

/** `ha-params` belongs to its `ha-mode`, and a policy can name its upstreams in only one way. */
export function decidesPolicyKey(definition: FieldTable, key: string): boolean {
  const groups: readonly (readonly string[])[] = [['ha-mode', 'ha-params'], FEDERATION_KEYS];
  return (groups.find((keys) => keys.includes(key)) ?? [key]).some((each) => each in definition);
}

/** Checks the definition of an operator policy, which has fewer keys than a user's. */
export function checkOperatorDefinition(at: Checker, definition: FieldTable): FieldTable {
  // Scenarios for older releases may have these two keys as well.
  const allowed = listOperatorKeys({
    ...at.file.version,
    operatorsSetOverflow: true,
    operatorsSetQueueVersion: true,
  });
  for (const key of Object.keys(definition))
    if (policyKeys.has(key) && !allowed.includes(key))
      at.in(key).key.refused(
        at.wording(`operator policies do not support ${key}`, `an operator policy has no ${key}`),
        `${at.wording('supported keys:', 'it takes')} ${allowed.join(', ')}`,
      );
  return checkPolicyDefinition(at, definition);
}

/** Checks `ha-params` (MIR-1): `exactly` needs a number of nodes, `nodes` a list, and `all` takes none. */
function checkMirroringParams(at: Checker, definition: FieldTable): FieldValue | undefined {
  const { 'ha-mode': mode, 'ha-params': params } = definition;
  if (mode === undefined) {
    const stray = Object.keys(definition).find((key) => key.startsWith('ha-'));
    if (stray !== undefined) at.in(stray).key.problem(`${stray} has no effect without ha-mode`);
    return params;
  }
  const place = params === undefined ? at : at.in('ha-params');
  if (mode === 'exactly' && !isWhole(params, 1))
    place.problem('ha-mode exactly requires ha-params, with the number of replicas');
  if (mode === 'all' && params !== undefined) place.key.problem('ha-mode all does not accept ha-params');
  if (mode !== 'nodes') return params;
  if (!Array.isArray(params) || params.length === 0) {
    place.problem('ha-mode nodes requires ha-params, with a list of nodes');
    return params;
  }
  return params.map((name: FieldValue, index: number) => {
    if (typeof name !== 'string') {
      place.in(index).problem(`expected a node name, not ${formatValue(name)}`);
      return name;
    }
    place.in(index).known(toShortNodeName(name), 'node');
    // Short names belong to the scenario language. An imported file is what the real broker gets.
    if (place.isImported && !name.includes('@'))
      place
        .in(index)
        .warn(`RabbitMQ places no mirror on "${name}", but the simulation does`, `write "rabbit@${name}"`);
    return toShortNodeName(name);
  });
}

export function checkPattern(at: Checker, pattern: string): void {
  try {
    compilePattern(pattern);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    at.mistake(
      `${at.wording('invalid pattern', 'the pattern cannot be used')}: ${error.message} (at character ${error.offset + 1})`,
      pattern === '*' ? at.wording('use ".*" to match every name', 'every name matches ".*"') : undefined,
    );
  }
}
