/** A test run for a terminal: a line for each case as it ends, then everything that failed, then the sums. */
import { toExcerpt } from '../../text/printable.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  type Blocks,
  column,
  command,
  countRest,
  field,
  group,
  item,
  only,
  paragraph,
  prose,
  section,
  table,
  tint,
  topic,
} from '../../output/document/blocks.ts';
import type { Inline, TextTone } from '../../output/document/document.ts';
import type { Problem } from '../../scenario/problem.ts';
import { describeMoved, describeVerdict, findGridMove } from './baseline-verdict.ts';
import {
  type CaseReport,
  type Durations,
  type FileReport,
  isOfBaseline,
  type RunSummary,
  type TestFinding,
  type TestReport,
} from './report.ts';
import { describeSurvival } from './survival-report.ts';
import {
  formatBaselineCounts,
  formatCellName,
  formatCounts,
  formatFinding,
  rateCase,
  isGood,
  isInvalid,
  listRemarks,
  listReplays,
  listRiskFixes,
  listShownFindings,
  statuses,
  summariseCase,
  sumReport,
  formatReportedAdvice,
  hasOnlyGaps,
} from './wording.ts';
import { listAssumedLines } from '../../output/words/assumed.ts';
import { describeSteps } from '../../output/document/steps.ts';
import { describeAssumed } from '../../output/document/assumed.ts';
import { describeMoves, describeOpening, isAmongMoves, listFurtherFindings } from './failure-opening.ts';
import { formatHitNames } from '../../output/words/hit-lines.ts';
import { nameObsolete } from './obsolete-entries.ts';
import { isKnownGap } from '../../scenario/results.ts';

/** The rest are only counted. */
const FINDINGS_MAX = 12;
const COMMANDS_MAX = 3;
const SENTENCE_CHARACTERS_MAX = 240;

const NOTE_CHARACTERS_MAX = 2_000;

export function describeInvalidFile({ file }: FileReport): Blocks {
  return paragraph([' ', tint('bad', '!'), ` ${file}  `, tint('bad', 'cannot run')]);
}

export function describeCase(file: string, report: CaseReport, durations: Durations): Blocks {
  const ms = durations.of(file, report);
  const name = [file, formatCellName(report), summariseCase(report)].filter((part) => part !== '').join('  ');
  const mark = tint(chooseCaseTone(report), statuses[report.status].mark);
  const line = [' ', mark, ` ${name}`];
  const duration = ms === null ? [] : ['  ', tint('muted', `(${formatDuration(ms)})`)];
  return [only('brief', paragraph(line)), only('full', paragraph([...line, ...duration]))];
}

/** The colour shows whether messages were lost, and is green only for a clean run. */
export function chooseCaseTone(report: CaseReport): TextTone {
  return rateCase(report) ?? 'muted';
}

/** `bugNotice` follows a case with an internal error. */
export function describeTestRun(report: TestReport, durations: Durations, bugNotice: string): Blocks {
  const { files } = report;
  const isAlone = files.flatMap(({ cases }) => cases).length === 1;
  return [
    files.map((each) => [
      isInvalid(each) &&
        section(
          { title: [tint('bad', ' CANNOT RUN '), ` ${each.file}`] },
          { kind: 'problems', problems: each.problems },
        ),
      each.cases
        .filter((own) => own.findings.length > 0 || !isGood(own))
        .map((own) => describeFailure(each.file, own, isAlone, bugNotice)),
    ]),
    (report.obsolete ?? []).map((each) =>
      section(
        { title: [tint('bad', ' OBSOLETE '), ` ${nameObsolete(each)}`] },
        paragraph(`It is in ${each.baseline}, but no longer exists. Restore it, or use --update.`),
      ),
    ),
    files.map(({ file, cases }) => cases.map((own) => keepInDetails(!isAlone, describePass(file, own)))),
    group(
      only('brief', describeNotes(report, { statesGuesses: !isAlone })),
      only('full', describeNotes(report, { statesGuesses: false })),
    ),
    describeSums(report, durations),
  ];
}

function keepInDetails(isHidden: boolean, ...blocks: readonly Blocks[]): Blocks {
  return isHidden ? only('full', blocks) : blocks;
}

function describePass(file: string, report: CaseReport): Blocks {
  if (report.status !== 'passed') return null;
  const title = [tint('good', report.survival ? ' SURVIVES ' : ' PASSED '), ` ${nameCase(file, report)}`];
  return section({ title }, describeAssumed(report), describeSurvival(report));
}

