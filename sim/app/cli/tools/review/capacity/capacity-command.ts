/** The command `watership capacity`. */
import { toPrintable } from '../../../../../text/printable.ts';
import { formatCommandLine } from '../../../../../engine/replay.ts';
import { capacity } from '../../../../../tools/capacity/capacity.ts';
import { describeCapacity } from '../../../../../tools/capacity/document.ts';
import { CONSUMERS_MAX } from '../../../../../tools/capacity/request.ts';
import { listRequestWords } from '../../../answer-command.ts';
import { callFeature } from '../../../call-feature.ts';
import { readClusterSource } from '../cluster-options.ts';
import type { CommandContext, ParsedArguments } from '../../../command.ts';
import { ExitCode } from '../../../../shared/errors.ts';
import { readSetOptions, readTextOption, readListOption, readWholeNumber } from '../../../options.ts';
import { readOutputOptions, present } from '../../../presenter.ts';
import { checkResultFile } from '../../../../shared/output-file.ts';

export async function runCapacityCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { operands, options } = given;
  const { terminal } = context;
  const optional = (name: string): string | undefined => readTextOption(options, name) ?? undefined;
  const request = {
    cluster: readClusterSource(given, terminal),
    consumersAway: optional('consumers-away'),
    drainWithin: optional('drain-within'),
    rate: optional('rate'),
    body: optional('body'),
    memory: optional('memory'),
    disk: optional('disk'),
    consumers: readWholeNumber(options, 'consumers', 1, CONSUMERS_MAX) ?? undefined,
    processingTime: optional('processing-time'),
    ...readSetOptions(options),
    onNote: (note: string) => terminal.err(`${toPrintable(note)}\n`),
  };
  const output = readOutputOptions(options);
  checkResultFile(output.report, operands);
  const { answer, passed, data, internal } = await callFeature(
    (run) => capacity(request, run),
    output,
    context,
  );
  // A snapshot's folder must be new, so a rerun cannot save it again.
  const { 'save-snapshot': _snapshot, ...repeatable } = options;
  const rerun = formatCommandLine([
    'capacity',
    ...operands,
    ...listRequestWords({ ...given, options: repeatable }),
  ]);
  await present(
    {
      data,
      document: describeCapacity(internal, { rerun, report: output.report }),
      sheet: { about: data.name, answer },
      draw: async () => (await import('../../../../../tools/capacity/figures.ts')).drawCapacity(internal),
      inputs: [...operands, ...readListOption(options, 'conf'), optional('definitions') ?? []].flat(),
    },
    output,
    terminal,
  );
  return passed ? ExitCode.held : ExitCode.failed;
}
