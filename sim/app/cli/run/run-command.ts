/** The command `watership run`. */
import path from 'node:path';
import { formatCounted, formatNumber, formatSeconds } from '../../../text/phrases.ts';
import { pointToNext, type WrittenFiles } from '../../../output/document/first-screen.ts';
import type { RunPlan } from '../../../commands/run/plan.ts';
import type { RunListener } from '../../../commands/run/run-sets.ts';
import { runScenarios, type InternalRunsResult } from '../../../commands/run/run.ts';
import { hasMoreToTry } from '../../../fixes/measures/needs-fix.ts';
import { listInputFiles } from '../../../inputs/scenario-files.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { reportBrokenExperiments } from '../broken-runs.ts';
import { callFeature, clearProgressOnOutput } from '../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { ExitCode, Interrupted, pickWorse } from '../../shared/errors.ts';
import { OutputError, type OutputFile, guardOutputs } from '../../shared/output-file.ts';
import { printOut } from '../print-blocks.ts';
import { writeReport } from '../write-report.ts';
import { writePatch } from './patch.ts';
import { writePicture } from './picture.ts';
import { type RunCommandOptions, readRunOptions } from './run-options.ts';
import { RunPrinter } from './run-printer.ts';

type OutputFiles = Partial<Record<'report' | 'trace' | 'picture' | 'patch', OutputFile | null>>;

export async function runCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const options = readRunOptions(given);
  if (given.options.watch !== true) return runOnce(options, context);
  const { watchRuns } = await import('./watch-runs.ts');
  const changes = (await import('../file-changes.ts')).watchFileChanges(context.terminal);
  try {
    return await watchRuns(
      options,
      (own, signal) => runOnce(own, { ...context, signal }),
      context.terminal,
      changes,
    );
  } finally {
    await changes.close();
  }
}

export function runOnce(options: RunCommandOptions, context: CommandContext): Promise<ExitCode> {
  const { kind, request } = options;
  const progress = clearProgressOnOutput(context.terminal);
  const printer = new RunPrinter(options, { ...context, terminal: progress.terminal });
  return guardOutputs(async (open) => {
    const files: OutputFiles = {};
    let rerun: RunPlan['rerun'];
    const listener: RunListener = {
      ...printer.listener,
      needsVerdict: true,
      showsComparison:
        (options.report ?? options.picture) !== null ||
        (!options.json && !options.quiet && options.form === null),
      onPlan: (plan) => {
        if (options.patch !== null && plan.total > 1)
          throw new UsageError(
            `--patch takes one run, but there are ${plan.total}`,
            'pick one with --seed and --set',
          );
        printer.start(plan);
        rerun = plan.rerun;
        const wanted = (['report', 'trace', 'picture', 'patch'] as const).filter(
          (name) => options[name] !== null,
        );
        if (plan.total === 0 || wanted.length === 0) return;
        // Opening the files now reports an unwritable path before the runs, not after them.
        const inputs = listInputFiles(request.files, request.set);
        for (const name of wanted)
          files[name] = open(options[name], 'result', inputs, { quotesInputs: name === 'patch' });
      },
      onSearchForFix: async (set, run, isFixKnown) => {
        await printer.listener.onSearchForFix?.(set, run, isFixKnown);
        if (isFixKnown) return;
        const { report } = files;
        if (!report || report.isStream || run.report === null || !hasMoreToTry(set.plan.scenario, run))
          return;
        // The report is there while fixes are tested, and is written again with the fix.
        const { renderHtmlReport } = await import('../../../runner/html-report.ts');
        const { describeRun } = await import('../../../output/describe-run.ts');
        const early = describeRun(run, { isSearching: true });
        report.write(await renderHtmlReport(early, rerun(set, run.result.seed), options.reportForm));
        report.commit();
        files.report = open(report.path, 'result');
      },
      onInterrupted: (timeUs, { published, confirmed, delivered }) => {
        // A saved file has cancelled the run, so nobody wants its analysis.
        context.signal?.throwIfAborted();
        if (options.quiet) return;
        const counts = `${formatCounted(published, 'message')} published, ${formatNumber(confirmed)} confirmed and ${formatNumber(delivered)} delivered`;
        progress.terminal.err(
          `Stopping after ${formatSeconds(Math.floor(timeUs / 1_000_000))} of virtual time: ${counts}. Press Ctrl-C again to skip the analysis.\n`,
        );
      },
      onBroken: (run) => {
        // A trace that cannot be written fails inside the run.
        if (run.error instanceof OutputError) throw run.error;
        if (kind === 'run') printer.internalError(run);
      },
    };
    const observed = {
      ...request,
      onResult: printer.onResult,
      forReport: kind === 'run' && (options.report ?? options.picture) !== null,
      onTraceLine: options.trace === null ? undefined : (line: string) => files.trace?.write(line),
    };
    const result = await callFeature(
      (run, clear) => {
        progress.onStart(clear);
        return runScenarios(kind, observed, run, listener);
      },
      {
        jobs: options.jobs,
        showsProgress: !options.quiet,
        findSpeedHint: (name) => printer.speedHints.get(name),
      },
      context,
    ).catch(async (error: unknown) => {
      // Print what is known, but write no more files: a partial report or trace would look complete.
      if (error instanceof Interrupted) await printer.interrupted();
      throw error;
    });
    await printer.end(result.internal.sweep);
    printer.printSurvival();
    const code = pickWorse(chooseExitCode(result), await writeFiles(result, files, options, context));
    if (kind !== 'run')
      reportBrokenExperiments(result.brokenRuns, path.dirname(options.report ?? '.'), context, 'run');
    return code;
  });
}

function chooseExitCode({ passed, errors, brokenRuns }: InternalRunsResult): ExitCode {
  if (brokenRuns.length > 0) return ExitCode.defect;
  if (errors.length > 0) return ExitCode.wrongUse;
  return passed ? ExitCode.held : ExitCode.failed;
}

async function writeFiles(
  result: InternalRunsResult,
  { report, trace, picture, patch }: OutputFiles,
  { json, quiet, form, details, reportForm, open, kind }: RunCommandOptions,
  context: CommandContext,
): Promise<ExitCode> {
  const { terminal } = context;
  const { shown } = result.internal;
  const flags = { jobs: 1, showsProgress: !quiet };
  const written: WrittenFiles = {};
  if (trace && shown !== null) {
    trace.commit();
    written.trace = trace.path;
  }
  if (patch && shown !== null) {
    const advice = result.answer?.do_this;
    const obstacle = await writePatch(patch, shown.scenario, advice ?? {}, (text) => terminal.err(text));
    if (obstacle === null) written.patch = patch.path;
    else terminal.err(`No patch was written: ${obstacle}.\n`);
  }
  const svg = picture && (await callFeature(result.internal.drawPicture, flags, context));
  if (picture && svg) {
    await writePicture(picture, svg);
    written.picture = picture.path;
  }
  const code = report
    ? await writeReport(
        report,
        {
          render: () => callFeature((run) => result.report({ ...run, form: reportForm }), flags, context),
          rerun: kind === 'run' ? (shown?.command ?? null) : null,
          onWritten: (file) => void (written.report = file),
          open,
        },
        context,
      )
    : ExitCode.held;
  if (!json && !quiet && form === null && Object.keys(written).length > 0) {
    const unwritten = kind === 'run' && !patch ? (result.answer?.do_this ?? null) : null;
    printOut(terminal, pointToNext(unwritten, written, { rerun: (kind === 'run' && shown?.command) || '' }), {
      details,
      continues: true,
    });
  }
  return code;
}
