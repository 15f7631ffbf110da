/** The command `watership init`. */
import { quoteArgument } from '../../../../scenario/text/quote-argument.ts';
import { describeQueueClasses } from '../../../../output/document/queue-risks.ts';
import { printWarnings } from '../../../../scenario/problem.ts';
import { toPrintable } from '../../../../text/printable.ts';
import { readClusterFileOptions, hasSourceFlags, readSourceOperands } from './cluster-options.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode } from '../../../shared/errors.ts';
import { type ParsedOptions, readTextOption } from '../../options.ts';
import { ProgressDisplay } from '../../progress.ts';
import { type Terminal, wantsColour } from '../../terminal.ts';
import { printCaveats, printErr } from '../../print-blocks.ts';
import { init } from '../../../../tools/init/init.ts';
import { writeWhole } from '../../../shared/output-file.ts';
import { appendChecksum } from '../../../shared/checksum.ts';
import { field } from '../../../../output/document/blocks.ts';
import { STARTER_SCENARIO } from '../../../../tools/init/starter.ts';
import { clusterOptions } from './source-flags.ts';
import { describeQuestions } from '../../../../tools/review/questions.ts';

/** Nobody expects that writing a scenario takes long, so a log soon says why. */
const FIRST_LOGGED_MS = 3_000;

export async function runInitCommand(
  given: ParsedArguments,
  { terminal }: CommandContext,
): Promise<ExitCode> {
  const { operands, options } = given;
  if (operands.length === 0 && Object.keys(clusterOptions).every((name) => options[name] === undefined)) {
    writeScenario(STARTER_SCENARIO, options, terminal);
    return ExitCode.held;
  }
  const cluster =
    operands.length > 0 || hasSourceFlags(options)
      ? readSourceOperands(given, terminal)
      : readClusterFileOptions(options);
  const progress = new ProgressDisplay(terminal, false, FIRST_LOGGED_MS);
  const {
    scenario,
    summary,
    freshness,
    leftOut,
    caveats,
    notes,
    warnings,
    questions,
    queueRisks = [],
  } = await init(cluster, {
    out: readTextOption(options, 'out') ?? undefined,
    onStage: (description) => progress.showText(description),
  }).finally(() => progress.end());
  printErr(terminal, field('Cluster', summary), { proseColumns: Infinity });
  printCaveats(caveats, terminal);
  printErr(terminal, field('Note', freshness), { proseColumns: Infinity });
  printErr(terminal, describeQueueClasses('At risk', queueRisks));
  writeScenario(scenario, options, terminal);
  terminal.err(printWarnings(warnings, { colour: wantsColour(terminal.paintErr) }));
  for (const note of notes) terminal.err(`${toPrintable(note)}\n`);
  if (leftOut > 0)
    terminal.err(
      leftOut === 1
        ? '1 item is not modelled, or only approximately: see the comments in the scenario\n'
        : `${leftOut} items are not modelled, or only approximately: see the comments in the scenario\n`,
    );
  printErr(terminal, describeQuestions(questions));
  return ExitCode.held;
}

function writeScenario(scenario: string, options: ParsedOptions, terminal: Terminal): void {
  const out = readTextOption(options, 'out');
  if (out === null) terminal.out(appendChecksum(scenario));
  else if (!writeWhole(out, 'editable', scenario).isStream)
    terminal.err(toPrintable(`Wrote ${out}. To run it: watership run ${quoteArgument(out)}`) + '\n');
}