const NAMES_MAX = 2;

/** Each note once, with the cases that have it. A pass without a section of its own states its guesses here. */
function describeNotes(
  { files, notes }: TestReport,
  { statesGuesses }: { readonly statesGuesses: boolean },
): Blocks {
  const listNotes = (report: CaseReport): readonly string[] => [
    ...(statesGuesses && report.status === 'passed' ? listAssumedLines(report) : []),
    ...report.notes,
  ];
  const all = files.flatMap(({ file, cases }) =>
    cases.flatMap((own) => listNotes(own).map((note) => ({ name: nameCase(file, own), note }))),
  );
  const ofCases = [...groupBy(all, ({ note }) => note)].map(([note, own]) => {
    const names = own.map(({ name }) => name);
    return [names.length > NAMES_MAX ? `${names[0]} and ${names.length - 1} more` : names.join(', '), note];
  });
  return [...ofCases, ...notes.map((note) => [note])].map((parts) =>
    paragraph([tint('unsure', 'note'), ...parts.map((part) => `  ${toExcerpt(part, NOTE_CHARACTERS_MAX)}`)]),
  );
}

function nameCase(file: string, report: CaseReport): string {
  return `${file} ${formatCellName(report)}`.trim();
}

/** Findings look like errors of a file. */
function describeFindings(file: string, report: CaseReport, own: readonly TestFinding[]): Blocks {
  const problems = own.slice(0, FINDINGS_MAX).map((finding, nth): Problem => {
    const message = toExcerpt(formatFinding(finding, report), 2 * SENTENCE_CHARACTERS_MAX);
    // The problems of a grid share one line, which is quoted below the last of them.
    const isQuotedLater = report.survival !== undefined && own[nth + 1]?.line === finding.line;
    const { line, column, excerpt } = finding;
    return { kind: 'invalid', file, line, column, message, excerpt: isQuotedLater ? '' : excerpt };
  });
  return [{ kind: 'problems', problems }, countRest(own.length - FINDINGS_MAX)];
}

/**
 * The edit, the failed expectation, the problem of its run and the cause, what else failed, the line that would accept
 * it, the fix, and the command.
 */
function describeFailure(file: string, report: CaseReport, isAlone: boolean, bugNotice: string): Blocks {
  const { story: summary, status, comparison } = report;
  const all = listFurtherFindings(report);
  // The title names the explained cell of a grid, and its findings stay together.
  const leading = all.slice(
    0,
    summary === null || summary.fault !== undefined || hasOnlyGaps(report) ? 0 : 1,
  );
  const findings = all.slice(leading.length);
  const isRegression = describeVerdict(report)?.verdict === 'worse';
  const isStated =
    summary?.fault !== undefined ||
    (isRegression && comparison!.columns.some(({ change }) => change === 'worse'));
  const label = tint(chooseCaseTone(report), ` ${nameFailure(report).toUpperCase()} `);
  const cell = summary?.fault === undefined ? '' : `, worst with the fault ${summary.fault}`;
  return section(
    { title: [label, ` ${nameCase(file, report)}${cell}`] },
    describeOpening(report),
    describeBaseline(report),
    leading.length > 0 && describeFindings(file, report, leading),
    summary && keepInDetails(hasOnlyGaps(report), describeProblem(summary, { omitsHeadline: isStated })),
    describeAssumed(report),
    only(
      'brief',
      describeFindings(
        file,
        report,
        findings.filter((each) => !isAmongMoves(each, report)),
      ),
    ),
    only('full', describeFindings(file, report, findings)),
    // The way out of a regression is to undo the edit.
    keepInDetails(isRegression, describeAcceptance(report)),
    summary ? describeFix(summary) : describeFixOfRisks(report),
    only('full', listDeviations(report).map(paragraph)),
    listShownReplays(report).map((text) => command('Rerun', text)),
    isAcceptable(report) && field('Next', '--update accepts this as the new baseline.'),
    keepInDetails(!isAlone && comparison !== undefined, group(describeSurvival(report))),
    status === 'defect' && paragraph(bugNotice),
  );
}

export function describeAcceptance({ story: summary, accept }: CaseReport): Blocks {
  return accept !== undefined && [command('Accept', accept), field('Warning', summary?.accept_warning ?? '')];
}

function listShownReplays(report: CaseReport): readonly string[] {
  const replays = listReplays({ ...report, findings: listShownFindings(report, false) });
  return replays.slice(0, report.story?.replay === undefined ? COMMANDS_MAX : 1);
}

