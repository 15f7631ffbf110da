/** The commands that review a real cluster, or plan a change to it. */
import type { Command } from '../../command.ts';
import {
  flag,
  inputPath,
  inputPaths,
  otherPath,
  otherPaths,
  scenarioOptions,
  text,
  texts,
} from '../../options.ts';
import { sourceFlags, clusterOptions, deployment, sources } from './source-flags.ts';
import { files, jobs, json, junit, open, quiet, report, answer, seed } from '../../shared-options.ts';
import { find } from '../../commands/simulate.ts';

const audit: Command = {
  name: 'audit',
  group: 'diagnose',
  usage: 'audit [FOLDER|FILE|URL...]',
  summary: 'Find the risks of a repository or a running cluster',
  epilogue:
    'Without an operand, audit reads the current folder. A running cluster gets only GET requests, and all failures are simulated. The password comes from RABBITMQ_PASSWORD or a prompt.',
  exitCodes: {
    0: 'every risk above a note is accepted, in the baseline or below --fail-on',
    1: 'a risk is open, a question is unanswered, or the audit is incomplete',
    2: 'invalid command line or input, or no cluster could be read',
  },
  options: {
    ...sourceFlags,
    conf: inputPaths("A running cluster's rabbitmq.conf, for the settings that its API hides; repeatable"),
    rules: inputPaths('Test whether the Prometheus alert rules in this file notice each risk; repeatable'),
    budget: text('Stop after this many simulations, or after a time: --budget 30s'),
    'fail-on': text('The lowest severity that fails: critical, warning (default) or never'),

    render: flag('Render charts and kustomizations with the installed helm and kustomize, offline'),
    production: otherPaths(
      'A deployment that is production, by name, file or folder. Only these fail; repeatable',
    ),
    accept: inputPath('A YAML file of accepted risks, which do not fail'),
    baseline: otherPath('Fail only on findings that are not in this baseline file'),
    update: flag('Write the findings to the baseline file'),
    json,
    answer: text('Print the findings as "markdown" (for a pull request), or only the verdict as "json"'),
    details: flag('Print every finding in full, with all names and the lines to change'),
    out: otherPath('Write the scenario that reproduces each proven risk to this folder'),
    report,
    open,
    junit,
    patch: otherPath('Write the fixes that are shown as diffs to this file, for git apply'),
    sarif: otherPath('Also write the findings to this file as SARIF, for code scanning'),
    jobs,
    quiet,
  },
  operands: { least: 0, most: Infinity, name: 'FOLDER, FILE or URL', arePaths: true },
  load: async () => (await import('./audit/audit-command.ts')).runAuditCommand,
};

const check: Command = {
  name: 'check',
  group: 'diagnose',
  usage: 'check FILE...',
  summary: 'Validate files without simulating anything',
  epilogue:
    'Nothing is simulated. FILE may be a folder, a Compose file, a manifest, Helm values, rabbitmq.conf or definitions. For a real cluster, check reports the failures that it would not survive, each with the line to change.',
  exitCodes: {
    0: 'scenarios are valid, and deployment files have no critical finding',
    1: 'deployment files have a critical finding, or were read only in part',
  },
  options: {
    deployment,
    ...scenarioOptions,
    json,
    quiet: flag('Do not list the files that are ok'),
  },
  operands: files,
  load: async () => (await import('./check.ts')).checkCommand,
};

const init: Command = {
  name: 'init',
  group: 'simulate',
  usage: 'init [SOURCE...]',
  summary: "Generate a scenario from your cluster's configuration",
  epilogue:
    'SOURCE is a folder or files of a repository, the URL of a management API, or a snapshot. Or pass --definitions FILE --conf FILE --nodes A,B,C. Without either, it writes a short example to start from. The generated scenario passes "watership check". Its comments list everything that is not modelled, and why. Passwords are not copied.',
  exitCodes: { 0: 'the scenario was written' },
  options: { ...clusterOptions, out: otherPath('Write to this file (default: stdout)') },
  operands: sources,
  load: async () => (await import('./init.ts')).runInitCommand,
};

