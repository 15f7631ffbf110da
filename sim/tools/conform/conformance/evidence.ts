/**
 * Evidence turns a simulated run into the terms of a recording: its metrics, its answers to the questions that logs and
 * clients answer on a real cluster, and the time of the first log entry for each. It only asks about events that a real
 * log always shows, so that a missing entry means that nothing happened. Events that the timeline and the log count
 * differently are left out (mirrors added, synchronisations begun).
 */
import { measureLongestWait, omitQueueWaits } from '../../../analysis/result/waits.ts';
import { measureScorecard } from '../../../analysis/scorecard/scorecard.ts';
import type { QueueAtEnd, RunResult, TimelineEvent } from '../../../analysis/result/result.ts';
import type { ComparedMetrics } from './match.ts';
import { type ClusterOutcome, classifyOutcome, isServing, measureEnding } from './outcome.ts';
import { ALL_CONFIRMED_KEY, toFinalStateKey, toMetricKey } from './question-keys.ts';

export interface ConformanceEvidence {
  readonly seed: number;
  readonly outcome: ClusterOutcome;
  readonly metrics: Readonly<Record<string, number>>;
  /** What is compared with each single real run. */
  readonly compared?: ComparedMetrics;
  readonly answers: Record<string, string>;
  readonly times: Record<string, number>;
  /** The questions about quorum queues and streams, of which only the leader is compared. */
  readonly leaderQuestions?: readonly string[];
}

/** Events that are counted for each pair of a node and its peer. */
const peerEvents = new Set([
  'nodedown',
  'nodeup',
  'rabbit_down',
  'rabbit_up',
  'partition_detected',
  'partial_partition_detected',
  'intentional_disconnect',
]);

/** Events answered with yes or no, because a log may repeat them. Two events can stand for one in the log. */
const nodeEvents = new Map([
  ['node_paused', 'node_paused'],
  ['node_stopped', 'application stopped'],
  ['node_restarting', 'node_restarting'],
  ['node_started', 'application started'],
  ['node_resumed', 'application started'],
  ['autoheal_finished', 'autoheal_finished'],
]);

/** Collects the evidence of a finished run. */
export function collectEvidence(result: RunResult): ConformanceEvidence {
  const { messages, availability, by_queue, by_workload } = result;
  const { published, delivered_unique: delivered, drained } = messages;
  const metrics: Record<string, number> = {
    ...messages,
    ...countLostToObserver(result),
    never_seen: published - delivered - drained,
  };
  for (const [queue, set] of Object.entries(by_queue))
    for (const [metric, value] of Object.entries(set)) metrics[`${metric} of ${queue}`] = value;
  for (const name of ['confirm_latency_p50', 'confirm_latency_p99'] as const) {
    const latency = availability[name];
    if (latency !== null) metrics[name] = latency;
  }
  const { answers, times } = collectTimelineAnswers(
    result.timeline.filter((event) => !isElection(event, result)),
  );
  for (const [metric, value] of Object.entries(metrics))
    answers[toMetricKey(metric)] = value === 0 ? 'zero' : 'some';
  answers[ALL_CONFIRMED_KEY] = messages.confirmed === messages.published ? 'yes' : 'no';
  Object.assign(answers, collectFinalAnswers(result));
  for (const [workload, set] of Object.entries(by_workload))
    for (const [metric, value] of Object.entries(set)) metrics[`${metric} of workload ${workload}`] = value;
  const leaderQuestions = Object.entries(result.queues)
    .filter(([, { type }]) => type !== 'classic')
    .flatMap(([queue]) => Object.keys(result.nodes).map((node) => formatViewQuestion(queue, node)));
  return {
    seed: result.seed,
    outcome: classifySimulatedRun(result),
    metrics,
    compared: measureSimulatedRun(result),
    answers,
    times,
    leaderQuestions,
  };
}

