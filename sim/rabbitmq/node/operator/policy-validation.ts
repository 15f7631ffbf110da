/**
 * RabbitMQ's error messages for invalid policies (MIR-1): patterns that do not compile, unknown settings, and invalid
 * values. Settings that the simulator does not model are refused earlier, when the scenario is loaded.
 */
import type { FieldTable, FieldValue } from '../../broker/amqp/basic-message.ts';
import type { ProcessConfig } from '../../broker/node-context.ts';
import { isDenied } from '../../broker/declarations/deprecated-features.ts';
import { listOperatorKeys } from '../../broker/policies/operator-policies.ts';
import { FEDERATION_KEYS } from '../links/upstream.ts';
import { compilePattern, PatternError } from '../../broker/amqp/pattern.ts';

type ValuePredicate = (value: FieldValue) => boolean;

const isText: ValuePredicate = (value) => typeof value === 'string';
const isWhole =
  (least: number): ValuePredicate =>
  (value) =>
    typeof value === 'number' && Number.isSafeInteger(value) && value >= least;
const allowOnly =
  (...known: readonly FieldValue[]): ValuePredicate =>
  (value) =>
    known.includes(value);

/** Settings for limits and dead letters: the name of the value in error messages, and a test for valid values. */
const VALUES: Readonly<Record<string, readonly [what: string, takes: ValuePredicate]>> = {
  'dead-letter-exchange': ['dead letter exchange name', isText],
  'dead-letter-routing-key': ['dead letter routing key', isText],
  'dead-letter-strategy': ['dead letter strategy', allowOnly('at-most-once', 'at-least-once')],
  'delivery-limit': ['delivery limit', isWhole(0)],
  'message-ttl': ['message TTL', isWhole(0)],
  expires: ['queue expiry', isWhole(1)],
  'max-length': ['maximum length', isWhole(0)],
  'max-length-bytes': ['maximum length in bytes', isWhole(0)],
  'max-in-memory-length': ['maximum memory in bytes', isWhole(0)],
  'max-in-memory-bytes': ['maximum memory in bytes', isWhole(0)],
  'queue-leader-locator': [
    'queue leader locator value',
    allowOnly('client-local', 'balanced', 'random', 'least-leaders'),
  ],
  'max-age': ['max age', isText],
  'stream-max-segment-size-bytes': ['segment size', isWhole(0)],
  'initial-cluster-size': ['cluster size', isWhole(0)],
  'queue-mode': ['queue-mode value', allowOnly('default', 'lazy')],
  'queue-version': ['queue-version value', allowOnly(1, 2)],
  overflow: ['overflow value', allowOnly('drop-head', 'reject-publish', 'reject-publish-dlx')],
};

const PLACEMENT: typeof VALUES = { 'member-placement-tag': ['member-placement-tag value', isText] };

const TIMEOUT: typeof VALUES = { 'consumer-timeout': ['consumer timeout', isWhole(0)] };

/** Further settings if queues apply the consumer timeout themselves. */
const TIMED_VALUES: typeof VALUES = {
  'consumer-disconnected-timeout': ['consumer disconnected timeout', isWhole(0)],
  'target-group-size': ['qq target count value', isWhole(1)],
  'delayed-retry-type': [
    'delayed retry type. Must be one of: all, failed, returned, disabled',
    allowOnly('disabled', 'all', 'failed', 'returned'),
  ],
  'delayed-retry-min': ['delayed retry minimum delay. Must be a positive integer', isWhole(1)],
  'delayed-retry-max': ['delayed retry maximum delay. Must be a positive integer', isWhole(1)],
};

const UNLIMITED_DELIVERIES: typeof VALUES = {
  'delivery-limit': ['delivery limit', isWhole(Number.MIN_SAFE_INTEGER)],
};

const SETTINGS = [
  'ha-mode',
  'ha-params',
  'ha-sync-mode',
  'ha-sync-batch-size',
  'ha-promote-on-shutdown',
  'ha-promote-on-failure',
  'queue-master-locator',
  'alternate-exchange',
  ...FEDERATION_KEYS,
];

const isFederation = (setting: string): boolean => (FEDERATION_KEYS as readonly string[]).includes(setting);

/** Settings that accept one of two words. */
const CHOICES: readonly (readonly [setting: string, first: string, second: string])[] = [
  ['ha-sync-mode', 'manual', 'automatic'],
  ['ha-promote-on-shutdown', 'always', 'when-synced'],
  ['ha-promote-on-failure', 'always', 'when-synced'],
];

const PERMITTING = 'deprecated_features.permit.classic_queue_mirroring';

/** The answer of 3.13 once a node of 4.x is in the cluster (U-7). */
const MIRRORING_DENIED =
  'Classic mirrored queues are deprecated.\nTheir use is not permitted per the configuration (overriding the default, which is permitted):\n' +
  `    "${PERMITTING} = false"\n` +
  'Their use will not be permitted by default in the next minor RabbitMQ version (if any) and they will be removed from RabbitMQ 4.0.0.\n' +
  'To continue using classic mirrored queues when they are not permitted by default, set the following parameter in your configuration:\n' +
  `    "${PERMITTING} = true"`;

