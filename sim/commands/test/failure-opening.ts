/** What every reporter says first about a failure: the risks behind it, and what changed since the baseline. */
import {
  abridge,
  type Blocks,
  code,
  countRest,
  field,
  literal,
  only,
  paragraph,
  TERMINAL,
} from '../../output/document/blocks.ts';
import { announceRisks, abridgeRisks, formatFaultId } from '../survival/index.ts';
import type { BaselineEntry } from './baseline-file.ts';
import type { CaseReport, TestFinding } from './report.ts';
import { formatChangedSetting, listChangedSettings } from './settings.ts';

/** More would push the damage off the first screen. */
const CHANGES_MAX = 4;

export function describeOpening({
  leading_guesses: guesses,
  leading_risks: risks = [],
  changed_settings: changes = [],
}: CaseReport): Blocks {
  const lines = changes.map((change) => paragraph([literal(formatChangedSetting(change))]));
  // An alert on a page has no place for a location.
  const ofPage = abridgeRisks(risks).map(({ text, location }) =>
    field('Risk', [`${text} `, literal(location === null ? '' : `${location.file}:${location.line}`)]),
  );
  return [
    guesses !== undefined && { ...field('Guess', formatGuesses(guesses)), tone: 'unsure' },
    only(TERMINAL, announceRisks(risks)),
    only('page', ofPage),
    field('Edited', '', abridge(lines, CHANGES_MAX)),
  ];
}

/** The figures of the grid that differ from the baseline. */
export function describeMoves({ comparison }: CaseReport): Blocks {
  const grid = comparison?.grid ?? [];
  const width = Math.max(...grid.map(({ name }) => name.length));
  const lines = grid.map(({ name, text }) => `${name.padEnd(width)}  ${text}`);
  const first = [code(lines.slice(0, CHANGES_MAX)), countRest(lines.length - CHANGES_MAX)];
  return field('Moved', '', only(['brief', 'page'], first), only('full', code(lines)));
}

/**
 * True if `Moved` has all the damage of the finding's cell. Only the finding names the limit of an outage or a
 * workload.
 */
export function isAmongMoves(
  { fault, workload }: TestFinding,
  { comparison, survival }: CaseReport,
): boolean {
  if (workload !== undefined) return false;
  const shown = comparison?.grid?.slice(0, CHANGES_MAX).filter(({ cell }) => cell.fault === fault) ?? [];
  const failed =
    survival?.cells.find(({ fault: kind, node }) => formatFaultId({ kind, node }) === fault)
      ?.failed_columns ?? [];
  return (
    failed.length > 0 &&
    failed.every((each) => each !== 'outage' && shown.some(({ column }) => column === each))
  );
}

function formatGuesses(guesses: readonly string[]): string {
  return `This failure may come from what the scenario assumes: ${guesses.join('; ')}. Check that first.`;
}

/** The failed expectations and gaps that the opening does not state. */
export function listFurtherFindings({
  findings,
  leading_risks: risks = [],
}: CaseReport): CaseReport['findings'] {
  const opening = abridgeRisks(risks);
  return findings.filter(
    ({ kind, subject }) => kind !== 'moved' && !opening.some((risk) => risk.subject === subject),
  );
}

/** The finding of the run that "Why" explains. Unless that is a cell of a grid, it is the first. */
export function findLeadingFinding(report: CaseReport): TestFinding | undefined {
  const findings = listFurtherFindings(report);
  return findings.find(({ replay }) => replay === report.story?.replay) ?? findings[0];
}

/** For reporters that have no blocks. */
export function formatOpeningLines({
  leading_guesses: guesses,
  leading_risks: risks = [],
  changed_settings: changes = [],
}: CaseReport): readonly string[] {
  const rest = changes.length > CHANGES_MAX ? [`and ${changes.length - CHANGES_MAX} more`] : [];
  const edits = [...changes.slice(0, CHANGES_MAX).map(formatChangedSetting), ...rest];
  return [
    ...(guesses === undefined ? [] : [`Guess: ${formatGuesses(guesses)}`]),
    ...abridgeRisks(risks).map(
      ({ text, location }) => `Risk: ${location ? `${location.file}:${location.line}: ` : ''}${text}`,
    ),
    ...(edits.length === 0 ? [] : [`Edited: ${edits.join('; ')}.`]),
  ];
}

/** Adds to a failed case what differs from its entry. A risk that is new comes before those that were there. */
export function addChangesSince(entry: BaselineEntry, report: CaseReport): CaseReport {
  const { settings, risks: known } = entry;
  if (report.status === 'passed' || settings === undefined || report.settings === undefined) return report;
  const { leading_risks: leading = [], coverage } = report;
  const added = (coverage?.risks ?? []).flatMap(({ severity, subjects = [], text, effect, location }) =>
    severity !== 'info' && text !== undefined && subjects.some((each) => known?.includes(each) === false)
      ? { subject: subjects[0]!, text, ...(effect !== undefined && { effect }), location }
      : [],
  );
  const isAdded = ({ subject }: { readonly subject: string }) =>
    added.some((each) => each.subject === subject);
  const ranked = [...leading.filter(isAdded), ...added, ...leading];
  const risks = [...new Map(ranked.map((risk) => [risk.text, risk])).values()];

  return {
    ...report,
    ...(risks.length > 0 && { leading_risks: risks }),
    changed_settings: listChangedSettings(settings, report.settings),
  };
}
