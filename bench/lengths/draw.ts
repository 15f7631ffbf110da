/** Random partitions and freezes of a mirrored queue, with thin traffic so that a dense sweep is cheap. */
import { stringify } from 'yaml';
import { SetupDice } from '../planted/dice.ts';

export interface LengthsCase {
  readonly name: string;
  readonly ticktimeS: number;
  readonly writtenS: number;
  /** The scenario file with a fault of this length. */
  readonly write: (lengthS: number) => string;
}

const PUBLISHING_AFTER_S = 15;

export function drawLengthsCase(seed: number, index: number): LengthsCase {
  const dice = new SetupDice(`lengths/${seed}/${index}`);
  const nodes = Array.from({ length: dice.pick([3, 3, 3, 3, 5]) }, (_, nth) => `rabbit${nth + 1}`);
  const [victim, ...others] = dice.shuffle([...nodes]);
  const ticktimeS = dice.pick([8, 10, 15, 20, 30, 60]);
  // Autoheal loses messages at nearly any length, which is easy to find, so most cases pause.
  const strategy = dice.pick([
    'pause_minority',
    'pause_minority',
    'pause_minority',
    'pause_if_all_down',
    'autoheal',
    'ignore',
  ]);
  const isolation = { partition: [victim] };
  const fault = dice.pick([
    isolation,
    isolation,
    isolation,
    { cut: [victim, others[0]] },
    { freeze: victim },
    { freeze: victim },
  ]);
  const name = `l${seed}-${index}-${Object.keys(fault)[0]}-${strategy}`;
  const atS = dice.between(4, 12);
  const mode = dice.pick([
    { 'ha-mode': 'all' },
    { 'ha-mode': 'all' },
    { 'ha-mode': 'exactly', 'ha-params': 2 },
  ]);
  const cluster = {
    name,
    rabbitmq: dice.pick(['3.10', '3.12', '3.13']),
    nodes,
    net_ticktime: `${ticktimeS}s`,
    cluster_partition_handling:
      strategy === 'pause_if_all_down'
        ? { [strategy]: { nodes: [others[0]], recover: dice.pick(['ignore', 'autoheal']) } }
        : strategy,
    queues: [{ name: 'jobs', declare_on: dice.chance(0.85) ? victim : others[0] }],
    policies: [{ name: 'ha', pattern: '^jobs$', definition: { ...mode, 'ha-sync-mode': 'automatic' } }],
  };
  const drawAddresses = (victimShare: number): unknown =>
    dice.chance(victimShare) ? [victim, ...others] : [...others, victim];
  const publish = {
    routing_key: 'jobs',
    via: drawAddresses(0.8),
    rate: `${dice.between(1, 2)}/s`,
    confirms: true,
  };
  const worker = { name: 'worker', consume: { queue: 'jobs', via: drawAddresses(0.2) } };
  return {
    name,
    ticktimeS,
    writtenS: dice.pick([ticktimeS / 2, 2 * ticktimeS + 30]),
    write: (lengthS) =>
      stringify({
        ...cluster,
        workloads: [
          {
            name: 'shop',
            publish: { ...publish, stop: `${Math.ceil(atS + lengthS + PUBLISHING_AFTER_S)}s` },
          },
          worker,
        ],
        chaos: [{ at: `${atS}s`, ...fault, for: `${lengthS}s` }],
        expect: { lost: 0 },
      }),
  };
}
