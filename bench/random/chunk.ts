/**
 * The random experiments of `npm run bench -- random` in chunks, and the lines in which a worker process reports how
 * they ended.
 */
import fc from 'fast-check';
import { randomSystem } from '../systems/draw-system.ts';
import { randomExperiment } from './random-experiment.ts';
import { randomProtocolExperiment } from './random-protocols.ts';
import type { RandomScenario } from './random-scenario.ts';

/** The number of experiments in a chunk. An unfinished chunk is lost when the command is stopped. */
export const CHUNK = 100;

/** The number of seeds with which each random scenario runs. Loading a scenario costs as much as a third of its run. */
const SEEDS = 4;

/**
 * Advice and pictures are checked in one of this many experiments, because the trials of advice cost ten runs. The
 * number is odd, so that each seed gets its turn.
 */
export const THOROUGH_EVERY = 25;

/**
 * The end of an experiment: whole, broken off by a limit, refused as an invalid scenario, or broken by a defect. A
 * violation that the answer checker finds is a defect, too.
 */
export type Line =
  | { readonly kind: 'whole' | 'broken off' }
  | { readonly kind: 'refused'; readonly message: string }
  | BrokenLine;

export interface BrokenLine {
  readonly kind: 'broken';
  readonly message: string;
  /** The message without names and numbers. Equal defects have equal texts. */
  readonly way: string;
  /** The shrunk experiment. Undefined if the experiment was not shrunk. */
  readonly scenario?: RandomScenario;
}

/** The experiments that the flags of a command line ask for. */
export function chooseExperiments(args: readonly string[]): fc.Arbitrary<RandomScenario> {
  if (args.includes('--systems')) return randomSystem;
  return args.includes('--protocols') ? randomProtocolExperiment : randomExperiment;
}

/** The first `count` experiments of a chunk; by default all of them. */
export function drawChunk(
  seed: number,
  number: number,
  count = CHUNK,
  experiments = randomExperiment,
): readonly RandomScenario[] {
  const scenarios = fc.sample(experiments, {
    numRuns: Math.ceil(count / SEEDS),
    seed: Math.imul(seed, 1_000_003) + number,
  });
  return Array.from({ length: count }, (_, nth) => ({
    ...scenarios[Math.floor(nth / SEEDS)]!,
    seed: 1 + (nth % SEEDS),
  }));
}
