/** Small setups with a partition, and a matrix of the three strategies and two tick times. */
import { stringify } from 'yaml';
import { SetupDice } from '../planted/dice.ts';

export interface DrawnMatrix {
  readonly name: string;
  readonly text: string;
}

const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const TICKTIME_PAIRS_S = [
  [10, 60],
  [20, 60],
  [30, 60],
  [15, 30],
  [60, 90],
];
const PUBLISHING_AFTER_S = 30;

export function drawMatrix(seed: number, index: number): DrawnMatrix {
  const dice = new SetupDice(`matrices/${seed}/${index}`);
  const [victim, ...others] = dice.shuffle([...NODES]);
  const kind = dice.pick(['mirrored', 'mirrored', 'quorum', 'classic']);
  const name = `m${seed}-${index}-${kind}`;
  const mode = dice.pick([{ 'ha-mode': 'all' }, { 'ha-mode': 'exactly', 'ha-params': 2 }]);
  const drawAddresses = (victimShare: number): unknown => {
    const all = dice.chance(victimShare) ? [victim, ...others] : [...others, victim];
    return dice.chance(0.6) ? all : all[0];
  };
  const [atS, lengthS] = [dice.between(5, 15), dice.pick([30, 45, 90, 120])];
  const publish = {
    routing_key: 'jobs',
    via: drawAddresses(0.7),
    rate: `${dice.between(1, 3)}/s`,
    stop: `${atS + lengthS + PUBLISHING_AFTER_S}s`,
    confirms: dice.chance(0.8),
  };
  const text = stringify({
    name,
    rabbitmq: dice.pick(kind === 'mirrored' ? ['3.12', '3.13'] : ['3.13', '4.1']),
    nodes: NODES,
    queues: [
      {
        name: 'jobs',
        declare_on: dice.chance(0.8) ? victim : others[0],
        ...(kind === 'quorum' && { type: 'quorum' }),
      },
    ],
    ...(kind === 'mirrored' && {
      policies: [{ name: 'ha', pattern: '^jobs$', definition: { ...mode, 'ha-sync-mode': 'automatic' } }],
    }),
    workloads: [
      { name: 'shop', publish },
      { name: 'worker', consume: { queue: 'jobs', via: drawAddresses(0.3) } },
    ],
    chaos: [{ at: `${atS}s`, partition: [victim], for: `${lengthS}s` }],
    matrix: {
      cluster_partition_handling: ['ignore', 'autoheal', 'pause_minority'],
      net_ticktime: dice.pick(TICKTIME_PAIRS_S).map((seconds) => `${seconds}s`),
    },
  });
  return { name, text };
}
