/** Sentences that describe waits. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { WaitCause } from '../../analysis/result/wait-cause.ts';
import type { Workload } from '../../scenario/model.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { describeRole, isCaller, isPublisher } from '../../scenario/workload-roles.ts';
import { compareByLength, type GapSpan } from '../../analysis/facts/messages/gap-meter.ts';
import type { StatedWait } from '../../analysis/causes/waits/long-waits.ts';
import {
  capitalise,
  formatCounted,
  listFew,
  quoteFew,
  list,
  formatMoment,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatSubject,
  chooseVerb,
} from '../../text/phrases.ts';
import { nameLink } from '../words/names.ts';
import { AMQP_091_WORDS, findVocabulary, type Vocabulary } from '../words/vocabulary.ts';
import { ALIKE_SHARE } from '../../analysis/result/waits.ts';
import {
  type Blackout,
  countUnsentMessages,
  type HeldUp,
  listWorkloadNames,
  type WaitStatement,
  type WaitSubjects,
  type UnsentMessages,
} from '../../analysis/causes/waits/wait-statement.ts';
import type { BrokenRoute } from '../../analysis/facts/routes/judge-routes.ts';

const CRASH_HAZARDS: ReadonlySet<string> = new Set(['HAZ-83', 'HAZ-86', 'HAZ-87', 'KB-HAZ-23']);

/** One sentence that can open a headline, and what follows it. */
interface WaitText {
  readonly sentence: string;
  readonly detail?: string;
  /** The sentence for a place where its messages have been counted already. */
  readonly withoutCount?: string;
}