const upgrade: Command = {
  name: 'upgrade',
  group: 'plan',
  usage: 'upgrade --to VERSION [FILE]',
  summary: 'Rehearse a RabbitMQ upgrade',
  epilogue:
    "Lists what blocks the upgrade, the steps to take, and their impact under the scenario's load. Instead of FILE, it also takes a folder, a URL or your cluster's files, as init does.",
  exitCodes: {
    0: 'the upgrade works without changes; with --no-rehearsal: nothing blocks it',
    1: 'something must change first, the recommended path fails, or a part was not checked or rehearsed',
  },
  options: {
    to: text('The target version: --to 4.3'),
    from: text("The current version (default: the scenario's own)"),
    ...clusterOptions,
    out: otherPath('Write each rehearsal to this folder as a scenario'),
    'no-rehearsal': flag('Only list the blockers and the steps; simulate nothing'),
    ...scenarioOptions,
    json,
    answer,
    details: flag(
      'Also print all blockers, the steps with their commands, and the metrics of each rehearsal',
    ),
    report,
    open,
    jobs,
    quiet,
  },
  operands: sources,
  load: async () => (await import('./upgrade/run-upgrade.ts')).runUpgradeCommand,
};

const capacity: Command = {
  name: 'capacity',
  group: 'plan',
  usage: 'capacity [FILE]',
  summary: 'Size memory and disk for consumer downtime',
  epilogue:
    "Without --consumers-away, it tells you how long consumers can be away. Instead of FILE, it also takes a folder, a URL or your cluster's files, as init does. Files contain no rates or message sizes: pass --rate and --body.",
  exitCodes: {
    0: 'the cluster survives the downtime; without --consumers-away: the time was found',
    1: 'it does not or may not, consumers do not catch up, or the answer rests on guesses',
  },
  options: {
    'consumers-away': text('The downtime to survive: 30m, 6h or 2d'),
    'drain-within': text('The time in which consumers must catch up afterwards (default: advice for 1h)'),
    rate: text('The rate of all publishers together: 500/s'),
    body: text('The size of a message: 2kB'),
    memory: text('The memory of each node: 4GiB'),
    disk: text('The disk space of each node: 50GiB'),
    consumers: text('The number of consumers of each queue'),
    'processing-time': text('The time that a consumer needs for a message: 20ms'),
    ...clusterOptions,
    ...scenarioOptions,
    json,
    answer,
    details: flag('Also print the tested changes, the queues, and the peaks of each node'),
    report,
    open,
    jobs,
    quiet,
  },
  operands: sources,
  load: async () => (await import('./capacity/capacity-command.ts')).runCapacityCommand,
};

const alerts: Command = {
  name: 'alerts',
  group: 'plan',
  usage: 'alerts RULES [FILE...]',
  summary: 'Test your Prometheus alert rules',
  epilogue:
    'Shows which failures your rules detect, and how quickly. RULES is a Prometheus rule file, or - for standard input: kubectl get prometheusrule -A -o yaml | watership alerts -\n\n' +
    'FILE is one of your scenarios; without it, the built-in incidents run. The rules are evaluated by promtool, which ships with Prometheus.',
  exitCodes: {
    0: 'every failure is detected, no run had an impact, or --out saved the tests to run elsewhere',
    1: 'a failure fires no alert or could not be judged, or the faults were too mild to test the rules',
    2: 'invalid command line or input, or no rule could be evaluated',
  },
  options: {
    label: texts('A label that your Prometheus adds to each target: --label namespace=shop; repeatable'),
    scrape: text('The endpoint that you scrape: metrics or per-object (default: inferred from the rules)'),
    promtool: otherPath('Path to promtool, if it is not in your PATH'),
    rules: flag('Print the built-in rules for failures that common rule sets miss'),
    out: otherPath('Save the generated promtool tests in this folder'),
    seed,
    ...scenarioOptions,
    json,
    answer,
    details: flag(
      'Also print all alerts for each failure, false alarms, and the effect of a different "for" or threshold',
    ),
    report,
    open,
    jobs,
    quiet,
  },
  operands: { least: 0, most: Infinity, name: 'RULES', arePaths: true },
  load: async () => (await import('./alerts/alerts.ts')).runAlertsCommand,
};

/** Replaces the simulator's `find`, which reads only scenarios. */
const findInCluster: Command = {
  ...find,
  usage: 'find [FILE]',
  epilogue: `${find.epilogue} Instead of FILE, it also takes a folder, a URL or your cluster's files, as init does.`,
  options: { ...clusterOptions, ...find.options },
  operands: sources,
  load: async () => (await import('./find-in-cluster.ts')).runFindCommand,
};

export const reviewCommands = [audit, check, init, upgrade, capacity, alerts, findInCluster];
