/** The options, operands and exit codes that several commands have in common. */
import type { ExitCodes } from './command.ts';
import { flag, otherPath, otherPaths, outputOptions, text, texts } from './options.ts';

export const { json, answer, details, report, open, jobs, quiet, junit } = outputOptions;

export const runReport = otherPath(
  'Write an HTML report to this file ("none" for no report, static=FILE for one without scripts). With several runs, it shows the worst, and prefers one that lost messages or failed',
);
export const runDetails = flag('Also print all causes, the metrics and the timeline');
export const seed = text("Use this seed (default: the scenario's own)");
export const onlyFailures = flag('Show no progress, and print only what failed');

export const findOutputs = {
  answer,
  details: flag('Also print every finding with its fix'),
  out: otherPath('Write a minimal scenario for each finding to this folder'),
  report,
  open,
};

export const reporterOptions = {
  reporter: otherPaths(
    'default, claims, dot, json, junit, tap or github. NAME=FILE writes to a file instead of stdout; repeatable',
  ),
  junit,
  baseline: otherPath(
    'Fail a scenario that is worse than in this baseline file, gone, checked less or not in it',
  ),
  'fail-on': text('Which differences from the baseline fail: worse (default), or changed for all'),

  update: flag('Update the baseline instead of comparing with it'),
  tolerance: texts(
    'Allowed deviation from the baseline: 5%, duplicated=3, or bursts=2 (seconds). --update saves it; repeatable',
  ),
  exact: flag('Fail on any difference from the baseline, even in a trace hash'),
};

export const files = { least: 1, most: Infinity, name: 'FILE', arePaths: true };
export const oneFile = { least: 1, most: 1, name: 'FILE', arePaths: true };
export const optionalFile = { least: 0, most: 1, name: 'FILE', arePaths: true };
export const noOperands = { least: 0, most: 0, name: '', arePaths: false };

export const runExitCodes: ExitCodes = {
  0: 'all expectations held; message loss alone does not fail a run',
  1: 'an expectation failed, or a run hit a limit',
};

export const galleryOptions = {
  seeds: text('Run this many seeds per configuration (default: 8, or more for intermittent hazards)'),
  json: flag('Print only JSON, one line per hazard'),
  details: flag('Also print the configurations of every hazard'),
  report,
  open,
  jobs,
  quiet,
};

/** The options of `run` that `--sweep` and `--matrix` exclude. */
export const singleRunOptions: readonly string[] = ['runbook', 'patch', 'trace'];
