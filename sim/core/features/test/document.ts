/** A test run for a terminal: a line for each case as it ends, then everything that failed, then the sums. */
import { formatCounted } from '../../analysis/words/phrases.ts';
import { toExcerpt } from '../../analysis/words/printable.ts';
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { labelAdvice } from '../../document/advice.ts';
import { chooseTone } from '../../document/answer.ts';
import {
  type Blocks,
  column,
  command,
  countRest,
  field,
  group,
  only,
  paragraph,
  section,
  strong,
  table,
  tint,
} from '../../document/blocks.ts';
import type { Inline, TextTone } from '../../document/document.ts';
import type { Problem } from '../../scenario/problem.ts';
import { describeMoved, describeVerdict } from './baseline-verdict.ts';
import type { CaseReport, Durations, FileReport, RunSummary, TestReport } from './report.ts';
import { describeSurvival } from './survival-report.ts';
import {
  formatBaselineCounts,
  formatCaseRemark,
  formatCellName,
  formatCounts,
  formatExplanationLines,
  formatFinding,
  rateCase,
  findShownStatus,
  isGood,
  isUnchecked,
  isInvalid,
  listRemarks,
  listReplays,
  listShownFindings,
  statuses,
  sumReport,
} from './wording.ts';
import { describeAssumed } from '../../document/assumed.ts';
import { describeOpening, listFurtherFindings } from './failure-opening.ts';

/** The rest are only counted. */
const FINDINGS_MAX = 12;
const COMMANDS_MAX = 3;
const SENTENCE_CHARACTERS_MAX = 240;
/** A note may have a line to paste into the scenario. */
const NOTE_CHARACTERS_MAX = 2_000;

export function describeInvalidFile({ file }: FileReport): Blocks {
  return paragraph([' ', tint('bad', '!'), ` ${file}  `, tint('bad', 'cannot run')]);
}

export function describeCase(file: string, report: CaseReport, durations: Durations): Blocks {
  const ms = durations.of(file, report);
  const name = [file, formatCellName(report), formatCaseRemark(report)]
    .filter((part) => part !== '')
    .join('  ');
  const mark = tint(chooseCaseTone(report), statuses[findShownStatus(report)].mark);
  return paragraph([
    ' ',
    mark,
    ` ${name}`,
    ...(ms === null ? [] : ['  ', tint('muted', formatDuration(ms))]),
  ]);
}

/** An unchecked case cannot fail, so its headline is all that it has to say. */
function describeUnchecked(file: string, report: CaseReport): Blocks {
  const { headline, seeds } = report;
  if (headline === undefined || !isUnchecked(report)) return null;
  const { label, gravity: rating, in_short: text, seed } = headline;
  const which = seeds.count === 1 ? '' : `, seed ${seed} (the worst of ${seeds.count})`;
  return section(
    { title: [tint('unsure', ' UNCHECKED '), ` ${nameCase(file, report)}${which}`] },
    { kind: 'verdict', label, text, tone: rating },
    describeAssumed(report),
  );
}

/** The colour shows whether messages were lost, and is green only for a clean run that was checked. */
export function chooseCaseTone(report: CaseReport): TextTone {
  return rateCase(report) ?? 'muted';
}

/** `bugNotice` follows a case with an internal error. */
export function describeTestRun(report: TestReport, durations: Durations, bugNotice: string): Blocks {
  const { files, notes } = report;
  const describeNote = (...parts: readonly string[]): Blocks =>
    group(
      paragraph([
        tint('unsure', 'note'),
        ...parts.map((part) => `  ${toExcerpt(part, NOTE_CHARACTERS_MAX)}`),
      ]),
    );
  return [
    files.map(({ file, cases }) => cases.map((own) => describeUnchecked(file, own))),
    files.map((each) => [
      isInvalid(each) &&
        section(
          { title: [tint('bad', ' CANNOT RUN '), ` ${each.file}`] },
          { kind: 'problems', problems: each.problems },
        ),
      each.cases
        .filter((own) => own.findings.length > 0 || !isGood(own))
        .map((own) => describeFailure(each.file, own, bugNotice)),
    ]),
    describePasses(report),
    listCaseNotes(report).map(({ names, note }) => describeNote(names, note)),
    notes.map((note) => describeNote(note)),
    describeSums(report, durations),
  ];
}

