/** The commands that take a scenario to real brokers, or a run to other programs. */
import type { Command } from '../../command.ts';
import { inputPath, otherPath, scenarioOptions, text } from '../../options.ts';
import { oneFile, seed, jobs, json, quiet } from '../../shared-options.ts';

const exportRun: Command = {
  name: 'export',
  group: 'more',
  usage: 'export FILE --format FORMAT',
  summary: 'Export a run or a cluster for other tools',
  epilogue: [
    'Formats:',
    '  messages     CSV with the outcome of each message for each subscriber',
    '  csv          the timelines of loss, duplicates and other outcomes',
    '  vega-lite    the same timelines as a chart, or the map of a matrix',
    '  perfetto     a trace for ui.perfetto.dev',
    '  mermaid      a sequence diagram of the timeline, or of one --message',
    '  ndjson       the journal, one record per line',
    '  jepsen       an EDN history for checkers such as total-queue',
    '  jepsen-json  the same history as JSON',
    '  openmetrics  scrapes for "promtool tsdb create-blocks-from openmetrics"',
    '  logs         the log file of each node; --out is a folder',
    '  conf         rabbitmq.conf and definitions.json; --out is a folder',
  ].join('\n'),
  exitCodes: { 0: 'the export was written' },
  options: {
    format: text('One of the formats listed below'),
    seed,
    fault: text('Export one fault of "survives", such as kill:rabbit1'),
    message: text('mermaid: draw only this message, such as shop-17'),
    interval: text('openmetrics: scrape interval (default: 15s)'),
    start: text('openmetrics: start time of the run, such as 2026-01-31T12:00:00Z (default: it ends now)'),
    out: otherPath('Write to this file or folder (default: stdout)'),
    ...scenarioOptions,
  },
  operands: oneFile,
  load: async () => (await import('./export-scenario.ts')).exportScenario,
};

const conform: Command = {
  name: 'conform',
  group: 'more',
  usage: 'conform FILE',
  summary: 'Check the simulation against real brokers',
  epilogue:
    "Without --recording, it requires Linux, root, ip, tc, nft, and rabbitmq-server in the scenario's version. Each broker runs in its own network namespace, which is removed afterwards. " +
    'Each repetition takes as long as the scenario, plus about 30 s to boot.',
  exitCodes: {
    0: 'the simulation agrees with the real cluster',
    1: 'they differ, or no seed matches a real run',
    2: 'invalid command line, or the scenario cannot run on real brokers here',
  },
  options: {
    repeat: text('Run the scenario this many times on the real cluster (default: 3)'),
    seeds: text('Simulate this many seeds; at least 60 before reporting a difference (default: 50)'),
    broker: inputPath(
      'A conda-forge environment, or a folder created by docs/install-broker.sh (default: /var/lib/watership-brokers/VERSION)',
    ),

    rules: inputPath('Also compare which alerts in this rule file fire, and when'),
    out: otherPath('Save the real runs as a recording'),
    recording: inputPath('Compare with this recording from --out, which needs neither brokers nor root'),
    picture: otherPath(
      'Write both timelines as a 16:9 picture to FILE.svg, or to FILE.png if a browser is installed',
    ),
    ...scenarioOptions,
    json,
    jobs,
    quiet,
  },
  operands: oneFile,
  load: async () => (await import('./conform-scenario.ts')).conform,
};

export const conformCommands = [exportRun, conform];
