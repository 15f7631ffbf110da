/** Words for findings and remedies that the answer, the terminal and the page share. */
import {
  capitalise,
  formatCounted,
  list,
  formatMoment,
  formatNumber,
  formatSeconds,
} from '../../text/phrases.ts';
import { type ClusterRemedy, listSmallestRemedies } from './cluster-remedies.ts';
import type { FollowUp, SearchResult } from './search.ts';
import { EXAMINED_MAX, type SearchFinding } from './search-findings.ts';
import { type TimedFault } from './stage.ts';
import { OWN_FAULTS } from './own-faults.ts';
import { type SearchCoverage, countLeftOut } from './try-all.ts';
import type { CountedProblem } from './counted-problem.ts';
import { getFindingKind, type FindingKind } from '../../output/words/finding-kinds.ts';

/** `Confirmed messages are lost when rabbit1 is killed and restarted after 10 s`, without a full stop. */
export function formatFinding({ problem, placed }: Pick<SearchFinding, 'problem' | 'placed'>): string {
  return `${nameProblem(problem).clause} ${describeWhen(placed)}`;
}

/** One fault can fail several expectations, each of which is a finding. */
export function nameProblem(problem: CountedProblem): Pick<FindingKind, 'label' | 'clause'> {
  const { expected } = problem;
  return problem.kind === 'expectation'
    ? { label: `Expectation "${expected}" failed`, clause: `The expectation "${expected}" fails` }
    : getFindingKind(problem);
}

export function describeWhen(placed: readonly TimedFault[]): string {
  return placed.length === 0
    ? 'even without a fault'
    : `when ${list(placed.map(({ fault }) => fault.words))}`;
}

/** The faults of an experiment with their start times. */
export function describeTimedFaults(placed: readonly TimedFault[]): string {
  if (placed.length === 0) return 'no fault needed';
  return placed
    .map(({ fault, atUs }) => `${fault.words}, starting at ${formatMoment(atUs / 1_000_000)}`)
    .join('; ');
}

/** `all 58 single faults`, or `930 of 8,400 pairs of overlapping faults`. */
export function describeCoverage(part: SearchCoverage): string {
  const { tried, of } = part;
  if (part.what === OWN_FAULTS) return tried === of ? OWN_FAULTS : `none of ${OWN_FAULTS}`;
  return `${tried === of ? 'all' : `${formatNumber(tried)} of`} ${formatNumber(of)} ${part.what}`;
}

/** What a search did not test, such as `46 of the single faults`. Empty if it is complete. */
export function listGaps(covered: readonly SearchCoverage[], brokenRuns: number): readonly string[] {
  return [
    ...covered
      .filter((part) => countLeftOut(part) > 0)
      .map((part) =>
        part.what === OWN_FAULTS ? OWN_FAULTS : `${formatNumber(countLeftOut(part))} of the ${part.what}`,
      ),
    ...(brokenRuns === 0 ? [] : [`${formatCounted(brokenRuns, 'experiment')} that ended with an error`]),
  ];
}

const FOLLOW_UPS: Readonly<Record<FollowUp, string>> = {
  files: 'minimising every weakness',
  remedies: 'testing changes against all weaknesses',
  advice: 'testing a fix for the worst weakness',
};

/** What a time budget cut short after the search, as a sentence; none if nothing. */
export function describeUnfinished({ unfinished }: SearchResult): readonly string[] {
  return unfinished.length === 0
    ? []
    : [`The time budget did not suffice for ${list(unfinished.map((each) => FOLLOW_UPS[each]))}.`];
}

/** Names the changes that prevent the finding with this index. */
export function describeRemedy(
  { remedies, unfinished }: Pick<SearchResult, 'remedies' | 'unfinished'>,
  placed: readonly TimedFault[],
  nth: number,
): string {
  if (nth >= EXAMINED_MAX) return `Changes were only tested against the ${EXAMINED_MAX} worst weaknesses.`;
  if (unfinished.includes('remedies'))
    return 'The time budget ran out before changes were tested against this.';
  const fixes = listSmallestRemedies(remedies, nth).map(({ change }) => change);
  if (fixes.length > 0) return `Prevented by ${fixes.join(', or by ')}.`;
  return placed.some(({ fault }) => fault.gone.length > 1)
    ? 'No setting prevents this. Spread the nodes so that every rack holds fewer than half of them.'
    : 'None of the tested changes prevents this.';
}

/** Smallest difference between two waits that is mentioned, in seconds. Shorter differences are chance. */
export const significantSeconds = 0.5;

/** The metrics that are worse with a change than without; empty if none is. */
export function describePrice({ outage, duplicated }: ClusterRemedy): string {
  const parts = [
    ...(outage.after - outage.before < significantSeconds
      ? []
      : [`clients wait up to ${formatSeconds(outage.after)} (was ${formatSeconds(outage.before)})`]),
    ...(duplicated.after <= duplicated.before
      ? []
      : [`duplicates rise from ${formatNumber(duplicated.before)} to ${formatNumber(duplicated.after)}`]),
  ];
  const text = list(parts);
  return text === '' ? '' : `${capitalise(text)}.`;
}