/** In a large suite, the grids that passed would bury the rest. */
const PASSED_GRIDS_MAX = 3;

/** A pass that rests on guesses is always shown. */
function describePasses({ files }: TestReport): Blocks {
  const passes = files.flatMap(({ file, cases }) => cases.filter(isGood).map((own) => ({ file, own })));
  const hasRoom = passes.filter(({ own }) => own.survival !== undefined).length <= PASSED_GRIDS_MAX;
  const abridge = (blocks: Blocks): Blocks => (hasRoom ? blocks : only('full', blocks));
  return passes.map(({ file, own }) => {
    const hasGrid = own.survival !== undefined;
    const title = [tint('good', hasGrid ? ' SURVIVES ' : ' PASSED '), ` ${nameCase(file, own)}`];
    if (own.assumed === undefined || isUnchecked(own))
      return hasGrid && abridge(section({ title }, describeSurvival(own)));
    return section({ title }, describeAssumed(own), abridge(describeSurvival(own)));
  });
}

/** A note that more cases share is shown once. */
const SAME_NOTES_MAX = 3;

function listCaseNotes({ files }: TestReport): readonly { readonly names: string; readonly note: string }[] {
  const all = files.flatMap(({ file, cases }) =>
    cases.flatMap((own) => own.notes.map((note) => ({ names: nameCase(file, own), note }))),
  );
  const byNote = groupBy(all, ({ note }) => note);
  return all.flatMap((each) => {
    const same = byNote.get(each.note)!;
    if (same.length <= SAME_NOTES_MAX) return each;
    return each === same[0] ? { ...each, names: `${each.names} and ${same.length - 1} more` } : [];
  });
}

function nameCase(file: string, report: CaseReport): string {
  return `${file} ${formatCellName(report)}`.trim();
}

/** The summary of a case, and its findings with their lines of the file. Findings look like errors of a file. */
function describeFailure(file: string, report: CaseReport, bugNotice: string): Blocks {
  const { story: summary, status } = report;
  const own = listFurtherFindings(report);
  const problems = own.slice(0, FINDINGS_MAX).map((finding, nth): Problem => {
    const message = toExcerpt(formatFinding(finding, report), 2 * SENTENCE_CHARACTERS_MAX);
    // The problems of a grid share one line, which is quoted below the last of them.
    const isQuotedLater = report.survival !== undefined && own[nth + 1]?.line === finding.line;
    const { line, column, excerpt } = finding;
    return { kind: 'invalid', file, line, column, message, excerpt: isQuotedLater ? '' : excerpt };
  });
  const label = tint(chooseCaseTone(report), ` ${nameFailure(report).toUpperCase()} `);
  const grid = group(describeSurvival(report));
  const ofProblems: Blocks = [{ kind: 'problems', problems }, countRest(own.length - FINDINGS_MAX)];
  const cell = summary?.fault === undefined ? '' : `, worst with the fault ${summary.fault}`;
  return section(
    { title: [label, ` ${nameCase(file, report)}${cell}`] },
    describeOpening(report),
    summary && describeRunSummary(summary),
    describeBaseline(report),
    describeAssumed(report),
    // Unless a cell is explained, the grid would hide what failed.
    summary?.fault === undefined ? [ofProblems, grid] : [grid, ofProblems],
    describeAcceptance(report),
    only('full', listDeviations(report).map(paragraph)),
    listShownReplays(report).map((text) => command('Rerun', text)),
    status === 'defect' && paragraph(bugNotice),
  );
}

