/** The page of a test run: every scenario with its seeds, failures first. */
import type { Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import {
  capitalise,
  formatCounted,
  formatInSeconds,
  formatNumber,
  formatSeconds,
  formatMoment,
} from '../../text/phrases.ts';
import { extractFirstSentence } from '../../output/words/prose.ts';
import {
  type Blocks,
  bullets,
  column,
  command,
  countRest,
  details,
  field,
  figure,
  firstScreen,
  flatten,
  group,
  literal,
  only,
  paragraph,
  section,
  strong,
  tint,
  prose,
} from '../../output/document/blocks.ts';
import type { Document, Inline, TableColumn, TableRow, TextSpan } from '../../output/document/document.ts';
import { formatFaultId } from '../survival/index.ts';
import { describeVerdict } from './baseline-verdict.ts';
import { describeFix, describeFixOfRisks, describeProblem, listDeviations } from './document.ts';
import type { CaseReport, FileReport, RunMetrics, TestReport } from './report.ts';
import { ACCEPTED_MARK, tabulateChecks } from './suite-checks.ts';
import { describeSurvival } from './survival-report.ts';
import { readScorecard } from './stored-scorecard.ts';
import {
  formatBaselineCounts,
  formatCaseRemark,
  formatCaseTitle,
  formatCounts,
  formatFinding,
  formatProblem,
  isGood,
  isInvalid,
  statuses,
  summariseCase,
  sumReport,
  hasOnlyGaps,
} from './wording.ts';
import { describeAssumed } from '../../output/document/assumed.ts';
import { collectAssumed } from '../../output/words/assumed.ts';
import {
  describeMoves,
  describeOpening,
  findLeadingFinding,
  listFurtherFindings,
} from './failure-opening.ts';
import { formatGridMove } from './grid-moves.ts';
import { describeObsolete, nameObsolete } from './obsolete-entries.ts';
import { formatScorecardCell, listShownColumns, nameColumn } from '../../output/scorecard/scorecard-table.ts';
import { listDamageColumns } from '../../output/checks/describe-pass.ts';
import { describeStage } from '../../output/words/fault-aim.ts';

export interface SuiteCase {
  readonly file: string;
  readonly report: CaseReport;
  /** The scenario has `other_damage: any`. */
  readonly allowsOtherDamage: boolean;
  /** The command for the run that shows the case best; empty if no run ended. */
  readonly rerun: string;
  /** The index of that run's report among those that the page carries; null if it carries none. */
  readonly page: number | null;
  /** The page can open the cells of its grid. */
  readonly opensCells: boolean;
  /** The page can simulate the run that shows the case best. */
  readonly opensRun: boolean;
}

/** Of more runs, those that did not pass come first, and the rest are counted. */
const RUNS_MAX = 100;

/** More would bury the list of scenarios. */
const LEADING_GRIDS_MAX = 3;

/** `cases` are in the order of the page. */
export function describeSuite(suite: TestReport, cases: readonly SuiteCase[]): Document {
  const { runs } = sumReport(suite);
  const hasOwnGuesses = new Set(cases.map(({ report }) => JSON.stringify(report.assumed))).size > 1;
  const entries = cases.map((each, nth) => ({
    ...each,
    hasOwnGuesses,
    number: nth + 1,
    id: `scenario-${nth + 1}`,
  }));
  const grids = entries.filter(({ report }) => report.survival !== undefined);
  const failed = entries.filter(({ report }) => !isGood(report));
  const leading = (failed.length > 0 ? failed : entries)
    .filter((each) => grids.includes(each))
    .slice(0, LEADING_GRIDS_MAX);
  const others = entries.filter((each) => !leading.includes(each));
  const shard = suite.shard === null ? '' : `, shard ${suite.shard.index} of ${suite.shard.of}`;
  return {
    title: 'watership test',
    subtitle: `simulated: ${formatCounted(cases.length, 'scenario')}, ${formatCounted(runs.total, 'run')}${shard}`,
    blocks: flatten(
      firstScreen(describeOutcome(suite), describeAssumed(collectAssumed(cases.map(({ report }) => report)))),
      section(
        { id: 'scenarios' },
        leading.map((each) => (isGood(each.report) ? describeSurvivor(each) : describeFailure(each))),
        others.length > 0 && tabulateCases(entries),
      ),
      suite.files.filter(isInvalid).map(describeInvalidFile),
      (suite.obsolete ?? []).map((each) =>
        section(
          { title: nameObsolete(each), tag: { text: 'OBSOLETE', tone: 'bad' } },
          paragraph(`${describeObsolete(each)}.`),
        ),
      ),
      others.filter(({ report }) => !isGood(report)).map(describeFailure),
      others.filter(({ report }) => isGood(report)).map(describePass),
      section('Notes', bullets(suite.notes)),
    ),
    footer: `Watership ${suite.version}. Nothing on this page was measured on a real cluster.`,
  };
}

function describeOutcome(suite: TestReport): Blocks {
  const { cases, casesTotal, invalidFiles, baseline } = sumReport(suite);
  const bad = casesTotal - cases.passed - cases.skipped;
  const formatShare = (count: number): string =>
    `${formatNumber(count)} of ${formatCounted(casesTotal, 'scenario')}`;
  const gone = (suite.obsolete ?? []).length;
  const invalid =
    (invalidFiles === 0 ? '' : ` ${formatCounted(invalidFiles, 'file')} cannot run.`) +
    (gone === 0
      ? ''
      : ` ${formatCounted(gone, 'scenario of the baseline is', 'scenarios of the baseline are')} gone.`);
  const ofBaseline = formatBaselineCounts(baseline);
  const hasOthers = cases.passed + cases.failed < casesTotal;
  const accepting = suite.files.flatMap((file) => file.cases).filter(hasAcceptedDamage).length;
  const further = [
    ...(accepting === 0
      ? []
      : [`${formatCounted(accepting, 'scenario')} passed with accepted damage (${ACCEPTED_MARK.text}).`]),
    ...(hasOthers ? [`${formatCounts(cases)}.`] : []),
    ...(ofBaseline === '' ? [] : [`Against the baseline: ${ofBaseline}.`]),
  ].join(' ');
  const text = (bad > 0 ? `${formatShare(bad)} failed.` : `${formatShare(cases.passed)} passed.`) + invalid;
  const below = only('page', paragraph(further));
  if (bad + invalidFiles + gone > 0) return [{ kind: 'verdict', label: 'FAILED', tone: 'bad', text }, below];
  const label = cases.passed === 0 ? 'SKIPPED' : 'PASSED';
  return [{ kind: 'verdict', label, tone: hasOthers ? 'unsure' : 'good', text }, below];
}

type SuiteEntry = SuiteCase & {
  readonly number: number;
  readonly id: string;
  /** The guesses differ between the cases, so the first screen does not say which are this one's. */
  readonly hasOwnGuesses: boolean;
};

interface SuiteRun {
  readonly name: string;
  readonly verdict: RunMetrics['verdict'];
  readonly scorecard: Scorecard;
  /** The columns in which the run has to have damage. */
  readonly required: readonly ScorecardColumn[];
}

function listRuns(report: CaseReport): readonly SuiteRun[] {
  const { runs, varied_runs: varied = [], aimed_runs: aimed = [], survival, required } = report;
  const ofInstants = aimed.map((run) => ({
    ...run,
    name: `fault at ${formatMoment(run.at)} ${describeStage(run)}`,
  }));
  const ofSeeds = [...runs.map((run) => ({ ...run, fault: null })), ...varied].map((run) => {
    const { seed, fault } = run;
    return {
      ...run,
      name: `seed ${seed}${fault === null ? '' : `, ${fault.name} of ${formatSeconds(fault.seconds)}`}`,
    };
  });
  const ofCells = (survival?.cells ?? []).map((cell) => ({
    ...cell,
    name: formatFaultId({ kind: cell.fault, node: cell.node }),
  }));
  return [...ofSeeds, ...ofInstants, ...ofCells].map(({ name, verdict, scorecard }) => ({
    name,
    verdict,
    scorecard: readScorecard({ scorecard }),
    required: required ?? [],
  }));
}

function tabulateCases(entries: readonly SuiteEntry[]): Blocks {
  const columns = listShownColumns(
    entries.flatMap(({ report }) => listRuns(report).map((run) => run.scorecard)),
  );
  const rows = entries.map(({ file, report, id }, nth): TableRow => {
    const runs = listRuns(report);
    return {
      mark: markCase(report),
      // The cells of a file share its description.
      ...(entries[nth + 1]?.file !== file && {
        remark: markCode(extractFirstSentence(report.description ?? '')),
      }),
      cells: [
        [{ text: formatCaseTitle(report), link: id }],
        countVerdicts(report, runs),
        ...listCells(runs, columns),
      ],
    };
  });
  return {
    kind: 'table',
    columns: [
      column('prose', 'Scenario, worst of its runs'),
      column('text', 'runs'),
      ...listHeadings(
        entries.flatMap(({ report }) => listRuns(report)),
        columns,
      ),
    ],
    rows,
  };
}

/** Sets what stands between backticks in code type. */
function markCode(text = ''): Inline {
  return text === ''
    ? ''
    : text.split(/`([^`]*)`/).map((part, nth) => (nth % 2 === 0 ? part : literal(part)));
}

/** Damage in runs that have passed is either required or accepted. */
function listAllowedColumns(runs: readonly SuiteRun[]): readonly ScorecardColumn[] {
  const hasPassed = runs.every(({ verdict }) => verdict === 'passed');
  return hasPassed ? listDamageColumns(runs.map(({ scorecard }) => scorecard)) : [];
}

function isRequired(runs: readonly SuiteRun[], damage: ScorecardColumn): boolean {
  return runs.every(({ required }) => required.includes(damage));
}

function isAccepted(runs: readonly SuiteRun[]): boolean {
  return listAllowedColumns(runs).some((each) => !isRequired(runs, each));
}

function hasAcceptedDamage(report: CaseReport): boolean {
  return report.status === 'passed' && isAccepted(listRuns(report));
}

function markRun(run: SuiteRun): TextSpan {
  if (isAccepted([run])) return ACCEPTED_MARK;
  return tint(run.verdict === 'passed' ? 'good' : 'bad', statuses[run.verdict].mark);
}

function markCase(report: CaseReport): TextSpan {
  if (hasAcceptedDamage(report)) return ACCEPTED_MARK;
  const { status } = report;
  const tone = isGood(report) ? 'muted' : 'bad';
  return tint(status === 'passed' ? 'good' : tone, statuses[status].mark);
}

function countVerdicts(report: CaseReport, runs: readonly SuiteRun[]): Inline {
  const failed = runs.filter(({ verdict }) => verdict === 'failed').length;
  const passed = runs.filter(({ verdict }) => verdict === 'passed').length;
  if (failed > 0) return [tint('bad', `${formatNumber(failed)} of ${formatNumber(runs.length)} failed`)];
  if (runs.length === 0) return statuses[report.status].words;

  const ofBaseline = describeVerdict(report)?.verdict;
  if (ofBaseline !== undefined) return [tint(ofBaseline === 'worse' ? 'bad' : 'unsure', ofBaseline)];
  return `${formatNumber(passed)}${passed < runs.length ? ` of ${formatNumber(runs.length)}` : ''} passed`;
}

function listHeadings(
  runs: readonly SuiteRun[],
  columns: readonly ScorecardColumn[],
): readonly TableColumn[] {
  const scorecards = runs.map(({ scorecard }) => scorecard);
  return columns.map((each) => column('number', nameColumn(each, scorecards)));
}

function listCells(runs: readonly SuiteRun[], columns: readonly ScorecardColumn[]): readonly Inline[] {
  const scorecards = runs.map(({ scorecard }) => scorecard);
  const allowed = listAllowedColumns(runs);
  return columns.map((each) => {
    const { text, mark, value } = formatScorecardCell(scorecards, each, formatInSeconds);
    if (allowed.includes(each))
      return [text, ' ', isRequired(runs, each) ? tint('muted', 'expected') : tint('unsure', 'accepted')];
    return mark === 'lost' ? [{ ...strong(text), tone: 'lost' }] : [value === 0 ? tint('muted', text) : text];
  });
}

/** What a case failed on: an expectation that did not hold, or else its baseline. */
function describeLead(report: CaseReport): string {
  const first = findLeadingFinding(report);
  if (first === undefined)
    return describeVerdict(report)?.textBesideGrid || capitalise(formatCaseRemark(report));
  return capitalise(formatFinding(first, report));
}

function describeInvalidFile({ file, problems }: FileReport): Blocks {
  return section(
    { title: file, tag: { text: 'CANNOT RUN', tone: 'bad' } },
    bullets(
      problems.map((each) => [
        literal(`${each.file}:${each.line}:${each.column}`),
        ` ${formatProblem(each)}`,
      ]),
    ),
  );
}

function describeFailure(entry: SuiteEntry): Blocks {
  const { file, report, id } = entry;
  const first = findLeadingFinding(report);
  const others = listFurtherFindings(report).filter((each) => each !== first);
  const verdict = describeVerdict(report);
  const ofBaseline = first === undefined ? verdict : null;
  const tone = ofBaseline === null || ofBaseline.verdict === 'worse' ? 'bad' : 'unsure';
  return section(
    { id, title: describeLead(report), tag: { text: ofBaseline?.label ?? statuses.failed.mark, tone } },
    paragraph([
      strong(formatCaseTitle(report)),
      ' ',
      literal(first === undefined ? file : `${file}:${first.line}`),
    ]),
    prose(markCode(report.description)),
    describeOpening(report),
    describeMoves(report),
    describeCells(entry),
    describeWorstRun(entry),

    field('Also failed', '', bullets(others.map((each) => formatFinding(each, report)))),
    ofBaseline === null
      ? field('Baseline', verdict?.textBesideGrid ? `${verdict.label}: ${verdict.textBesideGrid}` : '')
      : field('Why', '', ofBaseline.why.map(paragraph)),
    describeChecks(entry),
    linkTimeline(entry),
    describeRuns(entry),
    details(
      { title: 'Accept', summary: 'the expectation that would tolerate this failure' },
      field('Warning', report.story?.accept_warning ?? ''),
      command('Accept', report.accept ?? ''),
    ),

    details(
      { title: 'Metrics that differ from the baseline' },
      bullets([...listDeviations(report), ...(report.comparison?.grid ?? []).map(formatGridMove)]),
    ),
  );
}

function describeWorstRun({ report, id }: SuiteEntry): Blocks {
  const summary = report.story;
  if (summary === null) return describeFixOfRisks(report);
  const fix = describeFix(summary);
  if (summary.fault === undefined)
    return [!hasOnlyGaps(report) && describeProblem(summary, { asFields: true }), fix];
  // The page hides this section while it shows the run of a cell, which has its own `Why`.
  return [
    section({ id: `why-${id}` }, field('Why', summary.answer.why)),
    describeProblem(summary, { asFields: true, omitsHeadline: true, omitsWhy: true }),
    fix,
  ];
}

function describeCells({ report, number, opensCells }: SuiteEntry): Blocks {
  if (!opensCells) return describeSurvival(report);
  const key =
    '✓ passed, ✗ failed. Select a cell for its run. Consumers are frozen briefly before each fault, so that it meets a backlog.';
  return group(
    describeSurvival(report, (cell) => `scenario=${number}&fault=${encodeURIComponent(formatFaultId(cell))}`),
    paragraph([tint('muted', key)]),
  );
}

function describeSurvivor(entry: SuiteEntry): Blocks {
  const { file, report, id } = entry;
  const mark = markCase(report);
  return section(
    { id, title: capitalise(summariseCase(report)), tag: { text: mark.text, tone: mark.tone! } },
    paragraph([strong(formatCaseTitle(report)), ' ', literal(file)]),
    prose(markCode(report.description)),
    describeCells(entry),
    describeChecks(entry),
    describeRuns(entry),
  );
}

function describePass(entry: SuiteEntry): Blocks {
  const { file, report, id } = entry;
  // The section is closed, so it must show that the pass has a caveat.
  const notes = report.notes.length === 0 ? '' : formatCounted(report.notes.length, 'note');
  const outcome = [statuses[report.status].words, report.status === 'passed' && summariseCase(report)];
  const summary = [...outcome, file, notes].filter(Boolean);
  return details(
    { id, title: formatCaseTitle(report), summary: summary.join('; ') },
    prose(markCode(report.description)),
    describeChecks(entry),
    linkTimeline(entry),
    describeCells(entry),
    describeRuns(entry),
  );
}

function describeChecks({ report, allowsOtherDamage }: SuiteEntry): Blocks {
  return [
    tabulateChecks(report),
    allowsOtherDamage &&
      field('Not checked', ['Any other damage, because of ', literal('other_damage: any'), '.']),
  ];
}

function linkTimeline({ report, number, opensRun }: SuiteEntry): Blocks {
  const view = { query: `scenario=${number}`, name: formatCaseTitle(report) };
  return opensRun && group(paragraph([{ text: 'Show the timeline', view }]));
}

function describeRuns({ report, rerun, page, id, hasOwnGuesses, opensRun }: SuiteEntry): Blocks {
  // The grid has the other runs.
  const all = listRuns({ ...report, survival: undefined });
  const columns = listShownColumns(all.map(({ scorecard }) => scorecard));
  const rows = all
    .toSorted((a, b) => Number(a.verdict === 'passed') - Number(b.verdict === 'passed'))
    .slice(0, RUNS_MAX)
    .map((run): TableRow => ({
      mark: markRun(run),
      cells: [run.name, ...listCells([run], columns)],
    }));
  const table: Blocks = [
    { kind: 'table', columns: [column('prose', 'Run'), ...listHeadings(all, columns)], rows },
    countRest(all.length - RUNS_MAX),
  ];
  return [
    hasOwnGuesses && describeAssumed(report),
    report.notes.map((note) => field('Note', note)),
    page !== null && figure(`run ${page}`),
    // An opened run has its command too.
    rerun !== '' &&
      section(
        opensRun || report.survival?.cells.some(({ replay }) => replay === rerun)
          ? { id: `rerun-${id}` }
          : {},
        command('Rerun', page === null ? `${rerun} --report run.html` : rerun),
      ),
    report.survival === undefined && isGood(report)
      ? table
      : (report.survival === undefined || all.length > 1) &&
        details({ title: formatCounted(all.length, 'run') }, table),
  ];
}
