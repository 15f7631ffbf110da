/** The less common commands, which only `--help --all` lists. */
import type { Command } from '../command.ts';
import { flag, scenarioOptions, text } from '../options.ts';
import {
  files,
  findOutputs,
  jobs,
  json,
  noOperands,
  oneFile,
  optionalFile,
  quiet,
  reporterOptions,
  seed,
} from './shared-options.ts';

const play: Command = {
  name: 'play',
  group: 'more',
  usage: 'play [FILE]',
  summary: 'Experiment with a scenario in the browser',
  epilogue:
    'The playground is a single HTML file that works offline. Without FILE, it starts with the tour and offers the built-in scenarios.',
  exitCodes: { 0: 'the page was written' },
  options: {
    out: text('Write to this file (default: NAME.play.html)'),
    open: flag('Open the page in the browser'),
    seed,
    ...scenarioOptions,
  },
  operands: optionalFile,
  load: async () => (await import('../play-scenario.ts')).runPlayCommand,
};

const breakCluster: Command = {
  name: 'break',
  group: 'more',
  usage: 'break STEP [NODE...]',
  summary: 'Inject or heal a fault during "serve"',
  epilogue:
    'STEP and its nodes are the same as in the "chaos" section of a scenario: break kill rabbit1; break partition rabbit1 rabbit2,rabbit3 --for 30s; break heal all; break start rabbit1. ' +
    "Any step can also be written as YAML: break '{ cut: [rabbit1, rabbit2], for: 10s }'.",
  exitCodes: { 0: 'the step was applied', 2: 'invalid step, or no served cluster was found' },
  options: {
    for: text('End the fault after this time: --for 30s'),
    port: text("If several clusters are being served: the port of your cluster's first node"),
  },
  operands: { least: 1, most: 100, name: 'STEP' },
  load: async () => (await import('../break-cluster.ts')).breakCluster,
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
  options: { ...reporterOptions, json, ...findOutputs },
  operands: files,
  load: async () => (await import('../testing/merge-files.ts')).merge,
};

const conform: Command = {
  name: 'conform',
  group: 'more',
  usage: 'conform FILE',
  summary: 'Check the simulation against real brokers',
  epilogue:
    "Requires Linux, root, ip, tc, nft, and rabbitmq-server in the scenario's version. Each broker runs in its own network namespace, which is removed afterwards. " +
    'Each repetition takes as long as the scenario, plus about 30 s to boot.',
  exitCodes: {
    0: 'the simulation agrees with the real cluster',
    1: 'they differ',
    2: 'invalid command line, or the scenario cannot run on real brokers here',
  },
  options: {
    repeat: text('Run the scenario this many times on the real cluster (default: 3)'),
    seeds: text('Simulate this many seeds (default: 50)'),
    broker: text(
      'A conda-forge environment, or a folder created by docs/install-broker.sh (default: /var/lib/watership-brokers/VERSION)',
    ),
    rules: text('Also compare which alerts in this rule file fire, and when'),
    out: text('Save the real runs as a recording for the conformance suite'),
    ...scenarioOptions,
    jobs,
    quiet,
  },
  operands: oneFile,
  load: async () => (await import('../conform-scenario.ts')).conform,
};

const schema: Command = {
  name: 'schema',
  group: 'more',
  usage: 'schema',
  summary: 'Print the JSON Schema for scenario files',
  exitCodes: { 0: 'the schema was printed' },
  options: {},
  operands: noOperands,
  load: async () => (await import('../check.ts')).printSchema,
};

export const moreCommands = [play, breakCluster, merge, conform, schema];
