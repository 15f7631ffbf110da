/** Notes on messages that kill consumers or come back, and on declarations that have no use. */
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import {
  computeLongestWorkUs,
  isCaller,
  isForwarder,
  isPublisher,
  isSubscriber,
} from '../../scenario/workload-roles.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { NoteMoments } from './moments.ts';
import type { Note } from '../notes/note.ts';
import { subscribesTo } from '../causes/chain/refused-subscriber.ts';
import type { History } from '../facts/cluster/history.ts';
import { SECOND_US } from '../../time.ts';

export function listClientNotes(
  scenario: Scenario,
  metrics: LedgerMetrics,
  moments: NoteMoments,
): readonly Note[] {
  const settings = new ScenarioQueueSettings(scenario);
  return [
    ...notePoisonMessages(moments, settings),
    ...noteReturningPublishes(scenario, metrics, moments),
    ...noteUselessDeclarations(scenario, metrics, settings),
    ...noteLateAnswers(scenario, metrics),
    ...noteLinksInAlarm(moments),
  ];
}

/** Notes on shovels and federation links that no alarm stopped (BRK-60). */
function noteLinksInAlarm({ publishedInAlarm }: NoteMoments): readonly Note[] {
  return [...publishedInAlarm].map(([link, details]) => ({ kind: 'link_passes_alarm', link, ...details }));
}

/** Notes on callers that gave up waiting for some of their answers, although nothing disturbed the cluster. */
function noteLateAnswers(
  { workloads, chaos }: Scenario,
  { byWorkload, byQueue }: LedgerMetrics,
): readonly Note[] {
  if (chaos.length > 0) return [];
  return workloads.flatMap((workload): readonly Note[] => {
    if (!isCaller(workload)) return [];
    const { name, line, queue, timeoutUs } = workload;
    const { calls, calls_timed_out: late } = byWorkload.get(name) ?? {};
    if (!calls || !late || timeoutUs === null) return [];
    const servers = workloads.filter(
      (each) => each.kind === 'rpc' && each.role === 'server' && each.queue === queue,
    );
    const couldAnswer = servers.some((each) => computeLongestWorkUs(each) < timeoutUs);
    const latencyUs =
      (byQueue.get(formatDisplayName(workload.vhost ?? DEFAULT_VHOST, queue))?.end_to_end_latency_max ?? 0) *
      SECOND_US;
    if (!couldAnswer || latencyUs < timeoutUs) return [];
    return [{ kind: 'calls_time_out', line, workload: name, queue, calls, late, timeoutUs }];
  });
}

/** Number of deaths of the same message from which it is worth a note. */
const DEATHS = 2;

/** Notes on messages of which consumers die, one for each queue. */
function notePoisonMessages({ deaths }: NoteMoments, settings: ScenarioQueueSettings): readonly Note[] {
  return [...deaths.values()].flatMap(({ queue, workload, byMessage }): readonly Note[] => {
    const [message, times] = [...byMessage].toSorted((a, b) => b[1] - a[1])[0]!;
    if (times < DEATHS) return [];
    const type = settings.getType(queue);
    const all = [...byMessage.values()].reduce((sum, each) => sum + each, 0);
    const messages = byMessage.size;
    const hasDeadLetterExchange = settings.of(queue, 'dead-letter-exchange').length > 0;
    return [
      {
        kind: 'message_kills_consumers',
        queue,
        type,
        hasDeadLetterExchange,
        workload,
        message,
        messages,
        times: all,
      },
    ];
  });
}

/** Notes on services whose messages come back, because no queue takes them, and that try again without an end. */
function noteReturningPublishes(
  { workloads, chaos }: Scenario,
  { byWorkload }: LedgerMetrics,
  { returns }: NoteMoments,
): readonly Note[] {
  return workloads.flatMap((workload): readonly Note[] => {
    const back = returns.get(workload.name);
    if (!isForwarder(workload) || back === undefined) return [];
    const { sinceUs, times: returned } = back;
    if (returned <= (byWorkload.get(workload.name)?.delivered_unique ?? 0)) return [];
    const { name, line, queue, publish } = workload;
    const to = publish.exchange === '' ? publish.routingKeys[0]! : publish.exchange;
    const step = chaos.find((row) => deletes(row, to));
    const deletedUs = step?.when.kind === 'at' ? step.when.atUs : null;
    return [{ kind: 'publishes_come_back', line, workload: name, queue, to, returned, sinceUs, deletedUs }];
  });
}

function deletes({ action }: ChaosRow, name: string): boolean {
  if (action.verb === 'rabbitmqctl') return action.words[0] === 'delete_queue' && action.words.includes(name);
  if (action.verb !== 'amqp') return false;
  const { call } = action;
  return call.method === 'queue.delete' && call.queue === name;
}

/** Notes on quorum queues that expired although clients declared them repeatedly. */
function noteUselessDeclarations(
  scenario: Scenario,
  { groups }: LedgerMetrics,
  settings: ScenarioQueueSettings,
): readonly Note[] {
  const expired = groups.filter(({ cause }) => cause.hazard === 'HAZ-24' && cause.rule === 'BRK-17');
  return [...new Set(expired.map(({ queue }) => queue))].flatMap((queue): readonly Note[] => {
    const expiry = settings.smallest(queue, 'expires');
    const isQuorum = settings.getType(queue) === 'quorum';
    if (expiry === null || !isQuorum || !isDeclaredAgain(scenario, queue)) return [];
    return [{ kind: 'declaration_is_no_use', line: expiry.line, queue, expiresUs: expiry.value * 1_000 }];
  });
}

function isDeclaredAgain({ workloads, chaos }: Scenario, queue: string): boolean {
  const byPublisher = workloads.some(
    (each) =>
      isPublisher(each) &&
      each.queueDeclaration !== undefined &&
      each.routingKeys.some((key) => formatDisplayName(each.vhost ?? DEFAULT_VHOST, key) === queue),
  );
  const steps = chaos.filter(
    ({ action }) =>
      action.verb === 'amqp' && action.call.method === 'queue.declare' && action.call.queue === queue,
  );
  return byPublisher || steps.length > 1;
}

/** Notes on MQTT subscribers that got nothing, although a message for their topic was retained (MQ-15). */
export function noteUnsentRetained(
  scenario: Scenario,
  { byWorkload }: LedgerMetrics,
  history: History,
): readonly Note[] {
  const { workloads } = scenario;
  const retaining = workloads.filter(
    ({ name, protocol }) =>
      protocol !== undefined && 'retain' in protocol && (byWorkload.get(name)?.published ?? 0) > 0,
  );
  const listNodes = (name: string): readonly string[] =>
    history.client(name).connections.all.map(({ node }) => node);
  return workloads.filter(isSubscriber).flatMap((subscriber): readonly Note[] => {
    const { name, line, protocol, startUs, bind = [] } = subscriber;
    const isUnserved = history.client(name).hasConsumed && (byWorkload.get(name)?.delivered ?? 0) === 0;
    if (protocol?.name.startsWith('mqtt') !== true || !isUnserved) return [];
    const source = retaining.find(
      (each) => each.startUs <= startUs && subscribesTo(subscriber, [each], scenario),
    );
    if (source === undefined) return [];
    const note = { kind: 'retained_not_sent', line, workload: name, publisher: source.name } as const;
    if (bind.every(({ routingKey }) => /[*#]/.test(routingKey))) return [{ ...note, why: 'wildcard' }];
    const sharesNode = listNodes(name).some((node) => listNodes(source.name).includes(node));
    return sharesNode ? [] : [{ ...note, why: 'other_node' }];
  });
}
