/** Declares options of commands, and reads their values. Yargs leaves all values as text. */
import type { Options } from 'yargs';
import type { Budget } from '../../runner/runner.ts';
import type { TextLoadOptions } from '../../scenario/load.ts';
import type { Override } from '../../scenario/settings/overrides.ts';
import { amount, describeExcess, parseQuantity, time } from '../../scenario/units.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import type { CommandOption, ParsedArguments } from './command.ts';
import { UsageError } from '../shared/errors.ts';

const answerForms = ['markdown', 'json'] as const;
export type AnswerForm = (typeof answerForms)[number];

export type DeclaredOptions = { readonly [option: string]: CommandOption };
export type ParsedOptions = ParsedArguments['options'];

export function text(describe: string): Options {
  return { type: 'string', requiresArg: true, describe };
}

export function texts(describe: string): Options {
  return { type: 'string', array: true, nargs: 1, describe };
}

export function inputPath(describe: string): CommandOption {
  return { ...text(describe), path: 'input' };
}

export function inputPaths(describe: string): CommandOption {
  return { ...texts(describe), path: 'input' };
}

export function otherPath(describe: string): CommandOption {
  return { ...text(describe), path: 'other' };
}

export function otherPaths(describe: string): CommandOption {
  return { ...texts(describe), path: 'other' };
}

export function flag(describe: string): Options {
  return { type: 'boolean', describe };
}

/** Options that change a scenario before it is read. All commands that read scenarios share them. */
export const scenarioOptions = {
  set: texts('Override a value in the scenario: --set net_ticktime=8s; repeatable'),
  'allow-unmodelled': flag('Ignore RabbitMQ settings that Watership does not model'),
};

/** The flags that mean the same in every command. `readOutputOptions` in presenter.ts reads them. */
export const outputOptions = {
  json: flag('Print only the result, as JSON'),
  answer: text('Print only the short answer, as "markdown" (for a pull request) or "json"'),
  details: flag('Also print the details behind the short answer'),
  report: otherPath('Write an HTML report to this file'),
  open: flag('Open the report in the browser (default file: report.html)'),
  junit: otherPath('Also write the result to this file as JUnit XML'),
  jobs: text('Run at most this many simulations in parallel (default: one per core)'),
  quiet: flag('Show no progress'),
};

/** Returns the form that `--answer` asks for; null if the option was not given. Throws UsageError. */
export function readAnswerForm(options: ParsedOptions): AnswerForm | null {
  const written = readTextOption(options, 'answer');
  if (written === null) return null;
  const form = answerForms.find((each) => each === written);
  if (form === undefined)
    throw new UsageError(
      `--answer must be ${answerForms.join(' or ')}, not "${written}"`,
      didYouMean(written, answerForms),
    );
  if (options.json === true)
    throw new UsageError('--answer and --json both write to stdout', 'choose one of them');
  return form;
}

export function readTextOption(options: ParsedOptions, name: string): string | null {
  const value = options[name];
  return typeof value === 'string' ? value : null;
}

export function readListOption(options: ParsedOptions, name: string): readonly string[] {
  const value = options[name];
  return Array.isArray(value) ? value.map(String) : [];
}

/** Returns the number of an option; null if the option was not given. Throws UsageError. */
export function readWholeNumber(
  options: ParsedOptions,
  name: string,
  least: number,
  most: number,
): number | null {
  const written = readTextOption(options, name);
  if (written === null) return null;
  const value = /^-?\d+$/.test(written) ? Number(written) : (parseQuantity(amount, written) ?? Number.NaN);
  if (Number.isInteger(value) && value >= least && value <= most) return value;
  const range = least === 1 || value > most || value < least ? ` from ${least} to ${most}` : '';
  throw new UsageError(`--${name} must be a whole number${range}, not "${written}"`);
}

/** Returns `--seed`. `seedsMax` is the number of seeds that may follow it. Throws UsageError. */
export function readSeed(options: ParsedOptions, seedsMax = 0): number | null {
  return readWholeNumber(options, 'seed', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER - seedsMax);
}

/** Returns the number of processes that `--jobs` allows; null: as many as there are cores. Throws UsageError. */
export function readJobs(options: ParsedOptions): number | null {
  return readWholeNumber(options, 'jobs', 1, 1_024);
}

const experimentsMax = 100_000_000;

/** Reads `--budget`. Throws UsageError. */
export function readBudget(options: ParsedOptions): Budget | undefined {
  const written = readTextOption(options, 'budget');
  if (written !== null && !/^-?\d+$/.test(written)) return { ms: parseTimeOption('budget', written) / 1_000 };
  const experiments = readWholeNumber(options, 'budget', 1, experimentsMax);
  return experiments === null ? undefined : { experiments };
}

/** Returns a duration in microseconds. Throws UsageError. */
export function parseTimeOption(option: string, written: string): number {
  const us = parseQuantity(time, written);
  if (us !== undefined && us > 0) return us;
  const excess = describeExcess(time, written);
  if (excess !== undefined) throw new UsageError(`--${option} ${written} is ${excess}`);
  throw new UsageError(
    `--${option} must be ${option === 'budget' ? 'a number of experiments or a duration' : 'a duration'}, not "${written}"`,
    'for example 30s or 2m',
  );
}

/** `--fast-forward` is an override, so that trials and rerun commands inherit it. */
const FAST_FORWARD: Override = ['fast_forward', 'true'];

/** Reads `--set` and `--allow-unmodelled`. `set` is the option with the overrides. Throws UsageError. */
export function readLoadOptions(options: ParsedOptions, set = 'set'): Required<TextLoadOptions> {
  return {
    overrides: [
      ...readListOption(options, set).map(parseOverride),
      ...(options['fast-forward'] === true ? [FAST_FORWARD] : []),
    ],
    allowUnmodelled: options['allow-unmodelled'] === true,
    realClients: false,
  };
}

/** The same options as the library takes them. */
export function readSetOptions(options: ParsedOptions) {
  const { overrides, allowUnmodelled } = readLoadOptions(options);
  return { set: overrides, allowUnmodelled };
}

function parseOverride(written: string): Override {
  const at = written.indexOf('=');
  if (at <= 0)
    throw new UsageError(`--set expects KEY=VALUE, not "${written}"`, 'for example: --set net_ticktime=8s');
  return [written.slice(0, at), written.slice(at + 1)];
}

/** Reads `--report` of a command whose page has one form only. Null: no report, also with `--report none`. */
export function readReportFile(options: ParsedOptions): string | null {
  const written = readTextOption(options, 'report');
  return written === 'none' ? null : written;
}

/** Reads `--report`: `FILE`, `static=FILE`, or `static` alone for `report.html`. Throws UsageError. */
export function parseReportOption(written: string | null) {
  const [, isStatic, file = 'report.html'] = /^(static)(?:=(.*))?$/s.exec(written ?? '') ?? [];
  if (file === '') throw new UsageError('--report static= needs a file name');
  if (isStatic !== undefined) return { report: file, reportForm: 'static' } as const;
  return { report: written === 'none' ? null : written, reportForm: 'scripted' } as const;
}
