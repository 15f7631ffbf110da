/** Limits and TTLs that discard confirmed messages without dead-lettering them. */
import { formatCounted, formatNumber, formatSeconds, quote } from '../../../text/phrases.ts';
import { DEFAULT_DELIVERY_LIMIT, type OngoingLoss } from '../cluster/ongoing-losses.ts';
import { BACKLOG_MAX, FAILURE_AT_S } from '../trials/cut.ts';
import { createFailure, LAG_S } from '../trials/failures.ts';
import { type TrialFlow, createFlow, createStandIn, setClientKeys, changeQueue } from '../trials/flow.ts';
import { pickKeys } from '../cluster/scenario-data.ts';
import { type Cluster, type ClusterQueue, knows } from '../cluster/cluster.ts';
import {
  concernQueues,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  formatSubjectAndVerb,
  type RuleTrial,
  createTrial,
} from '../rule.ts';
import { buildDeadLetterFix, addParkingQueue } from './dead-letter-fix.ts';
import { buildSettingLines } from './fix-lines.ts';
import { cutDuringFailure } from '../trials/common-trials.ts';

const LABEL = 'a consumer hangs or falls behind';
const LENGTH_KEYS = ['max-length', 'max-length-bytes'];
const USUAL_BODY_BYTES = 100;
/** Long enough for the slowest publisher to overflow a queue that its consumer had kept empty. */
const OVERFLOW_S = 30;
/** Waiting for a longer TTL takes too many heartbeats and ticks to simulate. */
const TTL_MAX_S = 3_600;

export function readNumber({ settings }: ClusterQueue, key: string): number | null {
  const value = settings[key];
  return typeof value === 'number' && value >= 0 ? value : null;
}

/** Files show the arguments of a queue, but not every policy that an operator may set. */
function hedgeForFiles({ source }: Cluster): string {
  return source === 'files' ? ' A policy that the files do not declare could change that.' : '';
}

/** For a stream, limits are retention. */
function selectCheckable({ queues }: Cluster): readonly ClusterQueue[] {
  return queues.filter(({ type, isPartlyKnown }) => !isPartlyKnown && type !== 'stream');
}

function selectWithoutDeadLettering(cluster: Cluster): readonly ClusterQueue[] {
  return selectCheckable(cluster).filter(({ settings }) => !('dead-letter-exchange' in settings));
}

function isLosingBy(limit: OngoingLoss['limit']): (queue: ClusterQueue) => boolean {
  return ({ ongoingLoss }) => ongoingLoss?.limit === limit;
}

/** Raises the risks about queues that the cluster shows to be losing messages by this limit already. */
function raiseIfLosing(limit: OngoingLoss['limit'], check: RuleCheck): RuleCheck {
  return (cluster) => {
    const losing = cluster.queues.filter(isLosingBy(limit));
    return check(cluster).map((risk) => {
      const own = losing.filter(({ vhost, name }) => vhost === risk.vhost && risk.queues.includes(name));
      const [first, ...others] = own.map(
        ({ name, ongoingLoss }) => `in queue ${quote(name)}: ${ongoingLoss!.text}.`,
      );
      if (first === undefined) return risk;
      return {
        ...risk,
        severity: 'critical',
        isHappening: true,
        message: `This is happening now ${first} ${risk.message}`,
        evidence: [...others.map((text) => `Also ${text}`), ...risk.evidence],
      };
    });
  };
}

/** The messages that fit into the queue; infinite if it has no length limit. */
function computeCapacity(queue: ClusterQueue): number {
  const bytes = readNumber(queue, 'max-length-bytes') ?? Infinity;
  const bodyBytes = Math.max(1, Math.round(queue.bodyBytes ?? USUAL_BODY_BYTES));
  return Math.min(readNumber(queue, 'max-length') ?? Infinity, Math.floor(bytes / bodyBytes));
}

