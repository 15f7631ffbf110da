/** The keys that an operator policy may have, and how they combine with a user's policy (CLU-31). */
import type { Behaviours } from '../../../catalog/versions/behaviours.ts';
import type { FieldTable, FieldValue } from '../amqp/basic-message.ts';

const LIMITS: readonly string[] = [
  'expires',
  'message-ttl',
  'max-length',
  'max-length-bytes',
  'max-in-memory-length',
  'max-in-memory-bytes',
  'delivery-limit',
];

/** The values of `ha-mode`, the one that prevails first. */
const HA_MODES: readonly FieldValue[] = ['all', 'exactly', 'nodes'];

export function listOperatorKeys(behaviours: Partial<Behaviours>): readonly string[] {
  return [
    ...LIMITS,
    ...(behaviours.operatorsSetOverflow === true ? ['overflow'] : []),
    ...(behaviours.operatorsSetQueueVersion === true ? ['queue-version'] : []),
    ...(behaviours.operatorsMirrorQueues === true ? ['ha-mode', 'ha-params', 'ha-sync-mode'] : []),
    ...(behaviours.operatorsSetGroupSize === true ? ['target-group-size'] : []),
    ...(behaviours.placesMembersByTag === true ? ['member-placement-tag'] : []),
  ];
}

/** The stricter limit and the wider replication apply, and the operator's value for other keys. */
export function mergeDefinitions(user: FieldTable, operator: FieldTable): FieldTable {
  const merged = Object.entries(operator).map(([key, value]): [string, FieldValue] => {
    const asked = user[key];
    return [key, asked === undefined ? value : mergeValues(key, asked, value)];
  });
  return { ...user, ...Object.fromEntries(merged) };
}

function mergeValues(key: string, user: FieldValue, operator: FieldValue): FieldValue {
  if (key === 'ha-mode') return HA_MODES.find((mode) => mode === user || mode === operator) ?? operator;
  if (key === 'ha-params' || key === 'target-group-size') return chooseMoreReplicas(user, operator);
  const areLimits = LIMITS.includes(key) && typeof user === 'number' && typeof operator === 'number';
  return areLimits ? chooseStricterLimit(user, operator) : operator;
}

/** A number prevails over a list of nodes, as `exactly` does over `nodes`. */
function chooseMoreReplicas(user: FieldValue, operator: FieldValue): FieldValue {
  if (typeof user === 'number') return typeof operator === 'number' ? Math.max(user, operator) : user;
  return Array.isArray(user) && Array.isArray(operator) && user.length > operator.length ? user : operator;
}

/** A negative limit means unlimited. Only `delivery-limit` can be negative, in the releases that accept that. */
function chooseStricterLimit(a: number, b: number): number {
  return a < 0 || b < 0 ? Math.max(a, b) : Math.min(a, b);
}
