/** Names and sentences that all reporters share, so that each thing has the same name everywhere. */
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { describePass } from '../../output/checks/describe-pass.ts';
import { describeLoss, describeWorst } from '../../output/words/outcome-words.ts';
import type { Rating } from '../../analysis/result/result.ts';
import { formatCounted, formatSeconds } from '../../text/phrases.ts';
import { toPrintable } from '../../text/printable.ts';
import { formatCell } from '../../runner/plan.ts';
import { describeRiskFixes, formatSurvived } from '../survival/index.ts';
import { readScorecard } from './stored-scorecard.ts';
import { readCellState } from './survival-report.ts';
import { describeVerdict } from './baseline-verdict.ts';
import {
  type CaseReport,
  type FileReport,
  type TestFinding,
  type CaseStatus,
  type RunSummary,
  type TestReport,
  type VariedRunReport,
  type ReportedAnswer,
  isOfBaseline,
  listAddedRuns,
} from './report.ts';
import { formatHitNames } from '../../output/words/hit-lines.ts';
import { isKnownGap } from '../../scenario/results.ts';
import { isLoss, isStranded, type ProblemSummary } from '../../analysis/result/problem-summary.ts';
import { isBadEnding } from '../../analysis/result/problems.ts';

export function formatCaseTitle(report: CaseReport): string {
  const cell = formatCellName(report);
  return toPrintable(report.scenario) + (cell === '' ? '' : ` ${cell}`);
}

/** Returns the cell of the matrix in brackets; empty without a matrix. */
export function formatCellName({ matrix }: CaseReport): string {
  const cell = formatCell(matrix);
  return cell === '' ? '' : `[${cell}]`;
}

/** Returns the message of a finding. If the case has several seeds, the text names those that show the finding. */
export function formatFinding({ message, seed, seeds }: TestFinding, { seeds: of }: CaseReport): string {
  const text = toPrintable(message);
  if (of.count === 1 || seed === null) return text;
  return seeds === 1
    ? `${text} (1 of ${of.count} seeds: seed ${seed})`
    : `${text} (${seeds} of ${of.count} seeds, first in seed ${seed})`;
}

/**
 * The findings for reporters that have no blocks. The verdict on the baseline stands for the metrics that moved, which
 * follow only with `details`.
 */
export function listShownFindings(report: CaseReport, details: boolean): readonly TestFinding[] {
  const verdict = describeVerdict(report);
  const metrics = report.findings.filter(({ kind }) => kind === 'moved');
  if (verdict === null || metrics.length === 0) return report.findings;
  const why = report.story === null && verdict.why.length > 0 ? ` Why: ${verdict.why.join(' ')}` : '';
  const replay = report.comparison?.replay ?? metrics[0]!.replay;
  return [
    ...report.findings.filter(({ kind }) => kind !== 'moved'),
    { ...metrics[0]!, message: `${verdict.label}: ${verdict.text}${why}`, seed: null, replay },
    ...(details ? metrics : []),
  ];
}

/** The commands for the failures of a case, beginning with the run that its summary explains. */
export function listReplays({ story: summary, findings }: CaseReport): readonly string[] {
  return [
    ...new Set([summary?.replay, ...findings.map(({ replay }) => replay)].flatMap((each) => each ?? [])),
  ];
}

export function showFindings(file: FileReport, details: boolean): FileReport {
  return {
    ...file,
    cases: file.cases.map((each) => ({ ...each, findings: listShownFindings(each, details) })),
  };
}

/** No table shows here what a mitigation leaves. */
export function formatReportedAdvice({ do_this: advice, advice_kind: kind }: ReportedAnswer): string {
  return kind === 'mitigation' ? `${advice} The change is only a mitigation.` : advice;
}

/** The fixes for the risks that fail `survives`. If a run has failed too, its advice has them instead. */
export function listRiskFixes({ survival, coverage }: CaseReport): readonly string[] {
  if (survival === undefined || coverage === undefined) return [];
  const failing = new Set(coverage.gaps.flatMap(({ subject, allowed }) => (allowed ? [] : subject)));
  return describeRiskFixes(
    (coverage.risks ?? []).filter(({ subjects = [] }) => subjects.some((each) => failing.has(each))),
  );
}

