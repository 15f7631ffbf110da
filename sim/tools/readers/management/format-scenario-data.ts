/** Writes scenario data as a readable file, with one line for each queue, workload or step. */
import { formatFlowValue, formatKey } from '../../../scenario/text/flow-text.ts';
import type { Data, DataMap } from '../../../scenario/text/document.ts';
import { toPrintable } from '../../../text/printable.ts';

/** Any key of the scenario format may be added to a derived scenario's data, such as `chaos` or `expect`. */
export function formatScenarioData(data: DataMap, comments: readonly string[] = []): string {
  const lines = [
    ...comments.map((comment) => `# ${toPrintable(comment)}`),
    ...Object.entries(data).flatMap(([key, value]) => formatLines(key, value)),
  ];
  return `${lines.join('\n')}\n`;
}

function formatLines(key: string, value: Data): readonly string[] {
  if (value === null || typeof value !== 'object') return [`${formatKey(key)} ${formatFlowValue(value)}`];
  if (!Array.isArray(value)) {
    const entries = Object.entries(value as DataMap);
    if (entries.length === 0) return [];
    return [
      formatKey(key),
      ...entries.map(([name, each]) => `  ${formatKey(name)} ${formatFlowValue(each)}`),
    ];
  }
  const rows = value as readonly Data[];
  if (rows.length === 0) return [];
  if (rows.every((row) => typeof row === 'string')) return [`${formatKey(key)} ${formatFlowValue(rows)}`];
  return ['', formatKey(key), ...rows.map((row) => `  - ${formatFlowValue(row)}`)];
}