/** The error message for a policy. Null: the policy is valid. */
export function validatePolicy(
  pattern: string,
  definition: FieldTable,
  operator: boolean,
  config: Partial<ProcessConfig>,
): string | PatternError | null {
  const placement = config.placesMembersByTag === true ? PLACEMENT : {};
  const values = {
    ...placement,
    ...VALUES,
    ...(config.hasConsumerTimeouts === true && TIMEOUT),
    ...(config.hasUnlimitedDeliveries === true && UNLIMITED_DELIVERIES),
    ...(config.queuesTimeConsumers === true && TIMED_VALUES),
  };
  const known = operator ? listOperatorKeys(config) : [...SETTINGS, ...Object.keys(values)];
  if (config.deniesMirroring === true && definition['ha-mode'] !== undefined) return MIRRORING_DENIED;
  const hasMirrors = !isDenied(config, 'classic_queue_mirroring');
  return (
    validatePattern(pattern) ??
    validateDefinition(
      definition,
      hasMirrors ? known : known.filter((key) => !key.startsWith('ha-')),
      values,
    ) ??
    (definition['queue-master-locator'] !== undefined && isDenied(config, 'queue_master_locator')
      ? 'use of deprecated queue-master-locator argument is not permitted'
      : null)
  );
}

/** The error in a regular expression. Null: there is none. */
export function validatePattern(pattern: string): PatternError | null {
  try {
    compilePattern(pattern);
    return null;
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return error;
  }
}

function validateDefinition(
  definition: FieldTable,
  known: readonly string[],
  values: typeof VALUES,
): string | null {
  const settings = Object.entries(definition);
  if (settings.length === 0) return 'no policy provided';
  const unknown = settings.filter(([setting]) => !known.includes(setting));
  if (unknown.length > 0) {
    const terms = unknown.map(([setting, value]) => `{<<"${setting}">>,${formatTerm(value)}}`);
    return `[${terms.join(',')}] are not recognised policy settings`;
  }
  if (settings.filter(([setting]) => isFederation(setting)).length > 1)
    return 'cannot specify federation-upstream, federation-upstream-set or federation-upstream-pattern together';
  for (const [setting, value] of settings) {
    const rule = values[setting];
    if (rule !== undefined && !rule[1](value)) return `${formatTerm(value)} is not a valid ${rule[0]}`;
    if (isFederation(setting) && !isText(value))
      return `${formatTerm(value)} is not a valid federation upstream name`;
  }
  const mode = definition['ha-mode'];
  if (mode === undefined) {
    return settings.some(([setting]) => setting.startsWith('ha-'))
      ? 'ha-mode must be specified to specify ha-params, ha-sync-mode or ha-promote-on-shutdown'
      : null;
  }
  return validateParams(mode, definition['ha-params']) ?? validateValues(definition);
}

function validateParams(mode: FieldValue, params: FieldValue | undefined): string | null {
  const given = params === undefined ? 'none' : formatTerm(params);
  switch (mode) {
    case 'all':
      return params === undefined ? null : 'ha-mode="all" does not take parameters';
    case 'exactly':
      return params !== undefined && isWhole(1)(params)
        ? null
        : `ha-mode="exactly" takes an integer, ${given} given`;
    case 'nodes': {
      if (!Array.isArray(params)) return `ha-mode="nodes" takes a list, ${given} given`;
      if (params.length === 0) return 'ha-mode="nodes" list must be non-empty';
      const others = params.filter((node: FieldValue) => typeof node !== 'string');
      if (others.length === 0) return null;
      return `ha-mode="nodes" takes a list of strings, ${formatTerm(others)} was not a string`;
    }
    default:
      return `${formatTerm(mode)} is not a valid ha-mode value`;
  }
}

function validateValues(definition: FieldTable): string | null {
  for (const [setting, first, second] of CHOICES) {
    const value = definition[setting];
    if (value !== undefined && value !== first && value !== second)
      return `${setting} must be "${first}" or "${second}", got ${formatTerm(value)}`;
  }
  const size = definition['ha-sync-batch-size'];
  if (size === undefined || isWhole(1)(size)) return null;
  return `ha-sync-batch-size takes an integer greater than 0, ${formatTerm(size)} given`;
}

/** A value as Erlang prints it. */
function formatTerm(value: FieldValue): string {
  if (typeof value === 'string') return `<<"${value}">>`;
  if (Array.isArray(value)) return `[${value.map((element: FieldValue) => formatTerm(element)).join(',')}]`;
  if (value !== null && typeof value === 'object')
    return `[${Object.entries(value)
      .map(([key, inner]) => `{<<"${key}">>,${formatTerm(inner)}}`)
      .join(',')}]`;
  return String(value);
}
