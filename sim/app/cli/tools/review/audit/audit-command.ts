/** The command `watership audit`. */
import { isMissingFile } from '../../../../../inputs/text-file.ts';
import path from 'node:path';
import { toPrintable } from '../../../../../text/printable.ts';
import { quoteArgument } from '../../../../../scenario/text/quote-argument.ts';
import { formatCommandLine } from '../../../../../engine/replay.ts';
import { audit, type AuditRequest, type AuditResult } from '../../../../../tools/audit/audit.ts';
import type { AuditData } from '../../../../../tools/audit/audit-data.ts';
import { describeAudit } from '../../../../../tools/audit/document.ts';
import type { Threshold } from '../../../../../tools/audit/gate/gate.ts';
import { describeAuditSubject, chooseScenarioFileName } from '../../../../../tools/audit/words.ts';
import { reportBrokenExperiments } from '../../../broken-runs.ts';
import { callFeature, clearProgressOnOutput, createHost } from '../../../call-feature.ts';
import { readSourceOptions } from '../cluster-options.ts';
import type { CommandContext, ParsedArguments } from '../../../command.ts';
import { ExitCode, UsageError } from '../../../../shared/errors.ts';
import { readBudget, readTextOption, readListOption } from '../../../options.ts';
import { writeWhole, type OutputFile, guardOutputs } from '../../../../shared/output-file.ts';
import { type OutputOptions, readOutputOptions, present } from '../../../presenter.ts';
import { printOut } from '../../../print-blocks.ts';
import type { Terminal } from '../../../terminal.ts';
import { buildAuditJunit } from './audit-junit.ts';
import { formatAuditSarif } from './audit-sarif.ts';
import { EarlyFindings } from './early-findings.ts';
import { appendChecksum } from '../../../../shared/checksum.ts';

/** The options that affect the findings. */
const REPEATED_OPTIONS = [
  'user',
  'ca',
  'timeout',
  'conf',
  'rules',
  'budget',
  'accept',
  'facts',
  'baseline',
  'production',
  'deployment',
];

export async function runAuditCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { terminal } = context;
  const { options } = given;
  const output = readOutputOptions(options);
  const request = readRequest(given, terminal);
  const out = readTextOption(options, 'out');
  const updated = options.update === true ? readTextOption(options, 'baseline') : null;
  return guardOutputs(async (open) => {
    const pageFile = open(output.report, 'result');
    const junitFile = open(output.junit, 'result');
    const sarifFile = open(readTextOption(options, 'sarif'), 'result');
    const patchFile = open(readTextOption(options, 'patch'), 'result', [], { quotesInputs: true });
    const baselineFile = open(updated, 'update');
    const { data, baseline, patch, brokenRuns } = await auditWithProgress(request, output, context);
    reportBrokenExperiments(brokenRuns, out ?? '.', context);
    const scenarioFiles = out === null ? new Map<number, string>() : writeScenarios(data, out);
    save(sarifFile, formatAuditSarif(data));
    await present(
      {
        data,
        document: describeAudit(data, { rerun: formatCommand(given), report: output.report, scenarioFiles }),
        sheet: { about: describeAuditSubject(data), answer: data.answer },
        draw: async () => (await import('../../../../../tools/audit/figures.ts')).drawAudit(data),
        junit: () => buildAuditJunit(data),
      },
      output,
      terminal,
      pageFile,
      junitFile,
    );
    if (patchFile !== null) savePatch(patchFile, patch, data.cut_short, terminal);
    if (data.clusters.length === 0) return ExitCode.wrongUse;
    if (baselineFile !== null) {
      save(baselineFile, baseline);
      terminal.err(`The baseline was written to ${toPrintable(baselineFile.path)}\n`);
    }
    return data.passed ? ExitCode.held : ExitCode.failed;
  });
}

function readRequest({ operands, options }: ParsedArguments, terminal: Terminal): AuditRequest {
  const baseline = readTextOption(options, 'baseline');
  if (options.update === true && baseline === null) throw new UsageError('--update needs --baseline FILE');
  const isMissing = baseline !== null && isMissingFile(baseline);
  if (isMissing && options.update !== true)
    throw new UsageError(`the baseline ${baseline} does not exist`, 'create it with --update');
  return {
    ...readSourceOptions(options, terminal),
    sources: operands.length + readListOption(options, 'conf').length === 0 ? '.' : operands,
    alertRules: readListOption(options, 'rules'),
    environment: terminal.environment,
    budget: readBudget(options),
    failOn: (readTextOption(options, 'fail-on') as Threshold | null) ?? undefined,
    update: options.update === true,
    render: options.render === true,
    production: readListOption(options, 'production'),
    accept: readTextOption(options, 'accept') ?? undefined,
    // An existing file is read even for an update, so that a file that is no baseline is never replaced.
    baseline: isMissing ? undefined : (baseline ?? undefined),
  };
}

/** Prints the findings so far if the user interrupts the audit. */
function auditWithProgress(
  request: AuditRequest,
  output: OutputOptions,
  context: CommandContext,
): Promise<AuditResult> {
  const { terminal, onStart } = clearProgressOnOutput(context.terminal);
  const early = output.showsProgress ? new EarlyFindings(terminal) : null;
  const onAborted = ({ data }: AuditResult): void => {
    if (output.isText) printOut(terminal, describeAudit(data).blocks, output);
  };
  return callFeature(
    (run, clearProgress) => {
      onStart(clearProgress);
      return audit(
        { ...request, onFinding: (finding) => early?.add(finding), onAborted },
        {
          ...run,
          host: { ...createHost(context), isolatesLargeRuns: true },
          onProgress: (progress) => {
            early?.flush();
            run.onProgress?.(progress);
          },
        },
      );
    },
    output,
    context,
  );
}

function writeScenarios({ findings }: AuditData, folder: string): ReadonlyMap<number, string> {
  const files = new Map<number, string>();
  for (const [index, finding] of findings.entries()) {
    if (finding.proof === null) continue;
    const file = path.join(folder, chooseScenarioFileName(index + 1, finding));
    files.set(index + 1, writeWhole(file, 'editable', finding.proof.scenario).path);
  }
  return files;
}

function save(file: OutputFile | null, text: string): void {
  file?.write(text);
  file?.commit();
}

function savePatch(file: OutputFile, patch: string, isCutShort: boolean, terminal: Terminal): void {
  const hint = isCutShort ? ' A larger --budget may yield some.' : '';
  if (patch === '') return terminal.err(`No patch was written: no open finding has a diff.${hint}\n`);
  if (/^(?:---|diff --git) "?a\/\.\.\//m.test(patch))
    return terminal.err('No patch was written: git can only patch files below the working directory.\n');
  save(file, appendChecksum(patch));
  terminal.err(
    `The diffs were written. Review them, and run: git apply ${toPrintable(quoteArgument(file.path))}\n`,
  );
}

function formatCommand({ operands, options }: ParsedArguments): string {
  const flags = REPEATED_OPTIONS.flatMap((name) =>
    [options[name]].flat().flatMap((value) => (typeof value === 'string' ? [`--${name}`, value] : [])),
  );
  return formatCommandLine([
    'audit',
    ...operands,
    ...flags,
    ...(options.render === true ? ['--render'] : []),
  ]);
}
