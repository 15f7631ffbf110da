/** Compares the memory that a run needs with the heap, because a process that runs out of it dies without an answer. */
import { getHeapStatistics } from 'node:v8';
import { formatCounted, formatNumber } from '../text/phrases.ts';
import type { Scenario } from '../scenario/model.ts';
import { createProblem, ScenarioError, type Warning } from '../scenario/problem.ts';
import { estimateHeap, FAULT_HEAP_FACTOR, type HeapEstimate } from '../scenario/queries/planned-memory.ts';
import { countPlannedMessages } from '../scenario/queries/planned-size.ts';
import { isPublisher } from '../scenario/workload-roles.ts';
import { readSourceData } from '../scenario/reading/source-data.ts';

const GIB = 1_024 * 1_024 * 1_024;

/** The default of Node.js on a small machine. `check` goes by this, so that it says the same everywhere. */
const USUAL_HEAP_BYTES = 2 * GIB;

/** A run stops before it has filled the heap, to leave room for its analysis. */
const USABLE_SHARE = 0.75;

/** A scenario whose run may not fit into the heap. */
export interface HeapShortage {
  readonly scenario: Scenario;
  readonly heapBytes: number;
  /** True if the heap is that of a small machine, and not of this process. */
  readonly isUsualHeap: boolean;
}

export function findUsualHeapShortage(scenarios: readonly Scenario[]): HeapShortage | null {
  const scenario = scenarios.find((each) => estimateHeap(each).bytes > USUAL_HEAP_BYTES * USABLE_SHARE);
  return scenario === undefined ? null : { scenario, heapBytes: USUAL_HEAP_BYTES, isUsualHeap: true };
}

/**
 * Throws ScenarioError if a run is estimated to fill the heap. A scenario that sets `limits` is let through,
 * because those may end the run in time. Call it before each run.
 */
export function requireHeap(scenario: Scenario, heapBytes = getHeapStatistics().heap_size_limit): void {
  if (estimateHeap(scenario).bytes <= heapBytes * USABLE_SHARE || hasOwnLimits(scenario)) return;
  throw new ScenarioError([
    { ...describeHeapNeed(scenario, `has a heap of ${formatGib(heapBytes)}`), kind: 'invalid' },
  ]);
}

/** Such a file is meant to stop at its limits, and is never refused. */
export function hasOwnLimits(scenario: Scenario): boolean {
  return readSourceData(scenario).data['limits'] !== undefined;
}

/** Finds a run that may not fit, and throws like `requireHeap`. */
export function checkHeap(
  scenarios: readonly Scenario[],
  heapBytes = getHeapStatistics().heap_size_limit,
): HeapShortage | null {
  const large = scenarios.filter((each) => estimateHeap(each).bytes * FAULT_HEAP_FACTOR > heapBytes);
  for (const each of large) requireHeap(each, heapBytes);
  const [scenario] = large;
  return scenario === undefined ? null : { scenario, heapBytes, isUsualHeap: false };
}

/** The reason of a refusal. A warning gives the same one. */
export function describeHeapNeed(scenario: Scenario, heap: string): Warning {
  const estimate = estimateHeap(scenario);
  const mostBytes = estimate.bytes * FAULT_HEAP_FACTOR;
  const { line, cause, shrink } = findLargestPart(scenario, estimate);
  const message = `${cause}the run needs about ${formatGib(estimate.bytes)} to ${formatGib(mostBytes)} of memory, and Node.js ${heap}`;
  const { kind: _kind, ...warning } = createProblem(scenario.source, line, message);
  return {
    ...warning,
    hint: `${shrink}, or raise the heap: NODE_OPTIONS=--max-old-space-size=${Math.ceil(mostBytes / GIB) * 1_024}`,
  };
}

function findLargestPart(
  scenario: Scenario,
  { bytes, backlogBytes, waitingBytes, waiting }: HeapEstimate,
): { readonly line: number; readonly cause: string; readonly shrink: string } {
  const { workloads, topology } = scenario;
  if (waitingBytes > bytes / 2)
    return {
      line: workloads.find(isPublisher)!.line,
      cause: `${formatNumber(countPlannedMessages(scenario))} messages leave ${formatNumber(waiting.copies)} copies in ${formatCounted(waiting.queues, 'queue')} without a consumer, so `,
      shrink: 'publish fewer messages',
    };
  if (backlogBytes > bytes / 2) {
    const filled = topology.queues.filter((queue) => queue.backlog !== undefined);
    const messages = filled.reduce((sum, { backlog }) => sum + backlog!.messages, 0);
    return {
      line: filled[0]!.line,
      cause: `the queues start with ${formatNumber(messages)} messages, so `,
      shrink: 'lower the backlogs',
    };
  }
  const [largest] = workloads.toSorted((a, b) => b.count - a.count);
  return largest !== undefined && largest.count > topology.queues.length
    ? { line: largest.line, cause: '', shrink: `lower the count of "${largest.name}"` }
    : { line: 1, cause: '', shrink: 'simulate fewer queues and clients' };
}

export function formatGib(bytes: number): string {
  return `${(bytes / GIB).toFixed(1)} GiB`;
}
