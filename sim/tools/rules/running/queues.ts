/** Observations about queues: availability, growth, dead-lettering and redeliveries. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { getVersion, parseMinorVersion } from '../../../catalog/versions/versions.ts';
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatSeconds,
  formatSubject,
  list,
  quote,
} from '../../../text/phrases.ts';
import { formatBytes } from '../../../output/words/bytes.ts';
import type { ClusterFacts, QueueFacts } from '../../readers/management/facts.ts';
import { sortDistinct, toResourceKey, readNumber, sum } from '../../readers/management/snapshot.ts';
import {
  countDiscarded,
  describeEviction,
  isFull,
  findLimitInEffect,
  findOngoingLoss,
} from '../cluster/ongoing-losses.ts';
import { type ObservedRisk, formatWholePercent, observePerVhost } from './observation.ts';
import { rateText } from '../rate-text.ts';

const DOWN_STATES = new Set(['down', 'crashed', 'stopped', 'minority', 'noproc', 'timeout']);
const BACKLOG_MIN = 50;
/** A queue falls behind if this share of its inflow stays in it. */
const GROWTH_SHARE_MIN = 0.1;
const DELAY_SECONDS_MIN = 30;
const LARGE_BACKLOG = 100_000;
const REDELIVERY_SHARE_MIN = 0.1;
const REDELIVERY_RATE_MIN = 0.2;

const DAY_SECONDS = 86_400;

/** The client groups that consume from these queues. */
type ConsumersOf = (queues: readonly QueueFacts[]) => readonly string[];

const getInflow = ({ rates }: QueueFacts): number => rates?.publish ?? 0;
const computeSurplus = ({ rates }: QueueFacts): number => (rates === null ? 0 : rates.publish - rates.settle);
const getBacklog = ({ backlog }: QueueFacts): number => backlog ?? 0;
const isUnread = ({ consumers, rates }: QueueFacts): boolean => consumers === 0 && (rates?.poll ?? 0) === 0;

export function observeQueues(facts: ClusterFacts): readonly ObservedRisk[] {
  const readers = new Map<string, string[]>();
  const stuck = new Set<string>();
  for (const { name, vhost, consuming } of facts.clients)
    for (const queue of consuming?.queues ?? []) {
      getOrInsert(readers, toResourceKey(vhost, queue), () => []).push(name);
      if (consuming?.ack === 'never') stuck.add(toResourceKey(vhost, queue));
    }
  const listConsumers: ConsumersOf = (queues) =>
    sortDistinct(queues.flatMap(({ vhost, name }) => readers.get(toResourceKey(vhost, name)) ?? []));
  const { hasUnlimitedDeliveries: hasDefaultLimit } = getVersion(parseMinorVersion(facts.version));
  // The checks of limits report these, together with the reason.
  const keeping = facts.queues.filter((queue) => findOngoingLoss(queue, hasDefaultLimit) === null);
  // A stream keeps consumed messages, and a consumer that never acknowledges is reported as such.
  const draining = keeping.filter(
    ({ type, vhost, name }) => type !== 'stream' && !stuck.has(toResourceKey(vhost, name)),
  );
  return [
    ...observeAvailability(facts),
    ...observeUnread(draining, facts),
    ...observeLag(draining, listConsumers),
    ...observeDeadLettering(facts.queues),
    ...observeRedeliveries(keeping, listConsumers, hasDefaultLimit),
    ...observePolicies(facts),
  ];
}

