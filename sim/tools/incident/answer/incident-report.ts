/** Adds the faults and their replay to what the logs show, for the page about an incident. */
import type { FaultReport, IncidentReport, LogReport, ReplayReport } from './report-data.ts';
import { readPackageVersion } from '../../../engine/package.ts';
import { toPrintable } from '../../../text/printable.ts';
import { MINUTE_MS, toWallClock } from '../logs/calendar.ts';
import type { Logs } from '../logs/log-book.ts';
import type { Reconstruction } from '../reconstruction.ts';
import { indexByKey, type ComparableEvent } from '../replay/event-match.ts';
import type { LogExamination } from '../examination.ts';
import type { ExplainedIncident } from '../replay/explanations.ts';
import { describeFault, nameFault } from '../faults/fault-words.ts';
import { createProseNamer } from '../node-names.ts';
import { describeLikeness, describeLoss, describeInterpretations, describeRemedy } from './replay-words.ts';
import type { IncidentReplay } from '../replay/replay.ts';
import { findWorstMoment } from './worst-moment.ts';
import { listSeriesCaveats } from '../../../scenario/series.ts';

export interface Replayed {
  readonly scenario: string;
  readonly assumptions: readonly string[];
  /** Null if nothing was simulated. */
  readonly explained: ExplainedIncident | null;
  readonly logs: Logs;
  /** True if the user gave clients or a rate. */
  readonly hasTraffic: boolean;
}

/** `replayed` is null if the logs show no fault. */
export function buildIncidentReport(
  { reconstruction, leading }: LogExamination,
  fromLogs: LogReport,
  replayed: Replayed | null,
): IncidentReport {
  const atMs = leading?.lastMs ?? reconstruction.incident?.fromMs;
  const { replay, only } = replayed?.explained ?? {};
  const replayReport = replay === undefined ? null : buildReplayReport(replay, replayed!);
  return {
    ...fromLogs,
    caveats: [
      ...fromLogs.caveats,
      ...(replayReport?.caveats ?? []),
      ...(only ? [`The simulation matches the logs only if ${only.text.replace(/\.$/, '')}.`] : []),
      ...(replay?.losses === null ? ['No simulated run matches the logs, so message loss is unknown.'] : []),
    ],
    version: readPackageVersion(),
    day: atMs === undefined ? '' : toWallClock(atMs, reconstruction.offsetMinutes).date,
    faults:
      reconstruction.incident === null || replayed === null
        ? []
        : buildFaultReports(reconstruction, replayed),
    worstMoment:
      reconstruction.incident === null || replayed === null
        ? null
        : findWorstMoment(reconstruction, replayed.logs),
    replay: replayReport,
    scenario: replayed?.scenario ?? null,
  };
}

function readSeries(scenario: string): string {
  return /^rabbitmq: "(.*?)"/m.exec(scenario)?.[1] ?? '';
}

function buildFaultReports(
  { incident, offsetMinutes }: Reconstruction,
  { logs }: Replayed,
): readonly FaultReport[] {
  const offsetMs = offsetMinutes * MINUTE_MS;
  return incident.faults.map((fault) => ({
    text: toPrintable(describeFault(fault, createProseNamer(logs))),
    name: toPrintable(nameFault(fault, createProseNamer(logs))),
    because: fault.because,
    or: fault.or,
    fromMs: fault.atMs + offsetMs,
    toMs: (fault.untilMs ?? fault.atMs) + offsetMs,
  }));
}

function buildReplayReport(
  replay: IncidentReplay,
  { hasTraffic, scenario, assumptions }: Replayed,
): ReplayReport {
  const { losses, why, remedy, recovery, logged, best, fromS, readings } = replay;
  const inLogs = indexByKey(logged);
  const inRun = indexByKey(best.simulated);
  const toOffsetSeconds = (event: ComparableEvent | undefined): number | null =>
    event === undefined ? null : event.seconds - fromS;
  const canTell = losses !== null && hasTraffic && losses.of > 0;
  return {
    hasTraffic,
    caveats: [...listSeriesCaveats([readSeries(scenario)]), ...assumptions],
    likeness: `${describeLikeness(replay)}.`,
    events: [...indexByKey([...logged, ...best.simulated]).values()]
      .map(({ key, text }) => ({
        text: toPrintable(text),
        loggedS: toOffsetSeconds(inLogs.get(key)),
        simulatedS: toOffsetSeconds(inRun.get(key)),
      }))
      .toSorted((a, b) => (a.loggedS ?? a.simulatedS ?? 0) - (b.loggedS ?? b.simulatedS ?? 0)),
    impact: losses === null ? '' : `${describeLoss(losses, hasTraffic)}.`,
    why: canTell && why !== '' ? `In one matching run: ${why}` : '',
    readings: canTell ? describeInterpretations(readings) : [],
    remedy: canTell && remedy !== null ? describeRemedy(remedy) : '',
    ...(recovery && { recovery }),
  };
}
