/** The key metrics of one run, each with the note that reconciles it with the headline and the lanes. */
import {
  isNoticeable,
  type KeyMetrics,
  measureKeyMetrics,
} from '../../sim/core/analysis/words/key-metrics.ts';
import { nameLane, type RunReport, toTimelineKind } from '../../sim/core/analysis/answer/index.ts';
import type { RunResult } from '../../sim/core/analysis/result/result.ts';
import { formatMoment, formatCounted, formatNumber } from '../../sim/core/analysis/words/phrases.ts';
import {
  classifyGroup,
  countJobOutcomes,
  type JobOutcome,
  jobOutcomes,
} from '../../sim/core/analysis/result/job-outcomes.ts';
import { type KeyFigure, listKeyFigures } from '../page/key-metrics.ts';
import { findPublisherWords, nameOutcome } from '../../sim/core/analysis/words/vocabulary.ts';
import { countEntered } from '../../sim/core/analysis/result/stages.ts';
import { isBacklog, type StatedEffect } from '../../sim/core/analysis/result/stated-effect.ts';
import { formatScorecardCell } from '../../sim/core/analysis/verdict/index.ts';
import { chooseTimelineTone, COLUMN_TONES } from '../../sim/core/document/tone.ts';
import { findPeakDepth } from '../views/chart-data.ts';

/** The damage that the headline of `written` states comes first, so that its fixed run has the same figures. */
export function listRunFigures(report: RunReport, written = report): readonly KeyFigure[] {
  const usual = listUsualFigures(report);
  const name = nameHeadlineFigure(written);
  const first = [...usual, ...listOtherFigures(report)].find((figure) => figure.name === name)!;
  return [first, ...usual.filter((figure) => figure !== first)];
}

/** If no figure measures what the headline states, the first one that is not zero stands in. */
function nameHeadlineFigure(report: RunReport): string {
  const { answer } = report.result;
  const effect = answer.effects?.[answer.statements?.[0]?.effect ?? 0];
  const present = [...listUsualFigures(report), ...listOtherFigures(report)]
    .filter(({ isZero }) => !isZero)
    .map(({ name }) => name);
  const stated = effect ? listMeasures(effect, report.result) : [];
  return stated.find((name) => present.includes(name)) ?? present[0] ?? 'lost';
}

/** The names of the figures that may measure an effect, the closest first. */
function listMeasures(effect: StatedEffect, { work, messages }: RunResult): readonly string[] {
  if (isBacklog(effect)) return ['backlog'];
  const outcomes = work.groups
    .filter(({ state, reason }) => state === effect.state && effect.reasons?.includes(reason))
    .flatMap((group) => classifyGroup(group, messages) ?? []);
  return [effect.column ?? '', ...outcomes.map(nameFigure), 'outage', 'ends'];
}

function nameFigure(outcome: JobOutcome): string {
  return toTimelineKind(outcome).replaceAll(' ', '-');
}

/** The figures that a page shows only if they come first. */
function listOtherFigures({ result, depth }: RunReport): readonly KeyFigure[] {
  const { scorecard, answer } = result;
  const { messages } = measureKeyMetrics(result);
  const toValue = (count: number) => ({ value: formatNumber(count), isZero: count === 0 });
  const ofOutcomes = jobOutcomes
    .filter((outcome) => outcome !== 'lost' && outcome !== 'duplicates')
    .map((outcome) => ({
      name: nameFigure(outcome),
      label: nameLane(toTimelineKind(outcome), findPublisherWords(result)),
      tone: chooseTimelineTone(toTimelineKind(outcome)),
      ...toValue(messages[outcome]),
      note: messages[outcome] === 1 ? 'message' : 'messages',
    }));
  return [
    ...ofOutcomes,
    {
      name: 'unroutable',
      label: 'Unroutable',
      tone: COLUMN_TONES.unroutable,
      ...toValue(scorecard.unroutable),
      note: 'reached no queue',
    },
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
      isZero: !answer.effects?.some(isBacklog),
      note: 'the longest queue',
    },
  ];
}

function listUsualFigures({ result }: RunReport): readonly KeyFigure[] {
  const metrics = measureKeyMetrics(result);
  const { messages, redelivered, outage } = metrics;
  const copies = countJobOutcomes(result);
  // The table of consumers counts a message once for each subscriber.
  const noteCopies = (outcome: 'lost' | 'duplicates'): string =>
    copies[outcome] > messages[outcome] ? `${formatNumber(copies[outcome])} across all subscribers` : '';
  const join = (...notes: readonly string[]): string => notes.filter((note) => note !== '').join('; ');
  return listKeyFigures(
    { lost: messages.lost, duplicated: messages.duplicates, redelivered, outage },
    {
      lost: join(describeLoss(result, metrics), noteCopies('lost')),
      duplicated: join('processed twice or more', noteCopies('duplicates')),
      redelivered: 'flagged deliveries',
      outage: describeOutage(result, metrics),
    },
  );
}

/** Whether the lost messages were confirmed. No loss is no all-clear, so it names the other outcomes. */
function describeLoss(result: RunResult, { messages }: KeyMetrics): string {
  const { work, messages: counts } = result;
  if (messages.lost === 0) {
    const others = jobOutcomes
      .filter((outcome) => outcome !== 'duplicates' && messages[outcome] > 0)
      .map(
        (outcome) => `${formatNumber(messages[outcome])} ${nameOutcome(outcome, findPublisherWords(result))}`,
      );
    return others.length > 0
      ? `but ${others.join(', ')}`
      : `of ${formatCounted(countEntered(result), 'message')}`;
  }
  const confirmed = work.groups
    .filter((group) => group.confirmed && classifyGroup(group, counts) === 'lost')
    .reduce((sum, group) => sum + group.messages, 0);
  if (confirmed === messages.lost) return 'confirmed messages';
  if (confirmed === 0) return `of ${formatCounted(countEntered(result), 'message')}`;
  return `${formatNumber(confirmed)} confirmed, ${formatNumber(messages.lost - confirmed)} unconfirmed`;
}

function describeOutage({ duration }: RunResult, { outage }: KeyMetrics): string {
  if (outage.end === 'never') return `from ${formatMoment(duration - outage.seconds)} to the end of the run`;
  if (!isNoticeable(outage)) return '';
  return outage.end === 'cut_short' ? 'the client stopped while it waited' : 'the longest wait';
}
