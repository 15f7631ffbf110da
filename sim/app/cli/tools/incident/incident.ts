/** The command `watership incident`. */

import { describeIncident, describeLogs, describeSimulation } from '../../../../tools/incident/document.ts';
import { incident, type IncidentRequest } from '../../../../tools/incident/incident.ts';
import { SEEDS_MAX } from '../../../../tools/incident/request/request.ts';
import { formatCommandLine } from '../../../../engine/replay.ts';
import { callFeature } from '../../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode, UsageError } from '../../../shared/errors.ts';
import { readTextOption, readListOption, readWholeNumber } from '../../options.ts';
import { readOutputOptions, present } from '../../presenter.ts';
import { printOut } from '../../print-blocks.ts';
import { checkResultFile, writeWhole } from '../../../shared/output-file.ts';

export async function runIncidentCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { operands, options } = given;
  const { terminal } = context;
  const output = readOutputOptions(options);
  checkResultFile(output.report, operands);
  const named = readTextOption(options, 'out');
  const out = named === 'none' ? null : named;
  const readOption = (name: string): string | undefined => readTextOption(options, name) ?? undefined;
  let saved: string | null = null;
  const save = (scenario: string | null): void => {
    if (out !== null && scenario !== null && scenario !== saved) writeWhole(out, 'editable', scenario);
    saved = scenario;
  };
  const request: IncidentRequest = {
    logs: operands,
    conf: readListOption(options, 'conf'),
    definitions: readOption('definitions'),
    clients: readOption('clients'),
    ratePerSecond: parseRate(readOption('rate')),
    from: readOption('from'),
    to: readOption('to'),
    zone: readOption('zone'),
    seeds: readWholeNumber(options, 'seeds', 1, SEEDS_MAX) ?? undefined,
    rename: options.rename === true,
    simulate: options['no-runs'] !== true,
    scenarioFile: out ?? undefined,
    // A diagnosis needs no simulation, so it is printed at once.
    onLogsRead: (fromLogs, scenario) => {
      if (output.isText) printOut(terminal, describeLogs(fromLogs), output);
      save(scenario);
    },
  };
  const { answer, data, scenario, internal } = await callFeature(
    (run) => incident(request, run),
    output,
    context,
  );
  save(scenario);
  const { report } = internal;
  await present(
    {
      data,
      document: describeIncident(report, formatCommand(given)),
      rest: describeSimulation(internal, out),
      sheet: { about: `Incident ${report.day}`.trim(), answer },
      draw: async () => (await import('../../../../tools/incident/answer/figures.ts')).drawIncident(report),
    },
    output,
    terminal,
  );
  return ExitCode.held;
}

/** With `--rename` the answer is meant to be shared, so the command omits file names. */
function formatCommand({ operands, options }: ParsedArguments): string {
  if (options.rename === true) return formatCommandLine(['incident', 'LOG', '--rename']);
  return formatCommandLine([
    'incident',
    ...operands,
    ...readListOption(options, 'conf').flatMap((file) => ['--conf', file]),
    ...['definitions', 'clients', 'rate', 'from', 'to', 'zone', 'seeds'].flatMap((name) => {
      const value = readTextOption(options, name);
      return value === null ? [] : [`--${name}=${value}`];
    }),
    ...(options['no-runs'] === true ? ['--no-runs'] : []),
  ]);
}

function parseRate(written: string | undefined): number | undefined {
  if (written === undefined) return undefined;
  const [, amount = '', unit = 's'] = /^(\d+(?:\.\d+)?)(?:\/(s|min|h))?$/.exec(written) ?? [];
  const rate = Number(amount) / { s: 1, min: 60, h: 3_600 }[unit as 's' | 'min' | 'h'];
  if (amount !== '' && rate > 0 && rate <= 1_000_000) return rate;
  throw new UsageError(`--rate ${written} is not a rate`, 'give messages per second, such as --rate 200/s');
}
