/** Measures how the cost of a failover grows with the consumers of one quorum queue. */
import { measure, program } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const CONSUMERS = [3_000, 30_000];
const CPU_FACTOR_MAX = 13;

function writeScenario(consumers: number): string {
  return `name: consumers
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: api, publish: { routing_key: jobs, via: [mq1, mq2, mq3], rate: 5/s, stop: 1m, confirms: true } }
  - { name: worker, count: ${consumers}, consume: { queue: jobs, via: [mq1, mq2, mq3], prefetch: 10 } }
chaos: [{ at: 10s, kill: mq1, for: 10s }]
`;
}

export function listConsumerRows(): BenchmarkRow[] {
  const [few, many] = CONSUMERS.map(
    (count) =>
      measure(program, writeScenario(count), ['run', 'input', '--no-remedies'])?.cpuSeconds ?? Infinity,
  );
  const factor = many! / few!;
  const name = `${CONSUMERS.join(' to ')} consumers: CPU time, factor`;
  return [
    { name, measured: factor.toFixed(1), required: `<= ${CPU_FACTOR_MAX}`, held: factor <= CPU_FACTOR_MAX },
  ];
}
