/** Puts into words what the logs show by themselves. The terminal prints this before anything is simulated. */
import type { DiagnosisReport, IncidentHeadline, LogReport, TimelineEntry } from './report-data.ts';
import { formatNumber, formatSeconds } from '../../../text/phrases.ts';
import { toPrintable } from '../../../text/printable.ts';
import { MINUTE_MS, formatMoment, toWallClock } from '../logs/calendar.ts';
import {
  type Diagnosis,
  type LogEvidence,
  formatCause,
  type RankedDiagnosis,
} from '../diagnoses/diagnosis.ts';
import type { LogExamination } from '../examination.ts';
import { listCoverageCaveats, chooseHeadline, buildIncidentHeadline } from './headline.ts';
import type { TimelineRow } from './timeline.ts';

/** A shorter range is about as exact as the seconds that are shown. */
const rangeMinMs = 1_500;

export function buildLogReport(examination: LogExamination): LogReport {
  const { reconstruction, leading, replacesIncident } = examination;
  const { offsetMinutes } = reconstruction;
  const incident = reconstruction.incident === null ? null : reconstruction;
  const diagnoses = examination.diagnoses.map((each) => buildDiagnosisReport(each, examination));
  return {
    headline: toPrintableHeadline(chooseHeadline(examination)),
    leading: leading === null ? null : diagnoses[0]!,
    alsoHappened:
      incident === null || leading === null || replacesIncident
        ? null
        : toPrintableHeadline(buildIncidentHeadline(incident, examination.release)),
    diagnoses,
    unrecognized: examination.unrecognized.map((group) => ({
      level: group.level,
      shape: group.shape,
      evidence: describeEvidence(group, offsetMinutes),
    })),
    timeline: (incident?.timeline ?? []).map((row) => formatRow(row, offsetMinutes)),
    others: reconstruction.others.map(({ fromMs, sentence }) => ({
      time: formatMoment(fromMs, offsetMinutes),
      sentence: toPrintable(sentence),
      to: formatMoment(fromMs + MINUTE_MS, offsetMinutes).slice(0, -3),
    })),
    caveats: listCoverageCaveats(examination),
    remarks: reconstruction.remarks.map((remark) =>
      toPrintable(remark.endsWith('.') ? remark : `${remark}.`),
    ),
  };
}

function formatRow(
  { earliestMs, latestMs, source, isFault, text }: TimelineRow,
  offsetMinutes: number,
): TimelineEntry {
  const from = toWallClock(earliestMs, offsetMinutes);
  const to = toWallClock(latestMs, offsetMinutes);
  const until = to.date === from.date ? to.time : `${to.date} ${to.time}`;
  return {
    atMs: earliestMs + offsetMinutes * MINUTE_MS,
    day: from.date,
    time: from.time,
    margin: latestMs - earliestMs < rangeMinMs ? '' : `between ${from.time} and ${until}`,
    source: source === null ? '' : `${toPrintable(source.file.replace(/^.*[/\\]/, ''))}:${source.line}`,
    isFault,
    text: toPrintable(text),
  };
}

function toPrintableHeadline(headline: IncidentHeadline): IncidentHeadline {
  const { sentence, why, doThis } = headline;
  return { ...headline, sentence: toPrintable(sentence), why: toPrintable(why), doThis: toPrintable(doThis) };
}

function describeEvidence(
  { file, line, count, firstMs, lastMs }: LogEvidence,
  offsetMinutes: number,
): string {
  const times = ['', 'once', 'twice'][count] ?? `${formatNumber(count)} times`;
  const place = `${toPrintable(file)}:${line}, ${times}`;
  if (firstMs === null || lastMs === null) return place;
  const first = formatMoment(firstMs, offsetMinutes);
  const last = formatMoment(lastMs, offsetMinutes);
  if (first === last || count === 1) return `${place} at ${first}`;
  const { date, time } = toWallClock(lastMs, offsetMinutes);
  return `${place} from ${first} to ${first.startsWith(date) ? time : last}`;
}

function buildDiagnosisReport(diagnosis: RankedDiagnosis, examination: LogExamination): DiagnosisReport {
  const { label, severity, summary, fix, prevention, evidence, periods, status, resolvedMs } = diagnosis;
  const { offsetMinutes } = examination.reconstruction;
  const offsetMs = offsetMinutes * MINUTE_MS;
  // A problem with a known end lasts from its last line until then.
  const untilMs = (nth: number): number =>
    status === 'resolved' && nth === periods.length - 1 ? (resolvedMs ?? 0) : 0;
  return {
    label,
    severity,
    summary: toPrintable(summary),
    cause: toPrintable(formatCause(diagnosis)),
    fix: toPrintable(fix),
    prevention: toPrintable(prevention),
    status: describeStatus(diagnosis, offsetMinutes),
    origin: describeOrigin(diagnosis),
    delay: examination.leading === null ? '' : describeDelay(diagnosis),
    role: classifyRole(diagnosis, examination),
    evidence: evidence.map((each) => describeEvidence(each, offsetMinutes)),
    periods: periods.map(([fromMs, toMs], nth) => ({
      fromMs: fromMs + offsetMs,
      toMs: Math.max(toMs, untilMs(nth)) + offsetMs,
    })),
  };
}

function describeStatus(
  { status, resolvedMs, isBootFailure, periods }: Diagnosis,
  offsetMinutes: number,
): string {
  if (status === 'unknown') return '';
  if (status === 'unresolved')
    return isBootFailure
      ? 'The logs show no successful start after this.'
      : 'The logs show no recovery from this.';
  const what = isBootFailure ? 'Resolved: the node started' : 'Resolved';
  if (resolvedMs === null) return `${what} later in the log.`;
  const [latestFromMs] = periods.at(-1) ?? [];
  const lasted =
    latestFromMs === undefined ? '' : `, after ${formatSeconds((resolvedMs - latestFromMs) / 1_000)}`;
  return `${what} at ${formatMoment(resolvedMs, offsetMinutes)}${lasted}.`;
}

function describeOrigin({ causedBy, toFault, severity, signature }: RankedDiagnosis): string {
  if (severity === 'info' && signature.isCommon === true) return 'Healthy nodes log this too.';
  if (causedBy !== null) return `Possibly an effect of another problem (${causedBy.label}).`;
  return toFault === 'follows' ? 'Possibly an effect of the failure on the timeline.' : '';
}

function describeDelay({ causedBy, firstMs }: RankedDiagnosis): string {
  const delayMs = (firstMs ?? 0) - (causedBy?.firstMs ?? firstMs ?? 0);
  return delayMs >= 1_000 ? `${formatSeconds(Math.round(delayMs / 1_000))} later` : '';
}

function classifyRole(
  diagnosis: RankedDiagnosis,
  { leading, diagnoses }: LogExamination,
): DiagnosisReport['role'] {
  if (diagnosis === leading) return 'problem';
  if (diagnosis.toFault === 'restates') return 'restated';
  // What is routine by itself matters if it is about the queue of the headline.
  const isRelated = diagnosis.subjects
    .get('queue')
    ?.some((each) => leading?.subjects.get('queue')?.includes(each));
  if (diagnosis.severity === 'info') return isRelated === true ? 'impact' : 'minor';
  // A chain of consequences directly follows its root in the ranking.
  const root = diagnoses
    .slice(0, diagnoses.indexOf(diagnosis) + 1)
    .findLast(({ causedBy }) => causedBy === null);
  return root === leading || (leading === null && root?.toFault !== null) ? 'impact' : 'problem';
}