const TEXTS: {
  readonly [Kind in keyof WaitSubjects]: (...subjects: WaitSubjects[Kind]) => string | WaitText;
} = {
  clusterDown: (states, name) => {
    const parts = [...groupBy(states, ([, state]) => state)].map(([state, nodes]) => {
      const names = nodes.map(([node]) => node);
      return `${listFew(names, 'nodes')} ${chooseVerb(names, 'is', 'are')} ${state}`;
    });
    return `${name === null ? 'The cluster' : `Cluster ${name}`} is down: ${parts.join(', and ')}.`;
  },
  nodeDown: (nodes, state) =>
    `${listFew(nodes, 'nodes')} did not recover and ${chooseVerb(nodes, 'is', 'are')} still ${state}.`,
  crashed: (nodes, resource, hasRecovered) =>
    `${listFew(nodes, 'nodes')} ran out of ${resource === 'disk' ? 'disk space' : 'memory'} and went down${hasRecovered ? ', then recovered' : ''}.`,
  podsAway: (pods, state) =>
    `${listFew(pods, 'pods')} ${chooseVerb(pods, 'is', 'are')} ${pods.length === 1 && state === 'terminating' ? 'Terminating' : 'not ready'} and ${chooseVerb(pods, 'gets', 'get')} no new client connections.`,
  split: (partitions, onOneSide) => {
    const pairs = listPartitionedPairs(partitions);
    const parts = pairs.map(([node, peers]) => `${node} from ${list(peers)}`);
    const partitioned = `The cluster is still partitioned (${parts.join('; ')})`;
    if (onOneSide.size === 0) return { sentence: `${partitioned}.` };
    const atRisk = [...onOneSide].map(
      ([node, count]) =>
        `${formatCounted(count, 'message')} ${count === 1 ? 'exists' : 'exist'} only on the ${node} side`,
    );
    return {
      sentence: `${partitioned}, with a leader on each side (split-brain).`,
      detail: `${list(atRisk)}, and restarting ${onOneSide.size === 1 ? 'that' : 'a'} side discards its messages.`,
    };
  },
  restartedForEver: (node, peers) => ({
    sentence: `Autoheal restarts ${list(peers)} every minute because ${node} still reports ${chooseVerb(peers, 'it', 'them')} as partitioned.`,
  }),
  stillListed: (node, peers) => ({
    sentence: `The network partition has healed, but ${node} still reports ${list(peers)} as partitioned.`,
  }),
  ownCluster: (node) => `${node} has formed a cluster of its own, without the queues of the original one.`,
  queueDown: (queues, nodes) =>
    `${formatSubject('queue', queues)} ${chooseVerb(queues, 'is', 'are')} unavailable${nodes.length === 0 ? '' : ` to clients of ${listFew(nodes, 'nodes')}`}.`,
  queuesForgotten: (queues) =>
    `The cluster lost its metadata, so ${formatNounWithNames('queue', queues)} no longer ${chooseVerb(queues, 'exists', 'exist')}.`,
  notConsumed: (consumers, queue, messages, sinceUs) => ({
    sentence: describeStarved(consumers, queue, sinceUs),
    detail: `${formatMessagesAre(messages)} waiting there.`,
    withoutCount: describeStarved(consumers, queue, sinceUs),
  }),
  stranded: (queue, messages) =>
    `${formatMessagesAre(messages)} stranded in queue "${queue}" on a node that the cluster has forgotten.`,
  heldByFrozen: (queue, messages) =>
    `${formatMessagesAre(messages)} stuck behind a frozen consumer of queue "${queue}".`,
  spinning: (consumers, queue, messages, behind) => {
    const same = messages === 1 ? 'the same message' : `the same ${formatCounted(messages, 'message')}`;
    const them = messages === 1 ? 'it' : 'them';
    const others =
      behind === 0
        ? ''
        : `${formatNumber(behind)} more ${behind === 1 ? 'is' : 'are'} waiting behind ${them}.`;
    return {
      sentence: `${formatSubject('consumer', consumers)} ${chooseVerb(consumers, 'is', 'are')} stuck in a redelivery loop: queue "${queue}" keeps delivering ${same}.`,
      detail: others,
    };
  },
  leftBehind: (cluster, messages) =>
    `${formatMessagesAre(messages)} still in cluster "${cluster}", where no consumer is left to read ${messages === 1 ? 'it' : 'them'}.`,
  idleLink: (link, queue, messages, sinceUs) => {
    const place = link.startsWith('federation-link-') ? 'for it' : `in queue "${queue}"`;
    return {
      sentence: `${capitalise(nameLink(link, { withTarget: false }))} has forwarded nothing since ${formatMomentUs(sinceUs)}.`,
      detail: `${formatMessagesAre(messages)} waiting ${place}.`,
    };
  },
  keptLetters: (queue, count) =>
    `Queue "${queue}" is holding ${formatCounted(count, 'dead-lettered message')} that no target queue has accepted.`,
  absentConsumer: (consumer, queues, sinceUs, hasConsumed) =>
    hasConsumed
      ? `Consumer "${consumer}" has not consumed from ${formatNounWithNames('queue', queues)} since ${formatMomentUs(sinceUs)}.`
      : `Consumer "${consumer}" was never able to consume from ${formatNounWithNames('queue', queues)}.`,
  detached: (workload, sinceUs, hasConnected) => {
    const noun = chooseClientNoun(workload);
    const who =
      sinceUs.length === workload.count
        ? formatSubject(noun, [workload.name])
        : formatInstances(noun, { instances: sinceUs.length, workload });
    if (!hasConnected) return `${who} was never able to connect.`;
    const moments = sinceUs.toSorted((a, b) => a - b).map(formatMomentUs);
    const when =
      moments[0] === moments.at(-1) ? `at ${moments[0]}` : `between ${moments[0]} and ${moments.at(-1)}`;
    return `${who} stopped working ${when} and did not recover.`;
  },
  outOfService: describeBrokenRoute,
  exited: (consumer, span) =>
    `Consumer "${consumer}" exited when the broker closed its channel, and was down for ${formatLength(span)}.`,
  lockedOut: (consumer, queues, span) =>
    `Consumer "${consumer}" could not subscribe to ${formatNounWithNames('queue', queues)} for ${formatLength(span)}.`,
  unbound: (consumer, queue) =>
    `Consumer "${consumer}" received nothing: no message was routed to queue "${queue}".`,
  orphaned: (consumer, queue, sinceUs) =>
    `Consumer "${consumer}" has been subscribed to a deleted queue, "${queue}", since ${formatMomentUs(sinceUs)}.`,
  unanswered: (caller, unanswered, calls) =>
    `RPC client "${caller}" timed out on ${formatNumber(unanswered)} of its ${formatCounted(calls, 'call')}.`,
  notPublished: (waits, how) => ({ sentence: describeUnpublished(waits, how), detail: describeShare(waits) }),
  neverConfirmed: (waits) => {
    const names = listWorkloadNames(waits);
    return `${formatSubject('publisher', names)} ${chooseVerb(names, 'was', 'were')} still waiting for ${findWords(waits).confirms} when the run ended.`;
  },
  blocked: (publisher, fromUs, untilUs) =>
    `${describeHeldUp([publisher], 'blocked')} ${untilUs === null ? formatUntilTheEnd(fromUs) : `for ${formatLength({ fromUs, untilUs })}`}.`,
  waited: (waits, how) => {
    const [sentence = '', ...details] = describeWaits(waits, how);
    return { sentence, detail: [...details, describeShare(waits)].join(' ').trim() };
  },
  neverConnected: (clients, sinceUs, unsent) =>
    `${formatSubject('client', clients)} could not ${sinceUs === null ? 'connect' : `reconnect after ${formatMomentUs(sinceUs)}`}, so ${formatUnsent(unsent)} could not be sent.`,
  blackout: (blackout, clients, unsent, symptom) => {
    const sentence = describeBlackout(blackout);
    if (unsent)
      return {
        sentence,
        detail: `${formatSubject('publisher', clients)} could not send ${formatUnsent(unsent)}.`,
      };
    const own = describeWaitCause(symptom);
    return { sentence, detail: `${own.sentence} ${own.detail ?? ''}`.trimEnd() };
  },
};

