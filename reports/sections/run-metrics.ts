/** The key metrics of one run, each with the note that reconciles it with the headline and the lanes. */
import { hasBacklog } from '../../sim/analysis/result/problems.ts';
import { isNoticeable, type KeyMetrics, measureKeyMetrics } from '../../sim/analysis/result/key-metrics.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import { formatScorecardCell } from '../../sim/output/scorecard/scorecard-table.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { formatMoment, formatNumber } from '../../sim/text/phrases.ts';
import { classifyGroup, type JobOutcome, jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import { findPublisherWords, storeVocabulary } from '../../sim/output/words/vocabulary.ts';
import { COLUMN_TONES } from '../../sim/output/document/tone.ts';
import { findPeakDepth } from '../views/chart-data.ts';
import { countFigure } from './counted-figures.ts';
import { formatOutage } from '../../sim/output/words/outages.ts';
import type { ChainSubject } from '../../sim/analysis/result/diagnosis.ts';

const FIGURES = { usual: 4, most: 5 };
/** The worst first. */
const DAMAGE_KINDS = [
  ...jobOutcomes.filter((outcome) => outcome !== 'duplicates'),
  'unroutable',
  'duplicated',
] as const;

/**
 * The damage that the headline of `written` states comes first. Its other damages displace the usual figures that tell
 * less. A fixed run has the same figures as `written`.
 */
export function listRunFigures(report: RunReport, written = report): readonly KeyFigure[] {
  const lead = nameHeadlineFigure(written);
  const damages = countFigures(written, DAMAGE_KINDS).flatMap(({ name, isZero }) => (isZero ? [] : name));
  const needed = [...new Set([lead, 'lost', 'outage', ...damages])].slice(0, FIGURES.most);
  const shown = [...new Set([...needed, 'duplicated', 'redelivered'])].slice(
    0,
    Math.max(FIGURES.usual, needed.length),
  );
  const [lost, ...usual] = listUsualFigures(report);
  return [lost!, ...listOtherFigures(report), ...usual]
    .filter(({ name }) => shown.includes(name))
    .toSorted((a, b) => Number(b.name === lead) - Number(a.name === lead));
}

/** If no figure measures what the headline states, the first one that is not zero stands in. */
function nameHeadlineFigure(report: RunReport): string {
  const { answer } = report.result;

  const present = [...listUsualFigures(report), ...listOtherFigures(report)]
    .filter(({ isZero }) => !isZero)
    .map(({ name }) => name);
  const stated = answer.lead ? listMeasures(answer.lead, report.result) : [];
  return stated.find((name) => present.includes(name)) ?? present[0] ?? 'lost';
}

/** The names of the figures that may measure what the headline states, the closest first. */
function listMeasures(
  { problem, column, groups = [] }: ChainSubject,
  { answer, messages }: RunResult,
): readonly string[] {
  if (answer.problems.some(({ key, kind }) => key === problem && kind === 'late')) return ['backlog'];
  const outcomes = groups.flatMap((group) => classifyGroup(group, messages) ?? []);
  return [column ?? '', ...outcomes.map(nameFigure), 'outage', 'ends'];
}

function nameFigure(outcome: JobOutcome): string {
  return toTimelineKind(outcome).replaceAll(' ', '-');
}

/** The figures that a page shows only for their damage. */
function listOtherFigures(report: RunReport): readonly KeyFigure[] {
  const { result, depth } = report;
  const { scorecard, answer } = result;
  const toValue = (count: number) => ({ value: formatNumber(count), isZero: count === 0 });
  return [
    ...countFigures(
      report,
      DAMAGE_KINDS.filter((kind) => kind !== 'lost' && kind !== 'duplicated'),
    ),
    {
      name: 'not_recovered',
      label: 'Not recovered',
      tone: COLUMN_TONES.not_recovered,
      ...toValue(scorecard.not_recovered),
      note: scorecard.not_recovered === 1 ? 'client' : 'clients',
    },
    {
      name: 'ends',
      label: 'At end',
      tone: COLUMN_TONES.ends,
      value: formatScorecardCell([scorecard], 'ends').text,
      isZero: scorecard.ends.length === 0,
      note: '',
    },
    {
      name: 'backlog',
      label: 'Backlog',
      tone: 'stalled',
      value: formatNumber(Math.max(0, ...depth.map(findPeakDepth))),
      isZero: !hasBacklog(answer),
      note: 'the longest queue',
    },
  ];
}

function countFigures(
  { timelines, result }: RunReport,
  kinds: readonly NonNullable<KeyFigure['kind']>[],
): readonly KeyFigure[] {
  const run = { timelines, ...storeVocabulary(findPublisherWords(result)) };
  return kinds.map((kind) => countFigure(run, kind));
}

function listUsualFigures(report: RunReport): readonly KeyFigure[] {
  const metrics = measureKeyMetrics(report.result);
  return [
    ...countFigures(report, ['lost', 'duplicated', 'redelivered']),
    {
      name: 'outage',
      label: 'Outage',
      tone: 'stalled',
      value: formatOutage(metrics.outage),
      isZero: !isNoticeable(metrics.outage),
      note: describeOutage(report.result, metrics),
    },
  ];
}

function describeOutage({ duration }: RunResult, { outage }: KeyMetrics): string {
  if (outage.end === 'never') return `from ${formatMoment(duration - outage.seconds)} to the end of the run`;
  if (!isNoticeable(outage)) return '';
  return outage.end === 'cut_short' ? 'a wait had not ended' : 'the longest wait';
}
