/** Notes on limits, times to live and ages that had another effect than their names promise. */
import { parseAgeUs } from '../../catalog/versions/max-age.ts';
import { toPlainName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { History } from '../facts/cluster/history.ts';
import type { LedgerMetrics, QueueAges } from '../causes/ledger.ts';
import { hasQuorumPriorities } from './no-effect.ts';
import type { Note, NoteOf } from '../notes/note.ts';
import { SECOND_US } from '../../time.ts';

const MS = 1_000;

/** A queue is over its limit, or a message too old, only if the difference is larger than chance. */
const TOLERANCE = 1.1;

export function listLimitNotes(
  scenario: Scenario,
  metrics: LedgerMetrics,
  history: History,
  endUs: number,
): readonly Note[] {
  const settings = new ScenarioQueueSettings(scenario);
  const types = new Map(
    collectDeclarations(scenario).queues.map(({ name, type }) => [toPlainName(name), type]),
  );
  return [...metrics.ages].flatMap(([queue]): readonly Note[] => {
    const type = types.get(queue) ?? 'classic';
    if (type === 'stream') return noteKeptByStream(scenario, settings, queue, metrics, endUs);
    return [
      ...noteOverLimit(settings, queue, type, metrics),
      ...noteOlderThanTimeToLive(scenario, settings, queue, metrics, history, endUs),
    ];
  });
}

/** A note on a queue that refuses publishes when it is full, and still has more messages than its limit. */
function noteOverLimit(
  settings: ScenarioQueueSettings,
  queue: string,
  type: 'classic' | 'quorum',
  { ages, byQueue }: LedgerMetrics,
): readonly Note[] {
  const limit = settings.smallest(queue, 'max-length');
  const overflow = settings.of(queue, 'overflow').at(-1)?.value;
  const { deadLetters } = ages.get(queue)!;
  const messages = byQueue.get(queue)?.drained_deliveries ?? 0;
  const refuses = overflow === 'reject-publish' || overflow === 'reject-publish-dlx';
  // Only quorum queues with a limit from the start count. Others overshoot by requeues or old backlogs.
  if (limit === null || !refuses || type !== 'quorum' || limit.sinceUs > 0) return [];
  if (messages <= Math.ceil(limit.value * TOLERANCE)) return [];
  const by = { messages, limit: limit.value, deadLetters: Math.min(deadLetters, messages) };
  return [{ kind: 'over_limit', line: limit.line, queue, type, ...by }];
}

/** True if messages of different priorities come to the queue, and it keeps them apart. */
function hasPriorities(
  { workloads, rabbitmq }: Scenario,
  settings: ScenarioQueueSettings,
  queue: string,
): boolean {
  const isQuorum = settings.getType(queue) === 'quorum';
  return (
    (isQuorum ? hasQuorumPriorities(rabbitmq) : settings.of(queue, 'max-priority').length > 0) &&
    workloads.some((each) => isPublisher(each) && each.priorities.some((priority) => priority > 0))
  );
}

/** A note on messages that stayed in a queue for longer than their time to live. */
function noteOlderThanTimeToLive(
  scenario: Scenario,
  settings: ScenarioQueueSettings,
  queue: string,
  { ages }: LedgerMetrics,
  history: History,
  endUs: number,
): readonly Note[] {
  const life = settings.smallest(queue, 'message-ttl');
  // With at-least-once dead-lettering, an expired message stays until its target has it.
  const isRetained = settings.of(queue, 'dead-letter-strategy').at(-1)?.value === 'at-least-once';
  if (life === null || isRetained) return [];
  const { leaving, waiting } = ages.get(queue)!;
  const lifeUs = life.value * MS;
  // Nothing expires while the queue is down.
  const downUs = history
    .queue(queue)
    .outages.reduce((sum, { fromUs, untilUs }) => sum + Math.max(0, Math.min(untilUs, endUs) - fromUs), 0);
  const lateUs = lifeUs * TOLERANCE + SECOND_US + downUs;
  // Messages from before the policy are not counted, because its TTL does not apply to them.
  const fromBefore = life.sinceUs === 0 ? 0 : waiting.countAbove(endUs - life.sinceUs);
  const all = [...leaving.values(), waiting];
  const messages = all.reduce((sum, each) => sum + each.countAbove(lateUs), 0) - fromBefore;
  if (messages <= 0) return [];
  const oldestUs = Math.max(...all.map(({ maxUs }) => maxUs));
  // Only an older or a more urgent message at the head can keep others beyond the queue's TTL.
  if (life.sinceUs === 0 && !hasPriorities(scenario, settings, queue)) return [];
  const before = life.sinceUs > 0 ? 'older_than_policy' : 'more_urgent';
  return [{ kind: 'older_than_time_to_live', line: life.line, queue, messages, lifeUs, oldestUs, before }];
}

/** Notes on messages with a per-message TTL that expired late, because more urgent ones were ahead of them. */
export function noteExpiredBehindUrgent(scenario: Scenario, { ages }: LedgerMetrics): readonly Note[] {
  if (!scenario.workloads.some((each) => isPublisher(each) && each.expirationUs !== null)) return [];
  const settings = new ScenarioQueueSettings(scenario);
  return [...ages].flatMap(([queue, { leaving }]): readonly Note[] => {
    if (!hasPriorities(scenario, settings, queue)) return [];
    return scenario.workloads.flatMap((each): readonly Note[] => {
      if (!isPublisher(each) || each.expirationUs === null) return [];
      const { name: workload, line, expirationUs: lifeUs } = each;
      const late = countLateMessages(getWorkloadClients(each), leaving, lifeUs);
      return late.messages === 0
        ? []
        : [{ kind: 'expired_behind_urgent', line, queue, workload, lifeUs, ...late }];
    });
  });
}

/** The number of messages of these clients that left a queue late, and the age of the oldest one. */
function countLateMessages(
  clients: readonly { readonly name: string }[],
  leaving: QueueAges['leaving'] | undefined,
  lifeUs: number,
): { readonly messages: number; readonly oldestUs: number } {
  const clientAges = clients.flatMap(({ name }) => leaving?.get(name) ?? []);
  return {
    messages: clientAges.reduce((sum, each) => sum + each.countAbove(lifeUs * TOLERANCE + SECOND_US), 0),
    oldestUs: Math.max(0, ...clientAges.map(({ maxUs }) => maxUs)),
  };
}

/** Turns each warning that messages may expire late into a note on the run, if some really did. */
export function noteLateExpiries(
  { workloads }: Scenario,
  foreseen: readonly NoteOf<'expires_late'>[],
  { ages }: LedgerMetrics,
): readonly Note[] {
  return foreseen.flatMap((note): readonly Note[] => {
    const { workload, queue, lifeUs } = note;
    const clients = workloads.filter(({ name }) => name === workload).flatMap(getWorkloadClients);
    const late = countLateMessages(clients, ages.get(queue)?.leaving, lifeUs);
    return late.messages === 0 ? [] : [{ ...note, kind: 'expired_late', ...late }];
  });
}

const DEFAULT_SEGMENT_BYTES = 500_000_000;

/** A note on a stream that keeps more or older messages than it should, because its first segment is not full. */
function noteKeptByStream(
  { workloads }: Scenario,
  settings: ScenarioQueueSettings,
  queue: string,
  { byQueue }: LedgerMetrics,
  endUs: number,
): readonly Note[] {
  const age = settings.of(queue, 'max-age').at(-1);
  const size = settings.smallest(queue, 'max-length-bytes');
  const publishers = workloads.filter(isPublisher);
  const published = byQueue.get(queue)?.published ?? 0;
  if (published === 0 || publishers.length === 0) return [];
  const bytes = published * Math.max(...publishers.map(({ bodyBytes }) => bodyBytes));
  const oldestUs = endUs - Math.min(...publishers.map(({ startUs }) => startUs));
  const segmentBytes =
    settings.smallest(queue, 'stream-max-segment-size-bytes')?.value ?? DEFAULT_SEGMENT_BYTES;
  const isTooOld = age !== undefined && oldestUs > (parseAgeUs(age.value) ?? Infinity);
  const isTooLarge = size !== null && bytes > size.value;
  if (bytes >= segmentBytes || (!isTooOld && !isTooLarge)) return [];
  const limit = isTooOld ? age : size!;
  const key = isTooOld ? 'max-age' : 'max-length-bytes';
  const value = typeof limit.value === 'string' ? limit.value : JSON.stringify(limit.value);
  return [{ kind: 'stream_keeps_messages', line: limit.line, queue, key, value, segmentBytes }];
}
