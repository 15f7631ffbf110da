/**
 * Measures the cost of a mirrored message in a full run: clients, network, channels, a mirrored queue on three nodes,
 * and the ledger. A message counts when its consumer acknowledges it. By then the message has been published, confirmed
 * by three replicas and delivered.
 *
 * `node end-to-end.js WAITING` first fills the queue with WAITING messages that stay there. Then the program measures
 * ten seconds of virtual time in which publishers and consumers work at the same rate. The result is one line of JSON.
 */
import process, { argv, stdout } from 'node:process';
import { Ledger } from '../../sim/analysis/causes/ledger.ts';
import type { Simulation } from '../../sim/kernel/virtual-clock.ts';
import { Priority } from '../../sim/kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../sim/kernel/task.ts';
import { phase, queueDepth } from '../../sim/world/records/cluster.ts';
import { acked } from '../../sim/world/records/messages.ts';
import { createCluster } from '../../sim/engine/run/create-cluster.ts';
import { runExperiment } from '../../sim/engine/run/experiment.ts';
import { loadText } from '../../sim/scenario/load.ts';

/**
 * The rate at which the queue is filled before the measurement. The model's queue process takes some 9,000 messages a
 * second.
 */
const FILLING_PER_SECOND = 5_400;
const PUBLISHERS = 6;
const WARMING_UP_US = 10_000_000;
const MEASURED_US = 10_000_000;

function fillingSeconds(waiting: number): number {
  return Math.ceil(waiting / FILLING_PER_SECOND) + 1;
}

/**
 * A scenario with confirming publishers and prefetching consumers on all nodes. Their rate is close to the limit of the
 * queue process.
 */
function scenarioText(waiting: number): string {
  const start = `start: ${fillingSeconds(waiting)}s`;
  const workloads = [1, 2, 3].flatMap((node) => {
    const publish = `routing_key: ha.q, via: rabbit${node}, confirms: true, rate: ${FILLING_PER_SECOND / PUBLISHERS}/s`;
    const consumer = `{ queue: ha.q, via: rabbit${node}, prefetch: 50, processing_time: 700us, ${start} }`;
    return [
      `- { name: publisher${node}, count: 2, publish: { ${publish}, ${start} } }`,
      `- { name: consumer${node}, count: 2, consume: ${consumer} }`,
      ...(waiting === 0
        ? []
        : [
            `- { name: filler${node}, count: 2, publish: { ${publish}, messages: ${Math.ceil(waiting / PUBLISHERS)} } }`,
          ]),
    ];
  });
  return `
name: end-to-end
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha[.]", definition: { ha-mode: all } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  ${workloads.join('\n  ')}
settle: 1h
drain: false
limits: { virtual_time: 10h, messages: 100000000, events: 10000000000 }
`;
}

function measure(waiting: number): never {
  const [scenario] = loadText('end-to-end.yaml', scenarioText(waiting));
  runExperiment(scenario!, {
    seed: 1,
    createCluster,
    prepare: (simulation) => {
      const ledger = new Ledger(simulation.journal, scenario!);
      watch(simulation, ledger, fillingSeconds(waiting) * 1_000_000);
    },
  });
  throw new Error('the run ended before the measurement did');
}

function watch(simulation: Simulation, ledger: Ledger, fullUs: number): void {
  const { journal } = simulation;
  let messages = 0;
  let depth = 0;
  let begun = false;
  journal.on(acked, () => {
    messages += 1;
  });
  journal.on(queueDepth, ({ ready }) => {
    depth = ready;
  });
  journal.on(phase, () => {
    if (begun) return;
    begun = true;
    perform(takeMetrics(), () => process.exit(0));
  });

  function* takeMetrics(): Task {
    yield* wait((warm) => simulation.after(fullUs + WARMING_UP_US, Priority.world, warm));
    const messagesBefore = messages;
    const eventsBefore = simulation.eventsExecuted;
    const cpuBefore = process.cpuUsage();
    yield* wait((over) => simulation.after(MEASURED_US, Priority.world, over));
    const { user, system } = process.cpuUsage(cpuBefore);
    const measured = messages - messagesBefore;
    const metrics = {
      messagesPerCpuSecond: (measured * 1_000_000) / (user + system),
      eventsPerMessage: (simulation.eventsExecuted - eventsBefore) / measured,
      messages: measured,
      waiting: depth,
      ledgerWords: ledger.size.words,
      peakRssMiB: process.resourceUsage().maxRSS / 1_024,
    };
    stdout.write(`${JSON.stringify(metrics)}\n`);
  }
}

measure(Number(argv[2] ?? 0));
