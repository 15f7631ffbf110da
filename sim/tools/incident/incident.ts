/** Diagnoses a cluster from the logs of its nodes, and replays its faults in the simulator. */
import type { AsyncFeature, Rounds } from '../../runner/rounds.ts';
import { type FeatureOptions, runFeature, type Session } from '../../runner/runner.ts';
import { readText } from '../../inputs/text-file.ts';
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import type { ConfSetting } from '../readers/cluster/conf-file.ts';
import { joinSettings, readSettingsFile } from '../readers/project/settings-file.ts';
import type { IncidentReport, LogReport } from './answer/report-data.ts';
import { buildIncidentAnswer } from './answer/incident-answer.ts';
import type { Logs } from './logs/log-book.ts';
import { toReconstructionJson, reconstructIncident, type Reconstruction } from './reconstruction.ts';
import { varyBeginnings } from './replay/beginnings.ts';
import { createAliases, realNames } from './diagnoses/aliases.ts';
import { Collector } from './diagnoses/collector.ts';
import { type LogExamination, toExaminationJson, examine } from './examination.ts';
import { type ExplainedIncident, tryExplanations } from './replay/explanations.ts';
import { buildIncidentReport, type Replayed } from './answer/incident-report.ts';
import { buildLogReport } from './answer/log-report.ts';
import { readLogs } from './request/log-window.ts';
import { createNameShortener } from './node-names.ts';
import { listOtherReadings } from './replay/readings.ts';
import { renameClients, renameDefinitions, renameSettings } from './rename/rename-cluster.ts';
import { renameLogs } from './rename/rename.ts';
import { toReplayJson } from './answer/replay-words.ts';
import { type IncidentInputs, type ReadInputs, readInputs } from './request/request.ts';
import { countIncidentEvents, isLogged, listLoggedEvents } from './replay/event-match.ts';
import { type ReplayScenario, writeReplayScenario } from './replay/write-scenario.ts';
import { isAutohealPending } from './evidence/split.ts';
import { chooseSetup, type ReplaySetup } from './replay/cluster-setup.ts';
import { parseOldRelease } from '../readers/cluster/broker-version.ts';
import { addOldRelease } from './answer/old-release.ts';
import { listLoggedQueues } from './replay/queue-homes.ts';

export interface IncidentRequest extends IncidentInputs {
  /** For Watership's own command line: receives what the logs show, and a first scenario, before any simulation. */
  readonly onLogsRead?: (fromLogs: LogReport, scenario: string | null) => void;
}

export interface IncidentResult {
  readonly answer: ToolAnswer;
  /** What `watership incident --json` prints. */
  readonly data: ReturnType<typeof buildData>;
  /** The text of a scenario that reproduces the incident; null if the logs show no fault to replay. */
  readonly scenario: string | null;
}