/** The moves of the grid belong to no seed, and `Moved` lists them. */
export function listDeviations({ moved, comparison }: CaseReport): readonly string[] {
  return (moved ?? [])
    .filter((each) => findGridMove(each, comparison?.grid) === undefined)
    .map((each) => `  seed ${each.seed}  ${describeMoved(each)}`);
}

const VERDICT_TONES = { worse: 'bad', better: 'good', changed: 'unsure' } as const;

/** Worse, better or changed. A summary of a failed expectation has told the cause already. */
function describeBaseline(report: CaseReport): Blocks {
  const found = describeVerdict(report);
  if (found === null) return null;
  const { verdict, label, textBesideGrid: text, why } = found;
  return [
    text !== '' && { kind: 'verdict', label, text, tone: VERDICT_TONES[verdict] },
    describeMoves(report),
    report.story === null && topic('Why', why.map(paragraph)),
  ];
}

/** A new baseline would not fix a failed expectation, and the way out of a regression is to undo the edit behind it. */
function isAcceptable(report: CaseReport): boolean {
  const { findings, comparison, changed_settings: edits = [] } = report;
  if (findings.length === 0 || !findings.every(isOfBaseline)) return false;
  return (
    describeVerdict(report)?.verdict !== 'worse' ||
    (comparison?.other_model !== undefined && edits.length === 0)
  );
}

/** What happened, and why. */
export function describeProblem(
  summary: RunSummary,
  { asFields = false, omitsHeadline = false, omitsWhy = false } = {},
): Blocks {
  const { answer } = summary;
  const { label, sentence: text } = answer.headline;

  return [
    // Under the heading of a failed expectation, a second verdict would draw the eye away.
    keepInDetails(
      omitsHeadline,
      asFields ? field('Outcome', text) : { kind: 'verdict', label, text, tone: 'good' },
    ),
    field('Hit', formatHitNames(summary.hit_services)),
    topic('Why', !omitsWhy && prose(answer.why), listRemarks(summary).map(prose)),
  ];
}

export function describeFix({ answer }: RunSummary): Blocks {
  if (answer.advice) return describeSteps(answer.advice);
  return topic('Do this', prose(formatReportedAdvice(answer)));
}

/** For a case in which no run has failed. */
export function describeFixOfRisks(report: CaseReport): Blocks {
  return topic(
    'Do this',
    listRiskFixes(report).map((text, nth) => ({ ...item(text), mark: { text: `${nth + 1}.` } })),
  );
}

function nameFailure({ status, findings, runs, survival }: CaseReport): string {
  if (status === 'failed' && findings.every(isOfBaseline)) return 'baseline';
  if (status === 'unknown' && findings.some(({ gap }) => isKnownGap(gap))) return 'inconclusive';
  if (status === 'unknown')
    return survival && runs.every(({ verdict }) => verdict === 'passed')
      ? 'survival unknown'
      : 'limit reached';
  return status === 'defect' ? 'internal error' : 'failed';
}

function describeSums(report: TestReport, durations: Durations): Blocks {
  const { cases, casesTotal, invalidFiles, runs, baseline } = sumReport(report);
  const { shard } = report;
  const bad = runs.total - runs.passed;
  const runCounts = [...(bad > 0 ? [`${bad} did not pass`] : []), `${runs.passed} passed`];
  const rows: (readonly [string, Inline])[] = [];
  if (shard !== null) rows.push(['Shard', `${shard.index} of ${shard.of}`]);
  if (invalidFiles > 0) rows.push(['Files', [tint('bad', `${invalidFiles} cannot run`)]]);
  rows.push(['Scenarios', casesTotal === 0 ? 'none' : `${formatCounts(cases)} (${casesTotal})`]);
  const ofBaseline = formatBaselineCounts(baseline);
  if (ofBaseline !== '') rows.push(['Baseline', [tint('unsure', ofBaseline)]]);
  rows.push(['Runs', `${runCounts.join(', ')} (${runs.total})`]);
  if (durations.totalMs > 0) rows.push(['Duration', formatDuration(durations.totalMs)]);
  return group(
    table(
      [{ ...column('number'), characters: 10 }, column('text')],
      rows.map(([name, value]) => [[tint('muted', name)], value]),
    ),
  );
}

function formatDuration(ms: number): string {
  return ms < 1_000 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(1)} s`;
}