export function describeAcceptance({ story: summary, accept = summary?.accept }: CaseReport): Blocks {
  return accept !== undefined && [command('Accept', accept), field('Warning', summary?.accept_warning ?? '')];
}

function listShownReplays(report: CaseReport): readonly string[] {
  const replays = listReplays({ ...report, findings: listShownFindings(report, false) });
  return replays.slice(0, report.story?.replay === undefined ? COMMANDS_MAX : 1);
}

export function listDeviations({ moved }: CaseReport): readonly string[] {
  return (moved ?? []).map((each) => `  seed ${each.seed}  ${describeMoved(each)}`);
}

const VERDICT_TONES = { worse: 'bad', better: 'good', changed: 'unsure' } as const;

/** Worse, better or changed. A summary of a failed expectation has told the cause already. */
function describeBaseline(report: CaseReport): Blocks {
  const found = describeVerdict(report);
  if (found === null) return null;
  const { verdict, label, text, why } = found;
  const metrics = formatCounted(new Set(report.moved!.map(({ figure: metric }) => metric)).size, 'metric');
  const isOnlySetup = report.moved!.every(({ figure }) => figure === 'flow' || figure === 'resilience');
  // A new baseline would not fix a failed expectation.
  const isAcceptable = verdict !== 'worse' && report.findings.every(({ kind }) => kind === 'moved');
  const accept = isAcceptable ? '--update accepts this as the new baseline. ' : '';
  return [
    { kind: 'verdict', label, text, tone: VERDICT_TONES[verdict] },
    report.story === null && field('Why', '', why.map(paragraph)),
    !isOnlySetup &&
      only('brief', field('More', [tint('muted', `${accept}--details lists the ${metrics} that moved.`)])),
  ];
}

/** What happened, why, and what to do. Summaries of earlier versions have only sentences. */
export function describeRunSummary(summary: RunSummary, { asFields = false } = {}): Blocks {
  const { answer } = summary;
  if (answer === undefined)
    return formatExplanationLines(summary).map((text) => paragraph(toExcerpt(text, SENTENCE_CHARACTERS_MAX)));
  const { verdict, label = verdict, in_short: text, do_this: advice } = answer;
  return [
    // Under the heading of a failed expectation, a second verdict would draw the eye away.
    asFields
      ? field('Outcome', text)
      : { kind: 'verdict', label, text, tone: chooseTone({ ...answer, gravity: 'good' }) },
    field('Why', answer.why),
    field(labelAdvice(answer.advice_kind), asFields ? stressFirstSentence(advice) : advice),
    listRemarks(summary).map(paragraph),
  ];
}

/** The change to make stands out from the evidence that follows it. */
function stressFirstSentence(advice: string): Inline {
  const first = /^(?:"[^"]*"|[^"])*?\.(?= [A-Z\d]|$)/.exec(advice)?.[0];
  return first === undefined ? advice : [strong(first), advice.slice(first.length)];
}

function nameFailure({ status, findings, runs, survival }: CaseReport): string {
  if (status === 'failed' && findings.every(({ kind }) => kind === 'moved')) return 'baseline';
  if (status === 'unknown')
    return survival && runs.every(({ verdict }) => verdict === 'passed')
      ? 'survival unknown'
      : 'limit reached';
  return status === 'defect' ? 'internal error' : 'failed';
}

function describeSums(report: TestReport, durations: Durations): Blocks {
  const { cases, casesTotal, invalidFiles, runs, baseline } = sumReport(report);
  const { shard } = report;
  const bad = runs.total - runs.passed - runs.unchecked;
  const runCounts = [
    ...(bad > 0 ? [`${bad} did not pass`] : []),
    ...(runs.unchecked > 0 ? [`${runs.unchecked} unchecked`] : []),
    ...(runs.passed > 0 || runs.unchecked === 0 ? [`${runs.passed} passed`] : []),
  ];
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