export function describeWaitCause<Kind extends keyof WaitSubjects>({
  kind,
  subjects,
}: WaitStatement<Kind>): WaitText {
  const text = TEXTS[kind](...subjects);
  return typeof text === 'string' ? { sentence: text } : text;
}

function describeUnpublished(waits: readonly StatedWait[], how: HeldUp): string {
  const names = listWorkloadNames(waits);
  const words = findWords(waits);
  const counts = countUnsentMessages(waits);
  const unsent = counts && formatUnsent(counts);
  const longest = waits.toSorted(compareByLength)[0]!;
  const part = findWaitingPart(waits);
  const hasStopped = longest.untilUs === longest.workload.stopUs;
  const lasting = hasStopped
    ? `from ${formatMomentUs(longest.fromUs)} until ${(part?.instances ?? names.length) === 1 ? 'it' : 'they'} stopped publishing`
    : formatUntilTheEnd(longest.fromUs);
  const period = longest.isLasting
    ? lasting
    : `for ${names.length > 1 ? 'up to ' : ''}${formatLength(longest)}`;
  if (how === 'stalled' && areCallers(waits))
    return `${formatSubject('RPC client', names)} stalled ${period}${unsent === undefined ? '' : `, and could not send ${unsent}`}.`;
  if (unsent === undefined)
    return `${how === 'stalled' ? `${formatPublishers(names, part)} got no ${words.confirms}` : describeHeldUp(names, how, words, part)} ${period}.`;
  return `${describeHeldUp(names, how, words, part)} ${period}, and could not send ${unsent}.`;
}

/** A further sentence if only some instances of one of several publishers waited; else empty. */
function describeShare(waits: readonly StatedWait[]): string {
  const partial = waits.filter(({ instances = Infinity, workload }) => instances < workload.count);
  if (partial.length !== 1 || findWaitingPart(waits) !== undefined) return '';
  const { instances = 0, workload } = partial[0]!;
  return `Only ${formatNumber(instances)} of the ${formatNumber(workload.count)} instances of "${workload.name}" waited that long.`;
}

/** Clients that waited for the same thing share a sentence. The first can be a headline. */
function describeWaits(waits: readonly StatedWait[], how: HeldUp): readonly string[] {
  const groups = [...groupBy(waits.toSorted(compareByLength), ({ awaited }) => awaited).values()].map(
    toWaitingGroup,
  );
  if (how === 'stalled' && groups.length > 1 && areAlike(waits)) {
    const clients = groups.map(({ subject }) => subject);
    return [
      `${capitalise(list(clients))} waited up to ${formatLength(waits.toSorted(compareByLength)[0]!)}.`,
    ];
  }
  const clauses = groups.map(({ noun, names, subject, symptom, length, words, part }) =>
    noun === 'publisher' && how !== 'stalled'
      ? `${describeHeldUp(names, how, words, part)} for ${length}`
      : `${subject} ${symptom} for ${length}`,
  );
  return clauses.map((clause) => `${capitalise(clause)}.`);
}

