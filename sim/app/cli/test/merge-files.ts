/** The command `watership merge`: reports the shards of a test or a search as if one process had run them all. */
import { readPackageVersion } from '../../../engine/package.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { type ExitCode, UsageError } from '../../shared/errors.ts';
import { keepsSearch } from '../find/kept-search.ts';
import { mergeFind } from '../find/run-find.ts';
import { guardOutputs } from '../../shared/output-file.ts';
import { parseJsonFile } from '../../../inputs/json-file.ts';
import { mergeReports } from '../../../commands/test/merge-reports.ts';
import { openBaseline, listProtectedFiles } from './baseline-output.ts';
import { isInvalid } from '../../../commands/test/wording.ts';
import { Durations, type FileReport, type TestReport, testReport } from '../../../commands/test/report.ts';
import { Reporters } from './reporters.ts';
import { readReportRequest } from './test-request.ts';
import { migrateTestReport } from '../../../commands/test/migrate-report.ts';
import * as z from 'zod';

export function merge(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  if (given.operands.some((file) => keepsSearch(file))) {
    if (given.options.junit !== undefined)
      throw new UsageError('--junit applies only to the shards of a test');
    return mergeFind(given, context);
  }
  const ofSearch = ['answer', 'out', 'report', 'open'].find((each) => given.options[each] !== undefined);
  if (ofSearch !== undefined)
    throw new UsageError(`--${ofSearch} applies only to the shards of a search`, 'for tests, use --reporter');
  return mergeFiles(given, context);
}

function mergeFiles(given: ParsedArguments, { terminal }: CommandContext): Promise<ExitCode> {
  const files = given.operands;
  const request = readReportRequest(given, terminal);
  const named = [...new Set(files)].map((from) => ({
    from,
    report: parseJsonFile<TestReport>(from, 'test result', z.preprocess(migrateTestReport, testReport)),
  }));
  const merged = mergeReports(named);
  const inputs = [...files, ...merged.files.map(({ file }) => file)];
  return guardOutputs(async (open) => {
    const allInputs = listProtectedFiles(inputs, request.baseline);
    const reporters = new Reporters(request.reporters, open, allInputs, terminal, request);
    const durations = new Durations();
    if (
      request.baseline !== null &&
      merged.files.some(({ cases }) => cases.some(({ moved }) => moved !== null))
    )
      throw new UsageError(
        'these results were already compared with a baseline',
        'use --baseline either with test or with merge, not with both',
      );
    const version = readPackageVersion();
    if (request.baseline !== null && merged.version !== version)
      throw new UsageError(
        `these results are from Watership ${merged.version}, so they cannot be used with a baseline`,
        'run the tests again with this version',
      );
    const baseline = openBaseline(request.baseline, open, inputs, version);
    const judged = merged.files.map((file): FileReport => {
      if (isInvalid(file)) reporters.fileInvalid(file);
      const cases = file.cases.map((each) => baseline?.judge(file.file, each, null) ?? each);
      for (const each of cases) reporters.caseEnded(file.file, each, durations);
      return { ...file, cases };
    });
    const suite = merged.filtered ? null : judged;
    const closed = baseline?.close(judged, suite !== null, suite);
    const notes = [...merged.notes, ...(closed?.notes ?? [])];
    const code = reporters.end({ ...merged, ...closed, files: judged, notes }, durations);
    baseline?.throwIfUnwritten();
    return code;
  });
}
