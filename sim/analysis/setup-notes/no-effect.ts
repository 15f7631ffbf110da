/** Notes on settings and times of a scenario file that have no effect, or another one than their author expects. */
import { DEFAULT_VHOST, toResourceName, formatDisplayName } from '../../world/records/resource-name.ts';
import { computePlannedDuration } from '../../scenario/build/order.ts';
import type { Declarations } from '../../scenario/declared.ts';
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { hasOtherWays } from '../../scenario/queries/routing.ts';
import {
  computeLongestWorkUs,
  isFinalConsumer,
  isPublisher,
  isSubscriber,
} from '../../scenario/workload-roles.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { NoteOfFile } from '../notes/note.ts';
import { findLostDeadLetters, type LostDeadLetters } from './dead-letters.ts';

export function listEffectNotes(scenario: Scenario, declared: Declarations): readonly NoteOfFile[] {
  const settings = new ScenarioQueueSettings(scenario);
  return [
    ...findLostDeadLetters(scenario).filter((lost) => isEvident(scenario, lost)),
    ...noteLateStarts(scenario),
    ...noteDiskAlarms(scenario),
    ...noteMemoryAlarms(scenario),
    // The most urgent messages come first.
    ...scenario.workloads
      .toSorted((a, b) => findHighestPriority(b) - findHighestPriority(a))
      .flatMap((workload) => noteUselessPriorities(scenario, workload, settings)),
    ...scenario.workloads.flatMap((workload) => noteLongWork(scenario, workload, settings)),
    ...scenario.workloads.flatMap((workload) => noteRefusedLimits(workload, declared)),
  ];
}

/** Notes on consumers with a limit for their whole channel (`basic.qos` with `global`). Only classic queues have it. */
function noteRefusedLimits(workload: Workload, { queues }: Declarations): readonly NoteOfFile[] {
  if (!isSubscriber(workload) || workload.globalPrefetch === undefined) return [];
  const { name, line, vhost = DEFAULT_VHOST, queue } = workload;
  const type = queues.find((each) => each.name === toResourceName(vhost, queue))?.type ?? 'classic';
  if (type === 'classic') return [];
  return [
    { kind: 'channel_limit_refused', line, workload: name, queue: formatDisplayName(vhost, queue), type },
  ];
}

function findHighestPriority(workload: Workload): number {
  return isPublisher(workload) ? Math.max(0, ...workload.priorities) : 0;
}

/** True if the queue's own settings lead nowhere, whatever is published. Only that is a warning about the file. */
export function isEvident(scenario: Scenario, { why, hasOwnKey }: LostDeadLetters): boolean {
  return (why === 'no_exchange' || hasOwnKey) && !hasOtherWays(scenario);
}

function noteLateStarts({ workloads, chaos, settleUs, settlesUntilQuiet }: Scenario): readonly NoteOfFile[] {
  if (settlesUntilQuiet) return [];
  const endUs = computePlannedDuration(workloads, chaos, settleUs);
  if (endUs === null) return [];
  return workloads.flatMap(({ name, line, startUs }): readonly NoteOfFile[] =>
    startUs < endUs ? [] : [{ kind: 'never_starts', line, workload: name, startUs, endUs }],
  );
}

function noteDiskAlarms(scenario: Scenario): readonly NoteOfFile[] {
  return scenario.nodes.flatMap((node): readonly NoteOfFile[] => {
    const { name, line, running } = node;
    const { disk_bytes: freeBytes, disk_free_limit_bytes: limitBytes } = computeNodeSizes(scenario, node);
    if (!running || freeBytes === null || freeBytes >= limitBytes) return [];
    return [{ kind: 'disk_alarm_from_start', line, node: name, freeBytes, limitBytes }];
  });
}

function noteMemoryAlarms(scenario: Scenario): readonly NoteOfFile[] {
  return scenario.nodes.flatMap((node): readonly NoteOfFile[] => {
    const { name, line, running } = node;
    const limitBytes = computeNodeSizes(scenario, node).memory_watermark_bytes;
    const usedBytes = getVersion(node.rabbitmq ?? scenario.rabbitmq).footprint.idleBytes;
    if (!running || limitBytes >= usedBytes) return [];
    return [{ kind: 'memory_alarm_from_start', line, node: name, usedBytes, limitBytes }];
  });
}

/** The state machine with which quorum queues began to serve messages by their priority. */
const FIRST_MACHINE_WITH_PRIORITIES = 5;

export function hasQuorumPriorities(version: Scenario['rabbitmq']): boolean {
  return getVersion(version).quorumMachine >= FIRST_MACHINE_WITH_PRIORITIES;
}

function noteUselessPriorities(
  { rabbitmq }: Scenario,
  workload: Workload,
  settings: ScenarioQueueSettings,
): readonly NoteOfFile[] {
  if (!isPublisher(workload) || workload.exchange !== '') return [];
  const { priorities, routingKeys, line, name, vhost = DEFAULT_VHOST } = workload;
  if (!priorities.some((priority) => priority > 0)) return [];
  return [...new Set(routingKeys)].flatMap((key): readonly NoteOfFile[] => {
    const queue = formatDisplayName(vhost, key);
    const isQuorum = settings.of(queue, 'queue-type').some(({ value }) => value === 'quorum');
    const hasPriorities = isQuorum
      ? hasQuorumPriorities(rabbitmq)
      : settings.of(queue, 'max-priority').length > 0;
    const type = isQuorum ? 'quorum' : 'classic';
    return hasPriorities ? [] : [{ kind: 'priority_without_effect', line, workload: name, queue, type }];
  });
}

/** A note on a consumer whose last message in hand waits for longer than the broker allows (BRK-35). */
function noteLongWork(
  { nodes }: Scenario,
  workload: Workload,
  settings: ScenarioQueueSettings,
): readonly NoteOfFile[] {
  if (!isFinalConsumer(workload) || workload.ack !== 'manual') return [];
  const { name, line, prefetch, queue, vhost = DEFAULT_VHOST } = workload;
  const ofQueue = settings.smallest(formatDisplayName(vhost, queue), 'consumer-timeout');
  const timeoutUs = ofQueue === null ? (nodes[0]?.config.consumerTimeoutUs ?? null) : ofQueue.value * 1_000;
  const neededUs = prefetch * computeLongestWorkUs(workload);
  const isTimedByQueue = nodes[0]?.config.queuesTimeConsumers === true;
  if (timeoutUs === null || neededUs <= timeoutUs) return [];
  return [
    {
      kind: 'work_exceeds_timeout',
      isTimedByQueue,
      line,
      workload: name,
      prefetch,
      workUs: computeLongestWorkUs(workload),
      timeoutUs,
    },
  ];
}
