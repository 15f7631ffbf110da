/** Why one configuration is preferred to another, in the figures of their scorecards. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { compareSeverity, seriousColumns } from '../../analysis/scorecard/run-order.ts';
import { formatScorecardCell, nameColumn } from '../scorecard/scorecard-table.ts';
import { formatColumn } from '../scorecard/scorecard-words.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  hasProblem,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import { capitalise, formatNumber, formatSeconds, list, listFew } from '../../text/phrases.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';
import { averageRuns, type Contender, findLead, missesDetection } from '../../analysis/sweep/measures.ts';
import { listOwnCriticalFindings, listOwnLiabilities } from '../../analysis/sweep/risk-order.ts';
import { formatMean } from './remarks.ts';
import type { ConfigurationRisk, SweepCell } from '../../analysis/sweep/sweep.ts';

type Measured = Exclude<ScorecardColumn, 'ends'> | 'latency';

/** The most columns that a sentence names. The table has the others. */
const COLUMNS_MAX = 2;

/** Whether anything is lost, and the worst of `columns` and of the serious ones that have anything to show. */
function listMetrics(
  runs: readonly Scorecard[],
  columns: readonly ScorecardColumn[],
  sides: readonly Contender[],
): readonly string[] {
  const worst = mergeScorecards(runs);
  const shown = rankedColumns.filter(
    (column) => hasProblem(worst, column) && (columns.includes(column) || seriousColumns.includes(column)),
  );
  const isLossless = worst.lost + worst.dropped === 0 && !worst.isIncomplete;
  return [
    ...(isLossless ? [describeNoLoss(sides)] : []),
    ...shown.slice(0, COLUMNS_MAX).map((column) => formatColumn(runs, column)),
  ];
}

function describeNoLoss(sides: readonly Contender[]): string {
  const atStake = Math.max(...sides.map(countAtStake));
  if (atStake > 0) return `${formatNumber(atStake)} lost if the other side of its split-brain wins`;
  return `nothing lost ${sides.find(({ scope }) => scope !== undefined)?.scope ?? ''}`.trimEnd();
}

function countAtStake({ scorecards }: Contender): number {
  return scorecards.reduce((most, { atStake = 0 }) => Math.max(most, atStake), 0);
}

/** For a comparison without a map. `winner` is absent in a draw. */
export function listWrittenFaultCaveats(
  sides: readonly Pick<Contender, 'fault'>[],
  winner?: Contender,
): readonly string[] {
  const nouns = new Set(sides.flatMap(({ fault }) => fault?.noun ?? []).map(nameFaultKind));
  if (nouns.size === 0) return [];
  const scope = `Only the written ${nouns.size > 1 ? 'faults were' : `${[...nouns][0]} was`} compared`;
  return winner !== undefined && missesDetection(winner)
    ? [`${scope}, and with ${winner.name} the cluster never noticed it. Try a longer one.`]
    : [`${scope}. Other lengths or placements may rank differently.`];
}

function nameWithMetrics({ name }: Contender, metrics: readonly string[]): string {
  return metrics.length === 0 ? name : `${name} (${metrics.join(', ')})`;
}

/** `pause_minority (nothing lost, 870 unconfirmed) beats autoheal (1,220 lost).` */
export function describeLead(own: Contender, rival: Contender, isUnfinished = false): string {
  const { better, worse } = compareScorecards(rival.scorecards, own.scorecards);
  const lead = findLead(own, rival);
  const gains = rankedColumns.filter((column) => better.includes(column)).slice(0, COLUMNS_MAX);
  const readWorst = ({ scorecards }: Contender, column: ScorecardColumn): number =>
    formatScorecardCell(scorecards, column).value ?? Infinity;
  // Where the worst runs alone would deny the lead, the averages state it.
  const isHidden = (column: Measured): boolean =>
    column === 'latency' || readWorst(own, column) >= readWorst(rival, column);
  const isByStake = lead === 'lost' && countAtStake(rival) > readWorst(rival, 'lost');
  const averaged = lead !== null && !isByStake && lead !== 'ends' && isHidden(lead) ? lead : null;
  const visible = gains.filter((column) => column !== averaged);
  const addAverage = (side: Contender, metrics: readonly string[]): string =>
    nameWithMetrics(side, averaged === null ? metrics : [...metrics, formatAverage(side, averaged)]);
  const theirs = [
    ...(isByStake && !visible.includes('lost') ? [describeNoLoss([rival])] : []),
    ...visible.map((column) => formatColumn(rival.scorecards, column)),
    ...(isUnfinished ? ['some runs did not finish'] : []),
  ];
  return `${addAverage(own, listMetrics(own.scorecards, [...visible, ...worse], [own]))} beats ${addAverage(rival, theirs)}.`;
}

/** Follows a sentence about `own`: `It also beats autoheal (103 unconfirmed on average, against 25 …).` */
export function describeFurtherLead(own: Contender, rival: Contender, isUnfinished: boolean): string {
  const lead = findLead(own, rival);
  if (isUnfinished || lead === null || lead === 'ends' || countAtStake(rival) > 0)
    return describeLead(own, rival, isUnfinished);
  return `It also beats ${rival.name} (${formatAverage(rival, lead)}, against ${formatAverage(own, lead)}).`;
}

function formatAverage(side: Contender, column: Measured): string {
  if (column === 'latency') return `latency ${formatSeconds(side.latency.mean)}`;
  if (column !== 'outage')
    return `${formatMean(averageRuns(side, (run) => run[column]))} ${nameColumn(column, side.scorecards)} on average`;
  const endless = side.scorecards.filter(({ outage }) => outage.end === 'never').length;
  return endless > 0
    ? `an outage without end in ${endless} of ${side.runs} runs`
    : `outage ${formatSeconds(averageRuns(side, ({ outage }) => outage.seconds))} on average`;
}

