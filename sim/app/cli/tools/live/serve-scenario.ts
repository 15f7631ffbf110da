/** Serves a scenario to real clients until a program has ended or the user interrupts, and prints the result. */
import { readFileSync } from 'node:fs';
import type { Scenario } from '../../../../scenario/model.ts';
import { enableMqtt } from '../../../../scenario/protocol-support.ts';
import { MQTT_PORT } from '../../../../tools/adapters/broker/node-connection.ts';
import { parse } from '../../../../inputs/load.ts';
import { readPackageVersion } from '../../../../engine/package.ts';
import { formatCommandLine } from '../../../../engine/replay.ts';
import { runAtExit } from '../../../../tools/serve/at-exit.ts';
import { buildAuthorityVariables } from '../../../../tools/serve/authorities.ts';
import type { LiveCluster } from '../../../../tools/serve/live-cluster.ts';
import { ControlServer } from '../../../../tools/serve/live/control-server.ts';
import { CONTROL_VARIABLE, register } from '../../../../tools/serve/live/running.ts';
import type { HttpPorts } from '../../../../tools/serve/http-ports.ts';
import { openManagement } from '../../../../tools/serve/management/management-ports.ts';
import { METRICS_DISTANCE, openMetrics } from '../../../../tools/serve/metrics/metrics-ports.ts';
import { buildMqttVariables } from '../../../../tools/serve/mqtt/variables.ts';
import { type Ports, PortTaken } from '../../../../tools/serve/ports.ts';
import { discardAtExit, readRecording, RecordingError } from '../../../../tools/serve/recording.ts';
import { replayRecording } from '../../../../tools/serve/replay.ts';
import { createSecretMask } from '../../../../scenario/redaction/secret-mask.ts';
import { ServedCluster } from '../../../../tools/serve/served-cluster.ts';
import { watchWaits } from '../../../../tools/serve/waiting-clients.ts';
import { toPrintable } from '../../../../text/printable.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode, Interrupted, UsageError } from '../../../shared/errors.ts';
import {
  readAnswerForm,
  readLoadOptions,
  parseReportOption,
  readSeed,
  readTextOption,
  readWholeNumber,
} from '../../options.ts';
import { type OutputFile, guardOutputs } from '../../../shared/output-file.ts';
import { type PlannedSet, planRuns } from '../../../../runner/plan.ts';
import { listInputFiles, loadFiles } from '../../../../inputs/scenario-files.ts';
import { group, paragraph } from '../../../../output/document/blocks.ts';
import { formatFailure } from '../../../../commands/run/documents/failures.ts';
import { pointToNext } from '../../../../output/document/first-screen.ts';
import { buildRunDocument } from '../../../../commands/run/documents/run.ts';
import { describeSet, formatTotals } from '../../../../commands/run/documents/sets.ts';
import { SeedSet } from '../../../../commands/run/seed-set.ts';
import type { Terminal } from '../../terminal.ts';
import { print } from '../../presenter.ts';
import { printErr, printOut } from '../../print-blocks.ts';
import { formatNounWithNames } from '../../../../text/phrases.ts';
import process from 'node:process';
import { spawn } from 'cross-spawn';
import { writeResult } from '../../../../output/document/json/write-result.ts';
import type { ScenarioRun } from '../../../../output/scenario-run.ts';

const seedsMax = 10_000;
const speedMax = 1_000;

type ServeRequest = ReturnType<typeof readRequest>;

function readRequest({ operands, options, program = [] }: ParsedArguments) {
  const speed = Number(readTextOption(options, 'speed') ?? 1);
  if (!(speed > 0 && speed <= speedMax))
    throw new UsageError(`--speed must be greater than 0 and at most ${speedMax}`);
  const recording = readTextOption(options, 'replay');
  if (recording !== null && (operands.length > 0 || program.length > 0))
    throw new UsageError('--replay cannot be combined with FILE or COMMAND: the recording contains both');
  const port = readWholeNumber(options, 'port', 0, 65_535) ?? 5_672;
  const mqttPort = readWholeNumber(options, 'mqtt-port', 0, 65_535);
  return {
    file: operands[0] ?? null,
    program,
    host: readTextOption(options, 'host'),
    port,
    mqtt: options.mqtt === true || mqttPort !== null,
    mqttPort: mqttPort ?? (port === 0 ? 0 : MQTT_PORT),
    speed,
    seed: readSeed(options),
    seeds: readWholeNumber(options, 'seeds', 1, seedsMax),
    record: readTextOption(options, 'record'),
    replay: recording,
    json: options.json === true,
    form: readAnswerForm(options),
    details: options.details === true,
    ...parseReportOption(readTextOption(options, 'report') ?? (options.open === true ? 'report.html' : null)),
    open: options.open === true,
    load: readLoadOptions(options),
  };
}

