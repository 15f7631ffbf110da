/** The heap that a run needs, as far as its file shows: clients, queues, and the messages that are sure to wait. */
import { readQueueType } from '../checks/arguments.ts';
import { collectDeclarations } from '../declared.ts';
import type { Queue, Scenario } from '../model.ts';
import { findTemporaryQueues } from '../workload-clients.ts';
import { countPlannedMessages } from './planned-size.ts';
import { findPolicy } from './queue-policy.ts';
import { countWaitingCopies, NO_COPIES, type WaitingCopies } from './waiting-copies.ts';

/** Measured in idle runs, and rounded down. docs/guides/simulate-large-clusters.md has the method. */
const HEAP_BYTES = { client: 25_000, queue: 14_000, drain: 14_000, replica: 10_000 };
/** For each waiting message: in a classic queue's backlog, in each of its mirrors, in a stream, and after a publish. */
const MESSAGE_BYTES = { classic: 135, mirror: 25, stream: 500, published: 60 };
/** Fewer copies than this do not matter, so their routes are not followed. */
const FEW_COPIES = 500_000;
const REPLICAS_DEFAULT = 3;

/** Reconnects after a fault take up to this many times the estimate. */
export const FAULT_HEAP_FACTOR = 2;

export interface HeapEstimate {
  /** A lower bound. */
  readonly bytes: number;
  readonly backlogBytes: number;
  readonly waitingBytes: number;
  readonly waiting: WaitingCopies;
}

export function estimateHeap(scenario: Scenario): HeapEstimate {
  const { workloads, nodes, drain, topology, fastForward } = scenario;
  const temporary = findTemporaryQueues(workloads);
  const queues = new Map(collectDeclarations(scenario).queues.map(({ name, type }) => [name, type]));
  let bytes = workloads.reduce((sum, { count }) => sum + count * HEAP_BYTES.client, 0);
  for (const [name, type] of queues) {
    bytes += HEAP_BYTES.queue;
    if (drain && !temporary.has(name)) bytes += HEAP_BYTES.drain;
    if (type === 'quorum') bytes += Math.min(nodes.length, REPLICAS_DEFAULT) * HEAP_BYTES.replica;
  }
  const backlogBytes = topology.queues.reduce((sum, queue) => sum + estimateBacklogBytes(scenario, queue), 0);
  // Fast-forward may keep a growing backlog in bulk.
  const mayPileUp = fastForward !== true && countPlannedMessages(scenario) * queues.size > FEW_COPIES;
  const waiting = mayPileUp ? countWaitingCopies(scenario) : NO_COPIES;
  const waitingBytes = waiting.copies * MESSAGE_BYTES.published;
  return { bytes: bytes + backlogBytes + waitingBytes, backlogBytes, waitingBytes, waiting };
}

function estimateBacklogBytes(scenario: Scenario, queue: Queue): number {
  if (queue.backlog === undefined) return 0;
  const { messages } = queue.backlog;
  const type = readQueueType(queue.arguments);
  if (type === 'quorum') return 0;
  if (type === 'stream') return messages * MESSAGE_BYTES.stream;
  return messages * (MESSAGE_BYTES.classic + MESSAGE_BYTES.mirror * countMirrors(scenario, queue));
}

function countMirrors(scenario: Scenario, queue: Queue): number {
  const { 'ha-mode': mode, 'ha-params': params } = findPolicy(scenario, queue)?.definition ?? {};
  const named = Array.isArray(params) ? params.length : Number(params ?? 1);
  return Math.min(mode === 'all' ? Infinity : named, scenario.nodes.length) - 1;
}