/** The columns in which any of the others differs from the first, the worst first. */
export function listDifferences([first, ...others]: readonly Contender[]): readonly ScorecardColumn[] {
  const differing = others.flatMap(({ scorecards }) => {
    const { better, worse } = compareScorecards(first!.scorecards, scorecards);
    return [...better, ...worse];
  });
  return rankedColumns.filter((column) => differing.includes(column));
}

/** `outage (13 s to 26 s)`, from the worst run of each. */
function formatSpan(all: readonly Contender[], column: ScorecardColumn): string {
  const cells = all
    .map(({ scorecards }) => formatScorecardCell(scorecards, column))
    .toSorted((a, b) => (a.value ?? Number.MAX_VALUE) - (b.value ?? Number.MAX_VALUE));
  const [least, most] = [cells[0]!.text, cells.at(-1)!.text];
  return least === most ? column : `${column} (${least} to ${most})`;
}

/** Equal configurations may be equally bad, so the sentence ends with their figures. `subject` names them all. */
export function describeDraw(all: readonly Contender[], subject: string): string {
  // Runs are counted within one configuration, as in the table.
  const [worst] = all.toSorted((a, b) =>
    compareSeverity(mergeScorecards(b.scorecards), mergeScorecards(a.scorecards)),
  );
  const metrics = listMetrics(worst!.scorecards, [], all);
  const spans = listDifferences(all).map((column) => formatSpan(all, column));
  const draw =
    spans.length === 0
      ? `This scenario cannot tell ${subject} apart`
      : `${capitalise(subject)} differ only in ${list(spans)}`;
  return metrics.length === 0
    ? `${draw}.`
    : `${draw}${spans.length === 0 ? ':' : ';'} ${metrics.join(', ')}.`;
}

/** Why a configuration with a better scorecard is not ranked higher than `rival`. */
export function describeEvasion({ name, work }: Contender, rival: Contender): string {
  const isHigher = (key: 'discarded' | 'acknowledgedEarly'): boolean => work[key].mean > rival.work[key].mean;
  const less = `does less work: ${formatMean(work.jobs.mean)} messages instead of ${formatMean(rival.work.jobs.mean)}`;
  const how = isHigher('acknowledgedEarly') ? 'acknowledges more messages before processing them' : less;
  return `${name} only looks better than ${rival.name} because it ${isHigher('discarded') ? 'drops more messages' : how}.`;
}

/** Why `own` wins a tie; empty if it is only the first of its equals. */
export function describePreference(own: SweepCell, equals: readonly SweepCell[]): string {
  // No preference is stated if `own` has risks that its equals lack, because no run has weighed them.
  if (listOwnLiabilities(own, equals).length > 0) return '';
  const avoided = equals.flatMap((other) => listOwnLiabilities(other, [own]));
  const riskier = equals.filter((other) => listOwnLiabilities(other, [own]).length > 0);
  const unlike = riskier.length < equals.length ? `, unlike ${listNames(riskier)}` : '';
  const keepsDefaults = equals.some(
    (other) =>
      !riskier.includes(other) &&
      other.series === own.series &&
      (other.changedDefaults ?? 0) > (own.changedDefaults ?? 0),
  );
  return list([
    equals.some(({ series }) => series < own.series) ? 'runs a newer version' : '',
    keepsDefaults ? "keeps RabbitMQ's default" : '',
    avoided.length > 0 ? `avoids ${formatLiabilities(avoided)}${unlike}` : '',
  ]);
}

export function listNames(cells: readonly Pick<Contender, 'name'>[]): string {
  // Names may contain commas.
  return listFew(
    cells.map(({ name }) => `"${name}"`),
    'others',
  );
}

/** Quotes a name that contains a comma, so that it reads as one name in a list. */
export function quoteIfNeeded(name: string): string {
  return name.includes(',') ? `"${name}"` : name;
}

function formatLiabilities(liabilities: readonly ConfigurationRisk[]): string {
  const labels = new Set(liabilities.flatMap(({ name, finding }) => (finding ? `"${name}"` : [])));
  const others = liabilities
    .filter(({ finding }) => finding === undefined)
    .map(({ name, removedIn }) => (removedIn === null ? name : `${name} (removed in RabbitMQ ${removedIn})`));
  const findings = labels.size === 0 ? '' : `the ${labels.size > 1 ? 'risks' : 'risk'} ${list([...labels])}`;
  return list([findings, ...new Set(others)]);
}

/**
 * Warns of the critical findings of `check` that a chosen configuration has and some rival lacks, because the
 * scenario's fault may never show them. Configurations with the same finding share a caveat.
 */
export function listRiskCaveats(
  chosen: readonly { readonly own: Contender; readonly rivals: readonly Contender[] }[],
): readonly string[] {
  const risks = chosen.flatMap(({ own, rivals }) =>
    listOwnCriticalFindings(own, rivals).map(({ kind, message }) => ({ own, text: `(${kind}): ${message}` })),
  );
  return [...groupBy(risks, ({ text }) => text)].map(([text, same]) => {
    const names = same.length === 1 ? same[0]!.own.name : listNames(same.map(({ own }) => own));
    return `Critical risk with ${names} ${text}`;
  });
}

/** Empty unless `own` needs a removed feature that some rival does without. */
export function listRemovalCaveats(own: Contender, rivals: readonly Contender[]): readonly string[] {
  const features = listOwnLiabilities(own, rivals).filter(({ removedIn }) => removedIn !== null);
  return features.length === 0 ? [] : [`With ${own.name}, you depend on ${formatLiabilities(features)}.`];
}