/** Scenario without FILE. It permits transient queues, which 4.3 denies, because older applications need them. */
const THREE_NODES = `name: cluster
description: A fault-free three-node cluster.
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config:
  deprecated_features.permit.transient_nonexcl_queues: true
`;

interface ProgramEnd {
  /** Exit code of the program; 0 if there was none. */
  readonly code: number;
  /** Set if the user interrupted the program, which may still have exited with 0. */
  readonly interruption?: Interrupted;
}

const NO_PROGRAM: ProgramEnd = { code: 0 };

interface ServedRun extends ProgramEnd {
  readonly run: ScenarioRun;
  readonly again: string;
  /** The name of the scenario's file, for places in it. */
  readonly file: string;
}

export async function serve(given: ParsedArguments, { terminal }: CommandContext): Promise<number> {
  const request = readRequest(given);
  const { file, program, load } = request;
  const sets = request.replay === null ? planSets(request) : [];
  const runs = sets.reduce((sum, { seeds }) => sum + seeds, 0);
  if (runs > 1 && program.length === 0)
    throw new UsageError(
      `${file} expands to ${runs} runs (matrix × seeds)`,
      'add a command after -- to start for each run, or select one run with --seed and --set',
    );
  if (runs > 1 && (request.report !== null || request.record !== null))
    throw new UsageError(`--report and --record need a single run, but there are ${runs}`);
  if (runs > 1 && request.form !== null)
    throw new UsageError(`--answer needs a single run, but there are ${runs}`);
  return guardOutputs(async (open) => {
    const inputs = [...(file === null ? [] : listInputFiles([file], load.overrides)), ...program];
    const report = open(request.report, 'result', request.replay === null ? inputs : [request.replay]);
    // Only the user may read a recording, since it has data of applications.
    const record = request.replay === null ? open(request.record, 'result', inputs, { mode: 0o600 }) : null;
    if (runs > 1) return await serveSets(sets, request, terminal);
    const served =
      request.replay === null
        ? await serveOnce(sets[0]!.scenario, sets[0]!.firstSeed, request, terminal, record)
        : replayServedRun(request.replay, report !== null, terminal);
    const { run, code, again } = served;
    const { scenario: about, answer, failures } = run.result;
    const setting = { file: served.file, rerun: again, setFailures: [], notJudged: [] };
    const nextCommand = again && `${again} --report report.html`;
    const document = buildRunDocument(run, { ...setting, writesFiles: report !== null, nextCommand });
    const note = code !== 0 && group(paragraph(`Your command exited with code ${code}.`));
    const sheet = { about, answer, failures: failures.map(formatFailure) };
    print(
      { data: writeResult(run.result, request.details), document, sheet, rest: group(note, document.blocks) },
      request,
      terminal,
    );
    if (report !== null) {
      const { renderHtmlReport } = await import('../../../../runner/html-report.ts');
      report.write(await renderHtmlReport(run, again, request.reportForm));
      report.commit();
      (request.json || request.form !== null ? printErr : printOut)(
        terminal,
        pointToNext(null, { report: report.path }, { first: again }),
        { continues: true },
      );
      if (request.open) await (await import('../../open-page.ts')).openPage(report.path, terminal);
    }
    return code === 0 ? chooseExitCode(run) : code;
  });
}

/** Returns the function that prints everything except results: to stderr if stdout is for results only. */
function sayTo(terminal: Terminal, { json, form }: ServeRequest): (text: string) => void {
  return (text) => (json || form !== null ? terminal.err(text) : terminal.out(text));
}

function planSets(request: ServeRequest): readonly PlannedSet[] {
  const { file, load } = request;
  if (file === null) {
    const { overrides: set, allowUnmodelled } = load;
    const scenarios = parse(THREE_NODES, { name: 'cluster.yaml', set, allowUnmodelled, realClients: true });
    return planRuns([{ file: 'cluster.yaml', scenarios }], request);
  }
  const [loaded] = loadFiles([file], { ...load, realClients: true });
  if (loaded !== undefined && 'error' in loaded) throw loaded.error;
  // Without a program, only the first seed of the file is served.
  const seeds = request.seeds ?? (request.program.length === 0 ? 1 : null);
  return planRuns([loaded!], { ...request, seeds });
}

