/** Warns about scenarios whose runs will reach a limit, or may not fit into the heap. */
import { describeHeapNeed, formatGib, type HeapShortage } from '../../engine/heap-check.ts';
import { type PredictedLimit, predictLimits } from '../../engine/size-limits.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Warning } from '../../scenario/problem.ts';
import { formatNumber, formatSeconds } from '../../text/phrases.ts';
import { SECOND_US } from '../../time.ts';

/** Each warning once for all cells of a file's matrix. */
export function listLimitWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  const warnings = scenarios.flatMap((scenario) => {
    const { file, text } = scenario.source;
    const lines = text.split(/\r?\n/);
    const at = ['limits:', 'workloads:'].map((key) => lines.findIndex((line) => line.startsWith(key)));
    const index = at.find((each) => each !== -1) ?? 0;
    return predictLimits(scenario).map((limit) => ({
      file,
      line: index + 1,
      column: 1,
      excerpt: lines[index]!,
      ...describeLimit(limit, scenario),
    }));
  });
  return [...new Map(warnings.map((warning) => [`${warning.file} ${warning.message}`, warning])).values()];
}

function describeLimit(
  limit: PredictedLimit,
  { limits }: Scenario,
): { readonly message: string; readonly hint: string } {
  const stops = 'so the run will stop early without a verdict';
  if (limit.kind === 'messages')
    return {
      message: `the workloads publish about ${formatNumber(limit.messages)} messages but limits.messages is ${formatNumber(limits.messages)}, ${stops}`,
      hint: `${limit.mayFastForward ? 'use --fast-forward, ' : ''}raise limits.messages, or shorten the run`,
    };
  return {
    message: `the scenario lasts ${formatSeconds(limit.endUs / SECOND_US)} but limits.virtual_time is ${formatSeconds(limits.virtualTimeUs / SECOND_US)}, ${stops}`,
    hint: 'raise limits.virtual_time, or shorten the run',
  };
}

export function listHeapWarnings(shortage: HeapShortage | null): readonly Warning[] {
  if (shortage === null) return [];
  const { scenario, heapBytes, isUsualHeap } = shortage;
  const size = formatGib(heapBytes);
  return [
    describeHeapNeed(scenario, isUsualHeap ? `often has a heap of only ${size}` : `has a heap of ${size}`),
  ];
}