/** True if the runs failed only because they prove too little. What became of their messages is then irrelevant. */
export function hasOnlyGaps({ findings }: CaseReport): boolean {
  return findings.length > 0 && findings.every(({ gap }) => gap !== undefined);
}

/** For reporters that have no blocks: what happened, why, the line that would accept it, and the fix. */
export function formatExplanationLines(report: CaseReport): readonly string[] {
  const summary = hasOnlyGaps(report) ? null : report.story;
  const parts = Object.entries({
    ...(summary && {
      [summary.answer.headline.label]: summary.answer.headline.sentence,
      Hit: formatHitNames(summary.hit_services),
      Why: summary.answer.why,
    }),
    Accept: report.accept ?? '',
    Warning: report.story?.accept_warning ?? '',
    'Do this':
      report.story === null ? listRiskFixes(report).join(' ') : formatReportedAdvice(report.story.answer),
  }).filter(([, text]) => text !== '');
  return [...parts.map(([name, text]) => `${name}: ${text}`), ...(summary ? listRemarks(summary) : [])];
}

/** Returns remarks on parts of the file, without the one that the answer gives as the reason. */
export function listRemarks({ remarks = [], why_remark: inWhy }: RunSummary): readonly string[] {
  return remarks.filter((_, nth) => nth !== inWhy);
}

function countSeedsNotPassed({ runs, seeds, status }: CaseReport): number {
  return status === 'skipped' ? 0 : seeds.count - runs.filter(({ verdict }) => verdict === 'passed').length;
}

function listWorstProblems({ runs }: CaseReport): readonly ProblemSummary[] {
  return runs.map(({ problem }) => problem);
}

/** True for a loss, and for an outage that outlasts the run. Expectations that hold must not hide either. */
function isLasting(problem: ProblemSummary): boolean {
  const { kind } = problem;
  return (
    isLoss(problem) || isStranded(problem) || (kind !== 'none' && kind !== 'node_down' && isBadEnding(kind))
  );
}

/** The colour of a row: `good` if nothing was lost and all expectations held, `bad` if neither is so. */
function rateRow(isLossy: boolean, hasHeld: boolean): Rating {
  if (isLossy) return hasHeld ? 'unsure' : 'bad';
  return hasHeld ? 'good' : 'unsure';
}

/** Returns the rating of a case, by lasting damage and expectations; null if it was skipped. */
export function rateCase(report: CaseReport): Rating | null {
  const { status } = report;
  if (status === 'skipped') return null;
  if (status === 'refused' || status === 'defect') return 'bad';
  const problems = listWorstProblems(report);
  const hasCellLoss = report.survival?.cells.some(({ scorecard }) => scorecard?.messages.lost !== undefined);
  const isClean = status === 'passed' && !problems.some(isLasting);
  return problems.some(isLoss) || hasCellLoss ? rateRow(true, status === 'passed') : rateRow(false, isClean);
}

/** Returns what follows the name of a case: how many seeds failed, that nothing is expected, and lasting damage. */
export function formatCaseRemark(report: CaseReport): string {
  const damage = describeWorst(listWorstProblems(report), isLasting);
  return [remarkOnSeeds(report), damage].filter((part) => part !== '').join(', ');
}

/** The remark, and for a pass what it allowed: `survives 14 faults, as in the baseline; longest outage 12 s`. */
export function summariseCase(report: CaseReport): string {
  if (report.status !== 'passed') return formatCaseRemark(report);
  // A report of an early release has no scorecards, and only its headlines tell of damage.
  const remark = listScorecards(report).length === 0 ? formatCaseRemark(report) : remarkOnSeeds(report);
  const ofBaseline = report.matches_baseline && 'as in the baseline';
  return [[remark, ofBaseline].filter(Boolean).join(', '), ...listAllowedParts(report)]
    .filter(Boolean)
    .join('; ');
}

