/**
 * The conformance table, as text for a terminal and as the page docs/internals/conformance.md. Each experiment has one
 * row, and each reason for a difference appears once.
 */
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import type { ConformanceRecording } from '../../sim/tools/conform/conformance/recording.ts';
import type { ConformanceRow, ConformanceVerdict } from '../../sim/tools/conform/conformance/judge.ts';

/** An experiment with its result, or an experiment that cannot run yet. */
export type JudgedExperiment =
  | {
      readonly recording: RecordingHead;
      /** Number of the recording, where an experiment has several. */
      readonly which: 'recording' | 'second recording';
      readonly seeds: number;
      readonly rows: readonly ConformanceRow[];
    }
  | { readonly recording: RecordingHead; readonly unmodelled: string };

/** The parts of a recording that the page shows. */
type RecordingHead = Pick<ConformanceRecording, 'name' | 'description' | 'broker' | 'machine' | 'repeats'>;

const verdicts: readonly ConformanceVerdict[] = [
  'agrees',
  'tolerance',
  'laboratory',
  'chance',
  'differs',
  'unexplained',
];

const kinds = ['figure', 'fact', 'time'] as const;

const KIND_NAMES = { figure: 'metric', fact: 'fact', time: 'time' } as const;

const notExplained = 'Unexplained: no cause has been identified for these differences.';

function formatCounts(rows: readonly ConformanceRow[], kind: ConformanceRow['kind']): string {
  const found = new Map<ConformanceVerdict, number>();
  for (const row of rows) if (row.kind === kind) found.set(row.verdict, (found.get(row.verdict) ?? 0) + 1);
  return verdicts
    .flatMap((verdict) => (found.has(verdict) ? [`${found.get(verdict)} ${verdict}`] : []))
    .join(', ');
}

/** Text for a terminal: a line for each experiment, followed by its disagreements. */
export function formatTable(judged: readonly JudgedExperiment[]): string {
  const lines: string[] = [];
  for (const one of judged) {
    const { name, machine } = one.recording;
    if ('unmodelled' in one) {
      lines.push(`${name}: not run: ${one.unmodelled}`);
      continue;
    }
    lines.push(
      `${name} (${one.which}, ${machine} machine, ${one.recording.repeats} repeats, ${one.seeds} seeds)`,
    );
    for (const kind of kinds) lines.push(`  ${kind}s: ${formatCounts(one.rows, kind)}`);
    for (const row of one.rows) {
      if (isDifferent(row))
        lines.push(
          `  ${row.verdict.toUpperCase()} ${row.name}: real ${row.real}, simulated ${row.simulated}${formatReason(row)}`,
        );
      else if (row.isWide && row.kind === 'figure')
        lines.push(`  wide ${row.name}: real ${row.real}, simulated ${row.simulated}`);
    }
  }
  lines.push('', formatSummary(judged));
  return `${lines.join('\n')}\n`;
}

function formatReason({ reason }: ConformanceRow): string {
  return reason === '' ? '' : `. ${reason}`;
}

/** A paragraph with the totals. */
function formatSummary(judged: readonly JudgedExperiment[]): string {
  const run = judged.flatMap((one) => ('rows' in one ? [one] : []));
  const rows = run.flatMap((one) => one.rows);
  const parts = kinds.map((kind) => `${kind}s: ${formatCounts(rows, kind)}`);
  const wide = rows.filter(({ isWide, kind }) => isWide && kind === 'figure').length;
  return `${run.length} recordings judged, ${judged.length - run.length} wait. ${parts.join('; ')}; ${wide} figures are wide.`;
}

/**
 * Agreement of a row as the page counts it. `allowed` means that the row agrees with a stated tolerance or by chance.
 */
type RowAgreement = 'agrees' | 'allowed' | 'differs';

function classifyAgreement({ verdict }: ConformanceRow): RowAgreement {
  if (verdict === 'agrees') return 'agrees';
  return verdict === 'differs' || verdict === 'unexplained' ? 'differs' : 'allowed';
}

function isDifferent(row: ConformanceRow): boolean {
  return classifyAgreement(row) === 'differs';
}

function countRows(rows: readonly ConformanceRow[], agreement: RowAgreement): number {
  return rows.filter((row) => classifyAgreement(row) === agreement).length;
}

/** The manual has only the most frequent reasons. */
const REASONS_IN_MANUAL = 5;

/** Text of the page in Markdown, beginning with `introduction`. */
export function formatPage(
  judged: readonly JudgedExperiment[],
  introduction: string,
  resultsFile: string,
): string {
  const rows = judged.flatMap((one) => ('rows' in one ? one.rows : []));
  const reasons = groupByReason(rows);
  const parts = [
    introduction.trimEnd(),
    '',
    '## Totals',
    '',
    describeCoverage(judged),
    '',
    ...formatTotals(rows),
    '',
    '## Known differences',
    '',
    'These are the most frequent:',
    '',
    ...formatReasonTable(new Map([...reasons].slice(0, REASONS_IN_MANUAL))),
    '',
    '## Experiments',
    '',
    `In the repository, \`${resultsFile}\` has all ${reasons.size} reasons, and the result of each experiment.`,
  ];
  return `${parts.join('\n')}\n`;
}

