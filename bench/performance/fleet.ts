/** Measures a fleet of MQTT devices that goes through a failover, and how its cost grows with the devices. */
import { measure, program } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const DEVICES = 10_000;
const SMALLER_BY = 4;
const CPU_SECONDS_MAX = 60;
/** 1 GB. */
const MEMORY_MIB_MAX = 953;

/** A device is two clients: a workload either publishes or subscribes, and only a subscriber has a session. */
function writeFleet(devices: number): string {
  const client = 'protocol: mqtt, clean_session: false, reconnect_when_refused: true, via: [lb]';
  return `name: fleet
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
proxies: [{ name: lb, servers: [mq1, mq2, mq3] }]
queues: [{ name: readings, type: quorum }]
bindings: [{ source: amq.topic, destination: readings, routing_key: "readings.#" }]
workloads:
  - { name: sensor, count: ${devices}, publish: { ${client}, topic: "readings/{n}", rate: 0.017/s, stop: 3m } }
  - { name: session, count: ${devices}, consume: { ${client}, topic: "commands/{n}" } }
  - { name: backend, consume: { queue: readings, prefetch: 100 } }
chaos: [{ at: 70s, kill: mq1, for: 20s }]
`;
}

function createRow(name: string, value: number, most: number): BenchmarkRow {
  return { name, measured: value.toFixed(1), required: `<= ${most}`, held: value <= most };
}

export function listFleetRows(): BenchmarkRow[] {
  const [small, large] = [DEVICES / SMALLER_BY, DEVICES].map(
    (devices) =>
      measure(program, writeFleet(devices), ['run', 'input', '--no-remedies']) ?? {
        cpuSeconds: Infinity,
        peakMiB: Infinity,
      },
  );
  const growth = `${SMALLER_BY} times the devices`;
  return [
    createRow(`${DEVICES} MQTT devices: CPU time, s`, large!.cpuSeconds, CPU_SECONDS_MAX),
    createRow(`${DEVICES} MQTT devices: memory, MiB`, large!.peakMiB, MEMORY_MIB_MAX),
    createRow(`${growth}: CPU time, factor`, large!.cpuSeconds / small!.cpuSeconds, SMALLER_BY),
    createRow(`${growth}: memory, factor`, large!.peakMiB / small!.peakMiB, SMALLER_BY),
  ];
}