export function measureSimulatedRun(run: RunResult): ComparedMetrics {
  const result = omitQueueWaits(run);
  const { messages, availability, nodes } = result;
  const { lost, dropped, unroutable, unconfirmed, stuck, parked, refused, duplicates, outage } =
    measureScorecard(result);
  return {
    lost: lost + dropped + unroutable,
    unconfirmed,
    stuck,
    parked,
    refused,
    duplicates,
    // An outage that is still going on hides a longer one that has ended.
    outage: Math.max(outage.seconds, measureLongestWait(result)),
    ...measureEnding(classifySimulatedRun(result), Object.values(nodes)),
    ...countLostToObserver(result),
    duplicated: messages.duplicated,
    drained: messages.drained_deliveries,
    skipped_while_disconnected: messages.skipped_while_disconnected,
    republished: messages.publishes - messages.published,
    never_confirmed: messages.published - messages.confirmed,
    longest_without_confirm: availability.longest_without_confirm ?? undefined,
    longest_without_delivery: availability.longest_without_delivery ?? undefined,
  };
}

export function classifySimulatedRun(result: RunResult): ClusterOutcome {
  const views = Object.entries(result.nodes).map(([node, { state, partitions }]) => ({
    state,
    partitions,
    queues: Object.fromEntries(
      Object.entries(result.queues).map(([name, queue]) => [name, getQueueView(result, node, name, queue)]),
    ),
  }));
  return classifyOutcome(countLostToObserver(result).confirmed_lost, views);
}

/** A result lists the views of single nodes only where they disagree. */
function getQueueView({ views }: RunResult, node: string, name: string, queue: QueueAtEnd) {
  return views[node]?.[name] ?? { master: getLeader(queue), state: queue.state };
}

/** Lost messages as a laboratory counts them. It cannot know that nobody had subscribed to some of them. */
function countLostToObserver({ messages, unroutable }: RunResult) {
  let { confirmed_lost: confirmed, unconfirmed_lost: unconfirmed } = messages;
  for (const each of unroutable) {
    confirmed += each.confirmed;
    unconfirmed += each.messages - each.confirmed;
  }
  return { confirmed_lost: confirmed, unconfirmed_lost: unconfirmed };
}

/** True for an election in a quorum queue or stream. The laboratory reads only promotions of mirrors from logs. */
function isElection(event: TimelineEvent, { queues }: RunResult): boolean {
  const type = queues[toText(event['queue'])]?.type;
  return event.event === 'queue_promoted' && (type === 'quorum' || type === 'stream');
}

/** Answers from a timeline, and the time in seconds at which each question first had an event. */
export function collectTimelineAnswers(
  timeline: readonly TimelineEvent[],
): Pick<ConformanceEvidence, 'answers' | 'times'> {
  const counts = new Map<string, number>();
  const answers: Record<string, string> = {};
  const times: Record<string, number> = {};
  for (const event of timeline) {
    const yesNo = nodeEvents.get(event.event);
    const question =
      yesNo === undefined ? identifyQuestion(event, counts) : `${toText(event['node'])} ${yesNo}`;
    if (question === null) continue;
    const count = (counts.get(question) ?? 0) + 1;
    counts.set(question, count);
    answers[question] = yesNo === undefined ? (extractReply(event) ?? `${count}`) : 'yes';
    const refusal = extractRefusal(event);
    if (refusal !== null) answers[`${question} says`] = refusal;
    times[question] ??= event.time;
  }
  return { answers, times };
}

