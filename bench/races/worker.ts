/** A process with a laboratory of its own. It makes one real run for each message from `record.ts`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import type { WorkloadEvent } from '../../sim/tools/adapters/events/workload-events.ts';
import type { TimelineEvent } from '../../sim/analysis/result/result.ts';
import type { RealCluster } from '../../sim/tools/conform/cluster.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { type LaboratoryOptions, observeOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import { classifyRealRun } from '../../sim/tools/conform/recording.ts';
import { readRace, type RealRaceRun } from './folder.ts';

export interface RaceOrder {
  readonly folder: string;
  readonly name: string;
  readonly brokerFolder: string | undefined;
  readonly logFolder: string;
  /** True if no other laboratory runs, so that the boot need not yield. */
  readonly isAlone: boolean;
}

export type RaceReply = { readonly run: RealRaceRun } | { readonly failure: string };

/** `booted` precedes the reply, unless the boot fails. */
export type RaceMessage = RaceReply | 'booted';

/** Races compare no latencies, and the finest timers cost as much processor time as three running brokers. */
const TICK_MS = 10;
const BOOT_NICENESS = 10;

// Ctrl-C does not reach this session. The laboratory cleans up on SIGTERM.
process.on('disconnect', () => process.kill(process.pid));
process.on('message', (order: RaceOrder) => {
  void makeRun(order)
    .then(
      (run): RaceReply => ({ run }),
      (error: unknown): RaceReply => ({ failure: error instanceof Error ? error.message : String(error) }),
    )
    .then((reply) => process.connected && process.send!(reply));
});

async function makeRun({ folder, name, brokerFolder, logFolder, isAlone }: RaceOrder): Promise<RealRaceRun> {
  const alive: string[] = [];
  const clientLines: string[] = [];
  const inspect = ({ nodes }: RealCluster): void => {
    mkdirSync(logFolder, { recursive: true });
    writeFileSync(path.join(logFolder, 'clients.txt'), clientLines.join(''));
    for (const node of nodes) {
      writeFileSync(path.join(logFolder, `${node.name}.log`), node.log());
      if (node.processId() !== null) alive.push(node.name);
    }
  };
  const options: LaboratoryOptions = {
    repeats: 1,
    brokerFolder,
    priority: os.getPriority(),
    bootPriority: Math.min(
      os.getPriority() + (isAlone ? 0 : BOOT_NICENESS),
      os.constants.priority.PRIORITY_LOW,
    ),
    tickMs: TICK_MS,
    inspect,
    onProgress: ({ phase }) => void (phase === 'runs' && process.send!('booted' satisfies RaceMessage)),
    onWorkloadEvent: (event, originMs) => {
      if (clientLines.length === 0) clientLines.push(`# Time 0 is ${new Date(originMs).toISOString()}\n`);
      clientLines.push(formatClientEvent(event));
    },
  };
  const { broker, observed } = await observeOnRealCluster(readRace(folder, name).scenario, options);
  const { metrics, compared, views, timeline, timelines, wasBusy } = observed[0]!;
  const { lost, duplicated, redelivered } = timelines;
  const events = [
    ...timeline.map(formatEvent),
    ...[...views].map(([node, view]) => `end ${node} ${formatFields(view)}`),
  ];
  writeFileSync(path.join(logFolder, 'timeline.txt'), `${events.join('\n')}\n`);
  // Either would pass for an outcome: the first for a queue that is down, the second for one that kept everything.
  const silent = alive.find((node) => views.get(node)?.state === 'down');
  if (silent !== undefined) throw new LaboratoryError(`${silent} runs, but could not be asked for its view`);
  if (metrics['confirmed'] === 0 && metrics['never_seen'] === metrics['published'])
    throw new LaboratoryError('no message got through');
  return {
    outcome: classifyRealRun({ metrics, views }),
    broker,
    machine: wasBusy ? 'busy' : 'quiet',
    load: Number((os.loadavg()[0]! / os.availableParallelism()).toFixed(2)),
    counts: Object.fromEntries(Object.entries(metrics).filter(([, count]) => count > 0)),
    metrics: compared,
    damage: { lost, duplicated, redelivered },
    timeline: events,
  };
}

function formatEvent({ time, event, ...fields }: TimelineEvent): string {
  return `${time.toFixed(3)} ${event} ${formatFields(fields)}`;
}

function formatClientEvent({ timeUs, kind, ...fields }: WorkloadEvent): string {
  const shown = 'message' in fields ? { ...fields, message: fields.message.id } : fields;
  return `${(timeUs / 1_000_000).toFixed(3)} ${kind} ${formatFields(shown)}\n`;
}

/** Without quotes, which the stored JSON would have to escape. */
function formatFields(fields: object): string {
  return JSON.stringify(fields).slice(1, -1).replaceAll('"', '');
}
