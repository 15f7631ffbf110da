/** Makes one real run for `record.ts`, in the laboratory that its environment names: `FOLDER NAME [BROKER]`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process, { argv } from 'node:process';
import { observeOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import { readRace } from '../races/folder.ts';
import { listCommandEndsMs } from './commands.ts';
import { countByQueue, writeFeatureRun } from './counts.ts';

/** No latency is compared, and finer timers only cost processor time. */
const TICK_MS = 10;

// Ctrl-C does not reach this session. The laboratory cleans up on SIGTERM.
process.on('disconnect', () => process.kill(process.pid));
process.channel?.unref();

const [folder = '', name = '', brokerFolder] = argv.slice(2);
const { scenario } = readRace(folder, name);
const logs = path.join(folder, 'logs', name);
mkdirSync(logs, { recursive: true });
const { broker, observed } = await observeOnRealCluster(scenario, {
  repeats: 1,
  brokerFolder,
  bootPriority: os.getPriority(),
  tickMs: TICK_MS,
  inspect: ({ nodes }) =>
    nodes.forEach((node) => writeFileSync(path.join(logs, `${node.name}.log`), node.log())),
});
const { byClient, byQueue, timeline, wasBusy } = observed[0]!;
writeFileSync(
  path.join(logs, 'timeline.jsonl'),
  timeline.map((event) => `${JSON.stringify(event)}\n`).join(''),
);
writeFeatureRun(folder, scenario, {
  broker,
  machine: wasBusy ? 'busy' : 'quiet',
  command_ends_ms: listCommandEndsMs(scenario, timeline),
  queues: countByQueue(scenario, Object.fromEntries(byClient), Object.fromEntries(byQueue)),
});
