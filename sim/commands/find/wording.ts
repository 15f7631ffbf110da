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
import type { WeaknessProblem, WeaknessKind } from './problem-judge.ts';
import { type Severity } from '../../analysis/result/finding.ts';
import { EXAMINED_MAX, type Weakness } from './weaknesses.ts';
import { type TimedFault } from './stage.ts';
import { OWN_FAULTS } from './own-faults.ts';
import { type SearchCoverage, countLeftOut } from './try-all.ts';

export const problemWords: {
  readonly [kind in WeaknessKind]: {
    readonly label: string;
    /** What happens, as a clause that "when ..." can follow. */
    readonly clause: string;
    readonly severity: Severity;
  };
} = {
  confirmed_lost: {
    label: 'Lost',
    clause: 'Confirmed messages are lost',
    severity: 'critical',
  },
  lost_unnoticed: {
    label: 'Silently lost',
    clause: 'Fire-and-forget messages are lost',
    severity: 'critical',
  },
  dead_letter_lost: {
    label: 'Dead letters lost',
    clause: 'Dead letters are lost',
    severity: 'critical',
  },
  lost_unprocessed: {
    label: 'Lost',
    clause: 'Messages are lost before they are processed',
    severity: 'critical',
  },
  dropped: {
    label: 'Dropped',
    clause: 'Messages are dropped unprocessed',
    severity: 'critical',
  },
  unfinished: {
    label: 'Stuck',
    clause: 'Messages are never processed',
    severity: 'critical',
  },
  parked: {
    label: 'Parked',
    clause: 'Healthy messages are parked unprocessed',
    severity: 'warning',
  },
  queue_down: {
    label: 'Queue down',
    clause: 'A queue stays unavailable',
    severity: 'critical',
  },
  cluster_split: {
    label: 'Not recovered',
    clause: 'The cluster does not recover',
    severity: 'critical',
  },
  consumer_starved: {
    label: 'Consumers stalled',
    clause: 'Consumers stop receiving messages',
    severity: 'critical',
  },
  publisher_stuck: {
    label: 'Publishers stalled',
    clause: 'Publishers stop receiving confirms',
    severity: 'critical',
  },
  outage: {
    label: 'Outage',
    clause: 'Clients wait longer than allowed',
    severity: 'warning',
  },
  expectation: {
    label: 'Expectation failed',
    clause: 'An expectation fails',
    severity: 'warning',
  },
  duplicated: {
    label: 'Duplicates',
    clause: 'Messages are processed more than once',
    severity: 'warning',
  },
};

/** `Confirmed messages are lost when rabbit1 is killed and restarted after 10 s`, without a full stop. */
export function formatWeakness({ impact: problem, placed }: Pick<Weakness, 'impact' | 'placed'>): string {
  return `${nameProblem(problem).clause} ${describeWhen(placed)}`;
}

/** One fault can fail several expectations, each of which is a weakness. */
export function nameProblem({ kind, subjects: [expected] }: WeaknessProblem): {
  readonly label: string;
  readonly clause: string;
} {
  return kind === 'expectation'
    ? { label: `Expectation "${expected}" failed`, clause: `The expectation "${expected}" fails` }
    : problemWords[kind];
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

/** Names the changes that prevent the weakness with this index. */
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
