/** Declarations of queue arguments, policy keys and consumer arguments. `checks/arguments.ts` validates them. */
import { matches } from '../../rabbitmq/broker/amqp/pattern.ts';
import { toPlainName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../declared.ts';
import { type Data, readField, toList } from '../text/document.ts';
import { toFullNodeName } from './shell-commands.ts';
import { getWorkloadQueues } from '../workload-clients.ts';
import {
  findLongestConsumerTimeout,
  isWritten,
  lacksMemory,
  listBacklogLimits,
  listEndpoints,
  readsStream,
} from './alternatives.ts';
import {
  FACT,
  IN_CLIENT,
  IN_DECLARATION,
  IN_POLICY,
  type Setting,
  type SettingContext,
  type SettingsByKey,
  UNSET,
  TO_QUORUM,
} from './setting.ts';

type QueueKey = Omit<Setting, 'owner' | 'place' | 'cost'> | typeof FACT;

/** A sibling key, which has the prefix `x-` as an argument and none in a policy. */
function readSibling({ siblings }: SettingContext, key: string): Data | undefined {
  return readField(siblings, `x-${key}`) ?? readField(siblings, key);
}

function isQuorum(context: SettingContext): boolean {
  return (readSibling(context, 'queue-type') ?? context.entry['type']) === 'quorum';
}

/** For a policy. Classic queues ignore all of a policy that has a key of quorum queues. */
function matchesQuorumQueue({ scenario, entry: { pattern } }: SettingContext): boolean {
  return collectDeclarations(scenario).queues.some(
    ({ name, type }) =>
      type === 'quorum' && typeof pattern === 'string' && matches(pattern, toPlainName(name)),
  );
}

function isMirrored({ siblings }: SettingContext): boolean {
  return 'ha-mode' in siblings;
}

/** The exchanges that have bindings. Only these can stand in for a misspelt one. */
function listBoundExchanges({ scenario }: SettingContext): readonly string[] {
  return [...new Set(scenario.topology.bindings.map(({ source }) => source))];
}

function isUnbound(context: SettingContext): boolean {
  return typeof context.value === 'string' && !listBoundExchanges(context).includes(context.value);
}

/** The routing keys with which the dead-letter exchange reaches a queue. */
function listDeadLetterKeys(context: SettingContext): readonly string[] {
  const { bindings, queues } = context.scenario.topology;
  const exchange = readSibling(context, 'dead-letter-exchange');
  if (exchange === '') return queues.map(({ name }) => name).filter((name) => name !== context.entry['name']);
  return bindings.filter(({ source }) => source === exchange).map(({ routingKey }) => routingKey);
}

/** Messages leave such a queue only by expiring, so without its TTL they would stay for ever. */
function isDelayQueue(context: SettingContext): boolean {
  const { scenario, entry } = context;
  const { name, pattern } = entry;
  const isOwn = (queue: string): boolean =>
    typeof pattern === 'string' ? matches(pattern, queue) : queue === name;
  return (
    readSibling(context, 'dead-letter-exchange') !== undefined &&
    !scenario.workloads.flatMap(getWorkloadQueues).some(isOwn)
  );
}

/** A policy cannot be empty, so its only key is raised instead. */
function listRemoval({ entry, siblings }: SettingContext): readonly Data[] {
  return 'pattern' in entry && Object.keys(siblings).length === 1 ? [] : [UNSET];
}

const limit = { values: listRemoval, scale: 'up' } as const;

const lengthLimit = {
  ...limit,
  drawback: {
    [UNSET]: 'the queue can grow without limit',
    '*': 'a backlog that keeps growing reaches the new limit',
  },
};

/** A new limit must reject publishes, or it would drop the oldest messages. */
function declareByteLimit(overflowKey: string): QueueKey {
  return {
    ...lengthLimit,
    unit: 'bytes',
    values: (context) => (isWritten(context) ? listRemoval(context) : listBacklogLimits(context)),
    needs: (context) => (isWritten(context) ? {} : { [overflowKey]: 'reject-publish' }),
  };
}

const consumerTimeout = {
  values: [UNSET],
  scale: 'up',
  unit: 'ms',
  recommended: { min: 300_000 },
  ceiling: findLongestConsumerTimeout,
} as const;

/** Keys that are both arguments, with the prefix `x-`, and keys of policies. */
const sharedKeys: Readonly<Record<string, QueueKey>> = {
  'message-ttl': {
    ...limit,
    unit: 'ms',
    values: (context) => (isDelayQueue(context) ? [] : listRemoval(context)),
  },
  expires: { ...limit, unit: 'ms' },
  'max-length': lengthLimit,
  'max-age': { values: [UNSET] },
  'stream-max-segment-size-bytes': limit,
  overflow: {
    values: ['reject-publish'],
    default: 'drop-head',
    applies: (context) =>
      (readSibling(context, 'max-length') ?? readSibling(context, 'max-length-bytes')) !== undefined,
    drawback: 'publishers must handle nacks',
  },
  'dead-letter-exchange': { values: listBoundExchanges, applies: isWritten },
  'dead-letter-routing-key': { values: (context) => [...listDeadLetterKeys(context), UNSET] },
  'dead-letter-strategy': {
    values: (context) =>
      readSibling(context, 'dead-letter-exchange') !== undefined && (isQuorum(context) || isWritten(context))
        ? ['at-least-once']
        : [],
  },
  'delivery-limit': {
    values: (context) => (isWritten(context) ? [20, 2] : []),
    // The default of quorum queues since 4.0.
    default: 20,
    applies: (context) => (isWritten(context) || isQuorum(context)) && !spinsThroughOutage(context),
    scale: 'up',
  },
  'consumer-timeout': consumerTimeout,
  'consumer-disconnected-timeout': { values: [UNSET], scale: 'both' },
  'delayed-retry-type': { values: ['all'], applies: isWritten },
  'delayed-retry-min': { scale: 'both' },
  'delayed-retry-max': { scale: 'both' },
  'queue-leader-locator': { values: ['balanced'], applies: isWritten },
  'queue-master-locator': { values: ['min-masters'], applies: isWritten },
  'queue-mode': { values: ['lazy'], applies: (context) => lacksMemory(context) && !isQuorum(context) },
  'initial-cluster-size': { values: [3, 5], applies: isWritten },
  // It acts only when a queue is declared.
  'member-placement-tag': FACT,
  // Version 1 is gone in 4.0, so going back to it is no advice.
  'queue-version': FACT,
  // These change no result of the simulator.
  'max-in-memory-length': FACT,
  'max-in-memory-bytes': FACT,
};

function placeKeys(
  keys: Readonly<Record<string, QueueKey>>,
  usual: Pick<Setting, 'owner' | 'place' | 'cost'>,
  prefix = '',
): SettingsByKey {
  return Object.fromEntries(
    Object.entries(keys).map(([key, own]) => [prefix + key, 'owner' in own ? own : { ...usual, ...own }]),
  );
}

export const queueArgumentSettings: SettingsByKey = {
  ...placeKeys({ ...sharedKeys, 'max-length-bytes': declareByteLimit('x-overflow') }, IN_DECLARATION, 'x-'),
  'x-dead-letter-strategy': {
    ...IN_DECLARATION,
    ...sharedKeys['dead-letter-strategy'],
    owner: 'developer',
    needs: { 'x-overflow': 'reject-publish' },
  },
  'x-queue-type': {
    ...IN_DECLARATION,
    ...TO_QUORUM,
    applies: ({ value }) => value === 'classic',
    label: { quorum: 'a quorum queue' },
  },
  'x-quorum-initial-group-size': {
    ...IN_DECLARATION,
    values: [3, 5],
    recommended: { min: 3 },
    applies: isWritten,
  },
  'x-quorum-target-group-size': { ...IN_DECLARATION, values: [3, 5], applies: isWritten },
  'x-single-active-consumer': {
    ...IN_DECLARATION,
    values: [UNSET],
    drawback: 'messages are no longer processed in order',
  },
  'x-max-priority': FACT,
  'x-ha-policy': FACT,
};

const promotionDrawbacks = {
  'when-synced': 'the queue is unavailable while it has no synchronised mirror to promote',
  always: 'promoting an unsynchronised mirror loses messages',
};

const mirroringKeys: Readonly<Record<string, QueueKey>> = {
  'ha-mode': { values: ['all'], needs: { 'ha-params': UNSET }, applies: isMirrored },
  'ha-params': {
    values: (context) => (typeof context.value === 'number' ? [2, 3] : listEndpoints(context)),
    advice: {
      2: 'set {key} of {name} to 2',
      3: 'set {key} of {name} to 3',
      '*': 'add {value} to {key} of {name}',
    },
    write: (value) =>
      `ha-params: ${JSON.stringify(Array.isArray(value) ? toList(value).map(toFullNodeName) : value)}`,
    applies: isWritten,
  },
  'ha-sync-mode': {
    values: ['automatic', 'manual'],
    default: 'manual',
    applies: isMirrored,
    drawback: { manual: 'a new mirror lacks the older messages until somebody synchronises it' },
  },
  'ha-sync-batch-size': {
    // A small batch is offered when memory is short, because a whole batch is held in memory, however large its
    // messages.
    values: (context) => [...(isMirrored(context) && lacksMemory(context) ? [100] : []), UNSET],
    scale: 'both',
    default: 4_096,
  },
  'ha-promote-on-shutdown': {
    values: ['when-synced', 'always'],
    default: 'when-synced',
    drawback: promotionDrawbacks,
    applies: isMirrored,
  },
  'ha-promote-on-failure': {
    values: ['when-synced', 'always'],
    default: 'always',
    applies: isMirrored,
    drawback: promotionDrawbacks,
  },
};

export const policySettings: SettingsByKey = {
  ...placeKeys(
    { ...sharedKeys, ...mirroringKeys, 'max-length-bytes': declareByteLimit('overflow') },
    IN_POLICY,
  ),
  'dead-letter-strategy': {
    ...IN_POLICY,
    values: ['at-least-once'],
    applies: (context) => 'dead-letter-exchange' in context.siblings && matchesQuorumQueue(context),
    needs: { overflow: 'reject-publish' },
  },
  'target-group-size': { ...IN_POLICY, values: [3, 5], applies: isWritten },
  'alternate-exchange': { ...IN_POLICY, values: listBoundExchanges, applies: isUnbound },
  'federation-upstream': FACT,
  'federation-upstream-set': FACT,
  'federation-upstream-pattern': FACT,
};

export const exchangeArgumentSettings: SettingsByKey = {
  'alternate-exchange': { ...IN_DECLARATION, values: listBoundExchanges, applies: isUnbound },
  'hash-header': FACT,
  'x-delayed-type': FACT,
};

export const consumerArgumentSettings: SettingsByKey = {
  'x-consumer-timeout': { ...IN_CLIENT, ...consumerTimeout },
  'x-cancel-on-ha-failover': { ...IN_CLIENT, values: [UNSET] },
  'x-priority': { ...IN_CLIENT, values: [UNSET] },
  'x-stream-offset': {
    ...IN_CLIENT,
    values: ['first'],
    applies: readsStream,
    drawback: 'a consumer without a stored offset reads the whole stream again',
  },
  'x-stream-filter': FACT,
  'x-stream-match-unfiltered': FACT,
};

/** Redeliveries take milliseconds, so a delivery limit above the default is no way to outlast an outage. */
function spinsThroughOutage({ scenario, value }: SettingContext): boolean {
  const isLow = typeof value === 'number' && value < 20;
  const hasOutage =
    scenario.chaos.some(({ action }) => action.verb === 'dependency_down') ||
    scenario.workloads.some((each) => 'fail' in each && each.fail === 1);
  return !isLow && hasOutage;
}