/** The table of all experiments in Markdown, which is too long for the manual. */
export function formatResults(judged: readonly JudgedExperiment[]): string {
  const reasons = groupByReason(judged.flatMap((one) => ('rows' in one ? one.rows : [])));
  const parts = [
    '# Results by experiment',
    '',
    'The last column refers to the numbered differences below.',
    '',
    ...formatExperimentRows(judged, [...reasons.keys()]),
    '',
    '## Known differences',
    '',
    ...formatReasonTable(reasons),
  ];
  return `${parts.join('\n')}\n`;
}

function describeCoverage(judged: readonly JudgedExperiment[]): string {
  const count = (some: readonly JudgedExperiment[]): number =>
    new Set(some.map(({ recording }) => recording.name)).size;
  const differing = judged.filter((one) => 'rows' in one && one.rows.some(isDifferent));
  return `Of ${count(judged)} experiments, ${count(differing)} differ in at least one comparison. The table counts comparisons:`;
}

function formatTotals(rows: readonly ConformanceRow[]): string[] {
  const line = (name: string, ofKind: readonly ConformanceRow[]): string => {
    const cells = (['agrees', 'allowed', 'differs'] as const).map((agreement) => {
      const count = countRows(ofKind, agreement);
      return `${formatNumber(count)} (${((100 * count) / ofKind.length).toFixed(1)}%)`;
    });
    return `| ${name} | ${cells.join(' | ')} |`;
  };
  return [
    '| Kind | Agree | Allowed | Differ |',
    '|---|---|---|---|',
    ...kinds.map((kind) =>
      line(
        `${KIND_NAMES[kind]}s`,
        rows.filter((row) => row.kind === kind),
      ),
    ),
    line('all', rows),
  ];
}

/** Rows that differ, grouped by reason. The most frequent reason comes first. */
function groupByReason(rows: readonly ConformanceRow[]): ReadonlyMap<string, readonly ConformanceRow[]> {
  const found = new Map<string, ConformanceRow[]>();
  for (const row of rows.filter(isDifferent)) {
    const reason = row.reason === '' ? notExplained : row.reason;
    found.set(reason, [...(found.get(reason) ?? []), row]);
  }
  return new Map([...found].toSorted(([, a], [, b]) => b.length - a.length));
}

function formatReasonTable(reasons: ReadonlyMap<string, readonly ConformanceRow[]>): string[] {
  const lines = [...reasons].map(
    ([reason, rows], index) => `| ${index + 1} | ${escapeCell(reason)} | ${formatCountsByKind(rows)} |`,
  );
  return ['| No. | Reason | Comparisons |', '|---|---|---|', ...lines];
}

/** The number of rows of each kind, such as `2 figures, 1 fact`. */
function formatCountsByKind(rows: readonly ConformanceRow[]): string {
  const counts = kinds.flatMap((kind) => {
    const count = rows.filter((row) => row.kind === kind).length;
    return count === 0 ? [] : [formatCounted(count, KIND_NAMES[kind])];
  });
  return counts.join(', ');
}

/** One table row for each experiment. An experiment with two recordings is judged by both. */
function formatExperimentRows(judged: readonly JudgedExperiment[], reasons: readonly string[]): string[] {
  const names = new Set(judged.map(({ recording }) => recording.name));
  const lines = [...names].map((name) => {
    const recordings = judged.filter(({ recording }) => recording.name === name);
    const { description } = recordings[0]!.recording;
    const repeats = recordings.reduce((sum, { recording }) => sum + recording.repeats, 0);
    const head = `| ${name} | ${escapeCell(description)} | ${repeats} |`;
    const notRun = recordings.find((one) => 'unmodelled' in one);
    if (notRun !== undefined) return `${head} | | | not run: ${notRun.unmodelled} |`;
    const rows = recordings.flatMap((one) => ('rows' in one ? one.rows : []));
    const why = [...groupByReason(rows).keys()].map((reason) => reasons.indexOf(reason) + 1);
    const counts = (['agrees', 'allowed', 'differs'] as const).map((agreement) => countRows(rows, agreement));
    return `${head} ${counts.join(' | ')} | ${why.toSorted((a, b) => a - b).join(', ')} |`;
  });
  return [
    '| Experiment | Description | Real runs | Agree | Allowed | Differ | Reasons |',
    '|---|---|---|---|---|---|---|',
    ...lines,
  ];
}

function escapeCell(text: string): string {
  return text.replaceAll('|', '\\|');
}
