/**
 * Turns a seed into scenarios whose clients fail over. Every 12 of them have each fault once with a mirrored and once
 * with a quorum queue, on all releases that have such queues. Half of each kind have the default `net_ticktime`.
 */
import { stringify } from 'yaml';
import { compact, ProgramDice } from '../differential/draw.ts';

const FAULTS = ['isolate', 'cut', 'one-way', 'freeze', 'power-off', 'kill'] as const;
const MIRRORING_RELEASES = ['3.10.8', '3.12.13', '3.13.7'];
const RELEASES = { mirrored: MIRRORING_RELEASES, quorum: [...MIRRORING_RELEASES, '4.1.3', '4.2.5'] };
const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const DEFAULT_TICKTIME_S = 60;
const FAULT_AT_S = 5;
/** Long enough for a node to boot and rejoin. */
const PUBLISHING_AFTER_S = 20;

interface FailoverTraits {
  readonly queue: keyof typeof RELEASES;
  readonly fault: (typeof FAULTS)[number];
  readonly release: string;
  readonly strategy: string;
  readonly ticktimeS: number;
  readonly outlastsDetection: boolean;
}

/** A larger count only adds scenarios. */
export function drawFailovers(seed: number, count: number) {
  const dice = new ProgramDice(`failovers/${seed}`);
  const dealt: FailoverTraits[] = [];
  while (dealt.length < count) {
    const quorum = dealTraits(dice, 'quorum');
    dealt.push(...dealTraits(dice, 'mirrored').flatMap((mirrored, index) => [mirrored, quorum[index]!]));
  }
  return dealt.slice(0, count).map((traits, index) => {
    const name = `f${seed}-${`${index + 1}`.padStart(2, '0')}-${traits.queue}-${traits.fault}`;
    const scenario = buildScenario(new ProgramDice(`failovers/${seed}/${index}`), name, traits);
    return {
      name,
      traits,
      text: stringify(compact(scenario), { lineWidth: 120, aliasDuplicateObjects: false }),
    };
  });
}

function dealTraits(dice: ProgramDice, queue: FailoverTraits['queue']): readonly FailoverTraits[] {
  const deal = <Card>(cards: readonly Card[]): readonly Card[] => {
    const deck = dice.shuffle([...cards]);
    return dice.shuffle(FAULTS.map((_, index) => deck[index % deck.length]!));
  };
  const releases = deal(RELEASES[queue]);
  const strategies = deal(['pause_minority', 'autoheal', 'ignore']);
  const hasDefault = deal([true, false]);
  const outlasts = deal([true, true, false]);
  return deal(FAULTS).map((fault, index) => ({
    queue,
    fault,
    release: releases[index]!,
    strategy: strategies[index]!,
    ticktimeS: hasDefault[index]! ? DEFAULT_TICKTIME_S : dice.pick([10, 20]),
    outlastsDetection: outlasts[index]!,
  }));
}

function buildScenario(dice: ProgramDice, name: string, traits: FailoverTraits): object {
  const { queue, fault, release, strategy, ticktimeS } = traits;
  const leader = dice.pick(NODES);
  const victim = dice.chance(0.7) ? leader : dice.pick(NODES.filter((node) => node !== leader));
  const others = dice.shuffle(NODES.filter((node) => node !== victim));
  const lengthS = drawLengthS(dice, traits);
  const drawAddresses = (): readonly string[] => {
    const first = NODES.indexOf(dice.chance(0.5) ? victim : dice.pick(others));
    return [...NODES.slice(first), ...NODES.slice(0, first)];
  };
  const heartbeat = dice.pick([undefined, undefined, '5s', '10s']);
  const queueArguments = queue === 'quorum' ? { 'x-queue-type': 'quorum' } : undefined;
  const confirms = dice.chance(0.9);
  const isDefault = ticktimeS === DEFAULT_TICKTIME_S;
  const publish = {
    routing_key: 'orders',
    via: drawAddresses(),
    // At the lower rate, the counts of a short fault would hide within the tolerance.
    rate: isDefault ? '5/s' : '10/s',
    stop: `${FAULT_AT_S + lengthS + PUBLISHING_AFTER_S}s`,
    confirms,
    republish_unconfirmed: confirms ? dice.flag(0.8) : undefined,
    watchdog: confirms && dice.chance(0.6) ? dice.pick(['5s', '10s', '10s']) : undefined,
    heartbeat,
  };
  const consume = {
    queue: 'orders',
    via: drawAddresses(),
    prefetch: dice.chance(0.8) ? 10 : undefined,
    heartbeat,
    declare: dice.chance(0.4) ? { durable: true, arguments: queueArguments } : undefined,
    processing_time: dice.chance(0.3) ? '50ms' : undefined,
  };
  const link = [victim, others[0]!];
  const actions = {
    isolate: { partition: [[victim], others] },
    cut: { cut: link },
    'one-way': { cut_one_way: dice.shuffle([...link]) },
    freeze: { freeze: victim },
    'power-off': { power_off: victim },
    kill: { kill: victim },
  };
  const mirroring = {
    name: 'ha',
    pattern: '^orders$',
    definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
  };
  return {
    name,
    description: `A ${queue} queue on ${release}, ${strategy}, net_ticktime ${ticktimeS} s; fault: ${fault} for ${lengthS} s.`,
    rabbitmq: release,
    nodes: NODES,
    net_ticktime: isDefault ? undefined : `${ticktimeS}s`,
    cluster_partition_handling: strategy,
    policies: queue === 'mirrored' ? [mirroring] : undefined,
    queues: [{ name: 'orders', declare_on: leader, arguments: queueArguments }],
    workloads: [
      { name: 'shop', publish },
      { name: 'warehouse', consume },
    ],
    // On a whole second, every fault would coincide with a publish.
    chaos: [{ at: `${FAULT_AT_S * 1_000 - dice.between(0, 999)}ms`, ...actions[fault], for: `${lengthS}s` }],
    settle: '20s',
  };
}

/** A kill is noticed at once, and a silent node after 0.75 to 1.25 times `net_ticktime`. */
function drawLengthS(dice: ProgramDice, { fault, ticktimeS, outlastsDetection }: FailoverTraits): number {
  if (fault === 'kill') return dice.between(5, 20);
  if (outlastsDetection) return Math.ceil(ticktimeS * 1.25) + dice.between(8, 20);
  return dice.between(Math.round(ticktimeS * 0.3), Math.round(ticktimeS * 0.6));
}
