/**
 * Turns a seed into short scenarios with one queue and one fault. Their traits are dealt from shuffled decks, so every
 * 15 scenarios cover all versions, strategies, sizes, faults and lengths. Nine of them have a mirrored queue and a
 * fault that lasts until detection or longer.
 */
import { stringify } from 'yaml';
import { getVersion } from '../../sim/catalog/versions/versions.ts';
import { compact, ProgramDice } from '../differential/draw.ts';

const TICKTIME_S = 8;
const FAULT_AT_S = 4;
/** Publishers outlast the fault, so that they meet the recovery too. */
const PUBLISHING_AFTER_S = 5;

/** Ranges in seconds. A silent node is detected after 0.75 to 1.25 times `net_ticktime`. */
const LENGTHS_S = {
  below: [2, 5],
  around: [7, 10],
  'just above': [10, 13],
  above: [16, 26],
} as const;

const FAULTS = ['partition', 'partial', 'one-way', 'flapping', 'freeze', 'loss'] as const;
const STRATEGIES = ['pause_minority', 'autoheal', 'ignore', 'pause_if_all_down'] as const;
const MIRRORING_RELEASES = ['3.10.8', '3.13.7'];
const LATEST_RELEASE = '4.2.5';

export interface RaceTraits {
  readonly release: string;
  readonly queue: 'mirrored' | 'quorum';
  readonly strategy: (typeof STRATEGIES)[number];
  readonly size: number;
  readonly fault: (typeof FAULTS)[number];
  readonly length: keyof typeof LENGTHS_S;
}

export interface DrawnRace {
  readonly name: string;
  readonly traits: RaceTraits;
  /** The scenario file. */
  readonly text: string;
}

/** A larger count only adds scenarios. */
export function drawRaces(seed: number, count: number): readonly DrawnRace[] {
  const dice = new ProgramDice(`races/${seed}`);
  const dealt: RaceTraits[] = [];
  while (dealt.length < count) dealt.push(...dice.shuffle([...dealDetected(dice), ...dealOthers(dice)]));
  return dealt.slice(0, count).map((traits, index) => {
    const name = `r${seed}-${`${index + 1}`.padStart(2, '0')}-${traits.queue}-${traits.fault}`;
    const scenario = buildScenario(new ProgramDice(`races/${seed}/${index}`), name, traits);
    return { name, traits, text: stringify(compact(scenario), { lineWidth: 120 }) };
  });
}

/** Nine mirrored queues, with faults that last until detection or longer. */
function dealDetected(dice: ProgramDice): readonly RaceTraits[] {
  const faults = [...FAULTS, 'partition', 'partial', 'one-way'] as const;
  const releases = dice.shuffle(faults.map((_, index) => MIRRORING_RELEASES[index % 2 === 0 ? 1 : 0]!));
  const strategies = dice.shuffle([...STRATEGIES, ...STRATEGIES, 'pause_minority' as const]);
  const sizes = dealSizes(dice, faults, [2, 2, 3, 3, 3, 3, 3, 5, 5]);
  const lengths = dice.shuffle(faults.map((_, index) => (index < 3 ? 'just above' : 'above')));
  return faults.map((fault, index) => ({
    release: releases[index]!,
    queue: 'mirrored',
    strategy: strategies[index]!,
    size: sizes[index]!,
    fault,
    length: lengths[index]!,
  }));
}

/** Five quorum queues, and a mirrored queue with a short fault. */
function dealOthers(dice: ProgramDice): readonly RaceTraits[] {
  const faults = dice.shuffle([...FAULTS]);
  const pickRelease = (): string => dice.pick(MIRRORING_RELEASES);
  const releases = [pickRelease(), ...MIRRORING_RELEASES, pickRelease(), LATEST_RELEASE, LATEST_RELEASE];
  const strategies = dice.shuffle([...STRATEGIES]);
  const sizes = dealSizes(dice, faults, [2, 3, 3, 3, 3, 5]);
  const lengths = [
    dice.pick(['below', 'around'] as const),
    ...dice.shuffle<RaceTraits['length']>(['below', 'around', 'above', 'above', 'above']),
  ];
  return faults.map((fault, index) => ({
    release: releases[index]!,
    queue: index === 0 ? 'mirrored' : 'quorum',
    strategy: strategies[index % strategies.length]!,
    size: sizes[index]!,
    fault,
    length: lengths[index]!,
  }));
}

/** A partial partition needs a third node. */
function dealSizes(dice: ProgramDice, faults: readonly RaceTraits['fault'][], deck: number[]): number[] {
  do dice.shuffle(deck);
  while (faults.some((fault, index) => fault === 'partial' && deck[index] === 2));
  return deck;
}

