/**
 * The summary of a CI job: the sums, a table of the cases with the failures first, and the summaries of the first
 * failures.
 */
import { formatMermaidTimeline } from '../../../reports/sections/mermaid-timeline.ts';
import { formatCounted } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import {
  type Blocks,
  code,
  column,
  command,
  countRest,
  field,
  flatten,
  paragraph,
  section,
  table,
} from '../../output/document/blocks.ts';
import type { Document } from '../../output/document/document.ts';
import { describeAcceptance, describeFix, describeProblem } from './document.ts';
import type { CaseReport, RunSummary, TestReport } from './report.ts';
import { describeSurvival } from './survival-report.ts';
import {
  formatBaselineCounts,
  formatCaseRemark,
  formatCaseTitle,
  formatCounts,
  formatFinding,
  rateCase,
  isGood,
  isInvalid,
  formatProblem,
  listReplays,
  listShownFindings,
  statuses,
  sumReport,
  hasOnlyGaps,
  summariseCase,
} from './wording.ts';
import { listAssumedLines } from '../../output/words/assumed.ts';
import { formatOpeningLines } from './failure-opening.ts';
import { describeObsolete, nameObsolete } from './obsolete-entries.ts';

/** GitHub accepts 1 MiB for each step, and escaping can make a text five times as long. */
const TABLE_CHARACTERS_MAX = 150_000;
const CELL_CHARACTERS_MAX = 800;
const ROWS_MAX = 200;
const SUMMARIES_MAX = 5;
const LABEL_CHARACTERS_MAX = 160;

/** A sign is red if messages were lost, and green only if every case was clean. */
const SIGNS = {
  passed: { bad: '❌', unsure: '☑️', good: '✅' },
  failed: { bad: '❌', unsure: '⚠️', good: '✅' },
} as const;

export function describeJob(report: TestReport, details = false): Document {
  const { cases, casesTotal, invalidFiles, runs, baseline } = sumReport(report);
  const shard = report.shard === null ? '' : `, shard ${report.shard.index} of ${report.shard.of}`;
  const scenarios = casesTotal === 0 ? 'No scenarios' : `Scenarios: ${formatCounts(cases)}`;
  const told = report.files.flatMap((file) => file.cases).filter(({ story: summary }) => summary !== null);
  return {
    title: `${chooseSign(report)} Watership${shard}`,
    blocks: flatten(
      invalidFiles > 0 && paragraph(`${formatCounted(invalidFiles, 'file')} cannot run.`),
      paragraph(`${scenarios}; runs: ${runs.passed} of ${runs.total} passed.`),
      field('Baseline', formatBaselineCounts(baseline)),
      tabulateCases(report, details),
      report.notes.map((note) => field('Note', note)),
      told.slice(0, SUMMARIES_MAX).map((own) => describeCaseSummary(own, own.story!)),
    ),
  };
}

function chooseSign({ files, obsolete = [] }: TestReport): string {
  const cases = files.flatMap((file) => file.cases);
  const ratings = cases.map(rateCase);
  const signs = SIGNS[cases.every(isGood) ? 'passed' : 'failed'];
  if (obsolete.length > 0 || files.some(isInvalid) || ratings.includes('bad')) return signs.bad;
  return ratings.includes('unsure') ? signs.unsure : signs.good;
}

function tabulateCases({ files, obsolete = [] }: TestReport, details: boolean): Blocks {
  const rows = files.flatMap((file) =>
    isInvalid(file)
      ? file.problems.map((each) => [`${each.file}:${each.line}`, '', '🚫 cannot run', formatProblem(each)])
      : file.cases.flatMap((each) => listRows(file.file, each, details)),
  );
  for (const each of obsolete)
    rows.push([each.baseline, nameObsolete(each), '❌ obsolete', describeObsolete(each)]);
  for (const { file, cases } of files)
    for (const each of cases.filter(({ status }) => status === 'passed'))
      rows.push([`${file}:1`, formatCaseTitle(each), statuses.passed.badge, summariseCase(each)]);
  let characters = 0;
  const shown = rows
    .slice(0, ROWS_MAX)
    .map((row) => row.map((cell) => toExcerpt(cell, CELL_CHARACTERS_MAX)))
    .filter((row) => (characters += row.join('').length) <= TABLE_CHARACTERS_MAX);
  const columns = ['Location', 'Scenario', 'Status', 'Details'].map((heading) => column('text', heading));
  return [table(columns, shown), countRest(rows.length - shown.length)];
}

function listRows(file: string, report: CaseReport, details: boolean): readonly (readonly string[])[] {
  const { status, notes } = report;
  const findings = listShownFindings(report, details);
  const title = formatCaseTitle(report);
  const remarks = [...listAssumedLines(report), ...notes].map((note) => [
    `${file}:1`,
    title,
    'ℹ️ note',
    note,
  ]);

  if (isGood(report)) return remarks;
  const sign = status === 'failed' ? `${SIGNS.failed[rateCase(report) ?? 'good']} ` : '';
  const row = (line: number, text: string) => [`${file}:${line}`, title, sign + statuses[status].badge, text];
  return [
    ...formatOpeningLines(report).map((text) => row(1, text)),
    ...(findings.length === 0 ? [row(1, formatCaseRemark(report))] : []),
    ...findings.map((each) => row(each.line, formatFinding(each, report))),
    ...remarks,
  ];
}

function describeCaseSummary(report: CaseReport, summary: RunSummary): Blocks {
  const events = summary.lines.map(({ time, sentence }) => ({
    timeUs: time * 1_000_000,
    sentence: toExcerpt(sentence, LABEL_CHARACTERS_MAX),
  }));
  return section(
    `${formatCaseTitle(report)}, seed ${summary.seed}`,
    !hasOnlyGaps(report) && describeProblem(summary),
    describeAcceptance(report),
    describeFix(summary),
    describeSurvival(report),
    events.length > 0 && code(formatMermaidTimeline(events), 'mermaid'),
    command('Rerun', listReplays(report)[0] ?? ''),
  );
}