function describeBlackout({ states, count, longestUs }: Blackout): string {
  const outage = `was ${count > 1 ? 'repeatedly out of service for up to' : 'out of service for'} ${formatSeconds(longestUs / 1_000_000)}`;
  if (states.size === 1) return `The broker ${outage}.`;
  const parts = [...groupBy(states, ([, state]) => state)].map(([state, nodes]) => {
    const names = nodes.map(([node]) => node);
    return `${listFew(names, 'nodes')} ${state}`;
  });
  return `The whole cluster ${outage} (${parts.join(', ')}).`;
}

function areCallers(waits: readonly StatedWait[]): boolean {
  return waits.every(({ workload }) => workload.kind === 'rpc');
}

function chooseClientNoun(workload: Workload): string {
  if (isPublisher(workload)) return 'publisher';
  return describeRole(workload).intake === null ? 'client' : 'consumer';
}

function formatUnsent({ unsent, planned }: UnsentMessages): string {
  return `${formatNumber(unsent)} of ${formatCounted(planned, 'message')}`;
}

/** True if one length describes all of these waits. */
function areAlike(waits: readonly StatedWait[]): boolean {
  const lengthsUs = waits.map(({ fromUs, untilUs }) => untilUs - fromUs);
  return Math.min(...lengthsUs) >= Math.max(...lengthsUs) * ALIKE_SHARE;
}

function describeBrokenRoute({ sender, stop, queue, readers }: BrokenRoute): string {
  const who = formatSubject(chooseClientNoun(sender.workload), [sender.client]);
  if (stop === 'sender')
    return `${who} could no longer ${isCaller(sender.workload) ? 'get a reply' : 'publish'} at the end of the run.`;
  const message = `A further message from "${sender.client}" would`;
  if (stop === 'readers')
    return `${message} stay in queue "${queue}", and not reach ${list(readers.map((name) => `"${name}"`))}.`;
  return `${message} not reach ${queue === '' ? 'any queue' : `queue "${queue}"`}.`;
}

function describeStarved(consumers: readonly string[], queue: string, sinceUs: number): string {
  return `${formatSubject('consumer', consumers)} ${chooseVerb(consumers, 'has', 'have')} received nothing from queue "${queue}" since ${formatMomentUs(sinceUs)}.`;
}

function findWords(waits: readonly StatedWait[]): Vocabulary {
  return findVocabulary(waits.map(({ workload }) => workload));
}

type WaitingPart = Required<Pick<StatedWait, 'instances' | 'workload'>>;

/** Undefined unless one publisher waited, and only with some of its instances. */
function findWaitingPart(waits: readonly StatedWait[]): WaitingPart | undefined {
  const own = waits.filter(({ awaited }) => awaited === 'confirm' || awaited === 'publish');
  if (listWorkloadNames(own).length !== 1 || areCallers(own)) return undefined;
  const { workload, instances = 0 } = own.toSorted(compareByLength)[0]!;
  return instances > 0 && instances < workload.count ? { workload, instances } : undefined;
}

function formatInstances(noun: string, { instances, workload }: WaitingPart): string {
  return `${formatNumber(instances)} of ${formatNumber(workload.count)} instances of ${noun} "${workload.name}"`;
}

function formatPublishers(names: readonly string[], part: WaitingPart | undefined): string {
  return part ? formatInstances('publisher', part) : formatSubject('publisher', names);
}

function describeHeldUp(
  names: readonly string[],
  how: HeldUp,
  words = AMQP_091_WORDS,
  part?: WaitingPart,
): string {
  const what = {
    blocked: `${(part?.instances ?? names.length) === 1 ? 'was' : 'were'} blocked`,
    nacked: words.gotNacks,
    stalled: 'stalled',
  }[how];
  return `${formatPublishers(names, part)} ${what}`;
}

const listSymptoms = ({ confirms }: Vocabulary) =>
  ({
    confirm: ['publisher', `got no ${confirms}`],
    delivery: ['consumer', 'received no new messages'],
    publish: ['publisher', 'could not publish'],
    declaration: ['client', 'got no reply to a declaration'],
  }) as const;

/** Clients that waited for the same thing. */
interface WaitingGroup {
  readonly noun: string;
  readonly names: readonly string[];
  readonly part: WaitingPart | undefined;
  readonly subject: string;
  readonly symptom: string;
  readonly length: string;
  readonly words: Vocabulary;
}

