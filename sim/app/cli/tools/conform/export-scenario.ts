/** The command `watership export`. */
import path from 'node:path';
import { listInputFiles } from '../../../../inputs/scenario-files.ts';
import {
  type ExportedFile,
  parseExportFormat,
  exportFormats,
  exportRun,
} from '../../../../tools/conform/export/export-run.ts';
import { toPrintable } from '../../../../text/printable.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode, UsageError } from '../../../shared/errors.ts';
import { readSeed, readSetOptions, readTextOption } from '../../options.ts';
import { type OutputFile, guardOutputs } from '../../../shared/output-file.ts';
import { createHost } from '../../call-feature.ts';
import { readScrapeOptions } from './scrape-options.ts';
import { appendChecksum, CHECKSUM_HOLDER, formatSiblingChecksum } from '../../../shared/checksum.ts';
import { hasPasswords } from '../../../../scenario/redaction/passwords.ts';
import { rulesHook } from '../../../shared/rules-hook.ts';

export async function exportScenario(
  { operands: [file = ''], options }: ParsedArguments,
  context: CommandContext,
): Promise<ExitCode> {
  const { terminal } = context;
  const written = readTextOption(options, 'format');
  if (written === null)
    throw new UsageError('--format is missing', `available formats: ${exportFormats.join(', ')}`);
  const format = parseExportFormat(written);
  const out = readTextOption(options, 'out');
  const request = {
    scenario: file,
    format,
    fault: readTextOption(options, 'fault') ?? undefined,
    message: readTextOption(options, 'message') ?? undefined,
    ...readScrapeOptions(format, options),
    ...readSetOptions(options),
    seed: readSeed(options) ?? undefined,
  };
  if (format === 'conf' && out === null)
    throw new UsageError('--out is missing', 'the conf format has several files, so it needs a folder');
  // A password from the command line has no file whose permissions could be followed.
  const setsPasswords = request.set.some(([key, value]) => hasPasswords(`${key}: ${value}`));
  return guardOutputs(async (openOutput) => {
    const outputs: OutputFile[] = [];
    const configuration = new Map<OutputFile, string>();
    const open = ({ name, node }: ExportedFile) => {
      // On standard output, each log line is prefixed with its node.
      if (out === null) return (text: string) => terminal.out(node === null ? text : `${node}  | ${text}`);
      const output = openOutput(
        name === '' ? out : path.join(out, name),
        format === 'conf' ? 'editable' : 'result',
        listInputFiles([file], request.set),
        format === 'conf' ? { quotesInputs: true, ...(setsPasswords && { mode: 0o600 }) } : {},
      )!;
      outputs.push(output);
      if (format === 'conf') return (text: string) => void configuration.set(output, text);
      return (text: string) => output.write(text);
    };
    const { startMs } = await exportRun({ ...request, open }, { ...rulesHook, host: createHost(context) });
    if (startMs !== null) terminal.err(`The run starts at ${new Date(startMs).toISOString()}\n`);
    for (const [output, text] of configuration)
      output.write(
        holdsChecksums(output) ? appendChecksum(text + listChecksums(output, configuration)) : text,
      );
    // The files of a cluster are written all or none, as far as the disk allows. The old checksums are replaced last.
    for (const output of outputs) if (!holdsChecksums(output)) output.commit();
    for (const output of outputs.filter(holdsChecksums)) output.commit();
    for (const output of outputs) if (!output.isStream) terminal.err(`Wrote ${toPrintable(output.path)}\n`);
    for (const [output, text] of configuration)
      if (hasPasswords(text))
        terminal.err(
          `${toPrintable(output.path)} contains passwords from the scenario, because the broker needs them\n`,
        );
    return ExitCode.held;
  });
}

function holdsChecksums(output: OutputFile): boolean {
  return path.basename(output.path) === CHECKSUM_HOLDER;
}

function listChecksums(holder: OutputFile, texts: ReadonlyMap<OutputFile, string>): string {
  const lines = [...texts]
    .filter(([output]) => output !== holder && path.dirname(output.path) === path.dirname(holder.path))
    .map(([output, text]) => formatSiblingChecksum(path.basename(output.path), text));
  return `\n${lines.join('')}`.trimEnd();
}
