/** The commands that run, compare, test and search scenarios. */
import type { Command } from '../command.ts';
import { flag, inputPath, otherPath, scenarioOptions, text, texts } from '../options.ts';
import {
  answer,
  files,
  jobs,
  onlyFailures,
  open,
  quiet,
  report,
  reporterOptions,
  runDetails,
  runExitCodes,
  runReport,
  findOutputs,
  json,
  oneFile,
} from '../shared-options.ts';

const runOptions = {
  seed: text('Run only this seed (with --seeds: the first seed)'),
  seeds: text('Run this many consecutive seeds'),
  sweep: flag(
    'Measure how often the scenario goes wrong: run at least 100 seeds by default, and report on all of them',
  ),
  matrix: flag(
    'Compare the configurations of the matrix as written: run at least 20 seeds of each by default, and report to FILE-matrix.html',
  ),
  ...scenarioOptions,
  runbook: inputPath(
    "Replace the scenario's steps with those of a runbook: a shell script or a Markdown page with kubectl commands",
  ),
  fault: text('Run one fault that "survives" adds, instead of the written steps: --fault kill:rabbit1'),
  'fast-forward': flag('Compute steady traffic in bulk, and simulate single messages only around faults'),
  'no-remedies': flag('Skip the search for a fix, and the variations'),
  harden: flag('Add optional steps against other faults to the fix'),
  'no-cache': flag('Neither reuse an earlier answer nor keep this one'),
  watch: flag('Watch the files, and answer again after each change'),
  patch: otherPath('Write the fix to this file as a patch of the scenario, for git apply'),
  json: flag('Print only JSON, one line per run'),
  answer,
  details: runDetails,
  report: runReport,
  open,
  picture: otherPath(
    'Write the timeline as a 16:9 picture to FILE.svg, or to FILE.png if a browser is installed',
  ),
  trace: otherPath('Write the journal of a single run to this file as NDJSON'),
  jobs,
  quiet: onlyFailures,
};

export const run: Command = {
  name: 'run',
  group: 'simulate',
  usage: 'run FILE...',
  summary: 'Start here: run a scenario, and see what happens to each message',
  epilogue:
    'Define a matrix in the file, or with --set "matrix.net_ticktime=[8s, 60s]". To change a scenario in the browser, open its report or use "watership play".',
  exitCodes: { ...runExitCodes, 1: 'an expectation failed, a run hit a limit, or a runbook command hangs' },
  options: runOptions,
  operands: files,
  load: async () => (await import('../run/run-command.ts')).runCommand,
};

const compare: Command = {
  name: 'compare',
  group: 'simulate',
  usage: 'compare A B',
  summary: 'Compare two scenarios or saved results',
  epilogue:
    'A and B are scenarios, or files saved from "run --json". Two scenarios run with the same seed, and --details shows the first journal record at which they diverge. ' +
    'To try a setting, compare a file with itself: compare x.yaml x.yaml --set-b net_ticktime=60s',
  exitCodes: { 0: 'both sides are identical', 1: 'the sides differ' },
  options: {
    seed: text('Use this seed (with --seeds: the first seed)'),
    seeds: text('Compare this many seeds, pair by pair (default: 1)'),
    ...scenarioOptions,
    'set-a': texts('Like --set, but only for A'),
    'set-b': texts('Like --set, but only for B'),
    json: flag('Print only JSON, one line per pair of runs'),
    answer,
    details: flag('Also print all metrics that differ, and where the runs diverge'),
    report,
    open,
    jobs,
    quiet,
  },
  operands: { least: 2, most: 2, name: 'A or B', arePaths: true },
  load: async () => (await import('../compare/compare.ts')).compareCommand,
};

const test: Command = {
  name: 'test',
  group: 'simulate',
  usage: 'test [DIR|FILE...]',
  summary: 'Run scenarios as regression tests in CI',
  epilogue:
    'Without DIR or FILE, all scenarios under scenarios/ run. "watership merge" combines the reports of shards.',
  exitCodes: {
    0: 'all expectations held',
    1: 'a check failed, a run hit a limit, or the baseline fails it',
    2: 'invalid command line or scenario (the other scenarios still run)',
  },
  options: {
    grep: texts(
      'Run only scenarios whose file, name or matrix cell contains this text (* and ? are wildcards); repeatable',
    ),
    seeds: text(
      'Run this many seeds of each scenario (default: its "seeds", or 5 if it has a fault or anything random)',
    ),
    strict: flag('Check every scenario as if it expected "strict: true"'),
    survives: text('Check every scenario as if it expected "survives": --survives any_node,any_zone'),
    'no-remedies': flag('Skip the search for a fix after a failure'),
    'vary-faults': flag('Also end the fault just as the cluster reacts to it, with many seeds'),
    shard: text('Run one shard of the tests: --shard 1/3'),
    bail: {
      ...text('Skip the remaining scenarios after this many have failed; --bail alone means 1'),
      requiresArg: false,
    },
    watch: flag('Watch the files, and rerun the affected scenarios after each change'),
    ...scenarioOptions,
    ...reporterOptions,
    details: flag('Also list every metric that differs from the baseline'),
    json: flag('Print only JSON; the same as --reporter json'),
    report: otherPath(
      'Write an HTML report of all scenarios to this file (static=FILE for one without scripts)',
    ),
    open,
    jobs,
    quiet: onlyFailures,
  },
  operands: { ...files, least: 0 },
  load: async () => (await import('../test/watch/watch-tests.ts')).runTestCommand,
};

export const find: Command = {
  name: 'find',
  group: 'diagnose',
  usage: 'find FILE',
  summary: 'Search one scenario for faults that lose messages',
  epilogue:
    "The search tries the scenario's own faults first, and keeps its planned operations, such as a rolling restart, in every experiment.",
  exitCodes: { 0: 'nothing was found, even if the search is incomplete', 1: 'there is at least one finding' },
  options: {
    budget: text('Stop after this many experiments (default: 1000), or after a time: --budget 2m'),
    'max-outage': text('Also report failures that stall a client for longer than this: --max-outage 30s'),
    duplicates: flag('Also report failures that cause duplicate deliveries'),
    'no-grouping': flag('Simulate every queue and client, instead of one for each group of identical ones'),
    rack: texts('Nodes that share a rack and fail together: --rack rabbit1,rabbit2; repeatable'),
    keep: otherPath('Save the result of each experiment to this file, so that the next search can resume'),
    shard: text('Run one shard of the search: --shard 1/3. "merge" combines the --keep files'),
    seed: text('Search with this seed'),
    ...scenarioOptions,
    json,
    ...findOutputs,
    jobs,
    quiet,
  },
  operands: oneFile,
  load: async () => (await import('../find/run-find.ts')).findCommand,
};

const merge: Command = {
  name: 'merge',
  group: 'more',
  usage: 'merge FILE...',
  summary: 'Merge the shards of "test" or "find"',
  epilogue:
    'Each FILE comes from "test --shard" with --reporter json=FILE, or from "find --shard" with --keep FILE. A search with a missing shard simply covers less.',
  exitCodes: {
    0: 'all tests passed, or the search found nothing',
    1: 'a test failed, or the search has a finding',
    2: 'invalid command line or input, or a test shard is missing',
  },
  options: {
    ...reporterOptions,
    json,
    ...findOutputs,
    details: flag('Also print every finding with its fix, or every metric that differs from the baseline'),
  },
  operands: files,
  load: async () => (await import('../test/merge-files.ts')).merge,
};

export const simulateCommands = [run, compare, test, find, merge];