/** `waits` has the longest wait first. */
function toWaitingGroup(waits: readonly StatedWait[]): WaitingGroup {
  const longest = waits[0]!;
  const { awaited, workload, queue } = longest;
  const words = findWords(waits);
  const [noun, symptom] =
    awaited === 'confirm' && areCallers(waits)
      ? ['RPC client', 'got no reply in time']
      : listSymptoms(words)[awaited];
  const names = listWorkloadNames(waits);
  const part = findWaitingPart(waits);
  const namesQueue =
    awaited === 'delivery' &&
    names.length === 1 &&
    !waits.some(isShared) &&
    getWorkloadQueues(workload).length > 1;
  return {
    noun,
    names,
    part,
    subject: part ? formatInstances(noun, part) : nameWaiting(noun, waits),
    words,
    symptom: namesQueue ? `${symptom} from queue "${queue}"` : symptom,
    length: `${names.length === 1 && (waits.length === 1 || !waits.some(isShared)) ? '' : 'up to '}${formatLength(longest)}`,
  };
}

function isShared({ consumers = [] }: StatedWait): boolean {
  return consumers.length > 1;
}

/** A wait of competing consumers is their queue's: each of them alone may have got nothing for longer. */
function nameWaiting(noun: string, waits: readonly StatedWait[]): string {
  const names = listWorkloadNames(waits.filter((wait) => !isShared(wait)));
  const queues = [...new Set(waits.filter(isShared).map(({ queue }) => queue!))];
  return list([
    ...(names.length > 0 ? [formatNounWithNames(noun, names)] : []),
    ...(queues.length > 0 ? [`the consumers of ${formatNounWithNames('queue', queues)}`] : []),
  ]);
}

function formatMessagesAre(count: number): string {
  return `${formatCounted(count, 'message')} ${count === 1 ? 'is' : 'are'}`;
}

function formatMomentUs(timeUs: number): string {
  return formatMoment(timeUs / 1_000_000);
}

function formatUntilTheEnd(fromUs: number): string {
  return `from ${formatMomentUs(fromUs)} to the end of the run`;
}

function formatLength({ fromUs, untilUs }: GapSpan): string {
  return formatSeconds((untilUs - fromUs) / 1_000_000);
}

/**
 * The pairs of partitioned nodes. Each pair is listed once, under the node that is partitioned from most others.
 * `partitions` has the peers that each node reports.
 */
export function listPartitionedPairs(
  partitions: ReadonlyMap<string, readonly string[]>,
): readonly (readonly [node: string, peers: readonly string[]])[] {
  const parted = new Map<string, Set<string>>();
  const note = (node: string, peer: string) => getOrInsert(parted, node, () => new Set()).add(peer);
  for (const [node, peers] of partitions) {
    for (const peer of peers) {
      note(node, peer);
      note(peer, node);
    }
  }
  const pairs: (readonly [string, readonly string[]])[] = [];
  while (parted.size > 0) {
    const [node, peers] = [...parted].toSorted((a, b) => b[1].size - a[1].size || (a[0] < b[0] ? -1 : 1))[0]!;
    pairs.push([node, [...peers].toSorted()]);
    parted.delete(node);
    for (const peer of peers) {
      const others = parted.get(peer);
      others?.delete(node);
      if (others?.size === 0) parted.delete(peer);
    }
  }
  return pairs;
}

/** Short texts, such as `split-brain, 1,240 at risk`. Long waits are left out: their length is shown instead. */
export function summariseWaitCauses(
  waitCauses: readonly (Pick<WaitCause, 'kind' | 'queues' | 'messages'> &
    Partial<Pick<WaitCause, 'hazard'>>)[],
): readonly string[] {
  const texts = waitCauses.flatMap(({ kind, queues, messages, hazard = '' }) => {
    switch (kind) {
      case 'cluster_down':
        return ['cluster down'];
      case 'queue_down':
        return [`${quoteFew(queues, 'queues')} down`];
      case 'cluster_split':
        return [messages === 0 ? 'cluster split' : `split-brain, ${formatNumber(messages)} at risk`];
      case 'partitioned':
        return ['still partitioned'];
      case 'node_down':
        return [CRASH_HAZARDS.has(hazard) ? 'a node crashes' : 'a node stays down'];
      case 'not_consumed':
        return [`${formatNumber(messages)} not consumed`];
      case 'left_behind':
        return [`${formatNumber(messages)} left behind`];
      case 'not_published':
        return [messages === 0 ? 'publishers still stalled' : `${formatNumber(messages)} never sent`];
      case 'long_wait':
        return [];
    }
  });
  return [...new Set(texts)];
}
