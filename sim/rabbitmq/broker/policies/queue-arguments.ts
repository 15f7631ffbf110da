/**
 * The arguments that each queue type accepts, their allowed values, and the texts of RabbitMQ's refusals (406).
 * Arguments that RabbitMQ does not know are accepted and have no effect.
 */
import type { FieldTable, FieldValue } from '../amqp/basic-message.ts';
import type { ProcessConfig } from '../node-context.ts';
import { nameType } from '../amqp/number-types.ts';
import { notAnExchangeName, preconditionFailed, formatQueue, type ChannelError } from '../errors.ts';
import { queueTypes, type QueueTypeName } from '../../../world/records/queue-types.ts';

/** Checks a value. Returns the problem as RabbitMQ prints it, or null. */
type Check = (value: FieldValue, type: string, all: FieldTable, settings: CheckSettings) => string | null;

const LONGEST_MS = 315_360_000_000;
const PRIORITY_MAX = 255;

/** Creates a check for whole numbers. For other values, the error names the type of the value. */
function integer(check: (value: number, settings: CheckSettings) => string | null): Check {
  return (value, type, _all, settings) =>
    typeof value === 'number' && Number.isSafeInteger(value)
      ? check(value, settings)
      : `"expected integer, got ${type}"`;
}

function text(check: (value: string, all: FieldTable) => string | null): Check {
  return (value, type, all) =>
    typeof value === 'string' ? check(value, all) : `{unacceptable_type,${type}}`;
}

const negative = (value: number): string | null => (value < 0 ? `{value_negative,${value}}` : null);
const duration = (value: number): string | null =>
  negative(value) ?? (value > LONGEST_MS ? `{value_too_large,${value}}` : null);
const zero = (value: number): string | null => (value === 0 ? '{value_zero,0}' : null);

const notNegative = integer(negative);
const milliseconds = integer(duration);
const expiry = integer((value) => zero(value) ?? duration(value));
const groupSize = integer((value) => zero(value) ?? negative(value));
const priority = integer(
  (value) => negative(value) ?? (value > PRIORITY_MAX ? `{max_value_exceeded,${value}}` : null),
);
const version = integer((value, { refusesFirstStorage }) => {
  const isKnown = value === 2 || (value === 1 && !refusesFirstStorage);
  return negative(value) ?? (isKnown ? null : `"unsupported queue version '${value}'"`);
});
const mode = text((value) =>
  value === 'default' || value === 'lazy' ? null : `"unsupported queue mode '${value}'"`,
);
const name = text(() => null);
const routingKey = text((_value, all) =>
  all['x-dead-letter-exchange'] === undefined ? 'routing_key_but_no_dlx_defined' : null,
);
const age = text((value) => (isAge(value) ? null : 'invalid_max_age'));
const leaderLocator: Check = (value, type, _all, { queueOptions }) => {
  if (typeof value !== 'string') return `{unacceptable_type,${type}}`;
  return queueOptions.leaderLocators.includes(value) ? null : 'invalid_queue_locator_arg';
};
const flag: Check = (value, type) => (typeof value === 'boolean' ? null : `{unacceptable_type,${type}}`);

function requireChoice(complaint: string, ...words: readonly string[]): Check {
  return text((value) => (words.includes(value) ? null : complaint));
}

/** The checks in the order in which RabbitMQ makes them. No version checks `x-delivery-limit`. */
const CHECKS: readonly (readonly [argument: string, check: Check])[] = [
  ['x-expires', expiry],
  ['x-message-ttl', milliseconds],
  ['x-dead-letter-exchange', name],
  ['x-dead-letter-routing-key', routingKey],
  ['x-dead-letter-strategy', requireChoice('invalid_dlx_strategy', 'at-most-once', 'at-least-once')],
  ['x-max-length', notNegative],
  ['x-max-length-bytes', notNegative],
  ['x-max-in-memory-length', notNegative],
  ['x-max-in-memory-bytes', notNegative],
  ['x-max-priority', priority],
  ['x-overflow', requireChoice('invalid_overflow', 'drop-head', 'reject-publish', 'reject-publish-dlx')],
  ['x-queue-mode', mode],
  ['x-queue-version', version],
  ['x-single-active-consumer', flag],
  ['x-consumer-timeout', notNegative],
  ['x-consumer-disconnected-timeout', notNegative],
  ['x-quorum-initial-group-size', groupSize],
  ['x-max-age', age],
  ['x-stream-max-segment-size-bytes', notNegative],
  ['x-stream-filter-size-bytes', notNegative],
  ['x-initial-cluster-size', groupSize],
  ['x-queue-leader-locator', leaderLocator],
];

