/** The command `watership upgrade`. */
import path from 'node:path';
import { toPrintable } from '../../../../../text/printable.ts';
import { formatCommandLine } from '../../../../../engine/replay.ts';
import { describeUpgrade } from '../../../../../tools/upgrade/document.ts';
import { upgrade } from '../../../../../tools/upgrade/upgrade.ts';
import { callFeature } from '../../../call-feature.ts';
import { readClusterSource } from '../cluster-options.ts';
import type { CommandContext, ParsedArguments } from '../../../command.ts';
import { ExitCode, UsageError } from '../../../../shared/errors.ts';
import { readSetOptions, readTextOption, readListOption } from '../../../options.ts';
import { checkResultFile, writeWhole } from '../../../../shared/output-file.ts';
import { readOutputOptions, present } from '../../../presenter.ts';

export async function runUpgradeCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { options } = given;
  const { terminal } = context;
  const to = readTextOption(options, 'to');
  if (to === null) throw new UsageError('--to is missing', 'name the target version, for example --to 4.3');
  const request = {
    cluster: readClusterSource(given, terminal),
    to,
    from: readTextOption(options, 'from') ?? undefined,
    rehearse: options['no-rehearsal'] !== true,
    ...readSetOptions(options),
    onNote: (note: string) => terminal.err(`${toPrintable(note)}\n`),
  };
  const output = readOutputOptions(options);
  checkResultFile(output.report, given.operands);
  const { answer, passed, data, internal } = await callFeature(
    (run) => upgrade(request, run),
    output,
    context,
  );
  const out = readTextOption(options, 'out');
  if (out !== null)
    for (const { name, scenario } of data.rehearsals)
      writeWhole(path.join(out, `${name.replaceAll(/[^\w.]+/g, '-')}.yaml`), 'editable', scenario);
  const rerun = formatCommandLine([
    'upgrade',
    ...listClusterWords(given),
    '--from',
    data.from,
    '--to',
    data.to,
  ]);
  await present(
    {
      data,
      document: describeUpgrade(internal, { rerun, report: output.report }),
      sheet: { about: data.name, answer },
      draw: async () => (await import('../../../../../tools/upgrade/figures.ts')).drawUpgrade(internal),
    },
    output,
    terminal,
  );
  return passed ? ExitCode.held : ExitCode.failed;
}

/** The words of the command line that describe the cluster. */
function listClusterWords({ operands, options }: ParsedArguments): readonly string[] {
  return [
    ...operands,
    ...['definitions', 'nodes', 'queues', 'user', 'ca', 'timeout'].flatMap((option) => {
      const value = readTextOption(options, option);
      return value === null ? [] : [`--${option}`, value];
    }),
    ...['conf', 'set'].flatMap((option) =>
      readListOption(options, option).flatMap((value) => [`--${option}`, value]),
    ),
  ];
}
