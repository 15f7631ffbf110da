/**
 * One experiment: the shares of its outcomes, every metric, and each fact and time that does not simply agree, with the
 * values of the real cluster, the values of the seeds, and the verdict.
 */
import { type Blocks, column, group, paragraph, table } from '../../output/document/blocks.ts';
import { formatCounted } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import { type ConformanceEvidence, formatStoredLeaders } from './conformance/evidence.ts';
import type { ConformanceRow, ConformanceVerdict } from './conformance/judge.ts';
import type { ComparedShare } from './conformance/outcome.ts';
import type { ConformanceRecording } from './conformance/recording.ts';
import { describeOutcomeShares } from './outcome-table.ts';

const verdictWords: Readonly<Record<ConformanceVerdict, string>> = {
  agrees: 'agrees',
  tolerance: 'within tolerance',
  laboratory: 'laboratory',
  chance: 'one of several outcomes',
  differs: 'DIFFERS, explained',
  unexplained: 'DIFFERS',
};

/** Greatest width of a cell. Longer text is cut. */
const cellCharactersMax = 60;

export function describeExperiment(
  recording: Pick<ConformanceRecording, 'name' | 'broker' | 'machine' | 'repeats'>,
  seeds: number,
  rows: readonly ConformanceRow[],
  evidence: readonly ConformanceEvidence[] = [],
  shares: readonly ComparedShare[] = [],
): Blocks {
  const aboutLeaders = new Set(evidence.flatMap(({ leaderQuestions = [] }) => leaderQuestions));
  const { name, broker, machine, repeats } = recording;
  const isListed = ({ kind, verdict }: ConformanceRow): boolean =>
    kind === 'figure' || (verdict !== 'agrees' && verdict !== 'tolerance');
  const cells = rows
    .filter(isListed)
    .map((row) => [
      truncateCell(row.kind === 'time' ? `time of ${row.name}` : row.name),
      ...[row.real, row.simulated].map((text) =>
        truncateCell(aboutLeaders.has(row.name) ? formatStoredLeaders(text) : text),
      ),
      `${verdictWords[row.verdict]}${row.isWide && row.kind === 'figure' ? ', wide' : ''}`,
    ]);
  const columns = ['', 'real', 'simulated', 'verdict'].map((heading) => column('text', heading));
  return [
    paragraph(
      `${name}: ${broker}, ${formatCounted(repeats, 'repeat')} on a ${machine} machine; ${formatCounted(seeds, 'seed')} of the simulator`,
    ),
    ...(shares.length === 0 ? [] : [describeOutcomeShares(shares)]),
    group(table(columns, cells)),
    (['figure', 'fact', 'time'] as const).map((kind) => paragraph(countVerdicts(rows, kind))),
  ];
}

function truncateCell(text: string): string {
  return toExcerpt(text, cellCharactersMax);
}

function countVerdicts(rows: readonly ConformanceRow[], kind: ConformanceRow['kind']): string {
  const found = new Map<ConformanceVerdict, number>();
  for (const row of rows) if (row.kind === kind) found.set(row.verdict, (found.get(row.verdict) ?? 0) + 1);
  const parts = [...found].map(([verdict, count]) => `${count} ${verdictWords[verdict]}`);
  return `${kind}s: ${parts.length === 0 ? 'none' : parts.join(', ')}`;
}
