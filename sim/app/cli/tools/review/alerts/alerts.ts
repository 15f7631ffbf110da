/** The command `watership alerts`. */
import path from 'node:path';
import { describeAlerts, describeMissingPromtool } from '../../../../../tools/alerts/document.ts';
import { listInputFiles } from '../../../../../inputs/scenario-files.ts';
import { alerts, readBundledRules } from '../../../../../tools/alerts/alerts.ts';
import { formatCommandLine } from '../../../../../engine/replay.ts';
import { reportBrokenExperiments } from '../../../broken-runs.ts';
import { callFeature } from '../../../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../../../command.ts';
import { ExitCode } from '../../../../shared/errors.ts';
import { readTextOption } from '../../../options.ts';
import { guardOutputs } from '../../../../shared/output-file.ts';
import { readOutputOptions, present } from '../../../presenter.ts';
import { printErr } from '../../../print-blocks.ts';
import { KeptTests } from './kept-tests.ts';
import { formatOptions, readRequest } from './request.ts';

const EXIT_CODES = {
  passed: ExitCode.held,
  unproven: ExitCode.failed,
  unchecked: ExitCode.wrongUse,
} as const;

/** The folder for the tests if promtool is missing and `--out` names none. */
const FALLBACK_FOLDER = 'alerts-test';

export async function runAlertsCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { terminal } = context;
  if (given.options.rules === true) {
    terminal.out(readBundledRules());
    return ExitCode.held;
  }
  const request = readRequest(given);
  const output = readOutputOptions(given.options);
  const out = readTextOption(given.options, 'out');
  const inputs = [...request.rules, ...listInputFiles(request.scenarios, request.set)];
  const rerun = formatCommandLine(['alerts', ...given.operands, ...formatOptions(request)]);
  const { outcome, hasPromtool } = await guardOutputs(async (open) => {
    const pageFile = open(output.report, 'result', inputs);
    let kept: KeptTests | undefined;
    const keepTests = (rules: string, isEvaluated: boolean): KeptTests | null => {
      if (out !== null || !isEvaluated) kept = new KeptTests(out ?? FALLBACK_FOLDER, rules, open, inputs);
      return kept ?? null;
    };
    // Only the details and the page have a table of other thresholds.
    const thresholds = output.details || output.report !== null;
    const { environment } = terminal;
    const result = await callFeature(
      (run) => alerts({ ...request, thresholds, environment, keepTests }, run),
      output,
      context,
    );
    const { answer, data, internal } = result;
    reportBrokenExperiments(result.brokenRuns, '.', context);
    kept?.commit();
    const title = request.rules.map((file) => path.basename(file)).join(', ');
    await present(
      {
        data,
        document: describeAlerts(internal, {
          title,
          rerun,
          builtInRules: readBundledRules(),
          report: output.report,
        }),
        sheet: { about: request.rules[0]!, answer },
        draw: async () => (await import('../../../../../tools/alerts/figures.ts')).drawAlerts(internal),
      },
      output,
      terminal,
      pageFile,
    );
    return result;
  });
  if (hasPromtool) return EXIT_CODES[outcome];
  printErr(terminal, describeMissingPromtool(out ?? FALLBACK_FOLDER));
  // With `--out`, the user has asked for the files and has got them.
  return out === null ? EXIT_CODES[outcome] : ExitCode.held;
}