/** Adds what the command's own text and pages need. */
export interface InternalIncidentResult extends IncidentResult {
  readonly internal: { readonly report: IncidentReport; readonly explained: ExplainedIncident | null };
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export function incident(
  request: IncidentRequest,
  options?: FeatureOptions,
): Promise<InternalIncidentResult> {
  return runFeature((session) => explainIncident(request, session), options);
}

async function* explainIncident(
  request: IncidentRequest,
  session: Session,
): AsyncFeature<InternalIncidentResult> {
  const given = readInputs(request);
  const files = given.conf
    .map((file) => ({ file, text: readText(file) }))
    .map((each, _, all) => readSettingsFile(each, all));
  const written = joinSettings(files);
  const ticktime = Number(written.find(({ key }) => key === 'net_ticktime')?.value ?? Number.NaN);
  const collector = new Collector();
  const read = await readLogs(given, (entry) => collector.add(entry));
  collector.end();
  await session.checkpoint();
  const { logs, inputs, settings, aliases } =
    request.rename === true
      ? renameInputs(read.logs, given, written)
      : { logs: read.logs, inputs: given, settings: written, aliases: realNames };
  const reconstruction = reconstructIncident(logs, ticktime > 0 ? ticktime * 1_000 : null, read.windows);

  const version = files.find((file) => file.version !== null)?.version ?? null;
  const setup = reconstruction.incident && chooseSetup(logs, reconstruction.incident, { settings, version });
  const logged = setup?.release ?? logs.events.findLast(({ event }) => event === 'booting')?.version;
  const release = logged ? parseOldRelease(logged) : files.find((file) => file.release)?.release;
  const examination = examine({ ...read, collector }, reconstruction, aliases, release);
  const queues = reconstruction.incident === null ? [] : listLoggedQueues(reconstruction.incident, logs);
  const observed = addOldRelease(
    buildLogReport(examination),
    release,
    logs.events.map(({ event }) => event),
    queues.map(({ type }) => type),
  );
  if (reconstruction.incident === null || setup === null) {
    request.onLogsRead?.(observed, null);
    return buildResult(examination, observed, null);
  }
  const known = { logs, reconstruction, setup };
  // Errors in the other files surface here, before any part of the answer is printed.
  const first = buildScenario(inputs, known);
  const fromLogs = { ...observed, caveats: [...observed.caveats, ...first.conflicts] };
  request.onLogsRead?.(fromLogs, first.text);
  session.announce({ status: 'replaying the incident' });
  const explained = request.simulate === false ? null : yield* simulateIncident(first, known, inputs);
  const { text: scenario, assumptions } = explained?.scenario ?? first;
  const hasTraffic = request.clients !== undefined || request.ratePerSecond !== undefined;
  return buildResult(examination, fromLogs, { scenario, assumptions, explained, logs, hasTraffic });
}

function buildResult(
  examination: LogExamination,
  fromLogs: LogReport,
  replayed: Replayed | null,
): InternalIncidentResult {
  const report = buildIncidentReport(examination, fromLogs, replayed);
  const explained = replayed?.explained ?? null;
  return {
    answer: buildIncidentAnswer(report, (explained?.replay.losses?.most ?? 0) > 0),
    data: buildData(examination, report, explained),
    scenario: report.scenario,
    internal: { report, explained },
  };
}

function buildData(
  examination: LogExamination,
  { headline, caveats }: LogReport,
  explained: ExplainedIncident | null,
) {
  return {
    ...toReconstructionJson(examination.reconstruction, examination.release),
    // These two belong to the headline, so a leading diagnosis provides them.
    ...(examination.leading !== null && { why: headline.why, do_this: headline.doThis }),
    headline: headline.sentence,
    caveats,
    ...toExaminationJson(examination),
    ...(explained && { replay: toReplayJson(explained.replay) }),
    ...(explained?.only && { only_if: explained.only.text }),
  };
}

function renameInputs(found: Logs, given: ReadInputs, written: readonly ConfSetting[]) {
  const { logs, names } = renameLogs(found, given.files, createNameShortener(found.members));
  const { definitions, clients } = given;
  const aliases = createAliases(names);
  return {
    logs: { ...logs, events: logs.events.map((event) => ({ ...event, file: aliases.logFile(event.file) })) },
    aliases,
    settings: renameSettings(written, names),
    inputs: {
      ...given,
      definitions: definitions && { ...definitions, text: renameDefinitions(definitions.text, names) },
      clients: clients && renameClients(clients, names),
    },
  };
}

interface Found {
  readonly logs: Logs;
  readonly reconstruction: Reconstruction;
  readonly setup: ReplaySetup;
}

function buildScenario(
  { definitions, clients, rate }: ReadInputs,
  { logs, reconstruction, setup }: Found,
  happened = reconstruction.incident,
): ReplayScenario {
  return writeReplayScenario({
    logs,
    incident: happened,
    findings: reconstruction.findings,
    setup,
    definitions,
    clients,
    rate,
    description: `One possible reading of the logs. ${reconstruction.summary.sentence}`,
  });
}

function simulateIncident(
  first: ReplayScenario,
  found: Found,
  inputs: ReadInputs,
): Rounds<ExplainedIncident, unknown> {
  const { logs, reconstruction } = found;
  const readings = listOtherReadings(reconstruction.incident, logs);
  const others = readings.map((reading) => ({
    reading,
    beginnings: varyBeginnings(reading.incident).map((each) => buildScenario(inputs, found, each)),
  }));
  const rest = varyBeginnings(reconstruction.incident).slice(1);
  const beginnings = [first, ...rest.map((each) => buildScenario(inputs, found, each))];
  const { clock, queues } = first;
  return tryExplanations(beginnings, others, (scenarios) => ({
    file: inputs.scenarioFile,
    texts: scenarios.map(({ text }) => text),
    assumed: first.assumed,
    logged: listLoggedEvents(logs, reconstruction.incident, createNameShortener(logs.members), clock, queues),
    allLogged: countIncidentEvents(logs, reconstruction.incident),
    isLogged: isLogged(logs, createNameShortener(logs.members), clock),
    isHealing: isAutohealPending(logs),
    fromS: clock.secondsOf(reconstruction.incident.fromMs),
    seeds: inputs.seeds,
  }));
}
