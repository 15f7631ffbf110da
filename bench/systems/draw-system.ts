/**
 * Draws systems of independent pipelines on one cluster, with one fault. Every pipeline but one has a weakness at the
 * node that the fault hits. Not every fault exposes every weakness, and a split-brain or an alarm also hits sound
 * pipelines.
 */
import fc from 'fast-check';
import { SetupDice } from '../planted/dice.ts';
import type { RandomScenario } from '../random/random-scenario.ts';
import { drawPipeline, type DrawnPipeline, EXCHANGE, NODES, WEAKNESSES } from './pipelines.ts';

const PUBLISHERS = ['checkout', 'portal', 'sensors', 'uploads'];
const SUBSCRIBERS = `payments inventory risk shipping email accounts search metrics labels archive
  loyalty push tax invoices routes thumbnails reviews refunds quotas exports`.split(/\s+/);

interface FaultTarget {
  readonly node: string;
  readonly subscriber: string;
  readonly length: string;
}

const FAULTS = {
  kill: ({ node, length }) => ({ kill: node, for: length }),
  power_off: ({ node, length }) => ({ power_off: node, for: length }),
  freeze: ({ node, length }) => ({ freeze: node, for: length }),
  partition: ({ node, length }) => ({ partition: [node], for: length }),
  rolling_restart: () => ({ rolling_restart: NODES, pause: '5s' }),
  memory_alarm: ({ node, length }) => ({ fill_memory: node, for: length }),
  disk_alarm: ({ node, length }) => ({ fill_disk: node, for: length }),
  client_crash: ({ subscriber }) => ({ kill_client: subscriber }),
} satisfies Record<string, (target: FaultTarget) => object>;

type SystemFault = keyof typeof FAULTS;
type Weakness = keyof typeof WEAKNESSES;

/** A partition is drawn once for each strategy, and once for Khepri. */
const FAULT_DRAWS = [...Object.keys(FAULTS), 'partition', 'partition', 'partition'] as SystemFault[];

export interface PlantedPipeline {
  readonly publisher: string;
  readonly publishingInstances: number;
  /** Each with the workload that feeds it, which comes earlier. */
  readonly subscribers: readonly { readonly name: string; readonly queue: string; readonly source: string }[];
  /** Null for the sound pipeline. */
  readonly weakness: { readonly kind: Weakness; readonly workload: string } | null;
}

export interface DrawnSystem {
  /** With `chaos: []`, each subscriber processes one message for each that its pipeline's publisher sends. */
  readonly scenario: RandomScenario;
  readonly fault: SystemFault;
  readonly planted: readonly PlantedPipeline[];
}

/** A second fault hits any node, during the first one or after it. */
export function drawSystem(
  seed: number,
  hasSecondFault = false,
  pipelineCount = PUBLISHERS.length,
): DrawnSystem {
  const dice = new SetupDice(`system/${seed}`);
  const rabbitmq = dice.pick(['3.10', '3.13', '3.13', '4.2', '4.2']);
  const hasMnesia = rabbitmq.startsWith('3.');
  const node = dice.pick(NODES);
  const names = dice.shuffle([...SUBSCRIBERS]);
  const pipelines = PUBLISHERS.slice(0, pipelineCount).map((name) =>
    drawPipeline(dice, name, names, hasMnesia && dice.chance(0.4)),
  );

  const sound = dice.pick(pipelines);
  const kinds = dice.shuffle(Object.keys(WEAKNESSES) as Weakness[]);
  const planted = pipelines.map((pipeline, nth): PlantedPipeline => {
    const kind = kinds[nth]!;
    return {
      publisher: pipeline.publisher.name,
      publishingInstances: pipeline.publisher.instances,
      subscribers: pipeline.stages.map(({ name, queue, source }) => ({ name, queue: queue.name, source })),
      weakness: pipeline === sound ? null : { kind, workload: WEAKNESSES[kind](pipeline, node, dice) },
    };
  });

  const fault = dice.pick(FAULT_DRAWS);
  // At most one of the weaknesses is a publisher's.
  const weakSubscribers = planted.flatMap(({ publisher, weakness }) =>
    weakness && weakness.workload !== publisher ? [weakness.workload] : [],
  );
  const subscribers = weakSubscribers.length > 0 ? weakSubscribers : sound.stages.map(({ name }) => name);
  const target = { node, subscriber: dice.pick(subscribers), length: dice.seconds(25, 40) };
  const scenario = {
    name: `system-${seed}`,
    rabbitmq,
    nodes: NODES,
    // The cluster notices a silent node before the fault ends.
    net_ticktime: '12s',
    ...(hasMnesia && { cluster_partition_handling: dice.pick(['ignore', 'pause_minority', 'autoheal']) }),
    ...writeTopology(pipelines),
    workloads: pipelines.flatMap(({ publisher, stages }) =>
      [{ ...publisher, kind: 'publish' }, ...stages].map(({ name, instances, kind, client }) => ({
        name,
        ...(instances > 1 && { count: instances }),
        [kind]: client,
      })),
    ),
    chaos: [{ at: `${dice.between(12_000, 22_000)}ms`, ...FAULTS[fault](target) }],
  };
  if (hasSecondFault) {
    const second = FAULTS[dice.pick(FAULT_DRAWS)]({ ...target, node: dice.pick(NODES) });
    scenario.chaos.push({ at: `${dice.between(25_000, 70_000)}ms`, ...second });
  }
  return { scenario, fault, planted };
}

function writeTopology(pipelines: readonly DrawnPipeline[]): object {
  const stages = pipelines.flatMap((pipeline) => pipeline.stages);
  const mirrored = pipelines.flatMap((pipeline) => [...pipeline.mirrored].map(({ name }) => name));
  const definition = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };
  return {
    exchanges: [{ name: EXCHANGE, type: 'topic' }],
    queues: stages.map(({ queue }) => queue),
    bindings: stages.map(({ queue, source }) => ({
      source: EXCHANGE,
      destination: queue.name,
      routing_key: source,
    })),
    ...(mirrored.length > 0 && {
      policies: [{ name: 'ha', pattern: `^(${mirrored.join('|')})`, definition }],
    }),
  };
}

/** A smaller seed is no smaller system, so there is nothing to shrink. */
export const randomSystem = fc.noShrink(fc.noBias(fc.nat())).map((seed) => drawSystem(seed).scenario);