/** Those of the seeds, the variations and the cells of `survives`. */
function listScorecards(report: CaseReport): readonly Scorecard[] {
  const { runs, survival } = report;
  return [...runs, ...listAddedRuns(report), ...(survival?.cells ?? [])]
    .filter((each) => each.scorecard)
    .map(readScorecard);
}

function listAllowedParts(report: CaseReport): readonly string[] {
  const { survival: { cells = [] } = {} } = report;
  const hazards = [
    ...listAddedRuns(report).flatMap((run) => run.accepted ?? []),
    ...cells.flatMap((cell) => cell.accepted?.hazards ?? []),
  ];
  const { required, unmodelled: ignored } = report;
  return describePass({ scorecards: listScorecards(report), required, hazards, ignored });
}

/** For formats whose line only names the case: what a pass allowed, or what a failure lost. Empty if nothing. */
export function formatCaseComment(report: CaseReport): string {
  return report.status === 'passed' ? summariseCase(report) : describeLoss(listWorstProblems(report));
}

const BASELINE_REMARKS = {
  worse: 'worse than the baseline',
  better: 'better than the baseline',
  changed: 'differs from the baseline',
};

const badSeedVerbs: Partial<Record<CaseReport['status'], string>> = {
  unknown: 'hit a limit',
  refused: 'could not run',
};

function remarkOnSeeds(report: CaseReport): string {
  const { status, seeds, expects } = report;
  if (status === 'skipped') return 'skipped';
  const bad = countSeedsNotPassed(report);
  const isOpen = status === 'unknown' && report.findings.some(({ gap }) => isKnownGap(gap));
  if (isOpen) return 'inconclusive: it depends on a limit of the model';
  const verb = badSeedVerbs[status] ?? 'failed';
  const { varied_runs: varied = [], aimed_runs: aimed = [] } = report;
  const missed = aimed.filter(({ verdict }) => verdict === 'failed').length;
  if (bad === 0 && missed > 0)
    return `passes as written, but fails at ${missed} of ${formatCounted(aimed.length, 'other instant')}`;
  const failed = varied.filter(({ verdict }) => verdict === 'failed').length;
  if (bad === 0 && failed > 0)
    return `passes as written, but ${failed} of ${formatCounted(varied.length, 'variation')} failed`;
  const cells = report.survival?.cells ?? [];
  const survived = formatSurvived(cells.map(readCellState));
  if (cells.some(({ verdict }) => verdict !== 'passed') && (bad === 0 || seeds.count === 1))
    return bad === 0 ? `passes as written, but ${survived}` : `fails as written, and ${survived}`;
  const hasOwnFindings = !report.findings.every(isOfBaseline);
  if (bad === 0 && cells.length > 0 && report.coverage?.gaps.some(({ allowed }) => !allowed))
    return 'has a risk or a gap that no run shows';
  if (bad === 0 && report.findings.some(({ kind }) => kind === 'uncompared'))
    return 'not compared with the baseline';
  const ofBaseline = bad === 0 && !(hasOwnFindings && cells.length > 0) ? describeVerdict(report) : null;
  if (bad === 0 && report.weakenings && ofBaseline?.verdict !== 'worse')
    return 'is checked less than in the baseline';
  if (ofBaseline !== null) return BASELINE_REMARKS[ofBaseline.verdict];
  if (bad > 0) return seeds.count === 1 ? '' : `${bad} of ${seeds.count} seeds ${verb}`;
  const cellSeeds = report.survival?.seeds_per_cell ?? seeds.count;
  // The seeds of the scenario as it is written must not be taken for those of the added faults.
  const scope = cellSeeds === seeds.count ? '' : ' as written';
  const perCell = cellSeeds === seeds.count ? '' : ` (${formatCounted(cellSeeds, 'seed')} each)`;
  const ofSeeds = `${formatCounted(seeds.count, 'seed')}${scope}`;
  const ofInstants = `${seeds.count + aimed.length} runs (${ofSeeds}, ${formatCounted(aimed.length, 'other instant')})`;
  const parts = [
    ...(aimed.length > 0 ? [ofInstants] : []),
    ...(aimed.length === 0 && seeds.count > 1 ? [ofSeeds] : []),
  ];
  if (varied.length > 0) parts.push(describeVariedRuns(varied));
  if (cells.length > 0 && status === 'passed') parts.push(survived + perCell);
  if (expects === false) parts.push('no expectations');
  return parts.join(', ');
}