function observeAvailability({ queues, nodes }: ClusterFacts): readonly ObservedRisk[] {
  const stopped = new Set(nodes.filter(({ running }) => !running).map(({ name }) => name));
  const listOfflineReplicas = ({ replicas, offline }: QueueFacts) =>
    replicas.filter((node) => stopped.has(node) || offline.includes(node));
  const isDown = (queue: QueueFacts): boolean => {
    const online = queue.replicas.length - listOfflineReplicas(queue).length;
    const needed = queue.type === 'classic' ? 1 : Math.floor(queue.replicas.length / 2) + 1;
    return DOWN_STATES.has(queue.state ?? '') || (queue.replicas.length > 0 && online < needed);
  };
  const describeEvidence = (own: readonly QueueFacts[]) =>
    own.map((queue) =>
      listOfflineReplicas(queue).length === 0
        ? `Queue ${quote(queue.name)} is in the state "${queue.state}".`
        : `Queue ${quote(queue.name)} is offline on ${list(listOfflineReplicas(queue))}, of ${formatCounted(queue.replicas.length, 'replica')}.`,
    );
  return [
    ...observePerVhost(queues.filter(isDown), (names, own) => ({
      kind: 'queue_down',
      title: `${formatSubject('queue', names)} ${chooseVerb(names, 'is', 'are')} unavailable`,
      message: 'A queue without a running leader neither accepts nor delivers messages.',
      evidence: describeEvidence(own),
      queues: names,
      nodes: sortDistinct(own.flatMap(listOfflineReplicas)),
    })),
    ...observePerVhost(
      queues.filter((queue) => !isDown(queue) && listOfflineReplicas(queue).length > 0),
      (names, own) => ({
        kind: 'replicas_offline',
        title: `${formatSubject('queue', names)} ${chooseVerb(names, 'has', 'have')} replicas that are offline`,
        message: 'The queue still works, but it tolerates fewer failures until they are back.',
        evidence: describeEvidence(own),
        queues: names,
        nodes: sortDistinct(own.flatMap(listOfflineReplicas)),
      }),
    ),
  ];
}

/** A queue whose messages expire into a dead-letter exchange implements a delay, and is meant to have no consumer. */
function isDelayQueue({ settings }: QueueFacts): boolean {
  return 'dead-letter-exchange' in settings && 'message-ttl' in settings;
}

function observeUnread(queues: readonly QueueFacts[], facts: ClusterFacts): readonly ObservedRisk[] {
  const idle = queues.filter((queue) => isUnread(queue) && !isDelayQueue(queue) && getBacklog(queue) > 0);
  // Dead-lettered messages are not counted as publishes.
  const estimateRate = (queue: QueueFacts): number => Math.max(getInflow(queue), queue.rates?.growth ?? 0);
  return [
    ...observePerVhost(
      idle.filter((queue) => estimateRate(queue) > 0),
      (names, own) => ({
        kind: 'queue_without_consumer',
        title: `${formatSubject('queue', names)} ${chooseVerb(names, 'has no consumer and keeps', 'have no consumers and keep')} receiving messages`,
        message: `Nobody reads the ${formatCounted(sum(own, getBacklog), 'message')} there, and more arrive at ${rateText(sum(own, estimateRate))}.${describeTimeToAlarm(own, estimateRate, facts)}`,
        evidence: own.map(
          (queue) =>
            `Queue ${quote(queue.name)} holds ${formatCounted(getBacklog(queue), 'message')} and receives ${rateText(estimateRate(queue))}.`,
        ),
        queues: names,
      }),
    ),
    ...observePerVhost(
      idle.filter((queue) => estimateRate(queue) <= 0),
      (names, own) => ({
        kind: 'unread_backlog',
        severity: sum(own, getBacklog) >= LARGE_BACKLOG ? 'warning' : 'info',
        title: `${formatSubject('queue', names)} ${chooseVerb(names, 'holds messages but has no consumer', 'hold messages but have no consumers')}`,
        message: `Nobody reads the ${formatCounted(sum(own, getBacklog), 'message')} there.`,
        queues: names,
      }),
    ),
  ];
}

/** Arithmetic on message bodies alone, so the real time is shorter. */
function describeTimeToAlarm(
  queues: readonly QueueFacts[],
  getRate: (queue: QueueFacts) => number,
  { nodes }: ClusterFacts,
): string {
  const unbounded = queues.filter(({ settings }) =>
    ['max-length', 'max-length-bytes', 'message-ttl'].every((key) => !(key in settings)),
  );
  const times = nodes.flatMap(({ name, diskBytes }) => {
    const own = unbounded.filter(({ replicas }) => replicas.includes(name));
    const bytesPerSecond = sum(own, (queue) => getRate(queue) * (queue.bodyBytes ?? 0));
    const room = diskBytes === null ? 0 : diskBytes.free - diskBytes.limit;
    return room > 0 && bytesPerSecond > 0 ? [{ name, room, seconds: room / bytesPerSecond }] : [];
  });
  const [first] = times.toSorted((a, b) => a.seconds - b.seconds);
  if (first === undefined) return '';
  const { name, room, seconds } = first;
  const time =
    seconds < 2 * DAY_SECONDS
      ? formatSeconds(seconds)
      : formatCounted(Math.round(seconds / DAY_SECONDS), 'day');
  return ` At this rate, the bodies alone use up the ${formatBytes(room)} of disk space on ${name} in ${time}.`;
}