async function serveOnce(
  scenario: Scenario,
  seed: number,
  request: ServeRequest,
  terminal: Terminal,
  record: OutputFile | null = null,
): Promise<ServedRun> {
  const say = sayTo(terminal, request);
  const served = await open(scenario, seed, request);
  const { cluster, ports, urls, mqttUrls, recording, authority } = served;
  const width = Math.max(...ports.ports.map(({ node }) => node.length));
  for (const [index, { node }] of ports.ports.entries())
    say(`${[node.padEnd(width), urls[index], ...mqttUrls.slice(index, index + 1)].join('  ')}\n`);
  say(`${mqttUrls.length === 0 ? 'amqps' : 'TLS  '}     same ports, CA certificate ${authority}\n`);
  const control = await openControl(cluster, ports, request);
  say(control.text);
  warnOfUnknownPasswords(cluster, terminal);
  // A signal may come as soon as somebody has read "ready".
  const interruption = request.program.length === 0 ? awaitInterrupt(terminal) : null;
  say('ready\n');
  watchWaits(cluster, (text) => terminal.err(`${toPrintable(text)}\n`));
  const addresses = {
    AMQP_URL: urls[0],
    AMQP_URLS: urls.join(','),
    ...buildMqttVariables(mqttUrls),
    ...buildAuthorityVariables(authority),
    ...(control.api !== null && { AMQP_API_URL: control.api }),
    [CONTROL_VARIABLE]: control.url,
  };
  let ended: ProgramEnd;
  try {
    ended = await Promise.race([
      cluster.endedEarly.then(() => NO_PROGRAM),
      interruption ?? awaitProgram(request, addresses, terminal),
    ]);
  } catch (error) {
    await served.end();
    keep(recording, record);
    throw error;
  } finally {
    control.close();
  }
  const run = await served.end();
  keep(recording, record);
  const again = formatCommandLine(['serve', '--replay', record?.path ?? recording]);
  return { run, ...ended, again, file: scenario.source.file };
}

/** An application with a wrong password would work here, and fail on a real broker. */
function warnOfUnknownPasswords({ scenario, passwords }: LiveCluster, terminal: Terminal): void {
  const users = scenario.topology.users.map(({ name }) => name).filter((name) => !passwords.knows(name));
  if (users.length === 0) return;
  const text = `any password is accepted for ${formatNounWithNames('user', users)}, even a wrong one. Only passwords under "users" in the scenario file are checked.`;
  terminal.err(`${terminal.paintErr('yellow', 'warning:')} ${toPrintable(text)}\n`);
}

/** Copies the temporary recording to the user's file. */
function keep(recording: string, record: OutputFile | null): void {
  if (record === null) return;
  record.writeBytes(readFileSync(recording));
  record.commit();
  discardAtExit(recording);
}

const PORT_HINTS = {
  amqp: 'choose other ports with --port, for example --port 5700',
  mqtt: 'choose other ports with --mqtt-port, for example --mqtt-port 1900',
};

async function open(
  scenario: Scenario,
  seed: number,
  { host, port, mqtt, mqttPort, speed, report }: ServeRequest,
): Promise<ServedCluster> {
  try {
    return await ServedCluster.open(mqtt ? enableMqtt(scenario) : scenario, {
      version: readPackageVersion(),
      seed,
      speed,
      host,
      port,
      mqttPort,
      forReport: report !== null,
      recording: null,
      countsMetrics: true,
    });
  } catch (error) {
    if (error instanceof PortTaken) throw new UsageError(error.message, PORT_HINTS[error.protocol ?? 'amqp']);
    throw error;
  }
}

function replayServedRun(recording: string, forReport: boolean, terminal: Terminal): ServedRun {
  try {
    const run = replayRecording(recording, {
      version: readPackageVersion(),
      forReport,
      onOtherCourse: (fromUs) =>
        terminal.err(
          `This recording was made by another version of Watership, and the cluster behaves differently from ${(fromUs / 1_000_000).toFixed(3)} s on, or earlier. Client actions are replayed as recorded.\n`,
        ),
    });
    const { file } = readRecording(recording).beginning.experiment;
    return { run, code: 0, again: formatCommandLine(['serve', '--replay', recording]), file };
  } catch (error) {
    if (error instanceof RecordingError) throw new UsageError(error.message);
    throw error;
  }
}