/** `11 variations (partition of 7.5 s to 240 s)`. */
function describeVariedRuns(varied: readonly VariedRunReport[]): string {
  const faults = varied.flatMap(({ fault }) => fault ?? []).toSorted((a, b) => a.seconds - b.seconds);
  const lengths = [
    ...new Set([faults[0], faults.at(-1)].flatMap((each) => (each ? formatSeconds(each.seconds) : []))),
  ];
  const range = faults.length === 0 ? '' : ` (${faults[0]!.name} of ${lengths.join(' to ')})`;
  const accepted = varied.filter((run) => run.accepted !== undefined).length;
  return `${formatCounted(varied.length, 'variation')}${range}${accepted === 0 ? '' : ` of which ${accepted} accepted`}`;
}

/** Statuses of cases, worst first, with their signs for `default` and `dot`, and their words for counts and tables. */
export const statuses = {
  defect: { mark: '!', dot: '!', words: 'with an internal error', badge: '💥 internal error' },
  refused: { mark: '!', dot: '!', words: 'could not run', badge: '🚫 could not run' },
  failed: { mark: '✗', dot: 'x', words: 'failed', badge: 'failed' },
  unknown: { mark: '?', dot: '?', words: 'inconclusive', badge: '❔ inconclusive' },
  skipped: { mark: '-', dot: '-', words: 'skipped', badge: '⏭️ skipped' },
  passed: { mark: '✓', dot: '.', words: 'passed', badge: 'passed' },
} as const satisfies Record<CaseStatus, object>;

export function sumReport({ files, obsolete = [] }: TestReport) {
  const cases = { passed: 0, failed: 0, unknown: 0, refused: 0, defect: 0, skipped: 0 };
  const runs = { passed: 0, total: 0 };
  const baseline = { worse: 0, changed: 0, better: 0, weakened: 0, uncompared: 0, obsolete: obsolete.length };
  const all = files.flatMap((file) => file.cases);
  for (const report of all) {
    cases[report.status] += 1;
    if (report.status === 'skipped') continue;
    runs.total += report.seeds.count;
    runs.passed += report.seeds.count - countSeedsNotPassed(report);
    const varied = listAddedRuns(report).filter(({ verdict }) => verdict !== 'unknown');
    runs.total += varied.length;
    runs.passed += varied.filter(({ verdict }) => verdict === 'passed').length;
    for (const { passed } of report.survival?.cells ?? []) {
      runs.total += report.survival?.seeds_per_cell ?? report.seeds.count;
      runs.passed += passed;
    }
    const verdict = describeVerdict(report)?.verdict;
    if (verdict !== undefined) baseline[verdict] += 1;
    if (report.weakenings) baseline.weakened += 1;
    if (report.findings.some(({ kind }) => kind === 'uncompared')) baseline.uncompared += 1;
  }
  return { cases, casesTotal: all.length, invalidFiles: files.filter(isInvalid).length, runs, baseline };
}

export function isInvalid({ problems }: FileReport): boolean {
  return problems.length > 0;
}

/** Formats the counts that are not zero, worst first: `1 failed, 2 passed`. */
export function formatCounts(counts: Readonly<Record<CaseStatus, number>>): string {
  return (Object.keys(statuses) as CaseStatus[])
    .filter((status) => counts[status] > 0)
    .map((status) => `${counts[status]} ${statuses[status].words}`)
    .join(', ');
}

/** `1 worse, 2 better`; empty if no case differs from the baseline. */
export function formatBaselineCounts(counts: ReturnType<typeof sumReport>['baseline']): string {
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([verdict, count]) => `${count} ${verdict}`)
    .join(', ');
}

export function isGood({ status }: CaseReport): boolean {
  return status === 'passed' || status === 'skipped';
}

export function formatProblem({ message, hint }: FileReport['problems'][number]): string {
  return toPrintable(hint === undefined ? message : `${message}: ${hint}`);
}