const LIMIT_NAMES = { 'max-length': 'length limit', 'message-ttl': 'message TTL' };

function findWorst(queues: readonly QueueFacts[]): QueueFacts {
  return queues.reduce((worst, queue) => (computeSurplus(queue) > computeSurplus(worst) ? queue : worst));
}

function describeLag(queue: QueueFacts, isOneOfSeveral = false): string {
  const limit = findLimitInEffect(queue);
  const backlog = `the backlog of ${formatCounted(getBacklog(queue), 'message')}`;
  const effect =
    limit === null
      ? `so ${backlog} keeps growing`
      : `and only the ${LIMIT_NAMES[limit]} keeps ${backlog} from growing`;
  return `${isOneOfSeveral ? `In queue ${quote(queue.name)}, messages` : 'Messages'} arrive at ${rateText(getInflow(queue))} and are acknowledged at ${rateText(queue.rates?.settle ?? 0)}, ${effect}.`;
}

function observeLag(queues: readonly QueueFacts[], consumersOf: ConsumersOf): readonly ObservedRisk[] {
  const read = queues.filter((queue) => !isUnread(queue) && getBacklog(queue) >= BACKLOG_MIN);
  // Rejected and expired messages also leave a queue, so a surplus counts only if the backlog bears it out.
  const grows = (queue: QueueFacts): boolean =>
    computeSurplus(queue) > GROWTH_SHARE_MIN * getInflow(queue) &&
    getBacklog(queue) > 10 * computeSurplus(queue) &&
    (queue.rates!.growth > computeSurplus(queue) / 4 || findLimitInEffect(queue) !== null);
  const estimateDelay = (queue: QueueFacts): number => getBacklog(queue) / (queue.rates?.settle ?? 0);
  return [
    ...observePerVhost(read.filter(grows), (names, own) => {
      const clients = consumersOf(own);
      const who = clients.length === 0 ? 'The consumers' : formatSubject('consumer', clients);
      return {
        kind: 'slow_consumer',
        title: `${who} cannot keep up with ${formatNounWithNames('queue', names)}`,
        message:
          own.length === 1
            ? describeLag(own[0]!)
            : `Messages arrive faster than they are acknowledged. ${describeLag(findWorst(own), true)}`,
        evidence: own.length === 1 ? [] : own.map((queue) => describeLag(queue, true)),
        queues: names,
        clients,
      };
    }),
    ...observePerVhost(
      read.filter(
        (queue) => queue.rates !== null && !grows(queue) && estimateDelay(queue) >= DELAY_SECONDS_MIN,
      ),
      (names, own) => {
        const longest = own.reduce((most, queue) => Math.max(most, estimateDelay(queue)), 0);
        return {
          kind: 'standing_backlog',
          severity: sum(own, getBacklog) >= LARGE_BACKLOG ? 'warning' : 'info',
          title: `${formatSubject('queue', names)} ${chooseVerb(names, 'has', 'have')} a backlog of ${formatCounted(sum(own, getBacklog), 'message')}`,
          message: Number.isFinite(longest)
            ? `At the current rate, a message waits up to ${formatSeconds(longest)} before it is processed.`
            : 'There are consumers, but no acknowledgements were seen.',
          queues: names,
          clients: consumersOf(own),
        };
      },
    ),
    ...observePerVhost(
      queues.filter((queue) => isFull(queue) && getInflow(queue) > 0),
      (names) => ({
        kind: 'queue_full',
        title: `${formatSubject('queue', names)} ${chooseVerb(names, 'is at or near its', 'are at or near their')} length limit`,
        message:
          'A full queue discards or dead-letters its oldest messages, or rejects new ones, depending on its overflow setting.',
        queues: names,
      }),
    ),
  ];
}