/** The question that an event answers, or null. One-shot operations are numbered in their order. */
function identifyQuestion(event: TimelineEvent, counts: Map<string, number>): string | null {
  const field = (name: string): string => toText(event[name]);
  if (peerEvents.has(event.event)) return `${field('node')} ${event.event} ${field('peer')}`;
  switch (event.event) {
    case 'queue_promoted':
      return `${field('node')} queue_promoted ${field('queue')}`;
    case 'autoheal_winner':
      return `autoheal_winner ${field('winner')}`;
    case 'connection_lost':
      return `${field('workload')} connection_lost ${field('code') === '320' ? '320' : 'without a word'}`;
    case 'channel_closed':
      return `${field('workload')} channel_closed ${field('code')}: ${field('text')}`;
    case 'consumer_cancelled':
      return `${field('workload')} consumer_cancelled`;
    case 'alarm_set':
    case 'alarm_cleared':
      return `${field('node')} ${event.event} ${field('resource')}`;
    case 'connection_blocked':
    case 'connection_unblocked':
      return `${field('workload')} ${event.event}`;
    case 'operator': {
      const [, version] = /^start as (.*)$/.exec(field('command')) ?? [];
      return version === undefined
        ? `rabbitmqctl ${field('command').split(' ')[0] ?? ''} on ${field('on')}`
        : numberQuestion(`boot of ${field('on')} as ${version}`, counts);
    }
    case 'amqp_reply':
      return numberQuestion(`${field('method')} via ${field('node')}`, counts);
    default:
      return null;
  }
}

function numberQuestion(kind: string, counts: Map<string, number>): string {
  const nth = (counts.get(kind) ?? 0) + 1;
  counts.set(kind, nth);
  return `${kind} #${nth}`;
}

/** The reply in an event; null for events without a reply. */
function extractReply(event: TimelineEvent): string | null {
  if (event.event === 'amqp_reply') return toText(event['code']);
  if (event.event === 'operator') return event['exit'] === 0 ? 'ok' : 'refused';
  return null;
}

/**
 * The text of a refusal by the broker; null for other events. The text is compared, too, because applications match on
 * it. For a failed boot it is the reason in the last line of the log.
 */
function extractRefusal(event: TimelineEvent): string | null {
  if (event.event === 'amqp_reply' && Number(event['code']) >= 400) return toText(event['text']);
  return /^BOOT FAILED\n(.*)/.exec(event.event === 'operator' ? toText(event['output']) : '')?.[1] ?? null;
}

function toText(value: TimelineEvent[string] | undefined): string {
  return Array.isArray(value) ? value.join() : String(value);
}

function collectFinalAnswers(result: RunResult): Record<string, string> {
  const { nodes, running, queues } = result;
  const answers: Record<string, string> = {};
  for (const [node, { state, partitions }] of Object.entries(nodes)) {
    // The laboratory only sees that the VM is up and the application is not.
    answers[toFinalStateKey(`state of ${node}`)] =
      state === 'paused' || state === 'booting' ? 'stopped' : state;
    if (state !== 'running') continue;
    answers[toFinalStateKey(`${node} sees running`)] = (running[node] ?? []).toSorted().join();
    answers[toFinalStateKey(`${node} reports partitions`)] = `[${partitions.toSorted().join()}]`;
    for (const [name, queue] of Object.entries(queues)) {
      const { master, state } = getQueueView(result, node, name, queue);
      answers[formatViewQuestion(name, node)] = formatQueue({ ...queue, state }, master);
    }
  }
  return answers;
}

function formatViewQuestion(queue: string, node: string): string {
  return toFinalStateKey(`${queue} as ${node} sees it`);
}

/** Recordings store the leader of a quorum queue or stream in the form of a classic queue that is down. */
export function formatStoredLeaders(answers: string): string {
  return answers.replaceAll('down, master ', 'leader ');
}

export function getLeader(queue: QueueAtEnd): string | null {
  return queue.type === 'classic' ? queue.master : queue.leader;
}

/**
 * A node's view of a queue, as text. Where nodes disagree, a simulated run knows only the master that each node names.
 */
export function formatQueue(queue: QueueAtEnd, master: string | null): string {
  if (queue.type !== 'classic' && queue.state === 'down') return 'down, master none';
  if (queue.type !== 'classic' || !isServing(queue.state)) return `down, master ${master ?? 'none'}`;
  if (master !== getLeader(queue)) return `master ${master ?? 'none'}`;
  const list = (names: readonly string[]): string => `[${names.toSorted().join()}]`;
  return `master ${master ?? 'none'}, mirrors ${list(queue.mirrors)}, synchronised ${list(queue.synchronised_mirrors)}`;
}
