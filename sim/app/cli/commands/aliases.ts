/** Commands that stand for a flag of another command, with their own options, output and exit codes. */
import type { Command } from '../command.ts';
import { type DeclaredOptions, otherPath } from '../options.ts';
import { explain } from './learn.ts';
import { files, galleryOptions, runExitCodes, singleRunOptions } from '../shared-options.ts';
import { run } from './simulate.ts';

/** Returns a command that runs `target` with `--FLAG`. */
function defineAlias(
  target: Command,
  flag: string,
  own: Omit<Command, 'group' | 'summary' | 'load'>,
): Command {
  return {
    ...own,
    group: 'alias',
    summary: `The same as "${target.name} --${flag}"`,
    load: async () => {
      const perform = await target.load();
      return (given, context) => perform({ ...given, options: { ...given.options, [flag]: true } }, context);
    },
  };
}

const sweepOptions: DeclaredOptions = Object.fromEntries(
  Object.entries(run.options).filter(([name]) => !['sweep', 'matrix', ...singleRunOptions].includes(name)),
);

export const aliases = [
  defineAlias(run, 'matrix', {
    name: 'matrix',
    usage: 'matrix FILE...',
    exitCodes: runExitCodes,
    options: {
      ...sweepOptions,
      report: otherPath('Write an HTML report to this file (default: FILE-matrix.html), or "none"'),
    },
    operands: files,
  }),
  defineAlias(run, 'sweep', {
    name: 'seeds',
    usage: 'seeds FILE...',
    exitCodes: runExitCodes,
    options: { ...sweepOptions, report: otherPath('Write an HTML report on all seeds to this file') },
    operands: files,
  }),
  defineAlias(explain, 'scenarios', {
    name: 'list',
    usage: 'list [WORD...]',
    exitCodes: { 0: 'at least one scenario matches', 2: 'no scenario matches' },
    options: {},
    operands: { least: 0, most: Infinity, name: 'WORD', arePaths: false },
  }),
  defineAlias(explain, 'gallery', {
    name: 'gallery',
    usage: 'gallery [HAZARD...]',
    exitCodes: {
      0: 'each hazard occurs in exactly the expected configurations',
      1: 'a hazard did not behave as expected, or has no scenario',
    },
    options: galleryOptions,
    operands: { least: 0, most: Infinity, name: 'HAZARD', arePaths: false },
  }),
];