async function serveSets(
  planned: readonly PlannedSet[],
  request: ServeRequest,
  terminal: Terminal,
): Promise<number> {
  const sets = planned.map((plan) => new SeedSet(plan));
  const commands = new Map<number, string>();
  let code = 0;
  for (const set of sets) {
    const { scenario, firstSeed, seeds } = set.plan;
    for (let seed = firstSeed; seed < firstSeed + seeds; seed += 1) {
      const served = await serveOnce(scenario, seed, request, terminal);
      if (served.interruption !== undefined) throw served.interruption;
      set.add(served.run);
      commands.set(seed, served.again);
      code = Math.max(code, served.code);
      if (request.json) terminal.out(`${JSON.stringify(writeResult(served.run.result, request.details))}\n`);
    }
    const replay = (seed: number): string => commands.get(seed)!;
    if (!request.json) printOut(terminal, describeSet(set, sets, replay));
  }
  if (!request.json && sets.length > 1)
    printOut(terminal, group(paragraph(formatTotals(sets))), { continues: true });
  if (code !== 0) return code;
  return sets.every((set) => set.verdict() === 'passed') ? ExitCode.held : ExitCode.failed;
}

interface ControlEndpoint {
  readonly text: string;
  readonly url: string;
  /** The address of the first node's HTTP API. Null if its port is taken. */
  readonly api: string | null;
  readonly close: () => void;
}

/** Distance between the port of RabbitMQ's management plugin and the port of its node: 15672 and 5672. */
const MANAGEMENT_DISTANCE = 10_000;

async function openControl(
  cluster: LiveCluster,
  { ports, host }: Ports,
  { port, host: asked }: ServeRequest,
): Promise<ControlEndpoint> {
  const { name } = cluster.scenario;
  const { renderLive } = await import('../../../../tools/serve/write-page.ts');
  const control = await ControlServer.open(cluster, renderLive(name));
  const management = await openManagement(cluster, host, port === 0 ? 0 : port + MANAGEMENT_DISTANCE, ports);
  const metrics = await openMetrics(cluster, {
    host,
    firstPort: port === 0 ? 0 : port + METRICS_DISTANCE,
    isPublic: asked !== null,
  });
  const unregister = register({ name, port: ports[0]!.port, url: control.url });
  const api = management && `http://guest:guest@${host}:${management.ports[0]!.port}/api/`;
  return {
    text: [
      `page      ${control.url}\n`,
      ...(api === null ? [] : [`HTTP API  ${api}\n`]),
      `metrics   ${metrics === null ? `unavailable: port ${port + METRICS_DISTANCE} or one of the next is in use` : formatAddresses(host, metrics)}\n`,
    ].join(''),
    url: control.url,
    api,
    close: () => {
      unregister();
      control.close();
      management?.close();
      metrics?.close();
    },
  };
}

/** The address of the first node's metrics, and the ports of the others. */
function formatAddresses(host: string, { ports: [first, ...others] }: HttpPorts): string {
  const also = others.length === 0 ? '' : `, also ${others.map(({ port }) => port).join(', ')}`;
  return `http://${host}:${first!.port}/metrics${also}`;
}

function awaitInterrupt(terminal: Terminal): Promise<ProgramEnd> {
  return new Promise((resolve) => {
    const stopListening = terminal.onInterrupt(() => {
      stopListening();
      resolve(NO_PROGRAM);
    });
  });
}

/** Runs the program, and resolves with its exit code. If a signal ended the program, the code is that of a shell. */
function awaitProgram(
  { program, json, form }: ServeRequest,
  addresses: NodeJS.ProcessEnv,
  terminal: Terminal,
): Promise<ProgramEnd> {
  const [name = '', ...words] = program;
  return new Promise((resolve, reject) => {
    const env = { ...process.env, ...addresses };
    const child = spawn(name, words, {
      env,
      stdio: ['inherit', json || form !== null ? 2 : 'inherit', 'inherit'],
    });
    const release = runAtExit(() => child.kill('SIGKILL'));
    let interruption: Interrupted | undefined;
    const stopListening = terminal.onInterrupt((signal) => {
      interruption = new Interrupted(signal);
      child.kill(signal);
    });
    const finish = (): void => {
      release();
      stopListening();
    };
    child.once('error', (error) => {
      finish();
      reject(new UsageError(createSecretMask(program, process.env)(`cannot run ${name}: ${error.message}`)));
    });
    child.once('exit', (code, signal) => {
      finish();
      const signalled = signal === 'SIGINT' ? ExitCode.interrupted : ExitCode.terminated;
      resolve({ code: code ?? signalled, ...(interruption && { interruption }) });
    });
  });
}

function chooseExitCode({ result }: ScenarioRun): ExitCode {
  return result.verdict === 'passed' ? ExitCode.held : ExitCode.failed;
}
