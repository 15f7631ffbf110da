/** Reads the options of `run`. */
import path from 'node:path';
import { formatCommandLine } from '../../../engine/replay.ts';
import { type RunKind, SEEDS_MAX } from '../../../commands/run/plan.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import type { ParsedArguments } from '../command.ts';
import { singleRunOptions } from '../shared-options.ts';
import {
  readAnswerForm,
  readJobs,
  parseReportOption,
  readSeed,
  readSetOptions,
  readTextOption,
  readWholeNumber,
} from '../options.ts';
import { checkPicture } from './picture.ts';

export type RunCommandOptions = ReturnType<typeof readRunOptions>;

/** Throws UsageError. */
export function readRunOptions({ operands: files, options }: ParsedArguments) {
  const kind = readKind(options);
  const open = options.open === true;
  if (options['patch'] !== undefined && options['no-remedies'] === true)
    throw new UsageError('--patch writes the fix, but --no-remedies searches for none');
  if (options['harden'] === true && options['no-remedies'] === true)
    throw new UsageError('--harden and --no-remedies cannot be combined');
  return {
    kind,
    request: {
      files,
      seed: readSeed(options, SEEDS_MAX) ?? undefined,
      seeds: readWholeNumber(options, 'seeds', 1, SEEDS_MAX) ?? undefined,
      remedies: options['no-remedies'] !== true,
      harden: options['harden'] === true,
      cache: options['no-cache'] !== true,
      runbook: readTextOption(options, 'runbook') ?? undefined,
      fault: readTextOption(options, 'fault') ?? undefined,
      ...readSetOptions(options),
    },
    jobs: readJobs(options) ?? undefined,
    json: options.json === true,
    /** The form of `--answer`; null without it. */
    form: readAnswerForm(options),
    quiet: options.quiet === true,
    details: options.details === true,
    ...parseReportOption(readTextOption(options, 'report') ?? chooseDefaultReport(kind, files, open)),
    open,
    picture: checkPicture(readTextOption(options, 'picture')),
    trace: readTextOption(options, 'trace'),
    patch: readTextOption(options, 'patch'),
  };
}

function readKind(options: ParsedArguments['options']): RunKind {
  const [flag, other] = ['matrix', 'sweep'].filter((name) => options[name] === true);
  if (flag === undefined) return 'run';
  if (other !== undefined)
    throw new UsageError(
      '--matrix and --sweep cannot be combined',
      'for more seeds, use --matrix --seeds 100',
    );
  const excluded = singleRunOptions.find((name) => name in options);
  if (excluded !== undefined)
    throw new UsageError(`--${excluded} is for a single run, so it cannot be combined with --${flag}`);
  return flag === 'matrix' ? 'matrix' : 'seeds';
}

function chooseDefaultReport(kind: RunKind, files: readonly string[], open: boolean): string | null {
  if (kind === 'matrix') return `${path.parse(files[0] ?? '').name}-matrix.html`;
  return open ? 'report.html' : null;
}

/** The command line that reproduces the answer, without the output flags. */
export function formatCommand({ kind, request }: RunCommandOptions): string {
  const { files, seed, seeds, runbook, fault, set, allowUnmodelled } = request;
  return formatCommandLine([
    'run',
    ...files,
    ...{ run: [], matrix: ['--matrix'], seeds: ['--sweep'] }[kind],
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
    ...(seeds === undefined ? [] : ['--seeds', String(seeds)]),
    ...(runbook === undefined ? [] : ['--runbook', runbook]),
    ...(fault === undefined ? [] : ['--fault', fault]),
    ...set.flatMap(([key, value]) => ['--set', `${key}=${value}`]),
    ...(allowUnmodelled ? ['--allow-unmodelled'] : []),
  ]);
}
