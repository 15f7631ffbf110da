/** The scenarios in which real client libraries are compared with their models. Each library has a queue of its own. */
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

export const LIBRARY_NAMES = ['amqplib', 'java', 'pika', 'go', 'bunny'] as const;
export type RealLibrary = (typeof LIBRARY_NAMES)[number];

/** Every consumer has these addresses, and begins on the first. */
export const ADDRESSES = ['rabbit1', 'rabbit2'] as const;

type ChaosStep = Readonly<Record<string, string>> & { readonly at: string };

export interface LibraryFault {
  readonly name: string;
  readonly queue: object;
  readonly chaos: readonly ChaosStep[];
  /** Long enough for the slowest library. */
  readonly lengthS: number;
  readonly ack?: 'never';
  readonly config?: object;
}

/** Late enough for five runtimes to start on a busy machine. */
export const FAULT_AT_S = 20;

const at = (offsetS: number): string => `${FAULT_AT_S + offsetS}s`;
const elsewhere = { type: 'quorum', declare_on: 'rabbit3' };
const onFirstNode = { durable: true, declare_on: 'rabbit1' };
const closeConnections = { rabbitmqctl: 'close_all_connections test', on: 'rabbit1' };

export const LIBRARY_FAULTS: readonly LibraryFault[] = [
  { name: 'kill', queue: elsewhere, chaos: [{ at: at(0), kill: 'rabbit1' }], lengthS: 45 },
  { name: 'power-failure', queue: elsewhere, chaos: [{ at: at(0), power_off: 'rabbit1' }], lengthS: 240 },
  { name: 'freeze', queue: elsewhere, chaos: [{ at: at(0), freeze: 'rabbit1' }], lengthS: 220 },
  {
    name: 'restart-of-the-queue',
    queue: onFirstNode,
    chaos: [
      { at: at(0), rabbitmqctl: 'stop', on: 'rabbit1' },
      { at: at(25), start: 'rabbit1' },
    ],
    lengthS: 85,
  },
  {
    // The broker closes the channels at its first check, after a minute. The connections are closed later.
    name: 'closed-channel',
    queue: elsewhere,
    ack: 'never',
    config: { consumer_timeout: 10_000 },
    chaos: [{ at: at(70), ...closeConnections }],
    lengthS: 115,
  },
  {
    // Shows how long a library waits for a node that accepts connections and does not answer.
    name: 'frozen-next-address',
    queue: onFirstNode,
    chaos: [
      { at: at(-2), freeze: 'rabbit2', for: '72s' },
      { at: at(0), ...closeConnections },
    ],
    lengthS: 105,
  },
];

export function toWorkloadName(library: RealLibrary): string {
  return `with-${library}`;
}

/** The scenario with simulated consumers for these libraries. A real run has none, because programs consume. */
export function buildLibraryScenario(fault: LibraryFault, simulated: readonly RealLibrary[]): Scenario {
  const { name, queue, chaos, lengthS, ack = 'manual', config } = fault;
  const publish = {
    routing_key: LIBRARY_NAMES,
    via: 'rabbit3',
    rate: `${LIBRARY_NAMES.length}/s`,
    stop: `${lengthS}s`,
  };
  const consumers = simulated.map((client) => ({
    name: toWorkloadName(client),
    consume: { client, queue: client, via: ADDRESSES, prefetch: 1, ack },
  }));
  const written = {
    name,
    rabbitmq: '4.2',
    nodes: ['rabbit1', 'rabbit2', 'rabbit3'],
    config,
    queues: LIBRARY_NAMES.map((library) => ({ name: library, ...queue })),
    workloads: [{ name: 'shop', publish }, ...consumers],
    chaos,
    settle: '1s',
    drain: false,
  };
  return loadText(`${name}.yaml`, JSON.stringify(written))[0]!;
}
