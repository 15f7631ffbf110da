/** Tests files once: loads and runs them, compares them with the baseline, and reports them. */
import path from 'node:path';
import { toPrintable } from '../../../text/printable.ts';
import { readPackageVersion } from '../../../engine/package.ts';
import type { Durations, TestReport } from '../../../commands/test/report.ts';
import { runTests, type TestOptions } from '../../../commands/test/run-tests.ts';
import { renderSuitePage } from '../../../commands/test/suite-page.ts';
import { listSuiteFiles, planTests } from '../../../commands/test/test-plan.ts';
import { listInputFiles, loadFiles } from '../../../inputs/scenario-files.ts';
import { reportBrokenExperiments } from '../broken-runs.ts';
import { callFeature, clearProgressOnOutput } from '../call-feature.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, Interrupted, pickWorse } from '../../shared/errors.ts';
import { guardOutputs } from '../../shared/output-file.ts';
import { printLeftOut } from '../left-out.ts';
import { writeReport } from '../write-report.ts';
import { openBaseline, listProtectedFiles } from './baseline-output.ts';
import { Reporters } from './reporters.ts';
import type { TestCommandRequest } from './test-request.ts';

/** Throws UsageError and OutputError before anything runs, and OutputError if a disk fills up. */
export async function testFiles(
  files: readonly string[],
  request: TestCommandRequest,
  context: CommandContext,
): Promise<ExitCode> {
  const { terminal } = context;
  const { load, shard, patterns, isPart, bail } = request;
  const beganMs = terminal.nowMs();
  const loaded = loadFiles(files, load);
  if (!request.quiet) printLeftOut(loaded, terminal);
  const planned = planTests(loaded, request);
  const selection = patterns.length > 0 && { filtered: true as const };
  const version = readPackageVersion();
  const inputs = listInputFiles(files, load.overrides);
  const allInputs = listProtectedFiles(inputs, request.baseline);
  const progress = clearProgressOnOutput(terminal);
  return guardOutputs(async (open) => {
    const reporters = new Reporters(request.reporters, open, allInputs, progress.terminal, request);
    const baseline = openBaseline(request.baseline, open, inputs, version);
    const page = open(request.report, 'result', allInputs);
    const remedies = request.remedies && (reporters.showFixes || page !== null);
    let verdicts: { readonly whole: TestReport; readonly durations: Durations } | undefined;
    const onVerdicts: TestOptions['onVerdicts'] = ({ files: reports, durations }, state) => {
      const isWhole = shard === null && patterns.length === 0 && !isPart;
      const ending = state.isComplete
        ? (baseline?.close(reports, isWhole, listSuiteFiles(loaded, request)) ?? { notes: [] })
        : { interrupted: true as const, notes: ['the tests were interrupted, so the rest were skipped'] };
      durations.totalMs = terminal.nowMs() - beganMs;
      verdicts = {
        whole: { watership_test: 2, version, shard, ...selection, files: reports, ...ending },
        durations,
      };
      if (state.searchesNext) reporters.writeFilesEarly(noteOpenSearch(verdicts.whole), durations);
    };
    const end = ({ whole, durations }: NonNullable<typeof verdicts>): ExitCode => {
      durations.totalMs = terminal.nowMs() - beganMs;
      return reporters.end(whole, durations);
    };
    const { brokenRuns } = await callFeature(
      (run, clear) => {
        progress.onStart(clear);
        return runTests(planned, { reporters, load, bail, baseline, remedies, onVerdicts }, run);
      },
      { jobs: request.jobs ?? undefined, showsProgress: !request.quiet },
      context,
    ).catch((error: unknown) => {
      if (error instanceof Interrupted && verdicts !== undefined)
        end({ ...verdicts, whole: remedies ? noteOpenSearch(verdicts.whole) : verdicts.whole });
      throw error;
    });
    const { whole } = verdicts!;
    const code = end(verdicts!);
    baseline?.throwIfUnwritten();
    reportBrokenExperiments(brokenRuns, path.dirname(request.report ?? '.'), context, 'run');
    if (page === null) return code;
    const render = (): Promise<string | null> =>
      callFeature(
        (options) => renderSuitePage(whole, planned, { load, form: request.reportForm }, options),
        { jobs: 1, showsProgress: !request.quiet },
        context,
      );
    const onWritten = (written: string): void => {
      if (!reporters.stdoutIsDocument) terminal.out(`Report  ${toPrintable(written)}\n`);
    };
    return pickWorse(
      code,
      await writeReport(page, { render, rerun: null, onWritten, open: request.open }, context),
    );
  });
}

function noteOpenSearch(report: TestReport): TestReport {
  if (report.interrupted === true) return report;
  return { ...report, notes: [...report.notes, 'this was written before the search for fixes ended'] };
}
