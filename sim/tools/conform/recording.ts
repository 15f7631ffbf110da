/**
 * Makes a recording of the conformance suite from repeats on a real cluster. The recording answers the same questions
 * as a simulated run, with the number of repeats for each answer.
 */
import { collectTimelineAnswers, getLeader, formatQueue } from './conformance/evidence.ts';
import { type ClusterOutcome, classifyOutcome } from './conformance/outcome.ts';
import type { ConformanceRecording } from './conformance/recording.ts';
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { RealNodeView } from './end-state.ts';
import type { Observations } from './experiment.ts';
import { hashScenario } from './scenario-hash.ts';
import { noQueueMetrics } from './tally.ts';
import {
  ALL_CONFIRMED_KEY,
  decodeQuestion,
  toFinalStateKey,
  toMetricKey,
} from './conformance/question-keys.ts';

/** Events compared as facts, not by their times, which depend on how the fault reaches a client or operator. */
const untimed = new Set(['connection_lost', 'operator', 'amqp_reply']);

/** Makes one recording of all repeats. `broker` names the broker, such as `RabbitMQ 3.10.8, Erlang/OTP 25.2.3`. */
export function buildRecording(
  scenario: Scenario,
  broker: string,
  observed: readonly Observations[],
): ConformanceRecording {
  const repeats = mayEndByRule(scenario) ? observed.map(dropLossCounts) : observed;
  return {
    name: scenario.name,
    description: scenario.description,
    broker,
    machine: repeats.some(({ wasBusy }) => wasBusy) ? 'busy' : 'quiet',
    scenario_hash: hashScenario(scenario),
    repeats: repeats.length,
    ...(showsOutcome(scenario) && { outcomes: observed.map(classifyRealRun) }),
    runs: observed.map(({ compared }) => compared),
    figures: groupPerRepeat(repeats.map(({ metrics }) => metrics)),
    queue_figures: collectQueueMetrics(repeats),
    workload_figures: collectWorkloadMetrics(scenario, repeats),
    confirm_latency: {
      p50: repeats.flatMap(({ confirmLatencies }) => computePercentile(confirmLatencies, 0.5)),
      p99: repeats.flatMap(({ confirmLatencies }) => computePercentile(confirmLatencies, 0.99)),
    },
    answers: tallyAnswers(repeats),
    times: collectTimes(repeats),
    command_seconds: repeats.flatMap(({ commandSeconds }) => commandSeconds.map(roundSeconds)),
    boot_seconds: repeats.flatMap(({ timeline }) => measureBoots(scenario, timeline)),
    timelines: observed.map(({ timelines }) => timelines),
  };
}

/** Whether clients can tell that a message is lost. They cannot if it may still be queued, or removed by a rule. */
export function showsOutcome(scenario: Scenario): boolean {
  return scenario.drain && !mayEndByRule(scenario);
}

export function classifyRealRun({ metrics, views }: Pick<Observations, 'metrics' | 'views'>): ClusterOutcome {
  return classifyOutcome(
    metrics['confirmed_lost'] ?? 0,
    [...views.values()].map(({ state, partitions, queues }) => ({
      state,
      partitions,
      queues: Object.fromEntries(
        Object.entries(queues).map(([name, queue]) => [
          name,
          { master: getLeader(queue), state: queue.state },
        ]),
      ),
    })),
  );
}

function measureBoots({ chaos }: Scenario, timeline: Observations['timeline']): number[] {
  return chaos.flatMap(({ when, action }) => {
    if (action.verb !== 'start' || when.kind !== 'at') return [];
    const atS = when.atUs / 1_000_000;
    return action.nodes.flatMap((node) => {
      const started = timeline.find(
        (event) => event.event === 'node_started' && event['node'] === node && event.time > atS,
      );
      return started === undefined ? [] : [roundSeconds(started.time - atS)];
    });
  });
}

/**
 * Removes the numbers of lost messages: from outside, a lost message looks like a message that a rule of the scenario
 * removed.
 */
