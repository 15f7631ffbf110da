/** Says what could not be compared with a baseline: a whole case, damage in a column, or a part of an entry. */
import { formatColumn } from '../../output/scorecard/scorecard-words.ts';
import { list } from '../../text/phrases.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import { type BaselineEntry, entryFileExists } from './baseline-file.ts';
import type { CaseIdentity } from './case-identity.ts';
import { coversSeeds, listComparableGrids } from './grid-moves.ts';
import type { CaseReport } from './report.ts';
import { readScorecard } from './stored-scorecard.ts';
import { hasProblem } from '../../analysis/scorecard/scorecard.ts';

/** For a case that has no entry. It names the entry that the case probably had before its file was moved. */
export function describeMissingEntry(
  baseline: string,
  own: CaseIdentity,
  entries: readonly BaselineEntry[],
): string {
  const orphans = entries.filter(
    (entry) => maskPasswords(entry.cell) === maskPasswords(own.cell) && !entryFileExists(baseline, entry),
  );
  const namesakes = orphans.filter(({ file }) => file.split('/').at(-1) === own.file.split('/').at(-1));
  const hasSameContent = ({ fingerprint }: CaseIdentity): boolean =>
    fingerprint !== undefined && fingerprint.structure === own.fingerprint?.structure;
  const former = namesakes.find(hasSameContent) ?? namesakes[0] ?? orphans.find(hasSameContent);
  const advice =
    former === undefined
      ? ''
      : `. It is probably stored as ${former.file}: restore that path to compare them`;
  const name = own.cell === '' ? own.file : `${own.file} [${maskPasswords(own.cell)}]`;
  return `nothing was compared, because ${baseline} has no entry for ${name}${advice}`;
}

/** For a case that has an entry: why it cannot be shown to be no worse. Empty if it can. */
export function describeUncompared(
  { unknown, runs, resilience }: BaselineEntry,
  report: CaseReport,
): readonly string[] {
  if (report.not_in_baseline) return ['nothing was compared, because the baseline has none of its seeds'];
  if (resilience && report.survival && listComparableGrids(resilience, report.survival).length === 0)
    return ['the faults of "survives" were not compared, because the baseline has none of their seeds'];
  const seeds = new Set(runs.map(({ seed }) => seed));
  const scorecards = report.runs.filter(({ seed }) => seeds.has(seed)).map(readScorecard);
  const damage = unknown.columns
    .filter((column) => scorecards.some((scorecard) => hasProblem(scorecard, column)))
    .map((column) => formatColumn(scorecards, column));
  if (damage.length === 0) return [];
  return [`the release that wrote the baseline did not measure this, so it may be worse: ${list(damage)}`];
}

/** The parts of a case that its entry lacks, so that only the other parts were compared. */
export function listUnrecordedParts(entry: BaselineEntry, report: CaseReport): readonly string[] {
  const [was, is] = [entry.resilience, report.survival?.resilience];
  const isLacking = {
    'the expectations': report.settings && !entry.settings,
    'the runs at other instants': report.aimed_runs && !entry.stages,
    'who gets what': report.flows && !entry.flows,
    'the problems of each service': report.services && !entry.services,
    'the faults of "survives"': is && !was,
    'the routes of dead letters and retries': is && was && !was.routes,
    'the cells of the grid with these seeds': is && was && !(entry.cells && coversSeeds(was, is)),
  };
  return Object.entries(isLacking).flatMap(([part, lacks]) => (lacks ? part : []));
}
