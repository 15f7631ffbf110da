/** Compares the memory that a run needs with the heap, because a process that runs out of it dies without an answer. */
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
 * Warns of a run that may not fit. Throws ScenarioError for one that cannot, unless its own limits may end it
 * first.
 */
export function checkHeap(scenarios: readonly Scenario[], heapBytes: number): readonly Warning[] {
  const heap = `has a heap of ${formatGib(heapBytes)}`;
  const large = scenarios.filter((each) => estimateHeapBytes(each) * FAULT_HEAP_FACTOR > heapBytes);
  const refused = large.find(
    (each) => estimateHeapBytes(each) > heapBytes && readSourceData(each).data['limits'] === undefined,
  );
  if (refused) throw new ScenarioError([{ ...describeNeed(refused, heap), kind: 'invalid' }]);
  return large.slice(0, 1).map((each) => describeNeed(each, heap));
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