const dropHead: RuleCheck = (cluster) =>
  groupAlike(
    selectWithoutDeadLettering(cluster).filter(
      (queue) =>
        computeCapacity(queue) < Infinity && (queue.settings['overflow'] ?? 'drop-head') === 'drop-head',
    ),
    (queue) => (1 + estimateExposure(queue)) / (1 + computeCapacity(queue)),
    isLosingBy('max-length'),
  ).map((queues) => {
    const [queue] = queues;
    const capacity = computeCapacity(queue);
    const full = changeQueue(createFlow(queue), { persistentBacklog: capacity });
    const consumers = setClientKeys(full.consumers, { reconnect: `${OVERFLOW_S}s` });
    const flow = { ...full, consumers, limits: pickKeys(queue.settings, LENGTH_KEYS) };
    const outage = createFailure(
      LABEL,
      `consumers are down for ${formatSeconds(OVERFLOW_S)} while the queue is nearly full`,
      OVERFLOW_S,
      [[0, { kill_client: consumers[0]!.name }]],
    );
    const fillS = queue.rate ? capacity / queue.rate : null;
    const { evidence, ...concerned } = concernQueues(cluster, queues);
    const cut = cutDuringFailure(cluster, flow, outage);
    const rejecting = { overflow: 'reject-publish' };
    return {
      kind: 'length_limit',
      title: `${formatSubjectAndVerb('queue', queues, 'drops its', 'drop their')} oldest messages when full`,
      message: `With the default overflow behaviour (drop-head) and no dead-letter exchange, a full queue discards confirmed messages, and neither publishers nor consumers are told.${hedgeForFiles(cluster)}`,
      hazard: 'HAZ-26',
      ...concerned,
      evidence: [
        ...(fillS === null
          ? []
          : [
              `Without consumers, queue "${queue.name}" fills up in ${formatSeconds(fillS)} (${formatCounted(capacity, 'message')}).`,
            ]),
        ...evidence,
      ],
      fix: { lines: buildSettingLines(cluster, queues, rejecting, 'reject-when-full') },
      trials:
        capacity > BACKLOG_MAX
          ? []
          : [
              createTrial('dropped', cut, {
                flows: [{ ...disableRetries(flow), limits: { ...flow.limits, ...rejecting } }],
              }),
            ],
    };
  });

/** A publisher that retries every nack would flood the full queue. */
function disableRetries(flow: TrialFlow): TrialFlow {
  return { ...flow, publishers: setClientKeys(flow.publishers, { republish_unconfirmed: false }) };
}

/** Consumers are away for longer than the TTL under `key`, which is in milliseconds. */
function tryOutlastingTtl(
  cluster: Cluster,
  queue: ClusterQueue,
  key: string,
  fix: (flow: TrialFlow) => readonly TrialFlow[],
): RuleTrial[] {
  const awayS = Math.ceil(readNumber(queue, key)! / 1_000) + 2 * LAG_S;
  if (awayS > TTL_MAX_S + 2 * LAG_S) return [];
  const steady = createFlow(queue);
  const consumers = setClientKeys(steady.consumers, { reconnect: `${awayS}s` });
  const flow = { ...steady, consumers, limits: pickKeys(queue.settings, [key]) };
  const away = createFailure(LABEL, `consumers are down for ${formatSeconds(awayS)}`, awayS, [
    [0, { kill_client: consumers[0]!.name }],
  ]);
  // Later messages are consumed in time, unless the whole queue has expired.
  const cut = { cluster, flows: [flow], failure: away, publishingS: 2 * LAG_S, settleS: awayS + LAG_S };
  return [createTrial('dropped', cut, { flows: fix(flow) })];
}

function groupShortestFirst(candidates: readonly ClusterQueue[], key: string) {
  const queues = candidates.filter((queue) => readNumber(queue, key) !== null && !queue.autoDelete);
  return groupAlike(
    queues,
    (queue) => -readNumber(queue, key)!,
    ({ ongoingLoss }) => ongoingLoss?.limit === key,
  );
}

function formatTtl(queues: readonly ClusterQueue[], key: string): string {
  const values = new Set(queues.map((queue) => readNumber(queue, key)));
  return `${values.size > 1 ? 'as little as ' : ''}${formatSeconds(readNumber(queues[0]!, key)! / 1_000)}`;
}

const checkExpiry: RuleCheck = (cluster) =>
  groupShortestFirst(selectWithoutDeadLettering(cluster), 'message-ttl').map((queues) => ({
    kind: 'message_ttl',
    title: `${formatSubjectAndVerb('queue', queues, 'discards', 'discard')} messages after ${formatTtl(queues, 'message-ttl')}`,
    message: `There is a message TTL but no dead-letter exchange, so consumer downtime that outlasts the TTL drops confirmed messages without a trace.${hedgeForFiles(cluster)} Losing them is fine only if old messages are worthless.`,
    hazard: 'HAZ-26',
    ...concernQueues(cluster, queues),
    fix: buildDeadLetterFix(cluster, queues, 'expired'),
    trials: tryOutlastingTtl(cluster, queues[0], 'message-ttl', (flow) => addParkingQueue(cluster, flow)),
  }));

