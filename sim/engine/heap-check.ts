/** Compares the memory that a run needs with the heap, because a process that runs out of it dies without an answer. */
import { getHeapStatistics } from 'node:v8';
import type { Scenario } from '../scenario/model.ts';
import { createProblem, ScenarioError, type Warning } from '../scenario/problem.ts';
import { estimateHeapBytes, FAULT_HEAP_FACTOR } from '../scenario/queries/planned-memory.ts';
import { readSourceData } from '../scenario/reading/source-data.ts';

const GIB = 1_024 * 1_024 * 1_024;

/** The default of Node.js on a small machine. `check` goes by this, so that it says the same everywhere. */
const USUAL_HEAP_BYTES = 2 * GIB;

export function listHeapWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  return scenarios
    .filter((each) => estimateHeapBytes(each) > USUAL_HEAP_BYTES)
    .slice(0, 1)
    .map((each) => describeNeed(each, `often has a heap of only ${formatGib(USUAL_HEAP_BYTES)}`));
}

/**
 * Throws ScenarioError if a run is estimated to need more than the heap. A scenario that sets `limits` is let through,
 * because those may end the run in time. Call it before each run.
 */
export function requireHeap(scenario: Scenario, heapBytes = getHeapStatistics().heap_size_limit): void {
  if (estimateHeapBytes(scenario) <= heapBytes || readSourceData(scenario).data['limits'] !== undefined)
    return;
  throw new ScenarioError([
    { ...describeNeed(scenario, `has a heap of ${formatGib(heapBytes)}`), kind: 'invalid' },
  ]);
}

/** Warns of a run that may not fit, and throws like `requireHeap`. */
export function checkHeap(
  scenarios: readonly Scenario[],
  heapBytes = getHeapStatistics().heap_size_limit,
): readonly Warning[] {
  const large = scenarios.filter((each) => estimateHeapBytes(each) * FAULT_HEAP_FACTOR > heapBytes);
  for (const each of large) requireHeap(each, heapBytes);
  return large.slice(0, 1).map((each) => describeNeed(each, `has a heap of ${formatGib(heapBytes)}`));
}

function describeNeed(scenario: Scenario, heap: string): Warning {
  const leastBytes = estimateHeapBytes(scenario);
  const mostBytes = leastBytes * FAULT_HEAP_FACTOR;
  const [largest] = scenario.workloads.toSorted((a, b) => b.count - a.count);
  const crowd =
    largest !== undefined && largest.count > scenario.topology.queues.length ? largest : undefined;
  const message = `the run needs about ${formatGib(leastBytes)} to ${formatGib(mostBytes)} of memory, and Node.js ${heap}`;
  const shrink = crowd ? `lower the count of "${crowd.name}"` : 'simulate fewer queues and clients';
  const { kind: _kind, ...warning } = createProblem(scenario.source, crowd?.line ?? 1, message);
  return {
    ...warning,
    hint: `${shrink}, or raise the heap: NODE_OPTIONS=--max-old-space-size=${Math.ceil(mostBytes / GIB) * 1_024}`,
  };
}

function formatGib(bytes: number): string {
  return `${(bytes / GIB).toFixed(1)} GiB`;
}
