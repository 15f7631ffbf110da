/** Takes an application through failovers, and says after which it stays deaf. */
import process from 'node:process';
import { CommandApplication } from '../../drill/command-application.ts';
import { containerHostFor } from '../../drill/containers.ts';
import { drillAll, type DrillOptions, type DrillResult, type FailoverResult } from '../../drill/drill.ts';
import { NotWorking } from '../../drill/not-working.ts';
import { RealTime } from '../../drill/on-real-time.ts';
import { nodeProgramOf } from '../../drill/program/node-program.ts';
import { ProgramParts } from '../../drill/program/parts.ts';
import { readDrill, UnfitScenario } from '../../drill/scenario.ts';
import { didYouMean } from '../../../scenario/suggest.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { ExitCode, UsageError } from '../errors.ts';
import { withOutputs } from '../output-file.ts';
import { drillText, failoverLine, notWorkingText, stoppedText } from './drill-text.ts';
import { drillJunit } from './junit.ts';
import { drillRequestOf } from './request.ts';

/** The parts of a drill that are known before its end. */
interface Seen {
  readonly results: FailoverResult[];
  /** The application that was started last. */
  application: CommandApplication | null;
}

export async function drill(
  given: ParsedArguments,
  { terminal, workers }: CommandContext,
): Promise<ExitCode> {
  const request = drillRequestOf(given);
  const { file, command, poke, json, load, balanced } = request;
  const files = { file, load, failovers: request.failovers };
  const { scenario, failovers: all } = fit(() => readDrill(files));
  const failovers = chosen(all, request.only);
  const realTime = new RealTime(balanced, containerHostFor(command));
  const host = workers?.program;
  const program = poke === null && !balanced ? nodeProgramOf(command) : null;
  const parts = host === undefined || program === null ? undefined : new ProgramParts(program, host, files);
  return withOutputs(async (open) => {
    const junit = open(request.junit, file === null ? [] : [file]);
    const startMs = terminal.nowMs();
    const secondsSoFar = (): number => Math.round((terminal.nowMs() - startMs) / 1_000);
    const result = await drillAloud(
      { scenario, failovers, onCluster: realTime.onCluster },
      parts,
      request,
      terminal,
      secondsSoFar,
    );
    if (result === null) return ExitCode.wrongUse;
    const seconds = secondsSoFar();
    const because = parts?.realTimeReason ?? null;
    const time = {
      time: parts === undefined || because !== null ? 'real' : 'virtual',
      time_because: because,
    };
    if (json) terminal.out(`${JSON.stringify({ ...result, ...time, took_s: seconds })}\n`);
    else
      terminal.out(
        drillText(result, { seconds, because, isOneByOne: realTime.isOneByOne }, terminal.paintOut),
      );
    junit?.write(drillJunit(result));
    junit?.commit();
    return result.verdict === 'deaf' ? ExitCode.failed : ExitCode.held;
  });
}

/** Drills the application, and tells the user of each step. Null if the application does not work at all. */
async function drillAloud(
  cluster: Pick<DrillOptions, 'scenario' | 'failovers' | 'onCluster'>,
  parts: ProgramParts | undefined,
  { command, poke, message, waitMs, jobs, json }: ReturnType<typeof drillRequestOf>,
  terminal: CommandContext['terminal'],
  secondsSoFar: () => number,
): Promise<DrillResult | null> {
  const asked = cluster.failovers.length;
  const seen: Seen = { results: [], application: null };
  // The applications end with this process.
  const stopListening = terminal.onInterrupt((signal) => {
    terminal.err(stoppedText({ ...seen, seconds: secondsSoFar(), asked }, terminal.paintErr));
    process.exit(signal === 'SIGINT' ? ExitCode.interrupted : ExitCode.terminated);
  });
  // A drill takes a minute, so it says at once what it does.
  const say = (text: string): void => {
    if (!json) terminal.err(terminal.paintErr('dim', `${text}\n`));
  };
  const options = {
    ...cluster,
    message,
    waitMs,
    jobs,
    application: () => (seen.application = new CommandApplication(command, poke)),
    works: () => say(`It works. Now ${asked === 1 ? 'the failover' : `the ${asked} failovers`}.`),
    done: (one: FailoverResult): void => {
      seen.results.push(one);
      if (!json && terminal.errIsTerminal) terminal.err(`${failoverLine(one, terminal.paintErr)}\n`);
    },
  };
  say('Your application starts, first without a failover.');
  try {
    return await drillAll(options, parts);
  } catch (error) {
    if (!(error instanceof NotWorking)) throw error;
    terminal.err(notWorkingText(error, terminal.paintErr));
    return null;
  } finally {
    stopListening();
  }
}

/** Reads a scenario. Throws UsageError if a drill cannot use it. */
function fit<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnfitScenario) throw new UsageError(error.message);
    throw error;
  }
}

function chosen<Named extends { readonly name: string }>(
  all: readonly Named[],
  only: readonly string[] | null,
): readonly Named[] {
  if (only === null) return all;
  return only.map((name) => {
    const found = all.find((each) => each.name === name.trim());
    if (found !== undefined) return found;
    const names = new Set(all.map((each) => each.name));
    throw new UsageError(
      `there is no failover "${name}"`,
      didYouMean(name, names) ?? `there are ${[...names].join(', ')}`,
    );
  });
}
