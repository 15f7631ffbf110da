/** The lanes that a result alone can fill, for exports. */
import type { RunResult, SeriesPoint } from '../../../analysis/result/result.ts';
import { classifyGroup } from '../../../analysis/result/job-outcomes.ts';
import type { DamageLane } from '../../../analysis/result/lanes.ts';
import type { JobGroup } from '../../../analysis/result/work.ts';
import type { TimelineKind } from './run-report.ts';
import { nameOutcome, type Vocabulary } from '../../words/vocabulary.ts';
import { capitalise } from '../../../text/phrases.ts';

export const GONE_TITLE = ['Lost', 'dropped'] as const;

/** In the order of the rows. */
export const LANE_TITLES: Readonly<Record<TimelineKind, string>> = {
  lost: 'Lost',
  gone: GONE_TITLE.join(' or '),
  dropped: 'Dropped',
  stuck: 'Stuck',
  circling: 'Retrying',
  parked: 'Parked',
  refused: 'Refused',
  'timed out': 'Timed out',
  'failed calls': 'Failed calls',
  nacked: 'Nacked',
  returned: 'Returned',
  unconfirmed: 'Unconfirmed',
  blocked: 'Blocked',
  'never sent': 'Never sent',
  duplicated: 'Duplicates',
  redelivered: 'Redelivered',
};

export function hasLane(kind: string): kind is TimelineKind {
  return Object.hasOwn(LANE_TITLES, kind);
}

/** The lanes whose cells name a consumer. The others name the publisher. */
export const CONSUMER_KINDS: readonly TimelineKind[] = ['duplicated', 'redelivered', 'parked', 'circling'];

export function toTimelineKind(outcome: DamageLane['outcome']): TimelineKind {
  return outcome === 'duplicates' ? 'duplicated' : outcome;
}

export function nameLane(kind: TimelineKind, words: Vocabulary): string {
  const name = nameOutcome(kind, words);
  return name === kind ? LANE_TITLES[kind] : capitalise(name);
}

export interface ResultLane {
  readonly kind: TimelineKind;
  readonly points: readonly SeriesPoint[];
  /** For gone jobs: when their messages were published. */
  readonly published?: readonly SeriesPoint[];
}

/** Stuck jobs have no series, because only the end of a run shows that they are stuck. The oldest come first. */
export function listStuckGroups({
  work,
  messages,
}: Pick<RunResult, 'work' | 'messages'>): readonly JobGroup[] {
  return work.groups
    .filter((group) => classifyGroup(group, messages) === 'stuck')
    .toSorted((a, b) => a.from - b.from);
}