const CONSUME_CHECKS: readonly (readonly [argument: string, check: Check])[] = [
  ['x-priority', integer(() => null)],
  ['x-cancel-on-ha-failover', flag],
  ['x-consumer-timeout', notNegative],
];

interface RefusedArgument {
  readonly argument: string;
  readonly error: ChannelError;
}

type ArgumentKind = 'queueArguments' | 'consumerArguments';

/** The settings of a broker's version that change the checks. */
type CheckSettings = Pick<ProcessConfig, 'queueOptions' | 'ignoresQueueModes' | 'refusesFirstStorage'>;

/** The error for a declaration with arguments that the queue type does not accept, or null. */
export function checkArguments(
  queue: string,
  type: QueueTypeName,
  args: FieldTable,
  settings: CheckSettings,
): ChannelError | null {
  return findRefusedArgument(queue, type, args, settings)?.error ?? null;
}

/** The first argument that the queue type does not accept, with the error for its declaration, or null. */
export function findRefusedArgument(
  queue: string,
  type: QueueTypeName,
  args: FieldTable,
  settings: CheckSettings,
): RefusedArgument | null {
  return findFirstRefusal(queue, type, args, settings, 'queueArguments', CHECKS);
}

/** The error for a consumer with arguments that the queue type does not accept, or null. */
export function consumeComplaint(
  queue: string,
  type: QueueTypeName,
  args: FieldTable,
  settings: CheckSettings,
): ChannelError | null {
  return findFirstRefusal(queue, type, args, settings, 'consumerArguments', CONSUME_CHECKS)?.error ?? null;
}

/** RabbitMQ first checks the values of the type's own arguments, and then refuses arguments of the other types. */
function findFirstRefusal(
  queue: string,
  type: QueueTypeName,
  args: FieldTable,
  settings: CheckSettings,
  kind: ArgumentKind,
  checks: typeof CHECKS,
): RefusedArgument | null {
  const own = settings.queueOptions[type][kind];
  for (const [argument, check] of checks) {
    const value = args[argument];
    if (value === undefined || !own.includes(argument)) continue;
    if (argument === 'x-queue-mode' && settings.ignoresQueueModes) continue;
    const complaint = check(value, nameType(args, argument), args, settings);
    if (complaint !== null) return invalid(argument, queue, `: ${complaint}`);
  }
  const { classic, quorum, stream } = settings.queueOptions;
  const stray = Object.keys(args).find(
    (argument) =>
      !own.includes(argument) &&
      [classic, quorum, stream].some((options) => options[kind].includes(argument)),
  );
  return stray === undefined ? null : invalid(stray, queue, ` of queue type ${queueTypes[type].module}`);
}

function invalid(argument: string, queue: string, reason: string): RefusedArgument {
  return {
    argument,
    error: preconditionFailed(`invalid arg '${argument}' for ${formatQueue(queue)}${reason}`),
  };
}

/** Returns whether a text is an age as streams accept it, such as `7D` or `12h`. */
export function isAge(value: string): boolean {
  return /^0*[1-9]\d*[YMDhms]$/.test(value);
}

/** The error for an argument that names an exchange, or null. RabbitMQ checks these before all others (BRK-67). */
export function checkExchangeName(resource: string, args: FieldTable, argument: string): ChannelError | null {
  const value = args[argument];
  if (value === undefined || typeof value === 'string') return null;
  return notAnExchangeName(resource, argument, nameType(args, argument));
}