/** Publishers redeclare such a queue for each message, so it expires only after it has dead-lettered the last. */
function isTemporaryDelayQueue({ clients }: Cluster, queue: ClusterQueue): boolean {
  return (
    'dead-letter-exchange' in queue.settings &&
    (readNumber(queue, 'message-ttl') ?? Infinity) < (readNumber(queue, 'expires') ?? 0) &&
    (queue.consumers ?? 0) === 0 &&
    !clients.some(({ consuming }) => consuming?.queues.includes(queue))
  );
}

export const checkQueueTtl: RuleCheck = (cluster) =>
  groupShortestFirst(
    selectCheckable(cluster).filter((queue) => !isTemporaryDelayQueue(cluster, queue)),
    'expires',
  ).map((queues) => ({
    kind: 'queue_ttl',
    title: `${formatSubjectAndVerb('queue', queues, 'is', 'are')} deleted after ${formatTtl(queues, 'expires')} without consumers`,
    message:
      'An expired queue is deleted with its messages and bindings, even while publishers are using it. Its messages are not dead-lettered.',
    hazard: 'HAZ-26',
    ...concernQueues(cluster, queues),
    trials: tryOutlastingTtl(cluster, queues[0], 'expires', (flow) => [{ ...flow, limits: {} }]),
  }));

/** Each message is delivered many times, so these keep the run short. */
const DELIVERY_LIMIT_MAX = 50;
const FAILING_S = 5;
const FAILING_RATE_MAX = 20;

/** Every quorum queue has the default limit, so it is only noted unless consumers are seen to reach it. */
const checkLimitedDeliveries: RuleCheck = (cluster) => {
  const hasDefault = (queue: ClusterQueue): boolean =>
    knows(cluster, 'version') &&
    cluster.version.hasUnlimitedDeliveries &&
    !('delivery-limit' in queue.settings);
  const isLosing = isLosingBy('delivery-limit');
  const limited = selectWithoutDeadLettering(cluster).filter(
    (queue) => queue.type === 'quorum' && (hasDefault(queue) || readNumber(queue, 'delivery-limit') !== null),
  );
  return groupAlike(
    limited,
    (queue) => -(readNumber(queue, 'delivery-limit') ?? 0),
    (queue) => [hasDefault(queue), isLosing(queue)],
  ).map((queues) => {
    const [queue] = queues;
    const isOnlyNoted = hasDefault(queue) && !isLosing(queue);
    const limit = readNumber(queue, 'delivery-limit') ?? DEFAULT_DELIVERY_LIMIT;
    const steady = createFlow(queue);
    const healthy = setClientKeys(steady.consumers, { reconnect: `${FAILING_S + 1}s` });
    const failing = createStandIn(queue, 'failing-consumer', {
      start: `${FAILURE_AT_S + 1}s`,
      stop: `${FAILURE_AT_S + 1 + FAILING_S}s`,
      fail: '100%',
      requeue: true,
    });
    const flow = { ...steady, limits: { 'delivery-limit': limit }, consumers: [...healthy, failing] };
    const words = `a consumer rejects and requeues every message for ${formatSeconds(FAILING_S)}`;
    const rejections = createFailure('a consumer keeps rejecting messages', words, FAILING_S, [
      [0, { kill_client: healthy[0]!.name }],
    ]);
    const cut = { ...cutDuringFailure(cluster, flow, rejections), rateMax: FAILING_RATE_MAX };
    return {
      kind: isOnlyNoted ? 'default_delivery_limit' : 'delivery_limit',
      title: `${formatSubjectAndVerb('quorum queue', queues, 'drops', 'drop')} a message after ${formatNumber(limit)} ${limit === 1 ? 'redelivery' : 'redeliveries'}`,
      message: `${hasDefault(queue) ? 'That is the default delivery limit since RabbitMQ 4.0. ' : ''}Without a dead-letter exchange, messages that reach the limit are gone. A consumer that requeues while its database is down can reach it within a second.${hedgeForFiles(cluster)}`,
      hazard: 'HAZ-28',
      ...concernQueues(cluster, queues),
      fix: buildDeadLetterFix(cluster, queues, 'failed'),
      trials:
        isOnlyNoted || limit > DELIVERY_LIMIT_MAX
          ? []
          : [createTrial('dropped', cut, { flows: addParkingQueue(cluster, flow) })],
    };
  });
};

export const lengthLimit = raiseIfLosing('max-length', dropHead);
export const messageTtl = raiseIfLosing('message-ttl', checkExpiry);
export const deliveryLimit = raiseIfLosing('delivery-limit', checkLimitedDeliveries);
