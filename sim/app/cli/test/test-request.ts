/** Reads the options of `watership test` and `watership merge`. */
import type { ParsedArguments } from '../command.ts';
import { UsageError } from '../../shared/errors.ts';
import {
  readJobs,
  readLoadOptions,
  parseReportOption,
  readTextOption,
  readListOption,
  readWholeNumber,
} from '../options.ts';
import type { Terminal } from '../terminal.ts';
import { type BaselineRequest, parseFailOn } from '../../../commands/test/baseline.ts';
import { readReporters } from './reporters.ts';
import { parseTolerances } from '../../../commands/test/tolerance.ts';
import { applyStrict, applySurvives } from '../../../inputs/load-options.ts';
import { parseShard } from '../shard-option.ts';

export type TestCommandRequest = ReturnType<typeof readTestRequest>;

const seedsMax = 1_000_000;

export function readTestRequest(given: ParsedArguments, terminal: Terminal) {
  const { options } = given;
  if (options.watch === true && options.update === true)
    throw new UsageError('--watch cannot be combined with --update', 'update the baseline when you are done');
  return {
    ...readReportRequest(given, terminal),
    operands: given.operands,
    patterns: readListOption(options, 'grep'),
    seeds: readWholeNumber(options, 'seeds', 1, seedsMax),
    varyFaults: options['vary-faults'] === true,
    jobs: readJobs(options),
    shard: parseShard(readTextOption(options, 'shard')),
    bail: options.bail === '' ? 1 : readWholeNumber(options, 'bail', 1, Number.MAX_SAFE_INTEGER),
    watch: options.watch === true,
    /** In watch mode: only the files affected by a change are tested. */
    isPart: false as boolean,
    ...parseReportOption(readTextOption(options, 'report') ?? (options.open === true ? 'report.html' : null)),
    open: options.open === true,
    quiet: options.quiet === true,
    remedies: options['no-remedies'] !== true,

    load: applySurvives(
      applyStrict(readLoadOptions(options), options.strict === true),
      readTextOption(options, 'survives'),
    ),
  };
}

export function readReportRequest({ options }: ParsedArguments, { environment }: Terminal) {
  const file = readTextOption(options, 'baseline');
  for (const option of ['update', 'tolerance', 'exact', 'fail-on'])
    if (options[option] !== undefined && file === null)
      throw new UsageError(`--${option} needs --baseline`, 'for example: --baseline baseline.json');
  const tolerances = parseTolerances(readListOption(options, 'tolerance'));
  const exact = options.exact === true;
  const failOn = parseFailOn(readTextOption(options, 'fail-on'), exact);
  const baseline: BaselineRequest | null =
    file === null ? null : { file, tolerances, update: options.update === true, exact, failOn };
  const junit = readTextOption(options, 'junit');
  const reporters = [
    ...readListOption(options, 'reporter'),
    ...(options.json === true ? ['json'] : []),
    ...(junit === null ? [] : [`junit=${junit}`]),
  ];
  return { reporters: readReporters(reporters, environment), baseline, details: options.details === true };
}
