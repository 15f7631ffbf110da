/** Small setups that follow RabbitMQ's recommendations, each with a fault that it is meant to survive. */
import type { SetupDice } from '../planted/dice.ts';

export type EditedRow = Record<string, unknown>;

export interface EditedSetup extends EditedRow {
  rabbitmq: string;
  nodes: string[];
  exchanges: EditedRow[];
  queues: (EditedRow & { name: string })[];
  bindings: EditedRow[];
  policies: (EditedRow & { definition: EditedRow })[];
  workloads: { name: string; count?: number; publish?: EditedRow; consume?: EditedRow }[];
  chaos: (EditedRow & { at: string })[];
}

export const TRAFFIC_SECONDS = 30;

export function drawSoundSetup(dice: SetupDice): EditedSetup {
  const nodes = ['mq1', 'mq2', 'mq3'];
  const isMirrored = dice.chance(0.5);
  const routing = dice.pick(['default', 'direct', 'topic', 'fanout']);
  const queues = ['orders', 'invoices'].slice(0, dice.between(1, 2));
  const leader = dice.pick(nodes);
  const drawVia = () => dice.shuffle([...nodes]);
  const keys =
    routing === 'default' ? queues : queues.flatMap((_, nth) => [`sale${nth}.new`, `sale${nth}.paid`]);
  const suffixes = { direct: ['new', 'paid'], topic: ['*'], fanout: ['any'] }[routing] ?? [];
  const rabbitmq = dice.pick(isMirrored ? ['3.10', '3.12', '3.13'] : ['3.13', '4.0', '4.1', '4.2', '4.3']);
  const publishers = ['web', 'kiosk'].slice(0, dice.between(1, 2)).map((name) => ({
    name,
    publish: {
      ...(routing !== 'default' && { exchange: 'shop' }),
      routing_key: [...keys],
      via: drawVia(),
      rate: `${dice.between(2, 4)}/s`,
      stop: `${TRAFFIC_SECONDS}s`,
      confirms: true,
      republish_unconfirmed: true,
      heartbeat: '5s',
    },
  }));
  const consumers = queues.map((queue, nth) => ({
    name: ['packer', 'clerk'][nth]!,
    count: dice.between(1, 2),
    consume: {
      queue,
      via: drawVia(),
      prefetch: dice.pick([5, 10, 50]),
      processing_time: dice.pick(['10ms', '80ms', { median: '50ms', p99: '200ms' }]),
      heartbeat: '5s',
    },
  }));
  const mirroring = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };
  return {
    name: 'setup',
    rabbitmq,
    nodes,
    ...(rabbitmq.startsWith('3.') && { cluster_partition_handling: 'pause_minority' }),
    exchanges: routing === 'default' ? [] : [{ name: 'shop', type: routing }],
    queues: queues.map((name) => ({ name, type: isMirrored ? 'classic' : 'quorum', declare_on: leader })),
    bindings: queues.flatMap((destination, nth) =>
      suffixes.map((suffix) => ({ source: 'shop', destination, routing_key: `sale${nth}.${suffix}` })),
    ),
    policies: isMirrored
      ? [{ name: 'mirrors', pattern: `^(${queues.join('|')})$`, definition: mirroring }]
      : [],
    workloads: [...publishers, ...consumers],
    chaos: drawFault(dice, leader),
    seeds: dice.between(1, 3),
  };
}

function drawFault(dice: SetupDice, leader: string): EditedSetup['chaos'] {
  const [atSeconds, forSeconds] = [dice.between(4, 9), dice.between(8, 15)];
  const [at, end, length] = [`${atSeconds}s`, `${atSeconds + forSeconds}s`, `${forSeconds}s`];
  return dice.pick<EditedSetup['chaos']>([
    [
      { at, kill: leader },
      { at: end, start: leader },
    ],
    [{ at, kill: { leader_of: 'orders' }, for: length }],
    [
      { at, rabbitmqctl: 'stop_app', on: leader },
      { at: end, rabbitmqctl: 'start_app', on: leader },
    ],
    [{ at, power_off: leader, for: length }],
    [{ at, partition: [leader], for: length }],
    [{ at, freeze: leader, for: length }],
    [
      { at, kill: leader, for: length },
      { at: end, kill_client: 'packer' },
    ],
  ]);
}
