/** The colours of outcomes. */
import { getRating } from '../../analysis/result/headlines.ts';
import type { HeadlineKind } from '../../analysis/result/result.ts';
import type { TimelineKind } from '../report-data/format/run-report.ts';
import { isRefusal, type RefusalOutcome } from '../../analysis/result/job-outcomes.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { TextSpan, Tone } from './document.ts';
import { getHeadlineLabel } from '../words/headline-labels.ts';

const TONES: Readonly<Partial<Record<HeadlineKind, Tone>>> = {
  confirmed_lost: 'lost',
  lost_from_queue: 'lost',
  dropped: 'lost',
  unroutable: 'lost',
  unconfirmed_lost: 'unconfirmed',
  refused: 'unconfirmed',
  duplicated: 'duplicated',
  confirmed_unreachable: 'stalled',
  cluster_down: 'stalled',
  queue_down: 'stalled',
  held_back: 'stalled',
  not_consumed: 'stalled',
  left_behind: 'stalled',
  not_published: 'stalled',
  long_wait: 'stalled',
};

const LANE_TONES: Readonly<Record<Exclude<TimelineKind, RefusalOutcome>, Tone>> = {
  lost: 'lost',
  gone: 'lost',
  dropped: 'lost',
  stuck: 'stalled',
  circling: 'stalled',
  parked: 'unsure',
  refused: 'unconfirmed',
  duplicated: 'duplicated',
  redelivered: 'redelivered',
};

export const COLUMN_TONES: Readonly<Record<ScorecardColumn, Tone>> = {
  lost: 'lost',
  unconfirmed: 'unconfirmed',
  dropped: 'lost',
  unroutable: 'lost',
  stuck: 'stalled',
  parked: 'unsure',
  refused: 'unconfirmed',
  duplicates: 'duplicated',
  outage: 'stalled',
  not_recovered: 'stalled',
  ends: 'stalled',
};

export function chooseTimelineTone(kind: TimelineKind): Tone {
  return LANE_TONES[isRefusal(kind) ? 'refused' : kind];
}

export function chooseTone(kind: HeadlineKind): Tone {
  return TONES[kind] ?? getRating(kind);
}

/** The word for an outcome in its colour, such as `LOST`. */
export function markOutcome(kind: HeadlineKind): TextSpan {
  return { text: getHeadlineLabel(kind).toUpperCase(), tone: getRating(kind) };
}

export const SEVERITY_TONES = { critical: 'bad', warning: 'unsure', info: 'muted' } as const;