function dropLossCounts(one: Observations): Observations {
  const { confirmed_lost: _confirmed, unconfirmed_lost: _unconfirmed, ...metrics } = one.metrics;
  return { ...one, metrics };
}

/** Metrics by client of the workloads, without metrics that are zero in every repeat. */
function collectWorkloadMetrics(
  { workloads }: Pick<Scenario, 'workloads'>,
  repeats: readonly Observations[],
): ConformanceRecording['workload_figures'] {
  return Object.fromEntries(
    workloads.flatMap(getWorkloadClients).map(({ name }) => {
      const sets = groupPerRepeat(repeats.map(({ byClient }) => ({ ...byClient.get(name) })));
      return [name, Object.fromEntries(Object.entries(sets).filter(([, values]) => values.some(Boolean)))];
    }),
  );
}

function groupPerRepeat(sets: readonly Readonly<Record<string, number>>[]): Record<string, number[]> {
  const names = new Set(sets.flatMap((set) => Object.keys(set)));
  return Object.fromEntries([...names].map((name) => [name, sets.map((set) => set[name] ?? 0)]));
}

function collectQueueMetrics(repeats: readonly Observations[]): ConformanceRecording['queue_figures'] {
  const all = new Set(repeats.flatMap(({ byQueue }) => [...byQueue.keys()]));
  const names = [...all].filter((name) => !isNamedByServer(name));
  return Object.fromEntries(
    names.map((name) => [
      name,
      groupPerRepeat(repeats.map(({ byQueue }) => ({ ...noQueueMetrics, ...byQueue.get(name) }))),
    ]),
  );
}

/** Whether the server named the queue. Such a name differs in every repeat, so the queue cannot be compared. */
function isNamedByServer(queue: string): boolean {
  return queue.startsWith('amq.gen-');
}

function computePercentile(ascending: readonly number[], share: number): number[] {
  const at = ascending[Math.min(ascending.length - 1, Math.floor(share * ascending.length))];
  return at === undefined ? [] : [roundSeconds(at)];
}

function roundSeconds(seconds: number): number {
  return Math.round(seconds * 1_000) / 1_000;
}

function tallyAnswers(repeats: readonly Observations[]): ConformanceRecording['answers'] {
  const answers = new Map<string, Map<string, number>>();
  for (const repeat of repeats)
    for (const [question, answer] of Object.entries(collectAnswers(repeat))) {
      const given = getOrInsert(answers, question, () => new Map<string, number>());
      given.set(answer, (given.get(answer) ?? 0) + 1);
    }
  for (const [question, given] of answers) {
    // An event without a log entry happened zero times. A question that a node did not answer at the end stays unknown.
    const missing = repeats.length - [...given.values()].reduce((sum, count) => sum + count, 0);
    const { kind } = decodeQuestion(question);
    if (missing > 0 && kind !== 'final_state') {
      const silence = kind === 'metric' ? 'zero' : chooseAbsentAnswer([...given.keys()]);
      given.set(silence, (given.get(silence) ?? 0) + missing);
    }
  }
  return Object.fromEntries([...answers].map(([question, given]) => [question, Object.fromEntries(given)]));
}

function chooseAbsentAnswer(answers: readonly string[]): string {
  return answers.some((answer) => /^\d+$/.test(answer)) ? '0' : 'no';
}

function collectAnswers({ metrics, byQueue, timeline, views }: Observations): Record<string, string> {
  const answers: Record<string, string> = {};
  const sign = (value: number): string => (value === 0 ? 'zero' : 'some');
  for (const [name, value] of Object.entries(metrics)) answers[toMetricKey(name)] = sign(value);
  for (const [queue, set] of byQueue)
    if (!isNamedByServer(queue))
      for (const [name, value] of Object.entries(set))
        answers[toMetricKey(`${name} of ${queue}`)] = sign(value);
  answers[ALL_CONFIRMED_KEY] = metrics['confirmed'] === metrics['published'] ? 'yes' : 'no';
  Object.assign(answers, collectTimelineAnswers(timeline).answers);
  for (const [node, view] of views) Object.assign(answers, collectFinalAnswers(node, view));
  return answers;
}

