/** The colours of outcomes. */
import type { TimelineKind } from '../report-data/format/run-report.ts';
import { isRefusal, type RefusalOutcome } from '../../analysis/result/job-outcomes.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { TextSpan, Tone } from './document.ts';
import { type ProblemSummary, rateSummary } from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';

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

export function chooseTone(problem: ProblemSummary): Tone {
  return getHeadlineWords(problem).tone ?? rateSummary(problem);
}

/** The word for a problem in its colour, such as `LOST`. */
export function markOutcome(problem: ProblemSummary): TextSpan {
  return { text: getHeadlineWords(problem).label.toUpperCase(), tone: rateSummary(problem) };
}

export const SEVERITY_TONES = { critical: 'bad', warning: 'unsure', info: 'muted' } as const;
