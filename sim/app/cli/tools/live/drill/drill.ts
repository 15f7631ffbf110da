/** The command `watership drill`. */
import process from 'node:process';
import type { DrillApplication } from '../../../../../tools/drill/application.ts';
import { prepareCommand } from '../../../../../tools/drill/command-drill.ts';
import {
  describeDrill,
  describeFailovers,
  describeNotWorking,
  describeStoppedDrill,
} from '../../../../../tools/drill/document.ts';
import {
  drillAll,
  type DrillOptions,
  type DrillResult,
  type FailoverResult,
} from '../../../../../tools/drill/drill.ts';
import { InvalidDrill } from '../../../../../tools/drill/invalid-drill.ts';
import { NotWorking } from '../../../../../tools/drill/not-working.ts';
import { parseNodeProgram } from '../../../../../tools/drill/program/node-program.ts';
import { ProgramParts } from '../../../../../tools/drill/program/parts.ts';
import { readDrill, selectFailovers } from '../../../../../tools/drill/scenario.ts';
import type { CommandContext, ParsedArguments } from '../../../command.ts';
import { ExitCode, UsageError } from '../../../../shared/errors.ts';
import { guardOutputs } from '../../../../shared/output-file.ts';
import { formatCommandLine } from '../../../../../engine/replay.ts';
import { createSecretMask } from '../../../../../scenario/redaction/secret-mask.ts';
import { type OutputOptions, readOutputOptions, present } from '../../../presenter.ts';
import { formatCounted } from '../../../../../text/phrases.ts';
import { readTextOption, readListOption } from '../../../options.ts';
import { printErr } from '../../../print-blocks.ts';
import { buildDrillJunit } from './junit.ts';
import { readDrillRequest } from './request.ts';

/** The parts of a drill that are known before its end. */
interface Seen {
  readonly results: FailoverResult[];
  /** The application that was started last. */
  application: DrillApplication | null;
  /** True once the application has worked without a failover. */
  hasWorked: boolean;
}

export async function runDrillCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  try {
    return await runDrill(given, context);
  } catch (error) {
    throw error instanceof InvalidDrill ? new UsageError(error.problem, error.hint) : error;
  }
}

async function runDrill(given: ParsedArguments, { terminal, workers }: CommandContext): Promise<ExitCode> {
  const request = readDrillRequest(given);
  const output = readOutputOptions(given.options);
  const { file, command, poke, load, balanced, jobs } = request;
  const files = { file, load, failovers: request.failovers, mqtt: request.mqtt };
  const { scenario, failovers: all, caveats } = readDrill(files);
  const failovers = selectFailovers(all, request.only);
  const warn = (line: string): void => terminal.err(`${terminal.paintErr('yellow', 'watership:')} ${line}\n`);
  const { realTime, ...prepared } = await prepareCommand(command, { poke, balanced, jobs, warn });
  const host = workers?.program;
  const program = parseNodeProgram(command);
  const realTimeOption = poke === null ? balanced && '--balanced' : '--poke';
  const optionReason = program !== null && realTimeOption ? `${realTimeOption} needs real connections` : null;
  const parts =
    host === undefined || program === null || realTimeOption
      ? undefined
      : new ProgramParts(program, host, files);
  return guardOutputs(async (open) => {
    const inputs = [
      ...(file === null ? [] : [file]),
      ...request.failovers,
      ...command,
      ...request.messageFiles,
    ];
    const page = open(output.report, 'result', inputs);
    const junit = open(output.junit, 'result', inputs);
    const startMs = terminal.nowMs();
    const secondsSoFar = (): number => Math.round((terminal.nowMs() - startMs) / 1_000);
    const result = await drillWithProgress(
      {
        ...prepared,
        scenario,
        failovers,
        onCluster: realTime.onCluster,
        caveats: [...prepared.caveats, ...caveats],
      },
      parts,
      { ...request, ...output },
      terminal,
      secondsSoFar,
    );
    if (result === null) return ExitCode.wrongUse;
    const seconds = secondsSoFar();
    const because = parts?.realTimeReason ?? optionReason;
    const time = {
      time: parts === undefined || because !== null ? 'real' : 'virtual',
      time_because: because,
    };
    const rerun = formatRerunCommand(given);
    const run = { rerun, seconds, realTimeReason: because, isOneByOne: realTime.isOneByOne };
    const views = {
      data: { ...result, ...time, took_s: seconds },
      document: describeDrill(result, run),
      sheet: { about: 'Recovery drill', answer: result.answer },
      draw: async () => (await import('../../../../../tools/drill/figures.ts')).drawDrill(result),
      junit: () => buildDrillJunit(result),
    };
    await present(views, output, terminal, page, junit);
    return result.verdict === 'recovered' ? ExitCode.held : ExitCode.failed;
  });
}

/** The command line without its output options, and with secrets masked. */
function formatRerunCommand({ operands, options, program = [] }: ParsedArguments): string {
  const formatOption = (name: string, values: readonly (string | null)[]): readonly string[] =>
    values.flatMap((value) => (value === null ? [] : [`--${name}`, value]));
  const words = [
    ...operands,
    ...['message', 'properties', 'poke', 'only', 'wait', 'jobs'].flatMap((name) =>
      formatOption(name, [readTextOption(options, name)]),
    ),
    ...['failover', 'set'].flatMap((name) => formatOption(name, readListOption(options, name))),
    ...['balanced', 'mqtt', 'allow-unmodelled']
      .filter((name) => options[name] === true)
      .map((name) => `--${name}`),
    '--',
    ...program,
  ];
  return formatCommandLine(['drill', ...words.map(createSecretMask(words, process.env))]);
}

/** Runs the drill and prints its progress. Null if the application does not work at all. */
async function drillWithProgress(
  cluster: Omit<DrillOptions, 'message' | 'waitMs'>,
  parts: ProgramParts | undefined,
  {
    message,
    waitMs,
    showsProgress,
  }: Pick<DrillOptions, 'message' | 'waitMs'> & Pick<OutputOptions, 'showsProgress'>,
  terminal: CommandContext['terminal'],
  secondsSoFar: () => number,
): Promise<DrillResult | null> {
  const total = cluster.failovers.length;
  const seen: Seen = { results: [], application: null, hasWorked: false };
  // Processes, containers and temporary files are removed when this process exits.
  const stopListening = terminal.onInterrupt((signal) => {
    const lastOutput = seen.application?.lastOutput() ?? '';
    const soFar = { ...seen, seconds: secondsSoFar(), total, lastOutput };
    printErr(terminal, describeStoppedDrill(soFar), { continues: true });
    process.exit(signal === 'SIGINT' ? ExitCode.interrupted : ExitCode.terminated);
  });
  // A drill can take a minute, so it reports each stage.
  const say = (text: string): void => {
    if (showsProgress) terminal.err(terminal.paintErr('dim', `${text}\n`));
  };
  const options = {
    ...cluster,
    message,
    waitMs,
    application: () => (seen.application = cluster.application()),
    works: (): void => {
      seen.hasWorked = true;
      say(`It works. Running ${formatCounted(total, 'failover')}.`);
    },
    done: (one: FailoverResult): void => {
      seen.results.push(one);
      if (showsProgress && terminal.errIsTerminal) printErr(terminal, describeFailovers([one]));
    },
  };
  say('Starting your application against a healthy cluster.');
  try {
    return await drillAll(options, parts);
  } catch (error) {
    if (!(error instanceof NotWorking)) throw error;
    printErr(terminal, describeNotWorking(error));
    return null;
  } finally {
    stopListening();
  }
}