/** Answers from one node's view at the end, without unanswered questions. */
function collectFinalAnswers(
  node: string,
  { state, running, partitions, queues }: RealNodeView,
): Record<string, string> {
  const answers: Record<string, string> = { [toFinalStateKey(`state of ${node}`)]: state };
  if (running !== null) answers[toFinalStateKey(`${node} sees running`)] = running.toSorted().join();
  if (partitions !== null)
    answers[toFinalStateKey(`${node} reports partitions`)] = `[${partitions.toSorted().join()}]`;
  for (const [name, queue] of Object.entries(queues))
    if (!isNamedByServer(name))
      answers[toFinalStateKey(`${name} as ${node} sees it`)] = formatQueue(queue, getLeader(queue));
  return answers;
}

function collectTimes(repeats: readonly Observations[]): ConformanceRecording['times'] {
  const times = new Map<string, number[]>();
  for (const { timeline } of repeats) {
    const timed = timeline.filter(({ event }) => !untimed.has(event));
    for (const [question, time] of Object.entries(collectTimelineAnswers(timed).times))
      getOrInsert(times, question, () => []).push(roundSeconds(time));
  }
  return Object.fromEntries(times);
}

/** Text of a recording's file: one line for each metric, question and time, so that a diff shows the changes. */
export function formatRecording(recording: ConformanceRecording): string {
  const lines = Object.entries(recording).map(([key, value]) => {
    if (typeof value !== 'object' || Array.isArray(value))
      return `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`;
    const inner = Object.entries(value).map(
      ([name, one]) => `    ${JSON.stringify(name)}: ${JSON.stringify(one)}`,
    );
    return `  ${JSON.stringify(key)}: {${inner.length === 0 ? '' : `\n${inner.join(',\n')}\n  `}}`;
  });
  return `{\n${lines.join(',\n')}\n}\n`;
}

/** Arguments of queues and keys of policies that can remove messages. */
const ending = /^(?:x-)?(?:message-ttl|max-length|max-length-bytes|expires|delivery-limit)$/;
const endingCommands = new Set(['purge_queue', 'delete_queue', 'delete_vhost']);
const endingMethods = new Set(['queue.purge', 'queue.delete']);

/** Returns true if an unseen message may have been removed by a rule, and so may not be lost. */
export function mayEndByRule(scenario: Scenario): boolean {
  return (
    mayRemoveUndelivered(scenario) ||
    scenario.workloads.some((workload) => {
      if (isPublisher(workload)) return workload.transaction !== undefined;
      if (!isSubscriber(workload)) return false;
      const { fail, failFirst = 0, poison = 0, requeue } = workload;
      return fail + failFirst + poison > 0 && !requeue;
    })
  );
}

/** Returns true if a limit, a TTL or a step may remove a message from its queue before any consumer has seen it. */
export function mayRemoveUndelivered({ topology, workloads, chaos }: Scenario): boolean {
  const ends = (table: FieldTable): boolean => Object.keys(table).some((key) => ending.test(key));
  return (
    topology.queues.some((queue) => ends(queue.arguments)) ||
    [...topology.policies, ...(topology.operatorPolicies ?? [])].some(({ definition }) => ends(definition)) ||
    workloads.some((workload) => {
      if (isPublisher(workload)) return workload.expirationUs !== null;
      return isSubscriber(workload) && workload.declare !== null && ends(workload.declare.arguments);
    }) ||
    chaos.some(({ action }) => {
      if (action.verb === 'amqp')
        return (
          endingMethods.has(action.call.method) || ('arguments' in action.call && ends(action.call.arguments))
        );
      if (!('words' in action)) return false;
      const [command = '', ...words] = action.words;
      return endingCommands.has(command) || words.flatMap(listJsonKeys).some((key) => ending.test(key));
    })
  );
}

/** The keys in a word of a command that is JSON, such as the definition of a policy. */
function listJsonKeys(word: string): readonly string[] {
  return [...word.matchAll(/"([^"]+)"\s*:/g)].map(([, key = '']) => key);
}
