/**
 * Turns a seed into scenarios that duplicate and redeliver. They alternate between light traffic, with slow consumers
 * whose prefetch buffers are full, and heavy traffic. Every 14 of them have each fault under both.
 */
import { stringify } from 'yaml';
import { compact, ProgramDice } from '../differential/draw.ts';
import { drawNodeFault, FAULT_AT_S, NODE_FAULTS } from './draw-node-fault.ts';

/** A short fault outlasts the publisher's watchdog, but ends before the other nodes notice it. */
const FAULTS = [...NODE_FAULTS, 'short-freeze', 'short-isolate'] as const;
const QUEUES = ['classic', 'mirrored', 'quorum'] as const;
const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const PUBLISHING_AFTER_S = 12;

interface TrafficTraits {
  readonly traffic: 'light' | 'heavy';
  readonly queue: (typeof QUEUES)[number];
  readonly fault: (typeof FAULTS)[number];
}

/** A larger count only adds scenarios. */
export function drawTraffic(seed: number, count: number) {
  return Array.from({ length: count }, (_, index) => {
    const traffic = index % 2 === 0 ? 'light' : 'heavy';
    const turn = Math.floor(index / 2);
    const deal = <Card>(deck: string, cards: readonly Card[]): Card => {
      const dice = new ProgramDice(`traffic/${seed}/${traffic}/${deck}/${Math.floor(turn / cards.length)}`);
      return dice.shuffle([...cards])[turn % cards.length]!;
    };
    const traits: TrafficTraits = { traffic, queue: deal('queues', QUEUES), fault: deal('faults', FAULTS) };
    const name = `t${seed}-${`${index + 1}`.padStart(2, '0')}-${traffic}-${traits.queue}-${traits.fault}`;
    const scenario = buildScenario(new ProgramDice(`traffic/${seed}/${index}`), name, traits);
    return {
      name,
      traits,
      text: stringify(compact(scenario), { lineWidth: 120, aliasDuplicateObjects: false }),
    };
  });
}

function buildScenario(dice: ProgramDice, name: string, { traffic, queue, fault }: TrafficTraits): object {
  const release = queue === 'mirrored' || dice.chance(0.3) ? '3.13.7' : '4.2.5';
  const [victim = '', ...others] = dice.shuffle([...NODES]);
  const addresses = { viaVictim: [victim, ...others], viaOthers: [...others, victim] };
  const { steps, lengthS } = drawFault(dice, fault, victim, others);
  const isLight = traffic === 'light';
  const drawHeartbeat = (): string => dice.pick(['10s', '60s']);
  const publish = {
    routing_key: 'orders',
    via: dice.chance(0.7) ? addresses.viaVictim : addresses.viaOthers,
    ...(isLight ? { rate: '5/s' } : { rate: '200/s', body: '1kB' }),
    stop: `${FAULT_AT_S + lengthS + PUBLISHING_AFTER_S}s`,
    confirms: true,
    republish_unconfirmed: true,
    watchdog: fault.startsWith('short') ? '3s' : dice.pick(['8s', '8s', undefined]),
    heartbeat: drawHeartbeat(),
  };
  const drawConsumer = (via: readonly string[]): object => ({
    queue: 'orders',
    via,
    prefetch: dice.pick([20, 50, 250]),
    processing_time: isLight ? '200ms' : undefined,
    heartbeat: drawHeartbeat(),
  });
  const backlog = { routing_key: 'orders', via: others[0], rate: '50/s', stop: '3s', confirms: true };
  const mirroring = {
    name: 'ha',
    pattern: '^orders$',
    definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
  };
  return {
    name,
    description: `A ${queue} queue on ${release} with ${traffic} traffic; fault: ${fault} for ${lengthS} s.`,
    rabbitmq: release,
    nodes: NODES,
    net_ticktime: '10s',
    cluster_partition_handling:
      release === '3.13.7' ? dice.pick(['pause_minority', 'autoheal', 'ignore']) : undefined,
    policies: queue === 'mirrored' ? [mirroring] : undefined,
    queues: [
      {
        name: 'orders',
        declare_on: dice.chance(0.7) ? victim : dice.pick(others),
        arguments: queue === 'quorum' ? { 'x-queue-type': 'quorum' } : undefined,
      },
    ],
    workloads: [
      ...(isLight ? [{ name: 'import', publish: backlog }] : []),
      { name: 'shop', publish },
      { name: 'warehouse', consume: drawConsumer(addresses.viaVictim) },
      { name: 'depot', consume: drawConsumer(addresses.viaOthers) },
    ],
    chaos: steps,
    settle: '20s',
  };
}

function drawFault(
  dice: ProgramDice,
  fault: TrafficTraits['fault'],
  victim: string,
  others: readonly string[],
) {
  if (fault !== 'short-freeze' && fault !== 'short-isolate')
    return drawNodeFault(dice, fault, victim, others);
  const { steps } = drawNodeFault(dice, fault === 'short-freeze' ? 'freeze' : 'isolate', victim, others);
  const lengthS = dice.between(4, 6);
  return { steps: [{ ...steps[0], for: `${lengthS}s` }], lengthS };
}