/** A sentence, with a leading space, if a queue with a broken dead-letter exchange is seen to use it. */
function describeLostDeadLetters(queue: QueueFacts): string | null {
  const rejected = countDiscarded(queue);
  const text =
    describeEviction(queue) ??
    (rejected > 0 ? `about ${formatCounted(rejected, 'rejected message')} have been lost so far` : null);
  return text && ` This is happening now in queue ${quote(queue.name)}: ${text}.`;
}

function observeDeadLettering(queues: readonly QueueFacts[]): readonly ObservedRisk[] {
  const cases = [
    [['no_exchange'], 'missing_dead_letter_exchange', 'does not exist'],
    [['no_binding', 'no_queue'], 'unbound_dead_letter_exchange', 'routes them to no queue'],
  ] as const;
  return cases.flatMap(([reasons, kind, problem]) =>
    observePerVhost(
      queues.filter(({ deadLettering: own }) => reasons.some((reason) => reason === own?.missing)),
      (names, own) => ({
        kind,
        severity: own.some((queue) => describeLostDeadLetters(queue) !== null) ? 'critical' : 'warning',
        title: `${formatSubject('queue', names)} ${chooseVerb(names, 'sends', 'send')} dead letters to an exchange that ${problem}`,
        message: `Rejected and expired messages never reach a dead-letter queue through ${formatNounWithNames('exchange', sortDistinct(own.map((queue) => queue.deadLettering!.exchange || 'amq.default')))}, and no client is told.${own
          .flatMap((queue) => describeLostDeadLetters(queue) ?? [])
          .slice(0, 1)
          .join('')}`,
        queues: names,
      }),
    ),
  );
}

function observeRedeliveries(
  queues: readonly QueueFacts[],
  consumersOf: ConsumersOf,
  hasDefaultLimit: boolean,
): readonly ObservedRisk[] {
  const isLimited = ({ type, settings }: QueueFacts): boolean =>
    type === 'quorum' && (readNumber(settings, 'delivery-limit') ?? (hasDefaultLimit ? 1 : -1)) >= 0;
  const repeating = queues.filter(
    ({ rates }) =>
      rates !== null &&
      rates.redeliver >= Math.max(REDELIVERY_RATE_MIN, REDELIVERY_SHARE_MIN * rates.deliver),
  );
  return observePerVhost(repeating, (names, own) => {
    const rate = sum(own, ({ rates }) => rates!.redeliver);
    return {
      kind: 'high_redelivery_rate',
      title: `${formatSubject('queue', names)} ${chooseVerb(names, 'keeps', 'keep')} redelivering messages`,
      message: `Redeliveries run at ${rateText(rate)}, or ${formatWholePercent(
        rate /
          Math.max(
            rate,
            sum(own, ({ rates }) => rates!.deliver),
          ),
      )} of all deliveries. Usually a consumer requeues a poison message, or keeps crashing.`,
      fix: {
        summary: own.every(isLimited)
          ? 'Find out why consumers requeue. The delivery limit ends each loop, and drops the message unless a dead-letter exchange keeps it.'
          : 'Reject without requeueing, or set a delivery limit, and add a dead-letter exchange.',
        needs: ['delivery-limit'],
      },
      queues: names,
      clients: consumersOf(own),
    };
  });
}

function observePolicies({ policies: all, queues }: ClusterFacts): readonly ObservedRisk[] {
  const applied = new Set(queues.map(({ vhost, policy }) => toResourceKey(vhost, policy ?? '')));
  // A queue without statistics does not show its policy.
  const uncertain = new Set(queues.filter(({ backlog }) => backlog === null).map(({ vhost }) => vhost));
  const unused = all.filter(
    ({ vhost, name, definition }) =>
      !applied.has(toResourceKey(vhost, name)) &&
      !uncertain.has(vhost) &&
      Object.keys(definition).every((key) => !/^(?:alternate-exchange|federation-)/.test(key)),
  );
  return observePerVhost(unused, (names) => ({
    kind: 'unused_policy',
    severity: 'info',
    title: `${formatSubject('policy', names, 'policies')} ${chooseVerb(names, 'applies', 'apply')} to no queue`,
    message:
      'Either the pattern matches nothing, or another policy takes precedence: a queue has only one policy.',
  }));
}