function buildScenario(dice: ProgramDice, name: string, traits: RaceTraits): object {
  const { release, queue, strategy, size } = traits;
  const nodes = Array.from({ length: size }, (_, index) => `rabbit${index + 1}`);
  const leader = dice.pick(nodes);
  const victim = dice.chance(0.7) ? leader : dice.pick(nodes.filter((node) => node !== leader));
  const others = dice.shuffle(nodes.filter((node) => node !== victim));
  const { steps, endS } = drawFault(dice, traits, victim, others);
  const publisher = (workload: string, via: readonly string[]): object => ({
    name: workload,
    publish: {
      routing_key: 'jobs',
      via,
      rate: '5/s',
      stop: `${endS + PUBLISHING_AFTER_S}s`,
      confirms: true,
      republish_unconfirmed: dice.flag(0.5),
    },
  });
  const consumer = { name: 'worker', consume: { queue: 'jobs', via: [...others, victim], prefetch: 10 } };
  const hasStrategy = getVersion(release.replace(/\.\d+$/, '')).metadataStore === 'mnesia';
  return {
    name,
    description: `A ${queue} queue on ${size} nodes of ${release}, ${hasStrategy ? strategy : 'Khepri'}; fault: ${traits.fault}, ${traits.length} detection.`,
    rabbitmq: release,
    nodes,
    net_ticktime: `${TICKTIME_S}s`,
    cluster_partition_handling: hasStrategy ? drawStrategy(dice, strategy, nodes) : undefined,
    policies: queue === 'mirrored' ? [drawMirroring(dice, size)] : undefined,
    queues: [
      {
        name: 'jobs',
        declare_on: leader,
        arguments:
          queue === 'quorum' ? { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': size } : undefined,
      },
    ],
    workloads: [
      publisher('near', [victim, ...others]),
      ...(dice.chance(0.5) ? [publisher('far', [...others, victim])] : []),
      ...(dice.chance(0.7) ? [consumer] : []),
    ],
    chaos: steps,
    settle: '20s',
  };
}

function drawStrategy(
  dice: ProgramDice,
  strategy: RaceTraits['strategy'],
  nodes: readonly string[],
): unknown {
  if (strategy !== 'pause_if_all_down') return strategy;
  return { [strategy]: { nodes: [dice.pick(nodes)], recover: dice.pick(['ignore', 'autoheal']) } };
}

function drawMirroring(dice: ProgramDice, size: number): object {
  const mode =
    size > 2 && dice.chance(0.25)
      ? { 'ha-mode': 'exactly', 'ha-params': (size + 1) / 2 }
      : { 'ha-mode': 'all' };
  return { name: 'mirror', pattern: '^jobs$', definition: { ...mode, 'ha-sync-mode': 'automatic' } };
}

function drawFault(
  dice: ProgramDice,
  { fault, length }: RaceTraits,
  victim: string,
  others: readonly string[],
): { readonly steps: readonly object[]; readonly endS: number } {
  // Two long interruptions would double the time of a run.
  const [shortestS, longestS] = LENGTHS_S[fault === 'flapping' && length === 'above' ? 'just above' : length];
  const lengthS = dice.between(shortestS, longestS);
  const lasting = (...actions: readonly object[]) => ({
    steps: actions.map((action) => ({ at: `${FAULT_AT_S}s`, ...action, for: `${lengthS}s` })),
    endS: FAULT_AT_S + lengthS,
  });
  const companions = others.length > 2 ? dice.between(0, 1) : 0;
  const partition = [[victim, ...others.slice(0, companions)], others.slice(companions)];
  const link = [victim, others[0]!];
  switch (fault) {
    case 'partition':
      return lasting({ partition });
    case 'partial':
      return lasting({ cut: link });
    case 'one-way':
      return lasting({ cut_one_way: dice.shuffle(link) });
    case 'freeze':
      return lasting({ freeze: victim });
    case 'loss': {
      const loss = `${dice.pick([30, 60, 90, 90, 99])}%`;
      return lasting(...others.map((other) => ({ drop: { between: [victim, other], loss } })));
    }
    case 'flapping': {
      const everyS = lengthS + dice.between(2, 6);
      const repeat = length === 'below' ? 3 : 2;
      const action = dice.pick([{ partition }, { cut: link }]);
      const { steps, endS } = lasting({ ...action, every: `${everyS}s`, repeat });
      return { steps, endS: endS + (repeat - 1) * everyS };
    }
  }
}
